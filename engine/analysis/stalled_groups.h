#pragma once
// The one rule for consumer groups that have stopped consuming. A partition is stalled if the next record
// that the group can read has waited for a minute, and the group does not advance there. Markers, aborted
// records and open transactions cannot be read. Times are milliseconds since 1970. Pure; any thread.
// Source: decision 0162.

#include "analysis/reach.h"
#include "api/commands/group_commands.h"
#include "api/commands/wire_commands.h"
#include "api/rows/row_store.h"
#include <array>
#include <set>
#include <span>

namespace api {

struct StalledGroup {
    /// The last one that applies to any partition is the group's, but `stalled` outranks `out_of_range`.
    enum class State {
        unknown,   ///< It does not advance, but its next record cannot be read.
        abandoned, ///< Like `stopped`, and the record has waited for a day.
        stopped,   ///< It has no members and no connected client.
        stalled,
        out_of_range, ///< Its commit is beyond the end of the log.
    };

    std::string id;
    State state = State::stalled;
    std::int64_t lag = 0; ///< In `partitions`. A group that is out of range has none.
    std::vector<PartitionKey> partitions{};
};

/// A group that is catching up has old records too. It commits within this time, which is just above the
/// default auto.commit.interval.ms.
inline constexpr std::int64_t commit_wait_ms = 6'000;
/// No group has stalled at a record that is younger.
inline constexpr std::int64_t overdue_age_ms = 60'000;

/// The ages of the records at which groups stand in one partition. Earlier offsets arrived earlier, so a
/// binary search dates any number of groups.
class RecordAges {
public:
    enum class Age {
        unknown, ///< The lookup has failed.
        none,    ///< There is no record to read.
        recent,
        undated, ///< Its timestamp is missing or in the future.
        overdue,
        abandoned,
    };

    /// Sets the offsets of interest, and forgets what no longer holds. `end` is the high watermark.
    void update(std::set<std::int64_t> offsets, std::int64_t end, std::int64_t now_ms);
    /// Unset if every offset has an age that has not expired.
    std::optional<std::int64_t> next_lookup() const;
    void add(std::int64_t offset, Age age, std::int64_t expires_ms) { known_[offset] = {age, expires_ms}; }
    /// Unset until enough has been looked up.
    std::optional<Age> age_at(std::int64_t offset) const;

private:
    struct Lookup {
        Age age{};
        std::int64_t expires_ms = 0;
    };

    std::set<std::int64_t> offsets_;
    std::map<std::int64_t, Lookup> known_;
    std::int64_t end_ = 0, now_ms_ = 0;
};

/// The partitions with records that a group is assigned, but has no commit in. It may have started at their
/// end, so only watching new records arrive can show a stall there.
std::vector<PartitionKey> uncommitted_partitions(const GroupRow& group, const RowStore& rows);

/// The caller calls observe() every few seconds, and then sends each next_request().
class GroupWatch {
public:
    /// A group that was behind before it was first observed gets `wait_ms` to commit.
    explicit GroupWatch(std::int64_t wait_ms = commit_wait_ms) : commit_wait_ms_(wait_ms) {}

    void observe(const RowStore& rows, std::span<const Client> clients, std::int64_t now_ms);
    /// One request for all groups. Groups that advance, and those that have been judged, need none.
    std::optional<FindRecordTimes> next_request() const;
    /// If the request has failed, pass an empty response.
    void add_response(const FindRecordTimes& request, const RecordTimesResponse& response);

    /// Whether a group that was behind at first, or seems out of range, still has time to commit. A short
    /// check ends when none has.
    bool awaits_commits() const;
    /// Sorted by ID.
    std::vector<StalledGroup> stalled() const;

private:
    struct Position {
        std::int64_t committed = 0; ///< Without a commit: where the partition ended when it was first seen.
        std::int64_t offset = 0;    ///< The same, or the log start offset if that is higher.
        std::int64_t lag = 0;
        std::int64_t since_ms = 0; ///< When it last advanced, or had nothing to read.
        std::int64_t end_then = 0; ///< The high watermark at that time.
        bool is_initial = false;   ///< It was behind when it was first seen, so `since_ms` is too late.
        std::array<std::int64_t, 2> last_waits_ms{}; ///< How long the last two commits took.
        bool was_restarted = false;                  ///< The group has been started once at this offset.
        std::optional<std::int64_t> out_of_range_since_ms{};
    };
    struct Watched {
        bool is_running = false;         ///< It has members or a connected client.
        bool may_commit = false;         ///< Also if its clients cannot be seen.
        std::vector<std::string> topics; ///< Its last assignment.
        std::map<PartitionKey, Position> positions;
        std::optional<std::int64_t> committed_ms;
        /// By topic: when it last committed a record that had arrived after the commit before.
        std::map<std::string, std::int64_t> current_ms;
    };

    void set_running(Watched& group, bool is_running) const;
    void track(Watched& group, const GroupRow& row, const RowStore& rows, const Reach& reach) const;
    void track_commit(Watched& group, const PartitionRow& partition, std::int64_t offset) const;
    bool has_waited_too_long(const Position& position) const;
    bool is_catching_up(const Watched& group, const PartitionKey& key, const Position& position) const;
    bool may_still_commit(const Watched& group, const Position& position, StalledGroup::State state) const;
    bool is_out_of_range(const Position& position) const;
    std::optional<RecordAges::Age> age_of(const PartitionKey& key, const Position& position) const;
    std::optional<StalledGroup::State> state_in(const Watched& group, const PartitionKey& key) const;

    std::int64_t commit_wait_ms_;
    std::int64_t poll_delay_ms_ = 0; ///< For how long a commit on an external cluster can go unseen.
    std::int64_t end_delay_ms_ = 0;  ///< Likewise, a new end of a log.
    std::int64_t now_ms_ = 0;        ///< It stands still while polls fail.
    std::int64_t observed_ms_ = 0;
    std::map<std::string, Watched> groups_;
    std::map<PartitionKey, RecordAges> ages_;
};

} // namespace api
