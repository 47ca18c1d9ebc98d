#pragma once
// A reader's position in a partition, and what the partition's leader says about it. Plain values; any
// thread. Source: KIP-320 and decision 0148.

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace client {

struct LogPosition {
    std::int32_t partition = 0;
    std::int64_t offset = -1; ///< The next offset to read. A negative value means the log start.
    /// An epoch whose leader had all records before `offset`, such as that of the last one. -1 if unknown.
    std::int32_t leader_epoch = -1;

    bool operator==(const LogPosition&) const = default;
};

/// Asks the leader of `current_epoch` where the earlier `epoch` ends in its log.
struct EpochQuery {
    std::string topic;
    std::int32_t partition = 0, epoch = -1, current_epoch = -1;

    bool is_needed() const { return epoch >= 0 && epoch < current_epoch; }
    auto operator<=>(const EpochQuery&) const = default;
};
using EpochEnds = std::map<EpochQuery, std::int64_t>; ///< -1 if the leader cannot tell.

struct PositionCheck {
    std::int32_t leader_epoch = -1; ///< The current one; -1 before Kafka 2.1.
    std::int64_t log_start = 0, high_watermark = 0;
    /// Where the position's epoch ends in the leader's log. Unset if that epoch is current or unknown.
    std::optional<std::int64_t> epoch_end{};

    /// If the log has lost records before `offset`, returns the first offset that may hold an unread record.
    std::optional<std::int64_t> truncated_to(std::int64_t offset) const;
    /// Where a reader at `offset` continues, so that it skips no record that the log has.
    std::int64_t resume_offset(std::int64_t offset) const;
};

/// Tells the user why a reader continues at `resume_offset`: a truncation if that is before its position, and
/// deleted records if it is after it.
std::string describe_position_change(const std::string& topic, const LogPosition& position,
                                     std::int64_t resume_offset);

} // namespace client
