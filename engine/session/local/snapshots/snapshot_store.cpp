#include "session/local/snapshots/snapshot_store.h"

#include "base/clock.h"
#include "base/stored_format.h"
#include "platform/posix_disk.h"
#include "platform/posix_io.h"
#include "platform/private_files.h"
#include "session/admin/plans/plan_journal.h"
#include "session/local/data_dir.h"
#include "session/local/faults/loss_list.h"
#include "session/local/faults/replaced_quotas.h"
#include "session/local/security/account_file.h"
#include "session/local/security/approval_scan.h"
#include "session/local/snapshots/snapshot_file.h"
#include "session/local/topology/data_format.h"
#include "session/local/topology/node_list.h"
#include "session/router/job_queue.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

namespace fs = std::filesystem;

namespace {

// An install passes through these folders of the store. The rename to `incoming` decides it, and each later
// step can be repeated: the cluster's entries move to `outgoing`, and those of `installing` take their place.
constexpr const char* staging_name = ".staging";
constexpr const char* incoming_name = ".incoming";
constexpr const char* installing_name = ".installing";
constexpr const char* outgoing_name = ".outgoing";

base::Error snapshot_refusal(std::string message) {
    return {base::ErrorCategory::refused, std::move(message)};
}

/// Turns the exceptions of std::filesystem into errors.
template <class Work>
auto catch_file_errors(const Work& work) -> decltype(work()) {
    try {
        return work();
    } catch (const fs::filesystem_error& error) {
        return platform::io_error("link, move or copy", error.path1(), error.code().value());
    }
}

struct TreeSize {
    std::int64_t files = 0, bytes = 0;
};

/// Recovery would delete it. A `.cleaned` file is needed: it shows that a swap of segments was not committed.
bool is_leftover(const fs::directory_entry& entry) {
    if (entry.is_directory()) return entry.path().native().ends_with("-delete");

    const std::string& name = entry.path().native();
    return std::ranges::any_of(std::array{"/.lock", ".tmp", ".deleted"},
                               [&](const char* ending) { return name.ends_with(ending); });
}

/// Uses no PosixDisk, so that it can run during a WritePause.
void link_tree(const fs::path& from, const fs::path& to, TreeSize& size) {
    fs::create_directory(to);
    for (const fs::directory_entry& entry : fs::directory_iterator(from)) {
        if (is_leftover(entry)) continue;

        const fs::path target = to / entry.path().filename();
        if (entry.is_directory()) {
            link_tree(entry.path(), target, size);
            continue;
        }

        // An empty segment cannot be closed, so its first record would copy it.
        const auto bytes = static_cast<std::int64_t>(entry.file_size());
        if (bytes == 0)
            fs::copy_file(entry.path(), target);
        else
            fs::create_hard_link(entry.path(), target);

        ++size.files;
        size.bytes += bytes;
    }
}

/// The few files beside the nodes' folders are copied, because other code than PosixDisk writes them.
TreeSize link_content(const fs::path& from, const fs::path& to) {
    TreeSize size;
    for (const fs::directory_entry& entry : fs::directory_iterator(from)) {
        const fs::path name = entry.path().filename();
        if (!is_snapshot_content(name.native())) continue;

        if (entry.is_directory()) {
            link_tree(entry.path(), to / name, size);
        } else {
            fs::copy_file(entry.path(), to / name);
            ++size.files;
            size.bytes += static_cast<std::int64_t>(entry.file_size());
        }
    }
    return size;
}

base::Result<base::JsonObject> read_snapshot_manifest(const fs::path& snapshot) {
    platform::PosixDisk disk;
    const fs::path file = snapshot / snapshot_manifest_name;
    const auto bytes = platform::read_file(disk, file, 1U << 16U);
    if (!bytes) return bytes.error();

    auto manifest = base::parse_object(base::as_text(*bytes));
    if (!manifest) return base::Error(base::ErrorCategory::corruption, file.string() + " is damaged.");
    if (auto known = base::check_stored_version(file.string(), *manifest, snapshot_version); !known)
        return known.error();
    return std::move(*manifest);
}

base::Result<> check_snapshot_name(const std::string& name) {
    constexpr std::size_t max_length = 64;
    const auto is_allowed = [](unsigned char c) {
        return c < 0x80 && (std::isalnum(c) || c == '-' || c == '_');
    };
    if (!name.empty() && name.size() <= max_length && std::ranges::all_of(name, is_allowed)) return {};

    return base::Error(base::ErrorCategory::invalid_argument,
                       "A snapshot's name has 1 to 64 of the characters A-Z, a-z, 0-9, '-' and '_'.");
}

/// Retention deletes remote segments that an earlier state needs, and an earlier state would delete later
/// ones.
base::Result<> check_not_tiered(const NodeList& list) {
    if (!list.layout->tiered_storage) return {};
    return snapshot_refusal(
        "A cluster with tiered storage has no snapshots, because its remote segments would "
        "not go back with it. Use 'ripariumctl cluster clone' instead.");
}

} // namespace

bool is_snapshot_content(std::string_view name) {
    for (const std::string_view prefix : {"broker-", "controller-"}) {
        if (name.size() > prefix.size() && name.starts_with(prefix))
            return name.find_first_not_of("0123456789", prefix.size()) == std::string_view::npos;
    }
    return std::ranges::contains(std::array{node_list_name, loss_list_name, replaced_quotas_file,
                                            admin::plan_journal_name, admin::plan_status_name},
                                 name);
}

SnapshotStore::SnapshotStore(const fs::path& data_dir)
    : data_dir_(data_dir), folder_(data_dir / snapshots_folder) {}

std::vector<api::Snapshot> SnapshotStore::list() const {
    std::vector<api::Snapshot> all;
    const auto entries = platform::PosixDisk().list(folder_);
    if (data_dir_.empty() || !entries) return all;

    for (const platform::DirectoryEntry& entry : *entries) {
        if (!entry.directory || !check_snapshot_name(entry.name)) continue;

        api::Snapshot& snapshot = all.emplace_back(entry.name);
        const auto manifest = read_snapshot_manifest(folder_ / entry.name);
        if (!manifest) {
            snapshot.damage = manifest.error().detail;
            continue;
        }
        snapshot.time_ms = base::number_at(*manifest, "time_ms");
        snapshot.bytes = base::number_at(*manifest, "bytes");
        snapshot.pause_ms = static_cast<double>(base::number_at(*manifest, "pause_us")) / 1000;
    }

    std::ranges::stable_sort(all, {}, &api::Snapshot::time_ms);
    return all;
}

base::Result<fs::path> SnapshotStore::find(const std::string& name) const {
    if (!check_snapshot_name(name) || !platform::PosixDisk().exists(folder_ / name)) {
        return base::Error(base::ErrorCategory::not_found,
                           fmt::format("There is no snapshot {:?} in {}.", name, data_dir_.string()));
    }

    const fs::path snapshot = folder_ / name;
    const auto manifest = read_snapshot_manifest(snapshot);
    if (!manifest) return manifest.error();
    if (const auto supported = check_folder_format(snapshot); !supported) return supported.error();

    return catch_file_errors([&]() -> base::Result<fs::path> {
        TreeSize size;
        for (const fs::directory_entry& entry : fs::recursive_directory_iterator(snapshot)) {
            if (entry.is_directory() || entry.path() == snapshot / snapshot_manifest_name) continue;
            ++size.files;
            size.bytes += static_cast<std::int64_t>(entry.file_size());
        }
        if (size.files == base::number_at(*manifest, "files") &&
            size.bytes == base::number_at(*manifest, "bytes"))
            return snapshot;

        return base::Error(
            base::ErrorCategory::corruption,
            fmt::format("The snapshot {} is damaged: another program has changed the files in {}.", name,
                        snapshot.string()));
    });
}

base::Result<fs::path> SnapshotStore::begin_staging() const {
    platform::PosixDisk disk;
    const fs::path staging = folder_ / staging_name;
    if (disk.exists(staging))
        if (const auto removed = platform::remove_tree(disk, staging); !removed) return removed.error();
    if (const auto made = disk.make_folder(staging); !made) return made.error();
    return staging;
}

base::Result<api::Snapshot> SnapshotStore::create(std::string name, std::string_view prefix) const {
    platform::PosixDisk disk;
    const auto list = load_node_list(disk, data_dir_);
    if (!list) return list.error();
    if (const auto is_whole = check_not_tiered(*list); !is_whole) return is_whole.error();

    for (int number = 1; name.empty(); ++number) {
        if (const std::string free = fmt::format("{}-{}", prefix, number); !disk.exists(folder_ / free))
            name = free;
    }
    if (const auto valid = check_snapshot_name(name); !valid) return valid.error();
    if (disk.exists(folder_ / name)) {
        return base::Error(base::ErrorCategory::invalid_argument,
                           fmt::format("The snapshot {} exists. Delete it, or choose another name.", name));
    }

    const auto staging = begin_staging();
    if (!staging) return staging.error();

    api::Snapshot snapshot{name};
    auto saved = catch_file_errors([&]() -> base::Result<> {
        std::optional<platform::WritePause> pause(std::in_place);
        const base::Instant began = std::chrono::steady_clock::now();
        snapshot.time_ms = base::SystemClock().wall_ms();
        const TreeSize size = link_content(data_dir_, *staging);
        pause.reset();

        const auto pause_us = (std::chrono::steady_clock::now() - began) / std::chrono::microseconds(1);
        snapshot.bytes = size.bytes;
        snapshot.pause_ms = static_cast<double>(pause_us) / 1000;
        const std::string manifest = base::json_text(base::JsonObject{{"version", snapshot_version},
                                                                      {"time_ms", snapshot.time_ms},
                                                                      {"files", size.files},
                                                                      {"bytes", size.bytes},
                                                                      {"pause_us", pause_us}});
        return platform::write_new_file(disk, *staging / snapshot_manifest_name, base::as_bytes(manifest));
    });

    if (saved) saved = disk.sync_all(folder_);
    if (saved) saved = disk.rename(*staging, folder_ / name);
    if (saved) saved = disk.sync_folder(folder_);
    if (saved) return snapshot;

    (void)platform::remove_tree(disk, *staging); // Its links would keep deleted segments on the disk.
    return saved.error();
}

base::Result<> SnapshotStore::remove(const std::string& name) const {
    platform::PosixDisk disk;
    if (!check_snapshot_name(name) || !disk.exists(folder_ / name)) return find(name).error();

    // The rename comes first, so that a crash leaves no part of a snapshot under its name.
    const fs::path staging = folder_ / staging_name;
    if (disk.exists(staging))
        if (auto removed = platform::remove_tree(disk, staging); !removed) return removed;
    if (auto moved = disk.rename(folder_ / name, staging); !moved) return moved;
    return platform::remove_tree(disk, staging);
}

base::Result<> SnapshotStore::check_restorable(const std::string& name) const {
    const auto snapshot = find(name);
    if (!snapshot) return snapshot.error();

    platform::PosixDisk disk;
    for (const fs::path& folder : {*snapshot, data_dir_}) {
        const auto list = load_node_list(disk, folder);
        if (!list) return list.error();
        if (auto is_whole = check_not_tiered(*list); !is_whole) return is_whole;
    }

    const auto account = read_account_file(data_dir_);
    if (!account) return account.error();
    if (account->contains(created_by_msk_key)) {
        return snapshot_refusal(
            "The MSK API manages this cluster, and its records of the brokers, secrets and "
            "operations would not go back. Export the snapshot, and open that file.");
    }
    return {};
}

base::Result<api::Snapshot> SnapshotStore::restore(const std::string& name) const {
    if (const auto safe = check_restorable(name); !safe) return safe.error();

    platform::PosixDisk disk;
    const auto present = load_node_list(disk, data_dir_);
    if (!present) return present.error();
    auto list = load_node_list(disk, folder_ / name);
    if (!list) return list.error();

    // Clients know the present addresses, and a cluster file must not seem edited because time went back.
    list->layout->address_range = present->layout->address_range;
    list->cluster = list->layout->name = present->cluster;
    list->document = present->document;
    list->document_file = present->document_file;
    list->document_keys = present->document_keys;
    list->restored_ms = base::SystemClock().wall_ms();

    const auto replaced = create({}, "before-restore");
    if (!replaced) return replaced;
    const auto staging = begin_staging();
    if (!staging) return staging.error();

    auto restored = catch_file_errors([&]() -> base::Result<> {
        link_content(folder_ / name, *staging);
        return save_node_list(disk, *staging, *list);
    });
    if (restored) restored = install_staged();
    if (restored) return replaced;

    (void)platform::remove_tree(disk, *staging);
    return restored.error();
}

base::Result<> SnapshotStore::install_staged() const {
    platform::PosixDisk disk;
    if (disk.exists(folder_ / outgoing_name))
        if (auto removed = platform::remove_tree(disk, folder_ / outgoing_name); !removed) return removed;
    if (auto made = disk.make_folder(folder_ / outgoing_name); !made) return made;
    if (auto synced = disk.sync_all(folder_); !synced) return synced;
    if (auto decided = disk.rename(folder_ / staging_name, folder_ / incoming_name); !decided) return decided;

    const auto installed = finish_install();
    if (installed) return installed;
    return base::Error(installed.error(),
                       "The cluster's next start completes the restore. " + installed.error().detail);
}

base::Result<> SnapshotStore::finish_install() const {
    platform::PosixDisk disk;
    const fs::path incoming = folder_ / incoming_name, installing = folder_ / installing_name,
                   outgoing = folder_ / outgoing_name;

    const auto move_entries = [&](const fs::path& from, const fs::path& to,
                                  const auto& moves) -> base::Result<> {
        auto done = disk.sync_folder(folder_);
        const auto entries = disk.list(from);
        if (!entries) return entries.error();

        for (const platform::DirectoryEntry& entry : *entries)
            if (done && moves(entry.name)) done = disk.rename(from / entry.name, to / entry.name);
        return done ? disk.sync_folder(data_dir_) : done;
    };

    if (disk.exists(incoming)) {
        // The node list stays until it is replaced, because it marks the folder as a cluster's.
        const auto leaves = [](std::string_view name) {
            return name != node_list_name && is_snapshot_content(name);
        };
        if (auto moved = move_entries(data_dir_, outgoing, leaves); !moved) return moved;
        if (auto emptied = disk.rename(incoming, installing); !emptied) return emptied;
    }

    if (disk.exists(installing)) {
        if (auto moved = move_entries(installing, data_dir_, [](std::string_view) { return true; }); !moved)
            return moved;
        if (auto removed = disk.remove(installing); !removed) return removed;
    }
    if (disk.exists(outgoing)) (void)platform::remove_tree(disk, outgoing); // The next lock tries again.
    return {};
}

api::ResponseBody respond_to_snapshot_command(const fs::path& data_dir, const api::Command& command,
                                              ClusterUse use, const std::stop_token& stop) {
    platform::PosixDisk disk;
    const SnapshotStore store(data_dir);
    if (command.is<api::ListSnapshots>()) {
        const auto account = data_dir.empty() ? base::JsonObject() : read_account_file(data_dir);
        return api::SnapshotsResponse{.snapshots = store.list(),
                                      .has_connectors = has_connect_topics(data_dir),
                                      .has_account = !account || !account->empty()};
    }

    if (data_dir.empty()) return api::Failed{base::ErrorCategory::unavailable, "Start the cluster first."};
    if (const auto list = load_node_list(disk, data_dir); !list) return api::Failed{list.error()};
    if (const auto safe = use == ClusterUse::runs_here ? base::Result<>() : check_safe_to_write(data_dir);
        !safe)
        return api::Failed{safe.error()};

    const auto* exported = command.get_if<api::ExportSnapshot>();
    if (exported) return router::response_of(export_snapshot(data_dir, *exported, stop));

    const auto lock = use == ClusterUse::runs_here ? DataDirLock() : DataDir(disk, data_dir).lock();
    if (!lock) return api::Failed{lock.error()};

    if (const auto* create = command.get_if<api::CreateSnapshot>())
        return router::response_of(store.create(create->name));
    if (const auto* remove = command.get_if<api::DeleteSnapshot>())
        return router::response_of(store.remove(remove->name));
    return router::response_of(store.restore(command.get<api::RestoreSnapshot>().name));
}

} // namespace local
