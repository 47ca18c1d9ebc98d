// Merges the clients of all brokers into one list, judges their health and detects configuration problems.
// Each call of tick() advances time by a second. One thread. Source: MSK's best practices for Apache Kafka
// clients.
#pragma once

#include "api/commands/metric_commands.h"
#include "api/events/group_events.h"
#include "metrics/client_evidence.h"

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
    /// Call once per second. `points` supplies the lag of groups.
    void tick(const std::vector<api::Point>& points, const ClusterSnapshot& cluster, std::int64_t now_ms);
    std::vector<api::Client> clients() const;

private:
    struct TrackedClient {
        api::Client published, gathered;
        ClientHistory history;
        std::int64_t seen = 0;                              ///< The tick at which it was last seen.
        base::Instant first_contact = base::Instant::max(); ///< The earliest of this second's connections.
        std::int32_t first_broker = 0, usual_broker = 0, bootstraps = 0;
        std::int64_t batches = 0, batch_bytes = 0; ///< Over the last few seconds.
        std::string auto_commit_group;
        std::int64_t auto_commit_tick = 0; ///< The tick of the last periodic commit.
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
    void update_conditions(const std::vector<api::Point>& points, const ClusterSnapshot& cluster);
    api::ClientHealth judge(const api::ClientName& name, const TrackedClient& client, std::int64_t now_ms);
    void forget_replaced_anonymous_clients();
    void judge_denied_clients(std::int64_t now_ms);
    void add_finding(TrackedClient& client, const api::ClientFinding& finding) const {
        client.findings[finding.kind] = {finding, current_tick_};
    }
    void detect_problems(TrackedClient& client, const std::vector<api::Point>& points,
                         std::size_t brokers) const;

    std::map<api::ClientName, TrackedClient> clients_;
    std::map<api::ClientName, DeniedClient> denied_; ///< By the part of the name that a denial has.
    ClusterConditions conditions_;
    std::deque<std::pair<std::int64_t, std::string>> rebalances_; ///< Tick and group, last minute only.
    std::int64_t current_tick_ = 0;
};

} // namespace metrics
