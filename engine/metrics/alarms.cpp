#include "metrics/alarms.h"

#include "metrics/catalogue.h"

#include <cmath>
#include <utility>

namespace metrics {
namespace {

/// A sample may be this many seconds late before its series counts as having no data.
constexpr std::int32_t max_sample_gap_s = 2;
/// After an outage, a metric may take this many seconds to return.
constexpr std::int32_t outage_recovery_s = 30;

/// Whether no broker is known to be active, or the cluster is known to have no controller.
bool shows_outage(const std::vector<api::Point>& points) {
    bool has_broker = false;
    for (const auto& [series, value] : points) {
        if (series.metric == "ActiveControllerCount" && value < 1) return true;
        if (series.metric == "ActiveBrokerCount") has_broker = value >= 1;
    }
    return !has_broker;
}

bool has_inactive_broker(const std::vector<api::Point>& points) {
    return std::ranges::any_of(points, [](const api::Point& point) {
        return point.series.metric == "InactiveBrokerCount" && point.value > 0;
    });
}

} // namespace

std::vector<api::Alarm> recommended_alarms() {
    using enum api::Comparison;
    const auto alarm = [](const char* name, const char* metric, api::Comparison comparison, double threshold,
                          std::int32_t period, std::int32_t periods) {
        return api::Alarm{name,
                          {metric, find_metric(metric)->default_dimension()},
                          api::Statistic::average,
                          comparison,
                          threshold,
                          period,
                          periods};
    };

    api::Alarm unreachable = alarm("cluster-unreachable", "ActiveBrokerCount", below, 1, 1, 5);
    unreachable.treat_missing_data = api::MissingData::breaching;

    return {alarm("no-active-controller", "ActiveControllerCount", below, 1, 1, 5),
            alarm("offline-partitions", "OfflinePartitionsCount", above, 0, 1, 3),
            alarm("under-min-isr", "UnderMinIsrPartitionCount", at_least, 1, 1, 3),
            alarm("under-replicated", "UnderReplicatedPartitions", above, 0, 10, 90),
            alarm("disk-used", "KafkaDataLogsDiskUsed", above, 85, 1, 3),
            alarm("cpu-busy", "CpuIdle", below, 40, 10, 30),
            alarm("request-handlers-busy", "RequestHandlerAvgIdlePercent", below, 0.3, 10, 30),
            alarm("client-connections", "ClientConnectionCount", above, 8000, 10, 1),
            unreachable};
}

std::string problem_of(const api::Alarm& alarm) {
    if (alarm.name.empty() || alarm.name.size() > 255) return "An alarm needs a name of 1 to 255 bytes.";
    if (std::string problem = problem_of(alarm.what); !problem.empty()) return problem;

    if (!std::isfinite(alarm.threshold)) return "The threshold must be a number.";
    if (alarm.period_s < 1 || alarm.periods < 1 || std::int64_t{alarm.period_s} * alarm.periods > 86'400)
        return "The period must be at least one second, and all periods together at most one day.";
    if (!alarm.webhook.empty() &&
        (!(alarm.webhook.starts_with("http://") || alarm.webhook.starts_with("https://")) ||
         alarm.webhook.find_first_of(" \r\n") != std::string::npos))
        return "The webhook URL must start with http:// or https:// and contain no spaces.";
    return {};
}

api::AlarmState state_without_data(api::MissingData treatment, api::AlarmState current) {
    switch (treatment) {
    case api::MissingData::ignore:
        return current;
    case api::MissingData::breaching:
        return api::AlarmState::alarm;
    case api::MissingData::not_breaching:
        return api::AlarmState::ok;
    case api::MissingData::missing:
        break;
    }
    return api::AlarmState::insufficient_data;
}

bool AlarmEvaluator::breaches(double value) const {
    const double limit = alarm_.threshold;
    const bool each[] = {(value > limit), value >= limit, (value < limit), value <= limit};
    return each[static_cast<std::size_t>(alarm_.comparison)];
}

bool AlarmEvaluator::take(const std::vector<api::Point>& points, std::int64_t now_ms) {
    const Metric& metric = *find_metric(alarm_.what.metric);
    std::map<api::Series, double> second;
    for (const api::Point& point : points) {
        if (const auto key = aggregate_series_of(metric, alarm_.what, point.series)) {
            double& value = second.try_emplace(*key, no_value).first->second;
            value = fold(metric.fold(), value, point.value);
        }
    }
    for (const auto& [key, value] : second) series_states_[key].period.add(value);
    record_latest(second);

    if (!second.empty())
        outage_hold_s_ = 0;
    else if (status_.state == api::AlarmState::alarm && shows_outage(points))
        outage_hold_s_ = outage_recovery_s;
    else if (outage_hold_s_ > 0)
        --outage_hold_s_;

    if (++seconds_in_period_ < alarm_.period_s) return false;
    seconds_in_period_ = 0;

    // Otherwise the healthy series would report a recovery when the breaching one dies with its broker.
    const bool keeps_firing_series = status_.state == api::AlarmState::alarm && !second.empty() &&
                                     alarm_.treat_missing_data != api::MissingData::not_breaching &&
                                     has_inactive_broker(points);
    const api::AlarmState before = std::exchange(status_.state, end_period(keeps_firing_series));
    if (before == status_.state) return false;
    status_.since_ms = now_ms;
    return before == api::AlarmState::alarm || status_.state == api::AlarmState::alarm;
}

void AlarmEvaluator::record_latest(const std::map<api::Series, double>& second) {
    if (second.empty()) {
        if (status_.latest && ++seconds_without_sample_ > max_sample_gap_s) status_.latest.reset();
        return;
    }

    seconds_without_sample_ = 0;
    const auto [lowest, highest] =
        std::ranges::minmax_element(second, {}, [](const auto& sample) { return sample.second; });
    const auto worst = alarm_.comparison < api::Comparison::below ? highest : lowest;
    status_.latest = api::Point{qualified(worst->first), worst->second};
}

api::Series AlarmEvaluator::qualified(api::Series series) const {
    if (alarm_.what.broker != 0) series.broker = alarm_.what.broker;
    if (!alarm_.what.topic.empty()) series.topic = alarm_.what.topic;
    if (!alarm_.what.group.empty()) series.group = alarm_.what.group;
    return series;
}

api::AlarmState AlarmEvaluator::end_period_without_data() {
    const api::MissingData treatment = alarm_.treat_missing_data;
    breaches_ = std::min(alarm_.periods, breaches_ + 1);

    if (treatment == api::MissingData::breaching && breaches_ < alarm_.periods) return status_.state;
    if (treatment == api::MissingData::missing && outage_hold_s_ > 0) return status_.state;
    return state_without_data(treatment, status_.state);
}

api::AlarmState AlarmEvaluator::end_period(bool keeps_firing_series) {
    const bool resumes = status_.state == api::AlarmState::alarm && !status_.value;
    const bool follows_breaching_gap =
        alarm_.treat_missing_data == api::MissingData::breaching && !status_.value;

    for (auto& [series, entry] : series_states_) {
        const Tally period = std::exchange(entry.period, {});
        const bool is_kept = keeps_firing_series && entry.breaches == alarm_.periods;
        entry.missing = period.count > 0 || is_kept ? 0 : entry.missing + alarm_.period_s;
        if (period.count == 0) continue;

        entry.value = period.of(alarm_.statistic);
        if (follows_breaching_gap) entry.breaches = breaches_;
        if (resumes) entry.breaches = alarm_.periods;
        entry.breaches = breaches(entry.value) ? std::min(alarm_.periods, entry.breaches + 1) : 0;
    }

    std::erase_if(series_states_, [](const std::pair<const api::Series, SeriesState>& entry) {
        return entry.second.missing > max_sample_gap_s;
    });

    status_.value.reset();
    status_.series = {alarm_.what.metric};
    if (series_states_.empty()) return end_period_without_data();

    const double worse = alarm_.comparison < api::Comparison::below ? 1 : -1;
    const auto worst = std::ranges::max_element(series_states_, {}, [&](const auto& entry) {
        return std::pair(entry.second.breaches, worse * entry.second.value);
    });

    status_.series = qualified(worst->first);
    status_.value = worst->second.value;
    breaches_ = worst->second.breaches;
    return worst->second.breaches == alarm_.periods ? api::AlarmState::alarm : api::AlarmState::ok;
}

} // namespace metrics
