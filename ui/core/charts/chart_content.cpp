#include "ui/core/charts/chart_content.h"

#include "api/rows/internal.h"
#include "metrics/broker_dimension.h"
#include "metrics/catalogue.h"
#include "metrics/tally.h"
#include "planner/placement.h"
#include "ui/core/models/metric_text.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <set>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t maxReadableLines = 6;
constexpr int currentValueSeconds = 5;

struct ChartContent {
    Q_DECLARE_TR_FUNCTIONS(ui::ChartContent)
};

QString chartLineName(const api::TimeSeries& line) {
    if (line.az && line.az->empty()) return ChartContent::tr("Other brokers");
    if (line.az) return ChartContent::tr("AZ %1").arg(qt(*line.az));

    const QString name = seriesName(line.series);
    return name.isEmpty() ? ChartContent::tr("All") : name;
}

/// An AZ has its own colour. So has a broker of a small cluster, with another dash for each one in the AZ.
int preferredLineColour(const api::TimeSeries& line, const api::RowStore& rows) {
    if (line.az) {
        return (line.az->empty() ? style::seriesColorCount - 1 : style::azIndex(*line.az)) %
               style::seriesColorCount;
    }

    const auto own = rows.brokers.find({metrics::broker_id_of(line.series.broker).value_or(-1)});
    if (own == rows.brokers.end() || hasManyBrokers(rows)) return -1;

    const std::string& az = own->second.az;
    const auto place = static_cast<int>(
        std::count_if(rows.brokers.begin(), own, [&](const auto& it) { return it.second.az == az; }));
    return rows.azs.size() > 1
               ? style::azIndex(az) % style::seriesColorCount + style::seriesColorCount * place
               : place;
}

QString azAggregationText(metrics::Aggregation how) {
    if (how == metrics::Aggregation::sum) return ChartContent::tr("Sum of each AZ");
    return how == metrics::Aggregation::largest ? ChartContent::tr("Highest broker of each AZ")
                                                : ChartContent::tr("Lowest broker of each AZ");
}

/// Whether other pages show a smaller number, because they omit internal topics or count them separately.
bool countsInternalTopics(const api::Selection& what) {
    const std::string& name = what.metric;
    const bool isOfTopics = name.find("Partition") != name.npos || name == "LeaderCount" ||
                            name == "GlobalTopicCount" || name == "LogSizeBytes" || name == "BytesInPerSec" ||
                            name == "MessagesInPerSec";
    return isOfTopics && what.topic.empty() && what.by != api::Dimension::topic;
}

QString chartCaption(const api::Selection& what, const api::SeriesResponse& response, bool isExternal) {
    const metrics::Aggregation how = metrics::find_metric(what.metric)->fold();
    QStringList parts;

    if (const auto unsampled = static_cast<int>(response.unsampled_brokers.size()))
        parts << ChartContent::tr("Incomplete: samples of %n broker(s) are missing", nullptr, unsampled);

    if (response.more > 0) {
        const qint64 shown = std::ssize(response.timeseries);
        const QString text = how == metrics::Aggregation::smallest ? ChartContent::tr("Lowest %1 of %2")
                                                                   : ChartContent::tr("Highest %1 of %2");
        parts << text.arg(format::number(shown), format::number(shown + response.more));
    }

    if (countsInternalTopics(what)) parts << ChartContent::tr("Includes internal topics");
    if (what.metric == "LogSizeBytes") parts << ChartContent::tr("All replicas");
    if (what.metric == "BytesOutPerSec" && isExternal) parts << ChartContent::tr("Includes your browsing");
    if (what.metric == "MessagesInPerSec" && isExternal)
        parts << ChartContent::tr("Includes transaction markers");
    if (what.metric.ends_with("OffsetLag")) parts << ChartContent::tr("Only partitions with a commit");
    if (what.metric == "GroupCatchUpTime") parts << ChartContent::tr("A gap means never or unknown");
    return parts.join(u" · "_s);
}

QStringList chartNotes(const api::ReadSeries& request, const api::SeriesResponse& response) {
    const metrics::Metric& metric = *metrics::find_metric(request.what.metric);
    QStringList notes;

    if (response.timeseries.back().az) notes << azAggregationText(metric.fold());
    if (request.what.by != api::Dimension::none) return notes;

    const bool isOfAllBrokers = metric.has(api::Dimension::broker) && request.what.broker == 0;
    if (isOfAllBrokers && metric.fold() == metrics::Aggregation::largest)
        notes << ChartContent::tr("Highest broker");
    if (metric.has(api::Dimension::group) && request.what.group.empty())
        notes << ChartContent::tr("Includes internal groups");
    return notes;
}

/// The value of each series, or NaN if it has none.
std::vector<double> currentLineValues(const api::ReadSeries& request, const api::SeriesResponse& current) {
    const metrics::Metric& metric = *metrics::find_metric(request.what.metric);
    const bool isRate =
        metric.unit == metrics::Unit::per_second || metric.unit == metrics::Unit::bytes_per_second;

    std::set<std::size_t> sampledSteps;
    for (const api::TimeSeries& line : current.timeseries) {
        for (std::size_t step = 0; step < line.values.size(); ++step)
            if (!std::isnan(line.values[step])) sampledSteps.insert(step);
    }

    const auto valueOf = [&](const api::TimeSeries& line) {
        metrics::Tally samples;
        double latest = metrics::no_value;
        for (const double value : line.values)
            if (!std::isnan(value)) samples.add(latest = value);

        if (samples.count == 0) return metrics::no_value;
        if (isRate) return samples.sum / static_cast<double>(sampledSteps.size());
        // The terms of a sum must be from one moment: a leader that has moved would count twice.
        if (metric.fold() == metrics::Aggregation::sum) return line.values[*sampledSteps.rbegin()];
        return request.statistic == api::Statistic::maximum ? samples.maximum : latest;
    };

    std::vector<double> values;
    std::ranges::transform(current.timeseries, std::back_inserter(values), valueOf);
    return values;
}

/// The last step is still filling. A short one is replaced, because its few samples make a rate jump. A long
/// one stays, because it may hold a peak.
void endAtCurrentValues(const api::ReadSeries& request, api::SeriesResponse& response,
                        const api::SeriesResponse& current) {
    const std::vector<double> values = currentLineValues(request, current);

    for (api::TimeSeries& line : response.timeseries) {
        if (response.step_s <= currentValueSeconds) line.values.pop_back();
        line.values.push_back(std::nan(""));

        for (std::size_t i = 0; i < values.size(); ++i) {
            const api::TimeSeries& now = current.timeseries[i];
            if (now.series == line.series && now.az == line.az) line.values.back() = values[i];
        }
    }
}

/// Whether a chart of every group's lag has fewer values than there are groups with commits.
bool lacksGroupLag(const api::ReadSeries& request, const std::vector<double>& values,
                   const api::RowStore& rows) {
    const api::Selection& what = request.what;
    if (what.metric != "GroupLag" || what.by != api::Dimension::group || !what.group.empty()) return false;

    const auto groups = std::ranges::count_if(rows.groups, [&](const auto& entry) {
        const api::GroupRow& group = entry.second;
        return !group.offsets.empty() && !(request.omit_internal && api::is_internal_group(group.id));
    });
    return std::ranges::count_if(values, [](double value) { return !std::isnan(value); }) < groups;
}

} // namespace

int chartStep(int span) {
    constexpr int maxPoints = 90;
    for (const int step : {1, 2, 5, 10, 30, 60, 120, 300, 600, 1200, 3600, 7200, 21'600})
        if (span / step <= maxPoints) return step;
    return 43'200;
}

bool hasCurrentValue(const api::Selection& what) {
    // Partitions without a commit have no series, and neither has a group that never catches up. Groups that
    // read the same topic would count its records twice.
    const bool needsOneGroup = what.metric == "GroupCatchUpTime" || what.metric == "GroupWrittenPerSec";
    return what.by != api::Dimension::partition && !(needsOneGroup && what.group.empty());
}

api::ReadSeries currentValueRequest(api::ReadSeries ofChart) {
    ofChart.span_s = currentValueSeconds - 1; // Both ends have a sample.
    ofChart.step_s = 1;
    ofChart.statistic = api::Statistic::average;
    ofChart.limit = api::ReadSeries::max_limit;
    return ofChart;
}

QString currentValueText(const api::ReadSeries& request, const api::SeriesResponse& current,
                         const api::RowStore& rows) {
    const metrics::Metric& metric = *metrics::find_metric(request.what.metric);
    const std::vector<double> values = currentLineValues(request, current);

    double total = std::nan("");
    for (const double value : values) total = metrics::fold(metric.fold(), total, value);
    if (std::isnan(total)) return format::none;

    // A local broker without samples is down. An external one may only have failed to report.
    const bool lacksBroker = rows.cluster.external && !current.unsampled_brokers.empty();
    const bool lacksSeries = current.more > 0 || lacksBroker || lacksGroupLag(request, values, rows);
    const QString text = metricText(metric.unit, total);
    return lacksSeries && metric.fold() == metrics::Aggregation::sum ? QString(u"≥ "_s + text) : text;
}

bool hasManyBrokers(const api::RowStore& rows) {
    return rows.brokers.size() > maxReadableLines;
}

bool canChartAzs(const api::RowStore& rows) {
    std::set<std::string> azs;
    for (const auto& [key, broker] : rows.brokers) {
        // Kafka's metadata has no rack for a broker that is down.
        const std::string az = api::known_az(rows, broker.az);
        if (!az.empty() || broker.state == api::NodeState::online) azs.insert(az);
    }
    return !azs.contains({}) && azs.size() > 1 && std::ssize(azs) <= style::seriesColorCount;
}

void applyBrokerView(api::ReadSeries& request, BrokerView view, const api::RowStore& rows) {
    if (request.what.by != api::Dimension::broker || request.what.broker != 0) return;

    if (view == BrokerView::azs && canChartAzs(rows)) {
        for (const auto& [key, broker] : rows.brokers)
            request.az_of_broker[metrics::broker_dimension(key.id)] = api::known_az(rows, broker.az);
    } else if (hasManyBrokers(rows)) {
        request.limit = view == BrokerView::all ? api::ReadSeries::max_limit : topBrokerCount;
    }
}

TimeChart::Content chartContent(const api::ReadSeries& request, api::SeriesResponse response,
                                const api::RowStore& rows, const api::SeriesResponse* current) {
    TimeChart::Content content{.from = response.from_s, .step = response.step_s, .more = response.more};
    if (request.statistic == api::Statistic::sum && response.step_s > 1) {
        // The last step is still filling, so its sum would look like a drop.
        for (api::TimeSeries& line : response.timeseries) line.values.back() = std::nan("");
    } else if (current && !current->timeseries.empty()) {
        endAtCurrentValues(request, response, *current);
        content.currentTime = current->from_s + currentValueSeconds - 1;
    }

    if (response.step_s > 1) {
        content.stepNote = ChartContent::tr("%1 over %2")
                               .arg(statisticLabels().value(static_cast<int>(request.statistic)),
                                    format::durationMs(qint64{1000} * response.step_s));
    }
    content.caption = chartCaption(request.what, response, rows.cluster.external.has_value());
    content.notes = chartNotes(request, response);
    content.hasLegend = request.what.by != api::Dimension::none;

    std::set<int> usedColours;
    for (const api::TimeSeries& line : response.timeseries) {
        const int colour = content.hasLegend ? preferredLineColour(line, rows) : totalSeriesColour;
        const bool isFree = usedColours.insert(colour).second;
        content.timeseries.push_back({chartLineName(line), isFree ? colour : -1, line.values});
    }

    // The legend may not fit them all, so it starts with the active and the worst.
    if (content.timeseries.size() > maxReadableLines) {
        const metrics::Metric& metric = *metrics::find_metric(request.what.metric);
        std::ranges::stable_sort(content.timeseries, std::greater(), [&](const TimeChart::TimeSeries& line) {
            return std::pair(!std::isnan(line.values.back()), metrics::series_rank(metric, line.values));
        });
    }

    return content;
}

} // namespace ui
