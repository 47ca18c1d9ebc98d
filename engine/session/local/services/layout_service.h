#pragma once
// LayoutService edits the AZs and brokers of a stopped cluster. It never touches a broker that holds
// replicas, except to grow its volume. Thread: control. Source: decision 0026.

#include "api/commands/layout_commands.h"
#include "session/local/services/encryption_service.h"
#include "session/local/topology/node_planner.h"

namespace local {

class LayoutService final : public router::Service {
public:
    LayoutService(ClusterContext& cluster, const ClusterApprovals& approvals, EncryptionService& encryption,
                  NodePlanner& planner)
        : cluster_(cluster), approvals_(approvals), encryption_(encryption), planner_(planner) {}

    void register_commands(router::CommandRouter& router) override;

private:
    /// What the cluster's files say, which holds as long as the lock does.
    struct LockedLayout {
        DataDirLock lock;
        TopologyStore::StoredTopology stored;
        api::LayoutResponse description;
    };

    base::Result<> check_editable() const;
    base::Result<LockedLayout> lock_and_read();
    base::Result<> edit(const api::EditLayout& command);
    void delete_removed_folders(const api::ClusterLayout& before, const api::ClusterLayout& after);

    ClusterContext& cluster_;
    const ClusterApprovals& approvals_;
    EncryptionService& encryption_;
    NodePlanner& planner_;
};

} // namespace local
