// The process that hosts the cluster of `ripariumctl run`.

#include "analysis/access.h"
#include "analysis/text/access_text.h"
#include "api/commands/metadata_commands.h"
#include "app/ctl/cluster_runner.h"
#include "app/ctl/commands/run.h"
#include "app/ctl/output.h"
#include "base/json/members.h"
#include "platform/descriptor.h"
#include "platform/shutdown.h"
#include "platform/sockets.h"
#include "session/local/security/approval_scan.h"
#include "session/local/topology/node_list.h"

#include <boost/json.hpp>
#include <fmt/format.h>
#include <iostream>

namespace ctl {

namespace {

std::string failure_line(const std::string& message) {
    return base::json_text(boost::json::object{{"failure", message}});
}

/// The users and ACLs, which must be in effect before any client is served. Null if there are none.
std::shared_ptr<const api::ClusterResources> access_rules_of(const api::ClusterResources& all) {
    if (!all.users && !all.acls) return nullptr;
    const auto access = std::make_shared<api::ClusterResources>();
    access->users = all.users;
    access->acls = all.acls;
    access->locations = all.locations;
    return access;
}

base::Result<> provision(ClusterRunner& runner, const TemporaryCluster& plan) {
    for (const api::ServiceStatus& service : runner.cluster().features.statuses()) {
        if (service.state && service.state != api::ServiceState::off &&
            service.state != api::ServiceState::running)
            return base::Error(base::ErrorCategory::aborted, service.problem);
    }

    if (const auto applied = runner.execute(api::ApplyResources{plan.resources, false, std::nullopt});
        !applied)
        return applied;
    if (runner.cluster().security.plan != api::ListenerPlan())
        if (const auto written = write_client_configs(runner, plan.resources); !written) return written;

    for (const api::NewTopic& topic : plan.topics) {
        if (const auto created = runner.execute(api::CreateTopics{{topic}}); !created) {
            return base::Error(created.error(),
                               fmt::format("topic {}: {}", topic.name, created.error().detail));
        }
    }

    return {};
}

void print_access_warnings(const api::ClusterRow& cluster) {
    for (const api::AccessWarning& warning : api::access_of(cluster).warnings)
        std::cerr << "Warning: " << printable(api::access_warning_text(warning).english()) << '\n';
}

/// Returns the line for the other process.
std::string prepare_for_command(ClusterRunner& runner, std::optional<ClusterAccount>& account,
                                const TemporaryCluster& plan) {
    base::Result<> done = account ? account->open() : base::Result<>();
    if (done) done = provision(runner, plan);
    if (!done) return failure_line(done.error().detail);

    const bool logs_warnings = plan.serve_options.level <= base::log::Level::warn;
    if (!logs_warnings) print_access_warnings(runner.cluster());
    if (!account) return runner.ready_line();

    base::JsonObject line = account->ready_line(), environment = account->environment();
    done = add_trust_variables(runner.cluster(), environment);
    line["environment"] = std::move(environment);
    return done ? base::json_text(line) : failure_line(done.error().detail);
}

void send_line_to(int socket, const std::string& line) {
    const std::string text = line + '\n';
    // If the peer has gone, the next poll() detects it.
    platform::send_text(socket, text);
}

/// Returns when the other process has closed its end, or the cluster has failed or did not finish starting.
int run_until_peer_closes(ClusterRunner& runner, std::optional<ClusterAccount>& account,
                          const TemporaryCluster& plan, int socket) {
    bool ready_sent = false;
    platform::Watch waits[] = {{socket}, {runner.update_fd()}};
    for (;;) {
        if (platform::wait_readable(waits, platform::no_timeout) < 0) continue;
        if (waits[0].is_ready) return 0;

        runner.drain_updates();
        const api::ClusterRow& row = runner.cluster();
        if (row.state == api::ClusterState::failed) {
            send_line_to(socket, failure_line(row.failure));
            return exit_failed;
        }
        if (runner.has_stopped() && !ready_sent) {
            send_line_to(socket, failure_line("The cluster was stopped before it was ready."));
            return exit_failed;
        }

        if (!runner.is_ready() || std::exchange(ready_sent, true)) continue;
        send_line_to(socket, prepare_for_command(runner, account, plan));
    }
}

} // namespace

int run_temporary_cluster(const TemporaryCluster& plan, int socket) {
    int code = exit_failed;
    {
        base::log::start(plan.serve_options.level);

        local::EmbeddedOptions options;
        options.data_dir = plan.folder;
        options.master_key = plan.master_key;
        options.unreported_client = plan.unreported_client;
        options.default_port = local::DefaultPortPolicy::never;
        // The folder of a snapshot has a layout, which the options have amended.
        if (std::error_code error; exists(plan.folder / local::node_list_name, error)) {
            options.override_layout = [&plan](api::ClusterLayout& stored) {
                stored = plan.serve_options.layout;
            };
        }
        options.loops = plan.serve_options.loops;
        if (plan.aws) options.entry_points.push_back(api::aws_entry_point(api::ListenerReach::machine));
        options.resources = access_rules_of(plan.resources);

        if (const auto reach = plan.serve_options.layout.listeners.reach;
            reach != api::ListenerReach::machine)
            local::ApprovalStore().grant(local::reach_approval(plan.folder, reach)); // Checked by `run`.
        if (const auto& store = plan.serve_options.layout.tiered_storage; store && !store->location.empty())
            local::ApprovalStore().grant(local::remote_store_approval(plan.folder, *store)); // Likewise.
        if (const auto advertised =
                local::advertised_approval(plan.folder, plan.serve_options.layout.broker_config))
            local::ApprovalStore().grant(*advertised); // Likewise.

        ClusterRunner runner(plan.serve_options.layout, options);
        std::optional<ClusterAccount> account;
        if (plan.aws) account.emplace(runner, plan.folder, *plan.aws);

        runner.start(false);
        code = run_until_peer_closes(runner, account, plan, socket);
        platform::start_shutdown_watchdog();
        platform::begin_shutdown();
    }

    remove_temporary_cluster(plan.folder);
    return code;
}

} // namespace ctl
