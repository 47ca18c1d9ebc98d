#include "ui/features/dashboards/chart_set.h"

#include "base/enum_names.h"
#include "metrics/external_metrics.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/history.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/metric_text.h"
#include "ui/core/style/format.h"
#include "ui/features/dashboards/missing_metric.h"

#include <QEvent>

namespace ui {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

/// A series without a colour keeps its previous one, or else gets the first free one.
void keepColours(TimeChart::Content& content, const TimeChart::Content& before) {
    const auto isFree = [&](int colour) {
        return std::ranges::count(content.timeseries, colour, &TimeChart::TimeSeries::colour) == 0;
    };

    for (TimeChart::TimeSeries& line : content.timeseries) {
        if (const auto was = std::ranges::find(before.timeseries, line.name, &TimeChart::TimeSeries::name);
            line.colour < 0 && was != before.timeseries.end() && isFree(was->colour))
            line.colour = was->colour;
    }
    for (TimeChart::TimeSeries& line : content.timeseries) {
        for (int colour = 0; line.colour < 0; ++colour)
            if (isFree(colour)) line.colour = colour;
    }
}

ChartEvent chartEventOf(const api::Event& event) {
    const EventSeverity meaning = severityOf(event);
    const auto severity = meaning == EventSeverity::bad       ? ChartEvent::Severity::bad
                          : meaning == EventSeverity::warning ? ChartEvent::Severity::warning
                          : meaning == EventSeverity::good    ? ChartEvent::Severity::good
                                                              : ChartEvent::Severity::plain;
    return {static_cast<double>(event.time_ms) / 1000, severity, eventMessage(event)};
}

} // namespace

ChartSet::ChartSet(ClusterContext& cluster, QWidget& page, std::chrono::milliseconds pace)
    : QObject(&page), cluster_(cluster), page_(page), pollInterval_(pace) {
    pollTimer_.setSingleShot(true);
    connect(&pollTimer_, &QTimer::timeout, this, &ChartSet::poll);
    nextUpdateTimer_.setSingleShot(true);
    connect(&nextUpdateTimer_, &QTimer::timeout, this, &ChartSet::showNext);
    page.installEventFilter(this);
}

TimeChart* ChartSet::add(const metrics::Chart& chart, QWidget* parent) {
    using enum metrics::Unit;
    const metrics::Metric& metric = *metrics::find_metric(chart.what.metric);
    // Summing a per-second rate gives an amount.
    const bool summed = chart.statistic == api::Statistic::sum;
    const metrics::Unit unit = summed && metric.unit == per_second         ? count
                               : summed && metric.unit == bytes_per_second ? bytes
                                                                           : metric.unit;
    const double least = unit == bytes                             ? 2048
                         : unit == bytes_per_second                ? 1000
                         : unit == milliseconds || unit == seconds ? 0.1
                         : unit == share                           ? 1
                                                                   : 2;
    auto* widget = new TimeChart(
        qt(chart.title.empty() ? chart.what.metric : chart.title),
        {[unit](double value) { return metricText(unit, value); }, least, unit == bytes}, parent);

    widget->setToolTip(u"%1, %2\n%3"_s.arg(
        qt(metric.name), statisticLabels().value(static_cast<int>(chart.statistic)),
        qt(cluster_.isExternal() ? metrics::external_description(metric.name) : std::string(metric.about))));
    connect(widget, &TimeChart::spanChosen, this, &ChartSet::spanChosen);
    connect(widget, &TimeChart::crosshairMoved, this, [this](std::optional<qint64> time) {
        for (const Entry& entry : entries_) entry.widget->setCrosshair(time);
    });
    entries_.push_back({chart, widget});
    pollTimer_.start(0ms);
    return widget;
}

void ChartSet::clear() {
    ++pollSequence_;
    pendingUpdates_.clear();
    for (const Entry& entry : std::exchange(entries_, {})) {
        entry.widget->hide();
        entry.widget->deleteLater();
    }
}

std::vector<TimeChart*> ChartSet::charts() const {
    std::vector<TimeChart*> all;
    for (const Entry& entry : entries_) all.push_back(entry.widget);
    return all;
}

void ChartSet::setRange(const Range& range) {
    range_ = range;
    pollTimer_.start(0ms);
}

void ChartSet::setBrokerView(BrokerView view) {
    brokerView_ = view;
    pollTimer_.start(0ms);
}

bool ChartSet::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Show) pollTimer_.start(0ms);
    return QObject::eventFilter(watched, event);
}

QString ChartSet::awsUnavailableReason(const api::Selection& what) const {
    const auto level = metrics::find_metric(what.metric)
                           ->min_monitoring_level(what.by == api::Dimension::topic || !what.topic.empty());
    if (!range_.asAws || level <= *range_.asAws) return {};
    if (level == api::MetricLevel::riparium) return tr("CloudWatch has no such metric.");
    return tr("MSK publishes this metric at level %1 and above.")
        .arg(qt(base::name_of_enum(metrics::log_level_names, level)));
}

void ChartSet::poll() {
    if (!page_.isVisible() || page_.window()->isMinimized()) return;

    int step = 10'800;
    for (const int round : {3600, 1800, 300, 60, 30, 10, 3, 1})
        if (range_.span / round <= 360 && (round >= 60 || !range_.asAws)) step = round;

    collectEventMarkers();
    if (!std::exchange(marksLoaded_, true)) loadMarksFromLogs();

    pendingUpdates_.clear();
    pendingResponses_ = 0;
    ++pollSequence_;

    for (const auto& [chart, widget] : entries_) {
        if (const QString why = awsUnavailableReason(chart.what); !why.isEmpty()) {
            widget->setContent({.emptyReason = why});
            continue;
        }

        api::ReadSeries request{chart.what, range_.until, range_.span, step, chart.statistic};
        request.omit_internal = !InternalItems::instance().areShown();
        applyBrokerView(request, brokerView_, cluster_.bridge().rows());

        const auto onResponse = [this, request, round = pollSequence_,
                                 to = widget](const api::ResponseBody& response) {
            if (round != pollSequence_) return;
            if (--pendingResponses_ == 0 && range_.until == 0 && !pollTimer_.isActive()) {
                pollTimer_.start(
                    request.step_s >= 10
                        ? 10s
                        : std::max(pollInterval_, timeBetweenNewValues(cluster_.bridge().rows())));
            }

            pendingUpdates_.emplace_back(to, contentOf(request, response));
            if (to->content().timeseries.empty()) showNext(); // Fill a new chart immediately.
            nextUpdateTimer_.start(0ms);
        };

        ++pendingResponses_;
        cluster_.bridge().submit(request, this, onResponse);
    }
}

void ChartSet::showNext() {
    if (pendingUpdates_.empty()) return;

    auto [chart, content] = std::move(pendingUpdates_.front());
    pendingUpdates_.pop_front();
    keepColours(content, chart->content());
    chart->setContent(std::move(content));

    const metrics::Chart& it = std::ranges::find(entries_, chart, &Entry::widget)->chart;
    if (const qint64 step = chart->content().step; step > 1) {
        chart->setNote(statisticLabels().value(static_cast<int>(it.statistic)) + u", "_s +
                       format::durationMs(1000 * step));
    } else {
        chart->setNote(it.title.empty() ? QString() : qt(it.what.metric));
    }

    emit shown(chart);
    if (!pendingUpdates_.empty()) nextUpdateTimer_.start(20ms);
}

TimeChart::Content ChartSet::contentOf(const api::ReadSeries& request,
                                       const api::ResponseBody& response) const {
    const api::Selection& what = request.what;
    if (const auto* failed = response.get_if<api::Failed>()) return {.emptyReason = qt(failed->detail)};

    const auto* result = response.get_if<api::SeriesResponse>();
    if (!result || result->timeseries.empty()) {
        const QString reason = missingMetricReason(cluster_.bridge().cluster(), what);
        return {.emptyReason = reason.isEmpty() ? tr("No data in this time range.") : reason};
    }

    TimeChart::Content content = chartContent(request, *result, cluster_.bridge().rows());

    const auto end =
        static_cast<double>(result->from_s + result->step_s * std::ssize(result->timeseries[0].values));
    const bool ofGroups = metrics::find_metric(what.metric)->has(api::Dimension::group);
    for (const auto& [mark, group] : marks_) {
        if (mark.time >= static_cast<double>(result->from_s) && mark.time <= end &&
            (group.empty() || (ofGroups && (what.group.empty() || what.group == group))))
            content.events.push_back(mark);
    }

    return content;
}

/// Merges events of one kind within a second, because a failover produces thousands.
void ChartSet::collectEventMarkers() {
    const History& history = History::of(cluster_.bridge());
    // The index in marks_, by second, kind, severity and consumer group.
    std::map<std::tuple<qint64, std::size_t, EventSeverity, std::string>, std::size_t> merged;

    for (nextEventNumber_ = std::max(nextEventNumber_, history.firstNumber());
         nextEventNumber_ - history.firstNumber() < history.events().size(); ++nextEventNumber_) {
        const api::Event& event = history.events()[nextEventNumber_ - history.firstNumber()];
        if (std::holds_alternative<api::AccessRefused>(event.body) || isEventHidden(event)) continue;

        const auto* rebalanced = std::get_if<api::GroupRebalanced>(&event.body);
        const std::string group = rebalanced ? rebalanced->group : "";
        const auto [place, isNew] = merged.try_emplace(
            {event.time_ms / 1000, event.body.index(), severityOf(event), group}, marks_.size());
        if (isNew)
            marks_.emplace_back(chartEventOf(event), group);
        else
            ++marks_[place->second].first.more;
    }

    constexpr int most = 2000;
    if (marks_.size() > most) marks_.erase(marks_.begin(), marks_.end() - most);
}

/// The timeline starts with this process. Earlier faults and alarms are loaded from the logs.
void ChartSet::loadMarksFromLogs() {
    for (const char* category : {"fault", "alarm"}) {
        cluster_.bridge().submit(
            api::ReadLogs{.category = category, .limit = 100}, this,
            [this](const api::ResponseBody& response) {
                const auto* result = response.get_if<api::LogsResponse>();
                marksLoaded_ = result;
                if (!result) return;

                const auto& known = History::of(cluster_.bridge()).events();
                for (const auto& [id, line] : result->events) {
                    if (known.empty() || line.time_ms < known.front().time_ms) {
                        marks_.push_back({{static_cast<double>(line.time_ms) / 1000,
                                           line.level >= base::log::Level::warn ? ChartEvent::Severity::bad
                                                                                : ChartEvent::Severity::plain,
                                           qt(line.text)},
                                          {}});
                    }
                }
            });
    }
}

} // namespace ui
