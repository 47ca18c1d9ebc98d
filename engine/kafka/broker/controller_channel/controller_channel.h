#pragma once
// A broker's connection to the active controller. It registers the broker, sends heartbeats, fetches and
// replays the metadata log, and carries requests to the controller. It searches node::Config::controllers for
// the active one and reconnects indefinitely. The broker keeps its epoch across controller elections. Thread:
// the node's loop. Source: KIP-595 (leader discovery), KIP-631 (registration and heartbeats).
//
// controller_channel.cpp: registration and heartbeats. metadata_fetch_loop.cpp: leader discovery and
// fetching. metadata_copy.cpp: applying records and the controller's snapshots. metadata_copy_snapshots.cpp:
// the broker's own snapshots. controller_calls.cpp: requests.

#include "api/rows/rows.h"
#include "base/caller.h"
#include "kafka/broker/coordinators/producer_ids.h"
#include "kafka/metadata/controller/unclean_recovery.h"
#include "kafka/metadata/image.h"
#include "kafka/node/metadata_log.h"
#include "kafka/node/metadata_snapshots.h"
#include "kafka/node/node.h"
#include "kafka/node/request.h"
#include "kafka/wire/messages/admin/cluster.h"

#include <boost/asio/awaitable.hpp>
#include <functional>
#include <map>
#include <memory>
#include <optional>

namespace client {
class Connection;
}

namespace broker {

/// Callbacks from the channel to the broker.
class MetadataListener {
public:
    virtual void metadata_changed(const metadata::ImageDelta& delta) = 0;
    virtual void state_changed(api::NodeState state) = 0;
    /// Polled for each heartbeat. False requests that this broker be fenced.
    virtual bool can_write() { return true; }
    /// Polled for each heartbeat. True keeps new partitions off this broker.
    virtual bool cordoned() { return false; }
    /// Sent with each heartbeat: the logs of the replicas whose partitions have no leader.
    virtual std::vector<metadata::ReplicaLogInfo> leaderless_logs() { return {}; }
    /// Writing fetched metadata to the local disk has failed.
    virtual void on_metadata_error(const base::Error&, bool /*log_failed*/) {}

protected:
    ~MetadataListener() = default;
};

class ControllerChannel : public std::enable_shared_from_this<ControllerChannel> {
public:
    ControllerChannel(const node::Config& config, node::Services& services, storage::LogDir& dir,
                      MetadataListener& listener);
    ~ControllerChannel();

    /// Opens the broker's copy of the metadata log. Call it on the disk pool, before start().
    base::Result<> open();
    void start();
    /// Requests a controlled shutdown in every heartbeat from now on. `on_approved` is called once, when the
    /// controller has moved the leaderships away. It is never called if the controller is unreachable, so the
    /// caller needs its own timeout before it calls stop().
    void shut_down(std::function<void()> on_approved);
    /// Sends the next heartbeat immediately.
    void send_heartbeat_now();
    /// Ends all loops and listener callbacks. Pending calls fail with NETWORK_EXCEPTION.
    void stop();
    /// Closes the metadata log. Call it on the disk pool, after stop().
    base::Result<> close_log() { return log_.close(); }
    /// Replaces close_log() for a killed broker.
    void drop_log() { log_.drop(); }

    /// The committed metadata.
    const metadata::ClusterImage& image() const { return image_; }
    /// The image contains the records before this offset.
    base::Offset applied_offset() const { return applied_offset_; }
    /// The broker epoch, or -1 before the first registration.
    std::int64_t broker_epoch() const { return broker_epoch_; }
    /// Whether the image contains every record that was committed when this broker registered.
    bool caught_up() const { return broker_epoch_ >= 0 && applied_offset_.value > broker_epoch_; }
    /// The quorum leader that responded last, and its epoch. Nullopt while searching for it.
    std::optional<base::BrokerId> leader() const { return leader_; }
    base::LeaderEpoch leader_epoch() const { return leader_epoch_; }

    /// Statistics about fetches of the metadata log.
    struct FetchCounters {
        std::uint64_t connections = 0;
        std::uint64_t failed_writes = 0; ///< Failed writes to the local disk.
    };
    const FetchCounters& fetches() const { return fetches_; }

    /// Sends `request` to the active controller in its API's highest version and fills the empty `response`.
    /// `done` is called once, in a later turn. Errors: REQUEST_TIMED_OUT, and NETWORK_EXCEPTION if no active
    /// controller is found within a second or the connection is lost (the controller may have acted). The
    /// caller handles error codes in the response, including NOT_CONTROLLER, and retries with a backoff of at
    /// least 20 ms.
    using CallCallback = std::function<void(base::Result<>)>;
    void call_controller(std::shared_ptr<wire::Message> request, std::shared_ptr<wire::Message> response,
                         CallCallback done);

    using OnResponse = std::function<void(base::Result<base::Buffers>)>;
    /// Forwards a client's request, including its header, to the active controller, retrying across
    /// failovers, and passes on the encoded response. Errors: REQUEST_TIMED_OUT if no active controller
    /// responded within 30 s of liveness time, or the error of the Envelope response.
    void forward(const base::Buffer& frame, const node::Request& client, OnResponse done);
    void allocate_producer_ids(ProducerIds::OnBlock done);

private:
    template <class T>
    using Awaitable = boost::asio::awaitable<T>;
    using ConnectionPtr = std::shared_ptr<client::Connection>;
    struct Timers;

    // controller_channel.cpp
    Awaitable<void> control_loop();
    Awaitable<base::Result<>> serve(base::BrokerId controller, ConnectionPtr connection);
    Awaitable<base::Result<>> register_broker(ConnectionPtr connection);
    Awaitable<base::Result<>> heartbeat(ConnectionPtr connection);
    void set_state(api::NodeState state);
    void update_state();
    void spawn(Awaitable<void> task);
    std::chrono::milliseconds setting_ms(std::string_view key) const;

    // metadata_fetch_loop.cpp
    Awaitable<void> fetch_loop();
    Awaitable<base::Result<>> connect_and_follow(node::ControllerEndpoint controller,
                                                 base::Instant failover_end);
    Awaitable<base::Result<>> follow(base::BrokerId controller, ConnectionPtr connection,
                                     base::Duration timeout);
    Awaitable<base::Result<>> fetch_once(base::BrokerId controller, ConnectionPtr connection,
                                         base::Duration timeout);
    const node::ControllerEndpoint& next_controller();
    const node::ControllerEndpoint* endpoint_of(base::BrokerId controller) const;
    void on_leader_found(base::BrokerId controller, base::LeaderEpoch epoch);
    void on_leader_lost(base::BrokerId controller);
    void record_leader_hint(std::int32_t leader, std::int32_t epoch);
    base::Result<> check_local_write(base::Result<> done);

    // metadata_copy.cpp
    base::LeaderEpoch last_epoch() const;
    base::Result<> load_snapshot(node::SnapshotId id, const base::Buffer& content,
                                 metadata::ImageDelta& delta);
    Awaitable<base::Result<>> fetch_snapshot(ConnectionPtr connection, node::SnapshotId id);
    Awaitable<base::Result<>> store_snapshot(node::SnapshotId id, base::Buffer content);
    base::Result<> append_and_apply(const base::Buffers& batches, base::Offset high_watermark);
    base::Result<> apply_committed(base::Offset high_watermark);
    base::Result<> apply_unwritten(const base::Buffers& batches, base::Offset high_watermark);
    void publish_delta(const metadata::ImageDelta& delta);

    // metadata_copy_snapshots.cpp
    void record_snapshot();
    bool snapshot_due() const;
    void snapshot_if_due();
    void on_snapshot_written(node::SnapshotId id, const base::Result<>& written);

    // controller_calls.cpp
    /// Waits for a connection to the active controller. Returns null after `deadline` (liveness time) and on
    /// stop.
    Awaitable<ConnectionPtr> wait_for_controller(base::Instant deadline);
    /// Returns when the active controller or its connection changes, at `deadline`, or on stop().
    Awaitable<void> wait_for_controller_change(base::Instant deadline);
    void notify_waiters();
    Awaitable<void> send_call(std::shared_ptr<wire::Message> request, std::shared_ptr<wire::Message> response,
                              CallCallback done);
    Awaitable<void> send_envelope(wire::EnvelopeRequest request, OnResponse done);
    Awaitable<void> request_producer_ids(ProducerIds::OnBlock done);

    const node::Config& config_;
    node::Services& services_;
    storage::LogDir& dir_;
    MetadataListener* listener_;
    node::MetadataLog log_;
    node::SnapshotStore snapshots_;
    metadata::ClusterImage image_;
    /// Changes from a snapshot loaded at startup, not yet passed to the listener.
    metadata::ImageDelta unpublished_delta_;
    bool published_ = false;
    std::int64_t snapshot_bytes_ = 0;    ///< Log bytes between two snapshots.
    std::int64_t snapshot_interval_ = 0; ///< In milliseconds; 0 disables timed snapshots.
    std::uint64_t bytes_at_snapshot_ = 0;
    base::TimestampMs snapshot_time_ = 0;
    bool snapshotting_ = false;
    base::Uuid incarnation_;
    std::int64_t broker_epoch_ = -1;
    /// The first offset not yet in the image. It can exceed the log end while disk writes fail.
    base::Offset applied_offset_{0};
    api::NodeState state_ = api::NodeState::starting;

    std::optional<base::BrokerId> leader_;
    base::LeaderEpoch leader_epoch_ = base::no_epoch;
    std::optional<base::BrokerId> leader_hint_; ///< The leader according to another controller.
    std::size_t next_controller_ = 0;
    FetchCounters fetches_;
    bool local_write_failed_ = false; ///< Whether the last fetch failed because of the local disk.
    bool logged_log_conflict_ = false;
    base::Instant last_contact_{}; ///< The time of the last heartbeat response.
    std::function<void()> on_may_shut_down_;
    bool wants_shut_down_ = false;
    bool heartbeat_due_ = false; ///< send_heartbeat_now() was called after the last heartbeat was built.

    ConnectionPtr heartbeat_connection_; ///< The heartbeat connection to the active controller.
    base::BrokerId heartbeat_target_ = base::no_broker;
    ConnectionPtr fetch_connection_;
    /// Connections to controllers that do not lead, kept during the search so that each poll does not cost a
    /// TLS handshake.
    std::map<base::BrokerId, ConnectionPtr> search_connections_;
    std::unique_ptr<Timers> timers_;
    bool stopping_ = false;
};

} // namespace broker
