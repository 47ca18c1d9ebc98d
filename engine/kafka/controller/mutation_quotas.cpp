#include "kafka/controller/mutation_quotas.h"

#include "kafka/controller/handlers/serverless.h"
#include "kafka/metadata/client_quotas.h"

#include <algorithm>

namespace controller {
namespace {

constexpr std::size_t bucket_prune_threshold = 1000;

} // namespace

base::Duration MutationQuotas::take(const std::string& user, const std::string& client_id,
                                    std::size_t partitions, bool strict, base::Instant now) {
    const auto quota = metadata::quota_of(image_, metadata::controller_mutation_rate, user, client_id);
    if (!quota) return {};

    const metadata::ConfigLayers layers{.static_broker = &settings_};
    const std::chrono::seconds window(
        metadata::broker_integer("controller.quota.window.num", layers) *
        metadata::broker_integer("controller.quota.window.size.seconds", layers));
    const double burst = quota->limit * static_cast<double>(window.count());

    if (buckets_.size() > bucket_prune_threshold) {
        std::erase_if(buckets_, [&](const auto& entry) { // These buckets would be full again.
            return entry.second.left >= 0 && now - entry.second.counted >= window;
        });
    }
    const auto [at, first] =
        buckets_.try_emplace(quota->user + '\n' + quota->client_id, TokenBucket{burst, now});
    return at->second.take(quota->limit, burst, partitions, strict, now);
}

base::Duration MutationQuotas::take_serverless(std::size_t partitions, bool strict, base::Instant now) {
    using serverless::max_mutations;
    if (!serverless_bucket_) serverless_bucket_ = TokenBucket{max_mutations, now};
    return serverless_bucket_->take(max_mutations / serverless::mutation_seconds, max_mutations, partitions,
                                    strict, now);
}

base::Duration MutationQuotas::TokenBucket::take(double rate, double burst, std::size_t partitions,
                                                 bool strict, base::Instant now) {
    const auto wait = [&] {
        const std::chrono::duration<double> seconds(std::max(0.0, -left / rate));
        return std::chrono::duration_cast<base::Duration>(seconds);
    };

    const std::chrono::duration<double> passed = now - counted;
    left = std::min(burst, left + rate * passed.count());
    counted = now;

    if (strict && left < 0) return wait();
    left -= static_cast<double>(partitions);
    return strict ? base::Duration() : wait();
}

} // namespace controller
