#include "platform/damaged_files.h"

#include "base/log.h"

#include <algorithm>
#include <fmt/format.h>

namespace platform {

namespace fs = std::filesystem;

base::Result<fs::path> set_aside_damaged(const fs::path& file, std::string_view cause) {
    std::error_code error;
    fs::path target = file;
    while (fs::exists(fs::symlink_status(target += damaged_suffix, error))) {
    }

    fs::rename(file, target, error);
    if (error) {
        return base::Error(base::ErrorCategory::io,
                           fmt::format("{} cannot be read ({}) or renamed ({}). Move or delete it.",
                                       file.string(), cause, error.message()));
    }

    base::log::warn("storage", "{} cannot be read ({}), and was renamed to {}.", file.string(), cause,
                    target.filename().string());
    return target;
}

std::vector<fs::path> damaged_files(const fs::path& folder) {
    std::vector<fs::path> files;
    std::error_code error;
    for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
        if (at->path().native().ends_with(damaged_suffix)) files.push_back(at->path());

    std::ranges::sort(files);
    return files;
}

} // namespace platform
