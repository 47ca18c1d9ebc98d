#pragma once
// Keeps a cluster with the remote store that holds its segments, and empties the store when the cluster is
// deleted. Any thread that may block. REQUIRES: no node runs in the data folder. Source: decision 0104.

#include "api/rows/layout.h"
#include "session/local/tiered/remote_store_factory.h"

namespace local {

/// Fails if using `wanted` would leave segments behind in the store of the last run. Both stores are listed
/// if they differ and the cluster may have remote segments.
base::Result<> check_store_change(const std::filesystem::path& data_dir, const api::RemoteStoreConfig& wanted,
                                  const std::stop_token& stop = {});
/// Prepares the layout of a start. One that names no store gets that of the last run. Fails if the store is
/// not approved, or as check_store_change() does.
base::Result<> reconcile_remote_store(const std::filesystem::path& data_dir, api::ClusterLayout& layout);

/// Removes the cluster's segments from a store outside its data folder. The error says where they remain.
/// Segments that another data folder owns are kept, which is not an error.
base::Result<> delete_remote_segments(const RemoteStoreSpec& spec, const std::stop_token& stop = {});
/// The same for the store of the folder's last run, which must be approved.
base::Result<> delete_remote_segments_of(const std::filesystem::path& data_dir,
                                         const std::stop_token& stop = {});

} // namespace local
