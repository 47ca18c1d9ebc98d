// Stores the metric points and log lines of one cluster, evaluates its alarms and runs their actions. Outside
// begin() and end(), it serves queries and settings from the folder. One thread, which may block.
#pragma once

#include "api/events/events.h"
#include "api/rows/approvals.h"
#include "metrics/alarms.h"
#include "platform/disk.h"
#include "services/monitoring/actions.h"
#include "services/monitoring/alarm_status_store.h"
#include "services/monitoring/journal.h"
#include "services/monitoring/log_store.h"
#include "services/monitoring/series_store.h"
#include "services/monitoring/settings_file.h"

#include <set>

namespace monitoring {

inline constexpr const char* store_name = "watch.db";

/// The commands, webhooks and log delivery folder in the settings of the cluster in `folder`.
std::vector<api::Approval> approvals_needed(const api::MonitoringSettings& settings,
                                            const std::filesystem::path& folder);

/// Returns the points that MSK publishes at `level`.
api::LatestResponse latest_response(std::int64_t time_s, const std::vector<api::Point>& points,
                                    api::MetricLevel level);

class Recorder {
public:
    struct Cluster {
        platform::Disk& disk;
        const base::Clock& clock;
        std::function<void(api::EventBody)> event;
        std::function<void(api::MonitoringRow)> show;
        std::function<bool(const api::Approval&)> is_approved;
        std::function<void(const api::Approval&)> approve; ///< Approves what the user configures.
        std::function<bool(std::int32_t)> has_broker;
        std::function<void()> on_settings_applied; ///< May be empty.
        /// The ARN of the cluster in a folder, or an empty string if it has no AWS account. May be empty.
        std::function<std::string(const std::filesystem::path&)> arn_of;
    };
    /// The parameters of one run of the cluster.
    struct Run {
        std::filesystem::path folder; ///< Empty if the cluster has no folder yet.
        std::string name;
        base::Uuid id;
        bool open_monitoring = false; ///< Open the Prometheus ports regardless of the settings.
        /// Other processes may read the stores and change the settings while one process records.
        bool shared = false;
    };

    /// `run` applies until begin().
    Recorder(Cluster cluster, Run run) : cluster_(std::move(cluster)), run_(std::move(run)) {}

    /// Any thread.
    Journal& journal() { return journal_; }
    bool is_running() const { return running_; }
    const std::filesystem::path& folder() const { return run_.folder; }
    const std::vector<api::Alarm>& alarms() const { return settings_.alarms; }
    bool open_monitoring() const { return settings_.open_monitoring || run_.open_monitoring; }

    /// The caller must own the folder from now on.
    void begin(Run run);
    /// Writes all data and closes the files.
    void end();
    /// Call once per second between begin() and end(). If there are too many points, the last are not stored.
    void record(std::int64_t time_s, const std::vector<api::Point>& points);
    /// Call once per second while another process owns a shared folder. It reports that process's alarm
    /// states as rows and events, and runs no actions.
    void follow();
    /// Handles api::MetricCommands, except ReadLatest.
    api::ResponseBody handle(const api::Command& command);
    /// Sets the current error for a subject, or clears it if empty. A new error is logged once.
    void set_error(const char* about, const std::string& error);

private:
    struct Stores {
        explicit Stores(const std::filesystem::path& file)
            : database(file), series(database, {}), logs(database) {
            database.run("CREATE TABLE IF NOT EXISTS ringing (alarm)");
        }
        Database database;
        SeriesStore series;
        LogStore logs;
    };
    void open_stores();
    void flush_stores(bool everything);
    base::Result<> deliver(api::LogKind kind, const std::string& folder);
    /// Returns the first problem, or an empty string.
    std::string deliver_all();
    void evaluate_alarms(const std::vector<api::Point>& points);
    api::AlarmStatus status_of(const metrics::AlarmEvaluator& evaluator) const;
    /// Returns the alarm without a command or webhook that the user has not approved.
    api::Alarm without_unapproved_actions(api::Alarm alarm) const;
    void resume_alarms();
    base::Result<> save_alarm_states();
    void publish_status();

    void load_changed_settings();
    base::Result<> load_settings();
    void apply(api::MonitoringSettings settings);
    /// `change` returns an error message, or an empty string on success.
    api::ResponseBody change_settings(const std::function<std::string(api::MonitoringSettings&)>& change);
    api::ResponseBody handle_command(api::ReadSeries request);
    api::ResponseBody handle_command(const api::DescribeMonitoring&);
    api::ResponseBody handle_command(const api::SetAlarm& command);
    api::ResponseBody handle_command(const api::RemoveAlarm& command);
    api::ResponseBody handle_command(const api::AddRecommendedAlarms&);
    api::ResponseBody handle_command(const api::SetOpenMonitoring& command);
    api::ResponseBody handle_command(const api::SetLogLevel& command);
    api::ResponseBody handle_command(const api::DeliverLogs& command);
    api::ResponseBody handle_command(const api::ReadLogs& request);

    Cluster cluster_;
    Run run_;
    bool running_ = false;
    Journal journal_;
    api::MonitoringSettings settings_;
    std::optional<std::filesystem::file_time_type> settings_written_; ///< As of the last check for changes.
    /// Values that were in the settings without an approval. SetAlarm never approves these.
    std::set<std::pair<api::ApprovalKind, std::string>> seen_unapproved_;
    std::optional<Stores> stores_;
    std::string newer_store_; ///< As in api::MonitoringRow. `stores_` is then in memory.
    std::vector<metrics::AlarmEvaluator> evaluators_;  ///< In the order of the settings.
    std::optional<std::vector<std::string>> in_alarm_; ///< Stored names in ALARM, once loaded.
    AlarmStatuses shared_statuses_;                    ///< Those of the process that follow() follows.
    Actions actions_;
    std::optional<std::int64_t> last_recorded_s_;
    std::int64_t ticks_ = 0;
    std::map<std::string_view, std::string> errors_;
    api::MonitoringRow published_;
};

} // namespace monitoring
