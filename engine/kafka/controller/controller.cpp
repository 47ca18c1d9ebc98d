#include "kafka/controller/controller.h"

#include "base/assert.h"
#include "base/log.h"
#include "kafka/controller/api_handlers.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/node/disk_pool.h"

#include <algorithm>

namespace controller {

using base::Error;
using base::Offset;
using base::Result;
using kafka::ErrorCode;

namespace {

/// The liveness clock detects a stall from an overdue timer, so ticks must be much shorter than a session.
constexpr base::Duration max_tick_interval = std::chrono::milliseconds(200);

Error not_controller() {
    return {ErrorCode::not_controller, "this controller is not the active one"};
}

api::QuorumRole to_api_role(raft::Role role) {
    switch (role) {
    case raft::Role::unattached:
        return api::QuorumRole::unattached;
    case raft::Role::prospective:
        return api::QuorumRole::prospective;
    case raft::Role::candidate:
        return api::QuorumRole::candidate;
    case raft::Role::follower:
        return api::QuorumRole::follower;
    case raft::Role::leader:
        return api::QuorumRole::leader;
    case raft::Role::resigned:
        return api::QuorumRole::resigned;
    }
    return api::QuorumRole::unknown;
}

} // namespace

Controller::Controller(node::Config config, node::Services services)
    : config_(std::move(config)), runtime_(config_, services), services_(runtime_.services()),
      rng_(base::Rng::from_system()), incarnation_(base::Uuid::random(rng_)), core_(new_core()),
      log_(services_.clock), snapshots_(services_.disk), tick_timer_(services_.loop) {}

Controller::~Controller() {
    if (quorum_) quorum_->abandon();
    listeners_.close(); // Close them while the members that their callbacks use still exist.
}

// ---- lifecycle

Result<> Controller::open() {
    const base::log::NodeScope node(config_.name);

    auto dir = storage::LogDir::open(services_.disk, services_.clock, rng_, config_.folder,
                                     {config_.cluster_id.text(), config_.id});
    if (!dir) return dir.error();
    log_dir_ = std::move(*dir);

    if (const auto loaded = load(); !loaded) return loaded;

    QuorumIdentity identity{config_.cluster_id.text(), config_.id, log_dir_->directory_id(),
                            config_.controllers};
    quorum_ = std::make_shared<QuorumLoop>(config_, services_, log_, snapshots_, std::move(identity),
                                           static_cast<QuorumListener&>(*this));
    return quorum_->recover();
}

Result<> Controller::start() {
    const base::log::NodeScope node(config_.name);
    if (const auto opened = listeners_.open(config_, services_, *this); !opened) return opened;
    state_ = api::NodeState::online;
    quorum_->start();
    report();
    return {};
}

void Controller::stop(std::function<void()> stopped) {
    thaw();
    tick_timer_.cancel();
    state_ = api::NodeState::offline;

    const auto ended = [this, stopped = std::move(stopped)] {
        listeners_.close();
        active_ = false;
        pending_commits_.clear();
        report();

        services_.disk_pool.run([this, stopped] {
            close_log();
            services_.disk_pool.drop([&loop = services_.loop, stopped] { loop.post(stopped); });
        });
    };

    if (quorum_)
        quorum_->stop(ended);
    else
        ended();
}

void Controller::close_log() {
    if (!log_.is_open() || failure_) return;
    const base::log::NodeScope node(config_.name);
    auto closed = log_.close();
    const storage::CheckpointRow rows[] = {log_.checkpoint_row()};
    if (closed) closed = log_dir_->close(rows);
    if (!closed)
        base::log::warn("storage", "{} was not closed cleanly: {}", config_.name, closed.error().detail);
}

base::LeaderEpoch Controller::epoch() const {
    return quorum_ && quorum_->started() ? quorum_->core().epoch() : base::no_epoch;
}

void Controller::report() {
    node::ControllerReport report;
    report.id = config_.id;
    report.state = failure_ && state_ == api::NodeState::online ? api::NodeState::fenced : state_;
    report.active = active_ && state_ == api::NodeState::online;
    report.epoch = epoch().value;
    if (log_.is_open()) report.log_end_offset = log_.end().value;
    report.high_watermark = high_watermark_.value;
    if (quorum_ && quorum_->started()) report.role = to_api_role(quorum_->core().role());

    services_.observer.controller(report);
}

// ---- leadership

void Controller::on_leadership_changed(const raft::Leadership& leadership) {
    const bool leads = leadership.role == raft::Role::leader;
    if (epoch_start_) resign();
    if (leads) {
        epoch_start_ = leadership.epoch_start;
        on_committed(high_watermark_);
    }
    report();
}

void Controller::activate() {
    active_ = true;
    write_error_.reset();
    base::log::info("broker", "active controller in epoch {}", epoch().value);

    const auto ignore = [](const Result<>&) {};
    if (core_.image().last_offset() < Offset(0)) {
        metadata::Bootstrap first;
        first.min_insync_replicas = static_cast<std::int32_t>(setting("min.insync.replicas"));
        commit(metadata::ControllerCore::bootstrap_records(first), ignore);
    }
    commit(core_.activate(clock().now()).records, ignore);
    register_self();

    services_.observer.event(api::ControllerElected{config_.id.value, epoch().value});
    report_metadata(true);
    arm_tick();
}

void Controller::resign() {
    epoch_start_.reset();
    active_ = false;
    tick_timer_.cancel();
    next_tick_ = base::Instant::max();

    broker_connections_.clear();
    just_fenced_.clear();

    // Uncommitted records may be lost, so roll the image back to the committed state.
    if (applied_offset_ > high_watermark_)
        if (const auto rebuilt = rebuild(); !rebuilt) return fail(rebuilt.error());

    const Error why = write_error_.value_or(not_controller());
    for (const Waiting& waiter : std::exchange(pending_commits_, {})) waiter.done(why);
}

void Controller::on_committed(Offset high_watermark) {
    high_watermark_ = high_watermark;
    if (!active_ && applied_offset_ < high_watermark)
        if (const auto applied = apply_upto(high_watermark); !applied) return fail(applied.error());

    // Whoever gets a response must find its records below the reported high watermark.
    if (!pending_commits_.empty()) report();
    while (!pending_commits_.empty() && pending_commits_.front().needed <= high_watermark_) {
        const OnCommitted done = std::move(pending_commits_.front().done);
        pending_commits_.pop_front();
        done({});
    }

    if (epoch_start_ && !active_ && high_watermark_ > *epoch_start_) activate();
    register_self();
    snapshot_if_due();

    report();
    if (active_ && applied_offset_ == high_watermark_) report_metadata(false);
}

void Controller::snapshot_installed(node::SnapshotId id, base::Buffer content) {
    if (const auto loaded = load_snapshot(id, content); !loaded) return fail(loaded.error());
    high_watermark_ = std::max(high_watermark_, id.end);
    report();
}

void Controller::on_write_failed(const Error& error) {
    write_error_ = error;
}

void Controller::on_quorum_failed(const Error& error) {
    fail(error);
}

void Controller::fail(const Error& error) {
    // The image may contain records that the log has lost, so make no more decisions until a restart.
    if (failure_) return;

    failure_ = error;
    active_ = false;
    epoch_start_.reset();
    tick_timer_.cancel();

    base::log::error("broker", "cannot write the metadata log; this controller is disabled until restart: {}",
                     error.detail);
    services_.observer.event(api::LogDirFailed{config_.id.value, config_.folder.string(), error.detail});

    for (const Waiting& waiting : std::exchange(pending_commits_, {})) waiting.done(error);
    report();
}

// ---- requests

void Controller::on_frame(net::Exchange exchange, base::Buffer frame) {
    const base::log::NodeScope node(config_.name);
    node::dispatch(*this, controller_apis(), std::move(exchange), std::move(frame));
    if (active_) arm_tick();
}

void Controller::on_close(net::Connection& connection) {
    if (quorum_) quorum_->connection_closed(connection.id());
    for (auto it = broker_connections_.begin(); it != broker_connections_.end();) {
        if (it->second != connection.id()) {
            ++it;
            continue;
        }

        if (active_) core_.connection_lost(it->first, clock().now());
        it = broker_connections_.erase(it);
    }

    if (active_) arm_tick();
}

void Controller::track_broker_connection(base::BrokerId broker, std::uint64_t connection) {
    if (active_) broker_connections_[broker] = connection;
}

void Controller::commit(const std::vector<metadata::RecordToWrite>& records, OnCommitted done,
                        node::Batching batching) {
    if (failure_) return done(*failure_);
    if (!active_ || !quorum_->leads()) return done(not_controller());

    if (records.empty()) {
        // The result may depend on uncommitted decisions, so it must wait until those are committed.
        if (pending_commits_.empty()) return done({});
        pending_commits_.push_back({pending_commits_.back().needed, std::move(done)});
        return;
    }

    const Result<Offset> first = quorum_->propose(records, batching);
    if (!first) return done(first.error());

    Offset offset = *first;
    // Apply the records before they are durable, so that later decisions see them.
    const base::LeaderEpoch epoch = quorum_->core().epoch();
    for (const auto& record : records) {
        const auto applied = core_.apply(record.record, offset, epoch, unreported_delta_);
        RIPARIUM_ASSERT(applied.has_value(), "the controller replays what it has just decided");
        offset += 1;
    }

    applied_offset_ = offset;
    pending_commits_.push_back({offset, std::move(done)});
}

// ---- time

void Controller::tick() {
    next_tick_ = base::Instant::max();
    if (!active_) return;

    const base::log::NodeScope node(config_.name);
    while (const auto fenced = core_.tick(clock().now())) {
        const metadata::TickResult& elapsed = fenced->response;
        if (elapsed.fenced != base::no_broker) {
            base::log::warn("broker", "fenced broker {}: {}", elapsed.fenced.value, fenced->reason);
            just_fenced_[elapsed.fenced] = elapsed;
        } else {
            base::log::info("broker", "electing preferred leaders: {}", fenced->reason);
        }

        commit(fenced->records, [](const Result<>&) {});
        if (!active_) return;
    }

    arm_tick();
}

void Controller::arm_tick() {
    const base::Instant latest = clock().now() + max_tick_interval;
    const base::Instant next = std::min(core_.next_deadline().value_or(latest), latest);
    if (next >= next_tick_) return; // A tick that is early does nothing and sets the timer again.
    next_tick_ = next;
    // Heartbeats postpone the deadline. Allowing an early tick lets it share their wake-up.
    const base::Duration early = std::max(base::Duration{}, next - clock().now()) / 2;
    tick_timer_.set(next - early, [this] { tick(); }, early);
}

} // namespace controller
