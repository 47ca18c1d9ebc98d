#pragma once
// Where a reset moves a consumer group in one partition. Pure; any thread. Source: KIP-122.

#include <algorithm>
#include <cstdint>
#include <optional>

namespace api {

/// Saturates instead of overflowing. REQUIRES: `offset` is not negative.
constexpr std::int64_t shifted_offset(std::int64_t offset, std::int64_t shift) {
    return offset + std::min(shift, INT64_MAX - offset);
}

struct OffsetReset {
    enum class Target { earliest, latest, offset, shift, time };

    struct Positions {
        std::int64_t log_start = 0, log_end = 0;
        std::int64_t committed = 0;
        std::optional<std::int64_t> at_time; ///< Unset if no record is as recent as the target time.
    };

    Target target = Target::latest;
    std::int64_t value = 0; ///< The offset, the shift, or the time in milliseconds since the epoch.

    /// The result is within the log.
    constexpr std::int64_t offset_for(const Positions& at) const {
        return std::clamp(unclamped_offset(at), at.log_start, std::max(at.log_start, at.log_end));
    }

private:
    constexpr std::int64_t unclamped_offset(const Positions& at) const {
        switch (target) {
        case Target::earliest:
            return at.log_start;
        case Target::offset:
            return value;
        case Target::shift:
            return shifted_offset(std::max<std::int64_t>(at.committed, 0), value);
        case Target::time:
            return at.at_time.value_or(at.log_end);
        case Target::latest:
            break;
        }
        return at.log_end;
    }
};

} // namespace api
