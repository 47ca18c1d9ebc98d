// The UTC offsets of an IANA time zone, from the system's time zone database. The standard library of GCC 12
// has no time zones, and the C library has only one for the whole process. A plain value; any thread.
#pragma once

#include "base/clock.h"
#include "base/result.h"

#include <absl/time/time.h>

namespace pipelines {

class TimeZone {
public:
    /// Reads a zone such as "Asia/Tokyo" from /usr/share/zoneinfo. "UTC" and "" need no file.
    static base::Result<TimeZone> load(const std::string& name);

    /// Returns the seconds east of UTC. A default-constructed zone is UTC.
    std::int64_t offset_at(base::TimestampMs time) const;

private:
    absl::TimeZone zone_;
};

} // namespace pipelines
