#include "session/local/services/ipc_service.h"

#include "api/commands/session_commands.h"
#include "base/log.h"
#include "session/local/control/cluster_registry.h"

namespace local {

IpcService::IpcService(ClusterContext& cluster, HistoryService& history,
                       router::CommandRouter::Handler submit)
    : cluster_(cluster), history_(history),
      server_(cluster.control, {cluster.feed, std::move(submit), [this] { return rows_and_events(); }}) {}

void IpcService::register_commands(router::CommandRouter& router) {
    router.add_immediate<api::Ping>({}, [](const api::Ping&) { return base::Result<>(); });
}

void IpcService::on_opened() {
    ClusterRegistry(cluster_.options.address_registry.parent_path()).add(cluster_.data_dir.path());
    auto opened = ControlSocket::open(cluster_.control, cluster_.data_dir.path(),
                                      std::bind_front(&ipc::SessionServer::add_session, &server_));
    if (!opened) return base::log::warn("cluster", "{}", opened.error().detail);
    socket_ = std::move(*opened);
    cluster_.row.control_socket = (cluster_.data_dir.path() / control_socket_name).string();
}

void IpcService::on_stopped() {
    socket_.reset();
    cluster_.row.control_socket.clear();
}

void IpcService::deliver(api::RequestId request_id, api::ResponseBody body) {
    if (ipc::SessionServer::is_remote_request(request_id))
        return server_.respond(request_id, std::move(body));
    cluster_.feed.respond(request_id, std::move(body));
}

api::Batch IpcService::rows_and_events() const {
    api::Batch batch = cluster_.all_rows();
    batch.events = history_.events();
    return batch;
}

} // namespace local
