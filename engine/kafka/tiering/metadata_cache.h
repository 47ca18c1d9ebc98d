#pragma once
// A broker's replay of `__remote_log_metadata`. Apply records in log order, and only those that are committed
// and survive a power loss: replicas delete local segments because of them. Single-threaded.

#include "kafka/tiering/remote_log.h"

namespace tiering {

class MetadataCache {
public:
    /// The default is enough for about a million segments.
    explicit MetadataCache(std::size_t max_bytes = std::size_t{512} << 20) : max_bytes_(max_bytes) {}

    /// Applies any bytes that were read from partition `source` of the topic's `partition_count`. An error
    /// says why the record was skipped. Retries and deposed leaders cause such records in normal operation.
    base::Result<> apply(base::Bytes value, std::int32_t source, std::int32_t partition_count);
    /// REQUIRES: decode() would accept the record.
    base::Result<> apply(const MetadataRecord& record);

    /// Returns an empty log for an unknown partition. Do not keep the reference across apply().
    const RemoteLog& log(const TopicIdPartition& partition) const;
    const std::map<TopicIdPartition, RemoteLog>& logs() const { return logs_; }
    /// True while new segments are skipped for lack of memory.
    bool full() const { return bytes_ >= max_bytes_; }
    /// False once a segment was skipped for lack of memory. An unknown object may then be valid.
    bool complete() const { return complete_; }

private:
    std::map<TopicIdPartition, RemoteLog> logs_;
    std::size_t max_bytes_;
    std::size_t bytes_ = 0;
    bool complete_ = true;
};

} // namespace tiering
