// Collects a broker's metrics and passes a sample to the observer at every whole second. The cost of a sample
// is proportional to what has changed. Thread: the node's loop.
#pragma once

#include "io/net/connection.h"
#include "io/net/loop.h"
#include "kafka/storage/disk/metered_disk.h"
#include "metrics/sample.h"

#include <unordered_set>

namespace broker {

class Broker;
class Partition;

api::LatencySplit latency_split_of(const net::RequestTiming& timing);

class Meter {
public:
    Meter(Broker& broker, storage::MeteredDisk::Uses& disk, std::function<void(metrics::Sample)> on_sample);

    void count(metrics::Counter counter, std::int64_t amount = 1) { sample_.counters[counter] += amount; }
    /// Records a completed request. The `kind` of its timing is the API key.
    void on_request_done(const net::Connection& connection, const net::RequestTiming& timing);
    /// Records a throttled request. `quota` is Kafka's quota key.
    void record_throttle(std::string_view quota, double amount, std::int32_t wait_ms);
    void count_redelivered(const std::string& share_group, std::int64_t records) {
        sample_.share_groups[share_group].redelivered += records;
    }
    void mark_dirty(Partition& partition) { changed_.insert(&partition); }
    void forget(Partition& partition);
    /// Emits a sample immediately.
    void read();
    /// Emits samples of the clients alone until the broker is thawed, so that those who wait for it show.
    void sample_while_frozen();

private:
    void schedule_sample();
    void read_resources();

    Broker& broker_;
    storage::MeteredDisk::Uses& disk_;
    std::function<void(metrics::Sample)> on_sample_;
    metrics::Sample sample_;
    /// Pointers into `sample_`, indexed by API key. The last one is FetchFollower.
    std::array<metrics::RequestTimes*, 128> request_times_{};
    std::unordered_set<Partition*> changed_;
    std::int64_t user_us_ = 0, system_us_ = 0; ///< The thread's CPU time at the last sample.
    base::Instant last_sample_at_;
    net::Timer timer_;
    net::Timer frozen_timer_; ///< Bypasses the node's gate.
};

} // namespace broker
