#include "session/schemas/registry_client.h"

#include <charconv>

namespace schemas {

std::size_t size_of(const serde::SchemaDefinition& definition) {
    std::size_t bytes = definition.text.size();
    for (const auto& it : definition.references) bytes += sizeof it + it.name.size() + it.subject.size();
    return bytes;
}

base::Uuid parse_guid(std::string_view text) {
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

base::Error unexpected_response() {
    return {kafka::ErrorCode::corrupt_message,
            "The schema registry sent a response that is malformed or too large. Check its URL."};
}

} // namespace schemas
