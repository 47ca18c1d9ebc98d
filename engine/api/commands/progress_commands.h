#pragma once
// How consumer groups advance, as measured by analysis/group_meter.h. Values only; any thread.

#include "api/commands/command.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace api {

enum class GroupState {
    unknown,        ///< Its lag is not known.
    current,        ///< It lacks at most the records that arrived since its last commit was due.
    behind,         ///< Its lag stays the same, or has not been watched for long enough.
    catching_up,    ///< It reads faster than records arrive.
    falling_behind, ///< It reads slower than records arrive.
    stalled,        ///< See analysis/stalled_groups.h.
    stopped,        ///< It has no members, and nothing commits for it.
};

/// What keeps a group from catching up sooner.
struct GroupAdvice {
    enum class Kind { one_partition_has_most_lag, one_member_has_all_partitions };
    Kind kind = Kind::one_partition_has_most_lag;
    std::string subject; ///< The partition, as "orders-3", or the member's client ID.
};

struct GroupProgress {
    std::string id;
    GroupState state = GroupState::unknown;
    std::optional<std::int64_t> lag{};
    /// `lag` includes partitions without a commit, in which the group is expected to start at the beginning.
    bool is_lag_estimate = false;

    /// Records per second. Each is unset until it is known within about a tenth.
    std::optional<double> read_rate{}, write_rate{};
    /// At these rates. Unset if that is never, or unknown.
    std::optional<double> catch_up_seconds{};
    bool never_catches_up = false;

    std::optional<GroupAdvice> advice{};
};

struct DescribeGroupProgress {
    using Response = struct GroupProgressResponse;
    static constexpr Effect effect = Effect::reads;

    std::string id; ///< Empty describes all groups.
};

/// Records that the brokers had sent to a group, and that it then asked for again.
struct Refetch {
    std::int64_t time_ms = 0, records = 0;
};

struct GroupProgressResponse {
    std::vector<GroupProgress> groups; ///< Sorted by ID. None is `stalled`; see with_stall().

    /// Of a single group on a local cluster. They are complete from `refetches_since_ms` on, if that is set.
    std::vector<Refetch> refetches{};
    std::optional<std::int64_t> refetches_since_ms{};
};

using ProgressCommands = base::TypeList<DescribeGroupProgress>;
template <base::ListedIn<ProgressCommands> T>
inline constexpr bool is_command<T> = true;

using ProgressResponses = base::TypeList<GroupProgressResponse>;
template <base::ListedIn<ProgressResponses> T>
inline constexpr bool is_response<T> = true;

} // namespace api
