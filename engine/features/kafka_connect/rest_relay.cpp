#include "features/kafka_connect/rest_relay.h"

#include <fmt/format.h>

namespace kafka_connect {

void RestRelay::listen(std::string& url, std::vector<std::string>& other_urls, std::string& problem) {
    const std::string host = fmt::format("127.{}.0.1", std::max(cluster_.addresses.plan.range, 0));
    for (const std::uint16_t port : {service_.port, service_.fallback_port}) {
        if (main_) break;
        port_ = port;
        main_ = try_open(host, port);
    }
    const bool also_on_localhost = cluster_.row.default_port.listening && host != "127.0.0.1";
    if (!also_on_localhost) localhost_.reset();
    if (also_on_localhost && !localhost_) localhost_ = try_open({}, service_.port);

    if (main_) url = fmt::format("http://{}:{}", host, port_);
    if (localhost_) other_urls.push_back(fmt::format("http://localhost:{}", service_.port));
    if (problem.empty() && (port_ != service_.port || (also_on_localhost && !localhost_))) {
        problem = fmt::format("Another program listens on {}:{}. Use {} for {}, or stop that "
                              "program and restart the cluster.",
                              port_ == service_.port ? "localhost" : host, service_.port,
                              main_ ? url : "a server's own address", service_.name);
    }
}

void RestRelay::close() {
    main_.reset();
    localhost_.reset();
}

std::unique_ptr<net::PortForwarder> RestRelay::try_open(const std::string& host, std::uint16_t port) {
    // A server cannot make this check for a relayed connection, whose peer is this process.
    auto opened = net::PortForwarder::open(cluster_.control, port, targets_,
                                           {.host = host, .only = net::PeerKind::owner});
    return opened ? std::move(*opened) : nullptr;
}

} // namespace kafka_connect
