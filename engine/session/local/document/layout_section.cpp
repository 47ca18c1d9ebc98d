#include "session/local/document/layout_section.h"

#include "api/rows/layout.h"
#include "api/rows/remote_store.h"
#include "base/extensions.h"
#include "io/net/address.h"
#include "io/net/network_rules.h"
#include "kafka/metadata/configs/configs.h"

#include <fmt/format.h>

namespace local {
namespace {

constexpr std::int64_t bytes_per_gib = 1LL << 30;
const DocumentField::Words client_certificate_modes{"none", "accepted", "required"};
constexpr std::pair<const char*, bool api::ListenerPlan::*> listener_switches[] = {
    {"tls", &api::ListenerPlan::tls},
    {"scram", &api::ListenerPlan::scram},
    {"iam", &api::ListenerPlan::iam},
    {"sasl_plaintext", &api::ListenerPlan::sasl_plaintext},
    {"in_cluster_tls", &api::ListenerPlan::in_cluster_tls}};
constexpr std::pair<const char*, std::string api::RemoteStoreConfig::*> remote_store_fields[] = {
    {"location", &api::RemoteStoreConfig::location},
    {"s3_endpoint", &api::RemoteStoreConfig::s3_endpoint},
    {"s3_region", &api::RemoteStoreConfig::s3_region},
    {"aws_profile", &api::RemoteStoreConfig::aws_profile}};

std::string range_text(std::int32_t range) {
    return fmt::format("127.{}.0.0/16", range);
}

void read_azs(const DocumentField& azs, api::ClusterLayout& layout) {
    for (const DocumentField& item : azs.items()) {
        item.expect_keys({"name", "brokers"});

        api::AzLayout& az = layout.azs.emplace_back();
        az.name = item["name"].text(true);
        if (!item["brokers"]) item["brokers"].fail("this key is missing. List the brokers of the AZ.");

        for (const DocumentField& entry : item["brokers"].items()) {
            entry.expect_keys({"id", "storage_gib"});
            api::BrokerLayout& broker = az.brokers.emplace_back();
            broker.id = static_cast<std::int32_t>(entry["id"].integer(1, INT32_MAX));
            if (const auto size = entry["storage_gib"])
                broker.storage_bytes = size.integer(1, 1 << 20) * bytes_per_gib;
        }
    }
}

/// Reads the cluster's address range, such as "127.12.0.0/16".
void read_range(const DocumentField& field, api::ClusterLayout& layout) {
    const std::string text = field.text();
    const auto place = net::address_parts_of({text.substr(0, text.find('/')), 0});
    if (place && text == range_text(place->range))
        layout.address_range = place->range;
    else
        field.fail("a range such as \"127.12.0.0/16\" is expected here.");
}

void read_listeners(const DocumentField& listeners, api::ClusterLayout& layout) {
    listeners.expect_keys({"plaintext", "tls", "client_certificates", "scram", "iam", "sasl_plaintext",
                           "in_cluster_tls", "reach"});

    api::ListenerPlan& plan = layout.listeners;
    if (const auto plaintext = listeners["plaintext"]; plaintext.is(DocumentNode::Kind::boolean))
        plan.plaintext = plaintext.boolean();
    else if (plaintext)
        layout.plaintext_port = static_cast<std::uint16_t>(plaintext.integer(1, UINT16_MAX));
    for (const auto& [key, member] : listener_switches)
        if (const auto field = listeners[key]) plan.*member = field.boolean();

    const DocumentField::Words reaches(api::listener_reach_names.begin(), api::listener_reach_names.end());
    if (const auto field = listeners["reach"])
        plan.reach = static_cast<api::ListenerReach>(field.choice(reaches));
    if (const auto field = listeners["client_certificates"])
        plan.certificate = static_cast<api::ClientCertificate>(field.choice(client_certificate_modes));
    if (listeners["plaintext"]) return;

    if (plan.certificate != api::ClientCertificate::none && !plan.tls)
        listeners["client_certificates"].fail("this key needs the TLS listener. Add tls: true.");
    apply_plaintext_default(plan);
}

void read_network_rules(const DocumentField& rules, api::ClusterLayout& layout) {
    auto& texts = layout.network_rules.emplace();
    for (const DocumentField& item : rules.items()) {
        const auto rule = net::parse_network_rule(texts.emplace_back(item.text()));
        const auto valid = rule ? net::NetworkRules().set({{*rule}}) : base::Result<>(rule.error());
        if (!valid) item.fail(valid.error().detail);
    }
}

void read_broker_config(const DocumentField& config, api::ClusterLayout& layout) {
    layout.broker_config = config.settings();
    const auto valid =
        metadata::validate_static_broker_configs({layout.broker_config.begin(), layout.broker_config.end()});
    if (valid) return;

    const std::string& message = valid.error().detail;
    std::string_view named; // Kafka's message names the key.
    for (const auto& setting : layout.broker_config) {
        if (setting.first.size() > named.size() && message.find(setting.first) != std::string::npos)
            named = setting.first;
    }

    const DocumentField culprit = config[named];
    config.fail(message + (message.ends_with('.') ? "" : "."), &culprit);
}

void read_storage(const DocumentField& root, api::ClusterLayout& layout) {
    if (const auto field = root["enforce_volume_size"]) layout.enforce_volume_size = field.boolean();
    if (const auto field = root["automatic_recovery"]) layout.automatic_recovery = field.boolean();
    if (const auto field = root["recovery_delay_ms"])
        layout.recovery_delay_ms = field.integer(0, api::max_recovery_delay_ms);

    const DocumentField tiered = root["tiered_storage"];
    if (!tiered) return api::follow_remote_storage_switch(layout);
    if (tiered.is(DocumentNode::Kind::boolean)) {
        if (tiered.boolean()) layout.tiered_storage.emplace();
        return;
    }
    if (!tiered.is(DocumentNode::Kind::map))
        return tiered.fail("true, false or a map with a location is expected here.");

    tiered.expect_keys({"location", "s3_endpoint", "s3_region", "aws_profile"});
    api::RemoteStoreConfig& store = layout.tiered_storage.emplace();
    for (const auto& [key, member] : remote_store_fields)
        if (const auto field = tiered[key]) store.*member = field.text();
}

void write_storage(const api::ClusterLayout& layout, DocumentNode& root) {
    using Kind = DocumentNode::Kind;

    if (layout.tiered_storage == api::RemoteStoreConfig()) {
        root.add("tiered_storage", Kind::boolean, "true");
    } else if (layout.tiered_storage) {
        DocumentNode& store = root.add("tiered_storage", Kind::map);
        for (const auto& [key, member] : remote_store_fields) {
            if (const std::string& text = (*layout.tiered_storage).*member; !text.empty())
                store.add(key, Kind::string, text);
        }
    }

    if (layout.enforce_volume_size) root.add("enforce_volume_size", Kind::boolean, "true");
    if (layout.automatic_recovery) root.add("automatic_recovery", Kind::boolean, "true");
    if (layout.recovery_delay_ms != api::ClusterLayout().recovery_delay_ms)
        root.add("recovery_delay_ms", Kind::number, std::to_string(layout.recovery_delay_ms));
}

/// Writes only the settings that differ from a plaintext-only cluster.
void write_listeners(const api::ClusterLayout& layout, DocumentNode& listeners) {
    using Kind = DocumentNode::Kind;

    const api::ListenerPlan& plan = layout.listeners;
    if (plan.plaintext)
        listeners.add("plaintext", Kind::number, std::to_string(layout.plaintext_port));
    else
        listeners.add("plaintext", Kind::boolean, "false");

    for (const auto& [key, member] : listener_switches)
        if (plan.*member) listeners.add(key, Kind::boolean, "true");
    if (plan.certificate != api::ClientCertificate::none) {
        listeners.add("client_certificates", Kind::string,
                      std::string(client_certificate_modes[static_cast<std::size_t>(plan.certificate)]));
    }
    if (plan.reach != api::ListenerReach::machine) {
        listeners.add("reach", Kind::string,
                      std::string(api::listener_reach_names[static_cast<std::size_t>(plan.reach)]));
    }
}

api::FeatureSettings read_feature_settings(const DocumentField& root) {
    api::FeatureSettings settings;
    for (const auto& setting : base::extensions<api::FeatureSetting>()) {
        const auto field = root[setting.key];
        if (!field) continue;

        if (setting.type == api::FeatureSetting::Type::flag) {
            settings.set_enabled(setting, field.boolean());
        } else {
            settings.set_count(setting, static_cast<std::int32_t>(field.integer(0, setting.maximum)));
        }
    }
    return settings;
}

void write_feature_settings(const api::FeatureSettings& settings, DocumentNode& root) {
    for (const auto& setting : base::extensions<api::FeatureSetting>()) {
        if (!settings.is_enabled(setting)) continue;

        if (setting.type == api::FeatureSetting::Type::flag) {
            root.add(setting.key, DocumentNode::Kind::boolean, "true");
        } else {
            root.add(setting.key, DocumentNode::Kind::number, std::to_string(settings.count(setting)));
        }
    }
}

} // namespace

void apply_plaintext_default(api::ListenerPlan& plan) {
    if (plan.tls || plan.authenticates()) plan.plaintext = false;
}

DocumentField::Words layout_keys() {
    DocumentField::Words keys{"name",          "preset",    "azs",          "listeners",
                              "network_rules", "addresses", "broker_config"};
    for (const auto& setting : base::extensions<api::FeatureSetting>()) {
        keys.push_back(setting.key);
    }
    keys.insert(keys.end(),
                {"tiered_storage", "enforce_volume_size", "automatic_recovery", "recovery_delay_ms"});
    return keys;
}

std::optional<api::ClusterLayout> read_layout_section(const DocumentField& root) {
    if (!root["azs"] && !root["preset"]) {
        if (root["name"]) root["name"].text();
        for (const std::string_view key : layout_keys()) {
            if (key != "name" && root[key])
                root[key].fail("this key needs a layout. Add azs, or a preset such as ha.");
        }
        return std::nullopt;
    }

    api::ClusterLayout layout;
    if (const auto preset = root["preset"]) {
        if (root["azs"]) preset.fail("a preset stands for a list of azs. Remove one of the two.");
        layout = *api::preset(api::preset_names()[preset.choice(api::preset_names())]);
    }
    layout.name = root["name"].text(true);

    if (const auto field = root["azs"]) read_azs(field, layout);
    if (const auto field = root["listeners"]) read_listeners(field, layout);
    if (const auto field = root["network_rules"]) read_network_rules(field, layout);
    if (const auto field = root["broker_config"]) read_broker_config(field, layout);
    layout.features = read_feature_settings(root);
    read_storage(root, layout);
    if (const auto field = root["addresses"]) read_range(field, layout);

    if (const auto problems = api::problems_of(layout); !problems.empty())
        root.at_path(problems[0].path).fail(problems[0].message);
    return layout;
}

void write_layout_section(const api::ClusterLayout& layout, DocumentNode& root) {
    using Kind = DocumentNode::Kind;

    root.add("name", Kind::string, layout.name);

    DocumentNode& azs = root.add("azs", Kind::list);
    for (const api::AzLayout& az : layout.azs) {
        DocumentNode& item = azs.add({}, Kind::map);
        item.add("name", Kind::string, az.name);

        DocumentNode& brokers = item.add("brokers", Kind::list);
        for (const api::BrokerLayout& broker : az.brokers) {
            DocumentNode& entry = brokers.add({}, Kind::map);
            entry.add("id", Kind::number, std::to_string(broker.id));
            entry.add("storage_gib", Kind::number, std::to_string(broker.storage_bytes / bytes_per_gib));
        }
    }

    write_listeners(layout, root.add("listeners", Kind::map));
    if (layout.network_rules) {
        DocumentNode& rules = root.add("network_rules", Kind::list);
        for (const std::string& rule : *layout.network_rules) rules.add({}, Kind::string, rule);
    }
    write_feature_settings(layout.features, root);
    write_storage(layout, root);
    if (layout.address_range > 0) root.add("addresses", Kind::string, range_text(layout.address_range));

    DocumentNode& config = root.add("broker_config", Kind::map);
    for (const auto& [key, value] : layout.broker_config) config.add(key, Kind::string, value);
}

} // namespace local
