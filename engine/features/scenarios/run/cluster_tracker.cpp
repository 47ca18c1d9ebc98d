#include "features/scenarios/run/cluster_tracker.h"

#include "analysis/progress.h"
#include "api/events/events.h"
#include "api/rows/internal.h"

#include <algorithm>

namespace scenarios {
namespace {

/// A rolling restart is not among the cluster's faults, and none of those has this key.
constexpr api::FaultKey rolling_restart_key{};

/// Rows show a change a moment after it was made.
bool is_same_intervention(const History::Intervention& a, const History::Intervention& b) {
    constexpr double tolerance_seconds = 3;
    return a.kind == b.kind &&
           a.period.overlaps({b.period.start - tolerance_seconds, b.period.end + tolerance_seconds});
}

} // namespace

ClusterTracker::ClusterTracker(History& history, const api::RowStore& rows) : history_(history), rows_(rows) {
    for (const auto& [key, row] : rows.partitions)
        partitions_[key] = {row.high_watermark, row.log_start_offset, row.lost};
}

void ClusterTracker::on_event(const api::Event& event, double time) {
    const api::EventBody* const body = &event.body;
    if (const auto* it = std::get_if<api::FaultStarted>(body)) history_.faults.push_back({it->fault, time});
    if (const auto* it = std::get_if<api::FaultLifted>(body)) end_fault(it->fault.key, time);
    if (const auto* it = std::get_if<api::GroupRebalanced>(body)) history_.rebalances.push_back({time, *it});
    if (const auto* it = std::get_if<api::AccessRefused>(body)) history_.denials.push_back({time, *it});
    if (std::holds_alternative<api::PartitionsAdded>(*body))
        observe(History::Intervention::Kind::added_partitions, {time, time});

    const auto* maintenance = std::get_if<api::MaintenanceChanged>(body);
    const auto* change = std::get_if<api::BrokerStateChanged>(body);
    const bool is_back =
        change && change->broker == restarting_broker_ && change->state == api::NodeState::online;
    if (maintenance || is_back) end_fault(rolling_restart_key, time);

    if (maintenance && maintenance->step == api::MaintenanceStep::restarting && maintenance->broker) {
        restarting_broker_ = maintenance->broker;
        const api::FaultRow down{.key = rolling_restart_key,
                                 .kind = api::FaultKind::node_stopped,
                                 .node = api::local_node(*maintenance->broker),
                                 .since_ms = event.time_ms};
        history_.faults.push_back({down, time});
    }
}

void ClusterTracker::end_fault(api::FaultKey key, double time) {
    for (History::Fault& it : history_.faults)
        if (it.fault.key == key && !it.end) it.end = time;
}

void ClusterTracker::on_request(const History::Request& request) {
    const double time = request.handled_at;
    if (request.throttle_ms > 0)
        observe(History::Intervention::Kind::quota, {time, time + request.throttle_ms / 1000.0});
    if (request.outcome != api::activity::Outcome::completed) return;

    for (const api::activity::Action& action : request.actions) {
        const auto* commit = std::get_if<api::activity::Commit>(&action.body);
        if (commit && commit->kind == api::activity::Commit::Kind::plain &&
            action.error == kafka::ErrorCode::none)
            recent_commits_[{commit->group, {commit->topic, commit->partition}}] = {commit->offset, time};
    }
}

void ClusterTracker::on_rows_changed(double time) {
    // After that, the rows are more accurate: they also show resets and transactional commits.
    constexpr double recent_seconds = 2;
    std::erase_if(recent_commits_, [time](const auto& it) { return it.second.time < time - recent_seconds; });

    for (const auto& [key, row] : rows_.partitions) {
        if (api::is_internal_topic(key.topic)) continue;
        KnownPartition& known = partitions_[key];

        // The counts fall when the user dismisses the losses.
        const api::RecordLoss before = std::exchange(known.lost, row.lost);
        const auto committed = std::max<std::int64_t>(0, row.lost.committed - before.committed);
        const auto uncommitted = std::max<std::int64_t>(0, row.lost.uncommitted - before.uncommitted);
        if (committed + uncommitted > 0)
            history_.losses.push_back({time, key.topic, key.partition, committed, uncommitted});

        if (key.topic == history_.application.input_topic && !row.offsets_unknown &&
            row.log_start_offset > known.log_start) {
            known.log_start = row.log_start_offset;
            observe(History::Intervention::Kind::deleted_records, {time, time});
        }
    }
}

void ClusterTracker::observe(History::Intervention::Kind kind, Period period) {
    const History::Intervention seen{kind, period};
    const auto same = std::ranges::find_if(observed_, std::bind_front(is_same_intervention, seen));
    if (same == observed_.end())
        observed_.push_back(seen);
    else
        same->period.end = std::max(same->period.end, period.end);
}

void ClusterTracker::finish() {
    for (const History::Intervention& seen : std::exchange(observed_, {})) {
        if (std::ranges::none_of(history_.interventions, std::bind_front(is_same_intervention, seen)))
            history_.interventions.push_back(seen);
    }
}

PartitionOffsets ClusterTracker::ends_of(const std::string& topic) const {
    PartitionOffsets ends;
    const auto& all = rows_.partitions;
    for (auto it = all.lower_bound({topic, 0}); it != all.end() && it->first.topic == topic; ++it)
        ends[it->first.partition] = it->second.high_watermark;
    return ends;
}

PartitionOffsets ClusterTracker::committed_offsets(const std::string& group, const std::string& topic) const {
    const auto row = rows_.groups.find({group});
    if (row == rows_.groups.end()) return {};

    PartitionOffsets ends = ends_of(topic), committed;
    for (api::GroupOffset it : row->second.offsets) {
        if (it.topic != topic) continue;

        const auto recent = recent_commits_.find({group, {topic, it.partition}});
        if (recent != recent_commits_.end() && recent->second.offset <= ends[it.partition])
            it.offset = recent->second.offset;

        // A commit from before a truncation says nothing about the records that the log has now.
        const bool is_beyond_end = it.offset > ends[it.partition] && !api::lag_of(rows_, it);
        committed[it.partition] = is_beyond_end || it.state != api::CommitState::valid ? 0 : it.offset;
    }
    return committed;
}

std::int64_t ClusterTracker::lag(const std::string& group, const std::string& topic,
                                 const PartitionOffsets& ends) const {
    PartitionOffsets now = ends_of(topic), committed = committed_offsets(group, topic);

    std::int64_t total = 0;
    for (const auto& [partition, end] : ends) {
        const auto known = partitions_.find({topic, partition});
        const std::int64_t start = known == partitions_.end() ? 0 : known->second.first_end;

        // Before its first commit, a group may be anywhere in the older records. New ones force a commit.
        committed.try_emplace(partition, now[partition] > start ? std::min(start, end - 1) : start);
        total += std::max<std::int64_t>(0, end - committed[partition]);
    }
    return total;
}

} // namespace scenarios
