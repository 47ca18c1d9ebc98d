// A Disk decorator that counts the bytes, operations and time of reads and writes. Thread-safe like Disk.
#pragma once

#include "kafka/storage/disk/disk_types.h"

#include <atomic>

namespace storage {

class MeteredDisk final : public Disk {
public:
    struct Use {
        std::atomic<std::int64_t> bytes{0}, operations{0}, ns{0};
    };
    struct Uses {
        Use reads, writes, syncs; ///< A sync also counts as a write.
    };

    /// `inner` must outlive this object.
    explicit MeteredDisk(Disk& inner) : inner_(inner) {}
    /// The caller may reset the counters.
    Uses& uses() { return *counters_; }

    Result<std::shared_ptr<File>> open(const fs::path& path, OpenMode mode) override;
    base::Duration injected_latency(const fs::path& folder) override {
        return inner_.injected_latency(folder);
    }
    bool near_open_file_limit() override { return inner_.near_open_file_limit(); }
    bool exists(const fs::path& path) override { return inner_.exists(path); }
    Result<std::vector<DirectoryEntry>> list(const fs::path& folder) override { return inner_.list(folder); }
    Result<std::vector<DirectoryEntry>> list_with_sizes(const fs::path& folder,
                                                        std::string_view suffix) override {
        return inner_.list_with_sizes(folder, suffix);
    }
    Result<> make_folder(const fs::path& folder) override { return inner_.make_folder(folder); }
    Result<> rename(const fs::path& from, const fs::path& to) override { return inner_.rename(from, to); }
    Result<> remove(const fs::path& path) override { return inner_.remove(path); }
    Result<> sync_folder(const fs::path& folder) override { return inner_.sync_folder(folder); }
    Result<> sync_all(const fs::path& folder) override { return inner_.sync_all(folder); }
    Result<Space> space(const fs::path& folder) override { return inner_.space(folder); }
    Result<std::unique_ptr<Lock>> lock(const fs::path& path) override { return inner_.lock(path); }

private:
    Disk& inner_;
    const std::shared_ptr<Uses> counters_ = std::make_shared<Uses>(); ///< Shared with the files.
};

} // namespace storage
