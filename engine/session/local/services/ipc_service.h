#pragma once
// IpcService lets other processes control the cluster: it opens the control socket, and serves the sessions
// that attach through it. It also adds the cluster to the ClusterRegistry. Thread: control.

#include "session/ipc/session_server.h"
#include "session/local/cluster_context.h"
#include "session/local/cluster_service.h"
#include "session/local/control/control_socket.h"
#include "session/local/services/history_service.h"

namespace local {

class IpcService final : public ClusterService {
public:
    /// `submit` runs the commands of other processes.
    IpcService(ClusterContext& cluster, HistoryService& history, router::CommandRouter::Handler submit);

    void register_commands(router::CommandRouter& router) override;
    void on_opened() override;
    void on_stopped() override;

    /// Sends a response to the session that submitted the request, in this process or another.
    void deliver(api::RequestId request_id, api::ResponseBody body);
    /// Sends the remote sessions their last updates, and disconnects them.
    void disconnect_sessions() { server_.close_all_sessions(); }

private:
    api::Batch rows_and_events() const;

    ClusterContext& cluster_;
    HistoryService& history_;
    ipc::SessionServer server_;
    std::unique_ptr<ControlSocket> socket_;
};

} // namespace local
