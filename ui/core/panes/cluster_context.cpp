#include "ui/core/panes/cluster_context.h"

#include "ui/core/bridge/temporary_folder.h"
#include <QFileInfo>

#include "api/commands/security_commands.h"
#include "api/rows/layout.h"
#include "ui/core/bridge/group_states.h"
#include "ui/core/bridge/history.h"
#include "ui/core/bridge/lag_history.h"
#include "ui/core/bridge/rate_history.h"
#include "ui/core/bridge/replay.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/favourite_topics.h"

#include <utility>

namespace ui {

ClusterContext::ClusterContext(QString key, const api::ClusterLayout& layout, QString dataDir,
                               std::unique_ptr<api::Session> session, Navigator& navigator, QObject* parent)
    : QObject(parent), key_(std::move(key)), dataDir_(std::move(dataDir)), layout_(layout),
      navigator_(navigator), bridge_(std::make_shared<SessionBridge>(std::move(session))) {
    installConfirmationPrompt(*this);
    FavouriteTopics::of(*this);

    // Start recording now, whichever page is shown first.
    History::of(*bridge_);
    LagHistory::of(*bridge_);
    RateHistory::of(*bridge_);
    GroupStates::of(*bridge_);
}

ClusterContext::ClusterContext(ClusterContext& first, int windowId, Navigator& navigator)
    : key_(first.key_), document_(first.document_), dataDir_(first.dataDir_), layout_(first.layout_),
      keyring_(first.keyring_), account_(first.account_), navigator_(navigator), bridge_(first.bridge_),
      windowId_(windowId) {}

ClusterContext::~ClusterContext() {
    emit aboutToClose();
}

QString ClusterContext::name() const {
    const std::string& reported = bridge_->cluster().name;
    const QString name = QString::fromStdString(reported.empty() ? layout_->name : reported);
    // A cluster without a document is named after its preset, so add the folder name to distinguish it.
    const QString folder = QFileInfo(dataDir_).completeBaseName();
    return document_ != dataDir_ || folder.isEmpty() || folder == name || isTemporaryFolder(dataDir_)
               ? name
               : QStringLiteral("%1 (%2)").arg(folder, name);
}

const api::ClusterLayout& ClusterContext::layout() const {
    const api::ClusterLayout& reported = *bridge_->cluster().layout;
    return reported.azs.empty() ? *layout_ : reported;
}

api::ClusterState ClusterContext::state() const {
    return bridge_->cluster().state;
}

api::ClusterRef ClusterContext::reference() const {
    const api::ClusterRow& row = bridge_->cluster();
    if (row.external) return {.data_dir = {}, .context = row.external->context};
    return {.data_dir = row.data_dir, .context = {}};
}

bool ClusterContext::isActive() const {
    return state() != api::ClusterState::stopped && state() != api::ClusterState::failed;
}

void ClusterContext::run(const QString& action) {
    emit actionRequested(action);
}

bool ClusterContext::isLocked() const {
    const auto& atRest = bridge_->cluster().security.at_rest;
    return atRest && atRest->keys.empty();
}

void ClusterContext::unlock(std::function<void(const QString&)> then) {
    if (!isLocked()) return then({});

    const api::MasterKeyLocation place = bridge_->cluster().security.at_rest->master;
    const auto use = [this, place, then](const QString& secret, const QString& failure) {
        if (!failure.isEmpty())
            return then(tr("Could not read the master key from the desktop keyring: %1").arg(failure));
        bridge_->ask(api::UseMasterKey{place, secret.toStdString()}, this,
                     [then](Reply<> reply) { then(reply.error()); });
    };

    if (!place.file.empty()) return use({}, {});
    if (place.entry.empty() || !keyring_.read)
        return then(tr("The cluster is encrypted, and its master key is not available."));
    keyring_.read(QString::fromStdString(place.entry), this, use);
}

void ClusterContext::start(const api::StartCluster& command) {
    Replay::leave(*bridge_);
    bridge_->drainNow(); // A newly opened cluster has not yet reported whether it is locked.
    unlock([this, command](const QString& failure) {
        if (failure.isEmpty())
            bridge_->submit(command);
        else
            emit unlockFailed(failure);
    });
}

} // namespace ui
