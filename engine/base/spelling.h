#pragma once
// Suggestions for misspelled words. Pure; any thread.

#include <string_view>
#include <vector>

namespace base {

/// Returns the closest spelling, or an empty one if none is close.
std::string_view closest_spelling(std::string_view word, const std::vector<std::string_view>& known);

} // namespace base
