#include "serde/json_schema/term.h"

#include <bit>

namespace serde::json_schema {
namespace {

std::vector<Term> typed_terms(const Subschema& schema, TypeSet types) {
    std::vector<Term> terms;
    for (const Type type : types_in(types)) terms.push_back({&schema, Term::Kind::typed, type});
    return terms;
}

std::vector<Term> keyword_groups(const Subschema& schema, Budget& budget) {
    using enum Term::Kind;
    const Budget::Level level(budget);

    std::vector<Term> groups;
    if (std::popcount(schema.types) > 1)
        groups.push_back({.schema = &schema, .kind = any_of, .implicit = true});
    else
        groups = typed_terms(schema, schema.types != 0 ? schema.types : schema.implied_types);

    if (schema.enumeration) groups.push_back({&schema, enumeration});
    if (schema.constant) groups.push_back({&schema, constant});
    if (schema.negated) groups.push_back({&schema, negation});
    if (schema.condition) groups.push_back({&schema, condition});
    if (!schema.all_of.empty()) groups.push_back({&schema, all_of});
    if (!schema.any_of.empty()) groups.push_back({&schema, any_of});
    if (!schema.one_of.empty()) groups.push_back({&schema, one_of});

    for (const Subschema* target : {schema.ref, schema.dynamic_ref})
        if (target) groups.push_back(Term::of(*target, budget));
    return groups;
}

} // namespace

Term Term::of(const Subschema& schema, Budget& budget) {
    const std::vector<Term> groups = keyword_groups(schema, budget);
    if (groups.empty()) return {&schema, schema.is_false() ? Kind::nothing : Kind::anything};
    return groups.size() == 1 ? groups[0] : Term{.schema = &schema, .kind = Kind::all_of, .implicit = true};
}

bool Term::has_kind_of(const Term& other) const {
    const TypeSet both = bit(type) | bit(other.type);
    return kind == other.kind && (type == other.type || both == (bit(Type::integer) | bit(Type::number)));
}

std::vector<Term> Term::branches(Budget& budget) const {
    if (!is_combination()) return {*this};
    if (implicit) return is_union() ? typed_terms(*schema, schema->types) : keyword_groups(*schema, budget);

    const Subschemas& alternatives = kind == Kind::any_of ? schema->any_of : schema->one_of;
    std::set<std::uint64_t> seen;
    std::vector<Term> terms;
    for (const Subschema* branch : is_union() ? alternatives : schema->all_of) {
        budget.spend(1);
        if (seen.insert(branch->hash).second) terms.push_back(of(*branch, budget));
    }
    return terms;
}

std::string Term::name() const {
    static constexpr const char* names[] = {"any value", "no value", "",      "enum",  "const",
                                            "not",       "if",       "allOf", "anyOf", "oneOf"};
    if (kind == Kind::typed) return type_names(bit(type));
    if (!implicit || schema->types == 0) return names[static_cast<int>(kind)];
    if (is_union()) return type_names(schema->types);
    return type_names(schema->types) + (schema->enumeration ? " with enum" : " with further constraints");
}

} // namespace serde::json_schema
