#pragma once
// Recognizes secrets in the configurations, errors and logs of Kafka Connect. A reference to a config
// provider, such as ${env:DB_PASSWORD} (KIP-297), is not a secret. Pure; any thread.

#include <string>
#include <string_view>
#include <vector>

namespace api {

/// Whether the key is named like a secret, or the value contains credentials, as a URL or a JAAS entry can.
/// An empty value is not a secret.
bool is_connector_secret(std::string_view key, std::string_view value);

/// Whether the whole value is one reference to a config provider.
bool is_config_provider_reference(std::string_view value);

/// Returns the passwords of URLs, the values of options such as password="x", and PEM private keys. The views
/// point into `text`, in order and without overlap. It takes linear time.
std::vector<std::string_view> embedded_credentials(std::string_view text);

/// Replaces embedded credentials and the `known` secrets with api::masked_secret. A known secret of under 12
/// bytes is replaced only as a whole word, so that the password "postgres" leaves "org.postgresql" intact.
std::string mask_connector_secrets(std::string_view text, const std::vector<std::string>& known = {});

} // namespace api
