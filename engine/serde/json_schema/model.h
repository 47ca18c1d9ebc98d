#pragma once
// A parsed JSON Schema: a graph of subschemas in which references are pointers and all drafts look alike.
// Immutable after parsing; any thread. Private to engine/serde.
// Source: JSON Schema Core and JSON Schema Validation, drafts 4, 6, 7, 2019-09 and 2020-12.

#include "serde/json_schema/pattern.h"
#include "serde/json_schema/values.h"

#include <array>
#include <list>
#include <map>
#include <set>

namespace serde::json_schema {

/// The first six have the values of JsonKind.
enum class Type { object, array, string, number, boolean, null, integer };
constexpr auto enum_names(Type) {
    return std::array{"object", "array", "string", "number", "boolean", "null", "integer"};
}
using TypeSet = unsigned;
constexpr TypeSet bit(Type type) {
    return 1U << static_cast<unsigned>(type);
}
std::vector<Type> types_in(TypeSet types);
/// Returns a text such as "string or null".
std::string type_names(TypeSet types);

/// What a bound limits.
enum class Measure { value, length, items, contains, properties };

struct BoundKeyword {
    std::string_view name;
    std::string_view rule; ///< The start of Confluent's error types for this keyword.
    Type type;
    Measure measure;
    bool upper;
    bool exclusive = false;
};
/// Returns null if `name` is not a keyword such as `minimum` or `maxLength`.
const BoundKeyword* find_bound_keyword(std::string_view name);

struct Bound {
    const BoundKeyword* keyword;
    Decimal limit;
    bool exclusive; ///< Differs from the keyword's in draft 4, where it is a separate flag.
};

struct Subschema;
using Subschemas = std::vector<const Subschema*>;
using NamedSubschemas = std::map<std::string, const Subschema*>;
using StringSet = std::set<std::string>;

/// The schemas for the members of an object or the items of an array that are not listed one by one.
struct Remainder {
    const Subschema* additional = nullptr;
    const Subschema* unevaluated = nullptr;
};

/// An absent keyword is null or empty. Values are JSON in PrintStyle::comparable.
struct Subschema {
    std::optional<bool> literal; ///< Set for the schemas `true` and `false`.
    std::uint32_t node = 0;      ///< Orders the subschemas of one document as they are written.
    std::uint64_t hash = 0;      ///< Equal for subschemas that are written alike.
    TypeSet types = 0;
    TypeSet implied_types = 0; ///< The types to which its other keywords apply.
    bool has_default = false;
    bool is_connect_bytes = false; ///< Kafka Connect's `"connect.type": "bytes"`.
    std::optional<StringSet> enumeration, constant;
    std::vector<std::string> examples;
    std::vector<Bound> bounds;

    const Subschema *ref = nullptr, *dynamic_ref = nullptr;
    /// The anchor by which an outer resource can override `dynamic_ref`. It is "" for `$recursiveRef`.
    std::optional<std::string> dynamic_name;
    const NamedSubschemas* dynamic_anchors = nullptr; ///< Those of the enclosing resource.
    Subschemas all_of, any_of, one_of;
    const Subschema *negated = nullptr, *condition = nullptr, *then = nullptr, *otherwise = nullptr;

    std::optional<Decimal> multiple_of;
    const Pattern* pattern = nullptr;
    std::string format;

    Subschemas tuple;
    const Subschema* items = nullptr; ///< The schema of all items, if there is no tuple.
    Remainder other_items;
    const Subschema* contains = nullptr;
    bool contains_evaluates = false; ///< Since 2020-12, `unevaluatedItems` skips what `contains` matched.
    bool unique_items = false;

    NamedSubschemas properties, dependent_schemas;
    std::vector<std::pair<const Pattern*, const Subschema*>> pattern_properties;
    Remainder other_properties;
    const Subschema* property_names = nullptr;
    StringSet required;
    std::map<std::string, StringSet> dependent_required;

    bool is_false() const { return literal == false; }
    const Bound* bound(std::string_view keyword) const;
    /// Returns the schemas in `properties`, `patternProperties` and `additionalProperties` for a member.
    Subschemas for_member(const std::string& name, Budget& budget) const;
    /// Returns the schema for an item, without `unevaluatedItems`, or null.
    const Subschema* for_item(std::size_t index) const;
};

/// Owns everything that subschemas point to.
struct Model {
    Model() = default;
    Model(const Model&) = delete;

    const Subschema& root() const { return subschemas.front(); }

    std::list<Subschema> subschemas;
    std::list<NamedSubschemas> dynamic_anchors;
    std::map<std::string, Pattern> patterns;
};

} // namespace serde::json_schema
