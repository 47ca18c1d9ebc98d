#include "ui/cluster/canvas_page/home_page.h"

#include "ui/cluster/brokers/node_inspector.h"
#include "ui/cluster/canvas/az_canvas.h"
#include "ui/cluster/canvas_page/canvas_actions.h"
#include "ui/cluster/canvas_page/canvas_toolbar.h"
#include "ui/cluster/canvas_page/msk_status.h"
#include "ui/cluster/partitions/partition_inspector.h"
#include "ui/cluster/planner/plan_panel.h"
#include "ui/cluster/planner/planned_changes.h"
#include "ui/cluster/planner/planning_actions.h"
#include "ui/cluster/replay/replay_bar.h"
#include "ui/core/bridge/group_states.h"
#include "ui/core/bridge/health.h"
#include "ui/core/bridge/history/client_watch.h"
#include "ui/core/bridge/history/recorded_clients.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/bridge/polling_focus.h"
#include "ui/core/bridge/replay.h"

#include <QResizeEvent>

namespace ui {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

HomePage::HomePage(ClusterContext& cluster, QWidget* parent) : Page(parent), cluster_(cluster) {
    build();
    connectCanvasActions(cluster_, *canvas_);
    connectInspectors();
    followCluster();

    connect(toolbar_, &CanvasToolbar::topicChosen, this, [this](const QString& topic) { choose(topic, {}); });
    connect(&canvas_->groupPanel(), &GroupPanel::closeRequested, this, [this] { choose(qt(topic_), {}); });
    connect(&canvas_->consumers(), &ClientRow::activated, this, [this](const CanvasClient& client) {
        if (client.kind == CanvasClient::Kind::group) choose(qt(topic_), client.name);
    });

    refreshTimer_.setSingleShot(true);
    refreshTimer_.callOnTimeout(this, &HomePage::refresh);
}

void HomePage::build() {
    toolbar_ = new CanvasToolbar(cluster_, this);
    canvas_ = new AzCanvas(this);

    QScrollArea* scrollArea = makeScrollArea(canvas_, this);
    scrollArea->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scrollArea->viewport()->installEventFilter(this);

    // At most one of the inspectors is shown.
    QWidget* middle = withInspector(scrollArea, partitionInspector_ = new PartitionInspector(cluster_, this));
    middle = withInspector(middle, nodeInspector_ = new NodeInspector(cluster_, this));
    middle = withInspector(middle, planPanel_ = new PlanPanel(cluster_, this));

    QVBoxLayout* page = beginColumn(this, 6);
    page->addWidget(toolbar_);
    page->addWidget(middle, 1);
    if (!cluster_.isExternal()) page->addWidget(makeMskStatus(cluster_, this));
    page->addWidget(new ReplayBar(cluster_, this));
}

void HomePage::connectInspectors() {
    CanvasInput* input = &canvas_->input();
    connect(input, &CanvasInput::replicaActivated, partitionInspector_, &PartitionInspector::setPartition);
    connect(input, &CanvasInput::brokerActivated, nodeInspector_, &NodeInspector::setNode);
    connect(canvas_, &AzCanvas::controllerActivated, nodeInspector_, &NodeInspector::setNode);
    connect(input, &CanvasInput::marksChanged, this, &HomePage::followSelection);

    connect(input, &CanvasInput::dismissed, partitionInspector_, &Inspector::dismiss);
    connect(input, &CanvasInput::dismissed, nodeInspector_, &Inspector::dismiss);
}

void HomePage::choose(const QString& topic, const std::string& group) {
    QStringList path{u"topic"_s, topic};
    if (!group.empty()) path << u"group"_s << qt(group);

    open(path);
    cluster_.navigator().replace({cluster_.key(), u"home"_s, path});
}

/// An open inspector follows the arrow keys.
void HomePage::followSelection() {
    const CanvasInput& input = canvas_->input();
    if (!qobject_cast<BrokerCard*>(focusWidget())) return;

    if (partitionInspector_->isVisible() && input.currentPartition())
        partitionInspector_->setPartition(api::PartitionKey{topic_, *input.currentPartition()});
    if (nodeInspector_->isVisible() && input.selection().size() == 1)
        nodeInspector_->setNode(*input.selection().begin());
}

void HomePage::followCluster() {
    SessionBridge* bridge = &cluster_.bridge();
    const auto within = [this](std::chrono::milliseconds delay) {
        return [this, delay] { refreshWithin(delay); };
    };

    // Changes of state look immediate. Rates and offsets change all the time, and repainting for each change
    // would take a fifth of a core.
    const auto soon = within(100ms);
    const auto later = within(750ms);
    connect(bridge, &SessionBridge::faultsChanged, this, soon);
    connect(bridge, &SessionBridge::reachChanged, this, soon);
    connect(bridge, &SessionBridge::eventsArrived, this, within(200ms));
    connect(bridge, &SessionBridge::azsChanged, this,
            within(5s)); // Heartbeats change these two even when idle.
    connect(bridge, &SessionBridge::linksChanged, this, within(5s));
    for (const auto signal : {&SessionBridge::controllersChanged, &SessionBridge::brokersChanged,
                              &SessionBridge::groupsChanged, &SessionBridge::applicationsChanged})
        connect(bridge, signal, this, later);
    connect(bridge, &SessionBridge::partitionsChanged, this, later);
    connect(&InternalItems::instance(), &InternalItems::changed, this, soon);

    connect(bridge, &SessionBridge::clusterChanged, this, [this, later, shown = cluster_.state()]() mutable {
        if (std::exchange(shown, cluster_.state()) == cluster_.state()) return later();
        refresh();
    });

    // The sentence changes together with the sidebar.
    connect(&Health::of(*bridge), &Health::changed, this, [this, bridge] {
        if (isVisible() && Replay::of(*bridge).isLive()) toolbar_->refreshHealth();
    });
    connect(&Health::of(*bridge), &Health::clientsChanged, this, soon);
    connect(&GroupStates::of(*bridge), &GroupStates::changed, this, later);
    connect(&ClientWatch::of(*bridge), &ClientWatch::polled, this, later);
    connect(&PlannedChanges::of(*bridge), &PlannedChanges::changed, this, within(0ms));
    connect(&Replay::of(*bridge), &Replay::changed, this, within(40ms));
    connect(&Replay::of(*bridge), &Replay::liveChanged, this, &HomePage::refresh);
}

void HomePage::open(const QStringList& path) {
    if (path.value(0) == "plan"_L1) planPanel_->reveal();
    if (path.value(0) == "topic"_L1) {
        topic_ = path.value(1).toStdString();
        isTopicSettled_ = true;
        openGroup_ = path.value(2) == "group"_L1 ? path.value(3).toStdString() : std::string();
        focusPolling();
    }
    refresh();

    bool hasPartition = false;
    const int partition = path.value(2).toInt(&hasPartition);
    if (hasPartition) canvas_->input().setCurrentPartition(partition);
}

bool HomePage::find() {
    toolbar_->openTopicList();
    return true;
}

void HomePage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    refresh();
    focusPolling();
    ClientWatch::of(cluster_.bridge()).poll();
}

void HomePage::hideEvent(QHideEvent* event) {
    Page::hideEvent(event);
    focusPolling();
}

bool HomePage::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::Resize)
        canvas_->setAvailableHeight(static_cast<QResizeEvent*>(event)->size().height());
    return false;
}

void HomePage::refreshWithin(std::chrono::milliseconds delay) {
    const bool isDueEarlier = refreshTimer_.isActive() && refreshTimer_.remainingTimeAsDuration() <= delay;
    if (isVisible() && !isDueEarlier) refreshTimer_.start(delay);
}

void HomePage::focusPolling() {
    api::SetPollingFocus focus;
    if (isVisible() && !topic_.empty()) focus.topics = {topic_};
    if (isVisible() && !openGroup_.empty()) focus.groups = {openGroup_};
    PollingFocus::of(cluster_.bridge()).set(this, focus);
}

void HomePage::settleTopic() {
    const api::RowStore& rows = cluster_.bridge().rows();
    const bool wasShown = !topic_.empty() && canvas_->state().topic == topic_;
    if (wasShown && !rows.topics.contains({topic_}) && cluster_.isRunning()) isTopicSettled_ = false;
    if (isTopicSettled_) return;

    topic_ = busiestTopic(rows);
    isTopicSettled_ = !topic_.empty() && rows.topics.at({topic_}).records_in_rate > 0;
}

void HomePage::refresh() {
    SessionBridge& bridge = cluster_.bridge();
    const Replay& moment = Replay::of(bridge);
    if (moment.isLive()) settleTopic();

    if (canvas_->state().topic != topic_) {
        partitionInspector_->dismiss();
        History::of(bridge).setShownTopic(topic_);
        focusPolling();
    }

    const PlannedChanges& changes = PlannedChanges::of(bridge);
    const std::shared_ptr<const PlanPreview> preview = changes.preview();
    CanvasOptions options{.topic = topic_,
                          .measure = settings::barMeasure.get(),
                          .timeMs = moment.timeMs(),
                          .isPast = !moment.isLive(),
                          .openGroup = openGroup_};
    if (moment.isLive()) {
        options.preview = preview.get();
        options.startingBrokers = changes.startingBrokers();
    }

    canvas_->setState(canvasStateOf(moment.rows(), options));
    refreshClients();
    canvas_->setAddDisabledReason(membershipDisabledReason(cluster_));
    toolbar_->setTopic(topic_);
    toolbar_->refreshHealth();

    // The canvas shows for how long an AZ has been cut off.
    if (!bridge.faults().empty()) refreshWithin(1s);
}

void HomePage::refreshClients() {
    SessionBridge& bridge = cluster_.bridge();
    const Replay& moment = Replay::of(bridge);
    const std::optional<ClientActivity> activity =
        moment.isLive() ? ClientWatch::of(bridge).observe()
                        : moment.history().clients().activityAt(moment.moment());

    const ClientActivity none;
    const ClientSources sources{.rows = moment.rows(),
                                .activity = activity ? *activity : none,
                                .states = moment.isLive() ? &GroupStates::of(bridge) : nullptr,
                                .topic = topic_,
                                .openGroup = openGroup_};
    const std::vector<CanvasClient> clients = canvasClientsOf(sources);

    std::optional<CanvasGroup> group;
    for (const CanvasClient& client : clients) {
        if (!openGroup_.empty() && client.kind == CanvasClient::Kind::group && client.name == openGroup_)
            group = canvasGroupOf(sources, client);
    }
    canvas_->setClients(clients, activity && !cluster_.isExternal(), std::move(group));
}

} // namespace ui
