#pragma once
// Records which data folder uses a remote store. A copy of a data folder has the same cluster ID and thus the
// same objects, which it would delete by retention or encrypt with its own keys. The records are in the
// user's state folder. Any thread that may write files. Source: decision 0104.

#include "session/local/tiered/remote_store_factory.h"

namespace local {

/// Makes `spec.data_dir` the owner. Fails with `refused` while the previous owner exists and still
/// names this store. It does not access the store.
base::Result<> claim_remote_store(const RemoteStoreSpec& spec);
/// Removes the record. REQUIRES: claim_remote_store() has succeeded.
void release_remote_store(const RemoteStoreSpec& spec);

} // namespace local
