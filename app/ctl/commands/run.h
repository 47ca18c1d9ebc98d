#pragma once
// `ripariumctl run` uses two processes. The foreground one runs the command (run.cpp), and a child runs the
// cluster (run_host.cpp). Each detects the other's exit through a socket pair, so one always remains to clean
// up.

#include "app/ctl/layouts.h"

#include "api/commands/resource_commands.h"
#include "api/commands/topic_commands.h"
#include "app/ctl/cluster_runner.h"
#include "app/ctl/commands/aws/cluster_account.h"
#include "platform/signals.h"

#include <filesystem>

namespace ctl {

struct TemporaryCluster {
    ServeOptions serve_options;
    std::filesystem::path folder;    ///< Temporary folder for everything that the cluster writes.
    api::ClusterResources resources; ///< Those of --file.
    std::vector<api::NewTopic> topics;
    std::optional<ClusterAccountOptions> aws;
    std::filesystem::path master_key{};
    std::string unreported_client{}; ///< As in local::EmbeddedOptions.
};

/// Runs the cluster until the peer closes `socket`, then stops it and removes the folder. Sends one line of
/// JSON when every broker serves every topic, or {"failure": "..."}. Blocks, and returns the exit code.
int run_temporary_cluster(const TemporaryCluster& plan, int socket);

class ClusterProcess;
struct StartedCluster {
    std::string data_dir;
    std::shared_ptr<ClusterProcess> process; ///< Its release kills the cluster, and deletes the folder.
    void keep_folder() const;
};
/// Starts a cluster with the options of `run`, waits for it, and exports its variables.
/// `adjust` can change what the options gave. REQUIRES: this process has no other thread.
base::Result<StartedCluster>
start_temporary_cluster(const Invocation& call, bool (*is_cancelled)(),
                        const std::function<void(TemporaryCluster&)>& adjust = {});
/// Sets this process's environment variables from a cluster's ready line.
void export_cluster_variables(const base::JsonObject& info);

/// Starts the command with the signal mask `mask`, and returns its process ID. It gets SIGTERM when this
/// process ends. A Failure has the exit code that a shell would give.
int spawn_command(const std::vector<std::string>& words, const platform::Signals& mask);

/// Unlike in the temporary folder of a session, nothing in this one counts as approved.
base::Result<std::filesystem::path> make_temporary_folder();
/// Deletes the folder and releases its reserved address range.
void remove_temporary_cluster(const std::filesystem::path& folder);

/// A subfolder of the data folder, with one folder per listener and one file per client type.
inline constexpr const char* client_configs_folder = "clients";
/// Creates the user `app` and the certificate CN=app as needed, and writes configurations that use them.
/// If `declared` has that user, its password is kept.
base::Result<> write_client_configs(ClusterRunner& runner, const api::ClusterResources& declared);

/// Writes trust stores with the cluster's CA and those that are trusted now, and adds the variables that make
/// TLS clients use them to `environment`. REQUIRES: the cluster's account is open.
base::Result<> add_trust_variables(const api::ClusterRow& cluster, base::JsonObject& environment);

} // namespace ctl
