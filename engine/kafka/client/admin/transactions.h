#pragma once
// Transaction administration (KIP-664). Threading, retries and errors are those of ClusterClient.

#include "kafka/client/admin/offsets.h"

namespace client {

struct TransactionRow {
    std::string id;    ///< the transactional id
    std::string state; ///< Kafka's state name, such as "Ongoing".
    std::int64_t producer_id = -1;
    std::int16_t producer_epoch = -1;
    std::int64_t started_ms = -1; ///< -1 if no transaction is open.
    std::int32_t timeout_ms = 0;
    std::vector<std::pair<std::string, std::int32_t>> partitions; ///< The partitions in the transaction.

    TransactionRow() = default;
};

/// A producer with an open transaction on a partition.
struct OpenProducer {
    std::string topic;
    std::int32_t partition = 0;
    std::int64_t producer_id = -1;
    std::int16_t producer_epoch = -1;
    std::int32_t coordinator_epoch = -1; ///< From the last marker; -1 if there is none.
    std::int64_t first_offset = 0;       ///< The transaction's first offset.
    std::int64_t written_ms = -1;        ///< The last batch's timestamp.
    bool operator==(const OpenProducer&) const = default;

    OpenProducer() = default;
};

/// Lists the transactions of all coordinators, sorted by id.
Awaitable<base::Result<std::vector<TransactionRow>>> list_transactions(const ClusterClient& cluster);
/// Aborts the open transaction and fences the producer, which must then reinitialise.
Awaitable<base::Result<>> abort_transaction(const ClusterClient& cluster, std::string id);

using TopicPartitions = std::vector<std::pair<std::string, std::int32_t>>;
/// Returns the partitions whose last stable offset is behind the high watermark. Queries all topics.
/// Those that cannot be read are added to `unchecked`, which must outlive the call.
Awaitable<base::Result<TopicPartitions>> unstable_partitions(ClusterClient& cluster,
                                                             PartitionErrors& unchecked);
/// Sends DescribeProducers to the leaders. `unchecked` is as above.
Awaitable<base::Result<std::vector<OpenProducer>>>
open_producers(const ClusterClient& cluster, TopicPartitions partitions, PartitionErrors& unchecked);
/// Aborts a hanging transaction by writing the marker directly, bypassing the coordinator (KIP-664).
Awaitable<base::Result<>> abort_hanging(const ClusterClient& cluster, OpenProducer producer);

} // namespace client
