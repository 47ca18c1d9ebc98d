#pragma once
// Opens, pauses and closes all of a node's listeners together. Thread: the node's loop.

#include "io/net/listener.h"
#include "kafka/metadata/image.h"
#include "kafka/node/node.h"

namespace node {

/// Returns Config::listeners, or the default listener if that is empty.
std::vector<Listener> listeners_of(const Config& config);

class Listeners {
public:
    /// Opens all listeners, with the connection limits from `config`. If one fails, closes the others and
    /// returns its error.
    base::Result<> open(const Config& config, const Services& services, net::FrameHandler& handler);
    /// Idempotent.
    void close(net::CloseKind kind = net::CloseKind::graceful);

    void pause();
    void resume();

    /// The number of open connections.
    std::size_t connections() const;

private:
    /// Opens each of `wildcards_` on the container's addresses where it is missing. Returns the first error.
    base::Result<> open_wildcards(net::Loop& loop, net::FrameHandler& handler);
    void follow_addresses(net::Loop& loop, net::FrameHandler& handler);

    /// One whose address has gone stays open, and works again if its network is connected again.
    std::vector<std::unique_ptr<net::Listener>> listeners_;
    std::vector<net::ListenerConfig> wildcards_; ///< The listeners on net::any_address.
    std::shared_ptr<net::ContainerHost> container_;
    std::optional<net::Timer> address_check_;
    bool paused_ = false;
    bool has_logged_failure_ = false;
};

/// Whether the broker registered before the cluster of `own` moved to other addresses. Another cluster may
/// have the former ones, such as the original of a snapshot, with the same topic IDs and epochs.
bool has_former_address(const metadata::BrokerRegistration& broker, const Config& own);

/// Returns the broker's inter-broker endpoint, or null if it has none or a former one.
const metadata::Endpoint* in_cluster_endpoint(const metadata::BrokerRegistration& broker, const Config& own);

/// Adds the node's listeners to a broker or controller registration request.
template <class Registered>
void register_listeners(const Config& config, std::vector<Registered>& into) {
    for (const Listener& configured : listeners_of(config)) {
        if (!into.empty() && into.back().name == configured.name) continue;
        Registered& listener = into.emplace_back();
        listener.name = configured.name;
        listener.host = configured.client_endpoint().host;
        listener.port = configured.client_endpoint().port;
        listener.security_protocol = static_cast<std::int16_t>(configured.protocol);
    }
}

} // namespace node
