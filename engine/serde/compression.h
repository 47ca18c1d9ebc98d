#pragma once
// Keys and values that a producer has compressed itself, apart from the compression of their batch. Any
// thread. Private to engine/serde. Sources: RFC 1952 and RFC 8878.

#include "serde/decoder.h"

namespace serde {

/// Returns Format::gzip or Format::zstd if the bytes start with its magic number.
std::optional<Format> detect_compression(base::Bytes bytes);

/// Joins concatenated streams. Fails if the content exceeds max_inflated_bytes.
base::Result<std::string, Decoded::FailedAttempt> decompress_payload(Format compression, base::Bytes bytes);

} // namespace serde
