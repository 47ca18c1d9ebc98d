#pragma once
// Derives the settings and the command line of a SQL server. Pure; any thread. Source: decision 0099.

#include "api/rows/feature_settings.h"
#include "io/net/address.h"
#include "services/components/jars/java_server.h"

namespace components {
struct JavaInstallation;
}

namespace sql {

using components::Settings;

inline constexpr std::uint16_t rest_port = 8088, fallback_rest_port = 8188;
/// The subfolder of a server's folder into which RocksDB and the codecs unpack their native libraries.
inline constexpr const char* temporary_subfolder = "tmp";

/// What all servers of a cluster have in common. Any change restarts them.
struct ServerConfig {
    Settings properties, environment;
    std::vector<std::string> secrets{}; ///< They are masked in the log.
    bool kill_with_parent = false;      ///< The brokers end with this process, so nothing can be committed.
    bool operator==(const ServerConfig&) const = default;

    /// Adds Kafka's TLS settings after `prefix`. The texts are PEM, and each may be empty.
    void add_tls(const std::string& prefix, const std::string& authorities, const std::string& certificates,
                 const std::string& key);
    /// Adds a property whose value must not be logged, unless it is empty.
    void add_secret(const std::string& key, const std::string& value);
};

/// Where one server runs.
struct ServerPlacement {
    net::Endpoint endpoint; ///< If the port is 0 or in use, the server chooses one.
    std::string az{};
    bool az_down = false;
    bool operator==(const ServerPlacement&) const = default;
};

struct PoolPlan {
    ServerConfig config;
    std::vector<ServerPlacement> servers;
    bool kill_others = false; ///< The servers that are no longer planned must not write anything more.
    bool operator==(const PoolPlan&) const = default;
};

/// Fails with `invalid_argument` unless it is from 0 to api::max_service_processes.
base::Result<> validate_server_count(std::int32_t servers);

/// Returns the settings RIPARIUM_SQL_* and the JVM options of the user's environment.
ServerConfig user_config(const Settings& user_environment);

/// `folder` is the server's own private folder.
Settings server_properties(const ServerConfig& config, const ServerPlacement& placement,
                           const std::filesystem::path& folder);
/// The server reads its properties from standard input, so that no credentials are written to disk.
/// `sharing_option` is the JVM's option for class data sharing.
platform::CommandLine server_command(const ServerConfig& config,
                                     const components::JavaInstallation& installation,
                                     const std::filesystem::path& folder, const std::string& sharing_option);

} // namespace sql
