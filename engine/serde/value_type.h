#pragma once
// The types that typeof() in a filter and a topic's fields tell apart. Plain values; any thread.

#include "base/enum_names.h"

#include <cstdint>

namespace serde {

enum class ValueType : std::uint8_t { missing, null, boolean, number, string, object, array, undecodable };

inline constexpr std::string_view value_type_names[] = {"missing", "null",   "boolean", "number",
                                                        "string",  "object", "array",   "undecodable"};

constexpr std::string_view name(ValueType type) {
    return base::name_of_enum(value_type_names, type);
}

/// A value whose text is stored elsewhere. A string has no quotes, and an object or an array is JSON.
struct TypedText {
    ValueType type = ValueType::missing;
    std::string_view text;
};

} // namespace serde
