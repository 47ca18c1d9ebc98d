#include "app/ctl/quantities.h"

#include <charconv>
#include <cmath>
#include <ctime>
#include <fmt/chrono.h>
#include <fmt/format.h>
#include <initializer_list>
#include <utility>

namespace ctl {

namespace {

/// Parses a number with an optional unit suffix and multiplies it by the unit's factor.
std::optional<double>
parse_number_with_unit(std::string_view text,
                       std::initializer_list<std::pair<std::string_view, double>> units) {
    for (const auto& [suffix, factor] : units) {
        if (!text.ends_with(suffix)) continue;
        const auto value = number(text.substr(0, text.size() - suffix.size()));
        if (value) return *value * factor;
        return {};
    }

    return number(text);
}

/// Consumes the digits of `text` up to `separator` or the end.
std::optional<int> consume_digits(std::string_view& text, char separator) {
    const auto end = std::min(text.find(separator), text.size());
    const auto value = integer(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
    if (!value || *value > 9999) return {};
    return static_cast<int>(*value);
}

} // namespace

std::optional<double> number(std::string_view text) {
    double value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error != std::errc{} || end != text.data() + text.size() || value < 0) return {};
    return value;
}

std::optional<double> parse_whole_number(std::string_view text) {
    const auto value = number(text);
    return value && std::trunc(*value) == *value ? value : std::nullopt;
}

std::optional<std::int64_t> integer(std::string_view text) {
    std::int64_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (error != std::errc{} || end != text.data() + text.size()) return {};
    return value;
}

std::optional<double> milliseconds(std::string_view text) {
    return parse_number_with_unit(
        text, {{"ms", 1}, {"s", 1000}, {"min", 60'000}, {"m", 60'000}, {"h", 3'600'000}, {"d", 86'400'000}});
}

std::optional<double> parse_percentage(std::string_view text) {
    return parse_number_with_unit(text, {{"%", 0.01}});
}

std::optional<double> bytes(std::string_view text) {
    return parse_number_with_unit(text, {{"GB/s", 1e9},
                                         {"MB/s", 1e6},
                                         {"KB/s", 1e3},
                                         {"kB/s", 1e3},
                                         {"B/s", 1},
                                         {"GB", 1e9},
                                         {"MB", 1e6},
                                         {"KB", 1e3},
                                         {"kB", 1e3}});
}

std::optional<std::int64_t> parse_timestamp_ms(std::string_view text, std::int64_t now_ms) {
    if (const auto ms = integer(text); ms && *ms >= 0) return ms;
    if (const auto ago = milliseconds(text)) return now_ms - static_cast<std::int64_t>(*ago);

    const bool utc = text.ends_with("Z");
    if (utc) text.remove_suffix(1);

    const auto day_end = std::min(text.find_first_of("T "), text.size());
    std::string_view day = text.substr(0, day_end);
    std::string_view clock = text.substr(std::min(day_end + 1, text.size()));
    const auto year = consume_digits(day, '-'), month = consume_digits(day, '-'),
               date = consume_digits(day, '-');
    if (!year || !month || !date || !day.empty()) return {};

    std::tm when{};
    when.tm_year = *year - 1900;
    when.tm_mon = *month - 1;
    when.tm_mday = *date;
    when.tm_isdst = -1;

    double seconds = 0;
    if (!clock.empty()) {
        const auto hour = consume_digits(clock, ':'), minute = consume_digits(clock, ':');
        const auto rest = clock.empty() ? std::optional<double>(0) : number(clock);
        if (!hour || !minute || !rest || *hour > 23 || *minute > 59 || *rest >= 61) return {};

        when.tm_hour = *hour;
        when.tm_min = *minute;
        seconds = *rest;
    }

    const std::tm requested = when;
    const std::time_t begun = utc ? ::timegm(&when) : std::mktime(&when);
    if (begun == -1 || when.tm_mday != requested.tm_mday || when.tm_mon != requested.tm_mon)
        return {}; // The date does not exist, such as 31 February.
    return static_cast<std::int64_t>(begun) * 1000 + static_cast<std::int64_t>(std::llround(seconds * 1000));
}

std::string time_text(std::int64_t ms) {
    const std::int64_t begun = ms >= 0 ? ms / 1000 : (ms - 999) / 1000;
    std::tm local{};
    const auto at = static_cast<std::time_t>(begun);
    if (::localtime_r(&at, &local) == nullptr) return std::to_string(ms);
    return fmt::format("{:%Y-%m-%d %H:%M:%S}.{:03}", local, ms - begun * 1000);
}

std::string size_text(double size) {
    return size >= 1e9   ? fmt::format("{:.2f} GB", size / 1e9)
           : size >= 1e6 ? fmt::format("{:.1f} MB", size / 1e6)
                         : fmt::format("{:.1f} kB", size / 1e3);
}

} // namespace ctl
