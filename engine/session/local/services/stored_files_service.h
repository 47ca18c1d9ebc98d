#pragma once
// StoredFilesService reports the files that cannot be read: those of the data folder, the address ranges and
// the progress of labs. It registers no commands. Thread: control.

#include "session/local/cluster_context.h"
#include "session/local/topology/address_registry.h"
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
    static std::vector<std::filesystem::path> state_folders() {
        const std::filesystem::path state = AddressRegistry::default_path().parent_path();
        if (state.empty()) return {};
        return {state, state / "labs"};
    }

    ClusterContext& cluster_;
    router::UnreadableFiles files_{state_folders()};
};

} // namespace local
