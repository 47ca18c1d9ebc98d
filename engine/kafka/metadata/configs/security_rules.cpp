#include "kafka/metadata/configs/security_rules.h"

#include "base/secrets/secrets.h"
#include "base/text.h"
#include "kafka/metadata/configs/config_definition.h"

#include <algorithm>
#include <initializer_list>
#include <string>

namespace metadata {
namespace {

/// A key may start with the names of a listener and a SASL mechanism. These can contain dots.
struct SecuritySetting {
    std::string_view key;
    std::string_view value;

    bool is_per_listener() const { return key.starts_with("listener.name."); }
    bool is(std::string_view name) const {
        return key == name || (is_per_listener() && key.ends_with('.' + std::string(name)));
    }
    bool is_one_of(std::initializer_list<std::string_view> names) const {
        return std::ranges::any_of(names, [this](std::string_view name) { return is(name); });
    }
    bool is_below(std::string_view prefix) const {
        return key.starts_with(prefix) ||
               (is_per_listener() && key.find('.' + std::string(prefix)) != std::string_view::npos);
    }
    bool mentions(std::string_view text) const { return value.find(text) != std::string_view::npos; }
};

std::string_view unenforced_client_auth(const SecuritySetting& setting, const EnforcedSecurity& enforced) {
    const std::string wanted = base::lower_case(setting.value);
    if (!setting.is("ssl.client.auth") || wanted == "none") return "";

    const bool is_of_tls_listener =
        !setting.is_per_listener() || setting.key == "listener.name.ssl.ssl.client.auth";
    if (is_of_tls_listener && (wanted == enforced.client_auth || enforced.client_auth == "required"))
        return "";
    return "Only the listener mtls asks for client certificates. Choose it with --listeners, with "
           "'ripariumctl cluster listeners', or with client_certificates in the cluster file.";
}

std::string_view unenforced_tls(const SecuritySetting& setting, const EnforcedSecurity& enforced) {
    if (!enforced.encrypts) return "";

    if (setting.is_below("ssl.keystore.") || setting.is_below("ssl.truststore.")) {
        return "Riparium reads no key store or trust store, and issues its own certificates. Remove these. "
               "Then let clients trust its CA, or run 'ripariumctl certificate import'.";
    }
    if (setting.is_one_of({"ssl.cipher.suites", "ssl.provider", "security.providers"}) ||
        (setting.is("ssl.enabled.protocols") && !setting.mentions("TLSv1.2")))
        return "Riparium accepts TLS 1.2 and 1.3 with its own cipher suites. Remove this restriction.";
    return "";
}

bool is_supported_mechanism(std::string_view name) {
    constexpr std::string_view supported[] = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER",
                                              "AWS_MSK_IAM"};
    return std::ranges::count(supported, name) > 0;
}

std::string_view unenforced_login(const SecuritySetting& setting, const EnforcedSecurity& enforced) {
    if (setting.is("sasl.enabled.mechanisms") &&
        !std::ranges::all_of(parse_list(setting.value), is_supported_mechanism)) {
        return "Riparium has no Kerberos and no mechanisms from plug-ins. Use PLAIN, SCRAM-SHA-256, "
               "SCRAM-SHA-512 or OAUTHBEARER.";
    }

    const bool lists_users = setting.mentions(".PlainLoginModule") && setting.mentions("user_");
    if (setting.is("sasl.jaas.config") && (lists_users || setting.mentions("unsecuredValidator"))) {
        return "Its brokers read no JAAS options. Create users with 'ripariumctl user', and check tokens "
               "with the sasl.oauthbearer configs.";
    }

    const bool validates_tokens =
        setting.is_one_of({"sasl.server.callback.handler.class", "sasl.oauthbearer.jwt.validator.class"}) &&
        (setting.mentions("OAuthBearerValidatorCallbackHandler") || setting.mentions("BrokerJwtValidator"));
    if (validates_tokens && !enforced.has_jwks)
        return "Unsigned tokens would be accepted. Set sasl.oauthbearer.jwks.endpoint.url.";

    if (setting.is("delegation.token.secret.key") && base::is_config_provider_reference(setting.value))
        return "Its brokers have no config providers, so the reference would be the secret. Set the value.";
    return "";
}

std::string_view unenforced_plugin(const SecuritySetting& setting, const EnforcedSecurity& enforced) {
    const bool is_plugin = setting.is_one_of(
        {"authorizer.class.name", "principal.builder.class", "sasl.server.callback.handler.class",
         "sasl.oauthbearer.jwt.validator.class", "ssl.engine.factory.class"});
    const bool is_standard =
        setting.value.starts_with("org.apache.kafka.") || setting.value.starts_with("kafka.security.");
    if ((is_plugin && !is_standard) ||
        setting.is_one_of({"create.topic.policy.class.name", "alter.config.policy.class.name"})) {
        return "Riparium loads no Java plug-ins, so it cannot check clients this way. Use Kafka's own class, "
               "or none.";
    }

    if (setting.is("authorizer.class.name") && !enforced.has_acl_default) {
        return "With an authorizer, Kafka denies what no ACL allows, but Riparium has MSK's default. Also "
               "set allow.everyone.if.no.acl.found.";
    }
    return "";
}

std::string_view unenforced_scope(const SecuritySetting& setting, const EnforcedSecurity&) {
    if (setting.is("max.connections.per.ip.overrides"))
        return "All addresses have the same limit. Restrict them with 'ripariumctl cluster firewall'.";

    const bool is_shared = setting.is_one_of(
        {"sasl.enabled.mechanisms", "ssl.principal.mapping.rules", "connections.max.reauth.ms",
         "sasl.oauthbearer.jwks.endpoint.url", "sasl.oauthbearer.expected.audience",
         "sasl.oauthbearer.expected.issuer", "sasl.oauthbearer.sub.claim.name",
         "sasl.oauthbearer.clock.skew.seconds", "allow.everyone.if.no.acl.found"});
    if (is_shared && setting.is_per_listener())
        return "All listeners share this setting. Set it without the listener's prefix.";
    return "";
}

} // namespace

std::string_view unenforced_security(std::string_view key, std::string_view value,
                                     const EnforcedSecurity& enforced) {
    const SecuritySetting setting{key, base::trimmed(value)};
    if (setting.value.empty()) return "";

    for (const auto rule :
         {unenforced_client_auth, unenforced_tls, unenforced_login, unenforced_plugin, unenforced_scope})
        if (const std::string_view reason = rule(setting, enforced); !reason.empty()) return reason;
    return "";
}

} // namespace metadata
