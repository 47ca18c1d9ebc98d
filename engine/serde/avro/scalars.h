#pragma once
// Converts Avro's scalar values, including logical types, between text and binary. Any thread. Private to
// engine/serde.

#include "serde/avro/type_graph.h"

#include <charconv>

namespace serde::avro {

/// A larger decimal is treated as plain bytes, because the conversion takes quadratic time.
inline constexpr std::size_t max_decimal_bytes = 64, max_decimal_digits = 160;

/// Returns nullopt unless all of `text` is a number in the range of `Number`.
template <class Number>
std::optional<Number> parse_number(std::string_view text) {
    Number value{};
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
    return value;
}

/// REQUIRES: exponent <= 18.
constexpr std::int64_t power_of_ten(std::uint32_t exponent) {
    std::int64_t power = 1;
    while (exponent-- > 0) power *= 10;
    return power;
}

/// Returns "NaN", "Infinity" or "-Infinity" with the quotes.
std::string_view non_finite_json(double value);
/// Java allows the default of a float or double field to be a string, such as "NaN". Returns its value.
std::optional<double> quoted_float_default(const Type& type, const JsonTree& json, NodeIndex node);

// These append the binary encoding to `out`.
void append_long(std::string& out, std::int64_t value);
void append_float(std::string& out, const Type& type, double value);
/// Also appends the length, unless `kind` is fixed.
void append_bytes(std::string& out, Kind kind, std::string_view bytes);

/// Writes a date, time or timestamp in ISO 8601, or the number if it is outside the day or the years 1 to
/// 9999.
void write_temporal(JsonWriter& out, const Type& type, std::int64_t value);
/// Returns nullopt if `text` is malformed, out of range or more precise than `type`.
std::optional<std::int64_t> parse_temporal(const Type& type, std::string_view text);

/// Writes big-endian two's complement as an exact number.
void write_decimal(JsonWriter& out, const Type& type, base::Bytes bytes);
/// Returns the bytes, or nullopt if `text` is not a number within the precision and the scale. It never
/// rounds.
std::optional<std::string> parse_decimal(const Type& type, std::string_view text);

/// REQUIRES: 16 bytes.
void write_uuid(JsonWriter& out, base::Bytes bytes);
std::optional<std::string> parse_uuid(std::string text);
std::optional<std::string> parse_hex(std::string_view digits);

} // namespace serde::avro
