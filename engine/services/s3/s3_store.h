#pragma once
// The ObjectStore in an S3 bucket. An upload holds one part of 8 MiB at a time, and the server checks its
// signed SHA-256. Threads and errors: see ObjectStore. Source: Amazon S3 API Reference; decision 0103.

#include "api/rows/tiered_storage.h"
#include "kafka/remote_storage/object_store.h"

namespace s3 {

/// Returns the store whose objects are below `folder` in the configured location. It reads the AWS profile
/// and sends no request. Fails with `invalid_config` if a setting is malformed. REQUIRES: config.is_s3().
base::Result<std::shared_ptr<remote_storage::ObjectStore>> open_store(const api::RemoteStoreConfig& config,
                                                                      const std::string& folder);

} // namespace s3
