#pragma once
// Turns a value of any type into text for the message of a failed check. Pure; any thread.
// A struct prints only its type's name, unless it has a text() or `message` member, or an operator<<.

#include "base/error.h"

#include <QTest>

#include <chrono>
#include <concepts>
#include <sstream>
#include <string>
#include <string_view>
#include <typeinfo>
#include <utility>

namespace api {
struct Failed;
}

namespace support {

template <class T>
std::string printed(const T& value);

namespace printing {

/// Adds quotes, and escapes control characters.
std::string of_text(std::string_view text);
std::string of_number(double number);
std::string of_address(const volatile void* address);
std::string of_seconds(double seconds);
std::string of_error_code(kafka::ErrorCode code);
std::string of_type(const std::type_info& type);
/// Takes ownership of `text`, a result of QTest::toString(). If that is null, returns the name of `type`.
std::string of_qt_text(char* text, const std::type_info& type);
/// `signature` is a result of enumerators(). Returns the number if it has no name for `value`.
std::string of_enumerator(std::string_view signature, long long value);

/// GCC and Clang spell out template arguments in a function's signature, and enumerators by their names.
template <auto... Values>
const char* signature_with() {
    return __PRETTY_FUNCTION__;
}

template <class Enum, int... Numbers>
const char* enumerators(std::integer_sequence<int, Numbers...>) {
    return signature_with<static_cast<Enum>(Numbers)...>();
}

template <class T>
std::string of_scalar(T value) {
    if constexpr (std::is_same_v<T, bool>) {
        return value ? "true" : "false";
    } else if constexpr (std::is_same_v<T, char>) {
        return of_text({&value, 1});
    } else if constexpr (std::is_same_v<T, kafka::ErrorCode>) {
        return of_error_code(value);
    } else if constexpr (std::is_enum_v<T> && !std::is_convertible_v<T, int>) {
        const char* names = enumerators<T>(std::make_integer_sequence<int, 32>());
        return of_enumerator(names, static_cast<long long>(value));
    } else if constexpr (std::is_floating_point_v<T>) {
        return of_number(static_cast<double>(value));
    } else if constexpr (requires { std::to_string(value); }) {
        return std::to_string(value);
    } else if constexpr (std::is_same_v<T, const char*> || std::is_same_v<T, char*>) {
        return value ? of_text(value) : "nullptr";
    } else if constexpr (std::is_same_v<T, const char16_t*>) {
        return of_text(QString::fromUtf16(value).toStdString());
    } else if constexpr (std::is_convertible_v<T, const volatile void*>) {
        return of_address(value);
    } else {
        return of_type(typeid(T));
    }
}

template <class Range>
std::string of_range(const Range& range) {
    std::string text = "[";
    for (auto&& element : range) {
        if (text.size() > 1) text += ", ";
        text += printed(element);
    }
    return text + "]";
}

template <class T>
concept IsResult = requires(const T& result) { result.has_error(), result.error(); };

/// Qt's maps are left out, because iterating over one omits its keys.
template <class T>
concept IsRange =
    requires(const T& range) { range.begin() != range.end(); } && !requires(const T& map) { map.keys(); };

template <class T>
concept HasText = requires(const T& value) {
    { value.text() } -> std::same_as<std::string>;
};

} // namespace printing

template <class T>
std::string printed(const T& value) {
    using namespace printing;

    if constexpr (std::is_scalar_v<std::decay_t<T>>) {
        return of_scalar(value);
    } else if constexpr (std::is_same_v<T, QString> || std::is_same_v<T, QByteArray>) {
        return of_text(value.toStdString());
    } else if constexpr (std::is_same_v<T, QStringView> || std::is_same_v<T, QLatin1StringView>) {
        return printed(value.toString());
    } else if constexpr (std::is_same_v<T, std::string> || std::is_same_v<T, std::string_view>) {
        return of_text(value);
    } else if constexpr (std::is_base_of_v<base::Error, T>) {
        return value.with_name();
    } else if constexpr (IsResult<T>) {
        return value.has_error() ? "error: " + printed(value.error()) : "success";
    } else if constexpr (requires { value.has_value(), *value; }) {
        return value.has_value() ? printed(*value) : "nullopt";
    } else if constexpr (requires { value.value_size(), value.template get_if<api::Failed>(); }) {
        const auto* failed = value.template get_if<api::Failed>();
        return failed ? "error: " + printed(*failed) : of_type(value.type());
    } else if constexpr (requires { value.time_since_epoch(); }) {
        return printed(value.time_since_epoch()) + " after the clock's epoch";
    } else if constexpr (requires { T::period::den; }) {
        return of_seconds(std::chrono::duration<double>(value).count());
    } else if constexpr (requires { typename T::second_type; }) {
        return "(" + printed(value.first) + ", " + printed(value.second) + ")";
    } else if constexpr (HasText<T>) {
        return value.text();
    } else if constexpr (requires(std::ostream& out) { out << value; }) {
        std::ostringstream out;
        out << value;
        return out.str();
    } else if constexpr (IsRange<T>) {
        return of_range(value);
    } else if constexpr (requires { value.message.c_str(); }) {
        return of_type(typeid(T)) + " " + printed(value.message);
    } else {
        return of_qt_text(QTest::toString(value), typeid(T));
    }
}

} // namespace support
