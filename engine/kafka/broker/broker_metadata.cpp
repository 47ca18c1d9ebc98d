// Applies metadata changes to this broker's replicas: becoming leader or follower, deletion, configuration.

#include "base/log.h"
#include "kafka/broker/broker.h"
#include "kafka/broker/reporter.h"
#include "kafka/broker/tiered/remote_log_manager.h"
#include "kafka/node/disk_pool.h"

#include <algorithm>
#include <utility>

namespace broker {

using base::BrokerId;

void Broker::state_changed(api::NodeState state) {
    if (state_ == api::NodeState::stopping) return; // Being fenced is part of a controlled shutdown.

    state_ = state;

    // Report the led partitions again, because the observer ranks an online broker's reports higher.
    if (state == api::NodeState::online) {
        for (const auto& [key, partition] : partitions_)
            if (partition->leads()) reporter_->mark_dirty(*partition);
    }
    reporter_->flush();
    serve_early_requests();

    if (state != api::NodeState::online) return;
    for (auto at = found_logs_.begin(); at != found_logs_.end();) {
        if (at->second.topic_id.is_zero()) {
            ++at;
            continue;
        }

        mark_stray(at->first, std::move(at->second));
        at = found_logs_.erase(at);
    }

    if (auto work = log_dir_->pending_deletions_job()) services_.disk_pool.run_idle(std::move(work));
}

void Broker::metadata_changed(const metadata::ImageDelta& delta) {
    const base::log::NodeScope node(config_.name);

    access_.apply_acls(image(), delta.changed_acls);
    if (!delta.changed_acls.empty()) coordinators_->acls_changed();

    apply_brokers(delta.changed_brokers);
    for (const auto& removed : delta.removed_topics) {
        drop_topic(removed);
        coordinators_->topic_deleted(removed.name, removed.id);
    }

    for (const auto& [id, indexes] : delta.changed_partitions) {
        if (const metadata::TopicInfo* topic = image().topic(id))
            for (const base::PartitionIndex index : indexes) apply_partition(*topic, index.value);
    }
    for (const auto& resource : delta.changed_configs) apply_config(resource);
    topic_configs_.clear();

    delayed_metadata_->metadata_changed();
    coordinators_->metadata_changed();
    if (remote_log_manager_) remote_log_manager_->on_metadata_changed(delta);

    reporter_->mark_dirty();
    serve_early_requests();
}

void Broker::apply_brokers(const std::set<BrokerId>& changed) {
    for (const BrokerId id : changed) {
        const metadata::BrokerRegistration* broker = image().broker(id);
        if (broker && broker->active())
            active_brokers_.set(id, broker->epoch);
        else
            active_brokers_.erase(id);
        if (broker) fetchers_->leader_changed(id);
    }

    if (changed.empty()) return;
    alter_partition_manager_->brokers_changed();
    delete_records_->brokers_changed();
}

const metadata::EffectiveTopicConfig& Broker::config_of(const std::string& topic) {
    const auto [at, fresh] = topic_configs_.try_emplace(topic);
    if (fresh) {
        at->second = metadata::effective_topic_config(
            metadata::config_layers(image(), config_.id, config_.settings, topic));
    }
    return at->second;
}

void Broker::apply_config(const metadata::ConfigResource& resource) {
    if (resource.type == metadata::ConfigResourceType::topic) {
        const metadata::TopicInfo* topic = image().topic(std::string_view(resource.name));
        if (topic) configure(*topic);
    } else if (resource.type == metadata::ConfigResourceType::group) {
        coordinators_->on_group_config_changed(resource.name);
    } else if (resource.type == metadata::ConfigResourceType::broker) {
        apply_throttle_rates();
        apply_cleaner_settings();
        apply_producer_settings();
        apply_cordon();

        logins_->configure();
        if (remote_log_manager_) remote_log_manager_->configure();

        for (const auto& [key, partition] : partitions_)
            apply_effects(*partition, partition->configure(config_of(partition->name().topic)));
    }
}

void Broker::configure(const metadata::TopicInfo& topic) {
    const metadata::EffectiveTopicConfig& config = config_of(topic.name);
    const auto& own = image().configs_of(metadata::ConfigResourceType::topic, topic.name);

    for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
        Partition* replica = partition(topic.id, static_cast<std::int32_t>(i));
        if (!replica) continue;

        apply_effects(*replica, replica->configure(config));
        if (replica->log() && replica->log()->has_remote_part()) log_manager_->apply_retention(*replica);
        throttle_.configure(replica->key(), own, config_.id);
        if (remote_log_manager_) remote_log_manager_->on_replica_changed(*replica);
    }
}

void Broker::apply_cleaner_settings() {
    const auto layers = metadata::config_layers(image(), config_.id, config_.settings);
    if (!metadata::broker_boolean("log.cleaner.enable", layers)) return cleaner_->stop();
    const auto integer = [&](std::string_view key) { return metadata::broker_integer(key, layers); };
    cleaner_->start({.backoff = std::chrono::milliseconds(integer("log.cleaner.backoff.ms")),
                     .map_bytes = static_cast<std::size_t>(integer("log.cleaner.dedupe.buffer.size"))});
}

void Broker::apply_producer_settings() {
    const auto layers = metadata::config_layers(image(), config_.id, config_.settings);
    const auto integer = [&](std::string_view key) { return metadata::broker_integer(key, layers); };
    log_manager_->expire_producers(
        integer("producer.id.expiration.ms"),
        std::chrono::milliseconds(integer("producer.id.expiration.check.interval.ms")));
    coordinators_->txn_verifier().set_verifying(
        metadata::broker_boolean("transaction.partition.verification.enable", layers));
}

/// A broker has one log directory, so cordoned.log.dirs either selects it with `*` or not at all.
void Broker::apply_cordon() {
    const auto layers = metadata::config_layers(image(), config_.id, config_.settings);
    const auto set =
        metadata::resolve_broker_config(*metadata::find_broker_config("cordoned.log.dirs"), layers);
    const std::string listed = set.value.value_or("");
    const auto folders = metadata::parse_list(listed);
    const bool cordoned = std::ranges::find(folders, "*") != folders.end();
    // The controller places new replicas, so notify it of the change immediately.
    if (std::exchange(cordoned_, cordoned) == cordoned) return;

    channel_->send_heartbeat_now();
    if (reporter_) reporter_->mark_dirty();
}

void Broker::apply_throttle_rates() {
    const auto layers = metadata::config_layers(image(), config_.id, config_.settings);
    const std::int64_t leader_rate = metadata::broker_integer("leader.replication.throttled.rate", layers);
    const std::int64_t follower_rate =
        metadata::broker_integer("follower.replication.throttled.rate", layers);
    if (throttle_.set_rates(leader_rate, follower_rate)) fetchers_->end_timed_pauses();
}

void Broker::apply_partition(const metadata::TopicInfo& topic, std::int32_t index) {
    const metadata::PartitionInfo& info = topic.partitions[static_cast<std::size_t>(index)];
    const replica::TopicPartitionId key{topic.id, index};
    if (std::ranges::find(info.replicas, config_.id) == info.replicas.end()) {
        if (const auto found = partitions_.find(key); found != partitions_.end()) drop_partition(found);
        return;
    }

    Partition& partition = ensure_replica(topic, index);
    replica::Assignment assignment = assignment_of(info);
    // Until this process has seen its own registration, the metadata refers to its previous incarnation. The
    // log may have lost records since, so resuming that epoch would store a wrong start offset.
    if (info.leader == config_.id && !caught_up_ && !channel_->caught_up())
        assignment.leader = base::no_broker;

    if (assignment.leader == config_.id)
        lead(partition, assignment);
    else
        follow(partition, assignment);
    reporter_->on_assignment(partition, info);
    if (remote_log_manager_) remote_log_manager_->on_replica_changed(partition);

    if (metadata::needs_log_info(info)) {
        leaderless_.insert(key);
        channel_->send_heartbeat_now();
    } else {
        leaderless_.erase(key);
    }
}

std::vector<metadata::ReplicaLogInfo> Broker::leaderless_logs() {
    static const std::vector<storage::EpochCache::Entry> no_epochs;

    std::vector<metadata::ReplicaLogInfo> logs;
    for (const replica::TopicPartitionId& key : leaderless_) {
        const Partition& replica = *partitions_.at(key);
        logs.push_back(metadata::make_log_info(key.topic, base::PartitionIndex(key.partition),
                                               replica.leader_epoch(),
                                               replica.log() ? replica.log()->epochs() : no_epochs,
                                               replica.log_end(), replica.high_watermark()));
    }
    return logs;
}

Partition& Broker::ensure_replica(const metadata::TopicInfo& topic, std::int32_t index) {
    auto& slot = partitions_[{topic.id, index}];
    if (slot) return *slot;

    const storage::TopicPartition name{topic.name, base::PartitionIndex(index)};
    slot = std::make_unique<Partition>(name, topic.id, *context_);
    if (auto found = found_logs_.extract(name); !found.empty()) adopt(*slot, std::move(found.mapped()));
    (void)slot->configure(config_of(topic.name)); // No request is waiting yet, so there are no effects.

    // Data that a killed broker had not synced is still only in the page cache. Sync it even if no write
    // follows.
    if (const auto* log = slot->log(); log && log->recovery_point() < log->log_end_offset())
        on_appended(*slot);

    throttle_.configure(slot->key(), image().configs_of(metadata::ConfigResourceType::topic, topic.name),
                        config_.id);
    return *slot;
}

void Broker::lead(Partition& partition, const replica::Assignment& assignment) {
    const base::LeaderEpoch before = partition.leader_epoch();
    if (!partition.leads()) {
        fetchers_->unfollow(partition.key());
        ++leader_count_;
    }
    apply_effects(partition, partition.lead(assignment));
    coordinators_->on_role_changed(partition);
    if (partition.leader_epoch() != before) notify_fetches(partition.key());
}

void Broker::follow(Partition& partition, const replica::Assignment& assignment) {
    const bool same = !partition.leads() && partition.leader_epoch() == assignment.leader_epoch &&
                      partition.assignment().leader == assignment.leader;
    if (partition.leads()) {
        --leader_count_;
        delete_records_->on_leadership_lost(partition.key());
    }

    apply_effects(partition, partition.follow(assignment));
    coordinators_->on_role_changed(partition);

    if (same) return;
    notify_fetches(partition.key());
    fetchers_->follow(partition, assignment.leader);
}

void Broker::adopt(Partition& partition, FoundLog found) {
    if (found.topic_id.is_zero()) {
        // A power failure lost the file with the topic id. Keep the log: otherwise the replica would appear
        // empty and, as leader, make its followers truncate their records.
        const auto claimed = log_dir_->claim(partition.name(), partition.topic_id());
        if (!claimed) base::log::warn("storage", "{}: {}", partition.name().text(), claimed.error().detail);
        found.topic_id = partition.topic_id();
    }

    if (found.topic_id == partition.topic_id()) return partition.adopt(std::move(found.log));
    // The folder belongs to a topic that was deleted and recreated while this broker was down.
    mark_stray(partition.name(), std::move(found));
}

void Broker::mark_stray(const storage::TopicPartition& name, FoundLog found) {
    found.log.reset();
    const auto moved = log_dir_->set_aside(name);
    base::log::warn("storage", "{} belongs to no topic of this cluster: {}", name.text(),
                    moved ? "renamed with the suffix -stray" : moved.error().detail);
}

void Broker::drop_topic(const metadata::ImageDelta::RemovedTopic& topic) {
    for (std::int32_t index = 0; index < topic.partitions; ++index) {
        if (const auto found = partitions_.find({topic.id, index}); found != partitions_.end())
            drop_partition(found);
    }
}

void Broker::drop_partition(Partitions::iterator at) {
    Partition& partition = *at->second;

    if (partition.leads()) --leader_count_;
    leaderless_.erase(at->first);
    throttle_.forget(at->first);
    capacity_.forget(at->first);

    coordinators_->on_replica_removed(at->first);
    delete_records_->on_leadership_lost(at->first);
    log_creator_->cancel_job(partition);
    produce_->respond(partition.resign().completed);
    fetchers_->unfollow(at->first);

    produce_->forget(partition);
    log_manager_->forget(partition);
    cleaner_->forget(partition);
    if (remote_log_manager_) remote_log_manager_->forget(partition);
    meter_->forget(partition);
    reporter_->forget(partition);

    if (partition.log()) {
        const bool written = !partition.log()->wants_folder();
        partition.release_log().reset();
        if (written) remove_folder(partition.name());
    }

    const auto key = at->first;
    partitions_.erase(at);
    notify_fetches(key);
}

void Broker::notify_fetches(const replica::TopicPartitionId& partition) {
    fetch_->on_partition_changed(partition);
    share_fetch_->leader_changed(partition);
}

/// Removes the folder in two steps, so that all names can be reused before the slow file deletion starts.
void Broker::remove_folder(const storage::TopicPartition& name) {
    node::DiskPool& pool = services_.disk_pool;
    pool.run_idle([&pool, removal = log_dir_->remove(name)] {
        removal.rename_folder();
        pool.run_idle(removal.free_space);
    });
}

} // namespace broker
