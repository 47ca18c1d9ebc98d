#pragma once
// The latest lines that this process has logged, for the Logs page. Any thread.

#include "api/commands/metric_commands.h"

#include <deque>
#include <mutex>

namespace ui {

class LogSource {
public:
    /// The number of lines retained.
    static constexpr std::size_t backlog = 10'000;

    ~LogSource();
    /// The process-wide instance.
    static LogSource& instance();

    /// Installs this object as the sink of base::log for `level` and above. Only one source may do so.
    void start(base::log::Level level);
    void put(const base::log::Line& line);
    /// Returns the newest matches after `request.after`. It ignores `node` and `since_ms`, and `text` also
    /// matches the node's name.
    api::LogsResponse read(const api::ReadLogs& request) const;

private:
    mutable std::mutex mutex_;
    std::deque<api::LogEvent> lines_;
    std::int64_t lastId_ = 0;
    bool sinkInstalled_ = false;
};

} // namespace ui
