#include "platform/shutdown.h"

#include "platform/signals.h"
#include "platform/thread.h"

#include <atomic>
#include <csignal>
#include <cstdlib>
#include <future>
#include <mutex>
#include <poll.h>
#include <sys/eventfd.h>
#include <thread>
#include <unistd.h>
#include <vector>

namespace platform {
namespace {

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
constexpr int shutdown_slowdown = 5;
#else
constexpr int shutdown_slowdown = 1;
#endif

std::atomic<int> shutdown_event = -1;
std::atomic<int> reached_shutdown_stage = 0;

struct ShutdownSteps {
    std::mutex mutex;
    std::vector<std::weak_ptr<const std::string>> names;
};

/// It is never destroyed, because the watchdog also runs during exit().
ShutdownSteps& shutdown_steps() {
    static auto* const steps = new ShutdownSteps;
    return *steps;
}

/// Avoids the logger, whose lock a hanging thread may hold, and never waits for a full pipe.
void report_unfinished_steps() {
    std::string steps;
    const std::lock_guard lock(shutdown_steps().mutex);
    for (const auto& weak : shutdown_steps().names)
        if (const auto name = weak.lock()) steps += (steps.empty() ? "" : "; ") + *name;

    const std::string line =
        "Riparium did not stop in time, and exits now. It was waiting for " +
        (steps.empty() ? "its main thread" : steps.substr(0, 2000)) +
        ". Check the disk and the remote store. The logs are recovered at the next start.\n";

    pollfd output{STDERR_FILENO, POLLOUT, 0};
    if (::poll(&output, 1, 0) <= 0) return;
    [[maybe_unused]] const auto written = ::write(STDERR_FILENO, line.data(), line.size());
}

[[noreturn]] void watch_shutdown(int signals) {
    set_thread_name("shutdown");
    pollfd triggers[] = {{shutdown_event, POLLIN, 0}, {signals, POLLIN, 0}};
    while (::poll(triggers, 2, -1) <= 0) {
    }

    const auto began = std::chrono::steady_clock::now();
    for (const auto stage : {ShutdownStage::kill_clients, ShutdownStage::kill_helpers, ShutdownStage::exit}) {
        std::this_thread::sleep_until(began +
                                      std::chrono::milliseconds(static_cast<int>(stage) * shutdown_slowdown));
        reached_shutdown_stage = static_cast<int>(stage);
    }

    report_unfinished_steps();
    std::_Exit(1); // ThreadSanitizer's _exit() flushes the standard error, which may be what hangs.
}

} // namespace

void start_shutdown_watchdog(std::initializer_list<int> blocked_signals) {
    if (shutdown_event >= 0) return;
    shutdown_event = ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);

    // The thread inherits this mask, so it takes no signal away from the others.
    const Signals before = block_all_signals();
    std::thread(watch_shutdown, open_signal_queue(blocked_signals)).detach();
    set_signal_mask(before);
}

void begin_shutdown() {
    if (shutdown_event >= 0) ::eventfd_write(shutdown_event, 1);
}

bool has_shutdown_reached(ShutdownStage stage) {
    return reached_shutdown_stage >= static_cast<int>(stage);
}

std::shared_ptr<const void> shutdown_step(std::string what) {
    const auto name = std::make_shared<const std::string>(std::move(what));
    const std::lock_guard lock(shutdown_steps().mutex);
    std::erase_if(shutdown_steps().names, [](const auto& weak) { return weak.expired(); });
    shutdown_steps().names.push_back(name);
    return name;
}

void run_or_abandon(std::chrono::milliseconds timeout, const std::function<void()>& work) {
    std::packaged_task<void()> task(work);
    const std::future<void> done = task.get_future();

    std::thread thread;
    try {
        thread = std::thread(std::move(task));
    } catch (const std::system_error&) { // No thread is left.
        return work();
    }

    if (done.wait_for(timeout) == std::future_status::ready)
        thread.join();
    else
        thread.detach();
}

} // namespace platform
