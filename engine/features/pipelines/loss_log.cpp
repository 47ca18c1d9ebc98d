#include "features/pipelines/loss_log.h"

#include <algorithm>

namespace pipelines {

void LossHistory::fields(base::JsonFields& f) {
    f("records", records);
    f("log", log);
}

void LossLog::add(base::TimestampMs time, const SourceLoss& loss) {
    constexpr std::size_t max_lines = 20;
    const std::lock_guard lock(mutex_);

    history_.records += loss.count;
    history_.log.push_back({time, loss.message});
    if (history_.log.size() > max_lines) history_.log.erase(history_.log.begin());
    is_saved_ = false;
}

bool LossLog::is_saved() const {
    const std::lock_guard lock(mutex_);
    return is_saved_;
}

void LossLog::save(const std::function<void(const LossHistory&)>& store) {
    const std::lock_guard lock(mutex_);
    if (!is_saved_) store(history_);
    is_saved_ = true;
}

void LossLog::add_to(PipelineStatus& status) const {
    const std::lock_guard lock(mutex_);
    status.failed_records += history_.records;
    status.log.insert(status.log.begin(), history_.log.begin(), history_.log.end());
    std::ranges::stable_sort(status.log, {}, &PipelineLogLine::time);
}

} // namespace pipelines
