// The forms that create or edit an event source mapping or a Firehose stream, and change a local function. UI
// thread.
#pragma once

#include "ui/core/panes/cluster_context.h"
#include "ui/features/pipelines/pipeline.h"

class QDialog;
class QWidget;

namespace ui {

/// Each opens and returns a dialog, which is accepted once the account has made the change.
QDialog* openMappingDialog(ClusterContext& cluster, const QString& clusterArn, QWidget* window);
QDialog* openStreamDialog(ClusterContext& cluster, const QString& clusterArn, QWidget* window);
/// `description` is the response to describeRequest().
QDialog* openEditDialog(ClusterContext& cluster, const Pipeline& pipeline, const QJsonObject& description,
                        QWidget* window);
QDialog* openLocalFunctionDialog(ClusterContext& cluster, const QString& clusterArn, const QString& name,
                                 QWidget* window);

} // namespace ui
