#include "aws/msk/export_tools.h"

#include "aws/msk/name_mapping.h"

#include <fmt/format.h>
#include <yaml-cpp/emitter.h>

namespace msk {
namespace {

using base::Json;
using base::JsonObject;

/// `has_user_defined_keys` quotes the keys, because a user-defined key such as "on" would be read as true.
void emit(YAML::Emitter& out, const Json& value, bool has_user_defined_keys = false) {
    if (value.is_object()) {
        out << YAML::BeginMap;
        for (const auto& member : value.get_object()) {
            out << YAML::Key << (has_user_defined_keys ? YAML::DoubleQuoted : YAML::Auto)
                << std::string(member.key()) << YAML::Value;
            emit(out, member.value(), member.key() == "Tags");
        }
        out << YAML::EndMap;
    } else if (value.is_array()) {
        out << YAML::BeginSeq;
        for (const Json& one : value.get_array()) emit(out, one);
        out << YAML::EndSeq;
    } else if (value.is_string()) {
        const std::string text(value.get_string());
        out << (text.ends_with('\n') ? YAML::Literal : YAML::DoubleQuoted) << text; // Keeps "true" a string.
    } else {
        out << base::json_text(value);
    }
}

Json intrinsic_function(const char* function, Json argument) {
    JsonObject call;
    call[function] = std::move(argument);
    return call;
}

JsonObject resource(const char* type, JsonObject properties) {
    return {{"Type", type}, {"Properties", std::move(properties)}};
}

JsonObject cluster_resource(const ExportModel& it) {
    // pascal_case() turns "ref" into "Ref".
    const JsonObject request =
        pascal_case(with_network_placeholders(it.request, intrinsic_function("ref", "Subnets"),
                                              intrinsic_function("ref", "SecurityGroups"),
                                              intrinsic_function("ref", "Authorities")))
            .get_object();
    JsonObject properties = base::only(request, {"ClusterName", "Tags"});

    if (request.contains("Serverless")) {
        base::merge(properties, base::object_at(request, "Serverless"));
        JsonObject& network = base::make_array_at(properties, "VpcConfigs")[0].get_object();
        network = {{"SubnetIds", intrinsic_function("Ref", "Subnets")},
                   {"SecurityGroups", intrinsic_function("Ref", "SecurityGroups")}};
        return resource("AWS::MSK::ServerlessCluster", std::move(properties));
    }

    base::merge(properties, base::object_at(request, "Provisioned"));
    if (const Json* volume =
            base::value_at(request, "Provisioned.BrokerNodeGroupInfo.StorageInfo.EbsStorageInfo")) {
        base::make_at(properties, "BrokerNodeGroupInfo.StorageInfo") =
            intrinsic_function("EBSStorageInfo", *volume);
    }
    if (!it.settings.empty()) {
        properties["ConfigurationInfo"] = {
            {"Arn", intrinsic_function("Ref", "Configuration")},
            {"Revision", intrinsic_function("Fn::GetAtt", "Configuration.LatestRevision.Revision")}};
    }

    return resource("AWS::MSK::Cluster", std::move(properties));
}

void add_secrets(JsonObject& resources, const ExportModel& it) {
    resources["SecretsKey"] = resource("AWS::KMS::Key", {{"Description", "Encrypts the SCRAM secrets"}});

    base::JsonArray secrets;
    for (std::size_t i = 0; i < it.users.size(); ++i) {
        const std::string id = identifier(it.users[i], i);
        const JsonObject generated{
            {"SecretStringTemplate", base::json_text(intrinsic_function("username", Json(it.users[i])))},
            {"GenerateStringKey", "password"},
            {"ExcludePunctuation", true}};
        resources["User" + id] =
            resource("AWS::SecretsManager::Secret",
                     {{"Name", fmt::format("AmazonMSK_{}_{}", base::text_at(it.request, "clusterName"), id)},
                      {"KmsKeyId", intrinsic_function("Ref", "SecretsKey")},
                      {"GenerateSecretString", generated}});
        secrets.push_back(intrinsic_function("Ref", Json("User" + id)));
    }

    resources["Users"] =
        resource("AWS::MSK::BatchScramSecret",
                 {{"ClusterArn", intrinsic_function("Ref", "Cluster")}, {"SecretArnList", secrets}});
}

} // namespace

std::string cloudformation_text(const ExportModel& it) {
    JsonObject whole{{"AWSTemplateFormatVersion", "2010-09-09"}};
    if (!it.acls.empty())
        base::make_at(whole, "Metadata.AclsToMakeByHand") = base::array_of(acl_commands(it));

    base::make_at(whole, "Parameters.Subnets.Type") = "List<AWS::EC2::Subnet::Id>";
    base::make_at(whole, "Parameters.SecurityGroups.Type") = "List<AWS::EC2::SecurityGroup::Id>";
    if (uses_mutual_tls(it)) base::make_at(whole, "Parameters.Authorities.Type") = "CommaDelimitedList";

    JsonObject& resources = base::make_object_at(whole, "Resources");
    if (!it.settings.empty()) {
        resources["Configuration"] =
            resource("AWS::MSK::Configuration", {{"Name", base::text_at(it.request, "clusterName")},
                                                 {"ServerProperties", print_properties(it.settings)}});
    }
    resources["Cluster"] = cluster_resource(it);

    for (std::size_t i = 0; i < it.topics.size(); ++i) {
        const ExportModel::Topic& topic = it.topics[i];
        JsonObject properties{{"ClusterArn", intrinsic_function("Ref", "Cluster")},
                              {"TopicName", topic.name},
                              {"PartitionCount", topic.partitions},
                              {"ReplicationFactor", topic.replication_factor}};
        if (!topic.configs.empty())
            properties["Configs"] = intrinsic_function("Fn::Base64", Json(print_properties(topic.configs)));
        resources["Topic" + identifier(topic.name, i)] = resource("AWS::MSK::Topic", std::move(properties));
    }
    if (!it.users.empty()) add_secrets(resources, it);

    YAML::Emitter out;
    emit(out, whole);
    return std::string(out.c_str()) + '\n';
}

} // namespace msk
