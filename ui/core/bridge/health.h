#pragma once
// A cluster's current problems and health summary. They are recomputed from the rows when those change, at
// most four times per second. Clients, groups and best practices are checked every two seconds. UI thread.

#include "analysis/summary.h"
#include "planner/best_practices.h"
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
    /// Empty unless the cluster is running.
    const api::PracticeReport& practices() const { return practices_; }
    /// The overall health, shared by all parts of the window.
    const api::Summary& summary() const { return summary_; }
    /// The least healthy first. Empty for an external cluster.
    const std::vector<api::Client>& clients() const { return clients_; }
    /// The least healthy client with this client ID, or null if none is degraded or failing.
    const api::Client* unhealthyClient(const std::string& id) const;
    /// Null if the group advances. It also finds the groups that a problem counts without naming them.
    const api::StalledGroup* stalledGroup(const std::string& id) const;
    /// Recomputes immediately instead of within 250 ms.
    void refresh();
    /// Requests clients() now instead of within two seconds.
    void pollClients();
    /// Updates practices() in the background, if the cluster has changed since the last check.
    void checkPractices();

signals:
    /// A feature that keeps problems of its own also emits it.
    void changed();
    /// clients() was polled. changed() follows only while a client is unhealthy.
    void clientsChanged();

private:
    explicit Health(SessionBridge& bridge);
    void setClients(std::vector<api::Client> clients);
    void watchGroups();
    void lookUpRecords();

    SessionBridge& bridge_;
    std::vector<api::Client> clients_;
    bool polling_ = false; ///< A response is outstanding.
    std::vector<api::Problem> problems_;
    api::Summary summary_;
    api::GroupWatch groupWatch_;
    bool looksUpRecords_ = false; ///< A response is outstanding.
    std::vector<api::StalledGroup> stalledGroups_;
    api::PracticeReport practices_;
    std::optional<std::size_t> checkedFingerprint_;
    bool checksPractices_ = false; ///< A check is running in the pool.
    QTimer timer_;
    bool dirty_ = false;
};

} // namespace ui
