#pragma once
// Reads the metadata log of a stopped cluster from the controllers' folders, without modifying them. Any
// thread.

#include "platform/disk.h"
#include "session/local/topology/reconcile.h"

namespace metadata {
class ClusterImage;
}

namespace local {

/// Returns each broker's AZ and replica count; empty for a new folder. Reading stops at an unreadable tail,
/// which is treated as the result of a crash. REQUIRES: no node is running in the folder.
Assignments scan_assignments(platform::Disk& disk, const std::filesystem::path& data_dir);
/// Fails if half of the controllers or more have lost records of the log. A start would overwrite the
/// brokers' copies.
base::Result<> check_metadata_logs(platform::Disk& disk, const std::filesystem::path& data_dir);
/// These three functions also require that no node is running in the folder.
metadata::ClusterImage newest_image(platform::Disk& disk, const std::filesystem::path& data_dir);
bool has_acls(platform::Disk& disk, const std::filesystem::path& data_dir);
std::set<std::string> scram_users(platform::Disk& disk, const std::filesystem::path& data_dir);

/// The IDs of the brokers that have a folder in `data_dir`.
std::set<std::int32_t> broker_folders(platform::Disk& disk, const std::filesystem::path& data_dir);

} // namespace local
