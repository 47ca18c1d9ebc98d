#pragma once
// Helpers for the output of commands: tables and prompts.

#include "app/ctl/command.h"

#include "api/commands/impact.h"
#include "api/commands/topic_commands.h"
#include "base/result.h"

#include <boost/json/value.hpp>
#include <initializer_list>

namespace ctl {

/// Counts the code points of UTF-8.
std::size_t width_of(std::string_view text);

/// A text table with auto-sized columns. Numeric columns are right-aligned.
class Table {
public:
    Table(std::initializer_list<std::string> head) { rows_.emplace_back(head); }
    explicit Table(std::vector<std::string> head) { row(std::move(head)); }
    void row(std::vector<std::string> cells);
    std::string text() const;

private:
    std::vector<std::vector<std::string>> rows_;
};

/// Writes all of `text` to standard output, unbuffered. These functions throw a Failure if they cannot.
void write_stdout(std::string_view text);
/// Like write_stdout(), but a terminal gets printable_lines().
void print(std::string_view text);
void print_json(const boost::json::value& value);
/// Prints `json` with -o json, and otherwise `text`.
void print_result(const Invocation& call, const boost::json::value& json, std::string_view text);
/// Prints a confirmation or a note on standard error. Standard output is only for results.
void report_done(const std::string& message);

/// Formats a count with its noun: "1 topic", "2 topics".
std::string pluralize(std::int64_t count, std::string_view what);
/// Whether standard input is a terminal.
bool is_interactive();
/// Asks a question that can be declined without an error. Without a terminal, the answer is no.
bool agrees(const Invocation& call, const std::string& prompt);
/// The declared impacts of the commands that one invocation will send.
using Impacts = std::vector<api::Impact>;
/// Returns the impact of a command of type C for each argument.
template <class C>
Impacts impacts_for_arguments(const Invocation& call) {
    Impacts impacts;
    for (const std::string& name : call.arguments) impacts.push_back(C{name}.impact());
    return impacts;
}

/// Prompts "`prompt` [y/N]" on a terminal, and throws a refusal. Without a terminal, only --yes confirms,
/// so the command must have yes_option. If the selected context requires names for `impacts`, it asks for
/// those instead.
void confirm(const Invocation& call, const std::string& prompt, const Impacts& impacts = {});
/// Applies check_impacts() to the selected context, if any, and throws a refusal. BlockingSession checks
/// each command itself, so call this only to refuse several commands before the first one has run.
void confirm_in_production(const Invocation& call, const Impacts& impacts);
/// Prints the prompt, after implicit_selection_text() the first time, and returns the reply.
std::string read_answer(const Invocation& call, const std::string& prompt);
/// Prints implicit_selection_text() before a change to a context, at most once.
void announce_context(const Invocation& call);
/// Prompts on a terminal and reads a line without echoing it. In a script, it only reads the line.
base::Result<std::string> read_secret(const std::string& prompt);

/// Prints the outcome of one item, or throws its Failure. `rejection` is null if the item has succeeded.
using BatchItemReporter = std::function<void(const std::string& name, const api::Failed* rejection)>;
/// Reports every item, and then fails if one has. With -o json, it first prints [{"name": ..., "error":
/// null}, ...].
void report_batch(const Invocation& call, const std::vector<std::string>& names,
                  const api::RejectionsResponse& response, const BatchItemReporter& report_item);

/// Replaces control characters, because client-chosen names could contain terminal escape sequences.
std::string printable(std::string text);
/// Like printable(), but keeps newlines and tabs.
std::string printable_lines(std::string_view text);

} // namespace ctl
