#include "serde/json_schema/sampler.h"

#include "serde/json_schema/validator.h"
#include "serde/schema/sample_values.h"

#include <cmath>
#include <fmt/ranges.h>

namespace serde::json_schema {
namespace {

/// The inclusive range that the bounds of several schemas leave, counted in multiples of `unit`.
struct SampleLimits {
    SampleLimits(const Subschemas& schemas, Measure measure, double unit = 1) {
        for (const Subschema* schema : schemas) {
            for (const Bound& bound : schema->bounds) {
                if (bound.keyword->measure != measure) continue;

                double limit = bound.limit.to_double() / unit;
                if (std::abs(limit - std::round(limit)) < 1e-9) limit = std::round(limit);
                if (bound.keyword->upper)
                    high = std::min(high, bound.exclusive ? std::ceil(limit) - 1 : std::floor(limit));
                else
                    low = std::max(low, bound.exclusive ? std::floor(limit) + 1 : std::ceil(limit));
            }
        }
    }
    /// Returns the allowed size that is nearest to `wanted`.
    std::size_t fit(std::size_t wanted) const {
        return static_cast<std::size_t>(std::min({std::max(low, static_cast<double>(wanted)), high, 1e9}));
    }

    double low = -1e300, high = 1e300;
};

class Sampler {
public:
    /// If `careful`, every part of the value is validated and retried on its own, which is slower.
    Sampler(base::Rng& rng, Budget& budget, bool careful) : rng_(rng), budget_(budget), careful_(careful) {}

    /// Returns a candidate that should match all `schemas`.
    std::string value(const Subschemas& schemas, std::string_view field) {
        if (depth_ == max_depth) return "null";

        ++depth_;
        ++values_;
        std::string text = candidate(schemas, field);
        for (int retry = 0; careful_ && retry < 4 && !matches(schemas, text); ++retry)
            text = candidate(schemas, field);

        budget_.spend(text.size() / 4);
        --depth_;
        return text;
    }

private:
    static constexpr int max_depth = 40;
    /// Whether to leave out what is optional, so that recursive schemas end.
    bool minimal() const { return depth_ > 4 || values_ > 300; }

    bool matches(const Subschemas& schemas, const std::string& text) {
        budget_.spend(text.size() / 4);
        const auto tree = parse_json(text);
        for (const Subschema* schema : schemas)
            if (!tree || validate(*schema, *tree, budget_)) return false;
        return true;
    }

    /// Adds `schema` and the schemas that apply with it, with one branch of each choice.
    void expand(const Subschema* schema, Subschemas& all) {
        if (!schema) return;

        const Budget::Level level(budget_);
        all.push_back(schema);

        expand(schema->ref, all);
        expand(schema->dynamic_ref, all);
        for (const Subschema* part : schema->all_of) expand(part, all);
        expand(choose(schema->any_of), all);
        expand(choose(schema->one_of), all);

        if (!schema->condition) return;
        const bool met = rng_.chance(1, 2);
        if (met) expand(schema->condition, all);
        expand(met ? schema->then : schema->otherwise, all);
    }

    const Subschema* choose(const Subschemas& branches) {
        if (branches.empty()) return nullptr;

        const Subschema* chosen = nullptr;
        for (int draws = minimal() ? 8 : 2; draws > 0; --draws) {
            chosen = branches[rng_.below(branches.size())];
            const Subschema& target = chosen->ref ? *chosen->ref : *chosen;
            const bool scalar = (target.types & ~(bit(Type::object) | bit(Type::array))) != 0;
            if (minimal() ? scalar : target.types != bit(Type::null)) break;
        }
        return chosen;
    }

    Type choose_type(const Subschemas& all) {
        TypeSet allowed = ~0U, implied = 0;
        for (const Subschema* schema : all) {
            const TypeSet subtypes = schema->types & bit(Type::number) ? bit(Type::integer) : 0;
            if (schema->types != 0) allowed &= schema->types | subtypes;
            implied |= schema->implied_types;
        }

        if (allowed == ~0U && !(careful_ && rng_.chance(1, 3)))
            allowed = implied != 0 ? implied : bit(Type::string);
        if (allowed & bit(Type::number)) allowed &= ~bit(Type::integer);
        if ((allowed & bit(Type::null)) && (minimal() || rng_.chance(1, 5))) return Type::null;

        const std::vector<Type> types = types_in(allowed & ~bit(Type::null));
        return types.empty() ? Type::null : types[rng_.below(types.size())];
    }

    std::string candidate(const Subschemas& schemas, std::string_view field) {
        budget_.spend(20);
        Subschemas all;
        for (const Subschema* schema : schemas) expand(schema, all);

        const StringSet* listed = nullptr;
        for (const Subschema* schema : all) {
            const auto& values = schema->constant ? schema->constant : schema->enumeration;
            if (values && (!listed || values->size() < listed->size())) listed = &*values;
        }
        if (listed && !listed->empty()) {
            budget_.spend(listed->size() / 8);
            return *std::next(listed->begin(), static_cast<std::ptrdiff_t>(rng_.below(listed->size())));
        }

        for (const Subschema* schema : all) {
            if (!schema->examples.empty() && rng_.chance(1, 2))
                return schema->examples[rng_.below(schema->examples.size())];
        }

        const Type type = choose_type(all);
        if (type == Type::object) return object(all);
        if (type == Type::array) return array(all, field);
        if (type == Type::string) return json_string(string(all, field));
        if (type == Type::boolean) return rng_.chance(1, 2) ? "true" : "false";
        return type == Type::null ? "null" : number(all, field, type == Type::integer);
    }

    std::string number(const Subschemas& all, std::string_view field, bool integer) {
        double unit = integer ? 1 : 0.01;
        const auto is_narrow = [](const SampleLimits& limits) { return limits.high - limits.low < 2; };
        while (!integer && unit > 1e-12 && is_narrow({all, Measure::value, unit})) unit /= 100;
        for (const Subschema* schema : all) {
            if (schema->multiple_of && (!integer || schema->multiple_of->is_integer()))
                unit = schema->multiple_of->to_double();
        }

        const SampleLimits limits(all, Measure::value, unit);
        const double wanted =
            integer ? static_cast<double>(sample_int64(rng_, field)) : sample_double(rng_, field);
        double count = std::round(wanted / unit);

        if ((count < limits.low || count > limits.high) && limits.low <= limits.high) {
            const auto choices = static_cast<std::uint64_t>(std::min(limits.high - limits.low, 1e4)) + 1;
            const auto offset = static_cast<double>(rng_.below(choices));
            count = count < limits.low ? limits.low + offset : limits.high - offset;
        }
        return fmt::format("{:.15g}", count * unit + 0.0); // Adding zero turns -0 into 0.
    }

    std::string string(const Subschemas& all, std::string_view field) {
        const SampleLimits length(all, Measure::length);
        for (const Subschema* schema : all) {
            if (schema->pattern)
                return schema->pattern->sample(rng_, length.fit(8 + 2 * length.fit(0)), budget_);
            if (schema->format == "time") return sample_string(rng_, "date-time").substr(11);
            if (schema->format == "duration") return fmt::format("PT{}M", 1 + rng_.below(59));
            if (!schema->format.empty()) field = schema->format;
        }

        std::string text = sample_string(rng_, field);
        budget_.spend(length.fit(text.size()) / 4);
        text.resize(length.fit(text.size()), 'x');
        return text;
    }

    std::string array(const Subschemas& all, std::string_view field) {
        std::size_t wanted = minimal() || (careful_ && rng_.chance(1, 4)) ? 0 : 1 + rng_.below(3);
        const std::size_t contained = SampleLimits(all, Measure::contains).fit(1);
        bool unique = false;
        for (const Subschema* schema : all) {
            if (wanted > 0 && !schema->tuple.empty()) wanted = schema->tuple.size();
            if (schema->contains) wanted = std::max(wanted, schema->tuple.size() + contained);
            unique = unique || schema->unique_items;
        }

        const std::size_t size = SampleLimits(all, Measure::items).fit(wanted);
        std::vector<std::string> items;
        StringSet seen;
        for (std::size_t tries = 0; items.size() < size && tries < 10 * size; ++tries) {
            budget_.spend(all.size());

            Subschemas schemas;
            for (const Subschema* schema : all) {
                const Subschema* listed = schema->for_item(items.size());
                if (listed) schemas.push_back(listed);
                if (schema->contains && size - items.size() <= contained) schemas.push_back(schema->contains);
            }

            std::string item = value(schemas, tries < 3 * size ? field : "id"); // IDs rarely repeat.
            if (!unique || seen.insert(item).second) items.push_back(std::move(item));
        }

        return fmt::format("[{}]", fmt::join(items, ","));
    }

    /// Member names, with their positions in the schema's text.
    using Names = std::map<std::string, std::uint32_t>;

    void add_names(const StringSet& more, Names& names) {
        for (const std::string& name : more) {
            budget_.spend_on(name);
            names.emplace(name, ~0U);
        }
    }

    Names choose_names(const Subschemas& all) {
        const SampleLimits limits(all, Measure::properties);
        Names names;
        for (const Subschema* schema : all) add_names(schema->required, names);

        bool is_map = true;
        for (const Subschema* schema : all) {
            for (const auto& [name, property] : schema->properties) {
                budget_.spend_on(name);
                is_map = false;

                const bool wanted = !minimal() && (!careful_ || rng_.chance(2, 3));
                const bool has_room = limits.fit(names.size() + (wanted ? 1 : 0)) > names.size();
                if (names.contains(name) || (has_room && !property->is_false())) names[name] = property->node;
            }
        }

        const std::size_t size = limits.fit(is_map && !minimal() ? rng_.below(3) : 0);
        for (std::size_t i = names.size(); i < size; ++i) names.emplace(invent_name(all, i), ~0U);

        for (const Subschema* schema : all) {
            for (const auto& [name, needed] : schema->dependent_required) {
                budget_.spend_on(name);
                if (names.contains(name)) add_names(needed, names);
            }
        }
        return names;
    }

    std::string invent_name(const Subschemas& all, std::size_t index) {
        budget_.spend(10 + all.size());
        for (const Subschema* schema : all) {
            if (const auto& patterns = schema->pattern_properties; !patterns.empty())
                return patterns[rng_.below(patterns.size())].first->sample(rng_, 6, budget_);
            if (!schema->property_names) continue;
            if (const auto name = parse_json(value({schema->property_names}, "key"))) return name->value(0);
        }
        return fmt::format("key{}", index + 1);
    }

    std::string object(const Subschemas& all) {
        std::multimap<std::uint32_t, std::string> members;
        for (const auto& [name, position] : choose_names(all)) {
            Subschemas schemas;
            for (const Subschema* schema : all)
                for (const Subschema* one : schema->for_member(name, budget_)) schemas.push_back(one);
            members.emplace(position, json_string(name) + ":" + value(schemas, name));
        }

        std::string text = "{";
        for (const auto& [position, member] : members) text.append(text.size() > 1 ? "," : "").append(member);
        return text + "}";
    }

    base::Rng& rng_;
    Budget& budget_;
    bool careful_;
    int depth_ = 0, values_ = 0;
};

} // namespace

SchemaResult<std::string> generate_sample(const Subschema& schema, base::Rng& rng) {
    Budget budget(500'000);
    SchemaError error;
    try {
        for (int attempt = 0; attempt < 20; ++attempt) {
            const auto value = parse_json(Sampler(rng, budget, attempt > 1).value({&schema}, ""));
            if (!value) continue;

            const auto violation = validate(schema, *value, budget);
            if (!violation) return value->text();
            error = error_at(*value, violation->node, violation->message);
        }
    } catch (const Undecidable& problem) {
        if (error.message.empty()) error.message = problem.reason;
    }

    return SchemaError{.message =
                           fmt::format("cannot generate a sample ({}). Write the value yourself, or add "
                                       "\"examples\" to the schema",
                                       error.message),
                       .path = error.path};
}

} // namespace serde::json_schema
