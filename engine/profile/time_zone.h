#pragma once
// Divides time into the hours, days and months of a time zone. Plain values; any thread.

#include <cstdint>
#include <string>
#include <vector>

namespace profile {

inline constexpr std::int64_t second_ms = 1000, minute_ms = 60 * second_ms, hour_ms = 60 * minute_ms,
                              day_ms = 24 * hour_ms;

/// Whether a timestamp is in the years 1970 to 9999. Kafka writes -1 for none.
constexpr bool is_valid_time(std::int64_t ms) {
    return ms >= 0 && ms < 253'402'300'800'000 - day_ms;
}

/// The times from `from_ms` up to, but not including, `to_ms`.
struct TimeSpan {
    std::int64_t from_ms = 0, to_ms = 0;

    bool contains(std::int64_t ms) const { return ms >= from_ms && ms < to_ms; }
    bool operator==(const TimeSpan&) const = default;
};

/// A zone is a table, because the process that reads the records may be in another zone than the user.
struct TimeZone {
    struct Change {
        std::int64_t at_ms = 0, offset_ms = 0;
        bool operator==(const Change&) const = default;
    };
    /// In ascending order. The first offset also applies before its time. Empty means UTC.
    std::vector<Change> changes;

    /// The zone of this process, from 1970 to 2100.
    static TimeZone local();

    /// The step of the zone's clocks in which `ms` lies. The hour that repeats when daylight saving time ends
    /// is a step of its own, and that day has 25 hours. Weeks start on Monday. REQUIRES: is_valid_time(ms).
    TimeSpan step_at(std::int64_t ms, std::int64_t step_ms) const;
    TimeSpan month_at(std::int64_t ms) const;
    /// ISO 8601 with the offset, as a filter takes it: "2026-05-05T18:00:00+02:00".
    std::string text(std::int64_t ms) const;

    bool operator==(const TimeZone&) const = default;
};

} // namespace profile
