#pragma once
// Reads the output of Java's Throwable.printStackTrace(). The results are views into the text, which is
// untrusted. Pure; any thread.

#include <string_view>
#include <vector>

namespace api {

/// Returns the class and the message of the innermost cause.
std::string_view root_exception(std::string_view trace);

struct StackTraceLine {
    enum class Kind { exception, frame, folded };
    Kind kind = Kind::frame;
    std::string_view text; ///< Without its indentation. Empty if the line is folded.
    int folded_frames = 0;
};

/// Returns at most `limit` lines, with the root cause first. With `folds`, each run of frames of the JDK,
/// Kafka and Spring becomes one line, except for the frame that threw.
std::vector<StackTraceLine> read_stack_trace(std::string_view trace, bool folds, std::size_t limit);

} // namespace api
