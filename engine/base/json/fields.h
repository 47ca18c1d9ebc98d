// Converts between structs and JSON. A struct lists its members once, for both directions:
//
//   void Secret::fields(base::JsonFields& f) {
//       f("Name", name);                  // always written, unless it is an empty std::optional
//       f.if_set("owner.team", team);     // written unless it has its type's default value
//       f.others(other_members);          // everything that was not listed above
//   }
//
// A member is a bool, integer, double, string, enum, JsonObject or struct with `fields`, or an optional,
// vector or string-keyed map of these. A std::set of strings is an object whose values are `true`. An enum
// needs `constexpr auto enum_names(Enum)` in its namespace, which returns the names in the enum's order.
// Any thread.
#pragma once

#include "base/clock.h"
#include "base/json/members.h"
#include "base/result.h"

#include <set>
#include <span>

namespace base {

template <class Enum>
constexpr std::string_view enum_name(Enum value) {
    return enum_names(value)[static_cast<std::size_t>(value)];
}

/// A point in time whose JSON form depends on the protocol.
struct JsonTime {
    TimestampMs ms;
    JsonTime(TimestampMs epoch_ms = 0) : ms(epoch_ms) {}
    bool operator==(const JsonTime&) const = default;
};
/// Without these, a JsonTime is an integer of epoch milliseconds.
using TimeWriter = Json (*)(TimestampMs);
using TimeReader = std::optional<TimestampMs> (*)(const Json&);

/// `value` is a struct with `fields`, or a map.
template <class T>
JsonObject to_json(const T& value, TimeWriter write_time = nullptr);

/// Merges `json` into `value`: a member that is missing or null keeps its value, and a vector is replaced.
/// Fails on a wrong type, a number out of range or an unknown enum name, and leaves `value` partly changed.
/// The error has the member's path, which starts with `name`.
template <class T>
Result<> read_json(const Json& json, T& value, std::string_view name, TimeReader read_time = nullptr);

class JsonFields {
public:
    /// `path` is dotted, as in members.h. Its text must outlive the call of `fields`.
    template <class T>
    void operator()(std::string_view path, T& member) {
        if (target_)
            write(path, member);
        else if (const Json* value = take(path))
            decode(*value, member, location_->child(path));
    }
    template <class T>
    void if_set(std::string_view path, T& member) {
        if (!target_ || member != T()) (*this)(path, member);
    }
    /// Preserves the members that were not listed, so that they survive a round trip. Call it last.
    void others(JsonObject& members);

private:
    template <class T>
    friend JsonObject to_json(const T& value, TimeWriter write_time);
    template <class T>
    friend Result<> read_json(const Json& json, T& value, std::string_view name, TimeReader read_time);

    /// Where a value is in the document that is being read.
    struct Location {
        const Location* parent;
        std::string_view name;
        std::optional<Error>& error;
        TimeReader read_time;

        Location child(std::string_view child_name) const { return {this, child_name, error, read_time}; }
        /// Records the first error. Returns `holds`.
        bool require(bool holds, std::string_view expected) const;
    };

    JsonFields(JsonObject& target, TimeWriter write_time) : target_(&target), write_time_(write_time) {}
    JsonFields(const JsonObject& source, const Location& location) : source_(&source), location_(&location) {}

    /// Returns null if the member is missing or null.
    const Json* take(std::string_view path);

    template <class T>
    void write(std::string_view path, const T& member) {
        make_at(*target_, path) = encode(member, write_time_);
    }
    template <class T>
    void write(std::string_view path, const std::optional<T>& member) {
        if (member) write(path, *member);
    }

    template <class T>
    static Json encode(const T& value, [[maybe_unused]] TimeWriter write_time) {
        if constexpr (std::is_same_v<T, JsonTime>) {
            return write_time ? write_time(value.ms) : Json(value.ms);
        } else if constexpr (std::is_enum_v<T>) {
            return Json(enum_name(value));
        } else if constexpr (std::is_arithmetic_v<T> || std::is_same_v<T, std::string> ||
                             std::is_same_v<T, JsonObject>) {
            return Json(value);
        } else if constexpr (std::is_same_v<T, std::set<std::string>>) {
            JsonObject object;
            for (const std::string& key : value) object[key] = true;
            return object;
        } else if constexpr (requires { typename T::mapped_type; }) {
            JsonObject object;
            for (const auto& entry : value) object[entry.first] = encode(entry.second, write_time);
            return object;
        } else if constexpr (requires { value.has_value(); }) { // An optional item of a vector.
            return value ? encode(*value, write_time) : Json();
        } else if constexpr (requires { typename T::value_type; }) {
            JsonArray array;
            for (const auto& item : value) array.push_back(encode(item, write_time));
            return array;
        } else {
            JsonObject object;
            JsonFields writer(object, write_time);
            const_cast<T&>(value).fields(writer); // A writer does not modify the members.
            return object;
        }
    }

    static void decode(const Json& json, bool& value, const Location& at);
    static void decode(const Json& json, double& value, const Location& at);
    static void decode(const Json& json, std::string& value, const Location& at);
    static void decode(const Json& json, JsonTime& value, const Location& at);
    static void decode(const Json& json, JsonObject& value, const Location& at);
    static void decode(const Json& json, std::set<std::string>& value, const Location& at);
    /// decode_integer() and decode_enum() return 0 after an error.
    static std::int64_t decode_integer(const Json& json, std::int64_t min, std::int64_t max,
                                       const Location& at);
    static std::size_t decode_enum(const Json& json, std::span<const char* const> names, const Location& at);

    template <class T>
    static void decode(const Json& json, std::optional<T>& value, const Location& at) {
        if (json.is_null()) return;
        if (!value) value = T();
        decode(json, *value, at);
    }
    template <class T>
    static void decode(const Json& json, std::vector<T>& list, const Location& at) {
        if (!at.require(json.is_array(), "an array")) return;
        list.clear();
        for (const Json& item : json.get_array()) {
            const std::string index = std::to_string(list.size());
            decode(item, list.emplace_back(), at.child(index));
            if (at.error) return;
        }
    }
    template <class T>
    static void decode(const Json& json, T& value, const Location& at) {
        if constexpr (std::is_enum_v<T>) {
            value = static_cast<T>(decode_enum(json, enum_names(value), at));
        } else if constexpr (std::is_integral_v<T>) {
            using Limits = std::numeric_limits<T>;
            value = static_cast<T>(decode_integer(json, Limits::min(), Limits::max(), at));
        } else if (!at.require(json.is_object(), "an object")) {
            return;
        } else if constexpr (requires { typename T::mapped_type; }) {
            for (const auto& entry : json.get_object())
                if (!at.error) decode(entry.value(), value[std::string(entry.key())], at.child(entry.key()));
        } else {
            JsonFields reader(json.get_object(), at);
            value.fields(reader);
        }
    }

    JsonObject* target_ = nullptr;
    TimeWriter write_time_ = nullptr;
    const JsonObject* source_ = nullptr;
    const Location* location_ = nullptr;
    std::vector<std::string_view> consumed_paths_;
};

template <class T>
JsonObject to_json(const T& value, TimeWriter write_time) {
    return std::move(JsonFields::encode(value, write_time).as_object());
}

template <class T>
Result<> read_json(const Json& json, T& value, std::string_view name, TimeReader read_time) {
    std::optional<Error> error;
    JsonFields::decode(json, value, JsonFields::Location{nullptr, name, error, read_time});
    if (error) return *error;
    return {};
}

} // namespace base
