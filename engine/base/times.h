// AWS timestamp formats, always in UTC. Pure; any thread. Source: ISO 8601.
#pragma once

#include "base/clock.h"

#include <optional>
#include <string>
#include <string_view>

namespace base {

/// Formats a time as "2024-01-02T03:04:05.678Z".
std::string iso_time(TimestampMs ms);
/// Formats a time as "20240102T030405Z", the form used in signatures.
std::string amz_time(TimestampMs ms);
/// Parses either format. An offset ("+07:00") is allowed, and the fraction or the whole time can be omitted.
std::optional<TimestampMs> parse_timestamp(std::string_view text);

} // namespace base
