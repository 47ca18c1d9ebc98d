#pragma once
// Labels, colors and explanations for partition states. UI thread.

#include "analysis/node_diagnosis.h"
#include "analysis/partition_state.h"
#include "ui/core/style/colors.h"

#include <QString>

namespace ui {

/// "healthy", "under-replicated", "at min ISR", "writes stalled", "writes refused", "offline".
QString displayName(api::PartitionState state);
const style::StateColors& stateColors(api::PartitionState state);
/// The stable name used in a Location: "under_min_isr".
QString keyOf(api::PartitionState state);
std::optional<api::PartitionState> partitionStateOf(const QString& key);

/// "1 partition", "6 partitions".
/// If `internal` of the `n` belong to internal topics: "4 partitions + 2 internal".
QString partitionCountText(std::int64_t n, std::int64_t internal = 0);
/// "orders-3".
QString partitionName(const api::PartitionKey& key);
/// The reason for the partition's state: "1 of 3 in sync, 2 needed". Empty when it is healthy.
QString stateDetail(const api::PartitionRow& row, const api::RowStore& rows, const api::Reach& reach);
/// What the state means for producers and consumers; for tooltips.
QString partitionStateHelp(api::PartitionState state);

} // namespace ui
