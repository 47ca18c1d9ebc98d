#pragma once
// Connects published listeners to the addresses and names of the container. Thread: main.
// Source: decision 0181.

#include "session/local/topology/published_listener.h"

namespace containers {

/// Sets what the listeners need to know about the container. An error names the variable and the fix.
base::Result<> bind_to_container_network(std::vector<local::PublishedListener>& listeners,
                                         std::int32_t broker);

/// The listeners for the clusters that CreateCluster makes.
/// REQUIRES: `own` is not empty, and has passed bind_to_container_network().
local::PortBlocks port_blocks_beside(const std::vector<local::PublishedListener>& own);

} // namespace containers
