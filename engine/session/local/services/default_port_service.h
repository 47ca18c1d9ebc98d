#pragma once
// DefaultPortService makes the cluster answer on localhost:9092 if the port is assigned to it. It relays the
// connections to the plaintext listener of a live broker, and clients then use the advertised addresses.
// Thread: control. Source: decision 0074.

#include "api/commands/lifecycle_commands.h"
#include "io/net/port_forwarder.h"
#include "session/local/cluster_context.h"
#include "session/local/control/default_port.h"

namespace local {

class DefaultPortService final : public ClusterService {
public:
    explicit DefaultPortService(ClusterContext& cluster);

    void register_commands(router::CommandRouter& router) override;
    base::Result<> prepare() override;
    void start() override;
    void on_stopping() override;
    void on_brokers_changed() override;

private:
    void set_default_port(api::RequestId request_id, const api::SetDefaultPort& command);
    /// Reads the assignment, which another process may have changed, and opens or closes the port to match.
    void reconcile();
    /// Returns the problem, or an empty string if the cluster now answers on the port or will be tried again.
    std::string listen();
    std::vector<net::Endpoint> live_brokers();
    void publish(const api::DefaultPortRow& row);

    ClusterContext& cluster_;
    const DefaultPortFile file_;
    bool first_start_ = false;
    bool started_ = false;
    /// The attempts to open the port that are left. They are limited, so that the cluster does not take the
    /// place of another program that is only restarting.
    int attempts_left_ = 0;
    std::size_t next_broker_ = 0;
    std::vector<api::RequestId> waiting_; ///< SetDefaultPort commands that wait for the port to open.
    std::unique_ptr<net::PortForwarder> forwarder_;
    net::Timer timer_;
};

} // namespace local
