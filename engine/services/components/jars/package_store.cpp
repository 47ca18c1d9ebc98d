#include "services/components/jars/package_store.h"

#include "platform/descriptor.h"
#include "platform/files.h"
#include "services/components/cache_layout.h"
#include "services/components/jars/files.h"

namespace components {
namespace {

namespace fs = std::filesystem;

constexpr const char* marker_extension = ".installed";
/// Installing a version uninstalls the other ones that no build has used for this long.
constexpr std::chrono::days superseded_version_lifetime{30};

fs::path marker_of(const fs::path& package_folder) {
    const std::string revision = package_folder.filename();
    return package_folder.parent_path() / (revision.substr(0, revision.find('-')) + marker_extension);
}

std::vector<fs::path> markers_in(const fs::path& package) {
    auto entries = folder_entries(package);
    std::erase_if(entries, [](const fs::path& entry) { return entry.extension() != marker_extension; });
    return entries;
}

bool path_exists(const fs::path& path) {
    return platform::can_access(path, platform::Access::exists);
}

} // namespace

PackageStore::PackageStore(const Component& component, const fs::path& cache)
    : root(CacheLayout(component, cache).root), work(CacheLayout(component, cache).work),
      use_lock_(CacheLayout(component, cache).use_lock) {}

bool PackageStore::is_installed(const JavaPackage& package) const {
    return path_exists(marker_of(folder(package.name, package.version())));
}

bool PackageStore::is_built(const JavaPackage& package) const {
    return is_installed(package) && path_exists(folder(package));
}

std::vector<StoredPackage> PackageStore::list() const {
    std::vector<StoredPackage> all;
    for (const fs::path& package : folder_entries(root / "packages")) {
        for (const fs::path& marker : markers_in(package))
            all.push_back({package.filename(), marker.stem(), file_content(marker)});
    }
    return all;
}

fs::path PackageStore::folder(std::string_view name, std::string_view revision) const {
    return root / "packages" / name / revision;
}

fs::path PackageStore::folder(const JavaPackage& package) const {
    return folder(package.name, package.revision());
}

std::shared_ptr<void> PackageStore::hold(const fs::path& package_folder) const {
    const auto locks = std::make_shared<std::pair<platform::Descriptor, platform::Descriptor>>(
        platform::open_locked(use_lock_, platform::LockMode::shared, platform::LockFile::create_read_only),
        platform::open_locked(package_folder, platform::LockMode::shared));
    std::error_code ignored;
    fs::last_write_time(marker_of(package_folder), fs::file_time_type::clock::now(), ignored);
    return path_exists(package_folder) ? locks : nullptr;
}

void PackageStore::publish(const fs::path& staged, const fs::path& package_folder,
                           std::string_view description) const {
    append_to_file(work / "marker", description);

    auto written = folder_entries(staged);
    written.insert(written.end(), {staged, work / "marker"});
    for (const fs::path& path : written) {
        if (!platform::sync_file(platform::open_for_reading(path)))
            throw fs::filesystem_error("fsync", path, {errno, std::generic_category()});
    }

    fs::create_directories(package_folder.parent_path());
    // The folder exists if it was held when the package was uninstalled.
    if (!fs::exists(package_folder)) fs::rename(staged, package_folder);
    fs::rename(work / "marker", marker_of(package_folder));

    for (const fs::path& marker : markers_in(package_folder.parent_path())) {
        if (fs::last_write_time(marker) + superseded_version_lifetime < fs::file_time_type::clock::now())
            fs::remove(marker);
    }
    sweep();
}

void PackageStore::uninstall(std::string_view name, std::string_view kept_version) const {
    for (const fs::path& marker : markers_in(root / "packages" / name))
        if (marker.stem() != kept_version) fs::remove(marker);
    sweep();
}

void PackageStore::sweep() const {
    bool has_deleted = false;

    for (const fs::path& package : folder_entries(root / "packages")) {
        for (const fs::path& revision : folder_entries(package)) {
            if (!fs::is_directory(revision) || fs::exists(marker_of(revision))) continue;
            const platform::Descriptor lock =
                platform::open_locked(revision, platform::LockMode::try_exclusive);
            if (!lock) continue;

            // The rename keeps an interrupted deletion from looking like a complete folder.
            const fs::path deleted = package / "deleted";
            if (revision != deleted) fs::remove_all(deleted);
            fs::rename(revision, deleted);
            fs::remove_all(deleted);
            has_deleted = true;
        }
    }

    if (!has_deleted) return;
    for (const fs::path& download : folder_entries(downloads))
        if (fs::hard_link_count(download) == 1) fs::remove(download);
}

} // namespace components
