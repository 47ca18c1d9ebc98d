#include "base/json/reader.h"

#include <algorithm>
#include <boost/json/parser.hpp>
#include <cmath>
#include <fmt/format.h>

namespace base {

namespace json = boost::json;

void JsonReader::fail(const std::string& path, std::string_view what) {
    if (!error_) error_ = Error(ErrorCategory::invalid_argument, fmt::format("{}: {}", path, what));
}

const json::object& JsonReader::object(const json::value& value, const std::string& path,
                                       std::initializer_list<std::string_view> known) {
    static const json::object none;
    if (!value.is_object()) {
        fail(path, "an object is expected here.");
        return none;
    }

    for (const auto& [key, member] : value.as_object()) {
        if (known.size() > 0 && std::ranges::find(known, std::string_view(key)) == known.end()) {
            fail(path == "document" ? std::string(key) : path + "." + std::string(key),
                 "unknown key. Check the spelling.");
        }
    }
    return value.as_object();
}
const json::array& JsonReader::array(const json::object& object, const std::string& key,
                                     const std::string& path) {
    static const json::array none;
    const json::value* found = member(object, key, path);
    if (found && found->is_array()) return found->as_array();
    if (found) fail(path, "a list is expected here.");
    return none;
}
std::string JsonReader::text(const json::object& object, const std::string& key, const std::string& path) {
    const json::value* found = member(object, key, path);
    if (found && found->is_string()) return std::string(found->as_string());
    if (found) fail(path, "a string is expected here.");
    return {};
}
std::int64_t JsonReader::number(const json::object& object, const std::string& key, const std::string& path,
                                std::int64_t minimum, std::int64_t maximum) {
    const json::value* found = member(object, key, path);
    if (!found) return minimum;
    if (!found->is_int64()) {
        fail(path, "a whole number is expected here.");
        return minimum;
    }

    const std::int64_t value = found->as_int64();
    if (value < minimum || value > maximum)
        fail(path, fmt::format("a number from {} to {} is expected here.", minimum, maximum));
    return value;
}

const json::value* JsonReader::member(const json::object& object, const std::string& key,
                                      const std::string& path) {
    const json::value* found = object.if_contains(key);
    if (!found) fail(path, "this key is missing.");
    return found;
}

json::value JsonReader::parse(std::string_view text) {
    constexpr std::size_t max_bytes = std::size_t{4} << 20U; // Two bytes of JSON can take 50 bytes of memory.
    if (text.size() > max_bytes) {
        fail("document", "it is larger than 4 MiB.");
        return {};
    }

    json::parser parser;
    boost::system::error_code failed;
    const std::size_t read = parser.write(text, failed);
    if (!failed) return parser.release();

    fail(fmt::format("line {}", 1 + std::ranges::count(text.substr(0, read), '\n')),
         fmt::format("invalid JSON: {}.", failed.message()));
    return {};
}

json::value json_number(double number) {
    if (std::fabs(number) < 1e15 && std::trunc(number) == number) return static_cast<std::int64_t>(number);
    return number;
}

} // namespace base
