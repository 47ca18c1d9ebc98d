#include "ui/features/dataflow/flow_detail.h"

#include "ui/core/panes/page_parts.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/elided_label.h"
#include "ui/core/widgets/table_card.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

LineCell flowRateCell(std::optional<double> rate, QString (*text)(double)) {
    return {rate ? text(*rate) : QString(format::none), rate.value_or(-1)};
}

/// The key is a character for the direction, followed by the neighbor's ID.
Line flowEdgeLine(const FlowNode& neighbor, const FlowEdge& edge, bool upstream) {
    const QString errors = edge.errors == 0 ? QString(format::none)
                                            : u"%1 × %2"_s.arg(format::number(edge.errors), edge.lastError);
    return {(upstream ? u"<"_s : u">"_s) + neighbor.id,
            {{upstream ? DataFlow::tr("Upstream") : DataFlow::tr("Downstream"), upstream ? 0 : 1},
             {neighbor.name, {}, neighbor.caption},
             flowRateCell(edge.recordsRate, format::recordRate),
             flowRateCell(edge.bytesRate, format::byteRate),
             countCell(edge.lag),
             {errors, edge.errors, edge.lastError, edge.errors > 0}}};
}

} // namespace

FlowDetail::FlowDetail(QWidget* parent)
    : Card(parent), name_(new ElidedLabel(Qt::ElideMiddle, this)),
      status_(new ElidedLabel(Qt::ElideRight, this)), problem_(new QLabel(this)),
      statement_(new ElidedLabel(Qt::ElideRight, this)) {
    for (QLabel* label : {name_, status_, problem_, statement_}) label->setTextFormat(Qt::PlainText);
    style::styleLabel(name_, style::Text::title);
    style::styleLabel(status_, style::Text::body, style::Tone::muted);
    style::styleLabel(problem_, style::Text::strong);
    style::styleLabel(statement_, style::Text::mono, style::Tone::muted);
    problem_->setWordWrap(true);
    edges_ = new TableCard(u"flowEdges"_s, DataFlow::tr("Connected nodes"),
                           {{DataFlow::tr("Direction")},
                            {DataFlow::tr("Name")},
                            {DataFlow::tr("Records"), true},
                            {DataFlow::tr("Throughput"), true},
                            {DataFlow::tr("Lag"), true},
                            {DataFlow::tr("Errors")}},
                           {110, -130, 115, 115, 90, -200}, this);
    edges_->empty().setCompact();
    edges_->empty().set(u"flow"_s, DataFlow::tr("No traffic in this time window"), {}, {});
    body()->addLayout(lineOf({name_, status_}, {}));
    body()->addWidget(statement_);
    body()->addWidget(problem_);
    body()->addWidget(edges_, 1);
    connect(&edges_->table(), &DataTable::rowActivated, this,
            [this] { emit neighborActivated(edges_->key().mid(1)); });
}

void FlowDetail::setNode(const FlowGraph& graph, const FlowNode& node) {
    setAccessibleName(node.name);
    name_->setText(node.name);
    status_->setText(joinFacts({node.caption, node.status}));
    problem_->setText(node.problem);
    problem_->setVisible(!node.problem.isEmpty());
    statement_->setText(node.statement);
    statement_->setVisible(!node.statement.isEmpty());
    std::vector<Line> lines;
    for (const bool upstream : {true, false})
        for (const auto& [key, edge] : graph.edges)
            if ((upstream ? key.second : key.first) == node.id)
                lines.push_back(flowEdgeLine(*graph.find(upstream ? key.first : key.second), edge, upstream));
    edges_->set(std::move(lines));
}

} // namespace ui
