// Keeps the records of a Direct PUT stream on disk until they are delivered. All methods are thread-safe and
// may block on the disk. There is one reader.
//
// The folder has segments, named after their first offset, and the file `delivered` with the next offset to
// deliver. A record is a CRC-32C, its size, its arrival time and its data. A segment is never appended to
// after a restart or an error, so a torn tail only ends its own segment.
#pragma once

#include "aws/pipelines/firehose/record.h"
#include "kafka/storage/disk/disk.h"

#include <map>
#include <mutex>

namespace pipelines {

struct SpoolLimits {
    std::uint64_t total_bytes = 1U << 30U, segment_bytes = 8U << 20U;
};

class Spool {
public:
    /// Touches no file. The folder is read on first use, and created for the first record.
    Spool(storage::Disk& disk, std::filesystem::path folder, SpoolLimits limits = {});

    /// On success, the records are durable. Fails if the disk or the spool is full.
    base::Result<> append(const std::vector<std::string>& records, base::TimestampMs now);
    /// Returns the next records, up to one segment of them. After a restart, it starts at the last commit.
    base::Result<std::vector<FirehoseRecord>> read();
    /// Makes read() start at the last commit again.
    void rewind();
    /// Releases the records before `next_offset`. A failure to write only causes duplicates after a restart.
    void commit(std::int64_t next_offset);
    /// The number of records that are not committed.
    std::int64_t lag() const;

private:
    base::Result<> load();
    base::Result<> start_segment();
    /// Reads a segment from `position` to `size`, or to the first damaged record.
    base::Result<std::vector<FirehoseRecord>> read_segment(std::int64_t segment, std::uint64_t position,
                                                           std::uint64_t size, std::int64_t first_offset);
    std::filesystem::path path_of(std::int64_t segment) const;

    /// Where the reader continues.
    struct Cursor {
        std::int64_t segment = -1, offset = 0;
        std::uint64_t position = 0;
    };

    storage::Disk& disk_;
    const std::filesystem::path folder_;
    const SpoolLimits limits_;
    mutable std::mutex mutex_;
    bool loaded_ = false;
    std::map<std::int64_t, std::uint64_t> segments_; ///< Sizes by first offset.
    std::shared_ptr<storage::File> active_;          ///< The last segment, while it takes records.
    std::int64_t delivered_ = 0, end_ = 0;
    Cursor cursor_;
};

} // namespace pipelines
