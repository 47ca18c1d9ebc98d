// Copies new custom plugins from S3 into the account's folder, and removes the files of deleted ones. It runs
// one background job at a time. Thread: gateway. Private to engine/aws/gateway.
#pragma once

#include "aws/gateway/store/connect_store.h"

#include <filesystem>

namespace gateway {
class AwsGateway;
}

namespace gateway::msk_connect {

class PluginReconciler {
public:
    explicit PluginReconciler(AwsGateway& gateway);

    /// Does not block.
    void reconcile();
    std::filesystem::path folder_of(const CustomPlugin& plugin) const { return root_ / plugin.id(); }

private:
    void copy(const CustomPlugin& plugin);
    void on_copied(const std::string& arn, const base::Result<PluginFile>& file);

    AwsGateway& gateway_;
    const std::filesystem::path root_;
    bool is_busy_ = false;
    std::optional<std::set<std::string>> kept_ids_; ///< The plugins that existed at the last clean-up.
};

} // namespace gateway::msk_connect
