#include "session/contexts/client_settings.h"

#include "base/text.h"
#include "io/net/ssh_tunnel.h"
#include "session/contexts/client_options.h"
#include "session/contexts/files.h"
#include "session/contexts/jaas.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace contexts {
namespace {

using Keys = std::initializer_list<const char*>;

constexpr std::size_t max_bootstrap_servers = 100;
constexpr const char* supported_mechanisms =
    "PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER or AWS_MSK_IAM";

/// Returns the first of `keys` that has a value, or null.
const char* first_set(const api::ClientProperties& properties, Keys keys) {
    for (const char* key : keys) {
        if (const auto found = properties.find(key); found != properties.end() && !found->second.empty())
            return key;
    }
    return nullptr;
}

std::string value_of(const api::ClientProperties& properties, Keys keys, std::string otherwise = {}) {
    const char* const key = first_set(properties, keys);
    return key ? properties.at(key) : std::move(otherwise);
}

std::string upper_case(std::string_view text) {
    std::string upper(base::trimmed(text));
    for (char& c : upper)
        if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
    return upper;
}

bool is_security_protocol(std::string_view name) {
    return name == "PLAINTEXT" || name == "SSL" || name == "SASL_PLAINTEXT" || name == "SASL_SSL";
}

std::vector<std::string> server_entries(std::string_view text) {
    std::string list(text);
    std::ranges::replace_if(
        list, [](char c) { return std::string_view("; \t\r\n\"'").find(c) != std::string_view::npos; }, ',');
    std::vector<std::string> entries = base::split(list, ',');
    std::erase(entries, "");
    return entries;
}

std::string scheme_of(std::string_view entry) {
    const std::size_t end = entry.find("://");
    return end == std::string_view::npos ? "" : upper_case(entry.substr(0, end));
}

base::Result<net::Endpoint> parse_server(std::string_view entry, std::string_view default_port) {
    if (entry.find('@') != std::string_view::npos)
        return config_error("an address must not contain a user or a password");

    if (const std::size_t at = entry.find("://"); at != std::string_view::npos) entry.remove_prefix(at + 3);
    if (entry.ends_with('/')) entry.remove_suffix(1);

    std::string address(entry);
    if (address.find(':') == std::string::npos || address.ends_with(']'))
        address += fmt::format(":{}", default_port);
    auto endpoint = net::Endpoint::parse(address);

    const auto is_host_character = [](unsigned char c) {
        return std::isalnum(c) || c == '.' || c == '-' || c == '_' || c == ':' || c == '%';
    };
    if (endpoint && !std::ranges::all_of(endpoint->host, is_host_character))
        return config_error(fmt::format("\"{}\" is not a host name", endpoint->host));
    return endpoint;
}

StoreSource store_source(const api::ClientProperties& properties, Keys inline_keys, Keys file_keys,
                         Keys password_keys) {
    StoreSource source;
    if (const char* text_key = first_set(properties, inline_keys)) {
        source.property = text_key;
        source.text = properties.at(text_key);
    } else if (const char* file_key = first_set(properties, file_keys)) {
        source.property = file_key;
        source.file = properties.at(file_key);
    }

    source.password = value_of(properties, password_keys);
    return source;
}

base::Result<PasswordLogin> password_login(const api::ClientProperties& properties, const JaasConfig& jaas,
                                           const std::string& mechanism) {
    PasswordLogin login{value_of(properties, {"sasl.username"}, value_of(jaas.options, {"username"})),
                        value_of(properties, {"sasl.password"}, value_of(jaas.options, {"password"})),
                        upper_case(value_of(jaas.options, {"tokenauth"})) == "TRUE"};
    if (login.user.empty() || login.password.empty()) {
        return config_error(
            fmt::format("{} needs a user name and a password. Set sasl.username and sasl.password, "
                        "or sasl.jaas.config.",
                        mechanism));
    }

    return login;
}

base::Result<IamLogin> iam_login(const api::ClientProperties& properties, const JaasConfig& jaas) {
    if (first_set(jaas.options, {"awsRoleAccessKeyId", "awsRoleSecretAccessKey"})) {
        return config_error("awsRoleAccessKeyId in sasl.jaas.config is not supported. Put the keys in an AWS "
                            "profile, and name it with awsProfileName.");
    }

    IamLogin login;
    login.source.profile = value_of(properties, {"aws.profile"}, value_of(jaas.options, {"awsProfileName"}));
    login.source.role_arn = value_of(properties, {"aws.role.arn"}, value_of(jaas.options, {"awsRoleArn"}));
    login.source.role_session_name = value_of(jaas.options, {"awsRoleSessionName"});
    login.source.external_id = value_of(jaas.options, {"awsRoleExternalId"});
    login.source.sts_region = value_of(jaas.options, {"awsStsRegion"});
    login.region = value_of(properties, {"aws.region"}, value_of(jaas.options, {"awsRegion"}));

    return login;
}

/// Source: RFC 7628, section 3.1.
base::Result<> check_extensions(const std::map<std::string, std::string>& extensions) {
    for (const auto& [name, value] : extensions) {
        const bool letters = std::ranges::all_of(name, [](unsigned char c) { return std::isalpha(c) != 0; });
        const bool visible = std::ranges::all_of(value, [](unsigned char c) { return c >= ' ' && c < 0x7F; });
        if (name.empty() || name == "auth" || !letters || !visible) {
            return config_error(
                "A SASL extension is invalid. Its name must consist of letters and must not be "
                "\"auth\", as in sasl.oauthbearer.extensions=logicalCluster=lkc-1,identityPoolId=pool-1.");
        }
    }

    return {};
}

base::Result<OAuthLogin> oauth_login(const api::ClientProperties& properties, const JaasConfig& jaas) {
    const auto either = [&](Keys keys, Keys options) {
        return value_of(properties, keys, value_of(jaas.options, options));
    };

    OAuthLogin login;
    login.token_endpoint = either({"sasl.oauthbearer.token.endpoint.url"}, {"oauth.token.endpoint.uri"});
    login.client_id = either({"sasl.oauthbearer.client.credentials.client.id", "sasl.oauthbearer.client.id"},
                             {"clientId", "oauth.client.id"});
    login.client_secret =
        either({"sasl.oauthbearer.client.credentials.client.secret", "sasl.oauthbearer.client.secret"},
               {"clientSecret", "oauth.client.secret"});
    login.scope = either({"sasl.oauthbearer.scope"}, {"scope", "oauth.scope"});
    login.fixed_token = either({"sasl.oauthbearer.token"}, {"oauth.access.token"});

    login.ca_file =
        either({"https.ca.location"}, {"ssl.truststore.location", "oauth.ssl.truststore.location"});
    if (login.ca_file == "probe") login.ca_file.clear();
    login.url_encode = upper_case(value_of(properties, {"sasl.oauthbearer.header.urlencode"})) == "TRUE";
    login.use_proxy =
        upper_case(value_of(properties, {"sasl.oauthbearer.token.endpoint.use.proxy"})) == "TRUE";

    constexpr std::string_view extension_prefix = "extension_";
    for (const auto& [key, value] : jaas.options)
        if (key.starts_with(extension_prefix)) login.extensions[key.substr(extension_prefix.size())] = value;
    for (const std::string& pair : base::split(value_of(properties, {"sasl.oauthbearer.extensions"}), ',')) {
        const std::size_t equals = pair.find('=');
        const std::string name(
            equals == std::string::npos ? "" : base::trimmed(std::string_view(pair).substr(0, equals)));
        login.extensions[name] = base::trimmed(std::string_view(pair).substr(equals + 1));
    }

    if (const auto valid = check_extensions(login.extensions); !valid) return valid.error();

    if (!login.fixed_token.empty()) return login;
    if (login.token_endpoint.empty()) {
        return config_error("OAUTHBEARER needs sasl.oauthbearer.token.endpoint.url. For Amazon MSK, set "
                            "sasl.mechanism to AWS_MSK_IAM instead.");
    }
    // A file: URL would let a file from a stranger send any local file to a broker (CVE-2025-27817).
    if (const std::string scheme = scheme_of(login.token_endpoint); scheme != "HTTPS" && scheme != "HTTP")
        return config_error("sasl.oauthbearer.token.endpoint.url must start with https:// or http://.");
    if (login.client_id.empty() || login.client_secret.empty()) {
        return config_error(
            "OAUTHBEARER needs a client ID and a client secret; other grants are not supported. Set "
            "sasl.oauthbearer.client.id and sasl.oauthbearer.client.secret.");
    }
    return login;
}

template <class Login>
base::Result<> store_login(base::Result<Login> login, ClientSettings& settings) {
    if (!login) return login.error();
    settings.login = std::move(*login);
    return {};
}

base::Result<> read_login(const api::ClientProperties& properties, ClientSettings& settings) {
    JaasConfig jaas;
    if (const std::string text = value_of(properties, {"sasl.jaas.config"}); !text.empty()) {
        auto parsed = parse_jaas(text);
        if (!parsed) return parsed.error();
        jaas = std::move(*parsed);
    }

    const std::string& mechanism = settings.mechanism;
    const std::string handler =
        value_of(properties, {"sasl.login.callback.handler.class", "sasl.client.callback.handler.class"});
    if (mechanism == "AWS_MSK_IAM" ||
        (mechanism == "OAUTHBEARER" && handler.ends_with("IAMOAuthBearerLoginCallbackHandler")))
        return store_login(iam_login(properties, jaas), settings);
    if (mechanism == "OAUTHBEARER") return store_login(oauth_login(properties, jaas), settings);
    if (mechanism == "PLAIN" || mechanism == "SCRAM-SHA-256" || mechanism == "SCRAM-SHA-512")
        return store_login(password_login(properties, jaas, mechanism), settings);

    if (mechanism.empty())
        return config_error(fmt::format("sasl.mechanism is missing. Set it to {}.", supported_mechanisms));
    return config_error(fmt::format("sasl.mechanism {} is not supported. Use a listener with {}.",
                                    mechanism == "GSSAPI" ? "GSSAPI (Kerberos)" : mechanism,
                                    supported_mechanisms));
}

base::Result<> read_timeout(const api::ClientProperties& properties, const char* key,
                            std::optional<base::Duration>& timeout) {
    const std::string text = value_of(properties, {key});
    if (text.empty()) return {};

    std::int32_t ms = 0;
    const char* const end = text.data() + text.size();
    if (std::from_chars(text.data(), end, ms).ptr != end || ms <= 0)
        return config_error(fmt::format("{} must be a positive number of milliseconds.", key));

    timeout = std::chrono::milliseconds(ms);
    return {};
}

} // namespace

base::Result<TlsSettings> read_tls_settings(const api::ClientProperties& properties) {
    for (const char* key : {"ssl.engine.factory.class", "ssl.engine.location", "ssl.crl.location"}) {
        if (first_set(properties, {key}))
            return config_error(fmt::format("{} is not supported. Remove it.", key));
    }

    TlsSettings tls;
    tls.authorities =
        store_source(properties, {"ssl.truststore.certificates", "ssl.ca.pem"},
                     {"ssl.truststore.location", "ssl.ca.location"}, {"ssl.truststore.password"});
    if (tls.authorities.file == "probe") tls.authorities = {}; // librdkafka's name for the system's CAs.

    tls.certificates = store_source(properties, {"ssl.keystore.certificate.chain", "ssl.certificate.pem"},
                                    {"ssl.certificate.location"}, {});
    tls.key = store_source(properties, {"ssl.keystore.key", "ssl.key.pem"},
                           {"ssl.keystore.location", "ssl.key.location"},
                           {"ssl.key.password", "ssl.keystore.password"});
    tls.key.key_password = tls.key.password;
    if (tls.key.property == "ssl.keystore.location")
        tls.key.password = value_of(properties, {"ssl.keystore.password", "ssl.key.password"});

    if (tls.key.property.empty() && !tls.certificates.property.empty()) {
        // The certificate's file may hold the key too.
        tls.certificates.password = tls.key.password;
        std::swap(tls.key, tls.certificates);
    }

    if (const auto found = properties.find("ssl.endpoint.identification.algorithm");
        found != properties.end()) {
        const std::string algorithm = upper_case(found->second);
        tls.verify_hostname = algorithm == "HTTPS";
        if (!tls.verify_hostname && !algorithm.empty() && algorithm != "NONE")
            return config_error("ssl.endpoint.identification.algorithm must be https, none or empty.");
    }

    tls.verify_certificate =
        upper_case(value_of(properties, {"enable.ssl.certificate.verification"})) != "FALSE";
    return tls;
}

base::Result<IamLogin> read_aws_login(const api::ClientProperties& properties) {
    const auto jaas = parse_jaas(value_of(properties, {"sasl.jaas.config"}));
    return iam_login(properties, jaas ? *jaas : JaasConfig());
}

base::Result<std::vector<net::Endpoint>> parse_bootstrap_servers(std::string_view text) {
    std::vector<net::Endpoint> servers;
    for (const std::string& entry : server_entries(text)) {
        if (scheme_of(entry).starts_with("HTTP")) {
            return config_error(
                "bootstrap.servers has an HTTP address. Use the brokers' Kafka port, as in host:9092.");
        }

        const auto server = parse_server(entry, "9092");
        if (!server)
            return config_error(fmt::format("bootstrap.servers is invalid: {}.", server.error().detail));

        if (std::ranges::count(servers, *server) == 0) servers.push_back(*server);
        if (servers.size() == max_bootstrap_servers) break;
    }

    if (servers.empty())
        return config_error("bootstrap.servers is empty. Name at least one broker, as in host:9092.");
    return servers;
}

base::Result<> check_route(const api::Context& context) {
    if (context.socks_proxy.empty())
        return context.ssh_host.empty() ? base::Result<>() : net::check_ssh_host(context.ssh_host);
    if (!context.ssh_host.empty()) return config_error("Use either an SSH host or a SOCKS5 proxy, not both.");

    const auto proxy = parse_socks_proxy(context.socks_proxy);
    return proxy ? base::Result<>() : proxy.error();
}

base::Result<std::optional<net::Endpoint>> proxy_of(const api::Context& context) {
    if (const auto valid = check_route(context); !valid) return valid.error();
    if (context.socks_proxy.empty() && context.ssh_host.empty()) return std::optional<net::Endpoint>();

    const auto proxy =
        context.ssh_host.empty() ? parse_socks_proxy(context.socks_proxy) : net::ssh_proxy(context.ssh_host);
    if (!proxy) return proxy.error();
    return std::optional(*proxy);
}

base::Result<net::Endpoint> parse_socks_proxy(std::string_view text) {
    const std::string scheme = scheme_of(text);
    if (!scheme.empty() && scheme != "SOCKS5" && scheme != "SOCKS5H")
        return config_error("Only SOCKS5 proxies are supported. Write the proxy as host:port.");
    const auto proxy = parse_server(base::trimmed(text), "1080");
    if (!proxy) return config_error(fmt::format("The SOCKS5 proxy is invalid: {}.", proxy.error().detail));
    return proxy;
}

std::string security_protocol_of(const api::Context& context) {
    if (first_set(context.properties, {"security.protocol"}))
        return upper_case(context.properties.at("security.protocol"));
    for (const std::string& entry : server_entries(context.bootstrap_servers)) {
        const std::string scheme = scheme_of(entry);
        if (is_security_protocol(scheme)) return scheme;
        if (scheme == "KAFKA+SSL") return "SSL";
    }
    return "PLAINTEXT";
}

std::string sasl_mechanism_of(const api::Context& context) {
    if (!security_protocol_of(context).starts_with("SASL_")) return {};

    const std::string named = value_of(context.properties, {"sasl.mechanism", "sasl.mechanisms"});
    if (!named.empty()) return upper_case(named);

    const auto jaas = parse_jaas(value_of(context.properties, {"sasl.jaas.config"}));
    if (!jaas) return {};
    if (jaas->login_module.ends_with("PlainLoginModule")) return "PLAIN";
    if (jaas->login_module.ends_with("IAMLoginModule")) return "AWS_MSK_IAM";
    if (jaas->login_module.ends_with("OAuthBearerLoginModule")) return "OAUTHBEARER";
    return jaas->login_module.ends_with("Krb5LoginModule") ? "GSSAPI" : "";
}

base::Result<ClientSettings> client_settings(const api::Context& context) {
    const api::ClientProperties& properties = context.properties;
    ClientSettings settings;

    auto bootstrap =
        parse_bootstrap_servers(context.bootstrap_servers.empty()
                                    ? value_of(properties, {"bootstrap.servers", "metadata.broker.list"})
                                    : context.bootstrap_servers);
    if (!bootstrap) return bootstrap.error();
    settings.bootstrap = std::move(*bootstrap);

    const auto proxy = proxy_of(context);
    if (!proxy) return proxy.error();
    settings.socks_proxy = *proxy;
    settings.ssh_host = context.ssh_host;

    if (first_set(properties, {"config.providers"})) {
        return config_error(
            "config.providers is not supported. Remove it, and replace each ${...} with its value.");
    }

    const std::string protocol = security_protocol_of(context);
    if (!is_security_protocol(protocol)) {
        return config_error(fmt::format(
            "security.protocol {} is unknown. Use PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.", protocol));
    }
    if (protocol.ends_with("SSL")) {
        auto tls = read_tls_settings(properties);
        if (!tls) return tls.error();
        settings.tls = std::move(*tls);
    }

    settings.mechanism = sasl_mechanism_of(context);
    if (protocol.starts_with("SASL_"))
        if (const auto read = read_login(properties, settings); !read) return read.error();

    settings.client_id = value_of(properties, {"client.id"}, settings.client_id);
    constexpr std::size_t max_client_id_length = 255;
    if (settings.client_id.size() > max_client_id_length)
        return config_error("client.id is longer than 255 bytes. Shorten it.");

    auto read = read_timeout(properties, "request.timeout.ms", settings.request_timeout);
    if (read) read = read_timeout(properties, "socket.connection.setup.timeout.ms", settings.connect_timeout);
    if (!read) return read.error();
    return settings;
}

} // namespace contexts
