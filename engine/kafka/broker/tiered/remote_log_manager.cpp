#include "kafka/broker/tiered/remote_log_manager.h"

#include "base/log.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/meter.h"
#include "kafka/broker/quotas/client_accounting.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/broker/tiered/tiering_inputs.h"

#include <algorithm>

namespace broker {
namespace {

std::int64_t tiering_setting(const BrokerContext& broker, std::string_view key) {
    return metadata::broker_integer(
        key, metadata::config_layers(broker.image(), broker.config().id, broker.config().settings));
}

base::Duration tiering_duration(const BrokerContext& broker, std::string_view key) {
    return std::chrono::milliseconds(std::min<std::int64_t>(tiering_setting(broker, key), INT32_MAX));
}

tiering::TaskOptions tiering_task_options(const BrokerContext& broker) {
    tiering::TaskOptions options{.broker_id = broker.config().id.value};
    options.first_backoff = tiering_duration(broker, "remote.log.manager.task.retry.backoff.ms");
    constexpr std::string_view max_backoff = "remote.log.manager.task.retry.backoff.max.ms";
    if (broker.config().settings.contains(max_backoff))
        options.max_backoff = tiering_duration(broker, max_backoff);
    return options;
}

} // namespace

RemoteLogManager::RemoteLogManager(BrokerContext& broker, RemoteThreadPools& pools)
    : broker_(broker), pools_(pools), metadata_(broker),
      context_{broker, metadata_, pools, tiering_task_options(broker)}, cleaner_(context_),
      interval_timer_(broker.loop()), due_timer_(broker.loop()), leftovers_timer_(broker.loop()) {
    configure();
}

RemoteLogManager::~RemoteLogManager() {
    for (RemoteThreadPool* pool : {&pools_.copiers, &pools_.expiration, &pools_.readers}) pool->cancel_all();
}

void RemoteLogManager::configure() {
    const auto count = [&](std::string_view key) {
        return static_cast<std::size_t>(tiering_setting(broker_, key));
    };

    interval_ = tiering_duration(broker_, "remote.log.manager.task.interval.ms");
    max_pending_reads_ = count("remote.log.reader.max.pending.tasks");
    fetch_budget_.change_rate(tiering_setting(broker_, "remote.log.manager.fetch.max.bytes.per.second"));

    pools_.readers.configure(count("remote.log.reader.threads"));
    pools_.expiration.configure(count("remote.log.manager.expiration.thread.pool.size"));
    pools_.copiers.configure(count("remote.log.manager.copier.thread.pool.size"),
                             tiering_setting(broker_, "remote.log.manager.copy.max.bytes.per.second"));
}

void RemoteLogManager::start() {
    started_ = true;
    for (const auto& [key, partition] : broker_.replicas().partitions()) on_replica_changed(*partition);
    find_leftovers();
}

// ---- replicas

TieredPartition* RemoteLogManager::find(const Key& key) {
    const auto found = partitions_.find(key);
    return found == partitions_.end() ? nullptr : &found->second;
}

void RemoteLogManager::on_replica_changed(Partition& partition) {
    if (started_ && (partition.config().remote_storage_enable || find(partition.key()))) track(partition);
}

void RemoteLogManager::track(Partition& partition) {
    partitions_.try_emplace(partition.key(), context_, partition).first->second.on_changed();
    broker_.replicas().on_partition_changed(partition);
    metadata_.create_topic();
    due_.push_back(partition.key());
    if (!due_timer_.armed()) due_timer_.set_after({}, [this] { tick_due(); });
    if (!interval_timer_.armed()) interval_timer_.set_after(interval_, [this] { tick_all(); });
}

void RemoteLogManager::forget(const Partition& partition) {
    partitions_.erase(partition.key());
}

void RemoteLogManager::tick_all() {
    if (partitions_.empty()) return;
    interval_timer_.set(broker_.loop().turn_time() + interval_, [this] { tick_all(); }, interval_ / 5);
    if (!due_.empty()) return;
    for (const auto& [key, partition] : partitions_) due_.push_back(key);
    tick_due();
}

/// Works in short slices, so that thousands of partitions do not show in the latency of requests.
void RemoteLogManager::tick_due() {
    constexpr auto slice = std::chrono::microseconds(500);

    const base::log::NodeScope node(broker_.config().name);
    const base::Instant end = std::chrono::steady_clock::now() + slice;
    while (!due_.empty()) {
        if (TieredPartition* partition = find(due_.front())) {
            partition->tick();
            if (partition->finished()) partitions_.erase(due_.front());
        }

        due_.pop_front();
        if (const base::Instant now = std::chrono::steady_clock::now(); now > end)
            return due_timer_.set(now + slice, [this] { tick_due(); });
    }
}

void RemoteLogManager::on_metadata_changed(const metadata::ImageDelta& delta) {
    if (!started_) return;
    const bool may_have_work = !delta.removed_topics.empty() || !delta.changed_brokers.empty();
    if (!leftovers_timer_.armed() || (may_have_work && cleaner_.is_responsible())) find_leftovers();
}

/// Only the metadata shows that a deleted topic, or one that is no longer tiered, still has remote segments.
void RemoteLogManager::find_leftovers() {
    if (!metadata_.topic_exists()) return;

    leftovers_timer_.set_after(std::chrono::minutes(1), [this] { find_leftovers(); });

    metadata_.sync_all([this](const base::Result<>& synced) {
        if (!synced) leftovers_timer_.set_after(interval_, [this] { find_leftovers(); });
        for (const auto& [id, log] : metadata_.cache().logs()) {
            Partition* partition = broker_.replicas().partition(id.topic_id, id.partition);
            if (partition && !log.empty() && !find(partition->key())) track(*partition);
        }

        cleaner_.run();
    });
}

// ---- reports

TieredPartition* RemoteLogManager::find_leader(const Partition& partition) {
    return partition.config().remote_storage_enable && partition.leads() ? find(partition.key()) : nullptr;
}

std::optional<api::RemoteLogState> RemoteLogManager::report(const Partition& partition) {
    if (TieredPartition* tiered = find_leader(partition)) return tiered->report();
    return std::nullopt;
}

std::optional<metrics::RemoteLogSample> RemoteLogManager::sample(const Partition& partition) {
    if (const TieredPartition* tiered = find_leader(partition)) return tiered->sample();
    return std::nullopt;
}

metrics::RemoteThreadsSample RemoteLogManager::sample_threads() {
    return {pools_.copiers.take_idle_ratio(), pools_.readers.take_idle_ratio(),
            static_cast<std::int32_t>(pools_.readers.queued())};
}

// ---- reads

base::Result<const tiering::RemoteView*> RemoteLogManager::view(Partition& partition) {
    static const tiering::RemoteView empty;
    if (!partition.config().remote_storage_enable) return &empty;
    if (TieredPartition* tiered = find(partition.key())) return tiered->view();
    return base::Error(kafka::ErrorCode::replica_not_available, "The broker is starting.");
}

const tiering::RemoteLog& RemoteLogManager::remote_log(const Partition& partition) {
    return metadata_.cache().log(tiering_id_of(partition));
}

void RemoteLogManager::sync_metadata(const Partition& partition, std::function<void(base::Result<>)> done) {
    if (TieredPartition* tiered = find(partition.key())) return tiered->sync(std::move(done));
    metadata_.sync(tiering_id_of(partition), std::move(done));
}

bool RemoteLogManager::run_reader(std::function<void(std::stop_token)> work, std::function<void()> done) {
    if (pools_.readers.queued() >= max_pending_reads_) return false;
    pools_.readers.run({std::move(work), std::move(done), std::stop_source()});
    return true;
}

base::Instant RemoteLogManager::next_read_at() {
    return fetch_budget_.available_at(broker_.loop().turn_time());
}

void RemoteLogManager::record_read(const Key& partition, const base::Uuid& segment,
                                   const base::Result<std::size_t>& bytes) {
    const std::int64_t count = bytes ? static_cast<std::int64_t>(*bytes) : 0;
    fetch_budget_.take(count, broker_.loop().turn_time());
    Meter& meter = broker_.accounting().meter();
    meter.count(metrics::Counter::remote_fetches);
    meter.count(metrics::Counter::remote_fetch_bytes, count);
    meter.count(metrics::Counter::remote_fetch_errors, bytes.has_error());
    if (TieredPartition* tiered = find(partition)) tiered->record_read(segment, bytes);
}

} // namespace broker
