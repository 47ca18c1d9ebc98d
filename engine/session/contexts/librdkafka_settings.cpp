#include "session/contexts/librdkafka_settings.h"

#include "platform/bundle.h"
#include "session/contexts/client_options.h"
#include "session/contexts/client_settings.h"
#include "session/contexts/tls_material.h"

#include <fmt/format.h>

namespace contexts {
namespace {

base::Error unsupported_by_librdkafka(std::string_view what, std::string_view next_step) {
    return {base::ErrorCategory::invalid_config,
            fmt::format("Load generators cannot connect with {}. {}", what, next_step)};
}

} // namespace

base::Result<LibrdkafkaConnection> librdkafka_settings(const api::Context& context) {
    const auto settings = client_settings(context);
    if (!settings) return settings.error();
    if (settings->socks_proxy) {
        return unsupported_by_librdkafka("a SOCKS5 proxy",
                                         "Run them on a machine that reaches the brokers directly.");
    }

    LibrdkafkaConnection connection;
    for (const net::Endpoint& server : settings->bootstrap)
        connection.bootstrap_servers += (connection.bootstrap_servers.empty() ? "" : ",") + server.text();

    const auto set = [&](const char* key, const std::string& value) {
        if (!value.empty()) connection.security.emplace_back(key, value);
    };

    set("security.protocol", security_protocol_of(context));
    if (!settings->mechanism.empty()) {
        const auto* login = std::get_if<PasswordLogin>(&settings->login);
        if (!login || login->delegation_token) {
            return unsupported_by_librdkafka(login ? "a delegation token" : settings->mechanism,
                                             "Use a listener with SCRAM, PLAIN or mutual TLS.");
        }

        set("sasl.mechanism", settings->mechanism);
        set("sasl.username", login->user);
        set("sasl.password", login->password);
    }

    if (const auto& tls = settings->tls) {
        // librdkafka cannot read Java's trust stores, so everything is passed as PEM text.
        const auto pem = load_tls_material(*tls);
        if (!pem) return pem.error();

        set("ssl.ca.pem", pem->authorities);
        if (pem->authorities.empty()) set("ssl.ca.location", platform::ca_file_for_bundle().value_or(""));
        set("ssl.certificate.pem", pem->certificates);
        set("ssl.key.pem", pem->key);

        set("ssl.endpoint.identification.algorithm", tls->verify_hostname ? "https" : "none");
        set("enable.ssl.certificate.verification", tls->verify_certificate ? "true" : "false");
    }

    return connection;
}

} // namespace contexts
