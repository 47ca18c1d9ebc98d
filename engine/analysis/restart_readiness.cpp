#include "analysis/restart_readiness.h"

#include <algorithm>

namespace api {
namespace {

template <class NodeRow>
bool node_is_working(const NodeRow& node) {
    return node.state == NodeState::online && !node.frozen && node.disk != DiskState::full;
}

bool quorum_is_complete(const RowStore& rows) {
    const auto leader =
        std::ranges::find_if(rows.controllers, [](const auto& it) { return it.second.active; });
    if (leader == rows.controllers.end()) return false;

    for (const auto& [key, row] : rows.controllers) {
        // A restarted voter reads its role from disk. Only a high watermark proves contact with the leader.
        const bool follows = row.role == QuorumRole::follower && row.high_watermark > 0;
        if (!node_is_working(row) || row.epoch != leader->second.epoch || !(row.active || follows))
            return false;
    }
    return true;
}

} // namespace

bool ready_for_restart(const RowStore& rows, std::optional<std::int32_t> except_broker) {
    if (!quorum_is_complete(rows)) return false;

    for (const auto& [name, az] : rows.azs)
        if (az.cut) return false;
    for (const auto& [key, link] : rows.links)
        if (link.state.cut) return false;

    for (const auto& [key, broker] : rows.brokers)
        if (key.id != except_broker && !node_is_working(broker)) return false;
    for (const auto& [key, partition] : rows.partitions) {
        for (const std::int32_t replica : partition.replicas) {
            if (replica != except_broker &&
                (partition.leader < 0 || std::ranges::count(partition.isr, replica) == 0))
                return false;
        }
    }
    return true;
}

} // namespace api
