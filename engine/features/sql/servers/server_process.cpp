#include "features/sql/servers/server_process.h"

#include "base/secrets/secrets.h"

#include <fmt/format.h>

namespace sql {

ServerProcess::ServerProcess(ServerConfig config, ServerPlacement placement,
                             const platform::CommandLine& command)
    : config_(std::move(config)), placement_(std::move(placement)), supervisor_(program(command)) {
    for (const std::string& secret : config_.secrets)
        if (!base::may_be_ordinary_word(secret)) base::register_secret(secret);
}

components::SupervisedProgram ServerProcess::program(const platform::CommandLine& command) {
    return {.name = "The SQL server",
            .command = command,
            .is_ready = [this] { return ready_; },
            .start_timeout = std::chrono::minutes(5),
            .kill_with_parent = config_.kill_with_parent,
            .explain_exit = std::bind_front(&ServerProcess::explain_exit, this),
            .prepare_start = std::bind_front(&ServerProcess::prepare_start, this, command.folder),
            .filter_line = std::bind_front(&ServerProcess::read_line, this),
            .temporary_folder = command.folder};
}

void ServerProcess::stop(bool kill) {
    stopping_ = true;
    supervisor_.request_stop(kill || supervisor_.status().state != components::ProcessState::running);
}

ServerStatus ServerProcess::status() const {
    using State = ServerStatus::State;
    const components::ProcessStatus process = supervisor_.status();
    const State state = stopping_                                            ? State::stopping
                        : process.state == components::ProcessState::running ? State::running
                        : last_run_was_ready_ || process.last_error.empty()  ? State::starting
                                                                             : State::failed;

    return {state,
            {placement_.endpoint.host, port_.load()},
            placement_.az,
            process.last_error,
            process.pid,
            process.restarts,
            process.memory_bytes};
}

std::string ServerProcess::prepare_start(const std::filesystem::path& folder) {
    last_run_was_ready_ = std::exchange(ready_, false);

    // A killed JVM leaves its native libraries behind. The server reports a folder that it cannot write.
    std::error_code ignored;
    remove_all(folder / temporary_subfolder, ignored);
    create_directories(folder / temporary_subfolder, ignored);

    // A restart keeps the port, because the other servers learn of a new one only in a rebalance.
    if (!net::can_bind({placement_.endpoint.host, port_.load()})) port_ = 0;

    ServerPlacement current = placement_;
    current.endpoint.port = port_;
    return components::properties_text(server_properties(config_, current, folder));
}

void ServerProcess::read_line(std::string& line) {
    constexpr std::string_view ready_prefix = "SQL server is ready at http://";
    if (!ready_ && line.starts_with(ready_prefix)) {
        if (const auto endpoint = net::Endpoint::parse(line.substr(ready_prefix.size()))) {
            port_ = endpoint->port;
            last_run_was_ready_ = ready_ = true;
        }
    }
    line = base::mask_secrets(line, config_.secrets);
    if (!line.starts_with('\t')) last_message_ = line; // Stack frames are indented.
}

std::string ServerProcess::explain_exit(std::string_view event) {
    last_run_was_ready_ = ready_;
    const std::string message = std::exchange(last_message_, {});
    if (message.starts_with("Terminating due to java.lang.OutOfMemoryError")) {
        return "The SQL server ran out of memory (OutOfMemoryError). Terminate a query, or enlarge the heap "
               "with KSQL_HEAP_OPTS=-Xmx4g in Riparium's environment.";
    }
    if (message.empty() || event.starts_with("was killed")) return fmt::format("The SQL server {}.", event);
    return fmt::format("The SQL server {}: \"{}\". Its log has the details.", event, message);
}

} // namespace sql
