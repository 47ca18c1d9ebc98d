#pragma once
// Generates client configuration for each supported language, correctly quoted. The GUI and `ripariumctl
// client config` both use it. Pure; any thread.

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace api {

enum class ClientLanguage {
    java,       ///< A properties file, also used by Kafka's command-line tools.
    librdkafka, ///< Also for every client built on librdkafka.
    kcat,
    python,    ///< kafka-python
    confluent, ///< confluent-kafka for Python
    node,      ///< kafkajs
    go,        ///< franz-go
    spring,    ///< Spring Boot
    dotnet,    ///< Confluent.Kafka
};

/// Parses a name such as "java" or "kcat". Returns nullopt for an unknown name.
std::optional<ClientLanguage> client_language(std::string_view word);
/// The names of all languages, in enum order.
const std::vector<std::string_view>& client_languages();

struct ClusterRow;

/// How a client reaches a Confluent-compatible schema registry. The other members are as in ClientAccess.
struct RegistryAccess {
    std::string url; ///< Empty: there is no registry.
    std::string authority, certificate, user, password;
};

struct ClientAccess {
    std::string bootstrap; ///< "127.10.1.1:9094,..."
    bool encrypted = false;
    std::string authority;   ///< Path of a PEM file with trusted CAs. Empty: the system trust store.
    std::string certificate; ///< Path of a PEM file with the client's key and certificate, if any.
    std::string user;        ///< Empty: no SASL authentication.
    std::string password;
    std::string mechanism = "SCRAM-SHA-512";
    bool iam = false; ///< Authenticate with the AWS credentials from the client's environment.
    RegistryAccess registry{};
};

/// Reuses the client's credentials for the cluster's registry. A missing user becomes a placeholder.
RegistryAccess registry_access(const ClusterRow& cluster, const ClientAccess& access);
/// The text that client_config() appends for the registry.
std::string registry_client_text(ClientLanguage language, const RegistryAccess& registry);

struct ClientConfig {
    std::string file; ///< The suggested file name, such as "client.properties".
    std::string text;
};
ClientConfig client_config(ClientLanguage language, const ClientAccess& access);

using ClientConfigLines = std::vector<std::pair<std::string, std::string>>;
/// Splits generated "key=value" lines. It skips comments, and leaves escapes as they are.
ClientConfigLines split_client_properties(std::string_view text);
/// Returns a string literal that is valid in Python, JavaScript, Go and C#.
std::string code_literal(std::string_view text);

/// Converts the Java client's properties to those of Spring Boot.
std::string spring_client_text(std::string_view java_properties);
/// Converts librdkafka's properties to a C# class. With `iam`, the class also has the token handler.
std::string dotnet_client_text(const ClientConfigLines& librdkafka_properties, bool iam);
/// The configuration text that client_config() returns when `access.iam` is set.
std::string iam_client_text(ClientLanguage language, const ClientAccess& access);

} // namespace api
