#pragma once
// Recognises by its own settings a container that was meant as one node of a larger cluster, and writes the
// compose service that replaces all of them. Pure; any thread. Source: decision 0179.

#include "features/containers/image_settings.h"
#include "session/local/topology/published_listener.h"

namespace containers {

struct ContainerConfig;

struct ClusterMembership {
    /// The setting that shows other nodes, as "SOURCE: sentence". Empty if there is none.
    std::string evidence;

    /// Set instead if the settings fit both a single broker and one of several.
    std::string warning;
    std::vector<std::string> voter_hosts;
};

ClusterMembership read_cluster_membership(const ContainerInputs& inputs, const ImageSettings& settings);

/// Returns the whole error, which ends with the service. REQUIRES: the membership has evidence.
std::string several_brokers_error(const ContainerConfig& config);

} // namespace containers
