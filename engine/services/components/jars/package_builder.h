// Downloads, compiles and publishes Java packages. Use it inside with_install_lock(), because it throws
// std::filesystem::filesystem_error. Any thread that may block. Source: decision 0089.
#pragma once

#include "services/components/jars/java_runtime.h"
#include "services/components/jars/package_store.h"
#include "services/components/progress.h"

namespace components {

class PackageBuilder {
public:
    struct Options {
        /// Without downloads, a missing jar is `not_found`.
        bool may_download = true;
        std::filesystem::path provided{}; ///< A folder with more jars that the sources are compiled against.
        /// Checks or completes the folder of jars before it is published.
        std::function<base::Result<>(const std::filesystem::path&)> finish{};
    };

    PackageBuilder(const PackageStore& store, JavaRuntime java, const ProgressCallback& on_progress,
                   std::stop_token stop)
        : store_(store), java_(std::move(java)), on_progress_(progress_range(on_progress, 0, 1)),
          stop_(std::move(stop)) {}

    /// Does nothing if the package is built. If only its sources have changed, it needs no network.
    base::Result<> build(const JavaPackage& package, const Options& options) const;

private:
    base::Result<> stage_jars(const JavaPackage& package, const std::filesystem::path& staged,
                              bool may_download) const;
    base::Result<std::vector<std::string>> compiler_arguments(bool may_download) const;
    base::Result<> compile(const JavaPackage& package, const std::filesystem::path& staged,
                           const Options& options) const;

    const PackageStore& store_;
    JavaRuntime java_;
    ProgressCallback on_progress_;
    std::stop_token stop_;
};

} // namespace components
