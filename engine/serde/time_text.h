#pragma once
// Parses times as people write them, for filters and command-line options. Any thread. Source: ISO 8601.

#include <cstdint>
#include <optional>
#include <string_view>

namespace serde {

struct TimeContext {
    std::optional<std::int64_t> now_ms; ///< Unset means the system's clock.
    bool utc = false;                   ///< Whether a time without a zone is in UTC instead of local time.
};

struct WrittenTime {
    std::int64_t ms = 0;             ///< Since 1970.
    std::int64_t precision_ms = 1;   ///< The length of its last unit: a date lasts for a day.
    std::int64_t zone_offset_ms = 0; ///< How far its zone is ahead of UTC.
};

/// How far local time is ahead of UTC at this time, in milliseconds.
std::int64_t local_zone_offset(std::int64_t ms);

/// Parses "2026-05-04", which "10:30", "10:30:15.250" and a zone ("Z", "UTC", "+07:00") can follow. Without a
/// zone it uses `zone_offset_ms`, or local time if that is unset.
std::optional<WrittenTime> parse_date_time(std::string_view text, std::optional<std::int64_t> zone_offset_ms);

/// Also parses "10:30" (today), "today", "yesterday", "now", "now-1h", "now+2d", "10min ago" and "10min"
/// (ago).
std::optional<WrittenTime> parse_written_time(std::string_view text, const TimeContext& context = {});

} // namespace serde
