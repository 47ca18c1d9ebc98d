#pragma once
// Signals, beyond what <csignal> offers in standard C++. Handlers apply to the process. A mask applies to the
// calling thread, and to threads that it starts later.

#include <chrono>
#include <csignal>
#include <optional>
#include <vector>

namespace platform {

/// The signals that standard C++ does not name. It has SIGINT and SIGTERM.
extern const int sighup, sigquit, sigpipe, sigchld, sigkill, sigstop, sigcont, sigusr1, sigusr2;

using Signals = std::vector<int>;

struct ReceivedSignal {
    int number = 0;
    bool is_from_terminal = false; ///< Then the whole foreground process group has received it.
};

struct HandlerOptions {
    bool restarts_calls = false; ///< Otherwise a blocking call fails with EINTR.
    bool once = false;           ///< A second signal has the default effect.
};

/// Returns a name such as "TERM".
const char* signal_name(int signal);

/// A parent can start a process with signals ignored, as nohup(1) and a script's background jobs do.
bool is_signal_ignored(int signal);

/// Returns SIGINT, SIGTERM and, unless it is ignored, SIGHUP.
Signals termination_signals();

/// `handler` may call only async-signal-safe functions.
void handle_signal(int signal, void (*handler)(int), HandlerOptions options);

/// These add to the mask, and return the previous one.
Signals block_signals(const Signals& numbers);
Signals block_all_signals();

/// Async-signal-safe.
void set_signal_mask(const Signals& blocked);

/// Blocks `numbers`. Returns a descriptor that is readable while one is pending, or -1.
int open_signal_queue(const Signals& numbers);

/// Waits for the next signal of a queue.
std::optional<ReceivedSignal> read_signal(int queue);

/// REQUIRES: every thread blocks `numbers`.
int wait_for_signal(const Signals& numbers);
std::optional<ReceivedSignal> wait_for_signal(const Signals& numbers, std::chrono::seconds timeout);

/// A negative `pid` names a process group. Async-signal-safe.
void send_signal(int pid, int signal);

/// Ends this process by a signal after `delay`. Async-signal-safe.
void kill_self_after(std::chrono::seconds delay);

} // namespace platform
