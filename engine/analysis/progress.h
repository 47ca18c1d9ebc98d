#pragma once
// The progress of consumer groups and load generators. Pure functions of the rows; any thread.

#include "api/rows/row_store.h"

namespace api {

/// A partition that none of its replicas leads keeps its last reported end, which the next leader may not
/// have.
bool is_log_end_unknown(const PartitionRow& row);

/// A sum of lags, some of which may be unknown.
class LagSum {
public:
    void add(std::optional<std::int64_t> lag);
    void add(const LagSum& other);

    /// Whether a lag was unknown, which makes records() a lower bound.
    bool is_partial() const { return is_partial_; }
    /// Unset if no lag is known, or if a partial sum is 0, which would read as "caught up".
    std::optional<std::int64_t> records() const;

private:
    std::optional<std::int64_t> known_;
    bool is_partial_ = false;
};

/// Returns `end` minus `committed`, or nullopt if nothing was committed or the offset is beyond the end. Such
/// a group resets its position or skips records. REQUIRES: `end` was read after `committed`.
std::optional<std::int64_t> lag_between(std::int64_t committed, std::int64_t end);

/// Like lag_between(), with the partition's high watermark; nullopt if that is unknown or the commit is not
/// valid. The row may be older than the commit, so an offset that the topic's traffic explains is not beyond
/// the end.
std::optional<std::int64_t> lag_of(const RowStore& rows, const PartitionRow& partition,
                                   const GroupOffset& committed);
std::optional<std::int64_t> lag_of(const RowStore& rows, const GroupOffset& committed);
/// The sum over a group's offsets, or over those of one topic. Deleted topics are ignored.
LagSum lag_of(const RowStore& rows, const std::vector<GroupOffset>& committed, std::string_view topic = {});
/// The sum is also partial if an assigned partition has records but no committed offset.
LagSum lag_of(const RowStore& rows, const Group& group, std::string_view topic = {});

/// Returns a consumer's total lag in records, or nullopt if it is unknown or no partition is assigned.
std::optional<std::int64_t> lag_of(const RowStore& rows, const LoadGeneratorRow& generator);

/// Whether the load generator is running and has work to do, but made no progress in the last second.
bool is_stuck(const RowStore& rows, const LoadGeneratorRow& generator);

} // namespace api
