#include "ui/features/partitions/partition_detail.h"

#include "api/commands/fault_commands.h"
#include "ui/core/bridge/history.h"
#include "ui/core/bridge/lag_history.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/features/partitions/replica_sync.h"

#include <QDateTime>
#include <QStackedWidget>
#include <algorithm>

namespace ui {

using namespace Qt::StringLiterals;

PartitionDetail::PartitionDetail(ClusterContext& cluster, QWidget* parent)
    : DetailPane(parent), cluster_(cluster) {
    sync_ = new ReplicaSync(this);
    emptyState_ = new EmptyState(u"partition"_s, {},
                                 tr("Select a partition to see its replication progress."), {}, this);

    stack_ = new QStackedWidget(this);
    stack_->addWidget(sync_);
    stack_->addWidget(emptyState_);
    body()->addWidget(stack_, 1);

    recordsButton_ = makeLinkButton(tr("Records"), "partitionRecords", this, [this] {
        if (key_) cluster_.go(u"topic"_s, {QString::fromStdString(key_->topic), u"records"_s});
    });

    electButton_ = makeLinkButton(tr("Elect preferred leader"), "electLeader", this, [this] {
        if (!key_) return;
        cluster_.bridge().submit(
            api::ElectLeaders{api::ElectionKind::preferred, {{key_->topic, key_->partition}}}, this,
            [this](const api::ResponseBody& response) {
                const auto* failed = response.get_if<api::Failed>();
                errorMessage_ = failed ? failureMessage(*failed) : QString();
                refresh();
            });
    });
    addActions({electButton_, recordsButton_});

    SessionBridge& bridge = cluster_.bridge();
    connect(
        &bridge, &SessionBridge::partitionsChanged, this,
        [this](const std::vector<api::PartitionKey>& changed, const std::vector<api::PartitionKey>& gone) {
            if (!key_) return;
            if (std::ranges::find(changed, *key_) != changed.end() ||
                std::ranges::find(gone, *key_) != gone.end())
                refresh();
        });

    connect(&bridge, &SessionBridge::brokersChanged, this, &PartitionDetail::refresh);
    connect(&bridge, &SessionBridge::clusterChanged, this, &PartitionDetail::refresh);
    connect(&bridge, &SessionBridge::reset, this, &PartitionDetail::refresh);

    refresh();
}

void PartitionDetail::setPartition(std::optional<api::PartitionKey> key) {
    if (key != key_) errorMessage_.clear();
    key_ = std::move(key);
    refresh();
}

QString PartitionDetail::leaderChangeText(const api::PartitionRow& row) const {
    const api::Event* last = History::of(cluster_.bridge()).lastLeaderChange(*key_);
    if (!last) return {};

    const auto& moved = std::get<api::LeaderChanged>(last->body);
    if (moved.to != row.leader || moved.epoch > row.leader_epoch) return {};

    const bool blamesBroker = moved.reason == api::LeaderChangeReason::broker_fenced ||
                              moved.reason == api::LeaderChangeReason::broker_shutdown;
    const bool isBack = cluster_.bridge().reach().online(moved.from) && api::contains(row.isr, moved.from);
    const QString why = blamesBroker && isBack ? QString() : reasonText(moved.reason, moved.from);

    QString text = moved.to < 0 ? tr("has no leader since epoch %1").arg(moved.epoch)
                   : moved.from < 0
                       ? tr("led by broker %1, epoch %2").arg(moved.to).arg(moved.epoch)
                       : tr("leader moved %1 → %2, epoch %3").arg(moved.from).arg(moved.to).arg(moved.epoch);
    if (!why.isEmpty()) text += tr(", because %1").arg(why);

    const QDateTime time = QDateTime::fromMSecsSinceEpoch(last->time_ms);
    return time.toString(time.date() == QDate::currentDate() ? u"HH:mm:ss "_s : u"yyyy-MM-dd HH:mm "_s) +
           text;
}

void PartitionDetail::refresh() {
    const auto& store = cluster_.bridge().partitions();
    const auto found = key_ ? store.find(*key_) : store.end();
    const bool known = found != store.end();

    stack_->setCurrentWidget(known ? static_cast<QWidget*>(sync_) : emptyState_);
    electButton_->setVisible(known);
    recordsButton_->setVisible(known);

    if (!known) {
        setHeading(tr("Replica sync"));
        setStatus({}, style::colors().neutral);
        sync_->clear();
        return;
    }

    const api::PartitionRow& row = found->second;
    const api::PartitionState state = api::state_of(row, cluster_.bridge().reach());
    setStatus(displayName(state), stateColors(state));

    QStringList reasons{stateDetail(row, cluster_.bridge().rows(), cluster_.bridge().reach()),
                        leaderChangeText(row)};
    reasons.removeAll(QString());
    if (!row.replicas.empty() && row.leader == row.replicas.front()) errorMessage_.clear();
    setHeading(partitionName(row.key), errorMessage_.isEmpty() ? reasons.join(u" · "_s) : errorMessage_);

    sync_->setRow(row, chipsOf(row, cluster_.bridge().brokers(), cluster_.bridge().reach()),
                  &LagHistory::of(cluster_.bridge()));

    const int preferred = row.replicas.empty() ? -1 : row.replicas.front();
    const bool inSync = std::ranges::find(row.isr, preferred) != row.isr.end();
    const QString disabledReason =
        !reassignDisabledReason(cluster_).isEmpty() ? reassignDisabledReason(cluster_)
        : row.leader == preferred ? tr("Broker %1 is already the preferred leader.").arg(preferred)
        : !inSync                 ? tr("The preferred replica on broker %1 is not in sync.").arg(preferred)
                                  : QString();
    enableUnless(electButton_, disabledReason, tr("Make broker %1 the leader again").arg(preferred));
}

} // namespace ui
