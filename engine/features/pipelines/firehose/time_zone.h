// The UTC offsets of an IANA time zone, from the system's time zone database. The standard library of GCC 12
// has no time zones, and the C library has only one for the whole process. A plain value; any thread. Source:
// RFC 8536.
#pragma once

#include "base/clock.h"
#include "base/result.h"

#include <optional>
#include <vector>

namespace pipelines {

class TimeZone {
public:
    /// Reads a zone such as "Asia/Tokyo" from /usr/share/zoneinfo. "UTC" and "" need no file.
    static base::Result<TimeZone> load(const std::string& name);
    /// Parses a TZif file of version 2 or later.
    static std::optional<TimeZone> parse(std::string_view file);

    /// Returns the seconds east of UTC. A default-constructed zone is UTC.
    std::int64_t offset_at(base::TimestampMs time) const;

private:
    /// A yearly change: on `weekday` (0 is Sunday) of `week` (5 is the last), at `seconds` of local time.
    struct Rule {
        unsigned month = 1, week = 1, weekday = 0;
        std::int64_t seconds = 7200;
    };
    bool parse_footer(std::string_view text);

    std::vector<std::pair<std::int64_t, std::int64_t>> transitions_; ///< Epoch seconds and the new offset.
    std::int64_t standard_offset_ = 0, daylight_offset_ = 0;         ///< After the last transition.
    Rule daylight_start_, daylight_end_;
};

} // namespace pipelines
