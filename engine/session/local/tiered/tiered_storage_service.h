#pragma once
// TieredStorageService gives the brokers their remote store, enables tiered storage, and injects the store's
// faults. Thread: control. Source: decision 0104.

#include "api/commands/storage_commands.h"
#include "session/local/services/rolling_restart_service.h"
#include "session/local/tiered/store_fence.h"
#include "session/local/tiered/store_jobs.h"

namespace local {

class TieredStorageService final : public ClusterService {
public:
    TieredStorageService(ClusterContext& cluster, const ClusterApprovals& approvals,
                         RollingRestartService& restarts)
        : cluster_(cluster), approvals_(approvals), restarts_(restarts), jobs_(cluster.control) {}

    void register_commands(router::CommandRouter& router) override;
    base::Result<> prepare() override;
    void start() override { tick(); }
    /// Advances the store's generation when that is due.
    void tick() override;
    void on_stopped() override;

private:
    RemoteStoreSpec spec_of(const api::RemoteStoreConfig& config) const;
    /// Sets the store of the planned brokers.
    void use_store(std::shared_ptr<remote_storage::FaultStore> store);
    void enable(api::RequestId request_id, const api::EnableTieredStorage& command);
    base::Result<> check_can_enable(const api::RemoteStoreConfig& config) const;
    base::Result<> enable_while_stopped(const api::RemoteStoreConfig& config);
    void enable_while_running(api::RequestId request_id, const api::RemoteStoreConfig& config);
    base::Result<> set_fault(const api::SetRemoteStore& command);
    void clear_fault();

    ClusterContext& cluster_;
    const ClusterApprovals& approvals_;
    RollingRestartService& restarts_;
    std::shared_ptr<remote_storage::FaultStore> store_; ///< Null while stopped or without tiered storage.
    std::uint64_t starts_ = 0;                          ///< Detects a start during the check of a store.
    std::optional<StoreFence> fence_;                   ///< Set once the cluster runs with a store.
    base::Instant next_generation_{};
    StoreJobs jobs_;
};

} // namespace local
