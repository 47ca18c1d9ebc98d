// The installed packages of one Java component. Below the component's folder:
//
//     downloads/SHA256                  A verified jar. Packages share it by hard links.
//     packages/NAME/VERSION.installed   Marks the version as installed, and holds its description.
//     packages/NAME/VERSION-SOURCES/    One revision's jars. It appears by a rename and never changes.
//
// Builds of Riparium with different pins or sources can therefore share a cache. Any thread that may block.
// Source: decision 0089.
#pragma once

#include "services/components/catalogue.h"
#include "services/components/jars/java_package.h"

#include <filesystem>
#include <memory>

namespace components {

struct StoredPackage {
    std::string name, version, description;
};

class PackageStore {
public:
    /// REQUIRES: `cache` is absolute.
    PackageStore(const Component& component, const std::filesystem::path& cache);

    /// Whether its jars are installed. Its current sources may not be compiled yet.
    bool is_installed(const JavaPackage& package) const;
    /// Whether it is installed, and its folder is ready for use.
    bool is_built(const JavaPackage& package) const;
    /// Sorted by name and version.
    std::vector<StoredPackage> list() const;
    std::filesystem::path folder(std::string_view name, std::string_view revision) const;
    std::filesystem::path folder(const JavaPackage& package) const;
    /// Keeps a package's folder and the component from being deleted. Returns null if the folder is gone.
    std::shared_ptr<void> hold(const std::filesystem::path& package_folder) const;

    // The following methods require with_install_lock(), and throw std::filesystem::filesystem_error.

    /// Makes `staged` the package's folder, durably.
    void publish(const std::filesystem::path& staged, const std::filesystem::path& package_folder,
                 std::string_view description = {}) const;
    /// Uninstalls all versions but `kept_version`. A folder that is held stays until a later sweep().
    void uninstall(std::string_view name, std::string_view kept_version = {}) const;
    /// Deletes the folders and the downloads of versions that are neither installed nor held.
    void sweep() const;

    const std::filesystem::path root;
    const std::filesystem::path downloads = root / "downloads";
    const std::filesystem::path work; ///< Empty when with_install_lock() starts, and deleted when it ends.

private:
    std::filesystem::path use_lock_;
};

} // namespace components
