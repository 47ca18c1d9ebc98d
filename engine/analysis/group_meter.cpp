#include "analysis/group_meter.h"

#include "analysis/progress.h"
#include "analysis/stalled_groups.h"

#include <algorithm>
#include <cmath>
#include <ranges>

namespace api {
namespace {

/// The worst case of a figure that is shown. It needs both ends of a measurement to be off as far as they can
/// be, so the usual error is less than half of it.
constexpr double max_relative_error = 0.105;

/// The shortest one that gives an answer is used, because it follows a change of pace soonest.
constexpr std::int64_t pace_windows_ms[] = {30'000, 120'000, 600'000};

/// Fewer records are neither a burst nor worth advice.
constexpr std::int64_t small_lag = 1000;

/// A rate, and by how much it can be wrong because the times of its steps are uncertain.
struct Pace {
    double rate = 0, error = 0;

    static Pace of(const OffsetHistory::Rate& measured, std::int64_t max_delay_ms) {
        const double share = static_cast<double>(max_delay_ms) /
                             static_cast<double>(std::max<std::int64_t>(1, measured.span_ms));
        return {measured.per_second, measured.per_second * share};
    }
    bool is_precise() const { return error <= max_relative_error * rate; }
};

std::optional<double> rate_if_precise(const std::optional<Pace>& pace) {
    return pace && pace->is_precise() ? std::optional(pace->rate) : std::nullopt;
}

} // namespace

struct GroupMeter::Backlog {
    LagSum lag;
    double unread = 0; ///< Without the records that have been deleted.
    double unread_after_commits = 0;
    double markers = 0; ///< A transaction marker at the end of a partition leaves a lag of 1.
    bool has_commit = false;
    bool has_uncommitted = false; ///< A partition has records, but no commit.
    std::pair<std::int64_t, PartitionKey> largest;
};

struct GroupMeter::Rates {
    std::optional<Pace> read, written;
    bool is_commit_overdue = false; ///< Of a reader that has records to read.
    double uncommitted = 0;         ///< What the readers have read since their last commits, at their rates.
};

LogRange log_range_of(const PartitionRow& row) {
    return {row.log_start_offset, row.high_watermark, !is_log_end_unknown(row)};
}

GroupProgress GroupMeter::observe(const GroupRow& row, const LogRanges& logs, std::int64_t now_ms) {
    // The time in which this machine slept, or by which its clock was set, was not watched.
    if (now_ms < now_ms_ || now_ms - now_ms_ > pace_windows_ms[0]) *this = GroupMeter();
    // Steps from slower polls would pass as more precise than they are.
    if (max_delay_ms_ > 2 * row.max_delay_ms + 1000) {
        readers_.clear();
        ends_ = {};
    }

    now_ms_ = now_ms;
    max_delay_ms_ = row.max_delay_ms;
    if (row.type == "share") return {row.id};

    follow_assignment(row);
    follow_commits(row, logs);
    const Backlog backlog = measure_backlog(logs);
    Rates rates = measure_rates(pace_windows_ms[0]);
    if (!backlog.has_commit) rates.read.reset();

    GroupProgress progress{row.id};
    for (const std::int64_t window_ms : pace_windows_ms) {
        const Rates measured = window_ms == pace_windows_ms[0] ? rates : measure_rates(window_ms);
        if (!progress.read_rate && rates.read) progress.read_rate = rate_if_precise(measured.read);
        if (!progress.write_rate) progress.write_rate = rate_if_precise(measured.written);

        // A longer window is slow to follow a change, so it is only for polls that are too rare for this one.
        constexpr std::int64_t polls_per_window = 15;
        if (max_delay_ms_ * polls_per_window <= window_ms) break;
    }

    const bool knows_uncommitted = !backlog.has_uncommitted || start_ != Start::unknown;
    infer_start(backlog, progress);
    if (backlog.has_commit && knows_uncommitted && !backlog.lag.is_partial()) {
        progress.lag = backlog.lag.records();
        progress.is_lag_estimate = backlog.unread > backlog.unread_after_commits;
    }

    const bool commits_without_members = rates.read && rates.read->rate > 0;
    if (row.members == 0 && !commits_without_members) {
        progress.state = GroupState::stopped;
        progress.never_catches_up = backlog.unread > backlog.markers;
        if (progress.lag && backlog.unread == 0) progress.catch_up_seconds = 0;
    } else if (progress.lag && is_current(backlog, rates)) {
        progress.state = GroupState::current;
        progress.catch_up_seconds = 0;
    } else if (progress.lag) {
        judge_trend(backlog, progress);
        progress.advice = advice_for(backlog);
    }

    was_falling_behind_ = progress.state == GroupState::falling_behind;
    return progress;
}

/// A rebalance changes the pace, so the readers are measured anew.
void GroupMeter::follow_assignment(const GroupRow& row) {
    if (!readers_.empty() && row.assignments == assignments_) return;

    assignments_ = row.assignments;
    readers_.assign(assignments_.size() + 1, Reader());
    if (auto topics = row.assigned_topics(); !topics.empty() || row.members == 0) topics_ = std::move(topics);

    for (auto& [key, place] : places_) place.reader = assignments_.size();
    for (std::size_t reader = 0; reader < assignments_.size(); ++reader) {
        for (const auto& [topic, partition] : assignments_[reader].partitions)
            places_[{topic, partition}].reader = reader;
    }
}

void GroupMeter::follow_commits(const GroupRow& row, const LogRanges& logs) {
    const auto is_read = [this](const std::string& topic) {
        return topics_.empty() || std::ranges::binary_search(topics_, topic);
    };

    std::size_t commits = 0;
    for (const GroupOffset& commit : row.offsets) {
        const PartitionKey key{commit.topic, commit.partition};
        const auto log = is_read(commit.topic) ? logs(key) : std::nullopt;
        if (!log) continue;

        Place& place = places_.try_emplace(key, assignments_.size()).first->second;
        count_advance(place, commit, *log);
        place.commit = commit;
        ++commits;
    }

    // A commit or its topic has been deleted, or the group no longer reads that topic.
    const auto has_commit = [](const auto& entry) { return entry.second.commit.has_value(); };
    if (std::cmp_greater(std::ranges::count_if(places_, has_commit), commits)) {
        places_.clear();
        readers_.clear();
        follow_assignment(row);
        return follow_commits(row, logs);
    }

    const bool is_new_row = std::exchange(row_observed_ms_, row.observed_ms) != row.observed_ms;
    for (Reader& reader : readers_) {
        const bool is_first = reader.commits.first().time_ms == 0;
        const std::int64_t time_ms = is_new_row && !is_first ? row.observed_ms : now_ms_;
        reader.commits.add(1, {std::max(time_ms, reader.commits.last().time_ms), reader.records});
    }
}

void GroupMeter::count_advance(Place& place, const GroupOffset& commit, const LogRange& log) {
    if (!place.first_end || (place.commit && place.commit->offset == commit.offset)) return;

    // The group has committed a record that was there before it.
    const bool is_old = place.commit
                            ? commit.offset > place.commit->offset && commit.offset < *place.first_end
                            : commit.offset > log.start && commit.offset <= *place.first_end;
    if (is_old && place.reader < assignments_.size()) start_ = Start::beginning;

    const std::int64_t start = start_ == Start::beginning ? log.start : *place.first_end;
    const std::int64_t before = place.commit ? place.commit->offset : start;
    Reader& reader = readers_[place.reader];
    if (commit.offset >= before) {
        reader.records += std::max(0.0, static_cast<double>(commit.offset) -
                                            static_cast<double>(std::max(before, log.start)));
    } else {
        reader = Reader(); // It was rewound.
    }
}

GroupMeter::Backlog GroupMeter::measure_backlog(const LogRanges& logs) {
    for (Reader& reader : readers_) {
        reader.partitions = 0;
        reader.has_backlog = false;
    }

    // A commit can be newer than the end that was last read.
    const double unreported = ends_.growth_since(now_ms_ - commit_wait_ms - max_delay_ms_);
    Backlog backlog;
    double ends = 0;
    std::size_t known_ends = 0;

    for (auto& [key, place] : places_) {
        const bool is_expected =
            topics_.empty() ? start_ == Start::beginning : std::ranges::binary_search(topics_, key.topic);
        const bool is_dropped = !place.commit && !is_expected;
        const auto log = is_dropped ? std::nullopt : logs(key);
        if (!log) continue;
        if (!log->is_known || (place.commit && place.commit->state != CommitState::valid)) {
            backlog.lag.add(std::nullopt);
            continue;
        }

        ends += static_cast<double>(log->end);
        ++known_ends;
        place.first_end = std::min(place.first_end.value_or(log->end), log->end);
        backlog.has_commit |= place.commit.has_value();
        backlog.has_uncommitted |= !place.commit && log->end > log->start;

        const std::int64_t expected =
            start_ == Start::beginning ? log->start : std::max(log->start, *place.first_end);
        const std::int64_t position = place.commit ? place.commit->offset : expected;
        const bool is_end_outdated =
            position > log->end && static_cast<double>(position - log->end) <= unreported;
        backlog.lag.add(is_end_outdated ? 0 : lag_between(position, log->end));

        const std::int64_t unread = log->end - std::clamp(position, std::min(log->start, log->end), log->end);
        backlog.unread += static_cast<double>(unread);
        if (place.commit) backlog.unread_after_commits += static_cast<double>(unread);
        backlog.markers += unread == 1 ? 1 : 0;
        if (unread > backlog.largest.first) backlog.largest = {unread, key};

        Reader& reader = readers_[place.reader];
        ++reader.partitions;
        reader.has_backlog |= unread > 1;
    }

    ends_.add(known_ends, {now_ms_, ends});
    return backlog;
}

GroupMeter::Rates GroupMeter::measure_rates(std::int64_t window_ms) const {
    Rates rates{.read = Pace()};
    for (const Reader& reader : readers_) {
        const bool is_quiet =
            !reader.has_backlog && now_ms_ - reader.commits.last().time_ms >= commit_wait_ms;
        const auto measured = reader.commits.rate(window_ms, now_ms_);
        if (!measured && (reader.partitions == 0 || is_quiet)) continue;
        if (!measured) {
            rates.read.reset();
            break;
        }

        const Pace pace = Pace::of(*measured, max_delay_ms_);
        rates.read->rate += pace.rate;
        rates.read->error += pace.error;
        if (!reader.has_backlog) continue;

        const std::int64_t silence_ms = now_ms_ - reader.commits.last().time_ms;
        const std::int64_t interval_ms = *reader.commits.interval_ms();
        rates.uncommitted += pace.rate * static_cast<double>(std::min(silence_ms, interval_ms)) / 1000;
        rates.is_commit_overdue |= silence_ms > interval_ms + interval_ms / 4 + 2 * max_delay_ms_;
    }

    // A producer may send in bursts, so a short silence does not show that it has stopped.
    const bool has_grown = ends_.last().offsets > ends_.first().offsets;
    const std::int64_t idle_ms = std::max(has_grown ? pace_windows_ms[0] : commit_wait_ms, 2 * max_delay_ms_);
    if (const auto measured = ends_.rate(window_ms, now_ms_))
        rates.written = Pace::of(*measured, max_delay_ms_);
    else if (now_ms_ - ends_.last().time_ms >= idle_ms)
        rates.written = Pace();
    return rates;
}

/// A group that resumes at old commits may still start its other partitions at their end. That shows when it
/// has nothing left to read where it commits, and is no faster than the producers.
void GroupMeter::infer_start(const Backlog& backlog, const GroupProgress& progress) {
    if (assignments_.empty() || !progress.read_rate || !progress.write_rate) return;

    const double recent = ends_.growth_since(now_ms_ - commit_wait_ms - max_delay_ms_) + backlog.markers;
    const bool is_idle = backlog.unread_after_commits <= recent &&
                         *progress.read_rate <= (1 + max_relative_error) * *progress.write_rate;
    if (start_ == Start::beginning && is_idle)
        start_ = Start::unknown;
    else if (start_ == Start::unknown && *progress.read_rate > 0)
        start_ = Start::end;
}

/// Lag rises between any two commits, so the records that have arrived since a commit was due do not count,
/// unless they are a burst that will take longer to read.
bool GroupMeter::is_current(const Backlog& backlog, const Rates& rates) const {
    constexpr std::int64_t max_commit_interval_ms = 60'000;
    std::int64_t grace_ms = commit_wait_ms;
    for (const Reader& reader : readers_) {
        if (!reader.has_backlog) continue;
        grace_ms =
            std::max(grace_ms, std::min(reader.commits.interval_ms().value_or(0), max_commit_interval_ms));
    }
    grace_ms += 2 * max_delay_ms_;

    const double records = backlog.unread - backlog.markers;
    const double readable =
        rates.read ? 2 * rates.read->rate * static_cast<double>(grace_ms) / 1000 : records;
    return records <= ends_.growth_since(now_ms_ - grace_ms) &&
           records <= std::max<double>(small_lag, readable);
}

/// Whether records have arrived faster than `least_rate` in each of the last three periods, unlike in a
/// burst.
bool GroupMeter::are_writes_sustained(double least_rate) const {
    const std::int64_t period_ms = std::max(4 * max_delay_ms_, 2 * ends_.interval_ms().value_or(0));
    const auto is_busy = [&](std::int64_t periods_ago) {
        const std::int64_t until_ms = now_ms_ - periods_ago * period_ms;
        const double records = ends_.growth_since(until_ms - period_ms) - ends_.growth_since(until_ms);
        return records > least_rate * static_cast<double>(period_ms) / 1000;
    };
    return is_busy(0) && is_busy(1) && is_busy(2);
}

void GroupMeter::judge_trend(const Backlog& backlog, GroupProgress& progress) const {
    progress.state = GroupState::behind;

    for (const std::int64_t window_ms : pace_windows_ms) {
        const auto [read, written, is_commit_overdue, uncommitted] = measure_rates(window_ms);
        if (!read || !written) break;

        const double net = read->rate - written->rate, error = read->error + written->error;
        if (net > error) {
            if (is_commit_overdue) return; // The earlier pace says nothing about it.
            progress.state = GroupState::catching_up;
            if (error > max_relative_error * net) continue;
            progress.catch_up_seconds = std::max(1.0, (backlog.unread - uncommitted) / net);
            return;
        }
        if (progress.state == GroupState::catching_up) return;

        if (-net > error) {
            progress.never_catches_up = are_writes_sustained(std::min(read->rate, written->rate / 2));
            if (progress.never_catches_up) progress.state = GroupState::falling_behind;
            return;
        }

        constexpr double steady_error = 0.02;
        progress.never_catches_up = error <= steady_error * read->rate;
        if (progress.never_catches_up) return;
    }

    // A rebalance does not end the state before its effect has been measured.
    if (was_falling_behind_ && progress.state == GroupState::behind && !progress.read_rate)
        progress.state = GroupState::falling_behind;
}

std::optional<GroupAdvice> GroupMeter::advice_for(const Backlog& backlog) const {
    const auto& [largest, partition] = backlog.largest;
    if (backlog.unread < small_lag || places_.size() < 2) return std::nullopt;

    constexpr double most = 0.75;
    if (static_cast<double>(largest) > most * backlog.unread) {
        return GroupAdvice{GroupAdvice::Kind::one_partition_has_most_lag,
                           partition.topic + '-' + std::to_string(partition.partition)};
    }

    for (const GroupMember& member : assignments_) {
        if (member.partitions.size() == places_.size())
            return GroupAdvice{GroupAdvice::Kind::one_member_has_all_partitions, member.client_id};
    }
    return std::nullopt;
}

GroupProgress with_stall(GroupProgress progress, const StalledGroup* stall) {
    if (!stall || stall->state != StalledGroup::State::stalled) return progress;

    progress.state = GroupState::stalled;
    progress.catch_up_seconds.reset();
    progress.never_catches_up = true;
    progress.advice.reset();
    return progress;
}

} // namespace api
