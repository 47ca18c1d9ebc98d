// Collects what api::health_of() needs to know about clients and their groups, in bounded memory. Times are
// ticks of the ClientRegistry, which are seconds. One thread.
#pragma once

#include "analysis/client_health_rule.h"
#include "metrics/metrics_aggregator.h"

#include <set>

namespace metrics {

class OccurrenceCounter {
public:
    /// The count restarts after a pause of a minute.
    void add(std::int64_t tick, std::int64_t count);
    api::Occurrences at(std::int64_t tick) const;
    std::int64_t last_tick() const { return last_tick_; }

private:
    std::int64_t count_ = 0, last_tick_ = -1;
    std::uint64_t seconds_ = 0; ///< Bit N is set if it happened N ticks before `last_tick_`.
};

/// The denials of one client ID and principal.
struct DenialHistory {
    api::AccessRefused latest;
    OccurrenceCounter counter;
    void add(std::int64_t tick, api::AccessRefused denial);
};

/// The state of the cluster that concerns every client.
struct ClusterConditions {
    std::map<std::int32_t, std::string> unreachable_brokers; ///< Each with its AZ, if that is cut off.
    std::map<std::string, std::pair<TopicOutage, std::int64_t>> outages; ///< By topic, with the first tick.
    std::int64_t planned_until = -1; ///< The last tick in which planned work explains retries.
};

class ClientHistory {
public:
    static constexpr std::size_t max_topics = 32;

    void add(std::int64_t tick, std::int32_t broker, const ClientSample& sample);
    /// Call it for each sample of `broker`, also for one that does not list this client.
    void set_connected(std::int32_t broker, bool connected, const ClusterConditions& cluster);
    /// The groups that it has recently taken part in or committed to.
    std::vector<std::string> groups(std::int64_t tick) const;
    /// `denials` may be null. The caller adds the groups.
    api::ClientEvidence evidence(std::int64_t tick, const ClusterConditions& cluster,
                                 const DenialHistory* denials) const;

private:
    struct Topic {
        std::int64_t success_tick = -1;
        OccurrenceCounter errors;
        kafka::ErrorCode last_error = kafka::ErrorCode::none;
    };
    struct BrokerUse {
        std::int64_t records_tick = -1; ///< The last Produce or Fetch request.
        std::int64_t stall_tick = -1;   ///< The first unanswered request since the broker became unreachable.
        std::int64_t wait_tick = -1;    ///< When the client last waited for a response.
    };
    using TopicKey = std::pair<std::string, bool>; ///< The topic, and whether the client produces to it.

    void add_flow(std::int64_t tick, const TopicKey& key, const FlowSample& flow);
    bool has_succeeded_since(const DenialHistory& denials) const;

    std::map<TopicKey, Topic> topics_;
    std::map<std::string, std::int64_t> groups_; ///< With the tick of the last request.
    std::set<std::int32_t> brokers_;             ///< Those whose last sample showed a connection.
    std::map<std::int32_t, BrokerUse> uses_;
    std::vector<std::int32_t> known_brokers_; ///< According to the last metadata that it received.
    OccurrenceCounter misdirected_, throttles_;
    std::int64_t seen_tick_ = -1, activity_tick_ = -1;
    std::int32_t throttle_ms_ = 0;
    bool acks_all_ = true, left_ = false, auto_creates_topics_ = false;
};

} // namespace metrics
