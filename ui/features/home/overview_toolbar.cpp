#include "ui/features/home/overview_toolbar.h"

#include "ui/core/bridge/health.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/bridge/replay.h"
#include "ui/core/models/problem_text.h"
#include "ui/features/canvas/canvas_painting.h"
#include "ui/features/canvas/search_popup.h"
#include "ui/features/planning/planning_actions.h"
#include "ui/features/problems/problems_pane.h"

#include <QDateTime>
#include <QSettings>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr auto bar_measure_setting = "canvas/bars"_L1;

/// Holds only the chosen topic, and opens a list that can be searched.
class CanvasTopicChoice : public Choice {
public:
    explicit CanvasTopicChoice(OverviewToolbar& toolbar)
        : Choice(OverviewToolbar::tr("Topic on the canvas"), {{QString(), QString()}}, &toolbar),
          toolbar_(toolbar) {}

    void showPopup() override { toolbar_.openTopicList(); }

private:
    OverviewToolbar& toolbar_;
};

const api::Problem* worstSevereProblem(ClusterContext& cluster) {
    const std::vector<api::Problem>& problems = Health::of(cluster.bridge()).problems();
    return !problems.empty() && problems.front().severity == api::Severity::bad ? &problems.front() : nullptr;
}

} // namespace

OverviewToolbar::OverviewToolbar(ClusterContext& cluster, QWidget* parent)
    : QWidget(parent), cluster_(cluster) {
    buildChoosers();
    buildStatus();

    editLayoutButton_ = makeButton(tr("Edit layout…"), "canvasEditLayout", this,
                                   [this] { cluster_.run(u"cluster.editLayout"_s); });
    addBrokersButton_ = makeButton(tr("Add brokers…"), "canvasAddBrokers", this,
                                   [this] { promptAddBrokers(cluster_, window()); });
    balanceButton_ = makeButton(tr("Balance…"), "canvasBalance", this, [this] {
        std::vector<std::string> topics;
        if (cluster_.bridge().topics().contains({topic_->text()})) topics.push_back(topic_->text());
        promptBalance(cluster_, window(), topics);
    });
    sampleButton_ = makePrimaryButton(tr("Load sample"), "canvasLoadSample", this,
                                      [this] { cluster_.run(u"application.sample"_s); });

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    row->addWidget(topic_);
    row->addWidget(measure_);
    row->addWidget(summary_, 1);
    row->addWidget(problemBanner_, 1);
    row->addWidget(pastBanner_, 1);
    for (QPushButton* button : {editLayoutButton_, addBrokersButton_, balanceButton_, sampleButton_})
        row->addWidget(button);

    setFixedHeight(qRound(30 * canvasScale()));
    refreshProblem();
}

void OverviewToolbar::buildChoosers() {
    topic_ = new CanvasTopicChoice(*this);
    topic_->setObjectName(u"canvasTopic"_s);
    topic_->setToolTip(tr("Show where a topic's replicas and leaders are (Ctrl+F)"));
    topic_->setFixedWidth(qRound(190 * canvasScale()));

    // In the order of BarMeasure.
    const QStringList measures{tr("Bars: replicas"), tr("Bars: leaders"), tr("Bars: disk %"),
                               tr("Bars: disk bytes"), tr("Bars: bytes in")};
    measure_ = new Choice(tr("What the bars measure"), Choice::numbered(measures), this);
    measure_->setObjectName(u"canvasMeasure"_s);
    measure_->choose(QSettings().value(bar_measure_setting).toInt());
    connect(measure_, &Choice::changed, this, [this] {
        QSettings().setValue(bar_measure_setting, measure_->number());
        emit measureChanged();
    });
}

void OverviewToolbar::buildStatus() {
    summary_ = makeSummary(this);
    summary_->setObjectName(u"canvasSummary"_s);

    pastBanner_ = new Banner(this, Banner::Shape::lastingLine);
    pastBanner_->setObjectName(u"pastBanner"_s);

    problemBanner_ = new Banner(this, Banner::Shape::line);
    problemBanner_->setObjectName(u"worstProblem"_s);
    connect(&Health::of(cluster_.bridge()), &Health::changed, this, &OverviewToolbar::refreshProblem);
    connect(problemBanner_, &Banner::dismissed, this, [this] {
        isProblemDismissed_ = true;
        showStatus();
    });
    connect(problemBanner_, &Banner::triggered, this, [this] {
        if (!worstSevereProblem(cluster_)) return;

        const api::Problem problem = *worstSevereProblem(cluster_);
        const ProblemText text =
            textOf(problem, cluster_.bridge().rows(), QDateTime::currentMSecsSinceEpoch());
        if (!text.links.empty()) applyRemedy(cluster_, problem, text.links.front(), window());
    });
}

BarMeasure OverviewToolbar::measure() const {
    return static_cast<BarMeasure>(measure_->number());
}

void OverviewToolbar::setState(const CanvasState& state) {
    constexpr int arrow_and_padding = 44;
    const QString title = state.topic.empty() ? tr("Choose a topic") : tr("Topic: %1").arg(qt(state.topic));
    topic_->setItemText(
        0, fontMetrics().elidedText(title, Qt::ElideMiddle, topic_->width() - arrow_and_padding));
    topic_->setItemData(0, qt(state.topic));

    summary_->setText(state.summary);
    if (state.isPast) {
        const QString time = tr("Replay of %1, read-only").arg(format::clockTime(state.timeMs));
        pastBanner_->showMessage(Banner::Kind::warning,
                                 state.summary.isEmpty() ? time : time + u" · "_s + state.summary);
    }

    showStatus();
    refreshButtons();
}

void OverviewToolbar::openTopicList() {
    SearchPopup::Items items{{tr("No topic"), QString()}};
    for (const auto& [key, row] : Replay::of(cluster_.bridge()).rows().topics)
        if (!isTopicHidden(key.name)) items.append({qt(key.name), qt(key.name)});

    auto* popup = new SearchPopup(tr("Filter topics"), items, topic_);
    connect(popup, &SearchPopup::chosen, this,
            [this](const QVariant& topic) { emit topicChosen(topic.toString()); });
    connect(popup, &QObject::destroyed, topic_, &QComboBox::hidePopup,
            Qt::QueuedConnection); // Releases its arrow.
    popup->open(topic_->currentData());
}

void OverviewToolbar::refreshButtons() {
    const auto offer = [](QPushButton* button, bool isShown, const QString& disabledReason) {
        button->setVisible(isShown);
        button->setEnabled(disabledReason.isEmpty());
        button->setToolTip(disabledReason);
    };

    const bool isLocal = !cluster_.isExternal();
    offer(editLayoutButton_, isLocal && !cluster_.isActive(), Replay::of(cluster_.bridge()).disabledReason());
    offer(addBrokersButton_, isLocal && cluster_.isActive(), membershipDisabledReason(cluster_));

    // An empty cluster has nothing to balance.
    const auto isInternal = [](const auto& topic) { return isTopicHidden(topic.first.name); };
    const bool isEmpty =
        isLocal && cluster_.isRunning() && std::ranges::all_of(cluster_.bridge().topics(), isInternal);
    offer(balanceButton_, !isEmpty, planningDisabledReason(cluster_));
    offer(sampleButton_, isEmpty, Replay::of(cluster_.bridge()).disabledReason());
}

void OverviewToolbar::refreshProblem() {
    ProblemText text;
    if (const api::Problem* worst = worstSevereProblem(cluster_)) {
        text = textOf(*worst, cluster_.bridge().rows(), QDateTime::currentMSecsSinceEpoch());

        const auto severe = std::ranges::count(Health::of(cluster_.bridge()).problems(), api::Severity::bad,
                                               &api::Problem::severity);
        if (severe > 1) text.title += u" · "_s + tr("%n more", nullptr, static_cast<int>(severe - 1));
    }

    const QString action = text.links.empty() ? QString() : text.links.front().text;
    if (std::exchange(problem_, text.title + action) == text.title + action) return;

    isProblemDismissed_ = false;
    problemBanner_->showMessage(Banner::Kind::bad, text.title, action);
    showStatus();
}

void OverviewToolbar::showStatus() {
    const bool isPast = !Replay::of(cluster_.bridge()).isLive();
    const bool hasProblem = !problem_.isEmpty() && !isProblemDismissed_;

    pastBanner_->setVisible(isPast);
    problemBanner_->setVisible(!isPast && hasProblem);
    summary_->setVisible(!isPast && !hasProblem);
}

} // namespace ui
