#pragma once
// Lets a long-running tool notice that the access which client_options_for() granted has been withdrawn. Any
// thread that may block. Implemented in cluster_access.cpp.

#include "api/contexts/context.h"
#include "base/result.h"

namespace local {

/// Fails if `cluster` is a saved context that is now read-only, removed or unreadable. It never uses the
/// keyring, so it can be called every second.
base::Result<> check_write_access(const api::ClusterRef& cluster);

} // namespace local
