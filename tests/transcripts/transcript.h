#pragma once
// Replays a transcript. The text is copied, except that the lines between a command ("> ...") and the next
// blank line are replaced by the command's actual output. A test passes if the result equals the original.

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <sstream>
#include <string>
#include <vector>

namespace transcripts {

/// Splits a command line into words. The first word is the command.
inline std::vector<std::string> words(const std::string& line) {
    std::istringstream in(line);
    std::vector<std::string> list;
    for (std::string word; in >> word;) list.push_back(word);
    return list;
}

inline std::string read_text(const std::filesystem::path& path) {
    std::ifstream in(path);
    std::ostringstream text;
    text << in.rdbuf();
    return text.str();
}

/// `execute` receives the command without "> " and returns its output as newline-terminated lines.
inline std::string replay(const std::string& transcript,
                          const std::function<std::string(const std::string&)>& execute) {
    std::istringstream in(transcript);
    std::string out;
    bool in_output = false;

    for (std::string line; std::getline(in, line);) {
        const bool command = line.starts_with("> ");
        if (in_output && !line.empty() && !command) continue;

        in_output = command;
        out += line + '\n';
        if (command) out += execute(line.substr(2));
    }
    return out;
}

/// True if RIPARIUM_REWRITE is set: tests then overwrite the transcripts instead of comparing them.
inline bool rewriting() {
    return std::getenv("RIPARIUM_REWRITE") != nullptr;
}

inline std::vector<std::filesystem::path> transcripts_in(const std::filesystem::path& folder) {
    std::vector<std::filesystem::path> list;
    for (const auto& entry : std::filesystem::directory_iterator(folder))
        if (entry.path().extension() == ".txt") list.push_back(entry.path());
    std::sort(list.begin(), list.end());
    return list;
}

} // namespace transcripts
