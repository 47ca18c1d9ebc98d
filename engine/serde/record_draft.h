#pragma once
// A record to be produced, and its JSON representation. Any thread.

#include "base/bytes.h"
#include "base/result.h"

#include <optional>
#include <string>
#include <vector>

namespace serde {

using Payload = std::optional<std::vector<base::Byte>>; ///< nullopt is a null payload.

/// What an export had for a key or a value whose JSON was edited since.
struct ExportedOriginal {
    std::vector<base::Byte> bytes;
    std::string json_checksum; ///< Empty if the line has no checksum, so that the JSON may be unedited too.
};

struct RecordDraft {
    Payload key, value;
    Payload key_json, value_json; ///< The decoded forms, if the input has them beside the bytes.
    /// If set, `key` or `value` is edited JSON. The importer must encode it with a schema, or refuse it.
    std::optional<ExportedOriginal> key_original, value_original;
    std::vector<std::pair<std::string, Payload>> headers;
    std::optional<std::int64_t> timestamp_ms;
    std::optional<std::int32_t> partition;
    std::string topic{}; ///< The topic that it was exported from, or empty.
};

/// Whether a record of the topic `origin`, which may be empty, returns to the partition that it names. Its
/// producer may have used any partitioner, so only that keeps the order and the compaction of its key. In
/// another topic, the key decides.
inline bool returns_to_partition(std::string_view origin, std::string_view target) {
    return origin.empty() || origin == target;
}

/// Parses {"key": ..., "value": ..., "headers": [["name", "value"], ...], "timestamp": ms, "partition": N}.
/// Only the value is required. A string becomes its characters, {"base64": "..."} (or "valueBase64") its
/// bytes, null stays null, and other JSON is kept verbatim. Headers may also be an object, or objects with
/// key and value. If there are both "value" and "valueBase64", the latter is the value only if
/// "valueChecksum" shows that neither was edited (see export_checksum.h).
base::Result<RecordDraft> parse_json_record(std::string_view line);

} // namespace serde
