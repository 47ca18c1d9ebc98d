#include "msk/import.h"

#include "base/text.h"
#include "msk/description.h"
#include "msk/hcl.h"
#include "msk/spelling.h"
#include "view/acl_text.h"

#include <boost/json/parse.hpp>
#include <fmt/format.h>
#include <set>
#include <yaml-cpp/yaml.h>

namespace msk {
namespace {

using base::Json;
using base::JsonObject;
using base::object_at;
using base::text_at;

base::Error unreadable(std::string sentence) {
    return {kafka::ErrorCode::invalid_request, std::move(sentence)};
}

/// `room`: aliases can make a short text endless.
Json json_of(const YAML::Node& node, int& room, int depth = 0) {
    if (--room < 0 || depth > 64) throw YAML::Exception(node.Mark(), "too much is nested here");
    Json value;
    if (node.IsMap()) {
        JsonObject& object = value.emplace_object();
        for (const auto& member : node)
            object[member.first.Scalar()] = json_of(member.second, room, depth + 1);
    } else if (node.IsSequence()) {
        base::JsonArray& array = value.emplace_array();
        for (const YAML::Node& one : node) array.push_back(json_of(one, room, depth + 1));
    } else if (node.IsScalar()) {
        boost::json::error_code error;
        if (node.Tag() == "?") value = boost::json::parse(node.Scalar(), error);
        if (!value.is_bool() && !value.is_int64()) value = node.Scalar();
    }
    if (node.Tag().size() < 2 || node.Tag()[0] != '!') return value;
    JsonObject call;
    call[node.Tag() == "!Ref" ? "Ref" : "Fn::" + node.Tag().substr(1)] = std::move(value);
    return call;
}

/// Puts defaults where parameters and variables stand, and takes out what would have to be computed.
class Resolver {
public:
    /// `known`: by the name in a Ref, or by "${var.name}".
    Resolver(JsonObject known, bool interpolates, std::vector<std::string>& guesses)
        : known_(std::move(known)), interpolates_(interpolates), guesses_(guesses) {}

    Json resolved(const Json& value, std::string_view key) const {
        if (const Json* plain = value.is_object() ? value.get_object().if_contains("Fn::Base64") : nullptr)
            return resolved(*plain, key);
        if (const auto name = reference_in(value)) {
            if (const Json* known = known_.if_contains(*name); known && !reference_in(*known)) return *known;
            const std::string what = base::lower_case(key);
            // What is of AWS's own has no meaning here anyway.
            if (what.find("subnet") == what.npos && what.find("group") == what.npos &&
                what.find("arn") == what.npos && what != "revision")
                guesses_.push_back(fmt::format("{} = {} is computed or has no default: it was left out, and "
                                               "the Summary shows what holds instead.",
                                               key, base::json_text(value)));
            return {};
        }
        if (value.is_array()) {
            base::JsonArray array;
            for (const Json& one : value.get_array()) {
                Json known = resolved(one, key);
                array.push_back(known.is_null() ? Json(fmt::format("imported-{}", array.size() + 1)) : known);
            }
            return array;
        }
        if (!value.is_object()) return value;
        JsonObject object;
        for (const auto& member : value.get_object())
            if (Json known = resolved(member.value(), member.key()); !known.is_null())
                object[member.key()] = known;
        return object;
    }

private:
    /// Empty: it is computed.
    std::optional<std::string> reference_in(const Json& value) const {
        if (interpolates_ && value.is_string() && value.get_string().find("${") != boost::json::string::npos)
            return std::string(value.get_string());
        if (!value.is_object() || value.get_object().size() != 1) return std::nullopt;
        const auto key = value.get_object().begin()->key();
        return key == "Ref" || key.starts_with("Fn::") ? std::optional(text_at(value.get_object(), "Ref"))
                                                       : std::nullopt;
    }

    JsonObject known_;
    bool interpolates_;
    std::vector<std::string>& guesses_;
};

/// Of parameters or variables, under their names in this `form`.
JsonObject defaults_of(const JsonObject& declared, const char* key, std::string_view form) {
    JsonObject known;
    for (const auto& one : declared)
        if (const Json* value = one.value().is_object() ? one.value().get_object().if_contains(key) : nullptr)
            known[fmt::format(fmt::runtime(form), std::string_view(one.key()))] = *value;
    return known;
}

void say_left_out(Imported& imported, const std::set<std::string>& types) {
    if (!types.empty())
        imported.guesses.push_back(
            fmt::format("Only a cluster, its configuration, topics and ACLs are imported, not: {}.",
                        fmt::join(types, ", ")));
}

/// Of a member that is a number, or a text that says one.
std::int64_t count_at(const JsonObject& object, std::string_view path, std::int64_t otherwise) {
    const std::string written = text_at(object, path);
    return written.empty() ? base::number_at(object, path, otherwise) : std::atoll(written.c_str());
}

/// In the words of any tool. What has no name of its own, in a loop say, is left out: the resolver has said
/// so.
void take_topic(Imported& imported, const JsonObject& it) {
    const auto count = [&it](std::initializer_list<std::string_view> keys) {
        std::int64_t found = -1; // the broker's default
        for (const std::string_view key : keys) found = count_at(it, key, found);
        return static_cast<std::int32_t>(std::clamp<std::int64_t>(found, -1, INT16_MAX));
    };
    Blueprint::Topic topic{text_at(it, "topicName", text_at(it, "name")),
                           count({"partitionCount", "partition_count", "partitions"}),
                           count({"replicationFactor", "replication_factor"}),
                           {}};
    if (topic.name.empty()) return;
    for (const auto& one : object_at(it, "config"))
        topic.configs[one.key()] =
            one.value().is_string() ? std::string(one.value().get_string()) : base::json_text(one.value());
    if (const auto lines = parse_properties(text_at(it, "configs")))
        topic.configs.insert(lines->begin(), lines->end());
    else
        imported.guesses.push_back(
            fmt::format("The settings of the topic {} were left out: {}", topic.name, lines.error().detail));
    imported.topics.push_back(std::move(topic));
}

/// "DESCRIBE_CONFIGS" of "DescribeConfigs".
std::string kafka_word(std::string_view title) {
    std::string word;
    for (std::size_t i = 0; i < title.size(); ++i) {
        if (i > 0 && std::isupper(static_cast<unsigned char>(title[i])) &&
            std::islower(static_cast<unsigned char>(title[i - 1])))
            word += '_';
        word += static_cast<char>(std::toupper(static_cast<unsigned char>(title[i])));
    }
    return word;
}

/// Of Terraform's kafka_acl, by way of the list that Kafka's tools print.
void take_acl(Imported& imported, std::string_view label, const JsonObject& it) {
    const auto word = [&it](std::string_view key, std::string_view otherwise = {}) {
        return kafka_word(text_at(it, key, otherwise));
    };
    const auto acls = view::parse_acl_list(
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
        imported.guesses.push_back(fmt::format("The ACL {} is not whole: it was left out.", label));
}

/// From a cluster whose members stand side by side, as in version 1 of the API.
void take_flat(Imported& imported, const JsonObject& flat, bool serverless) {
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
    if (provisioned.contains("encryptionInfo") &&
        base::make_object_at(provisioned, "encryptionInfo").erase("encryptionAtRest") > 0)
        imported.guesses.emplace_back("Its key at rest is AWS's: here the volumes are not encrypted.");
    base::make_object_at(provisioned, "brokerNodeGroupInfo")
        .erase("connectivityInfo"); // no import opens a port to others
}

std::string take_template(Imported& imported, const JsonObject& root) {
    const Resolver resolver(defaults_of(object_at(root, "Parameters"), "Default", "{}"), false,
                            imported.guesses);
    std::string properties;
    std::set<std::string> others;
    for (const auto& entry : object_at(root, "Resources")) {
        if (!entry.value().is_object()) continue;
        const std::string type = text_at(entry.value().get_object(), "Type");
        const bool is_cluster = type == "AWS::MSK::Cluster" || type == "AWS::MSK::ServerlessCluster";
        if (type != "AWS::MSK::Configuration" && type != "AWS::MSK::Topic" &&
            !(is_cluster && imported.request.empty())) {
            others.insert(type);
            continue;
        }
        const Json said =
            camel_case(resolver.resolved(object_at(entry.value().get_object(), "Properties"), "Properties"));
        if (!said.is_object()) continue;
        if (is_cluster)
            take_flat(imported, said.get_object(), type != "AWS::MSK::Cluster");
        else if (type == "AWS::MSK::Topic")
            take_topic(imported, said.get_object());
        else
            properties = text_at(said.get_object(), "serverProperties");
    }
    say_left_out(imported, others);
    return properties;
}

std::string take_terraform(Imported& imported, const JsonObject& root) {
    JsonObject known = defaults_of(object_at(root, "variable"), "default", "${{var.{}}}");
    for (const auto& local : object_at(root, "locals"))
        known[fmt::format("${{local.{}}}", std::string_view(local.key()))] = local.value();
    const Resolver resolver(std::move(known), true, imported.guesses);
    std::set<std::string> others;
    for (const auto& type : object_at(root, "resource")) others.emplace(type.key());
    for (const char* taken : {"aws_msk_cluster", "aws_msk_serverless_cluster", "aws_msk_configuration",
                              "aws_msk_topic", "kafka_topic", "kafka_acl"})
        others.erase(taken);
    say_left_out(imported, others);
    for (const std::string type : {"aws_msk_topic", "kafka_topic", "kafka_acl"})
        for (const auto& one : object_at(root, "resource." + type)) {
            const Json said = resolver.resolved(one.value(), type);
            if (said.is_object() && type == "kafka_acl")
                take_acl(imported, one.key(), said.get_object());
            else if (said.is_object())
                take_topic(imported, said.get_object());
        }
    const auto first = [&](const std::string& type) {
        const JsonObject& all = object_at(root, "resource." + type);
        const Json one = all.empty() ? Json() : resolver.resolved(all.begin()->value(), type);
        return one.is_object() ? std::optional(one.get_object()) : std::nullopt;
    };
    const auto provisioned = first("aws_msk_cluster");
    if (const auto cluster = provisioned ? provisioned : first("aws_msk_serverless_cluster")) {
        JsonObject flat = from_terraform(*cluster);
        flat["clusterName"] = text_at(*cluster, "cluster_name");
        flat["tags"] = object_at(*cluster, "tags");
        take_flat(imported, flat, !provisioned);
    }
    return text_at(first("aws_msk_configuration").value_or(JsonObject()), "server_properties");
}

/// What a CreateClusterV2 cannot do without.
void complete(JsonObject& request) {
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
    Imported imported;
    std::string properties;
    if (text.find("resource \"") != text.npos && !base::parse_object(text)) {
        const auto root = parse_hcl(text);
        if (!root) return root.error();
        properties = take_terraform(imported, *root);
    } else {
        Json root;
        try {
            int room = 200'000;
            root = json_of(YAML::Load(std::string(text)), room);
        } catch (const YAML::Exception& error) {
            return unreadable(
                fmt::format("Line {} is neither JSON nor YAML: {}.", error.mark.line + 1, error.msg));
        }
        if (root.is_object()) {
            properties = take_template(imported, root.get_object());
            JsonObject info = object_at(camel_case(root).get_object(), "clusterInfo");
            base::merge(info, JsonObject(object_at(info, "provisioned")));
            if (!info.empty()) take_flat(imported, info, info.contains("serverless"));
        }
    }
    if (imported.request.empty())
        return unreadable(
            "There is no cluster in it: no ClusterInfo, no AWS::MSK::Cluster and no aws_msk_cluster.");
    auto settings = parse_properties(properties);
    if (!settings) return unreadable("Of its server properties: " + settings.error().detail);
    imported.settings = std::move(*settings);
    complete(imported.request);
    return imported;
}

} // namespace msk
