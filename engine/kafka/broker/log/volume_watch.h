#pragma once
// Adds up the sizes of a broker's logs and compares the sum with its volume. Unlike a full disk
// (disk_watch.h), a full volume only refuses producers, so everything that can free space goes on. Thread:
// the node's loop. Source: decision 0105.

#include "kafka/node/node.h"

#include <functional>
#include <unordered_map>

namespace broker {

class Partition;

class VolumeWatch {
public:
    struct Callbacks {
        std::function<void()> changed;    ///< full() has changed.
        std::function<void()> free_space; ///< Called periodically while the volume is full.
    };
    /// `config` must outlive this object.
    VolumeWatch(const node::Config& config, net::Loop& loop, Callbacks callbacks);

    /// Records the current size of the partition's local log.
    void measure(const Partition& partition);
    void forget(const Partition& partition);

    bool enforced() const { return config_.volumes->enforced(); }
    std::int64_t used_bytes() const { return used_; }
    /// Whether the size is enforced and reached.
    bool full() const { return full_; }

private:
    void update();

    const node::Config& config_;
    Callbacks callbacks_;
    std::unordered_map<const Partition*, std::int64_t> sizes_;
    std::int64_t used_ = 0;
    bool full_ = false;
    net::Timer timer_;
};

/// Returns KAFKA_STORAGE_ERROR if an in-sync replica has no space for a producer's records. REQUIRES: this
/// broker leads the partition.
base::Result<> check_volumes(const node::Volumes& volumes, const Partition& partition);

} // namespace broker
