// kafka-configs: the configs of topics, brokers and groups, SCRAM credentials, and client quotas.

#include "app/ctl/features/containers/kafka_tools/message_formatter.h"
#include "app/ctl/features/containers/kafka_tools/tool_call.h"
#include "app/ctl/quantities.h"
#include "base/text.h"
#include "kafka/client/admin/groups.h"
#include "kafka/client/admin/inspection.h"
#include "kafka/client/admin/quotas.h"
#include "kafka/client/admin/users.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace ctl::kafka_tools {
namespace {

/// By the codes of DescribeConfigs.
constexpr std::string_view config_source_names[] = {"UNKNOWN",
                                                    "DYNAMIC_TOPIC_CONFIG",
                                                    "DYNAMIC_BROKER_CONFIG",
                                                    "DYNAMIC_DEFAULT_BROKER_CONFIG",
                                                    "STATIC_BROKER_CONFIG",
                                                    "DEFAULT_CONFIG",
                                                    "DYNAMIC_BROKER_LOGGER_CONFIG",
                                                    "DYNAMIC_CLIENT_METRICS_CONFIG",
                                                    "DYNAMIC_GROUP_CONFIG"};

std::string_view config_source_name(std::int8_t code) {
    return config_source_names[code > 0 && code < std::ssize(config_source_names) ? code : 0];
}

struct EntityType {
    std::string_view name;
    std::int8_t resource_type = 0; ///< As in client::ConfigResource; 0 for the types that have quotas.
    std::string_view own_source;   ///< The source of the configs that are set on the entity itself.
    std::string_view quota_key, quota_label;
};
constexpr EntityType entity_types[] = {
    {"topic", 2, "DYNAMIC_TOPIC_CONFIG"},        {"broker", 4, "DYNAMIC_BROKER_CONFIG"},
    {"group", 32, "DYNAMIC_GROUP_CONFIG"},       {"user", 0, "", "user", "user-principal"},
    {"client", 0, "", "client-id", "client-id"}, {"ip", 0, "", "ip", "ip"}};

struct ConfigEntity {
    EntityType type;
    std::optional<std::string> name; ///< Empty for the default entity, and unset for all entities.

    bool has_quotas() const { return !type.quota_key.empty(); }
    client::ConfigResource resource() const {
        client::ConfigResource result;
        result.type = type.resource_type;
        result.name = name.value_or("");
        return result;
    }
};
using ConfigEntities = std::vector<ConfigEntity>;

/// Pairs the types and the names in their order. An option such as --topic gives both.
ConfigEntities config_entities(const ToolCall& call) {
    ConfigEntities entities;
    std::vector<std::string> names;
    for (const auto& [option, value] : call.in_order()) {
        const std::size_t before = entities.size();
        for (const EntityType& type : entity_types) {
            const std::string name(type.name);
            if (option == name || option == name + "-defaults" ||
                (option == "entity-type" && value == name + 's'))
                entities.push_back({type});
        }

        const bool gives_type = entities.size() > before;
        if (option == "entity-type") {
            if (!gives_type) throw unsupported_in(call.tool(), "--entity-type " + value);
        } else if (gives_type || option.starts_with("entity-")) {
            if (value.empty() && option.find("default") == option.npos)
                throw ToolError("An entity's name cannot be empty.");
            names.push_back(value);
        }
    }

    if (entities.empty() || names.size() > entities.size())
        throw ToolError("Each entity requires an --entity-type.");
    if (call.has("entity-type") && call.values("entity-type").size() != entities.size())
        throw ToolError("--entity-type cannot be combined with an option such as --user or --client.");

    const bool is_quota_pair = entities.size() == 2 && entities[0].type.name != entities[1].type.name &&
                               std::ranges::all_of(entities, &ConfigEntity::has_quotas);
    if (entities.size() > 1 && !is_quota_pair)
        throw ToolError("Only the entity types users and clients can be combined.");

    for (std::size_t i = 0; i < names.size(); ++i) entities[i].name = names[i];
    return entities;
}

bool may_have_credentials(const ConfigEntities& entities) {
    return entities.size() == 1 && entities[0].type.name == "user" && entities[0].name != "";
}

// ---- --describe

std::vector<std::string> all_entity_names(ToolCall& call, const EntityType& type) {
    std::vector<std::string> names;
    if (type.name == "topic") {
        for (const client::Topic& topic : call.topics()) names.push_back(topic.name);
    } else if (type.name == "group") {
        for (const client::GroupRow& row : call.wait(client::list_groups(call.cluster())))
            names.push_back(row.id);
    } else {
        for (const client::Node& node : call.brokers().nodes) names.push_back(std::to_string(node.id));
        names.emplace_back();
    }
    return names;
}

std::string config_synonym_text(const std::string& key, const client::TopicConfig::Layer& layer) {
    const std::int64_t unit = client::synonym_unit(key, layer.name);
    const std::int64_t converted = integer(layer.value).value_or(0);
    return fmt::format("{}:{}={}", config_source_name(layer.source), layer.name,
                       unit > 1 && converted > 0 ? std::to_string(converted / unit) : layer.value);
}

void print_entity_configs(ToolCall& call, const EntityType& type, const std::string& name) {
    if (type.name == "topic" && !call.try_topic(name, false))
        return print_line("The topic '{}' doesn't exist and doesn't have dynamic config.", name);

    const auto configs = call.wait(call.cluster().describe_config(ConfigEntity{type, name}.resource()));
    if (name.empty())
        print_line("Default configs for {}s in the cluster are:", type.name);
    else
        print_line("{} configs for {} {} are:", call.has("all") ? "All" : "Dynamic", type.name, name);

    for (const client::TopicConfig& config : configs) {
        if (!call.has("all") && !name.empty() && config_source_name(config.source) != type.own_source)
            continue;

        std::vector<std::string> synonyms;
        for (const auto& layer : config.layers) synonyms.push_back(config_synonym_text(config.name, layer));
        print_line("  {}={} sensitive={} synonyms={{{}}}", config.name, config.value.value_or("null"),
                   config.sensitive, fmt::join(synonyms, ", "));
    }
}

void print_entity_quotas(ToolCall& call, const ConfigEntities& entities) {
    for (const client::Quota& quota : call.wait(client::describe_quotas(call.cluster()))) {
        std::vector<std::string> labels;
        for (const auto& [type, name] : entities) {
            const auto part = quota.owner.find(std::string(type.quota_key));
            if (part == quota.owner.end() || (name && *name != part->second.value_or(""))) break;
            labels.push_back(part->second ? fmt::format("{} '{}'", type.quota_label, *part->second)
                                          : fmt::format("the default {}", type.quota_label));
        }
        if (labels.size() != entities.size() || labels.size() != quota.owner.size()) continue;

        std::vector<std::string> limits;
        for (const auto& [key, limit] : quota.limits) limits.push_back(key + '=' + java_double_text(limit));
        print_line("Quota configs for {} are {}", fmt::join(labels, ", "), fmt::join(limits, ", "));
    }
}

void print_scram_credentials(ToolCall& call, const std::optional<std::string>& name) {
    for (const client::User& user : call.wait(client::describe_users(call.cluster()))) {
        if (name && *name != user.name) continue;

        std::vector<std::string> credentials;
        for (const auto& [mechanism, iterations] : user.iterations)
            credentials.push_back(fmt::format("{}=iterations={}", security::name_of(mechanism), iterations));
        print_line("SCRAM credential configs for user-principal '{}' are {}", user.name,
                   fmt::join(credentials, ", "));
    }
}

void run_configs_describe(ToolCall& call) {
    const ConfigEntities entities = config_entities(call);
    const ConfigEntity& first = entities[0];
    if (first.has_quotas()) {
        print_entity_quotas(call, entities);
        if (may_have_credentials(entities)) print_scram_credentials(call, first.name);
        return;
    }

    for (const std::string& name : first.name ? std::vector{*first.name} : all_entity_names(call, first.type))
        print_entity_configs(call, first.type, name);
}

// ---- --alter

/// Parses "a=1,b=[2,3]".
ToolProperties parse_added_configs(const std::string& text) {
    std::vector<std::string> assignments(1);
    bool is_in_list = false;
    for (const char c : text) {
        if (c == '[' || c == ']')
            is_in_list = c == '[';
        else if (c == ',' && !is_in_list)
            assignments.emplace_back();
        else
            assignments.back() += c;
    }

    ToolProperties configs;
    for (const std::string& assignment : assignments) {
        const auto [key, value] = split_assignment("add-config", assignment);
        configs[key] = base::trimmed(value);
    }
    return configs;
}

client::ConfigChanges requested_config_changes(const ToolCall& call) {
    client::ConfigChanges changes;
    for (const std::string& keys : call.values("delete-config")) {
        for (const std::string& key : base::split(keys, ',')) {
            changes[std::string(base::trimmed(key))].reset();
        }
    }
    for (const auto& [key, value] : call.properties({}, "add-config-file")) changes[key] = value;
    for (const std::string& text : call.values("add-config"))
        for (const auto& [key, value] : parse_added_configs(text)) changes[key] = value;

    if (changes.empty())
        throw ToolError("--alter requires --add-config, --add-config-file or --delete-config.");
    return changes;
}

/// `text` is "password=P" or "iterations=N,password=P". The password can contain commas.
void set_scram_credential(ToolCall& call, const std::string& user, security::ScramMechanism mechanism,
                          const std::string& text) {
    auto [key, value] = split_assignment("add-config", text);
    std::int64_t iterations = security::min_scram_iterations;
    if (const std::size_t comma = value.find(','); key == "iterations" && comma != value.npos) {
        iterations = integer(value.substr(0, comma)).value_or(0);
        std::tie(key, value) = split_assignment("add-config", value.substr(comma + 1));
    }

    if (key != "password" || value.empty() || iterations < security::min_scram_iterations ||
        iterations > security::max_scram_iterations) {
        throw ToolError(fmt::format(
            "A credential must be [password=P] or [iterations=N,password=P], with N from {} to {}.",
            security::min_scram_iterations, security::max_scram_iterations));
    }
    call.wait(
        client::set_password(call.cluster(), user, value, mechanism, static_cast<std::int32_t>(iterations)));
}

void alter_scram_credentials(ToolCall& call, const std::string& user, const client::ConfigChanges& changes) {
    for (const auto& [key, value] : changes) {
        const security::ScramMechanism mechanism = *security::scram_mechanism(key);
        if (value)
            set_scram_credential(call, user, mechanism, *value);
        else
            call.wait(client::remove_password(call.cluster(), user, mechanism));
    }
}

void alter_entity_quotas(ToolCall& call, const ConfigEntities& entities,
                         const client::ConfigChanges& changes) {
    client::ClientQuotaEntity owner;
    for (const auto& [type, name] : entities)
        owner[std::string(type.quota_key)] = name == "" ? std::nullopt : name;

    std::map<std::string, std::optional<double>> limits;
    for (const auto& [key, value] : changes) {
        if (security::scram_mechanism(key))
            throw ToolError(key + " requires a user's name, and cannot be changed together with quotas.");
        limits[key] = value ? number(*value) : std::nullopt;
        if (value && !limits[key]) throw ToolError(fmt::format("The quota {} must be a number.", key));
    }
    call.wait(client::alter_quota(call.cluster(), owner, limits));
}

void run_configs_alter(ToolCall& call) {
    const ConfigEntities entities = config_entities(call);
    if (!entities.back().name) throw ToolError("--alter requires --entity-name or --entity-default.");
    const client::ConfigChanges changes = requested_config_changes(call);

    const ConfigEntity& first = entities[0];
    const std::string name = first.name.value_or("");
    const auto is_credential = [](const auto& change) {
        return security::scram_mechanism(change.first).has_value();
    };
    if (!first.has_quotas())
        call.wait(call.cluster().alter_config(first.resource(), changes));
    else if (may_have_credentials(entities) && std::ranges::all_of(changes, is_credential))
        alter_scram_credentials(call, name, changes);
    else
        alter_entity_quotas(call, entities, changes);

    if (name.empty())
        return print_line("Completed updating default config for {}s in the cluster.", first.type.name);
    print_line("Completed updating config for {} {}.", first.type.name, name);
}

} // namespace

Tool configs_tool() {
    const std::string entities =
        "entity-type= entity-name= entity-default topic= broker= broker-defaults group= user= "
        "user-defaults client= client-defaults ip= ip-defaults ";
    return {"kafka-configs",
            "config",
            {{"--describe", run_configs_describe, entities + "all"},
             {"--alter", run_configs_alter, entities + "add-config= add-config-file= delete-config= force"}},
            "ConfigCommand"};
}

} // namespace ctl::kafka_tools
