#include "kafka/broker/reporter.h"

#include "kafka/broker/broker.h"
#include "kafka/broker/tiered/remote_log_manager.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace broker {
namespace {

constexpr base::Duration report_interval = std::chrono::milliseconds(50);
constexpr base::Duration active_report_interval = std::chrono::milliseconds(250);

node::PartitionReport describe(Partition& partition, base::Instant now, base::Instant liveness_now) {
    node::PartitionReport report;
    report.topic = partition.name().topic;
    report.topic_id = partition.topic_id();
    report.partition = partition.name().partition.value;

    report.log_start_offset = partition.log_start().value;
    report.high_watermark = partition.high_watermark().value;
    report.last_stable_offset = partition.last_stable_offset().value;
    report.log_end_offset = partition.log_end().value;
    report.size = partition.size();
    report.unreadable = partition.unreadable();

    report.bytes_in_rate = partition.bytes_in().rate(now);
    report.records_in_rate = partition.records_in().rate(now);
    if (partition.last_record_ms() >= 0) report.last_record_ms = partition.last_record_ms();

    report.leader_epoch = partition.leader_epoch().value;
    report.epoch_start = partition.leader()->epoch_start().value;
    if (const storage::Log* log = partition.log()) {
        for (const auto& [epoch, start] : log->epochs())
            if (epoch.value > 0) report.epoch_starts[epoch.value] = start.value;
    }
    if (report.leader_epoch > 0) report.epoch_starts.try_emplace(report.leader_epoch, report.epoch_start);

    for (const replica::Progress& follower : partition.leader()->progress(liveness_now)) {
        if (follower.leader) continue;

        api::ReplicaProgress& progress_row = report.progress.emplace_back();
        progress_row.broker = follower.id.value;
        progress_row.log_end_offset = follower.log_end ? follower.log_end->value : -1;
        progress_row.lag = follower.lag.value_or(-1);
        progress_row.behind_ms = std::chrono::duration_cast<std::chrono::milliseconds>(
                                     follower.out_of_sync_for.value_or(base::Duration::zero()))
                                     .count();
    }

    return report;
}

/// Only active brokers count: the lag of an offline follower need not be reported repeatedly.
bool has_lagging_active_follower(const node::PartitionReport& report, const replica::ActiveBrokers& active) {
    return std::ranges::any_of(report.progress, [&](const api::ReplicaProgress& follower) {
        return follower.lag != 0 && active.epoch(base::BrokerId(follower.broker));
    });
}

bool same_members(metadata::Replicas a, metadata::Replicas b) {
    std::ranges::sort(a);
    std::ranges::sort(b);
    return a == b;
}

bool contains(const metadata::Replicas& replicas, base::BrokerId id) {
    return std::ranges::find(replicas, id) != replicas.end();
}

api::LeaderChangeReason leader_change_reason(const metadata::ClusterImage& image, base::BrokerId from,
                                             const metadata::PartitionInfo& info) {
    using Why = api::LeaderChangeReason;
    if (info.recovering) return Why::unclean_election;
    if (from == base::no_broker) return Why::broker_returned;

    const metadata::BrokerRegistration* old = image.broker(from);
    // A controlled shutdown ends with fencing, which can arrive in the same batch of metadata.
    if (old && old->in_controlled_shutdown) return Why::broker_shutdown;
    if (!old || old->fenced) return Why::broker_fenced;
    if (!contains(info.replicas, from)) return Why::reassignment;
    return info.leader == info.replicas[0] ? Why::preferred_election : Why::unknown;
}

api::IsrChangeReason isr_shrink_reason(const metadata::ClusterImage& image, base::BrokerId gone,
                                       const metadata::PartitionInfo& info) {
    using Why = api::IsrChangeReason;
    if (!contains(info.replicas, gone) || contains(info.removing, gone)) return Why::reassignment;
    const metadata::BrokerRegistration* broker = image.broker(gone);
    if (broker && broker->in_controlled_shutdown) return Why::broker_shutdown;
    return !broker || broker->fenced ? Why::broker_fenced : Why::fell_behind;
}

/// Whether `self` gave up its leadership on request, instead of losing it.
bool is_planned_handover(const metadata::ClusterImage& image, base::BrokerId self,
                         const metadata::PartitionInfo& info) {
    const metadata::BrokerRegistration* broker = image.broker(self);
    return broker && !info.recovering && (broker->in_controlled_shutdown || !broker->fenced);
}

node::HandoverReport describe_handover(const Partition& partition, base::BrokerId self,
                                       std::int32_t next_epoch) {
    return {.topic = partition.name().topic,
            .topic_id = partition.topic_id(),
            .partition = partition.name().partition.value,
            .broker = self.value,
            .leader_epoch = next_epoch,
            .log_end_offset = partition.log_end().value,
            .acknowledged_end = std::max(partition.high_watermark(), partition.weak_acks_end).value};
}

} // namespace

Reporter::Reporter(Broker& broker, node::Observer& observer)
    : broker_(broker), observer_(observer),
      volume_(broker.config(), broker.loop(),
              {[this] { mark_dirty(); }, [this] { broker_.log_manager().apply_retention(); }}),
      timer_(broker.loop()) {}

void Reporter::mark_dirty(Partition& partition) {
    if (volume_.enforced()) volume_.measure(partition); // Producers would overfill it before the next report.
    if (changed_.insert(&partition).second) broker_.meter().mark_dirty(partition);
    mark_dirty();
}

void Reporter::on_assignment(Partition& partition, const metadata::PartitionInfo& info) {
    mark_dirty(partition);

    const auto [at, fresh] = last_leader_and_isr_.try_emplace(&partition);
    const LeaderAndIsr before = std::exchange(at->second, {info.leader, info.isr, info.elr});
    const base::BrokerId id = broker_.config().id;

    if (!fresh && before.leader == id && info.leader != id) {
        // A starting broker replays the changes of its previous run, and does not know what it acknowledged.
        const bool serves =
            broker_.state() == api::NodeState::online || broker_.state() == api::NodeState::stopping;
        if (serves && is_planned_handover(broker_.image(), id, info))
            observer_.handed_over(describe_handover(partition, id, info.leader_epoch.value));
    }

    // An earlier leader may have acknowledged any record that a new leader starts with.
    if (info.leader == id && (fresh || before.leader != id)) partition.weak_acks_end = partition.log_end();

    if (fresh || info.leader != id) return;
    const metadata::BrokerRegistration* self = broker_.image().broker(id);
    if (!self || !self->active()) return; // The broker is replaying old metadata.

    // A sole replica stays "recovering" permanently. If it was in the ELR, this election was clean.
    metadata::PartitionInfo adjusted = info;
    adjusted.recovering = info.recovering && !contains(before.elr, info.leader);

    // After kill -9 of the process, every replica has shut down uncleanly, but none has fallen behind.
    const api::PartitionKey key{partition.name().topic, partition.name().partition.value};
    if (adjusted.recovering && observer_.resumes_after_crash(key, id)) adjusted.recovering = false;

    if (before.leader != info.leader) publish_leader_change(partition, before.leader, adjusted);
    if (!same_members(before.isr, info.isr)) publish_isr_change(partition, before.isr, adjusted);
}

void Reporter::publish_leader_change(const Partition& partition, base::BrokerId before,
                                     const metadata::PartitionInfo& info) {
    if (info.recovering) broker_.meter().count(metrics::Counter::unclean_elections);
    observer_.event(api::LeaderChanged{partition.name().topic, partition.name().partition.value, before.value,
                                       info.leader.value, info.leader_epoch.value,
                                       leader_change_reason(broker_.image(), before, info)});
}

void Reporter::publish_isr_change(const Partition& partition, const metadata::Replicas& before,
                                  const metadata::PartitionInfo& info) {
    auto reason = info.recovering ? api::IsrChangeReason::unclean_election : api::IsrChangeReason::caught_up;
    for (const base::BrokerId id : before) {
        if (!info.recovering && !contains(info.isr, id))
            reason = isr_shrink_reason(broker_.image(), id, info);
    }

    broker_.meter().count(info.isr.size() < before.size() ? metrics::Counter::isr_shrinks
                                                          : metrics::Counter::isr_expands);
    observer_.event(api::IsrChanged{partition.name().topic, partition.name().partition.value,
                                    metadata::to_wire_ids(before), metadata::to_wire_ids(info.isr), reason,
                                    info.leader.value});
}

void Reporter::mark_dirty() {
    if (!timer_.armed()) timer_.set_after(report_interval, [this] { report(); });
}

void Reporter::forget(Partition& partition) {
    changed_.erase(&partition);
    active_partitions_.erase(&partition);

    // A reassignment removes the leader's replica in the change that elects the next leader.
    const base::BrokerId id = broker_.config().id;
    const auto last = last_leader_and_isr_.extract(&partition);
    if (last && last.mapped().leader == id && broker_.state() == api::NodeState::online)
        observer_.handed_over(describe_handover(partition, id, partition.leader_epoch().value + 1));

    volume_.forget(partition);
    mark_dirty();
}

void Reporter::flush() {
    timer_.cancel();
    report();
}

void Reporter::flush_groups() {
    next_group_report_at_ = {};
    if (timer_.armed()) flush();
}

void Reporter::report() {
    const base::Instant now = broker_.loop().turn_time();
    node::BrokerReport report;
    report.id = broker_.config().id;
    report.state = broker_.state();
    report.connections = static_cast<std::int32_t>(broker_.connections());
    report.leaders = broker_.leader_count();
    report.bytes_in_total = broker_.bytes_in().total();
    report.bytes_in_rate = broker_.bytes_in().rate(now);
    report.records_in_total = broker_.records_in().total();
    report.records_in_rate = broker_.records_in().rate(now);
    report.bytes_out_total = broker_.bytes_out().total();
    report.bytes_out_rate = broker_.bytes_out().rate(now);
    report.clients = broker_.clients().report(now);
    const bool groups_are_due = now >= next_group_report_at_;
    if (groups_are_due) report.groups = broker_.coordinators().report_groups();
    if (!report.groups.empty()) next_group_report_at_ = now + node::GroupReport::interval;

    // Rates decay while no data arrives, so report the previously active partitions again.
    changed_.insert(active_partitions_.begin(), active_partitions_.end());
    active_partitions_.clear();
    for (Partition* partition : changed_) report_partition(*partition, now, report);
    changed_.clear();
    report.disk_used = volume_.used_bytes();
    report.volume_full = volume_.full();
    report.disk_full = broker_.disk_full();
    report.cordoned = broker_.replicas().cordoned();
    observer_.broker(report);
    const bool waits = std::ranges::any_of(
        report.clients, [](const api::ClientTraffic& client) { return client.throttle_ms > 0; });
    if (report.bytes_in_rate + report.bytes_out_rate > 0 || !active_partitions_.empty() || waits ||
        !groups_are_due)
        timer_.set_after(active_report_interval, [this] { this->report(); });
}

void Reporter::report_partition(Partition& partition, base::Instant now, node::BrokerReport& report) {
    broker_.meter().mark_dirty(partition); // The meter may have sampled it since the first of these changes.
    volume_.measure(partition);
    if (!partition.leads()) return; // Only the leader reports a partition.

    node::PartitionReport& row =
        report.partitions.emplace_back(describe(partition, now, broker_.loop().liveness_time()));
    row.damaged = broker_.coordinators().is_damaged(partition.key());
    if (RemoteLogManager* remote = broker_.remote_log_manager()) row.remote = remote->report(partition);
    if (row.bytes_in_rate > 0 || (row.remote && row.remote->fetch_bytes_rate > 0) ||
        has_lagging_active_follower(row, broker_.active_brokers()))
        active_partitions_.insert(&partition);
}

} // namespace broker
