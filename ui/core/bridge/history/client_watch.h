#pragma once
// What the clients of a local cluster are doing now. The History keeps it current, so that a replay has the
// clients of a time at which the canvas was hidden. UI thread.

#include "api/commands/client_health.h"
#include "api/commands/traffic_commands.h"
#include "ui/core/bridge/session_bridge.h"

#include <QObject>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace ui {

struct ClientRoute {
    std::string clientId;
    bool produces = false;
    std::int32_t broker = 0;
    auto operator<=>(const ClientRoute&) const = default;
};

/// Applications can share a client ID, so a member has only the problems of the clients in its group.
struct ClientInGroup {
    std::string clientId;
    std::optional<std::string> group{}; ///< Unset for all clients with that ID.
    auto operator<=>(const ClientInGroup&) const = default;
};

/// What the rows do not tell about the clients.
struct ClientActivity {
    static constexpr std::int32_t rate_window_s = 10;

    std::vector<api::TopicTraffic> traffic;
    std::map<ClientRoute, qint64> routes; ///< With the monotonic time of their last use.
    std::map<ClientInGroup, api::ClientHealth> problems;

    /// The rates in the rows cover only one second, so a route is kept for this long after its last use.
    static constexpr qint64 route_hold_ms = 5'000;
    /// An unreachable broker loses its routes at once. `nowMs` is monotonic.
    void observeRoutes(const api::RowStore& rows, qint64 nowMs);
    std::set<std::int32_t> brokersOf(const std::string& clientId, bool produces) const;
};

class ClientWatch : public QObject {
    Q_OBJECT
public:
    /// Returns the bridge's instance, which is created on first use and owned by the bridge.
    static ClientWatch& of(SessionBridge& bridge);

    /// Updates the routes and the problems. The traffic is that of the last poll.
    const ClientActivity& observe();
    /// Asks for the traffic.
    void poll();
    /// Calls poll() if there are clients, and the last poll is two seconds old.
    void pollIfDue();

signals:
    void polled();

private:
    explicit ClientWatch(SessionBridge& bridge);

    SessionBridge& bridge_;
    ClientActivity activity_;
    qint64 nextPollMs_ = 0;  ///< Monotonic.
    bool isPolling_ = false; ///< A response is outstanding.
};

} // namespace ui
