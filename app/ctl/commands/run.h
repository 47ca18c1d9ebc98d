#pragma once
// `ripariumctl run` uses two processes. The foreground one runs the command (run.cpp), and a child runs the
// cluster (run_host.cpp). Each detects the other's exit through a socket pair, so one always remains to clean
// up.

#include "app/ctl/layouts.h"

#include "api/commands/resource_commands.h"
#include "api/commands/topic_commands.h"
#include "app/ctl/cluster_runner.h"

#include <filesystem>

namespace ctl {

struct TemporaryCluster {
    ServeOptions serve_options;
    std::filesystem::path folder;    ///< Temporary folder for everything that the cluster writes.
    api::ClusterResources resources; ///< Those of --file.
    std::vector<api::CreateTopic> topics;
};

/// Runs the cluster until the peer closes `socket`, then stops it and removes the folder. Sends one line of
/// JSON when every broker serves every topic, or {"failure": "..."}. Blocks, and returns the exit code.
int run_temporary_cluster(const TemporaryCluster& plan, int socket);

/// Deletes the folder and releases its reserved address range.
void remove_temporary_cluster(const std::filesystem::path& folder);

/// A subfolder of the data folder, with one folder per listener and one file per client type.
inline constexpr const char* client_configs_folder = "clients";
/// Creates the user `app` and the certificate CN=app as needed, and writes configurations that use them.
/// If `declared` has that user, its password is kept.
base::Result<> write_client_configs(ClusterRunner& runner, const api::ClusterResources& declared);

} // namespace ctl
