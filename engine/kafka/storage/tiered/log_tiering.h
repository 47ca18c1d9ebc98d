#pragma once
// The local side of a tiered log (KIP-405), reached through Log::tiering(). It offers closed segments for
// upload, and moves the local log start offset, either by local retention or because a follower restarts from
// the remote tier. A move has three steps: begin it here, run its job on the disk pool, and call finish().
// A truncation or the log's destruction cancels the job.
//
// Thread: the node's loop. Errors are KAFKA_STORAGE_ERROR unless noted. Source: Apache Kafka's UnifiedLog.

#include "kafka/storage/log_results.h"
#include "kafka/storage/tiered/segment_upload.h"
#include "kafka/storage/tiered/tier_checkpoint.h"

#include <map>

namespace storage {

class Log;
class SegmentFiles;
struct LogGeneration;

class LogTiering {
public:
    using Job = std::shared_ptr<TierCheckpointJob>;

    explicit LogTiering(Log& log) : log_(log) {}
    ~LogTiering();

    // ---- upload

    /// Lists the closed segments with records at or after both `from` and the log start offset, oldest first.
    /// After a restart, it reads the index of each listed segment once.
    Result<std::vector<ClosedSegment>> closed_segments(Offset from, std::size_t max_count = SIZE_MAX);
    /// The offsets, size and newest timestamp of the active segment. It does no I/O.
    ClosedSegment active_segment() const;
    /// It does no I/O. OFFSET_OUT_OF_RANGE if no closed segment has this base offset.
    Result<SegmentUploadJob> upload_job(Offset base_offset);

    // ---- moving the local log start offset

    /// Lets local retention delete the segments that end at or below `offset`. REQUIRES: the remote tier
    /// durably holds this log's records below it. A truncation or turning tiering off resets it to 0.
    void set_deletable_below(Offset offset) { deletable_below_ = offset; }
    /// Begins to delete the deletable segments that exceed local.retention.ms or .bytes. If the active
    /// segment exceeds them, it is rolled, so that it can be copied. Returns null if there is nothing to
    /// delete or a job is running. REQUIRES: nothing staged.
    Result<Job> begin_local_retention(Offset high_watermark);
    /// Begins to replace the log with an empty local tier at `state.local_start`. CORRUPT_MESSAGE if the
    /// state is invalid. REQUIRES: the folder exists; no append until finish() or cancel_restart().
    Result<Job> begin_restart(TierCheckpoint state);
    /// Completes the move. After a restart, checkpoint the log directory, as after a truncation.
    /// REQUIRES: the job has run and is not cancelled.
    Result<RetentionResult> finish();
    /// Abandons the restart, if there is one. If the job has already replaced the checkpoint, this blocks to
    /// restore it; see Log::failure().
    void cancel_restart();

private:
    friend class Log;

    // Log calls these.
    Result<> load(std::vector<DirectoryEntry>& entries);
    void restore_epochs();
    void restore_producers();
    void on_roll_staged();
    void on_rolled();
    void on_segments_changing();
    Result<> remove_checkpoint();

    SegmentFiles files_up_to(std::size_t segment_count);
    EpochCache epochs_below(Offset end) const;
    Result<RetentionResult> finish_restart();
    void cancel();

    Log& log_;
    std::shared_ptr<const TierCheckpoint> checkpoint_; ///< Null if there is no checkpoint file.
    std::shared_ptr<LogGeneration> generation_;
    std::map<Offset, std::vector<Byte>> staged_snapshots_; ///< The producer state at each staged roll.
    Offset deletable_below_{0};
    Job job_;
    bool restarting_ = false; ///< Whether `job_` came from begin_restart().
};

} // namespace storage
