#pragma once
// Base64 encoding, and decoding of untrusted input. Any thread. Source: RFC 4648.

#include "base/bytes.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace base {

/// Uses the standard alphabet, with padding.
std::string to_base64(Bytes bytes);

/// Accepts the standard and URL-safe alphabets, with or without padding. Returns nullopt for invalid input.
std::optional<std::vector<Byte>> from_base64(std::string_view text);

} // namespace base
