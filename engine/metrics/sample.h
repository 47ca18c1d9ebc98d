// One second of a broker's measurements. The broker counts in plain members on its own loop and passes the
// sample by value, so the record path needs no atomics or locks. One owner at a time.
#pragma once

#include "api/commands/wire_commands.h"
#include "api/rows/rows.h"
#include "base/clock.h"
#include "base/error_code.h"
#include "metrics/histogram.h"

#include <array>

namespace metrics {

enum class Counter {
    bytes_in,
    records_in,
    bytes_out,
    replication_in,
    replication_out,
    produced_batches,
    failed_batches,
    fetched_partitions,
    failed_fetches,
    bytes_rejected,
    isr_shrinks,
    isr_expands,
    failed_isr_updates,
    unclean_elections,
    connections_opened,
    connections_closed,
    network_in,
    network_out,
    client_traffic,
    read_bytes,
    reads,
    read_ns,
    written_bytes,
    writes,
    write_ns,
    syncs,
    sync_ns,
    cpu_user_us,
    cpu_system_us,
    remote_copy_bytes,
    remote_copies,
    remote_copy_errors,
    remote_fetch_bytes,
    remote_fetches,
    remote_fetch_errors,
    remote_deletes,
    remote_delete_errors,
    end,
};

struct Counters {
    std::array<std::int64_t, static_cast<std::size_t>(Counter::end)> all{};
    std::int64_t& operator[](Counter which) { return all[static_cast<std::size_t>(which)]; }
    std::int64_t operator[](Counter which) const { return all[static_cast<std::size_t>(which)]; }
};

/// Latencies of one request type, in nanoseconds.
struct RequestTimes {
    enum Part { queue, local, remote, response_queue, response_send, total };
    static constexpr std::array<std::string_view, 6> names{"RequestQueueTimeMs", "LocalTimeMs",
                                                           "RemoteTimeMs",       "ResponseQueueTimeMs",
                                                           "ResponseSendTimeMs", "TotalTimeMs"};
    std::array<Histogram, names.size()> parts;
};

/// Throttling by one type of quota.
struct Throttling {
    static constexpr std::array<std::string_view, 3> names{"Produce", "Fetch", "Request"};
    std::int64_t times = 0, wait_ms = 0, bytes = 0;
    std::int32_t clients = 0; ///< Clients that are currently throttled.
};

/// The remote tier of a partition that this broker leads. Counts are totals since the replica was created.
struct RemoteLogSample {
    std::int64_t size = 0, segments = 0, copy_lag_bytes = 0, copy_lag_segments = 0;
    std::int64_t copy_bytes = 0, copies = 0, copy_errors = 0;
    std::int64_t fetch_bytes = 0, fetches = 0, fetch_errors = 0;
};

/// The load of a broker's tiered storage threads.
struct RemoteThreadsSample {
    double tasks_idle = 1, readers_idle = 1; ///< Shares of the time, from 0 to 1.
    std::int32_t queued_reads = 0;
};

/// The current state of one replica.
struct ReplicaSample {
    bool leads = false;
    std::int32_t replicas = 0, in_sync = 0, needed = 0;
    std::int64_t size = 0, segments = 0;
    std::int64_t log_start = 0, high_watermark = 0, log_end = 0;
    std::int64_t bytes_in = 0, records_in = 0, bytes_out = 0; ///< Since it was created on this broker.
    std::optional<api::Compacted> compacted;
    std::optional<RemoteLogSample> remote;
};

/// The offsets that consecutive fetches of one partition returned.
struct FetchedRange {
    std::int32_t partition = 0;
    std::int64_t from = 0, to = 0; ///< `to` is the offset after the last record.
    base::Instant began{};
};

/// What one client produced to one topic, or fetched from it.
struct FlowSample {
    std::int64_t records = 0, bytes = 0, errors = 0;
    kafka::ErrorCode last_error = kafka::ErrorCode::none;

    std::int64_t batches = 0;                                   ///< Produced.
    std::vector<std::int64_t> partition_records{};              ///< Produced, indexed by partition.
    std::map<std::int32_t, std::vector<FetchedRange>> ranges{}; ///< Fetched, by partition.
};

/// The records that a broker holds for the members of one share group.
struct ShareSample {
    std::int64_t in_flight = 0, redelivered = 0;
};

struct ClientSample {
    static constexpr std::size_t max_groups = 16, max_name_bytes = 255;
    using Flows = std::map<std::string, FlowSample>; ///< By topic.
    std::int32_t connections = 0;
    std::int64_t requests = 0, bytes_in = 0, bytes_out = 0;
    std::int32_t throttle_ms = 0;
    std::int64_t misdirected = 0;          ///< Partitions for which it sent a request with stale metadata.
    std::string unknown_topic;             ///< A topic that it looked up and that does not exist.
    bool auto_creates_topics = false;      ///< The broker's auto.create.topics.enable at that time.
    std::optional<std::int16_t> weak_acks; ///< Set if the client produced with acks=0 or acks=1.
    std::optional<std::int16_t> produce_version, fetch_version;
    std::string rack;
    std::uint8_t codecs = 0;            ///< A bit for each api::Compression that it produced with.
    std::int64_t retriable_batches = 0; ///< See api::ProducerStats::retries.
    Histogram produce_latency{};        ///< In nanoseconds.
    Flows produced, fetched;
    bool topics_truncated = false;
    std::vector<std::string> groups; ///< Those that it took part in or committed to.
    /// The brokers in the last metadata of topics that it received in this second. Empty if there was none.
    std::vector<std::int32_t> known_brokers;
    bool waits = false;   ///< It waits for a response from this broker, which is frozen or cut off.
    bool gave_up = false; ///< It has closed a connection on which it waited.
};

struct Sample {
    std::int32_t broker = 0;
    bool first = false;       ///< The first sample since the broker started.
    bool frozen = false;      ///< The broker is frozen, so only `clients` is set.
    std::int32_t seconds = 1; ///< More than 1 after a stall.
    Counters counters;
    std::map<std::string_view, RequestTimes> requests; ///< Keyed by Kafka's name, such as "FetchFollower".
    std::array<Throttling, Throttling::names.size()> throttling;
    std::int32_t connections = 0;
    std::int32_t fetch_sessions = 0, waiting_fetches = 0, waiting_produces = 0;
    bool log_dir_offline = false;
    std::optional<RemoteThreadsSample> remote_threads; ///< Set if tiered storage is on.
    std::vector<std::pair<api::PartitionKey, std::optional<ReplicaSample>>>
        replicas; ///< Changed replicas only. nullopt means removed.
    std::vector<std::pair<api::ClientName, ClientSample>> clients;
    std::map<std::string, ShareSample> share_groups{};
};

} // namespace metrics
