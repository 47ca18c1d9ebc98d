#include "platform/process.h"

#include <cerrno>
#include <cstdlib>
#include <fcntl.h>
#include <fstream>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace platform {
namespace {

ExitStatus to_exit_status(int pid, int status) {
    if (WIFSIGNALED(status)) return {pid, 128 + WTERMSIG(status), true};
    return {pid, WEXITSTATUS(status), false};
}

/// Restores the original signal state and executes the command. On failure, writes errno to `error_pipe`.
[[noreturn]] void exec_command(std::vector<std::string> words, int parent, const Signals& mask,
                               int error_pipe) {
    terminate_with_parent(parent);
    std::signal(SIGPIPE, SIG_DFL);
    std::signal(SIGXFSZ, SIG_DFL);
    set_signal_mask(mask);

    std::vector<char*> arguments;
    for (std::string& word : words) arguments.push_back(word.data());
    arguments.push_back(nullptr);
    ::execvp(arguments[0], arguments.data());

    const int reason = errno;
    [[maybe_unused]] const auto written = ::write(error_pipe, &reason, sizeof reason);
    ::_exit(reason == ENOENT ? 127 : 126);
}

} // namespace

int process_id() {
    return ::getpid();
}

unsigned user_id() {
    return ::geteuid();
}

std::filesystem::path executable_path() {
    std::error_code ignored;
    return std::filesystem::read_symlink("/proc/self/exe", ignored);
}

void set_variable(const char* name, const char* value) {
    ::setenv(name, value, 1);
}

void unset_variable(const char* name) {
    ::unsetenv(name);
}

std::vector<std::string> environment_of(int pid) {
    std::vector<std::string> entries;
    std::ifstream file("/proc/" + std::to_string(pid) + "/environ");
    for (std::string entry; std::getline(file, entry, '\0');) entries.push_back(entry);
    return entries;
}

void call_at_exit(void (*handler)(int, void*)) {
    ::on_exit(handler, nullptr);
}

int fork_process() {
    return ::fork();
}

void terminate_with_parent(int parent) {
    ::prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (::getppid() != parent) ::_exit(1);
}

void detach_from_terminal() {
    ::setsid();

    const int nothing = ::open("/dev/null", O_RDWR | O_CLOEXEC);
    ::dup2(nothing, STDIN_FILENO);
    ::dup2(nothing, STDOUT_FILENO);
}

int process_group_of(int pid) {
    return ::getpgid(pid);
}

void kill_session_members(int session) {
    std::error_code error;
    for (std::filesystem::directory_iterator entry("/proc", error), end; entry != end;
         entry.increment(error)) {
        const int pid = std::atoi(entry->path().filename().c_str());
        if (pid > 0 && ::getsid(pid) == session && ::getpgid(pid) != pid) ::kill(pid, SIGKILL);
    }
}

ForegroundChild spawn_in_foreground(const std::vector<std::string>& words, const Signals& mask) {
    using Failure = ForegroundChild::Failure;
    int error_pipe[2];
    if (::pipe2(error_pipe, O_CLOEXEC) != 0) return {-1, Failure::no_descriptor, errno};

    const int parent = ::getpid();
    const int pid = ::fork();
    if (pid == 0) exec_command(words, parent, mask, error_pipe[1]);

    ::close(error_pipe[1]);
    int reason = 0;
    const bool ran = ::read(error_pipe[0], &reason, sizeof reason) != sizeof reason;
    ::close(error_pipe[0]);
    if (pid < 0) return {-1, Failure::no_process, errno};
    if (ran) return {pid, Failure::none, 0};

    wait_for_child(pid);
    return {-1, Failure::not_executed, reason};
}

ExitStatus wait_for_child(int pid) {
    int status = 0;
    while (::waitpid(pid, &status, 0) < 0 && errno == EINTR) continue;
    return to_exit_status(pid, status);
}

std::optional<ExitStatus> poll_child(int pid) {
    int status = 0;
    const int ended = ::waitpid(pid, &status, WNOHANG);
    if (ended <= 0) return std::nullopt;
    return to_exit_status(ended, status);
}

} // namespace platform
