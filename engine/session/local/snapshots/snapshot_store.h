#pragma once
// The snapshots in a data folder. Each is a folder of hard links to the nodes' files as kill -9 would leave
// them, so the ordinary recovery opens it. Any thread that may block. Source: decision 0194.

#include "api/commands/snapshot_commands.h"
#include "base/json/members.h"
#include "base/result.h"

#include <filesystem>
#include <stop_token>

namespace local {

inline constexpr const char* snapshots_folder = "cluster-snapshots";
inline constexpr const char* snapshot_manifest_name = "snapshot.json";
/// The version in the manifest of a snapshot, and so of an exported file.
inline constexpr std::int64_t snapshot_version = 1;

/// Whether a snapshot has the entry of a data folder with this name.
bool is_snapshot_content(std::string_view name);

class SnapshotStore {
public:
    explicit SnapshotStore(const std::filesystem::path& data_dir);

    /// Oldest first.
    std::vector<api::Snapshot> list() const;
    /// The folder of a snapshot that exists and can be read.
    base::Result<std::filesystem::path> find(const std::string& name) const;

    /// An empty `name` is replaced by `prefix` and a number. REQUIRES: the cluster runs in this process, or
    /// the caller holds DataDir::lock().
    base::Result<api::Snapshot> create(std::string name, std::string_view prefix = "snapshot") const;
    base::Result<> remove(const std::string& name) const;

    /// Fails if the snapshot is damaged, or if restoring it would damage something outside the data folder.
    base::Result<> check_restorable(const std::string& name) const;
    /// Returns the snapshot of the state that it has replaced. REQUIRES: the caller holds DataDir::lock().
    base::Result<api::Snapshot> restore(const std::string& name) const;

    /// A restore or an import fills this folder, which is new and empty, and then calls install_staged().
    base::Result<std::filesystem::path> begin_staging() const;
    base::Result<> install_staged() const;
    /// Completes an install_staged() that was interrupted. REQUIRES: the data folder is locked.
    base::Result<> finish_install() const;

private:
    std::filesystem::path data_dir_, folder_;
};

/// Handles a command of api::SnapshotCommands. While a cluster runs, only this process may take a snapshot,
/// and none may restore one.
enum class ClusterUse { runs_here, unknown };
api::ResponseBody respond_to_snapshot_command(const std::filesystem::path& data_dir,
                                              const api::Command& command, ClusterUse use,
                                              const std::stop_token& stop = {});

} // namespace local
