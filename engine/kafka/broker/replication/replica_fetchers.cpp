#include "kafka/broker/replication/replica_fetchers.h"

#include "kafka/broker/broker_calls.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/replication/partition.h"
#include "kafka/broker/replication/tier_state_machine.h"

#include <utility>

namespace broker {

ReplicaFetchers::~ReplicaFetchers() {
    stop();
}

void ReplicaFetchers::follow(const Partition& partition, base::BrokerId leader) {
    const auto key = partition.key();
    restarts_.erase(key);

    const auto known = leaders_.find(key);
    if (known != leaders_.end() && known->second != leader) unfollow(key);
    if (leader == base::no_broker) return;

    leaders_[key] = leader;
    auto& fetcher = fetchers_[leader];
    if (!fetcher) {
        fetcher = std::make_shared<ReplicaFetcher>(broker_, leader);
        fetcher->start();
    }
    fetcher->follow(partition);
}

void ReplicaFetchers::unfollow(const replica::TopicPartitionId& partition) {
    restarts_.erase(partition);
    const auto known = leaders_.extract(partition);
    if (known.empty()) return;
    const auto fetcher = fetchers_.find(known.mapped());
    fetcher->second->unfollow(partition);
}

void ReplicaFetchers::restart_from_remote(Partition& partition, base::Offset diverges_at) {
    if (!calls_) calls_ = std::make_shared<BrokerCalls>(broker_);
    auto resume = [this, &partition] { follow(partition, partition.assignment().leader); };
    auto& restart = restarts_[partition.key()];
    restart = std::make_shared<TierStateMachine>(broker_, *calls_, partition, diverges_at, resume);
    restart->start();
}

void ReplicaFetchers::leader_changed(base::BrokerId leader) {
    const auto fetcher = fetchers_.find(leader);
    if (fetcher != fetchers_.end()) fetcher->second->leader_changed();
}

void ReplicaFetchers::end_timed_pauses() {
    for (const auto& [leader, fetcher] : fetchers_) fetcher->end_timed_pauses();
}

void ReplicaFetchers::stop() {
    for (const auto& [leader, fetcher] : std::exchange(fetchers_, {})) fetcher->stop();
    leaders_.clear();
    restarts_.clear();
    if (const auto calls = std::exchange(calls_, nullptr)) calls->stop();
}

} // namespace broker
