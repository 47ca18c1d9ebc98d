#pragma once
// The Kafka requests of a plan: the checks before it starts, and each round of PlanExecution. An operation
// may outlive its session, so it uses only the client and its PlanRun. Thread: the client's.

#include "api/rows/row_store.h"
#include "session/admin/plans/plan_service.h"
#include "session/admin/plans/reassignment_throttle.h"

namespace admin {

/// A plan that this process runs.
struct PlanRun {
    std::optional<PlanExecution> execution; ///< Unset until the plan has passed its checks.
    ReassignmentThrottle throttle;
    RowReader reader; ///< Without it, the caller sets `cluster` before each operation.
    ClusterObservation cluster;
    std::int64_t now_ms = 0; ///< From a steady clock. The caller sets it before each operation.
    std::int64_t next_sweep_ms = 0;
    PlanStep step;                     ///< Of the last round. The caller adds and removes its brokers.
    bool is_cluster_ready = true;      ///< False while a local cluster starts or stops.
    bool is_abandoned = false;         ///< The round must change nothing more.
    bool removes_hidden_rates = false; ///< See WantedThrottle.
};

/// Updates `run.cluster`. Here and below, the arguments must outlive the operation.
client::Awaitable<base::Result<>> observe_cluster(client::ClusterClient& client, PlanRun& run,
                                                  const api::ClusterPlan& plan);

/// Checks the plan, the permissions and the throttle, and sets `run.execution`. Changes nothing.
client::Awaitable<base::Result<>> prepare_plan(client::ClusterClient& client, PlanRun& run,
                                               const api::ExecutePlan& command, std::int64_t started_ms);

client::Awaitable<base::Result<>> run_plan_round(client::ClusterClient& client, PlanRun& run);

client::Awaitable<base::Result<>> remove_plan_throttle(client::ClusterClient& client, PlanRun& run);

client::Awaitable<base::Result<>> cancel_reassignments(client::ClusterClient& client, PlanRun& run,
                                                       const api::CancelReassignments& command);

/// Says why a part of the throttle had to stay.
base::Error leftover_throttle_error(const ThrottledResources& left);

} // namespace admin
