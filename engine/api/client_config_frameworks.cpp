// Client configuration for Spring Boot and .NET. They pass properties on to the Java client and to
// librdkafka, so they are derived from those, and support the same security modes. Source: Spring Boot's
// reference, "Apache Kafka Support"; the README of aws-msk-iam-sasl-signer-net.

#include "api/client_config.h"

#include "base/json/members.h"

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

struct PropertyLine {
    std::string key, value;
};

/// Skips comments, and leaves escapes as they are.
std::vector<PropertyLine> property_lines_of(std::string_view text) {
    std::vector<PropertyLine> lines;
    while (!text.empty()) {
        const std::string line(text.substr(0, text.find('\n')));
        text.remove_prefix(std::min(line.size() + 1, text.size()));

        const std::size_t equals = line.find('=');
        if (!line.starts_with('#') && equals != line.npos)
            lines.push_back({line.substr(0, equals), line.substr(equals + 1)});
    }
    return lines;
}

} // namespace

std::string spring_client_text(std::string_view java_properties) {
    std::string text;
    for (auto& [key, value] : property_lines_of(java_properties)) {
        // Spring would take "${" in a password for a placeholder.
        if (value.find("${") != value.npos) text += "# The escaped $ needs Spring Boot 3.4 or later.\n";
        for (auto at = value.find("${"); at != value.npos; at = value.find("${", at + 4))
            value.insert(at, "\\\\");

        const std::string name = key == "bootstrap.servers"   ? "bootstrap-servers"
                                 : key == "security.protocol" ? key
                                                              : "properties." + key;
        text += fmt::format("spring.kafka.{}={}\n", name, value);
    }
    return text;
}

std::string dotnet_client_text(std::string_view librdkafka_properties, bool iam) {
    std::string entries;
    for (const auto& [key, value] : property_lines_of(librdkafka_properties))
        entries += fmt::format("        [\"{}\"] = {},\n", key, base::json_text(base::Json(value)));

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
