#pragma once
// A Disk decorator that injects faults per folder (one per node): latency, a full disk, sync failures and
// power loss. Without faults, it adds one relaxed load and two stores to a write, and one short lock to an
// open, rename or remove. Any thread. Source: decision 0012.

#include "kafka/storage/disk/disk_types.h"

#include <atomic>
#include <map>
#include <mutex>

namespace storage {

struct DiskFault {
    /// Extra latency for the node's writes and disk jobs. The disk does not block, because the caller may be
    /// a shared event loop. The node reads injected_latency() and delays its own work.
    base::Duration latency{};
    bool full = false;       ///< Operations that need space fail as with ENOSPC; reads still work.
    bool sync_fails = false; ///< File and folder syncs fail, and the data stays unsynced.

    bool healthy() const { return latency.count() <= 0 && !full && !sync_fails; }
    bool operator==(const DiskFault&) const = default;
};

class FaultDisk final : public Disk {
public:
    /// `inner` must outlive this object. Existing files count as synced.
    explicit FaultDisk(Disk& inner) : inner_(inner) {}

    /// Replaces the fault of everything in `folder`.
    void set(const fs::path& folder, DiskFault fault);
    void heal(const fs::path& folder) { set(folder, {}); }
    DiskFault fault(const fs::path& folder) const;

    /// Simulates a power cut in `folder`. Files are truncated to their synced size, and unsynced creations
    /// and renames are undone. Removals and renames over an existing file persist, as they may on a real
    /// disk. REQUIRES: no file in the folder is open (kill the node first). Errors come from the underlying
    /// disk.
    Result<> power_loss(const fs::path& folder);

    base::Duration injected_latency(const fs::path& folder) override;
    bool near_open_file_limit() override { return inner_.near_open_file_limit(); }
    Result<std::shared_ptr<File>> open(const fs::path& path, OpenMode mode) override;
    bool exists(const fs::path& path) override { return inner_.exists(path); }
    Result<std::vector<DirectoryEntry>> list(const fs::path& folder) override { return inner_.list(folder); }
    Result<std::vector<DirectoryEntry>> list_with_sizes(const fs::path& folder,
                                                        std::string_view suffix) override {
        return inner_.list_with_sizes(folder, suffix);
    }
    Result<> make_folder(const fs::path& folder) override;
    Result<> rename(const fs::path& from, const fs::path& to) override;
    Result<> remove(const fs::path& path) override;
    Result<> sync_folder(const fs::path& folder) override;
    Result<> sync_all(const fs::path& folder) override;
    /// Reports zero free bytes while the `full` fault is set.
    Result<Space> space(const fs::path& folder) override;
    Result<std::unique_ptr<Lock>> lock(const fs::path& path) override { return inner_.lock(path); }

private:
    struct Node;
    class FaultyFile;
    /// A directory entry that a power cut would undo.
    struct Unsynced {
        std::string before; ///< The name before a rename; empty for a new entry.
        bool folder = false;
    };
    /// The faults of one folder; never freed.
    struct Faults {
        std::atomic<std::int64_t> latency_ns{0};
        std::atomic<bool> full{false};
        std::atomic<bool> sync_fails{false};
    };

    const Faults* faults_of(std::string_view path) const;
    bool full(std::string_view path) const;
    bool sync_fails(std::string_view path) const;
    void on_renamed(const std::string& from, const std::string& to, bool replaced);
    void on_file_closed(const std::shared_ptr<Node>& node);
    Result<> truncate_unsynced(const fs::path& folder);
    Result<> undo_unsynced_names(const fs::path& folder);

    // Keys are strings, because fs::path keys would cost 400 bytes per file.
    Disk& inner_;
    std::atomic<bool> faulty_{false}; ///< Whether any folder has a fault.
    mutable std::mutex mutex_;
    std::map<std::string, std::unique_ptr<Faults>> folders_;
    std::map<std::string_view, std::shared_ptr<Node>> nodes_; ///< files that are open or not wholly synced
    std::map<std::string, Unsynced> unsynced_entries_;
};

} // namespace storage
