#pragma once
// Share group (KIP-932) operations, which groups.h falls back to. Threading, retries and errors are the same.

#include "kafka/client/admin/groups.h"

namespace client {

/// Fails with GROUP_ID_NOT_FOUND, or UNSUPPORTED_VERSION if the broker does not support share groups.
Awaitable<base::Result<GroupDetails>> describe_share_group(const ClusterClient& cluster, std::string id);
/// Returns the share-partition start offsets.
Awaitable<base::Result<std::vector<GroupOffset>>> share_group_offsets(const ClusterClient& cluster,
                                                                      std::string id);
/// Sets the start offsets. Fails with NON_EMPTY_GROUP if the group has members.
Awaitable<base::Result<>> alter_share_group_offsets(const ClusterClient& cluster, std::string id,
                                                    std::vector<GroupOffset> offsets);

/// Deletes the start offsets in a topic. Fails with NON_EMPTY_GROUP if the group has members.
Awaitable<base::Result<>> delete_share_group_offsets(const ClusterClient& cluster, std::string id,
                                                     std::string topic);

} // namespace client
