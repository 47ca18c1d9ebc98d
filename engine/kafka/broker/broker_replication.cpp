// Applies the effects of leaders and followers: completes produces, wakes fetches, flushes logs and proposes
// ISR changes to the controller.

#include "base/log.h"
#include "kafka/broker/broker.h"

#include <algorithm>
#include <utility>

namespace broker {

using kafka::ErrorCode;

namespace {

base::Instant throttled_until(BrokerContext& broker, const Partition& partition, std::int64_t bytes) {
    ReplicationThrottle& throttle = broker.replicas().throttle();
    const auto side = ReplicationThrottle::Side::follower;
    if (bytes == 0 || !throttle.applies(side, partition.key())) return {};
    const auto& isr = partition.assignment().isr;
    if (std::ranges::find(isr, broker.config().id) != isr.end()) return {};
    const base::Instant now = broker.loop().turn_time();
    throttle.budget(side).take(bytes, now);
    return throttle.budget(side).available_at(now);
}

} // namespace

void Broker::apply_effects(Partition& partition, const Partition::Effects& effects) {
    if (effects.refused) on_write_failed(partition.log(), *effects.refused);
    produce_->respond(effects.completed);
    if (effects.propose) alter_partition_manager_->propose(partition.key(), *effects.propose);
    if (!effects.high_watermark_moved) return;
    fetch_->on_committed(partition.key(), effects.readable_bytes);
    share_fetch_->on_committed(partition.key());
    coordinators_->on_committed(partition);
    reporter_->mark_dirty(partition);
}

void Broker::on_follower_moved(Partition& partition) {
    reporter_->mark_dirty(partition);
    delete_records_->on_follower_moved(partition);
}

base::Instant Broker::append_fetched(Partition& partition, const replica::FetchState& fetch_state,
                                     const wire::FetchResponse::PartitionData& response) {
    const base::Offset end = partition.log_end();
    const bool held_records = partition.log_start() < end;
    const Partition::Replicated done = partition.append_fetched(fetch_state, response);
    if (done.awaits_folder) return base::Instant::max(); // on_directory_created() resumes fetching.
    if (done.restart_from_remote) {
        fetchers_->restart_from_remote(partition, done.truncated_to);
        return base::Instant::max();
    }

    meter_->count(metrics::Counter::replication_in, done.bytes);
    if (done.bytes > 0) on_appended(partition);
    if (done.high_watermark_moved) fetch_->on_committed(partition.key(), done.readable_bytes);

    if (done.code == ErrorCode::kafka_storage_error && !done.detail.empty()) {
        on_write_failed(partition.log(), base::Error(done.code, done.detail));
        return base::Instant::max(); // on_disk_changed() resumes fetching.
    }
    if (!done.detail.empty()) {
        base::log::warn("broker", "{} from broker {}: {}", partition.name().text(),
                        partition.assignment().leader.value, done.detail);
    }
    if (partition.awaits_sync() && !done.truncated) return base::Instant::max(); // See sync_before_commit().

    const base::Instant throttled = throttled_until(*this, partition, done.bytes);
    // The truncation may have removed only an empty epoch, in which case no records were lost.
    if (!done.truncated || done.truncated_to == end)
        return std::max(throttled, partition.follower()->fetch_at());

    if (held_records) {
        services_.observer.event(
            api::ReplicaTruncated{partition.name().topic, partition.name().partition.value, config_.id.value,
                                  end.value, done.truncated_to.value, partition.leader_epoch().value});
    }
    fetch_->on_partition_changed(partition.key());

    if (truncated_partitions_.empty()) {
        services_.loop.at_turn_end(net::TurnEnd::publish, [this, alive = std::weak_ptr(alive_)] {
            if (!alive.expired() && log_manager_) checkpoint_truncated();
        });
    }
    truncated_partitions_.push_back(partition.key());
    return base::Instant::max();
}

/// Syncs the log on the disk pool. Then a leader commits the records, and a follower acknowledges them.
void Broker::sync_before_commit(Partition& replica) {
    log_manager_->flush_now(replica, [this, key = replica.key()](bool durable) {
        Partition* synced = durable ? partition(key.topic, key.partition) : nullptr;
        if (synced && synced->leads()) apply_effects(*synced, synced->on_synced());
        if (synced && synced->follower()) fetchers_->follow(*synced, synced->assignment().leader);
    });
}

void Broker::on_write_failed(const storage::Log* log, const base::Error& error) {
    // The log's contents are unknown after such a failure, so take the directory offline, as Kafka does.
    if (log && log->failure()) return on_disk_failed(*log->failure());
    disk_watch_->on_write_failed(error);
}

void Broker::on_disk_changed() {
    channel_->send_heartbeat_now();
    reporter_->mark_dirty();
    if (!can_write()) return;
    for (const auto& [key, partition] : partitions_)
        if (partition->follower()) fetchers_->follow(*partition, partition->assignment().leader);
}

void Broker::on_directory_created(Partition& partition) {
    if (partition.has_staged()) produce_->stage(partition);
    if (partition.follower()) fetchers_->follow(partition, partition.assignment().leader);
}

/// The old recovery point covers truncated bytes, so fetching resumes only after a new checkpoint.
void Broker::checkpoint_truncated() {
    log_manager_->checkpoint_now([this, waiting = std::exchange(truncated_partitions_, {})] {
        for (const auto& key : waiting) {
            Partition* replica = partition(key.topic, key.partition);
            if (replica && replica->follower()) fetchers_->follow(*replica, replica->assignment().leader);
        }
    });
}

} // namespace broker
