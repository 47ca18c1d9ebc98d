#pragma once
// The settings and the state of tiered storage (KIP-405). Sizes are bytes, and rates are per second. Values
// only; any thread.

#include <cstdint>
#include <string>

namespace api {

/// Where a local cluster keeps remote segments. It holds no secret, because documents store it.
struct RemoteStoreConfig {
    /// "s3://BUCKET", "s3://BUCKET/PREFIX" or the absolute path of a folder. If empty, the store is a folder
    /// inside the data folder.
    std::string location;
    std::string s3_endpoint; ///< Such as "http://localhost:9000". If empty, Amazon S3 is used.
    std::string s3_region;   ///< If empty, the region comes from the profile or the environment.
    std::string aws_profile; ///< If empty, the default credential chain is used.

    bool is_s3() const { return location.starts_with("s3://"); }
    bool operator==(const RemoteStoreConfig&) const = default;
};

/// The remote tier of one partition, as seen by its leader.
struct RemoteLogState {
    std::int64_t local_log_start_offset = 0;
    std::int64_t highest_remote_offset = -1; ///< The last copied offset, or -1 if there is none.
    std::int64_t size = 0;
    std::int32_t segments = 0;
    std::int64_t copy_lag_bytes = 0; ///< The size of the closed segments that are not copied yet.
    std::int32_t copy_lag_segments = 0;
    double fetch_bytes_rate = 0; ///< Reads from the remote tier.
    bool copy_disabled = false;  ///< remote.log.copy.disable
    std::string store_error;     ///< Why copies, deletions or reads fail. Cleared when they succeed again.
    std::string segment_error;   ///< Names a missing or corrupt segment. Cleared once it is read or deleted.
    bool operator==(const RemoteLogState&) const = default;
};

} // namespace api
