#pragma once
// The types of an Avro schema and of its dependencies. They refer to each other by index, because they may be
// recursive. Plain values; any thread.

#include "serde/json_tree.h"
#include "serde/schema/schema.h"

namespace serde::avro {

enum class Validation {
    strict,
    /// Accepts illegal names and defaults, which older libraries allowed. Neither affects decoding.
    lenient,
};

enum class Kind {
    null,
    boolean,
    int32,
    int64,
    float32,
    float64,
    bytes,
    string,
    record,
    enumeration,
    fixed,
    array,
    map,
    union_type,
    reference, ///< The use of a named type. After link(), no other type points to it.
};
constexpr auto enum_names(Kind) {
    return std::array{"null",   "boolean", "int",   "long",  "float", "double", "bytes",    "string",
                      "record", "enum",    "fixed", "array", "map",   "union",  "reference"};
}
constexpr bool is_primitive(Kind kind) {
    return kind <= Kind::string;
}
constexpr bool is_named(Kind kind) {
    return kind == Kind::record || kind == Kind::enumeration || kind == Kind::fixed;
}
std::optional<Kind> find_kind(std::string_view name);

enum class LogicalType { none, decimal, uuid, date, time, timestamp, local_timestamp };

using TypeIndex = std::uint32_t;
using NodeIndex = std::uint32_t; ///< A node of a JsonTree.

/// A field of a record, a symbol of an enum or a branch of a union.
struct Member {
    std::string name; ///< For a branch, Type::name().
    TypeIndex type = 0;
    NodeIndex node = 0;
    std::optional<NodeIndex> default_value;
    std::vector<std::string> aliases;
    bool wrapped = false; ///< Whether a branch's values are written as {"name": value}.
};

struct Type {
    Kind kind = Kind::null;
    std::uint32_t document = 0;
    NodeIndex node = 0;

    std::string full_name;            ///< Empty unless it is a named type or a reference.
    std::vector<std::string> aliases; ///< Full names.
    std::vector<Member> members;
    std::vector<std::uint32_t> members_by_name; ///< Indexes into `members`, sorted by name.
    TypeIndex element = 0;                      ///< The type of an array's items or a map's values.
    std::uint32_t size = 0;                     ///< The size of a fixed, in bytes.
    bool has_default_symbol = false;
    bool has_field_aliases = false;
    bool has_alternatives = false; ///< Whether a union has several branches besides null.
    /// The nesting of the flattest value, from 1. It is 0 for a type that has no finite value.
    std::uint32_t min_depth = 0;

    LogicalType logical_type = LogicalType::none;
    std::uint32_t precision = 0;
    std::uint32_t scale = 0; ///< The decimal places of a decimal, or of the seconds of a time.

    /// The full name, or a name such as "long" or "array".
    std::string_view name() const { return full_name.empty() ? name_of(kind) : full_name; }
    std::optional<std::uint32_t> find_member(std::string_view member_name) const;
    /// The usual JSON form of its values. NaN and times that are out of range have another one.
    JsonKind json_kind() const;
};

struct Document {
    std::string reference_name; ///< Empty for the schema itself.
    JsonTree json;
};

struct TypeGraph {
    std::vector<Document> documents; ///< The dependencies, and then the schema itself.
    std::vector<Type> types;
    TypeIndex root = 0;

    const Type& operator[](TypeIndex index) const { return types[index]; }
    const JsonTree& json_of(const Type& type) const { return documents[type.document].json; }
    bool is_imported(const Type& type) const { return type.document + 1 < documents.size(); }
    SchemaError error(std::uint32_t document, NodeIndex node, std::string message) const;
};

/// Moves the position of an error in a dependency into the message. An empty name changes nothing.
SchemaError in_reference(std::string_view reference_name, SchemaError error);
std::string_view simple_name(std::string_view full_name);
std::string_view namespace_of(std::string_view full_name);
/// Lists the first few members for a message.
std::string list_members(const Type& type);
/// Returns the member `name` of a JSON object if it is a string.
std::optional<std::string> string_member(const JsonTree& json, NodeIndex object, std::string_view name);

} // namespace serde::avro
