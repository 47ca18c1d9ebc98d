#pragma once
// Reports a broker's state to the observer: only what changed, and at most every 50 ms (groups at most once a
// second). While there is traffic or a live follower lags, it also reports four times a second, so that rates
// fall to zero and lag visibly shrinks. A leader publishes leader and ISR changes as events, with their
// reason. Thread: the node's loop.

#include "kafka/broker/log/volume_watch.h"
#include "kafka/metadata/image.h"
#include "kafka/node/node.h"
#include "kafka/node/observer.h"

#include <unordered_map>
#include <unordered_set>

namespace broker {

class Broker;
class Partition;

class Reporter {
public:
    Reporter(Broker& broker, node::Observer& observer);

    /// Schedules a report about the partition.
    void mark_dirty(Partition& partition);
    /// Records the partition's new metadata. If this broker leads it, publishes leader and ISR changes.
    void on_assignment(Partition& partition, const metadata::PartitionInfo& info);
    /// Schedules a report about the broker itself.
    void mark_dirty();
    void forget(Partition& partition);
    /// Reports immediately, ignoring the rate limit.
    void flush();
    /// Like flush(), including groups, but only if a report is pending.
    void flush_groups();

private:
    struct LeaderAndIsr {
        base::BrokerId leader = base::no_broker;
        metadata::Replicas isr, elr;
    };

    void report();
    void report_partition(Partition& partition, base::Instant now, node::BrokerReport& report);
    void publish_leader_change(const Partition& partition, base::BrokerId before,
                               const metadata::PartitionInfo& info);
    void publish_isr_change(const Partition& partition, const metadata::Replicas& before,
                            const metadata::PartitionInfo& info);

    Broker& broker_;
    node::Observer& observer_;
    std::unordered_set<Partition*> changed_;
    std::unordered_set<Partition*> active_partitions_; ///< Those with traffic or a lagging follower.
    std::unordered_map<Partition*, LeaderAndIsr> last_leader_and_isr_;
    VolumeWatch volume_;
    base::Instant next_group_report_at_{}; ///< The earliest time of the next group report.
    net::Timer timer_;
};

} // namespace broker
