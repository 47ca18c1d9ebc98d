#pragma once
// The real disk. Any thread.

#include "platform/disk.h"

namespace platform {

/// While it exists, every change through a PosixDisk of this process waits, so the files are as kill -9 would
/// leave them. Hard links that are made meanwhile keep their content: see File::is_shared().
class WritePause {
public:
    WritePause();
    ~WritePause();
    WritePause(const WritePause&) = delete;
    WritePause& operator=(const WritePause&) = delete;
};

class PosixDisk final : public Disk {
public:
    Result<std::shared_ptr<File>> open(const fs::path& path, OpenMode mode) override;
    /// True once open files use three quarters of RLIMIT_NOFILE.
    bool near_open_file_limit() override;
    bool exists(const fs::path& path) override;
    Result<std::vector<DirectoryEntry>> list(const fs::path& folder) override {
        return list_with_sizes(folder, {});
    }
    Result<std::vector<DirectoryEntry>> list_with_sizes(const fs::path& folder,
                                                        std::string_view suffix) override;
    Result<> make_folder(const fs::path& folder) override;
    Result<> rename(const fs::path& from, const fs::path& to) override;
    Result<> remove(const fs::path& path) override;
    Result<> sync_folder(const fs::path& folder) override;
    Result<> sync_all(const fs::path& folder) override;
    Result<Space> space(const fs::path& folder) override;
    /// Uses flock, so the kernel releases the lock however the process ends.
    Result<std::unique_ptr<Lock>> lock(const fs::path& path) override;
};

} // namespace platform
