// The ripariumctl reassign commands that run, list and control plans and single moves.

#include "api/documents/placement.h"
#include "app/ctl/blocking_session.h"
#include "app/ctl/commands/changes.h"
#include "app/ctl/external/cleanup_process.h"
#include "app/ctl/option_values.h"
#include "app/ctl/output.h"
#include "app/ctl/plan_text.h"
#include "app/ctl/progress.h"
#include "app/ctl/reassignment_text.h"
#include "app/ctl/table.h"
#include "planner/copy_forecast.h"
#include "planner/plan_check.h"
#include "planner/planner_text.h"
#include "platform/signals.h"
#include "session/local/control/rows_json.h"

#include <atomic>
#include <fmt/format.h>
#include <iostream>

namespace ctl {
namespace {

std::atomic<bool> wants_plan_cancelled = false;

/// A second Ctrl+C ends the process.
void cancel_plan_on_interrupt() {
    platform::handle_signal(SIGINT, [](int) { wants_plan_cancelled = true; },
                            {.restarts_calls = true, .once = true});
}

/// Changes `limits` by the options.
api::PlanLimits read_plan_limits(const Invocation& call, api::PlanLimits limits = {}) {
    if (call.has("--throttle")) limits.throttle = bytes_per_second_option(call, "--throttle");
    if (call.has("--assume-free")) limits.assumed_free_bytes = bytes_option(call, "--assume-free");

    limits.moves_per_broker = positive_int_option(call, "--moves-per-broker", limits.moves_per_broker);
    return limits;
}

std::int64_t current_plan_id(const BlockingSession& cluster) {
    const auto& plan = cluster.rows().cluster.plan;
    return plan ? plan->started_ms : 0;
}

[[noreturn]] void refuse_no_wait() {
    throw UsageError(
        "--no-wait cannot be used here: on an external cluster, this command itself runs the plan.");
}

enum class UnsafeRollback { waits, fails };

/// Shows the progress, and returns the plan once it has ended.
api::PlanProgress await_plan_end(BlockingSession& cluster, UnsafeRollback unsafe_rollback) {
    const std::int64_t plan_id = current_plan_id(cluster);
    std::optional<ProgressLine> line(std::in_place);
    std::string shown_detail;

    for (;; cluster.await_rows()) {
        const api::ClusterRow& row = cluster.rows().cluster;
        const bool is_same_plan = row.plan && row.plan->started_ms == plan_id;
        if (is_same_plan && api::has_ended(row.plan->state)) return *row.plan;

        const bool is_interrupted = is_same_plan && row.plan->state == api::PlanState::interrupted;
        if (!cluster.is_external() && (is_interrupted || row.state != api::ClusterState::running))
            throw Failure("The cluster was stopped. The plan continues at its next start.");
        if (is_interrupted)
            throw Failure("The plan was interrupted. Run 'reassign resume' or 'reassign cancel'.");
        if (!is_same_plan)
            throw Failure("The plan has ended, and another has replaced its result. See 'reassign list'.");

        if (row.plan->awaits_safe_rollback && unsafe_rollback == UnsafeRollback::fails)
            throw Failure(printable(row.plan->detail) + " No other move starts.");

        // A cause gets a line of its own, because it is too long to be redrawn.
        if (row.plan->is_blocked && std::exchange(shown_detail, row.plan->detail) != row.plan->detail) {
            line.emplace();
            std::cerr << "Waiting: " << printable(shown_detail) << '\n';
        }
        line->update(plan_progress_text(cluster.rows()));

        // If the cancellation fails, the next turn repeats it or sees that the plan has ended.
        if ((wants_plan_cancelled || is_cleanup_requested()) && row.plan->state != api::PlanState::cancelling)
            (void)cluster.request(api::CancelPlan{});
    }
}

std::string plan_result_text(std::string lead, const api::PlanProgress& plan) {
    if (!plan.detail.empty()) lead += ' ' + printable(plan.detail);
    if (plan.has_leftover_throttle) {
        lead +=
            " A broker keeps the throttle, because it is offline or busy, or hides the rate's value. Later, "
            "'ripariumctl reassign cancel' removes it.";
    }

    return lead;
}

std::string cancelled_plan_text(const api::PlanProgress& plan) {
    return plan_result_text(
        fmt::format("The plan was cancelled after {} of {}.{}", plan.moves_done,
                    pluralize(plan.moves, "move"),
                    plan.moves_done > 0 ? " 'cluster undo' undoes what was completed." : ""),
        plan);
}

/// Fails unless the whole plan was carried out.
void follow_plan(BlockingSession& cluster, const std::string& confirmation) {
    const auto plan = await_plan_end(cluster, UnsafeRollback::waits);

    if (plan.state == api::PlanState::completed) return report_done(plan_result_text(confirmation, plan));
    if (plan.state == api::PlanState::cancelled) throw Failure(cancelled_plan_text(plan));
    throw Failure(
        plan_result_text(fmt::format("The plan {}, with {} of {} done.",
                                     plan.state == api::PlanState::failed ? "failed" : "is incomplete",
                                     plan.moves_done, pluralize(plan.moves, "move")),
                         plan));
}

void report_nothing_to_move(const Invocation& call) {
    if (call.wants_json()) print_json(boost::json::object{{"plan", nullptr}});
    report_done("Nothing to do: the replicas are already in place.");
}

void start_plan(const Invocation& call, BlockingSession& cluster, const api::ExecutePlan& command,
                const std::string& confirmation) {
    const std::int64_t previous_id = current_plan_id(cluster);
    cluster.ask(command);

    if (current_plan_id(cluster) == previous_id) return report_nothing_to_move(call);

    const int code = exit_code_of([&] {
        if (call.has("--no-wait"))
            report_done("Started the plan. 'reassign list' shows its progress.");
        else
            follow_plan(cluster, confirmation);
    });
    if (call.wants_json()) print_json(local::reassignments_json(cluster.rows()));
    exit_if_failed(code);
}

/// The session checks the plan again, because the question can stay open for any time.
void review_and_start_plan(const Invocation& call, BlockingSession& cluster, const api::ClusterPlan& plan,
                           const api::PlanLimits& limits) {
    if (call.has("--no-wait") && cluster.is_external()) refuse_no_wait();
    if (const auto& current = cluster.rows().cluster.plan) unwrap(api::check_plan_ended(*current));

    const api::Placement placement = measured_placement(cluster);
    const auto checked = api::check_plan(placement, plan, api::spread_check_of(plan));
    if (!checked)
        throw Failure(printable(api::refusal_text(checked.error()).english()) + " Nothing was changed.");

    if (checked->empty()) {
        const api::Text remaining = api::remaining_work_text(placement, *checked);
        if (remaining.empty()) return report_nothing_to_move(call);
        throw Failure("The plan has nothing to move, and is incomplete. " + printable(remaining.english()));
    }

    const api::PlanLimits in_force = read_limits_in_force(cluster, limits);
    const api::Text obstacle = api::first_copy_obstacle(placement, *checked, in_force);
    if (!obstacle.empty()) throw Failure(printable(obstacle.english()) + " Nothing was changed.");

    const api::ExecutePlan command{*checked, limits};
    std::cerr << printable_lines(plan_text(placement, command.plan, in_force));
    confirm(call, "Run this plan?", {command.impact()});

    cancel_plan_on_interrupt();
    start_plan(call, cluster, command, plan.is_revert ? "Reverted the plan." : "Completed the plan.");
}

void reassign_execute(const Invocation& call) {
    const api::ClusterPlan plan = read_plan_file(call.arguments[0]);
    if (!call.has("--from-clone")) return review_and_run_plan(call, plan);

    const auto limits = read_plan_limits(call);
    BlockingSession cluster(call, BlockingSession::Rows::with);
    std::set<std::int32_t> brokers;
    for (const auto& [key, row] : cluster.rows().brokers) brokers.insert(key.id);
    review_and_start_plan(call, cluster, api::plan_for_original(plan, brokers), limits);
}

void reassign_revert(const Invocation& call) {
    const auto limits = read_plan_limits(call);

    BlockingSession cluster(call, BlockingSession::Rows::with);
    const auto revert = cluster.ask(api::GetRevertPlan{});
    review_and_start_plan(call, cluster, revert.plan, limits);
}

void reassign_partition(const Invocation& call) {
    const auto replicas = parse_id_list(call.arguments[2]);
    if (!replicas) throw UsageError("Replicas must be comma-separated broker IDs, e.g. 1,2,3.");

    const api::PartitionMove move{.key = {call.arguments[0], id_argument(call, 1, "partition")},
                                  .to = *replicas};
    const auto limits = read_plan_limits(call);

    const api::ExecutePlan command{{.moves = {move}}, limits};
    confirm_in_production(call, {command.impact()});

    // Nobody comes back to resume a single move, so it is rolled back even if the command is killed.
    const auto selection = select_cluster(call);
    if (selection && selection->context)
        continue_in_child_process();
    else
        cancel_plan_on_interrupt();

    BlockingSession cluster(call, rows_if_local(call));
    if (is_cleanup_requested() || wants_plan_cancelled) throw Failure("Interrupted. Nothing was changed.");

    const std::string what =
        printable(fmt::format("{}-{} to brokers {}", move.key.topic, move.key.partition, call.arguments[2]));
    ProgressLine().update("Reassigning " + what);
    start_plan(call, cluster, command, "Reassigned " + what + '.');
}

void require_known_moves(const api::RowStore& rows) {
    if (api::are_moves_known(rows)) return;

    std::string cause = "No controller has answered. Check 'status', and try again.";
    if (const auto& external = rows.cluster.external) {
        const auto status = external->data.find(api::DataKind::reassignments);
        if (status != external->data.end() && !status->second.detail.empty()) cause = status->second.detail;
    }
    throw Failure("The reassignments in progress cannot be read. " + printable(cause));
}

void reassign_list(const Invocation& call) {
    BlockingSession cluster(call, BlockingSession::Rows::with);

    const api::RowStore& rows = cluster.rows();
    if (call.wants_json())
        print_json(local::reassignments_json(rows));
    else
        print(reassignment_list_text(rows));
    require_known_moves(rows);
}

void reassign_pause(const Invocation& call) {
    BlockingSession(call).execute(api::PausePlan{},
                                  "Paused the plan. Moves in progress continue, and no others start.");
}

void reassign_dismiss(const Invocation& call) {
    BlockingSession(call).execute(api::DismissPlan{}, "Dismissed the plan.");
}

void reassign_resume(const Invocation& call) {
    read_plan_limits(call); // A usage error comes before connecting.
    BlockingSession cluster(call, rows_if_local(call));

    const api::PlanProgress plan = cluster.rows().cluster.plan.value_or(api::PlanProgress());
    if (call.has("--no-wait") && plan.state == api::PlanState::interrupted) refuse_no_wait();
    cluster.ask(api::ResumePlan{read_plan_limits(call, plan.limits)});
    if (call.has("--no-wait")) return report_done("The plan is running. 'reassign list' shows its progress.");

    cancel_plan_on_interrupt();
    follow_plan(cluster, "Completed the plan.");
}

void cancel_own_plan(const Invocation& call, BlockingSession& cluster) {
    confirm(call, "Cancel the plan, and roll back its moves in progress?",
            {api::Command(api::CancelPlan{}).impact()});
    cluster.ask(api::CancelPlan{});

    report_done(cancelled_plan_text(await_plan_end(cluster, UnsafeRollback::fails)));
}

void cancel_listed_moves(const Invocation& call, std::optional<std::int32_t> partition) {
    BlockingSession cluster(call, BlockingSession::Rows::with);
    require_known_moves(cluster.rows());

    const bool names_topic = !call.arguments.empty();
    api::CancelReassignments command;
    for (const api::OngoingMove& move : api::ongoing_moves(cluster.rows())) {
        if (names_topic && move.key.topic != call.arguments[0]) continue;
        if (!partition || move.key.partition == *partition) command.partitions.push_back(move.key);
    }

    if (command.partitions.empty() && names_topic)
        throw Failure("No such reassignment is in progress. 'reassign list' shows them all.");

    const auto& external = cluster.rows().cluster.external;
    if (command.partitions.empty() && external && external->hidden_moves > 0) {
        throw Failure(
            "ACLs hide the reassignments in progress. Cancelling them needs Describe on their topics.");
    }
    if (command.partitions.empty() && api::has_leftover_throttle(cluster.rows()))
        return cluster.execute(api::RemovePlanThrottle{}, "Removed the throttle that a plan had left.");
    if (command.partitions.empty()) return report_done("No reassignment is in progress.");

    // A script that cancels its plan just after it has ended must not hit the moves of others.
    const std::string count = pluralize(std::ssize(command.partitions), "reassignment");
    if (!names_topic && !call.has("--all") && !is_interactive())
        throw Failure(fmt::format("No plan is in progress. To cancel {} of other tools, add --all.", count));

    const std::string question = fmt::format("Roll back {}{}?", count, names_topic ? "" : " of other tools");
    confirm(call, question, {command.impact()});
    cluster.execute(command,
                    fmt::format("Cancelled {}. A tool or a plan that still runs can start others.", count));

    // The moves may be those of a plan on another machine. If its throttle stays, `reassign list` shows it.
    if (!names_topic) (void)cluster.request(api::RemovePlanThrottle{});
}

void reassign_cancel(const Invocation& call) {
    std::optional<std::int32_t> partition;
    if (call.arguments.size() > 1) partition = id_argument(call, 1, "partition");

    if (!call.arguments.empty() && call.has("--all")) throw UsageError("Give either a topic or --all.");
    if (!call.arguments.empty()) return cancel_listed_moves(call, partition);

    BlockingSession cluster(call, rows_if_local(call));

    const std::optional<api::PlanProgress> plan = cluster.rows().cluster.plan;
    if (plan && !api::has_ended(plan->state)) {
        cancel_own_plan(call, cluster);
        if (!call.has("--all")) return;
    }

    cancel_listed_moves(call, std::nullopt);
}

constexpr Option moves_per_broker_option{
    "--moves-per-broker", "N", "Copy at most this many replicas from or to a broker at a time (default: 5)"};
constexpr Option assume_free_option{"--assume-free", "SIZE",
                                    "Assume this free space on a broker that reports none (default: 64MB)"};
constexpr Option plan_no_wait_option{"--no-wait", "",
                                     "Return at once, if a local cluster or another process runs the plan"};

} // namespace

void review_and_run_plan(const Invocation& call, const api::ClusterPlan& plan) {
    const auto limits = read_plan_limits(call);

    BlockingSession cluster(call, BlockingSession::Rows::with);
    review_and_start_plan(call, cluster, plan, limits);
}

Commands reassign_commands() {
    return {
        {"reassign execute",
         "FILE",
         "Run a plan in batches and wait for completion",
         Target::any_cluster,
         reassign_execute,
         {{"--from-clone", "", "The plan was made on a clone of this cluster"},
          plan_throttle_option,
          moves_per_broker_option,
          assume_free_option,
          plan_no_wait_option,
          yes_option,
          output_option},
         "FILE comes from 'reassign plan -o json' or from kafka-reassign-partitions.sh; - is standard input. "
         "The plan is checked against the cluster before anything moves. Ctrl+C cancels it. "
         "If the command is killed, a local cluster continues the plan, and on an external one it waits for "
         "'reassign resume'.\n"
         "  ripariumctl reassign execute plan.json --throttle 20MB/s"},

        {"reassign list",
         "",
         "Show the plan's progress and all reassignments in progress",
         Target::any_cluster,
         reassign_list,
         {output_option},
         "  ripariumctl reassign list"},

        {"reassign pause",
         "",
         "Start no further moves of the plan",
         Target::any_cluster,
         reassign_pause,
         {},
         "  ripariumctl reassign pause"},

        {"reassign resume",
         "",
         "Continue a paused or interrupted plan, or change its limits",
         Target::any_cluster,
         reassign_resume,
         {{"--throttle", "RATE", "Change each broker's copy bandwidth; 0 removes the limit"},
          {"--moves-per-broker", "N", "Change how many replicas a broker copies at a time"},
          plan_no_wait_option},
         "Waits for the plan to end. Ctrl+C cancels the plan.\n"
         "  ripariumctl reassign resume --throttle 100MB/s"},

        {"reassign cancel",
         "[TOPIC] [PARTITION]",
         "Cancel the plan, or the reassignments of any tool",
         Target::any_cluster,
         reassign_cancel,
         {{"--all", "", "Cancel the plan and the reassignments of all other tools"}, yes_option},
         "Moves in progress are rolled back, and completed ones stay. It also removes the throttle that a "
         "plan of any machine has left, but never that of another tool.\n"
         "  ripariumctl reassign cancel\n"
         "  ripariumctl reassign cancel orders 0"},

        {"reassign revert",
         "",
         "Undo what the last plan has completed",
         Target::any_cluster,
         reassign_revert,
         {plan_throttle_option, moves_per_broker_option, assume_free_option, plan_no_wait_option, yes_option,
          output_option},
         "It does what 'cluster undo' does for that plan, even if other changes have followed.\n"
         "  ripariumctl reassign revert"},

        {"reassign dismiss",
         "",
         "Clear the warning about a failed or incomplete plan",
         Target::any_cluster,
         reassign_dismiss,
         {},
         "  ripariumctl reassign dismiss"},

        {"reassign",
         "TOPIC PARTITION ID,ID,ID",
         "Reassign one partition's replicas and wait for completion",
         Target::any_cluster,
         reassign_partition,
         {plan_throttle_option, assume_free_option, output_option},
         "Runs a plan with one move. The first broker becomes the leader. Ctrl+C rolls the move back.\n"
         "  ripariumctl reassign orders 0 2,3,1"},
    };
}

} // namespace ctl
