#pragma once
// The inputs of every node in a local cluster: its identity, addresses and folder, and the services that all
// nodes share. Plain values, read on the node's loop.

#include "base/caller.h"
#include "base/clock.h"
#include "base/types.h"
#include "base/uuid.h"
#include "io/net/address.h"
#include "io/net/faults/links.h"
#include "io/net/loop.h"
#include "kafka/node/account.h"
#include "kafka/node/reserved_names.h"
#include "kafka/node/volumes.h"

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace net {
class ContainerHost;
class NetworkRules;
class TlsContext;
} // namespace net

namespace remote_storage {
class ObjectStore;
}

namespace platform {
class Disk;
}

namespace node {

class DiskPool;
class Observer;

/// A controller's id and address.
struct ControllerEndpoint {
    base::BrokerId id;
    net::Endpoint endpoint;
};

inline constexpr const char* plaintext_listener = "PLAINTEXT";
inline constexpr const char* controller_listener = "CONTROLLER";
inline constexpr const char* iam_listener = "SASL_IAM";
/// A broker's inter-broker TLS listener. Without it, other nodes connect to PLAINTEXT.
inline constexpr const char* nodes_listener = "REPLICATION_SECURE";
/// The name suffix of a listener's counterpart for containers or the network, as in "SASL_SSL_PUBLIC".
/// Further counterparts are numbered, as in "SASL_SSL_PUBLIC_2".
inline constexpr std::string_view public_suffix = "_PUBLIC";

/// One of a node's listeners. One that listens on several addresses has consecutive entries of one name.
struct Listener {
    std::string name = plaintext_listener;
    base::SecurityProtocol protocol = base::SecurityProtocol::plaintext;
    net::Endpoint endpoint;
    std::shared_ptr<const net::TlsContext> tls; ///< Set if the protocol uses TLS.
    std::uint16_t security_group_port = 0;      ///< Its port on MSK, which `endpoint` need not have.
    std::optional<net::Endpoint>
        advertised{}; ///< Set if clients reach it at another address than `endpoint`.
    /// Set if a container publishes it. The host of `endpoint` may then be net::any_address.
    std::shared_ptr<net::ContainerHost> container{};
    bool advertises_local_address = false; ///< Each client is told the address that it has connected to.

    bool is_public() const { return name.find(public_suffix) != name.npos; }
    /// The port that network rules name. They stay valid if the nodes have to share 127.0.0.1.
    std::uint16_t firewall_port() const {
        return is_public() || security_group_port == 0 ? endpoint.port : security_group_port;
    }
    const net::Endpoint& client_endpoint() const { return advertised ? *advertised : endpoint; }
};

struct Config {
    base::BrokerId id;
    std::string name; ///< "broker-1", "controller-101": folder and log prefix
    std::string rack; ///< The name of the Availability Zone.
    base::Uuid cluster_id;
    net::Endpoint endpoint; ///< The address of the first listener.
    /// If empty, there is one plaintext listener at `endpoint`: PLAINTEXT on a broker, CONTROLLER on a
    /// controller.
    std::vector<Listener> listeners;
    std::string in_cluster_listener = plaintext_listener;  ///< inter.broker.listener.name
    std::shared_ptr<const net::TlsContext> in_cluster_tls; ///< The TLS context of connections to other nodes.
    std::shared_ptr<net::NetworkRules> network_rules;      ///< The cluster's firewall; null allows all.
    std::shared_ptr<const Account> account = std::make_shared<Account>(); ///< Shared by all nodes.
    std::shared_ptr<const ReservedNames> reserved_names = std::make_shared<ReservedNames>();
    std::vector<ControllerEndpoint> controllers;
    std::filesystem::path folder;                             ///< the node's own log directory
    std::map<std::string, std::string, std::less<>> settings; ///< static broker configuration by Kafka's keys
    std::int64_t storage_bytes = 0;                           ///< The disk size shown next to the usage.
    /// How long a broker holds a Metadata response for an imminent election (decision 0022). The default
    /// covers an election on a slow disk, and does not exceed a client's usual backoff.
    base::Duration max_metadata_delay = std::chrono::seconds(1);
    /// The cluster's remote tier, shared by its brokers. Null if tiered storage is off.
    std::shared_ptr<remote_storage::ObjectStore> remote_store;
    bool enforce_volume_size = false; ///< The initial value of Volumes::enforced().
    std::shared_ptr<Volumes> volumes = std::make_shared<Volumes>(); ///< Shared by all brokers.
    std::string unreported_client;                                  ///< As in local::EmbeddedOptions.

    /// When the folder was restored from a snapshot, or 0. Records and offsets age from then on at the
    /// earliest.
    base::TimestampMs restored_ms = 0;

    bool reports_client(std::string_view client_id) const {
        return client_id.empty() || client_id != unreported_client;
    }
};

/// Services that the nodes of a cluster share. They outlive the nodes.
struct Services {
    net::Loop& loop;
    DiskPool& disk_pool;
    platform::Disk& disk;
    const base::Clock& clock;
    Observer& observer;
    net::Links* links = nullptr; ///< Null disables network faults.

    /// The origin to use for the node's outgoing connections.
    net::ConnectionOrigin connection_origin(const Config& config) const {
        return {config.endpoint.host, links ? links->az_of(config.endpoint) : net::outside, links,
                loop.gate(), loop.liveness_clock()};
    }
};

} // namespace node
