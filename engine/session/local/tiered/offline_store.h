#pragma once
// The remote store for operations that have only a cluster's data folder. Any thread that may read files.

#include "session/local/tiered/remote_store_factory.h"

#include <filesystem>

namespace local {

/// False if no broker has ever started a copy. It does not access the store.
bool may_have_remote_segments(const std::filesystem::path& data_dir);

/// Fails if the cluster's last run had no remote store.
base::Result<RemoteStoreSpec> spec_of_last_run(const std::filesystem::path& data_dir);

enum class StoreAccess { read, write, take_over };

/// Returns the store of the cluster's last run, without encryption. Fails if the user has not approved it.
/// Write access also fails if another data folder owns the store, and advances its generation
/// (store_fence.h). `take_over` does so even for a fenced folder. Both require DataDir::lock().
base::Result<std::shared_ptr<remote_storage::ObjectStore>>
open_offline_store(const std::filesystem::path& data_dir, StoreAccess access = StoreAccess::read);

} // namespace local
