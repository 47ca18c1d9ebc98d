#pragma once
// Sets and removes a reassignment throttle as kafka-reassign-partitions.sh does, with rates on the brokers
// and replica lists on the topics. The followers' list also names each throttled broker for a partition that
// cannot exist. That marks the throttle as Riparium's, so any later process can remove it. The marks are set
// first and removed last. Arguments must outlive an operation. Thread: the client's. Source: KIP-73; decision
// 0116.

#include "kafka/client/cluster_client.h"
#include "planner/placement.h"
#include "session/admin/plans/plan_record.h"

namespace admin {

struct WantedThrottle {
    /// Leaves out dead brokers, because Kafka lets only a broker itself change its configs.
    WantedThrottle(const api::Placement& placement, const std::vector<api::PartitionMove>& moves,
                   std::int64_t rate);

    /// Entries such as "0:1". Kafka counts all traffic of a listed replica against the rate, even while it is
    /// in sync, so only the moving partitions are listed.
    struct Replicas {
        std::vector<std::string> leaders;
        std::vector<std::string> followers;
    };
    std::map<std::string, Replicas> topics;
    std::set<std::int32_t> brokers;
    std::int64_t bytes_per_second;
};

class ReassignmentThrottle {
public:
    ReassignmentThrottle() = default;
    /// Continues after a process that may have set a throttle, and had recorded `earlier`.
    explicit ReassignmentThrottle(ThrottledResources earlier) : own_(std::move(earlier)), may_be_set_(true) {}

    /// Changes nothing. Fails if set() lacks a permission, or would replace another tool's throttle.
    client::Awaitable<base::Result<>> check(client::ClusterClient& client, const WantedThrottle& wanted);
    /// Sends only what has changed. After an error, a part of the throttle may be set.
    client::Awaitable<base::Result<>> set(client::ClusterClient& client, const WantedThrottle& wanted);
    /// Also removes what earlier plans have left. A dead broker may keep its rate, and then one topic its
    /// mark.
    client::Awaitable<base::Result<>> remove(client::ClusterClient& client, const api::Placement& placement);

    /// Makes the next set() send everything, in case another tool has removed the throttle.
    void forget_sent();
    const ThrottledResources& resources() const { return own_; }

private:
    using TopicChanges = std::map<std::string, client::ConfigChanges>;

    client::Awaitable<base::Result<>> read_marks(client::ClusterClient& client);
    client::Awaitable<base::Result<>> check_no_other_throttle(client::ClusterClient& client,
                                                              const WantedThrottle& wanted);
    client::Awaitable<base::Result<>> clear_topics_except(client::ClusterClient& client,
                                                          const TopicChanges& kept);

    ThrottledResources own_;
    std::set<std::int32_t> shared_brokers_; ///< A plan that runs on another machine needs their rates.
    TopicChanges sent_lists_;
    std::map<std::int32_t, std::int64_t> sent_rates_;
    bool has_read_marks_ = false;
    bool may_be_set_ = false;
};

/// Erases a throttle of Riparium from a topic's overrides, because it is not part of the topic's definition.
void hide_own_throttle(std::map<std::string, std::string>& overrides);

} // namespace admin
