#pragma once
// Administration of consumer, share and streams groups. Each call goes to the group's coordinator. Threading,
// retries and errors are those of ClusterClient.

#include "kafka/client/cluster_client.h"

namespace client {

struct GroupRow {
    std::string id;
    std::string state;    ///< For example "Stable". Empty from brokers before 2.6.
    std::string type;     ///< "classic", "consumer", "share", "streams"; empty from brokers before 3.8
    std::string protocol; ///< The protocol type: "consumer" for consumer groups.

    GroupRow() = default;
};

struct GroupMember {
    std::string id, client_id, host;
    std::optional<std::string> instance;                          ///< group.instance.id of a static member.
    std::optional<std::string> rack;                              ///< client.rack, if set.
    std::vector<std::pair<std::string, std::int32_t>> partitions; ///< The assigned partitions.

    GroupMember() = default;
};

struct GroupDetails {
    std::string id, state;
    std::string assignor; ///< For example "range"; empty without members.
    std::vector<GroupMember> members;

    GroupDetails() = default;
};

struct GroupOffset {
    std::string topic;
    std::int32_t partition = 0;
    std::int64_t offset = 0; ///< The next offset to consume.
    std::int32_t leader_epoch = -1;

    GroupOffset() = default;
};

/// The committing member. The default value commits as an admin client.
struct GroupIdentity {
    std::string member;
    std::int32_t generation = -1;

    GroupIdentity() = default;
};

/// Lists the groups of all brokers, sorted by id.
Awaitable<base::Result<std::vector<GroupRow>>> list_groups(const ClusterClient& cluster);
/// Fails with GROUP_ID_NOT_FOUND for an unknown group.
Awaitable<base::Result<GroupDetails>> describe_group(const ClusterClient& cluster, std::string id);
/// Returns the committed offsets, sorted by topic and partition; empty for an unknown group. `stable` waits
/// for pending transactional commits (KIP-447).
Awaitable<base::Result<std::vector<GroupOffset>>> group_offsets(const ClusterClient& cluster, std::string id,
                                                                bool stable = false);
/// Commits offsets. An admin commit fails with UNKNOWN_MEMBER_ID while the group has members.
/// Its offsets get their partitions' current leader epochs, so that consumers detect a later truncation.
Awaitable<base::Result<>> commit_group_offsets(const ClusterClient& cluster, std::string id,
                                               std::vector<GroupOffset> offsets, GroupIdentity who = {});
/// Deletes the committed offsets in a topic. Fails with GROUP_SUBSCRIBED_TO_TOPIC, NON_EMPTY_GROUP, or
/// `not_found` if there are none.
Awaitable<base::Result<>> delete_group_offsets(const ClusterClient& cluster, std::string id,
                                               std::string topic);
/// Deletes an empty group. Fails with NON_EMPTY_GROUP or GROUP_ID_NOT_FOUND.
Awaitable<base::Result<>> delete_group(const ClusterClient& cluster, std::string id);

/// Deletes many groups with one request per broker. Returns the errors by group; the others were deleted.
Awaitable<std::map<std::string, base::Error>> delete_groups(const ClusterClient& cluster,
                                                            std::vector<std::string> ids);

} // namespace client
