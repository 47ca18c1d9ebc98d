#pragma once
// Faults that the user injects into a local cluster. Values only; any thread.

#include <compare>
#include <cstdint>
#include <optional>
#include <string>

#include "base/error_code.h"

namespace api {

enum class NodeKind { broker, controller };

/// Identifies one node of a local cluster.
struct NodeRef {
    NodeKind kind = NodeKind::broker;
    std::int32_t id = 0;
    auto operator<=>(const NodeRef&) const = default;
};

/// In a local cluster, brokers have the IDs below this one.
inline constexpr std::int32_t first_controller_id = 101;
constexpr NodeRef local_node(std::int32_t id) {
    return {id < first_controller_id ? NodeKind::broker : NodeKind::controller, id};
}

/// The AZ name that stands for clients outside the cluster.
inline constexpr const char* outside = "";

/// The impairments of the traffic from one AZ to another.
struct LinkState {
    bool cut = false;            ///< All traffic is dropped silently.
    std::int32_t latency_ms = 0; ///< Added in each direction for which it is set.
    double loss = 0;             ///< Packet loss, 0 to 1. It appears as TCP retransmission delay.
    std::int64_t bandwidth = 0;  ///< Bytes per second; 0 means unlimited.
    bool ok() const { return *this == LinkState{}; }
    bool operator==(const LinkState&) const = default;
};

enum class DiskState {
    ok,
    slow,
    full,
    failed, ///< A log directory of an external broker is offline. It cannot be injected.
};
enum class RemoteStoreState { ok, slow, unavailable };

/// Makes brokers delay or fail matching client requests. An empty filter field matches everything.
struct FaultRule {
    /// Which matching requests trigger the rule: every `amount`th, only the `amount`th, or `amount` percent.
    enum class When { every, nth, percent };
    /// Whether the broker closes the connection, instead of handling the request or instead of responding.
    enum class Close : std::uint8_t { never, before_handling, after_handling };

    std::int16_t api = 0; ///< The API key.
    std::string topic;
    std::string client; ///< client.id
    std::int32_t broker = 0;
    std::int32_t delay_ms = 0; ///< Delays the request, and later ones on its connection.
    kafka::ErrorCode error = kafka::ErrorCode::none; ///< Returned instead of handling the request.
    Close close = Close::never;
    When when = When::every;
    std::int32_t amount = 1;
};

enum class FaultKind {
    node_killed,              ///< Sockets were reset and nothing was flushed. Lifted by starting the node.
    node_stopped,             ///< The user stopped the node cleanly. Lifted by starting it.
    node_frozen,              ///< The node does no I/O and runs no timers. Lifted by thawing it.
    az_cut,                   ///< `az` is isolated from other AZs and from clients. Lifted by healing it.
    link,                     ///< `link` applies to traffic from `az` to `to_az`.
    disk_slow,                ///< Each disk operation of the node takes `disk_delay_ms` longer.
    disk_full,                ///< Writes to the node's disk fail.
    power_lost,               ///< The node crashed and lost unsynced data. Lifted by starting it.
    rule,                     ///< The fault rule in `rule` is active.
    remote_store_slow,        ///< Each operation of the remote store takes `disk_delay_ms` longer.
    remote_store_unavailable, ///< Every operation of the remote store fails.
    volume_lost,              ///< The broker crashed and its folder was deleted. Lifted by starting it.
};

/// Whether the fault keeps its node down until the node is started.
constexpr bool stops_node(FaultKind kind) {
    return kind == FaultKind::node_killed || kind == FaultKind::node_stopped ||
           kind == FaultKind::power_lost || kind == FaultKind::volume_lost;
}

enum class RecoveryStep {
    detected,    ///< The broker has failed, and is replaced after `delay_ms`.
    replacing,   ///< Its replacement is starting.
    catching_up, ///< The replacement runs, but is not in all its ISRs yet.
    recovered,
    failed, ///< The replacement did not start. The next attempt follows after `delay_ms`.
};

/// The automatic recovery of one broker. It is also the event of each step.
struct BrokerRecovery {
    std::int32_t broker = 0;
    RecoveryStep step = RecoveryStep::detected;
    bool new_volume = false; ///< The replacement starts empty, and copies its replicas from the leaders.
    std::int64_t delay_ms = 0;
    std::string failure; ///< For `failed`.
};

/// Identifies one fault. Never reused within a session.
struct FaultKey {
    std::uint64_t id = 0;
    auto operator<=>(const FaultKey&) const = default;
};

/// One active fault.
struct FaultRow {
    FaultKey key;
    FaultKind kind = FaultKind::node_killed;
    std::optional<NodeRef> node; ///< Set for node and disk faults.
    std::string az;              ///< The isolated AZ, or the source AZ of a link.
    std::string to_az;           ///< The destination AZ of a link.
    LinkState link;
    std::int32_t disk_delay_ms = 0;
    std::int64_t since_ms = 0;
    FaultRule rule;
};

} // namespace api
