#pragma once
// Decides whether a rolling operation may restart its next node. Pure; any thread. Source: decision 0050.

#include "api/rows/row_store.h"

#include <cstdint>
#include <optional>

namespace api {

/// True if a controller is active and all others follow it, every broker is online, no node is frozen or
/// has a full disk, no AZ or link is cut, and every partition has a leader and a full ISR.
/// The state of `except_broker` and of its replicas is ignored, because a reboot may be meant to repair it.
bool ready_for_restart(const RowStore& rows, std::optional<std::int32_t> except_broker = {});

} // namespace api
