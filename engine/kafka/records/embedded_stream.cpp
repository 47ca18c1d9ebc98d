#include "kafka/records/embedded_stream.h"

#include "kafka/records/codec.h"

#include <memory>
#include <zlib.h>

namespace records {
namespace {

/// Unlike decompress(), it returns what precedes an error, because a truncated stream is readable.
EmbeddedStream inflate_prefix(std::string_view bytes, std::size_t limit) {
    constexpr int gzip_or_zlib = MAX_WBITS + 32;
    z_stream stream{};
    if (inflateInit2(&stream, gzip_or_zlib) != Z_OK) throw std::bad_alloc();
    const std::unique_ptr<z_stream, int (*)(z_stream*)> guard(&stream, inflateEnd);
    stream.next_in = const_cast<base::Byte*>(base::as_bytes(bytes).data());
    stream.avail_in = static_cast<uInt>(bytes.size());

    std::string out;
    int status = Z_OK;
    while (status == Z_OK && out.size() <= limit) {
        base::Byte chunk[4096];
        stream.next_out = chunk;
        stream.avail_out = sizeof chunk;
        status = inflate(&stream, Z_NO_FLUSH);
        out += base::as_text(base::Bytes(chunk, sizeof chunk - stream.avail_out));
    }

    auto state = EmbeddedStream::State::malformed;
    if (status == Z_STREAM_END) state = EmbeddedStream::State::complete;
    if (status == Z_OK || status == Z_MEM_ERROR) state = EmbeddedStream::State::unread;
    return {std::move(out), stream.total_in, state};
}

} // namespace

std::optional<EmbeddedStream> decompress_prefix(std::string_view bytes, std::size_t limit) {
    using enum Codec;
    static constexpr std::pair<std::string_view, Codec> signatures[] = {
        {"\x1f\x8b\x08", gzip},    {"\x78\x01", gzip},    {"\x78\x5e", gzip},
        {"\x78\x9c", gzip},        {"\x78\xda", gzip},    {"\x28\xb5\x2f\xfd", zstd},
        {"\x04\x22\x4d\x18", lz4}, {"\x82SNAPPY", snappy}};

    for (const auto& [signature, codec] : signatures) {
        if (!bytes.starts_with(signature.front()) || !bytes.starts_with(signature)) continue;
        if (codec == gzip) return inflate_prefix(bytes, limit);

        const auto plain = decompress(codec, base::as_bytes(bytes), limit);
        if (!plain) return EmbeddedStream{{}, bytes.size(), EmbeddedStream::State::unread};
        return EmbeddedStream{std::string(base::as_text(plain->bytes())), bytes.size()};
    }
    return std::nullopt;
}

} // namespace records
