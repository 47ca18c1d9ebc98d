#include "features/scenarios/verdict/record_causes.h"

#include "features/scenarios/verdict/members.h"
#include "features/scenarios/verdict/offset_causes.h"
#include "features/scenarios/verdict/stall_causes.h"

namespace scenarios::judging {

namespace {

/// Requests that are this close can belong to one round of the application's loop, in seconds.
constexpr double batch_time = 2;

bool writes_in_transactions(const Evidence& seen) {
    return std::ranges::any_of(seen.writes, [](const Write& it) { return !it->transactional_id.empty(); });
}

bool commits_outside_transactions(const Evidence& seen) {
    const auto is_plain = [](const Commit& it) { return it->kind == activity::Commit::Kind::plain; };
    return writes_in_transactions(seen) && std::ranges::any_of(seen.commits, is_plain);
}

/// If no output topic was named, any topic can be one.
bool may_be_output(const Evidence& seen, const std::string& topic) {
    return seen.history.application.output_topics.empty() || seen.is_output(topic);
}

/// With acks=0, the producer does not even learn that a write has failed.
const Write* unacknowledged_output(const Evidence& seen) {
    return first_of(seen.writes,
                    [&](const Write& it) { return it->acks == 0 && may_be_output(seen, it->topic); });
}

Diagnosis cause_in_sending(const Evidence& seen, double time) {
    if (const Write* write = unacknowledged_output(seen)) {
        const std::string& topic = write->body->topic;
        return {.cause = Cause::weak_acks, .time = time, .topic = topic, .is_certain = seen.is_output(topic)};
    }
    return likely(seen.writes.empty() ? Cause::skipped_by_handler : Cause::ignored_send_error, time);
}

/// A failed output that its process never sent again, although it went on writing to that partition.
const Write* abandoned_write(const Evidence& seen, std::int32_t process, Period period) {
    const Write* failed = first_of(seen.failed_writes, [&](const Write& it) {
        return it.process() == process && period.contains(it.sent()) && may_be_output(seen, it->topic);
    });
    if (!failed) return nullptr;

    bool has_continued = false;
    for (const Write& it : seen.writes) {
        if (it.time() <= failed->time() || it.process() != process || !it.succeeded()) continue;
        if (it->checksum == failed->body->checksum) return nullptr;
        has_continued |= it.is_for({failed->body->topic, failed->body->partition});
    }
    return has_continued ? failed : nullptr;
}

bool came_with_bad_record(const Evidence& seen, const Fetch& fetch) {
    return std::ranges::any_of(seen.history.bad_records, [&](const History::BadRecord& record) {
        const Fetch* bad = seen.last_fetch(seen.place_of(record), fetch.time() + batch_time);
        return is_unreadable(record) && bad && bad->time() > fetch.time() - batch_time;
    });
}

/// The application had the record, and went past it at `passed_at` without an output.
Diagnosis cause_of_drop(const Evidence& seen, const Fetch& fetch, double passed_at) {
    if (came_with_bad_record(seen, fetch)) return {Cause::dropped_batch, fetch.time()};

    const Period held{fetch.time(), passed_at};
    const auto* abort = first_of(seen.transactions, [&](const auto& it) {
        return it->step == activity::Transaction::Step::abort && it.process() == fetch.process() &&
               held.contains(it.time());
    });
    if (abort) return {Cause::no_rewind_after_abort, abort->time()};

    const Period sending{held.start - batch_time, held.end + batch_time};
    const auto is_its_rejection = [&](const Write& it) {
        return is_rejected(it) && sending.contains(it.sent());
    };
    if (const Write* write = first_of(seen.failed_writes, is_its_rejection))
        return cause_in_sending(seen, write->time());
    if (const Write* write = abandoned_write(seen, fetch.process(), sending))
        return cause_in_sending(seen, write->time());

    // With acks=0, even a flush before the commit does not wait for the broker.
    const Write* failed = seen.failed_write(fetch.process(), sending);
    if (failed && failed->body->acks == 0 && seen.is_output(failed->body->topic))
        return cause_in_sending(seen, failed->time());

    const Period buffered{held.start, held.end + reaction_time};
    const InstanceEvent* end = seen.end_of(fetch);
    const bool has_ended = end && end->time < buffered.end;
    if (has_ended && commits_outside_transactions(seen))
        return {Cause::offsets_outside_transaction, end->time};
    if (has_ended && end->kind != InstanceEvent::Kind::terminated) return {Cause::early_commit, end->time};

    // The partition can be revoked long before the process ends.
    const Membership* rejoin = seen.join_after(fetch.process(), held.start);
    if (has_ended && (!rejoin || passed_at > end->time)) return {Cause::no_flush_on_stop, end->time};
    if (!seen.has_worked_after(held.start + batch_time) && held.start + batch_time < seen.history.steps.end)
        return cause_of_lag(seen);
    if (failed || seen.fault_in(sending)) return cause_in_sending(seen, held.start);
    return {Cause::skipped_by_handler, held.start};
}

Diagnosis cause_of_unplaced_loss(const Evidence& seen) {
    if (const Diagnosis jump = cause_of_any_jump(seen)) return jump;
    if (const Write* write = unacknowledged_output(seen)) return cause_in_sending(seen, write->time());
    if (const Write* write = first_of(seen.writes, is_rejected)) return cause_in_sending(seen, write->time());
    return {seen.fetches.empty() ? Cause::early_reply : Cause::unknown};
}

/// The second fetch of this input, or else the first fetch that repeats any input.
const Fetch* repeated_fetch(const Evidence& seen, const std::optional<RecordPlace>& input) {
    std::map<std::pair<std::string, std::int32_t>, std::int64_t> reached;
    for (const Fetch& it : seen.fetches) {
        if (input && !delivers(it, *input)) continue;

        std::int64_t& next = reached[{it->topic, it->partition}];
        if (it->first_offset < next) return &it;
        next = it->next_offset;
    }
    return nullptr;
}

/// Whether an instance was frozen at this time, or had just woken up.
bool is_near_freeze(const Evidence& seen, double time) {
    using enum InstanceEvent::Kind;
    const InstanceEvent* freeze = seen.last_event(frozen, {0, time});
    if (!freeze) return false;

    const InstanceEvent* end = first_of(seen.history.instances, [&](const InstanceEvent& it) {
        return it.instance == freeze->instance && it.time > freeze->time;
    });
    return !end || (end->kind == thawed ? time < end->time + reaction_time : time < end->time);
}

/// An eviction or a wrong offset repeats a record only if it comes at the time of that record's fetches.
Diagnosis cause_in_group(const Evidence& seen, const std::optional<RecordPlace>& input) {
    const auto has_input = [&](const Fetch& it) { return !input || delivers(it, *input); };
    const Fetch* first = first_of(seen.fetches, has_input);
    const Fetch* last = last_of(seen.fetches, has_input);

    // A consumer notices its eviction late, and the cluster can report one late.
    const Period around{first->time() - reaction_time, last->time() + reaction_time};
    if (Diagnosis eviction = find_eviction_in(seen, around)) {
        // The end of the first process explains another fetch just as well.
        const InstanceEvent* end = seen.end_of(*first);
        eviction.is_certain = input && (!end || end->time > last->time());
        return eviction;
    }

    Diagnosis stale = cause_of_stale_offsets(seen);
    if (stale.time > last->time()) return {};

    if (stale.time) stale.is_certain = input && *stale.time >= first->time();
    return stale;
}

Diagnosis cause_of_reprocessing(const Evidence& seen, const Violation& violation, const Fetch& again) {
    const double time = again.time();
    if (commits_outside_transactions(seen)) return {Cause::offsets_outside_transaction, time};
    if (writes_in_transactions(seen) && is_near_freeze(seen, time)) return {Cause::unfenced_zombie, time};
    if (const Diagnosis found = cause_in_group(seen, violation.input)) return found;
    if (violation.input && !is_near_freeze(seen, time)) {
        if (const Diagnosis seek = find_seek_back(seen, again.process(), *violation.input, time)) return seek;
    }

    const ApplicationSpec& application = seen.history.application;
    if (application.output_topics.empty() || !application.list_outputs.empty())
        return {Cause::non_idempotent_sink, time};
    if (!writes_in_transactions(seen)) return {Cause::no_transactions, time};
    return {};
}

Diagnosis cause_of_truncation(const History::Loss& loss) {
    return {loss.committed > 0 ? Cause::weak_replication : Cause::weak_acks, loss.time, loss.topic};
}

/// A loss in another topic that the application writes, such as a changelog, may reach its output.
Diagnosis cause_in_cluster(const Evidence& seen) {
    Diagnosis indirect;
    for (const History::Loss& loss : seen.history.losses) {
        if (acknowledged_records(seen, loss) == 0) continue;
        if (loss.topic == seen.history.application.input_topic || seen.is_output(loss.topic))
            return cause_of_truncation(loss);

        const bool is_written =
            first_of(seen.writes, [&](const Write& it) { return it->topic == loss.topic; });
        if (is_written && !indirect) indirect = cause_of_truncation(loss);
    }

    indirect.is_certain = false;
    return indirect;
}

Diagnosis cause_in_application(const Evidence& seen, const Violation& violation) {
    if (!violation.input) return cause_of_unplaced_loss(seen);

    const RecordPlace& input = *violation.input;
    if (const Diagnosis jump = cause_of_jump(seen, input)) return jump;

    const Commit* commit = seen.commit_past(input);
    const Fetch* fetch = seen.last_fetch(input, commit ? commit->time() : seen.history.end);
    if (commit && !fetch) return likely(Cause::commit_too_high, commit->time());
    if (commit) return cause_of_drop(seen, *fetch, commit->sent());

    // Without a commit, nothing shows that one came too early.
    return !fetch || seen.end_of(*fetch) ? Diagnosis() : cause_of_drop(seen, *fetch, fetch->time());
}

} // namespace

std::int64_t acknowledged_records(const Evidence& seen, const History::Loss& loss) {
    const auto is_weak = [&](const Write& it) { return it->acks != -1 && it->topic == loss.topic; };
    return loss.committed + (first_of(seen.writes, is_weak) ? loss.uncommitted : 0);
}

Diagnosis cause_of_cluster_loss(const Evidence& seen) {
    for (const History::Loss& loss : seen.history.losses) {
        if (acknowledged_records(seen, loss) > 0) return cause_of_truncation(loss);
    }
    return {};
}

Diagnosis cause_of_missing(const Evidence& seen, const Violation& violation) {
    const Diagnosis truncation = cause_in_cluster(seen);
    if (truncation && truncation.is_certain) return truncation;

    Diagnosis own = cause_in_application(seen, violation);
    if (!truncation) return own;

    // Either can be the cause. The handler is blamed only for lack of another.
    const bool has_evidence = own && own.is_certain && own.cause != Cause::skipped_by_handler;
    own.is_certain = false;
    return has_evidence ? own : truncation;
}

Diagnosis cause_of_retry(const Evidence& seen, const Violation& violation) {
    if (violation.outputs.size() < 2) return {};
    const Write* original = seen.write_of(violation.outputs[0]);
    const Write* copy = seen.write_of(violation.outputs[1]);

    // A write that was stored and then failed has no known offset.
    if (!original && copy) {
        original = last_of(seen.failed_writes, [&](const Write& it) {
            return it.is_for(violation.outputs[0]) && it.sent() < copy->sent();
        });
    }
    if (!original || !copy || original == copy || original->process() != copy->process()) return {};

    // A client whose request has timed out ignores the response, so a resent batch is evidence too.
    const bool is_idempotent = copy->body->producer_id >= 0;
    const bool is_same_batch = original->body->checksum == copy->body->checksum;
    const Period between{std::min(original->sent(), copy->sent()) - batch_time,
                         std::max(original->sent(), copy->sent())};
    if (!seen.failed_write(copy->process(), between) && !(is_same_batch && seen.fault_in(between))) return {};

    const bool was_read_again = violation.input && repeated_fetch(seen, violation.input);
    if (was_read_again && (is_idempotent || original->succeeded())) return {};
    return {is_idempotent ? Cause::resent_by_application : Cause::no_idempotence, copy->time()};
}

Diagnosis cause_of_duplicate(const Evidence& seen, const Violation& violation) {
    if (const Diagnosis retry = cause_of_retry(seen, violation)) return retry;
    if (const Fetch* again = repeated_fetch(seen, violation.input))
        return cause_of_reprocessing(seen, violation, *again);

    const Write* failed = first_of(seen.failed_writes, [](const Write& it) { return it->producer_id < 0; });
    if (failed) return likely(Cause::no_idempotence, failed->time());

    const Fetch* only = violation.input ? seen.last_fetch(*violation.input, seen.history.end) : nullptr;
    return only ? likely(Cause::repeated_by_handler, only->time()) : Diagnosis();
}

Diagnosis cause_of_reordering(const Evidence& seen, const Violation& violation) {
    if (violation.outputs.size() < 2) return {};
    const Write* late = seen.write_of(violation.outputs[0]);
    const Write* early = seen.write_of(violation.outputs[1]);
    if (!late || !early) return {};
    if (late == early) return {Cause::concurrent_key, late->time()};

    const Write* attempt = last_of(seen.failed_writes, [&](const Write& it) {
        const bool is_related =
            it->checksum == late->body->checksum || it.time() > early->sent() - batch_time;
        return it.is_for(violation.outputs[0]) && it.sent() <= early->sent() && is_related;
    });
    if (attempt && late->body->producer_id < 0) return {Cause::overtaken_retry, attempt->time()};
    return likely(Cause::concurrent_key, late->time());
}

Diagnosis prevailing_cause(const Evidence& seen, const std::vector<Violation>& samples,
                           Diagnosis (*cause_of)(const Evidence&, const Violation&)) {
    constexpr std::size_t max_votes = 25; // Each costs several passes over the history.
    std::vector<Diagnosis> found;
    std::map<Cause, int> votes;
    for (std::size_t i = 0; i < samples.size(); i += 1 + samples.size() / max_votes) {
        found.push_back(cause_of(seen, samples[i]));
        ++votes[found.back().cause];
    }

    if (found.empty()) return {};
    return *std::ranges::max_element(found, {}, [&](const Diagnosis& it) { return votes[it.cause]; });
}

} // namespace scenarios::judging
