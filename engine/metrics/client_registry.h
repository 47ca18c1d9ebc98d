// Merges the clients of all brokers into one list, judges their health and detects configuration problems.
// Each call of tick() advances time by a second. One thread. Source: MSK's best practices for Apache Kafka
// clients.
#pragma once

#include "api/commands/metric_commands.h"
#include "api/events/group_events.h"
#include "metrics/client_evidence.h"
#include "metrics/producer_history.h"

#include <deque>

namespace metrics {

class ClientRegistry {
public:
    static constexpr std::size_t max_clients = 1000;
    /// The most clients that are listed only because they were denied.
    static constexpr std::size_t max_denied_clients = 100;
    /// The most addresses that are listed because a client failed before it had a name.
    static constexpr std::size_t max_unnamed_clients = 20;

    void take(const Sample& reading);
    void take(const api::GroupRebalanced& event);
    void take(const api::AccessRefused& denial);
    /// Call once per second.
    void tick(const GroupMetrics& groups, const ClusterSnapshot& cluster, std::int64_t now_ms);
    std::vector<api::Client> clients() const;
    /// The groups that the client has recently taken part in or committed to.
    std::vector<std::string> groups_of(const api::ClientName& name) const;

private:
    struct TrackedClient {
        api::Client published, gathered;
        ClientHistory history;
        std::int64_t seen = 0; ///< The tick at which it was last seen.
        ProducerHistory produced;
        /// Each finding, with the tick at which it was last detected.
        std::map<api::ClientFinding::Kind, std::pair<api::ClientFinding, std::int64_t>> findings;
    };
    /// Denials name no client software, so they are kept apart from the clients.
    struct DeniedClient {
        DenialHistory history;
        std::optional<api::Client> listed; ///< Set if no broker has reported such a client.
        std::int64_t seen_ms = 0;
        bool is_tracked = false;
    };

    TrackedClient& track(const api::ClientName& name);
    std::vector<std::string> judged_groups(const TrackedClient& client) const;
    DeniedClient* find_denials(const api::ClientName& name);
    void update_conditions(const ClusterSnapshot& cluster);
    api::ClientHealth judge(const api::ClientName& name, const TrackedClient& client,
                            const GroupMetrics& groups, std::int64_t now_ms);
    void forget_replaced_anonymous_clients();
    void judge_denied_clients(std::int64_t now_ms);
    void add_finding(TrackedClient& client, const api::ClientFinding& finding) const {
        client.findings[finding.kind] = {finding, current_tick_};
    }
    void update_findings(TrackedClient& client) const;

    std::map<api::ClientName, TrackedClient> clients_;
    std::map<api::ClientName, DeniedClient> denied_; ///< By the part of the name that a denial has.
    ClusterConditions conditions_;
    std::deque<std::pair<std::int64_t, std::string>> rebalances_; ///< Tick and group, last minute only.
    std::int64_t current_tick_ = 0;
};

} // namespace metrics
