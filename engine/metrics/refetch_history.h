#pragma once
// Counts the records that the brokers send to a consumer group a second time, as they do after a rebalance. A
// fetch names no group, so it counts for the one group that its client is in. No clock or I/O; one thread.

#include "api/commands/progress_commands.h"
#include "metrics/sample.h"

#include <deque>
#include <functional>

namespace metrics {

class RefetchHistory {
public:
    static constexpr std::size_t max_positions = 100'000; ///< Of all groups together.
    static constexpr std::size_t max_refetches = 256;     ///< For each group.

    using GroupsOfClient = std::function<std::vector<std::string>(const api::ClientName&)>;

    void take(const Sample& sample);
    /// Call once per second, after the samples of all brokers. It forgets the groups that are not in
    /// `groups`.
    void tick(const std::vector<api::GroupRow>& groups, const GroupsOfClient& groups_of, std::int64_t now_ms);
    void describe(const std::string& group, api::GroupProgressResponse& response) const;

private:
    struct Group {
        std::map<api::PartitionKey, std::int64_t> positions; ///< The offset after the last record sent.
        std::deque<api::Refetch> refetches;
        std::int64_t complete_since_ms = 0;
    };

    void add(Group& group, const std::string& topic, const FetchedRange& range, std::int64_t now_ms);

    std::vector<std::pair<api::ClientName, ClientSample::Flows>> fetched_; ///< Since the last tick.
    std::map<std::string, Group> groups_;
    std::size_t positions_ = 0;
};

} // namespace metrics
