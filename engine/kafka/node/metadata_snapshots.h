#pragma once
// Snapshots of the metadata log, in Kafka's format: `<end offset, 20 digits>-<epoch, 10 digits>.checkpoint`
// files with record batches between a SnapshotHeader and a SnapshotFooter. A snapshot covers everything below
// its end offset, so that part of the log can be deleted. Thread: the node's loop, but write_snapshot(), file
// removal and open() run on the disk pool. Source: KIP-630.

#include "kafka/node/metadata_log.h"
#include "kafka/raft/messages.h"

#include <span>

namespace node {

using raft::SnapshotId;

/// Encodes a snapshot file. `records` rebuild the image; `last_timestamp` is that of the newest log record.
std::vector<base::Byte> encode_snapshot(const std::vector<metadata::RecordToWrite>& records, SnapshotId id,
                                        base::TimestampMs last_timestamp);

/// Calls `record` for every metadata record of a snapshot file. Returns CORRUPT_MESSAGE if the file is
/// truncated or damaged, and the records already delivered must then be discarded.
base::Result<> replay_snapshot(base::Buffer content, SnapshotId id, const MetadataLog::OnRecord& record);

/// Writes the file atomically: to a temporary name, then sync and rename. Thread: the disk pool.
base::Result<> write_snapshot(platform::Disk& disk, const std::filesystem::path& folder, SnapshotId id,
                              base::Bytes content);

/// The snapshots in one folder.
class SnapshotStore {
public:
    explicit SnapshotStore(platform::Disk& disk) : disk_(disk) {}

    /// Lists the snapshots and removes partly written ones. A missing folder counts as empty.
    base::Result<> open(std::filesystem::path folder);

    const std::filesystem::path& folder() const { return folder_; }
    std::optional<SnapshotId> latest() const;
    /// Returns the second newest snapshot.
    std::optional<SnapshotId> previous() const;
    bool has(SnapshotId id) const;
    std::filesystem::path path_of(SnapshotId id) const;

    /// Reads the whole snapshot file. Errors: KAFKA_STORAGE_ERROR.
    base::Result<base::Buffer> read(SnapshotId id) const;
    /// Registers a snapshot that write_snapshot() has written.
    void added(SnapshotId id);
    /// Unregisters the snapshots that end before `end`. The returned work removes their files.
    storage::DiskWork forget_before(base::Offset end);

private:
    platform::Disk& disk_;
    std::filesystem::path folder_;
    std::vector<SnapshotId> ids_; ///< ascending
};

} // namespace node
