// The details of one pipeline: its problem and the fix, its buffer, latest batches, log and properties. UI
// thread.
#pragma once

#include "ui/core/panes/page_parts.h"
#include "ui/features/pipelines/pipeline.h"

namespace ui {

class LogTextView;

class PipelineDetail : public DetailPane {
    Q_OBJECT
public:
    PipelineDetail(ClusterContext& cluster, QWidget* parent);
    void setPipeline(const PipelineStatus& pipeline);

private:
    QWidget* buildButtons();
    void showBatches();
    void showProperties();
    void updateButtons();
    const pipelines::BatchSummary* selectedBatch() const;
    /// Offers "Edit function" if the target is a local command or URL.
    void checkLocalFunction();

    ClusterContext& cluster_;
    PipelineStatus pipeline_;
    QLabel *problem_, *fix_, *buffer_;
    QTabWidget* tabs_;
    TableCard *batches_, *properties_;
    LogTextView* log_;
    QPushButton *inspect_, *showObject_, *browse_, *editFunction_;
};

} // namespace ui
