#pragma once
// A listener that the command line opens beyond loopback. No file can ask for one. Values only; any thread.
// Source: decision 0179.

#include "api/rows/listeners.h"
#include "kafka/metadata/configs/listener_addresses.h"

#include <map>
#include <memory>

namespace net {
class ContainerHost;
}

namespace local {

struct PublishedListener {
    api::ListenerKind kind =
        api::ListenerKind::plaintext; ///< It is open while the cluster has this listener.
    metadata::ListenerAddress bound, advertised;
    std::vector<std::string> addresses{};  ///< Those of the host of `bound`, or only net::any_address.
    bool advertises_own_address = false;   ///< `advertised` is this container, or a port of localhost.
    bool advertises_local_address = false; ///< See node::Listener.
    std::shared_ptr<net::ContainerHost> container{};
};

/// The listeners of further clusters in a container, by their block of ports, from 1.
using PortBlocks = std::map<std::int32_t, std::vector<PublishedListener>>;
inline constexpr std::int32_t last_port_block = 9;

/// Broker N has a port for `host`, such as 10400+N for MSK's 9094, and one for other containers, such as
/// 20400+N. Each block adds 1000. `address` is the container's, or empty without a network.
std::vector<PublishedListener> default_published_listeners(const std::string& host,
                                                           const std::string& address, int block = 0);

} // namespace local
