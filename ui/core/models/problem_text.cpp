#include "ui/core/models/problem_text.h"

#include "analysis/reassignments.h"
#include "analysis/text/access_text.h"
#include "api/commands/fault_commands.h"
#include "api/rows/layout.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <QDateTime>

namespace ui {
namespace {

using namespace Qt::StringLiterals;
using api::ProblemKind;

struct Problems {
    Q_DECLARE_TR_FUNCTIONS(ui::Problems)
};

QString remedyLabel(Remedy remedy, const api::Problem& problem) {
    switch (remedy) {
    case Remedy::partitions:
        return problem.partitions.count == 1 ? Problems::tr("Show it") : Problems::tr("Show partitions");
    case Remedy::what_if:
        return Problems::tr("What if broker %1 fails?").arg(problem.node->id);
    case Remedy::group:
        return problem.groups.size() > 1 ? Problems::tr("Show groups") : Problems::tr("Show group");
    case Remedy::service:
        return serviceText(problem.service).linkText;
    case Remedy::dismiss:
    case Remedy::dismiss_plan:
        return Problems::tr("Dismiss");
    case Remedy::remove_throttle:
        return Problems::tr("Remove");
    case Remedy::restart:
        return Problems::tr("Restart");
    case Remedy::keys:
        return Problems::tr("Show keys");
    case Remedy::access:
        return Problems::tr("Show access");
    case Remedy::certificates:
        return Problems::tr("Show certificates");
    case Remedy::transactions:
        return Problems::tr("Show transactions");
    case Remedy::cancel_moves:
        return Problems::tr("Roll back…");
    case Remedy::plan_throttle:
        return Problems::tr("Raise the throttle…");
    case Remedy::resume_plan:
        return Problems::tr("Resume");
    case Remedy::cancel_plan:
        return Problems::tr("Cancel the plan…");
    case Remedy::grow_storage:
        return Problems::tr("Grow storage…");
    case Remedy::storage:
        return Problems::tr("Show storage");
    case Remedy::client:
        return Problems::tr("Show client");
    case Remedy::denied:
        return Problems::tr("Show denied requests");
    case Remedy::create_topic:
        return Problems::tr("Create topic…");
    case Remedy::undo_fault:
    case Remedy::timeline:
        break;
    }
    return {};
}

} // namespace

std::map<std::string, ServiceText>& serviceTexts() {
    static std::map<std::string, ServiceText> all;
    return all;
}

ServiceText& serviceText(const std::string& id) {
    return serviceTexts()[id];
}

QString serviceTopicWarning(std::string_view topic) {
    for (const auto& [id, service] : serviceTexts())
        if (QString warning = service.topicWarning(topic); !warning.isEmpty()) return warning;
    return {};
}

ProblemText textOf(const api::Problem& problem, const api::RowStore& rows, qint64 nowMs) {
    const api::Description text = api::describe_problem(problem, rows.cluster, nowMs);
    ProblemText out{translated(text.title).replace(u'\n', u' '), translated(text.detail), {}};

    const bool startsWithName = problem.kind == ProblemKind::at_min_isr || !problem.service.empty() ||
                                problem.kind == ProblemKind::plan_blocked ||
                                problem.kind == ProblemKind::plan_failed;
    if (!out.detail.isEmpty() && !startsWithName) out.detail[0] = out.detail[0].toUpper();

    if (problem.fault) {
        if (const auto fault = rows.faults.find(*problem.fault); fault != rows.faults.end())
            out.links.push_back({undoFaultText(fault->second), Remedy::undo_fault, problem.fault});
    }

    for (const Remedy remedy : api::remedies_for(problem, rows.cluster))
        out.links.push_back({remedyLabel(remedy, problem), remedy, {}});
    return out;
}

QString lossText(const api::Loss& loss) {
    if (loss.kind == api::LossKind::cluster) return Problems::tr("the cluster fails");
    if (loss.kind == api::LossKind::az) return Problems::tr("AZ %1 fails").arg(qt(loss.az));
    return loss.node.kind == api::NodeKind::broker ? Problems::tr("broker %1 fails").arg(loss.node.id)
                                                   : Problems::tr("controller %1 fails").arg(loss.node.id);
}

QString undoText(const api::WhatIf& whatIf, bool power) {
    const std::int64_t alone = whatIf.without_survivor();
    if (!power) return Problems::tr("You can undo this at any time in Problems.");

    if (alone == 0) {
        return Problems::tr("Undoing the fault restores power. Acknowledged records are safe because other "
                            "in-sync replicas have them.");
    }
    return Problems::tr("Undoing the fault restores power, but not unflushed data. All in-sync replicas of "
                        "%1 lose power. Brokers flush every %2 ms; later records are lost permanently, even "
                        "if acknowledged with acks=all.")
        .arg(partitionCountText(alone))
        .arg(api::synced_within_ms);
}

QStringList predictionLines(const api::WhatIf& whatIf) {
    using api::Outcome;
    QStringList lines;

    const auto add = [&](Outcome outcome, const QString& one, const QString& many) {
        const std::int64_t all = whatIf.count(outcome);
        if (all == 0) return;

        lines << (all == 1 ? one : many).arg(partitionCountText(all, whatIf.count_internal(outcome)));
        const std::int64_t already = all - whatIf.count(outcome, true);
        if (already > 0 && outcome <= Outcome::writes_refused)
            lines.back() += Problems::tr(" (%1 already)").arg(format::number(already));
    };

    add(Outcome::offline, Problems::tr("%1 goes offline"), Problems::tr("%1 go offline"));
    add(Outcome::writes_refused, Problems::tr("%1 refuses writes"), Problems::tr("%1 refuse writes"));
    add(Outcome::stalled, Problems::tr("%1 stalls: acks=all writes wait until a controller is back"),
        Problems::tr("%1 stall: acks=all writes wait until a controller is back"));
    const QString mayRefuse = Problems::tr("%1 may refuse writes");
    add(Outcome::unknown, mayRefuse, mayRefuse);
    add(Outcome::leader_moves, Problems::tr("%1 stays available with a new leader"),
        Problems::tr("%1 stay available with a new leader"));
    add(Outcome::loses_replica, Problems::tr("%1 stays available with one replica fewer"),
        Problems::tr("%1 stay available with one replica fewer"));
    add(Outcome::untouched, Problems::tr("%1 is unaffected"), Problems::tr("%1 are unaffected"));
    if (whatIf.partitions.empty()) lines << Problems::tr("There are no partitions yet");

    if (whatIf.quorum() == api::QuorumOutcome::unknown) {
        const QString cause = whatIf.controllers_needed == 0
                                  ? Problems::tr("the cluster does not report its controllers")
                                  : Problems::tr("Kafka does not report the racks of dedicated controllers");
        return lines << Problems::tr("The metadata quorum may be lost: %1. Without it, no leader is elected "
                                     "and writes stall")
                            .arg(cause);
    }

    const QString count =
        Problems::tr("%1 controller(s) left, %2 needed", nullptr, format::plural(whatIf.controllers_left))
            .arg(whatIf.controllers_left)
            .arg(whatIf.controllers_needed);

    lines << (whatIf.quorum() == api::QuorumOutcome::lost
                  ? Problems::tr("The metadata quorum is lost, so elections stop: %1").arg(count)
              : whatIf.active_controller_lost
                  ? Problems::tr("The metadata quorum elects another active controller: %1").arg(count)
                  : Problems::tr("The metadata quorum survives: %1").arg(count));
    return lines;
}

QString displayName(api::Outcome outcome) {
    return translated(api::outcome_text(outcome));
}

QString outcomeDetail(const api::PartitionOutcome& outcome) {
    if (outcome.leader < 0 && outcome.in_sync > 0)
        return Problems::tr("its leader is down, and no controller can elect another");
    if (outcome.leader < 0) return Problems::tr("no in-sync replica is left");
    if (!outcome.needed) return Problems::tr("min.insync.replicas has not been read");
    return Problems::tr("broker %1 leads; %2 in sync, %3 needed")
        .arg(outcome.leader)
        .arg(outcome.in_sync)
        .arg(*outcome.needed);
}

bool causesOutage(const api::WhatIf& whatIf) {
    using api::Outcome;
    return whatIf.count(Outcome::offline, true) > 0 || whatIf.count(Outcome::writes_refused, true) > 0 ||
           whatIf.count(Outcome::stalled) > 0 || whatIf.count(Outcome::unknown) > 0 ||
           whatIf.quorum() != api::QuorumOutcome::survives;
}

} // namespace ui
