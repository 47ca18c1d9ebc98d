#pragma once
// Selects the cluster for a call. The first of these that applies decides (decision 0067):
//
// 1. An option: --data-dir, --context, or --bootstrap-server with --command-config.
// 2. The environment: RIPARIUM_CONTEXT, or the two variables that `run` sets. Having both kinds is an error.
// 3. The current context.
// 4. The only running cluster of this user.
//
// Every error is a usage error. Nothing here uses the network or the keyring.

#include "app/ctl/command.h"

#include "api/contexts/context.h"
#include "base/result.h"

namespace ctl {

inline constexpr const char* data_dir_variable = "RIPARIUM_DATA_DIR";
inline constexpr const char* bootstrap_variable = "KAFKA_BOOTSTRAP_SERVERS";
inline constexpr const char* context_variable = "RIPARIUM_CONTEXT";

/// Exactly one member is set.
struct ClusterSelection {
    std::string data_dir;
    /// A saved context lacks its stored secrets. For bootstrap servers, it is writable and has no name.
    std::optional<api::Context> context;
};

enum class NameMatch {
    best,   ///< A cluster in a folder of that name comes first, and then a running one.
    unique, ///< Any second candidate is an error.
};
/// Resolves a data folder, a cluster file, its folder, or the name of one of the user's clusters.
base::Result<std::string> find_data_dir(const std::string& named, NameMatch match);
/// Returns the data folder of a path or a cluster file. Fails if it has a later format version.
base::Result<std::string> supported_data_dir(std::string_view path);
/// Selects an external cluster only if the command's target allows one. Every call in a process gives the
/// same result, so that a confirmation and the change apply to the same cluster.
base::Result<ClusterSelection> select_cluster(const Invocation& call);
/// Selects a local cluster. The result does not change if other clusters start or stop in the meantime.
base::Result<std::string> data_dir_of(const Invocation& call);
/// Like data_dir_of(), for a command that needs a stopped cluster. The user must name the cluster.
base::Result<std::string> named_data_dir_of(const Invocation& call);
/// Returns $RIPARIUM_DATA_DIR or the only running cluster, regardless of any context.
base::Result<std::string> default_data_dir();
/// Returns "Cluster: DIR" or "Context: NAME (SERVERS)" if the user may not know which cluster is selected,
/// because the command line does not name it. Otherwise it returns an empty string.
std::string implicit_selection_text(const Invocation& call);

/// Whether --schema-registry-url or $SCHEMA_REGISTRY_URL names a registry, and no cluster takes precedence.
bool selects_only_registry(const Invocation& call);
/// Returns the settings of that registry, without bootstrap servers.
base::Result<api::Context> registry_context_of(const Invocation& call);

/// $RIPARIUM_CLIENT_ID, or else "ripariumctl".
std::string command_line_client_id();

} // namespace ctl
