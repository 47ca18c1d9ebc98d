#include "analysis/stack_trace.h"

#include "base/text.h"

#include <algorithm>
#include <utility>

namespace api {
namespace {

/// Removes the innermost cause from the trace. The causes of suppressed exceptions are indented, so they do
/// not match.
std::string_view take_innermost_cause(std::string_view& trace) {
    constexpr std::string_view marker = "\nCaused by: ";
    const std::size_t at = trace.rfind(marker);
    if (at == trace.npos) return std::exchange(trace, {});

    const std::string_view cause = trace.substr(at + marker.size());
    trace = trace.substr(0, at);
    return cause;
}

bool is_library_frame(std::string_view frame) {
    constexpr std::string_view prefixes[] = {
        "at java.",         "at jdk.", "at sun.", "at org.apache.kafka.", "at org.springframework.",
        "at io.micrometer."};
    return std::ranges::any_of(prefixes,
                               [frame](std::string_view prefix) { return frame.starts_with(prefix); });
}

} // namespace

std::string_view root_exception(std::string_view trace) {
    const std::string_view cause = take_innermost_cause(trace);
    return base::trimmed(cause.substr(0, cause.find("\n\t")));
}

std::vector<StackTraceLine> read_stack_trace(std::string_view trace, bool folds, std::size_t limit) {
    using Kind = StackTraceLine::Kind;
    std::vector<StackTraceLine> lines;

    while (!trace.empty() && lines.size() < limit) {
        std::string_view cause = take_innermost_cause(trace);
        lines.push_back({Kind::exception, root_exception(cause)});
        cause.remove_prefix(std::min(cause.find("\n\t"), cause.size()));

        while (!cause.empty() && lines.size() < limit) {
            const std::size_t end = std::min(cause.find('\n', 1), cause.size());
            const std::string_view frame = base::trimmed(cause.substr(0, end));
            cause.remove_prefix(end);

            if (folds && lines.back().kind != Kind::exception && is_library_frame(frame)) {
                if (lines.back().kind != Kind::folded) lines.push_back({Kind::folded});
                ++lines.back().folded_frames;
            } else if (!frame.empty()) {
                lines.push_back({Kind::frame, frame});
            }
        }
    }
    return lines;
}

} // namespace api
