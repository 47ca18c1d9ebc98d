#include "session/local/tiered/remote_store_factory.h"

#include "base/rng.h"
#include "kafka/remote_storage/stores/encrypting_store.h"
#include "kafka/remote_storage/stores/folder_store.h"
#include "kafka/remote_storage/stores/store_helpers.h"
#include "platform/posix_disk.h"
#include "services/s3/s3_store.h"
#include "session/local/security/encrypted_disk.h"
#include "session/local/tiered/store_fence.h"

#include <fmt/format.h>

namespace local {

namespace fs = std::filesystem;
using base::Result;
using remote_storage::FolderStore;
using remote_storage::ObjectStore;

fs::path remote_root_of(const RemoteStoreSpec& spec) {
    if (spec.config.location.empty()) return spec.data_dir / remote_storage_folder;
    return fs::path(spec.config.location) / spec.cluster_id.text();
}

bool is_outside_data_dir(const RemoteStoreSpec& spec) {
    std::error_code error;
    return !spec.config.location.empty() || fs::is_symlink(remote_root_of(spec), error);
}

namespace {

/// Creates the folder and its missing parents, so that they survive a power loss.
Result<> make_durable_folder(platform::Disk& disk, const fs::path& folder) {
    if (folder.empty() || disk.exists(folder)) return {};
    if (auto parent = make_durable_folder(disk, folder.parent_path()); !parent) return parent;
    if (auto made = disk.make_folder(folder); !made) return made;
    return disk.sync_folder(folder / "..");
}

Result<> create_remote_root(const RemoteStoreSpec& spec) {
    platform::PosixDisk disk;
    const fs::path root = remote_root_of(spec), marker = spec.data_dir / remote_folder_marker;
    // The default store moves with the data folder.
    const std::string line = (spec.config.location.empty() ? root.filename() : root).string() + '\n';
    if (const auto known = platform::read_file(disk, marker); known && base::as_text(*known) == line)
        return {};
    if (auto made = make_durable_folder(disk, root); !made) return made;
    return platform::replace_file(disk, marker, base::as_bytes(line), true);
}

/// The probe object's content is its key.
Result<> check_probe_object(ObjectStore& store, const std::string& key, const std::stop_token& stop) {
    std::vector<base::Byte> tail(key.size() - 1);
    if (const auto got = store.read(key, tail, 1, stop); !got) return got.error();

    const auto listed = store.list(key, stop);
    if (!listed) return listed.error();
    if (base::as_text(tail) == key.substr(1) && listed->size() == 1) return {};

    return base::Error(
        base::ErrorCategory::io,
        fmt::format(
            "{} was written, but the store did not return it. Use a store with read-after-write consistency.",
            store.location(key)));
}

} // namespace

Result<std::shared_ptr<ObjectStore>> open_raw_store(const RemoteStoreSpec& spec) {
    const std::string& location = spec.config.location;
    if (spec.config.is_s3()) return s3::open_store(spec.config, spec.cluster_id.text());
    if (!location.empty() && (!location.starts_with('/') || location.size() > 2048)) {
        return base::Error(base::ErrorCategory::invalid_config,
                           "The remote store must be s3://BUCKET/PREFIX or the absolute path of a folder.");
    }
    return std::shared_ptr<ObjectStore>(std::make_shared<FolderStore>(remote_root_of(spec)));
}

std::shared_ptr<ObjectStore> with_encryption(std::shared_ptr<ObjectStore> raw,
                                             std::shared_ptr<SharedKeyring> keys) {
    remote_storage::DataKeys data_keys{[keys] { return keys->current(); },
                                       [keys](std::uint32_t id) { return keys->key(id); }};
    return std::make_shared<remote_storage::EncryptingStore>(std::move(raw), std::move(data_keys));
}

Result<std::shared_ptr<remote_storage::FaultStore>> open_remote_store(const RemoteStoreSpec& spec,
                                                                      std::shared_ptr<SharedKeyring> keys) {
    const auto raw = open_raw_store(spec);
    if (!raw) return raw.error();

    const StoreFence fence(spec, *raw);
    if (const auto owned = fence.with_timeout(&StoreFence::check); is_fenced(owned)) return owned.error();

    if (!spec.config.is_s3()) {
        if (const auto created = create_remote_root(spec); !created) return created.error();
        FolderStore(remote_root_of(spec)).discard_interrupted_uploads();
    }

    const auto guarded = fence.guarded_store();
    return std::make_shared<remote_storage::FaultStore>(keys ? with_encryption(guarded, keys) : guarded);
}

Result<> probe_remote_store(const RemoteStoreSpec& spec, const std::stop_token& stop) {
    auto store = open_raw_store(spec);
    if (!store) return store.error();

    if (!spec.config.is_s3()) {
        // Only open_remote_store() may create the root, so the probe uses its parent.
        const fs::path parent = remote_root_of(spec).parent_path();
        if (parent.empty()) return {}; // A temporary data folder does not exist until the cluster starts.
        platform::PosixDisk disk;
        if (auto made = make_durable_folder(disk, parent); !made) return made;
        *store = std::make_shared<FolderStore>(parent);
    }

    const std::string key = fmt::format("riparium-probe-{:016x}", base::Rng::from_system().next());
    if (auto written = (*store)->put(key, remote_storage::memory_source(base::as_bytes(key)), stop); !written)
        return written;

    const auto checked = check_probe_object(**store, key, stop);
    const auto removed = (*store)->remove(key, stop);
    return checked ? removed : checked;
}

} // namespace local
