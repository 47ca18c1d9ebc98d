// Invariant: a supervisor has at most one instance of its program. run_once() owns the ProcessGroup, whose
// destructor kills and reaps the program on every return path, so a restart never overlaps the previous run.
//
// - starting to running: the readiness check has passed. It is not repeated during this run.
// - starting or running to backing_off: the program could not start, was not ready in time, failed or exited,
//   even with code 0.
// - backing_off to starting: the delay has passed, and the next one doubles. Readiness alone does not reset
//   it, or a program that crashes just after it becomes ready would always restart at the highest rate.
// - any state to stopped: this is final, and is published only after the program has ended.
//
// Only the supervisor's thread changes the state. It calls the program's callbacks without holding `mutex`,
// so a slow callback does not block status().

#include "services/components/supervisor.h"

#include "base/log.h"
#include "base/text.h"
#include "base/utf8.h"
#include "platform/process_group.h"
#include "platform/shutdown.h"
#include "platform/thread.h"

#include <atomic>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>

namespace components {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t max_log_lines = 2000, max_line_bytes = 4096;
constexpr base::Duration min_backoff = 250ms, max_backoff = 30s;
constexpr base::Duration stable_run_time = 10s; ///< Being ready for this long resets the back-off.
constexpr base::Duration usage_interval = 2s;

base::Instant steady_now() {
    return base::SystemClock().now();
}

/// A program also stops if the shutdown of this process hangs before it asks, so that none is left behind.
bool should_stop_program(const std::stop_token& stop) {
    return stop.stop_requested() || platform::has_shutdown_reached(platform::ShutdownStage::kill_clients);
}

} // namespace

struct Supervisor::State {
    SupervisedProgram program;

    // Only the supervisor's thread uses these.
    std::string partial_line;
    std::string last_line; ///< The last output of the current run, which usually explains a failure.
    base::Duration backoff = min_backoff;

    std::atomic<bool> kill_requested = false;
    std::mutex mutex;
    std::condition_variable_any changed;
    ProcessStatus status;
    std::deque<std::string> lines;

    std::jthread thread; ///< Last, so that it is joined first.

    void run(const std::stop_token& stop) {
        platform::set_thread_name("supervisor");
        for (;;) {
            const std::string cause = run_once(stop);
            if (should_stop_program(stop)) return;

            base::log::warn("component", "{} It will be restarted.", cause);
            std::unique_lock lock(mutex);
            status = {ProcessState::backing_off, 0, status.restarts, 0, 0, cause};
            add_line(cause);

            changed.wait_for(lock, stop, backoff, [] { return false; });
            if (should_stop_program(stop)) return;

            backoff = std::min(backoff * 2, max_backoff);
            status.state = ProcessState::starting;
            ++status.restarts;
        }
    }

    /// Returns why the program ended.
    std::string run_once(const std::stop_token& stop) {
        platform::ProcessGroup group;
        const base::Duration orphan_timeout = program.kill_with_parent ? 0s : program.stop_timeout;
        const std::string input = program.prepare_start ? program.prepare_start() : "";
        const auto started =
            group.start(program.command, {input, true, orphan_timeout, program.temporary_folder});
        if (!started) return started.error().detail;

        last_line.clear();
        publish(ProcessState::starting, group.pid());

        std::optional<int> exit_code;
        for (const auto deadline = steady_now() + program.start_timeout;
             !should_stop_program(stop) && !exit_code; exit_code = poll(group, 20ms)) {
            if (!program.is_ready || program.is_ready()) {
                exit_code = monitor(group, stop);
                break;
            }
            if (steady_now() < deadline) continue;

            const std::string cause = describe(fmt::format(
                "was not ready after {:g} s", std::chrono::duration<double>(program.start_timeout).count()));
            shut_down(group);
            return cause;
        }

        if (!exit_code) {
            shut_down(group);
            return {};
        }

        publish(ProcessState::starting, 0);
        return describe(*exit_code > 128 ? fmt::format("was killed by signal {}", *exit_code - 128)
                                         : fmt::format("exited with code {}", *exit_code));
    }

    /// Returns the exit code, or nothing if `stop` is requested first.
    std::optional<int> monitor(platform::ProcessGroup& group, const std::stop_token& stop) {
        const base::Instant ready = steady_now();
        base::Instant sampled = ready;
        platform::ResourceUsage usage = group.usage();

        last_line.clear();
        publish(ProcessState::running, group.pid(), usage.resident_bytes);

        while (!should_stop_program(stop)) {
            if (const auto exit_code = poll(group, 100ms)) return exit_code;

            const base::Instant now = steady_now();
            if (now - sampled < usage_interval) continue;

            if (now - ready >= stable_run_time) backoff = min_backoff;
            const double cpu_before = std::exchange(usage, group.usage()).cpu_seconds;
            const std::chrono::duration<double> elapsed = now - std::exchange(sampled, now);
            publish(ProcessState::running, group.pid(), usage.resident_bytes,
                    std::max(0.0, usage.cpu_seconds - cpu_before) / elapsed.count());
        }

        return {};
    }

    void shut_down(platform::ProcessGroup& group) {
        const auto last_stage = program.kill_with_parent ? platform::ShutdownStage::kill_clients
                                                         : platform::ShutdownStage::kill_helpers;
        if (!kill_requested) group.terminate();

        for (const auto deadline = steady_now() + program.stop_timeout;
             !kill_requested && steady_now() < deadline && !platform::has_shutdown_reached(last_stage);)
            if (poll(group, 20ms)) return;

        if (!kill_requested) {
            base::log::warn(
                "component",
                "{} did not stop in time, and is killed. It restarts from the state that it saved last.",
                program.name);
        }
    }

    std::optional<int> poll(platform::ProcessGroup& group, base::Duration timeout) {
        auto exit_code = group.poll(timeout, partial_line, partial_line);
        if (!exit_code && program.has_failed && program.has_failed()) exit_code = 1;

        std::string_view rest = partial_line;
        std::vector<std::string> added;
        while (!rest.empty()) {
            const std::size_t end = std::min(rest.find('\n'), rest.size());
            if (end == rest.size() && end < max_line_bytes && !exit_code) break;

            const std::string_view line = rest.substr(0, std::min(end, max_line_bytes));
            rest.remove_prefix(line.size() + (rest.substr(line.size()).starts_with('\n') ? 1 : 0));
            if (base::trimmed(line).empty()) continue;

            last_line = base::as_utf8(line);
            if (program.filter_line) program.filter_line(last_line);
            added.push_back(last_line);
        }

        partial_line.erase(0, partial_line.size() - rest.size());

        if (program.on_output) {
            if (!added.empty()) program.on_output(added);
            if (added.empty() || exit_code) program.on_output({});
        } else {
            const std::lock_guard lock(mutex);
            for (const std::string& line : added) add_line(line);
        }
        return exit_code;
    }

    std::string describe(std::string_view event) const {
        if (program.explain_exit) return program.explain_exit(event);
        if (last_line.empty()) return fmt::format("{} {}.", program.name, event);
        return fmt::format("{} {}. Its last output was \"{}\".", program.name, event, last_line);
    }

    void publish(ProcessState state, int pid, std::int64_t memory_bytes = 0, double cpu_cores = 0) {
        const std::lock_guard lock(mutex);
        status = {state, pid, status.restarts, memory_bytes, cpu_cores, status.last_error};
        changed.notify_all();
    }

    /// The caller holds `mutex`.
    void add_line(const std::string& line) {
        if (lines.size() == max_log_lines) lines.pop_front();
        lines.push_back(line);
    }
};

Supervisor::Supervisor(SupervisedProgram program) : state_(std::make_unique<State>()) {
    state_->program = std::move(program);
    state_->thread = std::jthread([state = state_.get()](const std::stop_token& stop) {
        state->run(stop);
        state->publish(ProcessState::stopped, 0);
    });
}

Supervisor::~Supervisor() = default;

void Supervisor::request_stop(bool kill) {
    if (kill) state_->kill_requested = true;
    state_->thread.request_stop();
}

ProcessStatus Supervisor::status() const {
    const std::lock_guard lock(state_->mutex);
    return state_->status;
}

std::vector<std::string> Supervisor::recent_output() const {
    const std::lock_guard lock(state_->mutex);
    return {state_->lines.begin(), state_->lines.end()};
}

base::Result<> Supervisor::wait_until_ready(base::Duration timeout, const std::stop_token& stop) const {
    std::unique_lock lock(state_->mutex);
    const ProcessStatus& current = state_->status;
    if (state_->changed.wait_for(lock, stop, timeout, [&] { return current.state == ProcessState::running; }))
        return {};
    return base::Error(base::ErrorCategory::timed_out,
                       current.last_error.empty() ? state_->program.name + " is still starting. Try again."
                                                  : current.last_error);
}

} // namespace components
