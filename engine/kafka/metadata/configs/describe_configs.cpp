// Builds the DescribeConfigs and ListConfigResources responses.
#include "kafka/metadata/kafka_release.h"
#include "kafka/metadata/metadata_api.h"
#include "kafka/metadata/topic_names.h"

#include <algorithm>
#include <fmt/format.h>
#include <set>
#include <unordered_set>

namespace metadata {
namespace {

using kafka::ErrorCode;
using Resource = wire::DescribeConfigsRequest::DescribeConfigsResource;
using Result = wire::DescribeConfigsResponse::DescribeConfigsResult;
using Entry = wire::DescribeConfigsResponse::DescribeConfigsResourceResult;

class ConfigDescriber {
public:
    ConfigDescriber(const ClusterImage& image, const wire::DescribeConfigsRequest& request, BrokerId own,
                    const StaticConfig& static_config)
        : image_(image), request_(request), broker_id_(own), static_config_(static_config),
          release_(release_of(static_config)) {}

    Result describe(const Resource& resource) {
        Result result;
        result.resource_type = resource.resource_type;
        result.resource_name = resource.resource_name;
        result.error_message = "";

        keys_.clear();
        if (const auto& keys = resource.configuration_keys) keys_.insert(keys->begin(), keys->end());

        const auto outcome = fill(resource, result);
        if (!outcome) {
            result.error_code = static_cast<std::int16_t>(outcome.error().code);
            result.error_message = outcome.error().detail;
            result.configs.clear();
        }
        return result;
    }

private:
    base::Result<> fill(const Resource& resource, Result& result) {
        const auto type = static_cast<ConfigResourceType>(resource.resource_type);
        if (!has_config_resource(release_, type)) return unsupported_type(resource);

        switch (type) {
        case ConfigResourceType::topic:
            return topic(resource, result);
        case ConfigResourceType::broker:
            return broker(resource, result);
        case ConfigResourceType::broker_logger:
            return check_own(resource.resource_name);
        case ConfigResourceType::client_metrics:
            if (resource.resource_name.empty()) {
                return base::Error(ErrorCode::invalid_request,
                                   "Client metrics subscription name must not be empty");
            }
            return describe_named_resource(resource, ConfigSource::client_metrics, result);
        case ConfigResourceType::group:
            if (resource.resource_name.empty())
                return base::Error(ErrorCode::invalid_request, "Group name must not be empty");
            return describe_named_resource(resource, ConfigSource::group, result);
        default:
            return unsupported_type(resource);
        }
    }

    static base::Error unsupported_type(const Resource& resource) {
        return {ErrorCode::invalid_request,
                fmt::format("Unsupported resource type: {}", resource.resource_type)};
    }

    bool wanted(std::string_view key) const { return keys_.empty() || keys_.contains(key); }

    base::Result<> topic(const Resource& resource, Result& result) {
        if (const auto ok = validate_topic_name(resource.resource_name); !ok) return ok;
        if (image_.topic(resource.resource_name) == nullptr)
            return base::Error{ErrorCode::unknown_topic_or_partition, ""};
        const ConfigLayers layers = config_layers(image_, broker_id_, static_config_, resource.resource_name);
        for (const ConfigDefinition* key : topic_keys_) {
            if (wanted(key->name) && (!key->only_when_set || layers.topic->contains(key->name)))
                add(result, *key, resolve_topic_config(*key, layers), false);
        }
        return {};
    }

    /// Describes a resource that may have configs before it exists, such as a group. `own` is their source.
    base::Result<> describe_named_resource(const Resource& resource, ConfigSource own, Result& result) {
        const auto type = static_cast<ConfigResourceType>(resource.resource_type);
        ConfigLayers layers = config_layers(image_, broker_id_, static_config_);
        layers.topic = &image_.configs_of(type, resource.resource_name);

        for (const ConfigDefinition& key : config_definitions(type)) {
            if (!wanted(key.name)) continue;

            ResolvedConfig resolved = resolve_topic_config(key, layers);
            if (resolved.source == ConfigSource::topic) resolved.source = own;
            if (key.synonyms.empty()) { // As in Kafka, a default with no broker key has no synonyms.
                std::erase_if(resolved.synonyms, [](const ConfigSynonym& from) {
                    return from.source == ConfigSource::default_value;
                });
            }
            for (ConfigSynonym& from : resolved.synonyms)
                if (from.source == ConfigSource::topic) from.source = own;

            add(result, key, std::move(resolved), false);
        }
        return {};
    }

    base::Result<> broker(const Resource& resource, Result& result) {
        ConfigLayers layers;
        std::set<std::string_view> names;
        if (resource.resource_name.empty()) { // The cluster default lists only the keys that are set.
            layers.dynamic_default = &image_.configs_of(ConfigResourceType::broker, "");
        } else {
            if (const auto ok = check_own(resource.resource_name); !ok) return ok;
            layers = config_layers(image_, broker_id_, static_config_);
            for (const ConfigDefinition* key : config_definitions(release_, ConfigResourceType::broker))
                if (!key->only_when_set) names.insert(key->name);
            // Riparium sets some keys that an older release does not have, and the release itself.
            for (const auto& [name, value] : static_config_) {
                if (name != kafka_version_key &&
                    (!find_broker_config(name) || find_config(release_, ConfigResourceType::broker, name)))
                    names.insert(name);
            }
        }

        for (const auto* layer : {layers.dynamic_broker, layers.dynamic_default}) {
            if (layer)
                for (const auto& [name, value] : *layer) names.insert(name);
        }
        for (const std::string_view name : names)
            if (wanted(name)) add_broker_key(result, name, layers);
        return {};
    }

    void add_broker_key(Result& result, std::string_view name, const ConfigLayers& layers) const {
        const ConfigDefinition* known = find_config(release_, ConfigResourceType::broker, name);
        ConfigDefinition key = known ? *known : ConfigDefinition();
        if (!known) key.type = ConfigType::unknown; // A plug-in's key may hold a secret.

        const bool by_itself = key.name == name;
        key.name = name;
        if (!by_itself) key.default_value.reset(); // A listener key inherits its base key's default.

        auto resolved = resolve_broker_config(key, layers);
        if (layers.dynamic_default && !layers.dynamic_broker && !layers.static_broker) {
            std::erase_if(resolved.synonyms, [](const ConfigSynonym& from) {
                return from.source != ConfigSource::dynamic_default_broker;
            });
        }
        add(result, key, std::move(resolved), !by_itself || key.scope == DynamicScope::read_only);
    }

    base::Result<> check_own(const std::string& name) const {
        const auto id = parse_integer(name);
        if (!id) {
            return base::Error{ErrorCode::invalid_request,
                               fmt::format("Broker id must be an integer, but it is: {}", name)};
        }

        if (*id != broker_id_.value) {
            return base::Error{
                ErrorCode::invalid_request,
                fmt::format("Unexpected broker id, expected {} or empty string, but received {}",
                            broker_id_.value, name)};
        }
        return {};
    }

    void add(Result& result, const ConfigDefinition& key, ResolvedConfig resolved, bool read_only) const {
        Entry& entry = result.configs.emplace_back();
        entry.name = key.name;
        entry.read_only = read_only;
        entry.is_sensitive = key.sensitive();
        if (!key.sensitive()) entry.value = std::move(resolved.value);
        entry.config_source = static_cast<std::int8_t>(resolved.source);
        entry.config_type = static_cast<std::int8_t>(key.type);
        if (request_.include_documentation) entry.documentation = key.documentation;

        if (!request_.include_synonyms) return;
        for (ConfigSynonym& from : resolved.synonyms) {
            auto& synonym = entry.synonyms.emplace_back();
            synonym.name = std::move(from.name);
            if (!key.sensitive()) synonym.value = std::move(from.value);
            synonym.source = static_cast<std::int8_t>(from.source);
        }
    }

    const ClusterImage& image_;
    const wire::DescribeConfigsRequest& request_;
    BrokerId broker_id_;
    const StaticConfig& static_config_;
    const KafkaRelease release_;
    const std::vector<const ConfigDefinition*> topic_keys_ =
        config_definitions(release_, ConfigResourceType::topic);
    /// The requested keys of the current resource. Empty means all keys.
    std::unordered_set<std::string_view> keys_;
};

} // namespace

wire::DescribeConfigsResponse describe_configs(const ClusterImage& image,
                                               const wire::DescribeConfigsRequest& request, BrokerId own,
                                               const StaticConfig& static_config) {
    ConfigDescriber describer(image, request, own, static_config);
    wire::DescribeConfigsResponse response;
    for (const Resource& resource : request.resources)
        response.results.push_back(describer.describe(resource));
    return response;
}

wire::ListConfigResourcesResponse list_config_resources(const ClusterImage& image,
                                                        const wire::ListConfigResourcesRequest& request,
                                                        std::int16_t version) {
    using Type = ConfigResourceType;
    const std::set<Type> known = version == 0 ? std::set{Type::client_metrics}
                                              : std::set{Type::topic, Type::broker, Type::broker_logger,
                                                         Type::client_metrics, Type::group};

    std::set<Type> wanted;
    for (const std::int8_t type : request.resource_types) wanted.insert(static_cast<Type>(type));
    if (wanted.empty()) wanted = known;

    wire::ListConfigResourcesResponse response;
    if (!std::ranges::includes(known, wanted)) {
        response.error_code = static_cast<std::int16_t>(ErrorCode::unsupported_version);
        return response;
    }

    const auto add = [&](Type type, std::string name) {
        if (!wanted.contains(type)) return;
        auto& resource = response.config_resources.emplace_back();
        resource.resource_type = static_cast<std::int8_t>(type);
        resource.resource_name = std::move(name);
    };

    for (const auto& [resource, configs] : image.configs()) {
        if (resource.type == Type::group || resource.type == Type::client_metrics)
            add(resource.type, resource.name);
    }
    for (const auto& [id, broker] : image.brokers()) {
        add(Type::broker_logger, std::to_string(id.value));
        add(Type::broker, std::to_string(id.value));
    }
    if (wanted.contains(Type::topic))
        for (const auto& [name, topic] : image.topics()) add(Type::topic, name);
    return response;
}

} // namespace metadata
