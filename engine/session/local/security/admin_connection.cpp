#include "session/local/security/admin_connection.h"

#include "platform/posix_disk.h"
#include "session/local/control/remote_access.h"
#include "session/local/security/secrets.h"
#include "session/local/topology/node_list.h"

namespace local {
namespace {

/// REQUIRES: `list` has a layout.
std::vector<net::Endpoint> listener_endpoints(const NodeList& list, std::string_view listener_name) {
    std::vector<net::Endpoint> endpoints;
    for (const NodeList::Node& node : list.nodes) {
        if (node.ref.kind != api::NodeKind::broker) continue;

        node::Config broker;
        broker.endpoint = node.endpoint;
        configure_listeners(broker, *list.layout);
        for (const node::Listener& listener : broker.listeners)
            if (listener.name == listener_name) endpoints.push_back(listener.endpoint);
    }

    return endpoints;
}

} // namespace

std::vector<net::Endpoint> load_broker_endpoints(const std::filesystem::path& data_dir, bool uses_tls) {
    platform::PosixDisk disk;
    const auto list = load_node_list(disk, data_dir);
    if (!list || !list->layout) return {};
    return listener_endpoints(*list, uses_tls ? node::nodes_listener : node::plaintext_listener);
}

LibrdkafkaSettings settings_for_tls(const std::filesystem::path& authority,
                                    const std::filesystem::path& certificates,
                                    const std::filesystem::path& key) {
    return {{"security.protocol", "ssl"},
            {"ssl.ca.location", authority.string()},
            {"ssl.certificate.location", certificates.string()},
            {"ssl.key.location", key.string()}};
}

base::Result<std::optional<AdminConnectionConfig>>
load_admin_connection(const std::filesystem::path& data_dir) {
    platform::PosixDisk disk;
    const auto list = load_node_list(disk, data_dir);
    if (!list) return list.error();
    if (!list->layout || !is_in_cluster_tls(*list->layout)) return std::nullopt;

    AdminConnectionConfig config;
    config.bootstrap = listener_endpoints(*list, node::nodes_listener);

    const base::SystemClock clock;
    Secrets secrets(data_dir, clock);
    const auto own = check_not_attached(data_dir)
                         ? secrets.node("owner", {})
                         : Secrets::Files{secrets.folder() / "owner.pem", secrets.folder() / "owner.key"};
    if (!own) return own.error();

    auto tls = net::TlsContext::client({own->certificates, own->key, secrets.authority(), {}});
    if (!tls) return tls.error();
    config.tls = std::move(*tls);
    if (!list->layout->listeners.plaintext)
        config.settings = settings_for_tls(secrets.authority(), own->certificates, own->key);
    return config;
}

} // namespace local
