// MSK Replicator operations, between two clusters of the account. replicator.h does the copying.
#include "aws/gateway/authorization.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/pipelines/service_role.h"
#include "aws/gateway/service.h"
#include "kafka/iam/times.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

ReplicatorEntry& replicator_of(const Call& call) {
    ReplicatorEntry* found = find_in(call.store().msk.replicators, call.text("replicatorArn"));
    if (!found) throw_not_found("replicatorArn", "The replicator does not exist.");
    if (call.text("currentVersion", found->current_version) != found->current_version)
        throw_bad_request(
            "currentVersion",
            "The version of the replicator isn't current. Check the current version and try again.");
    return *found;
}

/// Returns the cluster's name and the start of its UUID: "orders-1a2b3c4d".
std::string alias_of(const std::string& cluster_arn) {
    const std::size_t first = cluster_arn.find('/') + 1, last = cluster_arn.rfind('/');
    return cluster_arn.substr(first, last - first) + '-' + cluster_arn.substr(last + 1, 8);
}

void check_patterns(const ReplicationInfo& replication) {
    if (const auto valid = replication.check_patterns(); !valid)
        throw_bad_request("replicationInfo", valid.error().detail);
}

/// Reads the two clusters and the direction between them.
void read_replication(const Call& call, ReplicatorEntry& replicator) {
    std::vector<ReplicationInfo> replications;
    call.read("kafkaClusters", replicator.clusters);
    call.read("replicationInfoList", replications);
    if (replicator.clusters.size() != 2 || replications.size() != 1)
        throw_bad_request("kafkaClusters",
                          "Specify exactly two kafkaClusters and one entry in replicationInfoList.");
    for (ReplicatorCluster& cluster : replicator.clusters) {
        if (cluster.arn.empty())
            throw_bad_request("kafkaClusters", "Riparium replicates between clusters of this account only.");
        cluster_by_arn(call, cluster.arn);
        cluster.alias = alias_of(cluster.arn);
    }
    const ReplicationInfo& replication = replicator.replication = replications[0];
    const auto is_listed = [&](const std::string& arn) {
        return std::ranges::count(replicator.clusters, arn, &ReplicatorCluster::arn) > 0;
    };
    if (replication.source_arn == replication.target_arn || !is_listed(replication.source_arn) ||
        !is_listed(replication.target_arn))
        throw_bad_request("replicationInfoList",
                          "Source and target must be the two clusters of kafkaClusters.");
    check_patterns(replication);
    replicator.source_alias = alias_of(replication.source_arn);
    replicator.target_alias = alias_of(replication.target_arn);
}

JsonObject create_replicator(Call& call) {
    ReplicatorEntry replicator;
    replicator.name = call.text("replicatorName");
    check_name("replicatorName", replicator.name);
    call.read("tags", replicator.tags);
    check_tags(replicator.tags);
    for (const auto& [arn, other] : call.store().msk.replicators)
        if (other.name == replicator.name)
            throw ApiError{409, "ConflictException", "A resource with this name already exists.",
                           "replicatorName"};
    read_replication(call, replicator);
    replicator.arn = call.arn("kafka", fmt::format("replicator/{}/{}-1", replicator.name, random_uuid()));
    replicator.requested_role_arn = call.text("serviceExecutionRoleArn");
    replicator.role_arn = check_service_role(call, replicator.requested_role_arn, msk_service_principal,
                                             replicator.arn, "serviceExecutionRoleArn");
    replicator.description = call.text("description");
    replicator.creation_time = iam::iso_time(call.now);
    replicator.current_version = 'K' + random_id(13);
    call.read("logDelivery", replicator.log_delivery);
    call.store().msk.replicators[replicator.arn] = replicator;
    return {{"replicatorArn", replicator.arn},
            {"replicatorName", replicator.name},
            {"replicatorState", base::enum_name(replicator.state)}};
}

/// A replicator has failed once one of its clusters is deleted.
ReplicatorState live_state(const MskStore& store, const ReplicatorEntry& replicator) {
    const bool has_both = store.clusters.contains(replicator.replication.source_arn) &&
                          store.clusters.contains(replicator.replication.target_arn);
    return has_both ? replicator.state : ReplicatorState::failed;
}

/// The fields shared by DescribeReplicator and ListReplicators.
JsonObject replicator_summary(const Call& call, const ReplicatorEntry& replicator) {
    return {{"creationTime", replicator.creation_time},
            {"currentVersion", replicator.current_version},
            {"isReplicatorReference", false},
            {"replicatorArn", replicator.arn},
            {"replicatorName", replicator.name},
            {"replicatorResourceArn", replicator.arn},
            {"replicatorState", base::enum_name(live_state(call.store().msk, replicator))}};
}

JsonObject aliases_of(const ReplicatorEntry& replicator) {
    return {{"sourceKafkaClusterAlias", replicator.source_alias},
            {"targetKafkaClusterAlias", replicator.target_alias}};
}

/// Returns nullopt if the replicator is copying without errors.
std::optional<msk::StateInfo> replicator_problem(const Call& call, const ReplicatorEntry& replicator) {
    const auto runs = [&](const std::string& arn) {
        const ClusterReconciler* reconciler = call.gateway.reconciler(arn);
        return reconciler && reconciler->is_running();
    };
    if (live_state(call.store().msk, replicator) == ReplicatorState::failed)
        return msk::StateInfo{"Riparium.ClusterDeleted", "One of its clusters has been deleted."};
    if (!runs(replicator.replication.source_arn) || !runs(replicator.replication.target_arn))
        return msk::StateInfo{"Riparium.ClusterStopped",
                              "Replication is paused because one of its clusters is not running."};
    if (!replicator.last_error.empty()) return msk::StateInfo{"Riparium.Retrying", replicator.last_error};
    return std::nullopt;
}

JsonObject describe_replicator(Call& call) {
    const ReplicatorEntry& replicator = replicator_of(call);
    JsonObject out = replicator_summary(call, replicator), replication = aliases_of(replicator);
    out["replicatorDescription"] = replicator.description;
    out["serviceExecutionRoleArn"] = replicator.requested_role_arn;
    if (!replicator.tags.empty()) out["tags"] = to_json(replicator.tags);
    if (replicator.log_delivery) out["logDelivery"] = *replicator.log_delivery;
    for (const ReplicatorCluster& cluster : replicator.clusters)
        make_array_at(out, "kafkaClusters").push_back(to_json(cluster));
    base::merge(replication, only(to_json(replicator.replication),
                                  {"consumerGroupReplication", "targetCompressionType", "topicReplication"}));
    make_array_at(out, "replicationInfoList").push_back(std::move(replication));
    if (const auto problem = replicator_problem(call, replicator)) out["stateInfo"] = to_json(*problem);
    return out;
}

JsonObject list_replicators(Call& call) {
    JsonArray all;
    for (const auto& [arn, replicator] : call.store().msk.replicators) {
        if (!replicator.name.starts_with(call.text("replicatorNameFilter"))) continue;
        JsonObject summary = replicator_summary(call, replicator);
        for (const ReplicatorCluster& cluster : replicator.clusters)
            make_array_at(summary, "kafkaClustersSummary")
                .push_back(only(to_json(cluster), {"amazonMskCluster", "kafkaClusterAlias"}));
        make_array_at(summary, "replicationInfoSummaryList").push_back(aliases_of(replicator));
        all.push_back(std::move(summary));
    }
    return call.page("replicators", all);
}

JsonObject update_replication(Call& call) {
    ReplicatorEntry& replicator = replicator_of(call);
    ReplicationInfo& replication = replicator.replication;
    for (const auto& [parameter, arn] : {std::pair{"sourceKafkaClusterArn", replication.source_arn},
                                         {"targetKafkaClusterArn", replication.target_arn}})
        if (call.text(parameter) != arn)
            throw_bad_request(parameter, "The replicator has no replication info between these clusters.");
    call.read("topicReplication", replication.topics);
    call.read("consumerGroupReplication", replication.groups);
    check_patterns(replication);
    call.read("logDelivery", replicator.log_delivery);
    replicator.current_version = 'K' + random_id(13);
    return {{"replicatorArn", call.text("replicatorArn")}, {"replicatorState", "UPDATING"}};
}

JsonObject delete_replicator(Call& call) {
    replicator_of(call);
    call.store().msk.replicators.erase(call.text("replicatorArn"));
    return {{"replicatorArn", call.text("replicatorArn")}, {"replicatorState", "DELETING"}};
}

} // namespace

std::vector<Operation> replicator_operations() {
    using enum Protocols;
    using enum Effect;
    constexpr Resource replicator{Resource::Type::arn, "replicatorArn"};
    return {
        {"CreateReplicator", rest_json, writes, needs("kafka:CreateReplicator", any_resource),
         create_replicator},
        {"DescribeReplicator", rest_json, reads, needs("kafka:DescribeReplicator", replicator),
         describe_replicator},
        {"ListReplicators", rest_json, reads, needs("kafka:ListReplicators", any_resource), list_replicators},
        {"UpdateReplicationInfo", rest_json, writes, needs("kafka:UpdateReplicationInfo", replicator),
         update_replication},
        {"DeleteReplicator", rest_json, writes, needs("kafka:DeleteReplicator", replicator),
         delete_replicator},
    };
}

} // namespace gateway
