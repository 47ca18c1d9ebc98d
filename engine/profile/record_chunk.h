#pragma once
// Consecutive records of one partition, as they lie in the fetched batches. Plain values; any thread.

#include "base/bytes.h"

#include <optional>

namespace profile {

struct RecordChunk {
    struct Record {
        std::optional<base::Bytes> key, value;
        std::int64_t offset = 0, timestamp_ms = -1;
        std::size_t first_header = 0, header_count = 0; ///< Its part of `headers`.
    };

    std::int32_t partition = 0;
    std::vector<Record> records;
    std::vector<std::pair<std::string_view, std::optional<base::Bytes>>> headers;
    base::Buffers batches; ///< They keep the bytes of the records alive.
};

} // namespace profile
