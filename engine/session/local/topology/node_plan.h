#pragma once
// Derives the address requests and the configuration of each node from a layout. Ports follow MSK's. Pure
// functions.

#include "api/rows/faults.h"
#include "api/rows/layout.h"
#include "api/rows/rows.h"
#include "io/net/address.h"
#include "kafka/node/node.h"
#include "session/local/topology/published_listener.h"

namespace local {

/// Controller IDs start here. A controller's ID is also the last byte of its address.
using api::first_controller_id;
inline constexpr std::uint16_t controller_port = 9093;

/// The ports of the client listeners.
inline constexpr std::uint16_t tls_port = 9094, scram_port = 9096, sasl_plaintext_port = 9097,
                               iam_port = 9098;
std::uint16_t port_of(const api::ClusterLayout& layout, api::ListenerKind kind);
/// Whether nodes use TLS with each other: it was requested, or the plaintext listener is disabled or
/// advertises another address.
bool is_in_cluster_tls(const api::ClusterLayout& layout);
inline constexpr std::uint16_t in_cluster_port = 9095;

/// Three controllers, spread round-robin over the AZs, or one for a single-AZ cluster.
std::size_t default_controller_count(const api::ClusterLayout& layout);

/// The nodes' addresses in the previous run.
using KnownAddresses = std::map<api::NodeRef, net::Endpoint>;

/// Returns one request per broker in layout order, then one per controller. A broker keeps its previous host
/// number, and a new one takes the lowest free number in its AZ.
std::vector<net::AddressRequest> address_requests(const api::ClusterLayout& layout, std::size_t controllers,
                                                  const KnownAddresses& known = {});
/// For a cluster whose nodes shared 127.0.0.1, keeps their ports and gives new nodes free blocks. Returns
/// nullopt for any other cluster.
std::optional<net::AddressPlan> previous_port_plan(const api::ClusterLayout& layout, std::size_t controllers,
                                                   const KnownAddresses& known);

struct NodePlan {
    std::vector<node::Config> brokers; ///< in the layout's order
    std::vector<node::Config> controllers;
};
/// REQUIRES: `plan` was made for address_requests(layout, controllers).
NodePlan assign_addresses(const api::ClusterLayout& layout, std::size_t controllers,
                          const net::AddressPlan& plan, const std::filesystem::path& data_dir,
                          const base::Uuid& cluster_id);

/// The static configuration of every node: short timings so that faults show within a second, MSK's
/// replication defaults, and the layout's overrides on top.
std::map<std::string, std::string, std::less<>> node_settings(const api::ClusterLayout& layout);

/// Returns bootstrap servers such as "127.10.1.1:9092,127.10.2.1:9092", sorted by broker ID. The second
/// overload selects a listener.
std::string bootstrap_of(const std::vector<node::Config>& brokers);
std::string bootstrap_of(const std::vector<node::Config>& brokers, std::string_view listener);
/// "PLAINTEXT", "SSL", "SASL_SSL", "SASL_IAM", "SASL_PLAINTEXT".
const char* listener_name(api::ListenerKind kind);
/// Gives the node the listeners of `layout` at its current address.
void configure_listeners(node::Config& node, const api::ClusterLayout& layout);
/// Moves the node's listeners to a new address.
void move_to(node::Config& node, const net::Endpoint& endpoint);
/// Returns this machine's address for `reach`, or "" for `machine`. Queries the kernel, and fails if there is
/// none.
base::Result<std::string> public_host(api::ListenerReach reach);
/// The start of the 1000 public ports of the cluster that has this address.
int first_public_port(const net::Endpoint& endpoint);
/// Adds a copy at `host` of each listener that `plan` makes public, unless `host` is empty. All brokers share
/// that host, so they differ by port: 10012 is port 9092 of broker 1 in 127.10, and 11036 is port 9096 of
/// broker 3 in 127.11 (decision 0026).
void add_public_listeners(node::Config& node, const api::ListenerPlan& plan, const std::string& host);
/// The entries of the layout's custom.advertised.listeners.
std::vector<metadata::ListenerAddress> custom_listeners_of(const api::ClusterLayout& layout);
/// Adds the published listeners to a broker and sets the advertised addresses. Call it after
/// add_public_listeners(). Fails if two listeners of it and the layout's other brokers would have the same
/// port or advertised address.
base::Result<> advertise_listeners(node::Config& node, const api::ClusterLayout& layout,
                                   const std::vector<PublishedListener>& published);

/// `range` is -1 if all nodes share one address.
std::vector<api::AzRow> az_rows(const api::ClusterLayout& layout, std::int32_t range);
/// Describes the listeners and the authorizer settings.
api::SecurityRow security_row(const api::ClusterLayout& layout, const std::vector<node::Config>& brokers);
api::BrokerRow broker_row(const node::Config& broker);
api::ControllerRow controller_row(const node::Config& controller);

} // namespace local
