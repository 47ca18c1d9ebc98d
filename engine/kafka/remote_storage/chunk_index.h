#pragma once
// The `.checksums` object of a remote segment. It divides the log into chunks of whole batches, so that a
// range can be located and verified without the rest. A batch's own CRC is not enough: it omits the base
// offset and the leader epoch, and it also matches in a log object of another segment. No I/O; any thread.
//
// An entry is 24 bytes: uint32 end position | int64 next offset | int64 max timestamp | uint32 CRC-32C of the
// chunk's batch headers. The headers contain the CRCs of the records.

#include "base/types.h"
#include "kafka/records/batch.h"

#include <array>

namespace remote_storage {

struct Chunk {
    std::uint32_t begin = 0, end = 0; ///< Byte positions in the log.
    base::Offset next_offset;         ///< The offset after its last batch.
    std::int64_t max_timestamp = -1;
    std::uint32_t headers_crc = 0;

    /// Whether `bytes` are exactly the batches that were copied.
    bool matches(base::Bytes bytes) const;
};

/// Returns nullopt unless the chunks ascend and end at `log_size` and `last_offset`.
std::optional<std::vector<Chunk>> decode_chunks(base::Bytes object, std::int64_t log_size,
                                                base::Offset last_offset);

/// Validates a log that arrives in pieces of any size, and builds its chunk index.
class ChunkIndexBuilder {
public:
    explicit ChunkIndexBuilder(base::Offset base_offset) { chunk_.next_offset = base_offset; }

    /// Returns false from the first batch on that is malformed, out of order or fails its CRC.
    bool add(base::Bytes piece);
    /// Returns the encoded index, or nullopt unless the log is valid and ends with `last_offset`.
    std::optional<std::vector<base::Byte>> finish(base::Offset last_offset);

    bool failed() const { return failed_; }
    /// The number of bytes added, and the number that form valid batches.
    std::uint64_t position() const { return chunk_.end + batch_bytes_; }
    std::uint64_t valid_bytes() const { return chunk_.end; }

private:
    void begin_batch();
    void end_batch();
    void end_chunk();

    std::vector<base::Byte> encoded_;
    Chunk chunk_;
    std::array<base::Byte, records::header_size> header_bytes_{};
    records::BatchHeader header_;
    std::size_t batch_bytes_ = 0; ///< How much of the current batch was added.
    std::uint32_t batch_crc_ = 0;
    bool failed_ = false;
};

} // namespace remote_storage
