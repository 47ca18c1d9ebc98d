#include "serde/compression.h"

#include "serde/byte_reader.h"

#include <fmt/format.h>
#include <zlib.h>
#include <zstd.h>
#include <zstd_errors.h>

namespace serde {
namespace {

/// The size of the content. The error is too_many_values if it needs more room.
using ContentSize = base::Result<std::size_t, Problem>;

ContentSize read_gzip_into(std::span<char> room, base::Bytes bytes) {
    constexpr int gzip_header = 16;
    z_stream stream{.next_in = const_cast<Bytef*>(bytes.data()),
                    .avail_in = static_cast<uInt>(bytes.size()),
                    .next_out = reinterpret_cast<Bytef*>(room.data()),
                    .avail_out = static_cast<uInt>(room.size())};
    if (inflateInit2(&stream, gzip_header + MAX_WBITS) != Z_OK) throw std::bad_alloc();

    int status = inflate(&stream, Z_FINISH);
    while (status == Z_STREAM_END && stream.avail_in > 0) {
        inflateReset(&stream);
        status = inflate(&stream, Z_FINISH);
    }
    inflateEnd(&stream);

    if (status == Z_STREAM_END) return room.size() - stream.avail_out;
    if (status != Z_BUF_ERROR) return Problem{Why::unexpected, bytes.size() - stream.avail_in - 1};
    return Problem{stream.avail_out == 0 ? Why::too_many_values : Why::truncated};
}

ContentSize read_zstd_into(std::span<char> room, base::Bytes bytes) {
    const std::size_t result = ZSTD_decompress(room.data(), room.size(), bytes.data(), bytes.size());
    if (ZSTD_isError(result) == 0) return result;

    const ZSTD_ErrorCode error = ZSTD_getErrorCode(result);
    if (error == ZSTD_error_dstSize_tooSmall) return Problem{Why::too_many_values};
    return Problem{error == ZSTD_error_srcSize_wrong ? Why::truncated : Why::unexpected};
}

} // namespace

std::optional<Format> detect_compression(base::Bytes bytes) {
    if (base::as_text(bytes).starts_with("\x1f\x8b\x08")) return Format::gzip;
    if (base::as_text(bytes).starts_with("\x28\xb5\x2f\xfd")) return Format::zstd;
    return {};
}

base::Result<std::string, Decoded::FailedAttempt> decompress_payload(Format compression, base::Bytes bytes) {
    const auto read_into = compression == Format::gzip ? read_gzip_into : read_zstd_into;

    // A declared size is optional and untrusted, so the room grows until the content fits.
    std::string content;
    for (std::size_t room = bytes.size() * 8 + 1024; content.size() < max_inflated_bytes; room *= 8) {
        content.resize(std::min(room, max_inflated_bytes));
        const ContentSize size = read_into(content, bytes);
        if (size) {
            content.resize(*size);
            return content;
        }
        if (size.error().why != Why::too_many_values)
            return Decoded::FailedAttempt{compression, size.error()};
    }

    return Decoded::FailedAttempt{compression,
                                  {Why::too_many_values},
                                  fmt::format("it expands to more than {} MiB", max_inflated_bytes >> 20U)};
}

} // namespace serde
