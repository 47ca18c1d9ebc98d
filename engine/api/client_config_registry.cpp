// The schema registry's part of a client configuration.

#include "api/client_config.h"
#include "api/rows/rows.h"
#include "api/rows/schema_registry_row.h"
#include "base/properties.h"

#include <fmt/format.h>

namespace api {

namespace {

/// Formats `value` with code_literal(). An empty value omits the line.
std::string registry_line(std::string_view pattern, std::string_view value) {
    if (value.empty()) return {};
    return fmt::format(fmt::runtime(pattern), code_literal(value));
}

std::string user_info_of(const RegistryAccess& registry) {
    return registry.user.empty() ? std::string() : registry.user + ':' + registry.password;
}

std::string java_registry_text(const RegistryAccess& registry) {
    std::string text = "\n# For Confluent's serializers\n";
    const auto add = [&](const char* prefix, const std::string& value) {
        if (!value.empty()) text += prefix + base::property_value(value) + '\n';
    };

    add("schema.registry.url=", registry.url);
    add("basic.auth.credentials.source=USER_INFO\nbasic.auth.user.info=", user_info_of(registry));
    add("schema.registry.ssl.truststore.type=PEM\nschema.registry.ssl.truststore.location=",
        registry.authority);
    add("schema.registry.ssl.keystore.type=PEM\nschema.registry.ssl.keystore.location=",
        registry.certificate);
    return text;
}

std::string python_registry_text(const RegistryAccess& registry) {
    return "\n# confluent_kafka.schema_registry.SchemaRegistryClient(schema_registry)\nschema_registry = "
           "{\n" +
           registry_line("    \"url\": {},\n", registry.url) +
           registry_line("    \"basic.auth.user.info\": {},\n", user_info_of(registry)) +
           registry_line("    \"ssl.ca.location\": {},\n", registry.authority) +
           registry_line("    \"ssl.certificate.location\": {0},\n    \"ssl.key.location\": {0},\n",
                         registry.certificate) +
           "}\n";
}

std::string node_registry_text(const RegistryAccess& registry) {
    const std::string files =
        registry_line("    ca: require('node:fs').readFileSync({}),\n", registry.authority) +
        registry_line("    cert: require('node:fs').readFileSync({0}),\n    key: "
                      "require('node:fs').readFileSync({0}),\n",
                      registry.certificate);
    return "\n// For SchemaRegistryClient of @confluentinc/schemaregistry\nmodule.exports.schemaRegistry = "
           "{\n" +
           registry_line("  baseURLs: {}.split(','),\n", registry.url) +
           registry_line("  basicAuthCredentials: {{ credentialsSource: 'USER_INFO', userInfo: {} }},\n",
                         user_info_of(registry)) +
           (files.empty() ? ""
                          : "  createAxiosDefaults: { httpsAgent: new (require('node:https').Agent)({\n" +
                                files + "  }) },\n") +
           "}\n";
}

std::string go_registry_text(const RegistryAccess& registry) {
    return "\n// For NewClient of github.com/twmb/franz-go/pkg/sr.\n" +
           registry_line("const SchemaRegistryURL = {}\n", registry.url) +
           registry_line("const SchemaRegistryUser = {}\n", registry.user) +
           registry_line("const SchemaRegistryPassword = {}\n", registry.password) +
           registry_line("const SchemaRegistryCAFile = {}\n", registry.authority) +
           registry_line("const SchemaRegistryCertificateFile = {}\n", registry.certificate);
}

std::string dotnet_registry_text(const RegistryAccess& registry) {
    // This client reads no PEM key. `certificate issue` writes a PKCS #12 file beside it.
    std::string key_store = registry.certificate;
    if (key_store.ends_with(".pem")) key_store.replace(key_store.size() - 3, 3, "p12");

    return "\n// dotnet add package Confluent.SchemaRegistry\npublic static class KafkaSchemas\n{\n"
           "    public static Confluent.SchemaRegistry.SchemaRegistryConfig Config() => new()\n    {\n" +
           registry_line("        Url = {},\n", registry.url) +
           registry_line("        BasicAuthUserInfo = {},\n", user_info_of(registry)) +
           registry_line("        SslCaLocation = {},\n", registry.authority) +
           registry_line("        SslKeystoreLocation = {},\n        SslKeystorePassword = \"changeit\",\n",
                         key_store) +
           "    };\n}\n";
}

} // namespace

RegistryAccess registry_access(const ClusterRow& cluster, const ClientAccess& access) {
    const SchemaRegistryRow& row = cluster.features.get<SchemaRegistryRow>();
    if (row.kind != SchemaRegistryRow::Kind::confluent) return {};

    RegistryAccess registry{.url = row.url};
    if (row.basic_auth) {
        registry.user = access.user.empty() ? "USER" : access.user;
        registry.password = access.user.empty() ? "PASSWORD" : access.password;
    }

    if (cluster.external || !row.url.starts_with("https:")) return registry;
    registry.authority = access.authority.empty() ? cluster.security.authority_file : access.authority;
    if (!row.basic_auth) registry.certificate = access.certificate;
    return registry;
}

std::string registry_client_text(ClientLanguage language, const RegistryAccess& registry) {
    if (registry.url.empty()) return {};

    switch (language) {
    case ClientLanguage::java:
        return java_registry_text(registry);
    case ClientLanguage::python:
    case ClientLanguage::confluent:
        return python_registry_text(registry);
    case ClientLanguage::node:
        return node_registry_text(registry);
    case ClientLanguage::go:
        return go_registry_text(registry);
    case ClientLanguage::spring:
        return "\n# For Confluent's serializers\n" + spring_client_text(java_registry_text(registry));
    case ClientLanguage::dotnet:
        return dotnet_registry_text(registry);
    case ClientLanguage::librdkafka:
    case ClientLanguage::kcat:
        break;
    }
    return registry_line("\n# Schema Registry: {}\n", registry.url); // librdkafka refuses unknown keys.
}

} // namespace api
