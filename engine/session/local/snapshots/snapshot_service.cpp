#include "session/local/snapshots/snapshot_service.h"

#include "api/commands/wire_commands.h"
#include "api/rows/internal.h"
#include "session/local/lifecycle.h"
#include "session/local/services/workload_service.h"
#include "session/local/snapshots/snapshot_store.h"
#include "session/local/topology/node_list.h"

#include <set>

namespace local {

void SnapshotService::register_commands(router::CommandRouter& router) {
    router.add_all(api::SnapshotCommands(), {}, std::bind_front(&SnapshotService::handle, this));
}

base::Result<> SnapshotService::prepare() {
    const auto list = load_node_list(cluster_.posix_disk, cluster_.data_dir.path());
    cluster_.restored_ms = list ? list->restored_ms : 0;
    return {};
}

void SnapshotService::handle(api::RequestId request_id, api::Command command) {
    const bool is_running = cluster_.row.state == api::ClusterState::running;
    if (command.is<api::ListSnapshots>()) return list(request_id);
    if (cluster_.fleet && !is_running) {
        return cluster_.responder.fail(request_id, base::ErrorCategory::aborted,
                                       "The cluster is starting or stopping. Try again in a moment.");
    }

    if (const auto* restore = command.get_if<api::RestoreSnapshot>(); restore && is_running)
        return restore_running(request_id, restore->name);

    const ClusterUse use = is_running ? ClusterUse::runs_here : ClusterUse::unknown;
    jobs_.run(request_id, [folder = cluster_.data_dir.path(), command, use](const std::stop_token& stop) {
        return respond_to_snapshot_command(folder, command, use, stop);
    });
}

void SnapshotService::list(api::RequestId request_id) {
    const auto respond = [this, request_id](const api::ResponseBody& described) {
        std::set<std::string> connected;
        if (const auto* response = described.get_if<api::ClientsResponse>()) {
            for (const api::Client& client : response->clients) {
                const std::string& id = client.name.id;
                const bool is_own =
                    api::is_internal_client(id) || api::is_browsing_client(id) || workload_.has_generator(id);
                if (client.connections > 0 && !is_own) connected.insert(id);
            }
        }

        api::ResponseBody body =
            respond_to_snapshot_command(cluster_.data_dir.path(), api::ListSnapshots{}, ClusterUse::unknown);
        body.get<api::SnapshotsResponse>().clients.assign(connected.begin(), connected.end());
        cluster_.responder.respond(request_id, std::move(body));
    };

    if (cluster_.row.state != api::ClusterState::running) return respond({});
    cluster_.commands.dispatch(cluster_.responder.request_with_callback(respond), api::DescribeClients{});
}

void SnapshotService::restore_running(api::RequestId request_id, const std::string& name) {
    const SnapshotStore store(cluster_.data_dir.path());
    if (jobs_.has_requests()) {
        return cluster_.responder.fail(
            request_id, base::ErrorCategory::aborted,
            "A snapshot is being saved or exported. Try again when that has ended.");
    }
    if (const auto safe = store.check_restorable(name); !safe)
        return cluster_.responder.respond(request_id, safe);

    // The generators open new clients after the start, so they have no position that is ahead of the logs.
    workload_.suspend([this, request_id, name] {
        cluster_.control.post([this, request_id, name] { restart_with(request_id, name); });
    });
}

/// If the restore fails before it is decided, the cluster starts again as it was.
void SnapshotService::restart_with(api::RequestId request_id, const std::string& name) {
    if (const auto running = cluster_.when_running()(); !running)
        return cluster_.responder.respond(request_id, running);

    const SnapshotStore store(cluster_.data_dir.path());
    const auto restored = std::make_shared<api::ResponseBody>();
    const auto respond = [this, request_id, restored](api::ResponseBody started) {
        const bool has_cause = started.is<api::Done>() || restored->is<api::Failed>();
        cluster_.responder.respond(request_id, std::move(has_cause ? *restored : started));
    };

    lifecycle_.restart(cluster_.responder.request_with_callback(respond), [this, store, name, restored] {
        // Otherwise a simulated power cut would cut the restored files to what a killed broker had synced.
        const auto synced = cluster_.fault_disk.sync_all(cluster_.data_dir.path());
        *restored = router::response_of(synced ? store.restore(name) : synced.error());
        if (!restored->is<api::Failed>())
            cluster_.state.restore_loss_state({}); // The later records are not lost.
    });
}

} // namespace local
