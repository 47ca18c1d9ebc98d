#include "kafka/tiering/metadata_cache.h"

namespace tiering {

namespace {

base::Error skipped_record(const MetadataRecord& record, const char* cause) {
    const TopicIdPartition& partition = partition_of(record);
    return {kafka::ErrorCode::invalid_record, "Skipped remote log metadata of " + partition.topic + '-' +
                                                  std::to_string(partition.partition) + ": " + cause};
}

} // namespace

base::Result<> MetadataCache::apply(base::Bytes value, std::int32_t source, std::int32_t partition_count) {
    const auto record = decode(value);
    if (!record) return record.error();
    // Brokers would apply the records of different partitions in different orders.
    if (metadata_partition(partition_of(*record), partition_count) != source)
        return skipped_record(*record, "it is in the wrong partition.");
    return apply(*record);
}

base::Result<> MetadataCache::apply(const MetadataRecord& record) {
    if (std::holds_alternative<PartitionDelete>(record))
        return skipped_record(record, "only the deletion of its topic deletes a partition.");

    const auto* segment = std::get_if<SegmentMetadata>(&record);
    if (segment && full()) {
        complete_ = false;
        return skipped_record(record, "there are too many remote segments.");
    }

    auto found = logs_.find(partition_of(record));
    if (found == logs_.end()) {
        if (!segment || segment->state != SegmentState::copy_started)
            return skipped_record(record, "the segment is unknown.");
        found = logs_.try_emplace(segment->partition).first;
        bytes_ += sizeof *found + segment->partition.topic.size();
    }

    RemoteLog& remote = found->second;
    bytes_ -= remote.memory();
    const bool applied = segment ? remote.add(*segment) : remote.update(std::get<SegmentUpdate>(record));
    bytes_ += remote.memory();

    if (!applied) return skipped_record(record, "it is a duplicate or is outdated.");
    return {};
}

const RemoteLog& MetadataCache::log(const TopicIdPartition& partition) const {
    static const RemoteLog none;
    const auto found = logs_.find(partition);
    return found == logs_.end() ? none : found->second;
}

} // namespace tiering
