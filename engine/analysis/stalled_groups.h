#pragma once
// Finds the consumer groups that have stopped consuming, from offsets alone. So it needs no connected client,
// and works on any cluster. Times are milliseconds since 1970. Pure; any thread. Source: decision 0162.

#include "api/commands/wire_commands.h"
#include "api/rows/row_store.h"

#include <array>
#include <set>
#include <span>

namespace api {

/// The retained records of an online partition that a group has not committed.
struct UnreadRecords {
    PartitionKey key;
    std::int64_t offset = 0, lag = 0; ///< The first of them, and their number.
    /// If not, the group may have started at any later offset, and only new records can show a stall.
    bool has_commit = true;
};

/// A group that has unread records.
struct LaggingGroup {
    std::string id;
    std::int32_t members = 0;
    bool has_assignment = false;       ///< If not, `unread` may include a topic that it no longer reads.
    bool has_client = false;           ///< A client of a local cluster is connected.
    std::vector<UnreadRecords> unread; ///< Sorted by partition.
};

/// Omits the groups of one-off tools that have exited, and the topics that the members are not assigned.
std::vector<LaggingGroup> lagging_groups(const RowStore& rows, std::span<const Client> clients);

/// The age of a group's unread records.
struct Backlog {
    bool is_overdue = false;      ///< A record has waited for a minute.
    bool is_long_overdue = false; ///< A record has waited for ten minutes.
    bool is_growing = false;      ///< More have arrived since, and recently.
    bool is_abandoned = false;    ///< A record has waited for a day.
    bool is_undated = false;      ///< The timestamps do not tell when the records arrived.
};

/// Dates backlogs with ListOffsets, which needs no permission to read records. The caller sends each
/// next_request() and passes its response to add_response().
class BacklogQuery {
public:
    BacklogQuery(std::vector<LaggingGroup> groups, std::int64_t now_ms);

    /// Returns nothing when the query is complete.
    std::optional<FindOffsets> next_request() const;
    void add_response(const OffsetsResponse& response);

    const std::vector<LaggingGroup>& groups() const { return groups_; }
    /// REQUIRES: the query is complete, and `unread` belongs to one of groups().
    Backlog backlog_of(std::span<const UnreadRecords> unread) const;

private:
    enum Age : std::size_t { minute, future, half_minute, five_minutes, ten_minutes, day };
    static constexpr std::array<std::int64_t, 6> ages_s{60, -60, 30, 300, 600, 86'400};
    using Offsets = std::map<PartitionKey, std::int64_t>;

    bool has_older_records(std::span<const UnreadRecords> unread, Age age) const;
    bool has_newer_records(std::span<const UnreadRecords> unread, Age age) const;

    std::vector<LaggingGroup> groups_;
    std::int64_t now_ms_;
    std::vector<Offsets> first_newer_; ///< By Age. A partition without a newer record is missing.
};

struct StalledGroup {
    std::string id;
    std::int32_t members = 0;
    std::int64_t lag = 0;
    bool is_abandoned = false; ///< It has no members and has read nothing for a day, which is only a notice.
    /// Set if it still commits in other partitions. `lag` then counts only these.
    std::vector<PartitionKey> blocked{};
};

/// A group that is catching up has an old backlog too. It commits within this time, which is just above the
/// default auto.commit.interval.ms.
inline constexpr std::int64_t commit_wait_ms = 6'000;

/// For a program that exits soon. Timestamps name the suspects, and watching them briefly confirms or clears
/// them. The caller polls and calls observe() until it has watched for wait_ms().
class CommitCheck {
public:
    /// `query` must be complete, and outlive this object. A group gets `commit_interval_ms` to commit.
    CommitCheck(const RowStore& rows, const BacklogQuery& query, std::int64_t commit_interval_ms);

    static constexpr std::int64_t poll_interval_ms = 1000;
    /// The total time to watch. It changes with each observe().
    std::int64_t wait_ms() const;
    FindOffsets end_offsets_request() const;
    void observe(const GroupsResponse& groups, const OffsetsResponse& ends);

    std::vector<StalledGroup> stalled() const;

private:
    struct Suspect {
        LaggingGroup group; ///< Without the partitions in which it has committed since.
        std::vector<GroupOffset> offsets;
        std::map<PartitionKey, std::int64_t> overdue_ends; ///< Where its old backlogs ended at first.
        std::set<std::string> current_topics;              ///< In these, it has committed recent records.
        bool has_committed = false;
        bool may_commit = false, may_grow = false;
    };

    bool has_new_records(const UnreadRecords& records) const;
    Backlog backlog_of(std::span<const UnreadRecords> unread) const;
    std::optional<StalledGroup> judge(const Suspect& suspect) const;

    const BacklogQuery& query_;
    std::int64_t commit_interval_ms_;
    std::map<std::string, Suspect> suspects_;
    std::map<PartitionKey, std::int64_t> ends_;
};

/// For a program that stays connected. It learns a backlog's age by watching, so it needs a BacklogQuery only
/// once, and only for a group that had stopped before.
class GroupWatch {
public:
    /// Call every few seconds.
    void observe(const RowStore& rows, std::span<const Client> clients, std::int64_t now_ms);

    /// Returns each group that needs a BacklogQuery once. If that fails, watching decides alone.
    std::vector<LaggingGroup> take_undated();
    void add_backlogs(const BacklogQuery& query);

    std::vector<StalledGroup> stalled() const;

private:
    struct Partition {
        std::optional<std::int64_t> since_ms; ///< Since when it has had lag and no commit.
        std::optional<std::int64_t> grew_ms;  ///< When the lag last rose in that time.
        std::int64_t lag = 0;
        std::array<std::int64_t, 2> last_waits_ms{}; ///< How long the last two commits took.
    };
    struct Watched {
        LaggingGroup group;
        std::vector<GroupOffset> offsets;
        std::map<PartitionKey, Partition> partitions; ///< Those that have ever had lag.
        std::optional<std::int64_t> committed_ms;
        std::map<std::string, std::int64_t> committed_ms_by_topic;
        std::optional<Backlog> dated;
        std::map<PartitionKey, std::int64_t> first_ends; ///< Where the partitions without a commit ended.
    };

    void record_commits(Watched& watched, const GroupRow& row) const;
    void record_lag(Watched& watched, LaggingGroup group) const;
    Backlog backlog_of(const Partition& partition, const Backlog& dated) const;
    std::optional<StalledGroup> judge(const Watched& watched) const;

    std::map<std::string, Watched> groups_;
    std::int64_t now_ms_ = 0;
    std::int64_t poll_delay_ms_ = 0; ///< For how long a commit on an external cluster can go unseen.
};

} // namespace api
