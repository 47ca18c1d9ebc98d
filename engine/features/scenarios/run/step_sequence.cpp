#include "features/scenarios/run/step_sequence.h"

#include "api/commands/fault_commands.h"
#include "features/scenarios/run/cluster_steps.h"
#include "features/scenarios/run/credential_step.h"
#include "features/scenarios/run/input_steps.h"
#include "features/scenarios/run/instance_steps.h"
#include "features/scenarios/run/quota_changes.h"
#include "features/scenarios/run/run_context.h"

namespace scenarios {

namespace {

using namespace std::chrono_literals;

/// Takes one round of any kind of step.
struct StepExecutor {
    RunContext& run;
    const Round& round;

    StepOutcome operator()(const FaultStep& step) const { return inject_fault(run, step); }
    StepOutcome operator()(const HealStep& step) const { return heal_faults(run, step); }
    StepOutcome operator()(const AwaitStep& step) const { return await_cluster(run, step.condition); }
    StepOutcome operator()(const AppStep& step) const { return control_application(run, step.action, round); }
    StepOutcome operator()(const CrashStep& step) const { return crash_instance(run, step.moment, round); }
    StepOutcome operator()(const BadRecordStep& step) const { return write_bad_record(run, step.kind); }

    StepOutcome operator()(const WaitStep& step) const {
        run.wait(step.time);
        return {};
    }

    StepOutcome operator()(const RollingRestartStep& step) const {
        run.limit = std::max(run.limit, (step.hold + 3min) * std::ssize(run.rows().brokers));
        run.send(api::StartMaintenance{step.hold / 1ms});
        return {};
    }

    StepOutcome operator()(const ProvokeStep& step) const {
        using enum ProvokeStep::Incident;
        switch (step.incident) {
        case unreplicated_write:
            return lose_unreplicated_write(run);
        case refused_connection:
            return refuse_connections(run);
        case lost_ack:
            return lose_acknowledgement(run, round);
        case overtaken_write:
            return overtake_write(run, round);
        case failed_transaction:
            return fail_transaction(run, round);
        case rejected_write:
            return reject_output(run);
        case rejected_dead_letter:
            return reject_dead_letter(run);
        case backlog:
            return build_backlog(run, round);
        case added_partitions:
            return add_input_partition(run);
        case offset_out_of_range:
            return expire_committed_offsets(run);
        case expired_credentials:
            return expire_credentials(run);
        }
        return {};
    }

    StepOutcome operator()(const CommandStep& step) const {
        if (const std::string variable = run.commands->empty_variable(step); !variable.empty())
            return StepOutcome::skipped(Text("%1 is not set.", variable));

        if (const auto change = run.commands->quota_change_of(step)) {
            if (!run.require(prepare_quota_change(run.setup.session, run.setup.data_dir, *change))) return {};
            run.note(History::Intervention::Kind::quota, run.now());
        }

        const CommandOutcome output = run.commands->run(step);
        if (!run.require(output) || !step.shown) return {};
        return {.detail = Text::verbatim(*output)};
    }
};

StepOutcome execute_rounds(RunContext& run, std::size_t index) {
    const Step& step = run.scenario.steps[index];
    run.stage = step.name;
    run.limit = step.timeout.value_or(run.setup.recovery_timeout);

    StepOutcome outcome;
    for (const Round& round : plan_rounds(run.setup.seed, run.scenario.name, index, step.times)) {
        run.wait(round.delay);
        run.recorder.poll(true); // A fault rule's counters are gone once a step has removed it.
        if (!run.should_continue() || outcome.kind != StepOutcome::Kind::done) break;
        outcome = std::visit(StepExecutor{run, round}, step.action);
    }
    return outcome;
}

/// Whether the step can disturb the application, instead of waiting or healing.
bool can_disturb(const StepAction& action) {
    if (const auto* command = std::get_if<CommandStep>(&action)) return !command->condition.repeats;
    if (const auto* app = std::get_if<AppStep>(&action))
        return app->action != AppStep::Action::await && app->action != AppStep::Action::await_failover;
    return !std::holds_alternative<WaitStep>(action) && !std::holds_alternative<AwaitStep>(action) &&
           !std::holds_alternative<HealStep>(action);
}

bool leaves_faults_alone(const StepAction& action) {
    return std::holds_alternative<WaitStep>(action) || std::holds_alternative<AwaitStep>(action) ||
           std::holds_alternative<AppStep>(action);
}

/// Rules are left out, because they can end by themselves.
std::vector<api::FaultKey> active_faults_of_steps(RunContext& run) {
    std::vector<api::FaultKey> keys;
    for (const auto& [id, key] : run.labelled_faults) {
        const auto fault = run.rows().faults.find(key);
        if (fault != run.rows().faults.end() && fault->second.kind != api::FaultKind::rule)
            keys.push_back(key);
    }
    return keys;
}

/// An application can seem to survive a fault that the user heals during a wait. A scenario file may leave
/// that to the cluster's automatic recovery on purpose.
void check_faults_lasted(RunContext& run, const std::vector<api::FaultKey>& keys) {
    if (keys.empty() || !run.should_continue()) return;

    run.recorder.poll(true);
    if (active_faults_of_steps(run) == keys) return;

    const Text healed("A fault ended before the scenario healed it.");
    if (run.scenario.file.empty())
        run.stop(healed);
    else
        run.history.not_covered.push_back(healed);
}

} // namespace

StepsEnd execute_steps(RunContext& run, std::vector<StepResult>& results) {
    using Kind = StepOutcome::Kind;
    choose_targets(run);

    Text why_skipped;
    bool has_disturbed = false, has_run_command = false;
    for (std::size_t i = 0; i < results.size(); ++i) {
        StepResult& result = results[i];
        result.state = State::running;
        result.start = run.now();
        run.setup.on_event(StepChanged{i, result});

        const StepAction& action = run.scenario.steps[i].action;
        const std::vector<api::FaultKey> faults = active_faults_of_steps(run);
        const StepOutcome outcome = execute_rounds(run, i);
        has_run_command |= std::holds_alternative<CommandStep>(action); // Any command may heal.
        if (leaves_faults_alone(action) && !has_run_command) check_faults_lasted(run, faults);

        const bool has_stopped = !run.should_continue();
        result.state = has_stopped                  ? State::failed
                       : outcome.kind == Kind::done ? State::passed
                                                    : State::skipped;
        result.detail = has_stopped ? run.why_stopped() : outcome.detail;
        result.end = run.now();
        run.setup.on_event(StepChanged{i, result});

        if (has_stopped)
            return {.failure = Text("Step %1 did not complete: %2. %3", i + 1, result.name, result.detail)};
        if (outcome.kind == Kind::inapplicable && !has_disturbed) return {.why_inapplicable = outcome.detail};
        if (outcome.kind == Kind::not_covered || outcome.kind == Kind::inapplicable) {
            run.history.not_covered.push_back(
                Text("A step was left out: %1. %2", result.name, outcome.detail));
        }

        if (outcome.kind == Kind::done)
            has_disturbed |= can_disturb(action);
        else
            why_skipped = outcome.detail;
    }

    run.recorder.poll(true);
    run.require(run.commands->check_background());
    if (!why_skipped.empty() && !has_disturbed) run.stop(Text("All faults were skipped. %1", why_skipped));
    if (const std::string rule = run.recorder.unused_rule(); !rule.empty())
        run.stop(Text("A fault never took effect, because no request triggered it: %1.", rule));
    return {};
}

} // namespace scenarios
