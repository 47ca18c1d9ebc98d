#include "ui/cluster/partitions/unclean_election.h"

#include "analysis/reach.h"
#include "api/commands/fault_commands.h"
#include "ui/core/models/event_text.h"
#include "ui/core/models/partition_text.h"
#include "ui/core/panes/confirm_deletion.h"
#include "ui/core/panes/page_actions.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <QWidget>
#include <algorithm>
#include <vector>

namespace ui {
namespace {

struct UncleanElection {
    Q_DECLARE_TR_FUNCTIONS(ui::UncleanElection)
};

/// The lags are those that the last leader reported. If it still runs, it may have taken more records since.
QString uncleanLossText(const api::RowStore& rows, const api::PartitionRow& row,
                        const std::vector<std::int32_t>& candidates) {
    std::vector<std::int64_t> lags;
    for (const api::ReplicaProgress& follower : row.progress) {
        if (follower.lag >= 0 && std::ranges::contains(candidates, follower.broker))
            lags.push_back(follower.lag);
    }

    // An external cluster reports nothing about a partition without a leader.
    if (rows.cluster.external || row.offsets_unknown || lags.size() < candidates.size())
        return UncleanElection::tr("The records that it lacks would be lost. Their number is not known.");

    const auto [least, most] = std::ranges::minmax(lags);
    if (most == 0)
        return UncleanElection::tr("Any record written since the leader's last report would be lost.");

    const QString count =
        least == most ? format::number(most)
                      : UncleanElection::tr("%1 to %2").arg(format::number(least), format::number(most));
    return UncleanElection::tr(
               "It lacked %1 record(s) at the leader's last report. They would be lost, even if "
               "they were acknowledged, and so would any later ones.",
               nullptr, format::plural(most))
        .arg(count);
}

} // namespace

QString uncleanElectionText(const api::RowStore& rows, const api::PartitionKey& key) {
    const auto found = rows.partitions.find(key);
    if (found == rows.partitions.end() || found->second.leader >= 0) return {};

    const api::PartitionRow& row = found->second;
    const api::Reach reach(rows);
    std::vector<std::int32_t> candidates = row.replicas;
    std::erase_if(candidates,
                  [&](std::int32_t id) { return !rows.brokers.contains({id}) || !reach.online(id); });
    if (candidates.empty()) return {};

    const QString election =
        candidates.size() == 1
            ? UncleanElection::tr("An unclean election makes broker %1 the leader.")
            : UncleanElection::tr("An unclean election makes one of brokers %1 the leader.");
    return election.arg(brokerList(candidates)) + u' ' + uncleanLossText(rows, row, candidates);
}

void promptUncleanElection(ClusterContext& cluster, const api::PartitionKey& key, QWidget* owner) {
    const QString consequences = uncleanElectionText(cluster.bridge().rows(), key);
    if (consequences.isEmpty()) return;

    const Deletion question{
        .name = cluster.name(),
        .title = UncleanElection::tr("Run an unclean election in %1?").arg(partitionName(key)),
        .consequences = consequences + u' ' +
                        UncleanElection::tr("To lose nothing, bring back the broker that led it last."),
        .actionText = UncleanElection::tr("Elect and lose records")};
    const api::ElectLeaders election{api::ElectionKind::unclean, {{key.topic, key.partition}}};
    confirmDeletion(cluster, owner, question,
                    [&cluster, election, owner] { submitOrReport(cluster, election, owner->window()); });
}

} // namespace ui
