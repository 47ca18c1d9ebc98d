#pragma once
// Shared helpers for a consumer group's state text and offsets. UI thread.

#include "analysis/progress.h"
#include "ui/applications/groups/application_status.h"
#include "ui/core/models/lines_model.h"
#include "ui/core/panes/cluster_context.h"
#include "ui/core/style/colors.h"

#include <QString>

namespace ui {

/// Whether the group keeps up, in the words that every page uses. `nextRecordAgeMs` is added to the cause.
ApplicationStatus groupStatus(SessionBridge& bridge, const api::Group& group,
                              std::optional<qint64> nextRecordAgeMs = {});

/// Why the group cannot be reset or deleted. Empty if it can.
QString groupEditDisabledReason(const ClusterContext& cluster, const api::Group& group);

/// The committed offsets, plus offset -1 for the other partitions of the same topics.
std::vector<api::GroupOffset> groupOffsetsOf(const ClusterContext& cluster, const api::Group& group);

/// "12 records behind", "at least 12 records behind" or "lag unknown".
QString totalLagText(const api::LagSum& lag);
/// "12", "≥ 12" or a dash. `help` is the tooltip of an exact value.
LineCell totalLagCell(const api::LagSum& lag, const QString& help);

} // namespace ui
