#include "session/local/services/access_service.h"

#include "analysis/access.h"
#include "analysis/text/access_text.h"
#include "api/rows/listener_names.h"
#include "base/log.h"
#include "base/text.h"
#include "io/net/tls/tls.h"
#include "kafka/node/refusals.h"
#include "session/local/topology/document.h"
#include "session/local/topology/layout_merge.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace local {
namespace {

void add_bound_listener(std::vector<api::BoundListener>& all, const node::Listener& listener,
                        api::ListenerReach public_reach) {
    api::BoundListener bound{.kind = api::listener_kind(listener.name),
                             .security_group_port = listener.security_group_port};
    if (!base::is_loopback_ipv4(listener.endpoint.host)) bound.reach = public_reach;
    if (listener.tls) bound.certificate = static_cast<api::ClientCertificate>(listener.tls->client_auth());

    auto same = std::ranges::find_if(all, [&](const api::BoundListener& known) {
        return known.kind == bound.kind && known.reach == bound.reach &&
               known.certificate == bound.certificate;
    });
    if (same == all.end()) same = all.insert(same, bound);
    if (std::ranges::count(same->ports, listener.firewall_port()) == 0)
        same->ports.push_back(listener.firewall_port());
}

/// It looks at the address that the broker registers, so it does not matter which setting chose it.
bool advertises_foreign_address(const node::Listener& listener, std::int32_t broker,
                                const std::vector<PublishedListener>& published) {
    if (listener.client_endpoint() == listener.endpoint) return false;

    return std::ranges::none_of(published, [&](const PublishedListener& it) {
        const net::Endpoint advertised(it.advertised.host_of(broker), it.advertised.port_of(broker));
        return it.advertises_own_address && advertised == listener.client_endpoint();
    });
}

/// Options, variables and earlier changes at run time override the file, whose reader would trust it.
void warn_of_overridden_restrictions(const ClusterContext& cluster) {
    if (cluster.options.document.empty()) return;
    const auto text = read_document_text(cluster.options.document);
    auto declared = text ? parse_document(*text) : text.error();
    if (!declared) return; // It does not exist yet. An invalid file has already failed the start.
    if (cluster.options.adapt_defaults && declared->listeners.authenticates())
        cluster.options.adapt_defaults(*declared);

    std::set<std::string> restricted = named_keys(*text);
    restricted.insert("listeners.plaintext"); // A secured listener closes it without that key.

    std::vector<std::string> keys = widened_keys(*declared, cluster.layout);
    std::erase_if(keys, [&](const std::string& key) { return !restricted.contains(key); });
    if (keys.empty()) return;

    base::log::warn("security",
                    "{}: Access may be wider than the cluster file declares, because an option, a variable "
                    "or an earlier change overrides these settings: {}. If that is not intended, remove the "
                    "option or variable, and restore them while the cluster runs.",
                    cluster.row.name, fmt::to_string(fmt::join(keys, ", ")));
}

/// A cluster with its own account has declared the endpoint before it opens.
std::vector<api::EntryPoint> with_aws_endpoint(std::vector<api::EntryPoint> entries, const std::string& url) {
    const bool is_local = url.starts_with("http://127.") || url.starts_with("http://[::1]:");
    const api::EntryPoint endpoint =
        api::aws_entry_point(is_local ? api::ListenerReach::machine : api::ListenerReach::network);

    if (!url.empty() && std::ranges::count(entries, endpoint.name, &api::EntryPoint::name) == 0)
        entries.push_back(endpoint);
    return entries;
}

} // namespace

base::Result<> AccessService::prepare() {
    logged_.clear();
    warn_of_overridden_restrictions(cluster_);

    const auto& previous = cluster_.topology_store.previous_run().layout;
    widened_at_start_ = previous ? widened_keys(*previous, cluster_.layout) : std::vector<std::string>();
    update_row();

    if (previous && previous->listeners.plaintext && !cluster_.layout.listeners.plaintext) {
        base::log::warn("security",
                        "{}: This start closes the plaintext listener of the previous run. To keep it, add "
                        "'plaintext: true' under listeners in the cluster file, or name it in --listeners.",
                        cluster_.row.name);
    }

    // The start saves the new settings before it is ready. If it then fails, the next one sees no change.
    for (const api::AccessWarning& warning : api::access_of(cluster_.row).warnings) {
        const bool is_about_previous_run = warning.kind == api::AccessWarningKind::widened ||
                                           warning.kind == api::AccessWarningKind::settings_lost;
        if (!is_about_previous_run) continue;

        const std::string line = api::access_warning_text(warning).english();
        logged_.insert(line);
        base::log::warn("security", "{}: {}", cluster_.row.name, line);
    }
    return {};
}

void AccessService::tick() {
    api::AccessFacts& facts = *cluster_.row.security.access;
    const api::AccessFacts before = facts;
    read_rules(facts);
    if (facts != before) cluster_.publish_row();

    log_changes();
}

void AccessService::update_row() {
    api::AccessFacts& facts = cluster_.row.security.access.emplace();
    read_rules(facts);

    const bool is_for_containers = cluster_.layout.listeners.reach == api::ListenerReach::containers;
    std::set<std::string> foreign;
    for (const node::Config& broker : cluster_.active_broker_configs()) {
        for (const node::Listener& listener : broker.listeners) {
            if (listener.name == node::nodes_listener) continue;

            const bool is_on_bridge = is_for_containers && listener.endpoint.host == cluster_.public_host;
            add_bound_listener(facts.listeners, listener,
                               is_on_bridge ? api::ListenerReach::containers : api::ListenerReach::network);
            if (advertises_foreign_address(listener, broker.id.value, cluster_.options.published))
                foreign.insert(listener.client_endpoint().text());
        }
    }
    facts.foreign_addresses.assign(foreign.begin(), foreign.end());

    const TopologyStore::PreviousRun& previous = cluster_.topology_store.previous_run();
    facts.previous_settings_lost = previous.has_data && !previous.layout;
    if (!previous.layout || widened_at_start_.empty()) return;

    const std::vector<std::string> widened = widened_keys(*previous.layout, cluster_.layout);
    std::erase_if(widened_at_start_,
                  [&](const std::string& key) { return std::ranges::count(widened, key) == 0; });
    facts.widened_settings = widened_at_start_;
}

void AccessService::read_rules(api::AccessFacts& facts) const {
    facts.authorization = cluster_.state.authorization();
    facts.process_entry_points = with_aws_endpoint(cluster_.options.entry_points, account_.endpoint());

    facts.firewall.reset();
    if (cluster_.layout.network_rules) {
        facts.firewall.emplace();
        for (const net::NetworkRules::Count& count : cluster_.network_rules->counts())
            facts.firewall->push_back({count.rule.from, count.rule.first_port, count.rule.last_port});
    }

    facts.placeholder_groups = cluster_.network_rules->security_groups.policy()->placeholders;
    facts.security_groups.reset();
    if (const auto policy = cluster_.network_rules->security_groups.policy(); !policy->groups.empty()) {
        facts.security_groups.emplace();
        for (const net::IngressRule& rule : policy->rules)
            facts.security_groups->push_back({rule.source, rule.first_port, rule.last_port});
    }
}

void AccessService::log_changes() {
    const api::Access access = api::access_of(cluster_.row);
    const std::set<std::string> before = std::exchange(logged_, {});
    const auto is_new = [&](const std::string& line) {
        return logged_.insert(line).second && !before.contains(line);
    };

    for (const api::EntryPoint& entry : access.entry_points) {
        if (const std::string line = api::entry_point_text(entry); is_new(line))
            base::log::info("security", "access to {} through {}", cluster_.row.name, line);
    }

    for (const api::AccessWarning& warning : access.warnings) {
        if (const std::string line = api::access_warning_text(warning).english(); is_new(line))
            base::log::warn("security", "{}: {}", cluster_.row.name, line);
    }
}

} // namespace local
