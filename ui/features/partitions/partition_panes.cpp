#include "ui/features/partitions/partition_panes.h"

#include "ui/core/bridge/health.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/count_text.h"
#include "ui/core/panes/pane_registry.h"
#include "ui/features/partitions/partitions_page.h"

#include <QCoreApplication>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct PartitionPanes {
    Q_DECLARE_TR_FUNCTIONS(ui::PartitionPanes)
};

/// The sidebar badge, shown only if partitions are unhealthy.
QString unhealthyCount(const ClusterContext& cluster) {
    if (!cluster.isRunning()) return {};
    const Health* health = Health::find(cluster.bridge());
    if (!health || health->summary().verdict == api::Verdict::maintenance) return {};
    const auto [shown, hidden] = underReplicatedCounts(health->summary());
    if (shown + hidden > 0) return u"⚠ "_s + shortSplitCountText({shown, hidden});
    const bool isFull = health->summary().partitions.count(api::PartitionState::volume_full) > 0;
    return isFull ? u"⚠"_s : QString();
}

} // namespace

void addPartitionPanes(PaneRegistry& registry) {
    registry.add(PaneInfo{
        .id = u"partitions"_s,
        .title = PartitionPanes::tr("Partitions"),
        .help = "brokers.md#check-replication",
        .area = PaneArea::page,
        .order = 25,
        .icon = u"partition"_s,
        .shortcut = QKeySequence(u"Ctrl+3"_s),
        .create = makePage<PartitionsPage>,
        .count = unhealthyCount,
        .keywords = u"replicas, leader, ISR, in-sync, under-replicated, URP, offline, high watermark"_s,
        .data = {api::DataKind::metadata, api::DataKind::offsets, api::DataKind::log_sizes,
                 api::DataKind::reassignments}});
}

} // namespace ui
