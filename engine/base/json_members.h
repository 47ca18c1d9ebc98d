// Members of JSON objects by a path with dots, "encryptionInfo.encryptionInTransit.inCluster", where what is
// missing or of another type has a plain meaning. For documents whose errors are told: json_reader.h. Any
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

/// Null: there is none.
const Json* value_at(const JsonObject& object, std::string_view path);
std::string text_at(const JsonObject& object, std::string_view path, std::string_view otherwise = {});
std::int64_t number_at(const JsonObject& object, std::string_view path, std::int64_t otherwise = 0);
std::optional<double> real_at(const JsonObject& object, std::string_view path);
bool flag_at(const JsonObject& object, std::string_view path, bool otherwise = false);
/// Empty where there is none.
const JsonObject& object_at(const JsonObject& object, std::string_view path);
const JsonArray& array_at(const JsonObject& object, std::string_view path);
/// Of a list of texts, or of one text.
std::vector<std::string> texts_at(const JsonObject& object, std::string_view path);

/// Makes what is missing on the way. Like every insertion it voids references to the members beside it.
Json& make_at(JsonObject& object, std::string_view path);
JsonObject& make_object_at(JsonObject& object, std::string_view path);
JsonArray& make_array_at(JsonObject& object, std::string_view path);

/// Those of these members that it has.
JsonObject only(const JsonObject& object, std::initializer_list<std::string_view> keys);
/// What `changes` has replaces what `object` has; objects in both are merged likewise.
void merge(JsonObject& object, const JsonObject& changes);
JsonArray array_of(const std::vector<std::string>& texts);

/// Nothing: it is no JSON, or no object.
std::optional<JsonObject> parse_object(std::string_view text);
std::string json_text(const Json& value);

} // namespace base
