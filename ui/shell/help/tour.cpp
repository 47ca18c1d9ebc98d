#include "ui/shell/help/tour.h"

#include "ui/core/panes/page_parts.h"
#include "ui/core/style/theme.h"
#include "ui/shell/main_window.h"

#include <QLabel>
#include <QSettings>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct TourStep {
    QString title, text, buttonText;
    QString target; ///< The id of an action or a page.
};

QList<TourStep> tourSteps() {
    return {{Tour::tr("Create a cluster"),
             Tour::tr("Start with three availability zones and one broker in each. The cluster runs in this "
                      "program and starts in a second."),
             Tour::tr("New cluster…"), u"cluster.new"_s},
            {Tour::tr("Generate load"),
             Tour::tr("The sample is a topic with a real producer, and a consumer that lags on purpose."),
             Tour::tr("Load sample"), u"application.sample"_s},
            {Tour::tr("Inject a fault"),
             Tour::tr("On Overview, right-click an AZ or a broker to cut it off or kill it, and watch the "
                      "leaders move. Problems explains the effect and can undo it."),
             Tour::tr("Show Overview"), u"home"_s},
            {Tour::tr("Monitor it"),
             Tour::tr("Dashboards show MSK's metrics every second, with events marked on the charts."),
             Tour::tr("Show dashboards"), u"dashboards"_s},
            {Tour::tr("Connect your application"),
             Tour::tr("Any Kafka client on this machine can connect. Press Ctrl+K to find any page or "
                      "action. This tour is in the Help menu."),
             Tour::tr("Client configuration…"), u"cluster.connect"_s}};
}

} // namespace

void Tour::begin(MainWindow& window) {
    auto* tour = window.findChild<Tour*>();
    (tour ? tour : new Tour(window))->showStep(0);
}

void Tour::beginAtFirstRun(MainWindow& window) {
    if (!QSettings().value("toured"_L1).toBool()) begin(window);
}

Tour::Tour(MainWindow& window) : Card(u" "_s, window.pageArea()), window_(window), text_(new QLabel(this)) {
    text_->setWordWrap(true);
    actionButton_ = makeButton({}, "tourAction", this, [this] { runStepAction(); });
    backButton_ = makeButton(tr("Back"), "tourBack", this, [this] { showStep(step_ - 1); });
    nextButton_ = makeButton(tr("Next"), "tourNext", this, [this] { showStep(step_ + 1); });
    for (QPushButton* link :
         {backButton_, nextButton_, makeButton(tr("End the tour"), "tourEnd", this, [this] { end(); })}) {
        style::setKind(link, "link"_L1);
        header()->addWidget(link);
    }
    QHBoxLayout* line = lineOf({text_}, {actionButton_});
    line->setStretch(0, 1);
    body()->addLayout(line);
    static_cast<QVBoxLayout*>(window.pageArea()->layout())->insertWidget(0, this);
    connect(&window.openClusters(), &OpenClusters::added, this, [this] {
        if (step_ == 0 && !isHidden()) showStep(1);
    });
}

void Tour::showStep(int step) {
    const QList<TourStep> steps = tourSteps();
    step_ = std::clamp(step, 0, static_cast<int>(steps.size()) - 1);
    setTitle(steps[step_].title);
    setSubtitle(tr("%1 of %2").arg(step_ + 1).arg(steps.size()));
    text_->setText(steps[step_].text);
    actionButton_->setText(steps[step_].buttonText);
    backButton_->setVisible(step_ > 0);
    nextButton_->setVisible(step_ + 1 < steps.size());
    show();
}

void Tour::runStepAction() {
    ClusterContext* cluster = window_.currentCluster();
    if (!cluster || step_ == 0) return window_.newCluster();
    const QString target = tourSteps().at(step_).target;
    window_.registry().pane(target) ? cluster->go(target) : cluster->run(target);
    if (target == "application.sample"_L1 && cluster->isRunning()) showStep(step_ + 1);
}

void Tour::end() {
    QSettings().setValue("toured"_L1, true);
    hide();
}

} // namespace ui
