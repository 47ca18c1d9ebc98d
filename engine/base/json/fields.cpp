#include "base/json/fields.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace base {
namespace {

/// Also erases the objects on the path that are empty afterwards.
void erase_member_at(JsonObject& object, std::string_view path) {
    const std::size_t dot = path.find('.');
    Json* member = object.if_contains(path.substr(0, dot));
    if (member && dot != std::string_view::npos && member->is_object()) {
        erase_member_at(member->get_object(), path.substr(dot + 1));
        if (!member->get_object().empty()) return;
    }
    object.erase(path.substr(0, dot));
}

} // namespace

bool JsonFields::Location::require(bool holds, std::string_view expected) const {
    if (holds || error) return holds;

    constexpr std::size_t max_name_length = 200;
    std::string path;
    for (const Location* at = this; at; at = at->parent) {
        if (!at->name.empty())
            path = fmt::format("{}{}{}", at->name.substr(0, max_name_length), path.empty() ? "" : ".", path);
    }
    // The keys of a map are untrusted, and the message may be printed on a terminal.
    std::ranges::replace_if(path, [](char c) { return c < ' ' || c > '~'; }, '?');

    error = Error(ErrorCategory::invalid_argument,
                  fmt::format("{} must be {}.", path.empty() ? "The document" : path, expected));
    return false;
}

const Json* JsonFields::take(std::string_view path) {
    consumed_paths_.push_back(path);

    const JsonObject* object = source_;
    for (std::size_t begin = 0;;) {
        const std::size_t end = std::min(path.find('.', begin), path.size());
        const Json* value = object->if_contains(path.substr(begin, end - begin));
        if (!value || value->is_null()) return nullptr;
        if (end == path.size()) return value;

        if (!location_->child(path.substr(0, end)).require(value->is_object(), "an object")) return nullptr;
        object = &value->get_object();
        begin = end + 1;
    }
}

void JsonFields::others(JsonObject& members) {
    if (target_) return merge(*target_, members);
    JsonObject rest = *source_;
    for (const std::string_view path : consumed_paths_) erase_member_at(rest, path);
    merge(members, rest);
}

void JsonFields::decode(const Json& json, JsonTime& value, const Location& at) {
    if (!at.read_time) return decode(json, value.ms, at);
    if (const auto time = at.read_time(json); at.require(time.has_value(), "a time")) value = *time;
}

void JsonFields::decode(const Json& json, bool& value, const Location& at) {
    if (at.require(json.is_bool(), "true or false")) value = json.get_bool();
}

void JsonFields::decode(const Json& json, double& value, const Location& at) {
    if (at.require(json.is_number(), "a number")) value = json.to_number<double>();
}

void JsonFields::decode(const Json& json, std::string& value, const Location& at) {
    if (at.require(json.is_string(), "a string")) value = std::string_view(json.get_string());
}

void JsonFields::decode(const Json& json, JsonObject& value, const Location& at) {
    if (at.require(json.is_object(), "an object")) merge(value, json.get_object());
}

void JsonFields::decode(const Json& json, std::set<std::string>& value, const Location& at) {
    if (!at.require(json.is_object(), "an object")) return;
    for (const auto& entry : json.get_object()) value.emplace(entry.key());
}

std::int64_t JsonFields::decode_integer(const Json& json, std::int64_t min, std::int64_t max,
                                        const Location& at) {
    boost::system::error_code error;
    const auto number = json.to_number<std::int64_t>(error);
    if (!error && number >= min && number <= max) return number;
    at.require(false, fmt::format("an integer from {} to {}", min, max));
    return 0;
}

std::size_t JsonFields::decode_enum(const Json& json, std::span<const char* const> names,
                                    const Location& at) {
    for (std::size_t i = 0; i < names.size(); ++i)
        if (json.is_string() && json.get_string() == names[i]) return i;
    at.require(false, fmt::format("one of [{}]", fmt::join(names, ", ")));
    return 0;
}

} // namespace base
