#include "features/scenarios/run/recovery.h"

#include "api/commands/fault_commands.h"
#include "features/scenarios/run/cluster_steps.h"
#include "features/scenarios/run/instance_steps.h"
#include "features/scenarios/run/instance_watch.h"
#include "features/scenarios/run/quota_changes.h"
#include "features/scenarios/run/recent_traffic.h"
#include "features/scenarios/run/run_context.h"
#include "features/scenarios/run/scenario_load.h"

#include <algorithm>

namespace scenarios {

namespace {

using namespace std::chrono_literals;

/// Kafka would do this within five minutes, in the middle of a later scenario.
void restore_preferred_leaders(RunContext& run) {
    const auto is_balanced = [&] {
        return std::ranges::all_of(run.rows().partitions, [](const auto& it) {
            return it.second.replicas.empty() || it.second.leader == it.second.replicas.front();
        });
    };
    if (run.setup.is_users_cluster || !run.scenario.file.empty() || is_balanced() || !run.should_continue())
        return;

    (void)run.setup.session.wait_for(api::ElectLeaders{});
    run.wait_until(10s, is_balanced);
    run.wait(1s);
}

/// Without commits there is no lag, so only its traffic shows that the application has recovered.
void await_traffic(RunContext& run) {
    run.wait(1s); // Requests that were already on their way show nothing.
    const double start = run.now();
    run.await_work();

    // A library goes on fetching even if the application hangs, so a write is better evidence.
    if (run.application.input_topic.empty())
        run.wait_until(10s, [&] { return run.recorder.last(Progress::wrote) > start; });
}

void await_final_commits(RunContext& run) {
    const double start = run.now();
    std::map<std::string, PartitionOffsets> ends;
    for (const std::string& topic : run.recorder.consumed_topics()) {
        const auto found = run.series.auditor->record_ends(topic);
        if (!run.require(found)) return;
        ends[topic] = *found;
    }

    const auto lag_without_last = [&](std::int64_t records) {
        std::int64_t sum = 0;
        for (auto [topic, offsets] : ends) {
            for (auto& [partition, offset] : offsets) offset -= records;
            sum += run.recorder.lag(topic, offsets);
        }
        return sum;
    };

    // A consumer that commits the offset of its last record, instead of the next one, never gets further.
    RecentTraffic traffic(run.history, start);
    const base::Duration limit = run.limit + run.deployment.start_allowance(run.series.start_time);
    std::int64_t lowest = lag_without_last(1);
    double advanced_at = start;
    const bool has_settled = run.wait_until(limit, [&] {
        const std::int64_t lag = lag_without_last(1);
        if (lag < lowest) advanced_at = run.now();
        lowest = std::min(lowest, lag);
        return lag == 0 || traffic.is_stuck();
    });
    const bool is_advancing = !has_settled && advanced_at > (start + run.now()) / 2;

    if (lag_without_last(1) == 0) {
        run.wait_until(std::min<base::Duration>(limit, longest_commit_interval),
                       [&] { return lag_without_last(0) == 0; });
    }

    if (run.should_continue()) run.history.recovery = {{start, run.now()}, lag_without_last(0), is_advancing};
}

/// How long a correct application can write nothing, although it still has pending inputs.
base::Duration longest_silence(RunContext& run) {
    // With a lag, the wait for its commits has already timed out.
    const auto& recovery = run.history.recovery;
    if (recovery && recovery->lag > 0) return std::min<base::Duration>(run.limit, 5s);

    // No commit shows that its retries have ended.
    if (!recovery && run.scenario.checks.lag) return run.limit;

    // A sink can flush long after an automatic commit, and Kafka Streams does so one commit later.
    return std::min<base::Duration>(run.limit, longest_commit_interval);
}

} // namespace

base::Result<> heal_everything(RunContext& run) {
    api::SessionClient& session = run.setup.session;
    for (const int instance : run.deployment.running()) run.deployment.freeze(instance, false);
    if (run.recorder.poll(true) && run.rows().cluster.maintenance)
        (void)session.request(api::StopMaintenance{});

    // The brokers close the request journal unless it is polled.
    const auto lifted = session.wait_for(api::LiftAllFaults{}, [&] { return run.recorder.poll(); });
    if (const auto restored = restore_quotas(session, run.setup.data_dir); !restored) return restored;
    if (!lifted) return lifted.error();
    return {};
}

void await_recovery(RunContext& run, ScenarioLoad& load) {
    const std::optional<base::Duration> lag_limit = run.scenario.checks.lag;
    run.stage = Text("Recovery");
    run.limit = 2min;

    // A returning replica reveals lost records when it truncates its log, before it rejoins the ISR.
    await_cluster(run, AwaitStep::Condition::in_sync);
    restore_preferred_leaders(run);

    if (lag_limit && run.scenario.checks.alive) {
        const base::Duration usual_limit = std::exchange(run.limit, *lag_limit);
        await_each_instance(run);
        run.limit = usual_limit;
    }

    stop_extra_instances(run);
    const bool is_alive = run.should_continue() && !run.deployment.fatal_exit();
    if (is_alive) run.require(run.deployment.start_all()); // A step may have killed it.

    run.limit = lag_limit.value_or(run.limit);
    const bool follows_inputs =
        run.application.has_outputs() && run.scenario.checks.delivery != Delivery::none;
    if (lag_limit && !follows_inputs && run.has_group() && !run.commits_offsets()) run.await_first_commits();
    if (is_alive && lag_limit && !run.commits_offsets()) await_traffic(run);

    run.history.steps.end = run.now();
    if (run.should_continue()) load.stop_input();
    if (run.should_continue() && lag_limit && run.commits_offsets()) await_final_commits(run);
}

void audit_outputs(RunContext& run) {
    const Checks& checks = run.scenario.checks;
    const bool expects_outputs = checks.delivery != Delivery::none || !run.application.count_field.empty();
    const bool is_wanted = run.application.has_inputs() ? expects_outputs || checks.order
                                                        : checks.delivery >= Delivery::idempotent;
    if (!run.application.has_outputs() || !is_wanted || !run.should_continue()) return;

    Auditor& auditor = *run.series.auditor;
    const bool is_behind = run.history.recovery && run.history.recovery->lag > 0;
    const base::Duration limit = is_behind ? base::Duration() : run.limit;
    const auto findings =
        expects_outputs ? auditor.await_outputs(longest_silence(run), limit) : auditor.compare();
    if (findings && !findings->mismatch.empty()) return auditor.advance(); // An aggregate has no IDs.
    if (!findings && run.should_continue()) {
        run.series.why_abandoned =
            Text("The records of %1 could not be compared. Fix that first.", run.scenario.name);
    }
    if (!run.require(findings)) return;

    run.history.findings = *findings;
    auditor.advance();
}

void run_check_commands(RunContext& run) {
    for (const Step& step : run.scenario.checks.commands) {
        const std::size_t index = run.history.commands.size();
        History::CommandCheck& check = run.history.commands.emplace_back(History::CommandCheck{step.name});
        if (!run.should_continue()) continue;

        const CommandOutcome outcome = run.commands->run(std::get<CommandStep>(step.action));
        if (!run.should_continue()) continue;
        check.state = outcome ? State::passed : State::failed;
        if (outcome) {
            run.series.failed_checks.erase(index);
            continue;
        }

        // A command is opaque, so old damage cannot be distinguished from new.
        const auto [first, is_new] = run.series.failed_checks.try_emplace(index, run.scenario.name);
        if (!is_new) check.state = State::invalid;
        const Text earlier("It has failed since %1, so run this scenario alone to confirm it.",
                           first->second);
        check.detail = Text::join({is_new ? Text() : earlier, outcome.error()}, "\n");
    }
}

} // namespace scenarios
