#include "analysis/access.h"

#include "analysis/json_names.h"
#include "api/rows/schema_registry_row.h"
#include "base/text.h"

#include <algorithm>
#include <cstdlib>

namespace api {
namespace {

std::optional<std::vector<std::string>> allowed_sources(const std::optional<std::vector<SourceRule>>& rules,
                                                        const std::vector<std::uint16_t>& ports) {
    if (!rules) return std::nullopt;

    std::vector<std::string> sources;
    for (const SourceRule& rule : *rules) {
        const auto is_covered = [&](std::uint16_t port) {
            return port >= rule.first_port && port <= rule.last_port;
        };
        if (std::ranges::any_of(ports, is_covered) && std::ranges::count(sources, rule.source) == 0)
            sources.push_back(rule.source);
    }
    return sources;
}

bool is_loopback_range(const std::string& source) {
    if (source == "::1" || source == "::1/128") return true;

    const std::size_t slash = source.find('/');
    const int prefix_bits = slash == source.npos ? 32 : std::atoi(source.c_str() + slash + 1);
    return base::is_loopback_ipv4(source.substr(0, slash)) && prefix_bits >= 8;
}

/// Whether a range contains any loopback address.
bool overlaps_loopback(const std::string& source) {
    if (source.find(':') != source.npos) return source.starts_with("::") || source.ends_with("/0");

    const std::size_t slash = source.find('/');
    const int prefix_bits = slash == source.npos ? 32 : std::atoi(source.c_str() + slash + 1);
    const int free_bits = 8 - std::clamp(prefix_bits, 0, 8); // Counts only the first octet.
    return (std::atoi(source.c_str()) >> free_bits) == (127 >> free_bits);
}

void apply_firewall(EntryPoint& entry, const AccessFacts& facts, const std::vector<std::uint16_t>& ports) {
    entry.firewall = allowed_sources(facts.firewall, ports);
    if (!entry.firewall) return;

    // Clients connect to a loopback address from a loopback address.
    if (entry.reach == ListenerReach::machine && std::ranges::none_of(*entry.firewall, overlaps_loopback))
        entry.firewall->clear();
    if (std::ranges::all_of(*entry.firewall, is_loopback_range)) entry.reach = ListenerReach::machine;
}

Authentication authentication_of(const BoundListener& listener, const AccessFacts& facts) {
    switch (listener.kind) {
    case ListenerKind::plaintext:
        return Authentication::none;
    case ListenerKind::tls:
        return listener.certificate == ClientCertificate::required ? Authentication::certificate
                                                                   : Authentication::none;
    case ListenerKind::iam:
        return Authentication::iam;
    case ListenerKind::scram:
    case ListenerKind::sasl_plaintext:
        if (!facts.authorization) break;
        return facts.authorization->accepts_unsigned_tokens ? Authentication::unsigned_token
                                                            : Authentication::sasl;
    }
    return Authentication::unknown;
}

/// Follows Kafka's StandardAuthorizer. ALTER on the cluster lets a client change ACLs and SCRAM credentials.
Rights kafka_rights(Authentication authentication, const SecurityRow& security) {
    if (authentication == Authentication::iam) return Rights::iam_policies;
    if (authentication == Authentication::unsigned_token) return Rights::everything;

    const auto& acls = security.access->authorization;
    if (!acls) return Rights::unknown;

    const bool is_anonymous = authentication == Authentication::none;
    const bool is_super_user = is_anonymous && std::ranges::count(security.admins, "User:ANONYMOUS") > 0;
    const bool is_cluster_open = security.open_without_acl && !acls->cluster_has_acls;
    const AclGrant grant = is_anonymous ? std::max(acls->anonymous, acls->everyone) : acls->everyone;

    if (is_super_user || is_cluster_open || grant == AclGrant::alter_cluster) return Rights::everything;
    if (security.open_without_acl) return Rights::unprotected;
    return is_anonymous && grant == AclGrant::none ? Rights::nothing : Rights::acls;
}

EntryPoint listener_entry(const BoundListener& listener, const SecurityRow& security) {
    const AccessFacts& facts = *security.access;
    EntryPoint entry{json_name(listener.kind), listener.reach, authentication_of(listener, facts)};
    if (entry.authentication == Authentication::certificate) entry.name = "mtls";
    entry.rights = kafka_rights(entry.authentication, security);

    apply_firewall(entry, facts, listener.ports);
    entry.security_groups = allowed_sources(facts.security_groups, {listener.security_group_port});
    return entry;
}

EntryPoint service_entry(const ServiceStatus& service, const std::string& url, const ClusterRow& cluster) {
    const ListenerPlan& plan = cluster.security.plan;
    EntryPoint entry{service.id};
    const bool is_local = url.find("://127.") != url.npos || url.find("://localhost:") != url.npos;
    if (!is_local)
        entry.reach = plan.reach == ListenerReach::containers ? plan.reach : ListenerReach::network;

    if (service.owner_only) {
        entry.authentication = Authentication::owner;
        entry.rights = Rights::owner;
    } else if (service.id == SchemaRegistryRow::id) {
        entry.authentication = cluster.features.get<SchemaRegistryRow>().authentication;
        entry.rights = Rights::schemas;
        const auto port = static_cast<std::uint16_t>(std::atoi(url.c_str() + (url.rfind(':') + 1)));
        constexpr std::uint16_t standard_port = 8081;
        apply_firewall(entry, *cluster.security.access, {is_local ? standard_port : port});
    }
    return entry;
}

EntryPoint prometheus_entry(const AccessFacts& facts) {
    const std::vector<std::uint16_t> exporter_ports{11001, 11002};
    EntryPoint entry{"prometheus", ListenerReach::machine, Authentication::none, Rights::metrics};
    apply_firewall(entry, facts, exporter_ports);
    entry.security_groups = allowed_sources(facts.security_groups, exporter_ports);
    return entry;
}

/// Adds `entry`. If two entry points differ only in their reach, the wider one is kept.
void add_entry_point(std::vector<EntryPoint>& entries, const EntryPoint& entry) {
    for (EntryPoint& known : entries) {
        EntryPoint at_same_reach = entry;
        at_same_reach.reach = known.reach;
        if (at_same_reach != known) continue;

        known.reach = std::max(known.reach, entry.reach);
        return;
    }
    entries.push_back(entry);
}

std::vector<EntryPoint> entry_points_of(const ClusterRow& cluster) {
    const AccessFacts& facts = *cluster.security.access;
    std::vector<EntryPoint> entries;
    for (const BoundListener& listener : facts.listeners)
        add_entry_point(entries, listener_entry(listener, cluster.security));

    for (const ServiceStatus& service : cluster.features.statuses()) {
        if (service.url.empty() || service.state == ServiceState::off) continue;
        add_entry_point(entries, service_entry(service, service.url, cluster));
        for (const std::string& url : service.other_urls)
            add_entry_point(entries, service_entry(service, url, cluster));
    }

    if (cluster.watch.open_monitoring) entries.push_back(prometheus_entry(facts));
    entries.insert(entries.end(), facts.process_entry_points.begin(), facts.process_entry_points.end());
    return entries;
}

bool bypasses_authentication(const EntryPoint& entry, const SecurityRow& security) {
    if (entry.authentication != Authentication::none || entry.is_blocked()) return false;
    // The exporters have no authentication on MSK either, and they change nothing.
    if (entry.rights == Rights::nothing || entry.rights == Rights::metrics) return false;
    if (security.plan.authenticates()) return true;

    // Users and ACLs also show that the cluster is not meant for everyone on the network.
    const auto& authorization = security.access->authorization;
    return authorization && authorization->has_users_or_acls && entry.reach != ListenerReach::machine &&
           entry.rights == Rights::everything;
}

std::vector<AccessWarning> access_warnings(const std::vector<EntryPoint>& entries,
                                           const SecurityRow& security) {
    using enum AccessWarningKind;
    std::vector<AccessWarning> warnings;
    for (const EntryPoint& entry : entries)
        if (bypasses_authentication(entry, security)) warnings.push_back({authentication_bypassed, entry});
    if (std::ranges::count(entries, Authentication::unsigned_token, &EntryPoint::authentication) > 0)
        warnings.push_back({unsigned_tokens});

    const AccessFacts& facts = *security.access;
    if (!facts.foreign_addresses.empty())
        warnings.push_back({advertised_elsewhere, {}, facts.foreign_addresses});
    if (!facts.widened_settings.empty()) warnings.push_back({widened, {}, facts.widened_settings});
    if (facts.previous_settings_lost) warnings.push_back({settings_lost});
    if (!facts.placeholder_groups.empty())
        warnings.push_back({placeholder_groups, {}, facts.placeholder_groups});
    return warnings;
}

} // namespace

Access access_of(const ClusterRow& cluster) {
    if (cluster.external || !cluster.security.access) return {};

    Access access{.is_known = true};
    if (cluster.state == ClusterState::stopped || cluster.state == ClusterState::failed) return access;

    access.entry_points = entry_points_of(cluster);
    access.warnings = access_warnings(access.entry_points, cluster.security);

    // The default port only relays to the plaintext listener, so it needs no warning of its own.
    for (const BoundListener& listener : cluster.security.access->listeners) {
        const bool is_relayed =
            listener.kind == ListenerKind::plaintext && listener.reach == ListenerReach::machine;
        if (!is_relayed || !cluster.default_port.listening) continue;

        EntryPoint relay = listener_entry(listener, cluster.security);
        relay.name = "default_port";
        access.entry_points.push_back(std::move(relay));
    }
    return access;
}

} // namespace api
