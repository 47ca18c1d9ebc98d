#pragma once
// An export has a decoded key or value twice: as JSON to read and edit, and as its bytes. Their checksums let
// an import tell which of them was edited, also without the schema. Pure; any thread. Source: decision 0144.

#include "base/bytes.h"

#include <string>

namespace serde {

/// It ignores what tools such as jq change: white space, the order of members, escapes and the notation of
/// numbers.
std::string checksum_of_json(std::string_view json);
std::string checksum_of_bytes(base::Bytes bytes);
/// The content of "keyChecksum" or "valueChecksum": the two checksums with a dash between them.
std::string export_checksum(std::string_view json, base::Bytes bytes);

} // namespace serde
