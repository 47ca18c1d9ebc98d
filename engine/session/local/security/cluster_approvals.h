#pragma once
// ClusterApprovals applies the user's approvals to one local cluster. Thread: control, except is_approved()
// and approve(). Source: decision 0053.

#include "session/local/cluster_context.h"
#include "session/local/security/approval_store.h"

namespace local {

class ClusterApprovals {
public:
    explicit ClusterApprovals(const ClusterContext& cluster) : cluster_(cluster) {}

    /// Everything in a temporary folder counts as approved, because the user configured it.
    bool is_approved(const api::Approval& approval) const;
    void approve(const api::Approval& approval) const;

    /// Returns `wanted` if it is approved. Otherwise logs a warning and returns loopback only.
    api::ListenerReach approved_reach(api::ListenerReach wanted) const;
    /// The layout's reach, or loopback only while that is blocked.
    api::ListenerReach effective_reach() const;
    /// Whether a request for `reach` needs a new approval. One that repeats what the row shows does not.
    bool is_new_reach(api::ListenerReach reach) const;
    void approve_reach(api::ListenerReach reach) const;

    /// Fails if the data folder has a later format, or a symbolic link that is not approved.
    base::Result<> check_data_folder() const;
    /// Fails if the layout sends clients to other addresses without an approval.
    base::Result<> check_advertised(const api::ClusterLayout& layout) const;
    /// The precondition of commands that write to the data folder. It checks the folder of a stopped cluster;
    /// that of a running one was checked when it started.
    router::Precondition when_safe_to_write() const;

private:
    const ClusterContext& cluster_;
    const ApprovalStore store_;
};

} // namespace local
