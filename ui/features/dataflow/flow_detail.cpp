#include "ui/features/dataflow/flow_detail.h"

#include "ui/core/bridge/data_status.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class NeighborColumn { direction, name, records, throughput, lag, errors };

struct NeighborKey {
    QString id;
    bool isUpstream = false;
    std::strong_ordering operator<=>(const NeighborKey&) const = default;
};

LineCell flowRateCell(std::optional<double> rate, QString (*text)(double)) {
    return {rate ? text(*rate) : QString(format::none), rate.value_or(-1)};
}

Line flowEdgeLine(const FlowNode& neighbor, const FlowEdge& edge, bool upstream) {
    const QString errors = edge.errors == 0 ? QString(format::none)
                                            : u"%1 × %2"_s.arg(format::number(edge.errors), edge.lastError);

    LineCell lag = countCell(edge.lag);
    if (edge.lag) lag.text = sumText(lag.text, edge.isLagPartial);

    Line line(RowKey::of(NeighborKey{neighbor.id, upstream}));
    line[NeighborColumn::direction] = {upstream ? DataFlow::tr("Upstream") : DataFlow::tr("Downstream"),
                                       upstream ? 0 : 1};
    line[NeighborColumn::name] = {neighbor.name, {}, neighbor.caption};
    line[NeighborColumn::records] = flowRateCell(edge.recordsRate, format::recordRate);
    line[NeighborColumn::throughput] = flowRateCell(edge.bytesRate, format::byteRate);
    line[NeighborColumn::lag] = lag;
    line[NeighborColumn::errors] = {errors, edge.errors, edge.lastError, edge.errors > 0};
    return line;
}

} // namespace

FlowDetail::FlowDetail(QWidget* parent)
    : DetailPane(parent), problem_(makeNote({}, this, style::Text::strong, style::Tone::normal)),
      statement_(makeSummary(this, style::Text::mono)) {
    edges_ = new TableCard(u"flowEdges"_s, DataFlow::tr("Connected nodes"),
                           {{NeighborColumn::direction, DataFlow::tr("Direction")},
                            {NeighborColumn::name, DataFlow::tr("Name")},
                            {NeighborColumn::records, DataFlow::tr("Records"), true},
                            {NeighborColumn::throughput, DataFlow::tr("Throughput"), true},
                            {NeighborColumn::lag, DataFlow::tr("Lag"), true},
                            {NeighborColumn::errors, DataFlow::tr("Errors")}},
                           this);
    edges_->empty().setCompact();
    edges_->empty().set(u"flow"_s, DataFlow::tr("No traffic in this time window"), {}, {});

    body()->addWidget(statement_);
    body()->addWidget(problem_);
    body()->addWidget(edges_, 1);

    connect(&edges_->table(), &DataTable::rowActivated, this, [this] {
        if (const auto neighbor = edges_->key().as<NeighborKey>()) emit neighborActivated(neighbor->id);
    });
}

void FlowDetail::setNode(const FlowGraph& graph, const FlowNode& node) {
    const bool failed = node.health == FlowHealth::failed;
    setHeading(node.name, joinFacts({node.caption, node.status}));
    setStatus(failed                               ? DataFlow::tr("Failed")
              : node.health == FlowHealth::warning ? DataFlow::tr("Warning")
                                                   : QString(),
              failed ? style::colors().bad : style::colors().warning);
    setOptionalText(problem_, node.problem);
    setOptionalText(statement_, node.statement);

    std::vector<Line> lines;
    for (const bool upstream : {true, false}) {
        for (const auto& [key, edge] : graph.edges) {
            if ((upstream ? key.second : key.first) == node.id)
                lines.push_back(flowEdgeLine(*graph.find(upstream ? key.first : key.second), edge, upstream));
        }
    }
    edges_->set(std::move(lines));
}

} // namespace ui
