#pragma once
// How the cluster owner's tools connect, regardless of the client listeners. A user who can read the
// cluster's secrets uses the inter-broker listener with a node certificate. Reads files; any thread.

#include "io/net/address.h"
#include "io/net/tls/tls.h"

#include <filesystem>
#include <optional>

namespace local {

using LibrdkafkaSettings = std::vector<std::pair<std::string, std::string>>;
LibrdkafkaSettings settings_for_tls(const std::filesystem::path& authority,
                                    const std::filesystem::path& certificates,
                                    const std::filesystem::path& key);

struct AdminConnectionConfig {
    std::vector<net::Endpoint> bootstrap;
    std::shared_ptr<const net::TlsContext> tls;
    /// The equivalent librdkafka settings; empty if clients can use the plaintext listener.
    LibrdkafkaSettings settings = {};
};

/// Returns nullopt for a cluster without in-cluster TLS, where the plaintext listener is sufficient.
base::Result<std::optional<AdminConnectionConfig>>
load_admin_connection(const std::filesystem::path& data_dir);

/// Returns the addresses of the brokers that the folder lists now, or none if it cannot be read. They are
/// those of the inter-broker listener if `uses_tls`, and otherwise those of the plaintext listener.
std::vector<net::Endpoint> load_broker_endpoints(const std::filesystem::path& data_dir, bool uses_tls);

} // namespace local
