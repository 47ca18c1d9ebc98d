#pragma once
// Lets a cluster reach its AWS account, if that runs in the same process. The account need not have an open
// port. Any thread. Source: decision 0071.

#include "api/commands/command.h"

#include <filesystem>
#include <functional>

namespace local {

/// DumpResources, PlanResources, or ApplyResources with one confirmed step, for the pipelines of one cluster.
struct AccountRequest {
    std::string cluster_arn;
    std::filesystem::path data_dir; ///< The account checks it, because a copied folder has the same ARN.
    api::Command command;
    std::function<void(api::ResponseBody)> respond; ///< It is dropped if the account closes first.
};

/// `handler` must not block. An empty one removes the link, and the old one is not called afterwards.
void link_account(const std::filesystem::path& account, std::function<void(AccountRequest)> handler);
/// Drops the request if the account does not run in this process.
void send_to_account(const std::filesystem::path& account, AccountRequest request);

} // namespace local
