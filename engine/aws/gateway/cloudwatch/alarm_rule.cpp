#include "aws/gateway/cloudwatch/alarm_rule.h"

#include "base/enum_names.h"
#include "metrics/alarms.h"
#include "metrics/catalogue.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

using api::MissingData;

constexpr std::int32_t extra_alarm_periods = 2;

/// An alarm on one metric is treated as a list of one query.
std::vector<aws::monitoring::MetricDataQuery> alarm_queries(const aws::monitoring::PutMetricAlarm& alarm) {
    if (alarm.metrics->empty() == alarm.metric_name->empty())
        throw MathError{"Exactly one of the parameters MetricName and Metrics must be specified."};
    if (!alarm.metrics->empty()) return *alarm.metrics;

    if (!alarm.namespace_.is_set() || !alarm.period.is_set() ||
        alarm.statistic.is_set() == alarm.extended_statistic.is_set()) {
        throw MathError{"An alarm on one metric needs a Namespace, a Period and either a Statistic or an "
                        "ExtendedStatistic."};
    }

    const aws::monitoring::MetricStat stat{
        .metric = aws::monitoring::Metric{alarm.namespace_, alarm.metric_name, alarm.dimensions},
        .period = alarm.period,
        .stat = alarm.statistic.value_or(*alarm.extended_statistic)};
    return {{.id = "m", .metric_stat = stat}};
}

} // namespace

AlarmRule AlarmRule::parse(const base::JsonObject& definition) {
    constexpr std::string_view comparisons[] = {"GreaterThanThreshold", "GreaterThanOrEqualToThreshold",
                                                "LessThanThreshold", "LessThanOrEqualToThreshold"};
    constexpr std::size_t max_queries = 20;

    aws::monitoring::PutMetricAlarm alarm;
    if (const auto read = base::read_json(definition, alarm, {}); !read) throw MathError{read.error().detail};
    if (alarm.metrics->size() > max_queries) throw MathError{"An alarm can have at most 20 queries."};

    AlarmRule rule{parse_queries(alarm_queries(alarm))};

    const auto missing = base::parse_enum<MissingData>(metrics::missing_data_words,
                                                       alarm.treat_missing_data.value_or("missing"));
    if (!missing) throw MathError{"TreatMissingData must be breaching, notBreaching, ignore or missing."};
    rule.missing_data = *missing;

    rule.period_s = rule.queries[0].period_s;
    if (std::ranges::count(rule.queries, rule.period_s, &MetricQuery::period_s) != std::ssize(rule.queries))
        throw MathError{"All metrics of an alarm must have the same period."};

    const std::int64_t periods = alarm.evaluation_periods,
                       needed = alarm.datapoints_to_alarm.value_or(periods);
    if (periods < 1 || periods > 1440 || periods * rule.period_s > 7 * 86'400)
        throw MathError{"EvaluationPeriods must be 1 to 1440, and all periods together at most seven days."};
    if (needed < 1 || needed > periods)
        throw MathError{"DatapointsToAlarm must not be greater than EvaluationPeriods."};
    rule.periods = static_cast<std::int32_t>(periods);
    rule.datapoints_to_alarm = static_cast<std::int32_t>(needed);

    if (alarm.threshold_metric_id.is_set())
        throw MathError{"Riparium does not support anomaly detection.", true};

    const auto comparison = base::parse_enum<api::Comparison>(comparisons, alarm.comparison_operator);
    if (!comparison || !alarm.threshold.is_set()) {
        throw MathError{
            "Without a ThresholdMetricId, an alarm needs a Threshold and a ComparisonOperator for it."};
    }
    rule.comparison = *comparison;
    rule.threshold = *alarm.threshold;

    if (std::ranges::count(rule.queries, true, &MetricQuery::returns_data) != 1)
        throw MathError{"Exactly one element of the metrics list should return data."};
    rule.watched = static_cast<std::size_t>(
        std::ranges::find(rule.queries, true, &MetricQuery::returns_data) - rule.queries.begin());
    if (evaluate_queries(rule.queries, {}, {})[rule.watched].size() != 1)
        throw MathError{"The expression of an alarm must return exactly one time series."};
    return rule;
}

std::int32_t AlarmRule::step_s() const {
    constexpr std::int32_t max_steps = 400;
    for (const std::int32_t step : {1, 10, 60}) {
        if (period_s % step == 0 && period_s / step * (periods + extra_alarm_periods) <= max_steps)
            return step;
    }
    return period_s;
}

TimeRange AlarmRule::range(std::int64_t now_s) const {
    const std::int64_t end = now_s - now_s % step_s(),
                       start = end - std::int64_t{period_s} * (periods + extra_alarm_periods);
    return {start, end, start};
}

AlarmVerdict AlarmRule::evaluate(const Datapoints& points, const TimeRange& within,
                                 api::AlarmState current) const {
    constexpr std::string_view words[] = {"greater than", "greater than or equal to", "less than",
                                          "less than or equal to"};
    const auto which = static_cast<std::size_t>(comparison);

    std::int32_t real = 0, breaches = 0;
    std::int64_t oldest_age = 0; // In periods; the latest period has age 1.
    for (auto point = points.rbegin(); point != points.rend() && real < periods; ++point, ++real) {
        const double value = point->second;
        const bool each[] = {(value > threshold), value >= threshold, (value < threshold),
                             value <= threshold};
        breaches += each[which];
        oldest_age = (within.end_s - point->first) / period_s;
    }

    const std::int32_t absent = periods - real;
    AlarmVerdict verdict{
        api::AlarmState::ok,
        real == 0
            ? "No datapoints were received."
            : fmt::format("{} out of the last {} datapoints were {} the threshold ({}). The latest was {}.",
                          breaches, real, words[which], threshold, points.rbegin()->second)};
    if (absent > 0) {
        verdict.reason +=
            fmt::format(" {} of {} periods had no data, and TreatMissingData is {}.", absent, periods,
                        metrics::missing_data_words[static_cast<std::size_t>(missing_data)]);
    }

    if (real == 0)
        verdict.state = metrics::state_without_data(missing_data, current);
    else if (breaches + (missing_data == MissingData::breaching ? absent : 0) >= datapoints_to_alarm)
        verdict.state = api::AlarmState::alarm;
    else if (breaches < real || missing_data >= MissingData::breaching)
        verdict.state = api::AlarmState::ok;
    else if (missing_data == MissingData::ignore)
        verdict.state = current;
    else // There are too few datapoints, but all breach. They count once they are old enough.
        verdict.state = oldest_age >= datapoints_to_alarm ? api::AlarmState::alarm : current;
    return verdict;
}

} // namespace gateway
