#pragma once
// Collects the warnings of a scan's pages. Pure; any thread.

#include <string>
#include <vector>

namespace api {

/// Appends the warnings that `text` lacks. A live scan can warn forever, so a long text ends in an ellipsis.
inline void append_warnings(std::string& text, const std::vector<std::string>& warnings) {
    constexpr std::size_t max_bytes = 1000;

    for (const std::string& warning : warnings) {
        if (text.ends_with("…") || text.find(warning) != std::string::npos) continue;
        if (!text.empty()) text += ' ';
        text += text.size() < max_bytes ? warning : "…";
    }
}

} // namespace api
