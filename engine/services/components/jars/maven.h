// Downloads artifacts with the user's Maven, so that its mirror, proxy and credentials apply. Any thread that
// may block. Source: decision 0089.
#pragma once

#include "base/result.h"

#include <filesystem>
#include <functional>
#include <stop_token>
#include <vector>

namespace components {

struct MavenRequest {
    std::string subject; ///< What an error calls the artifacts.
    /// Each is GROUP:ARTIFACT:VERSION[:PACKAGING[:CLASSIFIER]]. REQUIRES: no character needs escaping in XML.
    std::vector<std::string> artifacts;
    std::vector<std::string> excluded; ///< Dependencies to leave out, as GROUP:ARTIFACT. Either can be *.
    /// Called several times a second on the calling thread, with the URLs that have been downloaded. They can
    /// contain a password.
    std::function<void(const std::vector<std::string>& urls)> on_progress;
};

/// Returns the files of the artifacts and of their runtime dependencies in Maven's local repository, in class
/// path order. It replaces the folder `work`. Throws std::filesystem::filesystem_error.
base::Result<std::vector<std::filesystem::path>> resolve_with_maven(const MavenRequest& request,
                                                                    const std::filesystem::path& work,
                                                                    const std::stop_token& stop);

} // namespace components
