#pragma once
// The data folder of a local cluster, with one log directory per node. A temporary folder is removed after a
// clean stop. Thread: control.

#include "base/result.h"
#include "base/uuid.h"
#include "platform/disk.h"

#include <filesystem>
#include <memory>
#include <vector>

namespace local {

/// Exclusive use of a cluster's folder for as long as the object lives. Every operation that changes the
/// folder of a stopped cluster holds one, and so does a running cluster.
struct DataDirLock {
    std::unique_ptr<platform::Lock> folder;
    /// The locks of the log directories. A starting cluster releases them so that its nodes can take them.
    std::vector<std::unique_ptr<platform::Lock>> nodes;
};

class DataDir {
public:
    /// An empty `wanted` selects a new temporary folder.
    DataDir(platform::Disk& disk, std::filesystem::path wanted);

    /// Creates the folder if it is missing.
    base::Result<> prepare();
    /// Takes exclusive use of the folder. Fails at once with `io` if a cluster, one of its
    /// nodes or an offline operation uses it, in this process or another. A folder that does not exist is not
    /// locked.
    base::Result<DataDirLock> lock() const;
    /// Returns the cluster ID of the existing nodes, or nullopt in a new folder. Fails if their IDs differ.
    base::Result<std::optional<base::Uuid>> cluster_id() const;
    /// Returns the number of controllers at the last start, or 0 in a new folder. Fails if the cluster had
    /// metadata and a majority of the controller folders is missing, because an empty quorum could then be
    /// elected.
    base::Result<std::size_t> controllers() const;
    /// Deletes the folder if it is temporary.
    void remove_if_temporary();

    const std::filesystem::path& path() const { return path_; }
    bool temporary() const { return temporary_; }

private:
    bool has_node(const std::string& name) const;
    bool had_metadata() const;
    std::size_t controller_folders() const;

    platform::Disk& disk_;
    std::filesystem::path path_;
    bool temporary_;
};

} // namespace local
