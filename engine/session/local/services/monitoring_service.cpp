#include "session/local/services/monitoring_service.h"

#include "api/commands/monitoring_commands.h"
#include "base/log.h"
#include "io/net/liveness_clock.h"
#include "session/local/event_log_lines.h"
#include "session/local/security/account_file.h"
#include "session/local/topology/data_format.h"

#include <fmt/format.h>

namespace local {

namespace {

using MonitoringQueries =
    base::TypeList<api::ReadSeries, api::ReadLatest, api::DescribeMonitoring, api::ReadLogs>;
using MonitoringChanges = base::TypeList<api::SetAlarm, api::RemoveAlarm, api::AddRecommendedAlarms,
                                         api::SetOpenMonitoring, api::SetLogLevel, api::DeliverLogs>;

} // namespace

MonitoringService::MonitoringService(ClusterContext& cluster, const ClusterApprovals& approvals,
                                     std::function<void()> on_events)
    : cluster_(cluster), approvals_(approvals), on_events_(std::move(on_events)),
      monitor_(monitor_dependencies(), cluster.options.data_dir) {
    cluster_.state.on_event([this] {
        if (events_pending_.exchange(true)) return;
        cluster_.control.post([this] {
            events_pending_ = false;
            log_new_events();
        });
    });

    cluster_.state.on_grant([this](const api::AccessGranted& grant) {
        cluster_.control.post(
            [this, grant] { append_to_audit_log(AuditLog::line_of(grant, cluster_.clock.wall_ms())); });
    });

    cluster_.state.attach_monitoring(monitor_.request_capture(),
                                     [this](metrics::Sample sample) { monitor_.take(std::move(sample)); });
    cluster_.control.post([this] { base::log::set_journal(&monitor_.journal()); });
}

monitoring::Monitor::Cluster MonitoringService::monitor_dependencies() {
    const auto publish = [this](api::MonitoringRow row) {
        cluster_.control.post([this, row = std::move(row)] {
            cluster_.row.watch = row;
            cluster_.publish_row();
        });
    };

    const auto arn_of = [](const std::filesystem::path& folder) {
        const auto document = read_account_file(folder);
        return document ? base::text_at(*document, "arn") : std::string();
    };

    const auto disabled_exporter_port = [](const std::filesystem::path& folder) -> std::int64_t {
        const auto document = read_account_file(folder);
        return document ? base::number_at(*document, "disabledExporterPort") : 0;
    };

    return {cluster_.encrypted_disk,
            cluster_.clock,
            [this] { return cluster_.state.snapshot(); },
            [this](const base::Uuid& id) { return cluster_.state.topic_name(id); },
            [this](api::EventBody event) { cluster_.state.event(std::move(event)); },
            publish,
            [this](const api::Approval& approval) { return approvals_.is_approved(approval); },
            [this](const api::Approval& approval) { approvals_.approve(approval); },
            cluster_.network_rules,
            arn_of,
            disabled_exporter_port};
}

void MonitoringService::register_commands(router::CommandRouter& router) {
    const auto forward = [this](api::RequestId request_id, api::Command command) {
        monitor_.submit(std::move(command), [this, request_id](api::ResponseBody body) {
            cluster_.control.post([this, request_id, body = std::move(body)]() mutable {
                cluster_.responder.respond(request_id, std::move(body));
            });
        });
    };

    // SQLite may write to a database that it only opens.
    const auto when_format_supported = [this] {
        return cluster_.fleet ? base::Result<>() : check_folder_format(cluster_.data_dir.path());
    };

    router.add_all(MonitoringQueries(), when_format_supported, forward);
    router.add_all(api::CaptureCommands(), {}, forward);
    router.add_all(api::TrafficCommands(), {}, forward);
    router.add_all(api::ProgressCommands(), {}, forward);
    router.add_all(MonitoringChanges(), approvals_.when_safe_to_write(), forward);
}

base::Result<> MonitoringService::prepare() {
    audit_log_ =
        std::make_shared<AuditLog>(cluster_.encrypted_disk, cluster_.data_dir.path(), AuditLog::Limits());
    return {};
}

void MonitoringService::on_opened() {
    monitor_.begin(
        {cluster_.data_dir.path(), cluster_.row.name, cluster_.cluster_id, cluster_.options.open_monitoring});
}

void MonitoringService::tick() {
    const std::int32_t percent =
        overload_.sample(cluster_.clock.now(), cluster_.control.liveness_clock()->stalled());
    if (std::exchange(cluster_.row.overload_percent, percent) != percent) cluster_.publish_row();
}

void MonitoringService::on_stopped() {
    cluster_.row.overload_percent = 0;
    overload_ = {};
    log_new_events();
    monitor_.end();
}

void MonitoringService::log_new_events() {
    const std::uint64_t first = next_event_;
    const std::vector<api::Event> events = cluster_.state.events_since(next_event_);
    append_to_audit_log(AuditLog::lines_of(events));

    if (const std::uint64_t dropped = next_event_ - first - events.size(); dropped > 0) {
        monitor_.journal().write({cluster_.clock.wall_ms(),
                                  base::log::Level::warn,
                                  "state-change",
                                  {},
                                  fmt::format("{} further events were dropped", dropped)});
    }

    for (const api::Event& event : events) {
        monitor_.journal().write(to_log_line(event));
        if (const auto* rebalanced = std::get_if<api::GroupRebalanced>(&event.body))
            monitor_.take(*rebalanced);
        if (const auto* denied = std::get_if<api::AccessRefused>(&event.body)) monitor_.take(*denied);
    }

    on_events_();
}

void MonitoringService::append_to_audit_log(std::string lines) {
    if (lines.empty() || !cluster_.fleet) return;
    cluster_.fleet->disk_pool().run([log = audit_log_, lines = std::move(lines)] {
        if (const auto written = log->append(lines); !written)
            base::log::warn("cluster", "the audit log is not written: {}", written.error().detail);
    });
}

} // namespace local
