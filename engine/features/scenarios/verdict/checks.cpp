#include "features/scenarios/verdict/checks.h"

#include "analysis/json_names.h"
#include "features/scenarios/verdict/advice.h"
#include "features/scenarios/verdict/inputs.h"
#include "features/scenarios/verdict/members.h"
#include "features/scenarios/verdict/record_causes.h"
#include "features/scenarios/verdict/record_trace.h"
#include "features/scenarios/verdict/stall_causes.h"
#include "features/scenarios/verdict/verdict.h"

#include <fmt/ranges.h>
#include <functional>

namespace scenarios::judging {

namespace {

bool is_one_of(const Diagnosis& diagnosis, std::initializer_list<Cause> causes) {
    return std::ranges::count(causes, diagnosis.cause) > 0;
}

std::string record_place_text(const RecordPlace& place) {
    return fmt::format("{}, partition {}, offset {}", place.topic, place.partition, place.offset);
}

/// Builds the result of one check, which passes unless set() changes its state.
class Check {
public:
    Check(const Evidence& seen, std::string name, Text title)
        : seen_(seen), result_{std::move(name), std::move(title)} {}

    CheckResult result() const { return result_; }

    Check& set(State state, Text detail) {
        result_.state = state;
        result_.detail = std::move(detail);
        return *this;
    }

    /// Most causes rest on what a client did not do, which a history with gaps cannot show.
    Check& because(const Diagnosis& diagnosis) {
        const bool is_in_settings = !diagnosis.topic.empty();
        if (seen_.history.gaps.empty() || is_in_settings) diagnosis_ = diagnosis;
        result_.advice = advise(seen_, diagnosis_);
        if (diagnosis_.time) result_.time = diagnosis_.time;

        if (diagnosis_.denial)
            result_.detail = Text::join({denial_text(*diagnosis_.denial), result_.detail}, "\n");
        if (is_one_of(diagnosis_, {Cause::poison_record, Cause::tombstone})) show_bad_record();
        return *this;
    }

    Check& showing(const Violations& violations) {
        return violations.samples.empty() ? *this : showing(violations.samples.front());
    }

    /// The audit describes only its first sample, so a later one is named by the place of its last output.
    Check& showing(const Violation& violation) {
        result_.record = violation.description.english();
        if (result_.record.empty() && !violation.outputs.empty())
            result_.record = record_place_text(violation.outputs.back());

        if (result_.record.empty() && violation.input) result_.record = record_place_text(*violation.input);
        result_.story = trace_record(seen_, violation);
        if (!result_.time && !result_.story.empty()) result_.time = result_.story.front().time;
        return *this;
    }

private:
    void show_bad_record() {
        const auto* record = first_of(seen_.history.bad_records,
                                      [this](const auto& it) { return it.time == diagnosis_.time; });
        if (!record) return;

        const RecordPlace place = seen_.place_of(*record);
        result_.record = record_place_text(place);
        result_.story = trace_record(seen_, {place});
    }

    const Evidence& seen_;
    CheckResult result_;
    Diagnosis diagnosis_;
};

/// With --restart, an application may rely on its orchestrator, as long as a restart helps.
bool is_crash_loop(const Evidence& seen, std::size_t exits, const Diagnosis& diagnosis) {
    if (exits < 3) return false;
    return seen.has_lag() || std::ranges::any_of(seen.history.waits, &History::Wait::timed_out) ||
           is_one_of(diagnosis, {Cause::poison_record, Cause::tombstone, Cause::shared_transactional_id,
                                 Cause::shared_instance_id});
}

Check check_members_alive(const Evidence& seen, Check check) {
    const auto vanished = seen.history.gaps.empty() ? find_vanished_member(seen) : std::nullopt;
    if (!vanished) return check;

    // The process ended some time after its last request.
    const SeenAction& action = vanished->last_action;
    const Diagnosis cause = cause_of_exit(seen, action.request->instance, action.time() + reaction_time / 2);
    const Text detail("A member of the group %1 (PID %2) disappeared, although its command kept running. Use "
                      "--instances to watch several processes.",
                      vanished->group, action.process());
    return check.set(vanished->is_certain ? State::failed : State::warning, detail).because(cause);
}

Check check_alive(const Evidence& seen) {
    Check check(seen, "alive", Text("Application exits"));
    if (!seen.history.has_command) return check.set(State::skipped, Text("No command was given."));

    std::vector<InstanceEvent> exits;
    for (const InstanceEvent& event : seen.history.instances) {
        if (event.kind != InstanceEvent::Kind::exited) continue;

        if (was_forced_to_exit(seen, event)) {
            check.set(State::passed,
                      Text("Instance %1 ended after it was replaced or its write failed, which is correct.",
                           event.instance + 1));
        } else {
            exits.push_back(event);
        }
    }
    if (exits.empty()) return check_members_alive(seen, check);

    const InstanceEvent& first = exits.front();
    const Diagnosis cause = cause_of_exit(seen, first.instance, first.time);
    const bool restarts = seen.history.application.restart;
    const Text count = Text::plural(exits.size(), "The application needed %n restart.",
                                    "The application needed %n restarts.");
    const Text summary =
        Text::join({Text("Instance %1 %2.", first.instance + 1, first.how), restarts ? count : Text()});

    const State state =
        restarts && !is_crash_loop(seen, exits.size(), cause) ? State::warning : State::failed;
    return check.set(state, Text::join({summary, Text::verbatim(first.last_output)}, "\n")).because(cause);
}

/// The runner removes such a member at once, which must not hide what it costs in production.
CheckResult missing_leave_warning(const InstanceEvent& stop) {
    return {.name = "shutdown",
            .title = Text("Shutdown"),
            .state = State::warning,
            .detail = Text("Instance %1 did not leave its group after SIGTERM. In production its partitions "
                           "then wait for the session timeout, which this run skipped.",
                           stop.instance + 1),
            .advice = Text(
                "Handle SIGTERM: finish the current records, commit their offsets, and close the consumer."),
            .time = stop.time};
}

/// A topic with one replica has no leader that could refuse a write, so it is enough that the broker had it.
bool is_blocked_by(const Evidence& seen, const Write& write, const History::Fault& fault) {
    if (seen.history.topics.at(write->topic).replication_factor == 1) {
        const Period around{fault.start - reaction_time, seen.period_of(fault).end + reaction_time};
        const bool is_in_use = seen.is_output(write->topic) || around.contains(write.time());
        return is_in_use && write.request->broker == fault.fault.node->id;
    }
    return write.error == ErrorCode::not_enough_replicas && seen.period_of(fault).contains(write.time());
}

Check check_availability(const Evidence& seen) {
    Check check(seen, "availability", Text("Availability"));
    std::set<std::int32_t> brokers;
    for (const History::Request& it : seen.history.requests) brokers.insert(it.broker);

    const Write* at_risk = nullptr;
    for (const Write& write : seen.writes) {
        if (!lacks_spare_replica(seen, write->topic)) continue;
        at_risk = &write;

        // No setting helps on a cluster with one broker.
        const auto* fault = first_of(seen.history.faults, [&](const auto& it) {
            return stops_broker(it) && is_blocked_by(seen, write, it);
        });
        if (!fault || brokers.size() == 1) continue;

        const Text detail("%1-%2 accepted no writes while broker %3 was down for %4 s.", write->topic,
                          write->partition, fault->fault.node->id, seen.period_of(*fault).length());
        return check.set(State::failed, detail)
            .because({Cause::no_spare_replica, fault->start, write->topic});
    }

    // The input's writers stop too, although the application sees only a pause.
    const std::string& topic = at_risk ? at_risk->body->topic : seen.history.application.input_topic;
    if (!lacks_spare_replica(seen, topic)) return check;
    return check.set(State::warning, Text("%1 needs all of its replicas.", topic))
        .because({Cause::no_spare_replica, {}, topic});
}

/// The first missing input, if the loss in one of these topics explains it.
const Violation* truncated_input(const Evidence& seen, const std::set<std::string>& topics) {
    const Findings* found = valid_findings(seen.history);
    if (!found || found->missing.samples.empty()) return nullptr;

    const Violation& first = found->missing.samples.front();
    return topics.contains(cause_of_missing(seen, first).topic) ? &first : nullptr;
}

Check check_loss(const Evidence& seen) {
    Check check(seen, "no_loss", Text("Durability"));
    std::int64_t lost = 0;
    std::set<std::string> topics;
    for (const History::Loss& loss : seen.history.losses) {
        const std::int64_t records = acknowledged_records(seen, loss);
        lost += records;
        if (records > 0) topics.insert(loss.topic);
    }

    if (lost > 0) {
        const Text detail = Text::plural(lost, "The cluster lost %n acknowledged record of %1.",
                                         "The cluster lost %n acknowledged records of %1.",
                                         fmt::format("{}", fmt::join(topics, ", ")));
        check.set(State::failed, detail).because(cause_of_cluster_loss(seen));

        const Violation* input = truncated_input(seen, topics);
        return input ? check.showing(*input) : check;
    }

    const Write* weak = first_of(seen.writes, [](const Write& it) { return it->acks != -1; });
    if (!weak) return check;
    return check
        .set(State::warning, Text("%1 is written with acks=%2, so a broker failure can lose records.",
                                  weak->body->topic, weak->body->acks))
        .because({Cause::weak_acks, {}, weak->body->topic});
}

/// Only samples are classified, so a mixture has one number for both states.
Text undelivered_text(const Findings& found, const InputStates& inputs) {
    if (found.missing.count == 0) {
        return Text::plural(found.undercounted.count, "The count of %n key is too low.",
                            "The counts of %n keys are too low.");
    }
    if (inputs.pending.empty()) return Text("%1 of %2 inputs are lost.", found.missing.count, found.inputs);
    if (inputs.lost.empty())
        return Text("%1 of %2 inputs are still pending.", found.missing.count, found.inputs);
    return Text("%1 of %2 inputs are lost or still pending.", found.missing.count, found.inputs);
}

/// A slow application has done nothing wrong, but its run cannot exclude a loss.
Check check_pending(const Evidence& seen, const InputStates& inputs, Check check) {
    const History& history = seen.history;
    const State state = inputs.why_pending.cause == Cause::too_slow ? State::invalid : State::failed;

    const auto* wait = first_of(history.waits, [](const auto& it) { return it.timed_out; });
    if (wait && wait->stopped_instance) {
        check.set(state, stopped_instance_text(*wait->stopped_instance));
    } else if (wait && inputs.why_pending.cause == Cause::unread_partition) {
        check.set(state, Text("The inputs of one partition are still pending."));
    } else if (wait) {
        check.set(state, Text("It made no progress in the step '%1'.", wait->step));
    } else if (!inputs.pending.empty()) {
        check.set(state, undelivered_text(*history.findings, inputs)).showing(inputs.pending.front());
    } else {
        check.set(state,
                  Text::plural(history.recovery->lag, "After %1 s, the lag is %n record.",
                               "After %1 s, the lag is %n records.", history.recovery->period.length()));
    }
    return check.because(inputs.why_pending);
}

Check check_duplicates(const Evidence& seen, const Findings& found, Check check) {
    const Text detail = found.overcounted.count > 0
                            ? Text::plural(found.overcounted.count, "The count of %n key is too high.",
                                           "The counts of %n keys are too high.")
                            : Text::plural(found.inputs, "%n record: %1 duplicated.",
                                           "%n records: %1 duplicated.", found.duplicated.count);

    const Delivery promise = seen.history.checks.delivery;
    if (promise == Delivery::exactly_once && found.overcounted.count > 0) {
        return check.set(State::failed, detail)
            .because(cause_of_duplicate(seen, {}))
            .showing(found.overcounted);
    }
    if (promise == Delivery::exactly_once && found.duplicated.count > 0) {
        return check.set(State::failed, detail)
            .because(prevailing_cause(seen, found.duplicated.samples, cause_of_duplicate))
            .showing(found.duplicated);
    }

    if (!seen.history.gaps.empty()) return check.set(State::passed, detail);

    if (promise == Delivery::idempotent) {
        for (const Violation& sample : found.duplicated.samples) {
            if (const Diagnosis retry = cause_of_retry(seen, sample)) {
                return check.set(State::failed, detail).because(retry).showing(sample);
            }
        }
    }

    // At-least-once delivery needs to repeat only the records that were not committed.
    const Diagnosis cause = prevailing_cause(seen, found.duplicated.samples, cause_of_duplicate);
    if (cause.cause != Cause::seek_back || !cause.is_certain) return check.set(State::passed, detail);

    const Text reason("Some had already been committed.");
    return check.set(State::warning, Text::join({detail, reason})).because(cause);
}

Check check_delivery(const Evidence& seen) {
    Check check(seen, "delivery", Text("Delivery"));
    const Findings* found = delivery_findings(seen.history);
    const InputStates inputs = classify_inputs(seen);

    if (!inputs.lost.empty()) {
        // A count does not show which of its key's inputs it lacks.
        const Diagnosis cause = found->missing.count > 0
                                    ? prevailing_cause(seen, inputs.lost, cause_of_missing)
                                    : cause_of_missing(seen, {});
        return check.set(State::failed, undelivered_text(*found, inputs))
            .because(cause)
            .showing(inputs.lost.front());
    }
    if (inputs.has_pending) return check_pending(seen, inputs, check);
    if (!found) return check.set(State::skipped, Text("The records were not compared."));

    if (found->aborted.count > 0) {
        const bool reads_all =
            first_of(seen.fetches, [](const Fetch& it) { return !it->read_committed; }) != nullptr;
        const Text detail =
            Text::plural(found->aborted.count, "%n record of an aborted transaction has an output.",
                         "%n records of aborted transactions have an output.");
        return check.set(State::failed, detail)
            .because({reads_all ? Cause::read_uncommitted : Cause::unknown})
            .showing(found->aborted);
    }
    return check_duplicates(seen, *found, check);
}

/// The bad record that came just before the write, if the dead letter topic lacks it.
const Violation* dropped_input_of(const Evidence& seen, const Findings& found, const Write& write) {
    const auto* record =
        last_of(seen.history.bad_records, [&](const auto& it) { return it.time <= write.sent(); });
    if (!record) return nullptr;

    return first_of(found.dropped.samples, [&](const Violation& it) {
        return it.input && it.input->partition == record->partition && it.input->offset == record->offset;
    });
}

Check check_dead_letters(const Evidence& seen, const Findings& found) {
    Check check(seen, "dead_letters", Text("Dead letters"));

    for (const Write& write : seen.failed_writes) {
        if (!is_rejected(write) || write->topic != seen.history.application.dead_letter_topic) continue;

        const Violation* dropped = dropped_input_of(seen, found, write);
        if (!dropped || classify_inputs(seen).has_pending) continue;

        return check.set(State::failed, Text("A dead letter was rejected, and its input is lost."))
            .because({Cause::ignored_send_error, write.time()})
            .showing(*dropped);
    }

    if (found.dead_lettered.count > 0 && !first_of(seen.failed_writes, is_rejected)) {
        return check
            .set(State::warning, Text::plural(found.dead_lettered.count,
                                              "It has %n good record. Retry temporary errors instead.",
                                              "It has %n good records. Retry temporary errors instead."))
            .showing(found.dead_lettered);
    }

    if (found.dropped.count == 0) return check;
    return check
        .set(State::warning,
             Text::plural(found.dropped.count, "It lacks %n bad record.", "It lacks %n bad records."))
        .showing(found.dropped);
}

Check check_order(const Evidence& seen, const Findings& found) {
    Check check(seen, "order", Text("Order of each key"));
    const auto spread_text = [](const Violations& keys) {
        return Text::plural(keys.count,
                            "%n key is spread over several partitions, so no reader gets it in order.",
                            "%n keys are spread over several partitions, so no reader gets them in order.");
    };

    if (found.spread.count > 0) {
        return check.set(State::failed, spread_text(found.spread))
            .because({Cause::partitioner_ignores_key})
            .showing(found.spread);
    }
    if (found.reordered.count > 0) {
        const Text detail = Text::plural(found.reordered.count, "%n record came after a later one.",
                                         "%n records came after a later one.");
        return check.set(State::failed, detail)
            .because(prevailing_cause(seen, found.reordered.samples, cause_of_reordering))
            .showing(found.reordered);
    }

    if (found.unkeyed.count == 0 && found.ordered_pairs == 0)
        return check.set(State::skipped, Text("No key had several records to compare."));
    if (found.unkeyed.count == 0) return check;
    return check.set(State::warning, spread_text(found.unkeyed))
        .because({Cause::missing_key})
        .showing(found.unkeyed);
}

/// A fatal error also makes the consumer leave its group, so it takes precedence over an eviction.
Diagnosis cause_of_rebalances(const Evidence& seen, Period period) {
    const Diagnosis obstacle = cause_of_exit(seen, {}, period.end);
    if (obstacle && obstacle.is_certain) return obstacle;

    const Diagnosis eviction = find_eviction_in(seen, period);
    return eviction ? eviction : obstacle;
}

Check check_rebalances(const Evidence& seen) {
    Check check(seen, "rebalances", Text("Rebalances"));
    for (const auto& [group, times] : unforced_rebalances(seen)) {
        for (const double start : times) {
            const Period minute{start, std::min(start + 60, seen.history.end)};
            const auto count = std::ranges::count_if(times, [&](double it) { return minute.contains(it); });
            if (count <= seen.history.checks.max_rebalances) continue;

            const Text detail = Text::plural(count, "The group %1 had %n rebalance within a minute.",
                                             "The group %1 had %n rebalances within a minute.", group);
            return check.set(State::failed, detail).because(cause_of_rebalances(seen, minute));
        }
    }

    const std::vector<Eviction> evictions = find_evictions(seen);
    if (evictions.empty() || !seen.history.gaps.empty()) return check;

    const Text detail = Text::plural(evictions.size(), "A running consumer lost its partitions %n time.",
                                     "A running consumer lost its partitions %n times.");
    const Eviction* own = first_of(evictions, std::not_fn(&Eviction::is_throttled));
    if (!own) {
        const Text reason("A quota may have held its heartbeats back.");
        return check.set(State::warning, Text::join({detail, reason})).because(evictions.front());
    }

    // A throttled write can block a correct consumer once.
    const Period busy{*own->time - reaction_time, *own->time};
    const auto blocks = [&](const Write& it) {
        const Period throttle{it.time(), it.time() + it.request->throttle_ms / 1000.0};
        return throttle.length() > 1 && throttle.overlaps(busy);
    };
    const bool is_single = std::ranges::count(evictions, false, &Eviction::is_throttled) == 1;
    const State state = is_single && first_of(seen.writes, blocks) ? State::warning : State::failed;
    return check.set(state, detail).because(*own);
}

} // namespace

bool was_forced_to_exit(const Evidence& seen, const InstanceEvent& exit) {
    using enum InstanceEvent::Kind;
    const InstanceEvent* start = seen.last_event(started, {0, exit.time}, exit.instance);
    const Period life{start ? start->time : 0, exit.time};
    const Period recently{std::max(life.start, exit.time - 2 * reaction_time), exit.time};

    const SeenAction* fenced = last_of(seen.errors, [&](const SeenAction& it) {
        return is_fenced(it) && it.request->instance == exit.instance && recently.contains(it.sent());
    });

    // The next start aborts a failed transaction, and continues at the committed offsets.
    const auto fails_for_good = [&](const Write& it) {
        if (it.request->instance != exit.instance || !recently.contains(it.sent())) return false;
        if (is_rejected(it)) return seen.fault_in({it.sent() - 1, it.time() + 1}) != nullptr;

        const bool needs_abort =
            it.error == ErrorCode::unknown_producer_id || it.error == ErrorCode::out_of_order_sequence_number;
        return needs_abort && !it->transactional_id.empty();
    };
    if (first_of(seen.failed_writes, fails_for_good)) return true;

    // A client can notice by its own clock that its group has moved on.
    const InstanceEvent* freeze = seen.last_event(frozen, life, exit.instance);
    if (freeze && seen.last_event(thawed, recently, exit.instance))
        return fenced || seen.rebalance_in({freeze->time, exit.time});

    // An application with one instance may have a fixed ID, which the scenario's second instance takes over.
    const auto is_second = [&](const InstanceEvent& it) { return it.instance > 0 && it.time < exit.time; };
    return fenced && seen.history.application.instances == 1 && first_of(seen.history.instances, is_second);
}

Text denial_text(const api::AccessRefused& event) {
    const Text cause =
        Text::join({Text::verbatim(api::json_name(event.cause)), Text::verbatim(event.detail)}, "; ");
    if (!event.resource) return Text("The client %1 fails to authenticate (%2).", event.client_id, cause);
    return Text("The client %1 is denied %2 for '%3' as %4 (%5).", event.client_id, event.api,
                event.resource->name, event.principal, cause);
}

std::vector<CheckResult> evaluate_checks(const Evidence& seen) {
    const History& history = seen.history;
    const Findings* found = valid_findings(history);

    std::vector<CheckResult> results;
    const auto add = [&](const Check& check) { results.push_back(check.result()); };

    if (history.checks.alive) add(check_alive(seen));
    const bool may_be_unavailable =
        !seen.writes.empty() || lacks_spare_replica(seen, history.application.input_topic);
    if (may_be_unavailable && first_of(history.faults, stops_broker)) add(check_availability(seen));

    if (history.checks.no_loss) add(check_loss(seen));
    add(check_delivery(seen));
    if (found && !history.application.dead_letter_topic.empty()) add(check_dead_letters(seen, *found));
    const bool has_topics =
        !history.application.input_topic.empty() && !history.application.output_topics.empty();
    if (found && history.checks.order && (has_topics || found->ordered_pairs + found->spread.count > 0))
        add(check_order(seen, *found));
    add(check_rebalances(seen));
    if (const InstanceEvent* stop = find_stop_without_leave(seen))
        results.push_back(missing_leave_warning(*stop));

    for (const History::CommandCheck& command : history.commands)
        results.push_back({"command", command.name, command.state, command.detail});
    return results;
}

} // namespace scenarios::judging
