#include "kafka/broker/quotas/client_quotas.h"

#include <algorithm>
#include <fmt/format.h>
#include <numeric>

namespace broker {

base::Duration QuotaWindow::use(double amount, double limit, base::Instant now) {
    if (now - sample_started_at_ >= span) {
        usage_samples_.fill(0);
        sample_started_at_ = now;
    }

    for (; now - sample_started_at_ >= sample; sample_started_at_ += sample) {
        std::ranges::rotate(usage_samples_, usage_samples_.end() - 1);
        usage_samples_.front() = 0;
    }
    usage_samples_.front() += amount;

    const std::chrono::duration<double> seconds = (samples - 1) * sample + (now - sample_started_at_);
    const double all = std::accumulate(usage_samples_.begin(), usage_samples_.end(), 0.0);
    const double over = all / limit - seconds.count();
    if (over <= 0) return {};

    constexpr double max_seconds = 3600;
    return std::chrono::duration_cast<base::Duration>(
        std::chrono::duration<double>(std::min(over, max_seconds)));
}

QuotaWindow& ClientQuotas::window(std::string key, base::Instant now) {
    if (windows_.size() >= prune_threshold_) {
        std::erase_if(windows_, [&](const auto& entry) { return entry.second.idle(now); });
        prune_threshold_ = 64 + 2 * windows_.size();
    }
    return windows_[std::move(key)];
}

base::Duration ClientQuotas::use(std::string_view kind, const std::string& user, const std::string& client_id,
                                 double amount, base::Instant now) {
    const auto quota = metadata::quota_of(image_, kind, user, client_id);
    if (!quota) return {};
    const base::Duration wait = window(fmt::format("{}\n{}\n{}", kind, quota->user, quota->client_id), now)
                                    .use(amount, quota->limit, now);
    // Capped as in Kafka, because this quota delays every request, including one that would remove it.
    return kind == "request_percentage" ? std::min<base::Duration>(wait, std::chrono::seconds(1)) : wait;
}

base::Duration ClientQuotas::record_connection(const std::string& ip, base::Instant now) {
    const auto limit = metadata::connection_quota_of(image_, ip);
    return limit ? window("ip\n" + ip, now).use(1, *limit, now) : base::Duration();
}

} // namespace broker
