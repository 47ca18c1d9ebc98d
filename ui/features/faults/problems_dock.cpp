#include "ui/features/faults/problems_dock.h"

#include "api/commands/fault_commands.h"
#include "api/commands/security_commands.h"
#include "api/rows/layout.h"
#include "api/rows/schema_registry_row.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/style/format.h"
#include "ui/core/style/theme.h"
#include "ui/core/widgets/card.h"
#include "ui/core/widgets/empty_state.h"
#include "ui/core/widgets/layouts.h"
#include "ui/core/widgets/painting.h"
#include "ui/features/faults/fault_actions.h"
#include "ui/features/faults/operations.h"
#include "ui/features/faults/what_if_dialog.h"
#include "ui/features/pipelines/pipeline_monitor.h"

#include <QDateTime>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>
#include <chrono>

namespace ui {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const style::StateColors& colorsOf(api::Severity severity) {
    const style::Colors& c = style::colors();
    switch (severity) {
    case api::Severity::bad:
        return c.bad;
    case api::Severity::warning:
        return c.warning;
    case api::Severity::info:
        break;
    }
    return c.info;
}

QString severityName(api::Severity severity) {
    switch (severity) {
    case api::Severity::bad:
        return ProblemsDock::tr("serious");
    case api::Severity::warning:
        return ProblemsDock::tr("warning");
    case api::Severity::info:
        break;
    }
    return ProblemsDock::tr("notice");
}

/// The link opens the pipeline, so its remedy is not used.
ProblemText pipelineProblemText(const PipelineStatus& pipeline) {
    return {u"%1: %2"_s.arg(pipelineName(pipeline), qt(pipeline.problem)),
            qt(pipeline.fix),
            {{.text = ProblemsDock::tr("Show pipeline"), .remedy = {}}}};
}

void showStorageOf(ClusterContext& cluster, const api::PartitionSet& set) {
    if (!set.named.empty() &&
        std::ranges::count(set.named, set.named.front().topic, &api::PartitionKey::topic) == set.count)
        return cluster.go(u"topic"_s, {QString::fromStdString(set.named.front().topic), u"storage"_s});
    cluster.go(u"storage"_s);
}

std::size_t registryProblemCount(const ClusterContext& cluster) {
    return cluster.isRunning() &&
                   !cluster.bridge().cluster().features.get<api::SchemaRegistryRow>().problem.empty()
               ? 1
               : 0;
}

} // namespace

int currentProblemCount(const ClusterContext& cluster) {
    const Health* health = Health::find(cluster.bridge());
    const PipelineMonitor* pipelines = PipelineMonitor::find(cluster);
    const auto unplanned = health ? std::ranges::count(health->problems(), false, &api::Problem::planned) : 0;
    return static_cast<int>(static_cast<std::size_t>(unplanned) + registryProblemCount(cluster) +
                            (pipelines ? pipelines->withProblems().size() : 0));
}

void applyRemedy(ClusterContext& cluster, const api::Problem& problem, const ProblemLink& link,
                 QWidget* window) {
    switch (link.remedy) {
    case Remedy::undo_fault:
        if (link.fault) submitOrReport(cluster, api::LiftFault{*link.fault}, window);
        return;
    case Remedy::what_if:
        if (problem.node) WhatIfDialog::show(cluster, {api::LossKind::node, {}, *problem.node}, window);
        return;
    case Remedy::timeline:
        showPanelTab(window, u"timeline"_s);
        return;
    case Remedy::dismiss:
        submitOrReport(cluster, api::DismissLosses{}, window);
        return;
    case Remedy::restart: {
        const api::ClusterRow& row = cluster.bridge().cluster();
        api::ListenerPlan plan = row.layout->listeners;
        // Keep the current value: requesting a blocked one would approve it.
        plan.reach = row.security.plan.reach;
        submitOrReport(cluster, api::SwitchListeners{plan}, window);
        return;
    }
    case Remedy::certificates:
        cluster.go(u"security"_s, {u"certificates"_s});
        return;
    case Remedy::grow_storage:
        if (problem.node) growStorage(cluster, problem.node->id, window);
        return;
    case Remedy::storage:
        return showStorageOf(cluster, problem.partitions);
    case Remedy::service: {
        const ServiceText& service = serviceText(problem.service);
        return cluster.navigator().open({cluster.key(), service.page, service.path});
    }
    case Remedy::transactions:
        cluster.go(u"transactions"_s, {});
        return;
    case Remedy::access:
        cluster.go(u"security"_s, {u"access"_s});
        return;
    case Remedy::keys:
        cluster.go(u"security"_s, {u"keys"_s});
        return;
    case Remedy::client:
        return cluster.go(u"clients"_s, {qt(problem.client->name.id)});
    case Remedy::denied:
        return cluster.go(u"security"_s,
                          {u"refusals"_s, problem.client ? qt(problem.client->name.id) : QString()});
    case Remedy::group:
        return cluster.go(u"group"_s, {qt(problem.client->health.group)});
    case Remedy::partitions:
        break;
    }

    if (problem.partitions.count == 1) {
        const api::PartitionKey& key = problem.partitions.named.front();
        cluster.go(u"partitions"_s,
                   {u"partition"_s, QString::fromStdString(key.topic), QString::number(key.partition)});
        return;
    }

    using api::PartitionState;
    if (!problem.losses.empty()) {
        cluster.go(u"partitions"_s, {u"topic"_s, QString::fromStdString(problem.losses.front().key.topic)});
        return;
    }

    QStringList path{u"state"_s};
    if (problem.kind == api::ProblemKind::partitions_offline) path << keyOf(PartitionState::offline);
    if (problem.kind == api::ProblemKind::writes_refused) path << keyOf(PartitionState::under_min_isr);
    if (problem.kind == api::ProblemKind::writes_wait) path << keyOf(PartitionState::writes_wait);
    if (problem.kind == api::ProblemKind::min_isr_unknown) path << keyOf(PartitionState::min_isr_unknown);
    if (problem.kind == api::ProblemKind::under_replicated) path << keyOf(PartitionState::under_replicated);
    if (problem.kind == api::ProblemKind::under_replicated || problem.kind == api::ProblemKind::at_min_isr)
        path << keyOf(PartitionState::at_min_isr);

    cluster.go(u"partitions"_s, path);
}

ProblemCard::ProblemCard(QWidget* parent) : QWidget(parent) {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(16, 6, 10, 6);

    auto* column = new QVBoxLayout;
    column->setSpacing(2);
    title_ = makeNote({}, this, style::Text::strong, style::Tone::normal);
    detail_ = makeNote({}, this, style::Text::caption);
    column->addWidget(title_);
    column->addWidget(detail_);

    linkColumn_ = new QVBoxLayout;
    linkColumn_->setSpacing(0);
    row->addLayout(column, 1);
    row->addLayout(linkColumn_);

    QSizePolicy tall(QSizePolicy::Preferred, QSizePolicy::Minimum);
    tall.setHeightForWidth(true);
    setSizePolicy(tall);
}

void ProblemCard::set(api::Severity severity, const ProblemText& text) {
    if (std::exchange(severity_, severity) != severity) update();
    if (title_->text() != text.title) title_->setText(text.title);
    setOptionalText(detail_, text.detail);

    while (links_.size() > text.links.size()) {
        delete links_.back();
        links_.pop_back();
    }

    while (links_.size() < text.links.size()) {
        auto* link = new QPushButton(this);
        style::setKind(link, "link"_L1);
        const int index = static_cast<int>(links_.size());
        connect(link, &QPushButton::clicked, this, [this, index] { emit linkClicked(index); });

        linkColumn_->addWidget(link);
        linkColumn_->setAlignment(link, Qt::AlignRight);
        links_.push_back(link);
    }

    for (std::size_t i = 0; i < links_.size(); ++i) {
        const QString shown = text.links[i].text + u" ›"_s;
        if (links_[i]->text() != shown) links_[i]->setText(shown);
        links_[i]->setAccessibleName(u"%1: %2"_s.arg(text.title, text.links[i].text));
    }

    setAccessibleName(u"%1: %2"_s.arg(severityName(severity_), text.title));
    setAccessibleDescription(text.detail);
}

void ProblemCard::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    drawCard(painter, rect(), colorsOf(severity_).shape);
}

ProblemsDock::ProblemsDock(ClusterContext& cluster, QWidget* parent) : Page(parent), cluster_(cluster) {
    title_ = new QLabel(this);
    title_->setWordWrap(true); // A long translation would push the cards under the scroll bar.
    style::styleLabel(title_, style::Text::caption, style::Tone::muted);

    healthyPlaceholder_ = new EmptyState(u"check"_s, {}, {}, {}, this);
    healthyPlaceholder_->setCompact();

    auto* content = new QWidget;
    content->setProperty("ground", u"none"_s);
    problemsLayout_ = new QVBoxLayout;
    problemsLayout_->setSpacing(8);

    faultsTitle_ = makeLabel(tr("Injected faults"), content, style::Text::strong);
    undoAllButton_ = new QPushButton(tr("Undo all"), content);
    undoAllButton_->setObjectName(u"undoAll"_s);
    style::setKind(undoAllButton_, "link"_L1);
    connect(undoAllButton_, &QPushButton::clicked, this,
            [this] { submitOrReport(cluster_, api::LiftAllFaults{}, window()); });

    faultsLayout_ = new QVBoxLayout;
    faultsLayout_->setSpacing(6);
    auto* head = new QHBoxLayout;
    head->addWidget(faultsTitle_, 1);
    head->addWidget(undoAllButton_);

    auto* problems = new QVBoxLayout;
    problems->addWidget(buildMaintenance(content));
    problems->addWidget(title_);
    problems->addWidget(healthyPlaceholder_);
    problems->addLayout(problemsLayout_);

    auto* injected = new QVBoxLayout;
    injected->addLayout(head);
    injected->addLayout(faultsLayout_);

    for (QVBoxLayout* column : {problems, injected}) {
        column->setSpacing(4);
        column->addStretch(1);
    }

    columns_ = new QHBoxLayout(content);
    columns_->setContentsMargins(4, 0, 4, 0);
    columns_->setSpacing(12);
    columns_->addLayout(problems, 2);
    columns_->addLayout(injected);

    QScrollArea* scroll = makeScrollArea(content, this);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    beginColumn(this)->addWidget(scroll);

    connect(&Health::of(cluster_.bridge()), &Health::changed, this, &ProblemsDock::refresh);
    connect(&cluster_.bridge(), &SessionBridge::faultsChanged, this, &ProblemsDock::refreshFaults);
    connect(&cluster_.bridge(), &SessionBridge::faultsChanged, this, &ProblemsDock::refresh);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &ProblemsDock::refresh);

    tickTimer_.setInterval(1s);
    connect(&tickTimer_, &QTimer::timeout, this, [this] {
        if (isVisible() && (!cards_.empty() || !shownFaults_.empty())) refresh();
        if (isVisible()) refreshMaintenance();
    });
    tickTimer_.start();

    // Stay visible briefly, so that the user sees that the cluster has recovered.
    hideTimer_.setSingleShot(true);
    hideTimer_.setInterval(3s);
    connect(&hideTimer_, &QTimer::timeout, this, [this] { setQuiet(isEmpty()); });

    quiet_ = isEmpty();
    refresh();
    refreshFaults();
}

bool ProblemsDock::isEmpty() const {
    SessionBridge& bridge = cluster_.bridge();
    return currentProblemCount(cluster_) == 0 && bridge.faults().empty() && !bridge.cluster().maintenance;
}

void ProblemsDock::updateAutoHide() {
    if (!isEmpty()) {
        hideTimer_.stop();
        setQuiet(false);
    } else if (!quiet_ && !hideTimer_.isActive()) {
        hideTimer_.start();
    }
}

void ProblemsDock::setQuiet(bool quiet) {
    if (quiet_ == quiet) return;
    quiet_ = quiet;
    emit quietChanged();
}

QWidget* ProblemsDock::buildMaintenance(QWidget* parent) {
    auto* card = new Card(tr("Rolling restart"), parent);

    maintenanceText_ = new QLabel(card);
    maintenanceText_->setWordWrap(true);
    maintenanceBar_ = new QProgressBar(card);
    maintenanceBar_->setTextVisible(false);

    auto* stop = new QPushButton(tr("Stop restarting"), card);
    style::setKind(stop, "link"_L1);
    connect(stop, &QPushButton::clicked, this,
            [this] { submitOrReport(cluster_, api::StopMaintenance{}, window()); });

    card->header()->addWidget(stop);
    card->body()->addWidget(maintenanceText_);
    card->body()->addWidget(maintenanceBar_);

    maintenance_ = card;
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &ProblemsDock::refreshMaintenance);
    refreshMaintenance();
    return card;
}

void ProblemsDock::refreshMaintenance() {
    const auto& now = cluster_.bridge().cluster().maintenance;
    updateAutoHide();
    maintenance_->setVisible(now.has_value());
    if (!now) return;

    maintenanceBar_->setRange(0, std::max(1, now->total));
    maintenanceBar_->setValue(now->done);

    const QString broker = QString::number(now->broker);
    QString text = tr("Restarting broker %1").arg(broker);
    if (now->waiting_for_isr) text = tr("Waiting until the cluster is healthy");
    if (now->down_until_ms) {
        const qint64 left = std::max<qint64>(0, *now->down_until_ms - QDateTime::currentMSecsSinceEpoch());
        text =
            tr("Keeping broker %1 down for another %2").arg(broker, format::durationMs(left / 1000 * 1000));
    }
    maintenanceText_->setText(text + u" · "_s + tr("%1 of %2 brokers done").arg(now->done).arg(now->total));
}

void ProblemsDock::refresh() {
    const auto& problems = Health::of(cluster_.bridge()).problems();
    updateAutoHide();

    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const auto pipelines = PipelineMonitor::of(cluster_).withProblems();
    const std::size_t count = problems.size() + pipelines.size() + registryProblemCount(cluster_);

    while (cards_.size() > count) {
        delete cards_.back();
        cards_.pop_back();
    }

    while (cards_.size() < count) {
        auto* card = new ProblemCard(this);
        connect(card, &ProblemCard::linkClicked, this,
                [this, index = cards_.size()](int link) { onLinkClicked(index, link); });
        problemsLayout_->addWidget(card);
        cards_.push_back(card);
    }

    for (std::size_t i = 0; i < problems.size(); ++i)
        cards_[i]->set(problems[i].severity, textOf(problems[i], cluster_.bridge().rows(), now));
    for (std::size_t i = 0; i < pipelines.size(); ++i)
        cards_[problems.size() + i]->set(api::Severity::warning, pipelineProblemText(*pipelines[i]));
    if (registryProblemCount(cluster_) > 0) {
        cards_.back()->set(api::Severity::warning,
                           {u"Schema Registry"_s,
                            qt(cluster_.bridge().cluster().features.get<api::SchemaRegistryRow>().problem),
                            {{.text = tr("Show schemas"), .remedy = {}}}});
    }

    const bool running = cluster_.isRunning();
    title_->setText(tr("%n found, most urgent first", nullptr, static_cast<int>(count)));
    title_->setVisible(count > 0);
    healthyPlaceholder_->setVisible(count == 0);
    if (count > 0) return;

    const std::size_t alarms = cluster_.bridge().cluster().watch.alarms.size();
    if (running && (alarms > 0 || !cluster_.bridge().faults().empty())) {
        healthyPlaceholder_->set(
            u"warning"_s, alarms > 0 ? tr("%1 in ALARM").arg(alarms) : tr("A fault is active"),
            tr("All partitions have a leader and are in sync, but clients may still be affected."), {});
    } else if (cluster_.isExternal()) {
        healthyPlaceholder_->set(running ? u"check"_s : u"cluster"_s,
                                 running ? tr("No problems") : tr("The cluster is not connected"),
                                 running ? tr("All partitions have a leader and are in sync.") : QString(),
                                 {});
    } else if (running) {
        healthyPlaceholder_->set(
            u"check"_s, tr("No problems"),
            tr("All partitions have a leader and are in sync. Inject a fault from the Faults menu "
               "to see its effect here."),
            {});
    } else {
        healthyPlaceholder_->set(u"cluster"_s, tr("The cluster is not running"), {}, {});
    }
}

void ProblemsDock::onLinkClicked(std::size_t card, int link) {
    const auto& problems = Health::of(cluster_.bridge()).problems();
    if (card >= problems.size()) {
        const auto pipelines = PipelineMonitor::of(cluster_).withProblems();
        if (const std::size_t index = card - problems.size(); index < pipelines.size())
            cluster_.navigator().open({cluster_.key(), u"pipelines"_s, {qt(pipelines[index]->arn)}});
        else
            cluster_.go(u"schemas"_s);
        return;
    }

    const api::Problem problem = problems[card];
    const ProblemText text = textOf(problem, cluster_.bridge().rows(), 0);
    if (link < static_cast<int>(text.links.size()))
        applyRemedy(cluster_, problem, text.links[static_cast<std::size_t>(link)], window());
}

void ProblemsDock::refreshFaults() {
    for (QWidget* line : faultLines_) delete line;
    faultLines_.clear();
    shownFaults_.clear();

    for (const auto& [key, fault] : cluster_.bridge().faults()) {
        shownFaults_.push_back(key);

        auto* line = new QFrame(this);
        line->setProperty("card", true);
        auto* row = new QHBoxLayout(line);
        row->setContentsMargins(12, 4, 6, 4);

        auto* text = new QLabel(faultMessage(fault), line);
        text->setWordWrap(true);
        text->setToolTip(format::absoluteTime(fault.since_ms));

        auto* undo = new QPushButton(tr("Undo"), line);
        undo->setObjectName(u"undo.%1"_s.arg(key.id));
        undo->setToolTip(undoFaultText(fault));
        undo->setAccessibleName(undoFaultText(fault));
        style::setKind(undo, "link"_L1);
        connect(undo, &QPushButton::clicked, this,
                [this, fault = key] { submitOrReport(cluster_, api::LiftFault{fault}, window()); });

        row->addWidget(text, 1);
        row->addWidget(undo);
        faultsLayout_->addWidget(line);
        faultLines_.push_back(line);
    }

    updateAutoHide();
    columns_->setStretch(1, shownFaults_.empty() ? 0 : 1);
    faultsTitle_->setVisible(!shownFaults_.empty());
    undoAllButton_->setVisible(shownFaults_.size() > 1);
}

} // namespace ui
