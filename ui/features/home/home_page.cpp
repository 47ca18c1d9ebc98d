#include "ui/features/home/home_page.h"

#include "ui/core/bridge/health.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/bridge/replay.h"
#include "ui/features/canvas/az_canvas.h"
#include "ui/features/canvas/client_strip.h"
#include "ui/features/home/canvas_actions.h"
#include "ui/features/home/cluster_totals.h"
#include "ui/features/home/default_port.h"
#include "ui/features/home/msk_status.h"
#include "ui/features/home/overview_charts.h"
#include "ui/features/home/overview_toolbar.h"
#include "ui/features/msk/cost_page.h"
#include "ui/features/planning/plan_panel.h"
#include "ui/features/planning/planned_changes.h"
#include "ui/features/planning/planning_actions.h"
#include "ui/features/replay/replay_bar.h"

#include <QResizeEvent>

namespace ui {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

HomePage::HomePage(ClusterContext& cluster, QWidget* parent) : Page(parent), cluster_(cluster) {
    build();
    connectCanvasActions(cluster_, *canvas_, *clients_);
    connect(toolbar_, &OverviewToolbar::topicChosen, this, &HomePage::chooseTopic);
    connect(toolbar_, &OverviewToolbar::measureChanged, this, &HomePage::refreshCanvas);
    followCluster();

    // The canvas and the totals each read all partitions, so they take separate turns of the event loop.
    canvasTimer_.setSingleShot(true);
    canvasTimer_.callOnTimeout(this, [this] {
        refreshCanvas();
        if (!totalsTimer_.isActive()) totalsTimer_.start(25ms);
    });
    totalsTimer_.setSingleShot(true);
    totalsTimer_.callOnTimeout(totals_, &ClusterTotals::refresh);

    tickTimer_.callOnTimeout(this, &HomePage::tick);
    tickTimer_.start(1s);
    refresh();
}

void HomePage::build() {
    totals_ = new ClusterTotals(cluster_.bridge(), this);
    clients_ = new ClientStrip(this);
    toolbar_ = new OverviewToolbar(cluster_, this);
    canvas_ = new AzCanvas(this);

    auto* charts = new OverviewCharts(cluster_, *this);
    connect(totals_, &ClusterTotals::forecastChanged, charts, &OverviewCharts::setDiskForecast);

    auto* content = new QWidget;
    QVBoxLayout* column = beginColumn(content);
    column->addWidget(canvas_);
    column->addWidget(makeDefaultPortLabel(cluster_, content));
    column->addWidget(charts, 1);
    if (!cluster_.isExternal()) column->addWidget(makeCostCard(cluster_, content));

    // The canvas's height depends on its width, so a scroll bar that came and went could oscillate.
    QScrollArea* scrollArea = makeScrollArea(content, this);
    scrollArea->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
    scrollArea->viewport()->installEventFilter(this);

    auto* middle = new QHBoxLayout;
    middle->setSpacing(2);
    middle->addWidget(scrollArea, 1);
    middle->addWidget(new PlanPanel(cluster_, this));

    QVBoxLayout* page = beginColumn(this, 6);
    if (!cluster_.isExternal()) page->addWidget(makeMskStatus(cluster_, this));
    page->addWidget(totals_);
    page->addWidget(clients_);
    page->addWidget(toolbar_);
    page->addLayout(middle, 1);
    page->addWidget(new ReplayBar(cluster_, this));
}

void HomePage::followCluster() {
    SessionBridge* bridge = &cluster_.bridge();
    const auto within = [this](std::chrono::milliseconds delay) {
        return [this, delay] { refreshWithin(delay); };
    };

    // Changes of state look immediate. Rates and offsets change all the time, and repainting for each change
    // would take a fifth of a core.
    const auto soon = within(100ms);
    const auto later = within(1s);
    connect(bridge, &SessionBridge::faultsChanged, this, soon);
    connect(bridge, &SessionBridge::reachChanged, this, soon);
    connect(bridge, &SessionBridge::eventsArrived, this, within(200ms));
    connect(bridge, &SessionBridge::azsChanged, this,
            within(5s)); // Heartbeats change these two even when idle.
    connect(bridge, &SessionBridge::linksChanged, this, within(5s));
    connect(bridge, &SessionBridge::controllersChanged, this, later);
    connect(bridge, &SessionBridge::brokersChanged, this, later);
    connect(bridge, &SessionBridge::partitionsChanged, this, later);
    connect(&InternalItems::instance(), &InternalItems::changed, this, soon);

    connect(bridge, &SessionBridge::clusterChanged, this, [this, later, shown = cluster_.state()]() mutable {
        if (std::exchange(shown, cluster_.state()) == cluster_.state()) return later();
        refresh();
    });

    connect(bridge, &SessionBridge::topicsChanged, this, [this, later, known = std::size_t{0}]() mutable {
        const std::size_t count = cluster_.bridge().topics().size();
        if (std::exchange(known, count) != count && isVisible()) totals_->refresh();
        later();
    });

    // The headline changes together with the banner and the sidebar.
    connect(&Health::of(*bridge), &Health::changed, this,
            [this, soon, later, shown = api::Summary()]() mutable {
                const api::Summary& summary = Health::of(cluster_.bridge()).summary();
                if (std::exchange(shown, summary) == summary) return later();
                totals_->refresh();
                soon();
            });

    connect(&PlannedChanges::of(*bridge), &PlannedChanges::changed, this, within(0ms));
    connect(&Replay::of(*bridge), &Replay::changed, this, within(40ms));
    connect(&Replay::of(*bridge), &Replay::liveChanged, this, &HomePage::refresh);
}

void HomePage::open(const QStringList& path) {
    if (path.value(0) != "topic"_L1) return;
    topic_ = path.value(1).toStdString();
    refreshCanvas();

    bool hasPartition = false;
    const int partition = path.value(2).toInt(&hasPartition);
    if (hasPartition) canvas_->input().setCurrentPartition(partition);
}

void HomePage::chooseTopic(const QString& topic) {
    cluster_.navigator().replace({cluster_.key(), u"home"_s, {u"topic"_s, topic}});
}

bool HomePage::find() {
    toolbar_->openTopicList();
    return true;
}

void HomePage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    refresh();
}

bool HomePage::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::Resize)
        canvas_->setAvailableHeight(static_cast<QResizeEvent*>(event)->size().height());
    return false;
}

void HomePage::refreshWithin(std::chrono::milliseconds delay) {
    const bool isDueEarlier = canvasTimer_.isActive() && canvasTimer_.remainingTimeAsDuration() <= delay;
    if (isVisible() && !isDueEarlier) canvasTimer_.start(delay);
}

void HomePage::refresh() {
    totals_->refresh();
    refreshClients();
    refreshCanvas();
}

void HomePage::refreshCanvas() {
    const Replay& moment = Replay::of(cluster_.bridge());
    const std::shared_ptr<const PlanPreview> preview = PlannedChanges::of(cluster_.bridge()).preview();
    const CanvasOptions options{.topic = topic_,
                                .measure = toolbar_->measure(),
                                .preview = moment.isLive() ? preview.get() : nullptr,
                                .timeMs = moment.timeMs(),
                                .isPast = !moment.isLive()};

    canvas_->setState(canvasStateOf(moment.rows(), options));
    canvas_->setAddDisabledReason(membershipDisabledReason(cluster_));
    toolbar_->setState(canvas_->state());
}

void HomePage::refreshClients() {
    SessionBridge& bridge = cluster_.bridge();

    // Kafka has no API that lists the clients of a broker.
    clients_->setVisible(!cluster_.isExternal() || !bridge.applications().empty());
    if (Replay::of(bridge).isLive()) {
        clients_->setClients(summarizeClients(bridge.rows(), &Health::of(bridge)),
                             tr("No clients are connected."));
    } else
        clients_->setClients({}, tr("A replay does not show clients."));
}

void HomePage::tick() {
    // Clients are refreshed only here, so that short-lived ones do not flicker.
    refreshClients();
    clients_->advance();
    canvas_->advance(cluster_.bridge().rows());

    // The canvas shows for how long an AZ has been cut off.
    if (!cluster_.bridge().faults().empty()) refreshWithin(0ms);
}

} // namespace ui
