#pragma once
// Reads a compressed stream that an application has put inside a key, a value or a header. The input is
// untrusted. Pure; any thread.

#include <optional>
#include <string>

namespace records {

struct EmbeddedStream {
    enum class State {
        complete,
        malformed, ///< It is truncated, or only starts like a stream. `bytes` has all that can be read.
        unread,    ///< It exceeds the limit, or may hold more than `bytes` for another reason.
    };

    std::string bytes;
    std::size_t input_bytes = 0; ///< How much of the input was read.
    State state = State::complete;
};
/// Returns nullopt unless `bytes` start like gzip, zlib, zstd, an LZ4 frame or Snappy with xerial's framing.
std::optional<EmbeddedStream> decompress_prefix(std::string_view bytes, std::size_t limit);

} // namespace records
