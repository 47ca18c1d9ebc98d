#pragma once
// Connects a running copy to the terminal, for `copy` and `cluster clone`: its progress, and Ctrl+C. One
// thread.

#include "api/contexts/copy.h"
#include "app/ctl/progress.h"

#include <set>

namespace ctl {

/// What a second SIGINT or SIGTERM does.
enum class SecondInterrupt { terminates, is_ignored };

/// From now on, SIGINT, SIGTERM and SIGHUP make is_copy_interrupted() true instead of ending the program.
void catch_copy_interrupt(SecondInterrupt second);
bool is_copy_interrupted();

/// Returns the records that this run has written to all topics.
std::int64_t copied_records(const api::CopyProgress& progress);

/// Shows the progress line, and each warning and retried error once, on standard error.
class CopyReporter {
public:
    void update(const api::CopyProgress& progress);

private:
    using Clock = std::chrono::steady_clock;

    void note(const std::string& text);
    std::string text_of(const api::CopyProgress& progress);

    std::optional<ProgressLine> line_;
    std::set<std::string> warnings_shown_;
    std::string retrying_;
    std::optional<std::pair<Clock::time_point, double>> first_sample_;
};

} // namespace ctl
