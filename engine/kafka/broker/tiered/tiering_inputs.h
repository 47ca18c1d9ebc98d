#pragma once
// Describes a replica in the terms of the tiering core. Thread: the node's loop.

#include "kafka/tiering/leader_state.h"

namespace broker {

class BrokerContext;
class Partition;

tiering::TopicIdPartition tiering_id_of(const Partition& partition);
tiering::Lineage lineage_of(const Partition& partition);
/// Error: KAFKA_STORAGE_ERROR if a local segment is unreadable. REQUIRES: the replica leads and has a log.
base::Result<tiering::LeaderState> leader_state_of(Partition& partition, BrokerContext& broker);

} // namespace broker
