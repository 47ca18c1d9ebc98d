#pragma once
// Builds a cluster's remote store from its settings. The caller has checked that the user approved them.
// Error messages include the next step. Source: decision 0103.

#include "api/rows/tiered_storage.h"
#include "base/uuid.h"
#include "kafka/remote_storage/stores/fault_store.h"

#include <filesystem>

namespace local {

class SharedKeyring;

/// The default store, relative to the data folder.
inline constexpr const char* remote_storage_folder = "remote-storage";
/// A file in the data folder. It names the folder that was created as the cluster's store.
inline constexpr const char* remote_folder_marker = "remote-storage.path";

struct RemoteStoreSpec {
    api::RemoteStoreConfig config;
    std::filesystem::path data_dir;
    base::Uuid cluster_id; ///< The prefix in every store except the default one.
};

/// The folder, or the s3:// prefix, that holds the cluster's objects.
std::filesystem::path remote_root_of(const RemoteStoreSpec& spec);
/// Whether a copy of the data folder would use the same store.
bool is_outside_data_dir(const RemoteStoreSpec& spec);

/// Returns the store for a starting cluster's brokers: faults over encryption over a folder or S3. `keys` is
/// null if the cluster is not encrypted. It fails if the data folder is fenced (store_fence.h), but succeeds
/// after at most two seconds while the store is unavailable.
/// A folder elsewhere is created only once, so that an unmounted disk is never replaced by an empty store.
/// Thread: control. REQUIRES: the data folder is locked, and no broker uses this store.
base::Result<std::shared_ptr<remote_storage::FaultStore>>
open_remote_store(const RemoteStoreSpec& spec, std::shared_ptr<SharedKeyring> keys);

/// Returns the folder or S3 store alone, and creates nothing. Any thread that may read files.
base::Result<std::shared_ptr<remote_storage::ObjectStore>> open_raw_store(const RemoteStoreSpec& spec);
/// Adds encryption to a raw store. Any thread.
std::shared_ptr<remote_storage::ObjectStore> with_encryption(std::shared_ptr<remote_storage::ObjectStore> raw,
                                                             std::shared_ptr<SharedKeyring> keys);

/// Writes, reads, lists and removes a small object. The cluster ID may be unset. Any thread that may block.
base::Result<> probe_remote_store(const RemoteStoreSpec& spec, const std::stop_token& stop);

} // namespace local
