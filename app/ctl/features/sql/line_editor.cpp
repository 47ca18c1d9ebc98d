#include "app/ctl/features/sql/line_editor.h"

#include "base/text.h"
#include "platform/lazy_library.h"
#include "platform/private_files.h"

#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <readline/history.h>
#include <readline/readline.h>

namespace ctl {
namespace {

constinit platform::LazyLibrary libreadline("libreadline.so.8", "libreadline8");
RIPARIUM_LAZY_SYMBOLS(libreadline, add_history, history_get, history_length, readline,
                      rl_attempted_completion_function, rl_attempted_completion_over, rl_change_environment,
                      rl_completer_word_break_characters, rl_completion_matches, rl_done, rl_event_hook,
                      rl_line_buffer, rl_outstream, rl_readline_name)

constexpr char history_separator = '\0';
LineEditor::Hooks readline_hooks;

char** readline_matches(const char* word, int start, int end) {
    static std::vector<std::string> matches;
    *rl_attempted_completion_over = 1; // Do not fall back to file names.
    matches = readline_hooks.complete(*rl_line_buffer, static_cast<std::size_t>(start),
                                      static_cast<std::size_t>(end));

    return rl_completion_matches(word, [](const char*, int) -> char* {
        if (matches.empty()) return nullptr;
        char* const next = ::strdup(matches.back().c_str());
        matches.pop_back();
        return next;
    });
}

std::string saved_history(const std::filesystem::path& file) {
    const auto text = platform::read_private_file(file);
    return text ? *text : "";
}

} // namespace

base::Result<> LineEditor::load_library() {
    return libreadline.load();
}

LineEditor::LineEditor(std::filesystem::path history_file, Hooks hooks)
    : history_file_(std::move(history_file)) {
    static char word_breaks[] = " \t\n(),;=.<>+*/|[]";
    readline_hooks = std::move(hooks);

    *rl_readline_name = "ripariumctl";
    *rl_outstream = stderr;
    *rl_change_environment = 0; // Other threads read it.
    *rl_completer_word_break_characters = word_breaks;
    *rl_attempted_completion_function = readline_matches;

    *rl_event_hook = [] {
        if (readline_hooks.is_interrupted()) *rl_done = 1;
        return 0;
    };

    for (const std::string& entry : base::split(saved_history(history_file_), history_separator))
        if (!entry.empty()) add_history(entry.c_str());
}

LineEditor::~LineEditor() {
    readline_hooks = {};
}

std::optional<std::string> LineEditor::read(const char* prompt) {
    const std::unique_ptr<char, void (*)(void*)> line(readline(prompt), std::free);
    return line ? std::optional<std::string>(line.get()) : std::nullopt;
}

void LineEditor::remember(const std::string& entry, bool saves) {
    constexpr std::size_t max_file_bytes = 256 << 10;
    if (const HIST_ENTRY* last = history_get(*history_length); last && entry == last->line) return;
    add_history(entry.c_str());

    if (!saves || history_file_.empty() || entry.size() > max_file_bytes / 8) return;
    std::error_code ignored; // The shell works without a saved history.
    std::filesystem::create_directories(history_file_.parent_path(), ignored);
    const platform::DirectoryLock lock(history_file_.parent_path()); // Other shells add entries too.

    std::string text = saved_history(history_file_) + entry + history_separator;
    if (text.size() > max_file_bytes)
        text.erase(0, text.find(history_separator, text.size() - max_file_bytes) + 1);
    (void)platform::write_private_file(history_file_, text);
}

} // namespace ctl
