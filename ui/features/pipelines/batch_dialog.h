// Shows a batch's records, event, response and log, and invokes the function with it again. UI thread.
#pragma once

#include "ui/core/panes/cluster_context.h"
#include "ui/features/pipelines/pipeline.h"

class QWidget;

namespace ui {

/// Opens the dialog "batchDialog". REQUIRES: `batch.canReplay`.
void openBatchDialog(ClusterContext& cluster, const Pipeline& pipeline, const PipelineBatch& batch,
                     QWidget* window);

} // namespace ui
