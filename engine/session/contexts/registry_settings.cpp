#include "session/contexts/registry_settings.h"

#include "aws/sdk/msk_client.h"
#include "base/text.h"
#include "kafka/wire/json.h"
#include "session/contexts/files.h"
#include "session/contexts/tls_material.h"
#include "session/schemas/confluent_client.h"
#include "session/schemas/glue_client.h"

#include <fmt/format.h>

namespace contexts {
namespace {

using RegistryPtr = std::shared_ptr<schemas::RegistryClient>;
constexpr std::string_view registry_prefix = "schema.registry.";

/// Java's serializers accept their credentials with and without the prefix.
std::string registry_credential(const api::Context& context, const std::string& key) {
    const std::string value = sdk::setting(context.properties, std::string(registry_prefix) + key);
    return value.empty() ? sdk::setting(context.properties, key) : value;
}

bool is_http_url(std::string_view url) {
    return url.starts_with("http://") || url.starts_with("https://");
}

base::Result<RegistryPtr> confluent_registry(const api::Context& context, const std::string& proxy) {
    http::ClientRequest request;
    request.url = context.properties.at("schema.registry.url");
    for (const std::string& url : base::split(request.url, ','))
        if (!is_http_url(base::trimmed(url)))
            return config_error("schema.registry.url must start with https:// or http://.");
    request.proxy = proxy;
    request.timeout = std::chrono::seconds(10);
    if (const std::string token = registry_credential(context, "bearer.auth.token"); !token.empty()) {
        request.headers.emplace_back("authorization", "Bearer " + token);
    } else if (const std::string login = registry_credential(context, "basic.auth.user.info");
               !login.empty()) {
        if (login.find(':') == login.npos)
            return config_error("schema.registry.basic.auth.user.info must be USER:PASSWORD.");
        request.headers.emplace_back("authorization", "Basic " + wire::base64(base::as_bytes(login)));
    }
    api::ClientProperties unprefixed;
    for (const auto& [key, value] : context.properties)
        if (key.starts_with(registry_prefix)) unprefixed[key.substr(registry_prefix.size())] = value;
    const auto tls = read_tls_settings(unprefixed);
    const auto pem = tls ? load_tls_material(*tls) : tls.error();
    if (!pem) return config_error(std::string(registry_prefix) + pem.error().detail);
    request.ca_pem = pem->authorities;
    request.certificate_pem = pem->certificates;
    request.key_pem = pem->key;
    return RegistryPtr(std::make_shared<schemas::ConfluentClient>(std::move(request)));
}

base::Result<RegistryPtr> glue_registry(const api::Context& context, const std::string& proxy) {
    const auto login = read_aws_login(context.properties);
    if (!login) return login.error();
    std::string region = sdk::setting(context.properties, "glue.region");
    if (region.empty()) region = login->region;
    if (const auto servers = parse_bootstrap_servers(context.bootstrap_servers); servers && region.empty())
        region = sdk::region_of_broker(servers->front().host);
    if (region.empty()) region = sdk::default_region(login->source.profile);
    if (region.empty()) return config_error("The Glue registry needs an AWS Region. Set glue.region.");
    auto endpoint =
        sdk::endpoint_of("glue", region, sdk::Profiles::load().settings_of(login->source.profile));
    if (!endpoint) return endpoint.error();
    // AWS's public endpoint is reached directly, and a private one as the brokers are.
    if (const std::string url = sdk::setting(context.properties, "glue.endpoint"); !url.empty()) {
        if (!is_http_url(url)) return config_error("glue.endpoint must start with https:// or http://.");
        endpoint->url = url.substr(0, url.find_last_not_of('/') + 1);
        endpoint->proxy = proxy;
    }
    return RegistryPtr(std::make_shared<schemas::GlueClient>(
        schemas::GlueOptions{*endpoint, context.properties.at("glue.registry.name"),
                             std::bind_front(sdk::resolve_credentials, login->source)}));
}

} // namespace

api::SchemaRegistryRow describe_registry(const api::Context& context) {
    api::SchemaRegistryRow row;
    if (row.url = sdk::setting(context.properties, "schema.registry.url"); !row.url.empty()) {
        row.kind = api::SchemaRegistryRow::Kind::confluent;
        const std::size_t at = row.url.rfind('@');
        if (at != row.url.npos)
            row.url = (row.url.starts_with("https") ? "https://" : "http://") + row.url.substr(at + 1);
        row.basic_auth = at != row.url.npos || !registry_credential(context, "basic.auth.user.info").empty();
    } else if (row.url = sdk::setting(context.properties, "glue.registry.name"); !row.url.empty()) {
        row.kind = api::SchemaRegistryRow::Kind::glue;
    }
    return row;
}

base::Result<RegistryPtr> registry_client(const api::Context& context) {
    const auto kind = describe_registry(context).kind;
    if (kind == api::SchemaRegistryRow::Kind::none) return RegistryPtr();
    std::string proxy;
    if (!context.socks_proxy.empty()) {
        const auto endpoint = parse_socks_proxy(context.socks_proxy);
        if (!endpoint) return endpoint.error();
        proxy = "socks5h://" + endpoint->text();
    }
    if (kind == api::SchemaRegistryRow::Kind::glue) return glue_registry(context, proxy);
    if (!sdk::setting(context.properties, "glue.registry.name").empty())
        return config_error("schema.registry.url and glue.registry.name are both set. Remove one of them.");
    return confluent_registry(context, proxy);
}

} // namespace contexts
