#include "session/admin/commit_verification.h"

#include "kafka/client/position_check.h"

#include <map>
#include <set>

namespace admin {

using client::Awaitable;
using client::ClusterClient;

namespace {

/// The commits that wait for each answer.
using CommitsByQuery = std::map<client::EpochQuery, std::vector<api::GroupOffset*>>;

/// Marks the commits of a current epoch as valid, and returns the others by leader.
std::map<std::int32_t, CommitsByQuery> sort_commits(const std::vector<api::GroupOffset*>& commits,
                                                    const client::Metadata& metadata) {
    std::map<std::pair<std::string_view, std::int32_t>, const client::Partition*> partitions;
    for (const client::Topic& topic : metadata.topics) {
        for (const client::Partition& partition : topic.partitions)
            partitions[{topic.name, partition.index}] = &partition;
    }

    std::map<std::int32_t, CommitsByQuery> by_leader;
    for (api::GroupOffset* commit : commits) {
        const auto found = partitions.find({commit->topic, commit->partition});
        if (found == partitions.end()) continue;

        const client::Partition& partition = *found->second;
        const client::EpochQuery query{commit->topic, commit->partition, commit->leader_epoch,
                                       partition.leader_epoch};
        if (query.is_needed())
            by_leader[partition.leader][query].push_back(commit);
        else
            commit->state = api::CommitState::valid;
    }
    return by_leader;
}

/// Takes one query of each partition of the first topic. REQUIRES: `waiting` is not empty.
CommitsByQuery take_commit_round(CommitsByQuery& waiting) {
    const std::string topic = waiting.begin()->first.topic;
    CommitsByQuery round;
    for (auto next = waiting.begin(); next != waiting.end() && next->first.topic == topic;) {
        const auto entry = next++;
        if (round.empty() || round.rbegin()->first.partition != entry->first.partition)
            round.insert(waiting.extract(entry));
    }
    return round;
}

/// Stops at the first failure, so that a dead leader costs one timeout.
Awaitable<void> verify_at_leader(ClusterClient& cluster, CommitsByQuery& waiting) {
    while (!waiting.empty()) {
        const CommitsByQuery round = take_commit_round(waiting);
        std::vector<client::LogPosition> positions;
        for (const auto& [query, commits] : round)
            positions.push_back({.partition = query.partition, .leader_epoch = query.epoch});

        const std::string& topic = round.begin()->first.topic;
        const auto checks = co_await client::check_positions_once(cluster.state(), topic, positions);
        if (!checks) co_return;

        for (const auto& [query, commits] : round) {
            for (api::GroupOffset* commit : commits)
                commit->check_against(checks->at(query.partition).epoch_end.value_or(-1));
        }
    }
}

} // namespace

Awaitable<void> verify_commits(ClusterClient& cluster, std::vector<api::Group>& groups) {
    std::vector<api::GroupOffset*> commits;
    std::set<std::string> topics;
    for (api::Group& group : groups) {
        for (api::GroupOffset& commit : group.offsets) {
            if (commit.leader_epoch < 0) continue;
            commit.state = api::CommitState::unverified;
            commits.push_back(&commit);
            topics.insert(commit.topic);
        }
    }
    if (commits.empty()) co_return;

    const std::vector<std::string> names(topics.begin(), topics.end());
    auto metadata = co_await cluster.metadata(names);
    // One deleted topic fails that call, and must not hide the lag in the others.
    if (!metadata) metadata = co_await cluster.metadata(std::nullopt);
    if (!metadata) co_return;

    auto by_leader = sort_commits(commits, *metadata);
    for (auto& [leader, waiting] : by_leader)
        if (leader >= 0) co_await verify_at_leader(cluster, waiting);
}

} // namespace admin
