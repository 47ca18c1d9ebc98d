#pragma once
// Cluster events. They contain enums and arguments but no display text, so that the GUI can translate every
// message. Any thread.

#include "api/commands/load_generator_commands.h"
#include "api/commands/metric_commands.h"
#include "api/events/group_events.h"
#include "api/events/security_events.h"
#include "api/rows/rows.h"
#include "base/log.h"

namespace api {

struct ClusterStateChanged {
    ClusterState state;
    std::string failure;
};
struct BrokerStateChanged {
    std::int32_t broker;
    NodeState state;
    StateReason reason = StateReason::unknown;
    std::int32_t session_ms = 0; ///< For session_expired: the time without a heartbeat.
};
struct ControllerElected {
    std::int32_t controller;
    std::int32_t epoch;
};
struct TopicCreated {
    std::string topic;
    std::int32_t partitions;
    std::int32_t replication_factor;
};
struct TopicDeleted {
    std::string topic;
};
struct PartitionsAdded {
    std::string topic;
    std::int32_t partitions; ///< The new partition count.
};
struct TopicConfigChanged {
    std::string topic;
    std::string key;
    std::optional<std::string> value; ///< Unset if the override was deleted.
};
struct LogDirFailed {
    std::int32_t node;
    std::string path;
    std::string reason;
};

enum class LeaderChangeReason {
    unknown,
    broker_fenced,
    broker_shutdown,
    broker_returned, ///< A replica of an offline partition came back online.
    preferred_election,
    unclean_election, ///< records may be lost
    reassignment,
};
/// The leader of a partition changed. -1 means no leader.
struct LeaderChanged {
    std::string topic;
    std::int32_t partition;
    std::int32_t from;
    std::int32_t to;
    std::int32_t epoch;
    LeaderChangeReason reason = LeaderChangeReason::unknown;
};

enum class IsrChangeReason {
    unknown,
    fell_behind, ///< It lagged for longer than replica.lag.time.max.ms.
    caught_up,
    broker_fenced,
    broker_shutdown,
    unclean_shutdown, ///< The broker restarted after an unclean shutdown (KIP-966).
    unclean_election,
    reassignment,
};
struct IsrChanged {
    std::string topic;
    std::int32_t partition;
    std::vector<std::int32_t> before;
    std::vector<std::int32_t> after;
    IsrChangeReason reason = IsrChangeReason::unknown;
    std::int32_t leader = -1;
};
/// A replica truncated its log because it diverged from the leader's.
struct ReplicaTruncated {
    std::string topic;
    std::int32_t partition;
    std::int32_t broker;
    std::int64_t from; ///< The log end offset before the truncation.
    std::int64_t to;
    std::int32_t leader_epoch = -1; ///< The epoch of that leader.
    /// The leadership was handed over in order, and no producer was told that these records were written.
    bool planned = false;
};
/// A new leader lacks committed records, so they are lost.
struct RecordsLost {
    std::string topic;
    std::int32_t partition;
    std::int32_t broker; ///< The new leader.
    std::int64_t from;   ///< The offset of the first lost record.
    std::int64_t records;
};
struct FaultStarted {
    FaultRow fault;
};
struct FaultLifted {
    FaultRow fault;
};
enum class ReassignmentStep { started, completed, cancelled };
struct ReassignmentChanged {
    std::string topic;
    std::int32_t partition;
    ReassignmentStep step;
    std::vector<std::int32_t> replicas; ///< The target assignment, or the kept one after a cancellation.
};
struct BrokerConfigChanged {
    std::optional<std::int32_t> broker; ///< Unset for the cluster-wide default.
    std::string key;
    std::optional<std::string> value; ///< Unset if the override was deleted.
};
enum class MaintenanceStep { started, restarting, back_in_sync, finished, stopped };
struct MaintenanceChanged {
    MaintenanceStep step;
    std::optional<std::int32_t> broker;
};
struct BrokerAdded {
    std::int32_t broker;
    std::string az;
};
struct BrokerRemoved {
    std::int32_t broker;
};
/// The document, the data folder and the metadata log were inconsistent at startup.
struct StartupFindingReported {
    Finding finding;
};

/// A load generator changed its state.
struct LoadGeneratorChanged {
    std::string name;
    LoadGeneratorState state;
};

using EventBody = std::variant<ClusterStateChanged, BrokerStateChanged, ControllerElected, TopicCreated,
                               TopicDeleted, PartitionsAdded, TopicConfigChanged, LogDirFailed, LeaderChanged,
                               IsrChanged, ReplicaTruncated, RecordsLost, FaultStarted, FaultLifted,
                               ReassignmentChanged, BrokerConfigChanged, MaintenanceChanged, BrokerAdded,
                               BrokerRemoved, StartupFindingReported, LoadGeneratorChanged, GroupRebalanced,
                               GroupCoordinatorLoaded, AccessRefused, AlarmChanged, BrokerRecovery>;

struct Event {
    std::int64_t time_ms = 0; ///< wall time
    EventBody body;
};

} // namespace api
