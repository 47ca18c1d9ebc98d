#pragma once
// A controller: one voter of the KRaft metadata quorum. The leader is the active controller: it writes
// changes to topics, brokers and configurations to the metadata log, and responds once a majority of the
// voters has them on disk. A follower replays committed records and redirects requests to the leader.
// node::Config::controllers lists all voters, including this one. Thread: everything after open() runs on the
// node's loop. Source: KIP-631.
//
// controller.cpp: lifecycle, leadership and commits. controller_state.cpp: the image and snapshots.
// metadata_report.cpp: reports to the observer.

#include "io/net/liveness_clock.h"
#include "io/net/liveness_timer.h"
#include "kafka/controller/mutation_quotas.h"
#include "kafka/controller/quorum_loop.h"
#include "kafka/metadata/controller/controller.h"
#include "kafka/node/access.h"
#include "kafka/node/listeners.h"
#include "kafka/node/metadata_log.h"
#include "kafka/node/metadata_snapshots.h"
#include "kafka/node/node.h"
#include "kafka/node/node_runtime.h"
#include "kafka/node/observer.h"
#include "kafka/node/request.h"

#include <deque>

namespace controller {

class Controller final : public net::FrameHandler, private QuorumListener {
public:
    Controller(node::Config config, node::Services services);
    ~Controller() override;

    /// Locks the log directory and reads the newest snapshot, the log end and the stored vote. Call it on the
    /// disk pool, before start().
    base::Result<> open();
    /// Opens the listeners and joins the quorum. It becomes leader or follower soon afterwards.
    base::Result<> start();
    /// Hands over leadership, waiting up to 150 ms, and then stops.
    void stop(std::function<void()> stopped);
    /// Fault injection. See the same functions of Broker.
    void freeze();
    void thaw();
    bool frozen() const { return runtime_.frozen(); }
    void kill(std::function<void()> stopped);

    // The interface for request handlers.
    const node::Config& config() const { return config_; }
    /// The clock that times broker sessions and the quorum.
    const base::Clock& clock() const { return *services_.loop.liveness_clock(); }
    const node::Services& services() const { return services_; }
    net::Loop& loop() { return services_.loop; }
    /// The state machine. It makes decisions while active(), and otherwise holds the committed state.
    metadata::ControllerCore& core() { return core_; }
    MutationQuotas& mutation_quotas() { return mutation_quotas_; }
    /// The authorizer, updated to the core's current image.
    node::AccessControl& access();
    /// Whether it leads and has replayed the records of earlier leaders. If not, writes get NOT_CONTROLLER.
    bool active() const { return active_; }
    /// The fatal error, if any, that disables this controller until it is restarted.
    const std::optional<base::Error>& failure() const { return failure_; }
    /// The quorum's leader epoch.
    base::LeaderEpoch epoch() const;
    /// All records below this offset are committed.
    base::Offset high_watermark() const { return high_watermark_; }
    /// The offset that the first record of the next decision will get. REQUIRES: active().
    base::Offset next_offset() const { return quorum_->next_offset(); }
    QuorumLoop& quorum() { return *quorum_; }
    const node::SnapshotStore& snapshots() const { return snapshots_; }
    /// Appends the core's records and calls `done` once they are committed, or immediately if there is
    /// nothing to wait for. Errors: NOT_CONTROLLER (not active; after a lost leadership the records may still
    /// be committed), KAFKA_STORAGE_ERROR, and those of MetadataLog::encode (nothing is changed).
    using OnCommitted = std::function<void(const base::Result<>&)>;
    void commit(const std::vector<metadata::RecordToWrite>& records, OnCommitted done,
                node::Batching batching = node::Batching::split);
    /// Records the connection of a registration or heartbeat. If it closes, the broker has 50 ms to
    /// reconnect.
    void track_broker_connection(base::BrokerId broker, std::uint64_t connection);

private:
    struct Waiting {
        base::Offset needed;
        OnCommitted done;
    };

    void on_frame(net::Exchange exchange, base::Buffer frame) override;
    void on_close(net::Connection& connection) override;

    // controller.cpp
    void on_committed(base::Offset high_watermark) override;
    void on_leadership_changed(const raft::Leadership& leadership) override;
    void snapshot_installed(node::SnapshotId id, base::Buffer content) override;
    void on_write_failed(const base::Error& error) override;
    void on_quorum_failed(const base::Error& error) override;
    void activate();
    void resign();
    void fail(const base::Error& error);
    void tick();
    void arm_tick();
    void close_log();
    void report();

    // controller_state.cpp
    metadata::ControllerCore new_core() const;
    base::Result<> load();
    base::Result<> load_snapshot(node::SnapshotId id, const base::Buffer& content);
    base::Result<> apply_upto(base::Offset upto);
    base::Result<> rebuild();
    void snapshot_if_due();
    void write_snapshot_of(node::SnapshotId id);
    void on_snapshot_written(node::SnapshotId id, const base::Result<>& written);
    void register_self();
    wire::ControllerRegistrationRequest own_registration() const;
    std::int64_t setting(std::string_view key) const;

    // metadata_report.cpp
    void report_metadata(bool all);
    void publish_lost_leaders(const metadata::ImageDelta& delta);
    void publish_reassignments(const metadata::ImageDelta& delta);
    void publish_config_changes(const metadata::ImageDelta& delta);

    node::Config config_;
    node::NodeRuntime runtime_;
    node::Services services_;
    base::Rng rng_; ///< Used by the log directory.
    base::Uuid incarnation_;
    metadata::ControllerCore core_;
    MutationQuotas mutation_quotas_{core_.image(), config_.settings};
    base::Offset applied_offset_{
        0}; ///< The first offset not in the core; may exceed the high watermark while active.
    metadata::ImageDelta unreported_delta_;
    node::Refusals refusals_{services_.loop, services_.observer, config_};
    node::Grants grants_{services_.loop, services_.observer, config_.id};
    node::AccessControl access_{config_, services_.clock, refusals_, grants_,
                                [this]() -> const auto& { return core_.image(); }};
    std::map<base::BrokerId, metadata::TickResult>
        just_fenced_; ///< Reported together with `unreported_delta_`.
    std::unique_ptr<storage::LogDir> log_dir_;
    node::MetadataLog log_;
    node::SnapshotStore snapshots_;
    std::shared_ptr<QuorumLoop> quorum_;
    node::Listeners listeners_;
    api::NodeState state_ = api::NodeState::starting;
    base::Offset high_watermark_{0};
    std::optional<base::Offset> epoch_start_; ///< Set while this controller leads.
    bool active_ = false;
    std::deque<Waiting> pending_commits_;
    std::optional<base::Error> write_error_; ///< The error of the last failed write.
    std::optional<base::Error> failure_;
    std::map<base::BrokerId, std::uint64_t> broker_connections_; ///< The heartbeat connection of each broker.
    bool registering_ = false;
    bool snapshotting_ = false;
    std::uint64_t bytes_at_snapshot_ = 0;
    base::TimestampMs snapshot_time_ = 0;
    base::Instant next_tick_ = base::Instant::max();
    net::LivenessTimer tick_timer_;
};

} // namespace controller
