#include "ui/features/dashboards/alarms_page.h"

#include "base/enum_names.h"
#include "metrics/alarms.h"
#include "ui/core/models/metric_text.h"
#include "ui/features/dashboards/alarm_dialog.h"
#include "ui/features/dashboards/missing_metric.h"

#include <QDialog>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class AlarmColumn { state, alarm, condition, latest, since, actions };

QString alarmValueText(const api::Alarm& alarm, double value, const api::Series& series) {
    const QString text = metricText(alarm.what.metric, value), name = seriesName(series);
    return name.isEmpty() ? text : text + u" · "_s + name;
}

/// The latest sample. The tooltip has the statistic that the alarm compares with its threshold.
LineCell latestSampleCell(const api::ClusterRow& cluster, const api::Alarm& alarm,
                          const api::AlarmStatus& status) {
    if (!status.latest && !status.value) {
        if (const QString reason = missingMetricReason(cluster, alarm.what); !reason.isEmpty())
            return {AlarmsPage::tr("not available"), -1.0, reason};
    }
    const QString evaluated = status.value
                                  ? AlarmsPage::tr("Evaluated value (%1 over %2): %3")
                                        .arg(statisticLabels().value(static_cast<int>(alarm.statistic)),
                                             format::durationMs(qint64{1000} * alarm.period_s),
                                             alarmValueText(alarm, *status.value, status.series))
                                  : QString();
    if (!status.latest) return {QString(format::none), -1.0, evaluated};
    return {alarmValueText(alarm, status.latest->value, status.latest->series), status.latest->value,
            evaluated};
}

} // namespace

AlarmsPage::AlarmsPage(ClusterContext& cluster, QWidget* parent)
    : Page(parent), cluster_(cluster),
      poller_(new Poller(cluster, *this, [] { return api::DescribeMonitoring{}; })),
      charts_(new ChartSet(cluster, *this, std::chrono::seconds(2))) {
    poller_->pollWhileStopped();

    recommendedButton_ = makeButton(tr("Add defaults"), "recommendedAlarms", this,
                                    [this] { submit(api::AddRecommendedAlarms{}); });
    recommendedButton_->setToolTip(tr("Restore the alarms that Amazon MSK recommends"));
    editButton_ = makeButton(tr("Edit…"), "editAlarm", this, [this] {
        if (selected()) edit(*selected());
    });
    removeButton_ = makeButton(tr("Remove"), "removeAlarm", this, [this] { remove(); });

    QPushButton* add = makeButton(tr("Add alarm…"), "addAlarm", this, [this] {
        edit({.what = {"SumOffsetLag", api::Dimension::group}, .threshold = 1000});
    });
    style::setKind(add, "primary"_L1);

    QVBoxLayout* column = beginPage(this, {}, {recommendedButton_, editButton_, removeButton_, add});
    if (cluster.isExternal()) {
        auto* note = makeNote(
            tr("Alarms of an external cluster are evaluated only while it is open in Riparium."), this);
        column->addWidget(note);
    }

    column->addWidget(banner_ = new Banner(this));
    column->addWidget(list_ = new TableCard(u"alarms"_s, tr("Alarms"),
                                            {{AlarmColumn::state, tr("State")},
                                             {AlarmColumn::alarm, tr("Alarm")},
                                             {AlarmColumn::condition, tr("Condition")},
                                             {AlarmColumn::latest, tr("Latest")},
                                             {AlarmColumn::since, tr("Since")},
                                             {AlarmColumn::actions, tr("Actions")}},
                                            this),
                      3);

    connect(&list_->table(), &DataTable::rowActivated, editButton_, &QPushButton::click);
    connect(&list_->table(), &DataTable::deleteRequested, removeButton_, &QPushButton::click);
    connect(&list_->empty(), &EmptyState::triggered, add, &QPushButton::click);
    connect(list_, &TableCard::selectionChanged, this, &AlarmsPage::onSelectionChanged);

    connect(poller_, &Poller::responseReceived, this, [this](const api::ResponseBody& response) {
        if (const auto* result = response.get_if<api::MonitoringResponse>()) monitoring_ = *result;
        refresh();
    });
    connect(poller_, &Poller::failed, this, [this] {
        monitoring_ = {};
        refresh();
    });
    connect(&cluster.bridge(), &SessionBridge::clusterChanged, poller_, &Poller::poll);

    refresh();
}

void AlarmsPage::refresh() {
    const style::Colors& c = style::colors();
    std::vector<Line> lines;
    for (std::size_t i = 0; i < monitoring_.alarms.size(); ++i) {
        const api::Alarm& alarm = monitoring_.settings.alarms[i];
        const api::AlarmStatus& it = monitoring_.alarms[i];
        const bool fails = !it.action_failure.empty();

        QStringList actions;
        if (alarm.notify) actions << tr("desktop");
        if (!alarm.command.empty()) actions << tr("command");
        if (!alarm.webhook.empty()) actions << tr("webhook");

        const LineCell since =
            it.since_ms == 0
                ? LineCell{QString(format::none), 0}
                : LineCell{format::relativeTime(it.since_ms, QDateTime::currentMSecsSinceEpoch()),
                           qint64{it.since_ms}, format::absoluteTime(it.since_ms)};

        Line line(qt(alarm.name));
        line[AlarmColumn::state] = {qt(base::name_of_enum(metrics::state_words, it.state)),
                                    QString::number(2 - static_cast<int>(it.state)) + qt(alarm.name),
                                    {},
                                    false,
                                    it.state == api::AlarmState::alarm ? &c.bad
                                    : it.state == api::AlarmState::ok  ? &c.ok
                                                                       : &c.neutral};
        line[AlarmColumn::alarm] = {qt(alarm.name), {}, qt(alarm.name)};
        line[AlarmColumn::condition] = {conditionText(alarm), {}, conditionText(alarm)};
        line[AlarmColumn::latest] = latestSampleCell(cluster_.bridge().cluster(), alarm, it);
        line[AlarmColumn::since] = since;
        line[AlarmColumn::actions] = {
            fails ? qt(it.action_failure) : actions.join(u", "_s), {}, qt(it.action_failure), fails};
        lines.push_back(std::move(line));
    }

    std::ranges::sort(lines, {}, &Line::key);
    list_->set(std::move(lines));

    if (!showPending(list_->empty(), *poller_, tr("Could not load alarms"))) {
        list_->empty().set(u"warning"_s, tr("No alarms"),
                           tr("An alarm watches a metric and notifies you when it crosses a threshold."),
                           tr("Add alarm…"));
    }
    recommendedButton_->setVisible(
        poller_->hasResponse() &&
        std::ranges::any_of(metrics::recommended_alarms(), [this](const api::Alarm& it) {
            return std::ranges::count(monitoring_.settings.alarms, it.name, &api::Alarm::name) == 0;
        }));
    onSelectionChanged();
}

const api::Alarm* AlarmsPage::selected() const {
    const auto found =
        std::ranges::find(monitoring_.settings.alarms, list_->key().name().toStdString(), &api::Alarm::name);
    return found == monitoring_.settings.alarms.end() ? nullptr : &*found;
}

void AlarmsPage::onSelectionChanged() {
    const api::Alarm alarm = selected() ? *selected() : api::Alarm();
    for (QPushButton* button : {editButton_, removeButton_})
        enableUnless(button, selected() ? QString() : tr("Select an alarm first."));

    if (std::exchange(chartedAlarm_, alarm) == alarm) return;
    charts_->setBrokerView(BrokerView::all); // Any broker can breach the threshold, from above or below.
    charts_->clear();
    if (!selected()) return;

    TimeChart* chart = charts_->add({conditionText(alarm).toStdString(), alarm.what, alarm.statistic}, this);
    chart->setThreshold(alarm.threshold);
    static_cast<QVBoxLayout*>(layout())->addWidget(chart, 2);
}

void AlarmsPage::edit(const api::Alarm& alarm) {
    connect(editAlarm(cluster_, alarm, window()), &QDialog::accepted, poller_, &Poller::poll);
}

void AlarmsPage::submit(api::Command command) {
    submitOrShowError(cluster_, std::move(command), banner_, [this] { poller_->poll(); });
}

void AlarmsPage::remove() {
    if (!selected()) return;
    submitOrShowError(cluster_, api::RemoveAlarm{selected()->name}, banner_, [this, alarm = *selected()] {
        poller_->poll();
        banner_->showMessage(Banner::Kind::info, tr("Removed alarm %1.").arg(qt(alarm.name)), tr("Undo"),
                             [this, alarm] { submit(api::SetAlarm{alarm}); });
    });
}

} // namespace ui
