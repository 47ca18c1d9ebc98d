#include "serde/protobuf/options.h"

#include "base/text.h"
#include "serde/json_writer.h"
#include "serde/protobuf/wire_format.h"

#include <fmt/format.h>

namespace serde::protobuf {
namespace {

constexpr int max_option_depth = 24;

const MessageType& options_type(const Declaration& declaration) {
    return descriptor_types().messages.at(std::string(declaration.options_proto->GetTypeName()));
}

std::string option_name(const pb::UninterpretedOption& option) {
    std::string name;
    for (const auto& part : option.name()) {
        name.append(name.empty() ? "" : ".")
            .append(part.is_extension() ? '(' + part.name_part() + ')' : part.name_part());
    }
    return name;
}

std::string option_value(const pb::UninterpretedOption& option) {
    if (option.has_positive_int_value()) return std::to_string(option.positive_int_value());
    if (option.has_negative_int_value()) return std::to_string(option.negative_int_value());
    if (option.has_double_value()) return fmt::format("{}", option.double_value());
    if (option.has_string_value()) return quote(option.string_value());
    return option.has_aggregate_value() ? "{ " + option.aggregate_value() + " }" : option.identifier_value();
}

/// Serializes one option. Every function returns false or null if the option does not match the types.
class OptionEncoder {
public:
    OptionEncoder(const TypeTable& types, std::string_view scope, const pb::UninterpretedOption& option)
        : types_(types), scope_(scope), option_(option), tokens_(tokenize(option_value(option))) {}

    bool encode(const MessageType& type, std::string& out, int part = 0) {
        if (part >= option_.name_size() || part > max_option_depth) return false;
        const Field* field = find(type, option_.name(part).name_part(), option_.name(part).is_extension());
        if (!field) return false;
        if (part + 1 == option_.name_size()) return encode_value(*field, out, part);
        std::string payload;
        if (!field->message || !encode(*field->message, payload, part + 1)) return false;
        append_field(out, field->number, wire_type_of(field->type), payload);
        return true;
    }

private:
    const Token& peek() const { return tokens_[std::min(next_, tokens_.size() - 1)]; }
    const std::string& take() { return tokens_[std::min(next_++, tokens_.size() - 1)].text; }
    bool accept(std::string_view text) {
        if (peek().text != text) return false;
        ++next_;
        return true;
    }

    const Field* find(const MessageType& type, const std::string& name, bool extension) const {
        if (!extension) return name == "uninterpreted_option" ? nullptr : type.field(name);
        const MessageType* extended = find_in(types_.messages, type.name);
        if (!extended) return nullptr;
        if (name.starts_with('.')) return extended->field('[' + name.substr(1) + ']');
        for (std::string_view scope = scope_;; scope = outer_scope(scope)) {
            if (const Field* field = extended->field('[' + qualified(scope, name) + ']');
                field || scope.empty())
                return field;
        }
    }

    bool encode_value(const Field& field, std::string& out, int depth) {
        if (is_packable(field.type)) return encode_number(field, out);

        std::string payload;
        if (field.message) {
            const std::string_view end = peek().text == "<" ? ">" : "}";
            if (depth > max_option_depth || !(accept("{") || accept("<"))) return false;
            while (!accept(end)) {
                if (!encode_member(*field.message, payload, depth + 1)) return false;
                if (!accept(",")) accept(";");
            }
        } else {
            if (peek().type != pb::io::Tokenizer::TYPE_STRING) return false;
            while (peek().type == pb::io::Tokenizer::TYPE_STRING)
                pb::io::Tokenizer::ParseStringAppend(take(), &payload);
        }

        append_field(out, field.number, wire_type_of(field.type), payload);
        return true;
    }

    bool encode_member(const MessageType& type, std::string& out, int depth) {
        const bool extension = accept("[");
        std::string name = take();
        while (extension && !peek().text.empty() && !accept("]")) name += take();

        const Field* field = find(type, name, extension);
        if (!field) return false;

        accept(":");
        if (!field->repeated() || !accept("[")) return encode_value(*field, out, depth);
        for (; !accept("]"); accept(","))
            if (!encode_value(*field, out, depth)) return false;
        return true;
    }

    bool encode_number(const Field& field, std::string& out) {
        const std::string sign = accept("-") ? "-" : "";
        const bool is_integer = peek().type == pb::io::Tokenizer::TYPE_INTEGER;
        std::string text = take();

        if (std::uint64_t value = 0; is_integer && pb::io::Tokenizer::ParseInteger(text, UINT64_MAX, &value))
            text = std::to_string(value);
        if (const auto* number = field.enumeration ? find_in(field.enumeration->numbers, text) : nullptr)
            text = std::to_string(*number);

        const auto bits = parse_number(field.type, sign + base::lower_case(text));
        if (bits) append_field(out, field.number, wire_type_of(field.type), *bits);
        return bits.has_value();
    }

    const TypeTable& types_;
    std::string_view scope_;
    const pb::UninterpretedOption& option_;
    std::vector<Token> tokens_;
    std::size_t next_ = 0;
};

class OptionPrinter {
public:
    OptionPrinter(const TypeTable& types, std::string_view options)
        : types_(types), in_(base::as_bytes(options)) {}

    std::vector<std::string> print(const MessageType& type) {
        print_standard(type, in_.root(), "");
        if (in_.problem()) throw SchemaError{"the value of an option is malformed or too large"};
        return std::move(lines_);
    }

private:
    /// Prints the fields of a type of descriptor.proto, and then the schema's extensions of it.
    void print_standard(const MessageType& type, WireFields parts, const std::string& prefix) {
        for_each_value(type, parts, 0, [&](const Field& field, WireFields value) {
            if (field.name == "features") return print_standard(*field.message, value, "features.");
            lines_.push_back(prefix + field.name + " = " + format(field, value, 0));
        });
        if (const MessageType* extended = find_in(types_.messages, type.name)) {
            for_each_value(*extended, parts, 0, [&](const Field& field, WireFields value) {
                if (field.is_extension()) {
                    lines_.push_back(prefix + '(' + field.name.substr(1, field.name.size() - 2) +
                                     ") = " + format(field, value, 0));
                }
            });
        }
    }

    /// Visits the fields by number, so that the order of imports and declarations does not matter.
    void for_each_value(const MessageType& type, WireFields parts, int depth,
                        const std::function<void(const Field&, WireFields)>& visit) {
        const std::vector<WireField> fields = in_.read_message(type, parts, depth);
        std::map<std::uint32_t, WireFields> by_number;
        for (WireFields rest = fields; !rest.empty() && rest[0].field;) {
            const Field* field = rest[0].field;
            by_number[field->number] = take_occurrences(rest, field);
        }

        for (const auto& [number, values] : by_number) {
            const Field& field = *values[0].field;
            if (field.repeated()) {
                in_.for_each_element(field, values, [&](const WireField& element) {
                    visit(field, {&element, 1});
                    return !in_.problem();
                });
            } else if (!field.implicit || values.back().bits != 0 || !values.back().bytes.empty()) {
                visit(field, values);
            }
        }
    }

    std::string format(const Field& field, WireFields parts, int depth) {
        const WireField& value = parts.back();
        const std::string* symbol =
            field.enumeration ? find_in(field.enumeration->names, static_cast<std::int32_t>(value.bits))
                              : nullptr;
        if ((name_bytes_ += field.name.size() + (symbol ? symbol->size() : 0)) > max_schema_bytes)
            in_.fail(Why::too_many_values, value);

        if (is_packable(field.type)) return symbol ? *symbol : format_number(field.type, value.bits);
        if (!field.message) return quote(base::as_text(value.bytes));

        std::string text;
        std::set<std::string> map_entries; // Their order on the wire is arbitrary.
        for_each_value(*field.message, parts, depth + 1, [&](const Field& member, WireFields inner) {
            const std::string line = ", " + member.name + ": " + format(member, inner, depth + 1);
            if (member.is_map())
                map_entries.insert(line);
            else
                text += line;
        });

        for (const std::string& entry : map_entries) text += entry;
        return text.empty() ? "{}" : '{' + text.substr(1) + " }";
    }

    const TypeTable& types_;
    WireReader in_;
    std::vector<std::string> lines_;
    std::size_t name_bytes_ = 0;
};

} // namespace

std::string quote(std::string_view bytes) {
    const bool readable = is_readable(base::as_bytes(bytes));

    std::string text = "\"";
    for (const char c : bytes) {
        const auto byte = static_cast<unsigned char>(c);
        if (c == '"' || c == '\\') text += '\\';
        if (c == '\n')
            text += "\\n";
        else if (byte < 0x20 || (byte >= 0x7f && !readable))
            text += fmt::format("\\{:03o}", byte);
        else
            text += c;
    }

    return text + '"';
}

void interpret_options(ProtoFile& file, const TypeTable& types) {
    for (Declaration& declaration : file.declarations) {
        std::erase_if(declaration.text_options, [&](const Declaration::TextOption& text) {
            const MessageType& type = options_type(declaration);
            const std::string name = option_name(text.option);

            const bool feature = name.starts_with("features.") && !name.starts_with("features.(");
            if (feature && file.edition() <= Edition::proto3)
                file.fail(text.token, "features are valid only in editions");
            if (OptionEncoder(types, declaration.full_name, text.option).encode(type, declaration.options))
                return true;

            const Field* standard = type.field(name);
            if (feature || name == "features" || (standard && !standard->message))
                file.fail(text.token, "invalid option " + name + " = " + option_value(text.option));
            return false;
        });
    }
}

std::vector<std::string> print_options(const Declaration& declaration, const TypeTable& types) {
    std::vector<std::string> lines;
    if (!declaration.options.empty())
        lines = OptionPrinter(types, declaration.options).print(options_type(declaration));
    for (const auto& text : declaration.text_options)
        lines.push_back(option_name(text.option) + " = " + option_value(text.option));
    return lines;
}

} // namespace serde::protobuf
