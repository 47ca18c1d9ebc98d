#pragma once
// Compacts one log. It keeps the newest record of each key, tombstones until delete.retention.ms has passed,
// and the batch headers that consumers and producers still need. The log creates a CompactionPlan on its
// loop. The work then runs in steps on the disk pool while the log stays in use, and each finished segment
// goes to Log::swap_in. Source: KIP-58, KIP-354, KIP-534; Apache Kafka's LogCleaner and Cleaner.

#include "kafka/records/record.h"
#include "kafka/storage/batch_scanner.h"
#include "kafka/storage/compaction/cleaned_transactions.h"
#include "kafka/storage/compaction/compaction_output.h"
#include "kafka/storage/compaction/offset_map.h"
#include "kafka/storage/disk/disk_types.h"
#include "kafka/storage/log_config.h"

#include "base/clock.h"
#include "base/types.h"

#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

namespace storage {

/// A snapshot of the part of a log that may be compacted.
struct CompactionPlan {
    /// A closed segment: its offsets [base, end) and its size in bytes.
    struct Source {
        base::Offset base;
        base::Offset end;
        std::uint64_t size = 0;
    };
    /// An active producer's last batch. Its header is kept to preserve the sequence number or epoch.
    struct LastBatch {
        std::optional<base::Offset> last_offset; ///< Unset if the producer has only a marker.
        std::int16_t epoch = -1;
    };

    fs::path folder;
    LogConfig config;
    std::vector<Source> sources;             ///< Consecutive segments that may be rewritten, oldest first.
    base::Offset first_dirty;                ///< Keys are unique before this offset.
    std::vector<AbortedTransaction> aborted; ///< Those that overlap `sources`, sorted by marker offset.
    std::unordered_map<base::ProducerId, LastBatch> producers;
    std::uint64_t clean_bytes = 0;
    std::uint64_t dirty_bytes = 0;
    bool overdue = false; ///< max.compaction.lag.ms has passed
    /// Keeps all tombstones and markers. Without them, the absent replica would keep deleted or aborted data.
    bool isr_incomplete = false;
    std::uint64_t truncations = 0; ///< The log's truncation count when the plan was made.

    double dirty_ratio() const {
        const auto all = static_cast<double>(clean_bytes + dirty_bytes);
        return all > 0 ? static_cast<double>(dirty_bytes) / all : 0;
    }
    /// Kafka's rule: compact if the log is dirty enough or overdue.
    bool should_compact() const {
        return dirty_bytes > 0 && (overdue || dirty_ratio() > config.min_cleanable_dirty_ratio);
    }
};

/// A segment that replaces all segments starting in [base, end). Its files have the suffix `.cleaned`.
struct CleanedSegment {
    base::Offset base;
    base::Offset end;
    std::uint64_t size = 0;
    std::uint64_t truncations = 0;
};

struct CompactionStats {
    std::uint64_t bytes_read = 0; ///< Dirty segments are read twice.
    std::uint64_t bytes_before = 0;
    std::uint64_t bytes_after = 0;
    std::uint64_t records_before = 0;
    std::uint64_t records_after = 0;
};

class Compaction {
public:
    struct Options {
        std::size_t map_bytes = 128U << 20U; ///< log.cleaner.dedupe.buffer.size: for the digests of the keys
        std::uint64_t secret = 0;            ///< The random key of the offset map's hash.
    };
    /// `now` is the time from which delete.retention.ms is counted.
    Compaction(Disk& disk, CompactionPlan plan, base::TimestampMs now, Options options);
    ~Compaction();
    Compaction(const Compaction&) = delete;
    Compaction& operator=(const Compaction&) = delete;

    /// Runs until about `bytes` more are read or a segment is finished. Pass a finished segment to the log
    /// before the next step. Do not call it again after an error, which may mean that the log has changed.
    Result<std::optional<CleanedSegment>> step(std::uint64_t bytes);
    bool done() const { return stage_ == Stage::done; }
    /// Once done(), the log is clean below this offset. It is lower than planned if the offset map filled up.
    base::Offset cleaned_to() const { return cleaned_to_; }
    const CompactionStats& stats() const { return stats_; }
    /// Removes the files of an unfinished output segment.
    void discard();

private:
    enum class Stage { keys, records, done };

    Result<bool> next_batch();
    Result<> read_keys();
    Result<bool> add_keys_to_map(const records::BatchHeader& header);
    void finish_offset_map();
    Result<std::optional<CleanedSegment>> clean();
    void begin_group();
    bool past_delete_horizon(const records::BatchHeader& header) const;
    Result<> clean_batch();
    bool ends_group() const;
    bool is_last_of_producer(const records::BatchHeader& header) const;
    bool retain(const records::BatchHeader& header, const records::RawRecord& record) const;
    Result<> put(const base::Buffer& batch);
    Error malformed(const records::BatchHeader& header) const;

    Disk& disk_;
    CompactionPlan plan_;
    base::TimestampMs now_;
    Stage stage_ = Stage::keys;
    OffsetMap map_;
    CleanedTransactions transactions_;
    base::Offset cleaned_to_;
    std::size_t source_ = 0;
    std::size_t group_end_ = 0; ///< the first source of the next group
    std::optional<BatchScanner> scanner_;
    std::unique_ptr<CleanedFile> output_;
    CompactionStats stats_;
};

} // namespace storage
