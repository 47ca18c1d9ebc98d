#pragma once
// The records of `__remote_log_metadata`, in Kafka's format. They have no keys. Any thread.
// Source: Apache Kafka's RemoteLogMetadataSerde and RemoteLogMetadataTopicPartitioner.

#include "base/result.h"
#include "kafka/tiering/segment_metadata.h"

#include <variant>

namespace tiering {

/// RemoteLogSegmentMetadataUpdateRecord: a segment moves to `state`.
struct SegmentUpdate {
    TopicIdPartition partition;
    base::Uuid id;
    std::int32_t broker_id = -1;
    base::TimestampMs event_timestamp_ms = 0;
    CustomMetadata custom_metadata;
    SegmentState state = SegmentState::copy_finished;
    bool operator==(const SegmentUpdate&) const = default;
};

enum class PartitionDeleteState : std::int8_t { marked, started, finished };

/// RemotePartitionDeleteMetadataRecord. Brokers do not write it: they delete segment by segment.
struct PartitionDelete {
    TopicIdPartition partition;
    std::int32_t broker_id = -1;
    base::TimestampMs event_timestamp_ms = 0;
    PartitionDeleteState state = PartitionDeleteState::marked;
    bool operator==(const PartitionDelete&) const = default;
};

/// The index of each alternative is Kafka's record type.
using MetadataRecord = std::variant<SegmentMetadata, SegmentUpdate, PartitionDelete>;

const TopicIdPartition& partition_of(const MetadataRecord& record);

std::vector<base::Byte> encode(const MetadataRecord& record);
/// Accepts any bytes. Fails with INVALID_RECORD if they are malformed, or if the topic name, the offsets, the
/// epochs or the sizes are impossible.
base::Result<MetadataRecord> decode(base::Bytes value);

/// The partition of `__remote_log_metadata` for the records of `partition`. REQUIRES: partition_count > 0.
std::int32_t metadata_partition(const TopicIdPartition& partition, std::int32_t partition_count);

} // namespace tiering
