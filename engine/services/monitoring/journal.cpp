#include "services/monitoring/journal.h"

#include <algorithm>
#include <utility>

namespace monitoring {

using base::log::Level;

void Journal::write(base::log::Line line) {
    constexpr std::size_t max_queued = 10'000;
    const std::lock_guard lock(mutex_);
    const auto own = levels_.find(line.category);
    if (line.level < (own == levels_.end() ? Level::info : own->second)) return;
    // Client-chosen names must not inject line breaks or terminal escape sequences.
    std::ranges::replace_if(line.text, [](unsigned char c) { return c < ' '; }, ' ');
    if (lines_.size() < max_queued)
        lines_.push_back(std::move(line));
    else
        ++dropped_;
}

void Journal::set_levels(std::map<std::string, Level> levels) {
    const std::lock_guard lock(mutex_);
    levels_ = std::move(levels);
    Level min_level = Level::info;
    for (const auto& [category, level] : levels_) min_level = std::min(min_level, level);
    min_level_ = min_level;
}

std::vector<base::log::Line> Journal::take() {
    const std::lock_guard lock(mutex_);
    if (dropped_ > 0) {
        lines_.push_back({lines_.back().time_ms,
                          Level::warn,
                          "cluster",
                          {},
                          fmt::format("{} more lines were dropped", std::exchange(dropped_, 0))});
    }
    return std::exchange(lines_, {});
}

} // namespace monitoring
