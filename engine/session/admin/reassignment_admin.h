#pragma once
// Partition reassignments with a throttle, using only the Kafka protocol. Private to engine/session/admin.
// Thread: the service's loop.

#include "api/commands/fault_commands.h"
#include "session/admin/admin_connection_state.h"

namespace admin {

/// The throttle is removed when the reassignment has ended. If the connection is closed before, a later
/// remove_throttles_when_idle() removes it. A throttle is refused if another tool has set one.
void reassign_partitions(const ConnectionPtr& connection, api::RequestId request_id,
                         api::ReassignPartitions command);

} // namespace admin
