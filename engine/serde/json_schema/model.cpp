#include "serde/json_schema/model.h"

#include "serde/schema/definition.h"

namespace serde::json_schema {

std::vector<Type> types_in(TypeSet types) {
    using enum Type;
    std::vector<Type> found;
    for (const Type type : {object, array, string, integer, number, boolean, null})
        if (types & bit(type)) found.push_back(type);
    return found;
}

std::string type_names(TypeSet types) {
    std::string text;
    for (const Type type : types_in(types)) text.append(text.empty() ? "" : " or ").append(name_of(type));
    return text;
}

const BoundKeyword* find_bound_keyword(std::string_view name) {
    static constexpr BoundKeyword keywords[] = {
        {"minimum", "MINIMUM", Type::number, Measure::value, false},
        {"maximum", "MAXIMUM", Type::number, Measure::value, true},
        {"exclusiveMinimum", "EXCLUSIVE_MINIMUM", Type::number, Measure::value, false, true},
        {"exclusiveMaximum", "EXCLUSIVE_MAXIMUM", Type::number, Measure::value, true, true},
        {"minLength", "MIN_LENGTH", Type::string, Measure::length, false},
        {"maxLength", "MAX_LENGTH", Type::string, Measure::length, true},
        {"minItems", "MIN_ITEMS", Type::array, Measure::items, false},
        {"maxItems", "MAX_ITEMS", Type::array, Measure::items, true},
        {"minContains", "MIN_CONTAINS", Type::array, Measure::contains, false},
        {"maxContains", "MAX_CONTAINS", Type::array, Measure::contains, true},
        {"minProperties", "MIN_PROPERTIES", Type::object, Measure::properties, false},
        {"maxProperties", "MAX_PROPERTIES", Type::object, Measure::properties, true},
    };

    for (const BoundKeyword& keyword : keywords)
        if (keyword.name == name) return &keyword;
    return nullptr;
}

const Bound* Subschema::bound(std::string_view keyword) const {
    for (const Bound& one : bounds)
        if (one.keyword->name == keyword) return &one;
    return nullptr;
}

Subschemas Subschema::for_member(const std::string& name, Budget& budget) const {
    budget.spend_on(name);
    Subschemas found;
    if (const auto listed = properties.find(name); listed != properties.end())
        found.push_back(listed->second);
    for (const auto& [expression, schema] : pattern_properties)
        if (expression->search(name, budget)) found.push_back(schema);
    if (found.empty() && other_properties.additional) found.push_back(other_properties.additional);
    return found;
}

const Subschema* Subschema::for_item(std::size_t index) const {
    if (tuple.empty()) return items;
    return index < tuple.size() ? tuple[index] : other_items.additional;
}

} // namespace serde::json_schema
