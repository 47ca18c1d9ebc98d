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
    void start() override { check(); }
    void tick() override {
        if (++ticks_ % router::unreadable_files_interval_s == 0) check();
    }

private:
    void check() {
        const std::vector<std::string> found = router::unreadable_files(cluster_.data_dir.path());
        if (std::exchange(cluster_.row.unreadable_files, found) != found) cluster_.publish_row();
    }

    ClusterContext& cluster_;
    std::int64_t ticks_ = 0;
};

} // namespace local
