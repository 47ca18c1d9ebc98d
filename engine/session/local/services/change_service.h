#pragma once
// ChangeService records the commands of all sessions of a local cluster in its data folder. Thread: control.

#include "session/admin/changes/change_recorder.h"
#include "session/local/cluster_context.h"
#include "session/local/topology/node_list.h"

namespace local {

class ChangeService final : public ClusterService {
public:
    explicit ChangeService(ClusterContext& cluster)
        : cluster_(cluster),
          recorder_(cluster.control, cluster.clock, cluster.responder,
                    {std::bind_front(&router::CommandRouter::dispatch, &cluster.commands),
                     [this] { return folder(); }, cluster.row, [&cluster] { cluster.publish_row(); }}) {}

    void register_commands(router::CommandRouter& router) override { recorder_.register_commands(router); }
    void tick() override { recorder_.refresh(); }

    admin::ChangeRecorder& recorder() { return recorder_; }

private:
    /// Until the first start, the folder may be missing or belong to something else.
    std::filesystem::path folder() const {
        const std::filesystem::path& path = cluster_.data_dir.path();
        const bool is_used = !path.empty() && cluster_.posix_disk.exists(path / node_list_name);
        return is_used ? path : std::filesystem::path();
    }

    ClusterContext& cluster_;
    admin::ChangeRecorder recorder_;
};

} // namespace local
