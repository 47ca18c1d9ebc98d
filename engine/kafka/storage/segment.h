#pragma once
// One log segment, `<20 digits>.log`, with its sparse indexes. It deals in byte positions; Log manages
// offsets and order. Thread: the node's loop, but the File that it returns may be used on the disk pool.

#include "kafka/storage/batch_scanner.h"
#include "kafka/storage/disk/disk_types.h"
#include "kafka/storage/log_config.h"
#include "kafka/storage/segment_index.h"

#include "base/types.h"

#include <memory>
#include <optional>

namespace storage {

/// "00000000000000000042" + suffix.
std::string offset_file_name(base::Offset base, std::string_view suffix);
/// Parses the offset in a file name. Returns nullopt if `name` is not 20 digits followed by `suffix`.
std::optional<base::Offset> parse_offset_file_name(std::string_view name, std::string_view suffix);

class Segment {
public:
    /// Smaller segments preallocate no space unless the topic sets `preallocate`.
    static constexpr std::uint64_t preallocate_from = 1U << 20U;

    Segment(Disk& disk, fs::path folder, base::Offset base, std::uint64_t size,
            base::TimestampMs modified_ms);

    base::Offset base_offset() const { return base_; }
    std::uint64_t size() const { return size_; }
    /// The time of the last write.
    base::TimestampMs modified_ms() const { return modified_ms_; }
    /// Largest timestamp of its records, or the time of the last write when they have none.
    Result<base::TimestampMs> age_timestamp(const LogConfig& config);
    /// The largest timestamp (-1 if none), and the last offset of the batch that contains it.
    struct Latest {
        base::TimestampMs timestamp;
        base::Offset batch_last_offset;
    };
    Result<Latest> latest(const LogConfig& config);
    /// The largest timestamp that is known without reading the file.
    base::TimestampMs newest_timestamp() const { return index_.largest_timestamp(); }
    /// Max timestamp of the first batch, from which segment.ms counts; empty for an empty segment.
    const std::optional<base::TimestampMs>& first_timestamp() const { return first_timestamp_; }
    void set_first_timestamp(base::TimestampMs timestamp) { first_timestamp_ = timestamp; }

    fs::path path(std::string_view suffix = ".log") const {
        return folder_ / offset_file_name(base_, suffix);
    }
    /// Returns the file, opening or creating it on first use.
    Result<std::shared_ptr<File>> file();

    /// write() appends `parts` with one system call and truncates them again on an error. `cut` is false if
    /// that truncation also failed, which leaves the file's content unknown.
    struct WriteFailure {
        Error error;
        bool cut = true;
    };
    std::optional<WriteFailure> write(std::span<const Bytes> parts, const LogConfig& config);
    /// Adds the batch at `position` to the index. REQUIRES: calls in file order.
    void index_batch(const records::BatchHeader& header, std::uint64_t position, const LogConfig& config,
                     base::TimestampMs now);
    void forget_index();

    /// Returns the index, loading it if needed. Invalid index files are rebuilt by scanning the batch
    /// headers.
    Result<const SegmentIndex*> index(const LogConfig& config);
    bool has_index_files() const { return may_have_index_files_ && !index_files_stale_; }
    std::size_t index_entries() const { return index_.entries(); }
    /// Reads the index files. Returns false if they are missing or do not match this segment.
    bool load_index();
    /// Forgets the last entry of a loaded index; batches from the returned position on must be indexed again.
    std::uint64_t resume_index() { return index_.resume(); }
    /// Writes `.index` and `.timeindex`.
    Result<> write_index();
    /// Adopts the file of a newly created folder, which has no index files.
    void adopt_new_file(std::shared_ptr<File> file) {
        may_have_index_files_ = false;
        file_ = std::move(file);
    }
    /// The active segment's index files are stale as soon as it grows.
    void remove_index_files();
    /// Marks the active segment's index files as stale. They are removed by the next write or replaced on
    /// close, which keeps startup fast with thousands of logs.
    void mark_index_files_stale();
    /// Frees a closed segment's index. It is reloaded from the index files on demand.
    void unload_index();
    /// Closes the file, so that an idle partition holds no descriptor. It reopens on demand.
    void release_file();

    /// Finds the batch that contains `offset`, or else the next one. Returns nullopt at the end of the
    /// segment.
    struct Place {
        std::uint64_t position;
        records::BatchHeader header;
    };
    Result<std::optional<Place>> find(base::Offset offset, const LogConfig& config);
    /// Returns the header of the batch at `position`, or nullopt if no batch begins there.
    std::optional<records::BatchHeader> header_at(std::uint64_t position);
    /// Caches the position at which a reader stopped, because it will probably continue there.
    void remember(base::Offset offset, std::uint64_t position);

    /// Truncates the file. The caller must rebuild the index.
    Result<> truncate(std::uint64_t size);
    /// Frees preallocated blocks.
    void trim();
    /// Renames all the segment's files to `.deleted` and returns the new names.
    Result<std::vector<fs::path>> mark_deleted();

private:
    void preallocate(std::uint64_t upto, const LogConfig& config);
    Result<> rebuild_index(const LogConfig& config);
    Result<std::optional<Place>> scan_for_offset(base::Offset offset, std::uint64_t from);

    Disk& disk_;
    fs::path folder_;
    base::Offset base_;
    std::uint64_t size_;
    base::TimestampMs modified_ms_;
    std::optional<base::TimestampMs> first_timestamp_;
    std::shared_ptr<File> file_;
    std::uint64_t allocated_ = 0;
    SegmentIndex index_;
    bool index_loaded_ = false;
    bool latest_known_ = false;
    bool may_have_index_files_ = true; ///< Index files may exist on disk.
    bool index_files_stale_ = false;
    std::uint64_t hint_position_ = 0;
    base::Offset hint_offset_{-1};
};

} // namespace storage
