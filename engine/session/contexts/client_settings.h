#pragma once
// The settings of a context as a typed struct, whether its keys are Java's or librdkafka's. README.md lists
// the keys. Pure; any thread. Errors are `invalid_config`; they name the property and never contain a secret.

#include "api/contexts/context.h"
#include "base/clock.h"
#include "io/net/address.h"
#include "services/aws_sdk/credentials.h"

#include <variant>

namespace contexts {

/// A key store, trust store or PEM text. It is not configured if `property` is empty.
struct StoreSource {
    std::string property; ///< The key that named it.
    std::string file;     ///< Empty for inline PEM.
    std::string text;
    std::string password;
    std::string key_password; ///< Of the key inside a JKS store.
};

struct TlsSettings {
    StoreSource authorities;
    StoreSource certificates, key; ///< For mutual TLS. `certificates` is unset if `key` holds both.
    bool verify_certificate = true;
    bool verify_hostname = true;
};

/// PLAIN and SCRAM.
struct PasswordLogin {
    std::string user, password;
    bool delegation_token = false;
};

/// OAUTHBEARER with the client credentials grant (KIP-768), or with a fixed token.
struct OAuthLogin {
    std::string token_endpoint, client_id, client_secret, scope;
    std::string fixed_token;
    std::string ca_file;     ///< PEM, for the token endpoint.
    bool url_encode = false; ///< Whether the id and the secret are encoded as in RFC 6749, section 2.3.1.
    bool use_proxy = false;
    std::map<std::string, std::string> extensions; ///< KIP-342
};

/// AWS_MSK_IAM, or OAUTHBEARER with a signed token.
struct IamLogin {
    aws_sdk::CredentialSource source;
    std::string region; ///< Empty if no property sets it.
};

struct ClientSettings {
    std::vector<net::Endpoint> bootstrap;
    std::optional<net::Endpoint> socks_proxy;
    std::string ssh_host; ///< If set, it provides `socks_proxy`.
    std::optional<TlsSettings> tls;
    std::string mechanism; ///< Empty without SASL.
    std::variant<std::monostate, PasswordLogin, OAuthLogin, IamLogin> login;
    std::string client_id = "riparium";
    std::optional<base::Duration> request_timeout, connect_timeout;
};

/// REQUIRES: `context` includes its secrets.
base::Result<ClientSettings> client_settings(const api::Context& context);

/// These read one group of keys, whatever the security protocol and the mechanism are.
base::Result<TlsSettings> read_tls_settings(const api::ClientProperties& properties);
base::Result<IamLogin> read_aws_login(const api::ClientProperties& properties);

/// Accepts commas, semicolons and spaces between servers, quotes, prefixes such as SASL_SSL://, and a missing
/// port, which means 9092.
base::Result<std::vector<net::Endpoint>> parse_bootstrap_servers(std::string_view text);
/// Accepts "host:port", also after socks5:// or socks5h://.
base::Result<net::Endpoint> parse_socks_proxy(std::string_view text);

/// Checks the context's SOCKS5 proxy and SSH host.
base::Result<> check_route(const api::Context& context);
/// The SOCKS5 proxy that the context names, or that of its SSH host. Unset for a direct connection.
base::Result<std::optional<net::Endpoint>> proxy_of(const api::Context& context);

} // namespace contexts
