#include "aws/msk/name_mapping.h"

#include "aws/msk/description.h"
#include "base/text.h"

#include <algorithm>

namespace msk {
namespace {

base::Json convert_key_case(const base::Json& value, bool capital) {
    if (value.is_array()) {
        base::JsonArray array;
        for (const base::Json& one : value.get_array()) array.push_back(convert_key_case(one, capital));
        return array;
    }

    if (!value.is_object()) return value;
    base::JsonObject object;
    for (const auto& member : value.get_object()) {
        std::string key = member.key() == "EBSStorageInfo" ? "ebsStorageInfo" : std::string(member.key());
        if (!key.empty())
            key[0] = capital ? static_cast<char>(std::toupper(key[0])) : base::lower_case(key[0]);
        object[key] =
            base::lower_case(key) == "tags" ? member.value() : convert_key_case(member.value(), capital);
    }
    return object;
}

/// The path of the volume size before version 5 of Terraform's AWS provider.
constexpr std::string_view legacy_volume_size_path = "broker_node_group_info.ebs_volume_size";

constexpr std::pair<std::string_view, std::string_view> terraform_paths[] = {
    {"kafkaVersion", "kafka_version"},
    {"numberOfBrokerNodes", "number_of_broker_nodes"},
    {"enhancedMonitoring", "enhanced_monitoring"},
    {"storageMode", "storage_mode"},
    {instance_type_path, "broker_node_group_info.instance_type"},
    {subnets_path, "broker_node_group_info.client_subnets"},
    {"brokerNodeGroupInfo.securityGroups", "broker_node_group_info.security_groups"},
    {volume_size_path, "broker_node_group_info.storage_info.ebs_storage_info.volume_size"},
    {"brokerNodeGroupInfo.storageInfo.ebsStorageInfo.provisionedThroughput.enabled",
     "broker_node_group_info.storage_info.ebs_storage_info.provisioned_throughput.enabled"},
    {"brokerNodeGroupInfo.storageInfo.ebsStorageInfo.provisionedThroughput.volumeThroughput",
     "broker_node_group_info.storage_info.ebs_storage_info.provisioned_throughput.volume_throughput"},
    {client_broker_path, "encryption_info.encryption_in_transit.client_broker"},
    {in_cluster_path, "encryption_info.encryption_in_transit.in_cluster"},
    {"clientAuthentication.unauthenticated.enabled", "client_authentication.unauthenticated"},
    {"clientAuthentication.sasl.iam.enabled", "client_authentication.sasl.iam"},
    {"clientAuthentication.sasl.scram.enabled", "client_authentication.sasl.scram"},
    {"clientAuthentication.tls.certificateAuthorityArnList",
     "client_authentication.tls.certificate_authority_arns"},
    {jmx_exporter_path, "open_monitoring.prometheus.jmx_exporter.enabled_in_broker"},
    {node_exporter_path, "open_monitoring.prometheus.node_exporter.enabled_in_broker"},
    {"loggingInfo.brokerLogs.cloudWatchLogs.enabled", "logging_info.broker_logs.cloudwatch_logs.enabled"},
    {"loggingInfo.brokerLogs.cloudWatchLogs.logGroup", "logging_info.broker_logs.cloudwatch_logs.log_group"},
    {"loggingInfo.brokerLogs.firehose.enabled", "logging_info.broker_logs.firehose.enabled"},
    {"loggingInfo.brokerLogs.firehose.deliveryStream", "logging_info.broker_logs.firehose.delivery_stream"},
    {"loggingInfo.brokerLogs.s3.enabled", "logging_info.broker_logs.s3.enabled"},
    {"loggingInfo.brokerLogs.s3.bucket", "logging_info.broker_logs.s3.bucket"},
    {"loggingInfo.brokerLogs.s3.prefix", "logging_info.broker_logs.s3.prefix"},
    // As proposed in hashicorp/terraform-provider-aws#49523. The export leaves these out.
    {"loggingInfo.authorizerLogs.cloudWatchLogs.enabled",
     "logging_info.authorizer_logs.cloudwatch_logs.enabled"},
    {"loggingInfo.authorizerLogs.cloudWatchLogs.logGroup",
     "logging_info.authorizer_logs.cloudwatch_logs.log_group"},
    {"loggingInfo.authorizerLogs.firehose.enabled", "logging_info.authorizer_logs.firehose.enabled"},
    {"loggingInfo.authorizerLogs.firehose.deliveryStream",
     "logging_info.authorizer_logs.firehose.delivery_stream"},
    {"loggingInfo.authorizerLogs.s3.enabled", "logging_info.authorizer_logs.s3.enabled"},
    {"loggingInfo.authorizerLogs.s3.bucket", "logging_info.authorizer_logs.s3.bucket"},
    {"loggingInfo.authorizerLogs.s3.prefix", "logging_info.authorizer_logs.s3.prefix"},
};

} // namespace

base::Json pascal_case(const base::Json& value) {
    return convert_key_case(value, true);
}

base::Json camel_case(const base::Json& value) {
    return convert_key_case(value, false);
}

base::Json expression(std::string_view code) {
    return base::JsonArray{nullptr, code};
}

std::optional<std::string> expression_code(const base::Json& value) {
    const base::JsonArray* parts = value.if_array();
    if (!parts || parts->size() != 2 || !parts->front().is_null()) return std::nullopt;
    return std::string(parts->back().as_string());
}

base::JsonObject to_terraform(const base::JsonObject& provisioned) {
    base::JsonObject resource;
    for (const auto& [api, terraform] : terraform_paths) {
        if (const base::Json* value = base::value_at(provisioned, api))
            base::make_at(resource, terraform) = *value;
    }
    return resource;
}

base::JsonObject from_terraform(const base::JsonObject& resource) {
    base::JsonObject provisioned;
    for (const auto& [api, terraform] : terraform_paths) {
        if (const base::Json* value = base::value_at(resource, terraform))
            base::make_at(provisioned, api) = *value;
    }
    if (const base::Json* size = base::value_at(resource, legacy_volume_size_path))
        base::make_at(provisioned, volume_size_path) = *size;
    return provisioned;
}

std::map<std::string, int> unsupported_terraform_paths(const base::JsonObject& resource,
                                                       const SourceLines& lines, const std::string& within) {
    std::map<std::string, int> unread;
    for (const auto& member : resource) {
        const std::string path = within + std::string(member.key());
        const auto is_it = [&](const auto& known) { return known.second == path; };
        const auto is_in_it = [&](const auto& known) { return known.second.starts_with(path + '.'); };

        if (path == legacy_volume_size_path || std::ranges::any_of(terraform_paths, is_it)) continue;
        if (member.value().is_object() &&
            (path == "dynamic" || std::ranges::any_of(terraform_paths, is_in_it))) {
            unread.merge(
                unsupported_terraform_paths(member.value().get_object(), lines[member.key()], path + '.'));
        } else {
            unread.emplace(path, lines[member.key()].line);
        }
    }

    return unread;
}

} // namespace msk
