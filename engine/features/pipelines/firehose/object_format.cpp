#include "features/pipelines/firehose/object_format.h"

#include "base/assert.h"
#include "base/crc32c.h"
#include "kafka/records/codec.h"

namespace pipelines {
namespace {

std::string compress_with(records::Codec codec, std::string_view content) {
    constexpr int fastest_level = 1;
    std::vector<base::Byte> out;
    records::compress(codec, fastest_level, base::as_bytes(content), out);
    return std::string(base::as_text(out));
}

std::string little_endian(std::size_t value, std::size_t bytes) {
    std::string text;
    for (; text.size() < bytes; value >>= 8U) text += static_cast<char>(value & 0xFFU);
    return text;
}

std::string big_endian_32(std::size_t value) {
    const std::string reversed = little_endian(value, 4);
    return {reversed.rbegin(), reversed.rend()};
}

/// A gzip member has what a ZIP entry needs: the deflate stream and the CRC-32.
std::string zip_archive(std::string_view content, std::string_view name) {
    constexpr std::size_t gzip_header = 10, gzip_trailer = 8, version = 20, utf8_flag = 0x800, deflate = 8,
                          first_of_1980 = 0x21'0000;

    const std::string gzip = compress_with(records::Codec::gzip, content);
    const std::size_t size = gzip.size() - gzip_header - gzip_trailer;
    const std::string entry =
        little_endian(version, 2) + little_endian(utf8_flag, 2) + little_endian(deflate, 2) +
        little_endian(first_of_1980, 4) + gzip.substr(gzip_header + size, 4) + little_endian(size, 4) +
        little_endian(content.size(), 4) + little_endian(name.size(), 2) + little_endian(0, 2);

    std::string archive = "PK\3\4" + entry + std::string(name);
    archive.append(gzip, gzip_header, size);
    const std::string directory =
        "PK\1\2" + little_endian(version, 2) + entry + little_endian(0, 14) + std::string(name);
    archive += directory + "PK\5\6" + little_endian(0, 4) + little_endian(1, 2) + little_endian(1, 2) +
               little_endian(directory.size(), 4) + little_endian(archive.size(), 4) + little_endian(0, 2);
    return archive;
}

std::string snappy_stream(std::string_view content, bool for_hadoop) {
    // Up to this size, Kafka's framing is a header and one raw block.
    constexpr std::size_t chunk_size = 32 << 10, xerial_header = 20;

    std::string stream = for_hadoop ? "" : "\xFF" + little_endian(6, 3) + "sNaPpY";
    for (std::size_t at = 0; at < content.size(); at += chunk_size) {
        const std::string_view chunk = content.substr(at, chunk_size);
        const std::string framed = compress_with(records::Codec::snappy, chunk);
        const std::size_t size = framed.size() - xerial_header;
        RIPARIUM_ASSERT(framed.compare(xerial_header - 4, 4, big_endian_32(size)) == 0,
                        "one chunk is one block");

        if (for_hadoop) {
            stream += big_endian_32(chunk.size()) + big_endian_32(size);
        } else {
            const std::uint32_t masked_crc = std::rotr(base::crc32c(base::as_bytes(chunk)), 15) + 0xA282EAD8U;
            stream += '\0' + little_endian(size + 4, 3) + little_endian(masked_crc, 4);
        }
        stream.append(framed, xerial_header);
    }
    return stream;
}

} // namespace

std::string compress_object(Compression compression, std::string_view content, std::string_view entry_name) {
    if (compression == Compression::none) return std::string(content);
    if (compression == Compression::gzip) return compress_with(records::Codec::gzip, content);
    if (compression == Compression::zip) return zip_archive(content, entry_name);
    return snappy_stream(content, compression == Compression::hadoop_snappy);
}

} // namespace pipelines
