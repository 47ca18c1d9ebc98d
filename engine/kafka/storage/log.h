#pragma once
// One partition's log: an Apache Kafka `TOPIC-N` directory with segments of record batches in wire format.
// Appends are staged, then written with one system call per event loop iteration. Reads return whole batches
// without decoding them. Opening a log truncates a torn tail.
//
// Thread: the node's loop, except that FlushJob and DiskWork closures run concurrently on the disk pool.
// Sizes are bytes and times are Unix milliseconds. Errors are KAFKA_STORAGE_ERROR unless noted.

#include "kafka/records/batch.h"
#include "kafka/storage/compaction/compaction.h"
#include "kafka/storage/disk/disk_types.h"
#include "kafka/storage/epoch_cache.h"
#include "kafka/storage/log_config.h"
#include "kafka/storage/log_results.h"
#include "kafka/storage/open_files.h"
#include "kafka/storage/producer_state.h"
#include "kafka/storage/segment.h"
#include "kafka/storage/tail_cache.h"
#include "kafka/storage/topic_partition.h"
#include "kafka/storage/transaction_index.h"

#include "base/clock.h"
#include "base/types.h"
#include "base/uuid.h"

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace storage {

using base::LeaderEpoch;
using base::Offset;

class LogTiering;

class Log {
public:
    /// Opens and recovers the log in `folder`. A missing folder is created by the first write or by
    /// folder_job(), so empty partitions cost nothing on disk.
    static Result<std::unique_ptr<Log>> open(Disk& disk, const base::Clock& clock, fs::path folder,
                                             TopicPartition partition, LogConfig config, OpenOptions options);
    ~Log();
    Log(const Log&) = delete;
    Log& operator=(const Log&) = delete;

    const TopicPartition& partition() const { return partition_; }
    const LogConfig& config() const { return config_; }
    void set_config(const LogConfig& config);
    const fs::path& folder() const { return folder_; }
    const Recovery& recovery() const { return recovery_; }

    // ---- append

    /// Stages one batch and sets its offsets and `epoch` in place. It is not on disk or visible until
    /// write_staged(). REQUIRES: `batch` is validated, matches `header`, and has no other writer.
    AppendResult append(base::Buffer batch, records::BatchHeader header, LeaderEpoch epoch);
    /// Stages a batch that already has offsets, possibly with compaction gaps. Returns OFFSET_OUT_OF_RANGE if
    /// it begins before next_offset().
    Result<AppendResult> append_as_follower(base::Buffer batch, const records::BatchHeader& header);
    /// Writes the staged batches with one system call per segment. After an error, the batches below
    /// log_end_offset() are in the log. The others are dropped and their offsets are reused.
    Result<> write_staged();
    /// Whether the folder has yet to be created by folder_job().
    bool wants_folder() const { return !folder_created_ && !folder_error_; }
    /// Returns a job that creates the folder and its first files, which can take milliseconds. Run it on the
    /// disk pool and pass the result to on_folder_created(); do not write or truncate meanwhile. `first` is
    /// the epoch of the first write if nothing is staged. REQUIRES: wants_folder().
    std::function<Result<NewFolder>()> folder_job(LeaderEpoch first = base::no_epoch) const;
    /// An error is reported by the next write_staged().
    void on_folder_created(Result<NewFolder> made);
    /// The offset after the last staged batch.
    Offset next_offset() const { return next_offset_; }
    /// The offset after the last written batch. It limits reads and acknowledgements.
    Offset log_end_offset() const { return log_end_offset_; }

    // ---- read

    /// Reads whole batches from the one that contains `from`, up to `max_bytes` and below `limit`. With
    /// `at_least_one_batch`, the first may exceed `max_bytes`. With `for_sending`, large ranges may stay in
    /// the file (Buffer::is_in_file). OFFSET_OUT_OF_RANGE outside [local_log_start_offset, log_end_offset].
    Result<Fetched> read(Offset from, std::size_t max_bytes, Offset limit, bool at_least_one_batch,
                         bool for_sending = false);
    /// Whether a segment ends between these records. REQUIRES: from < limit.
    bool rolled_between(Offset from, Offset limit) const;
    /// Finds the first record at or after this timestamp, below `limit`. `search`, if set, decodes batches.
    TimestampResult find_by_timestamp(base::TimestampMs time, Offset limit, TimestampSearch* search = {});
    /// The (first) record with the largest timestamp, below `limit`.
    TimestampResult max_timestamp(Offset limit, TimestampSearch* search = {});
    /// The active segment's largest timestamp, or -1 if unknown. It does no I/O.
    base::TimestampMs newest_timestamp() const { return segments_.back()->newest_timestamp(); }

    /// The first offset in either tier. The leader epochs reach back to it.
    Offset log_start_offset() const { return log_start_offset_; }
    /// The first offset on this disk. Reads, searches, aborted() and size() cover only the local tier.
    Offset local_log_start_offset() const {
        return std::max(log_start_offset_, segments_.front()->base_offset());
    }
    bool has_remote_part() const { return log_start_offset_ < segments_.front()->base_offset(); }
    /// Uploads and local retention; see tiered/log_tiering.h.
    LogTiering& tiering();
    std::uint64_t size() const;
    std::size_t segment_count() const { return segments_.size(); }

    // ---- leader epochs

    /// Starts a new leader's epoch at the log end, so that diverging readers are detected before the first
    /// write (KIP-101). It is checkpointed with the next batch. REQUIRES: nothing staged.
    void begin_epoch(LeaderEpoch epoch);
    LeaderEpoch latest_epoch() const { return epochs_.latest(); }
    /// In ascending order. The last epoch may begin at the log end and have no records yet.
    const std::vector<EpochCache::Entry>& epochs() const { return epochs_.entries(); }
    LeaderEpoch epoch_of(Offset offset) const { return epochs_.epoch_of(offset); }
    /// Looks up an epoch's end for OffsetForLeaderEpoch. Epoch and offset are -1 if it is unknown.
    EpochEnd epoch_end_offset(LeaderEpoch epoch) const { return epochs_.end_of(epoch, log_end_offset_); }

    // ---- producers

    /// Call before append() to detect duplicates and sequence gaps. Staged batches count.
    ProducerState::Check check_producer(const records::BatchHeader& header) const {
        return producers_.check(header, next_offset_ == Offset(0));
    }
    const ProducerState& producers() const { return producers_; }
    void expire_producers(std::int64_t max_age_ms) { producers_.expire(clock_.wall_ms(), max_age_ms); }
    /// The limit for read_committed consumers. See ProducerState.
    Offset last_stable_offset(Offset high_watermark) { return producers_.last_stable_offset(high_watermark); }
    const TransactionIndex& aborted() const { return aborted_; }

    // ---- retention and truncation

    /// Advances the log start offset (DeleteRecords); lower values are ignored. The next apply_retention()
    /// deletes the segments below it. REQUIRES: at most the high watermark.
    void set_log_start_offset(Offset offset);
    /// Deletes old segments by time and size and below the log start offset, never beyond `high_watermark`.
    /// While segments are copied to a remote tier, time and size do not apply. REQUIRES: nothing staged.
    Result<RetentionResult> apply_retention(Offset high_watermark);
    /// Closes the active segment, unless it is empty or a tier job runs. REQUIRES: nothing staged.
    Result<> roll_now();
    /// Removes the batch that contains `offset` and all later ones. REQUIRES: nothing staged. Checkpoint the
    /// recovery point afterwards, because the old one covers removed bytes. An offset in the remote part
    /// empties the log at its start offset, because the producer state at that offset is unknown.
    Result<> truncate_to(Offset offset);
    /// Removes all records. The next batch gets `offset`. REQUIRES: nothing staged.
    Result<> truncate_fully_and_start_at(Offset offset);

    // ---- compaction (log_compaction.cpp)

    /// Plans a compaction of the closed segments below the last stable offset that are older than
    /// min.compaction.lag.ms. Returns nullopt if none is dirty. See CompactionPlan::should_compact().
    Result<std::optional<CompactionPlan>> compaction_plan(Offset high_watermark, bool even_if_clean = false);
    /// Completes the plan. No segment is deleted until end_compaction(). Only one may run at a time.
    void begin_compaction(CompactionPlan& plan);
    /// Replaces segments with their compacted form; current readers keep the old files open. The returned
    /// work deletes them. OFFSET_OUT_OF_RANGE, with no change, if the log was truncated since the plan.
    Result<DiskWork> swap_in(const CleanedSegment& cleaned);
    /// Pass `cleaned_to` only if the compaction completed.
    void end_compaction(std::optional<Offset> cleaned_to);
    /// The log is compacted below this offset. It is saved in cleaner-offset-checkpoint.
    Offset cleaned_to() const { return cleaned_to_; }

    // ---- durability

    /// The log is durable below this offset.
    Offset recovery_point() const { return recovery_point_; }
    /// Whether files were created, renamed or removed since the last flush.
    bool names_unsynced() const { return names_unsynced_; }
    /// Does a blocking sync if at least flush.messages records are unflushed.
    Result<> flush_if_due();
    FlushJob flush_job();
    /// Replaces flush_job() when the caller syncs the whole disk for many logs.
    FlushJob::Mark flush_mark();
    void flushed(FlushJob::Mark mark);
    /// Closes all files; they reopen on demand. Called by OpenFiles.
    void release_files();
    /// Set after a disk error that leaves the log's state unknown. All later writes fail.
    const std::optional<Error>& failure() const { return failure_; }
    /// Shuts down cleanly: writes indexes and a producer snapshot, frees preallocated space, and syncs.
    Result<> close();
    /// Like close(), without syncing. The caller syncs the whole disk, then passes the mark to flushed().
    Result<FlushJob::Mark> close_unsynced();

private:
    friend class LogTiering;
    struct Staged {
        base::Buffer batch;
        records::BatchHeader header;
        bool roll_before = false;
        std::optional<ProducerEntry> producer_before;
    };
    /// The active segment as it will be once everything staged is written.
    struct Tail {
        Offset base;
        std::uint64_t size = 0;
        std::optional<base::TimestampMs> first_timestamp;
        std::size_t batches = 0; ///< The number of staged batches.
    };

    Log(Disk& disk, const base::Clock& clock, fs::path folder, TopicPartition partition, LogConfig config,
        const OpenOptions& options);

    // log_recovery.cpp
    Result<> load(const OpenOptions& options);
    Result<> load_folder();
    bool load_epochs();
    Result<> recover(bool clean, bool epochs_known);
    Result<bool> resume_active();
    Result<bool> scan(Segment& segment, bool last);
    Result<> rebuild_producers(bool from_newest);
    Result<> replay_producers(Offset from);
    void load_aborted(const fs::path& file, Offset base);
    Result<> drop_segments_from(std::size_t first);
    /// Whether `offset` is valid where `expected` was due. A gap in synced data cannot be crash damage.
    bool may_follow(Offset expected, Offset offset) const;

    // log.cpp
    AppendResult stage(base::Buffer batch, const records::BatchHeader& header);
    bool must_roll(const records::BatchHeader& header) const;
    std::int64_t segment_ms() const;
    Tail current_tail() const;
    Result<> write_groups(std::size_t& written);
    Result<> write_run(std::span<const Staged> run);
    void drop_staged(std::size_t written);
    void index_if_aborted(const std::optional<EndedTransaction>& ended);
    /// Writes the .txnindex of a closed or closing segment, if it has aborted transactions. A missing file
    /// means that there are none, so the segment must not be closed after a failure.
    Result<> write_aborted(std::size_t segment);
    void roll();
    Result<> write_epochs();
    void write_snapshot();
    void write_snapshot(Bytes snapshot);
    /// These register files that the next flush must sync.
    void add_unsynced_file(fs::path path);
    void add_unsynced_indexes();
    Segment& active() { return *segments_.back(); }
    const Segment& active() const { return *segments_.back(); }
    Offset end_of(std::size_t segment) const;
    std::size_t segment_holding(Offset offset) const;
    Error fail(const Error& error);
    /// Keeps the files and indexes of the most recently read closed segments open.
    void touch(const Segment& segment);

    // log_read.cpp
    Result<Offset> read_file_part(Offset from, std::size_t max_bytes, Offset limit, bool force_first,
                                  bool for_sending, base::Buffers& out);

    // log_compaction.cpp
    Result<bool> is_overdue(std::size_t first_dirty);
    Result<> write_gaps_marker();

    // log_retention.cpp
    Result<std::size_t> expired_segments(Offset high_watermark, std::int64_t max_ms, std::int64_t max_bytes);
    Result<> roll_for_retention();
    Result<RetentionResult> delete_oldest(std::size_t count);
    Result<> start_empty_at(Offset offset);
    Result<DiskWork> delete_segments(std::size_t first, std::size_t count);

    Disk& disk_;
    const base::Clock& clock_;
    fs::path folder_;
    TopicPartition partition_;
    LogConfig config_;
    base::TopicId topic_id_;
    std::optional<TailCache::Lane> cache_;
    OpenFiles::Place files_;
    std::vector<std::unique_ptr<Segment>> segments_; ///< by base offset; never empty; the last one is active
    std::vector<Offset> warm_; ///< Base offsets of closed segments that are open, in LRU order.
    EpochCache epochs_;
    ProducerState producers_;
    TransactionIndex aborted_;
    /// During recovery: index files and snapshots from this offset on are not trusted.
    std::optional<Offset> untrusted_from_;
    std::vector<Staged> staged_;
    Tail tail_;
    Offset log_start_offset_;
    Offset log_end_offset_{0}, next_offset_{0};
    Offset recovery_point_;
    Offset cleaned_to_;
    bool compacting_ = false;
    bool has_gaps_ = false;         ///< Offset gaps are valid: compaction made them, here or on a leader.
    bool gap_staged_ = false;       ///< The staged batches contain a gap.
    std::vector<Offset> snapshots_; ///< producer snapshots on disk, oldest first
    std::uint64_t unflushed_bytes_ = 0;
    std::int64_t unflushed_records_ = 0;
    std::uint64_t truncations_ = 0;
    bool folder_created_ = false;
    std::optional<Error> folder_error_;
    bool names_unsynced_ = false;          ///< Directory entries changed since the folder was last synced.
    std::vector<fs::path> unsynced_files_; ///< Files other than .log files.
    bool epochs_unwritten_ = false;
    bool empty_epoch_unwritten_ = false; ///< Written with the next batch: recovery drops empty epochs.
    std::string initial_epochs_;         ///< The epoch checkpoint that folder_job() wrote.
    bool snapshot_due_ = false;          ///< a segment was rolled
    bool closed_ = false;
    Recovery recovery_;
    std::unique_ptr<LogTiering> tiering_; ///< Created on first use.
    std::optional<Error> failure_;
};

} // namespace storage
