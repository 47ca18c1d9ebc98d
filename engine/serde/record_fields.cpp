#include "serde/record_fields.h"

#include "serde/json_writer.h"

namespace serde {

std::int64_t RecordFields::size() const {
    const auto size_of = [](const std::optional<base::Bytes>& bytes) {
        return bytes ? std::ssize(*bytes) : 0;
    };
    std::int64_t sum = size_of(key) + size_of(value);
    for (const auto& [header_name, bytes] : headers) sum += std::ssize(header_name) + size_of(bytes);
    return sum;
}

std::optional<Decoded> RecordFields::decode(RecordPart part, const Decoder& decoder, std::size_t limit,
                                            const MemberSet* members) const {
    if (!payload(part)) return {};
    if (!topic_decoder || decoder.format() != Format::automatic) {
        return decoder.decode(*payload(part), {schemas, find_schema_header(headers, part), part, members},
                              limit);
    }

    // Detection is no fallback, because it would take the leading version for a schema ID or a number.
    const auto json =
        key ? topic_decoder(*key, part == RecordPart::value ? value : std::nullopt) : std::nullopt;
    if (!json) return Decoder(Format::hex).decode(*payload(part), limit);
    return Decoder(Format::json).decode(base::as_bytes(*json), limit);
}

Decoded decode_header(base::Bytes bytes, std::size_t limit) {
    const bool has_integer_size = bytes.size() == 1 || (bytes.size() <= 8 && bytes.size() % 2 == 0);
    if (!has_integer_size || is_readable(bytes)) return Decoder().decode(bytes, limit);

    const base::Byte sign = bytes[0] >= 0x80 ? 0xff : 0;
    std::vector<base::Byte> widened(sizeof(std::int64_t) - bytes.size(), sign);
    for (const base::Byte byte : bytes) widened.push_back(byte);
    return Decoder(Format::int64).decode(widened);
}

} // namespace serde
