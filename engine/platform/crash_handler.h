#pragma once
// Crash reporting. An uncaught exception or a fatal signal prints one line on standard error, and the process
// then terminates in the default way.

namespace platform {

/// Call once at the start of main(), before any thread starts. `program` prefixes the line and must have
/// static lifetime. Also ignores SIGPIPE and SIGXFSZ, so that the failing write returns an error.
void install_crash_handlers(const char* program);

} // namespace platform
