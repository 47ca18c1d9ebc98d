#include "app/ctl/scenarios/application.h"

#include "platform/process.h"
#include "platform/process_group.h"
#include "platform/signals.h"

#include <csignal>
#include <fmt/format.h>

namespace ctl {

base::Result<> Application::start() {
    if (is_running()) return {};

    kill();
    auto processes = std::make_unique<platform::ProcessGroup>();
    if (const auto started = processes->start(command_, {.input = {}, .merge_output = true}); !started)
        return started;
    group_ = platform::process_group_of(processes->pid());
    is_terminating_ = false;
    output_bytes_ = 0;
    unexpected_end_.clear();

    reader_ = std::jthread([this, owned = std::move(processes)](const std::stop_token& stop) {
        constexpr std::chrono::milliseconds pause(20);
        for (std::string text; !stop.stop_requested(); text.clear()) {
            const auto exit_code = owned->poll(pause, text, text);
            if (!record(text, exit_code) || (exit_code && owned->usage().resident_bytes == 0)) break;
            // SIGTERM ends a shell at once, while the programs that it started still shut down.
            if (exit_code) std::this_thread::sleep_for(pause);
        }

        const std::lock_guard lock(mutex_);
        group_ = 0;
    });

    return {};
}

bool Application::record(const std::string& text, std::optional<int> exit_code) {
    constexpr std::size_t kept_bytes = 1 << 20, max_mebibytes = 1024;
    const std::lock_guard lock(mutex_);

    output_ += text;
    if (output_.size() > 2 * kept_bytes) output_.erase(0, output_.size() - kept_bytes);

    if ((output_bytes_ += text.size()) > max_mebibytes << 20)
        unexpected_end_ = fmt::format("was killed, because it printed more than {} MiB", max_mebibytes);
    else if (exit_code && !is_terminating_)
        unexpected_end_ = fmt::format("exited with code {}", *exit_code);
    return unexpected_end_.empty();
}

/// The group's leader is its watchdog, which ignores SIGTERM and must keep running.
void Application::signal_group(int signal) const {
    if (group_ <= 0) return;
    platform::send_signal(-group_, signal);
    platform::send_signal(group_, platform::sigcont);
}

void Application::terminate() {
    const std::lock_guard lock(mutex_);
    is_terminating_ = true;
    signal_group(SIGTERM);
    signal_group(platform::sigcont);
}

void Application::freeze(bool frozen) {
    const std::lock_guard lock(mutex_);
    signal_group(frozen ? platform::sigstop : platform::sigcont);
}

bool Application::is_running() const {
    const std::lock_guard lock(mutex_);
    return group_ != 0;
}

std::string Application::unexpected_end() const {
    const std::lock_guard lock(mutex_);
    return unexpected_end_;
}

std::string Application::output() const {
    const std::lock_guard lock(mutex_);
    return output_;
}

} // namespace ctl
