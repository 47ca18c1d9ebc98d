// Installs components into the user's cache, without root. Callers must have the user's consent. Several
// processes may use one cache at a time. Any thread that may block.
#pragma once

#include "base/result.h"
#include "services/components/catalogue.h"
#include "services/components/progress.h"

#include <filesystem>
#include <functional>
#include <stop_token>
#include <string>

namespace components {

/// $XDG_CACHE_HOME/riparium/components.
std::filesystem::path default_cache_folder();

/// Whether the pinned version is completely installed. It only reads one file's metadata.
bool is_installed(const Component& component, const std::filesystem::path& cache);
/// Downloads the pinned version and verifies its checksums. After a failure or a stop, nothing is half
/// installed, and the next call reuses what was downloaded. An error has the cause and the next step.
base::Result<> install(const Component& component, const std::filesystem::path& cache,
                       const ProgressCallback& on_progress, const std::stop_token& stop);
/// Fails while any process runs the component.
base::Result<> remove(const Component& component, const std::filesystem::path& cache);

/// Waits until no other installation of the component runs, and then calls `change`. A
/// std::filesystem::filesystem_error from `change` becomes the error. `on_progress` may be empty.
base::Result<> with_install_lock(const Component& component, const std::filesystem::path& cache,
                                 const ProgressCallback& on_progress, const std::stop_token& stop,
                                 const std::function<base::Result<>()>& change);

} // namespace components
