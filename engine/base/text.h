// Plain texts, byte by byte. Pure; any thread.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace base {

/// Every part, empty ones too; none of an empty text.
std::vector<std::string> split(std::string_view text, char at);
/// Without spaces, tabs and ends of lines around it.
std::string_view trimmed(std::string_view text);
/// Of ASCII's letters.
constexpr char lower_case(char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}
std::string lower_case(std::string_view text);

} // namespace base
