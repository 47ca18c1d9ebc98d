#pragma once
// A segment that compaction writes: `<20 digits>.log.cleaned` with its indexes. Thread: the disk pool.

#include "kafka/records/builder.h"
#include "kafka/storage/compaction/segment_swap.h"
#include "kafka/storage/disk/disk_types.h"
#include "kafka/storage/log_config.h"
#include "kafka/storage/segment_index.h"

#include "base/types.h"

#include <memory>
#include <vector>

namespace storage {

/// A marker file in a log's folder, meaning that offset gaps are valid. Specific to Riparium; Kafka does not
/// check for gaps and ignores it.
inline constexpr const char* gaps_file = "offset-gaps";
/// A second marker, meaning that all gaps are inside segments, so that one between two segments is a loss.
/// Compaction keeps each segment's last batch. Only a truncation into a gap breaks this, and removes the
/// file.
inline constexpr const char* contiguous_file = "contiguous-segments";

class CleanedFile {
public:
    CleanedFile(Disk& disk, fs::path folder, base::Offset base, const LogConfig& config);

    Result<> add(const records::BatchHeader& header, Bytes batch);
    /// Writes the remaining data and the indexes, and syncs them.
    Result<> finish();
    void discard();

    base::Offset base() const { return base_; }
    std::uint64_t size() const { return size_ + pending_.size(); }

private:
    fs::path path(std::string_view suffix) const;
    Result<> write_pending();
    Result<> write_whole(std::string_view suffix, Bytes content);

    Disk& disk_;
    fs::path folder_;
    base::Offset base_;
    std::int32_t interval_;
    std::shared_ptr<File> file_;
    std::uint64_t size_ = 0;
    std::vector<Byte> pending_;
    SegmentIndex index_;
};

/// Rebuilds a batch with only the records whose flag is true. `horizon`, if set, is the time after which its
/// tombstones may be removed. Offsets, sequences and the last offset are preserved. REQUIRES: the records are
/// well-formed.
base::Buffer filter_batch(const records::BatchHeader& header, base::Buffer payload,
                          const std::vector<bool>& retain, std::optional<base::TimestampMs> horizon);
/// Returns a batch without records that preserves the offsets and the last sequence number.
base::Buffer header_only_batch(const records::BatchHeader& header);

} // namespace storage
