#pragma once
// DocumentService creates the resources that the cluster's document declares, at every start and before the
// cluster counts as running. It deletes nothing. It also adds the layout to a dump, and handles
// AwaitMetadata, for which a start waits too. Thread: control. Source: decision 0071.

#include "api/commands/resource_commands.h"
#include "session/local/cluster_context.h"

namespace local {

class DocumentService final : public ClusterService {
public:
    explicit DocumentService(ClusterContext& cluster) : cluster_(cluster) {}

    void register_commands(router::CommandRouter& router) override;
    /// Reads and checks the document, so that an invalid one fails before any node starts.
    base::Result<> prepare() override;
    /// Makes clients wait until apply() has succeeded.
    void on_opened() override { cluster_.network_rules->defers_clients = !resources_.locations.empty(); }
    /// Empty once apply() has been called.
    std::vector<api::Quota> quotas() const { return resources_.quotas.value_or(std::vector<api::Quota>()); }
    /// Calls `done` once, at once if nothing is declared. REQUIRES: the admin service is connected.
    void apply(std::function<void(const base::Result<>&)> done);
    /// The start in progress applies nothing, so that a restored snapshot stays as it was taken.
    void skip_once() { is_skipped_ = true; }

private:
    ClusterContext& cluster_;
    api::ClusterResources resources_; ///< Held from prepare() to apply().
    bool is_restart_ = false;         ///< The data folder held a cluster before this start.
    bool is_skipped_ = false;
};

} // namespace local
