#pragma once
// The share coordinator for one partition of `__share_group_state` (KIP-932). It persists the delivery state
// of share-partitions, so that a new leader can continue where the old one stopped. It is sans-IO: call a
// request method, carry out what take_ready() returns, report each append with stored(), and call tick() at
// next_deadline().
//
// Each share-partition has one write in flight at a time; later requests are queued. The log is not
// compacted. When it has many obsolete records, every state is written again as a snapshot and the older
// records are deleted (Ready::mark_end, Ready::delete_marked).
// Thread: the event loop of the owning node.

#include "base/clock.h"
#include "kafka/shares/partition_state.h"

#include <deque>
#include <functional>
#include <map>
#include <utility>

namespace shares {

class Coordinator {
public:
    struct Now {
        base::Instant instant{};
        base::TimestampMs wall = 0;
    };
    /// Broker settings share.coordinator.*, with Kafka's defaults.
    struct Settings {
        std::int32_t changes_per_snapshot = 500;                 ///< snapshot.update.records.per.snapshot
        base::Duration write_timeout = std::chrono::seconds(5);  ///< write.timeout.ms
        base::Duration prune_interval = std::chrono::minutes(5); ///< state.topic.prune.interval.ms
    };
    using Token = std::uint64_t; ///< The caller's id for a request.
    /// The result of any request. Only read() fills in the state.
    using Result = wire::ReadShareGroupStateResponse::PartitionResult;
    struct OutgoingResponse {
        Token token = 0;
        Result result;
    };
    struct Append {
        std::uint64_t id = 0;
        std::vector<records::KeyValue> records;
    };
    /// The work that the caller must carry out, in this order.
    struct Ready {
        bool mark_end = false; ///< Remember the current log end offset.
        std::vector<Append> append;
        bool delete_marked = false; ///< Delete the records before the remembered offset.
        std::vector<OutgoingResponse> responses;
    };
    /// Returns whether the partition exists in the cluster.
    using Exists = std::function<bool(const base::TopicId& topic, std::int32_t partition)>;

    Coordinator(Settings settings, Exists exists)
        : settings_(settings), partition_exists_(std::move(exists)) {}

    // ---- the log

    /// Replays one committed record; call before loaded(). Error: CORRUPT_MESSAGE.
    base::Result<> replay(base::Bytes key, std::optional<base::Bytes> value);
    void loaded(const Now& now);
    void stored(const Now& now, std::uint64_t id, kafka::ErrorCode code);

    // ---- requests; responses come from take_ready(). Errors: INVALID_REQUEST, UNKNOWN_TOPIC_OR_PARTITION.

    /// Creates or resets the state. A `start` of -1 lets the partition leader choose the start offset.
    /// `log_epoch` is the leader epoch of the log that `start` refers to. Error: FENCED_STATE_EPOCH.
    void initialize(const Now& now, Token token, const ShareKey& key, std::int32_t state_epoch,
                    std::int64_t start, std::int32_t log_epoch = -1);
    /// Reads the state and fences leaders with older epochs. Error: FENCED_LEADER_EPOCH.
    void read(const Now& now, Token token, const ShareKey& key, std::int32_t leader_epoch);
    /// Errors of write(): FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH.
    using Change = wire::WriteShareGroupStateRequest::PartitionData;
    void write(const Now& now, Token token, const ShareKey& key, const Change& change);
    void remove(const Now& now, Token token, const ShareKey& key);

    /// Returns the state without its batches.
    wire::ReadShareGroupStateSummaryResponse::PartitionResult summary(const ShareKey& key) const;

    // ---- timers and external events

    /// Deletes the state that any group has for the topic.
    void topic_deleted(const Now& now, const base::TopicId& topic);
    void tick(const Now& now);
    base::Instant next_deadline() const;
    /// Stops coordinating this partition. Pending requests fail with NOT_COORDINATOR.
    void resign();
    Ready take_ready() { return std::exchange(ready_, {}); }
    std::size_t size() const { return partitions_.size(); }

private:
    struct Entry;
    /// The record to write and the result to send afterwards. Without a record, the result is sent at once.
    struct Decision {
        Result result;
        std::optional<StateRecord> record;
    };
    using Decide = std::function<Decision(const Now& now, const ShareKey& key, const Entry& entry)>;
    struct Request {
        Token token = 0; ///< 0 for an internal request.
        Decide decide;
        bool prunes = false; ///< A snapshot that is written for pruning.
    };
    struct Entry {
        std::optional<PartitionState> state; ///< The committed state.
        std::int32_t leader_epoch = -1;      ///< The highest epoch seen.
        std::int32_t changes = 0;            ///< Updates since the last snapshot.
        bool writing = false;
        std::deque<Request> waiting;
    };
    struct Writing {
        StateRecord record;
        std::optional<OutgoingResponse> answer;
        base::Instant deadline;
        bool prunes = false;
    };

    void submit(const Now& now, const ShareKey& key, Request request);
    void process_queue(const Now& now, const ShareKey& key);
    void apply_record(const StateRecord& record);
    void respond(Token token, Result result);
    void refuse_waiting(const ShareKey& key, kafka::ErrorCode code);
    Decision change(const Now& now, const ShareKey& key, const Entry& entry, StateChange change) const;
    kafka::ErrorCode check_partition(const ShareKey& key) const;
    void snapshot_all(const Now& now);
    void on_snapshot_done(bool committed);

    Settings settings_;
    Exists partition_exists_;
    std::map<ShareKey, Entry> partitions_;
    std::map<std::uint64_t, Writing> pending_writes_;
    std::uint64_t next_id_ = 1;
    std::uint64_t records_since_prune_ = 0; ///< Records appended since the log was last pruned.
    base::Instant prune_at_ = base::Instant::max();
    std::size_t pending_snapshots_ = 0; ///< Snapshots to write before the old records can be deleted.
    bool all_snapshots_stored_ = true;
    Ready ready_;
};

} // namespace shares
