#pragma once
// Runs tiered storage on one broker (KIP-405, decision 0102). It tracks the replicas that are tiered or still
// have remote segments, and gives each a tick per remote.log.manager.task.interval.ms. Without such replicas
// it starts no thread. Thread: the node's loop. Source: Apache Kafka's RemoteLogManager.

#include "kafka/broker/tiered/deleted_topics_cleaner.h"
#include "kafka/broker/tiered/remote_metadata_manager.h"
#include "kafka/broker/tiered/remote_thread_pool.h"
#include "kafka/broker/tiered/remote_tier.h"
#include "kafka/broker/tiered/tiered_partition.h"

#include <unordered_map>

namespace broker {

class RemoteLogManager final : public RemoteTier {
public:
    /// REQUIRES: the broker's config has a remote store.
    RemoteLogManager(BrokerContext& broker, RemoteThreadPools& pools);
    /// Cancels the jobs of the pools without waiting for them.
    ~RemoteLogManager();

    /// Call this once the broker has caught up with the cluster metadata, whose replay has outdated configs.
    void start();
    /// Applies the dynamic broker configs.
    void configure();
    /// Call this after a replica was created, or its role or config has changed.
    void on_replica_changed(Partition& partition);
    /// Call this before a replica is destroyed.
    void forget(const Partition& partition);
    void on_metadata_changed(const metadata::ImageDelta& delta);

    /// These return nullopt unless the replica leads a tiered partition.
    std::optional<api::RemoteLogState> report(const Partition& partition);
    std::optional<metrics::RemoteLogSample> sample(const Partition& partition);
    /// The load since the last call.
    metrics::RemoteThreadsSample sample_threads();

    // RemoteTier.
    base::Result<const tiering::RemoteView*> view(Partition& partition) override;
    const tiering::RemoteLog& remote_log(const Partition& partition) override;
    void sync_metadata(const Partition& partition, std::function<void(base::Result<>)> done) override;
    bool run_reader(std::function<void(std::stop_token)> work, std::function<void()> done) override;
    std::size_t reader_threads() const override { return pools_.readers.size(); }
    base::Instant next_read_at() override;
    void record_read(const replica::TopicPartitionId& partition, const base::Uuid& segment,
                     const base::Result<std::size_t>& bytes) override;

private:
    using Key = replica::TopicPartitionId;

    TieredPartition* find(const Key& key);
    TieredPartition* find_leader(const Partition& partition);
    void track(Partition& partition);
    void tick_all();
    void tick_due();
    void find_leftovers();

    BrokerContext& broker_;
    RemoteThreadPools& pools_;
    RemoteMetadataManager metadata_;
    const TieringContext context_;
    DeletedTopicsCleaner cleaner_;
    std::unordered_map<Key, TieredPartition, replica::TopicPartitionIdHash> partitions_;
    std::deque<Key> due_; ///< The partitions that wait for their tick.
    bool started_ = false;
    base::Duration interval_{};
    std::size_t max_pending_reads_ = 0;
    ByteBudget fetch_budget_;
    net::Timer interval_timer_, due_timer_, leftovers_timer_;
};

} // namespace broker
