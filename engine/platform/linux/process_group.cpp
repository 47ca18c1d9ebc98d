#include "platform/process_group.h"

#include "base/rng.h"
#include "base/text.h"
#include "platform/process.h"
#include "platform/sockets.h"

#include <csignal>
#include <fcntl.h>
#include <fmt/format.h>
#include <fstream>
#include <poll.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

namespace platform {
namespace {

/// The first line of input describes the program. A second line requests the cleanup. The end of input
/// without it means that the parent died: the program then gets SIGTERM, and its output (descriptor 3) is
/// discarded so that it does not get SIGPIPE. Its argument is the temporary folder, or empty.
///
/// Descendants that left the group are found by their mark. One can fork during a search, so the search is
/// repeated while its result changes, or a process ends before it is read (grep's status 2). The watchdog
/// clears its own mark, so that it can finish if this process is in another watchdog's group.
constexpr const char* watchdog_script = R"sh(
trap '' HUP INT TERM TSTP TTIN TTOU
ulimit -S -m "$(ulimit -H -m)"
read program tenths mark || kill -KILL 0
if ! read cleanup; then
    abandoned=$1
    cat <&3 &
    kill -TERM $program
    while [ $((tenths -= 1)) -ge 0 ] && [ -e /proc/$program/exe ]; do sleep 0.1; done
fi
cd /proc
while [ $((searches += 1)) -le 20 ]; do
    found=$(grep -ls "^Max resident set  *$mark " [0-9]*/limits)
    [ $? = 2 ] || [ "$found" != "$killed" ] || break
    for file in $found; do kill -KILL ${file%/limits}; done
    killed=$found
done
cd /
[ -z "$abandoned" ] || rm -rf -- "$abandoned"
kill -KILL 0
)sh";

base::Error start_error(const std::string& program, const std::string& cause) {
    return {base::ErrorCategory::other, fmt::format("Cannot start {}: {}.", program, cause)};
}

/// Returns a value for the soft limit RLIMIT_RSS that identifies a program's descendants. Linux does not
/// enforce that limit (getrlimit(2)). Unlike the environment, an exec neither hides nor clears it.
rlim_t new_mark() {
    rlimit limit{};
    ::getrlimit(RLIMIT_RSS, &limit);
    const rlim_t half = std::clamp<rlim_t>(limit.rlim_max / 2, 1, rlim_t{1} << 61);
    return (half + base::Rng::from_system().below(half)) | 1; // A real limit is never odd.
}

/// Returns the absolute path of an executable file in the colon-separated `folders`, or an empty string.
std::string find_program(const std::string& name, std::string_view folders) {
    for (const std::filesystem::path folder : base::split(folders, ':')) {
        std::error_code ignored;
        const std::filesystem::path file = std::filesystem::absolute(folder / name, ignored);
        if (std::filesystem::is_regular_file(file, ignored) && ::access(file.c_str(), X_OK) == 0) return file;
    }
    return {};
}

std::vector<int> all_process_ids() {
    std::vector<int> ids;
    std::error_code error;
    for (std::filesystem::directory_iterator entry("/proc", error), end; !error && entry != end;
         entry.increment(error)) {
        if (const int id = std::atoi(entry->path().filename().c_str()); id > 0) ids.push_back(id);
    }
    return ids;
}

/// Returns the fields of /proc/PID/stat after the program's name. See proc_pid_stat(5).
std::vector<std::string> process_stat_fields(int process) {
    std::string line;
    std::getline(std::ifstream(fmt::format("/proc/{}/stat", process)), line);
    return base::split(base::trimmed(line.substr(line.rfind(')') + 1)), ' ');
}

/// A zombie keeps its ports and locks until its last thread has ended.
bool is_live_process(int process) {
    constexpr std::size_t state = 0, threads = 17;
    const auto fields = process_stat_fields(process);
    return fields.size() > threads && (fields[state] != "Z" || fields[threads] != "1");
}

} // namespace

base::Result<> ProcessGroup::start(const CommandLine& command, const Options& options) {
    if (command.arguments.empty()) return start_error("a program", "the command is empty");
    const std::string& name = command.arguments.front();
    const auto failure = [&](int error) { return start_error(name, std::generic_category().message(error)); };
    std::error_code ignored;
    if (!command.folder.empty() && !std::filesystem::is_directory(command.folder, ignored))
        return start_error(name, fmt::format("the folder {} does not exist", command.folder.string()));

    const char* const variable = std::getenv("PATH");
    const std::string path = variable ? variable : "/usr/local/bin:/usr/bin:/bin";
    const std::string system_path = "/usr/bin:/bin:" + path;
    const std::string executable = name.find('/') == name.npos ? find_program(name, path) : name;
    if (executable.empty()) return failure(ENOENT);
    if (::access((command.folder / executable).c_str(), X_OK) != 0) return failure(errno);
    // prlimit would run a truncated program as an empty shell script, which succeeds.
    if (std::filesystem::is_empty(command.folder / executable, ignored)) return failure(ENOEXEC);
    const std::string prlimit = find_program("prlimit", system_path);
    if (prlimit.empty()) return start_error(name, "prlimit is missing. Install the package util-linux");

    int ends[2] = {-1, -1};
    if (!open_socket_pair(ends)) return failure(errno);
    lifeline_ = Descriptor(ends[0]);
    const Descriptor watchdog_input(ends[1]);
    const Descriptor input = options.input_descriptor >= 0 ? duplicate_descriptor(options.input_descriptor)
                                                           : memory_file(options.input);
    const Descriptor output = open_pipe(output_), errors = open_pipe(error_output_);
    if (!input || !output || !errors) return failure(errno);

    // The watchdog starts first, so that the program is never without one.
    CommandLine watchdog;
    watchdog.arguments = {"/bin/sh", "-c", watchdog_script, "watchdog", options.temporary_folder};
    watchdog.environment["PATH"] = system_path;
    watchdog.folder = "/";
    const int group = spawn(watchdog, {watchdog_input.get(), -1, -1, output_.get()}, 0);
    if (group < 0) return start_error("/bin/sh", std::generic_category().message(-group));
    watchdog_ = group;

    CommandLine marked = command;
    mark_ = new_mark();
    marked.arguments.front() = executable;
    marked.arguments.insert(marked.arguments.begin(), {prlimit, fmt::format("--rss={}:", mark_), "--"});
    const int program =
        spawn(marked, {input.get(), output.get(), options.merge_output ? output.get() : errors.get()}, group);
    if (program < 0) return failure(-program);
    program_ = program;
    const auto tenths = options.stop_timeout / std::chrono::milliseconds(100);
    send_text(lifeline_.get(), fmt::format("{} {} {}\n", program, tenths, mark_));
    // Without pidfd_open (Linux 5.3), poll() notices the end only at its timeout.
    exit_event_ = Descriptor(static_cast<int>(::syscall(SYS_pidfd_open, program, 0)));
    return {};
}

ProcessGroup::~ProcessGroup() {
    if (watchdog_ == 0) return;

    if (program_ != 0) {
        if (!exit_code_) {
            ::kill(program_, SIGKILL);
            wait_for_child(program_);
        }

        send_text(lifeline_.get(), "\n");
        siginfo_t info{};
        while (::waitid(P_PID, static_cast<id_t>(watchdog_), &info, WEXITED | WSTOPPED | WNOWAIT) < 0 &&
               errno == EINTR) {
        }
    }

    // The watchdog may have been killed or stopped. Its id cannot be reused before it is reaped.
    ::kill(-watchdog_, SIGKILL);
    wait_for_child(watchdog_);
}

std::optional<int> ProcessGroup::poll(base::Duration timeout, std::string& output,
                                      std::string& error_output) {
    pollfd events[] = {
        {output_.get(), POLLIN, 0}, {error_output_.get(), POLLIN, 0}, {exit_event_.get(), POLLIN, 0}};
    const auto milliseconds = std::chrono::ceil<std::chrono::milliseconds>(timeout).count();
    ::poll(events, 3, std::max(0, static_cast<int>(milliseconds)));

    if (int status = 0; !exit_code_ && ::waitpid(program_, &status, WNOHANG) != 0)
        exit_code_ = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
    read_pipe(output_, events[0].revents, output);
    read_pipe(error_output_, events[1].revents, error_output);
    return exit_code_;
}

void ProcessGroup::terminate() {
    if (!exit_code_) ::kill(program_, SIGTERM);
}

ResourceUsage ProcessGroup::usage() const {
    constexpr std::size_t first_time = 11, last_time = 14, resident_pages = 21;

    ResourceUsage total;
    for (const int process : all_process_ids()) {
        if (process == watchdog_ || ::getpgid(process) != watchdog_) continue;

        const auto fields = process_stat_fields(process);
        if (fields.size() <= resident_pages) continue;

        total.resident_bytes += std::atoll(fields[resident_pages].c_str()) * ::sysconf(_SC_PAGESIZE);
        for (std::size_t i = first_time; i <= last_time; ++i)
            total.cpu_seconds += std::atof(fields[i].c_str()) / static_cast<double>(::sysconf(_SC_CLK_TCK));
    }

    return total;
}

bool ProcessGroup::contains(int process) const {
    if (process <= 0 || process == watchdog_) return false;

    rlimit limit{};
    const bool has_mark = ::prlimit(process, RLIMIT_RSS, nullptr, &limit) == 0 && limit.rlim_cur == mark_;
    return (has_mark || ::getpgid(process) == watchdog_) && is_live_process(process);
}

std::vector<int> ProcessGroup::members() const {
    std::vector<int> ids = all_process_ids();
    std::erase_if(ids, [this](int process) { return !contains(process); });
    return ids;
}

/// SIGKILL for the group would end the watchdog. Stopping all first also keeps them from reacting to each
/// other's death.
std::vector<int> ProcessGroup::kill_members() const {
    std::vector<int> ids = signal_members(SIGSTOP);
    for (const int process : ids) ::kill(process, SIGKILL);
    return ids;
}

std::vector<int> ProcessGroup::signal_members(int signal) const {
    ::kill(-watchdog_, signal);
    ::kill(watchdog_, SIGCONT);

    std::vector<int> ids = members();
    for (const int process : ids)
        if (::getpgid(process) != watchdog_) ::kill(process, signal);
    return ids;
}

} // namespace platform
