#pragma once
// The labels and colors of cluster, node and load generator states. UI thread.

#include "analysis/summary.h"
#include "api/commands/load_generator_commands.h"
#include "ui/core/style/colors.h"

#include <QString>

namespace ui {

QString displayName(api::ClusterState state);
/// The state of a local cluster, or of the connection to an external one.
QString displayName(const api::ClusterRow& cluster);
/// The same, for a heading.
QString capitalizedName(const api::ClusterRow& cluster);
QString displayName(api::NodeState state);
QString displayName(api::LoadGeneratorState state);
const style::StateColors& stateColors(api::ClusterState state);
const style::StateColors& stateColors(api::NodeState state);
const style::StateColors& stateColors(api::LoadGeneratorState state);
const style::StateColors& stateColors(api::Verdict verdict);
const style::StateColors& stateColors(api::ClientState state);

} // namespace ui
