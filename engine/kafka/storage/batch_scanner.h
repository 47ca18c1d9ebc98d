#pragma once
// Iterates over the record batches of a segment file, reading headers or whole batches. It does not trust the
// file: the scan stops at the first incomplete or malformed batch. Single-threaded.

#include "kafka/records/batch.h"
#include "kafka/records/control.h"
#include "kafka/storage/disk/disk_types.h"

namespace storage {

/// Whether the header's fields are consistent. It does not check the CRC.
bool well_formed(const records::BatchHeader& header);

class BatchScanner {
public:
    enum class Read {
        headers, ///< Reads only the batch headers.
        batches, ///< whole batches: `batch()` may be used
    };
    enum class Step {
        batch,
        end,
        torn, ///< The batch at position() is incomplete or malformed.
    };

    /// Walks the bytes [from, end) of `file`.
    BatchScanner(std::shared_ptr<File> file, std::uint64_t from, std::uint64_t end, Read read);

    /// Advances to the next batch. Fails if File::pread fails.
    Result<Step> next();

    /// The start of the current batch. After `torn` or `end`, the end of the valid bytes.
    std::uint64_t position() const { return position_; }
    const records::BatchHeader& header() const { return header_; }
    /// REQUIRES: Read::batches. Valid until the next step.
    Bytes batch() const { return buffer().bytes(); }
    base::Buffer buffer() const;
    /// Reads the transaction marker of a control batch. The header does not distinguish commit from abort.
    Result<std::optional<records::TransactionMarker>> read_marker() const;

private:
    /// Returns the bytes [at, at + size) of the file, or fewer at the end of the file.
    Result<Bytes> window(std::uint64_t at, std::size_t size);

    std::shared_ptr<File> file_;
    std::uint64_t position_;
    std::uint64_t next_;
    std::uint64_t end_;
    std::size_t chunk_;
    Read read_;
    records::BatchHeader header_{};
    base::Buffer buffer_;
    std::uint64_t buffer_at_ = 0;
    std::size_t buffer_used_ = 0;
};

} // namespace storage
