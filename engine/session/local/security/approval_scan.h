// Finds the actions in a cluster's files that need the user's approval. Any thread; reads files and walks the
// folder. Source: decision 0053.
#pragma once

#include "api/commands/resource_commands.h"
#include "api/rows/listeners.h"
#include "session/local/security/approval_store.h"

#include <vector>

namespace local {

api::Approval reach_approval(const std::filesystem::path& data_dir, api::ListenerReach reach);
api::Approval connectors_approval(const std::filesystem::path& data_dir);
api::Approval remote_store_approval(const std::filesystem::path& data_dir,
                                    const api::RemoteStoreConfig& config);
/// Fails with `refused` unless the store is the default one or is approved.
base::Result<> check_remote_store_approved(const std::filesystem::path& data_dir,
                                           const api::RemoteStoreConfig& config,
                                           const ApprovalStore& store = {});
/// It belongs to the document's folder, so it also covers a temporary cluster that `run` makes from it.
api::Approval declared_connector_approval(const std::filesystem::path& document,
                                          const api::ConnectorSpec& connector);
/// Returns one for each declared connector, or none if the document cannot be loaded.
std::vector<api::Approval> declared_connector_approvals(const std::filesystem::path& document);

/// Lists the symbolic links below `folder`, following only the approved ones. Riparium creates none. A
/// NAME.data that is itself a link is listed too. Fails if a subfolder can be entered but not listed, as it
/// could hide links.
base::Result<std::vector<api::Approval>> find_symlinks(const std::filesystem::path& folder,
                                                       const ApprovalStore& store);

/// Fails unless every symbolic link in `folder` is approved.
base::Result<> check_symlinks(const std::filesystem::path& folder, const ApprovalStore& store = {});
/// check_folder_format() and check_symlinks(). Call it before writing to the folder, even a lock file.
base::Result<> check_safe_to_write(const std::filesystem::path& folder, const ApprovalStore& store = {});

/// Lists all approvals that the cluster's files need, granted or not. `document` may be empty or missing.
base::Result<std::vector<api::ApprovalStatus>> scan_cluster(const std::filesystem::path& document,
                                                            const std::filesystem::path& data_dir,
                                                            const ApprovalStore& store = {});

/// The approval of the custom.advertised.listeners in `broker_config`, if there is one.
std::optional<api::Approval> advertised_approval(const std::filesystem::path& data_dir,
                                                 const std::map<std::string, std::string>& broker_config);
/// Fails with `refused` unless the user has granted it.
base::Result<> check_advertised_approved(const std::filesystem::path& data_dir,
                                         const std::map<std::string, std::string>& broker_config,
                                         const ApprovalStore& store = ApprovalStore());

} // namespace local
