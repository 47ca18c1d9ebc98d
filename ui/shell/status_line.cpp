#include "ui/shell/status_line.h"

#include "analysis/text/cluster_text.h"
#include "api/rows/layout.h"
#include "platform/resources.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/health.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/problem_text.h"
#include "ui/core/style/format.h"
#include "ui/core/style/icons.h"
#include "ui/core/style/state_labels.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/elided_label.h"
#include "ui/features/components/component_monitor.h"
#include "ui/features/planning/ongoing_moves.h"
#include "ui/features/problems/problems_dock.h"

#include <QCheckBox>
#include <QDateTime>
#include <QEvent>
#include <QFile>
#include <QLabel>
#include <QStatusBar>
#include <QToolButton>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

QString clusterSizeText(const ClusterContext& cluster) {
    const api::ClusterRow& row = cluster.bridge().cluster();
    const Health* health = Health::find(cluster.bridge());
    const api::Summary now = health ? health->summary() : api::Summary{};
    const int brokers = std::max(now.brokers, static_cast<std::int32_t>(cluster.layout().broker_count()));
    const int controllers = static_cast<int>(cluster.bridge().controllers().size());

    QStringList parts;
    if (row.external) {
        parts << StatusLine::tr("External cluster");
    } else if (!cluster.isServed()) {
        parts << (row.capabilities.local_cluster ? StatusLine::tr("Local cluster")
                                                 : StatusLine::tr("Attached"));
    } else if (cluster.isActive()) {
        parts << StatusLine::tr("Running in another process");
    }
    if (row.external && !cluster.isRunning()) return parts.join(QString()) + u" · "_s + displayName(row);

    if (row.external && !row.external->kafka_version.empty())
        parts << u"Kafka "_s + qt(row.external->kafka_version);
    parts << (row.external && row.external->uses_zookeeper ? u"ZooKeeper"_s : u"KRaft"_s);

    QString nodes = cluster.isRunning() && now.brokers_online < now.brokers
                        ? StatusLine::tr("%1 of %2 broker(s) online", nullptr, format::plural(now.brokers))
                              .arg(now.brokers_online)
                              .arg(now.brokers)
                        : StatusLine::tr("%n broker(s)", nullptr, brokers);
    if (cluster.isRunning() && now.controllers_alive < now.controllers) {
        nodes += u", "_s + StatusLine::tr("%1 of %2 controller(s)", nullptr, format::plural(now.controllers))
                               .arg(now.controllers_alive)
                               .arg(now.controllers);
    } else if (controllers > 0) {
        nodes += u", "_s + StatusLine::tr("%n controller(s)", nullptr, controllers);
    }
    parts << nodes;

    if (!cluster.isRunning()) parts << displayName(row.state);
    return parts.join(u" · "_s);
}

} // namespace

StatusLine::StatusLine(QStatusBar& bar) : QObject(&bar) {
    health_ = new QToolButton(&bar);
    health_->setObjectName(u"health"_s);
    health_->setFont(style::font(style::Text::caption));
    health_->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    health_->setToolTip(tr("Show problems and injected faults"));
    health_->hide();

    connect(health_, &QToolButton::clicked, this, [this] {
        if (cluster_ && currentProblemCount(*cluster_) == 0 &&
            !cluster_->bridge().cluster().watch.alarms.empty())
            return cluster_->go(u"alarms"_s);
        emit problemsRequested();
    });
    connect(&style::Theme::instance(), &style::Theme::changed, this, &StatusLine::updateHealth);
    bar.addWidget(health_);
    bar.addWidget(plan_ = new PlanStatusButton(&bar));

    summary_ = new ElidedLabel(&bar);
    summary_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    clock_ = new QLabel(&bar);
    summary_->setFont(style::font(style::Text::caption));
    clock_->setFont(style::font(style::Text::caption));
    summary_->installEventFilter(this);
    bar.addWidget(summary_, 1);

    auto* internal = new QCheckBox(tr("Show internal"), &bar);
    internal->setObjectName(u"showInternal"_s);
    internal->setFont(style::font(style::Text::caption));
    internal->setToolTip(tr("Also list the topics, groups and clients in which Kafka, Connect, SQL and the "
                            "other services keep their own state. Their problems are always shown."));

    InternalItems& items = InternalItems::instance();
    internal->setChecked(items.areShown());
    connect(internal, &QCheckBox::toggled, &items, &InternalItems::setShown);
    connect(&items, &InternalItems::changed, internal,
            [internal, &items] { internal->setChecked(items.areShown()); });
    bar.addPermanentWidget(internal);

    bar.addPermanentWidget(clock_);
    bar.setSizeGripEnabled(false);

    timer_.setInterval(1000);
    connect(&timer_, &QTimer::timeout, this, &StatusLine::updateClockAndUsage);
    timer_.start();
    updateClockAndUsage();
}

void StatusLine::setCluster(ClusterContext* cluster) {
    plan_->setCluster(cluster);
    if (cluster_ == cluster) return;
    if (cluster_) {
        cluster_->bridge().disconnect(this);
        Health::of(cluster_->bridge()).disconnect(this);
    }

    cluster_ = cluster;
    if (cluster_) {
        connect(&cluster_->bridge(), &SessionBridge::clusterChanged, this, &StatusLine::update);
        connect(&Health::of(cluster_->bridge()), &Health::changed, this, &StatusLine::update);
    }

    update();
}

bool StatusLine::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::Resize)
        QMetaObject::invokeMethod(this, &StatusLine::update, Qt::QueuedConnection);
    return false;
}

void StatusLine::updateHealth() {
    health_->setVisible(cluster_ && cluster_->isRunning());
    if (health_->isHidden()) return;

    const auto& problems = Health::of(cluster_->bridge()).problems();
    const style::Colors& c = style::colors();
    const api::MonitoringRow& watch = cluster_->bridge().cluster().watch;

    const api::Summary& summary = Health::of(cluster_->bridge()).summary();
    QStringList parts;
    if (summary.verdict > api::Verdict::healthy) parts << translated(api::verdict_text(summary.verdict));
    if (summary.applications > api::ApplicationState::unknown)
        parts << tr("Applications: %1").arg(translated(api::application_state_text(summary.applications)));

    if (const int count = currentProblemCount(*cluster_)) parts << tr("%n problem(s)", nullptr, count);
    if (!watch.alarms.empty()) parts << tr("%1 in ALARM").arg(watch.alarms.size());
    if (isMetadataStale(cluster_->bridge().cluster(), QDateTime::currentMSecsSinceEpoch()))
        parts << tr("Stale");
    if (!watch.warnings.empty()) parts << tr("monitoring is degraded");
    if (parts.isEmpty() && !cluster_->bridge().faults().empty()) parts << tr("A fault is active");

    const bool fine = parts.isEmpty(),
               bad = !watch.alarms.empty() ||
                     (!problems.empty() && problems.front().severity == api::Severity::bad);
    health_->setIcon(style::icon(fine ? u"check"_s : u"warning"_s, (fine  ? c.ok
                                                                    : bad ? c.bad
                                                                          : c.warning)
                                                                       .text));
    health_->setText(fine ? tr("No problems") : parts.join(u", "_s));
    style::setTone(health_, fine ? style::Tone::ok : bad ? style::Tone::bad : style::Tone::warning);
}

void StatusLine::update() {
    updateHealth();

    QStringList parts;
    if (cluster_) {
        parts << clusterSizeText(*cluster_);
        if (const auto& external = cluster_->bridge().cluster().external) {
            const qint64 now = QDateTime::currentMSecsSinceEpoch();
            if (const qint64 observed = dataAge(*external, {api::DataKind::metadata}, now).observedMs)
                parts << tr("metadata read %1").arg(format::relativeTime(observed, now));
        }
        const std::string& note = cluster_->bridge().cluster().address_note;
        if (!note.empty()) parts << QString::fromStdString(note);
    }

    if (!usageText_.isEmpty()) parts << usageText_;
    if (cluster_) {
        for (const api::ServiceStatus& service : cluster_->bridge().cluster().features.statuses()) {
            if (service.memory_bytes > 0)
                parts << serviceText(service.id).shortName + u' ' + format::bytes(service.memory_bytes);
        }
    }
    if (cluster_) {
        if (const QString used = ComponentMonitor::of(cluster_->account()).usageText(); !used.isEmpty())
            parts << used;
    }

    const auto line = [&parts] { return parts.join(u" · "_s); };
    summary_->setToolTip(line());
    while (summary_->isVisible() && parts.size() > 1 &&
           summary_->fontMetrics().horizontalAdvance(line()) > summary_->width())
        parts.removeLast();
    summary_->setText(line());
}

void StatusLine::updateClockAndUsage() {
    const QDateTime now = QDateTime::currentDateTime();
    clock_->setText(tr("%1 local time").arg(now.toString(u"HH:mm:ss"_s)));
    clock_->setToolTip(format::absoluteTime(now.toMSecsSinceEpoch()));

    if (const auto used = usage()) {
        const qint64 ms = now.toMSecsSinceEpoch();
        if (lastSampleAtMs_ > 0 && ms > lastSampleAtMs_) {
            const double cores =
                (used->cpuSeconds - lastCpuSeconds_) * 1000 / static_cast<double>(ms - lastSampleAtMs_);
            usageText_ = tr("this process %1, %2 core")
                             .arg(format::bytes(used->residentBytes),
                                  QString::number(cores, 'f', cores < 0.1 ? 2 : 1));
        }

        lastCpuSeconds_ = used->cpuSeconds;
        lastSampleAtMs_ = ms;
    }

    update();
}

std::optional<StatusLine::Usage> StatusLine::usage() {
    const auto resident = platform::resident_bytes();
    const auto cpu = platform::process_cpu_usage();
    if (!resident || !cpu) return std::nullopt;

    return Usage{*resident, static_cast<double>(cpu->user_us + cpu->system_us) / 1e6};
}

} // namespace ui
