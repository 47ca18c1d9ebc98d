#include "features/scenarios/run/instance_steps.h"

#include "features/scenarios/run/instance_watch.h"
#include "features/scenarios/run/instances.h"
#include "features/scenarios/run/recent_traffic.h"
#include "features/scenarios/run/run_context.h"

#include <algorithm>
#include <thread>

namespace scenarios {

namespace {

using namespace std::chrono_literals;
using api::activity::Breakpoint;
using api::activity::Disposition;

Breakpoint requests_of(RunContext& run, int instance, Breakpoint::Trigger trigger,
                       bool stops_process = false) {
    return {
        .trigger = trigger, .processes = run.recorder.processes(instance), .stops_process = stops_process};
}

bool has_done_since(RunContext& run, Progress progress, int instance, double since) {
    return run.recorder.last(progress, instance) > since;
}

/// Chooses among the instances that process records, because one without partitions has nothing to lose.
int choose_victim(RunContext& run, const Round& round) {
    const double recently = run.recorder.last(Progress::worked).value_or(0) - 3;
    std::vector<int> working = run.deployment.running();
    std::erase_if(working, [&](int it) { return !has_done_since(run, Progress::worked, it, recently); });
    return working.empty() ? 0 : round.pick(working);
}

void start_and_await(RunContext& run, int instance) {
    const double start = run.now();
    if (!run.should_continue() || !run.require(run.deployment.start(instance))) return;

    const auto works = [&] {
        if (has_done_since(run, Progress::worked, instance, start)) return true;
        const bool is_back = !run.has_group() || has_done_since(run, Progress::joined, instance, start);
        return is_back && run.recorder.has_worked_since(start);
    };
    run.await_application(works, instance);
}

/// With their defaults, some libraries wait minutes for a silent broker, and KafkaJS never leaves it. That
/// loses no record, so it fails only an application whose user has set a short limit.
void await_failover(RunContext& run) {
    constexpr base::Duration usual_failover = 1min;
    const double start = run.now();

    if (run.limit <= usual_failover)
        run.await_work();
    else
        run.wait_until(usual_failover, [&] { return run.recorder.has_worked_since(start); });
}

/// Returns when the instance is in the middle of a burst: `writes` holds its first output, or else it has
/// just fetched.
bool await_records_in_flight(RunContext& run, int instance, HeldRequests& writes) {
    const double start = run.now();
    run.burst(2s);
    if (run.recorder.last(Progress::wrote)) return writes.await_hit(10s);
    return run.wait_until(10s, [&] { return has_done_since(run, Progress::fetched, instance, start); });
}

/// A process that exits without waiting for its writes loses them, as it would on a slow network.
void stop_in_flight(RunContext& run, int instance) {
    HeldRequests writes(run, requests_of(run, instance, Breakpoint::Trigger::produce));
    await_records_in_flight(run, instance, writes);
    if (!run.should_continue()) return;

    run.deployment.terminate(instance);
    const bool has_exited = run.wait_until(2s, [&] { return !run.setup.instances->is_running(instance); });
    writes.release(has_exited ? Disposition::discard : Disposition::apply);
    stop_instances(run, {instance});
}

/// Reports which ID the instance shares with the first one, so that they fence each other.
Text shared_identity(RunContext& run, int instance, const std::set<std::string>& transactional_ids,
                     const std::set<std::string>& member_ids) {
    for (const std::string& id : run.recorder.transactional_ids(instance))
        if (transactional_ids.contains(id)) return Text("Both use %1=%2.", "transactional.id", id);
    for (const std::string& id : run.recorder.static_member_ids(instance))
        if (member_ids.contains(id)) return Text("Both use %1=%2.", "group.instance.id", id);
    return {};
}

/// Keeps records in flight from the instance's first connection until the rebalance has ended. `should_stop`
/// ends the waits. Returns whether it has joined.
bool join_under_load(RunContext& run, int instance, const RunContext::Condition& should_stop) {
    const double start = run.now();
    const std::vector<std::int32_t> former_processes = run.recorder.processes(instance);
    const auto has_connected = [&] { return run.recorder.processes(instance) != former_processes; };
    const auto has_joined = [&] { return has_done_since(run, Progress::joined, instance, start); };
    if (!run.should_continue() || !run.require(run.deployment.start(instance))) return false;

    run.wait_until(20s + 3 * run.series.start_time, [&] { return should_stop() || has_connected(); });
    if (!has_connected()) return false;
    run.surge_until(run.limit, [&] { return should_stop() || has_joined(); });
    if (!has_joined()) return false;

    // It may get no partition. A server may open its port only after its consumer has started.
    run.wait_until(10s + run.series.start_time,
                   [&] { return should_stop() || run.recorder.has_worked_since(start, instance); });
    run.wait_until(1s, should_stop);
    return true;
}

/// The user has not said that two instances can run on one machine. So an obstacle is not the application's
/// failure: it is returned, and the first instance is restored.
Text try_second_instance(RunContext& run) {
    Instances& instances = *run.setup.instances;
    const double start = run.now();
    const auto transactional_ids = run.recorder.transactional_ids(0),
               member_ids = run.recorder.static_member_ids(0);

    Text conflict;
    const auto has_failed = [&] {
        if (conflict.empty()) conflict = shared_identity(run, 1, transactional_ids, member_ids);
        return !conflict.empty() || !instances.is_running(1);
    };
    instances.suspend_restarts(1, true);
    const bool has_joined = join_under_load(run, 1, has_failed);
    instances.suspend_restarts(1, false);

    // If only the first instance has exited, it did not survive the rebalance.
    if (!has_failed() && (has_joined || !run.should_continue())) return {};
    const Text obstacle = !conflict.empty()         ? conflict
                          : instances.is_running(1) ? Text("It did not join the group.")
                                                    : Text("It exited: %1", last_lines(instances.output(1)));

    if (!conflict.empty()) run.deployment.kill_all();
    run.deployment.kill(1);
    run.deployment.expire(1);
    run.require(run.deployment.poll());
    run.deployment.excuse_exits(start);
    start_and_await(run, 0);
    return obstacle;
}

bool was_any_process_identified(const History& history) {
    return std::ranges::any_of(history.requests, [](const auto& it) { return it.instance.has_value(); });
}

/// SIGKILL and SIGSTOP would hit only `docker run` or `sudo`, and the application would seem to survive.
StepOutcome out_of_reach() {
    return StepOutcome::inapplicable(Text(
        "An application in a container, or of another user, cannot be killed or frozen. Start it directly."));
}

StepOutcome add_instance(RunContext& run) {
    if (!run.has_group())
        return StepOutcome::inapplicable(Text("The application is not in a consumer group."));
    if (!was_any_process_identified(run.history)) {
        return StepOutcome::inapplicable(
            Text("The brokers cannot tell instances apart that run in containers or as another user."));
    }
    run.await_first_commits();

    int instance = run.application.instances;
    while (run.setup.instances->is_running(instance)) ++instance;
    if (instance > 1) {
        const double start = run.now();
        join_under_load(run, instance, [] { return false; });
        run.await_application([&] { return has_done_since(run, Progress::joined, instance, start); },
                              instance);
        return {};
    }

    if (run.series.why_single.empty() && run.should_continue())
        run.series.why_single = try_second_instance(run);
    if (run.series.why_single.empty()) return {};
    return StepOutcome::inapplicable(Text("A second instance cannot run beside the first. Derive its port, "
                                          "its folder and its IDs from $RIPARIUM_INSTANCE. %1",
                                          run.series.why_single));
}

StepOutcome remove_instance(RunContext& run) {
    const std::vector<int> running = run.deployment.running();
    if (running.size() < 2) return StepOutcome::skipped(Text("Only one instance is running."));

    await_each_instance(run);
    stop_in_flight(run, running.back());
    const double stopped_at = run.now();
    run.surge_until(auto_commit_wait, [&] { return run.recorder.last(Progress::joined) > stopped_at; });
    run.await_work();
    return {};
}

void replace_each_instance(RunContext& run) {
    run.await_first_commits();
    for (const int instance : run.deployment.running()) {
        stop_in_flight(run, instance);
        start_and_await(run, instance);
    }
}

/// Waits until other instances read a partition that `frozen` had, and process records.
bool await_takeover(RunContext& run, int frozen) {
    const auto before = RecentTraffic(run.history, 0).totals().input;
    RecentTraffic after(run.history, run.now());
    const auto has_moved = [&](const auto& it) {
        return it.second.instance != frozen && before.contains(it.first) &&
               before.at(it.first).instance == frozen;
    };
    const auto is_replaced = [&] { return std::ranges::any_of(after.totals().input, has_moved); };

    // Aborting its transaction would fence it, and hide that the application does not. It is needed only if
    // the transaction has offsets, for which the next owner waits.
    run.recorder.expire_members(frozen);
    if (!run.wait_until(12s, is_replaced)) {
        run.recorder.expire_transactions(frozen);
        run.wait_until(20s, is_replaced);
    }

    // They may wait for a lock that the frozen instance holds, so a stall is no failure until it has woken
    // up.
    const double start = run.now();
    const bool works =
        run.wait_until(longest_commit_interval, [&] { return run.recorder.has_worked_since(start); });
    run.wait(1s);
    return works && is_replaced();
}

/// An application with a database is frozen between two batches. Otherwise it would keep its locks, which in
/// SQLite shut out all other instances.
void freeze_for_takeover(RunContext& run, int instance) {
    const bool may_use_database =
        run.application.output_topics.empty() || !run.application.list_outputs.empty();
    if (may_use_database && run.feeds_input()) {
        run.drain_input();
        if (!run.should_continue()) return;
        run.deployment.freeze(instance, true);
        run.series.feed->resume();
        return;
    }

    HeldRequests writes(run, requests_of(run, instance, Breakpoint::Trigger::produce));
    await_records_in_flight(run, instance, writes);
    if (run.should_continue()) run.deployment.freeze(instance, true);
}

StepOutcome replace_frozen_instance(RunContext& run, const Round& round) {
    if (run.deployment.running().size() < 2) {
        if (StepOutcome added = add_instance(run); added.kind != StepOutcome::Kind::done) return added;
    }
    run.await_first_commits();

    const int victim = choose_victim(run, round);
    freeze_for_takeover(run, victim);
    if (!run.should_continue()) return {};

    // This answers its waiting fetches, so it wakes up with records that it has not begun to process.
    run.burst(1s);
    if (!await_takeover(run, victim) && run.should_continue()) {
        run.history.not_covered.push_back(
            Text("A frozen instance woke up before another had taken over its work."));
    }

    const double thawed_at = run.now();
    run.deployment.freeze(victim, false);
    run.await_application([&] { return has_done_since(run, Progress::joined, victim, thawed_at); }, victim);
    run.await_work();
    return {};
}

/// While its writes are held, the instance gets the time for a commit that runs ahead of them.
bool kill_before_write(RunContext& run, int victim) {
    HeldRequests writes(run, requests_of(run, victim, Breakpoint::Trigger::produce));
    run.burst(1s);
    if (!writes.await_hit(longest_commit_interval)) return false;

    run.wait(run.commits_offsets() ? auto_commit_wait : 2s);
    if (!run.should_continue()) return false;
    run.deployment.kill(victim, CrashStep::Moment::before_write);
    writes.release(Disposition::discard, victim);
    return true;
}

bool commits_in_transactions(const History& history) {
    const auto is_transactional = [](const api::activity::Action& action) {
        const auto* commit = std::get_if<api::activity::Commit>(&action.body);
        return commit && commit->kind == api::activity::Commit::Kind::transactional;
    };
    return std::ranges::any_of(
        history.requests, [&](const auto& it) { return std::ranges::any_of(it.actions, is_transactional); });
}

/// The instance dies while the broker holds its commit, so it can do nothing between the commit and the kill.
bool kill_at_commit(RunContext& run, int victim, CrashStep::Moment moment, const Round& round) {
    using enum Breakpoint::Trigger;
    // A transactional producer may still commit its offsets through the consumer. Its next commit shows how.
    if (run.recorder.last(Progress::transacted) && run.commits_offsets())
        run.wait_until(longest_commit_interval, [&] { return run.recorder.last(Progress::committed) > 0.0; });

    Breakpoint::Trigger trigger = end_transaction;
    if (moment != CrashStep::Moment::in_transaction && !commits_in_transactions(run.history))
        trigger = commit;
    else if (moment == CrashStep::Moment::before_commit)
        trigger = transactional_commit;

    HeldRequests commits(run, requests_of(run, victim, trigger, true));
    const bool applies = moment == CrashStep::Moment::after_commit;
    if (!commits.await_hit(longest_commit_interval, applies && round.surges())) return false;

    run.deployment.kill(victim, moment);
    commits.release(applies ? Disposition::apply : Disposition::discard, victim);
    return true;
}

/// The brokers cannot see an offset that is stored elsewhere, so the kill follows the delivery of a backlog.
bool kill_in_backlog(RunContext& run, int victim, const Round& round) {
    {
        HeldRequests fetches(run, requests_of(run, victim, Breakpoint::Trigger::fetch));
        run.burst(3s);
        if (!fetches.await_hit(longest_commit_interval)) return false;
        run.wait(500ms); // The backlog reaches the brokers.
    }

    // A consumer that collects a batch starts its work only when its poll times out.
    std::this_thread::sleep_for(round.pick(std::vector{10ms, 50ms, 250ms}));
    run.deployment.kill(victim);
    return true;
}

/// Empty if the application has such a moment.
Text why_no_such_moment(const HistoryRecorder& recorder, CrashStep::Moment moment) {
    if (moment == CrashStep::Moment::before_write)
        return recorder.last(Progress::wrote) ? Text() : Text("The application writes to no topic.");
    if (moment == CrashStep::Moment::in_transaction)
        return recorder.last(Progress::transacted) ? Text() : Text("The application uses no transactions.");
    return recorder.last(Progress::committed) ? Text() : Text("The application commits no offsets.");
}

} // namespace

void stop_instances(RunContext& run, const std::vector<int>& instances) {
    if (instances.empty() || !run.should_continue()) return;
    for (const int instance : instances) run.deployment.terminate(instance);

    // Kubernetes and Amazon ECS wait 30 seconds.
    const base::Duration grace = std::min<base::Duration>(run.limit, 30s);
    const auto is_running = [&](int instance) { return run.setup.instances->is_running(instance); };
    run.wait_until(grace, [&] { return std::ranges::none_of(instances, is_running); });

    for (const int instance : instances) {
        run.deployment.kill(instance);
        run.deployment.expire(instance);
    }
}

void stop_extra_instances(RunContext& run) {
    std::vector<int> extra;
    for (int it = run.application.instances; run.setup.instances && it < run.setup.instances->count(); ++it)
        extra.push_back(it);
    stop_instances(run, extra);
}

StepOutcome control_application(RunContext& run, AppStep::Action action, const Round& round) {
    using Action = AppStep::Action;
    if (action != Action::await && action != Action::await_failover && !run.setup.instances)
        return StepOutcome::skipped(Text("No command was given."));

    const bool needs_process = action == Action::kill || action == Action::freeze;
    if (needs_process && !was_any_process_identified(run.history)) return out_of_reach();

    switch (action) {
    case Action::await:
        run.await_work();
        break;
    case Action::await_failover:
        await_failover(run);
        break;
    case Action::kill:
        run.deployment.kill_all();
        break;
    case Action::freeze:
    case Action::thaw:
        for (const int instance : run.deployment.running())
            run.deployment.freeze(instance, action == Action::freeze);
        break;
    case Action::restart:
        stop_instances(run, run.deployment.running());
        [[fallthrough]];
    case Action::start:
        if (run.should_continue()) run.require(run.deployment.start_all());
        break;
    case Action::deploy:
        replace_each_instance(run);
        break;
    case Action::scale_out:
        return add_instance(run);
    case Action::scale_in:
        return remove_instance(run);
    case Action::replace_frozen:
        return replace_frozen_instance(run, round);
    }
    return {};
}

StepOutcome crash_instance(RunContext& run, CrashStep::Moment moment, const Round& round) {
    if (!run.setup.instances) return StepOutcome::skipped(Text("No command was given."));
    if (!was_any_process_identified(run.history)) return out_of_reach();
    run.await_first_commits();

    const Text why_not = why_no_such_moment(run.recorder, moment);
    const bool needs_commit =
        moment == CrashStep::Moment::after_commit || moment == CrashStep::Moment::before_commit;
    if (!why_not.empty() && !(needs_commit && run.recorder.last(Progress::fetched)))
        return StepOutcome::skipped(why_not);

    const int victim = choose_victim(run, round);
    bool has_killed = false;
    if (!why_not.empty()) {
        run.history.not_covered.push_back(Text("The application commits no offsets to Kafka, so it was "
                                               "killed at arbitrary moments, which can miss a bug."));
        has_killed = kill_in_backlog(run, victim, round);
    } else if (moment == CrashStep::Moment::before_write) {
        has_killed = kill_before_write(run, victim);
    } else {
        has_killed = kill_at_commit(run, victim, moment, round);
    }
    if (!has_killed) return StepOutcome::not_covered(Text("The application sent no such request in time."));

    run.deployment.expire(victim);
    start_and_await(run, victim);
    return {};
}

} // namespace scenarios
