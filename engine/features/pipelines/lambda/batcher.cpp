#include "features/pipelines/lambda/batcher.h"

#include <algorithm>
#include <set>

namespace pipelines {

void Batcher::add(EventRecord record, base::Instant now) {
    read_[record.partition] = record.offset + 1;
    bytes_ += record.json.size();
    queue_.push_back({std::move(record), now});
}

void Batcher::revoke(const TopicPartition& partition) {
    read_.erase(partition);
    for (const Queued& queued : queue_)
        if (queued.record.partition == partition) bytes_ -= queued.record.json.size();
    std::erase_if(queue_, [&](const Queued& queued) { return queued.record.partition == partition; });
}

std::optional<base::Instant> Batcher::closes_at() const {
    if (queue_.empty()) return std::nullopt;
    const bool is_full = queue_.size() >= limits_.max_records || bytes_ + queue_.size() >= limits_.max_bytes;
    return queue_.front().arrival + (is_full ? base::Duration() : limits_.window);
}

EventBatch Batcher::take() {
    EventBatch batch;
    std::set<TopicPartition> partitions;
    std::size_t event_bytes = 0;

    while (!queue_.empty() && batch.records.size() < limits_.max_records) {
        EventRecord& record = queue_.front().record;
        if (!batch.records.empty() && !(record.schema_error.empty() && batch.records[0].schema_error.empty()))
            break;

        event_bytes += record.json.size() + 1;
        if (partitions.insert(record.partition).second) event_bytes += partition_overhead(record.partition);
        if (event_bytes > limits_.max_bytes && !batch.records.empty()) break;

        batch.too_large = event_bytes > limits_.max_bytes;
        bytes_ -= record.json.size();
        batch.records.push_back(std::move(record));
        queue_.pop_front();
    }
    return batch;
}

Offsets Batcher::committable(const Offsets& unfinished) const {
    Offsets offsets = read_;
    const auto hold_at = [&](const TopicPartition& partition, std::int64_t offset) {
        if (const auto found = offsets.find(partition); found != offsets.end())
            found->second = std::min(found->second, offset);
    };
    for (const Queued& queued : queue_) hold_at(queued.record.partition, queued.record.offset);
    for (const auto& [partition, offset] : unfinished) hold_at(partition, offset);
    return offsets;
}

} // namespace pipelines
