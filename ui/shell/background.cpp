#include "ui/shell/background.h"

#include "ui/core/bridge/clock.h"
#include "ui/core/models/metric_text.h"
#include "ui/core/style/icons.h"
#include "ui/core/style/state_labels.h"
#include "ui/shell/main_window.h"
#include "ui/shell/window_group.h"

#include <QApplication>
#include <chrono>

namespace ui {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

QString clusterStateLine(const ClusterContext& cluster) {
    return Background::tr("%1: %2").arg(cluster.name(), displayName(cluster.state()));
}

} // namespace

Background::Background(WindowGroup& windows)
    : QObject(&windows), windows_(windows), icon_(style::applicationIcon()) {
    icon_.setContextMenu(&menu_);
    connect(&icon_, &QSystemTrayIcon::activated, this, [this](QSystemTrayIcon::ActivationReason reason) {
        if (reason != QSystemTrayIcon::Context) restoreWindow();
    });
    connect(&menu_, &QMenu::aboutToShow, this, &Background::rebuildTrayMenu);
    connect(&icon_, &QSystemTrayIcon::messageClicked, this, [this] {
        restoreWindow();
        if (ClusterContext* open = openClusters().find(notifiedClusterKey_)) open->go(u"alarms"_s);
    });

    trayCheckTimer_.setInterval(5s);
    connect(&trayCheckTimer_, &QTimer::timeout, this, &Background::checkTray);
}

QWidget& Background::window() const {
    return windows_.current();
}

OpenClusters& Background::openClusters() const {
    return windows_.current().openClusters();
}

QString Background::buttonLabel() const {
    return hasTray() ? tr("Keep running in the background") : tr("Minimise and keep running");
}

QString Background::explanation() const {
    if (hasTray()) {
        return tr("The cluster keeps serving clients in the background. Click the system tray icon to "
                  "restore the window.");
    }
    return tr("This desktop has no system tray, so the window stays in the task bar while the cluster serves "
              "clients. To run it without a window, use: ripariumctl serve FILE");
}

void Background::hideWindow() {
    if (!hasTray()) return window().showMinimized();
    if (hidden_) return;

    hidden_ = true;
    QApplication::setQuitOnLastWindowClosed(false);

    rebuildTrayMenu();
    updateTrayToolTip();
    icon_.show();

    window().hide();
    trayCheckTimer_.start();
}

void Background::restoreWindow() {
    if (hidden_) {
        hidden_ = false;
        trayCheckTimer_.stop();
        icon_.hide();
        QApplication::setQuitOnLastWindowClosed(true);
    }

    window().setWindowState(window().windowState() & ~Qt::WindowMinimized);
    window().show();
    window().raise();
    window().activateWindow();
}

void Background::notifyAboutAlarms(ClusterContext& cluster) {
    connect(&cluster.bridge(), &SessionBridge::eventsArrived, this,
            [this, &cluster, since = wallMs()](const std::vector<api::Event>& events) {
                QStringList messages;
                for (const api::Event& event : events) {
                    if (const auto* alarm = std::get_if<api::AlarmChanged>(&event.body);
                        alarm && alarm->notify && (!cluster.bridge().isFullBatch() || event.time_ms >= since))
                        messages << alarmMessage(*alarm);
                }
                if (messages.isEmpty()) return;

                QApplication::alert(&window());
                if (!hasTray()) return emit notificationNotShown(cluster.name(), messages.join(u'\n'));

                notifiedClusterKey_ = cluster.key();
                icon_.show();
                icon_.showMessage(cluster.name(), messages.join(u'\n'), QSystemTrayIcon::Warning);
            });
}

void Background::rebuildTrayMenu() {
    menu_.clear();
    connect(menu_.addAction(tr("Show the window")), &QAction::triggered, this, &Background::restoreWindow);

    menu_.addSeparator();
    for (const auto& cluster : openClusters().clusters()) {
        connect(menu_.addAction(clusterStateLine(*cluster)), &QAction::triggered, this,
                [this, key = cluster->key()] {
                    restoreWindow();
                    if (ClusterContext* open = openClusters().find(key)) open->go(u"home"_s);
                });
    }

    menu_.addSeparator();
    connect(menu_.addAction(tr("Stop clusters and quit")), &QAction::triggered, this, [this] {
        restoreWindow();
        emit quitRequested();
    });
}

void Background::updateTrayToolTip() {
    QStringList running;
    for (const auto& cluster : openClusters().clusters())
        if (cluster->isActive()) running << clusterStateLine(*cluster);
    icon_.setToolTip(running.isEmpty() ? u"Riparium"_s : running.join(u'\n'));
}

/// Restores the window if the tray disappears, because it would otherwise be unreachable.
void Background::checkTray() {
    if (hasTray()) return updateTrayToolTip();
    restoreWindow();
    window().showMinimized();
}

} // namespace ui
