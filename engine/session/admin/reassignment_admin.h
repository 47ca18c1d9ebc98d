#pragma once
// Partition reassignments with a throttle, using only the Kafka protocol. Private to engine/session/admin.
// Thread: the service's loop.

#include "api/commands/fault_commands.h"
#include "session/admin/admin_connection_state.h"

namespace admin {

/// The throttle is removed when the reassignment has ended. It stays if the connection is closed before.
/// A throttled reassignment is refused if the cluster already has a throttle.
void reassign_partitions(const ConnectionPtr& connection, api::RequestId request_id,
                         api::ReassignPartitions command);

} // namespace admin
