#include "profile/time_zone.h"

#include "base/times.h"
#include "serde/time_text.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <limits>
#include <ranges>

namespace profile {
namespace {

/// A time during which the offset stays the same.
struct ZonePeriod {
    TimeSpan span{std::numeric_limits<std::int64_t>::min(), std::numeric_limits<std::int64_t>::max()};
    std::int64_t offset_ms = 0;
};

ZonePeriod period_at(const TimeZone& zone, std::int64_t ms) {
    ZonePeriod period;
    if (zone.changes.empty()) return period;

    const auto second = zone.changes.begin() + 1;
    const auto next = std::ranges::upper_bound(second, zone.changes.end(), ms, {}, &TimeZone::Change::at_ms);
    period.offset_ms = std::prev(next)->offset_ms;
    if (next != second) period.span.from_ms = std::prev(next)->at_ms;
    if (next != zone.changes.end()) period.span.to_ms = next->at_ms;
    return period;
}

/// The first instant at which the zone's clocks show `clock_ms` or later.
std::int64_t first_instant_of(const TimeZone& zone, std::int64_t clock_ms) {
    for (ZonePeriod period = period_at(zone, clock_ms - day_ms);;
         period = period_at(zone, period.span.to_ms)) {
        const std::int64_t instant = std::max(period.span.from_ms, clock_ms - period.offset_ms);
        if (instant < period.span.to_ms) return instant;
    }
}

/// The span contains `ms` even if the clocks were set back across one of its ends.
TimeSpan span_of_clock_times(const TimeZone& zone, TimeSpan clock, std::int64_t ms) {
    return {std::min(ms, first_instant_of(zone, clock.from_ms)),
            std::max(ms + 1, first_instant_of(zone, clock.to_ms))};
}

} // namespace

TimeZone TimeZone::local() {
    constexpr std::int64_t year_2100_ms = 4'102'444'800'000, week_ms = 7 * day_ms;

    TimeZone zone{{{0, serde::local_zone_offset(0)}}};
    for (std::int64_t end_ms = week_ms; end_ms < year_2100_ms; end_ms += week_ms) {
        const std::int64_t old_offset = zone.changes.back().offset_ms;
        if (serde::local_zone_offset(end_ms) == old_offset) continue;

        const auto times = std::views::iota(end_ms - week_ms, end_ms);
        const std::int64_t at_ms = *std::ranges::partition_point(
            times, [&](std::int64_t ms) { return serde::local_zone_offset(ms) == old_offset; });
        zone.changes.push_back({at_ms, serde::local_zone_offset(end_ms)});
    }
    return zone;
}

TimeSpan TimeZone::step_at(std::int64_t ms, std::int64_t step_ms) const {
    constexpr std::int64_t monday_before_1970_ms = -3 * day_ms;
    const ZonePeriod period = period_at(*this, ms);
    const std::int64_t clock_ms = ms + period.offset_ms;
    const std::int64_t elapsed_ms = (clock_ms - monday_before_1970_ms) % step_ms;

    if (step_ms > hour_ms)
        return span_of_clock_times(*this, {clock_ms - elapsed_ms, clock_ms - elapsed_ms + step_ms}, ms);
    return {std::max(period.span.from_ms, ms - elapsed_ms),
            std::min(period.span.to_ms, ms - elapsed_ms + step_ms)};
}

TimeSpan TimeZone::month_at(std::int64_t ms) const {
    using namespace std::chrono;
    const sys_time<milliseconds> clock{milliseconds(ms + period_at(*this, ms).offset_ms)};
    const year_month_day date(floor<days>(clock));

    const auto start_of = [](year_month it) { return sys_days(it / 1).time_since_epoch().count() * day_ms; };
    const year_month this_month = date.year() / date.month();
    return span_of_clock_times(*this, {start_of(this_month), start_of(this_month + months(1))}, ms);
}

std::string TimeZone::text(std::int64_t ms) const {
    const std::int64_t offset_minutes = period_at(*this, ms).offset_ms / minute_ms;
    std::string text = base::iso_time(ms + offset_minutes * minute_ms);
    text.pop_back();
    if (text.ends_with(".000")) text.resize(text.size() - 4);

    if (offset_minutes == 0) return text + 'Z';
    const std::int64_t minutes = std::abs(offset_minutes);
    return fmt::format("{}{}{:02}:{:02}", text, offset_minutes < 0 ? '-' : '+', minutes / 60, minutes % 60);
}

} // namespace profile
