#include "ui/core/charts/chart_set.h"

#include "base/enum_names.h"
#include "metrics/external_metrics.h"
#include "ui/core/bridge/clock.h"
#include "ui/core/bridge/data_status.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/changes/change_list.h"
#include "ui/core/charts/chart_faults.h"
#include "ui/core/charts/missing_metric.h"
#include "ui/core/models/metric_text.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"

#include <QEvent>

namespace ui {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

/// A series without a colour keeps its previous one, or else gets the first free one. Those of the AZs come
/// last.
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
        for (int place = 0; line.colour < 0; ++place) {
            constexpr int count = style::seriesColorCount;
            const int colour = place / count * count + (place + count / 2) % count;
            if (isFree(colour)) line.colour = colour;
        }
    }
}

api::SeriesResponse lastChartStep(api::SeriesResponse response) {
    for (api::TimeSeries& line : response.timeseries) line.values = {line.values.back()};
    return response;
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
                         : unit == percent                         ? 100
                         : unit == share                           ? 1
                                                                   : 2;
    const double unitSeconds = unit == seconds ? 1 : unit == milliseconds ? 0.001 : 0;
    auto* widget = new TimeChart(
        qt(chart.title.empty() ? chart.what.metric : chart.title),
        {[unit](double value) { return metricText(unit, value); }, least, unit == bytes, unitSeconds},
        parent);

    if (hasCurrentValue(chart.what)) widget->setValue(format::none);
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

    faults_.clear();
    emit updated();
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

int ChartSet::step() const {
    return std::max(chartStep(range_.span), range_.asAws ? 60 : 1);
}

void ChartSet::poll() {
    if (!page_.isVisible() || page_.window()->isMinimized() || entries_.empty()) return;

    const qint64 until = range_.until == 0 ? wallMs() / 1000 : range_.until;
    ChangeList::of(cluster_.bridge()); // Its first response then precedes those of the charts.
    faults_ = faultsBetween(cluster_.bridge(), (until - range_.span) * 1000, (until + 1) * 1000);

    pendingUpdates_.clear();
    pendingResponses_ = 0;
    ++pollSequence_;
    for (const Entry& entry : entries_) pollChart(entry);
    emit updated();
}

void ChartSet::pollChart(const Entry& entry) {
    TimeChart* widget = entry.widget;
    if (const QString why = awsUnavailableReason(entry.chart.what); !why.isEmpty()) {
        if (!widget->value().isEmpty()) widget->setValue(format::none);
        return widget->setContent({.emptyReason = why});
    }

    api::ReadSeries request{entry.chart.what, range_.until, range_.span, step(), entry.chart.statistic};
    request.omit_internal = !InternalItems::instance().areShown();
    applyBrokerView(request, brokerView_, cluster_.bridge().rows());

    // CloudWatch has nothing newer than the last step.
    if (widget->value().isEmpty() || range_.asAws) return readLines(widget, request, std::nullopt);

    read(currentValueRequest(request), [this, widget, request](Reply<api::SeriesResponse> reply) {
        readLines(widget, request, reply ? *reply : api::SeriesResponse());
    });
}

void ChartSet::readLines(TimeChart* widget, const api::ReadSeries& request,
                         std::optional<api::SeriesResponse> current) {
    read(request, [this, widget, request, current = std::move(current)](Reply<api::SeriesResponse> reply) {
        if (!widget->value().isEmpty()) {
            const api::RowStore& rows = cluster_.bridge().rows();
            widget->setValue(reply
                                 ? currentValueText(request, current ? *current : lastChartStep(*reply), rows)
                                 : QString(format::none));
        }

        pendingUpdates_.emplace_back(widget, contentOf(request, reply, current ? &*current : nullptr));
        if (widget->content().timeseries.empty()) showNext(); // Fill a new chart immediately.
        nextUpdateTimer_.start(0ms);
    });
}

/// Ignores the response if another poll has started. The last response schedules the next poll.
void ChartSet::read(const api::ReadSeries& request, std::function<void(Reply<api::SeriesResponse>)> then) {
    const auto onResponse = [this, then = std::move(then),
                             round = pollSequence_](Reply<api::SeriesResponse> reply) {
        if (round != pollSequence_) return;
        then(reply);
        if (--pendingResponses_ > 0 || range_.until != 0 || pollTimer_.isActive()) return;

        const auto pace = std::max(pollInterval_, timeBetweenNewValues(cluster_.bridge().rows()));
        pollTimer_.start(step() >= 60 ? 10s : pace);
    };

    ++pendingResponses_;
    cluster_.bridge().ask(request, this, onResponse);
}

void ChartSet::showNext() {
    if (pendingUpdates_.empty()) return;

    auto [chart, content] = std::move(pendingUpdates_.front());
    pendingUpdates_.pop_front();
    keepColours(content, chart->content());
    chart->setContent(std::move(content));

    emit updated();
    if (!pendingUpdates_.empty()) nextUpdateTimer_.start(20ms);
}

TimeChart::Content ChartSet::contentOf(const api::ReadSeries& request, Reply<api::SeriesResponse> reply,
                                       const api::SeriesResponse* current) const {
    const api::Selection& what = request.what;
    if (reply.failed()) return {.emptyReason = qt(reply.failure()->detail)};

    if (reply->timeseries.empty()) {
        const QString reason = missingMetricReason(cluster_.bridge().cluster(), what);
        if (reason.isEmpty() && what.metric == "GroupCatchUpTime")
            return {.emptyReason = tr("Never, or not known yet.")};
        return {.emptyReason = reason.isEmpty() ? tr("No data in this time range.") : reason};
    }

    TimeChart::Content content = chartContent(request, *reply, cluster_.bridge().rows(), current);

    const qint64 until = range_.until == 0 ? wallMs() / 1000 : range_.until;
    content.marks =
        ChangeList::of(cluster_.bridge()).marksBetween((until - range_.span) * 1000, (until + 1) * 1000);

    content.faults = faults_;
    if (!sharesLegend_ && !faults_.empty()) {
        if (!content.caption.isEmpty()) content.caption += u" · "_s;
        content.caption += tr("Shaded: %1").arg(faultsSummary(faults_));
    }

    const bool hasFixedColours =
        std::ranges::count(content.timeseries, -1, &TimeChart::TimeSeries::colour) == 0;
    if (sharesLegend_ && hasFixedColours) content.hasLegend = false;
    return content;
}

} // namespace ui
