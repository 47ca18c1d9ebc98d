#include "io/net/security_groups.h"

#include "base/json/fields.h"
#include "base/text.h"
#include "base/utf8.h"
#include "io/net/peer_user.h"
#include "platform/process.h"

#include <algorithm>
#include <boost/asio/ip/network_v4.hpp>
#include <fmt/ranges.h>

namespace net {
namespace {

bool cidr_contains(const std::string& cidr, const std::string& address) {
    boost::system::error_code bad_range, bad_address;
    const auto range = boost::asio::ip::make_network_v4(cidr, bad_range);
    const auto host = boost::asio::ip::make_address_v4(address, bad_address);
    return !bad_range && !bad_address &&
           boost::asio::ip::network_v4(host, range.prefix_length()).network() == range.network();
}

/// Returns an empty string for an invalid range.
std::string last_usable_address(const std::string& cidr) {
    boost::system::error_code error;
    const auto range = boost::asio::ip::make_network_v4(cidr, error);
    return error ? "" : boost::asio::ip::address_v4(range.broadcast().to_uint() - 1).to_string();
}

bool rule_has_port(const IngressRule& rule, std::uint16_t port) {
    return rule.first_port <= port && port <= rule.last_port;
}

/// Applies the variables with which the process was started. Returns whether it has one.
bool read_placement(int pid, Placement& placement) {
    constexpr std::size_t max_value_bytes = 512;

    bool found = false;
    for (const std::string& entry : platform::environment_of(pid)) {
        const std::string_view name = std::string_view(entry).substr(0, entry.find('='));
        if (name.size() == entry.size() || (name != subnet_variable && name != security_groups_variable))
            continue;

        const std::string value = base::as_utf8(entry.substr(name.size() + 1, max_value_bytes));
        found = true;
        if (name == subnet_variable) {
            placement.subnet = value;
            continue;
        }

        placement.groups.clear();
        for (const std::string& id : base::split(value, ','))
            if (!base::trimmed(id).empty()) placement.groups.emplace_back(base::trimmed(id));
    }

    return found;
}

} // namespace

void IngressRule::fields(base::JsonFields& f) {
    f("source", source);
    f("fromPort", first_port);
    f("toPort", last_port);
}

void Placement::fields(base::JsonFields& f) {
    f("subnet", subnet);
    f("groups", groups);
}

void IngressPolicy::fields(base::JsonFields& f) {
    f("groups", groups);
    f("rules", rules);
    f("subnets", subnets);
    f("localClient", local_client);
    f.if_set("placeholders", placeholders);
}

bool IngressPolicy::is_closed(std::uint16_t port) const {
    return !groups.empty() &&
           std::ranges::none_of(rules, [&](const IngressRule& it) { return rule_has_port(it, port); });
}

std::string IngressPolicy::missing_rule(const std::string& address, const Placement& client,
                                        std::uint16_t port) const {
    const auto subnet = subnets.find(client.subnet);
    const std::string vpc_address = subnet == subnets.end() ? "" : last_usable_address(subnet->second);

    const auto allows = [&](const IngressRule& rule) {
        return rule_has_port(rule, port) &&
               (std::ranges::count(client.groups, rule.source) > 0 || cidr_contains(rule.source, address) ||
                cidr_contains(rule.source, vpc_address));
    };
    if (groups.empty() || std::ranges::any_of(rules, allows)) return {};

    std::string source = address;
    if (!vpc_address.empty())
        source = fmt::format("{} in {}", vpc_address, client.subnet);
    else if (!client.subnet.empty() && client.subnet != local_client.subnet)
        source += fmt::format(" ({} is not a subnet of the cluster's VPC)", client.subnet);
    for (const std::string& group : client.groups) source += " or from " + group;

    return fmt::format("no inbound rule of {} allows TCP port {} from {}", fmt::join(groups, " or "), port,
                       source);
}

void SecurityGroups::set(IngressPolicy policy) {
    auto shared = std::make_shared<const IngressPolicy>(std::move(policy));
    const std::lock_guard lock(mutex_);
    policy_ = std::move(shared);
}

std::shared_ptr<const IngressPolicy> SecurityGroups::policy() const {
    const std::lock_guard lock(mutex_);
    return policy_;
}

bool SecurityGroups::is_closed(std::uint16_t port) const {
    return policy()->is_closed(port);
}

std::string SecurityGroups::missing_local_rule(std::uint16_t port) const {
    const auto now = policy();
    return now->missing_rule("127.0.0.1", now->local_client, port);
}

std::string SecurityGroups::missing_rule(const Endpoint& local, const Endpoint& remote,
                                         std::uint16_t port) const {
    const auto now = policy();
    const std::string address = source_address(remote);
    std::string missing = now->missing_rule(address, {}, port);
    if (missing.empty() || !(all_clients_are_local_ || base::is_loopback_ipv4(address))) return missing;

    // Only a process of the same user has a PID here, so nobody else can claim a group.
    const Peer peer = identify_peer_process(local, remote);
    if (peer.is_admitted) return {};

    Placement client = now->local_client;
    if (peer.kind == PeerKind::stranger || peer.kind == PeerKind::proxy)
        return now->missing_rule(address, client, port);
    if (peer.pid == platform::process_id()) return {};
    const bool is_helper = peer.kind == PeerKind::connect_worker || peer.kind == PeerKind::sql_server;
    if (!read_placement(peer.pid, client) && is_helper) return {};
    return now->missing_rule(address, client, port);
}

} // namespace net
