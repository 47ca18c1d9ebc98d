// Quoting for a POSIX shell. Pure; any thread.
#pragma once

#include <string>

namespace base {

/// Returns `text` as one word in single quotes, in which the shell expands nothing.
inline std::string shell_quoted(std::string_view text) {
    std::string word = "'";
    for (const char c : text) word += c == '\'' ? std::string("'\\''") : std::string(1, c);
    return word + '\'';
}

} // namespace base
