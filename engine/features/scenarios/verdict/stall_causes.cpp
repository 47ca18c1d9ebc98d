#include "features/scenarios/verdict/stall_causes.h"

#include "features/scenarios/verdict/members.h"
#include "features/scenarios/verdict/offset_causes.h"

namespace scenarios::judging {

namespace {

/// The requests that can explain an exit or a stall.
struct Suspects {
    Period period;
    std::optional<int> instance{};

    bool operator()(const SeenAction& action) const {
        return period.contains(action.sent()) && (!instance || action.request->instance == instance);
    }
};

/// Applications tolerate denied admin requests.
bool blocks_records(const api::AccessRefused& denial) {
    using enum api::Operation;
    if (!denial.operation) return !denial.client_id.empty() || denial.process != 0;
    return std::ranges::count(std::array{read, write, describe, idempotent_write}, *denial.operation) > 0;
}

/// A client that never moved a record is unrelated, unless it came with a start that has not worked
/// yet.
bool is_of_application(const Evidence& seen, const History::Denial& denial) {
    if (seen.work.empty() || seen.client_ids.contains(denial.event.client_id)) return true;

    const auto has_process = [&](const History::Request& it) {
        return it.instance && it.client.process == denial.event.process;
    };
    if (!denial.event.operation && last_of(seen.history.requests, has_process)) return true;

    const auto* first = first_of(
        seen.history.denials, [&](const auto& it) { return it.event.client_id == denial.event.client_id; });
    return seen.last_event(InstanceEvent::Kind::started, {seen.work.back(), first->time}) != nullptr;
}

/// Fetches go on after a denied commit or write, so only the denied kind of request shows a recovery.
bool has_recovered(const Evidence& seen, const History::Denial& denial, double until) {
    const auto is_later = [&](double time) { return denial.time < time && time <= until; };
    const auto succeeds = [&](const SeenAction& it) { return is_later(it.time()) && it.succeeded(); };

    if (denial.event.resource && denial.event.resource->kind == api::ResourceKind::group)
        return last_of(seen.commits, succeeds) != nullptr;
    if (denial.event.operation == api::Operation::write) return last_of(seen.writes, succeeds) != nullptr;
    return last_of(seen.work, is_later) != nullptr;
}

Diagnosis cause_in_access(const Evidence& seen, double time) {
    const History::Denial* denial = lasting_denial(seen, time);
    if (!denial) return {};

    Diagnosis diagnosis{denial->event.operation ? Cause::denied_request : Cause::refused_login, denial->time};
    if (denial->event.cause == api::RefusalCause::login_expired)
        diagnosis = likely(Cause::no_reauthentication, denial->time);
    diagnosis.denial = &denial->event;
    return diagnosis;
}

bool is_denied(const SeenAction& action) {
    constexpr std::array codes{ErrorCode::topic_authorization_failed, ErrorCode::group_authorization_failed,
                               ErrorCode::cluster_authorization_failed,
                               ErrorCode::transactional_id_authorization_failed};
    return std::ranges::count(codes, action.error) > 0;
}

Diagnosis cause_in_fencing(const Evidence& seen, const Suspects& suspects) {
    const SeenAction* fenced =
        last_of(seen.errors, [&](const SeenAction& it) { return is_fenced(it) && suspects(it); });
    if (!fenced) return {};
    if (fenced->error == ErrorCode::fenced_instance_id || fenced->error == ErrorCode::unreleased_instance_id)
        return {Cause::shared_instance_id, fenced->time()};

    std::set<std::string> own_ids;
    for (const auto& it : seen.transactions) {
        if (it->transactional_id.empty() || it.sent() > fenced->time()) continue;

        if (it.process() == fenced->process())
            own_ids.insert(it->transactional_id);
        else if (own_ids.contains(it->transactional_id))
            return {Cause::shared_transactional_id, fenced->time()};
    }

    return {};
}

/// After a long wait for a failed broker, the coordinator has aborted the transaction or has never seen it.
Diagnosis cause_in_transaction(const Evidence& seen, const Suspects& suspects) {
    const SeenAction* refused = last_of(seen.transactions, [&](const SeenAction& it) {
        return (is_fenced(it) || it.error == ErrorCode::invalid_txn_state) && suspects(it);
    });
    if (!refused) return {};

    const SeenAction* previous = last_of(seen.transactions, [&](const SeenAction& it) {
        return it.succeeded() && it.process() == refused->process() && it.time() < refused->time();
    });
    const Period stall{previous ? previous->time() : refused->time(), refused->time()};
    if (stall.length() < reaction_time || !seen.fault_in(stall)) return {};
    return likely(Cause::stalled_transaction, refused->time());
}

Diagnosis cause_in_bootstrap(const Evidence& seen, const Suspects& suspects) {
    const double now = suspects.period.end;
    const InstanceEvent* start = seen.last_event(InstanceEvent::Kind::started, {0, now}, suspects.instance);
    if (!start || !seen.fault_in({start->time, start->time})) return {};

    const Suspects since_start{{start->time, now}, start->instance};
    if (last_of(seen.history.requests, [&](const History::Request& it) { return since_start({&it}); }))
        return {};
    return likely(Cause::one_bootstrap_address, start->time);
}

/// Whether the application commits offsets, and had not committed this record at this time.
bool is_uncommitted(const Evidence& seen, const History::BadRecord& record, double time) {
    const Commit* commit = seen.commit_past(seen.place_of(record));
    return commit ? commit->time() > time : !seen.commits.empty();
}

/// The bad record that the application had fetched and not got past at this time, or null.
const History::BadRecord* blocking_record(const Evidence& seen, double time) {
    constexpr double drain_time = 3;
    const double input_end = seen.history.steps.end;

    const History::BadRecord* suspect = nullptr;
    for (const History::BadRecord& record : seen.history.bad_records) {
        const Fetch* fetch = seen.last_fetch(seen.place_of(record), time);
        if (!is_unreadable(record) || !fetch) continue;

        // A recent record may only be waiting for the next periodic commit, so a later one is more suspect.
        const bool is_pending = is_uncommitted(seen, record, time);
        if (is_pending && record.time < time - 2 * reaction_time) return &record;

        // An automatic commit can pass a record whose handler has died. The work then ends soon after the
        // fetch.
        const Period afterwards{fetch->time() + drain_time, time};
        const bool has_more_input = std::min(afterwards.start, time) <= input_end;
        const bool has_continued =
            std::ranges::any_of(seen.work, [&](double it) { return afterwards.contains(it); });
        if (is_pending || (has_more_input && !has_continued)) suspect = &record;
    }
    return suspect;
}

/// Unless a commit is missing, only the end of the work points at the record, and that can have another
/// cause.
Diagnosis cause_in_bad_record(const Evidence& seen, double time) {
    const History::BadRecord* record = blocking_record(seen, time);
    if (!record) return {};

    const bool is_tombstone = record->kind == BadRecordStep::Kind::tombstone;
    return {.cause = is_tombstone ? Cause::tombstone : Cause::poison_record,
            .time = record->time,
            .is_certain = is_uncommitted(seen, *record, time)};
}

/// The causes that end one application and stall another.
Diagnosis find_obstacle(const Evidence& seen, const Suspects& suspects) {
    const Diagnosis bad_record = cause_in_bad_record(seen, suspects.period.end);
    if (bad_record && bad_record.is_certain) return bad_record;

    if (const Diagnosis fencing = cause_in_fencing(seen, suspects)) return fencing;
    if (const Diagnosis access = cause_in_access(seen, suspects.period.end)) return access;

    const Write* refused = last_of(seen.failed_writes, [&](const Write& it) {
        return it.error == ErrorCode::not_enough_replicas && suspects(it) &&
               lacks_spare_replica(seen, it->topic);
    });
    if (refused) return {Cause::no_spare_replica, refused->time(), refused->body->topic};

    const Fetch* expired = last_of(seen.failed_fetches, [&](const Fetch& it) {
        return it.error == ErrorCode::offset_out_of_range && suspects(it);
    });
    const auto resumes = [&](const Fetch& it) {
        return it->partition == expired->body->partition && it.time() > expired->time();
    };
    if (expired && !last_of(seen.fetches, resumes)) return {Cause::fatal_out_of_range, expired->time()};

    // A handler that has died also stops polling, so the record comes before an eviction.
    if (bad_record) return bad_record;

    // The cluster can report an eviction after the client has noticed it.
    const Period reported{suspects.period.start, suspects.period.end + reaction_time};
    if (const Diagnosis eviction = find_eviction_in(seen, reported)) return eviction;
    if (const Diagnosis eviction = find_fatal_eviction(seen, suspects.instance, suspects.period.end))
        return eviction;
    return cause_in_bootstrap(seen, suspects);
}

/// When a committed offset last rose, in one partition or in any. A client can repeat a commit for ever.
std::optional<double> last_advance(const Evidence& seen, std::optional<std::int32_t> partition = {}) {
    std::optional<double> time;
    PartitionOffsets committed;
    for (const Commit& it : seen.commits) {
        if (it->partition != partition.value_or(it->partition) || it->offset <= committed[it->partition])
            continue;
        committed[it->partition] = it->offset;
        time = it.time();
    }
    return time;
}

/// Whether all missing inputs are in partitions that were never read, although others were.
bool misses_only_unread_partitions(const Evidence& seen) {
    const auto& findings = seen.history.findings;
    if (!findings || findings->missing.samples.empty() || seen.fetches.empty()) return false;

    return std::ranges::all_of(findings->missing.samples, [&](const Violation& sample) {
        return sample.input &&
               !first_of(seen.fetches, [&](const Fetch& it) { return it.is_for(*sample.input); });
    });
}

bool ignores_added_partition(const Evidence& seen) {
    const auto* added = first_of(seen.history.interventions, [](const History::Intervention& it) {
        return it.kind == History::Intervention::Kind::added_partitions;
    });
    if (!added || seen.fetches.empty()) return false;

    const auto reads_it = [&](const Fetch& it) { return it->partition == added->partition; };
    return !first_of(seen.fetches, reads_it) && seen.has_worked_after(added->period.start);
}

/// A thread that has died explains itself as a process that has exited does: by its last requests.
Diagnosis cause_of_stopped_instance(const Evidence& seen, int instance) {
    const auto is_own = [&](const SeenAction& it) { return it.request->instance == instance; };
    const std::array<const SeenAction*, 3> last_actions{
        last_of(seen.writes, is_own), last_of(seen.commits, is_own), last_of(seen.failed_commits, is_own)};

    double time = 0;
    for (const SeenAction* action : last_actions)
        if (action) time = std::max(time, action->time());
    if (const Diagnosis cause = cause_of_exit(seen, instance, time + reaction_time / 2)) return cause;

    // A client that knows of its removal from the group fails a commit without sending it.
    const SeenAction* removal = last_of(seen.errors, [&](const SeenAction& it) {
        return is_own(it) &&
               (it.error == ErrorCode::unknown_member_id || it.error == ErrorCode::illegal_generation);
    });
    if (!removal || seen.join_after(removal->process(), removal->time())) return {};
    return likely(Cause::no_rejoin, removal->time());
}

} // namespace

bool lacks_spare_replica(const Evidence& seen, const std::string& topic) {
    const auto found = seen.history.topics.find(topic);
    return found != seen.history.topics.end() && found->second.replication_factor > 0 &&
           found->second.replication_factor <= found->second.min_insync_replicas;
}

const History::Denial* lasting_denial(const Evidence& seen, double time) {
    const History::Denial* late = nullptr;
    const History::Denial* expired_session = nullptr;
    for (auto it = seen.history.denials.rbegin(); it != seen.history.denials.rend(); ++it) {
        if (it->time > time + reaction_time) continue;
        if (!blocks_records(it->event) || !is_of_application(seen, *it)) continue;

        // The cluster can report a denial after the client has noticed it. Such a late one must last.
        const bool is_late = it->time > time;
        if (has_recovered(seen, *it, is_late ? seen.history.end : time)) continue;

        // Sessions also expire when new logins are refused, and the refusal is the more specific cause.
        if (it->event.cause == api::RefusalCause::login_expired)
            expired_session = &*it;
        else if (is_late)
            late = &*it;
        else
            return &*it;
    }
    return late ? late : expired_session;
}

Diagnosis cause_of_exit(const Evidence& seen, std::optional<int> instance, double time) {
    const Suspects suspects{{time - reaction_time, time}, instance};
    if (const Diagnosis obstacle = find_obstacle(seen, suspects)) return obstacle;
    if (const Diagnosis transaction = cause_in_transaction(seen, suspects)) return transaction;

    const auto may_be_fatal = [&](const SeenAction& it) { return !is_denied(it) && suspects(it); };
    const Commit* commit = last_of(seen.failed_commits, [&](const Commit& it) {
        return it.error != ErrorCode::none && may_be_fatal(it);
    });
    const Write* write = last_of(seen.failed_writes, may_be_fatal);
    if (commit && (!write || write->time() < commit->time()))
        return likely(Cause::fatal_commit_error, commit->time());
    if (write) return likely(Cause::fatal_temporary_error, time);

    // A client that knows of a rebalance fails a commit without sending it.
    const auto reports_rebalance = [&](const SeenAction& it) {
        return it.error == ErrorCode::rebalance_in_progress && suspects(it);
    };
    const SeenAction* notice = last_of(seen.errors, reports_rebalance);
    if (!notice) return {};

    const bool has_rejoined = seen.join_after(notice->process(), notice->time()) != nullptr;
    return likely(has_rejoined ? Cause::fatal_commit_error : Cause::no_rejoin, time);
}

Diagnosis cause_of_stall(const Evidence& seen, const History::Wait& wait) {
    const double now = wait.period.end;
    const double last_work = seen.work.empty() ? 0 : seen.work.back();
    const auto is_late_in_wait = [&](std::optional<double> time) {
        return wait.timed_out && time > (wait.period.start + now) / 2;
    };

    // A client fetches ahead, so a slow application may not have reached the bad record yet.
    const History::BadRecord* bad = blocking_record(seen, now);
    if (bad && !wait.stopped_instance && is_late_in_wait(last_advance(seen, bad->partition)))
        return {Cause::too_slow, now};

    const Suspects suspects{{std::min(wait.period.start, last_work) - reaction_time, now}};
    if (const Diagnosis obstacle = find_obstacle(seen, suspects)) return obstacle;

    if (wait.is_throttled) return {Cause::throttled, now};
    if (seen.fault_in({now, now}))
        return wait.is_connected ? Diagnosis() : likely(Cause::one_bootstrap_address, now);
    if (wait.stopped_instance) return cause_of_stopped_instance(seen, *wait.stopped_instance);

    if (const Diagnosis jump = cause_of_any_jump(seen)) return jump;
    if (ignores_added_partition(seen) || misses_only_unread_partitions(seen))
        return likely(Cause::unread_partition, now);

    if (const Diagnosis stale = cause_of_stale_offsets(seen)) return stale;
    if (is_late_in_wait(seen.commits.empty() ? last_work : last_advance(seen))) return {Cause::too_slow, now};
    return {};
}

Diagnosis cause_of_lag(const Evidence& seen) {
    if (seen.is_advancing()) return {Cause::too_slow};

    const History& history = seen.history;
    return cause_of_stall(seen, {.period = history.recovery ? history.recovery->period
                                                            : Period{history.steps.end, history.end}});
}

} // namespace scenarios::judging
