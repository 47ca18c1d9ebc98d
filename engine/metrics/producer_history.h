#pragma once
// How one client has produced in its last 15 to 30 seconds of writing, in bounded memory. Each call of tick()
// advances time by a second. One thread.

#include "metrics/sample.h"

#include <deque>

namespace metrics {

class ProducerHistory {
public:
    static constexpr std::size_t max_topics = 32;

    void add(const ClientSample& sample);
    void tick();

    /// Unset if the client has not produced.
    std::optional<api::ProducerStats> stats() const;

private:
    struct Window {
        std::int32_t seconds = 0; ///< Those with a Produce request.
        std::int64_t records = 0, batches = 0, bytes = 0, retriable_batches = 0;
        std::uint8_t codecs = 0;
        Histogram latency;
        std::map<std::string, std::vector<std::int64_t>> partition_records;

        void add_partitions(const std::string& topic, const std::vector<std::int64_t>& counts);
    };

    Window newer_, older_;
    std::int16_t acks_ = -1;
    bool is_producing_ = false;             ///< In this second.
    std::int64_t records_ = 0;              ///< In this second.
    std::deque<std::int64_t> last_seconds_; ///< The records in each, oldest first.
};

} // namespace metrics
