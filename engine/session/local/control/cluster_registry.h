#pragma once
// The data folders of the clusters that this user has started, for `ripariumctl cluster list`. Each entry is
// a symbolic link, which is created atomically, so no lock is needed. Any thread or process; blocks on file
// I/O. Source: decision 0063.

#include <filesystem>
#include <string>
#include <vector>

namespace local {

struct RegisteredCluster {
    std::string name;
    std::filesystem::path data_dir;
    std::string bootstrap; ///< The broker addresses of the current or the last run.
    bool running = false;  ///< A process of this user accepts connections on its control socket.
    std::string cluster_id{};
};

class ClusterRegistry {
public:
    /// Uses $XDG_STATE_HOME/riparium/clusters.
    ClusterRegistry();
    /// Uses the subfolder `clusters` of `state_dir`. With an empty path, nothing is read or stored.
    explicit ClusterRegistry(const std::filesystem::path& state_dir);

    /// A failure is only logged, because the cluster works without an entry.
    void add(const std::filesystem::path& data_dir) const;
    /// Removes the entries of deleted folders. It accesses every folder, so it can block on a network mount.
    void prune() const;
    /// Calls prune() first. Sorted by name. Omits folders that no longer hold a cluster of this user.
    std::vector<RegisteredCluster> list() const;

private:
    std::vector<std::filesystem::path> entries() const;

    std::filesystem::path root_;
};

/// The data folder of the local cluster with this ID, or empty. Its changes are stored there, also those that
/// are made through its addresses.
std::filesystem::path data_dir_of_cluster(const std::string& cluster_id);

} // namespace local
