#pragma once
// The extension point of a local cluster. Source: decision 0121.

#include "api/rows/approvals.h"
#include "api/rows/feature_settings.h"

#include <filesystem>
#include <string_view>
#include <vector>

namespace local {

class FeatureHost;

struct Extension {
    /// Called for each cluster, on the thread that constructs it. See feature_host.h.
    void (*add_services)(FeatureHost& host);
    /// The feature's folder in the data folder, if it has one. It is deleted with the cluster.
    std::string_view data_folder{};
    /// The base name of its certificate and key in the folder `security`. They are deleted too.
    std::string_view certificate{};
    /// Optional. What the user must approve before the feature runs in a data folder with these settings.
    std::vector<api::Approval> (*needed_approvals)(const api::FeatureSettings& settings,
                                                   const std::filesystem::path& data_dir) = nullptr;
};

} // namespace local
