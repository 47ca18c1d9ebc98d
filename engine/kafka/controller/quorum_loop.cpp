#include "kafka/controller/quorum_loop.h"

#include "base/assert.h"
#include "base/log.h"
#include "io/net/liveness_clock.h"
#include "kafka/controller/quorum_state.h"
#include "kafka/controller/quorum_timers.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/node/disk_pool.h"

#include <algorithm>

namespace controller {

using base::Error;
using base::LeaderEpoch;
using base::Offset;
using base::Result;
using std::chrono::milliseconds;

namespace {

constexpr auto hand_over_timeout = milliseconds(150);
constexpr auto persist_retry_backoff = milliseconds(100);
constexpr auto error_log_interval =
    std::chrono::seconds(10); // A full disk is retried every few milliseconds.
constexpr auto min_timer_delay = milliseconds(1);

/// Runs a disk job so that a slow sync pauses the liveness clock. All voters share one disk, and a voter
/// cannot respond while it waits for it. An injected slow-disk delay precedes the job and pauses nothing.
template <class Job>
Result<> run_as_participant(const net::Loop& loop, const Job& job) {
    net::LivenessClock::Participant participant(*loop.liveness_clock());
    participant.check_in_busy();
    return job();
}

} // namespace

QuorumLoop::QuorumLoop(const node::Config& config, const node::Services& services, node::MetadataLog& log,
                       node::SnapshotStore& snapshots, QuorumIdentity identity, QuorumListener& listener)
    : config_(config), services_(services), log_(log), snapshots_(snapshots), identity_(std::move(identity)),
      listener_(&listener), timers_(std::make_unique<Timers>(services.loop)) {}

QuorumLoop::~QuorumLoop() = default;

// ---- lifecycle

Result<> QuorumLoop::recover() {
    const auto state = read_quorum_state(services_.disk, snapshots_.folder());
    if (!state) return state.error();
    if (*state) recovered_state_ = {(*state)->epoch, (*state)->leader, (*state)->voted};

    // Sync first: data that a killed process left in the page cache is not yet durable.
    const storage::FlushJob job = log_.flush_job();
    if (job.run)
        if (const auto synced = job.run(); !synced) return synced;
    log_.flushed(job.mark);
    return {};
}

raft::Settings QuorumLoop::settings() const {
    const metadata::ClusterImage none;
    const auto layers = metadata::config_layers(none, config_.id, config_.settings);
    const auto time = [&](std::string_view key) {
        return milliseconds(std::max<std::int64_t>(10, metadata::broker_integer(key, layers)));
    };

    raft::Settings settings;
    settings.self = config_.id;
    for (const node::ControllerEndpoint& voter : config_.controllers) settings.voters.push_back(voter.id);

    settings.election_timeout = time("controller.quorum.election.timeout.ms");
    settings.fetch_timeout = time("controller.quorum.fetch.timeout.ms");
    settings.request_timeout =
        std::min<base::Duration>(time("controller.quorum.request.timeout.ms"), settings.fetch_timeout);
    settings.restart_grace = 3 * settings.fetch_timeout;
    return settings;
}

raft::LogView QuorumLoop::log_view() const {
    std::vector<raft::EpochStart> starts;
    for (const auto& entry : log_.epochs())
        if (entry.start < log_.end()) starts.push_back({entry.epoch, std::max(entry.start, log_.start())});
    // Epochs that ended before the log start were clamped to it. Only the last of them is in the log.
    while (starts.size() >= 2 && starts[1].start <= log_.start()) starts.erase(starts.begin());
    return {log_.start(), log_.end(), std::move(starts), snapshots_.latest()};
}

void QuorumLoop::start() {
    core_ = std::make_unique<raft::Quorum>(settings(), raft::Recovered{recovered_state_, log_view()},
                                           base::Rng::from_system(), now());
    pump();
}

base::Instant QuorumLoop::now() const {
    return services_.loop.liveness_time();
}

void QuorumLoop::stop(std::function<void()> stopped) {
    on_stopped_ = std::move(stopped);
    if (!core_ || terminated_) return finish_stop();
    core_->hand_over(now(), true);
    pump();
    if (!core_->handing_over()) return finish_stop();
    timers_->stop.set_after(hand_over_timeout, [this] { finish_stop(); });
}

void QuorumLoop::abandon() {
    terminated_ = true;
    listener_ = nullptr;
    timers_.reset();
    drop_requests();
    proposals_.clear();
    close_connections();
}

void QuorumLoop::drop_requests() {
    // Destroying a request closes its connection, which re-enters this object, so empty the map first.
    const auto dropped = std::exchange(pending_, {});
}

void QuorumLoop::finish_stop() {
    if (!terminated_ || timers_) abandon();
    // A retry that was waiting for its timer will never run, because abandon() has destroyed the timers.
    const bool writing = persisting_ && !persist_retry_pending_;
    if (syncing_ || writing || !on_stopped_) return; // Their completion calls this again.
    services_.loop.post(std::exchange(on_stopped_, nullptr));
}

void QuorumLoop::fail(const Error& error) {
    if (terminated_) return;
    // The log's contents are now unknown, so another voter must lead.
    core_->hand_over(now(), true);
    pump();
    terminated_ = true;
    timers_->core.cancel();
    drop_requests();
    if (listener_) listener_->on_quorum_failed(error);
}

// ---- the core

void QuorumLoop::pump() {
    if (pumping_ || persisting_ || terminated_) return;

    pumping_ = true;
    while (!persisting_ && !terminated_ && core_->has_ready()) {
        raft::Ready ready = core_->take_ready();
        wake_at_ = ready.wake_at;
        wake_by_ = ready.wake_by;
        if (ready.persist)
            persist(std::move(ready));
        else
            apply_effects(ready);
    }

    pumping_ = false;
    arm_timer();

    // A stop waits only until the other voters know of the resignation.
    if (on_stopped_ && !terminated_ && !core_->handing_over()) finish_stop();
}

void QuorumLoop::arm_timer() {
    if (!timers_) return;
    if (wake_at_ == base::Instant::max()) return timers_->core.cancel();

    const base::Instant soonest = now() + min_timer_delay;
    const base::Instant at = std::max(wake_at_, soonest), by = std::max(wake_by_, soonest);

    const auto on_timer = [this] {
        if (terminated_) return;
        const base::log::NodeScope node(config_.name);
        core_->tick(now());
        pump();
    };

    timers_->core.set(at, on_timer, by - at);
}

void QuorumLoop::persist(raft::Ready ready) {
    persisting_ = true;
    persist_retry_pending_ = false;

    QuorumState state{ready.persist->leader, ready.persist->epoch, ready.persist->voted, {}};
    for (const node::ControllerEndpoint& voter : config_.controllers) state.voters.push_back(voter.id);

    const auto waiting = std::make_shared<raft::Ready>(std::move(ready));
    const auto done = [self = shared_from_this(), waiting](const Result<>& written) {
        const base::log::NodeScope node(self->config_.name);
        self->persisting_ = false;
        if (self->terminated_) return self->finish_stop();

        if (!written) {
            // No response may be sent until the state is durable. The other voters continue meanwhile.
            base::log::warn("broker", "quorum-state cannot be written: {}", written.error().detail);
            self->persisting_ = self->persist_retry_pending_ = true;
            return self->timers_->retry.set_after(
                persist_retry_backoff, [self = self.get(), waiting] { self->persist(std::move(*waiting)); });
        }

        self->apply_effects(*waiting);
        self->pump();
    };

    services_.disk_pool.run(
        [self = shared_from_this(), folder = snapshots_.folder(), state = std::move(state), done] {
            auto written = run_as_participant(self->services_.loop, [&] {
                return write_quorum_state(self->services_.disk, folder, state);
            });
            self->services_.loop.post([done, written = std::move(written)] { done(written); });
        });
}

void QuorumLoop::apply_effects(raft::Ready& ready) {
    log_version_ = ready.log_version;
    if (const auto written = write_log(ready); !written) {
        for (const raft::OutgoingResponse& item : ready.responses) (void)pending_.extract(item.token);
        return write_failed(written.error());
    }
    if (ready.must_sync) sync();

    for (raft::OutgoingResponse& item : ready.responses) respond(item);
    for (raft::Call& item : ready.requests) spawn(call(std::move(item)));
    if (ready.fetch_snapshot) spawn(download(*ready.fetch_snapshot));
    for (const raft::QuorumEvent& event : ready.events) log_event(event);

    if (ready.high_watermark && listener_) listener_->on_committed(*ready.high_watermark);
    if (ready.leadership && listener_) listener_->on_leadership_changed(*ready.leadership);
}

void QuorumLoop::log_event(const raft::QuorumEvent& event) const {
    base::log::debug("raft", "{}: {}, epoch {}, offset {}", raft::name_of(event.kind), event.node.value,
                     event.epoch.value, event.offset.value);
}

void QuorumLoop::serve(node::Request request, const raft::Request& raft_request, Reply reply) {
    if (!core_ || terminated_)
        return request.close_connection("this controller is not participating in the quorum");
    const raft::Token token = next_token_++;
    const std::uint64_t connection = request.connection().id();
    pending_.emplace(token, Pending{std::move(request), connection, std::move(reply)});
    core_->request(now(), token, raft_request);
    pump();
}

void QuorumLoop::respond(raft::OutgoingResponse& answer) {
    auto waiting = pending_.extract(answer.token);
    if (waiting.empty()) return;
    Pending pending = std::move(waiting.mapped());
    pending.reply(std::move(pending.request), answer.response);
}

void QuorumLoop::connection_closed(std::uint64_t connection) {
    std::vector<raft::Token> gone;
    for (const auto& [token, pending] : pending_)
        if (pending.connection == connection) gone.push_back(token);
    for (const raft::Token token : gone) {
        if (core_) core_->forget(token);
        (void)pending_.extract(token);
    }
}

void QuorumLoop::snapshot_read_by(base::BrokerId replica) {
    core_->snapshot_read_by(now(), replica);
    pump();
}

void QuorumLoop::snapshot_taken(node::SnapshotId id, Offset log_start) {
    if (terminated_) return;
    core_->snapshot_taken(id, log_start);
    pump();
}

// ---- the log

Result<> QuorumLoop::write_log(raft::Ready& ready) {
    if (ready.truncate_to)
        if (const auto cut = log_.truncate_to(*ready.truncate_to); !cut) return cut;
    if (ready.append)
        if (const auto staged = log_.append_fetched(ready.append->records); !staged) return staged;

    if (ready.leader_change) {
        const auto& change = *ready.leader_change;
        const auto staged =
            log_.append_leader_change(config_.id, change.epoch, change.voters, change.granting);
        if (!staged) return staged;
    }

    if (!ready.append && !ready.leader_change) return {};
    return log_.write_staged();
}

Result<Offset> QuorumLoop::propose(const std::vector<metadata::RecordToWrite>& records,
                                   node::Batching batching) {
    RIPARIUM_ASSERT(leads(), "only the leader proposes");

    const Offset first = next_offset();
    auto batches = log_.encode(records, batching);
    if (!batches) return batches.error();

    for (base::Buffer& batch : *batches) proposals_.push_back({std::move(batch), core_->epoch()});
    proposed_count_ += static_cast<std::int64_t>(records.size());

    if (!write_scheduled_) {
        write_scheduled_ = true;
        services_.loop.at_turn_end(net::TurnEnd::write, [weak = weak_from_this()] {
            if (const auto self = weak.lock()) self->write_proposals();
        });
    }
    return first;
}

void QuorumLoop::write_proposals() {
    const base::log::NodeScope node(config_.name);
    write_scheduled_ = false;
    proposed_count_ = 0;
    auto proposals = std::exchange(proposals_, {});

    // Drop the proposals of a past epoch. Their waiters have failed or are about to.
    if (proposals.empty() || !leads() || core_->epoch() != proposals.front().epoch) return;

    Result<> written;
    for (Proposal& item : proposals)
        if (written) written = log_.append(std::move(item.batch), item.epoch);
    if (written) written = log_.write_staged();

    core_->appended(now(), log_.end());
    if (!written)
        write_failed(written.error());
    else
        sync();
    pump();
}

void QuorumLoop::write_failed(const Error& error) {
    if (timers_ && now() >= timers_->last_error_logged + error_log_interval) {
        timers_->last_error_logged = now();
        base::log::error("broker", "the metadata log cannot be written: {}", error.detail);
    }
    if (listener_) listener_->on_write_failed(error);
    if (const auto& lost = log_.failure()) return fail(*lost);
    core_->write_failed(now(), log_.end());
}

void QuorumLoop::sync() {
    sync_again_ = syncing_; // One sync runs at a time. Later writes join the next one.
    if (syncing_) return;

    syncing_ = true;
    services_.disk_pool.run([self = shared_from_this(), job = log_.flush_job(), version = log_version_] {
        auto result = job.run ? run_as_participant(self->services_.loop, job.run) : Result<>();

        self->services_.loop.post([self, mark = job.mark, version, result = std::move(result)] {
            self->syncing_ = false;
            if (self->terminated_) return self->finish_stop();

            const base::log::NodeScope node(self->config_.name);
            if (!result) return self->fail(result.error());
            self->synced(mark, version);
        });
    });
}

void QuorumLoop::synced(storage::FlushJob::Mark mark, std::uint64_t log_version) {
    log_.flushed(mark);
    const bool stale = log_version != log_version_;
    core_->stored(now(), mark.upto, log_version);
    pump();
    if (!terminated_ && (sync_again_ || stale) && !syncing_) sync();
}

Result<base::Buffers> QuorumLoop::read(const raft::FetchResponse& response, std::int32_t max_bytes) {
    if (response.error != kafka::ErrorCode::none || response.read_from >= response.read_limit)
        return base::Buffers{};
    return log_.read(response.read_from, std::min(response.read_limit, log_.end()),
                     static_cast<std::size_t>(std::clamp(max_bytes, 0, metadata_fetch_bytes)));
}

} // namespace controller
