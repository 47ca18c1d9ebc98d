// Keeps the records of a Direct PUT stream on disk until they are delivered. All methods are thread-safe and
// may block on the disk. There is one reader.
//
// The folder has segments, named after their first offset, and the file `delivered` with the next offset to
// deliver. spool_format.h describes the records. A segment is never appended to
// after a restart or an error, so a torn tail only ends its own segment.
#pragma once

#include "features/pipelines/firehose/spool_format.h"
#include "platform/disk.h"

#include <map>
#include <mutex>

namespace pipelines {

struct SpoolLimits {
    std::uint64_t total_bytes = 1U << 30U, segment_bytes = 8U << 20U;
};

class Spool {
public:
    /// Touches no file. The folder is read on first use, and created for the first record.
    Spool(platform::Disk& disk, std::filesystem::path folder, SpoolLimits limits = {});

    /// On success, the records are durable. Fails if the disk or the spool is full.
    base::Result<> append(const std::vector<std::string>& records, base::TimestampMs now);
    /// Returns the next records, up to one segment of them. After a restart, it starts at the last commit.
    base::Result<std::vector<FirehoseRecord>> read();
    /// Returns how many undelivered records read() has skipped as damaged since the last call, by file. If
    /// several records in a row are damaged, it can be an upper bound.
    using Losses = std::map<std::filesystem::path, std::int64_t>;
    Losses take_losses();
    /// Makes read() start at the last commit again.
    void rewind();
    /// Releases the records before `next_offset`. A failure to write only causes duplicates after a restart.
    void commit(std::int64_t next_offset);
    /// The number of records that are not committed.
    std::int64_t lag() const;

private:
    /// Where the reader continues.
    struct Cursor {
        std::int64_t segment = -1, offset = 0;
        std::uint64_t position = 0;
    };

    base::Result<> load();
    base::Result<> start_segment();
    base::Result<SpoolRecords> read_segment(const Cursor& from, std::uint64_t size,
                                            std::optional<std::int64_t> end_offset);
    /// Records the undelivered offsets that the cursor passes as lost.
    void advance_cursor(std::int64_t offset);
    void release_before(std::int64_t next_offset);
    std::filesystem::path path_of(std::int64_t segment) const;

    platform::Disk& disk_;
    const std::filesystem::path folder_;
    const SpoolLimits limits_;
    mutable std::mutex mutex_;
    bool loaded_ = false;
    std::map<std::int64_t, std::uint64_t> segments_; ///< Sizes by first offset.
    std::shared_ptr<platform::File> active_;         ///< The last segment, while it takes records.
    std::int64_t delivered_ = 0, end_ = 0;
    Cursor cursor_;
    std::map<std::int64_t, std::int64_t> gaps_; ///< The first and end offsets of lost records.
    Losses losses_;
};

} // namespace pipelines
