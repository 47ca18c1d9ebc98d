#pragma once
// Crash reporting. An uncaught exception or a fatal signal prints its cause on standard error and writes a
// report. The process then terminates in the default way. The report has only the build, the signal and the
// stack: no memory, arguments or messages, which could hold records or secrets.

#include <filesystem>
#include <string>

namespace platform {

struct CrashReportOptions {
    std::string program;
    std::string build{}; ///< The version and the commit.
    std::filesystem::path
        file{}; ///< A crash replaces it. If it is empty or cannot be written, the report is printed.
};

/// Call once at the start of main(), before any thread starts. Also ignores SIGPIPE and SIGXFSZ, so that the
/// failing write returns an error.
void install_crash_handlers(const CrashReportOptions& options);

/// Lets the handler run after the calling thread has overflowed its stack. set_thread_name() calls it.
void install_signal_stack();

} // namespace platform
