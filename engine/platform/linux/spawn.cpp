#include "platform/spawn.h"

#include <csignal>
#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <spawn.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

namespace platform {

std::map<std::string, std::string> current_environment() {
    std::map<std::string, std::string> variables;
    for (char** entry = environ; *entry; ++entry) {
        const std::string_view text = *entry;
        if (const auto equals = text.find('='); equals != text.npos)
            variables.emplace(text.substr(0, equals), text.substr(equals + 1));
    }
    return variables;
}

int spawn(const CommandLine& command, std::initializer_list<int> descriptors, int group) {
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    int target = 0;
    for (const int descriptor : descriptors) {
        if (descriptor >= 0)
            posix_spawn_file_actions_adddup2(&files, descriptor, target++);
        else
            posix_spawn_file_actions_addopen(&files, target++, "/dev/null", O_RDWR, 0);
    }
    posix_spawn_file_actions_addclosefrom_np(&files, target);
    if (!command.folder.empty()) posix_spawn_file_actions_addchdir_np(&files, command.folder.c_str());

    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    sigset_t all_signals;
    sigfillset(&all_signals);
    posix_spawnattr_setsigdefault(&attributes, &all_signals);
    if (group >= 0) posix_spawnattr_setpgroup(&attributes, group);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF |
                                              (group >= 0 ? POSIX_SPAWN_SETPGROUP : 0));

    std::vector<std::string> variables;
    for (const auto& [name, value] : command.environment) variables.push_back(name + '=' + value);
    const auto pointers = [](const std::vector<std::string>& texts) {
        std::vector<char*> list;
        for (const std::string& text : texts) list.push_back(const_cast<char*>(text.c_str()));
        list.push_back(nullptr);
        return list;
    };
    pid_t child = 0;
    const int error = posix_spawnp(&child, command.arguments.front().c_str(), &files, &attributes,
                                   pointers(command.arguments).data(), pointers(variables).data());
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&files);
    return error == 0 ? child : -error;
}

Descriptor memory_file(std::string_view content) {
    Descriptor file(::memfd_create("input", MFD_CLOEXEC));
    for (std::size_t done = 0; file && done < content.size();) {
        const ssize_t count =
            ::pwrite(file.get(), content.data() + done, content.size() - done, static_cast<off_t>(done));
        if (count <= 0) return Descriptor();
        done += static_cast<std::size_t>(count);
    }
    return file;
}

Descriptor open_pipe(Descriptor& read_end) {
    int ends[2] = {-1, -1};
    if (::pipe2(ends, O_CLOEXEC) != 0) return Descriptor();
    read_end = Descriptor(ends[0]);
    return Descriptor(ends[1]);
}

void read_pipe(Descriptor& pipe, short events, std::string& text) {
    int available = 0;
    if (!pipe || ::ioctl(pipe.get(), FIONREAD, &available) != 0) return;
    if (available == 0) {
        if (events & POLLHUP) pipe = Descriptor();
        return;
    }

    const std::size_t size = text.size();
    text.resize(size + static_cast<std::size_t>(available));
    const ssize_t count = ::read(pipe.get(), text.data() + size, text.size() - size);
    text.resize(size + static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
}

namespace {

/// Like spawn(). `output` and `errors` become the read ends of its pipes.
int start_with_pipes(const CommandLine& command, const RunOptions& options, Descriptor& output,
                     Descriptor& errors) {
    const int group = options.has_own_group ? 0 : -1;
    const Descriptor input = memory_file(options.input);
    if (!input) return -EMFILE;
    if (!options.captures_output) return spawn(command, {input.get(), -1, STDERR_FILENO}, group);
    const Descriptor output_end = open_pipe(output), errors_end = open_pipe(errors);
    if (!output_end || !errors_end) return -EMFILE;
    return spawn(command, {input.get(), output_end.get(), errors_end.get()}, group);
}

} // namespace

RunResult run_to_exit(const CommandLine& command, const RunOptions& options) {
    constexpr std::size_t max_output_bytes = 64 << 10;
    Descriptor output, errors;
    const int child = start_with_pipes(command, options, output, errors);
    if (child < 0) {
        return {.start_error = -child,
                .failure = "did not start: " + std::generic_category().message(-child)};
    }

    const auto deadline = std::chrono::steady_clock::now() + options.timeout;
    RunResult result;
    int status = 0;
    bool exited = false;

    // This waits for the exit and not for the end of the output, because an agent that the command starts
    // can keep the pipes open.
    while (!exited && result.failure.empty()) {
        pollfd pipes[] = {{output.get(), POLLIN, 0}, {errors.get(), POLLIN, 0}};
        ::poll(pipes, 2, 10);
        exited = ::waitpid(child, &status, WNOHANG) != 0;
        read_pipe(output, pipes[0].revents, result.output);
        read_pipe(errors, pipes[1].revents, result.error_output);

        result.timed_out = !exited && std::chrono::steady_clock::now() >= deadline;
        if (std::max(result.output.size(), result.error_output.size()) > max_output_bytes) {
            result.failure = "printed more than 64 KiB";
        } else if (result.timed_out) {
            result.failure = "did not finish in time";
        } else if (!exited && options.is_cancelled && options.is_cancelled()) {
            result.failure = "was cancelled";
        } else if (status != 0) {
            result.failure = WIFEXITED(status) ? fmt::format("exited with code {}", WEXITSTATUS(status))
                                               : fmt::format("was killed by signal {}", WTERMSIG(status));
        }
    }

    if (!exited) {
        ::kill(options.has_own_group ? -child : child, SIGKILL);
        TEMP_FAILURE_RETRY(::waitpid(child, &status, 0));
    }
    return result;
}

} // namespace platform
