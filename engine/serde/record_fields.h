#pragma once
// A view of a record for searches, filters and exports, and the displayed text of a header. Any thread.

#include "serde/decoder.h"

namespace serde {

/// A record outside any transaction is settled, like one whose transaction was committed.
enum class TransactionStatus { settled, aborted, pending };

/// Refers to the bytes of a record, which must outlive it.
struct RecordFields {
    std::optional<base::Bytes> key, value;
    std::vector<std::pair<std::string_view, std::optional<base::Bytes>>> headers;
    std::int32_t partition = 0;
    std::int64_t offset = 0, timestamp_ms = -1;
    TransactionStatus transaction = TransactionStatus::settled; ///< An export marks the other two.
    const SchemaCache* schemas = nullptr;
    /// Replaces automatic detection in a topic whose format Kafka defines. See wire::coordinator_decoder().
    std::optional<std::string> (*topic_decoder)(base::Bytes, std::optional<base::Bytes>) = nullptr;

    const std::optional<base::Bytes>& payload(RecordPart part) const {
        return part == RecordPart::key ? key : value;
    }
    /// The bytes of the key, the value and the headers.
    std::int64_t size() const;
    /// Returns nullopt for a null key or value.
    std::optional<Decoded> decode(RecordPart part, const Decoder& decoder,
                                  std::size_t limit = Decoder::max_text_bytes,
                                  const MemberSet* members = nullptr) const;
};

/// `Record` is api::Record or client::ScanRecord.
template <class Record>
RecordFields fields_of(const Record& record, const SchemaCache* schemas = nullptr) {
    RecordFields fields;
    if (record.key) fields.key = record.key->bytes();
    if (record.value) fields.value = record.value->bytes();
    for (const auto& header : record.headers) fields.headers.emplace_back(header.key, header.value);

    fields.partition = record.partition;
    fields.offset = record.offset;
    fields.timestamp_ms = record.timestamp_ms;
    fields.transaction = static_cast<TransactionStatus>(record.transaction_status);
    fields.schemas = schemas;
    return fields;
}

/// Decodes a header's value as it is displayed and searched. Binary data of 1, 2, 4, 6 or 8 bytes is a
/// big-endian integer, as Kafka's serializers and Spring Kafka write it. Any other format is detected.
Decoded decode_header(base::Bytes bytes, std::size_t limit = Decoder::max_text_bytes);

} // namespace serde
