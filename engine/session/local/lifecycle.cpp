#include "session/local/lifecycle.h"

#include "base/log.h"
#include "base/rng.h"
#include "kafka/client/cluster_client.h"
#include "platform/resources.h"
#include "platform/shutdown.h"
#include "session/local/faults/loss_list.h"
#include "session/local/faults/replaced_quotas.h"
#include "session/local/services/static_config_service.h"
#include "session/local/topology/reconcile.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

using kafka::ErrorCode;

namespace {

/// Batches of several megabytes are allocated and freed all the time. By default glibc returns each one to
/// the kernel, and the page faults then cost more than the copy. Keeping them made consuming 2.4 times as
/// fast.
void keep_freed_memory() {
    constexpr int mmap_threshold = 16 << 20;
    constexpr int trim_threshold = 64 << 20;
    platform::set_allocator_thresholds(mmap_threshold, trim_threshold);
}

std::vector<ClusterService*> reversed(const std::vector<ClusterService*>& services) {
    return {services.rbegin(), services.rend()};
}

} // namespace

Lifecycle::Lifecycle(ClusterContext& cluster, const ClusterApprovals& approvals,
                     EncryptionService& encryption, DocumentService& document, admin::AdminService& admin,
                     std::function<void()> on_stopped)
    : cluster_(cluster), approvals_(approvals), encryption_(encryption), document_(document), admin_(admin),
      on_stopped_(std::move(on_stopped)), planner_(cluster), tick_timer_(cluster.control) {}

void Lifecycle::register_commands(router::CommandRouter& router) {
    layout_service_.register_commands(router);
    router.add<api::StartCluster>({}, std::bind_front(&Lifecycle::start, this));
    router.add<api::StopCluster>({}, [this](api::RequestId request_id, const api::StopCluster&) {
        stop_requests_.push_back(request_id);
        stop();
    });
}

void Lifecycle::publish_initial_state() {
    planner_.preview();
    cluster_.clear_addresses();
    cluster_.publish_row();
}

// ---- Starting

void Lifecycle::start(api::RequestId request_id, const api::StartCluster& command) {
    const api::ClusterState state = cluster_.row.state;
    if (state == api::ClusterState::running) return cluster_.responder.respond(request_id, api::Done{});
    if (state == api::ClusterState::stopping) {
        return cluster_.responder.fail(request_id, base::ErrorCategory::aborted,
                                       "The cluster is still stopping. Start it again in a moment.");
    }

    start_requests_.push_back(request_id);
    if (state == api::ClusterState::starting) return;
    platform::raise_file_limit();
    keep_freed_memory();
    planner_.reset(command.new_addresses);
    findings_reported_ = false;

    set_state(api::ClusterState::starting);
    attempt_start();
}

void Lifecycle::restart(api::RequestId request_id, std::function<void()> replace_data) {
    start_requests_.push_back(request_id);
    replace_data_ = std::move(replace_data);
    retrying_ = true;

    set_state(api::ClusterState::starting);
    tear_down();
}

void Lifecycle::attempt_start() {
    cluster_.waits.open();
    failure_.reset();
    if (const auto prepared = prepare(); !prepared) return fail(prepared.error());
    watch_free_space();

    // One controller opens first, so that nothing else has been touched if it rejects its folder.
    run_step({cluster_.fleet->controllers().front()}, &NodeHost::open, &Lifecycle::open_other_nodes);
}

base::Result<> Lifecycle::prepare() {
    if (const auto safe = approvals_.check_data_folder(); !safe) return safe;
    if (const auto created = cluster_.data_dir.prepare(); !created) return created;
    cluster_.row.data_dir = cluster_.data_dir.path().string();
    if (!planner_.is_loaded())
        if (const auto loaded = lock_and_load(); !loaded) return loaded;

    const auto stored_id = cluster_.data_dir.cluster_id();
    if (!stored_id) return stored_id.error();

    auto rng = base::Rng::from_system();
    const std::optional<base::Uuid>& wanted_id = cluster_.options.cluster_id;
    cluster_.cluster_id = stored_id->value_or(wanted_id.value_or(base::Uuid::random(rng)));
    if (wanted_id && *wanted_id != cluster_.cluster_id) {
        return base::Error(base::ErrorCategory::invalid_config,
                           fmt::format("{} holds the cluster {}, not {}. Use that ID, or an empty folder.",
                                       cluster_.row.data_dir, cluster_.cluster_id.text(), wanted_id->text()));
    }
    cluster_.row.cluster_id = cluster_.cluster_id.text();

    if (const auto planned = planner_.plan(); !planned) return planned;
    for (ClusterService* service : cluster_.services)
        if (const auto prepared = service->prepare(); !prepared) return prepared;
    cluster_.publish_row();

    if (const auto& taken = cluster_.addresses.occupied_endpoint) {
        return base::Error(base::ErrorCategory::network,
                           fmt::format("{} belongs to this cluster, and another program listens there. Stop "
                                       "that program, or start the cluster at new addresses.",
                                       taken->text()));
    }
    planner_.mark_addresses_in_use();

    std::vector<std::string> azs;
    for (const api::AzLayout& az : cluster_.layout.azs) azs.push_back(az.name);
    cluster_.fleet.emplace(
        Fleet::Services{cluster_.control, cluster_.fault_disk, cluster_.clock, cluster_.state},
        cluster_.options.loops, std::move(azs), cluster_.plan.brokers, cluster_.plan.controllers);
    return {};
}

base::Result<> Lifecycle::lock_and_load() {
    auto lock = cluster_.data_dir.lock();
    if (!lock) return lock.error();
    data_dir_lock_.folder = std::move(lock->folder);
    if (const auto unlocked = encryption_.unlock(); !unlocked) return unlocked;

    // The version of an encrypted file can be read only now.
    const auto losses = load_losses(cluster_.encrypted_disk, cluster_.data_dir.path());
    if (!losses && losses.error().is(base::ErrorCategory::not_supported)) return losses.error();
    return planner_.load();
}

/// Nodes retry a failed write for ever, so a start on a full disk would never end. The first check is
/// delayed, because a start often needs only a few kilobytes.
void Lifecycle::watch_free_space() {
    tick_timer_.set_after(std::chrono::seconds(3), [this] {
        if (is_start_cancelled()) return;
        const auto room = check_free_space();
        if (room) return watch_free_space();

        if (step_in_progress_)
            failure_ = room.error(); // The step tears down when it has finished.
        else
            fail(room.error());
    });
}

base::Result<> Lifecycle::check_free_space() {
    constexpr std::size_t needed_bytes = 1 << 20; // With less, a broker stays fenced.

    for (const NodeHost* node : cluster_.fleet->all()) {
        if (node->state() != NodeHost::State::up || cluster_.state.online(node->ref())) continue;

        const auto room =
            platform::probe_free_space(cluster_.posix_disk, node->config().folder, needed_bytes);
        if (room) continue;
        return base::Error(room.error(),
                           fmt::format("The disk is full or cannot be written: {}. Free at least 1 MiB, and "
                                       "start the cluster again.",
                                       room.error().detail));
    }
    return {};
}

void Lifecycle::run_step(const std::vector<NodeHost*>& nodes, Fleet::Operation operation, Step next) {
    step_in_progress_ = true;
    cluster_.fleet->run_on_each(nodes, operation, [this, next](const base::Result<>& result) {
        step_in_progress_ = false;

        if (!result && !failure_) failure_ = result.error();
        if (!failure_) return (this->*next)();

        retrying_ = next == &Lifecycle::await_online && planner_.retry_with_other_addresses(*failure_);
        if (retrying_) return tear_down();
        fail(*failure_);
    });
}

void Lifecycle::open_other_nodes() {
    // The next start must know these listeners and this remote store. An unchanged file is not written.
    if (const auto saved = cluster_.save_topology(); !saved) return fail(saved.error());

    if (!findings_reported_) report_ineffective_configs(cluster_, cluster_.layout.broker_config);
    if (!std::exchange(findings_reported_, true)) {
        for (const api::Finding& finding : cluster_.row.findings) {
            base::log::warn("cluster", "{}: {}", cluster_.row.name, finding_message(finding));
            cluster_.state.event(api::StartupFindingReported{finding});
        }
    }

    for (ClusterService* service : cluster_.services) service->on_opened();

    std::vector<NodeHost*> others = cluster_.fleet->all();
    std::erase(others, cluster_.fleet->controllers().front());
    run_step(others, &NodeHost::open, &Lifecycle::start_nodes);
}

void Lifecycle::start_nodes() {
    for (NodeHost* node : cluster_.fleet->all())
        cluster_.state.set_node_state(node->ref(), api::NodeState::starting);
    run_step(cluster_.fleet->all(), &NodeHost::start, &Lifecycle::await_online);
}

void Lifecycle::await_online() {
    const auto all_online = [this] {
        return std::ranges::all_of(cluster_.fleet->brokers(), [this](const NodeHost* node) {
            return cluster_.state.online(node->ref());
        });
    };

    cluster_.waits.until(all_online, no_timeout, [this](bool online) {
        if (!online) return;

        // After an unclean shutdown, leaders are elected one round of heartbeats later (decision 0047).
        const auto all_have_leaders = [this] { return !cluster_.state.has_offline_partitions(); };
        cluster_.waits.until(all_have_leaders, std::chrono::seconds(2), [this](bool) {
            if (!cluster_.waits.closed()) start_services();
        });
    });
}

void Lifecycle::start_services() {
    for (ClusterService* service : cluster_.services) service->start();
    unregister_removed_brokers(planner_.removed_brokers());
}

bool Lifecycle::is_start_cancelled() const {
    return failure_ || cluster_.row.state != api::ClusterState::starting;
}

/// A registered broker gets replicas of new topics even while it is fenced.
void Lifecycle::unregister_removed_brokers(std::vector<std::int32_t> brokers) {
    if (brokers.empty()) return create_resources();

    const std::int32_t broker = brokers.back();
    brokers.pop_back();

    const auto unregister = [broker](client::ClusterClient& client) {
        return client.unregister_broker(broker);
    };
    admin_.execute(unregister, [this, broker, brokers](const base::Result<>& result) {
        if (is_start_cancelled()) return;
        if (!result) {
            base::log::warn("cluster", "the removed broker {} stays registered until the next start: {}",
                            broker, result.error().detail);
        }
        unregister_removed_brokers(brokers);
    });
}

void Lifecycle::create_resources() {
    const auto finish = [this](const base::Result<>& applied) {
        if (is_start_cancelled()) return;
        if (!applied) return fail(applied.error());
        finish_start();
    };

    restore_replaced_quotas(cluster_, quota_values(document_.quotas()), [this, finish] {
        if (!is_start_cancelled()) document_.apply(finish);
    });
}

void Lifecycle::finish_start() {
    tick();
    set_state(api::ClusterState::running);
    for (const api::RequestId request_id : std::exchange(start_requests_, {}))
        cluster_.responder.respond(request_id, api::Done{});
    base::log::info("cluster", "{} is ready at {}", cluster_.row.name, cluster_.row.bootstrap);
}

void Lifecycle::tick() {
    for (ClusterService* service : cluster_.services) service->tick();
    cluster_.faults.correct_start_times();
    tick_timer_.set_after(std::chrono::seconds(1), [this] { tick(); });
}

// ---- Stopping

void Lifecycle::fail(const base::Error& error) {
    failure_ = error;
    if (error.code != ErrorCode::none)
        base::log::error("cluster", "{} did not start: {}", cluster_.row.name, error.detail);
    tear_down();
}

void Lifecycle::stop() {
    if (cluster_.row.state == api::ClusterState::stopping) return;
    if (!cluster_.fleet) return finish_stop();

    if (std::exchange(retrying_, false)) { // The teardown for the retry is in progress already.
        failure_ = base::Error(ErrorCode::none, {});
        return set_state(api::ClusterState::stopping);
    }

    if (cluster_.row.state == api::ClusterState::starting) {
        // A failed or cancelled start tears down by itself, and finish_stop() then responds to this request.
        if (failure_) return;
        failure_ = base::Error(ErrorCode::none, {});
        if (step_in_progress_) return; // The step tears down when it has finished.
    }

    set_state(api::ClusterState::stopping);
    tear_down();
}

void Lifecycle::tear_down() {
    if (!cluster_.fleet) return finish_stop();
    tick_timer_.cancel();
    stop_step_ = platform::shutdown_step("the Connect workers and SQL servers of " + cluster_.row.name);
    const auto draining = std::make_shared<std::size_t>(cluster_.services.size());
    for (ClusterService* service : reversed(cluster_.services)) {
        service->drain([this, draining] {
            if (--*draining == 0) stop_nodes();
        });
    }
}

void Lifecycle::stop_nodes() {
    stop_step_ = platform::shutdown_step("the services of " + cluster_.row.name);
    for (ClusterService* service : reversed(cluster_.services)) service->on_stopping();
    cluster_.waits.close();
    for (ClusterService* service : reversed(cluster_.services)) service->stop();
    stop_step_ = platform::shutdown_step("the brokers and controllers of " + cluster_.row.name +
                                         " to close their logs");
    // Destroy the fleet in a later loop iteration, because its last node's callback is still on the stack.
    cluster_.fleet->stop([this] { cluster_.control.post([this] { finish_stop(); }); });
}

void Lifecycle::finish_stop() {
    if (cluster_.fleet) {
        cluster_.fleet.reset();
        cluster_.faults.clear_all();
        cluster_.state.mark_all_offline();
    }

    for (ClusterService* service : reversed(cluster_.services)) service->on_stopped();
    planner_.release_addresses();
    if (const auto replace_data = std::exchange(replace_data_, {}); replace_data && retrying_) {
        replace_data();
        document_.skip_once();
        data_dir_lock_ = {};
        stop_step_.reset();
        planner_.reset(false);
    }
    if (std::exchange(retrying_, false)) return attempt_start();

    const bool failed = failure_ && failure_->code != ErrorCode::none;
    const base::Error start_error = failed ? *failure_ : cluster_stopped();

    if (!failed) cluster_.data_dir.remove_if_temporary();
    data_dir_lock_ = {};
    cluster_.clear_addresses();

    cluster_.row.addresses_taken = start_error.is(base::ErrorCategory::network);
    set_state(failed ? api::ClusterState::failed : api::ClusterState::stopped,
              failed ? start_error.detail : "");

    for (const api::RequestId request_id : std::exchange(start_requests_, {}))
        cluster_.responder.fail(request_id, start_error);
    for (const api::RequestId request_id : std::exchange(stop_requests_, {}))
        cluster_.responder.respond(request_id, api::Done{});

    failure_.reset();
    stop_step_.reset();
    on_stopped_();
    platform::release_free_memory();
}

void Lifecycle::set_state(api::ClusterState state, std::string failure) {
    cluster_.row.state = state;
    cluster_.row.failure = std::move(failure);
    cluster_.publish_row();
    cluster_.state.event(api::ClusterStateChanged{state, cluster_.row.failure});
}

} // namespace local
