#include "ui/features/dataflow/commit_rates.h"

namespace ui {

std::map<std::string, double>
CommitRates::sample(const std::string& group, const std::vector<api::GroupOffset>& offsets, qint64 nowMs) {
    constexpr qint64 commit_interval_ms = 5'000; // The default of auto.commit.interval.ms.
    std::map<std::string, Sample> current;
    for (const api::GroupOffset& place : offsets) {
        Sample& sum = current[place.topic];
        sum = {nowMs, sum.partitions + 1, sum.offsets + static_cast<double>(place.offset)};
    }
    std::map<std::string, double> rates;
    for (const auto& [topic, now] : current) {
        std::vector<Sample>& past = samples_[{group, topic}];
        if (!past.empty() && (past.back().partitions != now.partitions || past.back().offsets > now.offsets))
            past.clear();
        if (past.empty() || nowMs - past.back().timeMs >= commit_interval_ms) past.push_back(now);
        if (const qint64 span = nowMs - past.front().timeMs; span >= commit_interval_ms)
            rates[topic] = (now.offsets - past.front().offsets) * 1000 / static_cast<double>(span);
    }
    return rates;
}

void CommitRates::expire(qint64 beforeMs) {
    for (auto& [key, past] : samples_)
        std::erase_if(past, [&](const Sample& it) { return it.timeMs < beforeMs; });
    std::erase_if(samples_, [](const auto& entry) { return entry.second.empty(); });
}

} // namespace ui
