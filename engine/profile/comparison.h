#pragma once
// Compares the values that a field has in two topics. Pure; any thread.

#include "profile/profile.h"

namespace profile {

/// Asks for what compare() needs of one topic.
Query comparison_query(std::string field);

struct Comparison {
    enum Difference { only_here, only_there, repeated };
    static constexpr std::string_view difference_names[] = {"only_here", "only_there", "repeated"};

    /// For each Difference: the values in order, each with its number of records here and there. A value is
    /// repeated if one topic has it in several records, whether the other has it or not.
    std::array<Table, 3> values{Table{.width = 3}, Table{.width = 3}, Table{.width = 3}};
    std::int64_t in_both = 0;
    /// The records in which the field is missing or null. They are not compared.
    std::int64_t without_value_here = 0, without_value_there = 0;

    static TableWriter writer() { return {{{"value"}, {"here"}, {"there"}}}; }
};

/// REQUIRES: both are results of comparison_query().
Comparison compare(const Summary& here, const Summary& there);

} // namespace profile
