#pragma once
// What a set of JSON values has in common, and schemas that describe it. Any thread. Private to engine/serde;
// use infer_schema().

#include "serde/json_tree.h"

#include <map>
#include <set>

namespace serde::inference {

/// All values that were seen at one position.
struct Shape {
    bool has(JsonKind kind) const { return kinds.contains(kind); }
    /// Whether some of this shape's objects lack `member`.
    bool is_optional(const Shape& member) const { return member.count < objects; }
    /// Adds everything that `other` has seen.
    void merge(const Shape& other);
    /// Finds or adds a member.
    Shape& member(const std::string& member_name);

    std::string name; ///< Of the member that has these values.
    std::set<JsonKind> kinds;
    bool fractional = false; ///< Some number is not written as a 64-bit integer.
    std::size_t count = 0, objects = 0;
    std::vector<Shape> members; ///< In the order of their first appearance.
    std::map<std::string, std::size_t> member_indexes;
    std::vector<Shape> items; ///< One element if there are arrays.
};

std::string to_avro(const Shape& shape, std::string_view name);
std::string to_json_schema(const Shape& shape, std::string_view name);
/// REQUIRES: all values are objects.
std::string to_protobuf(const Shape& shape, std::string_view name);

} // namespace serde::inference
