#include "features/containers/kafka_environment.h"

#include "api/documents/ineffective_configs.h"
#include "base/text.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/metadata/configs/security_rules.h"
#include "session/contexts/jaas.h"
#include "session/local/topology/node_plan.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>
#include <utility>

namespace containers {
namespace {

using metadata::ListenerAddress;

constexpr const char* bitnami_mechanisms = "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512";

std::vector<std::string> lower_case_items(std::string_view list) {
    return setting_items(base::lower_case(list));
}

/// Whether the key is a security setting that Kafka applies to such a listener.
bool secures_listener(std::string_view key, api::ListenerKind kind) {
    using enum api::ListenerKind;
    if (key == "ssl.client.auth" || key == "ssl.principal.mapping.rules") return kind == tls;
    if (key.starts_with("ssl.")) return kind != plaintext && kind != sasl_plaintext;
    if (key.starts_with("sasl.")) return kind == scram || kind == sasl_plaintext;
    if (key == "connections.max.reauth.ms") return kind != plaintext && kind != tls;
    return key == "principal.builder.class";
}

/// Returns the error if the listeners have different values for this key, or "". It quotes no secret.
std::string conflict_between(const std::string& key, const std::vector<ImageSetting>& settings) {
    const bool is_list = key == "sasl.enabled.mechanisms";

    std::set<std::set<std::string>> values;
    std::set<std::string> sources, all_items;
    for (const ImageSetting& setting : settings) {
        const std::string value = key == "ssl.client.auth" ? base::lower_case(setting.value) : setting.value;
        const std::vector<std::string> items = is_list ? setting_items(value) : std::vector{value};
        values.emplace(items.begin(), items.end());
        all_items.insert(items.begin(), items.end());
        sources.insert(setting.source);
    }
    if (values.size() == 1) return "";

    const std::string fix =
        is_list ? fmt::format("To offer all on each listener, set these to {}.", fmt::join(all_items, ","))
                : "Give these the same value.";
    return fmt::format("{}: All listeners share this setting. {}", fmt::join(sources, ", "), fix);
}

/// Parses NAME:PARTITIONS:REPLICAS[:CLEANUP_POLICY].
std::optional<InitialTopic> parse_initial_topic(std::string_view text) {
    const std::vector<std::string> parts = setting_items(text, ":");
    const std::int64_t partitions = parts.size() > 1 ? metadata::parse_integer(parts[1]).value_or(0) : 1;
    const std::int64_t replicas = parts.size() > 2 ? metadata::parse_integer(parts[2]).value_or(0) : 1;
    if (parts.empty() || partitions < 1 || replicas < 1 ||
        !std::in_range<std::int16_t>(std::max(partitions, replicas)))
        return std::nullopt;

    InitialTopic topic{parts[0], static_cast<std::int32_t>(partitions), static_cast<std::int16_t>(replicas)};
    if (parts.size() > 3) topic.configs["cleanup.policy"] = parts[3];
    return topic;
}

/// Each step takes the settings that it understands, and throws base::Error.
class ContainerConfigReader {
public:
    ContainerConfigReader(const ContainerInputs& inputs, const ImageSettings& settings)
        : inputs_(inputs), has_bitnami_listeners_(settings.has_bitnami_listeners), settings_(settings.by_key),
          ignored_(settings.overridden) {
        config_.has_layout = inputs.has_layout;
        config_.membership = read_cluster_membership(inputs, settings);
    }

    ContainerConfig read() {
        read_topics();
        read_roles();
        if (config_.is_controller_only) return std::move(config_);

        read_node();
        read_cluster_id();
        read_listeners();
        merge_listener_settings();
        read_all_users();
        read_security();
        read_broker_config();

        if (!ignored_.empty()) {
            config_.warnings.push_back(
                fmt::format("These settings have no effect in Riparium: {}.", fmt::join(ignored_, ", ")));
        }
        return std::move(config_);
    }

private:
    using Setting = ImageSetting;
    using ListenerOverrides = std::multimap<const local::PublishedListener*, Setting>;

    [[noreturn]] static void fail(const std::string& source, const std::string& message) {
        throw base::Error(base::ErrorCategory::invalid_config, fmt::format("{}: {}", source, message));
    }
    /// The value is empty if the key is not set.
    Setting take(const std::string& key) {
        auto node = settings_.extract(key);
        return node ? std::move(node.mapped()) : Setting{"", key};
    }
    Setting take_for_image(const std::string& key) {
        if (settings_.contains(key)) config_.image_config[key] = settings_.at(key).value;
        return take(key);
    }
    static std::vector<ListenerAddress> addresses_in(const Setting& setting) {
        auto parsed = metadata::parse_listener_addresses(setting.value);
        if (!parsed) fail(setting.source, parsed.error().detail);
        return std::move(*parsed);
    }

    void read_topics() {
        // wurstmeister's image has no KRaft mode. Other images ignore its variable, and a job may create the
        // topics.
        if (inputs_.variable("CREATE_TOPICS").empty() &&
            (settings_.contains("process.roles") || has_bitnami_listeners_))
            return;

        const Setting topics = take_for_image("create.topics");
        std::string separator = take_for_image("create.topics.separator").value;
        if (separator.empty()) separator = ",";
        if (separator.starts_with("$'")) separator.clear(); // A line break in the shell's quoting.

        for (const std::string& item : setting_items(topics.value, separator + "\n\"")) {
            if (const auto topic = parse_initial_topic(item))
                config_.topics.push_back(*topic);
            else {
                config_.warnings.push_back(fmt::format(
                    "{}: {} is not NAME:PARTITIONS:REPLICAS, so it is not created.", topics.source, item));
            }
        }
    }

    void read_roles() {
        const Setting roles = take("process.roles");
        config_.is_controller_only = base::lower_case(roles.value) == "controller";
        if (!config_.is_controller_only) return;

        if (config_.membership.voter_hosts.size() != 1) {
            fail(roles.source,
                 "Riparium runs all brokers and controllers in one container. Remove this service. "
                 "The log of each broker has the one service that replaces them all.");
        }
        if (const auto bound = addresses_in(take("listeners")); !bound.empty())
            config_.controller_listener = bound.back();
    }

    void read_node() {
        if (!config_.membership.warning.empty()) config_.warnings.push_back(config_.membership.warning);
        if (const Setting zookeeper = take("zookeeper.connect"); !zookeeper.value.empty()) {
            config_.warnings.push_back(
                zookeeper.source +
                ": Riparium uses KRaft, and needs no ZooKeeper. "
                "Tools find no brokers there, and users and ACLs stored there do not apply.");
        }
        for (const char* key :
             {"controller.quorum.voters", "controller.quorum.bootstrap.servers", "enable.kraft"})
            take(key);

        for (const char* key : {"broker.id", "node.id"}) {
            const Setting setting = take(key);
            if (inputs_.has_layout && !setting.value.empty())
                ignored_.insert(setting.source);
            else if (const std::int64_t id = metadata::parse_integer(setting.value).value_or(-1); id >= 0)
                config_.node_id = id;
        }
        if (config_.node_id >= 1 && config_.node_id <= api::max_broker_id) {
            config_.broker_id = static_cast<std::int32_t>(config_.node_id);
        } else {
            config_.warnings.push_back(
                fmt::format("The broker has the ID 1 instead of {}, because Riparium's IDs are 1 to {}.",
                            config_.node_id, api::max_broker_id));
        }

        for (const char* key : {"log.dir", "log.dirs"}) {
            if (const auto folders = setting_items(take(key).value); !folders.empty()) {
                config_.log_dir = folders.front();
            }
        }
    }

    void read_cluster_id() {
        // Bitnami's image prefers the stored ID, and many commands format with a new random one at each
        // start.
        Setting id{inputs_.variable("CLUSTER_ID"), "CLUSTER_ID"};
        for (const std::string key : {"kraft.cluster.id", "cluster.id", "kafka-storage.cluster.id"}) {
            const Setting other = take(key);
            if (other.value.empty() || (!id.value.empty() && !key.starts_with("kafka-storage"))) continue;
            id = other;
            config_.keeps_stored_id = true;
        }

        config_.cluster_id = base::Uuid::parse(id.value.substr(0, id.value.find('=')));
        if (!id.value.empty() && !config_.cluster_id) {
            config_.warnings.push_back(id.source +
                                       " is not a UUID in Base64, so the cluster has a random ID.");
        }
    }

    static api::ListenerKind kind_of(const std::string& listener, const Setting& protocols) {
        std::string protocol = base::lower_case(listener);
        if (protocol == "plaintext_host") protocol = "plaintext"; // The default of confluent-local.
        for (const std::string& entry : lower_case_items(protocols.value)) {
            if (entry.starts_with(base::lower_case(listener) + ':'))
                protocol = base::trimmed(entry.substr(listener.size() + 1));
        }

        for (const api::ListenerKind kind : api::listener_kinds)
            if (protocol == base::lower_case(local::listener_name(kind))) return kind;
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
                              host = inputs_.variable(name).empty() ? "localhost" : inputs_.variable(name);
            advertised_setting = {fmt::format("PLAINTEXT://{}:9092", host), name};
            if (const ListenerAddress first = addresses_in(advertised_setting).front();
                inputs_.has_layout && !first.is_wildcard()) {
                config_.listeners = local::default_published_listeners(first.host, inputs_.address);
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
        std::ranges::stable_partition(config_.listeners, [](const local::PublishedListener& it) {
            return it.advertised.host == "localhost" || it.advertised.host == "127.0.0.1";
        });

        for (const ListenerAddress& unused : bound) {
            if (std::ranges::count(controllers, base::lower_case(unused.name)) > 0) {
                config_.controller_listener = unused;
            } else {
                config_.warnings.push_back(
                    fmt::format("The listener {} stays closed, because it is not advertised.", unused.name));
            }
        }
    }

    static std::string key_prefix_of(const local::PublishedListener& listener) {
        std::string prefix = "listener.name." + base::lower_case(listener.bound.name) + '.';
        std::ranges::replace(prefix, '_', '.');
        return prefix;
    }

    /// Returns the published listener of a key such as "listener.name.NAME.ssl.client.auth", or null, and
    /// what follows its name. A variable may spell '_' as '.'.
    std::pair<const local::PublishedListener*, std::string> split_listener_key(std::string key) const {
        std::ranges::replace(key, '_', '.');

        const local::PublishedListener* found = nullptr;
        std::size_t length = 0;
        for (const local::PublishedListener& listener : config_.listeners) {
            const std::string prefix = key_prefix_of(listener);
            if (!key.starts_with(prefix) || prefix.size() < length) continue;
            found = &listener;
            length = prefix.size();
        }
        return {found, found ? key.substr(length) : ""};
    }

    void merge_listener_settings() {
        std::map<std::string, ListenerOverrides> overrides; // By the key without the listener.
        for (const auto& [key, setting] : std::map(settings_)) {
            if (!key.starts_with("listener.name.")) continue;
            settings_.erase(key);

            auto [listener, name] = split_listener_key(key);
            if (const std::size_t at = name.find("sasl."); at != name.npos)
                name.erase(0, at); // A mechanism's name.

            if (name == "ssl.client.auth" && base::lower_case(setting.value) == "required" &&
                listener->kind == api::ListenerKind::scram) {
                fail(
                    setting.source,
                    "A SASL_SSL listener cannot also require certificates. Use SSL, or remove this setting.");
            }

            if (name == "sasl.jaas.config")
                read_users(setting.source, contexts::parse_jaas(setting.value));
            else if (listener && secures_listener(name, listener->kind))
                overrides[name].emplace(listener, setting);
            else if (!listener && !config_.plan && !metadata::unenforced_security(key, setting.value).empty())
                fail(setting.source, "The cluster has no such listener. Remove the listener's prefix.");
            else
                ignored_.insert(setting.source);
        }

        for (const auto& [key, by_listener] : overrides) share_setting(key, by_listener);
    }

    /// The value for a listener without its own. A key without a default, such as a JWKS URL, only restricts
    /// a login, so it can apply to all listeners. So can the mechanisms, because Kafka's default is Kerberos.
    std::optional<Setting> fallback_of(const std::string& key) const {
        if (settings_.contains(key)) return settings_.at(key);
        if (key == "ssl.client.auth" && has_bitnami_listeners_)
            return Setting{"required", "KAFKA_TLS_CLIENT_AUTH"};
        if (key == "sasl.enabled.mechanisms" && has_bitnami_listeners_)
            return Setting{bitnami_mechanisms, "KAFKA_CFG_SASL_ENABLED_MECHANISMS"};

        const metadata::ConfigDefinition* definition = metadata::find_broker_config(key);
        if (!definition || definition->default_value.value_or("").empty() || key == "sasl.enabled.mechanisms")
            return std::nullopt;
        return Setting{std::string(*definition->default_value), image_variable_of(key)};
    }

    /// Unlike the brokers, this class applies ssl.client.auth, the users of JAAS, and an authorizer's
    /// default.
    static std::string_view unsupported_security(std::string_view key, std::string_view value,
                                                 metadata::EnforcedSecurity enforced) {
        if (key == "sasl.jaas.config" && value.find(".PlainLoginModule") != value.npos) return "";

        enforced.client_auth = "required";
        enforced.has_acl_default = true;
        return metadata::unenforced_security(key, value, enforced);
    }

    /// Riparium's listeners share their security settings, so all must have the same value in Kafka.
    void share_setting(const std::string& key, const ListenerOverrides& overrides) {
        std::vector<Setting> used;
        for (const auto& [listener, setting] : overrides) used.push_back(setting);

        const auto lacks_override = [&](const local::PublishedListener& listener) {
            return secures_listener(key, listener.kind) && !overrides.contains(&listener);
        };
        if (const auto fallback = fallback_of(key);
            fallback && std::ranges::any_of(config_.listeners, lacks_override))
            used.push_back(*fallback);

        // The JWKS may be merged later, so read_security() checks for it.
        const auto is_refused = [&](const Setting& it) {
            return !unsupported_security(key, it.value, {.has_jwks = true}).empty();
        };
        const auto refused = std::ranges::find_if(used, is_refused);
        settings_[key] = refused == used.end() ? used.front() : *refused;
        if (refused != used.end()) return;

        // The brokers ignore ssl.client.auth, but read_security() applies it.
        if (key != "ssl.client.auth" && api::no_effect_warning(key, api::ConfigUse::at_start)) {
            for (const auto& [listener, setting] : overrides) ignored_.insert(setting.source);
        } else if (std::string conflict = conflict_between(key, used); !conflict.empty()) {
            conflicts_.push_back(std::move(conflict));
        }
    }

    void read_users(const std::string& source, const base::Result<contexts::JaasConfig>& module) {
        constexpr std::string_view prefix = "user_";
        if (!module) fail(source, module.error().detail);
        if (!module->login_module.ends_with(".PlainLoginModule")) {
            for (const auto& [option, value] : module->options) {
                const std::string_view reason = metadata::unenforced_security("sasl.jaas.config", option);
                if (!reason.empty()) fail(source, std::string(reason));
            }
            return;
        }

        std::map<std::string, std::string> users;
        for (const auto& [option, password] : module->options)
            if (option.starts_with(prefix)) users[option.substr(prefix.size())] = password;

        if (!config_.passwords.empty() && users != config_.passwords)
            fail(source, "All listeners share their users. Give each listener the same users and passwords.");
        config_.passwords = std::move(users);
        config_.user_sources.insert(source);
    }

    void read_jaas_file() {
        const std::string source = settings_.contains("opts") ? take("opts").source : "kafka_jaas.conf";
        const auto sections = contexts::parse_jaas_file(inputs_.jaas);
        if (!sections) fail(source, sections.error().detail);
        for (const auto& [section, module] : *sections) {
            if (section == "KafkaServer" ||
                split_listener_key("listener.name." + section).second == "KafkaServer")
                read_users(source, module);
        }
    }

    void add_user(const std::string& source, const std::string& name, const std::string& password) {
        if (config_.passwords.emplace(name, password).first->second != password) {
            fail(source,
                 fmt::format("All listeners and mechanisms share their users. Give {} one password.", name));
        }
        config_.user_sources.insert(source);
    }

    void read_bitnami_users() {
        Setting users = take("client.users"), passwords = take("client.passwords");
        if (users.value.empty()) users = take("broker.user"); // The names in older images.
        if (passwords.value.empty()) passwords = take("broker.password");
        if (!has_bitnami_listeners_ && passwords.value.empty()) return;
        settings_.emplace("sasl.enabled.mechanisms", Setting{bitnami_mechanisms, users.source});

        if (passwords.value.empty()) {
            if (!config_.user_sources.empty() || !inputs_.jaas.empty()) return;
            passwords = {"bitnami", "KAFKA_CLIENT_PASSWORDS"};
            config_.warnings.emplace_back(
                "Clients log in with Bitnami's default password. Set KAFKA_CLIENT_PASSWORDS.");
        }

        const auto names = setting_items(users.value.empty() ? "user" : users.value, ",; ");
        const auto secrets = setting_items(passwords.value, ",; ");
        if (names.size() != secrets.size())
            fail(passwords.source, "Give one password for each of KAFKA_CLIENT_USERS.");
        for (std::size_t i = 0; i < names.size(); ++i) add_user(passwords.source, names[i], secrets[i]);
        if (!users.value.empty()) config_.user_sources.insert(users.source);

        // Tools often log in as the brokers' user.
        if (settings_.contains("inter.broker.user") && settings_.contains("inter.broker.password")) {
            const Setting user = take("inter.broker.user"), password = take("inter.broker.password");
            config_.passwords.emplace(user.value, password.value);
            config_.user_sources.insert({user.source, password.source});
        }
    }

    /// Parses MECHANISM=[name=NAME,password=PASSWORD].
    void read_formatted_user(const std::string& argument) {
        const std::string source = "kafka-storage --add-scram";
        const std::size_t start = argument.find('[') + 1;

        std::map<std::string, std::string> fields;
        for (const std::string& field : setting_items(argument.substr(start, argument.rfind(']') - start))) {
            std::string value = field.substr(field.find('=') + 1);
            if (value.size() > 1 && value.starts_with('"') && value.ends_with('"'))
                value = value.substr(1, value.size() - 2);
            fields[field.substr(0, field.find('='))] = value;
        }

        if (fields["name"].empty() || fields["password"].empty()) {
            fail(source,
                 "Write SCRAM-SHA-512=[name=NAME,password=PASSWORD]. A salted password is not supported.");
        }
        add_user(source, fields["name"], fields["password"]);
    }

    void read_all_users() {
        if (config_.passwords.empty() && !inputs_.jaas.empty()) read_jaas_file();

        if (!config_.plan || config_.plan->scram || config_.plan->sasl_plaintext) {
            if (config_.passwords.empty() && settings_.contains("sasl.jaas.config")) {
                const Setting jaas = take("sasl.jaas.config");
                read_users(jaas.source, contexts::parse_jaas(jaas.value));
            }
            read_bitnami_users();
        }

        for (const auto& [key, setting] : std::map(settings_))
            if (key.starts_with("kafka-storage.scram.")) read_formatted_user(take(key).value);
    }

    /// Names all such settings in one error.
    void refuse_unsupported_security(bool may_encrypt) const {
        const metadata::EnforcedSecurity enforced{
            .encrypts = may_encrypt, .has_jwks = settings_.contains("sasl.oauthbearer.jwks.endpoint.url")};

        std::map<std::string_view, std::vector<std::string>> sources_by_reason;
        for (const auto& [key, setting] : settings_) {
            if (const std::string_view reason = unsupported_security(key, setting.value, enforced);
                !reason.empty())
                sources_by_reason[reason].push_back(setting.source);
        }

        std::vector<std::string> lines = conflicts_;
        for (const auto& [reason, sources] : sources_by_reason)
            lines.push_back(fmt::format("{}: {}", fmt::join(sources, ", "), reason));
        if (!lines.empty())
            throw base::Error(base::ErrorCategory::invalid_config, fmt::format("{}", fmt::join(lines, "\n")));
    }

    void read_security() {
        auto& plan = config_.plan;
        const bool may_encrypt = !plan || plan->tls || plan->scram || plan->iam;
        if (!inputs_.key_store.empty())
            settings_.emplace("ssl.keystore.location", Setting{inputs_.key_store, inputs_.key_store});
        refuse_unsupported_security(may_encrypt);

        // With an authorizer, Kafka denies what no ACL allows. Riparium's default is MSK's.
        const Setting authorizer = take_for_image("authorizer.class.name");
        const auto everyone = settings_.find("allow.everyone.if.no.acl.found");
        if (!authorizer.value.empty()) {
            settings_.emplace("allow.everyone.if.no.acl.found", Setting{"false", authorizer.source});
        } else if (!inputs_.has_layout && everyone != settings_.end() &&
                   base::lower_case(everyone->second.value) == "false") {
            config_.warnings.push_back(everyone->second.source +
                                       ": Clients without an ACL are denied, although no authorizer is set. "
                                       "Kafka would allow them. Remove this setting to do the same.");
        }
        if (plan) plan->in_cluster_tls = may_encrypt || plan->sasl_plaintext || !authorizer.value.empty();

        if (has_bitnami_listeners_ && plan && plan->tls)
            settings_.emplace("ssl.client.auth", Setting{"required", "KAFKA_TLS_CLIENT_AUTH"});
        const std::string mode = base::lower_case(take_for_image("ssl.client.auth").value);
        if (!mode.empty() || !inputs_.has_layout) {
            config_.certificate = mode.empty() || mode == "none" ? api::ClientCertificate::none
                                  : mode == "requested"          ? api::ClientCertificate::accepted
                                                                 : api::ClientCertificate::required;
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
    const bool has_bitnami_listeners_;
    std::map<std::string, Setting> settings_; ///< Those that no step has taken yet, by Kafka's key.
    std::set<std::string> ignored_;
    std::vector<std::string> conflicts_; ///< Errors about listeners with different security settings.
    ContainerConfig config_;
};

} // namespace

base::Result<ContainerConfig> read_container_config(const ContainerInputs& inputs) try {
    const auto settings = collect_image_settings(inputs);
    if (!settings) return settings.error();
    return ContainerConfigReader(inputs, *settings).read();
} catch (const base::Error& error) {
    return error;
}

} // namespace containers
