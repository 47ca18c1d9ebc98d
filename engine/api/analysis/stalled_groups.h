#pragma once
// Finds the consumer groups that have stopped consuming, from offsets alone. So it needs no connected client,
// and works on any cluster. Times are milliseconds since 1970. Pure; any thread. Source: decision 0162.

#include "api/commands/wire_commands.h"
#include "api/rows/row_store.h"

#include <array>
#include <span>

namespace api {

/// A group that has unread records.
struct LaggingGroup {
    std::string id;
    std::int32_t members = 0;
    std::int64_t lag = 0;            ///< The unread records that are still retained.
    std::vector<GroupOffset> unread; ///< The first unread offset of each online partition that has one.
};

/// Omits the groups of one-off tools that have exited, and those of connected `clients`, for which
/// health_of() has better evidence.
std::vector<LaggingGroup> lagging_groups(const RowStore& rows, std::span<const Client> clients);

/// The age of a group's unread records.
struct Backlog {
    bool is_overdue = false;   ///< A record has waited for a minute.
    bool is_growing = false;   ///< More have arrived since, and recently.
    bool is_abandoned = false; ///< A record has waited for a day.
};

/// Dates backlogs with ListOffsets, which needs no permission to read records. The caller sends each
/// next_request() and passes its response to add_response().
class BacklogQuery {
public:
    BacklogQuery(const RowStore& rows, std::vector<LaggingGroup> groups, std::int64_t now_ms);

    /// Returns nothing when the query is complete.
    std::optional<FindOffsets> next_request() const;
    void add_response(const OffsetsResponse& response);

    const std::vector<LaggingGroup>& groups() const { return groups_; }
    /// REQUIRES: the query is complete, and `group` is one of groups().
    Backlog backlog_of(const LaggingGroup& group) const;

private:
    enum Age : std::size_t { minute, half_minute, five_minutes, ten_minutes, day };
    static constexpr std::array<std::int64_t, 5> ages_s{60, 30, 300, 600, 86'400};
    using Offsets = std::map<PartitionKey, std::int64_t>;

    bool has_older_records(const LaggingGroup& group, Age age) const;
    bool has_newer_records(const LaggingGroup& group, Age age) const;

    std::vector<LaggingGroup> groups_;
    std::int64_t now_ms_;
    Offsets ends_;
    std::vector<Offsets> first_newer_; ///< By Age. A partition without a newer record is missing.
};

struct StalledGroup {
    std::string id;
    std::int32_t members = 0;
    std::int64_t lag = 0;
    bool is_abandoned = false; ///< It has no members and has read nothing for a day, which is only a notice.
};

/// A group that is catching up has an old backlog too. It commits within this time, which is just above the
/// default auto.commit.interval.ms.
inline constexpr std::int64_t commit_wait_ms = 6'000;

/// REQUIRES: the group is not committing.
std::optional<StalledGroup> judge_group(const LaggingGroup& group, const Backlog& backlog);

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
    /// A time in which a group has had lag and no commit.
    struct Wait {
        LaggingGroup group;
        std::int64_t since_ms = 0;
        std::optional<std::int64_t> grew_ms; ///< When the lag last rose.
        std::optional<Backlog> dated;
    };
    struct Watched {
        std::vector<GroupOffset> offsets;
        bool has_committed = false;
        std::optional<Wait> wait;
    };

    std::map<std::string, Watched> groups_;
    std::int64_t now_ms_ = 0;
    std::int64_t poll_delay_ms_ = 0; ///< For how long a commit on an external cluster can go unseen.
};

} // namespace api
