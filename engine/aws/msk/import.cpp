#include "aws/msk/import.h"

#include "api/acl_text.h"
#include "aws/msk/description.h"
#include "aws/msk/hcl.h"
#include "aws/msk/name_mapping.h"
#include "aws/msk/resolver.h"
#include "aws/msk/yaml.h"
#include "base/text.h"

#include <fmt/format.h>
#include <set>

namespace msk {
namespace {

using base::Json;
using base::JsonObject;
using base::object_at;
using base::text_at;

base::Error import_error(std::string message) {
    return {base::ErrorCategory::invalid_argument, std::move(message)};
}

/// Returns the defaults of parameters or variables, keyed by `prefix` plus name.
JsonObject defaults_of(const JsonObject& declared, const char* key, const std::string& prefix) {
    JsonObject known;
    for (const auto& one : declared)
        if (const Json* value = one.value().is_object() ? one.value().get_object().if_contains(key) : nullptr)
            known[prefix + std::string(one.key())] = *value;
    return known;
}

void warn_unsupported_types(Imported& imported, const std::set<std::string>& types) {
    if (!types.empty())
        imported.warnings.push_back(
            fmt::format("Only a cluster, its configuration, topics and ACLs are imported, not: {}.",
                        fmt::join(types, ", ")));
}

/// Reads a member that is a number or a numeric string.
std::int64_t count_at(const JsonObject& object, std::string_view path, std::int64_t otherwise) {
    const std::string written = text_at(object, path);
    return written.empty() ? base::number_at(object, path, otherwise) : std::atoll(written.c_str());
}

/// Accepts the attribute names of every supported tool.
void import_topic(Imported& imported, std::string_view label, const JsonObject& it) {
    const auto count = [&it](std::initializer_list<std::string_view> keys) {
        std::int64_t found = -1; // the broker's default
        for (const std::string_view key : keys) found = count_at(it, key, found);
        return static_cast<std::int32_t>(std::clamp<std::int64_t>(found, -1, INT16_MAX));
    };
    ExportModel::Topic topic{text_at(it, "topicName", text_at(it, "name")),
                             count({"partitionCount", "partition_count", "partitions"}),
                             count({"replicationFactor", "replication_factor"}),
                             {}};
    if (topic.name.empty())
        return imported.warnings.push_back(fmt::format("{} has no name: the topic was left out.", label));
    const std::optional<JsonObject> as_json = base::parse_object(text_at(it, "configs"));
    for (const auto& one : as_json ? *as_json : object_at(it, "config"))
        topic.configs[one.key()] =
            one.value().is_string() ? std::string(one.value().get_string()) : base::json_text(one.value());
    if (const auto lines = parse_properties(as_json ? std::string() : text_at(it, "configs")))
        topic.configs.insert(lines->begin(), lines->end());
    else
        imported.warnings.push_back(
            fmt::format("The settings of the topic {} were left out: {}", topic.name, lines.error().detail));
    imported.topics.push_back(std::move(topic));
}

/// Converts "DescribeConfigs" to "DESCRIBE_CONFIGS".
std::string to_upper_snake_case(std::string_view title) {
    std::string word;
    for (std::size_t i = 0; i < title.size(); ++i) {
        if (i > 0 && std::isupper(static_cast<unsigned char>(title[i])) &&
            std::islower(static_cast<unsigned char>(title[i - 1])))
            word += '_';
        word += static_cast<char>(std::toupper(static_cast<unsigned char>(title[i])));
    }
    return word;
}

/// Imports Terraform's kafka_acl by converting it to the output format of kafka-acls.sh.
void import_terraform_acl(Imported& imported, std::string_view label, const JsonObject& it) {
    const auto word = [&it](std::string_view key, std::string_view otherwise = {}) {
        return to_upper_snake_case(text_at(it, key, otherwise));
    };
    const auto acls = api::parse_acl_list(
        fmt::format("Current ACLs for resource `ResourcePattern(resourceType={}, name={}, patternType={})`:\n"
                    "(principal={}, host={}, operation={}, permissionType={})",
                    word("resource_type"), text_at(it, "resource_name"),
                    word("resource_pattern_type_filter", "Literal"), text_at(it, "acl_principal"),
                    text_at(it, "acl_host"), word("acl_operation"), word("acl_permission_type")));
    const bool whole =
        it.contains("resource_name") && it.contains("acl_principal") && it.contains("acl_host");
    if (whole && acls && acls->size() == 1)
        imported.acls.push_back(acls->front());
    else
        imported.warnings.push_back(fmt::format("{} is incomplete: the ACL was left out.", label));
}

/// Imports a cluster with the flat structure of version 1 of the API.
void import_v1_cluster(Imported& imported, const JsonObject& flat, bool serverless) {
    imported.request = base::only(flat, {"clusterName", "tags"});
    if (serverless) {
        imported.request["serverless"] = JsonObject();
        return;
    }
    JsonObject& provisioned = base::make_object_at(imported.request, "provisioned");
    provisioned = base::only(flat, {"brokerNodeGroupInfo", "numberOfBrokerNodes", "clientAuthentication",
                                    "encryptionInfo", "enhancedMonitoring", "openMonitoring", "loggingInfo",
                                    "storageMode", "kafkaVersion"});
    if (const Json* version = base::value_at(flat, version_path)) provisioned["kafkaVersion"] = *version;
    const bool has_own_key = !base::text_at(provisioned, key_path).ends_with(default_key);
    if (provisioned.contains("encryptionInfo") &&
        base::make_object_at(provisioned, "encryptionInfo").erase("encryptionAtRest") > 0 && has_own_key)
        imported.warnings.emplace_back(
            "The KMS key for encryption at rest was not imported, so the volumes are not encrypted.");
    base::make_object_at(provisioned, "brokerNodeGroupInfo")
        .erase("connectivityInfo"); // An import must never enable public access.
}

/// Imports a line from acl_commands(). Exported templates use these because CloudFormation has no ACL type.
void import_acl_command(Imported& imported, std::string_view command) {
    std::vector<std::string> words(1);
    bool quoted = false;
    for (std::size_t at = 0; at < command.size(); ++at)
        if (command[at] == '\'')
            quoted = !quoted;
        else if (command[at] == ' ' && !quoted)
            words.emplace_back();
        else
            words.back() += command[command[at] == '\\' && !quoted && at + 1 < command.size() ? ++at : at];
    JsonObject acl;
    for (std::size_t i = 0; i + 1 < words.size(); ++i) {
        const std::string &option = words[i], &value = words[i + 1];
        if (option == "--allow-principal" || option == "--deny-principal")
            base::merge(acl, {{"acl_principal", value},
                              {"acl_permission_type", option[2] == 'a' ? "ALLOW" : "DENY"}});
        if (option == "--allow-host" || option == "--deny-host") acl["acl_host"] = value;
        if (option == "--resource-pattern-type") acl["resource_pattern_type_filter"] = value;
        if (option == "--operation")
            acl["acl_operation"] = value == "DESCRIBECONFIGS"   ? "DESCRIBE_CONFIGS"
                                   : value == "ALTERCONFIGS"    ? "ALTER_CONFIGS"
                                   : value == "CLUSTERACTION"   ? "CLUSTER_ACTION"
                                   : value == "IDEMPOTENTWRITE" ? "IDEMPOTENT_WRITE"
                                                                : value;
        if (option == "--topic" || option == "--group" || option == "--transactional-id" ||
            option == "--cluster")
            base::merge(
                acl,
                {{"resource_type", option == "--transactional-id" ? "TRANSACTIONAL_ID" : option.substr(2)},
                 {"resource_name", option == "--cluster" ? api::cluster_resource : std::string_view(value)}});
    }
    import_terraform_acl(imported, command, acl);
}

/// Returns the configuration that `reference` names, or else the only one.
const Json* find_referenced_configuration(Imported& imported, const JsonObject& all,
                                          const std::string& reference) {
    const Json* named = all.if_contains(reference);
    if (!named && all.size() > 1)
        imported.warnings.emplace_back(
            "The cluster does not refer to any of the configurations, so none was imported.");
    return !named && all.size() == 1 ? &all.begin()->value() : named;
}

std::string import_cloudformation(Imported& imported, const JsonObject& root) {
    Resolver resolver(defaults_of(object_at(root, "Parameters"), "Default", ""), false, imported.warnings);
    const auto resolve = [&resolver](std::string_view label, const Json& properties) {
        return camel_case(resolver.resource(label, properties)).as_object();
    };
    JsonObject configurations;
    std::string configuration;
    std::set<std::string> others;
    for (const auto& entry : object_at(root, "Resources")) {
        if (!entry.value().is_object()) continue;
        const std::string type = text_at(entry.value().get_object(), "Type");
        const JsonObject& properties = object_at(entry.value().get_object(), "Properties");
        if ((type == "AWS::MSK::Cluster" || type == "AWS::MSK::ServerlessCluster") &&
            imported.request.empty()) {
            import_v1_cluster(imported, resolve(entry.key(), properties), type != "AWS::MSK::Cluster");
            const JsonObject& arn = object_at(properties, "ConfigurationInfo.Arn");
            for (const char* function : {"Ref", "Fn::GetAtt"})
                if (const auto names = base::texts_at(arn, function); !names.empty())
                    configuration = names[0].substr(0, names[0].find('.'));
        } else if (type == "AWS::MSK::Topic") {
            import_topic(imported, entry.key(), resolve(entry.key(), properties));
        } else if (type == "AWS::MSK::Configuration") {
            configurations[entry.key()] = base::only(properties, {"ServerProperties"});
        } else {
            others.insert(type);
        }
    }
    for (const std::string& command : base::texts_at(root, "Metadata.AclsToMakeByHand"))
        import_acl_command(imported, command);
    warn_unsupported_types(imported, others);
    const Json* chosen = find_referenced_configuration(imported, configurations, configuration);
    return chosen ? text_at(resolve(configuration, *chosen), "serverProperties") : "";
}

std::string import_terraform(Imported& imported, const JsonObject& root) {
    JsonObject known = defaults_of(object_at(root, "variable"), "default", "var.");
    for (const auto& local : object_at(root, "locals"))
        known["local." + std::string(local.key())] = local.value();
    Resolver resolver(std::move(known), true, imported.warnings);
    std::set<std::string> others;
    for (const auto& type : object_at(root, "resource")) others.emplace(type.key());
    for (const char* taken : {"aws_msk_cluster", "aws_msk_serverless_cluster", "aws_msk_configuration",
                              "aws_msk_topic", "kafka_topic", "kafka_acl"})
        others.erase(taken);
    warn_unsupported_types(imported, others);
    for (const std::string type : {"aws_msk_topic", "kafka_topic", "kafka_acl"})
        for (const auto& one : object_at(root, "resource." + type)) {
            const std::string label = type + '.' + std::string(one.key());
            const JsonObject* written = one.value().if_object();
            if (!written || written->contains("for_each") ||
                (written->contains("count") && base::number_at(*written, "count", -1) != 1))
                imported.warnings.push_back(label + " has for_each or count, and was left out.");
            else
                (type == "kafka_acl" ? import_terraform_acl
                                     : import_topic)(imported, label, resolver.resource(label, one.value()));
        }
    const bool serverless = object_at(root, "resource.aws_msk_cluster").empty();
    const JsonObject& clusters =
        object_at(root, serverless ? "resource.aws_msk_serverless_cluster" : "resource.aws_msk_cluster");
    if (clusters.empty() || !clusters.begin()->value().is_object()) return {};
    const JsonObject cluster = resolver.resource(clusters.begin()->key(), clusters.begin()->value());
    JsonObject flat = from_terraform(cluster), written = clusters.begin()->value().get_object();
    for (const char* elsewhere : {"cluster_name", "tags", "configuration_info", "vpc_config", "depends_on",
                                  "lifecycle", "timeouts", "provider"})
        written.erase(elsewhere);
    if (const auto unread = unsupported_terraform_paths(written); !serverless && !unread.empty())
        imported.warnings.push_back(
            fmt::format("These cluster properties were not imported, so MSK's defaults apply: {}.",
                        fmt::join(unread, ", ")));
    flat["clusterName"] = text_at(cluster, "cluster_name");
    flat["tags"] = object_at(cluster, "tags");
    import_v1_cluster(imported, flat, serverless);
    // "${aws_msk_configuration.main.arn}", or "main[0]"
    const auto parts =
        base::split(text_at(clusters.begin()->value().get_object(), "configuration_info.arn"), '.');
    const std::string label = parts.size() > 1 ? parts[1].substr(0, parts[1].find('[')) : "";
    const Json* chosen =
        find_referenced_configuration(imported, object_at(root, "resource.aws_msk_configuration"), label);
    return chosen ? text_at(resolver.resource("aws_msk_configuration." + label, *chosen), "server_properties")
                  : "";
}

/// Fills in the required members of CreateClusterV2.
void fill_required_members(Imported& imported) {
    JsonObject& request = imported.request;
    if (text_at(request, "clusterName").empty()) request["clusterName"] = "imported";
    const auto subnets = [](std::size_t count) {
        base::JsonArray ids;
        while (ids.size() < count) ids.emplace_back(fmt::format("subnet-{:017}", ids.size() + 1));
        return ids;
    };
    if (request.contains("serverless")) {
        base::make_array_at(request, "serverless.vpcConfigs")
            .push_back(JsonObject{{"subnetIds", subnets(3)}});
        base::make_at(request, "serverless.clientAuthentication.sasl.iam.enabled") = true;
        return;
    }
    JsonObject& it = base::make_object_at(request, "provisioned");
    const std::int64_t brokers = count_at(it, "numberOfBrokerNodes", 3);
    const std::size_t named = base::array_at(it, subnets_path).size();
    if (!it.contains("numberOfBrokerNodes")) imported.warnings.emplace_back("Three brokers are assumed.");
    it["numberOfBrokerNodes"] = brokers;
    base::make_at(it, subnets_path) = subnets(named > 0 ? named : brokers % 3 == 0 ? 3 : 2);
    base::make_object_at(it, "brokerNodeGroupInfo").erase("securityGroups");
    base::make_at(it, instance_type_path) = text_at(it, instance_type_path, "kafka.m5.large");
    it["kafkaVersion"] = text_at(it, "kafkaVersion", newest_version);
    if (!base::flag_at(it, jmx_exporter_path) && !base::flag_at(it, node_exporter_path))
        it.erase("openMonitoring");
}

} // namespace

base::Result<Imported> import_text(std::string_view text) {
    constexpr std::size_t max_template_bytes = 1 << 20; // CloudFormation's limit
    if (text.size() > max_template_bytes) return import_error("The template is larger than 1 MiB.");
    Imported imported;
    std::string properties;
    if (text.find("resource \"") != text.npos && !base::parse_object(text)) {
        const auto root = parse_hcl(text);
        if (!root) return root.error();
        properties = import_terraform(imported, *root);
    } else {
        const auto parsed = parse_yaml(text);
        if (!parsed) return parsed.error();
        const Json& root = *parsed;
        if (root.is_object()) {
            properties = import_cloudformation(imported, root.get_object());
            JsonObject info = object_at(camel_case(root).get_object(), "clusterInfo");
            base::merge(info, JsonObject(object_at(info, "provisioned")));
            if (!info.empty()) import_v1_cluster(imported, info, info.contains("serverless"));
        }
    }
    if (imported.request.empty())
        return import_error(
            "The file contains no cluster. Expected ClusterInfo, AWS::MSK::Cluster or aws_msk_cluster.");
    auto settings = parse_properties(properties);
    if (!settings) return import_error("Invalid server properties: " + settings.error().detail);
    imported.settings = std::move(*settings);
    fill_required_members(imported);
    if (imported.request.contains("serverless") && text.find("--create --topic") != text.npos)
        imported.warnings.emplace_back(
            "The topics appear only as commands in comments, so they were not created.");
    const std::int64_t brokers =
        base::number_at(imported.request, "provisioned.numberOfBrokerNodes", INT16_MAX);
    std::erase_if(imported.topics, [&](const ExportModel::Topic& topic) {
        if (topic.replication_factor <= brokers) return false;
        imported.warnings.push_back(fmt::format(
            "The topic {} has more replicas than there are brokers, and was left out.", topic.name));
        return true;
    });
    return imported;
}

} // namespace msk
