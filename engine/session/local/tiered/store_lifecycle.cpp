#include "session/local/tiered/store_lifecycle.h"

#include "api/rows/remote_store.h"
#include "base/log.h"
#include "kafka/remote_storage/segment_keys.h"
#include "platform/files.h"
#include "platform/posix_disk.h"
#include "session/local/data_dir.h"
#include "session/local/security/approval_scan.h"
#include "session/local/tiered/offline_store.h"
#include "session/local/tiered/store_fence.h"
#include "session/local/tiered/store_owner.h"
#include "session/local/topology/node_list.h"

#include <algorithm>
#include <fmt/format.h>

namespace local {

namespace fs = std::filesystem;
using base::Result;

namespace {

using ObjectSizes = std::map<std::string, std::uint64_t>;

std::optional<api::RemoteStoreConfig> store_of_last_run(const fs::path& data_dir) {
    platform::PosixDisk disk;
    if (const auto list = load_node_list(disk, data_dir); list && list->layout)
        return list->layout->tiered_storage;
    if (disk.exists(data_dir / remote_storage_folder) && may_have_remote_segments(data_dir))
        return api::RemoteStoreConfig();
    return std::nullopt;
}

RemoteStoreSpec stored_cluster_spec(const fs::path& data_dir, const api::RemoteStoreConfig& config) {
    platform::PosixDisk disk;
    const auto id = DataDir(disk, data_dir).cluster_id();
    return {config, data_dir, id && *id ? **id : base::Uuid()};
}

Result<ObjectSizes> list_segment_objects(const RemoteStoreSpec& spec, const std::stop_token& stop) {
    const auto store = open_raw_store(spec);
    if (!store) return store.error();
    const auto listed = (*store)->list({}, stop);
    if (!listed) return listed.error();
    ObjectSizes objects;
    for (const remote_storage::ObjectInfo& object : *listed)
        if (remote_storage::parse_object_key(object.key)) objects.emplace(object.key, object.size);
    return objects;
}

std::string store_root_text(const RemoteStoreSpec& spec) {
    api::RemoteStoreConfig root = spec.config;
    root.location = remote_root_of(spec);
    return api::remote_store_text(root);
}

base::Error segments_remain(const RemoteStoreSpec& spec, const base::Error& cause) {
    return {cause, fmt::format("Remote segments remain in {}. Delete them yourself, unless a copy of "
                               "this cluster uses them. Cause: {}",
                               store_root_text(spec), cause.detail)};
}

} // namespace

Result<> check_store_change(const fs::path& data_dir, const api::RemoteStoreConfig& wanted,
                            const std::stop_token& stop) {
    const auto previous = store_of_last_run(data_dir);
    if (!previous || api::is_same_store(*previous, wanted) || !may_have_remote_segments(data_dir)) return {};

    const RemoteStoreSpec from = stored_cluster_spec(data_dir, *previous),
                          to{wanted, data_dir, from.cluster_id};
    const auto approved = check_remote_store_approved(data_dir, *previous);
    const auto left = approved ? list_segment_objects(from, stop) : approved.error();
    if (left && left->empty()) return {};

    // The old store is gone if the user has moved the segments.
    const auto found = list_segment_objects(to, stop);
    if (found && !found->empty() && (!left || std::ranges::includes(*found, *left))) return {};

    return base::Error(base::ErrorCategory::invalid_config,
                       fmt::format("The remote store cannot be changed, because segments would be left "
                                   "behind in {}. Keep that store, or first copy its contents to {}.{}",
                                   store_root_text(from), store_root_text(to),
                                   found || !wanted.is_s3() ? "" : " " + found.error().detail));
}

Result<> reconcile_remote_store(const fs::path& data_dir, api::ClusterLayout& layout) {
    const auto previous = store_of_last_run(data_dir);
    if (previous && !layout.tiered_storage) {
        base::log::warn("cluster", "tiered storage cannot be turned off, so {} keeps its remote store in {}",
                        layout.name, api::remote_store_text(*previous));
    }

    if (!layout.tiered_storage || layout.tiered_storage->location.empty()) {
        if (previous) {
            layout.tiered_storage = previous;
        } else if (may_have_remote_segments(data_dir)) {
            return base::Error(base::ErrorCategory::invalid_config,
                               fmt::format("The cluster has used tiered storage, but {} no longer names its "
                                           "store. Name it in the cluster file or with --remote-store.",
                                           (data_dir / node_list_name).string()));
        }
    }

    if (!layout.tiered_storage) return {};
    if (auto approved = check_remote_store_approved(data_dir, *layout.tiered_storage); !approved)
        return approved;
    return check_store_change(data_dir, *layout.tiered_storage);
}

Result<> delete_remote_segments(const RemoteStoreSpec& spec, const std::stop_token& stop) {
    if (spec.config.location.empty() || !claim_remote_store(spec)) return {};

    const auto store = open_raw_store(spec);
    if (may_have_remote_segments(spec.data_dir)) {
        const auto owned = store ? StoreFence(spec, *store).check(stop) : store.error();
        if (is_fenced(owned))
            return segments_remain(spec, {owned.error(), "A newer copy has used the store."});

        const auto objects = owned ? list_segment_objects(spec, stop) : owned.error();
        if (!objects) return segments_remain(spec, objects.error());
        for (const auto& [key, size] : *objects) {
            if (const auto removed = (*store)->remove(key, stop); !removed)
                return segments_remain(spec, removed.error());
        }
    }

    if (store) (void)StoreFence(spec, *store).with_timeout(&StoreFence::release);
    release_remote_store(spec);
    if (!spec.config.is_s3()) platform::remove_empty_folder(store_root_text(spec)); // Only if it is empty.
    return {};
}

Result<> delete_remote_segments_of(const fs::path& data_dir, const std::stop_token& stop) {
    const auto config = store_of_last_run(data_dir);
    if (!config) return {};
    const RemoteStoreSpec spec = stored_cluster_spec(data_dir, *config);
    if (check_remote_store_approved(data_dir, *config)) return delete_remote_segments(spec, stop);
    if (!may_have_remote_segments(data_dir)) return {};
    return segments_remain(spec, {base::ErrorCategory::refused, "The store was not approved."});
}

} // namespace local
