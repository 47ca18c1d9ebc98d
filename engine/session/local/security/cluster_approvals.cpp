#include "session/local/security/cluster_approvals.h"

#include "base/log.h"
#include "session/local/security/approval_scan.h"

namespace local {

bool ClusterApprovals::is_approved(const api::Approval& approval) const {
    return cluster_.data_dir.temporary() || store_.contains(approval);
}

void ClusterApprovals::approve(const api::Approval& approval) const {
    if (!cluster_.data_dir.temporary()) store_.grant(approval);
}

api::ListenerReach ClusterApprovals::approved_reach(api::ListenerReach wanted) const {
    const api::Approval approval = reach_approval(cluster_.data_dir.path(), wanted);
    if (wanted == api::ListenerReach::machine || is_approved(approval)) return wanted;
    base::log::warn(
        "cluster",
        "{} listens on loopback only, because the network access '{}' is not approved. Review it with "
        "'ripariumctl approval list {}', then restart the cluster.",
        cluster_.row.name, approval.value, approval.folder);
    return api::ListenerReach::machine;
}

api::ListenerReach ClusterApprovals::effective_reach() const {
    const api::ListenerReach wanted = cluster_.layout.listeners.reach;
    // Revoking an approval closes no open port.
    const bool listening = cluster_.fleet && !cluster_.public_host.empty();
    const bool allowed = wanted == api::ListenerReach::machine || listening ||
                         is_approved(reach_approval(cluster_.data_dir.path(), wanted));
    return allowed ? wanted : api::ListenerReach::machine;
}

bool ClusterApprovals::is_new_reach(api::ListenerReach reach) const {
    return reach != api::ListenerReach::machine && reach != cluster_.row.security.plan.reach;
}

void ClusterApprovals::approve_reach(api::ListenerReach reach) const {
    approve(reach_approval(cluster_.data_dir.path(), reach));
}

base::Result<> ClusterApprovals::check_data_folder() const {
    return check_safe_to_write(cluster_.data_dir.path(), store_);
}

base::Result<> ClusterApprovals::check_advertised(const api::ClusterLayout& layout) const {
    if (cluster_.data_dir.temporary()) return {};
    return check_advertised_approved(cluster_.data_dir.path(), layout.broker_config, store_);
}

router::Precondition ClusterApprovals::when_safe_to_write() const {
    return [this] { return cluster_.fleet ? base::Result<>() : check_data_folder(); };
}

} // namespace local
