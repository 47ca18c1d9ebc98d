#pragma once
// Records a change that a job makes as a Kafka client, without a session: `produce`, `consume --group`,
// `workload run` and a copy. One thread, which may block. Source: decision 0195.

#include "base/clock.h"
#include "session/admin/changes/change_log.h"
#include "session/contexts/context_store.h"
#include "session/local/control/cluster_registry.h"
#include "session/local/topology/node_list.h"

namespace app {

class DirectChange {
public:
    /// `data_dir` is empty for an external cluster. The outcome is unknown until finish().
    DirectChange(const std::filesystem::path& data_dir, const std::string& cluster_id, std::string action,
                 std::vector<std::string> subjects) {
        // The folder of an attached cluster has no node list, and its changes are in its container.
        if (std::error_code ignored; !data_dir.empty() && exists(data_dir / local::node_list_name, ignored))
            log_.load(data_dir);
        else if (data_dir.empty() && !cluster_id.empty())
            log_.load(folder_of(cluster_id));

        id_ = log_.add({.time_ms = base::SystemClock().wall_ms(),
                        .action = std::move(action),
                        .subjects = std::move(subjects)});
    }

    void finish(api::ChangeOutcome outcome) {
        const api::Change* change = log_.find(id_);
        if (!change || change->outcome == outcome) return;

        // Joined writes have several outcomes.
        const bool is_first = change->outcome == api::ChangeOutcome::unknown;
        log_.set_outcome(id_, is_first ? outcome : api::ChangeOutcome::partial, {}, 0);
    }

private:
    static std::filesystem::path folder_of(const std::string& cluster_id) {
        const std::filesystem::path folder = local::data_dir_of_cluster(cluster_id);
        return folder.empty() ? contexts::ContextStore::change_folder(cluster_id) : folder;
    }

    admin::ChangeLog log_;
    std::int64_t id_ = 0;
};

} // namespace app
