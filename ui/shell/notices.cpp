#include "ui/shell/notices.h"
#include "ui/core/models/event_text.h"

namespace ui {

using namespace Qt::StringLiterals;

Notices::Notices(Banner& banner) : QObject(&banner), banner_(banner) {
    connect(&banner_, &Banner::dismissed, this, [this] {
        notices_.erase(notices_.contains(QString()) ? QString() : currentClusterKey_);
        updateBanner();
    });
}

void Notices::showMessage(const QString& clusterKey, Banner::Kind kind, const QString& message,
                          const QString& action, std::function<void()> run) {
    notices_[clusterKey] = {kind, message, action, std::move(run)};
    updateBanner();
}

void Notices::clearMessage(const QString& clusterKey) {
    if (notices_.erase(clusterKey) > 0) updateBanner();
}

void Notices::onActionRun(const QString& clusterKey) {
    const auto found = notices_.find(clusterKey);
    if (found != notices_.end() && found->second.kind == Banner::Kind::info) clearMessage(clusterKey);
}

QString Notices::message(const QString& clusterKey) const {
    const auto found = notices_.find(clusterKey);
    return found == notices_.end() ? QString() : found->second.message;
}

void Notices::setCurrentCluster(const QString& cluster) {
    currentClusterKey_ = cluster;
    updateBanner();
}

void Notices::updateBanner() {
    auto found = notices_.find(QString());
    if (found == notices_.end()) found = notices_.find(currentClusterKey_);
    if (found == notices_.end()) return banner_.hide();

    const Notice& notice = found->second;
    const auto act = [this, clusterKey = found->first, run = notice.run] {
        clearMessage(clusterKey);
        run();
    };
    banner_.showMessage(notice.kind, notice.message, notice.action,
                        notice.run ? std::function<void()>(act) : nullptr);
}

void Notices::watchCluster(ClusterContext* cluster) {
    connect(&cluster->bridge(), &SessionBridge::clusterChanged, this,
            [this, cluster] { onClusterChanged(cluster); });
    connect(cluster, &ClusterContext::unlockFailed, this, [this, cluster](const QString& failure) {
        showMessage(cluster->key(), Banner::Kind::bad,
                    tr("%1 did not start: %2").arg(cluster->name(), failure), tr("Show keys"),
                    [guarded = QPointer(cluster)] {
                        if (guarded) guarded->go(u"certificates"_s);
                    });
    });
}

void Notices::onClusterChanged(ClusterContext* cluster) {
    const api::ClusterRow& row = cluster->bridge().cluster();
    const QString failure =
        row.state == api::ClusterState::failed ? QString::fromStdString(row.failure) : QString();
    const QString now = QString::number(static_cast<int>(row.state)) + failure;

    if (now != cluster->property("notifiedState").toString()) {
        cluster->setProperty("notifiedState", now);
        if (failure.isEmpty() || cluster->isExternal()) // ConnectionBar shows a failure to connect.
            clearMessage(cluster->key());
        else
            showStartFailure(*cluster, failure);
    }

    if (row.state == api::ClusterState::running) showFindings(*cluster);

    QString warnings;
    for (const std::string& warning : row.watch.warnings) warnings += QString::fromStdString(warning + ' ');
    const QString shown = cluster->property("notifiedWarnings").toString();
    if (warnings == shown) return;

    cluster->setProperty("notifiedWarnings", warnings);
    if (message(cluster->key()) == shown) clearMessage(cluster->key());
    if (!warnings.isEmpty()) showMessage(cluster->key(), Banner::Kind::warning, warnings);
}

void Notices::showStartFailure(ClusterContext& cluster, const QString& failure) {
    const QString message = tr("%1 did not start: %2").arg(cluster.name(), failure);
    if (!cluster.bridge().cluster().addresses_taken)
        return showMessage(cluster.key(), Banner::Kind::bad, message);
    showMessage(cluster.key(), Banner::Kind::bad, message, tr("Start at new addresses"),
                [guarded = QPointer(&cluster)] {
                    if (guarded) guarded->start({.new_addresses = true});
                });
}

void Notices::showFindings(ClusterContext& cluster) {
    QStringList messages;
    for (const api::Finding& finding : cluster.bridge().cluster().findings)
        messages << findingMessage(finding);
    if (cluster.property("findingsShown").toStringList() == messages) return;
    cluster.setProperty("findingsShown", messages);
    if (!messages.isEmpty()) {
        showMessage(cluster.key(), Banner::Kind::warning,
                    tr("%1: %2").arg(cluster.name(), messages.join(u' ')));
    }
}

} // namespace ui
