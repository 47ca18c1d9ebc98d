#pragma once
// StoredFilesService reports the files in the data folder that cannot be read. It registers no commands.
// Thread: control.

#include "session/local/cluster_context.h"
#include "session/router/unreadable_files.h"

namespace local {

class StoredFilesService final : public ClusterService {
public:
    explicit StoredFilesService(ClusterContext& cluster) : cluster_(cluster) {}

    void register_commands(router::CommandRouter&) override {}
    void start() override { tick(); }
    void tick() override {
        if (files_.update(cluster_.data_dir.path(), cluster_.row.unreadable_files)) cluster_.publish_row();
    }

private:
    ClusterContext& cluster_;
    router::UnreadableFiles files_;
};

} // namespace local
