#include "services/components/child_process.h"

#include "platform/process_group.h"

namespace components {

base::Result<ProcessResult> run_process(const platform::CommandLine& command, std::string_view input,
                                        base::Duration timeout, std::size_t max_output_bytes,
                                        const std::stop_token& stop) {
    constexpr std::size_t max_error_bytes = 64 << 10;
    constexpr base::Duration stop_check_interval = std::chrono::milliseconds(20);
    constexpr int killed = 128 + 9;

    const base::SystemClock clock;
    const base::Instant started = clock.now();
    platform::ProcessGroup group;
    if (const auto running = group.start(command, {.input = input}); !running) return running.error();

    ProcessResult result;
    while (!stop.stop_requested()) {
        const auto exit_code = group.poll(stop_check_interval, result.output, result.error_output);

        if (result.output.size() > max_output_bytes) {
            result.output.resize(max_output_bytes);
            result.output_truncated = true;
        }
        if (result.error_output.size() > max_error_bytes)
            result.error_output.erase(0, result.error_output.size() - max_error_bytes);

        result.timed_out = !exit_code && clock.now() - started >= timeout;
        result.exit_code = exit_code.value_or(killed);
        if (exit_code || result.timed_out) return result;
    }

    return base::Error(base::ErrorCategory::other, command.arguments.front() + " was cancelled.");
}

} // namespace components
