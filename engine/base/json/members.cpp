#include "base/json/members.h"
#include "base/utf8.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

namespace base {

const Json* value_at(const JsonObject& object, std::string_view path) {
    const std::size_t dot = path.find('.');
    const Json* value = object.if_contains(path.substr(0, dot));
    if (!value || dot == std::string_view::npos) return value;
    return value->is_object() ? value_at(value->get_object(), path.substr(dot + 1)) : nullptr;
}

std::string text_at(const JsonObject& object, std::string_view path, std::string_view otherwise) {
    const Json* value = value_at(object, path);
    return std::string(value && value->is_string() ? std::string_view(value->get_string()) : otherwise);
}

std::int64_t number_at(const JsonObject& object, std::string_view path, std::int64_t otherwise) {
    const Json* value = value_at(object, path);
    boost::system::error_code error;
    const std::int64_t number = value ? value->to_number<std::int64_t>(error) : otherwise;
    return error ? otherwise : number;
}

std::optional<double> real_at(const JsonObject& object, std::string_view path) {
    const Json* value = value_at(object, path);
    return value && value->is_number() ? std::optional(value->to_number<double>()) : std::nullopt;
}

bool flag_at(const JsonObject& object, std::string_view path, bool otherwise) {
    const Json* value = value_at(object, path);
    return value && value->is_bool() ? value->get_bool() : otherwise;
}

const JsonObject& object_at(const JsonObject& object, std::string_view path) {
    static const JsonObject none;
    const Json* value = value_at(object, path);
    return value && value->is_object() ? value->get_object() : none;
}

const JsonArray& array_at(const JsonObject& object, std::string_view path) {
    static const JsonArray none;
    const Json* value = value_at(object, path);
    return value && value->is_array() ? value->get_array() : none;
}

std::vector<std::string> texts_at(const JsonObject& object, std::string_view path) {
    if (const Json* single = value_at(object, path); single && single->is_string())
        return {text_at(object, path)};
    std::vector<std::string> texts;
    for (const Json& value : array_at(object, path))
        if (value.is_string()) texts.emplace_back(value.get_string());
    return texts;
}

Json& make_at(JsonObject& object, std::string_view path) {
    const std::size_t dot = path.rfind('.');
    if (dot == std::string_view::npos) return object[path];
    return make_object_at(object, path.substr(0, dot))[path.substr(dot + 1)];
}

JsonObject& make_object_at(JsonObject& object, std::string_view path) {
    Json& value = make_at(object, path);
    return value.is_object() ? value.get_object() : value.emplace_object();
}

JsonArray& make_array_at(JsonObject& object, std::string_view path) {
    Json& value = make_at(object, path);
    return value.is_array() ? value.get_array() : value.emplace_array();
}

JsonObject only(const JsonObject& object, std::initializer_list<std::string_view> keys) {
    JsonObject subset;
    for (const std::string_view key : keys)
        if (const Json* value = object.if_contains(key)) subset[key] = *value;
    return subset;
}

void merge(JsonObject& object, const JsonObject& changes) {
    for (const auto& change : changes) {
        Json& target = object[change.key()];
        if (target.is_object() && change.value().is_object())
            merge(target.get_object(), change.value().get_object());
        else
            target = change.value();
    }
}

JsonArray array_of(const std::vector<std::string>& texts) {
    JsonArray array;
    for (const std::string& text : texts) array.emplace_back(text);
    return array;
}

std::optional<JsonObject> parse_object(std::string_view text) {
    boost::system::error_code error;
    Json value = boost::json::parse(text, error);
    if (error || !value.is_object()) return std::nullopt;
    return std::move(value.get_object());
}

std::string json_text(const Json& value) {
    return as_utf8(boost::json::serialize(value)); // Clients can send any bytes as a name.
}

} // namespace base
