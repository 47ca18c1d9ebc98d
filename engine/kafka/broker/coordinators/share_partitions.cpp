#include "kafka/broker/coordinators/share_partitions.h"

#include "base/log.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/coordinators/coordinators.h"
#include "kafka/broker/coordinators/share_persister.h"
#include "kafka/broker/replication/leader_epochs.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/broker/tiered/reads/remote_operation.h"
#include "kafka/broker/tiered/reads/remote_reads.h"
#include "kafka/metadata/configs/configs.h"

#include <algorithm>
#include <utility>

namespace broker {

using base::Error;
using base::Offset;
using kafka::ErrorCode;
using shares::ShareKey;

namespace {

/// The backoff after an error from the share coordinator.
constexpr auto coordinator_error_backoff = std::chrono::seconds(1);

replica::TopicPartitionId partition_of(const ShareKey& key) {
    return {key.topic, key.partition};
}

std::string group_setting_value(const BrokerContext& broker, const std::string& group,
                                std::string_view name) {
    auto layers = metadata::config_layers(broker.image(), broker.config().id, broker.config().settings);
    layers.topic = &broker.image().configs_of(metadata::ConfigResourceType::group, group);
    const auto* key = metadata::find_config(metadata::ConfigResourceType::group, name);
    return std::string(
        metadata::parse_string(metadata::resolve_topic_config(*key, layers).value.value_or("")));
}

bool is_fenced(ErrorCode code) {
    return code == ErrorCode::fenced_leader_epoch || code == ErrorCode::fenced_state_epoch;
}

/// Maps a share coordinator error to the one that members receive, as Kafka does.
Error member_error(const Error& error) {
    switch (error.code) {
    case ErrorCode::coordinator_not_available:
    case ErrorCode::group_id_not_found:
    case ErrorCode::unknown_topic_or_partition:
        return error;
    case ErrorCode::fenced_leader_epoch:
    case ErrorCode::fenced_state_epoch:
        return Error(ErrorCode::not_leader_or_follower);
    default:
        return {ErrorCode::unknown_server_error, error.detail};
    }
}

} // namespace

ShareGroupConfig share_group_config(const BrokerContext& broker, const std::string& group) {
    const auto number = [&](std::string_view name) {
        return metadata::parse_integer(group_setting_value(broker, group, name)).value_or(0);
    };

    ShareGroupConfig group_config;
    group_config.settings.lock = std::chrono::milliseconds(number("share.record.lock.duration.ms"));
    group_config.settings.max_deliveries = static_cast<std::int16_t>(number("share.delivery.count.limit"));
    group_config.settings.max_in_flight = number("share.partition.max.record.locks");
    group_config.settings.renews =
        metadata::parse_boolean(group_setting_value(broker, group, "share.renew.acknowledge.enable"))
            .value_or(true);
    group_config.committed = group_setting_value(broker, group, "share.isolation.level") == "read_committed";
    return group_config;
}

SharePartitions::SharePartitions(BrokerContext& broker, ChangeCallback on_change)
    : broker_(broker), on_change_(std::move(on_change)), timer_(broker.loop()) {}

SharePartitions::~SharePartitions() = default;

SharePartitions::EntryPtr SharePartitions::find(const ShareKey& key) const {
    const auto groups = entries_.find(partition_of(key));
    if (groups == entries_.end()) return nullptr;
    const auto found = groups->second.find(key.group);
    return found == groups->second.end() ? nullptr : found->second;
}

// ---- loading

base::Result<std::optional<SharePartitions::LoadedPartition>> SharePartitions::get(const ShareKey& key) {
    const auto led = broker_.replicas().leader_of(key.topic, key.partition);
    if (!led) return led.error();

    EntryPtr entry = find(key);
    if (entry && entry->failed) {
        if (broker_.loop().liveness_time() < entry->retry_at) return *entry->failed;
        drop(entry, ErrorCode::none);
        entry.reset();
    }

    if (!entry) {
        entry = std::make_shared<Entry>();
        entry->key = key;
        entry->epoch = (*led)->leader_epoch();
        entries_[partition_of(key)].emplace(key.group, entry);
        read(entry);
    }

    entry->unused = false;
    if (entry->config_offset != broker_.image().last_offset()) {
        entry->config_offset = broker_.image().last_offset();
        entry->group_config = share_group_config(broker_, key.group);
        if (entry->core) entry->core->configure(entry->group_config.settings);
    }

    if (!entry->ready) return std::optional<LoadedPartition>();
    entry->core->log_start_moved((*led)->log_start());
    return std::optional<LoadedPartition>(LoadedPartition{*entry->core, entry->group_config});
}

void SharePartitions::read(const EntryPtr& entry) {
    broker_.coordinators().persister().read(
        entry->key, entry->epoch,
        [this, weak_entry = std::weak_ptr(entry)](const base::Result<State>& state) {
            const EntryPtr here = weak_entry.lock();
            if (!here) return;

            if (state && state->start_offset < 0)
                find_start(here, *state);
            else if (state && reset_if_truncated(here, *state))
                return;
            else if (state)
                load_state(*here, *state, Offset(state->start_offset));
            else
                fail(*here, member_error(state.error()));

            advance(here);
            on_change_(here->key);
        });
}

bool SharePartitions::reset_if_truncated(const EntryPtr& entry, const State& state) {
    const auto led = broker_.replicas().leader_of(entry->key.topic, entry->key.partition);
    if (!led) return false;

    // The state covers only records that were committed when it was written. Later epochs hold other records.
    // As in KIP-320, a record that one unclean election dropped and the next one brought back stays skipped.
    const auto written =
        state.writer_epoch < 0 ? std::nullopt : end_of_epoch(**led, base::LeaderEpoch(state.writer_epoch));
    const std::int64_t valid_end = (written ? written->end : (*led)->log_end()).value;
    const std::int64_t last =
        state.state_batches.empty() ? state.start_offset - 1 : state.state_batches.back().last_offset;
    if (last < valid_end) return false;

    const auto read_again = [this, weak_entry = std::weak_ptr(entry)](const base::Result<>& reset) {
        const EntryPtr here = weak_entry.lock();
        if (!here) return;
        if (reset) return read(here);
        fail(*here, member_error(reset.error()));
        on_change_(here->key);
    };

    broker_.coordinators().persister().reset(entry->key, entry->epoch, state.state_epoch,
                                             std::min(state.start_offset, valid_end), read_again);
    return true;
}

void SharePartitions::load_state(Entry& entry, const State& state, Offset start) {
    const auto led = broker_.replicas().leader_of(entry.key.topic, entry.key.partition);
    if (!led) return fail(entry, led.error());

    shares::Stored stored{start, {}};
    const bool begins = state.start_offset < 0 || state.writer_epoch < 0;
    for (const auto& batch : state.state_batches) {
        stored.batches.push_back({Offset(batch.first_offset), Offset(batch.last_offset),
                                  static_cast<shares::RecordState>(batch.delivery_state),
                                  batch.delivery_count});
    }
    if (!shares::SharePartition::acceptable(stored)) {
        base::log::error("broker", "the stored state of share partition {} is invalid", entry.key.text());
        return fail(entry, Error(ErrorCode::unknown_server_error));
    }

    entry.state_epoch = state.state_epoch;
    entry.core.emplace(entry.group_config.settings, stored);
    entry.core->log_start_moved((*led)->log_start());
    entry.core->on_log_truncated((*led)->log_end());

    entry.ready = !begins;
    // Store the start offset first. Otherwise another leader might choose a later one and skip records.
    if (begins) entry.core->save_start();
}

void SharePartitions::find_start(const EntryPtr& entry, const State& state) {
    const auto led = broker_.replicas().leader_of(entry->key.topic, entry->key.partition);
    if (!led) return fail(*entry, led.error());
    Partition& partition = **led;
    const auto reset = metadata::parse_offset_reset(
        group_setting_value(broker_, entry->key.group, "share.auto.offset.reset"));
    using From = metadata::OffsetReset::From;
    const From from = reset ? reset->from : From::latest;
    if (from == From::earliest) return load_state(*entry, state, partition.log_start());
    if (from == From::latest || !partition.log())
        return load_state(*entry, state, partition.high_watermark());
    const base::TimestampMs time = broker_.clock().wall_ms() - reset->before_now_ms;
    const auto found = partition.log()->find_by_timestamp(time, partition.high_watermark());
    if (!found) return fail(*entry, found.error());
    const Offset local = *found ? (*found)->offset : partition.high_watermark();
    if (!partition.log()->has_remote_part()) return load_state(*entry, state, local);

    const auto search = std::make_shared<RemoteOffsetSearch>(RemoteOffsetSearch::Kind::by_timestamp, time,
                                                             partition.local_log_start());
    const auto apply = [this, state, search, local](Entry& searched) {
        const ErrorCode code = std::exchange(searched.start_search, nullptr)->error;
        if (code != ErrorCode::none) return fail(searched, Error(code));
        load_state(searched, state, search->found ? search->found->offset : local);
    };
    constexpr std::uint64_t no_connection = UINT64_MAX;
    entry->start_search = broker_.remote_reads().scheduler().start(
        no_connection, partition, search, [this, apply, weak_entry = std::weak_ptr(entry)] {
            const EntryPtr here(weak_entry); // The entry owns the search.
            apply(*here);
            advance(here);
            on_change_(here->key);
        });
    if (entry->start_search->done) apply(*entry);
}

void SharePartitions::fail(Entry& entry, Error why) {
    entry.core.reset();
    entry.ready = false;
    entry.failed = std::move(why);
    entry.retry_at = broker_.loop().liveness_time() + coordinator_error_backoff;
}

// ---- acquisition and acknowledgement

void SharePartitions::acquired(const ShareKey& key) {
    if (const EntryPtr entry = find(key)) advance(entry);
}

void SharePartitions::acknowledge(const ShareKey& key, const std::string& member,
                                  std::span<const shares::Acknowledgement> acknowledgements,
                                  const OnDone& done) {
    const auto led = broker_.replicas().leader_of(key.topic, key.partition);
    if (!led) return done(led.error());

    const EntryPtr entry = find(key);
    if (!entry || !entry->ready) return done(Error(ErrorCode::unknown_topic_or_partition));

    entry->core->log_start_moved((*led)->log_start());
    const auto outcome = entry->core->acknowledge(member, acknowledgements, broker_.loop().liveness_time());
    if (outcome.code != ErrorCode::none) return done(Error(outcome.code, outcome.why));

    if (outcome.write == 0)
        done({});
    else
        entry->waiting[outcome.write].push_back(done);
    advance(entry);
}

void SharePartitions::release(const ShareKey& key, const std::string& member) {
    const EntryPtr entry = find(key);
    if (!entry || !entry->core) return;
    entry->core->release(member);
    advance(entry);
    on_change_(key);
}

std::map<std::string, std::int64_t> SharePartitions::acquired_records() const {
    std::map<std::string, std::int64_t> records;
    for (const auto& [partition, groups] : entries_) {
        for (const auto& [group, entry] : groups)
            if (entry->core) records[group] += entry->core->acquired_records();
    }
    return records;
}

void SharePartitions::group_left(const std::string& group) {
    std::vector<EntryPtr> left;
    for (const auto& [partition, groups] : entries_)
        if (const auto found = groups.find(group); found != groups.end()) left.push_back(found->second);
    for (const EntryPtr& entry : left) {
        entry->unused = true;
        advance(entry);
    }
}

void SharePartitions::advance(const EntryPtr& entry) {
    if (!entry->core) return;
    if (const auto next = entry->core->take_write()) write(entry, *next);
    // The start offset can be altered while the group is empty, so the next member must reload it.
    if (entry->unused && !entry->core->is_writing()) return drop(entry, ErrorCode::none);
    entry->deadline = entry->core->next_deadline();
    arm_timer(entry->deadline);
}

void SharePartitions::write(const EntryPtr& entry, const shares::SharePartition::Write& write) {
    SharePersister::Change change;
    change.state_epoch = entry->state_epoch;
    change.leader_epoch = entry->epoch.value;
    change.start_offset = write.start.value;
    change.delivery_complete_count = static_cast<std::int32_t>(write.final_records);

    for (const shares::StateBatch& batch : write.batches) {
        auto& row = change.state_batches.emplace_back();
        row.first_offset = batch.first.value;
        row.last_offset = batch.last.value;
        row.delivery_state = static_cast<std::int8_t>(batch.state);
        row.delivery_count = batch.deliveries;
    }

    broker_.coordinators().persister().write(
        entry->key, std::move(change),
        [this, id = write.id, weak_entry = std::weak_ptr(entry)](const base::Result<>& result) {
            if (const EntryPtr here = weak_entry.lock()) on_stored(here, id, result);
        });
}

void SharePartitions::on_stored(const EntryPtr& entry, std::uint64_t write, const base::Result<>& result) {
    const ErrorCode code = result ? ErrorCode::none : result.error().code;
    entry->core->stored(code, broker_.loop().liveness_time());

    const base::Result<> member_result = result ? base::Result<>() : member_error(result.error());
    if (const auto waiting = entry->waiting.extract(write); !waiting.empty())
        for (const OnDone& done : waiting.mapped()) done(member_result);

    if (is_fenced(code)) {
        drop(entry, ErrorCode::not_leader_or_follower);
    } else if (!entry->ready && !result) {
        fail(*entry, member_result.error());
    } else {
        entry->ready = true;
        advance(entry);
    }
    on_change_(entry->key);
}

void SharePartitions::drop(const EntryPtr& entry, ErrorCode why) {
    const auto groups = entries_.find(partition_of(entry->key));
    if (groups == entries_.end()) return;
    const auto found = groups->second.find(entry->key.group);
    if (found == groups->second.end() || found->second != entry) return;

    const EntryPtr keep = entry;
    groups->second.erase(found);
    if (groups->second.empty()) entries_.erase(groups);

    for (const auto& [write, waiting] : std::exchange(keep->waiting, {}))
        for (const OnDone& done : waiting) done(Error(why));
}

void SharePartitions::leader_changed(const replica::TopicPartitionId& partition) {
    const auto groups = entries_.find(partition);
    if (groups == entries_.end()) return;
    const Partition* here = broker_.replicas().partition(partition.topic, partition.partition);
    const bool leads = here && here->leads();
    for (const auto& [group, entry] : ByGroup(groups->second))
        if (!leads || here->leader_epoch() != entry->epoch) drop(entry, ErrorCode::not_leader_or_follower);
}

// ---- acquisition lock timeouts

void SharePartitions::arm_timer(base::Instant deadline) {
    if (deadline == base::Instant::max() || (timer_.armed() && timer_at_ <= deadline)) return;
    timer_at_ = deadline;
    timer_.set(deadline, [this] { expire_locks(); });
}

void SharePartitions::expire_locks() {
    const base::Instant now = broker_.loop().liveness_time();

    std::vector<EntryPtr> due;
    base::Instant next = base::Instant::max();
    for (const auto& [partition, groups] : entries_) {
        for (const auto& [group, entry] : groups) {
            if (entry->deadline <= now && entry->core)
                due.push_back(entry);
            else if (entry->core)
                next = std::min(next, entry->deadline);
        }
    }

    arm_timer(next);

    for (const EntryPtr& entry : due) {
        entry->core->expire(now);
        advance(entry);
        on_change_(entry->key);
    }
}

} // namespace broker
