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

} // namespace ctl
