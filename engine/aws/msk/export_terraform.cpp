#include "aws/msk/export_tools.h"

#include "api/acl_text.h"
#include "aws/msk/hcl.h"
#include "aws/msk/name_mapping.h"
#include "base/text.h"

#include <fmt/format.h>

namespace msk {
namespace {

using base::JsonObject;

std::string resource_block(std::string_view type, std::string_view name, const JsonObject& body) {
    return hcl_block(fmt::format(R"(resource "{}" "{}")", type, name), body);
}

/// Converts "DESCRIBE_CONFIGS" to "DescribeConfigs", as the provider expects.
std::string title_case(std::string_view word) {
    std::string title;
    for (const std::string& part : base::split(word, '_'))
        title += part == "ID" ? part : part[0] + base::lower_case(part.substr(1));
    return title;
}

std::string cluster_block(const ExportModel& it) {
    const base::Json subnets(expression("var.subnets")), groups(expression("var.security_groups"));
    const JsonObject request =
        with_network_placeholders(it.request, subnets, groups, expression("var.authorities"));

    JsonObject body{{"cluster_name", base::text_at(request, "clusterName")}};
    if (request.contains("tags")) body["tags"] = request.at("tags");

    if (request.contains("serverless")) {
        body["vpc_config"] = {{"subnet_ids", subnets}, {"security_group_ids", groups}};
        base::make_at(body, "client_authentication.sasl.iam.enabled") = true;
        return resource_block("aws_msk_serverless_cluster", "main", body);
    }

    base::merge(body, to_terraform(base::object_at(request, "provisioned")));
    if (!it.settings.empty()) {
        body["configuration_info"] = {{"arn", expression("aws_msk_configuration.main.arn")},
                                      {"revision", expression("aws_msk_configuration.main.latest_revision")}};
    }
    return resource_block("aws_msk_cluster", "main", body);
}

std::string user_blocks(const ExportModel& it) {
    std::string text =
        resource_block("aws_kms_key", "secrets", {{"description", "Encrypts the SCRAM secrets"}});
    text += hcl_block(R"(variable "passwords")",
                      {{"description", "By user"}, {"type", expression("map(string)")}, {"sensitive", true}});

    base::JsonArray secrets;
    for (std::size_t i = 0; i < it.users.size(); ++i) {
        const std::string id = identifier(it.users[i], i), name = "user_" + id;
        text += resource_block(
            "aws_secretsmanager_secret", name,
            {{"name", fmt::format("AmazonMSK_{}_{}", base::text_at(it.request, "clusterName"), id)},
             {"kms_key_id", expression("aws_kms_key.secrets.key_id")}});
        text += resource_block(
            "aws_secretsmanager_secret_version", name,
            {{"secret_id", expression(fmt::format("aws_secretsmanager_secret.{}.id", name))},
             {"secret_string",
              expression(fmt::format("jsonencode({{ username = {0}, password = var.passwords[{0}] }})",
                                     hcl_value(base::Json(it.users[i]))))}});
        secrets.emplace_back(expression(fmt::format("aws_secretsmanager_secret_version.{}.arn", name)));
    }

    return text + resource_block("aws_msk_scram_secret_association", "main",
                                 {{"cluster_arn", expression("aws_msk_cluster.main.arn")},
                                  {"secret_arn_list", secrets}});
}

/// MSK's API manages only the topics of a provisioned cluster.
std::string terraform_topic_block(const ExportModel& it, std::size_t index) {
    const ExportModel::Topic& topic = it.topics[index];
    const std::string name = "topic_" + identifier(topic.name, index);
    JsonObject body{{"name", topic.name}, {"replication_factor", topic.replication_factor}}, configs;
    for (const auto& [key, value] : topic.configs) configs[key] = value;

    if (it.request.contains("serverless")) {
        body["partitions"] = topic.partitions;
        if (!configs.empty()) body["config"] = configs;
        return resource_block("kafka_topic", name, body);
    }

    body["partition_count"] = topic.partitions;
    body["cluster_arn"] = expression("aws_msk_cluster.main.arn");
    if (!configs.empty()) body["configs"] = base::json_text(configs);
    return resource_block("aws_msk_topic", name, body);
}

} // namespace

std::string terraform_text(const ExportModel& it) {
    std::string text;
    if ((!it.topics.empty() && it.request.contains("serverless")) || !it.acls.empty()) {
        text += "# The kafka_* resources use the Kafka protocol. Configure the broker connection of "
                "the provider \"kafka\".\n"
                "terraform {\n  required_providers {\n    kafka = { source = \"Mongey/kafka\" }\n  }\n}\n\n";
    }
    for (const std::string_view name : {"subnets", "security_groups", "authorities"}) {
        if (name != "authorities" || uses_mutual_tls(it))
            text += hcl_block(fmt::format(R"(variable "{}")", name), {{"type", expression("list(string)")}});
    }

    if (!it.settings.empty()) {
        text += resource_block("aws_msk_configuration", "main",
                               {{"name", base::text_at(it.request, "clusterName")},
                                {"server_properties", print_properties(it.settings)}});
    }
    text += cluster_block(it);
    if (!it.users.empty()) text += user_blocks(it);
    for (std::size_t i = 0; i < it.topics.size(); ++i) text += terraform_topic_block(it, i);

    for (std::size_t i = 0; i < it.acls.size(); ++i) {
        const api::Acl& acl = it.acls[i];
        text += resource_block(
            "kafka_acl", "acl_" + identifier({}, i),
            {{"resource_type", title_case(api::kafka_name(acl.resource.kind))},
             {"resource_name", acl.resource.name},
             {"resource_pattern_type_filter", title_case(api::kafka_name(acl.resource.pattern))},
             {"acl_principal", acl.principal},
             {"acl_host", acl.host},
             {"acl_operation", title_case(api::kafka_name(acl.operation))},
             {"acl_permission_type", acl.allow ? "Allow" : "Deny"}});
    }

    text.pop_back();
    return text;
}

} // namespace msk
