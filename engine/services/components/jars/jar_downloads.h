// Downloads and verifies pinned jars. Any thread that may block.
#pragma once

#include "services/components/jars/package_store.h"
#include "services/components/progress.h"

#include <stop_token>

namespace components {

/// Adds the package's missing jars to the store's downloads. Maven runs only if its default local repository
/// lacks one. Throws std::filesystem::filesystem_error. REQUIRES: with_install_lock().
base::Result<> download_jars(const JavaPackage& package, const PackageStore& store,
                             const ProgressCallback& on_progress, const std::stop_token& stop);

} // namespace components
