#pragma once
// The details of a node of the data flow graph: its problem, and a table of its edges. UI thread.

#include "ui/core/panes/page_parts.h"
#include "ui/features/dataflow/flow_graph.h"

namespace ui {

class FlowDetail : public DetailPane {
    Q_OBJECT
public:
    explicit FlowDetail(QWidget* parent);

    void setNode(const FlowGraph& graph, const FlowNode& node);

signals:
    void neighborActivated(const QString& id);

private:
    QLabel *problem_, *statement_;
    TableCard* edges_;
};

} // namespace ui
