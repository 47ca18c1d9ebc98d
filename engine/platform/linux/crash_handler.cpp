#include "platform/crash_handler.h"

#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <exception>
#include <string_view>
#include <unistd.h>
#include <utility>

namespace platform {
namespace {

const char* program_name = "riparium";

// SIGABRT is omitted because callers of abort() print their own message. SIGKILL cannot be caught.
constexpr std::array<std::pair<int, std::string_view>, 6> fatal_signals{
    {{SIGSEGV, "SIGSEGV: a bad address"},
     {SIGBUS, "SIGBUS: a bad address"},
     {SIGILL, "SIGILL: a bad instruction"},
     {SIGFPE, "SIGFPE: bad arithmetic"},
     {SIGSYS, "SIGSYS: a refused system call"},
     {SIGXCPU, "SIGXCPU: the CPU time limit"}}};

void write_stderr(std::string_view text) {
    [[maybe_unused]] const ssize_t written = ::write(STDERR_FILENO, text.data(), text.size());
}

// Uses only async-signal-safe calls: write(2) and raise(3).
void on_fatal_signal(int number) {
    write_stderr(program_name);
    write_stderr(": died of ");
    for (const auto& [signal, words] : fatal_signals)
        if (signal == number) write_stderr(words);
    write_stderr("\n");
    ::raise(number); // SA_RESETHAND has restored the default action.
}

[[noreturn]] void terminated() {
    const char* what = "terminated for no known reason";
    if (const auto error = std::current_exception()) {
        what = "an exception that is no std::exception was not caught";
        try {
            std::rethrow_exception(error);
        } catch (const std::exception& known) {
            std::fprintf(stderr, "%s: not caught: %s\n", program_name, known.what());
            std::abort();
        } catch (...) { // Reported below.
        }
    }

    std::fprintf(stderr, "%s: %s\n", program_name, what);
    std::abort();
}

} // namespace

void install_crash_handlers(const char* program) {
    program_name = program;
    std::set_terminate(terminated);

    // Use an alternate stack, because the crash may be a stack overflow.
    static std::array<char, 16384> stack;
    stack_t other{};
    other.ss_sp = stack.data();
    other.ss_size = stack.size();
    ::sigaltstack(&other, nullptr);

    struct sigaction action{};
    action.sa_handler = on_fatal_signal;
    action.sa_flags = static_cast<int>(SA_RESETHAND | SA_ONSTACK | SA_NODEFER);
    sigemptyset(&action.sa_mask);

    for (const auto& [signal, words] : fatal_signals) {
        // Keep a sanitizer's handler, which reports more detail.
        struct sigaction before{};
        if (::sigaction(signal, nullptr, &before) == 0 && before.sa_handler == SIG_DFL)
            ::sigaction(signal, &action, nullptr);
    }

    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGXFSZ, SIG_IGN);
}

} // namespace platform
