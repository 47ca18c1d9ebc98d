// The condition of a CloudWatch metric alarm, and its evaluation. Pure; any thread. Private to
// engine/aws/gateway. Source: the CloudWatch User Guide, "Configuring how CloudWatch alarms treat missing
// data".
#pragma once

#include "api/commands/metric_commands.h"
#include "aws/gateway/cloudwatch/metric_query.h"

namespace gateway {

struct AlarmVerdict {
    api::AlarmState state = api::AlarmState::insufficient_data;
    std::string reason = "Unchecked: Initial alarm creation";
};

struct AlarmRule {
    std::vector<MetricQuery> queries;
    std::size_t watched = 0; ///< The index of the query that is compared with the threshold.
    std::int32_t period_s = 60, periods = 1, datapoints_to_alarm = 1;
    api::Comparison comparison = api::Comparison::above;
    double threshold = 0;
    api::MissingData missing_data = api::MissingData::missing;

    /// Reads the members of PutMetricAlarm, also from an untrusted file. Throws MathError.
    static AlarmRule parse(const base::JsonObject& definition);

    /// The resolution at which the data is read, so that the periods can slide.
    std::int32_t step_s() const;
    /// The evaluation range: two more periods than `periods`, which end with the last whole step.
    TimeRange range(std::int64_t now_s) const;
    /// `points` are those of the watched query within `within`, which comes from range().
    AlarmVerdict evaluate(const Datapoints& points, const TimeRange& within, api::AlarmState current) const;
};

} // namespace gateway
