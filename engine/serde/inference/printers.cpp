#include "base/text.h"
#include "serde/inference/shape.h"
#include "serde/json_schema/model.h"
#include "serde/schema/definition.h"

#include <fmt/ranges.h>

namespace serde::inference {
namespace {

using json_schema::json_string;

bool is_letter(char c) {
    return base::lower_case(c) >= 'a' && base::lower_case(c) <= 'z';
}

/// Makes `text` a legal name in Avro and in Protobuf.
std::string identifier(std::string_view text) {
    std::string name = !text.empty() && (is_letter(text[0]) || text[0] == '_') ? "" : "_";
    for (const char c : text) name += is_letter(c) || (c >= '0' && c <= '9') ? c : '_';
    return name;
}

/// Converts "line_items" to "LineItems".
std::string pascal_case(std::string_view text) {
    std::string name;
    for (std::string& word : base::split(identifier(text), '_')) {
        if (!word.empty() && word[0] >= 'a') word[0] = static_cast<char>(word[0] - 'a' + 'A');
        name += word;
    }
    return !name.empty() && is_letter(name[0]) ? name : "Record" + name;
}

/// Splits "shop.orders-value" into "shop" and "orders-value".
std::pair<std::string, std::string> split_package(std::string_view name) {
    std::vector<std::string> parts = base::split(name, '.');
    if (parts.empty()) return {};
    const std::string last = parts.back();
    parts.pop_back();
    for (std::string& part : parts) part = identifier(part);
    return {fmt::format("{}", fmt::join(parts, ".")), last};
}

/// Hands out names that differ in more than case and underscores, as proto3 requires of fields.
class UniqueNames {
public:
    std::string take(const std::string& wanted) {
        std::string key = base::lower_case(wanted), suffix;
        std::erase(key, '_');
        while (!uses_.emplace(key + suffix, 1).second) suffix = std::to_string(++uses_[key]);
        return wanted + suffix;
    }

private:
    std::map<std::string, int> uses_;
};

class AvroPrinter {
public:
    explicit AvroPrinter(std::string package) : package_(std::move(package)) {}

    std::string type(const Shape& shape, std::string_view name, bool optional) {
        std::vector<std::string> branches;
        if (optional || shape.has(JsonKind::null)) branches.emplace_back(R"("null")");
        const std::size_t nulls = branches.size();

        if (shape.has(JsonKind::boolean)) branches.emplace_back(R"("boolean")");
        if (shape.has(JsonKind::number))
            branches.emplace_back(shape.fractional ? R"("double")" : R"("long")");
        if (shape.has(JsonKind::object)) branches.push_back(object(shape, name));
        if (shape.has(JsonKind::array)) {
            branches.push_back(
                fmt::format(R"({{"type":"array","items":{}}})", type(shape.items[0], name, false)));
        }

        // A string is the best guess if no value was seen.
        if (shape.has(JsonKind::string) || branches.size() == nulls) branches.emplace_back(R"("string")");
        return branches.size() == 1 ? branches[0] : fmt::format("[{}]", fmt::join(branches, ","));
    }

private:
    std::string object(const Shape& shape, std::string_view name) {
        for (const Shape& member : shape.members)
            if (identifier(member.name) != member.name) return map(shape, name);

        const std::string record = records_.take(pascal_case(name));
        std::vector<std::string> fields;
        for (const Shape& member : shape.members) {
            const bool optional = shape.is_optional(member) || member.has(JsonKind::null);
            fields.push_back(fmt::format(R"({{"name":"{}","type":{}{}}})", member.name,
                                         type(member, member.name, optional),
                                         optional ? R"(,"default":null)" : ""));
        }

        return fmt::format(R"({{"type":"record","name":"{}",{}"fields":[{}]}})", record,
                           package_.empty() ? "" : fmt::format(R"("namespace":"{}",)", package_),
                           fmt::join(fields, ","));
    }

    /// Only a map can have keys that are not legal field names.
    std::string map(const Shape& shape, std::string_view name) {
        Shape values;
        for (const Shape& member : shape.members) values.merge(member);
        return fmt::format(R"({{"type":"map","values":{}}})", type(values, name, false));
    }

    std::string package_;
    UniqueNames records_;
};

class ProtoPrinter {
public:
    std::string file(const Shape& shape, std::string_view full_name) {
        const auto [package, name] = split_package(full_name);
        message(shape, name);
        return fmt::format(
            "syntax = \"proto3\";\n{}{}{}", package.empty() ? "" : fmt::format("\npackage {};\n", package),
            uses_value_ ? "\nimport \"google/protobuf/struct.proto\";\n" : "", fmt::join(messages_, ""));
    }

private:
    /// Returns the only kind besides null, or nullopt if there are several.
    static std::optional<JsonKind> single_kind(const Shape& shape) {
        const std::size_t count = shape.kinds.size() - shape.kinds.count(JsonKind::null);
        if (count > 1) return std::nullopt;
        return count == 0 ? JsonKind::string : *shape.kinds.begin(); // Null is the last kind.
    }

    std::string type(const Shape& shape, std::string_view name, bool repeated) {
        const auto kind = single_kind(shape);
        if (!kind || (repeated && (kind == JsonKind::array || shape.has(JsonKind::null)))) {
            uses_value_ = true;
            return "google.protobuf.Value";
        }

        if (kind == JsonKind::array) return "repeated " + type(shape.items[0], name, true);
        if (kind == JsonKind::object) return message(shape, name);
        if (kind == JsonKind::number) return shape.fractional ? "double" : "int64";
        return kind == JsonKind::boolean ? "bool" : "string";
    }

    std::string message(const Shape& shape, std::string_view wanted) {
        std::string name = names_.take(pascal_case(wanted)), body;
        const std::size_t index = messages_.size();
        messages_.emplace_back();

        UniqueNames fields;
        int number = 0;
        for (const Shape& member : shape.members) {
            const std::string field = fields.take(identifier(member.name));

            // By default, the JSON name of "user_id" is "userId".
            const bool same_in_json = field == member.name && field.find('_') == std::string::npos;
            const bool scalar = single_kind(member) > JsonKind::array;
            const bool optional = scalar && (shape.is_optional(member) || member.has(JsonKind::null));

            body += fmt::format(
                "  {}{} {} = {}{};\n", optional ? "optional " : "", type(member, member.name, false), field,
                ++number, same_in_json ? "" : fmt::format(" [json_name = {}]", json_string(member.name)));
        }

        messages_[index] = fmt::format("\nmessage {} {{\n{}}}\n", name, body);
        return name;
    }

    std::vector<std::string> messages_;
    UniqueNames names_;
    bool uses_value_ = false;
};

/// Returns the members of a JSON Schema, without the braces.
std::string json_keywords(const Shape& shape) {
    if (shape.kinds.size() == shape.kinds.count(JsonKind::null)) return ""; // No type is known.

    std::vector<std::string> types, properties, required;
    for (const JsonKind kind : shape.kinds) {
        const bool integer = kind == JsonKind::number && !shape.fractional;
        types.push_back(json_string(integer ? "integer" : name_of(static_cast<json_schema::Type>(kind))));
    }

    std::string text =
        R"("type":)" + (types.size() == 1 ? types[0] : fmt::format("[{}]", fmt::join(types, ",")));
    if (shape.has(JsonKind::array)) text += fmt::format(R"(,"items":{{{}}})", json_keywords(shape.items[0]));
    if (shape.members.empty()) return text;

    for (const Shape& member : shape.members) {
        properties.push_back(fmt::format("{}:{{{}}}", json_string(member.name), json_keywords(member)));
        if (!shape.is_optional(member)) required.push_back(json_string(member.name));
    }
    text += fmt::format(R"(,"properties":{{{}}})", fmt::join(properties, ","));
    if (!required.empty()) text += fmt::format(R"(,"required":[{}])", fmt::join(required, ","));

    // Only a closed object can get another property under the default compatibility level.
    return text + R"(,"additionalProperties":false)";
}

} // namespace

std::string to_avro(const Shape& shape, std::string_view name) {
    const auto [package, record] = split_package(name);
    return AvroPrinter(package).type(shape, record, false);
}

std::string to_json_schema(const Shape& shape, std::string_view name) {
    const std::string keywords = json_keywords(shape);
    return fmt::format(R"({{"$schema":"http://json-schema.org/draft-07/schema#","title":{}{}{}}})",
                       json_string(name), keywords.empty() ? "" : ",", keywords);
}

std::string to_protobuf(const Shape& shape, std::string_view name) {
    return ProtoPrinter().file(shape, name);
}

} // namespace serde::inference
