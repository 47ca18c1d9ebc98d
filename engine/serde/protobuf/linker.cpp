#include "serde/protobuf/linker.h"

#include "serde/protobuf/options.h"
#include "serde/protobuf/wire_format.h"

namespace serde::protobuf {
namespace {

struct LinkErrors : pb::DescriptorPool::ErrorCollector {
    const pb::Message* part = nullptr;
    ErrorLocation location = NAME;
    std::string element, message;
#if GOOGLE_PROTOBUF_VERSION < 4022000
    void AddError(const std::string&, const std::string& name, const pb::Message* where, ErrorLocation at,
                  const std::string& text) override {
        add(name, where, at, text);
    }
#else
    void RecordError(absl::string_view, absl::string_view name, const pb::Message* where, ErrorLocation at,
                     absl::string_view text) override {
        add(std::string(name), where, at, std::string(text));
    }
#endif
    void add(const std::string& name, const pb::Message* where, ErrorLocation at, const std::string& text) {
        if (message.empty()) std::tie(element, part, location, message) = std::tie(name, where, at, text);
    }
};

/// The members of google.protobuf.FeatureSet that affect the encoding.
struct Features {
    bool implicit = false, required = false, packed = false, delimited = false;

    /// Applies the features that a file or a field sets.
    void apply(const Declaration& declaration) {
        if (declaration.options.empty()) return;

        enum : std::uint32_t { field_presence = 1, repeated_field_encoding = 3, message_encoding = 5 };
        const std::uint32_t features_field = declaration.kind == Declaration::file ? 50 : 21;

        WireReader reader(base::as_bytes(declaration.options));
        for (const WireField& option : reader.read_message({}, reader.root(), 0)) {
            if (declaration.kind == Declaration::field &&
                option.number == pb::FieldOptions::kPackedFieldNumber)
                packed = option.bits != 0;

            if (option.number != features_field) continue;
            for (const WireField& feature : reader.read_message({}, {&option, 1}, 0)) {
                if (feature.number == field_presence) implicit = feature.bits == 2;
                if (feature.number == field_presence) required = feature.bits == 3;
                if (feature.number == repeated_field_encoding) packed = feature.bits == 1;
                if (feature.number == message_encoding) delimited = feature.bits == 2;
            }
        }
    }
};

class Linker {
public:
    Linker(ProtoFile& file, pb::DescriptorPool& pool, TypeTable& types)
        : file_(file), pool_(pool), types_(types) {}

    void run() {
        interpret_options(file_, {}); // Standard options, which linking depends on.
        for (const Declaration& one : file_.declarations) {
            check_syntax_rules(one);
            expose_options(one);
        }
        build();

        features_ = {.implicit = file_.edition() == Edition::proto3,
                     .packed = file_.edition() != Edition::proto2};
        features_.apply(file_.declarations.front());

        std::vector<const Declaration*> extensions;
        for (const Declaration& one : file_.declarations) {
            if (one.kind == Declaration::message) add_message(one);
            if (one.kind == Declaration::enumeration) add_enum(one);
            if (one.kind == Declaration::method) resolve_method(one);

            if (one.kind != Declaration::field) continue;
            if (one.as<FieldProto>().has_extendee())
                extensions.push_back(&one);
            else
                add_field(one, *pool_.FindFieldByName(one.full_name));
        }

        for (const Declaration* one : extensions) add_field(*one, *pool_.FindExtensionByName(one->full_name));
    }

private:
    /// Every file is linked as proto2, which can express editions. This adds the rules of the other syntaxes.
    void check_syntax_rules(const Declaration& one) const {
        const auto forbid = [&](bool found, const char* message) {
            if (found) file_.fail(file_.token_of(one.proto), one.full_name + ": " + message);
        };

        const bool is_field = one.kind == Declaration::field;
        if (file_.edition() == Edition::proto2) return;
        forbid(one.label == Label::required, "required fields are allowed only in proto2");
        forbid(is_field && one.as<FieldProto>().type() == FieldProto::TYPE_GROUP,
               "groups are allowed only in proto2");

        if (file_.edition() != Edition::proto3) return;
        forbid(is_field && one.as<FieldProto>().has_default_value(),
               "default values are not allowed in proto3");
        forbid(one.kind == Declaration::message && one.as<pb::DescriptorProto>().extension_range_size() > 0,
               "extension ranges are not allowed in proto3");

        if (one.kind != Declaration::enumeration) return;
        const auto& values = one.as<pb::EnumDescriptorProto>().value();
        forbid(!values.empty() && values[0].number() != 0, "the first enum value must be zero in proto3");
    }

    /// Gives libprotobuf the options that change what is valid.
    static void expose_options(const Declaration& one) {
        if (one.options.empty()) return;

        const auto is_set = [&](std::uint32_t number) {
            return last_field(base::as_bytes(one.options), number).bits != 0;
        };

        if (one.kind == Declaration::message) {
            pb::MessageOptions& options = *one.as<pb::DescriptorProto>().mutable_options();
            options.set_map_entry(is_set(pb::MessageOptions::kMapEntryFieldNumber));
            options.set_message_set_wire_format(is_set(pb::MessageOptions::kMessageSetWireFormatFieldNumber));
        }

        if (one.kind == Declaration::enumeration && is_set(pb::EnumOptions::kAllowAliasFieldNumber))
            one.as<pb::EnumDescriptorProto>().mutable_options()->set_allow_alias(true);
        if (one.kind == Declaration::field && is_set(pb::FieldOptions::kPackedFieldNumber))
            one.as<FieldProto>().mutable_options()->set_packed(true);
    }

    void build() {
        file_.proto.clear_syntax();
        LinkErrors errors;
        if (pool_.BuildFileCollectingErrors(file_.proto, &errors)) return;
        const int token = errors.location == ErrorLocation::IMPORT
                              ? file_.token_of_import(errors.element)
                              : file_.token_of(errors.part, errors.location);
        file_.fail(token, token < 0 ? errors.element + ": " + errors.message : errors.message);
    }

    void add_message(const Declaration& one) {
        const auto& proto = one.as<pb::DescriptorProto>();
        MessageType& type = types_.messages[one.full_name];
        type.name = one.full_name;
        type.local_name = proto.name();
        type.map_entry = proto.options().map_entry();
        for (const auto& oneof : proto.oneof_decl()) type.oneofs.push_back(oneof.name());

        if (one.parent->kind != Declaration::message) return;
        MessageType& parent = types_.messages[one.parent->full_name];
        type.parent = &parent;
        type.local_name = qualified(parent.local_name, proto.name());
        parent.nested.push_back(&type);
    }

    void add_enum(const Declaration& one) {
        EnumType& type = types_.enums[one.full_name];
        type.name = one.full_name;
        for (const auto& value : one.as<pb::EnumDescriptorProto>().value()) {
            type.names.emplace(value.number(), value.name());
            type.numbers.emplace(value.name(), value.number());
        }
    }

    void resolve_method(const Declaration& one) const {
        pb::MethodDescriptorProto linked;
        pool_.FindMethodByName(one.full_name)->CopyTo(&linked);
        one.as<pb::MethodDescriptorProto>().MergeFrom(linked);
    }

    void add_field(const Declaration& one, const pb::FieldDescriptor& descriptor) {
        FieldProto& proto = one.as<FieldProto>();
        FieldProto linked;
        descriptor.CopyTo(&linked);
        proto.MergeFrom(linked);
        if (!proto.has_json_name()) proto.set_json_name(default_json_name(proto.name()));

        MessageType& owner = types_.messages[std::string(descriptor.containing_type()->full_name())];
        Field field{.name = descriptor.is_extension() ? '[' + one.full_name + ']' : proto.name(),
                    .number = static_cast<std::uint32_t>(proto.number()),
                    .type = static_cast<FieldType>(proto.type()),
                    .label = one.label};
        if (proto.has_oneof_index() && one.label == Label::none) field.oneof = proto.oneof_index();
        if (descriptor.message_type()) field.message = &types_.messages[proto.type_name().substr(1)];
        if (descriptor.enum_type()) field.enumeration = &types_.enums[proto.type_name().substr(1)];

        Features features = features_;
        features.apply(one);
        const bool plain = field.label == Label::none && field.oneof < 0 && !owner.map_entry;
        if (features.required && plain) field.label = Label::required;
        if (features.delimited && field.message && !descriptor.is_map() && !owner.map_entry)
            field.type = FieldType::group;
        field.packed = features.packed && field.repeated() && is_packable(field.type);
        field.implicit =
            !field.is_extension() && (field.repeated() ? file_.edition() != Edition::proto2
                                                       : plain && features.implicit && !field.message);

        // libprotobuf only warns if two files use the same extension number. The first one wins.
        if (!owner.by_number.emplace(field.number, owner.fields.size()).second) return;
        if (!field.is_extension()) owner.by_name.emplace(proto.json_name(), owner.fields.size());
        owner.by_name[field.name] = owner.fields.size();
        owner.fields.push_back(std::move(field));
    }

    ProtoFile& file_;
    pb::DescriptorPool& pool_;
    TypeTable& types_;
    Features features_; ///< Of the file.
};

} // namespace

void link_file(ProtoFile& file, pb::DescriptorPool& pool, TypeTable& types) {
    Linker(file, pool, types).run();
}

} // namespace serde::protobuf
