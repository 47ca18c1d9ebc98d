#include "session/local/topology/maintenance.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

using api::MaintenanceStep;
using base::Error;
using base::ErrorCategory;
using base::Result;

Maintenance::Maintenance(Fleet& fleet, NodeCommands& nodes, ClusterStateAggregator& aggregator,
                         router::Responder& responder, Waits& waits, const base::Clock& clock,
                         PublishProgress publish)
    : fleet_(fleet), nodes_(nodes), aggregator_(aggregator), responder_(responder), waits_(waits),
      clock_(clock), publish_(std::move(publish)) {}

void Maintenance::begin(api::RequestId request_id, const api::StartMaintenance& command) {
    if (progress_) {
        return responder_.fail(request_id, ErrorCategory::invalid_argument,
                               "Maintenance is already in progress.");
    }
    if (command.hold_ms < 0 || command.hold_ms > api::StartMaintenance::max_hold_ms) {
        return responder_.fail(request_id, ErrorCategory::invalid_argument,
                               "A broker can be held down for at most one hour.");
    }

    brokers_.clear();
    for (const NodeHost* node : fleet_.brokers()) {
        if (node->state() != NodeHost::State::up || node->busy() || node->frozen()) {
            return responder_.fail(request_id, ErrorCategory::invalid_argument,
                                   fmt::format("Broker {} is not running. Bring every broker back before "
                                               "maintenance.",
                                               node->ref().id));
        }
        brokers_.push_back(node->ref().id);
    }
    std::ranges::sort(brokers_);

    request_id_ = request_id;
    broker_downtime_ = std::chrono::milliseconds(command.hold_ms);
    stop_requested_ = false;

    progress_.emplace();
    progress_->total = static_cast<std::int32_t>(brokers_.size());
    progress_->broker = brokers_.front();

    emit_step(MaintenanceStep::started);
    await_healthy();
}

void Maintenance::await_healthy() {
    progress_->waiting_for_isr = true;
    publish_(progress_);

    constexpr auto never = std::chrono::hours(24 * 365);
    waits_.until([this] { return stop_requested_ || aggregator_.ready_for_restart(); }, never,
                 [this](bool) {
                     if (stop_requested_) {
                         return end(MaintenanceStep::stopped,
                                    Error(ErrorCategory::aborted, "Maintenance was stopped."));
                     }
                     if (progress_->done > 0) emit_step(MaintenanceStep::back_in_sync);
                     restart_next();
                 });
}

void Maintenance::restart_next() {
    progress_->waiting_for_isr = false;
    if (progress_->done == progress_->total) return end(MaintenanceStep::finished, {});

    const api::NodeRef ref{api::NodeKind::broker, brokers_[static_cast<std::size_t>(progress_->done)]};
    NodeHost* node = fleet_.node(ref);
    if (!node || node->state() != NodeHost::State::up) {
        return end(MaintenanceStep::stopped,
                   Error(ErrorCategory::aborted,
                         fmt::format("Broker {} became unavailable during maintenance.", ref.id)));
    }

    progress_->broker = ref.id;
    publish_(progress_);
    emit_step(MaintenanceStep::restarting);

    nodes_.stop(*node, [this, ref](const Result<>&) {
        if (progress_) hold_down(ref);
    });
}

void Maintenance::hold_down(api::NodeRef ref) {
    if (broker_downtime_ == base::Duration::zero() || stop_requested_) return start_broker(ref);

    progress_->down_until_ms =
        clock_.wall_ms() + std::chrono::duration_cast<std::chrono::milliseconds>(broker_downtime_).count();
    publish_(progress_);

    waits_.until([this] { return stop_requested_; }, broker_downtime_,
                 [this, ref](bool) {
                     progress_->down_until_ms.reset();
                     publish_(progress_);

                     const NodeHost* node = fleet_.node(ref);
                     const bool started = node && (node->state() != NodeHost::State::down || node->busy());
                     if (started && !cluster_stopping_)
                         return on_broker_restarted(); // The user has started it already.
                     start_broker(ref);
                 });
}

void Maintenance::start_broker(api::NodeRef ref) {
    NodeHost* node = fleet_.node(ref);
    if (cluster_stopping_ || !node)
        return end(MaintenanceStep::stopped, Error(ErrorCategory::aborted, "Maintenance was stopped."));

    nodes_.start(*node, [this](const Result<>& result) {
        if (!progress_) return;
        // A broker that runs but cannot register yet joins when a controller is active again.
        if (!result && !result.error().is(ErrorCategory::timed_out))
            return end(MaintenanceStep::stopped, result);
        on_broker_restarted();
    });
}

void Maintenance::on_broker_restarted() {
    ++progress_->done;
    await_healthy();
}

void Maintenance::end(MaintenanceStep step, const Result<>& result) {
    emit_step(step);
    progress_.reset();
    publish_({});
    responder_.respond(request_id_, result);
}

void Maintenance::stop() {
    stop_requested_ = true;
    waits_.notify();
}

void Maintenance::on_cluster_stopping() {
    cluster_stopping_ = true;
    stop();
}

void Maintenance::emit_step(MaintenanceStep step) {
    api::MaintenanceChanged event{step, {}};
    if (step == MaintenanceStep::restarting || step == MaintenanceStep::back_in_sync)
        event.broker = progress_->broker;
    aggregator_.event(event);
}

} // namespace local
