#include "ui/features/home/overview_charts.h"

#include "analysis/summary.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/panes/page_parts.h"
#include "ui/core/style/state_labels.h"
#include "ui/features/dashboards/chart_set.h"
#include "ui/features/home/top_topics.h"
#include <QGridLayout>
#include <QStackedWidget>

namespace ui {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

OverviewCharts::OverviewCharts(ClusterContext& cluster, Page& page) : QWidget(&page), cluster_(cluster) {
    buildNextStep();

    grid_ = new QGridLayout(this);
    grid_->setContentsMargins(0, 0, 0, 0);
    grid_->setSpacing(10);

    auto* charts = new ChartSet(cluster_, page, 3s);
    const auto chart = [&](const QString& title, const char* metric,
                           api::Dimension by = api::Dimension::broker) {
        return charts->add({title.toStdString(), {metric, by}}, this);
    };

    cards_ = {chart(tr("Bytes in"), "BytesInPerSec"), nextStepStack_};

    // Kafka's APIs report no request times.
    cards_.push_back(cluster_.isExternal() ? chart(tr("Records in"), "MessagesInPerSec")
                                           : chart(tr("Produce time, p99"), "ProduceTotalTimeMsP99"));
    cards_.push_back(chart(tr("Consumer lag"), "SumOffsetLag", api::Dimension::group));
    diskChart_ = chart(tr("Disk used"), "KafkaDataLogsDiskUsed");
    cards_.push_back(diskChart_);

    // The charts must not make the canvas above them wider than the page.
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    arrange(3);

    connect(charts, &ChartSet::spanChosen, this, [this] { cluster_.go(u"dashboards"_s, {u"cluster"_s}); });
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &OverviewCharts::refreshNextStep);
    connect(&cluster_.bridge(), &SessionBridge::topicsChanged, this, &OverviewCharts::refreshNextStep);
    connect(&cluster_.bridge(), &SessionBridge::controllersChanged, this, &OverviewCharts::refreshNextStep);
    refreshNextStep();
}

void OverviewCharts::resizeEvent(QResizeEvent*) {
    const bool isNarrow = width() < fontMetrics().height() * 46;
    arrange(isNarrow ? 2 : 3);
}

void OverviewCharts::arrange(int columns) {
    if (std::exchange(columns_, columns) == columns) return;

    // One card takes two cells, so that the rows are full.
    const QWidget* wide = columns == 3 ? cards_.front() : cards_.back();
    int cell = 0;
    for (QWidget* card : cards_) {
        const int span = card == wide ? 2 : 1;
        grid_->removeWidget(card);
        grid_->addWidget(card, cell / columns, cell % columns, 1, span);
        cell += span;
    }

    for (int column = 0; column < 3; ++column) grid_->setColumnStretch(column, column < columns ? 1 : 0);
}

void OverviewCharts::setDiskForecast(const QString& text) {
    if (!cluster_.isExternal()) diskChart_->setToolTip(text);
}

void OverviewCharts::buildNextStep() {
    nextStepStack_ = new QStackedWidget(this);
    stoppedPlaceholder_ = new EmptyState(nextStepStack_);
    auto* noTopics = new EmptyState(nextStepStack_);

    for (EmptyState* state : {stoppedPlaceholder_, noTopics}) {
        state->setCompact(); // So that the next step stays visible in a small window.
        auto* card = new Card(nextStepStack_);
        card->body()->addWidget(state, 0, Qt::AlignTop);
        nextStepStack_->addWidget(card);
    }
    nextStepStack_->addWidget(new TopTopics(cluster_, nextStepStack_));

    stoppedPlaceholder_->set(u"play"_s, {}, {}, tr("Start"));
    stoppedPlaceholder_->button()->setObjectName(u"homeStart"_s);
    noTopics->set(u"topics"_s, tr("No topics yet"),
                  tr("A topic holds records in partitions, spread over the brokers."), tr("Create topic…"));

    connect(stoppedPlaceholder_, &EmptyState::triggered, this,
            [this] { cluster_.run(cluster_.isExternal() ? u"context.refresh"_s : u"cluster.start"_s); });
    connect(noTopics, &EmptyState::triggered, this, [this] { cluster_.run(u"topic.create"_s); });
}

void OverviewCharts::refreshNextStep() {
    const api::ClusterRow& row = cluster_.bridge().cluster();
    const bool running = row.state == api::ClusterState::running;
    if (running) {
        const auto isHidden = [](const auto& topic) { return isTopicHidden(topic.first.name); };
        const api::RowStore& rows = cluster_.bridge().rows();
        const bool hasNoTopics = std::ranges::all_of(rows.topics, isHidden) && api::are_topics_known(rows);
        nextStepStack_->setCurrentIndex(hasNoTopics ? 1 : 2);
        return;
    }

    nextStepStack_->setCurrentIndex(0);
    if (cluster_.isExternal()) {
        return stoppedPlaceholder_->set(u"plug"_s, capitalizedName(row), {},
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

} // namespace ui
