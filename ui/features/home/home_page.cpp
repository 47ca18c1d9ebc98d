#include "ui/features/home/home_page.h"

#include "api/analysis/internal.h"
#include "ui/core/bridge/health.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/count_text.h"
#include "ui/core/models/data_status.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/state_labels.h"
#include "ui/features/canvas/az_canvas.h"
#include "ui/features/dashboards/chart_set.h"
#include "ui/features/dashboards/stat_strip.h"
#include "ui/features/faults/operations.h"
#include "ui/features/faults/what_if_dialog.h"
#include "ui/features/home/default_port.h"
#include "ui/features/home/msk_status.h"
#include "ui/features/home/top_topics.h"
#include "ui/features/load_generators/load_generator_actions.h"
#include "ui/features/msk/cost_page.h"
#include "ui/features/partitions/reassign_dialog.h"

#include <QGridLayout>
#include <QStackedWidget>
#include <chrono>

namespace ui {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

enum StatIndex { health, brokers, topics, partitions, underReplicated, records, produce, consume, storage };

struct Totals {
    double in = 0, out = 0;
    std::int64_t used = 0, size = 0;
    api::SplitCount topics, partitions, replicas;
    std::int64_t records = 0; ///< Without hidden topics.
    bool areRecordsPartial = false;
    bool isSizeKnown = true; ///< Kafka reports the size of a disk since 3.3 (KIP-827).
    bool known = false;      ///< False if the cluster is stopped and has not reported its topics.
};

Totals totalsOf(const SessionBridge& bridge) {
    Totals t;
    for (const auto& [key, row] : bridge.brokers()) {
        t.in += row.bytes_in_rate;
        t.out += row.bytes_out_rate;
        t.used += row.disk_used;
        t.size += row.disk_size;
        t.isSizeKnown &= row.disk_size > 0 || row.state == api::NodeState::offline;
    }

    for (const auto& [key, row] : bridge.topics()) {
        const bool isInternal = api::is_internal_topic(key.name);
        t.topics.add(isInternal);
        t.partitions.add(isInternal, row.partitions);
        t.replicas.add(isInternal, std::int64_t{row.partitions} * row.replication_factor);
        if (isTopicHidden(key.name)) continue;

        t.records += row.records;
        t.areRecordsPartial |= row.records_unknown;
    }

    t.known = bridge.cluster().state == api::ClusterState::running || !bridge.topics().empty();
    t.known &= isKnown(bridge.cluster(), api::DataKind::metadata);
    return t;
}

/// Shows the topic, partition and record totals, which are unknown before the first start.
void showContentTotals(StatStrip& strip, const Totals& t) {
    const auto figure = [&](std::int64_t count) {
        return t.known ? format::number(count) : QString(format::none);
    };

    strip.set(topics, figure(shownCount(t.topics)), {}, style::Tone::normal, splitCountText(t.topics));
    strip.set(partitions, figure(shownCount(t.partitions)), {}, style::Tone::normal,
              splitCountText(t.partitions) + u'\n' + replicaCountText(t.replicas));
    strip.set(records,
              t.known ? sumText(format::shortNumber(static_cast<double>(t.records)), t.areRecordsPartial)
                      : QString(format::none),
              {}, style::Tone::normal,
              HomePage::tr("%1 records: high watermark minus log start offset, summed over partitions. An "
                           "upper bound for compacted topics.")
                  .arg(figure(t.records)));
}

style::Tone stateTone(api::ClusterState state) {
    switch (state) {
    case api::ClusterState::running:
        return style::Tone::ok;
    case api::ClusterState::failed:
        return style::Tone::bad;
    default:
        return style::Tone::muted;
    }
}

style::Tone toneOf(api::Verdict verdict) {
    if (verdict == api::Verdict::healthy) return style::Tone::ok;
    if (verdict == api::Verdict::maintenance) return style::Tone::normal;
    return verdict < api::Verdict::client_failing ? style::Tone::warning : style::Tone::bad;
}

/// Rounds a forecast to one or two digits of its largest unit, since it is only an estimate.
QString roundedDuration(double seconds) {
    double unit = seconds >= 86'400 ? 86'400 : seconds >= 3600 ? 3600 : seconds >= 60 ? 60 : 1;
    if (seconds >= 25 * unit) unit *= seconds >= 125 * unit ? 50 : 10;
    return format::durationMs(qRound64(seconds / unit) * qRound64(unit) * 1000);
}

/// Whether the forecast is near enough to be shown in place of the disk size.
bool isDiskWarning(const api::DiskForecast& forecast) {
    constexpr double year = 365 * 86'400;
    return forecast.outcome >= api::DiskForecast::Outcome::fills && forecast.seconds < year;
}

QString forecastText(const api::DiskForecast& forecast) {
    switch (forecast.outcome) {
    case api::DiskForecast::Outcome::idle:
        break;
    case api::DiskForecast::Outcome::measuring:
        return HomePage::tr("measuring the growth");
    case api::DiskForecast::Outcome::limited_by_retention:
        return HomePage::tr("limited by retention");
    case api::DiskForecast::Outcome::fills:
        return isDiskWarning(forecast)
                   ? HomePage::tr("full in about %1").arg(roundedDuration(forecast.seconds))
                   : HomePage::tr("not full within a year");
    case api::DiskForecast::Outcome::full:
        return HomePage::tr("a disk is full");
    }
    return HomePage::tr("not filling up");
}

/// Replaces the values that an external cluster does not report.
void showUnknownTotals(StatStrip& strip, const api::ClusterRow& cluster, const Totals& t) {
    const QString none(format::none);
    const auto unknown = [&](StatIndex index, const QString& why) {
        strip.set(index, none, {}, style::Tone::muted, why);
    };

    if (isMetadataStale(cluster, QDateTime::currentMSecsSinceEpoch()))
        strip.set(health, HomePage::tr("Stale"), {}, style::Tone::warning);
    if (!t.known)
        for (const StatIndex index : {brokers, underReplicated}) unknown(index, {});

    if (!isKnown(cluster, api::DataKind::offsets))
        unknown(records, dataUnavailableReason(cluster, api::DataKind::offsets));
    if (!isBytesInKnown(cluster)) unknown(produce, dataUnavailableReason(cluster, api::DataKind::log_sizes));
    if (!isBytesOutKnown(cluster)) {
        unknown(consume,
                HomePage::tr("Kafka's APIs do not report this rate. Edit the connection and enter the "
                             "brokers' Prometheus ports."));
    }

    if (!isKnown(cluster, api::DataKind::log_sizes)) {
        unknown(storage, dataUnavailableReason(cluster, api::DataKind::log_sizes));
    } else if (!t.isSizeKnown || t.size == 0) {
        strip.set(storage, format::bytes(t.used), {}, style::Tone::normal,
                  HomePage::tr("The brokers do not report the size of their disks."));
    }
}

QString capitalised(QString word) {
    if (!word.isEmpty()) word[0] = word[0].toUpper();
    return word;
}

/// Names the first failing client and the cause. Once dismissed, it stays hidden until the cause changes.
Banner* makeFailingClientBanner(ClusterContext& cluster, QWidget* parent) {
    auto* banner = new Banner(parent);
    banner->setObjectName(u"failingClient"_s);

    Health& health = Health::of(cluster.bridge());
    const auto first = [&health]() -> const api::Problem* {
        const bool fails = !health.problems().empty() && health.problems().front().client &&
                           health.problems().front().severity == api::Severity::bad;
        return fails ? &health.problems().front() : nullptr;
    };

    auto refresh = [banner, first, &cluster, &health, shown = QString()]() mutable {
        QString message = first() ? textOf(*first(), cluster.bridge().rows(), 0).title : QString();
        const auto failing = std::ranges::count_if(health.problems(), [](const api::Problem& it) {
            return it.client && it.severity == api::Severity::bad;
        });
        if (first() && failing > 1)
            message += u" · "_s + HomePage::tr("%n more failing", nullptr, static_cast<int>(failing - 1));

        if (std::exchange(shown, message) == message) return;
        if (message.isEmpty()) return banner->hide();
        banner->showMessage(Banner::Kind::bad, message, HomePage::tr("Show client"));
    };

    refresh();
    QObject::connect(&health, &Health::changed, banner, refresh);
    QObject::connect(banner, &Banner::triggered, banner, [first, &cluster] {
        if (first()) cluster.go(u"clients"_s, {qt(first()->client->name.id)});
    });
    return banner;
}

} // namespace

HomePage::HomePage(ClusterContext& cluster, QWidget* parent) : Page(parent), cluster_(cluster) {
    build();

    SessionBridge& bridge = cluster_.bridge();
    const auto all = [this] {
        refreshTotals();
        refreshCanvas();
        refreshNextStep();
    };
    connect(&bridge, &SessionBridge::clusterChanged, this, all);

    // Changes of state are repainted at most every 100 ms, which still looks immediate.
    refreshTimer_.setSingleShot(true);
    refreshTimer_.setInterval(100ms);
    connect(&refreshTimer_, &QTimer::timeout, this, [this] {
        if (!isVisible()) return;
        refreshTotals();
        refreshCanvas();
    });

    const auto soon = [this] {
        if (!refreshTimer_.isActive()) refreshTimer_.start();
    };

    // Rates and offsets change all the time, and repainting for each change would take a fifth of a core.
    auto* figuresTimer = new QTimer(this);
    figuresTimer->setSingleShot(true);
    connect(figuresTimer, &QTimer::timeout, this, soon);

    const auto within = [figuresTimer](std::chrono::milliseconds delay) {
        return [figuresTimer, delay] {
            if (!figuresTimer->isActive() || figuresTimer->remainingTimeAsDuration() > delay)
                figuresTimer->start(delay);
        };
    };
    const auto later = within(900ms);

    connect(&bridge, &SessionBridge::controllersChanged, this, later);
    connect(&bridge, &SessionBridge::brokersChanged, this, later);
    connect(&bridge, &SessionBridge::applicationsChanged, this, later);
    connect(&bridge, &SessionBridge::linksChanged, this,
            within(5s)); // Heartbeats change them even when idle.
    connect(&bridge, &SessionBridge::partitionsChanged, this,
            [this, later](const auto& changed, const auto& gone) {
                for (const auto* keys : {&changed, &gone})
                    forecaster_.sample(cluster_.bridge().rows(), *keys, QDateTime::currentMSecsSinceEpoch());
                later();
            });

    connect(&bridge, &SessionBridge::faultsChanged, this, soon);
    connect(&bridge, &SessionBridge::reachChanged, this, soon);

    // The headline changes together with the banner and the sidebar.
    connect(&Health::of(bridge), &Health::changed, this,
            [this, soon, later, shown = api::Summary()]() mutable {
                const api::Summary& summary = Health::of(cluster_.bridge()).summary();
                if (std::exchange(shown, summary) == summary) return later();
                refreshTotals();
                soon();
            });

    connect(&bridge, &SessionBridge::topicsChanged, this, [this, later, known = std::size_t{0}]() mutable {
        const std::size_t count = cluster_.bridge().topics().size();
        if (std::exchange(known, count) != count && isVisible()) refreshTotals();
        later();
        refreshNextStep();
    });

    tickTimer_.setInterval(1s);
    connect(&tickTimer_, &QTimer::timeout, this, &HomePage::tick);
    tickTimer_.start();

    all();
}

void HomePage::build() {
    statStrip_ = new StatStrip(this);
    for (const QString& caption :
         {tr("Health"), tr("Brokers"), tr("Topics"), tr("Partitions"), tr("Under-replicated"), tr("Records"),
          tr("Produce"), tr("Consume"), tr("Storage")})
        statStrip_->add(caption);

    canvas_ = new AzCanvas(this);
    canvas_->setHealth(Health::of(cluster_.bridge()));

    connect(canvas_, &AzCanvas::nodeMenu, this, &HomePage::showNodeMenu);
    connect(canvas_, &AzCanvas::azMenu, this, &HomePage::showAzMenu);
    connect(canvas_, &AzCanvas::addBrokerRequested, this,
            [this](const std::string& az) { addBrokerAction(cluster_, az).run(&cluster_, window()); });
    connect(canvas_, &AzCanvas::linkMenu, this,
            [this](const std::string& a, const std::string& b, const QPoint& at) {
                auto* menu = new QMenu(this);
                fillMenu(*menu, cluster_, linkFaults(cluster_, a, b), window());
                popUp(menu, at);
            });

    connect(canvas_, &AzCanvas::nodeActivated, this, [this](const api::NodeRef& node) {
        if (node.kind == api::NodeKind::broker)
            cluster_.go(u"partitions"_s, {u"broker"_s, QString::number(node.id)});
    });
    connect(canvas_, &AzCanvas::loadGeneratorActivated, this,
            [this](std::int32_t id) { cluster_.go(u"applications"_s, {QString::number(id)}); });
    connect(canvas_, &AzCanvas::loadGeneratorMenu, this, &HomePage::showLoadGeneratorMenu);

    auto* content = new QWidget;
    QVBoxLayout* column = beginColumn(content);
    column->addWidget(canvas_);
    column->addWidget(buildTraffic(), 1);
    if (!cluster_.isExternal()) column->addWidget(makeCostCard(cluster_, content));

    QVBoxLayout* page = beginColumn(this);
    if (!cluster_.isExternal()) page->addWidget(makeMskStatus(cluster_, this));
    page->addWidget(makeFailingClientBanner(cluster_, this));
    page->addWidget(statStrip_);
    page->addWidget(makeDefaultPortLabel(cluster_, this));
    page->addWidget(makeScrollArea(content, this), 1);
}

QWidget* HomePage::buildTraffic() {
    auto* row = new QWidget(this);
    nextStepStack_ = new QStackedWidget(row);
    stoppedPlaceholder_ = new EmptyState(nextStepStack_);
    noTopicsPlaceholder_ = new EmptyState(nextStepStack_);

    // Compact, so that the next step stays visible in a small window.
    for (EmptyState* state : {stoppedPlaceholder_, noTopicsPlaceholder_}) state->setCompact();
    topTopics_ = new TopTopics(cluster_, nextStepStack_);

    for (QWidget* page :
         {static_cast<QWidget*>(stoppedPlaceholder_), static_cast<QWidget*>(noTopicsPlaceholder_)}) {
        auto* card = new Card(nextStepStack_);
        card->body()->addWidget(page);
        nextStepStack_->addWidget(card);
    }
    nextStepStack_->addWidget(topTopics_);

    stoppedPlaceholder_->set(u"play"_s, {}, {}, tr("Start"));
    stoppedPlaceholder_->button()->setObjectName(u"homeStart"_s);
    noTopicsPlaceholder_->set(u"topics"_s, tr("No topics yet"),
                              tr("A topic holds records in partitions, spread over the brokers."),
                              tr("Create topic…"), tr("Load sample"));

    connect(stoppedPlaceholder_, &EmptyState::triggered, this,
            [this] { cluster_.run(cluster_.isExternal() ? u"context.refresh"_s : u"cluster.start"_s); });
    connect(noTopicsPlaceholder_, &EmptyState::triggered, this, [this] { cluster_.run(u"topic.create"_s); });
    connect(noTopicsPlaceholder_, &EmptyState::secondTriggered, this,
            [this] { cluster_.run(u"application.sample"_s); });

    auto* grid = new QGridLayout(row);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(10);

    auto* charts = new ChartSet(cluster_, *this, 3s);
    const auto chart = [&](const QString& title, const char* metric,
                           api::Dimension by = api::Dimension::broker) {
        return charts->add({title.toStdString(), {metric, by}}, row);
    };

    grid->addWidget(chart(tr("Bytes in"), "BytesInPerSec"), 0, 0, 1, 2);
    grid->addWidget(nextStepStack_, 0, 2);

    // Kafka's APIs report no request times.
    grid->addWidget(cluster_.isExternal() ? chart(tr("Records in"), "MessagesInPerSec")
                                          : chart(tr("Produce time, p99"), "ProduceTotalTimeMsP99"),
                    1, 0);
    grid->addWidget(chart(tr("Consumer lag"), "SumOffsetLag", api::Dimension::group), 1, 1);
    diskChart_ = chart(tr("Disk used"), "KafkaDataLogsDiskUsed");
    grid->addWidget(diskChart_, 1, 2);
    for (int column = 0; column < 3; ++column) grid->setColumnStretch(column, 1);

    connect(charts, &ChartSet::spanChosen, this, [this] { cluster_.go(u"dashboards"_s, {u"cluster"_s}); });
    return row;
}

void HomePage::showNodeMenu(const api::NodeRef& node, const QPoint& at) {
    auto* menu = new QMenu(this);
    if (node.kind == api::NodeKind::broker) {
        fillBrokerMenu(*menu, cluster_, node.id, window());
        menu->addSeparator();
    }
    showMenu(menu, nodeFaults(cluster_, node), {api::LossKind::node, {}, node}, at);
}

void HomePage::showAzMenu(const std::string& az, const QPoint& at) {
    auto* menu = new QMenu(this);
    fillMenu(*menu, cluster_, {addBrokerAction(cluster_, az)}, window());
    menu->addSeparator();
    showMenu(menu, azFaults(cluster_, az), {api::LossKind::az, az, {}}, at);
}

void HomePage::showLoadGeneratorMenu(std::int32_t id, const QPoint& at) {
    const auto found = cluster_.bridge().applications().find({id});
    if (found == cluster_.bridge().applications().end()) return;
    auto* menu = new QMenu(this);
    fillMenu(*menu, cluster_, loadGeneratorActions(cluster_, found->second), window());
    popUp(menu, at);
}

void HomePage::showMenu(QMenu* menu, const std::vector<ActionInfo>& faults, const api::Loss& loss,
                        const QPoint& at) {
    menu->setObjectName(u"canvasMenu"_s);
    QAction* ask = menu->addAction(tr("What if %1?").arg(lossText(loss)), this,
                                   [this, loss] { WhatIfDialog::show(cluster_, loss, window()); });
    ask->setEnabled(cluster_.isRunning());
    menu->addSeparator();
    fillMenu(*menu, cluster_, faults, window());
    popUp(menu, at);
}

void HomePage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    refreshTotals();
    refreshCanvas();
    tick();
}

void HomePage::refreshTotals() {
    const SessionBridge& bridge = cluster_.bridge();
    const api::ClusterState now = bridge.cluster().state;
    const Totals t = totalsOf(bridge);

    const Health& judged = Health::of(cluster_.bridge());
    const api::Summary& summary = judged.summary();
    const bool isPlanned = summary.verdict == api::Verdict::maintenance;
    const bool hasOfflineBrokers =
        now == api::ClusterState::running && summary.brokers_online < summary.brokers;

    const auto in = format::byteRateParts(t.in);
    const auto out = format::byteRateParts(t.out);
    const double full = t.size > 0 ? static_cast<double>(t.used) / static_cast<double>(t.size) : 0;

    QStringList why;
    for (const api::Problem& it : judged.problems())
        why << textOf(it, bridge.rows(), QDateTime::currentMSecsSinceEpoch()).title;
    if (now == api::ClusterState::running)
        statStrip_->set(health, displayName(summary.verdict), {}, toneOf(summary.verdict), why.join(u'\n'));
    else
        statStrip_->set(health, capitalised(displayName(bridge.cluster())), {}, stateTone(now));

    const auto [missing, internal] = underReplicatedCounts(summary);
    statStrip_->set(underReplicated, format::number(missing),
                    internal > 0 ? tr("+ %1 internal").arg(format::number(internal)) : QString(),
                    missing + internal > 0 && !isPlanned ? style::Tone::warning : style::Tone::normal,
                    tr("Partitions that have out-of-sync replicas or are offline"));
    statStrip_->set(brokers, format::number(summary.brokers_online), tr("of %1").arg(summary.brokers),
                    hasOfflineBrokers && !isPlanned ? style::Tone::warning : style::Tone::normal);

    statStrip_->set(produce, in.number, in.unit);
    statStrip_->set(consume, out.number, out.unit);
    showContentTotals(*statStrip_, t);

    const bool running = now == api::ClusterState::running;
    const api::DiskForecast forecast =
        running ? forecaster_.forecast(bridge.rows(), QDateTime::currentMSecsSinceEpoch())
                : api::DiskForecast();
    if (!cluster_.isExternal()) diskChart_->setNote(running ? forecastText(forecast) : QString());
    statStrip_->set(
        storage, t.known ? format::percent(full) : QString(format::none),
        isDiskWarning(forecast) ? tr("used · %1").arg(forecastText(forecast))
                                : tr("of %1").arg(format::bytes(t.size)),
        full > 0.95 || forecast.outcome == api::DiskForecast::Outcome::full ? style::Tone::bad
        : full > 0.85                                                       ? style::Tone::warning
                                                                            : style::Tone::normal,
        tr("%1 of %2 used. The forecast uses the produce rate of the last minutes, without bursts, and each "
           "topic's retention.")
            .arg(format::bytes(t.used), format::bytes(t.size)));

    if (cluster_.isExternal()) showUnknownTotals(*statStrip_, bridge.cluster(), t);
}

void HomePage::refreshCanvas() {
    const SessionBridge& bridge = cluster_.bridge();
    canvas_->setRows(bridge.rows(), QDateTime::currentMSecsSinceEpoch());
    canvas_->setAddDisabledReason(faultsDisabledReason(cluster_));
}

void HomePage::refreshNextStep() {
    const api::ClusterRow& row = cluster_.bridge().cluster();
    const bool running = row.state == api::ClusterState::running;
    if (running) {
        nextStepStack_->setCurrentIndex(totalsOf(cluster_.bridge()).topics == 0 ? 1 : 2);
        return;
    }

    nextStepStack_->setCurrentIndex(0);
    if (cluster_.isExternal()) {
        return stoppedPlaceholder_->set(u"plug"_s, capitalised(displayName(row)), {},
                                        row.state == api::ClusterState::failed ? tr("Try again") : QString());
    }

    const bool moving = row.state == api::ClusterState::starting || row.state == api::ClusterState::stopping;
    const bool failed = row.state == api::ClusterState::failed;
    const QString name = cluster_.name();
    const QString title = row.state == api::ClusterState::starting   ? tr("%1 is starting").arg(name)
                          : row.state == api::ClusterState::stopping ? tr("%1 is stopping").arg(name)
                          : failed                                   ? tr("%1 did not start").arg(name)
                                                                     : tr("%1 is stopped").arg(name);
    const QString message = failed ? QString::fromStdString(row.failure)
                            : moving
                                ? QString()
                                : tr("Its records stay on disk. Start it so that Kafka clients can connect.");

    stoppedPlaceholder_->set(failed ? u"warning"_s : u"play"_s, title, message,
                             moving   ? QString()
                             : failed ? tr("Try again")
                                      : tr("Start"));
}

void HomePage::tick() {
    canvas_->advance(cluster_.bridge().rows());
    // Update the time for which an AZ has been cut off.
    if (isVisible() && !cluster_.bridge().faults().empty()) refreshCanvas();
}

} // namespace ui
