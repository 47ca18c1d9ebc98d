// Evaluates alarms as CloudWatch does, but separately for each series of a selection and with periods from
// one second. Each call of take() advances time by a second. One thread.
#pragma once

#include "metrics/tally.h"

namespace metrics {

/// The alarms that MSK recommends and that are meaningful locally, and one for an unreachable cluster.
std::vector<api::Alarm> recommended_alarms();
/// Returns why the alarm is invalid, or an empty string.
std::string problem_of(const api::Alarm& alarm);
/// The state of an alarm whose periods all lack data. Source: the CloudWatch User Guide, "Configuring how
/// CloudWatch alarms treat missing data".
api::AlarmState state_without_data(api::MissingData treatment, api::AlarmState current);

/// Unlike in CloudWatch, an outage of the cluster does not turn ALARM into INSUFFICIENT_DATA (decision 0070).
class AlarmEvaluator {
public:
    /// REQUIRES: the alarm is valid (see problem_of()).
    explicit AlarmEvaluator(api::Alarm alarm) : alarm_(std::move(alarm)) {}

    /// Processes one second's points. Returns true if the alarm entered or left ALARM.
    bool take(const std::vector<api::Point>& points, std::int64_t now_ms);
    /// Restores the ALARM state from before a restart. The first period decides whether it continues.
    void resume(std::int64_t now_ms) {
        status_.state = api::AlarmState::alarm;
        status_.since_ms = now_ms;
    }
    const api::Alarm& alarm() const { return alarm_; }
    const api::AlarmStatus& status() const { return status_; }

private:
    struct SeriesState {
        Tally period;
        std::int32_t breaches = 0; ///< Consecutive breaching periods.
        std::int32_t missing = 0;  ///< Seconds without data.
        double value = no_value;   ///< From the last period with data.
    };
    bool breaches(double value) const;
    /// With `keeps_firing_series`, a series in ALARM stays there although it has no data.
    api::AlarmState end_period(bool keeps_firing_series);
    api::AlarmState end_period_without_data();
    /// Updates status_.latest from one second's value of each series.
    void record_latest(const std::map<api::Series, double>& second);
    /// Returns `series` with the fixed dimensions of the alarm's selection filled in.
    api::Series qualified(api::Series series) const;

    api::Alarm alarm_;
    api::AlarmStatus status_;
    std::map<api::Series, SeriesState> series_states_;
    std::int32_t seconds_in_period_ = 0;
    std::int32_t seconds_without_sample_ = 0;
    std::int32_t breaches_ = 0;      ///< Those of the worst series, plus the periods without data since then.
    std::int32_t outage_hold_s_ = 0; ///< For how much longer an outage explains missing data.
};

} // namespace metrics
