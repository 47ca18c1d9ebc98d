#pragma once
// Commands and rows of the load generators. Each is one producer or one member of a consumer group, and uses
// a real Kafka client. Counters run from the generator's start. Values only; any thread.

#include "api/commands/command.h"
#include "api/rows/compression.h"
#include "serde/templates/record_template.h"

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace api {

/// A producer's delivery guarantee.
enum class Delivery {
    plain,         ///< A retried batch may be written twice.
    idempotent,    ///< Exactly once and in order, within one producer session.
    transactional, ///< Idempotent, and each transaction is atomic.
};

struct ProducerPlan {
    static constexpr std::int32_t min_size = 32;
    static constexpr std::int32_t max_size = 10 << 20;
    std::string topic;
    std::int64_t rate = 100;  ///< Records per second; 0 means unlimited.
    std::int32_t size = 0;    ///< The value size in bytes; 0 means no padding.
    std::int32_t keys = 1000; ///< The distinct keys of sample orders; 0 means null keys.
    std::int16_t acks = -1;   ///< -1 means all, which idempotent and transactional delivery require.
    Compression compression = Compression::none;
    Delivery delivery = Delivery::idempotent;
    std::int32_t timeout_ms = 120'000; ///< delivery.timeout.ms
    /// If set, its latest schema encodes the template's values. Without a template, they are random.
    std::string value_subject;
    std::string template_name{}; ///< Empty for sample orders.
    bool operator==(const ProducerPlan&) const = default;
};

struct ConsumerPlan {
    std::string group;
    std::vector<std::string> topics;
    std::string assignor = "range";   ///< "range", "roundrobin" or "cooperative-sticky".
    std::int32_t delay_ms = 0;        ///< The simulated processing time per record.
    std::int32_t session_ms = 45'000; ///< session.timeout.ms; brokers require at least 6 s by default.
    bool from_beginning = true;       ///< auto.offset.reset=earliest
    bool operator==(const ConsumerPlan&) const = default;
};

using LoadGeneratorPlan = std::variant<ProducerPlan, ConsumerPlan>;

enum class LoadGeneratorState {
    starting, ///< Waiting for its topic, or joining its group.
    running,
    paused,
    stopping, ///< Flushing its records, or leaving its group.
    stopped,
    killed, ///< As with `kill -9`: no flush, no commit and no LeaveGroup.
    failed, ///< Its client reported a fatal error; see `errors`.
};
/// Whether the load generator stays inactive until it is started again.
constexpr bool has_ended(LoadGeneratorState state) {
    return state >= LoadGeneratorState::stopped;
}

/// An error reported by the client library, in its original wording.
struct LoadGeneratorError {
    std::string what;   ///< "Broker: Not enough in-sync replicas"
    std::string detail; ///< The detail of the latest occurrence; may be empty.
    std::int64_t count = 0;
    std::int64_t last_ms = 0; ///< wall time
};

/// A partition that a consumer has been assigned.
struct AssignedPartition {
    std::string topic;
    std::int32_t partition = 0;
    std::int64_t position = -1; ///< The next offset to read, or -1 if not known yet.
};

struct LoadGeneratorKey {
    std::int32_t id = 0;
    auto operator<=>(const LoadGeneratorKey&) const = default;
};

struct LoadGeneratorRow {
    static constexpr std::size_t max_errors = 8;
    std::int32_t id = 0;
    std::string name; ///< its client.id
    LoadGeneratorPlan plan;
    LoadGeneratorState state = LoadGeneratorState::starting;
    std::int64_t started_ms = 0;  ///< wall time
    std::int64_t reported_ms = 0; ///< The wall time of these statistics.
    double rate = 0;              ///< Records acknowledged or consumed in the last second.

    // ---- producers
    std::int64_t sent = 0; ///< Passed to the client. Records neither acknowledged nor failed are in flight.
    std::int64_t acknowledged = 0;
    std::int64_t failed = 0;

    // ---- consumers, which identify records by the sequence numbers that load generators write
    std::int64_t read = 0;
    std::int64_t read_again = 0;    ///< Records that a member of the group had already read.
    std::int64_t written_twice = 0; ///< Duplicate records in the log.
    /// Acknowledged records that the group never read, although it has read later ones.
    std::int64_t missing = 0;
    std::vector<AssignedPartition> partitions;

    /// Latency over the last ten seconds: from send to acknowledgement for a producer, and from the record's
    /// timestamp to its delivery for a consumer.
    std::optional<std::int64_t> p50_us, p99_us;
    std::vector<LoadGeneratorError> errors; ///< Most recent first.
};

// ---- commands

/// Response: Done, or Failed if the plan is invalid.
struct StartLoadGenerators {
    static constexpr std::int32_t max_count = 20; ///< The maximum number of load generators at a time.
    std::string name; ///< A number from 1 is appended if `count` is more than one.
    LoadGeneratorPlan plan;
    std::int32_t count = 1;
    std::vector<serde::RecordTemplate> templates{}; ///< Of a scenario. They hide those of the cluster.

    Impact impact() const;
};

enum class LoadGeneratorAction {
    pause, ///< Stays connected and in its group, but neither produces nor consumes.
    resume,
    stop,      ///< Shuts down cleanly: flushes, commits and leaves the group.
    kill,      ///< Like `kill -9`.
    start,     ///< Restarts an ended generator with the same plan and zeroed counters.
    forget,    ///< Removes an ended generator.
    set_delay, ///< Changes a consumer's processing time, without a rebalance.
};
struct ControlLoadGenerator {
    std::int32_t id = 0;
    LoadGeneratorAction action = LoadGeneratorAction::pause;
    std::int32_t delay_ms = 0; ///< For set_delay; see ConsumerPlan.

    Impact impact() const;
};

using LoadGeneratorCommands = base::TypeList<StartLoadGenerators, ControlLoadGenerator>;
template <base::ListedIn<LoadGeneratorCommands> T>
inline constexpr bool is_command<T> = true;

} // namespace api
