#include "platform/crash_handler.h"

#include "platform/descriptor.h"

#include <absl/debugging/symbolize.h>
#include <algorithm>
#include <array>
#include <atomic>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <dlfcn.h>
#include <exception>
#include <execinfo.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <span>
#include <string_view>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>
#include <vector>

namespace platform {
namespace {

/// Everything that the handler needs is prepared, because it must not allocate. It is never destroyed.
struct CrashSetup {
    CrashReportOptions options;
    std::vector<std::filesystem::path> folders; ///< Those of the report, the outermost first.
};
const CrashSetup* crash_setup = nullptr;

class SignalStack {
public:
    SignalStack() {
        ::sigaltstack(nullptr, &previous_);
        if (previous_.ss_flags != SS_DISABLE) return; // A sanitizer has its own.

        const stack_t stack{.ss_sp = memory_.get(), .ss_flags = 0, .ss_size = size};
        ::sigaltstack(&stack, nullptr);
    }
    ~SignalStack() { ::sigaltstack(&previous_, nullptr); }

private:
    static constexpr std::size_t size = 128 << 10;
    std::unique_ptr<char[]> memory_ = std::make_unique_for_overwrite<char[]>(size);
    stack_t previous_{};
};

constexpr std::array<std::pair<int, std::string_view>, 7> fatal_signals{
    {{SIGSEGV, "SIGSEGV: a bad address"},
     {SIGABRT, "SIGABRT: a failed check or an uncaught exception"},
     {SIGBUS, "SIGBUS: a bad address"},
     {SIGILL, "SIGILL: a bad instruction"},
     {SIGFPE, "SIGFPE: bad arithmetic"},
     {SIGSYS, "SIGSYS: a refused system call"},
     {SIGXCPU, "SIGXCPU: the CPU time limit"}}};

template <class... Values>
void write_crash_line(int file, fmt::format_string<Values...> format, Values&&... values) {
    std::array<char, 1024> line;
    char* end = fmt::format_to_n(line.data(), line.size() - 1, format, std::forward<Values>(values)...).out;
    *end++ = '\n';
    [[maybe_unused]] const auto written =
        ::write(file, line.data(), static_cast<std::size_t>(end - line.data()));
}

/// A stripped program has no function names. addr2line finds them from the offset and the debug symbols.
void write_stack_frame(int file, const void* address) {
    // A return address can be the first one after its function.
    std::array<char, 512> function{};
    absl::Symbolize(static_cast<const char*>(address) - 1, function.data(), function.size());

    Dl_info binary{.dli_fname = "?"};
    ::dladdr(address, &binary);
    const std::string_view path = binary.dli_fname;
    const auto offset =
        reinterpret_cast<std::uintptr_t>(address) - reinterpret_cast<std::uintptr_t>(binary.dli_fbase);

    write_crash_line(file, "  {}+{:#x} {}", path.substr(path.rfind('/') + 1), offset, function.data());
}

void write_crash_report(int file, std::string_view cause) {
    write_crash_line(file, "{} {}\nDied of {}", crash_setup->options.program, crash_setup->options.build,
                     cause);

    std::array<void*, 100> frames{};
    const auto count = static_cast<std::size_t>(::backtrace(frames.data(), frames.size()));
    for (const void* frame : std::span(frames).first(count)) write_stack_frame(file, frame);
}

bool save_crash_report(std::string_view cause) {
    for (const std::filesystem::path& folder : crash_setup->folders) ::mkdir(folder.c_str(), S_IRWXU);

    const char* const path = crash_setup->options.file.c_str();
    ::unlink(path);
    const Descriptor file(::open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR));
    if (!file) return false;

    write_crash_report(file.get(), cause);
    return ::lseek(file.get(), 0, SEEK_CUR) > 0;
}

void on_fatal_signal(int number) {
    // Unwinding can wait for a lock that is never released. The alarm then ends the process.
    constexpr unsigned timeout_s = 10;
    std::signal(SIGALRM, SIG_DFL);
    ::alarm(timeout_s);

    // Only the first thread that crashes writes a report.
    static std::atomic_flag is_reporting;
    while (is_reporting.test_and_set()) ::pause();

    const CrashReportOptions& options = crash_setup->options;
    const auto cause =
        std::ranges::find(fatal_signals, number, &std::pair<int, std::string_view>::first)->second;
    write_crash_line(STDERR_FILENO, "{}: died of {}", options.program, cause);
    if (save_crash_report(cause))
        write_crash_line(STDERR_FILENO, "Attach {} to a bug report.", options.file.native());
    else
        write_crash_report(STDERR_FILENO, cause);

    std::signal(number, SIG_DFL);
    ::raise(number); // It is delivered when this handler returns.
}

[[noreturn]] void terminated() {
    const char* const program_name = crash_setup->options.program.c_str();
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

void install_signal_stack() {
    thread_local const SignalStack stack;
}

void install_crash_handlers(const CrashReportOptions& options) {
    std::vector<std::filesystem::path> folders;
    for (auto folder = options.file.parent_path(); folder.has_relative_path(); folder = folder.parent_path())
        folders.insert(folders.begin(), folder);
    crash_setup = new CrashSetup{options, std::move(folders)};

    // The first call loads the unwinder, which allocates.
    void* frame = nullptr;
    ::backtrace(&frame, 1);

    install_signal_stack();
    std::set_terminate(terminated);

    struct sigaction action{};
    action.sa_handler = on_fatal_signal;
    action.sa_flags = SA_ONSTACK;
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
