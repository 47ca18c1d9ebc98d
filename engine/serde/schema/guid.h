#pragma once
// The text form of Confluent's schema GUIDs and Glue's SchemaVersionIds. Pure. Source: RFC 4122.

#include "base/uuid.h"

#include <charconv>

namespace serde {

/// Returns zero if the text is malformed.
inline base::Uuid parse_guid(std::string_view text) {
    std::string digits(text);
    std::erase(digits, '-');
    base::Uuid guid;
    if (digits.size() != 2 * guid.bytes.size()) return {};

    const char* next = digits.data();
    for (base::Byte& byte : guid.bytes) {
        if (std::from_chars(next, next + 2, byte, 16).ptr != next + 2) return {};
        next += 2;
    }
    return guid;
}

} // namespace serde
