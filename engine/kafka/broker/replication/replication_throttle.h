#pragma once
// Replication throttling: applies the broker's *.replication.throttled.rate to the replicas listed in a
// topic's *.replication.throttled.replicas. Only out-of-sync replicas are throttled, so a throttle never
// shrinks the ISR. Thread: the node's loop. Source: KIP-73.

#include "base/clock.h"
#include "kafka/metadata/image.h"
#include "kafka/replica/types.h"

#include <cstdint>
#include <limits>
#include <string_view>
#include <unordered_set>

namespace broker {

/// A token bucket in bytes per second, with a burst of one second. It may go into debt.
class ByteBudget {
public:
    static constexpr std::int64_t unlimited = std::numeric_limits<std::int64_t>::max();

    void set_rate(std::int64_t bytes_per_second) { rate_ = bytes_per_second; }
    /// Like set_rate(), but a different rate also cancels the debt, which a tiny rate can make last for days.
    void change_rate(std::int64_t bytes_per_second) {
        if (rate_ != bytes_per_second) paid_until_ = {};
        rate_ = bytes_per_second;
    }
    void take(std::int64_t bytes, base::Instant now);
    /// When the next bytes may be taken. A result up to `now` means immediately.
    base::Instant available_at(base::Instant now) const;

private:
    std::int64_t rate_ = unlimited;
    base::Instant paid_until_{}; ///< When the bytes taken so far are paid off, including the burst.
};

class ReplicationThrottle {
public:
    enum class Side { leader, follower };

    /// Sets this broker's rates, in bytes per second. Returns whether that has cancelled a follower's debt.
    bool set_rates(std::int64_t leader, std::int64_t follower);
    /// Applies the topic's throttled replica lists to this partition. `self` is this broker.
    void configure(const replica::TopicPartitionId& key, const metadata::ClusterImage::Configs& topic,
                   base::BrokerId self);
    void forget(const replica::TopicPartitionId& key);

    bool applies(Side side, const replica::TopicPartitionId& key) const;
    ByteBudget& budget(Side side) { return side == Side::leader ? leader_ : follower_; }

private:
    using Keys = std::unordered_set<replica::TopicPartitionId, replica::TopicPartitionIdHash>;
    ByteBudget leader_;
    ByteBudget follower_;
    Keys throttled_leaders_;
    Keys throttled_followers_;
};

/// Whether a list of partition:broker pairs, or "*", names this replica. For a leader's list the broker is
/// the leader.
bool list_contains_replica(std::string_view list, std::int32_t partition, base::BrokerId broker);

} // namespace broker
