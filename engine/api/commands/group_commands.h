#pragma once
// Commands and responses for consumer groups. End offsets are not included, because the partition rows are
// more current. Values only; any thread.

#include "api/commands/command.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace api {

/// What the leader epoch of a commit says about its offset (KIP-320). Only a valid commit has a lag.
enum class CommitState {
    valid,      ///< Also if it has no epoch.
    truncated,  ///< The log was truncated below the offset, so records before it may be unread.
    unverified, ///< Its epoch is over, and the leader has not said where it ended.
};

/// A group's position in one partition: the offset of the next record to read.
struct GroupOffset {
    std::string topic;
    std::int32_t partition = 0;
    std::int64_t offset = 0;
    /// Commands ignore these two. The epoch is -1 if the commit has none, and is not compared.
    std::int32_t leader_epoch = -1;
    CommitState state = CommitState::valid;

    /// Sets `state` from the offset at which `leader_epoch` ended, which is negative if there is none.
    void check_against(std::int64_t epoch_end) {
        state = epoch_end >= 0 && epoch_end < offset ? CommitState::truncated : CommitState::valid;
    }
    bool operator==(const GroupOffset& other) const {
        return topic == other.topic && partition == other.partition && offset == other.offset &&
               state == other.state;
    }
};

// ---- commands

struct DescribeGroups {
    using Response = struct GroupsResponse;
    static constexpr Permissions permissions{.topic = "Describe", .cluster = "Describe", .group = "Describe"};
    static constexpr Effect effect = Effect::reads;
    std::string id; ///< Empty describes all groups. Only then are Group::type and Group::protocol set.
};
/// Where a reset moves a group. The result is always within the log. Source: KIP-122.
struct OffsetReset {
    enum class Target {
        earliest,
        latest,
        offset,
        shift,   ///< Leaves a partition without a commit alone, or fails if `topics` names it.
        time,    ///< The end of the log, if no record is that recent.
        group,   ///< The commits of `source_group`. It leaves other partitions alone.
        current, ///< The commit, or else the end of the log.
    };

    Target target = Target::latest;
    std::int64_t value = 0; ///< The offset, the shift, or the time in milliseconds since 1970.
    std::string source_group{};
};

/// Reads the group and the logs anew, and changes nothing. Response: OffsetResetPlan, which is not empty.
struct PlanOffsetReset {
    using Response = struct OffsetResetPlan;
    static constexpr Permissions permissions{.topic = "Describe", .group = "Describe"};
    static constexpr Effect effect = Effect::reads;
    std::string id;
    OffsetReset reset;
    /// Each is TOPIC or TOPIC:0,1,2. Empty selects the existing topics in which there is a commit.
    std::vector<std::string> topics{};
};

/// Commits these offsets for the group. Fails while it has members, which would overwrite them.
struct ResetGroup {
    static constexpr Permissions permissions{.topic = "Read", .group = "Read"};
    std::string id;
    std::vector<GroupOffset> offsets;

    Impact impact() const { return destructive(Risk::reset_offsets, offsets.size(), {id}); }
    Refresh refresh() const { return {.polls = {PollKind::groups}, .group = id}; }
};
/// Deletes the groups and their committed offsets. A group that has members is rejected.
struct DeleteGroups {
    static constexpr Permissions permissions{.group = "Delete"};
    std::vector<std::string> ids;
    bool reports_each = false; ///< See RejectionsResponse.

    Impact impact() const { return destructive(Risk::delete_groups, ids.size(), ids); }
    Refresh refresh() const { return {{PollKind::groups}}; }
};
/// Deletes the group's committed offsets in one topic (KIP-496). Fails if it has none there, or while a
/// member subscribes to the topic. A share group must have no members.
struct DeleteGroupOffsets {
    static constexpr Permissions permissions{.topic = "Read", .group = "Delete"};
    std::string id, topic;

    Impact impact() const { return destructive(Risk::delete_offsets, 1, {id}); }
    Refresh refresh() const { return {.polls = {PollKind::groups}, .group = id}; }
};
/// Finds the first offset at or after the timestamp in each partition of `places`.
struct FindOffsets {
    using Response = struct OffsetsResponse;
    static constexpr Permissions permissions{.topic = "Describe"};
    static constexpr Effect effect = Effect::reads;
    std::vector<GroupOffset> places; ///< The offsets are ignored.
    std::int64_t timestamp_ms = 0;
    /// Omits the partitions that cannot be read, such as offline ones. Otherwise, one of them fails the
    /// command.
    bool skips_unavailable = false;
};

/// Finds the timestamp of the next committed record at each position.
struct FindRecordTimes {
    using Response = struct RecordTimesResponse;
    static constexpr Permissions permissions{.topic = "Read"};
    static constexpr Effect effect = Effect::reads;
    std::vector<GroupOffset> places{};
    /// If not 0, records that are younger than this may not be fetched, and then need no permission to read.
    std::int64_t recent_ms = 0;
};

// ---- responses

struct GroupMember {
    std::string id, client_id, host;
    std::optional<std::string> instance; ///< The group.instance.id of a static member.
    struct Partition {
        std::string topic;
        std::int32_t partition = 0;
        bool operator==(const Partition&) const = default;
    };
    std::vector<Partition> partitions; ///< The member's assignment.
    std::optional<std::string> rack{}; ///< client.rack, if the member sent it.

    bool operator==(const GroupMember&) const = default;
};

struct Group {
    std::string id;
    std::string state;    ///< Kafka's name of the state, such as "Stable" or "PreparingRebalance".
    std::string type;     ///< "classic", "consumer", "share" or "streams"; empty if unknown.
    std::string assignor; ///< For example "range"; empty without members.
    std::vector<GroupMember> members;
    std::vector<GroupOffset> offsets; ///< Committed offsets, sorted by topic and partition.
    std::string protocol{};           ///< The protocol type, such as "consumer" or "connect".
    /// The members and offsets are missing, because they have not been read or the coordinator is down.
    bool details_unknown = false;
};

/// Sorted by ID. Groups that do not exist are omitted.
struct GroupsResponse {
    std::vector<Group> groups;
    bool is_partial = false; ///< Groups may be missing, because a coordinator is offline.
};

struct OffsetResetPlan {
    struct Step {
        GroupOffset after;
        std::optional<std::int64_t> before; ///< Unset without a commit.
        std::int64_t lag = 0;               ///< After the reset.
        /// The records in the log that the group skips, or repeats if negative. 0 without a commit.
        std::int64_t skipped = 0;
    };
    std::vector<Step> steps;  ///< Sorted by topic and partition.
    bool has_members = false; ///< ResetGroup would fail.

    std::vector<GroupOffset> offsets() const {
        std::vector<GroupOffset> all;
        for (const Step& step : steps) all.push_back(step.after);
        return all;
    }
};

/// Omits partitions that have no record at or after the timestamp.
struct OffsetsResponse {
    std::vector<GroupOffset> offsets;
};

/// Omits the positions that cannot be read.
struct RecordTimesResponse {
    struct Time {
        GroupOffset place;
        std::int64_t timestamp_ms = 0; ///< The record's timestamp, or -1 if it has none.
    };
    std::vector<Time> times;
    std::vector<GroupOffset> recent;    ///< See FindRecordTimes::recent_ms.
    std::vector<GroupOffset> exhausted; ///< At most markers, aborted records and open transactions follow.
};

using GroupCommands = base::TypeList<DescribeGroups, PlanOffsetReset, ResetGroup, DeleteGroups,
                                     DeleteGroupOffsets, FindOffsets, FindRecordTimes>;
template <base::ListedIn<GroupCommands> T>
inline constexpr bool is_command<T> = true;

using GroupResponses = base::TypeList<GroupsResponse, OffsetResetPlan, OffsetsResponse, RecordTimesResponse>;
template <base::ListedIn<GroupResponses> T>
inline constexpr bool is_response<T> = true;

} // namespace api
