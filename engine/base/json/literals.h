#pragma once
// Writes JSON strings and numbers without building a document. Any thread. Source: RFC 8259.

#include <string>
#include <string_view>

namespace base {

/// Appends `text` as a JSON string with quotes.
void append_json_text(std::string& out, std::string_view text);

/// Returns the shortest text that parses back to `v`. NaN and infinities become quoted strings.
std::string json_number_text(double v);

} // namespace base
