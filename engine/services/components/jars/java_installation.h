// What a JVM needs to run an installed Java component. Any thread that may block.
#pragma once

#include "services/components/jars/java_runtime.h"
#include "services/components/jars/package_store.h"

namespace components {

struct JavaInstallation {
    JavaRuntime java;
    std::vector<std::filesystem::path> class_path;
    std::filesystem::path scratch;  ///< A folder for derived files, such as a class data sharing archive.
    std::shared_ptr<void> use_lock; ///< Keeps these files from being deleted.

    /// Joins the jars with ':'.
    std::string class_path_text() const;
};

/// Fails with `not_found` if the component is not installed, and with another code if there is no
/// suitable Java. An error has the next step. After an update of Riparium, it first compiles the changed
/// sources, which takes seconds and needs no network.
base::Result<JavaInstallation> open_java_component(const Component& component,
                                                   const std::filesystem::path& cache,
                                                   const std::stop_token& stop);

/// Compiles the changed sources of an installed package: the component's own, or a plugin of it.
base::Result<> recompile(const Component& component, const std::filesystem::path& cache,
                         const JavaPackage& package, const JavaRuntime& java, const std::stop_token& stop);

} // namespace components
