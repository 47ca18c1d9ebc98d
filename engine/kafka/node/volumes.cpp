#include "kafka/node/volumes.h"

namespace node {

void Volumes::set_size(base::BrokerId broker, std::int64_t bytes) {
    const std::lock_guard lock(mutex_);
    volumes_[broker].size = bytes;
}

std::int64_t Volumes::size(base::BrokerId broker) const {
    const std::lock_guard lock(mutex_);
    const auto found = volumes_.find(broker);
    return found == volumes_.end() ? 0 : found->second.size;
}

bool Volumes::set_used(base::BrokerId broker, std::int64_t bytes) {
    const std::lock_guard lock(mutex_);
    Volume& volume = volumes_[broker];
    volume.used = bytes;
    return volume.is_full();
}

std::optional<base::BrokerId> Volumes::first_full(std::span<const base::BrokerId> brokers) const {
    if (!enforced()) return std::nullopt;
    const std::lock_guard lock(mutex_);
    for (const base::BrokerId broker : brokers) {
        if (const auto found = volumes_.find(broker); found != volumes_.end() && found->second.is_full())
            return broker;
    }
    return std::nullopt;
}

} // namespace node
