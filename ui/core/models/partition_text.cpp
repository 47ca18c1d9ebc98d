#include "ui/core/models/partition_text.h"

#include "analysis/text/cluster_text.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/translated.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <array>

namespace ui {
namespace {

using namespace Qt::StringLiterals;
using api::PartitionState;

struct PartitionText {
    Q_DECLARE_TR_FUNCTIONS(ui::PartitionText)
};

constexpr std::array keys{"healthy",     "under_replicated", "at_min_isr",    "min_isr_unknown",
                          "writes_wait", "volume_full",      "under_min_isr", "offline"};
static_assert(keys.size() == api::partition_state_count);

/// "its leader, broker 2, is frozen". Empty if the leader has no known problem.
QString leaderText(const api::PartitionRow& row, const api::RowStore& rows) {
    const auto status = api::diagnose_node(rows, {api::NodeKind::broker, row.leader});
    if (status.condition == api::NodeCondition::none) return {};
    return PartitionText::tr("its leader, broker %1, is %2")
        .arg(row.leader)
        .arg(translated(api::node_condition_label(status.condition)));
}

} // namespace

QString partitionCountText(std::int64_t n, std::int64_t internal) {
    return translated(api::partition_count_text(n, internal));
}

QString displayName(PartitionState state) {
    switch (state) {
    case PartitionState::healthy:
        return PartitionText::tr("healthy");
    case PartitionState::under_replicated:
        return PartitionText::tr("under-replicated");
    case PartitionState::at_min_isr:
        return PartitionText::tr("at min ISR");
    case PartitionState::min_isr_unknown:
        return PartitionText::tr("min ISR unknown");
    case PartitionState::writes_wait:
        return PartitionText::tr("writes stalled");
    case PartitionState::volume_full:
        return PartitionText::tr("volume full");
    case PartitionState::under_min_isr:
        return PartitionText::tr("writes refused");
    case PartitionState::offline:
        return PartitionText::tr("offline");
    }
    return {};
}

const style::StateColors& stateColors(PartitionState state) {
    const style::Colors& c = style::colors();
    switch (state) {
    case PartitionState::healthy:
        return c.ok;
    case PartitionState::under_replicated:
    case PartitionState::at_min_isr:
    case PartitionState::min_isr_unknown:
        return c.warning;
    case PartitionState::writes_wait:
    case PartitionState::volume_full:
    case PartitionState::under_min_isr:
    case PartitionState::offline:
        break;
    }
    return c.bad;
}

QString keyOf(PartitionState state) {
    return QString::fromLatin1(keys.at(static_cast<std::size_t>(state)));
}

std::optional<PartitionState> partitionStateOf(const QString& key) {
    for (std::size_t i = 0; i < keys.size(); ++i)
        if (key == QLatin1StringView(keys[i])) return static_cast<PartitionState>(i);
    return std::nullopt;
}

QString partitionName(const api::PartitionKey& key) {
    return readableName(key.topic) + u'-' + QString::number(key.partition);
}

QString stateDetail(const api::PartitionRow& row, const api::RowStore& rows, const api::Reach& reach) {
    const PartitionState state = api::state_of(row, reach);
    const auto inSync = row.isr.size();
    const auto all = row.replicas.size();

    switch (state) {
    case PartitionState::healthy:
        return row.adding.empty() && row.removing.empty() ? QString() : PartitionText::tr("being reassigned");
    case PartitionState::under_replicated:
    case PartitionState::at_min_isr:
    case PartitionState::min_isr_unknown:
        return PartitionText::tr("%1 of %2 in sync").arg(inSync).arg(all);
    case PartitionState::writes_wait: {
        QStringList awaited;
        for (const std::int32_t id : row.isr)
            if (id != row.leader && !reach.follows(id, row.leader)) awaited << QString::number(id);
        return PartitionText::tr("waiting for ISR member %1").arg(awaited.join(u", "_s));
    }
    case PartitionState::volume_full:
    case PartitionState::under_min_isr:
        if (!reach.writes(row.leader)) return leaderText(row, rows);
        if (const auto broker = api::replica_on_full_volume(row, reach))
            return PartitionText::tr("broker %1 has no space left").arg(*broker);
        return PartitionText::tr("%1 of %2 in sync, %3 needed")
            .arg(inSync)
            .arg(all)
            .arg(api::effective_min_isr(row).value());
    case PartitionState::offline:
        break;
    }

    if (row.leader >= 0) return leaderText(row, rows);
    if (all == 1) {
        const auto status = api::diagnose_node(rows, {api::NodeKind::broker, row.replicas.front()});
        if (status.condition != api::NodeCondition::none) {
            return PartitionText::tr("its only replica is %1")
                .arg(translated(api::node_condition_label(status.condition)));
        }
    }
    return PartitionText::tr("no eligible leader is online");
}

QString partitionStateHelp(PartitionState state) {
    switch (state) {
    case PartitionState::healthy:
        return PartitionText::tr("Every replica is in sync.");
    case PartitionState::under_replicated:
        return PartitionText::tr("Some replicas are out of sync. Writes still succeed if one more is lost.");
    case PartitionState::at_min_isr:
        return PartitionText::tr("Writes succeed, but acks=all writes fail if one more replica is lost.");
    case PartitionState::min_isr_unknown:
        return PartitionText::tr("Writes may be refused: some replicas are out of sync, and "
                                 "min.insync.replicas has not been read.");
    case PartitionState::writes_wait:
        return PartitionText::tr("Writes with acks=all stall: a replica has stopped fetching but is still in "
                                 "the ISR. Reads continue.");
    case PartitionState::volume_full:
        return PartitionText::tr(
            "Writes are refused: an in-sync replica is on a full volume. Reads continue.");
    case PartitionState::under_min_isr:
        return PartitionText::tr("Writes with acks=all are refused: fewer replicas are in sync than "
                                 "min.insync.replicas, or the leader's disk is full. Reads continue.");
    case PartitionState::offline:
        return PartitionText::tr("The partition has no reachable leader, so it cannot be written or read.");
    }
    return {};
}

} // namespace ui
