#include "platform/signals.h"

#include <cstring>
#include <pthread.h>
#include <sys/signalfd.h>
#include <unistd.h>

namespace platform {
namespace {

sigset_t to_signal_set(const Signals& numbers) {
    sigset_t set;
    sigemptyset(&set);
    for (const int signal : numbers) sigaddset(&set, signal);
    return set;
}

Signals block_signal_set(const sigset_t& set) {
    sigset_t before;
    ::pthread_sigmask(SIG_BLOCK, &set, &before);

    Signals blocked;
    for (int signal = 1; signal < NSIG; ++signal)
        if (sigismember(&before, signal) == 1) blocked.push_back(signal);
    return blocked;
}

} // namespace

const int sighup = SIGHUP, sigquit = SIGQUIT, sigpipe = SIGPIPE, sigchld = SIGCHLD, sigkill = SIGKILL,
          sigstop = SIGSTOP, sigcont = SIGCONT, sigusr1 = SIGUSR1, sigusr2 = SIGUSR2;

const char* signal_name(int signal) {
    return ::sigabbrev_np(signal);
}

bool is_signal_ignored(int signal) {
    struct sigaction now{};
    return ::sigaction(signal, nullptr, &now) == 0 && now.sa_handler == SIG_IGN;
}

Signals termination_signals() {
    if (is_signal_ignored(SIGHUP)) return {SIGINT, SIGTERM};
    return {SIGINT, SIGTERM, SIGHUP};
}

void handle_signal(int signal, void (*handler)(int), HandlerOptions options) {
    struct sigaction action{};
    action.sa_handler = handler;
    if (options.restarts_calls) action.sa_flags |= SA_RESTART;
    if (options.once) action.sa_flags |= static_cast<int>(SA_RESETHAND);

    ::sigaction(signal, &action, nullptr);
}

Signals block_signals(const Signals& numbers) {
    return block_signal_set(to_signal_set(numbers));
}

Signals block_all_signals() {
    sigset_t all;
    sigfillset(&all);
    return block_signal_set(all);
}

void set_signal_mask(const Signals& blocked) {
    const sigset_t set = to_signal_set(blocked);
    ::pthread_sigmask(SIG_SETMASK, &set, nullptr);
}

int open_signal_queue(const Signals& numbers) {
    const sigset_t set = to_signal_set(numbers);
    ::pthread_sigmask(SIG_BLOCK, &set, nullptr);
    return ::signalfd(-1, &set, SFD_CLOEXEC);
}

std::optional<ReceivedSignal> read_signal(int queue) {
    signalfd_siginfo info{};
    if (::read(queue, &info, sizeof info) != sizeof info) return std::nullopt;
    return ReceivedSignal{static_cast<int>(info.ssi_signo), info.ssi_code == SI_KERNEL};
}

int wait_for_signal(const Signals& numbers) {
    const sigset_t set = to_signal_set(numbers);
    int number = 0;
    ::sigwait(&set, &number);
    return number;
}

std::optional<ReceivedSignal> wait_for_signal(const Signals& numbers, std::chrono::seconds timeout) {
    const sigset_t set = to_signal_set(numbers);
    const timespec limit{timeout.count(), 0};
    siginfo_t info{};

    const int number = ::sigtimedwait(&set, &info, &limit);
    if (number <= 0) return std::nullopt;
    return ReceivedSignal{number, info.si_code == SI_KERNEL};
}

void send_signal(int pid, int signal) {
    ::kill(pid, signal);
}

void kill_self_after(std::chrono::seconds delay) {
    ::alarm(static_cast<unsigned>(delay.count()));
}

} // namespace platform
