#include "serde/json_schema/rules.h"

#include <fmt/format.h>

namespace serde::json_schema {
namespace {

/// Objects and tuples follow the same rules under different names.
struct ContainerNames {
    std::string_view noun, rule, plural_rule, additional, unevaluated;
};
constexpr ContainerNames object_names{"property", "PROPERTY", "PROPERTIES", "additionalProperties",
                                      "unevaluatedProperties"};
constexpr ContainerNames tuple_names{"item", "ITEM", "ITEMS", "additionalItems", "unevaluatedItems"};

/// What a schema says about a property or an item that it does not list. With neither member, it is closed.
struct Coverage {
    bool open = false;
    const Subschema* schema = nullptr;
};

std::string setting(std::string_view keyword, std::string_view value) {
    return fmt::format("\"{}\": {}", keyword, value);
}

class TypeRules {
public:
    TypeRules(Comparison& comparison, Type type, const Subschema& reader, const Subschema& writer)
        : comparison_(comparison), budget_(comparison.budget()), type_(type), reader_(reader),
          writer_(writer), names_(type == Type::object ? object_names : tuple_names) {}

    void apply() {
        for (const Bound& bound : reader_.bounds)
            if (bound.keyword->type == type_) compare_bound(bound);
        if (type_ == Type::string && reader_.pattern) compare_pattern();
        if (type_ == Type::number && reader_.multiple_of) compare_multiple_of();

        if (type_ == Type::array) {
            compare_items();
            compare_contains();
            compare_remainders(reader_.other_items, writer_.other_items);
        }

        if (type_ == Type::object) {
            compare_properties();
            compare_dependencies();
            compare_remainders(reader_.other_properties, writer_.other_properties);
        }
    }

private:
    void require(const Subschema* reader, const Subschema* writer, std::string_view step) {
        comparison_.require(comparison_.term(reader), comparison_.term(writer), step);
    }
    bool allows_anything(const Subschema* schema) {
        return !schema || comparison_.term(schema).kind == Term::Kind::anything;
    }
    void report_added(std::string_view rule, std::string_view keyword, std::string_view value) {
        comparison_.report(rule, keyword, wording::added, setting(keyword, value));
    }
    void report_changed(std::string_view rule, std::string_view keyword, std::string_view reader,
                        std::string_view writer) {
        comparison_.report(rule, keyword, wording::changed, setting(keyword, reader),
                           setting(keyword, writer));
    }

    void compare_bound(const Bound& bound) {
        const BoundKeyword& keyword = *bound.keyword;
        const Bound* written = writer_.bound(keyword.name);
        if (!written && keyword.name == "minContains" && bound.limit.text() == "1" && writer_.contains)
            return; // That is the default.
        if (!written)
            return report_added(fmt::format("{}_ADDED", keyword.rule), keyword.name, bound.limit.text());

        const int order = bound.limit.compare(written->limit);
        if (keyword.upper ? order < 0 : order > 0) {
            report_changed(fmt::format("{}_{}", keyword.rule, keyword.upper ? "DECREASED" : "INCREASED"),
                           keyword.name, bound.limit.text(), written->limit.text());
        }
    }

    void compare_pattern() {
        const std::string& source = reader_.pattern->source();
        budget_.spend_on(source);
        if (!writer_.pattern) {
            report_added("PATTERN_ADDED", "pattern", json_string(excerpt(source)));
        } else if (writer_.pattern->source() != source) {
            report_changed("PATTERN_CHANGED", "pattern", json_string(excerpt(source)),
                           json_string(excerpt(writer_.pattern->source())));
        }
    }

    void compare_multiple_of() {
        const Decimal& divisor = *reader_.multiple_of;
        const std::optional<Decimal>& written = writer_.multiple_of;
        if (!written) {
            report_added("MULTIPLE_OF_ADDED", "multipleOf", divisor.text());
        } else if (!written->is_multiple_of(divisor)) {
            report_changed(divisor.is_multiple_of(*written) ? "MULTIPLE_OF_EXPANDED" : "MULTIPLE_OF_CHANGED",
                           "multipleOf", divisor.text(), written->text());
        }
    }

    /// `true` means the same as no keyword.
    static const Subschema* additional(const Remainder& others) {
        return others.additional && others.additional->literal != true ? others.additional : nullptr;
    }

    Coverage coverage(const Remainder& others) {
        if (!additional(others) && allows_anything(others.unevaluated)) return {.open = true};
        const Subschema* schema = additional(others) ? others.additional : others.unevaluated;
        return {.schema = schema->is_false() ? nullptr : schema};
    }

    Coverage coverage(const Subschema& object, const std::string& name) {
        const Subschema* first = nullptr;
        for (const auto& [pattern, schema] : object.pattern_properties)
            if (pattern->search(name, budget_) && (!first || schema->node < first->node)) first = schema;
        if (first) return {.schema = first};
        Coverage found = coverage(object.other_properties);
        // Confluent never counts an object with patterns as open.
        if (!object.pattern_properties.empty()) found.open = false;
        return found;
    }

    void require_covered(const Subschema* reader, const Subschema* writer, std::string_view change,
                         std::string_view step) {
        if (comparison_.reads(comparison_.term(reader), comparison_.term(writer))) return;
        comparison_.report(
            fmt::format("{}_{}_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL", names_.rule, change), step,
            wording::uncovered, names_.noun, names_.additional);
        require(reader, writer, step);
    }

    void only_in_reader(const Subschema* listed, Coverage writer, std::string_view rule,
                        std::string_view step) {
        if (writer.schema) {
            require_covered(listed, writer.schema, "ADDED", step);
        } else if (writer.open && !allows_anything(listed)) {
            comparison_.report(fmt::format("{}_ADDED_TO_OPEN_CONTENT_MODEL", rule), step, wording::open,
                               names_.noun, names_.additional);
        }
    }

    void only_in_writer(const Subschema* listed, Coverage reader, std::string_view step) {
        if (reader.schema) {
            require_covered(reader.schema, listed, "REMOVED", step);
        } else if (!reader.open && !listed->is_false()) {
            comparison_.report(fmt::format("{}_REMOVED_FROM_CLOSED_CONTENT_MODEL", names_.rule), step,
                               wording::closed, names_.noun, names_.additional);
        }
    }

    void compare_remainders(const Remainder& reader, const Remainder& writer) {
        compare_remainder("ADDITIONAL", names_.additional, additional(reader), additional(writer));
        if (additional(reader)) return; // It leaves nothing unevaluated.
        compare_remainder("UNEVALUATED", names_.unevaluated, reader.unevaluated,
                          additional(writer) ? writer.additional : writer.unevaluated);
    }

    void compare_remainder(std::string_view rule, std::string_view keyword, const Subschema* reader,
                           const Subschema* writer) {
        if (!reader || (writer && writer->is_false())) return;
        if (reader->is_false())
            report_added(fmt::format("{}_{}_REMOVED", rule, names_.plural_rule), keyword, "false");
        else if (!writer)
            report_added(fmt::format("{}_{}_NARROWED", rule, names_.plural_rule), keyword, "{…}");
        else
            require(reader, writer, keyword);
    }

    void compare_contains() {
        if (!reader_.contains) return;
        if (!writer_.contains) return report_added("CONTAINS_ADDED", "contains", "{…}");
        require(reader_.contains, writer_.contains, "contains");
        // With an upper limit, matching more items is a change too.
        if (reader_.bound("maxContains")) require(writer_.contains, reader_.contains, "contains");
        const Bound* written = writer_.bound("minContains");
        if (written && written->limit.text() == "0" && !reader_.bound("minContains"))
            report_changed("MIN_CONTAINS_INCREASED", "minContains", "1", "0");
    }

    void compare_items() {
        if (reader_.unique_items && !writer_.unique_items)
            report_added("UNIQUE_ITEMS_ADDED", "uniqueItems", "true");
        if (reader_.items && writer_.items) require(reader_.items, writer_.items, "items");
        if (reader_.items && !writer_.items) report_added("SCHEMA_ADDED", "items", "{…}");

        for (std::size_t i = 0; i < std::max(reader_.tuple.size(), writer_.tuple.size()); ++i) {
            budget_.spend(2);
            const std::string step = fmt::format("items/{}", i);
            if (i >= writer_.tuple.size())
                only_in_reader(reader_.tuple[i], coverage(writer_.other_items), names_.rule, step);
            else if (i >= reader_.tuple.size())
                only_in_writer(writer_.tuple[i], coverage(reader_.other_items), step);
            else
                require(reader_.tuple[i], writer_.tuple[i], step);
        }
    }

    void compare_properties() {
        for (const auto& [name, schema] : reader_.properties) {
            budget_.spend_on(name);
            const std::string step = "properties/" + name;
            const bool required = reader_.required.contains(name), needed = required && !schema->has_default;

            if (const auto written = writer_.properties.find(name); written != writer_.properties.end()) {
                if (needed && !writer_.required.contains(name)) {
                    comparison_.report("REQUIRED_ATTRIBUTE_ADDED", "required/" + name, wording::required,
                                       name);
                }
                require(schema, written->second, step);
                continue;
            }

            const Coverage covered = coverage(writer_, name);
            const char* required_rule = needed ? "REQUIRED_PROPERTY" : "REQUIRED_PROPERTY_WITH_DEFAULT";
            only_in_reader(schema, covered, required ? required_rule : "OPTIONAL_PROPERTY", step);
            if (needed && !covered.open) {
                comparison_.report("REQUIRED_PROPERTY_ADDED_TO_UNOPEN_CONTENT_MODEL", step, wording::required,
                                   name);
            }
        }

        for (const auto& [name, schema] : writer_.properties) {
            budget_.spend_on(name);
            if (!reader_.properties.contains(name))
                only_in_writer(schema, coverage(reader_, name), "properties/" + name);
        }
    }

    void compare_dependencies() {
        for (const auto& [name, needed] : reader_.dependent_required) {
            budget_.spend_on(name);

            const auto written = writer_.dependent_required.find(name);
            const char* rule = "DEPENDENCY_ARRAY_ADDED";
            if (written != writer_.dependent_required.end()) {
                std::size_t shared = 0;
                for (const std::string& other : needed) {
                    budget_.spend_on(other);
                    shared += written->second.count(other);
                }

                if (shared == needed.size()) continue;
                rule = shared == written->second.size() ? "DEPENDENCY_ARRAY_EXTENDED"
                                                        : "DEPENDENCY_ARRAY_CHANGED";
            }

            comparison_.report(rule, "dependencies/" + name, wording::part, "a dependent property");
        }

        for (const auto& [name, schema] : reader_.dependent_schemas) {
            budget_.spend_on(name);
            const std::string step = "dependencies/" + name;
            if (writer_.dependent_schemas.contains(name))
                require(schema, writer_.dependent_schemas.at(name), step);
            else
                comparison_.report("DEPENDENCY_SCHEMA_ADDED", step, wording::part, "a dependent schema");
        }
    }

    Comparison& comparison_;
    Budget& budget_;
    Type type_;
    const Subschema &reader_, &writer_;
    const ContainerNames& names_;
};

} // namespace

void apply_type_rules(Comparison& comparison, Type type, const Subschema& reader, const Subschema& writer) {
    TypeRules(comparison, type, reader, writer).apply();
}

} // namespace serde::json_schema
