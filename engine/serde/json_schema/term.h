#pragma once
// For compatibility, Confluent gives every subschema exactly one kind: one with several groups of keywords
// counts as an `allOf` of the groups, and a list of types as an `anyOf`. A Term is one such group.
// Any thread. Private to engine/serde.

#include "serde/json_schema/model.h"

namespace serde::json_schema {

struct Term {
    enum class Kind {
        anything,
        nothing,
        typed,
        enumeration,
        constant,
        negation,
        condition,
        all_of,
        any_of,
        one_of,
    };

    /// Returns the term for a whole subschema, after following plain references.
    static Term of(const Subschema& schema, Budget& budget);

    bool is_combination() const { return kind >= Kind::all_of; }
    bool is_union() const { return kind == Kind::any_of || kind == Kind::one_of; }
    /// Integers and numbers are of the same kind.
    bool has_kind_of(const Term& other) const;
    /// Returns the distinct branches of a combination, or else the term itself.
    std::vector<Term> branches(Budget& budget) const;
    /// Returns a text such as "string or null" or "oneOf".
    std::string name() const;
    auto operator<=>(const Term&) const = default;

    const Subschema* schema = nullptr;
    Kind kind = Kind::anything;
    Type type = Type::null; ///< For Kind::typed.
    bool implicit = false;  ///< A combination that is not written with its keyword.
};

} // namespace serde::json_schema
