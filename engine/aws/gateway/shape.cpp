#include "aws/gateway/shape.h"

#include "aws/gateway/call.h"
#include "base/base64.h"
#include "base/enum_names.h"
#include "base/times.h"

#include <algorithm>
#include <boost/json/parse.hpp>
#include <cmath>
#include <fmt/ranges.h>
#include <utility>

namespace gateway {
namespace {

base::Result<Shape> parse_shape(std::string_view name, const JsonObject& source) {
    constexpr std::string_view types[] = {"string", "blob",      "boolean", "integer", "long",
                                          "double", "timestamp", "list",    "map",     "structure"};
    constexpr std::string_view keys[] = {"type", "required", "min",  "max",
                                         "enum", "pattern",  "item", "members"};
    const auto bad_shape = [name](std::string_view what) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           fmt::format("The member {} {}.", name, what));
    };

    for (const auto& entry : source) {
        if (const std::string_view key = entry.key(); std::ranges::count(keys, key) == 0)
            return bad_shape(fmt::format("has the unknown key \"{}\"", key));
    }
    const auto type = base::parse_enum<Shape::Type>(types, text_at(source, "type"));
    if (!type) return bad_shape("has no known type");

    Shape shape;
    if (*type == Shape::Type::structure) {
        auto structure = parse_structure(object_at(source, "members"));
        if (!structure) return structure;
        shape = std::move(*structure);
    } else if (*type == Shape::Type::list || *type == Shape::Type::map) {
        auto item = parse_shape(name, object_at(source, "item"));
        if (!item) return item;
        shape.members.push_back(std::move(*item));
    }

    shape.name = name;
    shape.type = *type;
    shape.required = flag_at(source, "required");
    if (source.contains("min")) shape.min = number_at(source, "min");
    if (source.contains("max")) shape.max = number_at(source, "max");
    shape.enum_values = texts_at(source, "enum");
    shape.pattern_text = text_at(source, "pattern");

    if (!shape.pattern_text.empty()) {
        auto pattern = groups::TopicPattern::parse(shape.pattern_text);
        if (!pattern) return bad_shape("has a pattern that RE2 rejects");
        shape.pattern = std::move(*pattern);
    }
    return shape;
}

/// Recurses along the shape, so the depth of a request does not matter.
class InputValidator {
public:
    explicit InputValidator(std::string_view error_type) : error_type_(error_type) {}

    JsonObject structure(const JsonObject& given, const Shape& shape) const {
        JsonObject kept;
        for (const Shape& member : shape.members) {
            const Json* value = given.if_contains(member.name);
            if (value && !value->is_null())
                kept[member.name] = converted(*value, member);
            else if (member.required)
                fail(member, "is required");
        }

        return kept;
    }

private:
    [[noreturn]] void fail(const Shape& shape, std::string_view what) const {
        throw ApiError{400, std::string(error_type_), fmt::format("The parameter {} {}.", shape.name, what),
                       shape.name};
    }

    void check_range(std::int64_t amount, const Shape& shape, std::string_view unit) const {
        if (amount >= shape.min.value_or(amount) && amount <= shape.max.value_or(amount)) return;
        fail(shape, !shape.max   ? fmt::format("must be at least {}{}", *shape.min, unit)
                    : !shape.min ? fmt::format("must be at most {}{}", *shape.max, unit)
                                 : fmt::format("must be {} to {}{}", *shape.min, *shape.max, unit));
    }

    JsonArray list(const Json& value, const Shape& shape) const {
        JsonArray items;
        if (value.is_array()) {
            items = value.get_array();
        } else if (value.is_object()) {
            const JsonObject& numbered = value.get_object().contains("member")
                                             ? object_at(value.get_object(), "member")
                                             : value.get_object();
            while (const Json* next = numbered.if_contains(std::to_string(items.size() + 1)))
                items.push_back(*next);
        } else if (value != "") { // Query writes an empty list as "Ids=".
            items.push_back(value);
        }

        check_range(std::ssize(items), shape, " items long");
        for (Json& item : items) item = converted(item, shape.members[0]);
        return items;
    }

    JsonObject map(JsonObject entries, const Shape& shape) const {
        check_range(std::ssize(entries), shape, " entries long");
        for (auto& entry : entries) entry.value() = converted(entry.value(), shape.members[0]);
        return entries;
    }

    void check_string(std::string_view text, const Shape& shape) const {
        if (shape.type == Shape::Type::blob) {
            const auto bytes = base::from_base64(text);
            if (!bytes) fail(shape, "must be base64");
            return check_range(std::ssize(*bytes), shape, " bytes long");
        }

        const auto starts_character = [](unsigned char byte) { return (byte & 0xC0U) != 0x80U; };
        check_range(std::ranges::count_if(text, starts_character), shape, " characters long");
        if (!shape.enum_values.empty() && std::ranges::count(shape.enum_values, text) == 0)
            fail(shape, fmt::format("must be one of [{}]", fmt::join(shape.enum_values, ", ")));
        if (shape.pattern && !shape.pattern->matches(text))
            fail(shape, fmt::format("must match the pattern {}", shape.pattern_text));
    }

    /// Converts a number, time or boolean, which may be given as a string.
    Json scalar(const Json& given, const Shape& shape) const {
        const bool is_time = shape.type == Shape::Type::timestamp;
        if (const auto at =
                is_time && given.is_string() ? base::parse_timestamp(given.get_string()) : std::nullopt)
            return *at;

        boost::system::error_code error;
        Json value = given.is_string() ? boost::json::parse(given.get_string(), error) : given;
        if (shape.type == Shape::Type::boolean) {
            if (!value.is_bool()) fail(shape, "must be true or false");
            return value;
        }

        if (!value.is_number() || !std::isfinite(value.to_number<double>()))
            fail(shape, is_time ? "must be a time" : "must be a number");
        if (is_time)
            return static_cast<std::int64_t>(std::clamp(value.to_number<double>(), 0.0, 1e11) * 1000);

        if (shape.type == Shape::Type::real) {
            const double real = std::clamp(value.to_number<double>(), -1e18, 1e18);
            check_range(static_cast<std::int64_t>(std::floor(real)), shape, "");
            check_range(static_cast<std::int64_t>(std::ceil(real)), shape, "");
            return value;
        }

        const auto whole = value.to_number<std::int64_t>(error);
        if (error) fail(shape, "must be a whole number");
        check_range(whole, shape, "");
        if (shape.type == Shape::Type::integer && !std::in_range<std::int32_t>(whole))
            fail(shape, "must be a 32-bit integer");
        return whole;
    }

    Json converted(const Json& value, const Shape& shape) const {
        switch (shape.type) {
        case Shape::Type::list:
            return list(value, shape);
        case Shape::Type::map:
        case Shape::Type::structure:
            if (!value.is_object()) fail(shape, "must be an object");
            return shape.type == Shape::Type::map ? map(value.get_object(), shape)
                                                  : structure(value.get_object(), shape);
        case Shape::Type::string:
        case Shape::Type::blob:
            if (!value.is_string()) fail(shape, "must be a string");
            check_string(value.get_string(), shape);
            return value;
        default:
            return scalar(value, shape);
        }
    }

    std::string_view error_type_;
};

} // namespace

const Shape* Shape::member(std::string_view member_name) const {
    const auto found = std::ranges::find(members, member_name, &Shape::name);
    return found == members.end() ? nullptr : &*found;
}

base::Result<Shape> parse_structure(const JsonObject& members) {
    Shape structure;
    for (const auto& entry : members) {
        auto member =
            parse_shape(entry.key(), entry.value().is_object() ? entry.value().get_object() : JsonObject());
        if (!member) return member;
        structure.members.push_back(std::move(*member));
    }
    return structure;
}

JsonObject validate_input(const JsonObject& given, const Shape& structure, std::string_view error_type) {
    return InputValidator(error_type).structure(given, structure);
}

} // namespace gateway
