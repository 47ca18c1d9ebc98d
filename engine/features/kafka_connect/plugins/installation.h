#pragma once
// What a Kafka Connect worker needs from the component cache. Any thread that may block.

#include "services/components/jars/java_installation.h"

namespace kafka_connect {

/// The class path has the jars of Connect, aws-msk-iam-auth and Riparium's worker extension.
struct Installation : components::JavaInstallation {
    /// Each folder holds the jars of one plugin, with service manifests. Its contents never change.
    std::vector<std::filesystem::path> plugin_folders;
    /// Those of `plugin_folders` that a worker with a custom plugin also gets: Riparium's own.
    std::vector<std::filesystem::path> own_plugin_folders;
};

/// Like components::open_java_component(), with the plugins.
base::Result<Installation> open_installation(const std::filesystem::path& cache,
                                             const std::stop_token& stop = {});

/// Changes whenever the worker or a plugin is installed or removed. It is cheap enough to call every second.
std::string installation_revision(const std::filesystem::path& cache);

} // namespace kafka_connect
