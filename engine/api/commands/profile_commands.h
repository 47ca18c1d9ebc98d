#pragma once
// The command that counts a topic's records, describes their fields and summarizes them. Values only; any
// thread.

#include "api/commands/record_commands.h"
#include "profile/profile.h"

namespace api {

/// Response: ProfileResponse, repeated until its scan is `finished`. CancelScan and PauseScan apply.
struct ProfileTopic {
    using Response = struct ProfileResponse;
    static constexpr Permissions permissions{.topic = "Read"};
    static constexpr Effect effect = Effect::reads;
    /// All matches of all its pages count, if they are committed. Its formats apply to the query too.
    ScanRecords selection;
    profile::Query query;
    /// If set, about this many records are read at most: the last of each partition, in proportion.
    std::optional<std::int64_t> sample_records;
    bool follows = false; ///< New records are added, until CancelScan.
    bool operator==(const ProfileTopic&) const = default;
};

struct ProfileResponse {
    std::shared_ptr<const profile::Result> result; ///< Null if it is the same as before.
    RecordsResponse scan;                          ///< It has no records.

    /// Estimates for the selected records that existed at the start.
    struct Coverage {
        std::int64_t records = 0, bytes = 0;
        std::int64_t unsampled = 0; ///< Those that are outside the sample.
        std::int64_t unread = 0;    ///< Those of the sample that have not been read.
    } coverage;
    bool is_following = false; ///< Those records have been read, and the result includes them.
};

using ProfileCommands = base::TypeList<ProfileTopic>;
template <base::ListedIn<ProfileCommands> T>
inline constexpr bool is_command<T> = true;

using ProfileResponses = base::TypeList<ProfileResponse>;
template <base::ListedIn<ProfileResponses> T>
inline constexpr bool is_response<T> = true;

} // namespace api
