#pragma once
// The user's terminal. One thread at a time.

#include <functional>
#include <optional>

namespace platform {

struct TerminalSize {
    int rows = 0;
    int columns = 0;
};

bool is_terminal(int descriptor);

/// Returns the terminal's device file, or null. It is valid until the next call.
const char* terminal_path(int descriptor);

/// Returns nothing unless it is a terminal.
std::optional<TerminalSize> terminal_size(int descriptor);

/// Calls `read` while typed characters are hidden. Ctrl+C shows them again before it ends the process.
/// Returns false without the call if standard input is not a terminal.
bool with_hidden_input(const std::function<void()>& read);

} // namespace platform
