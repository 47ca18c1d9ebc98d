#pragma once
// Writes the filters that lead from a figure to its records. Pure; any thread.

#include "profile/profile.h"

namespace profile {

/// Matches the records in which the field has this value, or with `is_excluded` all others.
std::string value_condition(std::string_view path, const Value& value, bool is_excluded = false);
std::string type_condition(std::string_view path, ValueType type, bool is_excluded = false);
/// Matches the records of one row of a summary. It is empty if the summary has no groups.
std::string row_condition(const SummaryQuery& query, const TimeZone& zone, const Table& rows,
                          std::size_t row);

/// Adds a condition to what a search field has, which is a filter, a plain text or nothing.
std::string narrowed(std::string_view search, std::string_view condition);

/// The step of a summary in which a time lies. REQUIRES: is_time_step(step) and is_valid_time(ms).
TimeSpan time_step_at(std::string_view step, const TimeZone& zone, std::int64_t ms);

} // namespace profile
