#include "platform/terminal.h"

#include <csignal>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

namespace platform {
namespace {

termios saved_terminal_mode;

void restore_echo_and_exit(int signal) {
    ::tcsetattr(STDIN_FILENO, TCSANOW, &saved_terminal_mode);
    std::signal(signal, SIG_DFL);
    std::raise(signal);
}

} // namespace

bool is_terminal(int descriptor) {
    return ::isatty(descriptor) != 0;
}

const char* terminal_path(int descriptor) {
    return ::ttyname(descriptor);
}

std::optional<TerminalSize> terminal_size(int descriptor) {
    winsize screen{};
    if (::ioctl(descriptor, TIOCGWINSZ, &screen) != 0) return std::nullopt;
    return TerminalSize{screen.ws_row, screen.ws_col};
}

bool with_hidden_input(const std::function<void()>& read) {
    if (::tcgetattr(STDIN_FILENO, &saved_terminal_mode) != 0) return false;

    const auto previous = std::signal(SIGINT, restore_echo_and_exit);
    termios silent = saved_terminal_mode;
    silent.c_lflag = (silent.c_lflag & ~tcflag_t{ECHO}) | ECHONL;
    ::tcsetattr(STDIN_FILENO, TCSANOW, &silent);

    read();

    ::tcsetattr(STDIN_FILENO, TCSANOW, &saved_terminal_mode);
    std::signal(SIGINT, previous);
    return true;
}

} // namespace platform
