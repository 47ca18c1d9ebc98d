// The group rows of ClusterStateAggregator. The callers hold its mutex.

#include "session/local/cluster_state_aggregator.h"

namespace local {

bool ClusterStateAggregator::changes_epochs(const node::PartitionReport& report) const {
    const auto topic = topics_.find(report.topic);
    const auto index = static_cast<std::size_t>(report.partition);
    return topic != topics_.end() && index < topic->second.reports.size() &&
           topic->second.reports[index].epoch_starts != report.epoch_starts;
}

bool ClusterStateAggregator::check_commits(api::GroupRow& group) const {
    bool has_changed = false;
    for (api::GroupOffset& commit : group.offsets) {
        const auto topic = topics_.find(commit.topic);
        const auto index = static_cast<std::size_t>(commit.partition);
        if (commit.leader_epoch < 0 || topic == topics_.end() || index >= topic->second.reports.size())
            continue;

        const auto& starts = topic->second.reports[index].epoch_starts;
        const auto next_epoch = starts.upper_bound(commit.leader_epoch);
        const api::CommitState before = commit.state;
        commit.check_against(next_epoch == starts.end() ? -1 : next_epoch->second);
        has_changed |= commit.state != before;
    }
    return has_changed;
}

void ClusterStateAggregator::apply_report(const node::GroupReport& report) {
    if (report.state == "Dead") {
        if (groups_.erase(report.id) > 0) feed_.remove(api::GroupKey{report.id});
        return;
    }

    api::GroupRow row{.id = report.id,
                      .state = report.state,
                      .members = static_cast<std::int32_t>(report.members.size()),
                      .type = report.type,
                      .observed_ms = clock_.wall_ms(),
                      .max_delay_ms = node::GroupReport::interval.count()};
    for (const auto& member : report.members)
        row.assignments.push_back({member.id, member.client_id, member.host, member.instance_id});

    for (const auto& entry : report.partitions) {
        if (entry.committed >= 0)
            row.offsets.push_back({entry.topic, entry.partition, entry.committed, entry.leader_epoch});

        if (entry.member >= 0) {
            row.assignments[static_cast<std::size_t>(entry.member)].partitions.push_back(
                {entry.topic, entry.partition});
        }
    }
    check_commits(row);

    groups_[row.id] = row;
    feed_.put(std::move(row));
}

} // namespace local
