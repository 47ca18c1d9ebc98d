#pragma once
// Reads events.bin, the first format of the event history. Pure.

#include <string>
#include <string_view>

namespace local {

inline constexpr const char* binary_history_name = "events.bin";

/// Returns the events as lines for EventHistory::read(). Damage becomes a last line that is not an event.
std::string binary_history_to_lines(std::string_view bytes);

} // namespace local
