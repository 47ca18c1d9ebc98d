#include "ui/applications/list/applications_page.h"

#include "analysis/text/application_text.h"
#include "ui/applications/data_flow/flow_painter.h"
#include "ui/applications/data_flow/flow_panel.h"
#include "ui/applications/data_flow/flow_view.h"
#include "ui/applications/groups/group_page_text.h"
#include "ui/applications/groups/lag_csv.h"
#include "ui/applications/list/application_inspector.h"
#include "ui/applications/list/consumers_tab.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/group_states.h"
#include "ui/core/bridge/health.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/data_flow/flow_sources.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/dialog_frame.h"
#include "ui/core/panes/extension_points.h"
#include "ui/core/panes/page_actions.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QClipboard>
#include <QGuiApplication>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QStackedWidget>
#include <limits>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class ApplicationColumn { name, kind, state, members, lag, catchUp, writes, reads };

/// Sorts as text: the worst level first, then the largest lag, which is -1 if there is none.
QString slowestFirstOrder(const Application& application) {
    const qint64 lag = application.recordsBehind().value_or(-1);
    const quint64 inverted = quint64{INT64_MAX} - static_cast<quint64>(lag);
    const int level = static_cast<int>(application.status.level);
    return QString::number(level) + QString::number(inverted).rightJustified(20, u'0') + application.name;
}

void addClientCells(Line& line, const std::vector<api::Client>& clients) {
    double writes = 0, reads = 0;
    for (const api::Client& client : clients) {
        writes += client.bytes_in_rate;
        reads += client.bytes_out_rate;
    }

    line[ApplicationColumn::writes] = {writes > 0 ? format::byteRate(writes) : QString(), writes};
    line[ApplicationColumn::reads] = {reads > 0 ? format::byteRate(reads) : QString(), reads};
}

LineCell catchUpCell(const api::GroupProgress& progress) {
    if (progress.never_catches_up) return {ApplicationsPage::tr("never"), std::numeric_limits<double>::max()};
    if (!progress.catch_up_seconds) return {QString(format::none), -1.0};

    const double seconds = *progress.catch_up_seconds;
    return {seconds > 0 ? translated(api::catch_up_text(seconds)) : QString(), seconds};
}

Line applicationLine(const Application& application, const QString& order) {
    const QString id = qt(application.key.group.value_or(application.key.client.id));

    Line line(RowKey::of(application.key));
    line[ApplicationColumn::name] = {application.name, order, id.left(500)};
    line[ApplicationColumn::kind] = {application.kind};
    line[ApplicationColumn::state] = application.status.cell();
    addClientCells(line, application.clients);

    if (!application.group) {
        for (const auto column :
             {ApplicationColumn::members, ApplicationColumn::lag, ApplicationColumn::catchUp})
            line[column].order = qint64{-1};
        return line;
    }

    const api::Group& group = *application.group;
    line[ApplicationColumn::members] = countCell(group.details_unknown ? -1 : std::ssize(group.members));
    line[ApplicationColumn::lag] =
        totalLagCell(application.lag, ApplicationsPage::tr("Records that the group has not consumed yet"));
    if (application.progress.is_lag_estimate) {
        const qint64 lag = *application.progress.lag;
        line[ApplicationColumn::lag] = {
            u"≈ "_s + format::number(lag), lag,
            ApplicationsPage::tr("It includes the partitions in which the group has not committed yet.")};
    }
    line[ApplicationColumn::catchUp] = catchUpCell(application.progress);
    return line;
}

/// Null for a topic or a pipeline, and for a client that only shares its ID with a group's member.
const Application* applicationOfNode(const Applications& all, const FlowNode& node) {
    if (node.kind == FlowKind::group) return findApplication(all, QStringList{u"group"_s} + node.path);

    const Application* found = node.kind == FlowKind::client ? findApplication(all, node.path) : nullptr;
    return found && !found->group ? found : nullptr;
}

QString flowNodeIdOf(const Application& application, const FlowGraph& graph) {
    if (application.group) return "group/"_L1 + qt(application.group->id);

    const QString id = qt(application.key.client.id);
    return (graph.find("producer/"_L1 + id) ? "producer/"_L1 : "consumer/"_L1) + id;
}

} // namespace

void addApplicationPanes(PaneRegistry& registry) {
    extensions::topicViews[u"consumers"_s] = [](const TopicViewHost& host) -> Page* {
        return new ConsumersTab(host.cluster, host.topic, host.parent);
    };

    const QString page = u"groups"_s;
    registry.add(PaneInfo{.id = u"groups"_s,
                          .title = ApplicationsPage::tr("Groups and clients"),
                          .help = "groups.md#find-the-slowest-application",
                          .tabHelp = {{"ui::FlowPanel", "data-flow.md#read-the-graph"}},
                          .order = 20,
                          .icon = u"groups"_s,
                          .create = makePage<ApplicationsPage>,
                          .section = PaneSection::applications,
                          .keywords = u"lag, consumer lag, connections, client.id, producers, consumers"_s,
                          .needs = &api::Capabilities::consume,
                          .data = {api::DataKind::groups, api::DataKind::offsets}});

    registry.add(pageAction(u"group.list"_s, ApplicationsPage::tr("Consumer groups"),
                            u"committed offsets, members, assignment, share groups"_s, {page, {}, {}}));
    registry.add(pageAction(u"dataflow.show"_s, DataFlow::tr("Data flow"),
                            u"graph, stream lineage, topology, upstream, downstream"_s,
                            {page, {u"graph"_s}, {}}));
    registry.add(pageAction(u"dataflow.export"_s, DataFlow::tr("Export the data flow as SVG…"),
                            u"graph, diagram"_s, {page, {u"graph"_s}, u"exportApplications"_s}));
}

ApplicationsPage::ApplicationsPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster), poller_(new PollerOf<api::DescribeGroups>(cluster, *this)) {
    QVBoxLayout* column = beginColumn(this);
    column->addWidget(headline_ = new Headline(this));
    column->addLayout(buildControls());

    views_ = new QStackedWidget(this);
    buildList();
    views_->addWidget(list_);
    views_->addWidget(flow_ = new FlowPanel(cluster_, this));
    column->addWidget(withInspector(views_, inspector_ = new ApplicationInspector(cluster_, this)), 1);

    connect(inspector_, &Inspector::closed, this, [this] { select({}); });
    connect(inspector_, &ApplicationInspector::clientChosen, this, &ApplicationsPage::select);
    connectGraph();
    watchCluster();
}

QLayout* ApplicationsPage::buildControls() {
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    viewSwitch_ = addSegments(*row, {{listView, tr("List")}, {graphView, tr("Graph")}}, listView, this);
    connect(viewSwitch_, &QButtonGroup::idClicked, this, [this](int view) {
        cluster_.go(u"groups"_s, view == graphView ? QStringList{u"graph"_s} : QStringList());
    });

    filter_ = withName(new FilterEdit(tr("Filter by name"), this), "applicationFilter");
    problemsOnly_ = new QCheckBox(tr("Problems only"), this);
    connect(filter_, &QLineEdit::textChanged, this, &ApplicationsPage::applyFilter);
    connect(problemsOnly_, &QCheckBox::toggled, this, &ApplicationsPage::applyFilter);

    export_ = makeButton(tr("Export…"), "exportApplications", this, [this] {
        if (!showsGraph()) return exportLag();
        const FlowView& view = flow_->view();
        saveAs(this, cluster_.name() + u"-data-flow.svg"_s, flowAsSvg(view.graph(), view.graphLayout()));
    });
    auto* add = new MenuButton(tr("Add"), "addToFlow", this,
                               [this](QMenu& menu) { flow_->sources().fillAddMenu(menu); });

    row->addLayout(filterBar(filter_, {problemsOnly_}, {export_, add}), 1);
    return row;
}

void ApplicationsPage::buildList() {
    using Column = ApplicationColumn;
    list_ = new TableCard(u"groups-and-clients"_s, tr("Applications"),
                          {{Column::name, tr("Application")},
                           {Column::kind, tr("Kind")},
                           {Column::state, tr("State")},
                           {Column::members, tr("Members"), true},
                           {Column::lag, tr("Lag"), true},
                           {Column::catchUp, tr("Time to catch up"), true},
                           {Column::writes, tr("Writes"), true},
                           {Column::reads, tr("Reads"), true}},
                          this);

    DataTable* table = &list_->table();
    table->setTextElideMode(Qt::ElideMiddle); // Names often differ only at one end.
    if (cluster_.isExternal()) {
        for (const Column ofClients : {Column::writes, Column::reads})
            table->hideColumn(columnIndex(ofClients));
        table->setOptionalColumns({Column::kind, Column::members, Column::catchUp});
    } else {
        table->setOptionalColumns(
            {Column::members, Column::kind, Column::reads, Column::writes, Column::catchUp});
    }

    list_->onActivated([this](const RowKey&) {
        if (!list_->key().isEmpty()) inspector_->openSelected();
    });
    connect(table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        if (isUpdatingViews_) return;
        const auto key = list_->key().as<ApplicationKey>();
        select(key ? applications_.at(*key).path() : QStringList());
    });
    connect(table, &DataTable::copyRequested, this, [this] {
        if (const auto key = list_->key().as<ApplicationKey>())
            QGuiApplication::clipboard()->setText(qt(key->group.value_or(key->client.id)));
    });
}

void ApplicationsPage::connectGraph() {
    FlowView* view = &flow_->view();
    connect(view, &FlowView::selectionChanged, this, [this, view] {
        if (isUpdatingViews_ || !showsGraph()) return;
        select(view->selected() ? QStringList{u"node"_s, view->selected()->id} : QStringList());
    });
    connect(view, &FlowView::activated, inspector_, &ApplicationInspector::openSelected);
    connect(view, &FlowView::focusToggled, this,
            [this] { focusedNode_.isEmpty() ? focusOnNode() : cluster_.go(u"groups"_s, {u"graph"_s}); });

    connect(flow_, &FlowPanel::updated, this, &ApplicationsPage::showSelection);
    connect(flow_, &FlowPanel::updated, this, &ApplicationsPage::updateExport);
    connect(flow_, &FlowPanel::showAllRequested, this, [this] {
        clearFilter();
        cluster_.go(u"groups"_s, {u"graph"_s});
    });

    connect(inspector_, &ApplicationInspector::focusRequested, this, &ApplicationsPage::focusOnNode);
    connect(inspector_, &ApplicationInspector::traceRequested, flow_, &FlowPanel::traceRecord);
}

void ApplicationsPage::watchCluster() {
    poller_->onResponse(
        [this](const api::GroupsResponse& response) { isListPartial_ = response.is_partial; });
    poller_->bind(&api::GroupsResponse::groups, groups_, [this] { refresh(); });
    pollRarelyWhileIdle();

    connect(&Health::of(cluster_.bridge()), &Health::clientsChanged, this, &ApplicationsPage::refresh);
    // An idle external cluster is polled rarely, but a group's state changes with time alone.
    connect(&GroupStates::of(cluster_.bridge()), &GroupStates::changed, this, [this] {
        if (cluster_.isExternal()) refresh();
    });
    connect(&InternalItems::instance(), &InternalItems::changed, this, &ApplicationsPage::refresh);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, [this] {
        if (applications_.empty() || !listWarning().isEmpty()) refresh();
    });
}

void ApplicationsPage::pollRarelyWhileIdle() {
    static constexpr std::chrono::milliseconds usualInterval(2000);
    SessionBridge* bridge = &cluster_.bridge();

    connect(poller_, &Poller::responseReceived, this, [this, bridge] {
        const std::chrono::milliseconds idleInterval = timeBetweenNewValues(bridge->rows());
        pollsRarely_ = idleInterval > usualInterval && !isListPartial_;
        poller_->setInterval(pollsRarely_ ? idleInterval : usualInterval);
    });

    const auto onChange = [this] {
        if (std::exchange(pollsRarely_, false)) poller_->setInterval(usualInterval);
    };
    connect(bridge, &SessionBridge::groupsChanged, this, onChange);
    connect(bridge, &SessionBridge::partitionsChanged, this, onChange);
    connect(bridge, &SessionBridge::eventsArrived, this, onChange);
}

void ApplicationsPage::open(const QStringList& path) {
    const bool wantsGraph = path.value(0) == "graph"_L1;
    views_->setCurrentIndex(wantsGraph ? graphView : listView);
    viewSwitch_->button(views_->currentIndex())->setChecked(true);
    setFocusProxy(wantsGraph ? flow_ : nullptr);
    focusedNode_ = wantsGraph ? path.value(1) : QString();

    if (!wantsGraph && !path.isEmpty()) {
        clearFilter();
        selection_ = path;
    }
    applyFilter();
}

void ApplicationsPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    refresh();
    Health::of(cluster_.bridge()).pollClients();
    GroupStates::of(cluster_.bridge()).poll();
}

void ApplicationsPage::refresh() {
    if (!isVisible()) return;

    SessionBridge& bridge = cluster_.bridge();
    Applications listed = cluster_.isRunning() ? listApplications(bridge, groups_) : Applications();
    removeHiddenGroups(bridge, listed);
    keepClientKinds(listed, applications_);
    applications_ = std::move(listed);

    const ApplicationsHeadline answer = applicationsHeadline(bridge, applications_, listWarning());
    headline_->set(answer.word, answer.tone, answer.sentence);
    showList();
}

QString ApplicationsPage::listWarning() const {
    if (!poller_->failure().isEmpty())
        return tr("Could not list consumer groups: %1").arg(poller_->failure());
    if (!poller_->hasResponse()) return tr("Loading…");
    if (isListPartial_) return tr("Groups may be missing: a coordinator is offline.");

    const auto& external = cluster_.bridge().cluster().external;
    const std::vector kinds{api::DataKind::metadata, api::DataKind::groups, api::DataKind::offsets};
    const bool isStale = external && dataAge(*external, kinds, wallMs()).isStale;
    return isStale ? tr("The offsets are out of date.") : QString();
}

void ApplicationsPage::showList() {
    const DataTable& table = list_->table();
    if (!table.underMouse()) heldOrder_.clear();

    const QString text = filter_->text().trimmed();
    std::vector<Line> lines;
    for (const auto& [key, application] : applications_) {
        if (!application.matches(text) || (problemsOnly_->isChecked() && !application.status.isProblem()))
            continue;
        heldOrder_.try_emplace(key, slowestFirstOrder(application));
        lines.push_back(applicationLine(application, heldOrder_.at(key)));
    }

    const QScopedValueRollback updating(isUpdatingViews_, true);

    // Groups and clients arrive separately. A reset fits the columns to the new rows at once.
    if (std::ssize(lines) > list_->count() && table.verticalScrollBar()->maximum() == 0) list_->set({});
    list_->set(std::move(lines));
    if (list_->count() == 0) showEmptyState();
    showSelection();
    updateExport();
}

void ApplicationsPage::showEmptyState() {
    EmptyState& empty = list_->empty();
    if (!applications_.empty()) {
        return empty.offer(u"search"_s, tr("No matching applications"), {}, tr("Show all"),
                           [this] { clearFilter(); });
    }

    const QString reason = cluster_.isExternal() ? readDisabledReason(cluster_, api::DataKind::groups)
                                                 : consumeDisabledReason(cluster_);
    if (showUnavailable(empty, cluster_, u"groups"_s, tr("No applications to show"), reason)) return;
    if (showPending(empty, *poller_, tr("Could not list consumer groups"))) return;
    if (!listWarning().isEmpty())
        return empty.offer(u"groups"_s, tr("Could not list consumer groups"), listWarning());

    empty.offer(u"groups"_s, tr("No applications yet"),
                cluster_.isExternal()
                    ? tr("Kafka lists only the groups on which you have the permission Describe.")
                    : tr("A client appears here when it connects. Consumers with the same group.id appear as "
                         "one group."),
                tr("Connect a client…"), [this] { cluster_.run(u"cluster.connect"_s); });
}

void ApplicationsPage::applyFilter() {
    flow_->setFilter({filter_->text().trimmed(), focusedNode_, problemsOnly_->isChecked()});
    showList();
}

void ApplicationsPage::clearFilter() {
    filter_->clear();
    problemsOnly_->setChecked(false);
}

bool ApplicationsPage::showsGraph() const {
    return views_->currentIndex() == graphView;
}

void ApplicationsPage::select(const QStringList& path) {
    selection_ = path;
    showSelection();
}

void ApplicationsPage::showSelection() {
    FlowView& view = flow_->view();
    const FlowGraph& graph = view.graph();
    const FlowNode* node = selection_.value(0) == "node"_L1 ? graph.find(selection_.value(1)) : nullptr;
    const Application* application =
        node ? applicationOfNode(applications_, *node) : findApplication(applications_, selection_);
    if (application && !node) node = graph.find(flowNodeIdOf(*application, graph));
    if (!showsGraph()) node = nullptr;

    const QScopedValueRollback updating(isUpdatingViews_, true);
    const RowKey key = application ? RowKey::of(application->key) : RowKey();
    if (list_->key() != key) {
        list_->clearSelection();
        list_->select(key);
    }
    if (view.selected() != node) view.select(node ? node->id : QString());

    if (!application && !node) return inspector_->hide();
    inspector_->set(application, selection_, node, graph);
    if (!view.awaitsDoubleClick()) inspector_->show();
}

void ApplicationsPage::focusOnNode() {
    if (const FlowNode* node = flow_->view().selected()) cluster_.go(u"groups"_s, {u"graph"_s, node->id});
}

void ApplicationsPage::updateExport() {
    const bool isEmpty = showsGraph() ? flow_->view().graph().nodes.empty() : groups_.empty();
    enableUnless(export_, isEmpty ? tr("There is nothing to export.") : QString(),
                 showsGraph() ? tr("Export the graph as SVG")
                              : tr("Export the lag of the listed groups, with one line for each partition"));
}

void ApplicationsPage::exportLag() {
    refresh(); // The commits must be as new as the end offsets.

    const QAbstractItemModel& shown = *list_->table().model();
    std::vector<api::Group> groups;
    for (int row = 0; row < shown.rowCount(); ++row) {
        const auto key = rowKeyAt(shown.index(row, firstColumn)).as<ApplicationKey>();
        if (key && key->group) groups.push_back(*applications_.at(*key).group);
    }

    const auto save = [this, csv = consumerLagCsv(cluster_.bridge().rows(), groups)] {
        saveAs(this, u"consumer-lag.csv"_s, csv);
    };
    if (!isListPartial_) return save();

    confirmAction(cluster_, this, tr("Export an incomplete list?"),
                  tr("Groups may be missing, because a coordinator is offline."), tr("Export"),
                  DialogFrame::primary, save);
}

} // namespace ui
