#include "serde/protobuf/printer.h"

#include "serde/protobuf/options.h"
#include "serde/protobuf/wire_format.h"

#include <algorithm>
#include <fmt/format.h>
#include <functional>

namespace serde::protobuf {
namespace {

using FieldProtos = pb::RepeatedPtrField<FieldProto>;

bool is_keyword(std::string_view word) {
    constexpr std::string_view keywords =
        " bool bytes double enum export extend extensions fixed32 fixed64 float group int32 int64 local map"
        " message oneof option optional repeated required reserved sfixed32 sfixed64 sint32 sint64 stream"
        " string uint32 uint64 ";
    return keywords.find(' ' + std::string(word) + ' ') != std::string_view::npos;
}

/// Returns the shortest name that means `absolute` inside `scope`, without abbreviating a package.
std::string relative_name(const pb::DescriptorPool& pool, const std::string& absolute, std::string_view scope,
                          std::string_view package) {
    const std::string full = absolute.substr(1);
    std::string_view common = scope;
    while (!common.empty() && !full.starts_with(std::string(common) + '.')) common = outer_scope(common);
    if (common.size() < package.size()) common = {};

    const std::string name = full.substr(common.empty() ? 0 : common.size() + 1);
    const std::string first = name.substr(0, name.find('.'));
    for (; scope.size() > common.size(); scope = outer_scope(scope))
        if (pool.FindFileContainingSymbol(qualified(scope, first))) return absolute;
    return is_keyword(first) ? absolute : name;
}

std::string bracketed(const std::vector<std::string>& options) {
    std::string text;
    for (const std::string& option : options) text.append(text.empty() ? " [" : ", ").append(option);
    return text.empty() ? text : text + ']';
}

/// The messages in a file or a message. Map and group fields generate some of them, and the others must be
/// printed between those fields to keep their indexes. Java's clients count the messages that they see in the
/// text, so an entry that `as_sent` spells out stays a message if another index depends on it.
struct PrintScope {
    PrintScope(const std::string& full_name, const pb::RepeatedPtrField<pb::DescriptorProto>& messages,
               std::initializer_list<const FieldProtos*> field_lists, const ProtoFile* as_sent = nullptr)
        : name(full_name) {
        ByName<FieldProto::Type> used;
        for (const FieldProtos* fields : field_lists) {
            for (const FieldProto& field : *fields)
                if (auto& type = used[field.type_name()]; type != FieldProto::TYPE_GROUP) type = field.type();
        }

        const auto is_entry = [](const pb::DescriptorProto& it) { return it.options().map_entry(); };
        auto indexed_left = std::ranges::count_if(messages, std::not_fn(is_entry));
        for (const auto& message : messages) {
            indexed_left -= !is_entry(message);
            const bool is_kept = indexed_left > 0 && as_sent && as_sent->spells_out(message);

            const std::string absolute = '.' + qualified(name, message.name());
            const auto* type = find_in(used, absolute);
            if (type && (*type == FieldProto::TYPE_GROUP || (is_entry(message) && !is_kept)))
                generated[absolute] = &message;
            else
                declared.emplace_back(generated.size(), &message);
        }
    }

    std::string name;
    ByName<const pb::DescriptorProto*> generated; ///< Those that are not printed yet.
    /// Each message with the number of generated messages before it.
    std::deque<std::pair<std::size_t, const pb::DescriptorProto*>> declared;
    std::size_t generated_printed = 0;
};

class Printer {
public:
    Printer(const ProtoFile& file, const pb::DescriptorPool& pool, const TypeTable& types, bool normalize)
        : file_(file), pool_(pool), types_(types), normalize_(normalize) {}

    std::string print() {
        constexpr const char* headers[] = {"syntax = \"proto2\";", "syntax = \"proto3\";",
                                           "edition = \"2023\";", "edition = \"2024\";"};
        const pb::FileDescriptorProto& proto = file_.proto;
        line(headers[static_cast<int>(file_.edition()) - static_cast<int>(Edition::proto2)]);
        if (!proto.package().empty()) line("package " + proto.package() + ';');

        blank_line_ = true;
        print_imports(proto);

        blank_line_ = true;
        print_option_statements(proto);

        blank_line_ = true;
        PrintScope scope(proto.package(), proto.message_type(), {&proto.extension()});
        print_types(scope, proto.enum_type(), proto.extension());
        for (const auto& service : proto.service()) print_service(service);
        return std::move(out_);
    }

private:
    void line(const std::string& text) {
        if (std::exchange(blank_line_, false)) out_ += '\n';
        out_.append(2 * depth_, ' ').append(text) += '\n';
        if (out_.size() > max_dependency_bytes) throw SchemaError{"the schema is too large to print"};
    }
    void open(const std::string& text) {
        line(text + " {");
        ++depth_;
    }
    void close() {
        --depth_;
        line("}");
        blank_line_ = depth_ == 0;
    }
    void open_type(const pb::Message& type, const std::string& text) {
        const Visibility visibility = file_.declaration_of(type).visibility;
        open((visibility == Visibility::unset   ? ""
              : visibility == Visibility::local ? "local "
                                                : "export ") +
             text);
    }
    std::vector<std::string> options_of(const pb::Message& part) const {
        std::vector<std::string> options = print_options(file_.declaration_of(part), types_);
        // The values of a repeated option keep their order.
        const auto name_of = [](std::string_view option) { return option.substr(0, option.find(' ')); };
        if (normalize_) std::ranges::stable_sort(options, {}, name_of);
        return options;
    }
    void print_option_statements(const pb::Message& part) {
        for (const std::string& option : options_of(part)) line("option " + option + ';');
    }
    std::string type_name(const std::string& absolute, std::string_view scope) const {
        return normalize_ ? absolute : relative_name(pool_, absolute, scope, file_.proto.package());
    }
    std::string type_of(const FieldProto& field, std::string_view scope) const {
        return field.has_type_name() ? type_name(field.type_name(), scope)
                                     : std::string(keyword_of(static_cast<FieldType>(field.type())));
    }
    /// A key for a multimap, which keeps the order of equal keys.
    int sort_key(int number) const { return normalize_ ? number : 0; }

    void print_imports(const pb::FileDescriptorProto& proto) {
        std::map<int, std::string> modifiers;
        for (const int index : proto.public_dependency()) modifiers[index] = "public ";
        for (const int index : proto.weak_dependency()) modifiers[index] = "weak ";

        std::vector<std::string> imports;
        std::set<std::string> option_imports;
        for (int i = 0; i < proto.dependency_size(); ++i) {
            const std::string& path = proto.dependency(i);
            if (file_.is_option_import(path))
                option_imports.insert(path);
            else
                imports.push_back(modifiers[i] + quote(path));
        }

        if (normalize_) std::sort(imports.begin(), imports.end());
        for (const std::string& text : imports) line("import " + text + ';');
        for (const std::string& path : option_imports) line("import option " + quote(path) + ';');
    }

    /// Prints the messages that precede the next generated one.
    void print_due_messages(PrintScope& scope) {
        for (; !scope.declared.empty() && scope.declared.front().first <= scope.generated_printed;
             scope.declared.pop_front()) {
            const pb::DescriptorProto& message = *scope.declared.front().second;
            open_type(message, "message " + message.name());
            print_body(message);
        }
    }

    void print_types(PrintScope& scope, const pb::RepeatedPtrField<pb::EnumDescriptorProto>& enums,
                     const FieldProtos& extensions) {
        print_due_messages(scope);
        for (const auto& type : enums) print_enum(type);

        for (const FieldProto& field : extensions) {
            open("extend " + type_name(field.extendee(), scope.name));
            print_field(field, scope);
            close();
            print_due_messages(scope);
        }
    }

    void print_body(const pb::DescriptorProto& message) {
        PrintScope scope(file_.declaration_of(message).full_name, message.nested_type(),
                         {&message.field(), &message.extension()}, normalize_ ? nullptr : &file_);
        print_option_statements(message);

        const int max =
            message.options().message_set_wire_format() ? INT32_MAX - 1 : static_cast<int>(max_field_number);
        print_ranges("reserved", message.reserved_range(), 1, max);
        print_reserved_names(message.reserved_name());
        print_ranges("extensions", message.extension_range(), 1, max);

        print_fields(message, scope);
        print_types(scope, message.enum_type(), message.extension());
        close();
    }

    void print_fields(const pb::DescriptorProto& message, PrintScope& scope) {
        std::multimap<int, const FieldProto*> fields;
        for (const FieldProto& field : message.field()) fields.emplace(sort_key(field.number()), &field);

        const auto in_oneof = [&](const FieldProto& field) {
            return field.has_oneof_index() && file_.declaration_of(field).label == Label::none;
        };
        std::map<int, std::vector<const FieldProto*>> oneofs;
        for (const auto& [key, field] : fields)
            if (in_oneof(*field)) oneofs[field->oneof_index()].push_back(field);

        for (const auto& [key, field] : fields) {
            const auto members =
                in_oneof(*field) ? std::exchange(oneofs[field->oneof_index()], {}) : std::vector{field};
            if (members.empty()) continue;
            for (const FieldProto* member : members)
                if (scope.generated.contains(member->type_name())) print_due_messages(scope);

            if (in_oneof(*field)) {
                open("oneof " + message.oneof_decl(field->oneof_index()).name());
                print_option_statements(message.oneof_decl(field->oneof_index()));
            }
            for (const FieldProto* member : members) print_field(*member, scope);
            if (in_oneof(*field)) close();
        }
    }

    std::string number_and_options(const FieldProto& field) const {
        std::vector<std::string> options = options_of(field);
        if (field.json_name() != default_json_name(field.name()))
            options.insert(options.begin(), "json_name = " + quote(field.json_name()));

        if (field.has_default_value()) {
            std::string value = field.default_value();
            if (field.type() == FieldProto::TYPE_STRING) value = quote(value);
            if (field.type() == FieldProto::TYPE_BYTES) value = '"' + value + '"'; // It is already escaped.
            options.insert(options.begin(), "default = " + value);
        }

        return " = " + std::to_string(field.number()) + bracketed(options);
    }

    void print_field(const FieldProto& field, PrintScope& scope) {
        std::string label(keyword_of(file_.declaration_of(field).label));
        if (!label.empty()) label += ' ';
        const std::string rest = number_and_options(field);

        const auto* found = find_in(scope.generated, field.type_name());
        const bool group = field.type() == FieldProto::TYPE_GROUP;
        if (group && !found) throw SchemaError{"the group " + field.name() + " has no message of its own"};
        if (!group && !(found && (*found)->options().map_entry()))
            return line(label + type_of(field, scope.name) + ' ' + field.name() + rest + ';');

        const pb::DescriptorProto& generated = **found;
        scope.generated.erase(field.type_name());
        ++scope.generated_printed;

        if (!group) {
            return line(fmt::format("map<{}, {}> {}{};", type_of(generated.field(0), scope.name),
                                    type_of(generated.field(1), scope.name), field.name(), rest));
        }
        open(label + "group " + generated.name() + rest);
        print_body(generated);
    }

    /// `end_offset` is 1 if the ends of the ranges are exclusive.
    template <class Ranges>
    void print_ranges(const std::string& keyword, const Ranges& ranges, std::int64_t end_offset, int max) {
        std::multimap<int, std::string> lines;
        for (const auto& range : ranges) {
            const std::int64_t last = range.end() - end_offset;
            std::string text = keyword + ' ' + std::to_string(range.start());
            if (last != range.start()) text += last == max ? " to max" : " to " + std::to_string(last);
            lines.emplace(sort_key(range.start()), text + ';');
        }
        for (const auto& [key, text] : lines) line(text);
    }

    void print_reserved_names(const pb::RepeatedPtrField<std::string>& reserved) {
        std::vector<std::string> names(reserved.begin(), reserved.end());
        if (normalize_) std::sort(names.begin(), names.end());
        for (const std::string& name : names) {
            const bool bare = file_.edition() > Edition::proto3 && pb::io::Tokenizer::IsIdentifier(name);
            line("reserved " + (bare ? name : quote(name)) + ';');
        }
    }

    void print_enum(const pb::EnumDescriptorProto& type) {
        open_type(type, "enum " + type.name());
        print_option_statements(type);
        print_ranges("reserved", type.reserved_range(), 0, INT32_MAX);
        print_reserved_names(type.reserved_name());

        std::multimap<int, std::string> lines; // The first value is the default, so it stays first.
        for (const auto& value : type.value()) {
            lines.emplace(
                lines.empty() ? INT32_MIN : sort_key(value.number()),
                fmt::format("{} = {}{};", value.name(), value.number(), bracketed(options_of(value))));
        }
        for (const auto& [key, text] : lines) line(text);
        close();
    }

    void print_service(const pb::ServiceDescriptorProto& service) {
        const std::string& scope = file_.declaration_of(service).full_name;
        open("service " + service.name());
        print_option_statements(service);

        for (const auto& method : service.method()) {
            const std::string text = fmt::format(
                "rpc {}({}{}) returns ({}{})", method.name(), method.client_streaming() ? "stream " : "",
                type_name(method.input_type(), scope), method.server_streaming() ? "stream " : "",
                type_name(method.output_type(), scope));
            if (options_of(method).empty()) {
                line(text + ';');
                continue;
            }

            open(text);
            print_option_statements(method);
            close();
        }
        close();
    }

    const ProtoFile& file_;
    const pb::DescriptorPool& pool_;
    const TypeTable& types_;
    bool normalize_;
    std::string out_;
    std::size_t depth_ = 0;
    bool blank_line_ = false;
};

} // namespace

std::string print_file(const ProtoFile& file, const pb::DescriptorPool& pool, const TypeTable& types,
                       bool normalize) {
    return Printer(file, pool, types, normalize).print();
}

} // namespace serde::protobuf
