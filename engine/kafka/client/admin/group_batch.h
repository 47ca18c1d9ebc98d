#pragma once
// Reads many groups with few requests. It asks each broker for the groups that it coordinates, and never uses
// FindCoordinator, which creates __consumer_offsets on a cluster without groups. One thread.
// Source: KIP-518, KIP-709, KIP-848, KIP-932.

#include "kafka/client/admin/groups.h"

namespace client {

struct GroupSnapshot {
    GroupRow row;
    GroupDetails details; ///< Has no members for a type of group that this client cannot describe.
    std::vector<GroupOffset> offsets;                ///< Sorted by topic and partition.
    kafka::ErrorCode error = kafka::ErrorCode::none; ///< If set, `details` and `offsets` are incomplete.

    GroupSnapshot() = default;
};

/// Lists the groups that this broker coordinates.
Awaitable<base::Result<std::vector<GroupRow>>> list_coordinated_groups(std::shared_ptr<Connection> broker);
/// Whether read_groups() needs only a few requests. Otherwise it needs one for each group.
bool reads_groups_in_batches(const Connection& broker);
/// Returns one snapshot per group, in order. The number of requests is added to `*requests` unless it is
/// null.
Awaitable<base::Result<std::vector<GroupSnapshot>>> read_groups(std::shared_ptr<Connection> broker,
                                                                std::vector<GroupRow> groups, int* requests);
/// Reads the groups of all brokers, sorted by ID. Only this function retries, until every broker answers.
Awaitable<base::Result<std::vector<GroupSnapshot>>> read_all_groups(const ClusterClient& cluster);
/// Whether a broker says that __consumer_offsets does not exist.
Awaitable<bool> lacks_offsets_topic(const ClusterClient& cluster);
/// Whether a partition of a coordinator's topic has no leader. ListGroups and ListTransactions omit its
/// entries without an error. False if the topic does not exist, or is hidden from the principal.
Awaitable<base::Result<bool>> has_offline_coordinator(const ClusterClient& cluster, const char* topic);

} // namespace client
