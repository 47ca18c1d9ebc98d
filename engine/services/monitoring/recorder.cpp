#include "services/monitoring/recorder.h"

#include "metrics/broker_dimension.h"
#include "metrics/catalogue.h"
#include "metrics/documents.h"
#include "platform/damaged_files.h"
#include "platform/private_files.h"

#include <fmt/ranges.h>

namespace monitoring {

namespace fs = std::filesystem;

namespace {

using RecorderCommands = base::TypeList<api::ReadSeries, api::DescribeMonitoring, api::SetAlarm,
                                        api::RemoveAlarm, api::AddRecommendedAlarms, api::SetOpenMonitoring,
                                        api::SetLogLevel, api::DeliverLogs, api::ReadLogs>;

api::Failed refused(std::string why) {
    return {base::ErrorCategory::invalid_argument, std::move(why)};
}

std::string& log_folder_of(api::MonitoringSettings& settings, api::LogKind kind) {
    return kind == api::LogKind::broker ? settings.log_folder : settings.authorizer_log_folder;
}
} // namespace

std::vector<api::Approval> approvals_needed(const api::MonitoringSettings& settings, const fs::path& folder) {
    std::vector<api::Approval> approvals;

    const auto add = [&](api::ApprovalKind kind, const std::string& value) {
        if (!value.empty()) approvals.push_back({kind, folder, value});
    };

    for (const api::Alarm& alarm : settings.alarms) {
        add(api::ApprovalKind::command, alarm.command);
        add(api::ApprovalKind::webhook, alarm.webhook);
    }

    add(api::ApprovalKind::log_folder, settings.log_folder);
    if (settings.authorizer_log_folder != settings.log_folder)
        add(api::ApprovalKind::log_folder, settings.authorizer_log_folder);
    return approvals;
}

api::LatestResponse latest_response(std::int64_t time_s, const std::vector<api::Point>& points,
                                    api::MetricLevel level) {
    api::LatestResponse response{points.empty() ? 0 : time_s};
    for (const api::Point& point : points) {
        if (metrics::find_metric(point.series.metric)->min_monitoring_level(!point.series.topic.empty()) <=
            level)
            response.points.push_back(point);
    }
    return response;
}

void Recorder::begin(Run run) {
    run_ = std::move(run);
    running_ = true;
    shared_statuses_.clear();
    stores_.reset(); // They open with the first points, so that startup does not wait for the disk.

    (void)load_settings();
    if (!std::ranges::all_of(approvals_needed(settings_, run_.folder), cluster_.is_approved)) {
        base::log::warn("cluster",
                        "Some alarm actions or log deliveries are disabled until you approve them. Review "
                        "them with 'ripariumctl approval list {}'.",
                        run_.folder.string());
    }
}

void Recorder::end() {
    if (running_) flush_stores(true);

    running_ = false;
    last_recorded_s_.reset();
    stores_.reset();
    in_alarm_.reset();

    for (const metrics::AlarmEvaluator& evaluator : std::exchange(evaluators_, {}))
        actions_.forget(evaluator.alarm().name);
    errors_.clear();
    publish_status();
}

void Recorder::record(std::int64_t time_s, const std::vector<api::Point>& points) {
    last_recorded_s_ = time_s;
    ++ticks_;

    if (run_.shared) load_changed_settings();
    open_stores();

    if (!in_alarm_) resume_alarms();
    evaluate_alarms(points);

    const bool too_many = stores_->series.add(time_s, points) > 0;
    set_error("series", too_many ? fmt::format("There are more than {} metric series: some series of "
                                               "partitions and topics have no history.",
                                               SeriesStore::Limits().series)
                                 : "");

    flush_stores(false);
    publish_status();
}

void Recorder::follow() {
    load_changed_settings();
    open_stores();
    const AlarmStatuses before =
        std::exchange(shared_statuses_, load_alarm_statuses(stores_->database, cluster_.clock.wall_ms()));
    stores_.reset();

    for (const api::Alarm& alarm : settings_.alarms) {
        const auto was = before.find(alarm.name);
        const auto is = shared_statuses_.find(alarm.name);
        if (was == before.end() || is == shared_statuses_.end()) continue;

        const api::AlarmStatus& status = is->second;
        if ((was->second.state == api::AlarmState::alarm) != (status.state == api::AlarmState::alarm)) {
            cluster_.event(
                api::AlarmChanged{alarm.name, status.state, status.series, status.value, alarm.notify});
        }
    }

    publish_status();
}

api::ResponseBody Recorder::handle(const api::Command& command) {
    api::ResponseBody response = refused("Not a monitoring command.");
    command.visit(RecorderCommands(), [&](const auto& what) { response = handle_command(what); });
    if (!running_) stores_.reset(); // Another process may open the folder next.
    return response;
}

// ---- stores and alarms

void Recorder::open_stores() {
    if (stores_) return;
    const fs::path file = run_.folder / store_name;
    // A query on a stopped cluster must not create the file.
    // Symbolic links are checked only at cluster start, and SQLite may write to any file that it opens.
    std::error_code error;
    const bool is_there = !run_.folder.empty() && cluster_.disk.exists(file) && !fs::is_symlink(file, error);
    stores_.emplace(running_ || is_there ? file : fs::path());

    const std::optional<base::Error> newer = stores_->database.newer_version_error();
    newer_store_ = newer ? newer->detail : "";
    if (newer) stores_.emplace(fs::path());
}

void Recorder::flush_stores(bool everything) {
    // When the disk is nearly full, stop storing metrics so that topic data keeps the space.
    const auto space = cluster_.disk.space(run_.folder);
    if (space && space->free < std::min<std::uint64_t>(512 << 20, space->total / 5)) {
        return set_error(
            "store",
            fmt::format(
                "The disk of {} is nearly full: metrics and logs are not stored until space is freed.",
                run_.folder.string()));
    }

    open_stores();
    base::Result<> kept = stores_->database.outcome();
    if (kept) kept = stores_->logs.add(journal_.take());
    if (kept) kept = save_alarm_states();
    if (kept && (everything || ticks_ % 10 == 0 || errors_.contains("store"))) {
        kept =
            stores_->series.flush(everything ? SeriesStore::Flush::everything : SeriesStore::Flush::routine);
    }

    const std::string file = run_.folder / store_name;
    set_error("store",
              kept ? "" : fmt::format("Cannot store metrics and logs in {}: {}.", file, kept.error().detail));
    if (!kept) {
        stores_.reset();
        if (!kept.error().is(base::ErrorCategory::corruption)) return;

        const auto aside = platform::set_aside_damaged(file, kept.error().detail);
        for (const char* part : {"-wal", "-shm"})
            if (aside) (void)cluster_.disk.rename(file + part, aside->string() + part);
    } else if (everything || ticks_ % 60 == 0 || (errors_.contains("delivery") && ticks_ % 2 == 0)) {
        set_error("delivery", deliver_all());
    }
}

std::string Recorder::deliver_all() {
    std::string problem;
    for (const api::LogKind kind : api::log_kinds) {
        const std::string& folder = log_folder_of(settings_, kind);
        const auto delivered =
            folder.empty() || cluster_.is_approved({api::ApprovalKind::log_folder, run_.folder, folder})
                ? deliver(kind, folder)
                : base::Error(base::ErrorCategory::invalid_argument, "the delivery folder is not approved.");
        if (!delivered && problem.empty()) {
            problem =
                fmt::format("{} logs are not delivered: {}",
                            kind == api::LogKind::broker ? "Broker" : "Authorizer", delivered.error().detail);
        }
    }

    return problem;
}

base::Result<> Recorder::deliver(api::LogKind kind, const std::string& folder) {
    if (folder.empty() || !running_) return {};
    std::string arn = cluster_.arn_of ? cluster_.arn_of(run_.folder) : "";
    if (arn.empty()) {
        arn = fmt::format("arn:aws:kafka:us-east-1:000000000000:cluster/{}/{}-1", run_.name,
                          run_.id.canonical_text());
    }
    open_stores();
    return stores_->logs.deliver(kind, folder, arn);
}

/// Restores ALARM states, so that the end of an alarm is still notified after a restart.
void Recorder::resume_alarms() {
    in_alarm_.emplace();
    stores_->database.run("SELECT alarm FROM ringing", {},
                          [this](Database::Row row) { in_alarm_->push_back(row.text(0)); });
    for (metrics::AlarmEvaluator& evaluator : evaluators_) {
        if (std::ranges::count(*in_alarm_, evaluator.alarm().name) > 0)
            evaluator.resume(cluster_.clock.wall_ms());
    }
}

base::Result<> Recorder::save_alarm_states() {
    publish_status();
    if (run_.shared) {
        AlarmStatuses statuses;
        for (const metrics::AlarmEvaluator& evaluator : evaluators_)
            statuses[evaluator.alarm().name] = status_of(evaluator);
        if (const auto saved = save_alarm_statuses(stores_->database, statuses, cluster_.clock.wall_ms());
            !saved)
            return saved;
    }

    if (!in_alarm_ || in_alarm_ == published_.alarms) return {};

    in_alarm_ = published_.alarms;
    return stores_->database.transaction([this] {
        stores_->database.run("DELETE FROM ringing");
        for (const std::string& name : *in_alarm_)
            stores_->database.run("INSERT INTO ringing VALUES (?)", {name});
    });
}

void Recorder::evaluate_alarms(const std::vector<api::Point>& points) {
    for (metrics::AlarmEvaluator& evaluator : evaluators_) {
        if (!evaluator.take(points, cluster_.clock.wall_ms())) continue;
        const api::AlarmStatus& status = evaluator.status();
        cluster_.event(api::AlarmChanged{evaluator.alarm().name, status.state, status.series, status.value,
                                         evaluator.alarm().notify});
        actions_.run(without_unapproved_actions(evaluator.alarm()),
                     metrics::print_alarm_state(run_.name, evaluator.alarm(), status));
    }
}

api::AlarmStatus Recorder::status_of(const metrics::AlarmEvaluator& evaluator) const {
    const api::Alarm& alarm = evaluator.alarm();
    if (const auto found = shared_statuses_.find(alarm.name); found != shared_statuses_.end())
        return found->second;
    api::AlarmStatus status = evaluator.status();
    status.action_failure = without_unapproved_actions(alarm) == alarm
                                ? actions_.failure(alarm.name)
                                : "its command or webhook is not approved";
    return status;
}

api::Alarm Recorder::without_unapproved_actions(api::Alarm alarm) const {
    for (const auto& [kind, target] : {std::pair(api::ApprovalKind::command, &alarm.command),
                                       std::pair(api::ApprovalKind::webhook, &alarm.webhook)})
        if (!target->empty() && !cluster_.is_approved({kind, run_.folder, *target})) target->clear();
    return alarm;
}

void Recorder::set_error(const char* about, const std::string& error) {
    if (error.empty())
        errors_.erase(about);
    else if (errors_.insert_or_assign(about, error).second)
        base::log::warn("cluster", "{}", error);
}

void Recorder::publish_status() {
    api::MonitoringRow row{.open_monitoring = open_monitoring(), .newer_store = newer_store_};

    for (const metrics::AlarmEvaluator& evaluator : evaluators_) {
        const auto shared = shared_statuses_.find(evaluator.alarm().name);
        const api::AlarmStatus& status =
            shared == shared_statuses_.end() ? evaluator.status() : shared->second;
        if (status.state == api::AlarmState::alarm) row.alarms.push_back(evaluator.alarm().name);
    }

    for (const auto& [about, error] : errors_) row.warnings.push_back(error);
    if (row != published_) cluster_.show(published_ = std::move(row));
}

// ---- settings

void Recorder::load_changed_settings() {
    std::error_code missing;
    const fs::file_time_type written = fs::last_write_time(run_.folder / settings_name, missing);
    if (std::exchange(settings_written_, written) != written) (void)load_settings();
}

/// Reloads the settings on every use, because the user may have edited the file.
base::Result<> Recorder::load_settings() {
    base::Result<api::MonitoringSettings> read = read_settings_file(run_.folder);
    set_error("settings", read ? "" : "Alarms and log settings were not read. " + read.error().detail);
    apply(read ? std::move(*read) : settings_);

    for (const api::Approval& approval : approvals_needed(settings_, run_.folder))
        if (!cluster_.is_approved(approval)) seen_unapproved_.emplace(approval.kind, approval.value);
    return read ? base::Result<>() : read.error();
}

void Recorder::apply(api::MonitoringSettings settings) {
    settings_ = std::move(settings);
    journal_.set_levels(settings_.log_levels);

    const auto before = std::exchange(evaluators_, {});
    for (const api::Alarm& alarm : settings_.alarms) {
        const auto same = std::ranges::find(before, alarm, &metrics::AlarmEvaluator::alarm);
        evaluators_.push_back(same == before.end() ? metrics::AlarmEvaluator(alarm) : *same);
    }

    for (const metrics::AlarmEvaluator& evaluator : before) {
        if (std::ranges::count(settings_.alarms, evaluator.alarm()) == 0)
            actions_.forget(evaluator.alarm().name);
    }

    if (cluster_.on_settings_applied) cluster_.on_settings_applied();
    publish_status();
}

api::ResponseBody
Recorder::change_settings(const std::function<std::string(api::MonitoringSettings&)>& change) {
    if (run_.folder.empty() || !cluster_.disk.exists(run_.folder))
        return refused("The cluster has no data folder yet: start it first.");
    const platform::DirectoryLock lock(run_.folder);
    if (const auto loaded = load_settings(); !loaded) return api::Failed(loaded.error());

    api::MonitoringSettings wanted = settings_;
    if (std::string problem = change(wanted); !problem.empty()) return refused(std::move(problem));

    const std::string text = metrics::print_settings(wanted);
    if (text.size() > 512 << 10) return refused("The alarm definitions exceed the limit of 512 KiB.");
    if (const auto again = metrics::parse_settings(text); !again) return api::Failed(again.error());
    if (const auto written = platform::write_private_file(run_.folder / settings_name, text); !written)
        return api::Failed(written.error());
    apply(std::move(wanted));
    return api::Done{};
}

api::ResponseBody Recorder::handle_command(const api::DescribeMonitoring&) {
    if (const auto loaded = load_settings(); !loaded) return api::Failed(loaded.error());
    if (run_.shared && !running_) follow();
    api::MonitoringResponse response{settings_};
    for (const metrics::AlarmEvaluator& evaluator : evaluators_)
        response.alarms.push_back(status_of(evaluator));
    return response;
}

api::ResponseBody Recorder::handle_command(const api::SetAlarm& command) {
    if (const auto id = metrics::broker_id_of(command.alarm.what.broker); id && !cluster_.has_broker(*id))
        return refused(fmt::format("There is no broker {}.", *id));

    api::ResponseBody changed = change_settings([&](api::MonitoringSettings& settings) {
        auto& alarms = settings.alarms;
        if (command.alarm.name != command.replaces &&
            std::ranges::count(alarms, command.alarm.name, &api::Alarm::name) > 0)
            return fmt::format("Alarm \"{}\" already exists.", command.alarm.name);

        const auto old = std::ranges::find(alarms, command.replaces, &api::Alarm::name);
        api::Alarm& alarm = old == alarms.end() ? alarms.emplace_back() : *old;
        alarm = command.alarm;
        return metrics::problem_of(alarm);
    });

    if (!changed.is<api::Done>()) return changed;

    // Editing, copying or restoring another user's alarm does not approve its command or webhook.
    for (const api::Approval& approval : approvals_needed({.alarms = {command.alarm}}, run_.folder))
        if (!seen_unapproved_.contains({approval.kind, approval.value})) cluster_.approve(approval);
    return changed;
}

api::ResponseBody Recorder::handle_command(const api::RemoveAlarm& command) {
    return change_settings([&](api::MonitoringSettings& settings) {
        const bool found =
            std::erase_if(settings.alarms, [&](const api::Alarm& it) { return it.name == command.name; }) > 0;
        return found ? "" : fmt::format("There is no alarm \"{}\".", command.name);
    });
}

api::ResponseBody Recorder::handle_command(const api::AddRecommendedAlarms&) {
    return change_settings([](api::MonitoringSettings& settings) {
        for (const api::Alarm& alarm : metrics::recommended_alarms()) {
            if (std::ranges::count(settings.alarms, alarm.name, &api::Alarm::name) == 0)
                settings.alarms.push_back(alarm);
        }
        return "";
    });
}

api::ResponseBody Recorder::handle_command(const api::SetOpenMonitoring& command) {
    api::ResponseBody changed = change_settings([&](api::MonitoringSettings& settings) {
        settings.open_monitoring = command.on;
        run_.open_monitoring = false;
        return "";
    });
    const auto error = errors_.find("ports");
    if (error == errors_.end() || !changed.is<api::Done>()) return changed;
    return api::Failed{base::ErrorCategory::network, error->second + ". It is opened as soon as it is free."};
}

api::ResponseBody Recorder::handle_command(const api::SetLogLevel& command) {
    if (std::ranges::count(base::log::categories, command.category) == 0) {
        return refused(fmt::format("Unknown log category. Valid categories are {}.",
                                   fmt::join(base::log::categories, ", ")));
    }
    return change_settings([&](api::MonitoringSettings& settings) {
        settings.log_levels[command.category] = command.level;
        if (command.level == base::log::Level::info) settings.log_levels.erase(command.category);
        return "";
    });
}

api::ResponseBody Recorder::handle_command(const api::DeliverLogs& command) {
    if (!command.folder.empty() && !command.folder.starts_with('/'))
        return refused("The folder must be an absolute path.");

    if (running_) flush_stores(false);
    if (const auto first = deliver(command.kind, command.folder); !first) return api::Failed(first.error());

    set_error("delivery", {});

    api::ResponseBody changed = change_settings([&](api::MonitoringSettings& settings) {
        log_folder_of(settings, command.kind) = command.folder;
        return "";
    });

    if (!command.folder.empty() && changed.is<api::Done>())
        cluster_.approve({api::ApprovalKind::log_folder, run_.folder, command.folder});
    return changed;
}

// ---- queries

api::ResponseBody Recorder::handle_command(api::ReadSeries request) {
    if (std::string problem = metrics::problem_of(request.what); !problem.empty())
        return refused(std::move(problem));
    const std::int64_t now = last_recorded_s_.value_or(cluster_.clock.wall_ms() / 1000);
    if (request.until_s <= 0) request.until_s = now;
    open_stores();
    return stores_->series.read(request, now);
}

api::ResponseBody Recorder::handle_command(const api::ReadLogs& request) {
    open_stores();
    if (running_ && !errors_.contains("store")) (void)stores_->logs.add(journal_.take());
    api::LogsResponse response = stores_->logs.read(request);
    if (errors_.contains("store") && request.after < 0 &&
        request.category.empty()) { // Explain why the log ends here.
        response.events.push_back(
            {0, {cluster_.clock.wall_ms(), base::log::Level::warn, "cluster", {}, errors_.at("store")}});
    }
    return response;
}

} // namespace monitoring
