#pragma once
// Consumer group events: rebalances and coordinator changes. The coordinator reports them once they are
// committed. Any thread. Source: KIP-345, KIP-429, KIP-800.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace api {

/// Why a member triggered a rebalance.
enum class GroupCause {
    none, ///< The member did not trigger it.
    joined,
    restarted, ///< A static member rejoined under its instance ID.
    left,
    removed,              ///< An administrator removed it.
    session_timeout,      ///< It sent no heartbeat within its session timeout.
    rebalance_timeout,    ///< It did not rejoin within the rebalance timeout.
    group_full,           ///< It was rejected because the group is full.
    subscribed,           ///< Its subscription changed.
    revoked_partitions,   ///< It revoked partitions and rejoined (cooperative assignors).
    new_partitions_found, ///< The group leader discovered new partitions.
    rejoined,             ///< It requested the rebalance for another reason.
};

/// One member's part in a rebalance.
struct RebalanceParticipant {
    using Partitions = std::map<std::string, std::vector<std::int32_t>>; ///< by topic
    std::string member, client_id, host;
    std::optional<std::string> instance; ///< The group.instance.id of a static member.
    GroupCause cause = GroupCause::none;
    std::string client_reason;   ///< The reason sent by the client (KIP-800), if any.
    std::int32_t timeout_ms = 0; ///< The timeout that expired, or 0 if unknown.
    bool stays = true;           ///< It is still a member after the rebalance.
    Partitions before, after;    ///< Its assignment.
};

/// Partitions that had no reader for a time. The times count from the first trigger of their rebalance.
struct Handover {
    RebalanceParticipant::Partitions partitions;
    /// Negative if the member had already fallen silent. Unset if no member had the partitions.
    std::optional<std::int64_t> released_ms;
    std::optional<std::int64_t> assigned_ms; ///< Unset if no member has them afterwards.
    std::string member; ///< The one that got them, which may be the one that released them.
};

/// On an external cluster it is inferred from two polls, so the coordinator, the generations and `pause_ms`
/// are -1.
struct GroupRebalanced {
    std::string group;
    std::int32_t coordinator = -1; ///< The coordinator's broker ID.
    std::int32_t generation_before = 0;
    std::int32_t generation = 0; ///< Unchanged if no other member had to rejoin.
    std::string assignor;        ///< Empty if the group has no members left.
    std::int64_t pause_ms = 0;   ///< From the first trigger until the assignment was available.
    std::vector<RebalanceParticipant>
        members; ///< The members that triggered the rebalance come first, in order.
    std::optional<std::vector<Handover>> handovers{}; ///< In the order of time. Unset if not known.
};

/// A coordinator loaded a non-empty group after a failover or a restart.
struct GroupCoordinatorLoaded {
    std::string group;
    std::int32_t coordinator = -1;
    std::int32_t members = 0; ///< The number of members from which it expects a heartbeat.
};

} // namespace api
