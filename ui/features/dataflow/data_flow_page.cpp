#include "ui/features/dataflow/data_flow_page.h"

#include "ui/core/bridge/run_in_pool.h"
#include "ui/core/panes/page_actions.h"
#include "ui/features/dataflow/flow_detail.h"
#include "ui/features/dataflow/flow_painter.h"
#include "ui/features/dataflow/flow_sources.h"
#include "ui/features/dataflow/flow_view.h"

#include <QCheckBox>

namespace ui {

using namespace Qt::StringLiterals;

namespace {
constexpr std::size_t max_flow_nodes = 400;
constexpr int flow_refresh_ms = 2'500; // Longer than a Poller's interval, so it is needed only without polls.
} // namespace

struct DataFlowPage::Update {
    FlowGraph graph;
    FlowLayout layout;
    bool limited = false;
    int unusedTopics = 0;
};

void addDataFlowPanes(PaneRegistry& registry) {
    registry.add(PaneInfo{.id = u"dataflow"_s,
                          .title = DataFlow::tr("Data flow"),
                          .help = "data-flow.md#read-the-graph",
                          .order = 22,
                          .icon = u"flow"_s,
                          .create = makePage<DataFlowPage>,
                          .section = PaneSection::applications,
                          .keywords = u"graph, stream lineage, topology, upstream, downstream"_s,
                          .data = {api::DataKind::metadata, api::DataKind::offsets, api::DataKind::groups}});
    registry.add(pageAction(u"dataflow.export"_s, DataFlow::tr("Export the data flow as SVG…"),
                            u"graph, diagram"_s, {u"dataflow"_s, {}, u"exportFlow"_s}));
}

DataFlowPage::DataFlowPage(ClusterContext& cluster, QWidget* parent) : Page(parent), cluster_(cluster) {
    buildHeader();

    // A Poller adds its warning about the brokers to a QVBoxLayout. This page reports failed polls itself.
    auto* body = new QWidget(this);
    auto* column = new QBoxLayout(QBoxLayout::TopToBottom, body);
    sources_ = new FlowSources(cluster, *body);
    layout()->addWidget(body);
    column->setContentsMargins(0, 0, 0, 0);

    column->addWidget(limitations_ = makeNote({}, body));
    limitations_->setObjectName(u"flowLimitations"_s);

    QWidget* canvas = buildCanvas();
    column->addWidget(splitter_ = makeSplitter(Qt::Vertical, canvas, 13, detail_ = new FlowDetail(body), 7),
                      1);
    column->addWidget(empty_ = new EmptyState(body), 1);
    body->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    empty_->setObjectName(u"flowEmpty"_s);
    empty_->hide();
    setFocusProxy(view_);

    timer_.setSingleShot(true);
    connect(&timer_, &QTimer::timeout, this, &DataFlowPage::refresh);
    connect(sources_, &FlowSources::changed, this, [this] { timer_.start(0); });

    connect(detail_, &FlowDetail::neighborActivated, view_, &FlowView::select);
    connect(empty_, &EmptyState::triggered, this, &DataFlowPage::runEmptyStateAction);
    showSelected();
}

DataFlowPage::~DataFlowPage() {
    stop_.request_stop();
}

void DataFlowPage::buildHeader() {
    filter_ = new FilterEdit(DataFlow::tr("Filter by name"), this);
    filter_->setObjectName(u"flowFilter"_s);

    auto* span = new Choice(DataFlow::tr("Time window"),
                            {{DataFlow::tr("Last 15 seconds"), 15},
                             {DataFlow::tr("Last minute"), 60},
                             {DataFlow::tr("Last 5 minutes"), 300},
                             {DataFlow::tr("Last 15 minutes"), 900}},
                            this);
    span->setObjectName(u"flowWindow"_s);
    span->choose(60);
    problemsOnly_ = new QCheckBox(DataFlow::tr("Problems only"), this);

    trace_ = makeButton(DataFlow::tr("Trace…"), "traceRecord", this, [this] { traceRecord(); });
    auto* add = new MenuButton(DataFlow::tr("Add"), "addToFlow", this,
                               [this](QMenu& menu) { sources_->fillAddMenu(menu); });
    style::setKind(add, "primary"_L1);

    // The filter bar shares the header's row, because the canvas needs the height.
    auto* header = lineOf({}, {trace_, add});
    beginColumn(this)->addLayout(header);
    header->insertLayout(1, filterBar(filter_, {span, problemsOnly_}), 1);

    connect(filter_, &QLineEdit::textChanged, this, &DataFlowPage::refilter);
    connect(problemsOnly_, &QCheckBox::toggled, this, &DataFlowPage::refilter);
    connect(span, &Choice::changed, this, [this, span] { sources_->setWindow(span->number()); });
}

QWidget* DataFlowPage::buildCanvas() {
    auto* canvas = new QWidget(this);
    view_ = new FlowView(canvas);
    summary_ = new ElidedLabel(Qt::ElideRight, canvas);
    style::setTone(summary_, style::Tone::muted);

    focus_ = makeButton({}, "focusNode", canvas, [this] { toggleFocus(); });
    open_ = makeButton(DataFlow::tr("Open"), "openNode", canvas, [this] {
        if (const FlowNode* node = view_->selected()) cluster_.go(node->page, node->path);
    });

    auto* zoomOut = makeButton(u"−"_s, "zoomOut", canvas, [this] { view_->zoomBy(-1); });
    auto* zoomIn = makeButton(u"+"_s, "zoomIn", canvas, [this] { view_->zoomBy(1); });
    zoomOut->setAccessibleName(DataFlow::tr("Zoom out"));
    zoomIn->setAccessibleName(DataFlow::tr("Zoom in"));
    for (QPushButton* button : {zoomOut, zoomIn}) button->setToolTip(button->accessibleName());
    auto* fit = makeButton(DataFlow::tr("Fit"), "fitFlow", canvas, [this] { view_->fit(false); });

    export_ = makeButton(DataFlow::tr("Export SVG…"), "exportFlow", canvas, [this] {
        saveAs(this, cluster_.name() + u"-data-flow.svg"_s, flowAsSvg(view_->graph(), view_->graphLayout()));
    });

    auto* column = new QVBoxLayout(canvas);
    column->setContentsMargins(0, 0, 0, 4);
    column->addWidget(view_, 1);
    column->addLayout(lineOf({focus_, open_, summary_}, {zoomOut, zoomIn, fit, export_}));

    connect(view_, &FlowView::selectionChanged, this, &DataFlowPage::showSelected);
    connect(view_, &FlowView::activated, open_, &QPushButton::click);
    connect(view_, &FlowView::focusToggled, focus_, &QPushButton::click);
    return canvas;
}

void DataFlowPage::open(const QStringList& path) {
    if (std::exchange(focusId_, path.value(0)) != path.value(0)) refilter();
}

void DataFlowPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    // The first responses usually come sooner. Without them, the nodes would appear and then move.
    timer_.start(cluster_.isRunning() && !cluster_.isExternal() ? 300 : 0);
}

void DataFlowPage::refilter() {
    filterChanged_ = true;
    stop_.request_stop();
    refresh();
}

void DataFlowPage::refresh() {
    outdated_ = updating_;
    if (!isVisible() || updating_) return;

    updating_ = true;
    stop_ = {};

    FlowInputs current = sources_->inputs();
    for (const api::TopicRow& topic : current.topics) {
        if (topic.records_in_rate > 0 || liveTopics_.contains(topic.name)) {
            current.liveTopics.insert(topic.name);
        }
    }
    liveTopics_ = current.liveTopics;

    const FlowFilter filter{filter_->text().trimmed(), focusId_, problemsOnly_->isChecked()};
    auto work = [inputs = std::move(current), filter, before = view_->graphLayout(),
                 stop = stop_.get_token()] {
        FlowGraph matching = filterGraph(buildFlowGraph(inputs), filter);
        const int unused = filter.text.isEmpty() ? removeUnusedTopics(matching) : 0;

        Update next{limitGraph(matching, max_flow_nodes)};
        next.unusedTopics = unused;
        next.limited = next.graph != matching;
        next.layout = before.matches(next.graph) ? before : layOutFlow(next.graph, {.stop = stop});
        return next;
    };

    runInPool(std::move(work), this, [this](const Update& next) {
        updating_ = false;
        if (!stop_.stop_requested()) apply(next);
        if (!timer_.isActive()) timer_.start(flow_refresh_ms);
        if (outdated_) refresh();
    });
}

void DataFlowPage::apply(const Update& next) {
    const auto& nodes = next.graph.nodes;

    QStringList notes = sources_->limitations() << next.layout.problem;
    if (next.limited)
        notes << DataFlow::tr("The graph is too large to show in full. Use the filter, or focus on a node.");
    if (next.unusedTopics > 0) {
        notes << DataFlow::tr("%1 topic(s) without producers or consumers are hidden. The filter finds them.",
                              nullptr, format::plural(next.unusedTopics))
                     .arg(format::number(next.unusedTopics));
    }
    setOptionalText(limitations_, notes.join(u' ').trimmed());

    splitter_->setVisible(!nodes.empty());
    empty_->setVisible(nodes.empty());
    if (nodes.empty()) showEmptyState();

    view_->setGraph(next.graph, next.layout);
    if (std::exchange(filterChanged_, false)) view_->fit(true);

    const auto problems =
        std::ranges::count_if(nodes, [](const auto& it) { return it.second.health != FlowHealth::ok; });
    summary_->setText(joinFacts(
        {DataFlow::tr("%n node(s)", nullptr, static_cast<int>(nodes.size())),
         problems > 0 ? DataFlow::tr("%n problem(s)", nullptr, static_cast<int>(problems)) : QString()}));
    showSelected();
}

bool DataFlowPage::isFiltered() const {
    return !filter_->text().isEmpty() || problemsOnly_->isChecked() || !focusId_.isEmpty();
}

void DataFlowPage::showEmptyState() {
    const QString title = DataFlow::tr("No data flow yet");
    const bool local = !cluster_.isExternal();

    if (!cluster_.isRunning()) {
        empty_->set(u"flow"_s, title, notRunningReason(cluster_),
                    local ? DataFlow::tr("Start cluster") : QString());
    } else if (isFiltered()) {
        empty_->set(u"search"_s, DataFlow::tr("No matching nodes"), {}, DataFlow::tr("Show all"));
    } else {
        empty_->set(u"flow"_s, title,
                    DataFlow::tr("Topics appear here with the applications, connectors and pipelines that "
                                 "write and read them."),
                    local ? DataFlow::tr("Load sample") : QString());
    }
}

void DataFlowPage::runEmptyStateAction() {
    if (!cluster_.isRunning()) return cluster_.run(u"cluster.start"_s);
    if (!isFiltered()) return cluster_.run(u"application.sample"_s);
    filter_->clear();
    problemsOnly_->setChecked(false);
    cluster_.go(u"dataflow"_s);
}

void DataFlowPage::showSelected() {
    const FlowNode* node = view_->selected();
    const QString unselected = node ? QString() : DataFlow::tr("Select a node first.");
    focus_->setText(focusId_.isEmpty() ? DataFlow::tr("Focus") : DataFlow::tr("Show all"));
    if (focusId_.isEmpty()) {
        enableUnless(focus_, unselected,
                     DataFlow::tr("Show only what is upstream and downstream of the selected node"));
    } else {
        enableUnless(focus_, {});
    }
    enableUnless(open_, node && node->page.isEmpty() ? DataFlow::tr("This system is outside Riparium.")
                                                     : unselected);
    enableUnless(export_, view_->graph().nodes.empty() ? DataFlow::tr("The graph is empty.") : QString());
    enableUnless(
        trace_, consumeDisabledReason(cluster_),
        DataFlow::tr("Follow a record through the topics upstream and downstream of the selected node"));

    QWidget* shown = node ? sources_->detailOf(node->id) : nullptr;
    if (shown && splitter_->indexOf(shown) < 0) {
        splitter_->addWidget(shown);
        shown->hide();
        splitter_->setSizes(QList{6000, 3500} + QList<int>(splitter_->count() - 2, 4500));
    }
    if (node && !shown) {
        detail_->setNode(view_->graph(), *node);
        shown = detail_;
    }
    if (node && view_->awaitsDoubleClick()) return;
    for (int i = 1; i < splitter_->count(); ++i)
        splitter_->widget(i)->setVisible(splitter_->widget(i) == shown);
}

void DataFlowPage::toggleFocus() {
    const FlowNode* node = view_->selected();
    cluster_.go(u"dataflow"_s,
                node && focusId_.isEmpty() ? QStringList{node->id, node->name} : QStringList());
}

void DataFlowPage::traceRecord() {
    const FlowNode* selected = view_->selected();
    if (!selected) return cluster_.go(u"search"_s);

    QStringList topics;
    for (const auto& [id, node] : filterGraph(view_->graph(), {.focus = selected->id}).nodes)
        if (node.kind == FlowKind::topic) topics << node.name;
    cluster_.go(u"search"_s, topics);
}

} // namespace ui
