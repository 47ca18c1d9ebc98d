// Commands and responses for request capture, fault rules, the client list and log segment inspection. Values
// only; any thread.
#pragma once

#include "api/commands/client_health.h"
#include "api/commands/command.h"
#include "api/rows/compression.h"
#include "api/rows/faults.h"
#include "base/bytes.h"

#include <map>
#include <optional>

namespace api {

/// The attributes by which brokers distinguish client applications.
struct ClientName {
    std::string id;                ///< client.id
    std::string software, version; ///< From ApiVersions (KIP-511); empty if not sent.
    std::string listener, principal;
    /// These tell apart the clients that have no ID of their own (is_default_client_id). `process` is 0
    /// unless the client is a process of the same user on this machine.
    std::string host;
    std::int32_t process = 0;
    auto operator<=>(const ClientName&) const = default;
};

/// The phases of a request in nanoseconds. They correspond to Kafka's RequestQueueTimeMs, LocalTimeMs,
/// RemoteTimeMs, ResponseQueueTimeMs and ResponseSendTimeMs.
struct LatencySplit {
    std::int64_t queue = 0; ///< Received but not yet handled.
    std::int64_t handling = 0;
    std::int64_t waiting = 0; ///< Waiting for the log, replicas, records or other group members.
    std::int64_t behind = 0;  ///< Queued behind earlier responses on the same connection.
    std::int64_t sending = 0;
    std::int64_t total() const { return queue + handling + waiting + behind + sending; }
};

/// A request or response after TLS decryption, without its length prefix.
struct Frame {
    enum class Kept {
        whole,
        records_cut, ///< Long record batches are truncated, and the lengths adjusted.
        beginning,
        header, ///< Only the header, because the body may contain secrets.
    };
    std::int64_t size = 0; ///< The size on the wire in bytes; 0 if no frame was sent.
    Kept kept = Kept::whole;
    std::vector<base::Byte> bytes;
};

/// A captured request and its response.
struct Exchange {
    std::uint64_t number = 0; ///< A sequence number, assigned in order of completion.
    std::int64_t time_us = 0; ///< When the request was read, in microseconds since 1970.
    std::int32_t broker = 0;
    ClientName client;
    bool of_node = false; ///< The request came from another broker.
    std::string from, to; ///< "127.0.0.1:50712"
    std::int16_t api = 0, version = 0;
    LatencySplit latency;
    bool broken_off = false; ///< The connection closed before the response was sent.
    std::uint64_t rule = 0;  ///< The FaultKey of the fault rule that it triggered, if any.
    Frame request, response;
    // Values parsed from the frames:
    std::vector<std::string> topics;                 ///< The first few topics in the request.
    kafka::ErrorCode error = kafka::ErrorCode::none; ///< The first error in the response.
    std::int32_t throttle_ms = 0;
};

/// Selects the requests to capture. An empty filter field matches everything.
struct CaptureScope {
    std::int32_t broker = 0;
    std::string client; ///< A substring of the client ID.
    bool nodes = false; ///< Include inter-broker requests.
    bool operator==(const CaptureScope&) const = default;
};

// ---- commands

/// Starts or renews a capture for a limited time, so that it ends if its reader dies. Response: a
/// WireResponse without exchanges.
struct StartCapture {
    using Response = struct WireResponse;
    static constexpr Effect effect = Effect::reads;
    std::uint64_t reader = 0; ///< Any number that is unique among the readers.
    CaptureScope scope;
    std::int32_t for_ms = 10'000; ///< 0 stops the capture.
};

/// Reads captured requests.
struct ReadWire {
    using Response = struct WireResponse;
    static constexpr Effect effect = Effect::reads;
    CaptureScope scope;
    std::int16_t api = -1;
    std::string topic;   ///< A substring of the topic name.
    bool errors = false; ///< Return only failed requests.
    std::uint64_t after = 0;
    std::int32_t limit = 500;
    bool newest = false; ///< If more than `limit` match, return the last ones instead of the first.
};

/// Returns the exchange and, for a Produce, the fetches that replicated and confirmed its records.
struct FollowExchange {
    using Response = struct WireResponse;
    static constexpr Effect effect = Effect::reads;
    std::uint64_t number = 0;
};

/// Adds a fault rule, which LiftFault removes. Response: RulesResponse with the new rule.
struct AddRule {
    using Response = struct RulesResponse;
    static constexpr Effect effect = Effect::destroys;
    FaultRule rule;
};

struct DescribeRules {
    using Response = struct RulesResponse;
    static constexpr Effect effect = Effect::reads;
};
struct DescribeClients {
    using Response = struct ClientsResponse;
    static constexpr Effect effect = Effect::reads;
};

/// Inspects the segment files of one replica.
struct ReadLogFiles {
    using Response = struct LogFilesResponse;
    static constexpr Effect effect = Effect::reads;
    static constexpr std::size_t page = 500;
    std::string topic;
    std::int32_t partition = 0;
    std::int32_t broker = 0;
    std::int64_t segment = -1; ///< The base offset. If no such segment exists, the newest is used.
    std::int64_t position = 0; ///< The file position of the first batch to return.
};

// ---- responses

struct WireResponse {
    std::vector<Exchange> exchanges;
    std::uint64_t last = 0;   ///< The last exchange number that was searched.
    std::uint64_t missed = 0; ///< Exchanges after `after` that the ring buffer has already dropped.
};

struct RuleStatus {
    FaultKey key;
    FaultRule rule;
    std::int64_t matched = 0, triggered = 0; ///< Request counts.
};

struct RulesResponse {
    std::vector<RuleStatus> rules;
};

/// A warning about a client's configuration or behaviour.
struct ClientFinding {
    enum class Kind {
        no_acks_all,     ///< `amount` is its acks setting.
        old_protocol,    ///< It uses the old version `amount` of the API `subject`.
        tiny_batches,    ///< Each of its `amount` batches per second holds one record.
        rebalance_storm, ///< The group `subject` rebalanced `amount` times in a minute.
    };
    Kind kind = Kind::no_acks_all;
    std::string subject;
    std::int64_t amount = 0;
};

/// How a client has produced recently, or what the newest batches of a topic tell.
struct ProducerStats {
    std::int64_t records = 0, batches = 0;
    std::optional<std::int64_t> bytes{}; ///< As stored, so after compression.
    std::optional<double> record_rate{};
    std::vector<Compression> compression{};
    std::optional<std::int16_t> acks{};
    /// Batches that were refused with a retriable error, or that the log had already.
    std::optional<std::int64_t> retries{};
    /// From reading a Produce request to sending its response.
    std::optional<std::int64_t> latency_p50_us{}, latency_p99_us{};
    /// By topic, and then indexed by partition. The partitions after the last one written are missing.
    std::map<std::string, std::vector<std::int64_t>> partition_records{};
};

/// One client, aggregated over all brokers. Rates cover the last second.
struct Client {
    ClientName name;
    std::string rack;                  ///< client.rack
    std::vector<std::int32_t> brokers; ///< The brokers it is connected to; empty if disconnected.
    std::int32_t connections = 0;
    std::int64_t seen_ms = 0;
    double request_rate = 0, bytes_in_rate = 0, bytes_out_rate = 0;
    std::int32_t throttle_ms = 0;
    std::vector<ClientFinding> findings;
    std::vector<std::string> groups; ///< Those that it recently took part in or committed to.
    ClientHealth health;
    std::optional<ProducerStats> producer{};
};

/// Includes clients that disconnected in the last five minutes.
struct ClientsResponse {
    std::vector<Client> clients;
};

struct SegmentFile {
    std::int64_t base_offset = 0;
    std::int64_t size = 0, modified_ms = 0;
    bool local = true;           ///< The broker has the file.
    std::string remote_location; ///< The path or URL of its copy in the remote tier, if it has one.
};

struct StoredBatch {
    std::int64_t position = 0, size = 0;
    std::int64_t base_offset = 0, last_offset = 0;
    std::int32_t records = 0; ///< Fewer than the offset range if the batch was compacted.
    std::int64_t max_timestamp_ms = -1;
    std::int32_t leader_epoch = -1;
    std::int64_t producer_id = -1;
    std::int32_t base_sequence = -1;
    std::string compression;
    std::string control; ///< "COMMIT" or "ABORT" for a control batch; empty for a data batch.
    bool transactional = false;
    bool crc_matches = true;
};

/// `value` is a file position in the offset index and a timestamp in the time index.
struct IndexEntry {
    std::int64_t offset = 0, value = 0;
};

struct Compacted {
    std::int64_t at_ms = 0;
    std::int64_t records_before = 0, records_after = 0;
    std::int64_t bytes_before = 0, bytes_after = 0;
};

struct LogFilesResponse {
    std::string folder;
    std::vector<SegmentFile> segments;
    std::int64_t segment = -1; ///< The base offset of the segment that the members below describe.
    std::vector<StoredBatch> batches;
    /// Entries for these batches; written on segment close.
    std::vector<IndexEntry> offset_index, time_index;
    std::int64_t next_position = -1;    ///< The position of the next batch, or -1 at the end of the segment.
    std::int64_t torn_at = -1;          ///< The position of an incomplete trailing batch, or -1.
    std::optional<Compacted> compacted; ///< The last compaction since the broker started.
    std::string remote_error;           ///< Why remote segments could not be listed or read.
};

using FaultRuleCommands = base::TypeList<AddRule>;
template <base::ListedIn<FaultRuleCommands> T>
inline constexpr bool is_command<T> = true;

using CaptureCommands =
    base::TypeList<StartCapture, ReadWire, FollowExchange, DescribeRules, DescribeClients, ReadLogFiles>;
template <base::ListedIn<CaptureCommands> T>
inline constexpr bool is_command<T> = true;

using CaptureResponses = base::TypeList<WireResponse, RulesResponse, ClientsResponse, LogFilesResponse>;
template <base::ListedIn<CaptureResponses> T>
inline constexpr bool is_response<T> = true;

} // namespace api
