#pragma once
// The bytes with which serializers name the schema of a key or value. Any thread; the input is untrusted.
// To convert a framed payload to JSON, use decode_frame() in serde/decoder.h.
// Sources: "Wire format" in Confluent's documentation, SerializationDataEncoder in aws-glue-schema-registry,
// and "Single-object encoding" in the Avro specification.

#include "serde/problem.h"
#include "serde/schema/schema.h"

namespace serde {

enum class Framing {
    confluent,          ///< 00, the ID, and for Protobuf the message path.
    confluent_header,   ///< A record header has 01, the GUID and the message path. The payload is bare.
    glue,               ///< 03, 00 or 05 (zlib), the SchemaVersionId, and for Protobuf the message index.
    avro_single_object, ///< C3 01 and the schema's fingerprint, which no registry can look up.
};
constexpr auto enum_names(Framing) {
    return std::array{"confluent", "confluent-header", "glue", "avro-single-object"};
}

enum class RecordPart { key, value };

constexpr std::string_view schema_header_name(RecordPart part) {
    return part == RecordPart::key ? "__key_schema_id" : "__value_schema_id";
}

/// Returns the value of the last header that names the schema of `part`. A header is a pair or a struct of a
/// name and an optional value.
template <class Headers>
std::optional<base::Bytes> find_schema_header(const Headers& headers, RecordPart part) {
    std::optional<base::Bytes> found;
    for (const auto& [name, value] : headers)
        if (value && name == schema_header_name(part)) found = base::Bytes(*value);
    return found;
}

/// What a frame says about its schema.
struct FrameInfo {
    Framing framing = Framing::confluent;
    SchemaId id;                   ///< Not for a single object.
    std::uint64_t fingerprint = 0; ///< Only for a single object.
    bool compressed = false;       ///< Only for Glue.
    /// Probably not a frame: the data has the size of a 64-bit number, or an implausible ID.
    bool doubtful = false;
};

/// Refers to the bytes that were passed to parse_frame().
struct Frame : FrameInfo {
    base::Bytes body;        ///< Everything after the ID.
    base::Bytes header_path; ///< The rest of the record header after the ID.
};

/// Tries the header first, as Confluent's deserializers do. Other binary data can look like a frame.
std::optional<Frame> parse_frame(base::Bytes bytes, std::optional<base::Bytes> schema_header = {});

/// Returns the ID in decimal, or the GUID in RFC 4122 form.
std::string schema_id_text(const SchemaId& id);

inline constexpr std::size_t max_inflated_bytes = 16 << 20;

/// The input of Schema::decode(), or the output of Schema::encode().
struct BarePayload {
    base::Bytes bytes;
    MessageIndex message = 0;
    /// The bytes that name `message` in a frame. Serializers number nested messages in different ways, so
    /// write_frame() repeats them unless they are empty.
    base::Bytes message_path = {};
};

/// Decompresses the body and reads its Protobuf message type. The result refers to the frame's bytes or to
/// `storage`.
std::variant<BarePayload, Problem> unframe(const Frame& frame, const Schema& schema,
                                           std::vector<base::Byte>& storage);

struct FramedPayload {
    std::vector<base::Byte> bytes;
    std::vector<base::Byte> schema_header; ///< Empty unless the framing is confluent_header.
};

/// REQUIRES: the ID is a number for Framing::confluent and a UUID for Framing::glue.
FramedPayload write_frame(const FrameInfo& frame, const Schema& schema, BarePayload payload);

/// Binary data that merely starts with zeros, such as a small 64-bit number, has no schema ID.
bool has_schema_id(base::Bytes payload, std::optional<base::Bytes> header);

} // namespace serde
