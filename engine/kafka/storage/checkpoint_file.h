#pragma once
// The four checkpoint files of a log directory. Each holds one offset per partition, in Kafka's text format.
// Any thread. Source: Apache Kafka's OffsetCheckpointFile.

#include "kafka/storage/disk/disk_types.h"
#include "kafka/storage/topic_partition.h"

#include "base/types.h"

#include <map>

namespace storage {

inline constexpr const char* recovery_point_checkpoint = "recovery-point-offset-checkpoint";
inline constexpr const char* high_watermark_checkpoint = "replication-offset-checkpoint";
inline constexpr const char* log_start_checkpoint = "log-start-offset-checkpoint";
inline constexpr const char* cleaner_checkpoint = "cleaner-offset-checkpoint";

using PartitionOffsets = std::map<TopicPartition, base::Offset>;

std::string encode_offsets(const PartitionOffsets& offsets);
/// Returns nullopt if the text is malformed.
std::optional<PartitionOffsets> decode_offsets(std::string_view text);

/// Returns no offsets if the file is missing. A malformed file is logged and treated as empty, which only
/// makes recovery take longer.
Result<PartitionOffsets> read_offsets(Disk& disk, const fs::path& path);

} // namespace storage
