#include "session/local/connect/rest_endpoint.h"

#include "services/kafka_connect/workers/worker_config.h"

#include <fmt/format.h>

namespace local {

void ConnectRestEndpoint::listen(const std::string& host, bool also_on_localhost, api::ConnectRow& row) {
    using kafka_connect::rest_port;
    for (const std::uint16_t port : {rest_port, kafka_connect::fallback_rest_port}) {
        if (main_) break;
        port_ = port;
        main_ = try_open(host, port);
    }
    also_on_localhost &= host != "127.0.0.1";
    if (!also_on_localhost) localhost_.reset();
    if (also_on_localhost && !localhost_) localhost_ = try_open({}, rest_port);

    if (main_) row.url = fmt::format("http://{}:{}", host, port_);
    if (localhost_) row.other_urls.push_back(fmt::format("http://localhost:{}", rest_port));
    if (row.problem.empty() && (port_ != rest_port || (also_on_localhost && !localhost_)))
        row.problem = fmt::format("Another program listens on {}:{}. Use {} for Kafka Connect, or stop that "
                                  "program and restart the cluster.",
                                  port_ == rest_port ? "localhost" : host, rest_port,
                                  main_ ? row.url : "a worker's own address");
}

void ConnectRestEndpoint::close() {
    main_.reset();
    localhost_.reset();
}

std::unique_ptr<net::PortForwarder> ConnectRestEndpoint::try_open(const std::string& host,
                                                                  std::uint16_t port) {
    // A worker cannot make this check for a relayed connection, whose peer is this process.
    auto opened = net::PortForwarder::open(control_, port, workers_, {.host = host, .same_user_only = true});
    return opened ? std::move(*opened) : nullptr;
}

} // namespace local
