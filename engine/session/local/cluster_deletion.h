#pragma once
// Deletes the files of a stopped cluster. Any thread; it blocks on the file system.

#include "base/result.h"
#include "session/local/security/approval_store.h"

#include <filesystem>
#include <string>
#include <vector>

namespace local {

/// Whether the folder is a cluster's data folder.
bool holds_cluster(const std::filesystem::path& data_dir);

/// Deletes what Riparium has created in `data_dir`, the folder's approvals and then `document`, which may be
/// empty. Symbolic links are removed and never followed. A folder is removed once it is empty.
/// Remote segments are deleted too. If that fails, a file that names their location is left in `data_dir`.
/// Returns the sorted names of the entries that remain in `data_dir` because they are not the cluster's.
/// Fails without deleting anything if the folder is in use or is a symbolic link, or if `document` is not a
/// cluster document. After any other error or a crash, the call can be repeated.
base::Result<std::vector<std::string>> delete_cluster_files(const std::filesystem::path& document,
                                                            const std::filesystem::path& data_dir,
                                                            const ApprovalStore& approvals = {});

} // namespace local
