#include "api/commands/snapshot_commands.h"

#include <ranges>

namespace api {

std::vector<Text> restore_consequences(const SnapshotsResponse& cluster) {
    std::vector<Text> notes{
        Text("The layout, records, groups, schemas, users, ACLs and settings go back, and a running cluster "
             "restarts. The present state is saved as a snapshot first.")};

    if (!cluster.clients.empty()) {
        constexpr int max_named = 10;
        auto names = cluster.clients | std::views::take(max_named) | std::views::transform(Text::verbatim) |
                     std::ranges::to<std::vector>();
        if (std::ssize(cluster.clients) > max_named) names.push_back(Text::verbatim("…"));
        notes.emplace_back(Text("These clients are connected: %1. Restart them afterwards, because their "
                                "positions will be ahead of the logs.",
                                Text::join(std::move(names), ", ")));
    }

    if (cluster.has_connectors) {
        notes.emplace_back(Text("The databases, files and buckets of connectors do not go back. Connectors "
                                "continue at their earlier offsets, and can repeat or miss records."));
    }
    if (cluster.has_account) {
        notes.emplace_back(
            Text("The AWS account, with its functions, queues and buckets, does not go back."));
    }
    return notes;
}

} // namespace api
