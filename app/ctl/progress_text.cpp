#include "app/ctl/progress_text.h"

#include "app/ctl/output.h"

#include <algorithm>
#include <fmt/format.h>

namespace ctl {

std::string restart_progress(const api::RowStore& rows) {
    if (const auto& restart = rows.cluster.maintenance) {
        if (restart->waiting_for_isr) {
            return fmt::format("Waiting until the cluster is healthy ({} of {} restarted)", restart->done,
                               pluralize(restart->total, "broker"));
        }
        if (api::local_node(restart->broker).kind == api::NodeKind::controller)
            return fmt::format("Restarting controller {}", restart->broker);

        return fmt::format(fmt::runtime(restart->down_until_ms ? "Keeping broker {} down ({} of {})"
                                                               : "Restarting broker {} ({} of {})"),
                           restart->broker, restart->done + 1, restart->total);
    }

    for (const auto& [key, controller] : rows.controllers) {
        if (controller.state != api::NodeState::online)
            return fmt::format("Restarting controller {}", key.id);
    }
    return {};
}

std::string reassignment_progress(const api::RowStore& rows) {
    std::int64_t partitions = 0, records = 0, copied = 0;
    for (const auto& [key, row] : rows.partitions) {
        if (row.adding.empty() && row.removing.empty()) continue;

        ++partitions;
        const std::int64_t length = std::max<std::int64_t>(0, row.log_end_offset - row.log_start_offset);
        records += length * std::ssize(row.adding);
        for (const api::ReplicaProgress& replica : row.progress) {
            if (std::ranges::count(row.adding, replica.broker) > 0)
                copied += std::clamp<std::int64_t>(replica.log_end_offset - row.log_start_offset, 0, length);
        }
    }

    if (partitions == 0) return {};
    return fmt::format("Reassigning {}: {}% copied", pluralize(partitions, "partition"),
                       records == 0 ? 100 : copied * 100 / records);
}

} // namespace ctl
