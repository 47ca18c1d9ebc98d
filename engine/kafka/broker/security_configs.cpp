#include "kafka/broker/security_configs.h"

#include "api/rows/listener_names.h"
#include "io/net/tls/tls.h"
#include "kafka/iam/login.h"
#include "kafka/node/listeners.h"
#include "kafka/node/refusals.h"
#include "kafka/security/sasl.h"

#include <algorithm>
#include <cctype>
#include <fmt/ranges.h>

namespace broker {
namespace {

constexpr const char* mechanisms_key = "sasl.enabled.mechanisms";

std::string listener_scoped_key(std::string listener, std::string_view key) {
    for (char& c : listener) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    return fmt::format("listener.name.{}.{}", listener, key);
}

std::string comma_separated(const std::vector<std::string>& values) {
    return fmt::format("{}", fmt::join(values, ","));
}

void add_sasl_configs(metadata::StaticConfig& settings, const node::Config& config,
                      const metadata::ClusterImage& image) {
    const std::string enabled =
        comma_separated(enabled_sasl_mechanisms(metadata::config_layers(image, config.id, config.settings)));
    const std::string of_iam = fmt::format("{},OAUTHBEARER", iam::msk_iam);

    bool has_iam = false, has_other = false;
    for (const node::Listener& listener : node::listeners_of(config)) {
        if (!base::requires_sasl(listener.protocol)) continue;

        const bool is_iam = api::listener_kind(listener.name) == api::ListenerKind::iam;
        (is_iam ? has_iam : has_other) = true;
        settings[listener_scoped_key(listener.name, mechanisms_key)] = is_iam ? of_iam : enabled;
    }

    // A value that the user has set is reported unchanged; the listeners' keys above take precedence over it.
    settings.try_emplace(mechanisms_key,
                         has_iam && !has_other ? of_iam : comma_separated(enabled_sasl_mechanisms({})));
}

void add_tls_configs(metadata::StaticConfig& settings, const node::Config& config) {
    constexpr const char* client_auth_names[] = {"none", "requested", "required"};

    for (const node::Listener& listener : node::listeners_of(config)) {
        if (!listener.tls) continue;

        const char* client_auth = client_auth_names[static_cast<std::size_t>(listener.tls->client_auth())];
        settings[listener_scoped_key(listener.name, "ssl.client.auth")] = client_auth;
        if (listener.name == config.in_cluster_listener)
            settings["security.inter.broker.protocol"] = "SSL";
        else if (listener.protocol == base::SecurityProtocol::ssl)
            settings["ssl.client.auth"] = client_auth;
    }
}

} // namespace

std::vector<std::string> enabled_sasl_mechanisms(const metadata::ConfigLayers& layers) {
    const auto* definition = metadata::find_config(metadata::ConfigResourceType::broker, mechanisms_key);
    std::string listed = ',' + metadata::resolve_broker_config(*definition, layers).value.value_or("") + ',';
    std::erase(listed, ' ');
    std::vector<std::string> enabled;
    for (const std::string_view mechanism : security::sasl_mechanisms())
        if (listed.find(fmt::format(",{},", mechanism)) != std::string::npos) enabled.emplace_back(mechanism);
    if (enabled.empty()) enabled = {"SCRAM-SHA-512", "SCRAM-SHA-256"};
    return enabled;
}

void add_security_configs(metadata::StaticConfig& settings, const node::Config& config,
                          const metadata::ClusterImage& image) {
    // The authorizer is always enabled and behaves like the Kafka class named here.
    settings["authorizer.class.name"] = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    // Kafka lists these two only when they are set. Their defaults here are MSK's.
    for (const char* key : {"allow.everyone.if.no.acl.found", "super.users"}) {
        const auto* definition = metadata::find_config(metadata::ConfigResourceType::broker, key);
        settings.try_emplace(key, definition->default_value.value_or(""));
    }

    add_sasl_configs(settings, config, image);
    add_tls_configs(settings, config);
}

} // namespace broker
