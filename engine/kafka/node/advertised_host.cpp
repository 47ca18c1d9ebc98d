#include "kafka/node/advertised_host.h"

#include "api/rows/listener_names.h"
#include "base/log.h"
#include "base/text.h"
#include "io/net/container/container_host.h"
#include "kafka/node/refusals.h"

#include <algorithm>
#include <fmt/format.h>

namespace node {
namespace {

/// Returns null unless a container publishes this listener.
const Listener* find_published_listener(const Config& config, const std::string& name) {
    const auto found = std::ranges::find(config.listeners, name, &Listener::name);
    return found != config.listeners.end() && found->container ? &*found : nullptr;
}

bool advertises_loopback(const Listener& listener) {
    const std::string& host = listener.client_endpoint().host;
    return !listener.advertises_local_address && (host == "localhost" || base::is_loopback_ipv4(host));
}

std::string fix_for_localhost(const Config& config, const Listener& used) {
    for (const Listener& other : config.listeners) {
        if (other.container && api::listener_kind(other.name) == api::listener_kind(used.name) &&
            !advertises_loopback(other))
            return fmt::format("Change the port of its bootstrap server to {}.", other.endpoint.port);
    }

    return "Advertise this service's name in KAFKA_ADVERTISED_LISTENERS. If the host needs localhost too, "
           "add a "
           "listener for containers, such as INTERNAL://kafka:29092, also to KAFKA_LISTENERS and "
           "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP.";
}

} // namespace

std::string advertised_host(const Config& config, const net::Connection& connection,
                            const std::string& registered) {
    const Listener* listener = find_published_listener(config, connection.listener());
    return listener && listener->advertises_local_address ? connection.local().host : registered;
}

bool is_host_of_listener(const Config& config, const std::string& listener_name,
                         const std::string& local_address, const std::string& name) {
    if (name == local_address || name == "localhost") return true;

    const auto listener = std::ranges::find(config.listeners, listener_name, &Listener::name);
    if (listener == config.listeners.end()) return false;
    if (name == listener->client_endpoint().host) return true;
    if (!listener->container) return false;

    // The TLS handshake has looked the name up. Java signs the reverse name of an address that it dials.
    constexpr auto wait = net::LookupWait::never;
    net::ContainerHost& host = *listener->container;
    return host.is_internal_name(name, wait) || host.resolves_here(name, wait) ||
           std::ranges::count(host.reverse_names(local_address, wait), name) > 0;
}

void warn_of_advertised_localhost(const Config& config, const net::Connection& connection,
                                  base::Instant now) {
    const Listener* listener = find_published_listener(config, connection.listener());
    if (!listener || !advertises_loopback(*listener)) return;
    if (!listener->container->should_warn_about(connection.remote().host, now)) return;

    base::log::warn("net",
                    "A client in another container ({}) connected to port {}, and was told to connect to {}. "
                    "There, that address is the client's own container. {}",
                    connection.remote().host, listener->endpoint.port, listener->client_endpoint().text(),
                    fix_for_localhost(config, *listener));
}

void warn_of_rejected_certificate(const Config& config, const net::Refusal& refusal, base::Instant now) {
    // Java sends the same alert for a wrong name as for an unknown CA, and no SNI for a name without a dot.
    if (refusal.tls != net::TlsProblem::own_cert_rejected &&
        refusal.tls != net::TlsProblem::own_cert_wrong_name)
        return;

    const Listener* listener = find_published_listener(config, refusal.listener);
    if (!listener || !listener->container->is_warning_due("certificate " + refusal.remote.host, now)) return;

    base::log::warn("net",
                    "A client ({}) rejected the certificate of port {}. If its error is about the host name, "
                    "such as Java's \"No subject alternative DNS name matching\", "
                    "add that name to this container's RIPARIUM_HOST_NAMES. "
                    "Otherwise make it trust riparium/security/trusted.pem in the volume.",
                    refusal.remote.host, listener->endpoint.port);
}

} // namespace node
