#include "services/monitoring/actions.h"

#include "base/process/shutdown.h"
#include "io/http/client.h"

#include <algorithm>
#include <condition_variable>
#include <csignal>
#include <cstring>
#include <deque>
#include <fcntl.h>
#include <fmt/format.h>
#include <spawn.h>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

namespace monitoring {

namespace {

constexpr auto action_timeout = std::chrono::seconds(5);

base::Result<> run_command(const std::string& command, const std::string& message) {
    const auto failure = [](const std::string& why) {
        return base::Error(kafka::ErrorCode::unknown_server_error, "its command " + why);
    };
    std::string variable = "RIPARIUM_ALARM=" + message;
    std::vector<char*> environment{variable.data()};
    for (char** one = environ; *one; ++one) environment.push_back(*one);
    environment.push_back(nullptr);
    // The child inherits only standard error, and no blocked signals.
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO})
        posix_spawn_file_actions_addopen(&files, descriptor, "/dev/null", O_RDWR, 0);
    posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETPGROUP);
    const char* const words[] = {"sh", "-c", command.c_str(), nullptr};
    pid_t child = 0;
    const int error = posix_spawn(&child, "/bin/sh", &files, &attributes, const_cast<char* const*>(words),
                                  environment.data());
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&files);
    if (error != 0) return failure("did not start: " + std::generic_category().message(error));

    const auto deadline = std::chrono::steady_clock::now() + action_timeout;
    int status = 0;
    while (::waitpid(child, &status, WNOHANG) == 0) {
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
        if (std::chrono::steady_clock::now() < deadline &&
            !base::has_shutdown_reached(base::ShutdownStage::kill_helpers))
            continue;
        ::kill(-child, SIGKILL);
        ::waitpid(child, &status, 0);
        return failure("timed out after five seconds: append & to run it in the background");
    }
    if (status == 0) return {};
    return failure(WIFEXITED(status) ? fmt::format("exited with code {}", WEXITSTATUS(status))
                                     : fmt::format("was killed by signal {}", WTERMSIG(status)));
}

base::Result<> call_webhook(const std::string& url, const std::string& message) {
    const auto response = http::fetch({.method = "POST",
                                       .url = url,
                                       .headers = {{"Content-Type", "application/json"}},
                                       .body = message,
                                       .timeout = action_timeout,
                                       .discard_body = true});
    if (!response) return response.error();
    if (response->status / 100 == 2) return {};
    return base::Error(
        kafka::ErrorCode::network_exception,
        fmt::format("{} responded with status {}", http::host_and_port(url), response->status));
}

} // namespace

struct Actions::Action {
    void work(const std::stop_token& stop) {
        using namespace std::chrono_literals;
        std::unique_lock lock(mutex);
        for (auto pause = 0s;
             woken.wait(lock, stop, [this] { return !messages.empty(); }) && !stop.stop_requested();) {
            const std::string message = std::move(messages.front());
            messages.pop_front();
            lock.unlock();
            const auto done = is_webhook ? call_webhook(target, message) : run_command(target, message);
            lock.lock();
            if (!done && failure.empty()) base::log::warn("alarm", "{}: {}", alarm, done.error().detail);
            if (!done && is_webhook && messages.empty()) messages.push_back(message);
            failure = done ? "" : done.error().detail;
            pause = done ? 0s : std::clamp(2 * pause, 1s, 300s);
            woken.wait_for(lock, stop, pause, [] { return false; });
        }
        has_ended = true;
    }
    bool is_of(const std::string& name) const {
        return alarm == name && !thread.get_stop_token().stop_requested();
    }

    const std::string alarm, target;
    const bool is_webhook;
    std::mutex mutex;
    std::condition_variable_any woken;
    std::deque<std::string> messages;
    std::string failure;
    std::atomic<bool> has_ended{false};
    std::jthread thread;
};

Actions::Actions() = default;

Actions::~Actions() = default;

void Actions::run(const api::Alarm& alarm, const std::string& message) {
    std::erase_if(actions_, [](const auto& action) { return action->has_ended.load(); });
    for (const bool webhook : {false, true}) {
        const std::string& target = webhook ? alarm.webhook : alarm.command;
        if (target.empty()) continue;
        const auto known = std::ranges::find_if(
            actions_, [&](const auto& it) { return it->is_of(alarm.name) && it->is_webhook == webhook; });
        Action& action = known != actions_.end()
                             ? **known
                             : *actions_.emplace_back(new Action{alarm.name, target, webhook});
        if (!action.thread.joinable())
            action.thread =
                std::jthread([&action, journal = base::log::journal()](const std::stop_token& stop) {
                    pthread_setname_np(pthread_self(), "alarms");
                    base::log::set_journal(journal);
                    action.work(stop);
                });
        const std::lock_guard lock(action.mutex);
        if (!action.failure.empty() || action.messages.size() > 100) action.messages.clear();
        action.messages.push_back(message);
        action.woken.notify_one();
    }
}

void Actions::forget(const std::string& alarm) {
    for (const auto& action : actions_)
        if (action->is_of(alarm)) action->thread.request_stop();
}

std::string Actions::failure(const std::string& alarm) const {
    std::string all;
    for (const auto& action : actions_) {
        const std::lock_guard lock(action->mutex);
        if (action->is_of(alarm) && !action->failure.empty())
            all += (all.empty() ? "" : "; ") + action->failure;
    }
    return all;
}

} // namespace monitoring
