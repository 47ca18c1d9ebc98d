#pragma once
// What a Kafka Connect worker needs from the component cache. Any thread that may block.

#include "base/result.h"

#include <filesystem>
#include <memory>
#include <stop_token>
#include <vector>

namespace kafka_connect {

struct Installation {
    std::filesystem::path java; ///< The executable.
    int java_version = 0;       ///< Its feature release, such as 17.
    /// The jars of Connect, aws-msk-iam-auth and Riparium's worker extension.
    std::vector<std::filesystem::path> class_path;
    /// Each folder holds the jars of one plugin, with service manifests. Its contents never change.
    std::vector<std::filesystem::path> plugin_folders;
    /// Those of `plugin_folders` that a worker with a custom plugin also gets: Riparium's own.
    std::vector<std::filesystem::path> own_plugin_folders;
    std::filesystem::path scratch;  ///< A folder for derived files, such as a class data sharing archive.
    std::shared_ptr<void> use_lock; ///< Keeps these files from being deleted.
};

/// Fails with RESOURCE_NOT_FOUND if the component `connect` is not installed, and with another code if there
/// is no suitable Java. An error has the next step. After an update of Riparium, it first compiles the
/// changed Java sources, which takes seconds and needs no network.
base::Result<Installation> open_installation(const std::filesystem::path& cache,
                                             const std::stop_token& stop = {});

/// Changes whenever the worker or a plugin is installed or removed. It is cheap enough to call every second.
std::string installation_revision(const std::filesystem::path& cache);

} // namespace kafka_connect
