#pragma once
// Keeps the soak test productive while random input runs. It reopens the window and the cluster, restarts
// what was stopped, injects and lifts faults, keeps the load running, and deletes surplus topics, brokers and
// clusters. UI thread only.

#include "support/monkey.h"
#include "ui/shell/main_window.h"

#include <QElapsedTimer>
#include <QProcess>
#include <memory>

namespace soak {

class Supervisor {
public:
    Supervisor(support::Monkey& monkey, QString folder);
    ~Supervisor();

    /// Cheap to call often; acts once per second.
    void poll();
    /// Stops the load and the clusters, and waits for them.
    void end();
    qint64 acknowledged() const { return acknowledged_ + now_; }
    QString summary() const;

private:
    /// Whether a period has ended since the last poll. On a slow machine, polls are several seconds apart.
    bool isDue(int periodSeconds) const {
        return seconds_ / periodSeconds > previousSeconds_ / periodSeconds;
    }
    void createDocument();
    void openWindow();
    void keepOpen();
    void deleteSurplus(ui::ClusterContext& cluster);
    void injectOrLiftFaults(ui::ClusterContext& cluster);
    void keepLoad(ui::ClusterContext& cluster);
    void endLoad();

    support::Monkey& monkey_;
    QString folder_, document_;
    std::unique_ptr<ui::MainWindow> window_;
    std::unique_ptr<QProcess> load_;
    QString bootstrap_;
    std::string failure_; ///< The last start failure that was printed.
    QElapsedTimer clock_;
    qint64 seconds_ = 0, previousSeconds_ = 0, acknowledged_ = 0, now_ = 0, seen_ = 0;
    int documents_ = 0, windows_ = 0, starts_ = 0, faults_ = 0;
};

} // namespace soak
