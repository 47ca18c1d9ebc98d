#include "services/aws_sdk/credential_process.h"

#include "base/json/members.h"
#include "kafka/iam/times.h"
#include "services/aws_sdk/service_call.h"

#include <csignal>
#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

namespace aws_sdk {
namespace {

constexpr std::size_t max_output_bytes = 64 << 10;

base::Error process_error(std::string what) {
    return {kafka::ErrorCode::sasl_authentication_failed, std::move(what)};
}

/// Collects one output stream of the child.
class OutputPipe {
public:
    OutputPipe() {
        if (::pipe2(ends_, O_CLOEXEC) == 0) ::fcntl(ends_[0], F_SETFL, O_NONBLOCK);
    }
    ~OutputPipe() {
        for (const int end : ends_)
            if (end >= 0) ::close(end);
    }
    OutputPipe(const OutputPipe&) = delete;
    OutputPipe& operator=(const OutputPipe&) = delete;

    int read_end() const { return ends_[0]; }
    int write_end() const { return ends_[1]; }
    const std::string& text() const { return text_; }
    bool is_too_long() const { return text_.size() > max_output_bytes; }

    void read_available() {
        char buffer[4096];
        for (ssize_t count = 0; !is_too_long() && (count = ::read(ends_[0], buffer, sizeof buffer)) > 0;)
            text_.append(buffer, static_cast<std::size_t>(count));
    }

private:
    int ends_[2] = {-1, -1};
    std::string text_;
};

base::Result<pid_t> spawn_shell(const std::string& command, const OutputPipe& out, const OutputPipe& errors) {
    if (out.write_end() < 0 || errors.write_end() < 0)
        return process_error("did not start: too many open files.");
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_adddup2(&files, out.write_end(), STDOUT_FILENO);
    posix_spawn_file_actions_adddup2(&files, errors.write_end(), STDERR_FILENO);
    posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
    posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETPGROUP);
    const char* const words[] = {"sh", "-c", command.c_str(), nullptr};
    pid_t child = 0;
    const int error =
        posix_spawn(&child, "/bin/sh", &files, &attributes, const_cast<char* const*>(words), environ);
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&files);
    if (error != 0)
        return process_error(fmt::format("did not start: {}.", std::generic_category().message(error)));
    return child;
}

base::Result<Credentials> parse_process_output(const std::string& text) {
    const auto object = base::parse_object(text);
    if (!object || base::number_at(*object, "Version") != 1)
        return process_error("did not print a JSON object with \"Version\": 1.");
    Credentials credentials{base::text_at(*object, "AccessKeyId"), base::text_at(*object, "SecretAccessKey"),
                            base::text_at(*object, "SessionToken"), std::nullopt};
    if (credentials.access_key_id.empty() || credentials.secret_access_key.empty())
        return process_error("did not print AccessKeyId and SecretAccessKey.");
    if (const std::string expiration = base::text_at(*object, "Expiration"); !expiration.empty()) {
        credentials.expires_ms = iam::parse_timestamp(expiration);
        if (!credentials.expires_ms)
            return process_error("printed an Expiration that is not an ISO 8601 time.");
    }
    return credentials;
}

} // namespace

base::Result<Credentials> run_credential_process(const std::string& command, const std::stop_token& stop,
                                                 std::chrono::milliseconds timeout) {
    OutputPipe out, errors;
    const auto child = spawn_shell(command, out, errors);
    if (!child) return child.error();
    const auto deadline = std::chrono::steady_clock::now() + timeout;
    int status = 0;
    // This waits for the exit and not for the end of the output, because an agent that the command starts
    // can keep the pipes open.
    for (;;) {
        pollfd pipes[] = {{out.read_end(), POLLIN, 0}, {errors.read_end(), POLLIN, 0}};
        ::poll(pipes, 2, 10);
        const bool exited = ::waitpid(*child, &status, WNOHANG) != 0;
        out.read_available();
        errors.read_available();
        std::string problem;
        if (out.is_too_long() || errors.is_too_long())
            problem = "printed more than 64 KiB.";
        else if (exited)
            break;
        else if (stop.stop_requested())
            problem = "was cancelled.";
        else if (std::chrono::steady_clock::now() >= deadline)
            problem = "did not finish in time. If it asks for input, run it in a terminal first.";
        if (problem.empty()) continue;
        if (!exited) {
            ::kill(-*child, SIGKILL);
            ::waitpid(*child, &status, 0);
        }
        return process_error(std::move(problem));
    }
    if (status == 0) return parse_process_output(out.text());
    const std::string how = WIFEXITED(status) ? fmt::format("exited with code {}", WEXITSTATUS(status))
                                              : fmt::format("was killed by signal {}", WTERMSIG(status));
    const std::string message = message_excerpt(errors.text());
    return process_error(message.empty() ? how + '.' : fmt::format("{}: {}.", how, message));
}

} // namespace aws_sdk
