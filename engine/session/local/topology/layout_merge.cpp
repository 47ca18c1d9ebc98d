#include "session/local/topology/layout_merge.h"

#include "io/net/network_rules.h"
#include "session/local/document/layout_section.h"
#include "session/local/topology/document.h"
#include "session/local/topology/node_plan.h"

#include <algorithm>
#include <boost/json.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace local {
namespace {

using ValuesByKey = std::map<std::string, boost::json::value>;

/// Whether the members of this top-level key are independent settings.
bool is_settings_group(std::string_view key) {
    return key == "listeners" || key == "broker_config";
}

ValuesByKey values_by_key(const api::ClusterLayout& layout) {
    const boost::json::value document = boost::json::parse(print_document(layout));

    ValuesByKey values;
    for (const auto& member : document.as_object()) {
        const std::string key(member.key());
        if (!is_settings_group(key)) {
            values[key] = member.value();
            continue;
        }
        for (const auto& setting : member.value().as_object())
            values[key + '.' + std::string(setting.key())] = setting.value();
    }
    return values;
}

/// A null value stands for a key that is not set.
base::Result<api::ClusterLayout> layout_of_values(const ValuesByKey& values) {
    boost::json::object document;
    for (const auto& [key, value] : values) {
        if (value.is_null()) continue;

        const std::size_t dot = key.find('.');
        if (dot == key.npos) {
            document[key] = value;
            continue;
        }
        boost::json::value& group = document[key.substr(0, dot)];
        if (group.is_null()) group.emplace_object();
        group.as_object()[key.substr(dot + 1)] = value;
    }
    return parse_document(boost::json::serialize(document));
}

/// The window saves "10.0.0.1:9092-9092" as "10.0.0.1:9092", so rules are compared in that spelling.
bool has_network_rule(const std::vector<std::string>& rules, const std::string& wanted) {
    const auto canonical = [](const std::string& text) {
        const auto rule = net::parse_network_rule(text);
        return rule ? net::text_of(*rule) : text;
    };
    return std::ranges::count(rules, canonical(wanted), canonical) > 0;
}

/// A rule that was removed at run time does not come back because the file got another rule. An edit that
/// removes a rule also removes those that were added at run time, because they may admit the same clients.
std::vector<std::string> merge_network_rules(std::vector<std::string> rules,
                                             const std::vector<std::string>& before,
                                             const std::vector<std::string>& after) {
    const auto is_undeclared = [&](const std::string& rule) { return !has_network_rule(after, rule); };
    if (std::ranges::any_of(before, is_undeclared)) std::erase_if(rules, is_undeclared);

    for (const std::string& rule : after)
        if (!has_network_rule(before, rule) && !has_network_rule(rules, rule)) rules.push_back(rule);
    return rules;
}

void erase_broker(std::vector<api::AzLayout>& azs, std::int32_t id) {
    for (api::AzLayout& az : azs)
        std::erase_if(az.brokers, [id](const api::BrokerLayout& broker) { return broker.id == id; });
}

void place_broker(std::vector<api::AzLayout>& azs, const BrokerPlacement& place) {
    auto az = std::ranges::find(azs, place.az, &api::AzLayout::name);
    if (az == azs.end()) az = azs.insert(az, {place.az, {}});

    const auto existing = std::ranges::find(az->brokers, place.broker.id, &api::BrokerLayout::id);
    if (existing != az->brokers.end()) {
        *existing = place.broker;
        return;
    }
    erase_broker(azs, place.broker.id);
    az->brokers.push_back(place.broker);
}

std::vector<api::AzLayout> merge_brokers(const api::ClusterLayout& current, const LayoutEdit& edit) {
    if (edit.before.azs == edit.after.azs) return current.azs;
    if (edit.before.azs == current.azs) return edit.after.azs;

    const auto before = broker_placements_of(edit.before);
    const auto after = broker_placements_of(edit.after);
    std::vector<api::AzLayout> azs = current.azs;
    for (const auto& [id, place] : before)
        if (!after.contains(id)) erase_broker(azs, id);
    for (const auto& [id, place] : after)
        if (!before.contains(id) || before.at(id) != place) place_broker(azs, place);

    // An empty AZ keeps its place, and with it the subnets of the later ones, unless the edit removed it.
    const auto is_empty = [](const api::AzLayout& az) { return az.brokers.empty(); };
    const auto is_in = [](const api::ClusterLayout& layout, const api::AzLayout& az) {
        return std::ranges::count(layout.azs, az.name, &api::AzLayout::name) > 0;
    };
    std::erase_if(azs, [&](const api::AzLayout& az) {
        return is_empty(az) && is_in(edit.before, az) && !is_in(edit.after, az);
    });
    return std::ranges::all_of(azs, is_empty) ? edit.after.azs : azs;
}

bool has_new_item(const std::vector<std::string>& before, const std::vector<std::string>& after) {
    return std::ranges::any_of(
        after, [&](const std::string& item) { return std::ranges::count(before, item) == 0; });
}

} // namespace

std::map<std::int32_t, BrokerPlacement> broker_placements_of(const api::ClusterLayout& layout) {
    std::map<std::int32_t, BrokerPlacement> places;
    for (const api::AzLayout& az : layout.azs)
        for (const api::BrokerLayout& broker : az.brokers) places[broker.id] = {az.name, broker};
    return places;
}

base::Result<api::ClusterLayout> apply_edit(const api::ClusterLayout& current, const LayoutEdit& edit) {
    if (edit.before == edit.after && edit.added_keys.empty()) return current;

    std::set<std::string> edited = differing_keys(edit.before, edit.after);
    edited.insert(edit.added_keys.begin(), edit.added_keys.end());

    ValuesByKey values = values_by_key(current);
    ValuesByKey declared = values_by_key(edit.after);
    for (const std::string& key : edited) values[key] = declared[key];

    auto merged = layout_of_values(values);
    if (!merged) {
        std::set<std::string> kept = differing_keys(edit.before, current);
        kept.erase("addresses");
        return base::Error(
            base::ErrorCategory::invalid_config,
            fmt::format(
                "The edit of the cluster file conflicts with settings that were made at run time ({}). {} "
                "Undo the edit, or also set those keys in the file. Nothing was changed.",
                fmt::join(kept, ", "), merged.error().detail));
    }

    // A file that has lost its secured listeners does not open plaintext beside one that was set at run time.
    const bool names_plaintext = edit.after.listeners.tls || edit.after.listeners.authenticates() ||
                                 edit.added_keys.contains("listeners.plaintext");
    if (!current.listeners.plaintext && !names_plaintext) apply_plaintext_default(merged->listeners);

    merged->azs = merge_brokers(current, edit);
    if (current.network_rules && edit.before.network_rules && edit.after.network_rules) {
        merged->network_rules = merge_network_rules(*current.network_rules, *edit.before.network_rules,
                                                    *edit.after.network_rules);
    }
    return merged;
}

std::set<std::string> named_keys(std::string_view document_text) {
    const auto tree = serde::parse_tree(document_text);
    if (!tree) return {};

    std::set<std::string> keys;
    for (const serde::DocumentNode& member : tree->children) {
        if (member.kind == serde::DocumentNode::Kind::null) continue;
        keys.insert(member.key);

        if (!is_settings_group(member.key)) continue;
        for (const serde::DocumentNode& setting : member.children)
            if (setting.kind != serde::DocumentNode::Kind::null) keys.insert(member.key + '.' + setting.key);
    }
    return keys;
}

std::set<std::string> differing_keys(const api::ClusterLayout& one, const api::ClusterLayout& other) {
    const ValuesByKey first = values_by_key(one);
    const ValuesByKey second = values_by_key(other);

    std::set<std::string> keys;
    for (const auto& [key, value] : first)
        if (!second.contains(key) || second.at(key) != value) keys.insert(key);
    for (const auto& [key, value] : second)
        if (!first.contains(key)) keys.insert(key);
    return keys;
}

std::vector<std::string> widened_keys(const api::ClusterLayout& before, const api::ClusterLayout& after) {
    std::vector<std::string> keys;
    const api::ListenerPlan& old_plan = before.listeners;
    const api::ListenerPlan& new_plan = after.listeners;
    const auto has_anonymous_tls = [](const api::ListenerPlan& plan) {
        return plan.tls && plan.certificate != api::ClientCertificate::required;
    };
    if (new_plan.plaintext && !old_plan.plaintext) keys.emplace_back("listeners.plaintext");
    if (has_anonymous_tls(new_plan) && !has_anonymous_tls(old_plan))
        keys.emplace_back(old_plan.tls ? "listeners.client_certificates" : "listeners.tls");
    // `containers` publishes the unauthenticated listeners that `network` does not, so neither is narrower.
    if (new_plan.reach != old_plan.reach && new_plan.reach != api::ListenerReach::machine)
        keys.emplace_back("listeners.reach");

    if (before.network_rules &&
        (!after.network_rules || has_new_item(*before.network_rules, *after.network_rules)))
        keys.emplace_back("network_rules");

    const api::SecurityRow old_row = security_row(before, {});
    const api::SecurityRow new_row = security_row(after, {});
    if (new_row.open_without_acl && !old_row.open_without_acl)
        keys.emplace_back("broker_config.allow.everyone.if.no.acl.found");
    if (has_new_item(old_row.admins, new_row.admins)) keys.emplace_back("broker_config.super.users");

    // Login settings have no order from strict to lax, so every change counts.
    for (const std::string& key : differing_keys(before, after))
        if (key.find(".sasl.") != key.npos || key.find(".ssl.") != key.npos) keys.push_back(key);
    return keys;
}

} // namespace local
