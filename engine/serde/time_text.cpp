#include "serde/time_text.h"

#include "base/quantity.h"
#include "base/text.h"
#include "base/times.h"
#include "serde/time_spellings.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <ctime>

namespace serde {
namespace {

namespace time_unit {
constexpr std::int64_t second = 1000, minute = 60 * second, hour = 60 * minute, day = 24 * hour;
}

/// Consumes the parts of a time. After an error, `is_valid` is false and the results have no meaning.
struct TimeTextReader {
    std::string_view rest;
    bool is_valid = true;

    bool skip(std::string_view word) {
        if (!rest.starts_with(word)) return false;
        rest.remove_prefix(word.size());
        return true;
    }
    bool at_digit() const { return !rest.empty() && rest[0] >= '0' && rest[0] <= '9'; }

    int number(int max_digits, int max, std::string_view separator = {}) {
        is_valid = is_valid && at_digit();
        int value = 0;
        for (; max_digits > 0 && at_digit(); --max_digits, rest.remove_prefix(1))
            value = value * 10 + rest[0] - '0';
        is_valid = is_valid && value <= max && skip(separator);
        return value;
    }

    void add_time_of_day(WrittenTime& time) {
        time.ms += number(2, 23, ":") * time_unit::hour;
        time.ms += number(2, 59) * time_unit::minute;
        time.precision_ms = time_unit::minute;
        if (!skip(":")) return;

        time.ms += number(2, 60) * time_unit::second;
        time.precision_ms = time_unit::second;
        if (!skip(".")) return;

        time.precision_ms = 1;
        for (std::int64_t worth = 100; at_digit(); worth /= 10) time.ms += number(1, 9) * worth;
    }

    std::optional<std::int64_t> zone_offset() {
        skip(" ");
        const bool is_named = skip("Z") || skip("UTC");
        const int sign = skip("+") ? 1 : skip("-") ? -1 : 0;
        if (sign == 0) return is_named ? std::optional<std::int64_t>(0) : std::nullopt;

        std::int64_t offset = number(2, 23) * time_unit::hour;
        if (skip(":") || at_digit()) offset += number(2, 59) * time_unit::minute;
        return sign * offset;
    }
};

/// The instant at which local clocks show `clock_ms`. The second lookup corrects for daylight saving time.
std::int64_t instant_of_local_time(std::int64_t clock_ms) {
    return clock_ms - local_zone_offset(clock_ms - local_zone_offset(clock_ms));
}

} // namespace

std::int64_t local_zone_offset(std::int64_t ms) {
    const auto seconds = static_cast<std::time_t>(ms / time_unit::second);
    std::tm local{};
    if (::localtime_r(&seconds, &local) == nullptr) return 0;
    return (::timegm(&local) - seconds) * time_unit::second;
}

std::optional<WrittenTime> parse_date_time(std::string_view text,
                                           std::optional<std::int64_t> zone_offset_ms) {
    if (text.find('-') != 4) return {};

    TimeTextReader in{text};
    const int year = in.number(4, 9999, "-"), month = in.number(2, 12, "-"), day = in.number(2, 31);
    const std::chrono::year_month_day date = std::chrono::year(year) / month / day;
    if (!in.is_valid || !date.ok()) return {};

    // An ID such as 2026-05-04-01 is not a date with a zone.
    if (in.rest.starts_with('-') && in.rest.find(':') == std::string_view::npos) return {};

    WrittenTime time{std::chrono::sys_days(date).time_since_epoch().count() * time_unit::day, time_unit::day};
    if (in.skip("T") || (in.skip(" ") && in.at_digit())) in.add_time_of_day(time);
    if (const auto written = in.zone_offset()) zone_offset_ms = written;
    if (!in.is_valid || !in.rest.empty()) return {};

    const std::int64_t clock_ms = time.ms;
    time.ms = zone_offset_ms ? clock_ms - *zone_offset_ms : instant_of_local_time(clock_ms);
    time.zone_offset_ms = clock_ms - time.ms;
    if (!zone_offset_ms && time.precision_ms == time_unit::day)
        time.precision_ms = instant_of_local_time(clock_ms + time_unit::day) - time.ms;
    return time;
}

std::optional<WrittenTime> parse_written_time(std::string_view text, const TimeContext& context) {
    text = base::trimmed(text);
    const auto zone = context.utc ? std::optional<std::int64_t>(0) : std::nullopt;
    if (const auto time = parse_date_time(text, zone)) return time;

    const std::int64_t now = context.now_ms.value_or(base::SystemClock().wall_ms());
    const std::int64_t offset = context.utc ? 0 : local_zone_offset(now);
    const auto date_at = [&](std::int64_t ms) { return base::iso_time(ms + offset).substr(0, 10); };
    const RecentDates recent{date_at(now), date_at(now - time_unit::day)};
    if (const auto readings = iso_readings(text, recent); !readings.empty())
        return readings.size() == 1 ? parse_date_time(readings.front(), zone) : std::nullopt;

    std::string relative = base::lower_case(text);
    if (relative == "now") return WrittenTime{now, 1, offset};
    if (std::uint32_t seconds = 0; text.starts_with('@')) { // As in GNU date.
        const auto [end, error] = std::from_chars(text.data() + 1, text.data() + text.size(), seconds);
        if (error != std::errc() || end != text.data() + text.size()) return {};
        return WrittenTime{seconds * time_unit::second, time_unit::second, offset};
    }

    std::erase(relative, ' ');
    TimeTextReader in{relative};
    const bool is_future = in.skip("now+");
    if (!is_future && !in.skip("now-") && in.rest.ends_with("ago")) in.rest.remove_suffix(3);

    constexpr double max_distance_ms = 1e15;
    const auto distance = base::parse_duration_ms(in.rest);
    if (!distance || *distance > max_distance_ms) return {};
    return WrittenTime{now + static_cast<std::int64_t>(is_future ? *distance : -*distance), 1, offset};
}

} // namespace serde
