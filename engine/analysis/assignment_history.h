#pragma once
// Which member of a group had which partition over time, and what each rebalance cost, from the group's
// events. Times are milliseconds since 1970. A value; any thread. Source: decision 0193.

#include "api/events/group_events.h"
#include "api/rows/group_rows.h"
#include "api/rows/rows.h"

#include <map>
#include <set>

namespace api {

class AssignmentHistory {
public:
    struct Member {
        std::string id, client_id;
        std::optional<std::string> instance;
    };

    /// From `from_ms` until the next change, the partition belongs to this index of members(), or to nobody.
    struct Change {
        std::int64_t from_ms = 0;
        std::optional<std::size_t> member;
    };

    /// Both rounds of a cooperative rebalance are one of these.
    struct Rebalance {
        std::int64_t from_ms = 0, until_ms = 0;
        GroupRebalanced event; ///< The first round, with only the members that caused it.
        std::set<PartitionKey> moved{};

        /// How long each partition had no reader. Unset if the coordinator's times are not known.
        std::optional<std::map<PartitionKey, std::int64_t>> pauses_ms{};
    };

    /// Call it in the order of the events.
    void add(std::int64_t time_ms, const GroupRebalanced& event);
    /// Nobody reads while the cluster is stopped. Afterwards, the members go on without a rebalance.
    void set_running(std::int64_t time_ms, bool is_running);
    /// Adds the assigned partitions that no event has named. They have not changed hands.
    void add_unchanged(const std::vector<GroupMember>& assignments);

    const std::vector<Member>& members() const { return members_; }
    /// Each list is in the order of time, and begins at 0.
    const std::map<PartitionKey, std::vector<Change>>& partitions() const { return partitions_; }
    const std::vector<Rebalance>& rebalances() const { return rebalances_; }

private:
    std::size_t index_of(const Member& member);
    Rebalance& begin_rebalance(std::int64_t time_ms, const GroupRebalanced& event);
    void assign(const PartitionKey& key, Change change);
    void add_handovers(const GroupRebalanced& event, std::int64_t start_ms, Rebalance& rebalance);

    std::vector<Member> members_;
    std::map<std::string, std::size_t> member_indexes_;
    std::map<PartitionKey, std::vector<Change>> partitions_;
    std::vector<Rebalance> rebalances_;
    std::map<PartitionKey, std::size_t> interrupted_; ///< The readers before the cluster stopped.
};

/// The rebalance that explains two polls of a group, or nullopt if its assignment is the same.
std::optional<GroupRebalanced> rebalance_between(const std::vector<GroupMember>& before, const Group& after);

} // namespace api
