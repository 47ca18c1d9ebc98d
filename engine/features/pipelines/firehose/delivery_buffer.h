// The records that a Firehose stream has read but not delivered, and the decision what to do next. It keeps
// the order within each partition. Its size is bounded if records are added only on Step::read. Pure; one
// thread.
#pragma once

#include "features/pipelines/firehose/record.h"
#include "features/pipelines/firehose/settings.h"

#include <array>
#include <map>
#include <span>

namespace pipelines {

/// The content of the objects that are written together.
struct Flush {
    struct Content {
        std::string bytes;
        std::int64_t records = 0;
    };
    struct OffsetRange {
        std::int64_t first = 0, last = 0;
    };
    std::array<Content, std::size(all_outputs)> contents;
    std::map<std::int32_t, OffsetRange> offsets; ///< By partition. Dropped records count too.
    base::TimestampMs oldest_arrival = 0;

    Content& content(Output output) { return contents[static_cast<std::size_t>(output)]; }
};

class DeliveryBuffer {
public:
    /// A larger record goes to the error output, as does one that does not fit into a function's event.
    static constexpr std::size_t max_record_bytes = 10 << 20;
    enum class Step { read, transform, flush };

    void add(std::vector<FirehoseRecord> records, base::Instant now);
    /// Forgets the records of a partition that will be read again.
    void drop(std::int32_t partition);
    /// Processes the records that need no function, and returns what the caller must do now.
    Step next_step(const DeliverySettings& settings, base::Instant now);

    /// The records for the next invocation. REQUIRES: Step::transform.
    std::span<const FirehoseRecord> transformation_batch(const DeliverySettings& settings) const;
    /// Takes the results for transformation_batch(), in its order.
    void complete_transformation(const DeliverySettings& settings,
                                 const std::vector<ProcessedRecord>& results);
    /// Removes and returns the processed records.
    Flush take_flush();

    bool is_empty() const { return waiting_.empty() && processed_.empty(); }
    std::size_t bytes() const;
    /// When the oldest record is flushed at the latest. REQUIRES: not empty.
    base::Instant deadline(const DeliverySettings& settings) const;

private:
    void append(const DeliverySettings& settings, const FirehoseRecord& record,
                ProcessedRecord::Result result, std::string_view data);

    std::vector<FirehoseRecord> waiting_;     ///< Not yet processed.
    std::map<std::int32_t, Flush> processed_; ///< By partition.
    std::size_t waiting_bytes_ = 0, processed_bytes_ = 0;
    base::Instant waiting_since_, processed_since_;
};

} // namespace pipelines
