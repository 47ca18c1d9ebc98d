#include "api/analysis/summary.h"

#include "api/analysis/internal.h"

#include <algorithm>

namespace api {
namespace {

Verdict verdict_of(const Problem& problem) {
    if (problem.planned) return Verdict::maintenance;
    switch (problem.kind) {
    case ProblemKind::client_unhealthy:
        return problem.severity == Severity::bad ? Verdict::client_failing : Verdict::healthy;
    case ProblemKind::partitions_offline:
        return Verdict::offline;
    case ProblemKind::writes_refused:
    case ProblemKind::writes_wait:
    case ProblemKind::volume_full:
        return Verdict::writes_refused;
    case ProblemKind::no_active_controller:
        return Verdict::no_controller;
    case ProblemKind::records_lost:
        return Verdict::records_lost;
    case ProblemKind::service_unavailable:
    case ProblemKind::service_jobs_failing:
    case ProblemKind::access_warning:
        return Verdict::healthy; // The verdict is about the brokers and their data.
    default:
        return problem.severity == Severity::info ? Verdict::healthy : Verdict::at_risk;
    }
}

} // namespace

Summary summary_of(const RowStore& rows, const std::vector<Problem>& problems) {
    Summary summary;
    const Reach reach(rows);
    for (const auto& [key, row] : rows.partitions) {
        const PartitionState state = state_of(row, reach);
        summary.partitions.add(state);
        if (is_internal_topic(key.topic)) summary.internal_partitions.add(state);
    }
    summary.brokers = static_cast<std::int32_t>(rows.brokers.size());
    const Quorum quorum = quorum_of(rows);
    summary.controllers = quorum.total;
    summary.controllers_alive = quorum.alive;
    for (const auto& [key, row] : rows.brokers) summary.brokers_online += reach.online(key.id) ? 1 : 0;
    if (rows.cluster.state != ClusterState::running) return summary;
    summary.verdict = Verdict::healthy;
    for (const Problem& problem : problems) summary.verdict = std::max(summary.verdict, verdict_of(problem));
    return summary;
}

} // namespace api
