// ripariumctl status, and cluster list, delete, events and stop.

#include "api/commands/lifecycle_commands.h"
#include "api/commands/metadata_commands.h"
#include "api/commands/session_commands.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/health_report.h"
#include "app/ctl/output.h"
#include "app/ctl/progress.h"
#include "app/ctl/quantities.h"
#include "app/ctl/status_text.h"
#include "app/ctl/table.h"
#include "aws/msk/catalogue.h"
#include "base/clock.h"
#include "base/json/members.h"
#include "base/text.h"
#include "session/local/cluster_deletion.h"
#include "session/local/control/cluster_registry.h"
#include "session/local/control/default_port.h"
#include "session/local/control/rows_json.h"
#include "session/local/security/account_file.h"

#include <boost/json.hpp>
#include <fmt/ranges.h>
#include <thread>

namespace ctl {

namespace {

void cluster_list(const Invocation& call) {
    boost::json::array all;
    Table table{"NAME", "STATE", "BOOTSTRAP SERVERS", "DATA DIR"};

    for (const local::RegisteredCluster& cluster : local::ClusterRegistry().list()) {
        const char* const state = cluster.running ? "running" : "stopped";
        const bool has_default_port = local::DefaultPortFile().is_owned_by(cluster.data_dir);
        table.row({cluster.name, state, cluster.running ? cluster.bootstrap : "", cluster.data_dir.string()});
        all.push_back(
            {{"name", cluster.name},
             {"state", state},
             {"bootstrap", cluster.running ? boost::json::value(cluster.bootstrap) : boost::json::value()},
             {"default_port", has_default_port},
             {"data_dir", cluster.data_dir.string()}});
    }

    print_result(
        call, all,
        all.empty()
            ? "There are no clusters. Start one with 'ripariumctl serve --preset ha' or in the window.\n"
            : table.text());
}

/// An account keeps the clusters that it created in its own folder, and would start a deleted one again.
bool is_created_by_account(const std::filesystem::path& data_dir) {
    std::error_code ignored;
    const std::filesystem::path parent = weakly_canonical(data_dir, ignored).parent_path();
    return parent.filename() == "clusters" &&
           exists(parent.parent_path() / local::account_store_file, ignored);
}

void cluster_delete(const Invocation& call) {
    const auto data_dir = unwrap<UsageError>(find_data_dir(call.arguments[0], NameMatch::unique));

    const std::string shown = printable(data_dir);
    if (data_dir.empty() || !local::holds_cluster(data_dir)) {
        throw Failure(fmt::format(
            "There is no cluster at \"{}\". 'ripariumctl cluster list' shows the names and folders.", shown));
    }
    if (is_created_by_account(data_dir)) {
        throw Failure("This cluster belongs to an AWS account. Delete it with 'aws kafka "
                      "delete-cluster', or in the window.");
    }
    confirm(call, fmt::format("Delete the cluster in {} with all its records?", shown));

    const auto kept = unwrap<OneLineFailure>(local::delete_cluster_files({}, data_dir));
    if (kept.empty()) return report_done(fmt::format("Deleted the cluster in {}.", shown));
    report_done(printable(
        fmt::format("Deleted the cluster in {}. These files remain: {}.", shown, fmt::join(kept, ", "))));
}

void print_status(const Invocation& call, const api::RowStore& rows, const HealthReport& report) {
    const std::int64_t now_ms = base::SystemClock().wall_ms();
    const bool lists_partitions = call.has("--partitions");
    if (!call.wants_json())
        return print(status_text(rows, report, lists_partitions) + health_report_text(report, rows));

    boost::json::object status = local::status_json(rows, lists_partitions, now_ms);
    add_health_json(status, report, rows);
    print_json(status);
}

/// The cluster may not exist yet. It prints no error, because the caller then reads and reports the health.
/// Returns null after the timeout.
std::unique_ptr<BlockingSession> await_healthy_cluster(const Invocation& call) {
    const DelayedProgress progress("Waiting until the cluster is healthy");
    using namespace std::chrono;
    const auto deadline = steady_clock::now() + call.timeout.value_or(minutes(1));

    for (; steady_clock::now() < deadline; std::this_thread::sleep_for(250ms)) {
        const auto selection = select_cluster(call);
        if (!selection) continue;

        auto session = std::make_unique<BlockingSession>(
            *selection, BlockingSession::Rows::with,
            ceil<std::chrono::milliseconds>(deadline - steady_clock::now()));
        BlockingSession& cluster = *session;
        if (!cluster.request(api::Ping{})) continue;

        const api::RowStore& rows = cluster.rows();
        for (; rows.cluster.state == api::ClusterState::running && steady_clock::now() < deadline;
             cluster.await_rows()) {
            if (!api::is_cluster_ready(rows)) continue;
            if (cluster.is_external() || cluster.request(api::AwaitMetadata{})) return session;
        }
    }
    return nullptr;
}

std::unique_ptr<BlockingSession> connect_for_status(const Invocation& call) {
    try {
        return std::make_unique<BlockingSession>(call, BlockingSession::Rows::with);
    } catch (const Failure& failure) {
        failure.print();
        if (call.wants_json()) {
            print_json(boost::json::object{{"health", "unknown"},
                                           {"applications", "unknown"},
                                           {"check_failures", boost::json::array{"unreachable"}}});
        }

        // A monitor must see a failure, not a usage error, when the only cluster has stopped.
        throw SilentFailure(call.has("--check") || call.has("--wait") ? exit_failed : failure.exit_code);
    }
}

void cluster_status(const Invocation& call) {
    HealthOptions options;
    if (const auto name = call.value("--broker-type")) {
        const msk::BrokerType* type = msk::find_broker_type(base::lower_case(*name));
        if (!type) throw UsageError("--broker-type must be an instance type of MSK, such as kafka.m5.large.");
        options.recommended_partitions = type->recommended_partitions;
    }

    if (const auto text = call.value("--commit-wait")) {
        const std::optional<double> wait_ms = milliseconds(*text);
        if (!wait_ms || *wait_ms < 1000 || *wait_ms > 3'600'000)
            throw UsageError("--commit-wait must be a duration from 1s to 1h.");
        options.commit_wait_ms = static_cast<std::int64_t>(*wait_ms);
    }

    std::unique_ptr<BlockingSession> session = call.has("--wait") ? await_healthy_cluster(call) : nullptr;
    const bool has_timed_out = call.has("--wait") && !session;

    // A new local session has newer rows, whereas a new external one would only log in again.
    if (!session || !session->is_external()) session = connect_for_status(call);
    BlockingSession& cluster = *session;

    const HealthReport report = read_health(call, cluster, options);
    print_status(call, cluster.rows(), report);

    const bool has_waited_in_vain =
        has_timed_out || (call.has("--wait") && !api::is_cluster_ready(cluster.rows()));
    if (!has_waited_in_vain && (!call.has("--check") || report.failures.empty())) return;

    const char* const wait_cause = api::is_cluster_ready(cluster.rows()) ? "timeout" : "maintenance";
    throw Failure(
        fmt::format("The check failed: {}.",
                    report.failures.empty() ? wait_cause : fmt::to_string(fmt::join(report.failures, ", "))),
        exit_unhealthy);
}

void cluster_events(const Invocation& call) {
    BlockingSession cluster(call, BlockingSession::Rows::with);
    if (cluster.rows().cluster.external && !call.has("--follow"))
        throw UsageError("An external cluster has no saved events. Pass --follow to print new ones.");

    // The first batch is the saved history, which includes the events of earlier processes.
    std::vector<api::Event> events = cluster.take_events(false);
    if (const std::int64_t since_ms = cluster.rows().cluster.loaded_at_ms; !call.has("--all"))
        std::erase_if(events, [since_ms](const api::Event& event) { return event.time_ms < since_ms; });

    do {
        std::string lines;
        for (const api::Event& event : events) lines += base::json_text(local::event_json(event)) + '\n';
        if (!lines.empty()) write_stdout(lines);
        events = cluster.take_events(call.has("--follow"));
    } while (!events.empty());
}

void cluster_stop(const Invocation& call) {
    BlockingSession cluster(call, BlockingSession::Rows::with);
    if (!cluster.rows().cluster.data_dir_is_temporary)
        return cluster.execute(api::StopCluster{}, "Stopped the cluster.");
    confirm(call, "This cluster is temporary. Stop it and delete its data?");
    cluster.execute(api::StopCluster{}, "Stopped the cluster and deleted its temporary data.");
}

} // namespace

Commands cluster_commands() {
    return {
        {"cluster list",
         "",
         "List your clusters on this machine",
         Target::no_cluster,
         cluster_list,
         {output_option},
         "Lists the clusters that the window, `serve`, "
         "`run` or `aws serve` has started and whose data folder still exists. "
         "If exactly one is running, other commands use it without --data-dir.\n"
         "  ripariumctl cluster ls -o json"},

        {"cluster delete",
         "CLUSTER",
         "Delete a stopped cluster and its data",
         Target::no_cluster,
         cluster_delete,
         {yes_option},
         "CLUSTER is a name, a data folder or a cluster file. "
         "The folders of its nodes are deleted with everything in them, and so are its remote segments. "
         "The cluster file and your other files are kept.\n"
         "  ripariumctl cluster delete shop"},

        {"status",
         "",
         "Show the cluster's nodes, health and active faults",
         Target::any_cluster,
         cluster_status,
         {{"--partitions", "", "List every partition, least healthy first"},
          {"--check", "", "Exit with 3 if the cluster or an application has a problem"},
          {"--wait", "",
           "Wait until the cluster is healthy, apart from best practices; exit with 3 after --timeout "
           "(default: 1min)"},
          {"--broker-type", "TYPE", "Check the partitions per broker against this MSK instance type"},
          {"--commit-wait", "DURATION", "Wait this long for a lagging group to commit (default: 6s)"},
          output_option},
         "Also lists failing clients, stalled groups, and deviations from the best practices of Amazon MSK "
         "with their fixes. Notices and advice do not fail --check. "
         "For an external cluster, it also shows the age of the data, and what cannot be read.\n"
         "  ripariumctl status --partitions\n"
         "  ripariumctl status --check\n"
         "  ripariumctl status --context prod -o json"},

        {"cluster events",
         "",
         "Print cluster events, one JSON object per line",
         Target::any_cluster,
         cluster_events,
         {{"--follow", "", "Keep printing new events"},
          {"--all", "",
           "Include the saved events of earlier runs (default: "
           "only those of the cluster's current process)"}},
         "The events of an external cluster are found by polling, so they require --follow.\n"
         "  ripariumctl cluster events -f"},

        {"cluster stop",
         "",
         "Shut down the cluster gracefully",
         Target::local_cluster,
         cluster_stop,
         {yes_option},
         "If `serve` runs the cluster, that process exits too. "
         "A temporary cluster, which `serve --preset` creates without --data-dir, is deleted.\n"
         "  ripariumctl cluster stop -d shop.data"},
    };
}

} // namespace ctl
