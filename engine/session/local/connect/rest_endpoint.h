#pragma once
// The stable addresses of Connect's REST API. They relay this user's connections to any running worker of the
// default group, so they outlive each worker and each AZ. Thread: control.

#include "api/rows/connect.h"
#include "io/net/port_forwarder.h"

namespace local {

class ConnectRestEndpoint {
public:
    ConnectRestEndpoint(net::Loop& control, net::PortForwarder::Targets workers)
        : control_(control), workers_(std::move(workers)) {}

    /// Opens the ports that are not open yet, and adds their URLs or their problem to `row`.
    void listen(const std::string& host, bool also_on_localhost, api::ConnectRow& row);
    void close();

private:
    std::unique_ptr<net::PortForwarder> try_open(const std::string& host, std::uint16_t port);

    net::Loop& control_;
    net::PortForwarder::Targets workers_;
    std::unique_ptr<net::PortForwarder> main_, localhost_;
    std::uint16_t port_ = 0;
};

} // namespace local
