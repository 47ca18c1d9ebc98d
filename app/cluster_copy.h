#pragma once
// Runs a copy for the window and for ripariumctl: the schemas, and then the topics. Any thread that may
// block.

#include "api/contexts/context.h"
#include "api/contexts/copy.h"

#include <functional>
#include <stop_token>

namespace app {

/// Behaves as replication::copy(). With `options.schemas`, there may be no topic patterns.
api::CopyProgress copy_cluster(const api::ClusterRef& from, const api::ClusterRef& to,
                               const api::CopyOptions& options, const std::stop_token& stop,
                               const std::function<void(const api::CopyProgress&)>& on_progress);

} // namespace app
