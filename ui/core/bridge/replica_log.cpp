#include "ui/core/bridge/replica_log.h"

#include "analysis/progress.h"
#include "ui/core/bridge/internal_items.h"
#include "ui/core/style/format.h"

#include <QCoreApplication>
#include <algorithm>
#include <cmath>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

struct ReplicaLogText {
    Q_DECLARE_TR_FUNCTIONS(ui::ReplicaLogText)
};

/// The offsets come from the one replica that is not listed as a follower. It may no longer lead.
bool hasReportedOffsets(const api::PartitionRow& row, std::int32_t broker) {
    if (row.progress.size() + 1 == row.replicas.size())
        return !api::contains(row.adding, broker) || broker == row.leader;
    return broker == row.leader && !row.awaits_leader_report;
}

/// The range starts a margin before the slowest replica, so that its bar shrinks steadily as it falls behind.
/// The margin grows with the log, so that the ordinary lag of a busy partition stays small.
void setShownRange(ReplicaLog& log, const api::PartitionRow& row) {
    std::int64_t slowest = row.high_watermark;
    std::int64_t longest = row.log_end_offset;
    for (const api::ReplicaProgress& follower : row.progress) {
        if (follower.lag >= 0) slowest = std::min(slowest, row.log_end_offset - follower.lag);
        longest = std::max(longest, follower.log_end_offset);
    }

    const auto length = static_cast<double>(std::max<std::int64_t>(0, longest - row.log_start_offset));
    const std::int64_t margin = 100 + std::llround(4 * std::sqrt(length));
    log.to = std::max<std::int64_t>(longest, 1);
    log.from = std::min(std::max(row.log_start_offset, slowest - margin), log.to - 1);
}

auto firstOffsetFrom(const api::GroupRow& group, const api::PartitionKey& key) {
    return std::ranges::partition_point(group.offsets, [&](const api::GroupOffset& it) {
        return std::tie(it.topic, it.partition) < std::tie(key.topic, key.partition);
    });
}

} // namespace

std::optional<ReplicaLog> replicaLogOf(const api::RowStore& rows, const api::PartitionRow& row,
                                       std::int32_t broker, const api::GroupRow* group) {
    if (row.offsets_unknown) return std::nullopt;

    const auto follower = std::ranges::find(row.progress, broker, &api::ReplicaProgress::broker);
    const bool follows = follower != row.progress.end();
    if (follows ? follower->lag < 0 : !hasReportedOffsets(row, broker)) return std::nullopt;

    ReplicaLog log{.end = row.log_end_offset, .highWatermark = row.high_watermark};
    if (follows) {
        log.behind = follower->lag;
        log.end -= follower->lag;
        log.divergent = std::max<std::int64_t>(0, follower->log_end_offset - log.end);
        log.isEstimate = rows.cluster.external && !api::contains(row.isr, broker);
    }

    // A commit beyond the log would be drawn at its end, as if it had caught up. It has a lag only if the
    // reported end may be outdated.
    if (const auto committed = group ? committedOffset(*group, row.key) : std::nullopt) {
        if (*committed <= row.log_end_offset || api::lag_of(rows, row, *firstOffsetFrom(*group, row.key)))
            log.committed = committed;
    }

    setShownRange(log, row);
    return log;
}

std::optional<std::int64_t> committedOffset(const api::GroupRow& group, const api::PartitionKey& key) {
    const auto found = firstOffsetFrom(group, key);
    const bool exists =
        found != group.offsets.end() && found->topic == key.topic && found->partition == key.partition;
    return exists && found->offset >= 0 ? std::optional(found->offset) : std::nullopt;
}

const api::GroupRow* shownGroupOf(const api::RowStore& rows, const std::string& topic,
                                  const std::string& openGroup) {
    if (const auto open = rows.groups.find({openGroup}); open != rows.groups.end()) return &open->second;

    const api::PartitionKey start{topic, 0};
    const api::GroupRow* first = nullptr;
    for (const auto& [key, group] : rows.groups) {
        const auto offset = firstOffsetFrom(group, start);
        if (offset == group.offsets.end() || offset->topic != topic || isGroupHidden(key.id)) continue;

        if (group.members > 0) return &group;
        if (!first) first = &group;
    }
    return first;
}

QString replicaRoleText(api::ReplicaState state) {
    switch (state) {
    case api::ReplicaState::leader:
        return ReplicaLogText::tr("Leader");
    case api::ReplicaState::in_sync:
        return ReplicaLogText::tr("In sync");
    case api::ReplicaState::catching_up:
        return ReplicaLogText::tr("Out of sync");
    case api::ReplicaState::offline:
        break;
    }
    return ReplicaLogText::tr("Offline");
}

QString behindText(const ReplicaLog& log) {
    if (log.behind == 0) return {};

    const QString text =
        log.isEstimate ? ReplicaLogText::tr("about %1 behind") : ReplicaLogText::tr("%1 behind");
    return text.arg(format::shortNumber(static_cast<double>(log.behind)));
}

QString logDescription(const ReplicaLog& log) {
    QStringList parts;
    if (!log.isEstimate)
        parts << ReplicaLogText::tr("last known log end offset %1").arg(format::id(log.end + log.divergent));
    if (log.behind > 0) parts << behindText(log);
    if (log.divergent > 0)
        parts << ReplicaLogText::tr("at least %1 to be truncated").arg(format::number(log.divergent));

    parts << ReplicaLogText::tr("high watermark %1").arg(format::id(log.highWatermark));
    if (log.end > log.highWatermark)
        parts << ReplicaLogText::tr("%1 beyond it").arg(format::number(log.end - log.highWatermark));
    if (log.committed) parts << ReplicaLogText::tr("committed offset %1").arg(format::id(*log.committed));
    return parts.join(u", "_s);
}

} // namespace ui
