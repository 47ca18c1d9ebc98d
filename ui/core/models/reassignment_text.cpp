#include "ui/core/models/reassignment_text.h"

#include "ui/core/models/event_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>

namespace ui {
namespace {

struct ReassignmentProblems {
    Q_DECLARE_TR_FUNCTIONS(ui::ReassignmentProblems)
};

ProblemText stuckMovesProblemText(const api::Problem& problem, const api::RowStore& rows) {
    const std::int64_t count = problem.partitions.count;
    ProblemText text;
    text.title = count == 1 ? ReassignmentProblems::tr("The reassignment of %1 is stuck")
                                  .arg(partitionName(problem.partitions.named.front()))
                            : ReassignmentProblems::tr("%Ln reassignment(s) are stuck", nullptr,
                                                       static_cast<int>(count));
    text.detail = stuckText(*problem.stuck);
    text.detail[0] = text.detail[0].toUpper();

    if (problem.fault && rows.faults.contains(*problem.fault)) {
        text.links.push_back(
            {undoFaultText(rows.faults.at(*problem.fault)), Remedy::undo_fault, problem.fault});
    }

    const api::StuckCause cause = problem.stuck->cause;
    const bool isSlow = cause == api::StuckCause::throttle_too_low || cause == api::StuckCause::no_progress;
    if (isSlow && rows.cluster.plan && !api::has_ended(rows.cluster.plan->state))
        text.links.push_back({ReassignmentProblems::tr("Raise the throttle…"), Remedy::plan_throttle, {}});

    text.links.push_back({ReassignmentProblems::tr("Roll back…"), Remedy::cancel_moves, {}});
    return text;
}

} // namespace

QString stuckText(const api::StuckMove& stuck) {
    switch (stuck.cause) {
    case api::StuckCause::no_leader:
        return ReassignmentProblems::tr("there is no leader to copy from");
    case api::StuckCause::target_offline:
        return ReassignmentProblems::tr("broker %1 is offline").arg(stuck.broker);
    case api::StuckCause::target_cut_off:
        return ReassignmentProblems::tr("broker %1 cannot reach the leader").arg(stuck.broker);
    case api::StuckCause::target_disk_full:
        return ReassignmentProblems::tr("the disk of broker %1 is full").arg(stuck.broker);
    case api::StuckCause::throttle_too_low:
        return ReassignmentProblems::tr("producers write faster than the throttle lets broker %1 copy")
            .arg(stuck.broker);
    case api::StuckCause::no_progress:
        break;
    }
    return ReassignmentProblems::tr("broker %1 is not catching up").arg(stuck.broker);
}

ProblemText reassignmentProblemText(const api::Problem& problem, const api::RowStore& rows) {
    const ProblemLink cancel{ReassignmentProblems::tr("Cancel the plan…"), Remedy::cancel_plan, {}};
    const QString cause = QString::fromStdString(problem.detail);

    switch (problem.kind) {
    case api::ProblemKind::reassignment_stuck:
        return stuckMovesProblemText(problem, rows);
    case api::ProblemKind::plan_blocked:
        if (rows.cluster.plan && rows.cluster.plan->state == api::PlanState::cancelling)
            return {ReassignmentProblems::tr("The plan cannot be cancelled yet"), cause, {}};
        return {ReassignmentProblems::tr("The plan is waiting"), cause, {cancel}};
    case api::ProblemKind::plan_interrupted:
        return {ReassignmentProblems::tr("The plan was interrupted"),
                ReassignmentProblems::tr("No further move starts, and its throttle stays on the cluster"),
                {{ReassignmentProblems::tr("Resume"), Remedy::resume_plan, {}}, cancel}};
    default:
        return {ReassignmentProblems::tr("The last plan failed"),
                cause,
                {{ReassignmentProblems::tr("Dismiss"), Remedy::dismiss_plan, {}}}};
    }
}

} // namespace ui
