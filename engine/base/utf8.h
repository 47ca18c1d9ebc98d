#pragma once
// UTF-8 encoding, and decoding of untrusted input such as names and ids. Any thread.

#include <string>
#include <string_view>

namespace base {

inline constexpr char32_t replacement_character = 0xfffd;

/// Removes and returns the next code point. Invalid UTF-8 consumes one byte and gives U+FFFD.
/// REQUIRES: !text.empty().
char32_t take_utf8(std::string_view& text);

/// Appends `c`. REQUIRES: a Unicode scalar value.
void append_utf8(std::string& out, char32_t c);

/// Replaces invalid UTF-8 with U+FFFD.
std::string as_utf8(std::string_view bytes);

} // namespace base
