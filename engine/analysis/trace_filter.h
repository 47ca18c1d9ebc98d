#pragma once
// Writes the filter (serde/filter.h) that finds a record again in other topics. A subject is what is
// followed: "key", "key.path", "$.path" or "headers.NAME". Pure; any thread. Source: W3C Trace Context.

#include "analysis/record_diff.h"

namespace api {

/// Returns the trace ID in a traceparent. Any other text is returned as it is.
std::string_view without_span_id(std::string_view text);

/// Matches `value` as a string and as a number. Of a traceparent, only the trace ID must match. A field whose
/// name has several words matches at any depth, in snake_case, camelCase and UPPER_CASE.
std::string trace_filter(std::string_view subject, std::string_view value);

/// Returns nullopt if the record has no such value, or if that is null, empty or very long.
std::optional<std::string> trace_filter(std::string_view subject, const DecodedRecord& record);

/// Returns filters for a few of the record's subjects. The first is the most likely to identify it.
std::vector<std::string> suggest_trace_filters(const DecodedRecord& record);

} // namespace api
