#pragma once
// The state of a cluster as rows: plain values keyed by ID. Unknown values are std::optional, rates are per
// second over the last second, sizes are bytes, and times are milliseconds since 1970. Any thread.

#include "api/rows/external.h"
#include "api/rows/faults.h"
#include "api/rows/feature_rows.h"
#include "api/rows/findings.h"
#include "api/rows/indirect_layout.h"
#include "api/rows/plan.h"
#include "api/rows/security.h"
#include "api/rows/tiered_storage.h"
#include "base/result.h"
#include "base/types.h"
#include "base/uuid.h"

#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace api {

enum class ClusterState { stopped, starting, running, stopping, failed };

/// What a session supports. The GUI enables its controls accordingly.
struct Capabilities {
    bool local_cluster = false; ///< A local cluster: supports start, stop, faults and maintenance.
    bool manage_topics = false; ///< Topics can be created, deleted and configured.
    bool produce = false;
    bool consume = false;
    bool move_replicas = false; ///< Supports reassignments and leader elections.
    bool served = false;        ///< The cluster runs in another process and outlives the session.
};

/// The progress of a rolling restart.
struct MaintenanceProgress {
    std::int32_t broker = 0; ///< The broker or controller that is being restarted; see local_node().
    std::int32_t done = 0;
    std::int32_t total = 0;
    bool waiting_for_isr = false; ///< Waits for the cluster to be healthy, which includes full ISRs.
    std::optional<std::int64_t> down_until_ms; ///< The wall time until which `broker` stays down.
};

struct MonitoringRow {
    std::vector<std::string> alarms; ///< The names of the alarms that are in ALARM.
    bool open_monitoring = false;
    /// Why metrics or logs are not stored, served or delivered, and how to fix it.
    std::vector<std::string> warnings;
    std::string newer_store; ///< The error if a newer Riparium wrote the file of the metrics and logs.
    bool operator==(const MonitoringRow&) const = default;
};

/// Whether this cluster also answers on localhost:9092, the default address of most Kafka clients.
struct DefaultPortRow {
    bool chosen = false; ///< It is the one local cluster that the port is assigned to.
    bool listening = false;
    std::string problem; ///< If it is chosen and running but not listening: the cause and the next step.

    /// The address to show, copy or export. It is empty unless it leads to this cluster now.
    std::string address() const { return listening ? "localhost:9092" : ""; }
    bool operator==(const DefaultPortRow&) const = default;
};

struct ClusterRow {
    std::string name;
    std::string cluster_id; ///< Empty until the cluster's first start.
    ClusterState state = ClusterState::stopped;
    std::string failure;      ///< In state `failed`: the cause and the next step.
    std::string bootstrap;    ///< "127.10.1.1:9092,..."; empty while stopped
    std::string address_note; ///< Describes the fallback if the 127/8 addresses could not be used.
    std::string data_dir;
    bool data_dir_is_temporary = false;
    Capabilities capabilities;
    std::int32_t default_replication_factor = 1;
    std::int32_t max_replication_factor = 1; ///< The largest value that the engine accepts.
    std::optional<MaintenanceProgress> maintenance;
    std::string control_socket;    ///< The path that `ripariumctl` connects to; empty while stopped.
    IndirectLayout layout;         ///< The current layout, including brokers added or removed at runtime.
    std::vector<Finding> findings; ///< From the last start.
    bool addresses_taken = false;  ///< The start failed in a way that StartCluster::new_addresses would fix.
    /// Nodes that run with old listeners or settings until they restart.
    std::vector<NodeRef> outdated;
    SecurityRow security;
    /// The topics and partitions that have a hanging transaction.
    std::vector<std::pair<std::string, std::int32_t>> hanging;
    MonitoringRow watch;
    /// The share of the last seconds in which nodes waited for the CPU or the disk. 0 unless the machine is
    /// overloaded.
    std::int32_t overload_percent = 0;
    /// When the cluster's process loaded it, in wall time. Older events are from earlier processes.
    std::int64_t loaded_at_ms = 0;
    std::optional<ExternalRow> external; ///< Unset for a local cluster.
    DefaultPortRow default_port;
    FeatureRows features;
    std::vector<BrokerRecovery> recoveries; ///< Those in progress; see ClusterLayout::automatic_recovery.
    std::optional<PlanProgress> plan;
    /// Per broker, for the instance type that the cluster has in its AWS account. Positive if set.
    std::optional<std::int32_t> recommended_partitions;
    bool created_by_msk = false; ///< A local cluster that the MSK API created, so its AZs are fixed.
    /// For each stored file that cannot be read: its path, the cause and the next step.
    std::vector<std::string> unreadable_files;
    /// Differs whenever DescribeChanges has another response. 0 if no change is recorded.
    std::int64_t changes_revision = 0;
    /// The recorded change that has ended last in this process, or 0. It is set before that change's
    /// response.
    std::int64_t last_change_id = 0;
};

struct AzRow {
    std::string name;
    std::string subnet; ///< "127.10.1.0/24"
    double bytes_in_rate = 0;
    double bytes_out_rate = 0;
    bool cut = false; ///< Isolated by an injected fault.
};

/// Identifies the traffic from one AZ to another, in one direction.
struct LinkKey {
    std::string from_az;
    std::string to_az;
    auto operator<=>(const LinkKey&) const = default;
};
struct LinkRow {
    LinkKey key;
    double bytes_rate = 0;
    LinkState state; ///< The injected impairments. Links of an isolated AZ are reported as cut.
};

enum class NodeState { offline, starting, fenced, online, stopping };

/// Why a broker's state changed.
enum class StateReason {
    unknown,
    started,
    session_expired, ///< Its heartbeats stopped.
    connection_lost, ///< Its connection to the controller broke and was not re-established.
    shutting_down,
    caught_up, ///< It has replayed the metadata log.
    disk_full, ///< It requested fencing because it cannot write.
};

/// The traffic of one client application on one broker.
struct ClientTraffic {
    std::string client_id; ///< Many connections can share a client.id.
    /// For example "apache-kafka-java" and "3.9.0"; empty if not sent.
    std::string software, software_version;
    std::int32_t connections = 0;
    double bytes_in_rate = 0;
    double records_in_rate = 0;
    double bytes_out_rate = 0;
    std::int32_t throttle_ms = 0; ///< The most recent throttle time, or 0 if not throttled.
    std::string throttled_by;     ///< The quota that was exceeded, such as "producer_byte_rate".
};

/// A log directory of an external broker. Source: KIP-113, KIP-827, KIP-1066.
struct LogDirRow {
    std::string path{};
    std::int64_t used = 0; ///< Of its volume, which other files and directories may share.
    std::int64_t size = 0; ///< Of its volume; 0 if unknown.
    std::string error{};   ///< Kafka's error name if it is offline.
    bool cordoned = false; ///< It takes no new replicas.

    bool operator==(const LogDirRow&) const = default;
};

struct BrokerRow {
    static constexpr std::size_t max_clients = 20;
    std::int32_t id = 0;
    std::string az;
    std::string address; ///< "127.10.1.1:9092"
    NodeState state = NodeState::offline;
    std::int32_t leaders = 0;
    std::int32_t replicas = 0;
    std::int32_t connections = 0;
    std::int64_t disk_used = 0; ///< With several volumes, this and `disk_size` are those of the fullest.
    std::int64_t disk_size = 0;
    std::int64_t bytes_in_total = 0;
    std::int64_t bytes_out_total = 0;
    std::int64_t records_in_total = 0;
    double bytes_in_rate = 0;
    double bytes_out_rate = 0;
    double records_in_rate = 0;
    std::vector<ClientTraffic> clients; ///< The busiest first, at most `max_clients`. Excludes cluster nodes.
    bool frozen = false;
    DiskState disk = DiskState::ok;
    std::optional<std::int64_t> state_since_ms; ///< wall time of the last change of `state`
    StateReason state_reason = StateReason::unknown;
    std::int32_t session_ms = 0; ///< For session_expired: the time without a heartbeat.
    bool volume_full = false;    ///< The disk is full because of ClusterLayout::enforce_volume_size.
    std::vector<std::uint16_t> exporter_ports{11001, 11002}; ///< Of the JMX exporter and the node exporter.

    std::vector<LogDirRow> log_dirs{}; ///< Empty for a local broker, and until they have been read.
    bool cordoned = false;             ///< No log directory takes new replicas.
    std::int32_t hidden_replicas = 0;  ///< Of topics that the principal may not describe. Not in `replicas`.
};

enum class QuorumRole { unknown, unattached, prospective, candidate, voted, follower, leader, resigned };

struct ControllerRow {
    std::int32_t id = 0;
    std::string az;
    std::string address;
    NodeState state = NodeState::offline;
    bool active = false;
    std::int32_t epoch = -1;
    std::int64_t log_end_offset = 0;
    QuorumRole role = QuorumRole::unknown;
    std::int64_t high_watermark = 0;
    bool frozen = false;
    DiskState disk = DiskState::ok;
    std::optional<std::int64_t> state_since_ms;
};

struct TopicRow {
    std::string name;
    base::TopicId id;
    bool internal = false;
    std::int32_t partitions = 0;
    std::int32_t replication_factor = 0;
    std::int64_t size = 0; ///< The bytes on disk, summed over all replicas.
    /// The sum of (high watermark - log start offset); an upper bound if compacted.
    std::int64_t records = 0;
    double bytes_in_rate = 0;
    double records_in_rate = 0;
    std::optional<std::int64_t> last_record_ms; ///< The largest record timestamp.
    std::string cleanup_policy;                 ///< The effective cleanup.policy.
    std::int64_t retention_ms = -1;             ///< The effective retention.ms.
    std::int64_t retention_bytes = -1;          ///< The effective retention.bytes.
    std::int32_t configs_overridden = 0;
    std::int64_t segment_bytes = 0; ///< effective segment.bytes
    std::int64_t segment_ms = 0;    ///< effective segment.ms
    bool remote_storage = false;    ///< remote.storage.enable
    std::int64_t remote_size = 0;   ///< The bytes in the remote tier, which has one copy of each segment.
    std::int64_t local_retention_ms = -2;    ///< The effective local.retention.ms; -2 means retention.ms.
    std::int64_t local_retention_bytes = -2; ///< Likewise, local.retention.bytes.
    /// Set if a partition's value is unknown. `records` or `size` is then only the sum of the others.
    bool records_unknown = false, size_unknown = false;
    bool has_plan_throttle = false; ///< Only set on an external cluster. The plan may be another machine's.
};

struct PartitionKey {
    std::string topic;
    std::int32_t partition = 0;
    auto operator<=>(const PartitionKey&) const = default;
};

/// The replication progress of one replica. Until it fetches from the current leader, this is what earlier
/// leaders last saw.
struct ReplicaProgress {
    std::int32_t broker = -1;
    std::int64_t log_end_offset = -1; ///< Includes a tail that will be truncated; -1 if unknown.
    std::int64_t lag = 0;             ///< The leader's records that the replica lacks; -1 if unknown.
    /// Milliseconds since the replica was last caught up, or 0 if it is caught up now.
    std::int64_t behind_ms = 0;
};

/// Records that a partition has lost. Reported until the user dismisses the loss.
struct RecordLoss {
    std::int64_t committed = 0; ///< Records that the whole ISR had, so they were acknowledged with acks=all.
    std::int64_t uncommitted = 0; ///< Records truncated from a replica because the new leader lacked them.
    std::int64_t end = 0;         ///< The offset after the last lost committed record.
    std::int64_t at_ms = 0;       ///< wall time of the last loss
    bool operator==(const RecordLoss&) const = default;
};

/// What a new replica on an external broker has copied so far.
struct ReplicaCopy {
    std::int32_t broker = -1;
    std::int64_t bytes = 0;
    std::string log_dir;

    bool operator==(const ReplicaCopy&) const = default;
};

struct PartitionRow {
    PartitionKey key;
    std::int32_t leader = -1; ///< -1 if the partition is offline.
    std::int32_t leader_epoch = -1;
    std::vector<std::int32_t> replicas; ///< In assignment order; the first is the preferred leader.
    std::vector<std::int32_t> isr;
    std::int64_t log_start_offset = 0;
    std::int64_t high_watermark = 0;
    /// The limit for read_committed consumers; unset if not reported.
    std::optional<std::int64_t> last_stable_offset;
    std::int64_t log_end_offset = 0;
    std::int64_t size = 0;
    std::int32_t partition_epoch = -1;
    /// The configured value, not capped at the replica count. Unset until the topic's configuration is read.
    std::optional<std::int32_t> min_insync_replicas;
    std::vector<std::int32_t> adding;      ///< Replicas being added by a reassignment.
    std::vector<std::int32_t> removing;    ///< Replicas being removed by a reassignment.
    std::vector<std::int32_t> eligible;    ///< eligible leader replicas (KIP-966)
    std::vector<ReplicaProgress> progress; ///< One entry per follower known to the leader.
    std::int64_t observed_ms = 0;          ///< The wall time at which `progress` was sampled; 0 if never.
    RecordLoss lost;
    bool damaged = false;     ///< The group or transaction coordinator cannot load this internal partition.
    bool unreadable = false;  ///< A fetch found unreadable data in the leader's log.
    double bytes_in_rate = 0; ///< Bytes per second produced. Every replica grows at this rate.
    std::optional<RemoteLogState> remote; ///< Set if the topic is tiered. `size` is the local part only.
    /// Set if no leader has reported the offsets or the size. Those members then have no meaning.
    bool offsets_unknown = false, size_unknown = false;
    /// In a local cluster: the offsets and `lost` are still those of an earlier leader epoch.
    bool awaits_leader_report = false;
    bool move_stalled = false;         ///< The replicas in `adding` are not catching up; see CatchUpWatch.
    std::vector<ReplicaCopy> copies{}; ///< Of the replicas in `adding` that their brokers have reported.
};

/// Row keys, also used to report removed rows.
struct AzKey {
    std::string name;
    auto operator<=>(const AzKey&) const = default;
};
struct BrokerKey {
    std::int32_t id = 0;
    auto operator<=>(const BrokerKey&) const = default;
};
struct ControllerKey {
    std::int32_t id = 0;
    auto operator<=>(const ControllerKey&) const = default;
};
struct TopicKey {
    std::string name;
    auto operator<=>(const TopicKey&) const = default;
};

} // namespace api
