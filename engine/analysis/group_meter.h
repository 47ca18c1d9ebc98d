#pragma once
// The one rule for whether a consumer group keeps up, and when it will have caught up. Times are milliseconds
// since 1970. No I/O; one thread. Source: decision 0193.

#include "analysis/offset_history.h"
#include "api/commands/progress_commands.h"
#include "api/rows/group_rows.h"
#include "api/rows/rows.h"

#include <functional>
#include <map>

namespace api {

struct StalledGroup;

struct LogRange {
    std::int64_t start = 0, end = 0; ///< The log start offset and the high watermark.
    bool is_known = true;
};

LogRange log_range_of(const PartitionRow& row);

/// Returns nullopt for a partition that does not exist.
using LogRanges = std::function<std::optional<LogRange>(const PartitionKey&)>;

class GroupMeter {
public:
    /// Call it at least once in the row's `max_delay_ms`.
    GroupProgress observe(const GroupRow& row, const LogRanges& logs, std::int64_t now_ms);

private:
    struct Place {
        std::size_t reader = 0;
        std::optional<std::int64_t> first_end{}; ///< Where the log ended when the group was first seen in it.
        std::optional<GroupOffset> commit{};
    };

    /// A member, or whoever commits for a group without members. Each commits in a rhythm of its own, and may
    /// work through one partition at a time, so this is the unit that has a steady rate.
    struct Reader {
        double records = 0;
        OffsetHistory commits;
        std::size_t partitions = 0;
        bool has_backlog = false;
    };

    struct Backlog;
    struct Rates;

    void follow_assignment(const GroupRow& row);
    void follow_commits(const GroupRow& row, const LogRanges& logs);
    void count_advance(Place& place, const GroupOffset& commit, const LogRange& log);
    Backlog measure_backlog(const LogRanges& logs);
    Rates measure_rates(std::int64_t window_ms) const;
    void infer_start(const Backlog& backlog, const GroupProgress& progress);
    bool is_current(const Backlog& backlog, const Rates& rates) const;
    bool are_writes_sustained(double least_rate) const;
    void judge_trend(const Backlog& backlog, GroupProgress& progress) const;
    std::optional<GroupAdvice> advice_for(const Backlog& backlog) const;

    std::vector<GroupMember> assignments_;
    std::vector<std::string> topics_; ///< Those of the last assignment. Empty stands for all with a commit.
    std::map<PartitionKey, Place> places_;
    std::vector<Reader> readers_; ///< As in `assignments_`, and then one for the unassigned partitions.
    OffsetHistory ends_;

    /// Where the group begins to read a partition without a commit, which its auto.offset.reset decides.
    enum class Start { unknown, beginning, end };
    Start start_ = Start::unknown;
    bool was_falling_behind_ = false;
    std::int64_t now_ms_ = 0, max_delay_ms_ = 0;
    std::optional<std::int64_t> row_observed_ms_;
};

/// Applies the verdict of GroupWatch, which needs the ages of records. `stall` may be null.
GroupProgress with_stall(GroupProgress progress, const StalledGroup* stall);

} // namespace api
