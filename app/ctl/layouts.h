#pragma once
// Options shared by `serve` and `run`: cluster layout, thread count and log level.

#include "app/ctl/command.h"

#include "api/rows/layout.h"
#include "base/log.h"
#include "base/result.h"

namespace ctl {

inline constexpr std::string_view log_levels = "trace|debug|info|warn|error|off";
inline constexpr Option broker_config_option{"--config", "KEY=VALUE",
                                             "Set a config on every broker, e.g. num.partitions=6", true};
inline constexpr Option timings_option{
    "--timings", "fast|kafka",
    "Use short heartbeats and timeouts (default), or Apache Kafka's defaults and a "
    "constant delay after failed logins"};
inline constexpr Option tiered_storage_option{"--tiered-storage", "",
                                              "Enable tiered storage, which cannot be undone"};
inline constexpr Option remote_store_option{
    "--remote-store", "DIR",
    "Keep remote segments in DIR or in s3://BUCKET/PREFIX (default: inside the data folder)"};
inline constexpr Option s3_endpoint_option{"--s3-endpoint", "URL",
                                           "Use this S3 server for the remote store (default: Amazon S3)"};
inline constexpr Option s3_region_option{"--s3-region", "REGION", "Region of the remote store's bucket"};
inline constexpr Option s3_profile_option{
    "--s3-profile", "PROFILE", "AWS profile for the remote store (default: the default credential chain)"};
inline constexpr Option enforce_volume_size_option{"--enforce-volume-size", "",
                                                   "Refuse writes while a broker's volume is full"};
inline constexpr Option threads_option{
    "--threads", "N", "Number of event loop threads for the nodes (default: based on the number of cores)"};

struct ServeOptions {
    api::ClusterLayout layout;
    int loops = 0;
    base::log::Level level = base::log::Level::info;
};

/// Reads --remote-store and the S3 options, without validation. Returns nullopt if none is given.
std::optional<api::RemoteStoreConfig> remote_store_options(const Invocation& call);

/// Parses --threads and --log-level, and applies --timings and --config to the layout.
base::Result<ServeOptions> parse_serve_options(const Invocation& call, api::ClusterLayout layout,
                                               base::log::Level level);

} // namespace ctl
