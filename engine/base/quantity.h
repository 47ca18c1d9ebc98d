#pragma once
// The one parser for the sizes and durations that users type. A space may precede the unit, whose case does
// not matter. Negative numbers, and results that do not fit in 63 bits, give nullopt. Pure; any thread.

#include <optional>
#include <string>
#include <string_view>

namespace base {

/// Parses "20ms", "1.5 s", "5min", "2h", "7 days" or "2w". The unit is required.
std::optional<double> parse_duration_ms(std::string_view text);

/// Parses "512", "10GB", "1.5 GiB" or "10MB/s". As in IEC 80000-13, kB is 1000 bytes and KiB is 1024.
std::optional<double> parse_bytes(std::string_view text);

/// Formats bytes, as "1.5 MB".
std::string size_text(double size);

} // namespace base
