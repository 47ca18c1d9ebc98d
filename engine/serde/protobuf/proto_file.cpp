#include "serde/protobuf/proto_file.h"

#include "base/utf8.h"
#include "serde/protobuf/wire_format.h"

#include <fmt/format.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>

namespace serde::protobuf {
namespace {

constexpr std::size_t max_declarations = 100'000, max_name_bytes = 400, max_range_checks = 2'000'000;
constexpr int max_name_parts = 48, max_nested_messages = 31;

// The fields of descriptor.proto that libprotobuf 3.21 does not know.
constexpr std::uint32_t edition_field = 14, option_dependency_field = 15;
std::uint32_t visibility_field(const Declaration& type) {
    return type.kind == Declaration::message ? 11 : 6;
}

void merge_number(pb::Message& message, std::uint32_t number, std::uint64_t value) {
    std::string bytes;
    append_field(bytes, number, WireType::varint, value);
    (void)message.MergeFromString(bytes);
}

} // namespace

std::string qualified(std::string_view scope, std::string_view name) {
    return std::string(scope).append(scope.empty() ? "" : ".").append(name);
}

std::string_view outer_scope(std::string_view scope) {
    const std::size_t dot = scope.rfind('.');
    return scope.substr(0, dot == std::string_view::npos ? 0 : dot);
}

std::string default_json_name(std::string_view name) {
    std::string result;
    char previous = 0;
    for (const char c : name) {
        if (c != '_')
            result += previous == '_' && c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
        previous = c;
    }
    return result;
}

template <class Proto>
Declaration& ProtoFile::declare(Declaration::Kind kind, Proto& part, const Declaration* parent) {
    Declaration declaration{.kind = kind, .proto = &part, .parent = parent};

    if (part.has_options()) {
        auto& options = *part.mutable_options();
        for (const pb::UninterpretedOption& option : options.uninterpreted_option())
            declaration.text_options.push_back({option, token_of(&option, ErrorLocation::OPTION_NAME)});
        options.clear_uninterpreted_option();

        declaration.options = options.SerializeAsString();
        declaration.options_proto = &options;
        options.Clear();
    }

    return add_declaration(std::move(declaration), parent ? part.name() : proto.package());
}

ProtoFile::ProtoFile(const FileContent& content, CompileBudget& budget) : budget_(budget) {
    if (content.bytes.size() > max_schema_bytes) fail(-1, "the file is too large: the limit is 1 MiB");

    if (content.binary) {
        parse_binary(content.bytes);
    } else {
        constexpr std::string_view byte_order_mark = "\xef\xbb\xbf";
        text_ = content.bytes.substr(content.bytes.starts_with(byte_order_mark) ? byte_order_mark.size() : 0);
        parse_text();
    }

    if (proto.syntax() == "proto3" && edition() == Edition::proto2) source_.edition = Edition::proto3;
    delete proto.release_source_code_info();
    for (const std::string& path : proto.dependency())
        if (path.size() > max_name_bytes) fail(token_of_import(path), "the import path is too long");

    const Declaration& file = declare(Declaration::file, proto, nullptr);
    for (auto& message : *proto.mutable_message_type()) declare_message(message, file, 1);
    for (auto& type : *proto.mutable_enum_type()) declare_enum(type, file);
    for (auto& field : *proto.mutable_extension()) declare_field(field, file);
    for (auto& service : *proto.mutable_service()) {
        const Declaration& parent = declare(Declaration::service, service, &file);
        for (auto& method : *service.mutable_method()) declare(Declaration::method, method, &parent);
    }

    if (content.binary) proto.DiscardUnknownFields();
}

void ProtoFile::parse_text() {
    source_ = lower(text_);
    pb::io::ArrayInputStream stream(source_.text.data(), static_cast<int>(source_.text.size()));

    SyntaxErrors errors;
    errors.fail = [this](int line, int, const std::string& message) { fail(line, message); };
    pb::io::Tokenizer tokenizer(&stream, &errors);

    pb::compiler::Parser parser;
    parser.RecordErrorsTo(&errors);
    parser.RecordSourceLocationsTo(&locations_);
    if (!parser.Parse(&tokenizer, &proto)) fail(0, "invalid syntax");
}

void ProtoFile::parse_binary(const std::string& bytes) {
    if (!proto.ParsePartialFromString(bytes) || !proto.IsInitialized())
        throw SchemaError{"expected .proto text or a FileDescriptorProto", 1, 1};
    if (proto.syntax() != "editions") {
        if (proto.syntax().empty() || proto.syntax() == "proto2" || proto.syntax() == "proto3") return;
        fail(-1, "unknown syntax \"" + proto.syntax() + '"');
    }

    WireReader reader(base::as_bytes(bytes));
    for (const WireField& field : reader.read_message({}, reader.root(), 0)) {
        if (field.number == edition_field) source_.edition = static_cast<Edition>(field.bits);
        if (field.number == option_dependency_field)
            proto.add_dependency(*source_.option_imports.emplace(base::as_text(field.bytes)).first);
    }

    if (edition() != Edition::edition_2023 && edition() != Edition::edition_2024)
        fail(-1, "only the editions \"2023\" and \"2024\" are supported");
}

Declaration& ProtoFile::add_declaration(Declaration declaration, const std::string& name) {
    const int token = token_of(declaration.proto);
    declaration.full_name = declaration.parent ? qualified(declaration.parent->full_name, name) : name;
    if (declaration.full_name.size() > max_name_bytes ||
        std::ranges::count(declaration.full_name, '.') >= max_name_parts)
        fail(token, "the full name is too large: the limits are 400 bytes and 48 parts");
    if ((budget_.declarations += 1 + declaration.text_options.size()) > max_declarations)
        fail(token, "the schema is too large: the limit is 100,000 declarations and options");

    if (const Visibility* visibility = find_in(source_.visibility, token))
        declaration.visibility = *visibility;
    const bool is_type =
        declaration.kind == Declaration::message || declaration.kind == Declaration::enumeration;
    if (is_type && text_.empty() && edition() == Edition::edition_2024) {
        declaration.visibility = static_cast<Visibility>(
            last_field(base::as_bytes(declaration.proto->SerializeAsString()), visibility_field(declaration))
                .bits);
    }

    Declaration& added = declarations.emplace_back(std::move(declaration));
    by_proto_[added.proto] = &added;
    return added;
}

/// libprotobuf compares each range with every other range and every member.
void ProtoFile::count_range_checks(const pb::Message& type, int ranges, int members) {
    budget_.range_checks += static_cast<std::size_t>(ranges) * static_cast<std::size_t>(ranges + members);
    if (budget_.range_checks > max_range_checks)
        fail(token_of(&type), "the schema is too large: it has too many reserved or extension ranges");
}

void ProtoFile::declare_message(pb::DescriptorProto& message, const Declaration& parent, int depth) {
    if (depth > max_nested_messages) {
        fail(token_of(&message),
             fmt::format("the schema is nested too deeply: the limit is {} messages", max_nested_messages));
    }
    count_range_checks(message, message.reserved_range_size() + message.extension_range_size(),
                       message.field_size());

    const Declaration& self = declare(Declaration::message, message, &parent);
    for (auto& range : *message.mutable_extension_range()) range.clear_options();
    for (auto& oneof : *message.mutable_oneof_decl()) declare(Declaration::oneof, oneof, &self);
    for (auto& field : *message.mutable_field()) declare_field(field, self);
    for (auto& field : *message.mutable_extension()) declare_field(field, self);
    for (auto& nested : *message.mutable_nested_type()) declare_message(nested, self, depth + 1);
    for (auto& type : *message.mutable_enum_type()) declare_enum(type, self);
}

void ProtoFile::declare_field(FieldProto& field, const Declaration& parent) {
    Label& label = declare(Declaration::field, field, &parent).label;
    if (field.label() != FieldProto::LABEL_OPTIONAL)
        label = static_cast<Label>(field.label());
    else if (edition() == Edition::proto2 ? !field.has_oneof_index() : field.proto3_optional())
        label = Label::optional;
    field.clear_proto3_optional();
    if (field.has_extendee()) field.clear_json_name();
}

void ProtoFile::declare_enum(pb::EnumDescriptorProto& type, const Declaration& parent) {
    count_range_checks(type, type.reserved_range_size(), type.value_size());
    const Declaration& self = declare(Declaration::enumeration, type, &parent);
    for (auto& value : *type.mutable_value()) declare(Declaration::enum_value, value, &self);
}

bool ProtoFile::spells_out(const pb::DescriptorProto& message) const {
    int line = 0, column = 0;
    return text_.empty() || locations_.Find(&message, ErrorLocation::NAME, &line, &column);
}

int ProtoFile::token_of(const pb::Message* part, ErrorLocation location) const {
    int line = -1, column = 0;
    if (locations_.Find(part, location, &line, &column) ||
        locations_.Find(part, ErrorLocation::NAME, &line, &column))
        return line;

    // The entry of a map has no position, so its errors go to the map field, or else to the enclosing
    // message.
    const auto* found = find_in(by_proto_, part);
    if (!found || !(*found)->parent) return -1;

    const Declaration& parent = *(*found)->parent;
    if ((*found)->kind == Declaration::message && parent.kind == Declaration::message) {
        for (const FieldProto& field : parent.as<pb::DescriptorProto>().field()) {
            if (field.type_name() == (*found)->as<pb::DescriptorProto>().name())
                return token_of(&field, ErrorLocation::TYPE);
        }
    }
    return token_of(parent.proto);
}

int ProtoFile::token_of_import(const std::string& path) const {
    int line = -1, column = 0;
    locations_.FindImport(&proto, path, &line, &column);
    return line;
}

void ProtoFile::fail(int token, std::string message) const {
    constexpr std::size_t max_message_bytes = 2000;
    if (message.ends_with('.')) message.pop_back();
    message = base::as_utf8(message.substr(0, max_message_bytes));
    const auto index = static_cast<std::size_t>(token);
    if (index >= source_.tokens.size()) throw SchemaError{message};
    throw error_at_position(text_, source_.tokens[index].line, source_.tokens[index].column, message);
}

std::string ProtoFile::serialize() {
    for (Declaration& one : declarations) {
        for (const auto& text : one.text_options) {
            append_field(one.options, pb::FileOptions::kUninterpretedOptionFieldNumber, WireType::sized,
                         text.option.SerializeAsString());
        }
        if (one.options_proto) (void)one.options_proto->ParsePartialFromString(one.options);
        if (one.visibility != Visibility::unset)
            merge_number(*one.proto, visibility_field(one), static_cast<std::uint64_t>(one.visibility));
        if (one.kind == Declaration::field && one.label == Label::optional && edition() == Edition::proto3)
            one.as<FieldProto>().set_proto3_optional(true);
    }

    proto.set_name("default"); // As in Confluent's registry.
    if (edition() != Edition::proto2) proto.set_syntax(edition() == Edition::proto3 ? "proto3" : "editions");
    if (edition() > Edition::proto3)
        merge_number(proto, edition_field, static_cast<std::uint64_t>(edition()));

    std::string option_imports;
    for (const std::string& path : source_.option_imports)
        append_field(option_imports, option_dependency_field, WireType::sized, path);
    while (!proto.dependency().empty() && is_option_import(*proto.dependency().rbegin()))
        proto.mutable_dependency()->RemoveLast();
    return proto.SerializePartialAsString() + option_imports;
}

} // namespace serde::protobuf
