#include "session/local/container/kafka_environment.h"

#include "api/analysis/ineffective_configs.h"
#include "base/text.h"
#include "kafka/metadata/configs/configs.h"
#include "session/contexts/jaas.h"
#include "session/contexts/properties_file.h"
#include "session/local/topology/node_plan.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>

namespace local {
namespace {

using metadata::ListenerAddress;

/// One, two and three underscores stand for '.', '_' and '-'.
std::string config_key_of(std::string_view variable) {
    std::string key;
    for (std::size_t at = 0; at < variable.size();) {
        const std::size_t underscores =
            std::min({variable.find_first_not_of('_', at), variable.size(), at + 3}) - at;
        key += underscores == 0 ? base::lower_case(variable[at]) : "._-"[underscores - 1];
        at += std::max<std::size_t>(underscores, 1);
    }
    return key;
}

std::vector<std::string> lower_case_items(std::string_view list) {
    std::vector<std::string> items;
    for (const std::string& item : base::split(list, ','))
        if (!base::trimmed(item).empty()) items.push_back(base::lower_case(base::trimmed(item)));
    return items;
}

/// Broker N has a port for the host, such as 10400+N for MSK's 9094, and one for other containers, such as
/// 20400+N.
std::vector<PublishedListener> default_published_listeners(const std::string& host,
                                                           const std::string& container) {
    std::vector<PublishedListener> all;
    for (const auto& [advertised, first_port] : {std::pair{host, 10'000}, {container, 20'000}}) {
        for (const api::ListenerKind kind : api::listener_kinds) {
            const auto port = static_cast<std::uint16_t>(first_port + port_of({}, kind) % 10 * 100);
            if (!advertised.empty()) {
                all.push_back({kind,
                               {listener_name(kind), "", port, true},
                               {listener_name(kind), advertised, port, true}});
            }
        }
    }

    return all;
}

/// Each step takes the settings that it understands, and throws base::Error.
class ContainerConfigReader {
public:
    explicit ContainerConfigReader(const ContainerInputs& inputs) : inputs_(inputs) {}

    ContainerConfig read() {
        collect_settings();
        read_node();
        read_listeners();
        merge_listener_settings();
        read_security();
        read_broker_config();

        if (!ignored_.empty()) {
            config_.warnings.push_back(
                fmt::format("These settings have no effect in Riparium: {}.", fmt::join(ignored_, ", ")));
        }
        return std::move(config_);
    }

private:
    struct Setting {
        std::string value;
        std::string source; ///< The variable, or the key in the file.
    };

    [[noreturn]] static void fail(const std::string& source, const std::string& message) {
        throw base::Error(base::ErrorCategory::invalid_config, fmt::format("{}: {}", source, message));
    }
    std::string variable(const std::string& name) const {
        return inputs_.variables.contains(name) ? inputs_.variables.at(name) : "";
    }
    /// The value is empty if the key is not set.
    Setting take(const std::string& key) {
        auto node = settings_.extract(key);
        return node ? std::move(node.mapped()) : Setting{"", key};
    }
    static std::vector<ListenerAddress> addresses_in(const Setting& setting) {
        auto parsed = metadata::parse_listener_addresses(setting.value);
        if (!parsed) fail(setting.source, parsed.error().detail);
        return std::move(*parsed);
    }

    void collect_settings() {
        constexpr std::string_view prefix = "KAFKA_";

        const auto mounted = contexts::parse_properties(inputs_.properties);
        if (!mounted) fail("server.properties", mounted.error().detail);
        for (const auto& [key, value] : *mounted) settings_[key] = {value, key};

        for (const auto& [name, value] : inputs_.variables) {
            if (name.starts_with(prefix)) {
                settings_[config_key_of(name.substr(prefix.size()))] = {std::string(base::trimmed(value)),
                                                                        name};
            }
        }
        std::erase_if(settings_, [](const auto& it) { return it.second.value.empty(); });
    }

    void read_node() {
        if (const Setting zookeeper = take("zookeeper.connect"); !zookeeper.value.empty()) {
            fail(zookeeper.source,
                 "Riparium has no ZooKeeper mode. Remove this setting and the ZooKeeper container.");
        }

        constexpr const char* one_container =
            "Riparium runs all brokers and controllers in one container. Keep one, and remove this setting. "
            "For three "
            "brokers, give it the command 'ripariumctl serve --container --preset ha'.";
        if (const Setting roles = take("process.roles"); lower_case_items(roles.value).size() == 1)
            fail(roles.source, one_container);
        for (const char* key : {"controller.quorum.voters", "controller.quorum.bootstrap.servers"}) {
            if (const Setting voters = take(key); lower_case_items(voters.value).size() > 1)
                fail(voters.source, one_container);
        }

        for (const char* key : {"broker.id", "node.id"}) {
            const Setting setting = take(key);
            const std::int64_t id = metadata::parse_integer(setting.value).value_or(0);
            if (id >= 1 && id <= 99 && !inputs_.has_layout)
                config_.broker_id = static_cast<std::int32_t>(id);
            else if (!setting.value.empty())
                ignored_.insert(setting.source);
        }

        for (const char* key : {"log.dir", "log.dirs"}) {
            if (const std::string folders = take(key).value; !folders.empty())
                config_.log_dir = folders.substr(0, folders.find(','));
        }

        const std::string id = variable("CLUSTER_ID");
        config_.cluster_id = base::Uuid::parse(id);
        if (!id.empty() && !config_.cluster_id) {
            config_.warnings.emplace_back(
                "CLUSTER_ID is not a UUID in Base64, so the cluster has a random ID.");
        }
    }

    static api::ListenerKind kind_of(const std::string& listener, const Setting& protocols) {
        std::string protocol = base::lower_case(listener);
        for (const std::string& entry : lower_case_items(protocols.value)) {
            if (entry.starts_with(base::lower_case(listener) + ':'))
                protocol = base::trimmed(entry.substr(listener.size() + 1));
        }

        for (const api::ListenerKind kind : api::listener_kinds)
            if (protocol == base::lower_case(listener_name(kind))) return kind;
        fail("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
             fmt::format("Map the listener {} to PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL or SASL_IAM.",
                         listener));
    }

    void read_listeners() {
        const Setting protocols = take("listener.security.protocol.map"), bound_setting = take("listeners");
        Setting advertised_setting = take("advertised.listeners");
        const std::string controller_names = take("controller.listener.names").value;
        const auto controllers =
            lower_case_items(controller_names.empty() ? node::controller_listener : controller_names);

        if (bound_setting.value.empty() && advertised_setting.value.empty()) {
            const std::string name = "RIPARIUM_ADVERTISED_HOST",
                              host = variable(name).empty() ? "localhost" : variable(name);
            advertised_setting = {fmt::format("PLAINTEXT://{}:9092", host), name};
            if (const ListenerAddress first = addresses_in(advertised_setting).front();
                inputs_.has_layout && !first.is_wildcard()) {
                config_.listeners = default_published_listeners(first.host, inputs_.address);
                return;
            }
        }

        if (advertised_setting.value.empty())
            advertised_setting = {bound_setting.value, "KAFKA_ADVERTISED_LISTENERS"};
        std::vector<ListenerAddress> bound = addresses_in(bound_setting);

        config_.plan = {.plaintext = false};
        for (ListenerAddress advertised : addresses_in(advertised_setting)) {
            if (std::ranges::count(controllers, base::lower_case(advertised.name)) > 0) continue;

            if (bound_setting.value.empty()) bound.emplace_back(advertised).host.clear();
            const auto listener = std::ranges::find(bound, advertised.name, &ListenerAddress::name);
            if (listener == bound.end()) {
                fail(advertised_setting.source, fmt::format("Nothing listens for {}. Add it to {}.",
                                                            advertised.name, bound_setting.source));
            }

            if (advertised.host.empty()) advertised.host = inputs_.host_name;
            if (advertised.is_wildcard()) {
                fail(advertised_setting.source, fmt::format("Clients cannot connect to {}. For {}, advertise "
                                                            "localhost to the host, or the service's "
                                                            "name to other containers.",
                                                            advertised.host, advertised.name));
            }

            config_.listeners.push_back({kind_of(advertised.name, protocols), *listener, advertised});
            config_.plan->open(config_.listeners.back().kind, true);
            bound.erase(listener);
        }

        if (config_.listeners.empty()) {
            fail(advertised_setting.source,
                 "Add a listener for clients, such as PLAINTEXT://localhost:9092.");
        }

        // Generated client settings name the first listener of each kind.
        std::ranges::stable_partition(config_.listeners, [](const PublishedListener& it) {
            return it.advertised.host == "localhost" || it.advertised.host == "127.0.0.1";
        });

        for (const ListenerAddress& unused : bound) {
            if (std::ranges::count(controllers, base::lower_case(unused.name)) == 0) {
                config_.warnings.push_back(
                    fmt::format("The listener {} stays closed, because it is not advertised.", unused.name));
            }
        }
    }

    /// Returns what follows "listener.name.NAME." in the key of a published listener. A variable may spell
    /// '_' as '.'.
    std::optional<std::string> without_listener_prefix(std::string key) const {
        std::size_t length = 0;
        std::ranges::replace(key, '_', '.');
        for (const PublishedListener& listener : config_.listeners) {
            std::string prefix = "listener.name." + base::lower_case(listener.bound.name) + '.';
            std::ranges::replace(prefix, '_', '.');
            if (key.starts_with(prefix)) length = std::max(length, prefix.size());
        }
        return length > 0 ? std::optional(key.substr(length)) : std::nullopt;
    }

    /// Riparium's listeners share their security settings. To drop one, such as a JWKS URL, would admit more
    /// clients.
    void merge_listener_settings() {
        std::map<std::string, Setting> merged;
        for (const auto& [key, setting] : std::map(settings_)) {
            if (!key.starts_with("listener.name.")) continue;
            settings_.erase(key);

            std::string name = without_listener_prefix(key).value_or("");
            if (const std::size_t at = name.find("sasl."); at != name.npos)
                name.erase(0, at); // A mechanism's name.

            if (name == "sasl.jaas.config") {
                read_users(setting.source, contexts::parse_jaas(setting.value));
            } else if (!name.starts_with("sasl.") && !name.starts_with("ssl.")) {
                ignored_.insert(setting.source);
            } else if (Setting& first = merged.emplace(name, setting).first->second;
                       first.value != setting.value) {
                fail(setting.source,
                     fmt::format("All listeners share this setting. Give it the value of {}.", first.source));
            }
        }

        for (auto& [key, setting] : merged) settings_[key] = std::move(setting);
    }

    void read_users(const std::string& source, const base::Result<contexts::JaasConfig>& module) {
        constexpr std::string_view prefix = "user_";
        if (!module) fail(source, module.error().detail);
        if (!module->login_module.ends_with(".PlainLoginModule")) return;

        std::map<std::string, std::string> users;
        for (const auto& [option, password] : module->options)
            if (option.starts_with(prefix)) users[option.substr(prefix.size())] = password;

        if (!config_.passwords.empty() && users != config_.passwords)
            fail(source, "All listeners share their users. Give each listener the same users and passwords.");
        config_.passwords = std::move(users);
    }

    void read_jaas_file() {
        const std::string source = take("opts").source;
        const auto sections = contexts::parse_jaas_file(inputs_.jaas);
        if (!sections) fail(source, sections.error().detail);
        for (const auto& [section, module] : *sections) {
            if (section == "KafkaServer" ||
                without_listener_prefix("listener.name." + section) == "KafkaServer")
                read_users(source, module);
        }
    }

    void read_security() {
        if (config_.passwords.empty() && !inputs_.jaas.empty()) read_jaas_file();

        // With an authorizer, Kafka denies what no ACL allows. Riparium's default is MSK's.
        const Setting authorizer = take("authorizer.class.name");
        if (!authorizer.value.empty())
            settings_.emplace("allow.everyone.if.no.acl.found", Setting{"false", authorizer.source});

        auto& plan = config_.plan;
        const bool may_encrypt = !plan || plan->tls || plan->scram || plan->iam;
        if (plan) plan->in_cluster_tls = may_encrypt || plan->sasl_plaintext || !authorizer.value.empty();

        const std::string mode = base::lower_case(take("ssl.client.auth").value);
        if (!mode.empty() || !inputs_.has_layout) {
            config_.certificate = mode.empty() || mode == "none" ? api::ClientCertificate::none
                                  : mode == "requested"          ? api::ClientCertificate::accepted
                                                                 : api::ClientCertificate::required;
        }

        for (const auto& [key, setting] : settings_) {
            if (may_encrypt && key.starts_with("ssl.keystore.")) {
                fail(setting.source,
                     "Riparium reads no key store, and issues its own certificates. Remove the key store's "
                     "settings. Then let clients trust its CA, or run 'ripariumctl certificate import'.");
            }
            if (key == "sasl.enabled.mechanisms" && setting.value.find("GSSAPI") != std::string::npos) {
                fail(setting.source,
                     "Riparium has no Kerberos. Use PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER.");
            }
            if (key == "sasl.server.callback.handler.class" &&
                !setting.value.starts_with("org.apache.kafka.")) {
                fail(setting.source, "Riparium loads no Java plug-ins, so it cannot check logins this way. "
                                     "Remove this setting.");
            }
        }
    }

    void read_broker_config() {
        if (!inputs_.has_layout)
            config_.broker_config["auto.create.topics.enable"] = "true"; // Kafka's default.

        for (const auto& [key, setting] : settings_) {
            const metadata::ConfigDefinition* definition = metadata::find_broker_config(key);
            if (!definition || definition->layout_derived ||
                api::no_effect_warning(key, api::ConfigUse::at_start)) {
                ignored_.insert(setting.source);
                continue;
            }

            if (const auto valid = metadata::validate_value(*definition, setting.value); !valid)
                fail(setting.source, valid.error().detail);
            config_.broker_config[key] = setting.value;
        }
    }

    const ContainerInputs& inputs_;
    std::map<std::string, Setting> settings_; ///< Those that no step has taken yet, by Kafka's key.
    std::set<std::string> ignored_;
    ContainerConfig config_;
};

} // namespace

base::Result<ContainerConfig> read_container_config(const ContainerInputs& inputs) try {
    return ContainerConfigReader(inputs).read();
} catch (const base::Error& error) {
    return error;
}

} // namespace local
