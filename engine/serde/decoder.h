#pragma once
// Decoder turns a record's key or value into text, in a chosen or auto-detected format. Structured formats
// become JSON. Immutable and cheap to copy; any thread.

#include "base/bytes.h"
#include "base/result.h"
#include "serde/json_tree.h"
#include "serde/member_set.h"
#include "serde/schema/framing.h"
#include "serde/schema/schema_cache.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace serde {

enum class Format {
    automatic, ///< Detected for each record.
    text,
    json,
    hex,
    uuid,
    int8, ///< Numbers are big-endian, as in Kafka's serializers.
    int16,
    int32,
    int64,
    float32,
    float64,
    int16_le, ///< Little-endian variants.
    int32_le,
    int64_le,
    float32_le,
    float64_le,
    message_pack,
    avro,
    protobuf,
    cbor,         ///< This and the following formats can be read, but not written.
    protobuf_raw, ///< Without a schema.
    gzip,
    zstd,
    encoding, ///< Text in the encoding that the spec names.
    command,  ///< The user's decoder command.
};

/// Returns the name used on the command line: "auto", "int64", "int64-le", "msgpack" ...
std::string_view name(Format format);
/// An empty name means automatic. Returns nullopt for an unknown name.
std::optional<Format> find_format(std::string_view name);
inline constexpr Format last_format = Format::command;
constexpr bool is_read_only(Format format) {
    return format >= Format::cbor;
}

/// Converts a payload to text, or fails with a clause. It may block, and is called from several threads.
using DecoderCommand = std::function<base::Result<std::string>(base::Bytes)>;
/// Sets where the spec "command" gets its command from. Specs are stored in files and sent to other
/// processes, so they never contain a command line. Call it in main(), before any thread starts.
void set_decoder_command_source(DecoderCommand (*source)());

struct Decoded {
    Format format = Format::text; ///< The format used; hex if decoding failed.
    bool json = false;            ///< `text` is known to be JSON.
    bool cut = false;             ///< The text was truncated at the limit.
    bool is_reversible = false;   ///< Its schema is known to encode `text` as the same payload.
    std::string text;
    /// Set if `format` describes what gzip, zstd, an encoding or the command has made of the payload. Hex
    /// always shows the payload itself.
    std::optional<Format> conversion;
    std::optional<FrameInfo> frame;
    ResolvedSchemaPtr schema; ///< The lookup of the frame's ID, if there was one.
    struct FailedAttempt {
        Format format = Format::text;
        Problem problem;
        std::string detail; ///< A clause that replaces the phrase of `problem`. Usually empty.
    };
    std::vector<FailedAttempt> tried; ///< The failed attempts, if hex is a fallback.

    /// The text as a tree, if it is JSON. A leading byte order mark, as .NET writes it, is left out.
    std::optional<JsonTree> tree() const;
    /// Whether the payload may have fields that cannot be read. REQUIRES: tree() has returned nothing.
    bool may_hide_fields() const;
    /// Whether an Encoder for the frame's ID turns the text into exactly `bytes`, which were decoded. A JSON
    /// Schema is not validated.
    bool encodes_to(base::Bytes bytes) const;
    bool is_undecodable_frame() const { return frame && !frame->doubtful && !tried.empty(); }
    /// Whether the bytes say nothing about the content, even if they are readable or short.
    bool has_failed_conversion() const { return !tried.empty() && !tried.front().detail.empty(); }
};

/// Like phrase() of the problem, but also names the format's limit, if that was exceeded.
std::string phrase(const Decoded::FailedAttempt& attempt);

/// What a decoder needs, besides its bytes, to find the schema of a key or value.
struct DecodeContext {
    const SchemaCache* schemas = nullptr;
    std::optional<base::Bytes> schema_header; ///< See find_schema_header().
    RecordPart part = RecordPart::value;
    const MemberSet* members = nullptr; ///< If set, the text of a framed payload may lack the other members.
};

class Decoder {
public:
    static constexpr std::size_t max_text_bytes = std::size_t{64} << 20U;

    Decoder() = default;
    /// Creates a decoder for a format that needs no schema.
    explicit Decoder(Format format) : format_(format), spec_(name(format)) {}
    explicit Decoder(DecoderCommand command) : Decoder(Format::command) { command_ = std::move(command); }
    /// Parses a spec: "json", "int32-le", "latin1", "avro:FILE.avsc" or "protobuf[:FILE.proto[#Message]]". A
    /// Protobuf FILE may also be a descriptor set. Reads the files immediately; the error names the file and
    /// the problem. The spec "command" starts a program at the first decode(), so it needs the user's
    /// consent.
    static base::Result<Decoder> from_spec(std::string_view spec);

    Format format() const { return format_; }
    /// The spec that was passed to from_spec().
    const std::string& spec() const { return spec_; }
    /// The schema and the message of the spec's file. The schema is null if the spec has no file.
    const SchemaPtr& schema() const { return schema_; }
    MessageIndex message() const { return message_; }
    /// Returns the top-level message names of a Protobuf schema.
    std::vector<std::string> messages() const;

    bool accepts_text() const {
        return format_ == Format::automatic || format_ == Format::text || format_ == Format::json;
    }

    /// Stops at about `limit` bytes of text, so that previews are cheap. All formats but hex and the command
    /// first decompress gzip and zstd.
    Decoded decode(base::Bytes bytes, std::size_t limit = max_text_bytes) const {
        return decode(bytes, DecodeContext(), limit);
    }
    Decoded decode(base::Bytes bytes, const DecodeContext& context, std::size_t limit = max_text_bytes) const;

private:
    Decoded decode_uncompressed(base::Bytes bytes, const DecodeContext& context, std::size_t limit) const;
    /// Returns nullopt if this format ignores frames.
    std::optional<Decoded> decode_framed(const Frame& frame, const DecodeContext& context,
                                         std::size_t limit) const;
    Decoded auto_detect(base::Bytes bytes, std::size_t limit) const;
    Decoded decode_as(Format format, base::Bytes bytes, std::size_t limit) const;

    Format format_ = Format::automatic;
    std::string spec_;
    SchemaPtr schema_; ///< From the spec's file. It is used instead of the registry.
    MessageIndex message_ = 0;
    DecoderCommand command_;
};

/// Converts a framed payload to JSON. On failure, `tried` has the problem and the text is empty.
Decoded decode_frame(const Frame& frame, const Schema& schema, std::size_t limit = Decoder::max_text_bytes,
                     const MemberSet* members = nullptr);

} // namespace serde
