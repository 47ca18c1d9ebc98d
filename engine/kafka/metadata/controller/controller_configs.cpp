// IncrementalAlterConfigs and AlterConfigs. The checks run in Kafka's order.
#include "kafka/metadata/configs/security_rules.h"
#include "kafka/metadata/configs/tiered_configs.h"
#include "kafka/metadata/controller/controller.h"
#include "kafka/metadata/kafka_release.h"
#include "kafka/metadata/record_versions.h"
#include "kafka/metadata/topic_names.h"
#include "kafka/wire/visitor.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <unordered_set>

namespace metadata {
namespace {

using kafka::ErrorCode;

base::Error invalid_request(std::string why) {
    return {ErrorCode::invalid_request, std::move(why)};
}

enum class ConfigOperation : std::int8_t { set = 0, remove = 1, append = 2, subtract = 3 };

/// Returns the resources that occur in the request more than once.
template <class Resources>
std::set<ConfigResource> repeated_resources(const Resources& resources) {
    std::set<ConfigResource> seen, duplicates;
    for (const auto& r : resources) {
        ConfigResource resource{static_cast<ConfigResourceType>(r.resource_type), r.resource_name};
        if (!seen.insert(resource).second) duplicates.insert(std::move(resource));
    }
    return duplicates;
}

/// Checks a resource for duplicate keys, null values and an unknown type. `null_allowed(config)` is true
/// where a null value is valid.
template <class Resource, class NullAllowed>
base::Result<> check_alter_resource(const Resource& resource, NullAllowed null_allowed) {
    std::set<std::string_view> keys;
    std::vector<std::string_view> nulls;
    for (const auto& config : resource.configs) {
        if (!keys.insert(config.name).second) return invalid_request("Error due to duplicate config keys");
        if (!config.value && !null_allowed(config)) nulls.push_back(config.name);
    }
    if (!nulls.empty())
        return invalid_request(fmt::format("Null value not supported for : {}", fmt::join(nulls, ", ")));

    const auto type = static_cast<ConfigResourceType>(resource.resource_type);
    if (config_definitions(type).empty())
        return invalid_request(fmt::format("Unknown resource type {}", resource.resource_type));
    return {};
}

/// Applies APPEND or SUBTRACT to a list value.
std::string apply_list_operation(std::string_view present, std::string_view change, bool append) {
    std::vector<std::string_view> elements = parse_list(present);
    const std::vector<std::string_view> changes = parse_list(change);

    if (append) {
        const std::unordered_set<std::string_view> known(elements.begin(), elements.end());
        for (const std::string_view element : changes)
            if (!known.contains(element)) elements.push_back(element);
    } else {
        const std::unordered_set<std::string_view> removed(changes.begin(), changes.end());
        std::erase_if(elements, [&](std::string_view element) { return removed.contains(element); });
    }

    return fmt::format("{}", fmt::join(elements, ","));
}

using Alterable = wire::IncrementalAlterConfigsRequest::AlterableConfig;

base::Result<> change(ClusterImage::Configs& configs, ConfigResourceType type, const Alterable& config) {
    const auto operation = static_cast<ConfigOperation>(config.config_operation);
    if (operation == ConfigOperation::set) {
        configs[config.name] = *config.value;
        return {};
    }
    if (operation == ConfigOperation::remove) {
        configs.erase(config.name);
        return {};
    }

    if (operation != ConfigOperation::append && operation != ConfigOperation::subtract)
        return invalid_request(fmt::format("Unknown operation type {}.", config.config_operation));
    const bool append = operation == ConfigOperation::append;
    const ConfigDefinition* definition = find_config(type, config.name);
    if (definition == nullptr || definition->type != ConfigType::list) {
        return base::Error{ErrorCode::invalid_config,
                           fmt::format("Can't {} to key {} because its type is not LIST.",
                                       append ? "APPEND" : "SUBTRACT", config.name)};
    }

    const auto present = configs.find(config.name);
    const std::string before =
        present != configs.end() ? present->second : std::string(definition->default_value.value_or(""));
    std::string after = apply_list_operation(before, *config.value, append);
    // A longer string would be truncated in the metadata log.
    if (after.size() > wire::max_string_size) {
        return base::Error{ErrorCode::invalid_config,
                           fmt::format("The value of {} would exceed the maximum size of {} bytes.",
                                       config.name, wire::max_string_size)};
    }

    configs[config.name] = std::move(after);
    return {};
}

/// Eligible leader replicas require a single cluster-wide min.insync.replicas.
base::Result<> check_min_isr(const ClusterImage& image, const ConfigResource& resource,
                             const ClusterImage::Configs& wanted) {
    constexpr std::string_view key = "min.insync.replicas";
    if (image.feature_level(elr_feature) == 0) return {};

    const auto invalid = [](std::string why) {
        return base::Error{ErrorCode::invalid_config, std::move(why)};
    };

    if (!resource.name.empty() && wanted.contains(key))
        return invalid("Broker-level min.insync.replicas cannot be altered while ELR is enabled.");
    const bool present = image.configs_of(ConfigResourceType::broker, "").contains(key);
    if (resource.name.empty() && present && !wanted.contains(key))
        return invalid("Cluster level min.insync.replicas cannot be removed while ELR is enabled.");
    return {};
}

template <class Response>
void add_alter_config_result(Response& response, std::int8_t type, const std::string& name,
                             const base::Result<>& outcome) {
    auto& result = response.responses.emplace_back();
    result.resource_type = type;
    result.resource_name = name;
    if (outcome) return;
    result.error_code = static_cast<std::int16_t>(outcome.error().code);
    result.error_message = outcome.error().detail;
}

/// Calls `alter(resource) -> Result<records>` for each resource and adds its result to the response.
template <class Response, class Request, class Alter>
Decision<Response> alter_each(const Request& request, Alter alter) {
    Decision<Response> decision;
    const std::set<ConfigResource> duplicates = repeated_resources(request.resources);

    for (const auto& r : request.resources) {
        const ConfigResource resource{static_cast<ConfigResourceType>(r.resource_type), r.resource_name};
        if (duplicates.contains(resource)) {
            add_alter_config_result(decision.response, r.resource_type, r.resource_name,
                                    invalid_request("Each resource must appear at most once."));
            continue;
        }

        auto records = alter(resource, r);
        if (!records) {
            add_alter_config_result(decision.response, r.resource_type, r.resource_name, records.error());
            continue;
        }

        add_alter_config_result(decision.response, r.resource_type, r.resource_name, {});
        decision.records.insert(decision.records.end(), std::make_move_iterator(records->begin()),
                                std::make_move_iterator(records->end()));
    }

    if (request.validate_only) decision.records.clear();
    return decision;
}

/// Only changed values are checked, so that a stored one does not block other updates.
base::Result<> check_enforced(const ClusterImage::Configs& wanted, const ClusterImage::Configs* present) {
    for (const auto& [key, value] : wanted) {
        if (present && present->contains(key) && present->find(key)->second == value) continue;

        if (const std::string_view reason = unenforced_security(key, value); !reason.empty()) {
            return base::Error{ErrorCode::invalid_config,
                               fmt::format("{} cannot be enforced. {}", key, reason)};
        }
    }
    return {};
}

/// Checks the configs of one node, or the cluster's defaults if the resource has no name.
base::Result<> check_broker_resource(const ClusterImage& image, const StaticConfig& static_config,
                                     const ConfigResource& resource, const ClusterImage::Configs& wanted) {
    BrokerId node = base::no_broker;
    if (!resource.name.empty()) {
        const auto id = parse_integer(resource.name);
        if (!id || *id > INT32_MAX)
            return invalid_request("Unable to parse broker name as a base 10 number.");
        if (*id < 0) return invalid_request("Invalid negative broker ID.");

        node = BrokerId(static_cast<std::int32_t>(*id));
        if (image.broker(node) == nullptr && !image.controllers().contains(node)) {
            return base::Error{ErrorCode::broker_id_not_registered,
                               fmt::format("No node with id {} found.", *id)};
        }
    }

    if (const auto ok = check_min_isr(image, resource, wanted); !ok) return ok;
    const ConfigLayers before = config_layers(image, node, static_config);
    if (const auto ok = validate_dynamic_broker_configs(wanted, before, !resource.name.empty()); !ok)
        return ok;
    return check_enforced(wanted, resource.name.empty() ? before.dynamic_default : before.dynamic_broker);
}

} // namespace

base::Result<> ControllerCore::check_configs(const ConfigResource& resource,
                                             const ClusterImage::Configs& wanted) const {
    if (!has_config_resource(release_of(settings_.static_config), resource.type))
        return invalid_request(fmt::format("Unknown resource type {}", static_cast<int>(resource.type)));

    if (resource.type == ConfigResourceType::topic) {
        if (resource.name.empty()) return invalid_request("Default topic resources are not allowed.");
        if (const auto ok = validate_topic_name(resource.name); !ok) return ok;
        if (const auto ok = validate_topic_configs(wanted, layers(nullptr)); !ok) return ok;
        if (image_.topic(resource.name) == nullptr) {
            return base::Error{ErrorCode::unknown_topic_or_partition,
                               fmt::format("The topic '{}' does not exist.", resource.name)};
        }

        return validate_tiering_change(resource.name, &image_.configs_of(resource.type, resource.name),
                                       layers(&wanted));
    }

    if (resource.type == ConfigResourceType::group) {
        if (resource.name.empty()) return invalid_request("Default group resources are not allowed.");
        return validate_group_configs(wanted, layers(nullptr));
    }

    if (resource.type == ConfigResourceType::client_metrics) {
        if (resource.name.empty()) return invalid_request("Subscription name can't be empty");
        return validate_client_metrics_configs(wanted);
    }

    return check_broker_resource(image_, settings_.static_config, resource, wanted);
}

base::Result<ControllerCore::Records> ControllerCore::set_configs(const ConfigResource& resource,
                                                                  ClusterImage::Configs wanted) const {
    const ClusterImage::Configs& present = image_.configs_of(resource.type, resource.name);
    // A topic key that an upgrade has removed must not block later changes.
    if (resource.type == ConfigResourceType::topic) {
        for (const auto& [key, value] : present)
            if (!find_config(release_of(settings_.static_config), resource.type, key)) wanted.erase(key);
    }

    if (const auto ok = check_configs(resource, wanted); !ok) return ok.error();
    if (resource.type == ConfigResourceType::topic) mark_disabled_tiering(present, layers(nullptr), wanted);

    Records records;
    const auto write = [&](const std::string& key, std::optional<std::string> value) {
        ConfigRecord r;
        r.resource_type = static_cast<std::int8_t>(resource.type);
        r.resource_name = resource.name;
        r.name = key;
        r.value = std::move(value);
        records.push_back(versioned(std::move(r)));
    };

    for (const auto& [key, value] : wanted) {
        const auto found = present.find(key);
        if (found == present.end() || found->second != value) write(key, value);
    }
    for (const auto& [key, value] : present)
        if (!wanted.contains(key)) write(key, std::nullopt);

    after_config_change(resource, wanted, records);
    return records;
}

Decision<wire::IncrementalAlterConfigsResponse>
ControllerCore::incremental_alter_configs(const wire::IncrementalAlterConfigsRequest& request) {
    const auto may_be_null = [](const Alterable& config) {
        return config.config_operation == static_cast<std::int8_t>(ConfigOperation::remove);
    };

    const auto alter = [&](const ConfigResource& resource, const auto& requested) -> base::Result<Records> {
        if (const auto ok = check_alter_resource(requested, may_be_null); !ok) return ok.error();

        ClusterImage::Configs wanted = image_.configs_of(resource.type, resource.name);
        for (const Alterable& config : requested.configs)
            if (const auto ok = change(wanted, resource.type, config); !ok) return ok.error();
        return set_configs(resource, std::move(wanted));
    };

    return alter_each<wire::IncrementalAlterConfigsResponse>(request, alter);
}

Decision<wire::AlterConfigsResponse> ControllerCore::alter_configs(const wire::AlterConfigsRequest& request) {
    const auto never_null = [](const auto&) { return false; };
    const auto alter = [&](const ConfigResource& resource, const auto& requested) -> base::Result<Records> {
        if (const auto ok = check_alter_resource(requested, never_null); !ok) return ok.error();
        ClusterImage::Configs wanted;
        for (const auto& config : requested.configs) wanted[config.name] = *config.value;
        return set_configs(resource, std::move(wanted));
    };
    return alter_each<wire::AlterConfigsResponse>(request, alter);
}

} // namespace metadata
