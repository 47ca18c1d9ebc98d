#pragma once
// FolderStore keeps each object as a private file below a root folder, where it follows no symbolic link.
// It never creates the root: a missing root, as on an unmounted disk, makes the store unavailable and not
// empty. Threads and errors: see ObjectStore. Source: decision 0103.

#include "kafka/remote_storage/object_store.h"

#include <filesystem>
#include <mutex>

namespace remote_storage {

class FolderStore final : public ObjectStore {
public:
    explicit FolderStore(std::filesystem::path root) : root_(std::move(root)) {}

    base::Result<> put(const std::string& key, const ObjectSource& source, std::stop_token stop) override;
    base::Result<std::size_t> read(const std::string& key, std::span<base::Byte> into, std::uint64_t at,
                                   std::stop_token stop) override;
    base::Result<std::vector<ObjectInfo>> list(const std::string& prefix, std::stop_token stop) override;
    base::Result<> remove(const std::string& key, std::stop_token stop) override;
    std::string location(const std::string& key) const override { return root_ / key; }

    /// Removes the temporary files of a killed process. REQUIRES: nothing is being uploaded to the folder.
    void discard_interrupted_uploads();

private:
    base::Result<> publish(int root, const std::string& upload, const std::string& key);

    const std::filesystem::path root_;
    std::mutex folders_mutex_; ///< Prevents the removal of an empty folder that is about to get an object.
};

} // namespace remote_storage
