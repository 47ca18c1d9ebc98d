#include "session/local/topology/node_plan.h"

#include "analysis/layout_edit.h"
#include "api/rows/remote_store.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/metadata/controller/controller.h"
#include "kafka/security/authorizer.h"
#include "platform/interfaces.h"
#include "session/local/topology/timings.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>

namespace local {
namespace {

std::int32_t controller_id(std::size_t index) {
    return first_controller_id + static_cast<std::int32_t>(index);
}

/// A broker's listeners, client listeners first, in the same order as ports_of().
std::vector<node::Listener> listeners_of(const api::ClusterLayout& layout) {
    using base::SecurityProtocol;
    constexpr std::pair<api::ListenerKind, SecurityProtocol> protocols[] = {
        {api::ListenerKind::plaintext, SecurityProtocol::plaintext},
        {api::ListenerKind::tls, SecurityProtocol::ssl},
        {api::ListenerKind::scram, SecurityProtocol::sasl_ssl},
        {api::ListenerKind::iam, SecurityProtocol::sasl_ssl},
        {api::ListenerKind::sasl_plaintext, SecurityProtocol::sasl_plaintext}};

    std::vector<node::Listener> listeners;
    const auto add = [&](const char* name, SecurityProtocol protocol, std::uint16_t port) {
        node::Listener& entry = listeners.emplace_back();
        entry.name = name;
        entry.protocol = protocol;
        entry.endpoint.port = entry.security_group_port = port;
    };

    for (const auto& [kind, protocol] : protocols)
        if (layout.listeners.is_open(kind)) add(listener_name(kind), protocol, port_of(layout, kind));
    if (is_in_cluster_tls(layout)) add(node::nodes_listener, SecurityProtocol::ssl, in_cluster_port);
    return listeners;
}

std::vector<std::uint16_t> ports_of(const api::ClusterLayout& layout) {
    std::vector<std::uint16_t> ports;
    for (const node::Listener& entry : listeners_of(layout)) ports.push_back(entry.endpoint.port);
    return ports;
}

std::string public_name(api::ListenerKind kind) {
    return fmt::format("{}{}", listener_name(kind), node::public_suffix);
}

void drop_public_listeners(node::Config& node) {
    std::erase_if(node.listeners, [](const node::Listener& entry) { return entry.is_public(); });
}

api::NodeRef broker_ref(const api::BrokerLayout& broker) {
    return {api::NodeKind::broker, broker.id};
}

/// The hosts of an AZ's brokers within its subnet.
std::vector<std::int32_t> hosts_of(const api::AzLayout& az, std::int32_t number,
                                   const KnownAddresses& known) {
    std::vector<std::int32_t> hosts;
    std::set<std::int32_t> used;
    for (const api::BrokerLayout& broker : az.brokers) {
        const auto found = known.find(broker_ref(broker));
        const auto place = found == known.end() ? std::nullopt : net::address_parts_of(found->second);
        const bool stays = place && place->az == number && used.insert(place->host).second;
        hosts.push_back(stays ? place->host : 0);
    }

    std::int32_t next = 1;
    for (std::int32_t& host : hosts) {
        if (host > 0) continue;
        while (!used.insert(next).second) ++next;
        host = next;
    }

    return hosts;
}

base::Result<> check_distinct_addresses(const std::vector<metadata::ListenerAddress>& addresses,
                                        const api::ClusterLayout& layout, std::int32_t broker) {
    std::set<std::int32_t> brokers{broker};
    for (const api::AzLayout& az : layout.azs)
        for (const api::BrokerLayout& other : az.brokers) brokers.insert(other.id);

    std::map<net::Endpoint, std::string> users;
    for (const metadata::ListenerAddress& address : addresses) {
        for (const std::int32_t id : brokers) {
            const std::string user = fmt::format("{} of broker {}", address.name, id);
            const auto [first, is_new] =
                users.emplace(net::Endpoint(address.host_of(id), address.port_of(id)), user);
            if (!is_new) {
                return base::Error(
                    base::ErrorCategory::invalid_config,
                    fmt::format("The listeners {} and {} would both have the address {}. Give each its "
                                "own port, as in {}://HOST:{}+{{broker_id}}.",
                                first->second, user, first->first.text(), address.name, address.port));
            }
        }
    }

    return {};
}

void add_published_listeners(node::Config& node, const std::vector<PublishedListener>& published) {
    const std::int32_t id = node.id.value;
    std::map<api::ListenerKind, int> counts;
    drop_public_listeners(node);

    for (const PublishedListener& wanted : published) {
        const auto own =
            std::ranges::find(node.listeners, std::string(listener_name(wanted.kind)), &node::Listener::name);
        if (own == node.listeners.end()) continue;

        node::Listener twin = *own;
        const int number = ++counts[wanted.kind];
        twin.name = public_name(wanted.kind) + (number > 1 ? fmt::format("_{}", number) : "");
        twin.advertised.emplace(wanted.advertised.host_of(id), wanted.advertised.port_of(id));
        twin.advertises_local_address = wanted.advertises_local_address;
        twin.container = wanted.container;

        for (const std::string& address : wanted.addresses) {
            twin.endpoint = {address, wanted.bound.port_of(id)};
            node.listeners.push_back(twin);
        }
    }
}

} // namespace

const char* listener_name(api::ListenerKind kind) {
    switch (kind) {
    case api::ListenerKind::plaintext:
        return node::plaintext_listener;
    case api::ListenerKind::tls:
        return "SSL";
    case api::ListenerKind::scram:
        return "SASL_SSL";
    case api::ListenerKind::iam:
        return node::iam_listener;
    case api::ListenerKind::sasl_plaintext:
        break;
    }
    return "SASL_PLAINTEXT";
}

std::uint16_t port_of(const api::ClusterLayout& layout, api::ListenerKind kind) {
    switch (kind) {
    case api::ListenerKind::plaintext:
        return layout.plaintext_port;
    case api::ListenerKind::tls:
        return tls_port;
    case api::ListenerKind::scram:
        return scram_port;
    case api::ListenerKind::iam:
        return iam_port;
    case api::ListenerKind::sasl_plaintext:
        break;
    }
    return sasl_plaintext_port;
}

bool is_in_cluster_tls(const api::ClusterLayout& layout) {
    return layout.listeners.in_cluster_tls || !layout.listeners.plaintext ||
           std::ranges::count(custom_listeners_of(layout), node::plaintext_listener,
                              &metadata::ListenerAddress::name) > 0;
}

void move_to(node::Config& node, const net::Endpoint& endpoint) {
    drop_public_listeners(node);

    for (node::Listener& entry : node.listeners)
        entry.endpoint = net::node_endpoint(endpoint, entry.security_group_port);
    node.endpoint = node.listeners.front().endpoint;
}

void configure_listeners(node::Config& node, const api::ClusterLayout& layout) {
    const bool secure = is_in_cluster_tls(layout);
    node.in_cluster_listener = secure ? node::nodes_listener : node::plaintext_listener;

    if (node.id.value >= first_controller_id) {
        node::Listener only;
        only.name = node::controller_listener;
        only.endpoint = node.endpoint;
        if (secure) only.protocol = base::SecurityProtocol::ssl;
        node.listeners = {only};
        return;
    }

    node.listeners = listeners_of(layout);
    move_to(node, node.endpoint);
}

base::Result<std::string> public_host(api::ListenerReach reach) {
    if (reach == api::ListenerReach::machine) return std::string();

    const bool containers = reach == api::ListenerReach::containers;
    std::string host = containers ? platform::container_bridge_address() : platform::local_network_address();
    if (!host.empty()) return host;

    return base::Error(base::ErrorCategory::invalid_argument,
                       containers
                           ? "This machine has no bridge for containers (docker0, podman0). Start Docker "
                             "first. Rootless containers have none: give them the host's network."
                           : "This machine is not connected to a network. Connect it first.");
}

int first_public_port(const net::Endpoint& endpoint) {
    // Ports 10000 to 29999 are below the kernel's ephemeral range. Nodes on 127.0.0.1 use those from 19000.
    const auto place = net::address_parts_of(endpoint);
    return 10'000 + (place ? (place->range + 10) % 20 : (endpoint.port / 1000 - 1) % 9) * 1000;
}

void add_public_listeners(node::Config& node, const api::ListenerPlan& plan, const std::string& host) {
    drop_public_listeners(node);
    if (host.empty()) return;

    const int first = first_public_port(node.endpoint) + node.id.value * 10;
    for (const api::ListenerKind kind : api::listener_kinds) {
        const auto own =
            std::ranges::find(node.listeners, std::string(listener_name(kind)), &node::Listener::name);
        if (own == node.listeners.end() || !plan.is_public(kind)) continue;

        node::Listener twin = *own;
        twin.name = public_name(kind);
        twin.endpoint = {host, static_cast<std::uint16_t>(first + port_of(api::ClusterLayout(), kind) % 10)};
        if (api::encrypts(kind)) twin.security_group_port += 100; // MSK's public ports are 9194 to 9198.
        node.listeners.push_back(std::move(twin));
    }
}

std::vector<metadata::ListenerAddress> custom_listeners_of(const api::ClusterLayout& layout) {
    const auto setting = layout.broker_config.find(metadata::custom_listeners_key);
    if (setting == layout.broker_config.end()) return {};
    auto parsed = metadata::parse_custom_listeners(setting->second);
    return parsed ? std::move(*parsed) : std::vector<metadata::ListenerAddress>();
}

base::Result<> advertise_listeners(node::Config& node, const api::ClusterLayout& layout,
                                   const std::vector<PublishedListener>& published) {
    const std::int32_t id = node.id.value;
    if (id >= first_controller_id) return {};

    const auto custom = custom_listeners_of(layout);
    std::vector<metadata::ListenerAddress> bound, advertised = custom;
    for (const PublishedListener& listener : published) {
        bound.emplace_back(listener.bound).host = "0.0.0.0";
        advertised.push_back(listener.advertised);
    }

    for (const auto* addresses : {&bound, &advertised})
        if (auto distinct = check_distinct_addresses(*addresses, layout, id); !distinct) return distinct;

    for (node::Listener& listener : node.listeners) listener.advertised.reset();
    if (!published.empty()) add_published_listeners(node, published);

    for (node::Listener& listener : node.listeners) {
        for (const metadata::ListenerAddress& address : custom) {
            if (address.name == listener.name)
                listener.advertised.emplace(address.host_of(id), address.port_of(id));
        }
    }
    return {};
}

std::size_t default_controller_count(const api::ClusterLayout& layout) {
    constexpr std::size_t voters = 3;
    return layout.azs.size() > 1 ? voters : 1;
}

std::vector<net::AddressRequest> address_requests(const api::ClusterLayout& layout, std::size_t controllers,
                                                  const KnownAddresses& known) {
    std::vector<net::AddressRequest> requests;
    const auto ports = ports_of(layout);
    for (std::size_t a = 0; a < layout.azs.size(); ++a) {
        const auto number = static_cast<std::int32_t>(a + 1);
        for (const std::int32_t host : hosts_of(layout.azs[a], number, known))
            requests.push_back({number, host, ports});
    }

    const std::size_t azs = std::max<std::size_t>(1, layout.azs.size());
    for (std::size_t i = 0; i < controllers; ++i)
        requests.push_back({static_cast<std::int32_t>(i % azs + 1), controller_id(i), {controller_port}});
    return requests;
}

std::optional<net::AddressPlan> previous_port_plan(const api::ClusterLayout& layout, std::size_t controllers,
                                                   const KnownAddresses& known) {
    if (known.empty() || net::address_parts_of(known.begin()->second)) return {};

    std::vector<net::Endpoint> free_blocks = net::port_blocks_of(known.begin()->second);
    for (const auto& entry : known)
        std::erase_if(free_blocks, std::bind_front(net::is_same_node, entry.second));
    if (free_blocks.size() < layout.broker_count() + controllers) return {};

    net::AddressPlan plan;
    auto next_block = free_blocks.begin();
    const auto place = [&](api::NodeRef node, const std::vector<std::uint16_t>& ports) {
        const net::Endpoint& block = known.contains(node) ? known.at(node) : *next_block++;
        auto& endpoints = plan.endpoints.emplace_back();
        for (const std::uint16_t port : ports) endpoints.push_back(net::node_endpoint(block, port));
    };

    for (const api::AzLayout& az : layout.azs)
        for (const api::BrokerLayout& broker : az.brokers) place(broker_ref(broker), ports_of(layout));
    for (std::size_t i = 0; i < controllers; ++i)
        place({api::NodeKind::controller, controller_id(i)}, {controller_port});
    return plan;
}

NodePlan assign_addresses(const api::ClusterLayout& layout, std::size_t controllers,
                          const net::AddressPlan& plan, const std::filesystem::path& data_dir,
                          const base::Uuid& cluster_id) {
    NodePlan nodes;
    const auto settings = node_settings(layout);

    std::vector<node::ControllerEndpoint> voters;
    const std::size_t brokers = layout.broker_count();
    for (std::size_t i = 0; i < controllers; ++i)
        voters.push_back({base::BrokerId(controller_id(i)), plan.endpoints[brokers + i][0]});

    const auto prepared = [&](std::int32_t id, const char* kind, const std::string& rack) {
        node::Config node;
        node.id = base::BrokerId(id);
        node.name = fmt::format("{}-{}", kind, id);
        node.rack = rack;
        node.cluster_id = cluster_id;
        node.controllers = voters;
        node.folder = data_dir / node.name;
        node.settings = settings;
        return node;
    };

    std::size_t index = 0;
    for (const api::AzLayout& az : layout.azs) {
        for (const api::BrokerLayout& entry : az.brokers) {
            node::Config& node = nodes.brokers.emplace_back(prepared(entry.id, "broker", az.name));
            node.endpoint = plan.endpoints[index++][0];
            configure_listeners(node, layout);
            node.storage_bytes = entry.storage_bytes;
            node.enforce_volume_size = layout.enforce_volume_size;
        }
    }

    for (std::size_t i = 0; i < controllers; ++i) {
        const std::string rack = layout.azs.empty() ? "" : layout.azs[i % layout.azs.size()].name;
        nodes.controllers.push_back(prepared(controller_id(i), "controller", rack));
        nodes.controllers.back().endpoint = voters[i].endpoint;
        configure_listeners(nodes.controllers.back(), layout);
    }

    return nodes;
}

std::map<std::string, std::string, std::less<>> node_settings(const api::ClusterLayout& layout) {
    std::map<std::string, std::string, std::less<>> settings{
        {"replica.fetch.wait.max.ms", "500"},
        {"metadata.log.max.record.bytes.between.snapshots",
         "2097152"}, // Limits the log that a node replays at startup.
        {"unclean.leader.election.enable", "false"},
    };

    settings.merge(api::replication_defaults(layout));
    for (const auto& [key, value] : fast_timings()) settings.emplace(key, value);
    if (layout.tiered_storage) {
        settings[api::remote_storage_system_key] = "true";
        settings["remote.log.manager.task.interval.ms"] = "1000";
    }

    for (const auto& [key, value] : layout.broker_config) settings[key] = value;
    return settings;
}

std::string bootstrap_of(const std::vector<node::Config>& brokers) {
    std::vector<const node::Config*> sorted;
    for (const auto& node : brokers) sorted.push_back(&node);
    std::ranges::sort(sorted, {}, [](const node::Config* node) { return node->id; });
    std::string text;
    for (const auto* node : sorted) text += (text.empty() ? "" : ",") + node->endpoint.text();
    return text;
}

std::string bootstrap_of(const std::vector<node::Config>& brokers, std::string_view listener) {
    std::vector<node::Config> there;
    for (const node::Config& broker : brokers) {
        for (const node::Listener& entry : broker.listeners) {
            if (entry.name == listener) {
                there.push_back(broker);
                there.back().endpoint = entry.is_public() ? entry.client_endpoint() : entry.endpoint;
                break;
            }
        }
    }

    return bootstrap_of(there);
}

std::vector<api::AzRow> az_rows(const api::ClusterLayout& layout, std::int32_t range) {
    std::vector<api::AzRow> rows;
    for (std::size_t a = 0; a < layout.azs.size(); ++a) {
        api::AzRow& row = rows.emplace_back();
        row.name = layout.azs[a].name;
        row.subnet = range < 0 ? "127.0.0.1" : fmt::format("127.{}.{}.0/24", range, a + 1);
    }
    return rows;
}

api::SecurityRow security_row(const api::ClusterLayout& layout, const std::vector<node::Config>& brokers) {
    api::SecurityRow row;
    row.plan = layout.listeners;
    row.plan.in_cluster_tls = is_in_cluster_tls(layout);

    for (const api::ListenerKind kind : api::listener_kinds) {
        api::ListenerRow& entry = row.listeners.emplace_back();
        entry.kind = kind;
        entry.port = port_of(layout, kind);
        entry.bootstrap = bootstrap_of(brokers, listener_name(kind));
        entry.public_bootstrap = bootstrap_of(brokers, public_name(kind));
    }

    // A stopped cluster reports the settings of its next start.
    const metadata::StaticConfig settings =
        brokers.empty() ? node_settings(layout) : brokers.front().settings;
    const auto is_open = [](const metadata::StaticConfig& of_broker) {
        return metadata::broker_boolean("allow.everyone.if.no.acl.found", {.static_broker = &of_broker});
    };

    // Brokers differ during a rolling restart, and one open broker is enough for a client.
    row.open_without_acl =
        is_open(settings) || std::ranges::any_of(brokers, is_open, &node::Config::settings);
    if (const auto users = settings.find("super.users"); users != settings.end())
        for (const std::string& user : security::parse_super_users(users->second)) row.admins.push_back(user);
    return row;
}

api::BrokerRow broker_row(const node::Config& broker) {
    api::BrokerRow row;
    row.id = broker.id.value;
    row.az = broker.rack;
    row.address = broker.endpoint.text();
    for (std::uint16_t& port : row.exporter_ports) port = net::node_endpoint(broker.endpoint, port).port;
    row.disk_size = broker.storage_bytes;
    return row;
}

api::ControllerRow controller_row(const node::Config& controller) {
    api::ControllerRow row;
    row.id = controller.id.value;
    row.az = controller.rack;
    row.address = controller.endpoint.text();
    return row;
}

} // namespace local
