#include "app/ctl/cluster_reference.h"

#include "app/ctl/external/context_options.h"
#include "app/ctl/output.h"
#include "session/contexts/context_store.h"
#include "session/local/control/cluster_registry.h"
#include "session/local/topology/document.h"
#include "session/local/topology/node_list.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace ctl {

base::Result<api::ClusterRef> parse_cluster_reference(std::string_view name) {
    const auto saved = contexts::ContextStore().list();
    if (!saved) return saved.error();
    if (std::ranges::count(*saved, name, &api::Context::name) > 0)
        return api::ClusterRef{{}, std::string(name)};

    if (name == local_cluster_name) {
        const auto data_dir = default_data_dir();
        if (!data_dir) return data_dir.error();
        return api::ClusterRef{*data_dir, {}};
    }

    // A folder that holds no cluster must not hide a running cluster of the same name.
    const auto supported = supported_data_dir(name);
    if (!supported) return supported.error();

    const std::filesystem::path data_dir = *supported;
    std::error_code ignored;
    if (!name.empty() &&
        (data_dir != name || std::filesystem::exists(data_dir / local::node_list_name, ignored)))
        return api::ClusterRef{data_dir.string(), {}};

    std::vector<std::string> folders;
    for (const local::RegisteredCluster& cluster : local::ClusterRegistry().list())
        if (cluster.running && cluster.name == name) folders.push_back(cluster.data_dir.string());
    if (folders.size() == 1) return api::ClusterRef{folders[0], {}};
    return base::Error(
        base::ErrorCategory::invalid_argument,
        printable(
            folders.empty()
                ? fmt::format("\"{}\" is not a context, a cluster's data folder or a running cluster. "
                              "'ripariumctl context list' and 'ripariumctl cluster list' show the names.",
                              name)
                : fmt::format("Several running clusters are named {}. Use one of their data folders: {}.",
                              name, fmt::join(folders, ", "))));
}

ClusterSelection selection_of(const api::ClusterRef& cluster) {
    if (cluster.context.empty()) return {cluster.data_dir, std::nullopt};
    if (auto context = find_context(cluster.context)) return {{}, std::move(*context)};
    // The context was removed in the meantime. Its session then fails.
    api::Context missing;
    missing.name = cluster.context;
    return {{}, std::move(missing)};
}

} // namespace ctl
