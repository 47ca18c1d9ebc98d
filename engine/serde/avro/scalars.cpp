#include "serde/avro/scalars.h"

#include "serde/json_writer.h"

#include <algorithm>
#include <chrono>
#include <cmath>

namespace serde::avro {
namespace {

constexpr std::int64_t seconds_per_day = 86'400;
constexpr std::string_view decimal_digits = "0123456789";

/// Removes the lowest digit in base `radix` from `value` and returns it. The digit is never negative.
std::int64_t take_remainder(std::int64_t& value, std::int64_t radix) {
    const std::int64_t remainder = value % radix;
    value = value / radix - (remainder < 0 ? 1 : 0);
    return remainder < 0 ? remainder + radix : remainder;
}

/// Writes `prefix` and then `width` digits, and returns the end.
char* put_digits(char* at, char prefix, std::int64_t value, std::uint32_t width) {
    *at = prefix;
    for (std::uint32_t i = width; i > 0; --i, value /= 10) at[i] = static_cast<char>('0' + value % 10);
    return at + width + 1;
}

void negate(std::span<base::Byte> bytes) {
    for (base::Byte& byte : bytes) byte = static_cast<base::Byte>(~byte);
    for (auto at = bytes.rbegin(); at != bytes.rend() && ++*at == 0;) ++at;
}

/// Reads the parts of an RFC 3339 time. The results are valid only if finished() is true at the end.
class TimeScanner {
public:
    explicit TimeScanner(std::string_view text) : rest_(text) {}

    bool finished() const { return ok_ && rest_.empty(); }
    void expect(std::string_view choices) { ok_ = skip(choices) && ok_; }

    std::int64_t days() {
        const std::chrono::year year(static_cast<int>(digits(4, 9999)));
        expect("-");
        const std::chrono::month month(digits(2, 12));
        expect("-");
        const std::chrono::year_month_day date(year, month, std::chrono::day(digits(2, 31)));
        ok_ = ok_ && date.ok();
        return ok_ ? std::chrono::sys_days(date).time_since_epoch().count() : 0;
    }
    std::int64_t seconds() {
        const std::int64_t hours = digits(2, 23);
        expect(":");
        const std::int64_t minutes = hours * 60 + digits(2, 59);
        return minutes * 60 + (skip(":") ? digits(2, 59) : 0);
    }
    std::int64_t fraction(std::uint32_t scale) {
        if (!skip(".")) return 0;
        const auto width = static_cast<std::uint32_t>(
            std::min({rest_.find_first_not_of(decimal_digits), rest_.size(), std::size_t{scale}}));
        const std::int64_t value = digits(width, UINT32_MAX) * power_of_ten(scale - width);
        while (skip("0")) continue;
        return value;
    }
    std::int64_t offset_seconds() {
        if (skip("Zz")) return 0;
        const int sign = rest_.starts_with('-') ? -1 : 1;
        expect("+-");
        return sign * seconds();
    }

private:
    bool skip(std::string_view choices) {
        if (rest_.empty() || choices.find(rest_.front()) == std::string_view::npos) return false;
        rest_.remove_prefix(1);
        return true;
    }
    std::uint32_t digits(std::size_t width, std::uint32_t max) {
        const auto value = parse_number<std::uint32_t>(rest_.substr(0, width));
        ok_ = ok_ && rest_.size() >= width && value && *value <= max;
        if (ok_) rest_.remove_prefix(width);
        return value.value_or(0);
    }

    std::string_view rest_;
    bool ok_ = true;
};

/// Returns the digits of an unsigned number times 10^scale without leading zeros, or nullopt unless that is
/// an integer.
std::optional<std::string> unscaled_digits(std::string_view text, std::int64_t scale) {
    const std::size_t e = text.find_first_of("eE");
    std::string digits(text.substr(0, e));

    if (e != std::string_view::npos) {
        text.remove_prefix(e + 1);
        const auto exponent = parse_number<std::int32_t>(text.substr(text.starts_with('+') ? 1 : 0));
        if (!exponent) return std::nullopt;
        scale += *exponent;
    }

    if (const std::size_t dot = digits.find('.'); dot != std::string::npos) {
        digits.erase(dot, 1);
        scale -= static_cast<std::int64_t>(digits.size() - dot);
    }

    if (digits.empty() || digits.find_first_not_of(decimal_digits) != std::string::npos) return std::nullopt;
    digits.erase(0, digits.find_first_not_of('0'));
    if (digits.empty()) return digits;

    for (; scale < 0 && digits.back() == '0'; ++scale) digits.pop_back();
    if (scale < 0 || digits.size() + static_cast<std::size_t>(scale) > max_decimal_digits)
        return std::nullopt;
    return digits.append(static_cast<std::size_t>(scale), '0');
}

} // namespace

std::string_view non_finite_json(double value) {
    if (std::isnan(value)) return "\"NaN\"";
    return value > 0 ? "\"Infinity\"" : "\"-Infinity\"";
}

std::optional<double> quoted_float_default(const Type& type, const JsonTree& json, NodeIndex node) {
    if ((type.kind != Kind::float32 && type.kind != Kind::float64) ||
        json.node(node).kind != JsonKind::string)
        return std::nullopt;
    const auto value = parse_number<double>(json.value(node));
    if (value && !std::isfinite(*value) && json.raw(node) != non_finite_json(*value)) return std::nullopt;
    return value;
}

void append_long(std::string& out, std::int64_t value) {
    std::uint64_t rest = static_cast<std::uint64_t>(value) << 1U ^ static_cast<std::uint64_t>(value >> 63);
    for (; rest >= 0x80; rest >>= 7U) out += static_cast<char>(rest | 0x80U);
    out += static_cast<char>(rest);
}

void append_float(std::string& out, const Type& type, double value) {
    const bool single = type.kind == Kind::float32;
    std::uint64_t bits = single ? std::bit_cast<std::uint32_t>(static_cast<float>(value))
                                : std::bit_cast<std::uint64_t>(value);
    for (int i = 0; i < (single ? 4 : 8); ++i, bits >>= 8U) out += static_cast<char>(bits);
}

void append_bytes(std::string& out, Kind kind, std::string_view bytes) {
    if (kind != Kind::fixed) append_long(out, std::ssize(bytes));
    out += bytes;
}

void write_temporal(JsonWriter& out, const Type& type, std::int64_t value) {
    constexpr std::int64_t year_1 = -719'162, year_10000 = 2'932'897; // In days since the epoch.
    const bool has_date = type.logical_type != LogicalType::time,
               has_time = type.logical_type != LogicalType::date;

    std::int64_t days = value;
    const std::int64_t fraction = take_remainder(days, power_of_ten(type.scale));
    const std::int64_t seconds = has_time ? take_remainder(days, seconds_per_day) : 0;
    if (has_date ? days < year_1 || days >= year_10000 : days != 0) return out.integer(value);

    char text[40];
    char* at = text;
    if (has_date) {
        const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(days))};
        at = put_digits(at, '"', static_cast<int>(date.year()), 4);
        at = put_digits(at, '-', static_cast<unsigned>(date.month()), 2);
        at = put_digits(at, '-', static_cast<unsigned>(date.day()), 2);
    }

    if (has_time) {
        at = put_digits(at, has_date ? 'T' : '"', seconds / 3600, 2);
        at = put_digits(at, ':', seconds / 60 % 60, 2);
        at = put_digits(at, ':', seconds % 60, 2);
        at = put_digits(at, '.', fraction, type.scale); // With a fixed width, the texts sort by time.
    }

    if (type.logical_type == LogicalType::timestamp) *at++ = 'Z';
    *at++ = '"';
    out.raw({text, at});
}

std::optional<std::int64_t> parse_temporal(const Type& type, std::string_view text) {
    TimeScanner in(text);
    std::int64_t seconds = 0;

    if (type.logical_type != LogicalType::time) {
        const std::int64_t days = in.days();
        if (type.logical_type == LogicalType::date) return in.finished() ? std::optional(days) : std::nullopt;
        in.expect("Tt ");
        seconds = days * seconds_per_day;
    }

    seconds += in.seconds();
    std::int64_t fraction = in.fraction(type.scale);
    if (type.logical_type == LogicalType::timestamp) seconds -= in.offset_seconds();

    if (seconds < 0) { // Otherwise the product overflows for the lowest values.
        ++seconds;
        fraction -= power_of_ten(type.scale);
    }

    std::int64_t value = 0;
    if (!in.finished() || __builtin_mul_overflow(seconds, power_of_ten(type.scale), &value) ||
        __builtin_add_overflow(value, fraction, &value))
        return std::nullopt;
    return value;
}

void write_decimal(JsonWriter& out, const Type& type, base::Bytes bytes) {
    if (bytes.empty() || bytes.size() > max_decimal_bytes) return out.hex(bytes);

    base::Byte magnitude[max_decimal_bytes];
    std::span<base::Byte> rest(magnitude, std::copy(bytes.begin(), bytes.end(), magnitude));
    const bool negative = bytes.front() >= 0x80;
    if (negative) negate(rest);

    char text[max_decimal_digits + 3];
    char* at = std::end(text);
    for (std::uint32_t count = 0; !rest.empty() || count <= type.scale; ++count) {
        unsigned remainder = 0;
        for (base::Byte& byte : rest) {
            const unsigned value = remainder * 256 + byte;
            byte = static_cast<base::Byte>(value / 10);
            remainder = value % 10;
        }

        if (count > 0 && count == type.scale) *--at = '.';
        *--at = static_cast<char>('0' + remainder);
        while (!rest.empty() && rest.front() == 0) rest = rest.subspan(1);
    }

    if (negative) *--at = '-';
    out.raw({at, std::end(text)});
}

std::optional<std::string> parse_decimal(const Type& type, std::string_view text) {
    const bool negative = text.starts_with('-');
    const auto digits = unscaled_digits(text.substr(negative ? 1 : 0), type.scale);
    if (!digits || digits->size() > type.precision) return std::nullopt;

    // The parser has checked that a fixed is large enough for the precision.
    std::vector<base::Byte> bytes(type.kind == Kind::fixed ? type.size : digits->size() / 2 + 1);
    for (const char digit : *digits) {
        auto carry = static_cast<unsigned>(digit - '0');
        for (std::size_t i = bytes.size(); i-- > 0; carry >>= 8U) {
            carry += bytes[i] * 10U;
            bytes[i] = static_cast<base::Byte>(carry);
        }
    }

    if (negative) negate(bytes);
    base::Bytes rest = bytes;
    while (type.kind != Kind::fixed && rest.size() > 1 && rest[0] == (rest[1] < 0x80 ? 0 : 0xff))
        rest = rest.subspan(1);
    return std::string(base::as_text(rest));
}

void write_uuid(JsonWriter& out, base::Bytes bytes) {
    constexpr std::string_view digits = "0123456789abcdef";

    char text[36];
    char* at = text;
    for (std::size_t i = 0; i < 16; ++i) {
        if (i == 4 || i == 6 || i == 8 || i == 10) *at++ = '-';
        *at++ = digits[bytes[i] >> 4U];
        *at++ = digits[bytes[i] & 15U];
    }
    out.text({text, at});
}

std::optional<std::string> parse_uuid(std::string text) {
    if (text.size() != 36) return std::nullopt;
    for (const std::size_t at : {23U, 18U, 13U, 8U}) {
        if (text[at] != '-') return std::nullopt;
        text.erase(at, 1);
    }
    return parse_hex(text);
}

std::optional<std::string> parse_hex(std::string_view digits) {
    if (digits.size() % 2 != 0) return std::nullopt;

    std::string bytes;
    for (; !digits.empty(); digits.remove_prefix(2)) {
        base::Byte byte = 0;
        if (std::from_chars(digits.data(), digits.data() + 2, byte, 16).ptr != digits.data() + 2)
            return std::nullopt;
        bytes += static_cast<char>(byte);
    }
    return bytes;
}

} // namespace serde::avro
