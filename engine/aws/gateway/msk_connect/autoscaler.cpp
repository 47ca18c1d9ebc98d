#include "aws/gateway/msk_connect/autoscaler.h"

#include <algorithm>

namespace gateway::msk_connect {

std::int32_t running_workers(const api::WorkerGroupStatus& group) {
    return static_cast<std::int32_t>(
        std::ranges::count(group.workers, api::WorkerStatus::State::running, &api::WorkerStatus::state));
}

bool is_settled(const api::WorkerGroupStatus& group) {
    const auto down =
        std::ranges::count(group.workers, api::WorkerStatus::State::az_down, &api::WorkerStatus::state);
    return running_workers(group) > 0 && running_workers(group) + down == std::ssize(group.workers);
}

double cpu_percent(const api::WorkerGroupStatus& group, std::int32_t mcus) {
    double sum = 0;
    for (const api::WorkerStatus& worker : group.workers)
        if (worker.state == api::WorkerStatus::State::running) sum += std::min(1.0, worker.cpu_cores / mcus);
    return 100 * sum / std::max(1, running_workers(group));
}

std::int32_t Autoscaler::decide(const AutoScaling& policy, std::int32_t workers,
                                const api::WorkerGroupStatus& group, base::Instant now) {
    if (!is_settled(group) || std::ssize(group.workers) != workers) {
        *this = {};
        return workers;
    }

    if (!settled_since_) settled_since_ = now;
    samples_.emplace_back(now, cpu_percent(group, policy.mcus));
    while (now - samples_.front().first > scale_in_period) samples_.pop_front();

    const auto recent = mean(scale_out_period, now), lasting = mean(scale_in_period, now);
    const std::int32_t running = running_workers(group);
    const bool scales_out = workers < policy.max_workers && recent && *recent > policy.scale_out_percent;
    // The remaining workers take over the load, which must not make them scale out again.
    const bool scales_in = workers > policy.min_workers && lasting && *lasting < policy.scale_in_percent &&
                           *lasting * running < policy.scale_out_percent * (running - 1.0);

    if (!scales_out && !scales_in) return workers;
    *this = {};
    return scales_out ? workers + 1 : workers - 1;
}

std::optional<double> Autoscaler::mean(base::Duration period, base::Instant now) const {
    if (now - *settled_since_ < warm_up + period) return std::nullopt;
    double sum = 0, count = 0;
    for (const auto& [time, percent] : samples_) {
        if (now - time > period) continue;
        sum += percent;
        ++count;
    }
    return sum / count;
}

} // namespace gateway::msk_connect
