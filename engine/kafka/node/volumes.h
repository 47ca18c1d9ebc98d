#pragma once
// The size and usage of each broker's volume, in bytes. The brokers of a cluster share one object, so that a
// leader knows whether its followers have space. Thread: any. Source: decision 0105.

#include "base/types.h"

#include <atomic>
#include <map>
#include <mutex>
#include <optional>
#include <span>

namespace node {

class Volumes {
public:
    bool enforced() const { return enforced_.load(std::memory_order_relaxed); }
    void set_enforced(bool enforced) { enforced_ = enforced; }
    void set_size(base::BrokerId broker, std::int64_t bytes);
    /// Returns 0 if the volume is unlimited.
    std::int64_t size(base::BrokerId broker) const;
    /// Records the size of the broker's logs. Returns whether they fill the volume, enforced or not.
    bool set_used(base::BrokerId broker, std::int64_t bytes);
    /// Returns the first of `brokers` whose volume is full, if sizes are enforced.
    std::optional<base::BrokerId> first_full(std::span<const base::BrokerId> brokers) const;

private:
    struct Volume {
        std::int64_t size = 0, used = 0; ///< A size of 0 is unlimited.
        bool is_full() const { return size > 0 && used >= size; }
    };

    std::atomic<bool> enforced_{false};
    mutable std::mutex mutex_;
    std::map<base::BrokerId, Volume> volumes_;
};

} // namespace node
