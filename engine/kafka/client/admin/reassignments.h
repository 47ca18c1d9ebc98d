#pragma once
// Starts, cancels and follows partition reassignments (KIP-455). Threading, retries and errors are those of
// ClusterClient. The arguments must outlive the operation. Sizes are bytes.

#include "kafka/client/cluster_client.h"

#include <set>

namespace client {

/// The new replicas of each partition, preferred leader first. An empty list cancels a reassignment.
using Assignments = std::map<ClusterClient::TopicPartition, std::vector<std::int32_t>>;
using PartitionRejections = std::map<ClusterClient::TopicPartition, base::Error>;

/// Returns the partitions that the controller has refused. It has accepted the others.
Awaitable<base::Result<PartitionRejections>> alter_reassignments(const ClusterClient& cluster,
                                                                 const Assignments& assignments);

struct OngoingReassignment {
    std::vector<std::int32_t> replicas, adding, removing;

    OngoingReassignment() = default;
};
using OngoingReassignments = std::map<ClusterClient::TopicPartition, OngoingReassignment>;

/// Needs an active controller.
Awaitable<base::Result<OngoingReassignments>> list_reassignments(const ClusterClient& cluster);
/// Makes one short attempt, for a caller that must also work while no controller is active.
Awaitable<base::Result<OngoingReassignments>> try_list_reassignments(const ClusterClient& cluster);

/// Unlike ClusterClient::elect_leaders(), it ignores a partition whose preferred replica cannot lead now.
/// REQUIRES: `partitions` is not empty.
Awaitable<base::Result<>>
request_preferred_leaders(const ClusterClient& cluster,
                          const std::vector<ClusterClient::TopicPartition>& partitions);

/// For a caller that interprets the response itself. Makes one attempt, at the controller if necessary.
Awaitable<base::Result<>> call_cluster(const ClusterClient& cluster, const wire::Message& request,
                                       wire::Message& response);

/// Likewise, with one short attempt at this broker, because another would answer about itself.
Awaitable<base::Result<>> call_broker(const ClusterClient& cluster, std::int32_t broker,
                                      const wire::Message& request, wire::Message& response);

/// Returns the name, source and value of every layer of these configs, also of a sensitive one. Makes one
/// short attempt.
Awaitable<base::Result<std::vector<TopicConfig>>>
describe_broker_layers(const ClusterClient& cluster, std::int32_t broker,
                       const std::vector<std::string>& keys);

} // namespace client
