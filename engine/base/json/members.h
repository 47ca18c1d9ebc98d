// Lenient access to JSON members by dotted path, such as "encryptionInfo.encryptionInTransit.inCluster". A
// member that is missing or has another type gives a default. To report errors, use reader.h. Any
// thread.
#pragma once

#include <boost/json/value.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace base {

using Json = boost::json::value;
using JsonObject = boost::json::object;
using JsonArray = boost::json::array;

/// Returns null if the member is missing.
const Json* value_at(const JsonObject& object, std::string_view path);
std::string text_at(const JsonObject& object, std::string_view path, std::string_view otherwise = {});
std::int64_t number_at(const JsonObject& object, std::string_view path, std::int64_t otherwise = 0);
std::optional<double> real_at(const JsonObject& object, std::string_view path);
bool flag_at(const JsonObject& object, std::string_view path, bool otherwise = false);
/// Returns an empty object if the member is missing.
const JsonObject& object_at(const JsonObject& object, std::string_view path);
const JsonArray& array_at(const JsonObject& object, std::string_view path);
/// Accepts an array of strings or a single string.
std::vector<std::string> texts_at(const JsonObject& object, std::string_view path);

/// Creates missing members along the path. Like any insertion, it invalidates references to siblings.
Json& make_at(JsonObject& object, std::string_view path);
JsonObject& make_object_at(JsonObject& object, std::string_view path);
JsonArray& make_array_at(JsonObject& object, std::string_view path);

/// Returns a copy that has only the given keys.
JsonObject only(const JsonObject& object, std::initializer_list<std::string_view> keys);
/// Overwrites members of `object` with those of `changes`. Nested objects are merged recursively.
void merge(JsonObject& object, const JsonObject& changes);
JsonArray array_of(const std::vector<std::string>& texts);

/// Returns nullopt unless `text` is a valid JSON object.
std::optional<JsonObject> parse_object(std::string_view text);
std::string json_text(const Json& value);

} // namespace base
