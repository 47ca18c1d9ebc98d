// The records that a pipeline could not read because its topic no longer had them. Source: decision 0148.
#pragma once

#include "features/pipelines/api/status.h"

#include <functional>
#include <mutex>

namespace pipelines {

/// Offsets that retention, DeleteRecords or a truncation removed.
struct SourceLoss {
    /// Those known to be unread, which may be none. Includes transaction markers and compacted records.
    std::int64_t count = 0;
    std::string message;
};

/// Stored with the pipeline.
struct LossHistory {
    std::int64_t records = 0;
    std::vector<PipelineLogLine> log; ///< The latest 20 lines, oldest first.

    void fields(base::JsonFields& f);
    bool operator==(const LossHistory&) const = default;
};

/// Passes losses from a pipeline's thread to the thread that stores them. All methods are thread-safe.
class LossLog {
public:
    explicit LossLog(LossHistory stored = {}) : history_(std::move(stored)) {}

    void add(base::TimestampMs time, const SourceLoss& loss);
    /// Until it is true, the pipeline must not commit, so that it finds the loss again after a crash.
    bool is_saved() const;
    /// Calls `store` if there are unsaved losses. It must not use this object.
    void save(const std::function<void(const LossHistory&)>& store);
    /// Adds the losses to the failed records and to the log.
    void add_to(PipelineStatus& status) const;

private:
    mutable std::mutex mutex_;
    LossHistory history_;
    bool is_saved_ = true;
};

} // namespace pipelines
