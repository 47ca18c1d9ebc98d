// The type and constraints of an operation's input, and validation against them. SDKs check names and types,
// but the server must check limits, patterns and enum values. Any thread. Private to engine/aws/gateway.
// Source: Smithy's "Simple types" and "Constraint traits".
#pragma once

#include "base/json/members.h"
#include "base/result.h"
#include "kafka/groups/topic_pattern.h"

namespace gateway {

struct Shape {
    enum class Type { string, blob, boolean, integer, long_integer, real, timestamp, list, map, structure };

    std::string name; ///< The member's name on the wire. The items of a list or map have their parent's name.
    Type type = Type::structure;
    bool required = false;
    /// Inclusive bounds of a number, or of a size in characters, decoded bytes or items.
    std::optional<std::int64_t> min, max;
    std::vector<std::string> enum_values;
    std::string pattern_text;
    std::optional<groups::TopicPattern> pattern; ///< Must match the whole string.
    std::vector<Shape> members;                  ///< For a list or map, the one shape of its items.

    /// Returns null if the structure has no such member.
    const Shape* member(std::string_view member_name) const;
};

/// Reads a structure from the "members" of a model (see service_model.h). Fails on an unknown type or key and
/// on a pattern that RE2 rejects.
base::Result<Shape> parse_structure(const base::JsonObject& members);

/// Returns the members that the structure declares, converted to their types: Query requests carry only
/// strings and write lists as "Ids.member.1". Timestamps become epoch milliseconds, and blobs stay in base64.
/// Throws an ApiError of type `error_type` that names the bad member.
base::JsonObject validate_input(const base::JsonObject& given, const Shape& structure,
                                std::string_view error_type);

} // namespace gateway
