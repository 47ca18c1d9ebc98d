#include "ui/core/models/problem_text.h"

#include "api/commands/fault_commands.h"
#include "api/rows/layout.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/models/access_text.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/models/reassignment_text.h"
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

QString timeAgoText(const std::optional<std::int64_t>& sinceMs, qint64 nowMs) {
    return sinceMs ? format::relativeTime(*sinceMs, std::max<qint64>(nowMs, *sinceMs)) : QString();
}

/// "orders-3", or "84 partitions".
QString partitionSetText(const api::PartitionSet& set) {
    return set.count == 1 ? partitionName(set.named.front()) : partitionCountText(set.count, set.internal);
}

ProblemLink showPartitionsLink(const api::Problem& problem) {
    return {problem.partitions.count == 1 ? Problems::tr("Show it") : Problems::tr("Show partitions"),
            Remedy::partitions,
            {}};
}

QString nodeTitle(const api::Problem& problem) {
    const QString node = nodeName(*problem.node);
    switch (problem.condition) {
    case api::NodeCondition::killed:
        return Problems::tr("%1 was killed").arg(node);
    case api::NodeCondition::stopped:
        return Problems::tr("%1 was stopped").arg(node);
    case api::NodeCondition::frozen:
        return Problems::tr("%1 is frozen").arg(node);
    case api::NodeCondition::power_lost:
        return Problems::tr("%1 lost power").arg(node);
    case api::NodeCondition::volume_lost:
        return Problems::tr("%1 lost its volume").arg(node);
    case api::NodeCondition::fenced:
        return Problems::tr("%1 is fenced").arg(node);
    case api::NodeCondition::maintenance:
        return Problems::tr("%1 is down for maintenance").arg(node);
    default:
        return Problems::tr("%1 is offline").arg(node);
    }
}

QString capitalised(QString text) {
    if (!text.isEmpty()) text[0] = text[0].toUpper();
    return text;
}

void describeNetworkProblem(const api::Problem& problem, qint64 nowMs, ProblemText& out) {
    const QString when = timeAgoText(problem.since_ms, nowMs);
    if (problem.kind == ProblemKind::az_cut) {
        out.title = Problems::tr("AZ %1 is cut off").arg(qt(problem.az));
        out.detail = when.isEmpty() ? Problems::tr("unreachable from other AZs and from clients")
                                    : Problems::tr("injected %1").arg(when);
        return;
    }

    api::FaultRow fault;
    fault.kind = api::FaultKind::link;
    fault.az = problem.az;
    fault.to_az = problem.to_az;
    fault.link = problem.link;

    out.title = faultMessage(fault);
    if (!when.isEmpty()) out.detail = Problems::tr("injected %1").arg(when);
}

void describeNodeProblem(const api::Problem& problem, qint64 nowMs, ProblemText& out) {
    const QString when = timeAgoText(problem.since_ms, nowMs);
    const QString node = problem.node ? nodeName(*problem.node) : QString();

    switch (problem.kind) {
    case ProblemKind::disk_full:
        out.title = Problems::tr("The disk of %1 is full").arg(node);
        out.detail = Problems::tr("it rejects new records");
        break;
    case ProblemKind::disk_slow:
        out.title = Problems::tr("The disk of %1 is slow").arg(node);
        break;
    default:
        out.title = nodeTitle(problem);
        if (problem.condition != api::NodeCondition::fenced) break;
        out.detail = problem.fault ? Problems::tr("its disk is too slow")
                                   : reasonText(problem.reason, problem.session_ms);
        if (problem.node->kind == api::NodeKind::controller)
            out.detail = Problems::tr("its metadata log has failed; see the Timeline for the cause");
        if (out.detail.isEmpty())
            out.detail = Problems::tr("it cannot write, or its heartbeats do not reach the controller");
    }

    QStringList parts;
    if (problem.fault) parts << Problems::tr("injected");
    if (!when.isEmpty()) parts << when;
    const QString affectedText = parts.join(u", "_s);
    if (!affectedText.isEmpty())
        out.detail = out.detail.isEmpty() ? affectedText : out.detail + u" · "_s + affectedText;
}

void describeVolumeProblem(const api::Problem& problem, const api::ClusterRow& cluster, ProblemText& out) {
    const QString node = problem.node ? nodeName(*problem.node) : QString();
    if (problem.kind == ProblemKind::volume_full) {
        out.title = Problems::tr("The volume of %1 is full").arg(node);
        out.detail = Problems::tr("it refuses writes until its storage grows or retention frees space");
    } else {
        out.title = Problems::tr("The disk of %1 is nearly full or over capacity").arg(node);
        out.detail =
            cluster.layout->enforce_volume_size || cluster.external
                ? Problems::tr("increase storage or reduce retention before the broker refuses writes")
                : Problems::tr(
                      "increase storage or reduce retention; unlike MSK, the broker keeps accepting records");
    }

    if (cluster.external) return;
    out.links.push_back({Problems::tr("Grow storage…"), Remedy::grow_storage, {}});
    out.links.push_back({Problems::tr("Show storage"), Remedy::storage, {}});
}

void describeRemoteStoreProblem(const api::Problem& problem, ProblemText& out) {
    if (problem.kind == ProblemKind::remote_store_slow) {
        out.title = faultMessage({.kind = api::FaultKind::remote_store_slow, .disk_delay_ms = problem.total});
        out.detail = Problems::tr("copies and reads of remote segments take longer");
    } else if (problem.kind == ProblemKind::remote_segment_damaged) {
        out.title = Problems::tr("A remote segment is missing or corrupt in %1")
                        .arg(partitionSetText(problem.partitions));
        out.detail = Problems::tr("consumers are blocked there until you restore it or delete its records");
    } else {
        out.title = problem.fault ? faultMessage({.kind = api::FaultKind::remote_store_unavailable})
                                  : Problems::tr("The remote store is failing for %1")
                                        .arg(partitionSetText(problem.partitions));
        out.detail = Problems::tr(
            "writes continue and uncopied segments stay on the brokers, but remote reads can fail");
    }

    if (!problem.fault && !problem.detail.empty()) out.detail += u" · "_s + qt(problem.detail);
    out.links.push_back({Problems::tr("Show storage"), Remedy::storage, {}});
}

void describeQuorumProblem(const api::Problem& problem, ProblemText& out) {
    if (problem.kind == ProblemKind::no_active_controller) {
        out.title = Problems::tr("No controller is active");
        out.detail = problem.alive * 2 > problem.total
                         ? Problems::tr("%1 of %2 controller(s) are online and electing a leader", nullptr,
                                        format::plural(problem.total))
                               .arg(problem.alive)
                               .arg(problem.total)
                         : Problems::tr("%1 of %2 controller(s) are online. Leader elections and topic "
                                        "creation need a majority",
                                        nullptr, format::plural(problem.total))
                               .arg(problem.alive)
                               .arg(problem.total);
        return;
    }

    out.title = Problems::tr("Losing one more controller would break the quorum");
    out.detail = Problems::tr("%1 of %2 controller(s) are online", nullptr, format::plural(problem.total))
                     .arg(problem.alive)
                     .arg(problem.total);
}

void describePartitionProblem(const api::Problem& problem, qint64 nowMs, ProblemText& out) {
    const api::PartitionSet& set = problem.partitions;
    const QString which = partitionSetText(set);
    const bool single = set.count == 1;
    const QString causes = causesText(problem.causes, nowMs);

    QStringList detail;
    switch (problem.kind) {
    case ProblemKind::partitions_offline:
        out.title =
            single ? Problems::tr("%1 is offline").arg(which) : Problems::tr("%1 are offline").arg(which);
        detail << Problems::tr("cannot be written or read");
        break;
    case ProblemKind::writes_refused:
        out.title = single ? Problems::tr("%1 refuses writes").arg(which)
                           : Problems::tr("%1 refuse writes").arg(which);
        if (set.needed && set.in_sync && *set.in_sync >= *set.needed) {
            detail << Problems::tr("a disk or a volume is full");
        } else if (set.needed && set.in_sync) {
            detail
                << Problems::tr("min.insync.replicas is %1, %2 in sync").arg(*set.needed).arg(*set.in_sync);
        } else {
            detail << Problems::tr("fewer replicas are in sync than min.insync.replicas");
        }
        break;
    case ProblemKind::writes_wait:
        out.title = single ? Problems::tr("%1 has stalled writes").arg(which)
                           : Problems::tr("%1 have stalled writes").arg(which);
        detail << Problems::tr("acks=all waits for every replica in the ISR, and one has stopped fetching");
        break;
    case ProblemKind::min_isr_unknown:
        out.title = Problems::tr("%1 may refuse writes").arg(which);
        detail << Problems::tr("min.insync.replicas has not been read");
        break;
    case ProblemKind::under_replicated:
        if (set.in_sync && set.replicas) {
            out.title = (single ? Problems::tr("%1 has %2 of %3 replica(s) in sync", nullptr,
                                               format::plural(*set.replicas))
                                : Problems::tr("%1 have %2 of %3 replica(s) in sync", nullptr,
                                               format::plural(*set.replicas)))
                            .arg(which)
                            .arg(*set.in_sync)
                            .arg(*set.replicas);
        } else {
            out.title = Problems::tr("%1 are under-replicated").arg(which);
        }
        detail << (set.needed
                       ? Problems::tr("writes still accepted: min.insync.replicas is %1").arg(*set.needed)
                       : Problems::tr("writes still accepted"));
        break;
    default:
        out.title = Problems::tr("Losing one more broker would block writes");
        detail << (single ? Problems::tr("%1 is at min ISR").arg(which)
                          : Problems::tr("%1 are at min ISR").arg(which));
    }

    if (!causes.isEmpty() && problem.kind != ProblemKind::at_min_isr) detail.prepend(causes);
    out.detail = detail.join(u" · "_s);

    if (problem.kind == ProblemKind::at_min_isr && problem.node) {
        out.links.push_back(
            {Problems::tr("What if broker %1 fails?").arg(problem.node->id), Remedy::what_if, {}});
    } else {
        out.links.push_back(showPartitionsLink(problem));
    }
}

QString recordCountText(std::int64_t n) {
    return Problems::tr("%1 record(s)", nullptr, format::plural(n)).arg(format::number(n));
}

void describeDataLoss(const api::Problem& problem, qint64 nowMs, ProblemText& out) {
    constexpr std::size_t max_listed = 5;
    QStringList named;
    for (const api::PartitionLoss& loss : problem.losses) {
        if (static_cast<std::size_t>(named.size()) == max_listed) break;
        named << u"%1: %2"_s.arg(partitionName(loss.key), format::number(loss.records));
    }
    if (problem.partitions.count > named.size())
        named << Problems::tr("%1 more").arg(partitionCountText(problem.partitions.count - named.size()));

    const QString records = recordCountText(problem.records);
    QStringList detail{Problems::tr("in %1").arg(named.join(u", "_s))};
    if (problem.kind == ProblemKind::records_lost) {
        out.title = problem.records == 1 ? Problems::tr("%1 was lost after acknowledgement").arg(records)
                                         : Problems::tr("%1 were lost after acknowledgement").arg(records);
        detail << Problems::tr("the new leader never had them, or lost them in a power failure");
    } else {
        out.title = problem.records == 1 ? Problems::tr("%1 was truncated from a replica").arg(records)
                                         : Problems::tr("%1 were truncated from replicas").arg(records);
        detail << Problems::tr("the leader changed before they were replicated; they were not acknowledged "
                               "to acks=all producers");
    }

    if (const QString when = timeAgoText(problem.since_ms, nowMs); !when.isEmpty()) detail << when;
    out.detail = detail.join(u" · "_s);

    out.links.push_back(showPartitionsLink(problem));
    out.links.push_back({Problems::tr("Dismiss"), Remedy::dismiss, {}});
}

void describeCertificateProblem(const api::Problem& problem, ProblemText& out) {
    const QString whose = problem.node ? Problems::tr("The certificate of broker %1").arg(problem.node->id)
                                       : Problems::tr("The CA certificate");
    const QString when =
        QDateTime::fromMSecsSinceEpoch(problem.since_ms.value_or(0)).toString(u"yyyy-MM-dd HH:mm"_s);

    if (problem.kind == ProblemKind::certificate_misplaced) {
        out.title = Problems::tr("%1 was issued for another address").arg(whose);
        out.detail = Problems::tr("clients that verify host names reject this broker");
    } else {
        out.title = (problem.kind == ProblemKind::certificate_expired ? Problems::tr("%1 has expired")
                                                                      : Problems::tr("%1 expires soon"))
                        .arg(whose);
        out.detail = Problems::tr("new TLS connections fail from %1").arg(when);
    }

    out.links.push_back({Problems::tr("Show certificates"), Remedy::certificates, {}});
}

void describeCorruptLog(const api::Problem& problem, ProblemText& out) {
    const QString which = partitionSetText(problem.partitions);
    out.title = problem.partitions.count == 1 ? Problems::tr("The log of %1 is corrupt").arg(which)
                                              : Problems::tr("The logs of %1 are corrupt").arg(which);
    out.detail =
        problem.kind == ProblemKind::log_unreadable
            ? Problems::tr("consumers are blocked at the corrupt batch until an intact replica becomes "
                           "leader; see the Log for the file name")
            : Problems::tr(
                  "its groups or transactions are unavailable until an intact replica becomes leader");

    out.links.push_back(showPartitionsLink(problem));
}

ProblemText accessProblemText(const api::AccessWarning& warning) {
    const AccessWarningText text = accessWarningText(warning);
    return {text.title, text.detail, {{Problems::tr("Show access"), Remedy::access, {}}}};
}

void describeDueRestart(const api::ClusterRow& cluster, ProblemText& out) {
    out.title = Problems::tr("A listener or configuration change is incomplete");
    out.detail = Problems::tr("restart pending: %1").arg(outdatedText(cluster));
    out.links.push_back({Problems::tr("Restart"), Remedy::restart, {}});
}

void describeDisabledKey(const api::Problem& problem, ProblemText& out) {
    out.title = Problems::tr("Key %1 is disabled").arg(problem.total);
    out.detail = Problems::tr("nodes with files encrypted by this key cannot restart");
    out.links.push_back({Problems::tr("Show keys"), Remedy::keys, {}});
}

void describeOverload(const api::Problem& problem, ProblemText& out) {
    out.title = Problems::tr("The machine is overloaded");
    out.detail =
        Problems::tr("nodes waited for the CPU or the disk %1 % of the time, so requests and failure "
                     "detection are slower. Stop other programs or reduce the load.")
            .arg(problem.total);
}

void describeHangingTransaction(const api::Problem& problem, ProblemText& out) {
    out.title = Problems::tr("Hanging transaction in %1").arg(partitionSetText(problem.partitions));
    out.detail =
        Problems::tr("no coordinator tracks it, and read_committed consumers are blocked until you abort it");
    out.links.push_back({Problems::tr("Show transactions"), Remedy::transactions, {}});
}

QString firstFailingNames(const std::vector<std::string>& all) {
    QStringList names;
    for (const std::string& name : all) names << qt(name);
    if (names.size() > 5) names = names.first(5) << u"…"_s;
    return names.join(u", "_s);
}

ProblemText serviceProblemText(const api::Problem& problem, const api::ServiceStatus& service) {
    const ServiceText& text = serviceText(problem.service);
    const ProblemLink link{text.linkText, Remedy::service, {}};
    if (problem.kind == ProblemKind::service_unavailable)
        return {text.unavailable, qt(service.problem), {link}};
    return {text.failingJobs(problem.total), firstFailingNames(service.failing_jobs), {link}};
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

QString outdatedText(const api::ClusterRow& cluster) {
    QStringList names;
    for (const api::NodeRef& node : cluster.outdated) names << nodeName(node);
    return names.join(u", "_s);
}

QString causesText(const std::vector<api::NodeDiagnosis>& causes, qint64 nowMs) {
    QStringList parts;
    for (const api::NodeDiagnosis& cause : causes) {
        if (parts.size() == 3) {
            parts << u"…"_s;
            break;
        }

        const bool dated = cause.condition != api::NodeCondition::behind && cause.since_ms;
        QString text = Problems::tr("broker %1 %2")
                           .arg(QString::number(cause.node.id), nodeConditionLabel(cause.condition));
        if (dated) text += u' ' + timeAgoText(cause.since_ms, nowMs);
        parts << text;
    }

    return parts.join(u", "_s);
}

ProblemText textOf(const api::Problem& problem, const api::RowStore& rows, qint64 nowMs) {
    ProblemText out;
    if (problem.fault) {
        if (const auto fault = rows.faults.find(*problem.fault); fault != rows.faults.end())
            out.links.push_back({undoFaultText(fault->second), Remedy::undo_fault, problem.fault});
    }

    switch (problem.kind) {
    case ProblemKind::client_unhealthy:
        return clientProblemText(problem);
    case ProblemKind::group_stalled:
    case ProblemKind::groups_abandoned:
        return groupProblemText(problem);
    case ProblemKind::az_cut:
    case ProblemKind::link_impaired:
        describeNetworkProblem(problem, nowMs, out);
        break;
    case ProblemKind::broker_lost:
    case ProblemKind::controller_lost:
    case ProblemKind::disk_full:
    case ProblemKind::disk_slow:
        describeNodeProblem(problem, nowMs, out);
        break;
    case ProblemKind::disk_nearly_full:
    case ProblemKind::volume_full:
        describeVolumeProblem(problem, rows.cluster, out);
        break;
    case ProblemKind::remote_store_failing:
    case ProblemKind::remote_store_slow:
    case ProblemKind::remote_segment_damaged:
        describeRemoteStoreProblem(problem, out);
        break;
    case ProblemKind::no_active_controller:
    case ProblemKind::quorum_at_minimum:
        describeQuorumProblem(problem, out);
        break;
    case ProblemKind::partitions_offline:
    case ProblemKind::writes_refused:
    case ProblemKind::writes_wait:
    case ProblemKind::min_isr_unknown:
    case ProblemKind::under_replicated:
    case ProblemKind::at_min_isr:
        describePartitionProblem(problem, nowMs, out);
        break;
    case ProblemKind::records_lost:
    case ProblemKind::records_truncated:
        describeDataLoss(problem, nowMs, out);
        break;
    case ProblemKind::hanging_transaction:
        describeHangingTransaction(problem, out);
        break;
    case ProblemKind::log_unreadable:
    case ProblemKind::coordinator_damaged:
        describeCorruptLog(problem, out);
        break;
    case ProblemKind::certificate_expired:
    case ProblemKind::certificate_misplaced:
    case ProblemKind::certificate_expires:
        describeCertificateProblem(problem, out);
        break;
    case ProblemKind::reassignment_stuck:
    case ProblemKind::plan_blocked:
    case ProblemKind::plan_interrupted:
    case ProblemKind::plan_failed:
        return reassignmentProblemText(problem, rows);
    case ProblemKind::restart_due:
        describeDueRestart(rows.cluster, out);
        break;
    case ProblemKind::service_unavailable:
    case ProblemKind::service_jobs_failing:
        return serviceProblemText(problem, rows.cluster.features.status(problem.service));
    case ProblemKind::machine_overloaded:
        describeOverload(problem, out);
        break;
    case ProblemKind::access_warning:
        return accessProblemText(*problem.access);
    case ProblemKind::key_disabled:
        describeDisabledKey(problem, out);
        break;
    }

    if (problem.kind != ProblemKind::at_min_isr)
        out.detail = capitalised(out.detail); // The at_min_isr detail starts with a topic name.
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
    if (!power) return Problems::tr("You can undo this at any time in the Problems tab.");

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
    switch (outcome) {
    case api::Outcome::offline:
        return Problems::tr("goes offline");
    case api::Outcome::writes_refused:
        return Problems::tr("refuses writes");
    case api::Outcome::stalled:
        return Problems::tr("writes stall");
    case api::Outcome::unknown:
        return Problems::tr("may refuse writes");
    case api::Outcome::leader_moves:
        return Problems::tr("safe, leader moves");
    case api::Outcome::loses_replica:
        return Problems::tr("safe, one replica fewer");
    case api::Outcome::untouched:
        return Problems::tr("unaffected");
    }
    return {};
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
