#pragma once
// Owns one ReplicaFetcher per leader that this broker follows, and moves partitions between them when their
// leader changes. Thread: the node's loop.

#include "kafka/broker/replication/replica_fetcher.h"

#include <unordered_map>

namespace broker {

class BrokerCalls;
class TierStateMachine;

class ReplicaFetchers {
public:
    explicit ReplicaFetchers(BrokerContext& broker) : broker_(broker) {}
    ~ReplicaFetchers();

    /// Starts or restarts fetching the partition from `leader`. With `no_broker`, stops fetching it.
    void follow(const Partition& partition, base::BrokerId leader);
    void unfollow(const replica::TopicPartitionId& partition);
    /// Replaces the log with state from the remote tier, then resumes fetching.
    void restart_from_remote(Partition& partition, base::Offset diverges_at);
    void leader_changed(base::BrokerId leader);
    /// Resumes the partitions that wait for the throttle or a backoff.
    void end_timed_pauses();
    /// Stops all fetchers. Idempotent.
    void stop();

private:
    BrokerContext& broker_;
    std::unordered_map<replica::TopicPartitionId, base::BrokerId, replica::TopicPartitionIdHash> leaders_;
    std::unordered_map<base::BrokerId, std::shared_ptr<ReplicaFetcher>> fetchers_;
    std::unordered_map<replica::TopicPartitionId, std::shared_ptr<TierStateMachine>,
                       replica::TopicPartitionIdHash>
        restarts_;
    std::shared_ptr<BrokerCalls> calls_; ///< Shared by the restarts; created on first use.
};

} // namespace broker
