#include "services/components/jars/jar_downloads.h"

#include "io/crypto/digest.h"
#include "platform/descriptor.h"
#include "platform/files.h"
#include "services/components/jars/maven.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace components {
namespace {

namespace fs = std::filesystem;

bool has_pinned_content(const fs::path& file, const PinnedJar& jar) {
    const auto size = static_cast<std::size_t>(jar.bytes);
    if (std::error_code ignored; fs::file_size(file, ignored) != size) return false;
    const auto mapped = platform::map_file(file, size);
    if (!mapped) return false;
    const auto digest =
        crypto::hash(crypto::Digest::sha256, {static_cast<const base::Byte*>(mapped.get()), size});
    return fmt::format("{:02x}", fmt::join(digest, "")) == jar.sha256;
}

/// Copies `file` into the store. Returns false if it is missing or is not the pinned one.
bool adopt_jar(const fs::path& file, const PinnedJar& jar, const PackageStore& store) {
    if (!platform::can_access(file, platform::Access::read)) return false;
    const fs::path copy = store.work / jar.sha256;
    fs::copy_file(file, copy, fs::copy_options::overwrite_existing);
    if (!has_pinned_content(copy, jar)) return false;
    fs::rename(copy, store.downloads / jar.sha256);
    return true;
}

InstallProgress download_progress(const std::vector<PinnedJar>& jars, const std::vector<std::string>& urls) {
    double total = 0, done = 0;
    for (const PinnedJar& jar : jars) {
        total += static_cast<double>(jar.bytes);
        if (std::ranges::any_of(urls, [&](const std::string& url) { return url.ends_with(jar.path); }))
            done += static_cast<double>(jar.bytes);
    }

    // Maven first downloads its own plugins and the POMs.
    if (done == 0) return {fmt::format("Downloading with Maven: {} files", urls.size()), 0};
    return {fmt::format("Downloading with Maven: {:.0f} of {:.0f} MB", done / 1e6, total / 1e6),
            done / total};
}

} // namespace

base::Result<> download_jars(const JavaPackage& package, const PackageStore& store,
                             const ProgressCallback& on_progress, const std::stop_token& stop) {
    for (const fs::path& folder : {store.downloads, store.work}) fs::create_directories(folder);
    const char* const home = std::getenv("HOME");
    auto missing = package.jars();
    std::erase_if(missing, [&](const PinnedJar& jar) {
        return has_pinned_content(store.downloads / jar.sha256, jar) ||
               (home && adopt_jar(fs::path(home) / ".m2/repository" / jar.path, jar, store));
    });
    if (missing.empty()) return {};

    MavenRequest request{package.name, {}, {"*:*"}, {}};
    for (const PinnedJar& jar : missing) request.artifacts.push_back(jar.coordinates);
    request.on_progress = [&](const auto& urls) { on_progress(download_progress(missing, urls)); };
    const auto files = resolve_with_maven(request, store.work / "maven", stop);
    if (!files) return files.error();
    for (const PinnedJar& jar : missing) {
        const auto file =
            std::ranges::find_if(*files, [&](const fs::path& it) { return it.native().ends_with(jar.path); });
        if (file == files->end() || !adopt_jar(*file, jar, store)) {
            return install_error(fmt::format(
                "{} does not have the pinned checksum, so it was not installed. Delete it from Maven's local "
                "repository, check the mirror in ~/.m2/settings.xml, and try again.",
                file == files->end() ? jar.path : file->string()));
        }
    }
    return {};
}

} // namespace components
