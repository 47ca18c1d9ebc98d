// Collects records into batches, and knows which offsets may be committed. Pure; one thread. Source: the
// Lambda Developer Guide, "Batching behavior".
#pragma once

#include "features/pipelines/lambda/kafka_event.h"

#include <deque>

namespace pipelines {

struct BatchLimits {
    std::size_t max_records = 100;
    std::size_t max_bytes = 0; ///< What the records may add to an empty event.
    base::Duration window{};   ///< From the arrival of the batch's first record.
};

struct EventBatch {
    std::vector<EventRecord> records;
    bool too_large = false; ///< Its only record does not fit into an event.
};

class Batcher {
public:
    explicit Batcher(BatchLimits limits) : limits_(limits) {}

    /// Records must arrive in offset order within each partition.
    void add(EventRecord record, base::Instant now);
    /// Notes a record that was filtered out.
    void skip(const TopicPartition& partition, std::int64_t offset) { read_[partition] = offset + 1; }
    /// Forgets a partition that another member now reads.
    void revoke(const TopicPartition& partition);

    /// When the next batch closes, which is in the past if it is full. nullopt if there is no record.
    std::optional<base::Instant> closes_at() const;
    /// Removes the next batch. A record with a schema error is alone in its batch. REQUIRES: closes_at().
    EventBatch take();

    /// Returns the offsets before which every record is done with. `unfinished` has the lowest offset of the
    /// records that were taken but are not done with.
    Offsets committable(const Offsets& unfinished) const;
    std::size_t buffered_bytes() const { return bytes_; }

private:
    struct Queued {
        EventRecord record;
        base::Instant arrival;
    };

    BatchLimits limits_;
    std::deque<Queued> queue_;
    std::size_t bytes_ = 0;
    Offsets read_;
};

} // namespace pipelines
