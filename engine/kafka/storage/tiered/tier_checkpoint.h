#pragma once
// What a log must remember about the records that exist only in the remote tier, because no local batch can
// rebuild it. The file is durable before a local segment is deleted. It is also the commit point of that
// deletion: opening the log removes every segment below `local_start`. Any thread.
//
//   uint32 CRC-32C of the rest | int16 version (0) | int64 log start | int64 local start
//   | uint32 size of the epochs | the epochs, as in leader-epoch-checkpoint | a producer snapshot

#include "kafka/storage/disk/disk_types.h"
#include "kafka/storage/epoch_cache.h"

#include <atomic>
#include <functional>
#include <mutex>

namespace storage {

inline constexpr std::string_view tier_checkpoint_file = "remote-tier-checkpoint";
/// An empty file beside the checkpoint. Without it, a log whose checkpoint was deleted would seem to start at
/// its first local segment, and the remote segments before that would be deleted as expired.
inline constexpr std::string_view tier_marker_file = ".tiered";

struct TierCheckpoint {
    base::Offset log_start;
    base::Offset local_start;            ///< The base offset of the first local segment.
    EpochCache epochs;                   ///< The epochs that begin below `local_start`.
    std::vector<Byte> producer_snapshot; ///< The producer state at `local_start`.

    std::vector<Byte> encode() const;
    /// Returns nullopt if the bytes are malformed or the CRC is wrong.
    static std::optional<TierCheckpoint> decode(Bytes bytes);
};

/// Replaces a log's checkpoint on the disk pool while the log stays in use.
class TierCheckpointJob {
public:
    using SnapshotJob = std::function<Result<std::vector<Byte>>()>;
    /// `snapshot`, if set, supplies the checkpoint's producer snapshot.
    TierCheckpointJob(Disk& disk, fs::path folder, TierCheckpoint checkpoint, SnapshotJob snapshot = {});

    /// Blocks until the checkpoint is durable or has failed.
    void run();
    /// Prevents the replacement of the file. Returns false if it is too late.
    bool cancel();
    bool cancelled() const { return cancelled_; }

    /// REQUIRES: run() has returned.
    const Result<>& result() const { return result_; }
    const TierCheckpoint& checkpoint() const { return checkpoint_; }

private:
    Result<> write(const fs::path& temporary);
    Result<> commit(const fs::path& temporary);

    Disk& disk_;
    const fs::path folder_;
    TierCheckpoint checkpoint_;
    SnapshotJob snapshot_;
    Result<> result_;
    std::mutex mutex_; ///< Held during the rename, never during a sync.
    std::atomic<bool> cancelled_ = false;
    bool committed_ = false;
};

} // namespace storage
