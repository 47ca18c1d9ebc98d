#include "session/contexts/secret_service.h"

#include "base/base64.h"
#include "base/clock.h"
#include "base/text.h"
#include "session/contexts/files.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

namespace contexts {
namespace {

/// secret-tool truncates a secret at 8 KiB. One item also fits into a pipe, so writing it cannot block.
constexpr std::size_t max_item_bytes = 4000;
constexpr std::size_t max_tool_output_bytes = 64 << 10;
constexpr auto keyring_prompt_timeout = std::chrono::seconds(120),
               keyring_probe_timeout = std::chrono::seconds(5);

class Pipe {
public:
    Pipe() {
        if (::pipe2(ends_.data(), O_CLOEXEC) != 0) ends_ = {-1, -1};
    }
    ~Pipe() {
        close_writer();
        if (reader() >= 0) ::close(reader());
    }
    Pipe(const Pipe&) = delete;
    Pipe& operator=(const Pipe&) = delete;

    int reader() const { return ends_[0]; }
    int writer() const { return ends_[1]; }
    void close_writer() {
        if (writer() >= 0) ::close(std::exchange(ends_[1], -1));
    }

private:
    std::array<int, 2> ends_{-1, -1};
};

struct ToolResult {
    bool succeeded = false;
    std::string output, complaint;
};

/// Returns an errno value, or 0.
int spawn_secret_tool(std::vector<std::string> words, const std::array<int, 3>& streams, pid_t& child) {
    words.insert(words.begin(), "secret-tool");
    std::vector<char*> arguments;
    for (std::string& word : words) arguments.push_back(word.data());
    arguments.push_back(nullptr);
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    for (std::size_t i = 0; i < streams.size(); ++i)
        posix_spawn_file_actions_adddup2(&files, streams[i], static_cast<int>(i));
    posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
    const int error = ::posix_spawnp(&child, arguments[0], &files, nullptr, arguments.data(), environ);
    posix_spawn_file_actions_destroy(&files);
    return error;
}

/// Reads both streams to their end. Returns false after `timeout` or too much output.
bool collect_output(int output, int complaint, base::Duration timeout, ToolResult& result) {
    const base::Instant deadline = std::chrono::steady_clock::now() + timeout;
    std::array<pollfd, 2> streams{pollfd{output, POLLIN, 0}, pollfd{complaint, POLLIN, 0}};
    while (streams[0].fd >= 0 || streams[1].fd >= 0) {
        const auto left =
            std::chrono::ceil<std::chrono::milliseconds>(deadline - std::chrono::steady_clock::now());
        if (left.count() <= 0 || result.output.size() + result.complaint.size() > max_tool_output_bytes)
            return false;
        if (::poll(streams.data(), streams.size(), static_cast<int>(left.count())) <= 0) continue;
        for (pollfd& stream : streams) {
            if (stream.fd < 0 || stream.revents == 0) continue;
            std::array<char, 4096> chunk;
            const ssize_t count = ::read(stream.fd, chunk.data(), chunk.size());
            if (count > 0)
                (stream.fd == output ? result.output : result.complaint)
                    .append(chunk.data(), static_cast<std::size_t>(count));
            else if (count == 0 || errno != EINTR)
                stream.fd = -1;
        }
    }
    return true;
}

ToolResult run_secret_tool(std::vector<std::string> words, std::string_view input, base::Duration timeout) {
    Pipe in, out, errors;
    ToolResult result;
    if (in.reader() < 0 || out.reader() < 0 || errors.reader() < 0 ||
        (!input.empty() &&
         ::write(in.writer(), input.data(), input.size()) != static_cast<ssize_t>(input.size())))
        return {false, "", "secret-tool cannot be started"};
    in.close_writer();
    pid_t child = 0;
    if (const int error =
            spawn_secret_tool(std::move(words), {in.reader(), out.writer(), errors.writer()}, child))
        return {false, "",
                error == ENOENT ? "secret-tool is not installed (package libsecret-tools)"
                                : "secret-tool cannot be started"};
    out.close_writer();
    errors.close_writer();
    const bool ended = collect_output(out.reader(), errors.reader(), timeout, result);
    if (!ended) ::kill(child, SIGKILL);
    int status = -1;
    while (::waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    result.succeeded = ended && status == 0;
    result.complaint =
        ended ? std::string(base::trimmed(result.complaint).substr(0, 300)) : "it did not respond in time";
    return result;
}

base::Error keyring_error(std::string_view action, const ToolResult& result, std::string_view fix) {
    return {kafka::ErrorCode::kafka_storage_error,
            fmt::format(
                "Cannot {} the keyring: {}. {}", action,
                result.complaint.empty() ? "it is locked, or the entry was deleted" : result.complaint, fix)};
}

} // namespace

bool is_keyring_available() {
    if (environment("RIPARIUM_SECRET_STORE") == "file") return false;
    const std::string runtime = environment("XDG_RUNTIME_DIR");
    const bool has_bus = !environment("DBUS_SESSION_BUS_ADDRESS").empty() ||
                         (!runtime.empty() && ::access((runtime + "/bus").c_str(), F_OK) == 0);
    if (!has_bus) return false;
    // A search for a missing item succeeds whenever the service answers, even if the keyring is locked.
    return run_secret_tool({"search", "application", "riparium", "id", "none"}, "", keyring_probe_timeout)
        .succeeded;
}

base::Result<std::int32_t> store_in_keyring(const std::string& id, const std::string& context,
                                            std::string_view secret) {
    const std::string encoded = base::to_base64(base::as_bytes(secret));
    std::int32_t items = 0;
    for (std::size_t at = 0; at < encoded.size(); at += max_item_bytes) {
        const ToolResult result =
            run_secret_tool({"store", "--label=Riparium context " + context, "application", "riparium", "id",
                             id, "part", std::to_string(items)},
                            std::string_view(encoded).substr(at, max_item_bytes), keyring_prompt_timeout);
        if (!result.succeeded) {
            if (items > 0) (void)remove_from_keyring(id);
            return keyring_error(
                "save the secrets in", result,
                "Unlock it, or set RIPARIUM_SECRET_STORE=file to use a file that only you can read.");
        }
        ++items;
    }
    return items;
}

base::Result<std::string> load_from_keyring(const std::string& id, std::int32_t items) {
    constexpr std::string_view fix =
        "Unlock it in your desktop session, or enter the context's secrets again.";
    std::string encoded;
    for (std::int32_t part = 0; part < items; ++part) {
        const ToolResult result =
            run_secret_tool({"lookup", "application", "riparium", "id", id, "part", std::to_string(part)}, "",
                            keyring_prompt_timeout);
        if (!result.succeeded) return keyring_error("read the secrets from", result, fix);
        encoded += base::trimmed(result.output);
    }
    const auto bytes = base::from_base64(encoded);
    if (!bytes) return keyring_error("read the secrets from", {false, "", "the entry is damaged"}, fix);
    return std::string(base::as_text(*bytes));
}

base::Result<> remove_from_keyring(const std::string& id) {
    const ToolResult result =
        run_secret_tool({"clear", "application", "riparium", "id", id}, "", keyring_prompt_timeout);
    if (result.succeeded) return {};
    return keyring_error("delete the secrets from", result, "Delete the entry in your keyring's manager.");
}

} // namespace contexts
