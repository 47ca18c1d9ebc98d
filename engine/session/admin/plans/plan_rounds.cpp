#include "session/admin/plans/plan_rounds.h"

#include "api/commands/config_commands.h"
#include "planner/plan_check.h"

#include <fmt/format.h>

namespace admin {
namespace {

using client::Awaitable;

client::Assignments assignments_from(const std::vector<api::PartitionMove>& moves,
                                     std::vector<std::int32_t> api::PartitionMove::* replicas) {
    client::Assignments assignments;
    for (const api::PartitionMove& move : moves)
        assignments[{move.key.topic, move.key.partition}] = move.*replicas;
    return assignments;
}

client::Assignments cancellations_of(const std::vector<api::PartitionKey>& partitions) {
    client::Assignments assignments;
    for (const api::PartitionKey& key : partitions) assignments.try_emplace({key.topic, key.partition});
    return assignments;
}

Awaitable<base::Result<MoveRejections>> assign_replicas(client::ClusterClient& client,
                                                        const client::Assignments& assignments) {
    const auto rejected = co_await client::alter_reassignments(client, assignments);
    if (!rejected) co_return api::ExecutePlan::permissions.explain(rejected.error());

    MoveRejections rejections;
    for (const auto& [partition, error] : *rejected) rejections[{partition.first, partition.second}] = error;
    co_return rejections;
}

base::Result<> explain_throttle_error(const base::Result<>& result) {
    if (result || !result.error().is_kafka_error) return result;
    const base::Error error = api::AlterConfig::permissions.explain(result.error());
    return base::Error(error, "The replication throttle cannot be changed: " + error.detail);
}

Awaitable<base::Result<>> roll_back_moves(client::ClusterClient& client, PlanRun& run, const PlanStep& step) {
    if (!step.cancel.empty()) {
        const client::Assignments cancellations = cancellations_of(step.cancel);
        const auto rejections = co_await assign_replicas(client, cancellations);
        if (!rejections) co_return rejections.error();
        run.execution->on_cancelled(*rejections);
    }

    if (step.restore.empty() || run.is_abandoned) co_return base::Result<>();
    const client::Assignments originals = assignments_from(step.restore, &api::PartitionMove::from);
    const auto restored = co_await assign_replicas(client, originals);
    if (!restored) co_return restored.error();
    co_return base::Result<>();
}

Awaitable<base::Result<>> elect_new_leaders(client::ClusterClient& client, PlanRun&, const PlanStep& step) {
    if (step.elect.empty()) co_return base::Result<>();

    std::vector<client::ClusterClient::TopicPartition> partitions;
    for (const api::PartitionKey& key : step.elect) partitions.emplace_back(key.topic, key.partition);
    co_return co_await client::request_preferred_leaders(client, partitions);
}

Awaitable<base::Result<>> update_throttle(client::ClusterClient& client, PlanRun& run, const PlanStep& step) {
    // For example, `kafka-reassign-partitions.sh --verify` removes the rates of all brokers.
    constexpr std::int64_t resend_interval_ms = 30'000;
    if (!step.start.empty() && run.now_ms - run.throttle_sent_ms >= resend_interval_ms) {
        run.throttle.forget_sent();
        run.throttle_sent_ms = run.now_ms;
    }

    const api::PlanProgress& progress = run.execution->progress();
    const WantedThrottle wanted(run.cluster.placement, step.copying, progress.limits.throttle);
    base::Result<> result;
    if (wanted.topics.empty())
        result = co_await run.throttle.remove(client, run.cluster.placement);
    else if (progress.state != api::PlanState::cancelling)
        result = co_await run.throttle.set(client, wanted);

    run.execution->set_throttled(run.throttle.resources());
    co_return explain_throttle_error(result);
}

Awaitable<base::Result<>> start_batch(client::ClusterClient& client, PlanRun& run, const PlanStep& step) {
    // The plan may have been paused or cancelled during this round.
    if (step.start.empty() || run.execution->progress().state != api::PlanState::running)
        co_return base::Result<>();

    const client::Assignments targets = assignments_from(step.start, &api::PartitionMove::to);
    const auto rejections = co_await assign_replicas(client, targets);
    if (!rejections) co_return rejections.error();

    run.execution->on_started(*rejections);
    co_return base::Result<>();
}

constexpr std::array round_stages{roll_back_moves, elect_new_leaders, update_throttle, start_batch};

} // namespace

Awaitable<base::Result<>> observe_cluster(client::ClusterClient& client, PlanRun& run,
                                          const api::ClusterPlan& plan) {
    if (!run.reader) co_return base::Result<>();

    auto cluster = co_await run.reader->read(client, plan, run.now_ms);
    if (!cluster) {
        co_return base::Error(cluster.error(),
                              "The cluster's state cannot be read: " + cluster.error().detail);
    }
    run.cluster = std::move(*cluster);
    co_return base::Result<>();
}

Awaitable<base::Result<>> prepare_plan(client::ClusterClient& client, PlanRun& run,
                                       const api::ExecutePlan& command, std::int64_t started_ms) {
    if (run.reader) {
        // The request has no dry run, but an empty one is authorized like any other.
        const client::Assignments none;
        const auto permitted = co_await assign_replicas(client, none);
        if (!permitted) co_return permitted.error();
    }

    const auto observed = co_await observe_cluster(client, run, command.plan);
    if (!observed) co_return observed;

    const api::Placement& placement = run.cluster.placement;
    auto plan = api::check_plan(placement, command.plan, api::spread_check_of(command.plan));
    if (!plan) {
        co_return base::Error(base::ErrorCategory::refused,
                              api::refusal_text(plan.error()).english() + " Nothing was changed.");
    }

    const WantedThrottle wanted(placement, plan->moves, command.limits.throttle);
    const auto can_throttle = co_await run.throttle.check(client, wanted);
    if (!can_throttle) co_return explain_throttle_error(can_throttle);

    run.execution.emplace(new_plan_record(placement, std::move(*plan), command.limits, started_ms));
    co_return base::Result<>();
}

Awaitable<base::Result<>> run_plan_round(client::ClusterClient& client, PlanRun& run) {
    const auto observed = co_await observe_cluster(client, run, run.execution->record().plan);
    if (!observed) co_return observed;

    PlanStep step = run.execution->advance(run.cluster, run.now_ms);
    for (const auto stage : round_stages) {
        if (run.is_abandoned) co_return base::cancelled_error();
        const auto done = co_await stage(client, run, step);
        if (!done) co_return done;
    }

    run.step = std::move(step);
    co_return base::Result<>();
}

Awaitable<base::Result<>> cancel_reassignments(client::ClusterClient& client,
                                               const api::CancelReassignments& command) {
    const auto placement = co_await read_assignments(client);
    if (!placement) co_return placement.error();

    // A move that has to stay does not hold up the cancellation of the others.
    base::Result<> outcome;
    std::vector<api::PartitionKey> safe;
    for (const api::PartitionKey& key : command.partitions) {
        const api::Placement::Partition* partition = placement->find_partition(key);
        const base::Result<> checked = partition ? check_rollback(*partition) : base::Result<>();
        if (checked)
            safe.push_back(key);
        else
            outcome = checked;
    }

    const client::Assignments cancellations = cancellations_of(safe);
    const auto rejections = co_await assign_replicas(client, cancellations);
    if (!rejections) co_return rejections.error();

    for (const auto& [key, error] : *rejections) {
        if (error.code == kafka::ErrorCode::no_reassignment_in_progress) continue;
        co_return base::Error(error, fmt::format("The reassignment of {}-{} was not cancelled: {}", key.topic,
                                                 key.partition, error.detail));
    }
    co_return outcome;
}

} // namespace admin
