#pragma once
// The one list of what is secret: by name, by form, and by value. A reference to a config provider, such as
// ${env:DB_PASSWORD} (KIP-297), is not a secret. Any thread.

#include <string>
#include <string_view>
#include <vector>

namespace base {

inline constexpr std::string_view secret_mask = "********";

/// Whether the key is named like a secret, or the value contains credentials, as a URL or a JAAS entry can.
/// An empty value is not a secret.
bool is_secret(std::string_view key, std::string_view value);

/// The stricter test for the name of a Kafka client's property, where ".key" never means a record's key.
bool is_secret_client_key(std::string_view key);

/// Whether a SQL statement has a credential, so that it must not be saved in a history.
bool statement_has_secret(std::string_view statement);

/// Whether the whole value is one reference to a config provider.
bool is_config_provider_reference(std::string_view value);

/// Returns the passwords of URLs, the values of options such as password="x", and PEM private keys. The views
/// point into `text`, in order and without overlap. It takes linear time.
std::vector<std::string_view> embedded_credentials(std::string_view text);

/// Whether a secret can also be an ordinary word, as "postgres" can. Masking it everywhere would garble
/// output.
bool may_be_ordinary_word(std::string_view secret);

/// Makes the functions below mask this value until the process ends. Register each secret that is given to
/// another process, whose errors may quote it.
void register_secret(std::string_view value);

/// Masks the output of other programs: embedded credentials, registered secrets and the `known` ones. A
/// secret of under 12 bytes is replaced only as a whole word, so that the password "postgres" leaves
/// "org.postgresql" intact.
std::string mask_secrets(std::string_view text, const std::vector<std::string>& known = {});

/// Masks Riparium's own errors and logs: the passwords of URLs, and registered secrets other than ordinary
/// words. A hint such as "set sasl.password=PASSWORD" stays readable.
std::string mask_message(std::string_view text);

} // namespace base
