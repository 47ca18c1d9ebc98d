#pragma once
// Resolves the names in options such as --from and --to, which can refer to any kind of cluster. Every error
// is a usage error.

#include "api/contexts/context.h"
#include "app/ctl/cluster_selection.h"

namespace ctl {

/// The name of the local cluster that is selected by default. No context can have this name.
inline constexpr std::string_view local_cluster_name = "local";

/// Tries, in order: a saved context; `local`, which is $RIPARIUM_DATA_DIR or the only running cluster; the
/// path of a data folder or a document; the name of a running local cluster.
base::Result<api::ClusterRef> parse_cluster_reference(std::string_view name);

/// Returns the selection for a BlockingSession.
ClusterSelection selection_of(const api::ClusterRef& cluster);

} // namespace ctl
