#pragma once
// Produces records with sequence numbers that the caller chooses (KIP-98). Threading, retries and errors are
// those of ClusterClient::produce_all().

#include "kafka/client/cluster_client.h"

namespace client {

struct ProducerSequences {
    std::int64_t producer_id = -1;             ///< -1 is not idempotent.
    std::map<std::int32_t, std::int32_t> next; ///< By partition; 0 if it is missing.

    ProducerSequences() = default;
};

/// Fails with OUT_OF_ORDER_SEQUENCE_NUMBER if the producer has reached another sequence number, unless the
/// leader recognizes the batch as a duplicate.
Awaitable<ProduceAllResult> produce_sequenced(const ClusterClient& cluster,
                                              std::vector<ProducerRecord> records,
                                              ProducerSequences sequences);

} // namespace client
