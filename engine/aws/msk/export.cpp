// Helpers for all export formats, and the AWS CLI and boto3 scripts.
#include "aws/msk/export_tools.h"

#include "api/acl_text.h"
#include "aws/msk/description.h"
#include "aws/msk/name_mapping.h"
#include "base/shell.h"
#include "base/text.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace msk {
namespace {

using base::Json;

/// Replaces control characters, so that a name cannot break out of a comment.
std::string replace_control_characters(std::string text) {
    std::ranges::replace_if(text, [](unsigned char c) { return c < ' '; }, '?');
    return text;
}

/// Formats a JSON or Python literal with one member per line.
std::string literal(const Json& value, bool python, std::size_t indent = 0) {
    if (const auto code = expression_code(value)) return *code;
    if (value.is_bool() && python) return value.get_bool() ? "True" : "False";

    std::vector<std::string> parts;
    if (value.is_array()) {
        for (const Json& one : value.get_array()) parts.push_back(literal(one, python, indent));
        return fmt::format("[{}]", fmt::join(parts, ", "));
    }

    if (!value.is_object() || value.get_object().empty()) return base::json_text(value);
    for (const auto& one : value.get_object()) {
        parts.push_back(fmt::format("{:{}}{}: {}", "", indent + 4, base::json_text(Json(one.key())),
                                    literal(one.value(), python, indent + 4)));
    }
    return fmt::format("{{\n{}\n{}}}", fmt::join(parts, ",\n"), std::string(indent, ' '));
}

/// Escapes text for a shell here-document so that only our own variables expand. They are marked with \x02,
/// which JSON can contain only as an escape.
std::string escape_here_document(std::string_view text) {
    std::string safe;
    for (const char c : text) {
        if (c == '$' || c == '`' || c == '\\') safe += '\\';
        safe += c == '\x02' ? '$' : c;
    }
    return safe;
}

std::string cli_text(const ExportModel& it) {
    const std::string name = base::text_at(it.request, "clusterName");
    const auto variable = [](std::string_view word) { return expression(fmt::format("\x02{}", word)); };
    base::JsonObject request = with_network_placeholders(
        it.request, variable("SUBNETS"), variable("SECURITY_GROUPS"), variable("AUTHORITIES"));

    std::string text =
        "#!/bin/sh\n# Lists are JSON: SUBNETS='[\"subnet-1\", \"subnet-2\", \"subnet-3\"]'\nset -eu\n"
        ": \"${SUBNETS:?one for each AZ}\" \"${SECURITY_GROUPS:?}\"\n\n";
    if (!it.settings.empty()) {
        text += fmt::format(
            "printf %s {} > server.properties\nconfiguration=$(aws kafka create-configuration --name {} "
            "--server-properties fileb://server.properties --query Arn --output text)\n\n",
            base::shell_quoted(print_properties(it.settings)), base::shell_quoted(name));
        base::make_at(request, "provisioned.configurationInfo") = {{"arn", expression("\"\x02"
                                                                                      "configuration\"")},
                                                                   {"revision", 1}};
    }

    text += fmt::format("cat > cluster.json <<END\n{}\nEND\n"
                        "cluster=$(aws kafka create-cluster-v2 --cli-input-json file://cluster.json --query "
                        "ClusterArn --output text)\n"
                        "state() {{ aws kafka describe-cluster-v2 --cluster-arn \"$cluster\" --query "
                        "ClusterInfo.State --output text; }}\n"
                        "while [ \"$(state)\" = CREATING ]; do sleep 5; done\n\n",
                        escape_here_document(literal(pascal_case(request), false)));
    for (const ExportModel::Topic& topic : it.topics) {
        text += fmt::format("aws kafka create-topic --cluster-arn \"$cluster\" --topic-name {} "
                            "--partition-count {} --replication-factor {}{}\n",
                            base::shell_quoted(topic.name), topic.partitions, topic.replication_factor,
                            topic.configs.empty()
                                ? ""
                                : fmt::format(" \\\n    --configs \"$(printf %s {} | base64 -w0)\"",
                                              base::shell_quoted(print_properties(topic.configs))));
    }

    if (!it.users.empty()) text += "\nkey=$(aws kms create-key --query KeyMetadata.Arn --output text)\n";
    for (std::size_t i = 0; i < it.users.size(); ++i) {
        text +=
            fmt::format("secret=$(aws secretsmanager create-secret --name {} --kms-key-id \"$key\" "
                        "--query ARN --output text \\\n"
                        "    --secret-string {}\"$(head -c 18 /dev/urandom | base64)\"'\"}}')\n"
                        "aws kafka batch-associate-scram-secret --cluster-arn \"$cluster\" "
                        "--secret-arn-list \"$secret\"\n",
                        base::shell_quoted(fmt::format("AmazonMSK_{}_{}", name, identifier(it.users[i], i))),
                        base::shell_quoted(fmt::format(R"({{"username": {}, "password": ")",
                                                       base::json_text(Json(it.users[i])))));
    }

    if (!it.acls.empty()) text += "\n# From a machine that reaches the brokers:\n";
    for (const std::string& command : acl_commands(it)) text += "# " + command + '\n';
    return text;
}

std::string boto3_text(const ExportModel& it) {
    const std::string name = base::text_at(it.request, "clusterName");
    const auto quoted = [](const std::string& text) { return base::json_text(Json(text)); };
    const auto listed = [](std::string_view word) {
        return expression(fmt::format("os.environ[\"{}\"].split(\",\")", word));
    };
    base::JsonObject request = with_network_placeholders(it.request, listed("SUBNETS"),
                                                         listed("SECURITY_GROUPS"), listed("AUTHORITIES"));

    std::string text =
        "# SUBNETS (one for each AZ) and SECURITY_GROUPS come from the environment, with commas between.\n"
        "import base64, json, os, secrets, time\nimport boto3\n\nkafka = boto3.client(\"kafka\")\n";
    if (!it.settings.empty()) {
        text += fmt::format(
            "configuration = kafka.create_configuration(Name={}, ServerProperties={}.encode())[\"Arn\"]\n",
            quoted(name), quoted(print_properties(it.settings)));
        base::make_at(request, "provisioned.configurationInfo") = {{"arn", expression("configuration")},
                                                                   {"revision", 1}};
    }

    text += fmt::format(
        "cluster = kafka.create_cluster_v2(**{})[\"ClusterArn\"]\n"
        "while kafka.describe_cluster_v2(ClusterArn=cluster)[\"ClusterInfo\"][\"State\"] == \"CREATING\":\n"
        "    time.sleep(5)\n\n",
        literal(pascal_case(request), true));
    for (const ExportModel::Topic& topic : it.topics) {
        text += fmt::format(
            "kafka.create_topic(ClusterArn=cluster, TopicName={}, PartitionCount={}, "
            "ReplicationFactor={}{})\n",
            quoted(topic.name), topic.partitions, topic.replication_factor,
            topic.configs.empty()
                ? ""
                : fmt::format(",\n                   Configs=base64.b64encode({}.encode()).decode()",
                              quoted(print_properties(topic.configs))));
    }

    if (!it.users.empty()) text += "\nkey = boto3.client(\"kms\").create_key()[\"KeyMetadata\"][\"Arn\"]\n";
    for (std::size_t i = 0; i < it.users.size(); ++i) {
        text += fmt::format(
            "secret = boto3.client(\"secretsmanager\").create_secret(\n    Name={}, KmsKeyId=key,\n"
            "    SecretString=json.dumps({{\"username\": {}, \"password\": "
            "secrets.token_urlsafe()}}))[\"ARN\"]\n"
            "kafka.batch_associate_scram_secret(ClusterArn=cluster, SecretArnList=[secret])\n",
            quoted(fmt::format("AmazonMSK_{}_{}", name, identifier(it.users[i], i))), quoted(it.users[i]));
    }

    if (!it.acls.empty()) text += "\n# From a machine that reaches the brokers:\n";
    for (const std::string& command : acl_commands(it)) text += "# " + command + '\n';
    return text;
}

} // namespace

bool uses_mutual_tls(const ExportModel& model) {
    return base::flag_at(model.request, "provisioned.clientAuthentication.tls.enabled");
}

base::JsonObject with_network_placeholders(base::JsonObject request, const Json& subnets, const Json& groups,
                                           const Json& authorities) {
    if (request.contains("serverless")) {
        base::JsonArray& networks = base::make_at(request, "serverless.vpcConfigs").emplace_array();
        networks.push_back(base::JsonObject{{"subnetIds", subnets}, {"securityGroupIds", groups}});
        return request;
    }

    base::JsonObject& provisioned = base::make_object_at(request, "provisioned");
    base::make_at(provisioned, subnets_path) = subnets;
    base::make_at(provisioned, "brokerNodeGroupInfo.securityGroups") = groups;

    if (base::flag_at(provisioned, "clientAuthentication.tls.enabled"))
        base::make_at(provisioned, "clientAuthentication.tls.certificateAuthorityArnList") = authorities;
    else if (provisioned.contains("clientAuthentication"))
        base::make_object_at(provisioned, "clientAuthentication").erase("tls");
    return request;
}

std::string identifier(std::string_view name, std::size_t index) {
    std::string letters;
    std::ranges::copy_if(name.substr(0, 64), std::back_inserter(letters),
                         [](unsigned char c) { return std::isalnum(c) != 0; });
    return fmt::format("{}{:03}", letters, index + 1);
}

std::vector<std::string> acl_commands(const ExportModel& model) {
    std::vector<std::string> commands;
    for (const api::Acl& acl : model.acls) {
        std::string kind = base::lower_case(api::kafka_name(acl.resource.kind)),
                    operation(api::kafka_name(acl.operation));
        std::ranges::replace(kind, '_', '-');
        std::erase(operation, '_');
        if (acl.resource.kind != api::ResourceKind::cluster)
            kind += ' ' + base::shell_quoted(acl.resource.name);

        std::string command =
            fmt::format("kafka-acls.sh --bootstrap-server \"$BOOTSTRAP\" --command-config client.properties "
                        "--add --{0}-principal {1} "
                        "--{0}-host {2} --operation {3} --{4} --resource-pattern-type {5}",
                        acl.allow ? "allow" : "deny", base::shell_quoted(acl.principal),
                        base::shell_quoted(acl.host), operation, kind, api::kafka_name(acl.resource.pattern));
        commands.push_back(replace_control_characters(std::move(command)));
    }

    return commands;
}

std::string export_text(Tool tool, const ExportModel& model) {
    constexpr std::array writers{cloudformation_text, terraform_text, cli_text, boto3_text};
    ExportModel it = model;
    std::vector<std::string> remarks = it.remarks;

    const auto is_used = [](const auto& place) {
        return place.value().is_object() && base::flag_at(place.value().get_object(), "enabled");
    };
    if (tool == Tool::terraform && base::value_at(it.request, "provisioned.loggingInfo.authorizerLogs")) {
        base::make_object_at(it.request, "provisioned.loggingInfo").erase("authorizerLogs");
        remarks.emplace_back(
            "aws_msk_cluster cannot set authorizer logs. Set them with aws kafka update-monitoring.");
    }
    if (std::ranges::any_of(base::object_at(it.request, "provisioned.loggingInfo.brokerLogs"), is_used) ||
        std::ranges::any_of(base::object_at(it.request, "provisioned.loggingInfo.authorizerLogs"), is_used)) {
        remarks.emplace_back("The log group, bucket or stream that brokers deliver their logs to is not "
                             "created here. It must already exist.");
    }

    if (it.request.contains("serverless") && tool != Tool::terraform && !it.topics.empty()) {
        remarks.emplace_back("The MSK API cannot create topics on Serverless. Run this on a machine that can "
                             "connect to the brokers:");
        for (const ExportModel::Topic& topic : std::exchange(it.topics, {})) {
            std::string& command = remarks.emplace_back(
                fmt::format("kafka-topics.sh --bootstrap-server \"$BOOTSTRAP\" --command-config "
                            "client.properties --create --topic {} --partitions {}",
                            base::shell_quoted(topic.name), topic.partitions));
            for (const auto& [key, value] : topic.configs)
                command += " --config " + base::shell_quoted(key + '=' + value);
        }
    }

    std::string text = writers.at(static_cast<std::size_t>(tool))(it);
    if (!remarks.empty()) text += '\n';
    for (const std::string& remark : remarks) text += "# " + replace_control_characters(remark) + '\n';
    return text;
}

} // namespace msk
