#pragma once
// A record to be produced, and its JSON representation. Any thread.

#include "base/bytes.h"
#include "base/result.h"

#include <optional>
#include <string>
#include <vector>

namespace serde {

using Payload = std::optional<std::vector<base::Byte>>; ///< nullopt is a null payload.

struct RecordDraft {
    Payload key, value;
    Payload key_json, value_json; ///< The decoded forms, if the input has them beside the bytes.
    std::vector<std::pair<std::string, Payload>> headers;
    std::optional<std::int64_t> timestamp_ms;
    std::optional<std::int32_t> partition;
};

/// Parses {"key": ..., "value": ..., "headers": [["name", "value"], ...], "timestamp": ms, "partition": N}.
/// Only the value is required. A string becomes its characters, {"base64": "..."} (or "valueBase64") its
/// bytes, null stays null, and other JSON is kept verbatim. Headers may also be an object, or objects with
/// key and value. If there are both "value" and "valueBase64", the latter is the value.
base::Result<RecordDraft> parse_json_record(std::string_view line);

} // namespace serde
