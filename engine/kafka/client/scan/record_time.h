#pragma once
// Looks up records' timestamps, to compute a group's time lag. Thread: the ClusterClient's.

#include "kafka/client/cluster_client.h"

#include <set>

namespace client {

/// A partition and an offset in it.
using RecordPlace = std::pair<ClusterClient::TopicPartition, std::int64_t>;
using RecordTimestamps = std::map<RecordPlace, std::int64_t>;

/// Returns the timestamp of the first record at or after each place. Omits a place if there is no such record
/// or timestamp, or if the leader is unavailable. It does not retry, because callers poll.
Awaitable<RecordTimestamps> read_timestamps(const ClusterClient& cluster, std::set<RecordPlace> places);

} // namespace client
