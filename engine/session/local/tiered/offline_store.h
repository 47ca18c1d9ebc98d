#pragma once
// The remote store for operations that have only a cluster's data folder. Any thread that may read files.

#include "kafka/remote_storage/object_store.h"

#include <filesystem>

namespace local {

/// False if no broker has ever started a copy. It does not access the store.
bool may_have_remote_segments(const std::filesystem::path& data_dir);

/// Returns the store of the cluster's last run, without encryption. Fails if the user has not approved it.
base::Result<std::shared_ptr<remote_storage::ObjectStore>>
open_offline_store(const std::filesystem::path& data_dir);

} // namespace local
