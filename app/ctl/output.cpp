#include "app/ctl/output.h"
#include "api/change_text.h"
#include "app/ctl/cluster_selection.h"
#include "app/ctl/external/production_guard.h"
#include "app/ctl/input_file.h"
#include "base/json/members.h"
#include "base/secrets/secrets.h"
#include "platform/descriptor.h"
#include "platform/terminal.h"

#include <algorithm>
#include <boost/json.hpp>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <fmt/format.h>
#include <fstream>
#include <iostream>

namespace ctl {

namespace {

bool is_numeric_cell(const std::string& cell) {
    return !cell.empty() && cell.find_first_not_of("0123456789.+-") == std::string::npos;
}

void print_prompt(const std::string& prompt) {
    // The prompt goes to the terminal that provides the reply, even if standard error is redirected.
    std::ofstream terminal;
    if (const char* path = platform::terminal_path(platform::standard_input);
        path && !platform::is_terminal(platform::standard_error))
        terminal.open(path);
    (terminal.is_open() ? terminal : std::cerr) << printable_lines(prompt) << std::flush;
}

/// Prints the prompt and returns the reply.
std::string read_answer(const std::string& prompt) {
    print_prompt(prompt);
    std::string response;
    std::getline(std::cin, response);
    return response;
}

std::optional<api::Context> selected_context(const Invocation& call) {
    if (call.command->target == Command::Target::no_cluster) return std::nullopt;
    const auto selection = select_cluster(call);
    return selection ? selection->context : std::nullopt;
}

/// Returns implicit_selection_text() as a line the first time, and then an empty string.
std::string take_selection_line(const Invocation& call) {
    static bool taken = false;
    const std::string text = std::exchange(taken, true) ? "" : implicit_selection_text(call);
    return text.empty() ? text : text + '\n';
}

} // namespace

std::size_t width_of(std::string_view text) {
    return static_cast<std::size_t>(
        std::ranges::count_if(text, [](char c) { return (static_cast<unsigned char>(c) & 0xc0U) != 0x80U; }));
}

std::string printable_lines(std::string_view text) {
    std::string out;
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        if (byte >= 0x80 && byte <= 0x9f && out.ends_with('\xc2')) // U+0080 to U+009F, which include CSI.
            out.back() = '?';
        else
            out += (byte < ' ' && c != '\n' && c != '\t') || byte == 0x7f ? '?' : c;
    }

    return out;
}

std::string printable(std::string text) {
    std::ranges::replace_if(text, [](char c) { return c == '\n' || c == '\t'; }, '?');
    return printable_lines(text);
}

void Table::row(std::vector<std::string> cells) {
    for (std::string& cell : cells) cell = printable(std::move(cell));
    rows_.push_back(std::move(cells));
}

std::string Table::text() const {
    const std::size_t columns = rows_.front().size();
    std::vector<std::size_t> widths(columns, 0);
    std::vector<bool> figures(columns, rows_.size() > 1);
    for (std::size_t i = 0; i < rows_.size(); ++i) {
        for (std::size_t at = 0; at < columns; ++at) {
            widths[at] = std::max(widths[at], width_of(rows_[i][at]));
            if (i > 0 && !is_numeric_cell(rows_[i][at])) figures[at] = false;
        }
    }

    std::string out;
    for (const auto& row : rows_) {
        std::string line;
        for (std::size_t at = 0; at < columns; ++at) {
            const std::string room(widths[at] - width_of(row[at]), ' ');
            line += (at > 0 ? "  " : "") + (figures[at] ? room + row[at] : row[at] + room);
        }

        line.erase(line.find_last_not_of(' ') + 1);
        out += line + '\n';
    }
    return out;
}

void write_stdout(std::string_view text) {
    while (!text.empty()) {
        const std::ptrdiff_t written = platform::write_some(platform::standard_output, text);
        if (written < 0 && errno == EINTR) continue;
        if (written < 0 && errno == EPIPE) throw SilentFailure();
        if (written <= 0)
            throw Failure(fmt::format("standard output cannot be written: {}.", std::strerror(errno)));

        text.remove_prefix(static_cast<std::size_t>(written));
    }
}

void print(std::string_view text) {
    if (platform::is_terminal(platform::standard_output))
        write_stdout(printable_lines(text));
    else
        write_stdout(text);
}

void print_json(const boost::json::value& value) {
    print(base::json_text(value) + '\n');
}

void print_result(const Invocation& call, const boost::json::value& json, std::string_view text) {
    if (call.wants_json())
        print_json(json);
    else
        print(text);
}

void report_done(const std::string& message) {
    std::cerr << printable_lines(base::mask_message(message)) + '\n';
}

void report_batch(const Invocation& call, const std::vector<std::string>& names,
                  const api::RejectionsResponse& response, const BatchItemReporter& report_item) {
    const auto rejection_of = [&](const std::string& name) {
        return response.rejected.contains(name) ? &response.rejected.at(name) : nullptr;
    };

    boost::json::array items;
    for (const std::string& name : names) {
        boost::json::object item{{"name", name}, {"error", nullptr}};
        if (const api::Failed* rejection = rejection_of(name)) item["error"] = kafka::name(rejection->code);
        items.push_back(std::move(item));
    }

    bool succeeded = !call.wants_json() || attempt([&] { print_json(items); });
    for (const std::string& name : names)
        succeeded &= attempt([&] { report_item(name, rejection_of(name)); });
    if (!succeeded) throw SilentFailure();
}

std::string pluralize(std::int64_t count, std::string_view what) {
    return fmt::format("{} {}{}", count, what, count == 1 ? "" : "s");
}

bool is_interactive() {
    return platform::is_terminal(platform::standard_input);
}

std::string read_answer(const Invocation& call, const std::string& prompt) {
    return read_answer(take_selection_line(call) + prompt);
}

bool agrees(const Invocation& call, const std::string& prompt) {
    const std::string response = is_interactive() ? read_answer(call, prompt + " [y/N] ") : "";
    return response == "y" || response == "Y" || response == "yes";
}

void confirm(const Invocation& call, const std::string& prompt, const Impacts& impacts) {
    const bool needs_warning =
        std::ranges::any_of(impacts, api::is_irreversible) && !prompt.contains("undone");
    if (needs_warning && !call.has("--yes")) std::cerr << "This cannot be undone.\n";

    if (const auto context = selected_context(call)) {
        unwrap(check_impacts(call, *context, impacts, prompt));
        if (needs_typed_names(*context, impacts)) return;
    }

    if (call.has("--yes") || agrees(call, prompt)) return;
    if (is_interactive()) throw Failure("Cancelled. Nothing was changed.");

    std::cerr << take_selection_line(call) << printable_lines(prompt) << '\n';
    throw Failure("Nothing was changed, because there is no terminal to confirm on. To confirm, add --yes.");
}

void confirm_in_production(const Invocation& call, const Impacts& impacts) {
    const auto context = selected_context(call);
    if (context && needs_typed_names(*context, impacts)) confirm(call, {}, impacts);
}

void announce_context(const Invocation& call) {
    if (selected_context(call)) std::cerr << take_selection_line(call);
}

base::Result<std::string> read_secret(const std::string& prompt) {
    base::Result<std::string> line;
    const bool has_asked = platform::with_hidden_input([&] {
        print_prompt(prompt);
        line = read_input_line();
    });
    return has_asked ? line : read_input_line();
}

} // namespace ctl
