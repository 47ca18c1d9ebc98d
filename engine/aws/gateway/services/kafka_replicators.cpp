// MSK Replicator operations, between two clusters of the account. replicator.h does the copying.
#include "aws/gateway/authorization.h"
#include "aws/gateway/aws_gateway.h"
#include "aws/gateway/cluster_reconciler.h"
#include "aws/gateway/operations.h"
#include "aws/gateway/pipelines/service_role.h"
#include "aws/gateway/service.h"
#include "aws/types/kafka.h"
#include "base/times.h"

#include <algorithm>
#include <fmt/format.h>

namespace gateway {
namespace {

ReplicatorEntry& replicator_of(const Call& call, const std::string& arn,
                               const aws::Member<std::string>& version = {}) {
    ReplicatorEntry* found = find_in(call.store().msk.replicators, arn);
    if (!found) throw_not_found("replicatorArn", "The replicator does not exist.");
    check_current_version("replicator", version, found->current_version);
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
    if (replicator.clusters.size() != 2 || replications.size() != 1) {
        throw_bad_request("kafkaClusters",
                          "Specify exactly two kafkaClusters and one entry in replicationInfoList.");
    }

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
        !is_listed(replication.target_arn)) {
        throw_bad_request("replicationInfoList",
                          "Source and target must be the two clusters of kafkaClusters.");
    }
    check_patterns(replication);

    replicator.source_alias = alias_of(replication.source_arn);
    replicator.target_alias = alias_of(replication.target_arn);
}

aws::kafka::CreateReplicator::Response create_replicator(Call& call, const aws::kafka::CreateReplicator& in) {
    ReplicatorEntry replicator;
    replicator.name = in.replicator_name;
    check_name("replicatorName", replicator.name);
    replicator.tags = *in.tags;
    check_tags(replicator.tags);
    for (const auto& [arn, other] : call.store().msk.replicators) {
        if (other.name == replicator.name) {
            throw ApiError{409, "ConflictException", "A resource with this name already exists.",
                           "replicatorName"};
        }
    }

    read_replication(call, replicator);

    replicator.arn = call.arn("kafka", fmt::format("replicator/{}/{}-1", replicator.name, random_uuid()));
    replicator.requested_role_arn = in.service_execution_role_arn;
    replicator.role_arn = check_service_role(call, replicator.requested_role_arn, msk_service_principal,
                                             replicator.arn, "serviceExecutionRoleArn");
    replicator.description = *in.description;
    replicator.creation_time = base::iso_time(call.now);
    replicator.current_version = 'K' + random_id(13);
    call.read("logDelivery", replicator.log_delivery);

    call.store().msk.replicators[replicator.arn] = replicator;
    return {.replicator_arn = replicator.arn,
            .replicator_name = replicator.name,
            .replicator_state = base::enum_name(replicator.state)};
}

/// A replicator has failed once one of its clusters is deleted.
ReplicatorState live_state(const MskStore& store, const ReplicatorEntry& replicator) {
    const bool has_both = store.clusters.contains(replicator.replication.source_arn) &&
                          store.clusters.contains(replicator.replication.target_arn);
    return has_both ? replicator.state : ReplicatorState::failed;
}

/// The fields shared by DescribeReplicator and ListReplicators.
template <class Summary>
Summary replicator_summary(const Call& call, const ReplicatorEntry& replicator) {
    return {.creation_time = stored_time(replicator.creation_time),
            .current_version = replicator.current_version,
            .is_replicator_reference = false,
            .replicator_arn = replicator.arn,
            .replicator_name = replicator.name,
            .replicator_resource_arn = replicator.arn,
            .replicator_state = base::enum_name(live_state(call.store().msk, replicator))};
}

/// Returns nullopt if the replicator is copying without errors.
std::optional<aws::kafka::ReplicationStateInfo> replicator_problem(const Call& call,
                                                                   const ReplicatorEntry& replicator) {
    const auto runs = [&](const std::string& arn) {
        const ClusterReconciler* reconciler = call.gateway.reconciler(arn);
        return reconciler && reconciler->is_running();
    };

    if (live_state(call.store().msk, replicator) == ReplicatorState::failed) {
        return aws::kafka::ReplicationStateInfo{"Riparium.ClusterDeleted",
                                                "One of its clusters has been deleted."};
    }
    if (!runs(replicator.replication.source_arn) || !runs(replicator.replication.target_arn)) {
        return aws::kafka::ReplicationStateInfo{
            "Riparium.ClusterStopped", "Replication is paused because one of its clusters is not running."};
    }
    if (!replicator.last_error.empty())
        return aws::kafka::ReplicationStateInfo{"Riparium.Retrying", replicator.last_error};
    return std::nullopt;
}

auto describe_replicator(Call& call, const aws::kafka::DescribeReplicator& in) {
    const ReplicatorEntry& replicator = replicator_of(call, in.replicator_arn);

    auto out = replicator_summary<aws::kafka::DescribeReplicator::Response>(call, replicator);
    out.replicator_description = replicator.description;
    out.service_execution_role_arn = replicator.requested_role_arn;
    if (!replicator.tags.empty()) out.tags = replicator.tags;
    if (replicator.log_delivery)
        out.log_delivery = from_store<aws::kafka::LogDelivery>(*replicator.log_delivery);
    for (const ReplicatorCluster& cluster : replicator.clusters)
        out.kafka_clusters.edit().push_back(from_store<aws::kafka::KafkaClusterDescription>(cluster));

    auto replication = from_store<aws::kafka::ReplicationInfoDescription>(replicator.replication);
    replication.source_kafka_cluster_alias = replicator.source_alias;
    replication.target_kafka_cluster_alias = replicator.target_alias;
    out.replication_info_list = std::vector{replication};

    out.state_info = replicator_problem(call, replicator);
    return out;
}

JsonObject list_replicators(Call& call, const aws::kafka::ListReplicators& in) {
    std::vector<aws::kafka::ReplicatorSummary> all;
    for (const auto& [arn, replicator] : call.store().msk.replicators) {
        if (!replicator.name.starts_with(*in.replicator_name_filter)) continue;

        auto summary = replicator_summary<aws::kafka::ReplicatorSummary>(call, replicator);
        for (const ReplicatorCluster& cluster : replicator.clusters) {
            summary.kafka_clusters_summary.edit().push_back(
                from_store<aws::kafka::KafkaClusterSummary>(cluster));
        }
        summary.replication_info_summary_list.edit().push_back(
            {.source_kafka_cluster_alias = replicator.source_alias,
             .target_kafka_cluster_alias = replicator.target_alias});
        all.push_back(std::move(summary));
    }

    return call.page(aws::kafka::ListReplicators::Response{.replicators = all});
}

aws::kafka::UpdateReplicationInfo::Response update_replication(Call& call,
                                                               const aws::kafka::UpdateReplicationInfo& in) {
    ReplicatorEntry& replicator = replicator_of(call, in.replicator_arn, in.current_version);
    ReplicationInfo& replication = replicator.replication;
    const bool has_source = *in.source_kafka_cluster_arn == replication.source_arn;
    if (!has_source || *in.target_kafka_cluster_arn != replication.target_arn) {
        throw_bad_request(has_source ? "targetKafkaClusterArn" : "sourceKafkaClusterArn",
                          "The replicator has no replication info between these clusters.");
    }

    call.read("topicReplication", replication.topics);
    call.read("consumerGroupReplication", replication.groups);
    check_patterns(replication);
    call.read("logDelivery", replicator.log_delivery);
    replicator.current_version = 'K' + random_id(13);

    return {.replicator_arn = in.replicator_arn, .replicator_state = "UPDATING"};
}

aws::kafka::DeleteReplicator::Response delete_replicator(Call& call, const aws::kafka::DeleteReplicator& in) {
    replicator_of(call, in.replicator_arn, in.current_version);
    call.store().msk.replicators.erase(in.replicator_arn);
    return {.replicator_arn = in.replicator_arn, .replicator_state = "DELETING"};
}

} // namespace

std::vector<Operation> replicator_operations() {
    using enum Effect;
    constexpr Resource replicator{Resource::Type::arn, "replicatorArn"};

    return {
        {writes, needs("kafka:CreateReplicator", any_resource), create_replicator},
        {reads, needs("kafka:DescribeReplicator", replicator), describe_replicator},
        {reads, needs("kafka:ListReplicators", any_resource), list_replicators},
        {writes, needs("kafka:UpdateReplicationInfo", replicator), update_replication},
        {writes, needs("kafka:DeleteReplicator", replicator), delete_replicator},
    };
}

} // namespace gateway
