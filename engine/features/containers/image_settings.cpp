#include "features/containers/image_settings.h"

#include "base/text.h"
#include "session/contexts/properties_file.h"

#include <algorithm>
#include <cctype>
#include <fmt/format.h>

namespace containers {
namespace {

constexpr std::string_view kafka_variable_prefix = "KAFKA_", bitnami_variable_prefix = "KAFKA_CFG_";

/// One, two and three underscores stand for these.
constexpr std::string_view key_punctuation = "._-";

constexpr std::pair<const char*, const char*> debezium_variables[] = {
    {"ZOOKEEPER_CONNECT", "zookeeper.connect"},
    {"BROKER_ID", "broker.id"},
    {"NODE_ID", "node.id"},
    {"NODE_ROLE", "process.roles"},
    {"ADVERTISED_HOST_NAME", "advertised.host.name"},
    {"ADVERTISED_PORT", "advertised.port"},
    {"HOST_NAME", "host.name"},
    {"CREATE_TOPICS", "create.topics"}};

std::string config_key_of(std::string_view variable) {
    std::string key;
    for (std::size_t at = 0; at < variable.size();) {
        const std::size_t underscores =
            std::min({variable.find_first_not_of('_', at), variable.size(), at + 3}) - at;
        key += underscores == 0 ? base::lower_case(variable[at]) : key_punctuation[underscores - 1];
        at += std::max<std::size_t>(underscores, 1);
    }
    return key;
}

/// Kubernetes sets these for each service whose name starts with "kafka".
bool is_service_link(std::string_view name, std::string_view value) {
    const auto has = [&](std::string_view part) { return name.find(part) != name.npos; };
    return value.starts_with("tcp://") || name.ends_with("_SERVICE_HOST") || has("_SERVICE_PORT") ||
           (has("_PORT_") && has("_TCP"));
}

bool decides_access(std::string_view key) {
    constexpr std::string_view parts[] = {"sasl", "ssl", "acl", "authorizer", "super.users"};
    const std::string text = base::lower_case(key);
    return std::ranges::any_of(parts, [&](std::string_view part) { return text.find(part) != text.npos; });
}

class ImageSettingsCollector {
public:
    explicit ImageSettingsCollector(const ContainerInputs& inputs) : inputs_(inputs) {}

    /// Throws base::Error.
    ImageSettings collect() {
        add_properties(inputs_.properties);
        for (const auto& [name, key] : debezium_variables) set(key, inputs_.variable(name), name);
        add_variables(bitnami_variable_prefix);
        add_variables(kafka_variable_prefix);
        add_properties(inputs_.overrides);

        settings_.has_bitnami_listeners =
            is_from_bitnami("listeners") || is_from_bitnami("listener.security.protocol.map");
        rename_bitnami_client_auth();
        add_default_listeners();
        return std::move(settings_);
    }

private:
    void set(const std::string& key, std::string_view value, const std::string& source) {
        if (!base::trimmed(value).empty())
            settings_.by_key[key] = {std::string(base::trimmed(value)), source};
    }
    bool has(const std::string& key) const { return settings_.by_key.contains(key); }
    bool is_from_bitnami(const std::string& key) const {
        return has(key) && settings_.by_key.at(key).source.starts_with(bitnami_variable_prefix);
    }
    ImageSetting take(const std::string& key, const ImageSetting& otherwise) {
        const auto node = settings_.by_key.extract(key);
        return node ? node.mapped() : otherwise;
    }

    void add_properties(const std::string& text) {
        const auto properties = contexts::parse_properties(text);
        if (!properties) {
            throw base::Error(base::ErrorCategory::invalid_config,
                              "server.properties: " + properties.error().detail);
        }
        for (const auto& [key, value] : *properties) set(key, value, key);
    }

    void add_variables(std::string_view prefix) {
        for (const auto& [name, value] : inputs_.variables) {
            if (!name.starts_with(prefix) || value.empty() || is_service_link(name, value)) continue;
            const std::string key = config_key_of(name.substr(prefix.size()));
            if (key.starts_with("cfg.") || key == "home") continue;

            if (is_from_bitnami(key)) {
                const ImageSetting& other = settings_.by_key.at(key);
                if (other.value == base::trimmed(value)) continue;

                // The images disagree on which spelling wins.
                if (decides_access(key) || decides_access(other.value)) {
                    throw base::Error(
                        base::ErrorCategory::invalid_config,
                        fmt::format("{}: {} has another value. Remove one of them.", name, other.source));
                }
                settings_.overridden.insert(other.source);
            }
            set(key, value, name);
        }
    }

    /// These are KAFKA_TLS_CLIENT_AUTH and KAFKA_TLS_<LISTENER>_CLIENT_AUTH.
    void rename_bitnami_client_auth() {
        constexpr std::string_view prefix = "tls.", suffix = "client.auth";
        for (const auto& [key, setting] : std::map(settings_.by_key)) {
            if (!key.starts_with(prefix) || !key.ends_with(suffix)) continue;

            const std::string listener =
                key.substr(prefix.size(), key.size() - prefix.size() - suffix.size());
            settings_.by_key.erase(key);
            settings_.by_key.emplace(
                (listener.empty() ? "" : "listener.name." + listener) + "ssl.client.auth", setting);
        }
    }

    /// Returns what the original image advertises unless it is told otherwise, or "" for localhost.
    std::string default_host() const {
        if (inputs_.has_layout || !inputs_.variable("RIPARIUM_ADVERTISED_HOST").empty()) return "";

        for (const auto& [name, key] : debezium_variables)
            if (inputs_.variables.contains(name)) return inputs_.address;
        const bool is_bitnami = inputs_.variables.contains("ALLOW_PLAINTEXT_LISTENER") ||
                                is_from_bitnami("zookeeper.connect") || is_from_bitnami("process.roles");
        return is_bitnami ? inputs_.host_name : "";
    }

    void add_default_listeners() {
        if (has("advertised.listeners")) {
            // Confluent's and Apache's images listen on the advertised port, but Bitnami's keeps Kafka's
            // default.
            const ImageSetting advertised = settings_.by_key.at("advertised.listeners");
            if (!has("listeners") && is_from_bitnami("advertised.listeners") && !inputs_.has_layout &&
                advertised.value.starts_with("PLAINTEXT:") && setting_items(advertised.value).size() == 1)
                set("listeners", "PLAINTEXT://:9092", "KAFKA_CFG_LISTENERS");
            return;
        }

        // Before Kafka 3.0, a host and a port could stand for the one listener.
        if (has("listeners") && !(has("advertised.host.name") &&
                                  settings_.by_key.at("listeners").value.starts_with("PLAINTEXT:")))
            return;
        const ImageSetting host =
            take("advertised.host.name", take("host.name", {default_host(), "HOSTNAME"}));
        if (host.value.empty() && !has("port") && !has("advertised.port")) return;

        const ImageSetting port = take("port", {"9092", "KAFKA_PORT"});
        const std::string advertised =
            fmt::format("PLAINTEXT://{}:{}", host.value, take("advertised.port", port).value);
        if (!has("listeners")) set("listeners", "PLAINTEXT://:" + port.value, port.source);
        set("advertised.listeners", advertised, host.source);
    }

    const ContainerInputs& inputs_;
    ImageSettings settings_;
};

} // namespace

std::string ContainerInputs::variable(const std::string& name) const {
    return variables.contains(name) ? variables.at(name) : "";
}

base::Result<ImageSettings> collect_image_settings(const ContainerInputs& inputs) try {
    return ImageSettingsCollector(inputs).collect();
} catch (const base::Error& error) {
    return error;
}

std::string image_variable_of(std::string_view key) {
    std::string name(kafka_variable_prefix);
    for (const char c : key) {
        if (const std::size_t at = key_punctuation.find(c); at != key_punctuation.npos)
            name.append(at + 1, '_');
        else
            name += static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
    }
    return name;
}

std::vector<std::string> setting_items(std::string_view list, std::string_view separators) {
    std::vector<std::string> items;
    while (!list.empty()) {
        const std::string_view item = list.substr(0, list.find_first_of(separators));
        if (!base::trimmed(item).empty()) items.emplace_back(base::trimmed(item));
        list.remove_prefix(std::min(item.size() + 1, list.size()));
    }
    return items;
}

} // namespace containers
