// Client configuration for Spring Boot and .NET. They pass properties on to the Java client and to
// librdkafka, so they are derived from those, and support the same security modes. Source: Spring Boot's
// reference, "Apache Kafka Support"; the README of aws-msk-iam-sasl-signer-net.

#include "api/client_config.h"

#include <algorithm>
#include <fmt/format.h>

namespace api {
namespace {

constexpr std::string_view dotnet_token_handler = R"(
    // dotnet add package AWS.MSK.Auth
    // Call .SetOAuthBearerTokenRefreshHandler(Kafka.RefreshToken) on each builder.
    public static void RefreshToken(IClient client, string config)
    {
        try
        {
            var name = System.Environment.GetEnvironmentVariable("AWS_REGION") ?? "us-east-1";
            var signer = new AWS.MSK.Auth.AWSMSKAuthTokenGenerator();
            var (token, untilMs) = signer.GenerateAuthToken(Amazon.RegionEndpoint.GetBySystemName(name));
            client.OAuthBearerSetToken(token, untilMs, "iam");
        }
        catch (System.Exception error)
        {
            client.OAuthBearerSetTokenFailure(error.Message);
        }
    }
)";

} // namespace

ClientConfigLines split_client_properties(std::string_view text) {
    ClientConfigLines lines;
    while (!text.empty()) {
        const std::string line(text.substr(0, text.find('\n')));
        text.remove_prefix(std::min(line.size() + 1, text.size()));

        const std::size_t equals = line.find('=');
        if (!line.starts_with('#') && equals != line.npos)
            lines.emplace_back(line.substr(0, equals), line.substr(equals + 1));
    }
    return lines;
}

std::string spring_client_text(std::string_view java_properties) {
    std::string text;
    for (auto& [key, value] : split_client_properties(java_properties)) {
        // Spring would take "${" in a password for a placeholder, so an empty one divides it. A backslash
        // works only from Spring Boot 3.4, and only if a "}" follows.
        constexpr std::string_view divider = "${riparium.empty:}";
        for (auto at = value.find("${"); at != value.npos; at = value.find("${", at + divider.size()))
            value.insert(at + 1, divider);

        const std::string name = key == "bootstrap.servers"   ? "bootstrap-servers"
                                 : key == "security.protocol" ? key
                                                              : "properties." + key;
        text += fmt::format("spring.kafka.{}={}\n", name, value);
    }
    return text;
}

std::string dotnet_client_text(const ClientConfigLines& librdkafka_properties, bool iam) {
    std::string entries;
    for (const auto& [key, value] : librdkafka_properties)
        entries += fmt::format("        [\"{}\"] = {},\n", key, code_literal(value));

    return fmt::format(R"(// new ProducerBuilder<string, string>(Kafka.Config()).Build()
using System.Collections.Generic;
using Confluent.Kafka;

public static class Kafka
{{
    public static ClientConfig Config() => new ClientConfig(new Dictionary<string, string>
    {{
{}    }});
{}}}
)",
                       entries, iam ? dotnet_token_handler : "");
}

} // namespace api
