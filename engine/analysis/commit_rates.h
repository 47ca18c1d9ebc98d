#pragma once
// Measures how fast consumer groups make progress, from how their committed offsets advance. Fetch rates do
// not show that: a client fetches ahead of what it has processed, and may then not fetch for minutes. Times
// are milliseconds on one clock. No I/O; one thread.

#include "analysis/offset_history.h"
#include "api/rows/row_store.h"

namespace api {

class CommitRates {
public:
    /// Call it whenever groups have changed. It forgets the groups that are gone. A rewind, or the first
    /// commit for a partition, starts the measurement of that topic again.
    void sample(const std::map<GroupKey, GroupRow>& groups, std::int64_t now_ms);

    /// Returns the records per second over about the last `window_ms`. It measures from one commit to
    /// another, so a steady consumer has a steady rate. Returns nullopt if the group has no offset for the
    /// topic, and until it has had time for two commits.
    std::optional<double> rate(const std::string& group, const std::string& topic, std::int64_t window_ms,
                               std::int64_t now_ms) const;

private:
    std::map<std::string, std::map<std::string, OffsetHistory>> histories_; ///< By group and topic.
};

} // namespace api
