#include "kafka/iam/cluster_access.h"

#include <fmt/format.h>

namespace iam {

using Resource = wire::ResourceType;
using Operation = wire::AclOperation;

std::span<const ClusterAction> cluster_actions() {
    static constexpr ClusterAction all[] = {
        {"kafka-cluster:Connect", Resource::cluster, Operation::unknown},
        {"kafka-cluster:DescribeCluster", Resource::cluster, Operation::describe},
        {"kafka-cluster:AlterCluster", Resource::cluster, Operation::alter, false},
        {"kafka-cluster:DescribeClusterDynamicConfiguration", Resource::cluster, Operation::describe_configs,
         false},
        {"kafka-cluster:AlterClusterDynamicConfiguration", Resource::cluster, Operation::alter_configs,
         false},
        {"kafka-cluster:WriteDataIdempotently", Resource::cluster, Operation::idempotent_write},
        {"kafka-cluster:CreateTopic", Resource::topic, Operation::create},
        {"kafka-cluster:DescribeTopic", Resource::topic, Operation::describe},
        {"kafka-cluster:AlterTopic", Resource::topic, Operation::alter},
        {"kafka-cluster:DeleteTopic", Resource::topic, Operation::delete_},
        {"kafka-cluster:DescribeTopicDynamicConfiguration", Resource::topic, Operation::describe_configs},
        {"kafka-cluster:AlterTopicDynamicConfiguration", Resource::topic, Operation::alter_configs},
        {"kafka-cluster:ReadData", Resource::topic, Operation::read},
        {"kafka-cluster:WriteData", Resource::topic, Operation::write},
        {"kafka-cluster:DescribeGroup", Resource::group, Operation::describe},
        {"kafka-cluster:AlterGroup", Resource::group, Operation::read},
        {"kafka-cluster:DeleteGroup", Resource::group, Operation::delete_},
        {"kafka-cluster:DescribeTransactionalId", Resource::transactional_id, Operation::describe},
        {"kafka-cluster:AlterTransactionalId", Resource::transactional_id, Operation::write},
    };
    return all;
}

const ClusterAction* action_for(Resource resource, Operation operation) {
    // MSK has no actions for group configs (KIP-848), so use the closest ones.
    if (resource == Resource::group && operation == Operation::describe_configs)
        operation = Operation::describe;
    if (resource == Resource::group && operation == Operation::alter_configs) operation = Operation::read;
    for (const ClusterAction& action : cluster_actions())
        if (action.resource == resource && action.operation == operation) return &action;
    return nullptr;
}

std::string_view arn_resource_type(Resource resource) {
    return resource == Resource::cluster ? "cluster"
           : resource == Resource::topic ? "topic"
           : resource == Resource::group ? "group"
                                         : "transactional-id";
}

std::string_view region_of(std::string_view arn) {
    for (int field = 0; field < 3; ++field)
        arn.remove_prefix(arn.find(':') == arn.npos ? arn.size() : arn.find(':') + 1);
    return arn.substr(0, arn.find(':'));
}

std::string resource_arn(std::string_view cluster_arn, Resource resource, std::string_view name) {
    const std::size_t at = cluster_arn.find(":cluster/");
    if (resource == Resource::cluster || at == cluster_arn.npos) return std::string(cluster_arn);
    return fmt::format("{}:{}{}/{}", cluster_arn.substr(0, at), arn_resource_type(resource),
                       cluster_arn.substr(cluster_arn.find('/', at)), name);
}

Decision ClusterAccess::decide(const base::Caller& caller, const ClusterAction& action, std::string_view name,
                               base::TimestampMs now, bool secure_transport) const {
    if (serverless && !action.on_serverless) return {false, true, "Serverless has no such action"};

    const std::string resource = resource_arn(arn, action.resource, name);
    return directory.decide({caller.principal.name,
                             action.name,
                             resource,
                             caller.host,
                             now,
                             region_of(arn),
                             {},
                             action.resource == Resource::cluster ? &tags : nullptr,
                             secure_transport},
                            policy ? &*policy : nullptr);
}

} // namespace iam
