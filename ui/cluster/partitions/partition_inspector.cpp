#include "ui/cluster/partitions/partition_inspector.h"

#include "api/commands/fault_commands.h"
#include "ui/cluster/faults/what_if_dialog.h"
#include "ui/cluster/partitions/replica_sync.h"
#include "ui/cluster/partitions/unclean_election.h"
#include "ui/cluster/planner/planning_actions.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/bridge/replay.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/panes/page_actions.h"

#include <QDateTime>

#include <ranges>

namespace ui {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

FactList::Facts partitionFacts(const api::RowStore& rows, const api::PartitionRow& row) {
    const auto broker = [](std::int32_t id) {
        return id < 0 ? QString(format::none) : nodeName({api::NodeKind::broker, id});
    };

    FactList::Facts facts{{PartitionInspector::tr("Leader"), broker(row.leader)},
                          {PartitionInspector::tr("Preferred leader"),
                           broker(row.replicas.empty() ? -1 : row.replicas.front())},
                          {PartitionInspector::tr("High watermark"),
                           row.offsets_unknown ? QString(format::none) : format::id(row.high_watermark)}};

    if (row.last_stable_offset.value_or(row.high_watermark) < row.high_watermark)
        facts.append({PartitionInspector::tr("Last stable offset"), format::id(*row.last_stable_offset)});

    const api::GroupRow* group = shownGroupOf(rows, row.key.topic);
    if (const auto committed = group ? committedOffset(*group, row.key) : std::nullopt) {
        facts.append({PartitionInspector::tr("▲ %1 has committed").arg(readableName(group->id)),
                      format::id(*committed)});
    }
    return facts;
}

/// Whether the broker was fenced while it led the partition, and has not rejoined the ISR since.
bool wasFencedAsLeader(const Replay& moment, const api::PartitionKey& key, std::int32_t broker) {
    const qint64 shownMs = moment.timeMs();
    for (const api::Event& event : moment.history().events() | std::views::reverse) {
        const auto* isr = std::get_if<api::IsrChanged>(&event.body);
        const auto* election = std::get_if<api::LeaderChanged>(&event.body);
        const auto concerns = [&](const auto* body) {
            return body && event.time_ms <= shownMs && body->partition == key.partition &&
                   body->topic == key.topic;
        };

        if (concerns(isr) && api::contains(isr->after, broker) && !api::contains(isr->before, broker))
            return false;
        if (concerns(election) && election->from == broker)
            return election->reason == api::LeaderChangeReason::broker_fenced;
    }
    return false;
}

QString divergentTailsText(const Replay& moment, const api::PartitionRow& row) {
    const api::Reach reach(moment.rows());

    QStringList sentences;
    for (const std::int32_t broker : row.replicas) {
        const std::optional<ReplicaLog> log = replicaLogOf(moment.rows(), row, broker, nullptr);
        const bool isAway =
            row.leader >= 0 && api::replica_state(row, broker, reach) == api::ReplicaState::offline;

        if (log && log->divergent > 0) {
            sentences
                << PartitionInspector::tr(
                       "Broker %1 has at least %2 record(s) that the leader lacks. When it returns, it "
                       "truncates them, and any writes that reach it before it learns of the new leader.",
                       nullptr, format::plural(log->divergent))
                       .arg(format::id(broker), format::number(log->divergent));
        } else if (isAway && wasFencedAsLeader(moment, row.key, broker)) {
            sentences << PartitionInspector::tr("Broker %1 was the leader, and may have records that the new "
                                                "leader lacks. It will truncate them when it returns.")
                             .arg(format::id(broker));
        }
    }
    return sentences.join(u'\n');
}

/// Whether the event is about the partition, or is a fault of one of its brokers or their AZs.
bool concernsPartition(const api::Event& event, const api::RowStore& rows, const api::PartitionRow& row) {
    const auto concerns = [&](const auto& body) {
        if constexpr (requires { body.topic == row.key.topic&& body.partition == row.key.partition; }) {
            return body.partition == row.key.partition && body.topic == row.key.topic;
        } else if constexpr (requires { body.fault.node; }) {
            return std::ranges::any_of(row.replicas, [&](std::int32_t id) {
                if (body.fault.node) return body.fault.node == api::NodeRef{api::NodeKind::broker, id};
                return rows.brokers.contains({id}) && rows.brokers.at({id}).az == body.fault.az;
            });
        }
        return false;
    };
    return std::visit(concerns, event.body);
}

QString partitionEventsText(const Replay& moment, const api::PartitionRow& row) {
    constexpr qsizetype max_events = 4;
    const qint64 shownMs = moment.timeMs();

    QStringList lines;
    for (const api::Event& event : moment.history().events() | std::views::reverse) {
        if (event.time_ms > shownMs) continue;

        // Earlier events are those of another topic of this name.
        const auto* created = std::get_if<api::TopicCreated>(&event.body);
        if (lines.size() == max_events || (created && created->topic == row.key.topic)) break;
        if (!concernsPartition(event, moment.rows(), row)) continue;

        const QString pattern =
            format::sameDay(event.time_ms, shownMs) ? u"HH:mm:ss  "_s : u"yyyy-MM-dd HH:mm  "_s;
        lines.prepend(QDateTime::fromMSecsSinceEpoch(event.time_ms).toString(pattern) + eventMessage(event));
    }
    return lines.join(u"\n\n"_s);
}

QString preferredElectionReason(const ClusterContext& cluster, const api::PartitionRow& row) {
    if (const QString reason = reassignDisabledReason(cluster); !reason.isEmpty()) return reason;

    const int preferred = row.replicas.empty() ? -1 : row.replicas.front();
    if (row.leader == preferred)
        return PartitionInspector::tr("Broker %1 is already the preferred leader.").arg(preferred);
    if (api::contains(row.isr, preferred)) return {};
    return PartitionInspector::tr("The preferred replica on broker %1 is not in sync.").arg(preferred);
}

} // namespace

PartitionInspector::PartitionInspector(ClusterContext& cluster, QWidget* parent)
    : Inspector(parent), cluster_(cluster) {
    details_ = new QWidget(this);
    QVBoxLayout* column = beginColumn(details_);
    column->addWidget(facts_ = new FactList(details_));
    column->addWidget(sync_ = new ReplicaSync(details_));
    column->addWidget(tails_ = makeNote("divergentTails", style::Tone::bad, details_));
    column->addWidget(uncleanNote_ = makeNote("uncleanLoss", style::Tone::normal, details_));
    uncleanButton_ = makeButton(tr("Unclean election…"), "uncleanElection", details_, [this] {
        if (key_) promptUncleanElection(cluster_, *key_, this);
    });
    column->addWidget(uncleanButton_, 0, Qt::AlignLeft);
    column->addWidget(eventsTitle_ = makeLabel(tr("What happened"), details_, style::Text::strong));
    column->addWidget(events_ = makeNote("partitionEvents", style::Tone::normal, details_));
    events_->setFont(style::font(style::Text::caption));
    events_->setMinimumWidth(1); // A long topic name must not widen the inspector.
    body()->addWidget(details_);
    body()->addStretch();

    const auto showRecords = [this] {
        if (key_) cluster_.go(u"topic"_s, {qt(key_->topic), u"records"_s});
    };
    addActions({makeButton(tr("Show records"), "partitionRecords", this, showRecords),
                new MenuButton(tr("Actions"), "partitionActions", this,
                               [this](QMenu& menu) { fillActions(menu); })});

    refreshTimer_.setSingleShot(true);
    refreshTimer_.callOnTimeout(this, &PartitionInspector::refresh);
    connect(&cluster_.bridge(), &SessionBridge::drained, this, [this] {
        if (isVisible() && !refreshTimer_.isActive()) refreshTimer_.start(400ms);
    });
    connect(&Replay::of(cluster_.bridge()), &Replay::changed, this, &PartitionInspector::refresh);
    connect(this, &Inspector::closed, this, [this] { key_.reset(); });
}

void PartitionInspector::setPartition(const std::optional<api::PartitionKey>& key) {
    if (std::exchange(key_, key) != key) refresh();
    setVisible(key_.has_value());
}

void PartitionInspector::showEvent(QShowEvent* event) {
    Inspector::showEvent(event);
    refresh();
}

void PartitionInspector::fillActions(QMenu& menu) {
    if (!key_ || !cluster_.bridge().partitions().contains(*key_)) return;
    const api::PartitionRow& row = cluster_.bridge().partitions().at(*key_);

    const api::ElectLeaders election{api::ElectionKind::preferred, {{key_->topic, key_->partition}}};
    const QString reason = preferredElectionReason(cluster_, row);
    QAction* elect = menu.addAction(tr("Elect preferred leader"), this,
                                    [this, election] { submitOrReport(cluster_, election, window()); });
    elect->setEnabled(reason.isEmpty());
    elect->setToolTip(reason);

    const api::Loss loss{api::LossKind::node, {}, {api::NodeKind::broker, row.leader}};
    QAction* whatIf = menu.addAction(tr("What if its leader fails?"), this,
                                     [this, loss] { WhatIfDialog::show(cluster_, loss, window()); });
    whatIf->setEnabled(row.leader >= 0);

    if (!cluster_.isExternal()) {
        const QStringList path{u"partition"_s, qt(key_->topic), format::id(key_->partition)};
        menu.addAction(tr("Show log segments"), this, [this, path] { cluster_.go(u"xray"_s, path); });
    }
    fillPartitionPlanMenu(menu, cluster_, *key_, window());
}

void PartitionInspector::refresh() {
    if (!key_) return;

    const Replay& moment = Replay::of(cluster_.bridge());
    const api::RowStore& rows = moment.rows();
    const auto found = rows.partitions.find(*key_);
    details_->setVisible(found != rows.partitions.end());
    if (found == rows.partitions.end()) {
        setStatus({}, style::colors().neutral);
        return setHeading(partitionName(*key_), tr("The cluster does not report this partition."));
    }

    const api::PartitionRow& row = found->second;
    const api::Reach reach(rows);
    const api::PartitionState state = api::state_of(row, reach);
    setHeading(partitionName(row.key), stateDetail(row, rows, reach));
    setStatus(state == api::PartitionState::healthy ? QString() : displayName(state), stateColors(state));

    facts_->set(partitionFacts(rows, row));
    sync_->setPartition(rows, row, moment.isLive() ? &LagHistory::of(cluster_.bridge()) : nullptr);
    setOptionalText(tails_, divergentTailsText(moment, row));

    setOptionalText(uncleanNote_, moment.isLive() ? uncleanElectionText(rows, row.key) : QString());
    uncleanButton_->setHidden(uncleanNote_->isHidden());
    enableUnless(uncleanButton_, reassignDisabledReason(cluster_));

    setOptionalText(events_, partitionEventsText(moment, row));
    eventsTitle_->setHidden(events_->isHidden());
}

} // namespace ui
