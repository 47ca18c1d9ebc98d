#include "aws/gateway/cloudwatch/metric_query.h"

#include "metrics/tally.h"

#include <fmt/format.h>

namespace gateway {

std::vector<MetricQuery> parse_queries(const std::vector<aws::monitoring::MetricDataQuery>& given) {
    std::vector<MetricQuery> queries;
    std::int32_t first_period_s = 0;

    for (const aws::monitoring::MetricDataQuery& one : given) {
        MetricQuery query{*one.id, {}, *one.expression, one.return_data.value_or(true)};
        if (query.id.empty() || query.id[0] < 'a' || query.id[0] > 'z')
            throw MathError{fmt::format("The ID \"{}\" must start with a lowercase letter.", query.id)};
        if (std::ranges::count(queries, query.id, &MetricQuery::id) > 0)
            throw MathError{fmt::format("The ID {} is used by more than one query.", query.id)};
        if (query.expression.empty() != one.metric_stat.is_set() ||
            !base::read_json(base::to_json(*one.metric_stat->metric), query.metric, {})) {
            throw MathError{
                fmt::format("The query {} must have either an Expression or a MetricStat.", query.id)};
        }

        query.label = one.label.value_or(query.expression.empty() ? query.metric.name : query.id);
        query.statistic = *one.metric_stat->stat;

        const std::int64_t period_s = one.metric_stat->period.value_or(*one.period);
        query.period_s = static_cast<std::int32_t>(std::clamp<std::int64_t>(period_s, 0, 86'400));
        if (first_period_s == 0) first_period_s = query.period_s;

        queries.push_back(std::move(query));
    }

    for (MetricQuery& query : queries)
        if (query.period_s == 0) query.period_s = first_period_s > 0 ? first_period_s : 60;
    return queries;
}

void require_statistic(const std::string& statistic) {
    for (const std::string_view known : {"Average", "Sum", "Minimum", "Maximum", "SampleCount"})
        if (statistic == known) return;
    // Percentiles and trimmed statistics have a number, as in p99 and TM(10%:90%).
    throw MathError{
        fmt::format(
            "Riparium does not support the statistic {}. Use Average, Sum, Minimum, Maximum or SampleCount.",
            statistic),
        statistic == "IQM" || statistic.find_first_of("0123456789") != std::string::npos};
}

std::vector<std::vector<MetricSeries>> evaluate_queries(const std::vector<MetricQuery>& queries,
                                                        const std::vector<Datapoints>& data,
                                                        const TimeRange& range) {
    std::vector<MathQuery> all;
    for (const MetricQuery& query : queries) {
        if (query.expression.empty()) require_statistic(query.statistic);
        all.push_back({query.id,
                       query.expression,
                       {query.label, query.period_s, data.empty() ? Datapoints() : data[all.size()]}});
    }

    return evaluate_math(all, range);
}

Datapoints period_statistics(const std::vector<MetricSample>& samples, const MetricQuery& query,
                             const TimeRange& range) {
    const std::int64_t first = range.first_period(query.period_s);
    std::map<std::int64_t, metrics::Tally> periods;
    for (const MetricSample& sample : samples) {
        if (sample.second >= first && sample.second < range.end_s)
            periods[range.period_start(sample.second, query.period_s)].add(sample.value);
    }

    const double minutes = std::max(1, query.period_s / 60);
    Datapoints points;
    for (const auto& [start, tally] : periods) {
        const double mean = tally.of(api::Statistic::average);
        points[start] = query.statistic == "Maximum"   ? tally.maximum
                        : query.statistic == "Minimum" ? tally.minimum
                        : query.statistic == "Average" ? mean
                        : query.statistic == "Sum"     ? mean * minutes
                                                       : minutes;
    }
    return points;
}

} // namespace gateway
