#include "session/local/tiered/tiered_storage_service.h"

#include "api/rows/remote_store.h"
#include "base/log.h"
#include "session/local/security/approval_scan.h"
#include "session/local/tiered/store_lifecycle.h"
#include "session/local/tiered/store_owner.h"
#include "session/local/topology/document.h"

namespace local {

using base::ErrorCategory;
using base::Result;

namespace {

bool is_remote_store_fault(const api::FaultRow& fault) {
    return fault.kind == api::FaultKind::remote_store_slow ||
           fault.kind == api::FaultKind::remote_store_unavailable;
}

api::ClusterLayout with_remote_store(api::ClusterLayout layout, const api::RemoteStoreConfig& config) {
    layout.tiered_storage = config;
    layout.broker_config.erase(api::remote_storage_system_key);
    return layout;
}

} // namespace

void TieredStorageService::register_commands(router::CommandRouter& router) {
    using Handler = router::CommandRouter::Handler;

    router.add<api::EnableTieredStorage>(approvals_.when_safe_to_write(),
                                         std::bind_front(&TieredStorageService::enable, this));
    router.add_immediate<api::SetRemoteStore>(cluster_.when_running(),
                                              std::bind_front(&TieredStorageService::set_fault, this));

    router.decorate<api::LiftFault>(
        {}, [this](api::RequestId request_id, api::LiftFault command, const Handler& next) {
            if (const api::FaultRow* fault = cluster_.faults.find(command.fault);
                fault && is_remote_store_fault(*fault))
                clear_fault();
            next(request_id, command);
        });

    router.decorate<api::LiftAllFaults>(
        {}, [this](api::RequestId request_id, api::LiftAllFaults command, const Handler& next) {
            clear_fault();
            next(request_id, command);
        });
}

RemoteStoreSpec TieredStorageService::spec_of(const api::RemoteStoreConfig& config) const {
    return {config, cluster_.data_dir.path(), cluster_.cluster_id};
}

void TieredStorageService::use_store(std::shared_ptr<remote_storage::FaultStore> store) {
    store_ = std::move(store);
    fence_.reset();
    next_generation_ = {};
    for (node::Config& broker : cluster_.plan.brokers) broker.remote_store = store_;
}

Result<> TieredStorageService::prepare() {
    ++starts_;
    if (!cluster_.layout.tiered_storage) return {};
    const RemoteStoreSpec spec = spec_of(*cluster_.layout.tiered_storage);
    if (auto claimed = claim_remote_store(spec); !claimed) return claimed;
    const auto store = open_remote_store(spec, cluster_.encrypted_disk.keys());
    if (!store) return store.error();
    use_store(*store);
    return {};
}

void TieredStorageService::tick() {
    if (!store_ || cluster_.control.turn_time() < next_generation_) return;

    if (!fence_) {
        const RemoteStoreSpec spec = spec_of(*cluster_.layout.tiered_storage);
        const auto raw = open_raw_store(spec);
        if (!raw) return;
        fence_.emplace(spec, *raw);
    }

    next_generation_ = base::Instant::max();
    jobs_.run([fence = *fence_](const std::stop_token& stop) { return fence.hold(stop); },
              [this, starts = starts_](const Result<>& advanced) {
                  if (starts != starts_) return;
                  if (is_fenced(advanced)) return base::log::error("cluster", "{}", advanced.error().detail);
                  next_generation_ = cluster_.control.turn_time() + std::chrono::seconds(advanced ? 60 : 5);
              });
}

void TieredStorageService::on_stopped() {
    jobs_.cancel();

    if (const auto advanced = fence_ ? fence_->with_timeout(&StoreFence::advance) : Result<>();
        !advanced && !is_fenced(advanced)) {
        base::log::warn("cluster",
                        "the remote store could not record this run, so do not start a backup with it until "
                        "this cluster has run again: {}",
                        advanced.error().detail);
    }
    if (store_ && cluster_.data_dir.temporary() && cluster_.row.state == api::ClusterState::stopping) {
        if (const auto deleted = delete_remote_segments(spec_of(*cluster_.layout.tiered_storage)); !deleted)
            base::log::error("cluster", "{}", deleted.error().detail);
    }

    use_store(nullptr);
}

// ---- Enabling

Result<> TieredStorageService::check_can_enable(const api::RemoteStoreConfig& config) const {
    if (const auto problem = api::tiered_storage_problem(with_remote_store(cluster_.layout, config)))
        return base::Error(ErrorCategory::invalid_config, problem->message);
    if (!cluster_.fleet) return {};

    if (cluster_.row.state != api::ClusterState::running) {
        return base::Error(ErrorCategory::aborted,
                           "The cluster is starting or stopping. Try again in a moment.");
    }

    // During a rolling restart, the brokers would write to two stores.
    if (store_ && !api::is_same_store(*cluster_.layout.tiered_storage, config)) {
        return base::Error(ErrorCategory::invalid_config,
                           "The cluster already has a remote store in " +
                               api::remote_store_text(*cluster_.layout.tiered_storage) +
                               ". To change the store, stop the cluster first.");
    }
    return restarts_.check_can_apply();
}

void TieredStorageService::enable(api::RequestId request_id, const api::EnableTieredStorage& command) {
    const api::RemoteStoreConfig config = command.store;
    if (store_ && cluster_.layout.tiered_storage == config &&
        std::ranges::none_of(cluster_.fleet->all(), &NodeHost::outdated_config))
        return cluster_.responder.respond(request_id, api::Done{});
    if (const auto possible = check_can_enable(config); !possible)
        return cluster_.responder.respond(request_id, possible);

    const auto check = [spec = spec_of(config), stopped = !cluster_.fleet](const std::stop_token& stop) {
        const auto probed = probe_remote_store(spec, stop);
        return probed && stopped && !spec.data_dir.empty()
                   ? check_store_change(spec.data_dir, spec.config, stop)
                   : probed;
    };

    jobs_.run(check, [this, request_id, config, starts = starts_](Result<> possible) {
        if (starts != starts_)
            possible = base::Error(ErrorCategory::aborted, "The cluster was started meanwhile. Try again.");
        if (possible) possible = check_can_enable(config);
        if (possible && cluster_.fleet) possible = claim_remote_store(spec_of(config));
        if (!possible) return cluster_.responder.respond(request_id, possible);

        if (!config.location.empty())
            approvals_.approve(remote_store_approval(cluster_.data_dir.path(), config));
        if (cluster_.fleet) return enable_while_running(request_id, config);
        cluster_.responder.respond(request_id, enable_while_stopped(config));
    });
}

/// Either file is enough for the next start. `nodes.json` covers presets and hand-written documents.
Result<> TieredStorageService::enable_while_stopped(const api::RemoteStoreConfig& config) {
    if (const DataDir& folder = cluster_.data_dir; !folder.temporary()) {
        const auto lock = folder.lock();
        if (!lock) return lock.error();

        if (auto list = load_node_list(cluster_.posix_disk, folder.path()); list && list->layout) {
            list->layout = with_remote_store(*list->layout, config);
            if (auto saved = save_node_list(cluster_.posix_disk, folder.path(), *list); !saved) return saved;
        } else if (cluster_.options.document.empty() || is_hand_written(cluster_.options.document)) {
            return base::Error(ErrorCategory::invalid_argument,
                               "The change cannot be saved before the first start. Start the cluster, or add "
                               "tiered_storage to its cluster file.");
        }
    }

    const auto changed = cluster_.change_layout(
        [&](api::ClusterLayout& layout) { layout = with_remote_store(layout, config); });
    cluster_.publish_row();
    return changed;
}

void TieredStorageService::enable_while_running(api::RequestId request_id,
                                                const api::RemoteStoreConfig& config) {
    const auto previous = store_;
    if (cluster_.layout.tiered_storage != config) {
        const auto store = open_remote_store(spec_of(config), cluster_.encrypted_disk.keys());
        if (!store) return cluster_.responder.respond(request_id, Result<>(store.error()));

        clear_fault();
        use_store(*store);
    }

    restarts_.apply(request_id, with_remote_store(cluster_.layout, config));
    if (cluster_.layout.tiered_storage != config) use_store(previous); // The layout could not be saved.
}

// ---- Faults

Result<> TieredStorageService::set_fault(const api::SetRemoteStore& command) {
    if (!store_) {
        return base::Error(ErrorCategory::invalid_argument,
                           "This cluster has no remote store. Enable tiered storage first.");
    }

    const bool slow = command.state == api::RemoteStoreState::slow;
    if (slow && command.delay_ms < 1) {
        return base::Error(ErrorCategory::invalid_argument,
                           "The delay of a slow store must be at least 1 ms.");
    }

    const std::int32_t delay_ms = slow ? command.delay_ms : 0;
    store_->set_fault(
        {command.state == api::RemoteStoreState::unavailable, std::chrono::milliseconds(delay_ms)});

    for (const api::FaultRow& old : cluster_.faults.all())
        if (is_remote_store_fault(old)) cluster_.faults.clear_fault(old.key);
    if (command.state == api::RemoteStoreState::ok) return {};

    api::FaultRow fault;
    fault.kind = slow ? api::FaultKind::remote_store_slow : api::FaultKind::remote_store_unavailable;
    fault.disk_delay_ms = delay_ms;
    cluster_.faults.add_fault(fault);
    return {};
}

void TieredStorageService::clear_fault() {
    if (store_) (void)set_fault({});
}

} // namespace local
