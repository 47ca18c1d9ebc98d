#include "ui/features/dashboards/chart_set.h"

#include "api/rows/layout.h"
#include "base/enum_names.h"
#include "metrics/broker_dimension.h"
#include "metrics/external_metrics.h"
#include "ui/core/bridge/history.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/metric_text.h"
#include "ui/core/style/format.h"
#include "ui/features/dashboards/missing_metric.h"

#include <QEvent>

#include <cmath>
#include <numeric>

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

        ++pendingResponses_;
        cluster_.bridge().submit(api::ReadSeries{chart.what, range_.until, range_.span, step, chart.statistic,
                                                 !InternalItems::instance().areShown()},
                                 this,
                                 [this, step, round = pollSequence_, to = widget,
                                  what = chart.what](const api::ResponseBody& response) {
                                     if (round != pollSequence_) return;
                                     if (--pendingResponses_ == 0 && range_.until == 0 &&
                                         !pollTimer_.isActive())
                                         pollTimer_.start(step >= 30 ? 10s : pollInterval_);

                                     pendingUpdates_.emplace_back(to, contentOf(what, response));
                                     if (to->content().timeseries.empty())
                                         showNext(); // Fill a new chart immediately.
                                     nextUpdateTimer_.start(0ms);
                                 });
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

TimeChart::Content ChartSet::contentOf(const api::Selection& what, const api::ResponseBody& response) const {
    if (const auto* failed = response.get_if<api::Failed>()) return {.emptyReason = qt(failed->detail)};

    const auto* result = response.get_if<api::SeriesResponse>();
    if (!result || result->timeseries.empty()) {
        const QString reason = missingMetricReason(cluster_.bridge().cluster(), what);
        return {.emptyReason = reason.isEmpty() ? tr("No data in this time range.") : reason};
    }

    const std::size_t azs =
        cluster_.isExternal() ? cluster_.bridge().azs().size() : cluster_.layout().azs.size();
    TimeChart::Content content{.from = result->from_s, .step = result->step_s, .more = result->more};
    for (const auto& [series, values] : result->timeseries) {
        int colour = -1;
        const auto& brokers = cluster_.bridge().brokers();
        // With several AZs, a broker uses its AZ's colour.
        if (const auto own = brokers.find({metrics::broker_id_of(series.broker).value_or(-1)});
            own != brokers.end()) {
            const auto place = static_cast<int>(std::count_if(
                brokers.begin(), own, [&](const auto& it) { return it.second.az == own->second.az; }));
            colour = azs > 1 ? style::azIndex(own->second.az) % 4 + 4 * place : place;
        }

        const QString name = seriesName(series);
        content.timeseries.push_back({name.isEmpty() ? tr("All") : name, colour, values});
    }

    const auto end =
        static_cast<double>(result->from_s + result->step_s * std::ssize(result->timeseries[0].values));
    const bool ofGroups = metrics::find_metric(what.metric)->has(api::Dimension::group);
    for (const auto& [mark, group] : marks_) {
        if (mark.time >= static_cast<double>(result->from_s) && mark.time <= end &&
            (group.empty() || (ofGroups && (what.group.empty() || what.group == group))))
            content.marks.push_back(mark);
    }

    // Paint the most severe markers last, on top.
    std::ranges::stable_sort(content.marks, {}, [&c = style::colors()](const TimeChart::Mark& mark) {
        return mark.colour == c.bad.shape ? 2 : mark.colour == c.warning.shape ? 1 : 0;
    });

    // The legend fits at least six series. With more, list the active and highest first.
    if (content.timeseries.size() > 6) {
        std::ranges::stable_sort(
            content.timeseries, std::greater(), [](const TimeChart::TimeSeries& plotted) {
                return std::pair(
                    !std::isnan(plotted.values.back()),
                    std::accumulate(plotted.values.begin(), plotted.values.end(), 0.0,
                                    [](double most, double value) { return std::fmax(most, value); }));
            });
    }
    return content;
}

/// Merges events of one kind within a second, because a failover produces thousands.
void ChartSet::collectEventMarkers() {
    const History& history = History::of(cluster_.bridge());
    std::array<std::pair<qint64, std::size_t>, std::variant_size_v<api::EventBody>> last{};

    for (nextEventNumber_ = std::max(nextEventNumber_, history.firstNumber());
         nextEventNumber_ - history.firstNumber() < history.events().size(); ++nextEventNumber_) {
        const api::Event& event = history.events()[nextEventNumber_ - history.firstNumber()];
        if (std::holds_alternative<api::AccessRefused>(event.body) || isEventHidden(event)) continue;

        auto& [second, place] = last[event.body.index()];
        if (std::exchange(second, event.time_ms / 1000) == event.time_ms / 1000 && place < marks_.size()) {
            ++marks_[place].first.more;
            continue;
        }

        place = marks_.size();
        const auto* rebalanced = std::get_if<api::GroupRebalanced>(&event.body);
        marks_.push_back({{static_cast<double>(event.time_ms) / 1000, colorsOf(severityOf(event)).shape,
                           eventMessage(event)},
                          rebalanced ? rebalanced->group : ""});
    }

    constexpr int most = 500;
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
                const style::Colors& c = style::colors();
                for (const auto& [id, line] : result->events) {
                    if (known.empty() || line.time_ms < known.front().time_ms) {
                        marks_.push_back({{static_cast<double>(line.time_ms) / 1000,
                                           line.level >= base::log::Level::warn ? c.bad.shape : c.textMuted,
                                           qt(line.text)},
                                          {}});
                    }
                }
            });
    }
}

} // namespace ui
