#include "ui/core/bridge/history/client_watch.h"

#include "analysis/reach.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/health.h"

#include <cstdint>
#include <utility>

namespace ui {

void ClientActivity::observeRoutes(const api::RowStore& rows, qint64 nowMs) {
    for (const auto& [key, broker] : rows.brokers) {
        for (const api::ClientTraffic& use : broker.clients) {
            if (use.bytes_in_rate > 0) routes[{use.client_id, true, key.id}] = nowMs;
            if (use.bytes_out_rate > 0) routes[{use.client_id, false, key.id}] = nowMs;
        }
    }

    const api::Reach reach(rows);
    std::erase_if(routes, [&](const auto& entry) {
        return nowMs - entry.second > route_hold_ms || !reach.is_reachable(entry.first.broker);
    });
}

std::set<std::int32_t> ClientActivity::brokersOf(const std::string& clientId, bool produces) const {
    const auto end = routes.upper_bound({clientId, produces, INT32_MAX});

    std::set<std::int32_t> brokers;
    for (auto it = routes.lower_bound({clientId, produces, 0}); it != end; ++it)
        brokers.insert(it->first.broker);
    return brokers;
}

ClientWatch& ClientWatch::of(SessionBridge& bridge) {
    if (auto* found = bridge.findChild<ClientWatch*>(QString(), Qt::FindDirectChildrenOnly)) return *found;
    return *new ClientWatch(bridge);
}

ClientWatch::ClientWatch(SessionBridge& bridge) : QObject(&bridge), bridge_(bridge) {
    connect(&bridge, &SessionBridge::reset, this, [this] { isPolling_ = false; });
}

const ClientActivity& ClientWatch::observe() {
    if (bridge_.cluster().state != api::ClusterState::running) return activity_ = {};

    activity_.observeRoutes(bridge_.rows(), monotonicMs());

    // Of several clients with one ID, the least healthy comes first.
    activity_.problems.clear();
    if (const Health* health = Health::find(bridge_)) {
        for (const api::Client& client : health->clients()) {
            if (client.health.state <= api::ClientState::healthy) continue;

            activity_.problems.try_emplace({client.name.id}, client.health);
            for (const std::string& group : client.groups)
                activity_.problems.try_emplace({client.name.id, group}, client.health);
        }
    }
    return activity_;
}

void ClientWatch::poll() {
    constexpr qint64 interval_ms = 1'900; // A little less than two samples of the History.

    // Kafka has no API that lists the clients of a broker.
    if (bridge_.cluster().state != api::ClusterState::running || bridge_.cluster().external) return;
    if (std::exchange(isPolling_, true)) return;

    nextPollMs_ = monotonicMs() + interval_ms;
    const auto store = [this](Reply<api::TrafficResponse> reply) {
        isPolling_ = false;
        activity_.traffic = reply ? reply->traffic : std::vector<api::TopicTraffic>();
        emit polled();
    };
    bridge_.ask(api::DescribeTraffic{ClientActivity::rate_window_s}, this, store);
}

void ClientWatch::pollIfDue() {
    const bool hasClients =
        !activity_.routes.empty() || !activity_.traffic.empty() || !activity_.problems.empty();
    if (hasClients && monotonicMs() >= nextPollMs_) poll();
}

} // namespace ui
