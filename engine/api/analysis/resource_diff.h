#pragma once
// Pure functions over the resources of clusters and documents. Any thread.

#include "api/commands/resource_commands.h"

namespace api {

/// Returns the steps that make `current` match `desired`, in the order in which they are applied. It is
/// empty, or has only `keep` entries, if there is nothing to do.
std::vector<ResourceChange> plan_changes(const ClusterResources& current, const ClusterResources& desired,
                                         bool prune);

/// Returns the differences, as if `right` were to replace `left`: `remove` is only in `left`, `create` is
/// only in `right`, and `update` differs.
std::vector<ResourceChange> compare_resources(const ClusterResources& left, const ClusterResources& right);

/// A cluster's dump as a document that can be started locally.
struct LocalDocument {
    ClusterDocument document;
    /// What had to be changed or left out, such as racks beyond three or settings that Riparium lacks.
    std::vector<std::string> notes;
};
/// For "Export": the resources are unchanged, and the layout is as close as a local cluster allows.
LocalDocument document_of(const ResourcesResponse& dump, const std::string& name);
/// For "Clone locally": the resources are also adapted so that applying them succeeds. Users are left out,
/// because their passwords are unknown.
LocalDocument clone_of(const ResourcesResponse& dump, const std::string& name);

} // namespace api
