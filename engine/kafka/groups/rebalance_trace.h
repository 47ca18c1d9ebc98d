#pragma once
// Records a rebalance while it runs: which members joined or left and why, their assignments before and
// after, and the duration. It is for display only and affects no decision.
// Thread: the coordinator's. Source: KIP-345, 429, 800.

#include "base/clock.h"
#include "kafka/wire/messages/groups/groups.h"

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace groups {

class Group;
struct Member;

/// Why a member triggered a rebalance.
enum class Cause {
    none, ///< The member did not trigger it.
    joined,
    restarted, ///< A static member restarted and took its old place.
    left,
    removed,              ///< An admin client removed it.
    session_timeout,      ///< It sent no heartbeat within its session timeout.
    rebalance_timeout,    ///< It did not rejoin within the rebalance timeout.
    group_full,           ///< The group is full.
    subscribed,           ///< Its subscription changed.
    revoked_partitions,   ///< It revoked partitions and rejoined (cooperative rebalancing).
    new_partitions_found, ///< It detected new partitions, as the leader does.
    rejoined,             ///< It rejoined for another reason.
};

/// One member's role in a rebalance: its cause and its assignments.
struct Part {
    using Partitions = std::map<std::string, std::vector<std::int32_t>>; ///< by topic
    std::string member;
    std::optional<std::string> instance;
    std::string client_id, client_host;
    Cause cause = Cause::none;
    std::string client_reason;   ///< The reason that the client gave (KIP-800), or empty.
    std::int32_t timeout_ms = 0; ///< The timeout that expired, if that is the cause.
    bool stays = true;           ///< Whether it is still a member afterwards.
    Partitions before, after;    ///< Its assignment. Set for consumers only.
};

/// Partitions that had no reader from `released` to `assigned`, which count from the first cause.
struct Handover {
    Part::Partitions partitions;
    std::optional<base::Duration> released, assigned; ///< Unset if no member had them, or has them.
    std::string member;                               ///< The one that got them.
};

struct Rebalance {
    std::string group;
    std::int32_t generation_before = 0, generation = 0; ///< Equal if no other member had to rejoin.
    std::string protocol;                               ///< The assignor. Empty if no member is left.
    base::Duration pause{};  ///< From the first cause until the assignments were available.
    std::vector<Part> parts; ///< The members that caused it come first, in order.
    std::optional<std::vector<Handover>> handovers; ///< In order. Unset if they are not known.
};

class RebalanceTrace {
public:
    /// `parts` lists every member, with its current assignment in `before`.
    RebalanceTrace(std::vector<Part> parts, std::int32_t generation, base::Instant began);

    /// Records a member with its cause.
    void record_cause(Part participant);
    /// Records that a static member has a new member id.
    void renamed(const std::string& old_id, const std::string& new_id);
    /// Records that the member has read only the partitions in `kept` since `at`.
    void release(const std::string& member, base::Instant at, const Part::Partitions& kept = {});
    /// Records the partitions that have changed hands. `parts` lists the current members, with their current
    /// assignments in `before`.
    void observe(const std::vector<Part>& parts, base::Instant now);

    void forget_handovers() { handovers_.reset(); }

    /// `parts` is as for observe().
    Rebalance end(const std::vector<Part>& parts, std::int32_t generation, base::Instant now);

private:
    using Place = std::pair<std::string, std::int32_t>;

    void add_handover(const Place& place, std::optional<base::Instant> assigned, const std::string& member);

    std::map<Place, std::string> readers_;    ///< The member that reads each partition now.
    std::map<Place, base::Instant> released_; ///< The partitions that have lost their reader.
    std::optional<std::vector<Handover>> handovers_{std::in_place};
    base::Instant started_at_;
    std::int32_t generation_;
    std::vector<Part> parts_;
    std::vector<std::string> trigger_ids_; ///< Member ids in the order in which their causes were recorded.
};

/// Records what a classic member has given up to rejoin. With an eager assignor, that is everything.
void record_rejoin(Group& group, const Member& member, base::Instant now);

/// Infers why `member` rejoins a stable group, from the protocols in its new JoinGroup.
Cause rejoin_cause(const Group& group, const Member& member,
                   const std::vector<wire::JoinGroupRequest::JoinGroupRequestProtocol>& requested);

} // namespace groups
