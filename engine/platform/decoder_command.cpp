#include "platform/decoder_command.h"

#include "base/base64.h"
#include "base/text.h"
#include "base/utf8.h"
#include "platform/private_files.h"
#include "platform/process_group.h"
#include "platform/sockets.h"

#include <atomic>
#include <fmt/format.h>
#include <mutex>

namespace platform {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t max_answer_bytes = 64 << 20;

base::Error decoder_error(std::string clause) {
    return {base::ErrorCategory::other, std::move(clause)};
}

class DecoderProcess {
public:
    DecoderProcess(std::string command_line, DecoderPatience patience)
        : command_line_(std::move(command_line)), patience_(patience), time_left_(patience.longest_wait) {}

    bool can_run(const std::string& command_line) const {
        return !has_failed_ && command_line == command_line_;
    }

    base::Result<std::string> operator()(base::Bytes payload) {
        if (command_line_.empty()) {
            return decoder_error("no decoder command is saved. Choose \"Decoder command…\" in the window, or "
                                 "pass --decoder-command to consume");
        }

        // A waiting thread holds the turnstile, so a scan cannot overtake the window again and again.
        std::unique_lock turn(turnstile_);
        const std::lock_guard lock(mutex_);
        turn.unlock();
        if (has_failed_) return failure_;

        const auto refills = static_cast<std::int64_t>(1 + (payload.size() >> 16U));
        time_left_ = std::min(patience_.longest_wait, time_left_ + refills * patience_.refill);
        auto answer = exchange(base::to_base64(payload) + '\n');
        if (!answer) return stop(answer.error().detail);
        if (answer->empty()) return decoder_error("the decoder command answered with an empty line");
        return answer;
    }

private:
    base::Result<> start() {
        // Unlike a pipe, a socket can be written without blocking and without SIGPIPE.
        int ends[2] = {-1, -1};
        if (!open_socket_pair(ends)) return decoder_error("Too many files are open.");
        input_ = Descriptor(ends[0]);
        const Descriptor their_end(ends[1]);

        return process_.emplace().start({{"/bin/sh", "-c", command_line_}, current_environment()},
                                        {.input_descriptor = their_end.get()});
    }

    /// The error is a predicate, such as "exited with code 3".
    base::Result<std::string> exchange(std::string_view request) {
        if (const auto started = process_ ? base::Result<>() : start(); !started) {
            errors_ = started.error().detail;
            return decoder_error("did not start");
        }

        // With a surplus line, each later record would be shown with the answer for another one.
        constexpr const char* surplus = "printed more than one line for a record";
        std::string answer;
        errors_.clear();
        process_->poll(0ms, answer, errors_);
        if (!answer.empty()) return decoder_error(surplus);

        const auto deadline = std::chrono::steady_clock::now() + time_left_;
        for (std::size_t searched = 0;; searched = answer.size()) {
            const SendPart part{request.data(), request.size()};
            const std::ptrdiff_t sent = request.empty() ? 0 : send_parts(input_.get(), {&part, 1});
            if (sent > 0) request.remove_prefix(static_cast<std::size_t>(sent));

            // This reads while it sends, because a program may start its answer before the request ends.
            const auto exit_code = process_->poll(request.empty() ? 100ms : 1ms, answer, errors_);
            time_left_ = std::max<base::Duration>(deadline - std::chrono::steady_clock::now(), 0ms);
            errors_.erase(0, errors_.size() - std::min(errors_.size(), kept_error_bytes));

            if (const std::size_t end = answer.find('\n', searched); end != std::string::npos) {
                if (end + 1 < answer.size() || !request.empty()) return decoder_error(surplus);
                answer.resize(answer.ends_with("\r\n") ? end - 1 : end);
                return answer;
            }
            if (exit_code) return decoder_error(fmt::format("exited with code {}", *exit_code));
            if (answer.size() > max_answer_bytes)
                return decoder_error(fmt::format("printed a line of over {} MiB", max_answer_bytes >> 20U));
            if (time_left_ == 0ms) return decoder_error("is too slow, or does not flush its output");
        }
    }

    /// Kills the program. The error has the last line of its standard error, which usually names the cause.
    base::Error stop(const std::string& predicate) {
        std::string last_line = base::as_utf8(base::trimmed(errors_));
        last_line.erase(0, last_line.rfind('\n') + 1);
        std::erase_if(last_line, [](unsigned char c) { return c < ' '; });

        failure_ = decoder_error("the decoder command " + predicate +
                                 (last_line.empty() ? "" : " (" + last_line + ")"));
        has_failed_ = true;
        process_.reset();
        return failure_;
    }

    static constexpr std::size_t kept_error_bytes = 300;

    const std::string command_line_;
    const DecoderPatience patience_;
    std::atomic<bool> has_failed_ = false;

    std::mutex turnstile_, mutex_; ///< `mutex_` guards the members below.
    base::Duration time_left_;
    Descriptor input_;
    std::optional<ProcessGroup> process_;
    std::string errors_;
    base::Error failure_ = decoder_error({});
};

DecoderCommand as_decoder_command(std::shared_ptr<DecoderProcess> process) {
    return [process = std::move(process)](base::Bytes payload) { return (*process)(payload); };
}

/// Returns an empty path if the user has no home folder.
std::filesystem::path decoder_command_file() {
    auto environment = current_environment();
    std::filesystem::path folder = environment["XDG_CONFIG_HOME"];
    if (!folder.is_absolute()) folder = std::filesystem::path(environment["HOME"]) / ".config";
    return folder.is_absolute() ? folder / "riparium" / "decoder-command" : std::filesystem::path();
}

} // namespace

DecoderCommand make_decoder_command(std::string command_line, DecoderPatience patience) {
    return as_decoder_command(std::make_shared<DecoderProcess>(std::move(command_line), patience));
}

std::string saved_decoder_command() {
    const auto text = read_private_file(decoder_command_file());
    return text ? std::string(base::trimmed(*text)) : std::string();
}

base::Result<> save_decoder_command(std::string_view command_line) {
    const std::filesystem::path file = decoder_command_file();
    if (file.empty()) return decoder_error("There is no home folder to save it in. Set XDG_CONFIG_HOME.");

    std::error_code ignored; // write_private_file() reports the failure.
    std::filesystem::create_directories(file.parent_path(), ignored);
    return write_private_file(file, std::string(command_line) + '\n');
}

DecoderCommand open_saved_decoder_command() {
    static std::mutex mutex;
    static std::weak_ptr<DecoderProcess> shared;

    const std::string command_line = saved_decoder_command();
    const std::lock_guard lock(mutex);
    std::shared_ptr<DecoderProcess> process = shared.lock();
    if (!process || !process->can_run(command_line))
        shared = process = std::make_shared<DecoderProcess>(command_line, DecoderPatience());
    return as_decoder_command(std::move(process));
}

} // namespace platform
