#include "ui/features/problems/practice_entries.h"

#include "ui/core/style/format.h"
#include "ui/features/planning/planning_actions.h"

#include <QCoreApplication>

namespace ui {
namespace {

using namespace Qt::StringLiterals;

struct Practices {
    Q_DECLARE_TR_FUNCTIONS(ui::Practices)
};

ProblemText practiceText(const api::PracticeFinding& finding) {
    const int topics = static_cast<int>(finding.topics.size());
    const QString broker = QString::number(finding.broker);
    const QString found = format::number(finding.found), limit = format::number(finding.limit);
    const QString comparison =
        Practices::tr("Broker %1 has %2, and another has %3. Internal topics are not counted.");

    switch (finding.practice) {
    case api::Practice::replication_factor:
        return {Practices::tr("The replication factor is %1 in %n topic(s)", nullptr, topics).arg(found),
                finding.is_problem ? Practices::tr("Partitions go offline whenever a broker restarts.")
                                   : Practices::tr("Only one copy is left while a broker restarts.")};
    case api::Practice::min_isr:
        return {Practices::tr("Min ISR is not below the replication factor in %n topic(s)", nullptr, topics),
                Practices::tr("Writes with acks=all fail whenever a broker restarts.")};
    case api::Practice::az_spread:
        return {Practices::tr("All replicas of a partition are in one AZ in %n topic(s)", nullptr, topics),
                Practices::tr("The partition goes offline with that AZ.")};
    case api::Practice::az_min_isr:
        return {Practices::tr("Too many replicas of a partition share an AZ in %n topic(s)", nullptr, topics),
                Practices::tr("Writes with acks=all fail without that AZ.")};
    case api::Practice::az_count:
        return {Practices::tr("The brokers are in only %n AZ(s)", nullptr, static_cast<int>(finding.found)),
                Practices::tr("Use three AZs. On Amazon MSK, that needs a new cluster.")};
    case api::Practice::partitions_per_broker:
        return {Practices::tr("Broker %1 has too many partitions for its size").arg(broker),
                Practices::tr("It has %1, including followers, and MSK recommends at most %2. Spread them "
                              "over more brokers, or use larger ones.")
                    .arg(found, limit)};
    case api::Practice::replica_balance:
        return {Practices::tr("Replicas are skewed"), comparison.arg(broker, found, limit)};
    case api::Practice::leader_balance:
        return {Practices::tr("Preferred leaders are skewed"), comparison.arg(broker, found, limit)};
    case api::Practice::disk_balance:
        return {Practices::tr("Disk usage is skewed"),
                comparison.arg(broker, format::bytes(finding.found), format::bytes(finding.limit))};
    case api::Practice::encryption:
        return {Practices::tr("This production cluster accepts plaintext connections"),
                Practices::tr("Enable TLS, and use it for this connection.")};
    case api::Practice::disk_space:
        break;
    }
    return {};
}

/// Empty if the window cannot help.
QString practiceFixLabel(const api::PracticeFinding& finding, const ClusterContext& cluster) {
    switch (finding.fix) {
    case api::PracticeFix::set_replication_factor:
        return Practices::tr("Plan replication factor %1").arg(finding.target);
    case api::PracticeFix::set_min_isr:
        return Practices::tr("Lower min ISR to %1…").arg(finding.target);
    case api::PracticeFix::balance:
        return Practices::tr("Plan a balance");
    case api::PracticeFix::add_brokers:
        return cluster.isExternal() ? QString()
                                    : Practices::tr("Plan %n more broker(s)", nullptr, finding.target);
    case api::PracticeFix::manual:
        break;
    }
    return finding.practice == api::Practice::encryption ? Practices::tr("Edit connection…") : QString();
}

void planMoreBrokers(std::int32_t count, ClusterContext& cluster, QWidget* window) {
    const auto& azs = cluster.bridge().azs();
    api::change::AddBrokers change;
    for (const auto& [name, az] : azs)
        change.azs.insert(change.azs.end(), static_cast<std::size_t>(count) / azs.size(), name);

    planChange(cluster, std::move(change), window);
    if (planningDisabledReason(cluster).isEmpty()) planChange(cluster, api::change::Balance{}, window);
}

void offerPracticeFix(const api::PracticeFinding& finding, ClusterContext& cluster, QWidget* window) {
    switch (finding.fix) {
    case api::PracticeFix::set_replication_factor:
        return planChange(cluster, api::change::SetReplicationFactor{finding.target, finding.topics}, window);
    case api::PracticeFix::set_min_isr:
        return cluster.go(u"topic"_s,
                          {qt(finding.topics.front()), u"configuration"_s, u"min.insync.replicas"_s});
    case api::PracticeFix::balance:
        return planChange(cluster, api::change::Balance{finding.topics}, window);
    case api::PracticeFix::add_brokers:
        return planMoreBrokers(finding.target, cluster, window);
    case api::PracticeFix::manual:
        cluster.run(u"context.edit"_s);
    }
}

QString uncheckedPracticeText(api::Practice practice) {
    switch (practice) {
    case api::Practice::min_isr:
        return Practices::tr("min ISR (not read for every topic)");
    case api::Practice::az_spread:
        return Practices::tr("spread over AZs (a rack is unknown)");
    case api::Practice::partitions_per_broker:
        return Practices::tr("partitions per broker (the broker size is unknown)");
    case api::Practice::disk_space:
        return Practices::tr("disk space (not reported)");
    case api::Practice::disk_balance:
        return Practices::tr("skew of disk usage (a size is unknown)");
    default:
        return Practices::tr("skew (a broker is down, or replicas are moving)");
    }
}

} // namespace

ProblemEntry practiceEntry(const api::PracticeFinding& finding, ClusterContext& cluster, QWidget* window) {
    ProblemText text = practiceText(finding);
    if (!finding.topics.empty()) text.detail.prepend(firstNamesText(finding.topics) + u" · "_s);

    const QString label = practiceFixLabel(finding, cluster);
    if (!label.isEmpty()) text.links.push_back({.text = label, .remedy = {}});

    return {.identity = {u"practice"_s, QString::number(static_cast<int>(finding.practice)),
                         QString::number(finding.is_problem), label},
            .severity = finding.is_problem ? api::Severity::warning : api::Severity::info,
            .text = std::move(text),
            .follow = [finding, &cluster, window](const ProblemLink&) {
                offerPracticeFix(finding, cluster, window);
            }};
}

QString uncheckedPracticesText(const std::vector<api::Practice>& unchecked) {
    QStringList parts;
    for (const api::Practice practice : unchecked) parts << uncheckedPracticeText(practice);
    return parts.isEmpty() ? QString()
                           : Practices::tr("Best practices not checked: %1").arg(parts.join(u", "_s));
}

} // namespace ui
