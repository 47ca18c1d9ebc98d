#pragma once
// A cluster's current problems and health summary. They are recomputed from the rows when those change, at
// most four times per second. The clients of a local cluster are polled every two seconds. UI thread.

#include "api/analysis/summary.h"
#include "ui/core/bridge/session_bridge.h"

namespace ui {

class Health : public QObject {
    Q_OBJECT
public:
    /// Returns the bridge's instance, which is created on first use and owned by the bridge.
    static Health& of(SessionBridge& bridge);

    /// Returns null if the instance has not been created yet.
    static const Health* find(const SessionBridge& bridge);

    /// Most severe first. Empty if the cluster is healthy or not running.
    const std::vector<api::Problem>& problems() const { return problems_; }
    /// The overall health, shared by all parts of the window.
    const api::Summary& summary() const { return summary_; }
    /// The least healthy first. Empty for an external cluster.
    const std::vector<api::Client>& clients() const { return clients_; }
    /// The least healthy client with this client ID, or null if none is degraded or failing.
    const api::Client* unhealthyClient(const std::string& id) const;
    /// Recomputes immediately instead of within 250 ms.
    void refresh();
    /// Requests clients() now instead of within two seconds.
    void pollClients();

signals:
    /// A feature that keeps problems of its own also emits it.
    void changed();
    /// clients() was polled. changed() follows only while a client is unhealthy.
    void clientsChanged();

private:
    explicit Health(SessionBridge& bridge);
    void setClients(std::vector<api::Client> clients);

    SessionBridge& bridge_;
    std::vector<api::Client> clients_;
    bool polling_ = false; ///< A response is outstanding.
    std::vector<api::Problem> problems_;
    api::Summary summary_;
    QTimer timer_;
    bool dirty_ = false;
};

} // namespace ui
