#pragma once
// One partition replica on this broker: its log and its leader or follower state, as assigned by the metadata
// log. The log's folder is created on the first append. Thread: the node's loop.

#include "api/commands/wire_commands.h"
#include "base/clock.h"
#include "kafka/broker/coordinators/transaction_end.h"
#include "kafka/broker/quotas/rate_meter.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/metadata/image.h"
#include "kafka/records/validate.h"
#include "kafka/replica/follower.h"
#include "kafka/replica/leader.h"
#include "kafka/storage/log.h"
#include "kafka/storage/log_dir.h"
#include "kafka/wire/messages/fetch.h"

#include <deque>
#include <memory>
#include <optional>

namespace broker {

/// The result of appending one produced batch.
struct Produced {
    kafka::ErrorCode code = kafka::ErrorCode::none;
    std::string message;
    std::vector<records::RecordError> record_errors;
    std::int64_t base_offset = -1;
    std::int64_t log_append_time = -1;
    std::int64_t log_start_offset = -1;
    std::int64_t bytes = 0; ///< Bytes accepted; 0 for a duplicate.
    std::int32_t records = 0;
    /// The batch is staged but not yet written. Its final result is delivered later under the waiter's id.
    bool waits = false;
};

struct ProduceOptions {
    std::int16_t acks = 1;
    std::int16_t version = 0;
    replica::WaiterId waiter = 0;
    base::Instant deadline{};
    /// For a local coordinator's batch: sequence numbers are not checked, but a stale producer epoch is
    /// rejected.
    bool skip_sequence_check = false;
};

class LogCreator;

/// State shared by all partitions of one broker. It outlives them.
struct PartitionContext {
    base::BrokerId self;
    storage::LogDir& dir;
    const base::Clock& clock;
    const replica::ActiveBrokers& active;
    base::Duration lag_max = std::chrono::seconds(30); ///< replica.lag.time.max.ms
    /// Creates log folders in the background. If null, the first write creates the folder synchronously.
    LogCreator* creator = nullptr;
    const base::Clock& lag_clock = clock; ///< Measures `lag_max`; a broker passes its net::LivenessClock.
    base::TimestampMs restored_ms = 0;    ///< As in node::Config.
};

/// Extracts the fields of the partition's metadata that replication needs.
replica::Assignment assignment_of(const metadata::PartitionInfo& info);

class Partition {
public:
    Partition(storage::TopicPartition name, base::TopicId id, const PartitionContext& context);
    ~Partition();

    const storage::TopicPartition& name() const { return name_; }
    const base::TopicId& topic_id() const { return id_; }
    replica::TopicPartitionId key() const { return {id_, name_.partition.value}; }

    /// The actions that the broker must take after a call.
    struct Effects {
        std::vector<replica::CompletedProduce> completed; ///< Produce requests that now have a result.
        std::optional<replica::Proposal> propose;         ///< An ISR change to send in AlterPartition.
        bool high_watermark_moved = false;                ///< If set, fetch sessions must be notified.
        std::int64_t readable_bytes = 0;                  ///< bytes that became readable for consumers
        std::optional<base::Error> refused; ///< a disk error: not all staged batches were written
    };

    /// Takes over a log found at startup, with its checkpointed high watermark.
    void adopt(std::unique_ptr<storage::Log> log);
    Effects configure(const metadata::EffectiveTopicConfig& config);
    const metadata::EffectiveTopicConfig& config() const { return config_; }

    // ---- roles

    /// Becomes leader, or updates the leader's assignment. Staged batches are first written in their own
    /// epoch.
    Effects lead(const replica::Assignment& assignment);
    /// Becomes a follower of `assignment.leader`, which may be no_broker. Staged batches are written, and all
    /// pending produces fail with NOT_LEADER_OR_FOLLOWER.
    Effects follow(const replica::Assignment& assignment);
    /// Gives up leadership before the replica is removed. Pending produces fail as in follow().
    Effects resign();
    bool leads() const { return leader_.has_value(); }
    /// The current leader epoch, or -1 before the first assignment.
    base::LeaderEpoch leader_epoch() const { return assignment_.leader_epoch; }
    const replica::Assignment& assignment() const;
    /// Null unless this replica leads. Read-only: changes go through this class.
    const replica::Leader* leader() const { return leader_ ? &*leader_ : nullptr; }
    /// Null unless this replica follows a leader.
    const replica::Follower* follower() const { return follower_ ? &*follower_ : nullptr; }

    // ---- as leader. REQUIRES: leads()

    /// Checks a batch and stages it. `records` may be changed in place.
    Produced append(const base::Buffer& records, const ProduceOptions& options);
    /// Like append(), for a batch that was already validated against rules().
    Produced append_validated(records::Validated checked, const ProduceOptions& options);
    /// The topic's validation rules for a batch in a Produce request of this version.
    records::ProduceRules rules(std::int16_t version) const;
    /// Stages the marker that ends a producer's transaction in this partition. Errors:
    /// INVALID_PRODUCER_EPOCH, TRANSACTION_COORDINATOR_FENCED, NOT_ENOUGH_REPLICAS.
    Produced append_marker(const TransactionEnd& end, const ProduceOptions& options);
    /// Whether this transactional batch is neither a duplicate nor part of a transaction that is open in this
    /// partition. Such a batch must be verified with its coordinator.
    bool begins_transaction(const records::BatchHeader& header) const;
    /// Whether the producer's open transaction began under an earlier leader epoch. After a power loss, the
    /// coordinator may have lost that transaction and given its producer epoch to another producer (decision
    /// 0048).
    bool inherited_transaction(base::ProducerId producer, std::int16_t epoch) const;
    /// Whether the producer has an open transaction older than `epoch`. Its next batch or marker aborts it.
    bool has_hanging_transaction(base::ProducerId producer, std::int16_t epoch) const;
    bool has_staged() const { return !staged_.empty(); }
    /// Starts creating the log's folder if necessary. If this returns true, write only after LogCreator is
    /// done.
    bool awaits_folder();
    /// Writes all staged batches in one call, creating the folder if necessary. A disk error fails them. May
    /// be called in any role.
    Effects write_staged();
    /// Records a follower's fetch; see replica::Leader::fetched. REQUIRES: the epochs were checked, the logs
    /// do not diverge, and the offset is within the log.
    Effects fetched_by(const replica::Leader::FollowerFetch& fetch);
    Effects check_isr();
    /// Commits what awaits_sync() has held back.
    Effects on_synced();
    Effects proposal_accepted(std::uint64_t id, const replica::Assignment& committed);
    Effects proposal_failed(std::uint64_t id, kafka::ErrorCode code);
    Effects expire_produces(base::Instant now);
    base::Instant next_produce_deadline() const;
    /// Deletes the records before `offset` (-1: the high watermark) and returns the new log start offset.
    /// REQUIRES: nothing is staged.
    base::Result<base::Offset> delete_records(std::int64_t offset);

    // ---- as follower. REQUIRES: follower()

    /// The position from which to fetch next.
    replica::FetchState fetch_state() const;
    struct Replicated {
        kafka::ErrorCode code = kafka::ErrorCode::none; ///< The leader's error, or a local one.
        std::string detail;
        std::int64_t bytes = 0; ///< Bytes appended.
        std::int64_t records = 0;
        /// The log was truncated. LogDir::checkpoint_job must run before the next response is applied,
        /// because the old recovery point covers bytes that no longer exist.
        bool truncated = false;
        base::Offset truncated_to{-1};
        bool high_watermark_moved = false;
        std::int64_t readable_bytes = 0;
        bool awaits_folder = false;       ///< Nothing was applied: fetch again once the folder exists.
        bool restart_from_remote = false; ///< Nothing was applied: the TierStateMachine must take over.
    };
    /// Applies the leader's response to the fetch `sent`: truncates, or validates and appends, then adopts
    /// the log start offset and high watermark. Stale responses are ignored. An error pauses only this
    /// partition, until follower()->fetch_at().
    Replicated append_fetched(const replica::FetchState& sent,
                              const wire::FetchResponse::PartitionData& response);
    /// Call this after the TierStateMachine has replaced the log.
    void on_log_replaced();

    // ---- the log

    /// The end offsets of this log's epochs. The current epoch ends at the log end.
    const replica::LogView& view() const { return view_; }
    /// The first offset in either tier.
    base::Offset log_start() const;
    /// The first offset that log() can read. Earlier records are in the remote tier (KIP-405).
    base::Offset local_log_start() const { return log_ ? log_->local_log_start_offset() : base::Offset(0); }
    /// Raises the log start offset, at most to the high watermark, in any role and even with staged batches.
    /// It is durable after the next checkpoint of the LogManager.
    void advance_log_start(base::Offset offset);
    base::Offset log_end() const;
    /// The offset up to which consumers may read.
    base::Offset high_watermark() const { return leader_ ? leader_->high_watermark() : high_watermark_; }
    /// The limit for read_committed consumers: no open transaction begins before it.
    base::Offset last_stable_offset() const {
        return log_ ? log_->last_stable_offset(high_watermark()) : high_watermark();
    }
    std::int64_t size() const;
    /// Whether written records must be synced to disk before this replica commits or acknowledges them. Only
    /// `__remote_log_metadata` requires that (decision 0102).
    bool awaits_sync() const { return syncs_before_commit_ && commit_limit() < log_end(); }
    /// Null until the first write.
    storage::Log* log() { return log_.get(); }
    const storage::Log* log() const { return log_.get(); }
    std::unique_ptr<storage::Log> release_log() { return std::move(log_); }

    /// Records whether a read at this offset succeeded. Returns true if unreadable() has changed.
    bool record_read_result(base::Offset from, bool good) {
        const bool before = unreadable();
        if (!good) unreadable_at_ = from;
        if (good && unreadable_at_ == from) unreadable_at_.reset();
        return before != unreadable();
    }
    bool unreadable() const { return unreadable_at_ && *unreadable_at_ >= log_start(); }

    RateMeter& bytes_in() { return bytes_in_; }
    RateMeter& records_in() { return records_in_; }
    std::int64_t last_record_ms() const { return last_record_ms_; }
    std::int64_t bytes_out = 0;    ///< Bytes sent to consumers.
    base::Offset weak_acks_end{0}; ///< The offset after the last record produced with acks=0 or acks=1.
    std::optional<api::Compacted> compacted; ///< The result of the last compaction.

private:
    struct Staged {
        ProduceOptions options;
        base::Offset end; ///< offset after the batch
        std::int64_t bytes;
        std::int64_t records = 0; ///< 0 for a marker or a duplicate
    };
    class View final : public replica::LogView {
    public:
        explicit View(const Partition& partition) : partition_(partition) {}
        base::Offset log_start() const override { return partition_.log_start(); }
        base::Offset local_log_start() const override { return partition_.local_log_start(); }
        base::Offset log_end() const override { return partition_.log_end(); }
        base::LeaderEpoch latest_epoch() const override;
        replica::EpochEnd end_of(base::LeaderEpoch requested) const override;

    private:
        const Partition& partition_;
    };
    /// A batch that is written but not yet readable by consumers.
    struct Uncommitted {
        base::Offset end;
        std::int64_t bytes;
    };

    Produced handle_duplicate(const storage::ProducerState::Duplicate& duplicate,
                              const ProduceOptions& options, Produced produced);
    base::Result<storage::Log*> writable_log();
    void abort_hanging_transaction(base::ProducerId producer, std::int16_t epoch);
    bool create_folder(base::LeaderEpoch first);
    bool is_creating_folder() const;
    base::Offset commit_limit() const;
    void add(Effects& effects, replica::Effects core);
    void track_uncommitted(base::Offset end, std::int64_t bytes);
    std::int64_t take_readable_bytes();
    base::Result<> truncate_log(const replica::FollowerStep& step, Replicated& done);
    base::Result<> append_replicated_records(const wire::Records& records, base::LeaderEpoch epoch,
                                             Replicated& done);
    base::Result<> append_replicated_batch(storage::Log& log, const base::Buffer& batch,
                                           const records::BatchHeader& header, Replicated& done);
    void adopt_leader_offsets(const wire::FetchResponse::PartitionData& response, Replicated& done);

    storage::TopicPartition name_;
    base::TopicId id_;
    const PartitionContext& context_;
    const bool syncs_before_commit_;
    metadata::EffectiveTopicConfig config_;
    std::unique_ptr<storage::Log> log_;
    View view_{*this};
    replica::Assignment assignment_;
    std::optional<replica::Leader> leader_;
    std::optional<replica::Follower> follower_;
    base::Offset high_watermark_{0}; ///< Used while this replica is not the leader.
    std::vector<Staged> staged_;
    std::deque<Uncommitted> uncommitted_;
    /// The last stable offset at the last wake-up, if an open transaction held it below the high watermark.
    std::optional<base::Offset> blocked_stable_offset_;
    RateMeter bytes_in_;
    RateMeter records_in_;
    std::int64_t last_record_ms_ = base::no_timestamp;
    std::optional<base::Offset> unreadable_at_;
};

} // namespace broker
