// MSK operations that create, describe, tag and delete clusters.
#include "api/analysis/reach.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/service.h"
#include "aws/msk/description.h"
#include "base/text.h"
#include "kafka/iam/sigv4.h"
#include "kafka/iam/times.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

constexpr std::int64_t max_account_brokers = 90, max_serverless_clusters = 10;

void check_quotas(const MskStore& store, msk::ClusterType added) {
    std::int64_t brokers = 0, serverless = 0;
    for (const auto& [arn, cluster] : store.clusters) {
        brokers += cluster.info.provisioned ? cluster.info.provisioned->broker_count : 0;
        serverless += cluster.info.serverless ? 1 : 0;
    }
    if (added == msk::ClusterType::serverless ? serverless > max_serverless_clusters
                                              : brokers > max_account_brokers)
        throw_bad_request("clusterName",
                          fmt::format("An account can have at most {} brokers and {} serverless clusters.",
                                      max_account_brokers, max_serverless_clusters));
}

void apply_provisioned_request(const Call& call, Cluster& cluster, const JsonObject& request) {
    auto read = msk::provisioned_from_request(request, call.region);
    if (!read) throw_bad_request("provisioned", read.error().detail);
    msk::Provisioned& provisioned = *read;
    const msk::Properties configured = request.contains("configurationInfo")
                                           ? resolve_configuration(call, provisioned.software.configuration)
                                           : msk::Properties();
    if (provisioned.connectivity.public_access != msk::PublicAccess::disabled)
        throw_bad_request("publicAccess",
                          "When creating a cluster, the only valid value for the Type parameter in "
                          "PublicAccess is DISABLED.");
    std::string& key = provisioned.encryption.kms_key;
    if (key.ends_with(msk::default_key)) key.clear();
    if (const auto violation = msk::validate_provisioned(provisioned))
        throw_bad_request(violation->parameter, violation->message);
    check_kafka_version(call, "kafkaVersion", provisioned.software.kafka_version);
    if (const KmsKey* known = call.store().kms.find(key); known && known->disabled)
        throw_bad_request(
            "dataVolumeKMSKeyId",
            fmt::format("The key {} is disabled or pending deletion. Enable it first.", known->arn));
    resolve_dependencies(call, provisioned);
    provisioned.zone_ids = zone_ids_of(call, provisioned.subnets);
    if (!key.empty())
        cluster.master_key =
            (call.gateway.options().folder / "keys" / (iam::sha256_hex(key).substr(0, 32) + ".key")).string();
    cluster.info.provisioned = provisioned;
    cluster.settings =
        broker_settings(msk::default_settings(cluster.info), configured, provisioned.software.kafka_version);
    cluster.work = PendingWork{.since = call.now, .minutes = 25, .wanted = provisioned, .monitoring = true};
}

void apply_serverless_request(const Call& call, Cluster& cluster, const JsonObject& request) {
    msk::Serverless serverless;
    call.require_valid(base::read_json(request, serverless, "serverless"));
    if (!serverless.iam)
        throw_bad_request("clientAuthentication", "A serverless cluster must use SASL/IAM authentication.");
    if (serverless.vpc_configs.empty() || serverless.vpc_configs.size() > 5)
        throw_bad_request("vpcConfigs", "A serverless cluster must have 1 to 5 VPC configurations.");
    for (const msk::VpcConfig& network : serverless.vpc_configs) {
        if (network.subnets.size() < 2)
            throw_bad_request("subnetIds", "Specify at least two subnets in different Availability Zones.");
        resolve_network(call, network.subnets, network.security_groups.value_or(std::vector<std::string>()));
    }
    cluster.info.serverless = std::move(serverless);
    cluster.work = PendingWork{.since = call.now, .minutes = 2};
}

JsonObject create_cluster_v1(Call& call) {
    JsonObject request = only(call.in, {"clusterName", "tags"}), provisioned = call.in;
    provisioned.erase("clusterName");
    provisioned.erase("tags");
    request["provisioned"] = std::move(provisioned);
    return only(to_json(create_cluster(call, request).info), {"clusterArn", "clusterName", "state"});
}

JsonObject create_cluster_v2(Call& call) {
    return only(to_json(create_cluster(call, call.in).info),
                {"clusterArn", "clusterName", "state", "clusterType"});
}

JsonObject delete_cluster(Call& call) {
    Cluster& cluster = cluster_of(call);
    msk::ClusterInfo& info = cluster.info;
    if (call.text("currentVersion", info.current_version) != info.current_version)
        throw_bad_request(
            "currentVersion",
            "The version of the cluster isn't current. Check the current version and try again.");
    if (info.state == msk::ClusterState::updating || info.state == msk::ClusterState::rebooting_broker)
        throw_bad_request("clusterArn",
                          fmt::format("You can't delete cluster in {} state.", base::enum_name(info.state)));
    if (info.state != msk::ClusterState::deleting)
        cluster.work = PendingWork{.since = call.now, .minutes = 5};
    info.state = msk::ClusterState::deleting;
    return {{"clusterArn", info.arn}, {"state", base::enum_name(info.state)}};
}

/// Throws for a serverless cluster, which the V1 operations do not support.
const msk::Provisioned& require_provisioned(const msk::ClusterInfo& info) {
    if (!info.provisioned)
        throw_bad_request("clusterArn",
                          "This operation cannot be performed on serverless clusters. Use the V2 operation.");
    return *info.provisioned;
}

JsonObject to_v1_cluster_info(const msk::ClusterInfo& info) {
    JsonObject out = to_json(info);
    out.erase("provisioned");
    out.erase("clusterType");
    base::merge(out, to_json(require_provisioned(info)));
    return out;
}

std::string host_of(const std::string& address) {
    return address.substr(0, address.rfind(':'));
}

/// Scripts pass these strings on, so they name the controllers. Nothing listens on ZooKeeper's ports.
void add_zookeeper_strings(msk::Provisioned& provisioned, const api::RowStore& rows) {
    if (msk::is_kraft(provisioned.software.kafka_version) || rows.controllers.empty()) return;
    std::vector<std::string> hosts;
    for (const auto& [key, controller] : rows.controllers) hosts.push_back(host_of(controller.address));
    provisioned.other_members["zookeeperConnectString"] = fmt::format("{}:2181", fmt::join(hosts, ":2181,"));
    provisioned.other_members["zookeeperConnectStringTls"] =
        fmt::format("{}:2182", fmt::join(hosts, ":2182,"));
}

/// Scripts expect a KMS key on every provisioned cluster. The UI gets one only if the cluster is encrypted.
msk::ClusterInfo cluster_info(const Call& call, const Cluster& cluster) {
    msk::ClusterInfo info = live_cluster_info(call.gateway, cluster);
    if (!call.by_owner && info.provisioned && info.provisioned->encryption.kms_key.empty())
        info.provisioned->encryption.kms_key = call.arn("kms", msk::default_key);
    if (const ClusterReconciler* reconciler = call.gateway.reconciler(info.arn);
        reconciler && reconciler->is_running() && info.provisioned)
        add_zookeeper_strings(*info.provisioned, reconciler->rows());
    return info;
}

JsonObject describe_cluster_v2(Call& call) {
    return {{"clusterInfo", to_json(cluster_info(call, cluster_of(call)))}};
}

JsonObject describe_cluster_v1(Call& call) {
    return {{"clusterInfo", to_v1_cluster_info(cluster_info(call, cluster_of(call)))}};
}

template <bool v2>
JsonObject list_clusters(Call& call) {
    const std::string type = v2 ? call.text("clusterTypeFilter", "ALL") : "PROVISIONED";
    JsonArray all;
    for (const Cluster* cluster : call.clusters()) {
        const msk::ClusterInfo info = cluster_info(call, *cluster);
        if (info.name.starts_with(call.text("clusterNameFilter")) &&
            (type == "ALL" || type == base::enum_name(info.type())))
            all.push_back(v2 ? to_json(info) : to_v1_cluster_info(info));
    }
    return call.page("clusterInfoList", all);
}

bool has_private_connectivity(const msk::ClusterInfo& info, api::ListenerKind kind) {
    constexpr const char* methods[] = {nullptr, "tls", "sasl.scram", nullptr, "sasl.iam"};
    const char* const method = methods[static_cast<std::size_t>(kind)];
    return method && info.provisioned &&
           flag_at(info.provisioned->connectivity.other_members,
                   fmt::format("vpcConnectivity.clientAuthentication.{}.enabled", method));
}

JsonObject bootstrap_brokers(Call& call) {
    const Cluster& cluster = cluster_of(call, false);
    if (const msk::ClusterState state = live_cluster_info(call.gateway, cluster).state;
        state == msk::ClusterState::creating || state == msk::ClusterState::deleting ||
        state == msk::ClusterState::failed)
        throw_bad_request("clusterArn",
                          fmt::format("You can't get bootstrap broker nodes for a cluster in {} state.",
                                      base::enum_name(state)));
    const std::size_t max_brokers = cluster.info.serverless ? 1 : 3;
    const api::RowStore& rows = running_reconciler(call, cluster).rows();
    const auto is_online = [&rows, reach = api::Reach(rows)](const std::string& address) {
        return std::ranges::none_of(rows.brokers, [&](const auto& it) {
            return host_of(it.second.address) == host_of(address) && !reach.online(it.second.id);
        });
    };
    JsonObject out;
    for (const api::ListenerRow& listener : rows.cluster.security.listeners) {
        constexpr const char* suffixes[] = {"", "Tls", "SaslScram", nullptr, "SaslIam"};
        const char* const suffix = suffixes[static_cast<std::size_t>(listener.kind)];
        const auto add = [&](std::string_view reach, const std::string& all) {
            std::vector<std::string> some = base::split(all, ',');
            if (some.size() > max_brokers) std::ranges::stable_partition(some, is_online);
            some.resize(std::min(some.size(), max_brokers));
            if (suffix && !some.empty())
                out[fmt::format("bootstrapBrokerString{}{}", reach, suffix)] =
                    fmt::format("{}", fmt::join(some, ","));
        };
        add("", listener.bootstrap);
        if (has_private_connectivity(cluster.info, listener.kind)) add("VpcConnectivity", listener.bootstrap);
        if (listener.kind != api::ListenerKind::plaintext) add("Public", listener.public_bootstrap);
    }
    return out;
}

JsonObject list_nodes(Call& call) {
    const Cluster& cluster = cluster_of(call);
    const msk::ClusterInfo info = live_cluster_info(call.gateway, cluster);
    const msk::Provisioned& provisioned = require_provisioned(info);
    const api::RowStore& rows = running_reconciler(call, cluster).rows();
    const std::vector<std::string>& subnets = provisioned.subnets;
    JsonArray all;
    for (const auto& [key, broker] : rows.brokers) {
        const auto& azs = rows.cluster.layout.azs;
        const auto az =
            static_cast<std::size_t>(std::ranges::find(azs, broker.az, &api::AzLayout::name) - azs.begin());
        std::string arn = fmt::format("{}/{}", info.arn, broker.id);
        arn.replace(arn.find(":cluster/"), 9, ":broker/");
        const JsonObject node{{"brokerId", broker.id},
                              {"clientVpcIpAddress", host_of(broker.address)},
                              {"clientSubnet", az < subnets.size() ? subnets[az] : ""},
                              {"attachedENIId", "eni-" + iam::sha256_hex(arn).substr(0, 17)},
                              {"endpoints", base::array_of({host_of(broker.address)})},
                              {"currentBrokerSoftwareInfo", to_json(provisioned.software)}};
        all.push_back(JsonObject{{"nodeType", "BROKER"},
                                 {"nodeARN", arn},
                                 {"addedToClusterTime", info.creation_time},
                                 {"instanceType", provisioned.instance_type},
                                 {"brokerNodeInfo", node}});
    }
    if (msk::is_kraft(provisioned.software.kafka_version))
        for (const auto& [key, controller] : rows.controllers)
            make_at(all.emplace_back(JsonObject()).get_object(), "controllerNodeInfo.endpoints") =
                base::array_of({host_of(controller.address)});
    return call.page("nodeInfoList", all);
}

JsonObject list_versions(Call& call) {
    JsonArray all;
    for (const msk::KafkaVersion& version : msk::kafka_versions())
        all.push_back(
            JsonObject{{"version", version.name}, {"status", version.deprecated ? "DEPRECATED" : "ACTIVE"}});
    return call.page("kafkaVersions", all);
}

JsonObject compatible_versions(Call& call) {
    const std::string own = call.in.contains("clusterArn")
                                ? require_provisioned(cluster_of(call).info).software.kafka_version
                                : "";
    JsonArray all;
    const auto add = [&all](std::string_view source) {
        all.push_back(JsonObject{{"sourceVersion", source},
                                 {"targetVersions", base::array_of(msk::upgrade_versions(source))}});
    };
    if (!own.empty())
        add(own);
    else
        for (const msk::KafkaVersion& version : msk::kafka_versions()) add(version.name);
    return {{"compatibleKafkaVersions", all}};
}

/// Returns the tags of any taggable resource.
msk::Tags& tags_of(const Call& call) {
    const std::string arn = call.text("resourceArn");
    msk::Tags* tags = call.store().msk.tags_of(arn);
    if (!tags) throw_not_found("resourceArn", fmt::format("The resource {} does not exist.", arn));
    return *tags;
}

JsonObject tag_resource(Call& call) {
    call.read("tags", tags_of(call));
    check_tags(tags_of(call));
    return {};
}

JsonObject untag_resource(Call& call) {
    msk::Tags& tags = tags_of(call);
    for (const std::string& key : texts_at(call.in, "tagKeys")) tags.erase(key);
    return {};
}

} // namespace

Cluster& add_cluster_entry(const Call& call, const std::string& name, msk::ClusterType type) {
    const bool serverless = type == msk::ClusterType::serverless;
    const std::string arn =
        call.arn("kafka", fmt::format("cluster/{}/{}-{}", name, random_uuid(), serverless ? "s1" : "1"));
    Cluster& cluster = call.store().msk.clusters[arn];
    cluster.info.arn = arn;
    cluster.info.name = name;
    cluster.info.creation_time = iam::iso_time(call.now);
    cluster.info.current_version = 'K' + random_id(13);
    if (serverless)
        cluster.info.serverless.emplace();
    else
        cluster.info.provisioned.emplace();
    return cluster;
}

Cluster& create_cluster(Call& call, const JsonObject& request) {
    const std::string name = text_at(request, "clusterName");
    check_name("clusterName", name);
    msk::Tags tags;
    call.require_valid(base::read_json(object_at(request, "tags"), tags, "tags"));
    check_tags(tags);
    const bool serverless = request.contains("serverless");
    if (request.contains("provisioned") == serverless)
        throw_bad_request("provisioned", "Specify either provisioned or serverless, and not both.");
    for (const Cluster* other : call.clusters())
        if (other->info.name == name)
            throw ApiError{409, "ConflictException", "A resource with this name already exists.",
                           "clusterName"};
    Cluster& cluster = add_cluster_entry(
        call, name, serverless ? msk::ClusterType::serverless : msk::ClusterType::provisioned);
    cluster.info.tags = std::move(tags);
    // Do not reuse existing files with this name.
    auto place = call.gateway.options().folder / "clusters" / name;
    const auto is_there = [&](const auto& other) { return other.second.folder == place.string() + ".data"; };
    if (std::error_code error; std::ranges::any_of(call.store().msk.clusters, is_there) ||
                               exists(place.parent_path() / (name + ".riparium"), error) ||
                               exists(place.parent_path() / (name + ".data"), error))
        place += '-' + random_id(6);
    cluster.document = place.string() + ".riparium";
    cluster.folder = place.string() + ".data";
    if (serverless)
        apply_serverless_request(call, cluster, object_at(request, "serverless"));
    else
        apply_provisioned_request(call, cluster, object_at(request, "provisioned"));
    check_quotas(call.store().msk, cluster.info.type());
    return cluster;
}

std::vector<Operation> cluster_operations() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource tagged{Resource::Type::arn, "resourceArn"};
    return {
        {"CreateCluster", rest_json, writes, needs("kafka:CreateCluster", any_resource), create_cluster_v1},
        {"CreateClusterV2", rest_json, writes, needs("kafka:CreateClusterV2", any_resource),
         create_cluster_v2},
        {"DeleteCluster", rest_json, writes, needs("kafka:DeleteCluster", cluster_resource), delete_cluster},
        {"DescribeCluster", rest_json, reads, needs("kafka:DescribeCluster", cluster_resource),
         describe_cluster_v1},
        {"DescribeClusterV2", rest_json, reads, needs("kafka:DescribeClusterV2", cluster_resource),
         describe_cluster_v2},
        {"ListClusters", rest_json, reads, needs("kafka:ListClusters", any_resource), list_clusters<false>},
        {"ListClustersV2", rest_json, reads, needs("kafka:ListClustersV2", any_resource),
         list_clusters<true>},
        {"GetBootstrapBrokers", rest_json, reads, needs("kafka:GetBootstrapBrokers", cluster_resource),
         bootstrap_brokers},
        {"ListNodes", rest_json, reads, needs("kafka:ListNodes", cluster_resource), list_nodes},
        {"ListKafkaVersions", rest_json, reads, needs("kafka:ListKafkaVersions", any_resource),
         list_versions},
        {"GetCompatibleKafkaVersions", rest_json, reads,
         needs("kafka:GetCompatibleKafkaVersions", cluster_resource), compatible_versions},
        {"ListTagsForResource", rest_json, reads, needs("kafka:ListTagsForResource", tagged),
         [](Call& call) { return JsonObject{{"tags", to_json(tags_of(call))}}; }},
        {"TagResource", rest_json, writes, needs("kafka:TagResource", tagged), tag_resource},
        {"UntagResource", rest_json, writes, needs("kafka:UntagResource", tagged), untag_resource},
    };
}

} // namespace gateway
