#pragma once
// The details of a node of the data flow graph: its problem, and a table of its edges. UI thread.

#include "ui/core/widgets/card.h"
#include "ui/features/dataflow/flow_graph.h"

namespace ui {

class TableCard;

class FlowDetail : public Card {
    Q_OBJECT
public:
    explicit FlowDetail(QWidget* parent);

    void setNode(const FlowGraph& graph, const FlowNode& node);

signals:
    void neighborActivated(const QString& id);

private:
    QLabel *name_, *status_, *problem_, *statement_;
    TableCard* edges_;
};

} // namespace ui
