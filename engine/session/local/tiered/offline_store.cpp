#include "session/local/tiered/offline_store.h"

#include "kafka/metadata/remote_log_metadata_topic.h"
#include "platform/posix_disk.h"
#include "session/local/data_dir.h"
#include "session/local/security/approval_scan.h"
#include "session/local/tiered/store_fence.h"
#include "session/local/tiered/store_owner.h"
#include "session/local/topology/metadata_scan.h"
#include "session/local/topology/node_list.h"

#include <fmt/format.h>

namespace local {

bool may_have_remote_segments(const std::filesystem::path& data_dir) {
    platform::PosixDisk disk;
    for (const std::int32_t broker : broker_folders(disk, data_dir)) {
        if (const auto entries = disk.list(data_dir / fmt::format("broker-{}", broker))) {
            for (const platform::DirectoryEntry& entry : *entries) {
                if (entry.name.starts_with(metadata::remote_log_metadata_topic)) {
                    // Without tiered storage, a client may have created a topic of that name.
                    const auto list = load_node_list(disk, data_dir);
                    return !list || (list->layout && list->layout->tiered_storage);
                }
            }
        }
    }

    return false;
}

base::Result<RemoteStoreSpec> spec_of_last_run(const std::filesystem::path& data_dir) {
    platform::PosixDisk disk;
    const auto list = load_node_list(disk, data_dir);
    if (!list) return list.error();

    const auto cluster_id = DataDir(disk, data_dir).cluster_id();
    if (!cluster_id) return cluster_id.error();

    if (!list->layout || !list->layout->tiered_storage || !*cluster_id) {
        return base::Error(
            base::ErrorCategory::invalid_config,
            fmt::format("{} names no remote store. Start the cluster once with tiered storage.",
                        (data_dir / node_list_name).string()));
    }
    return RemoteStoreSpec{*list->layout->tiered_storage, data_dir, **cluster_id};
}

base::Result<std::shared_ptr<remote_storage::ObjectStore>>
open_offline_store(const std::filesystem::path& data_dir, StoreAccess access) {
    const auto spec = spec_of_last_run(data_dir);
    if (!spec) return spec.error();
    if (const auto approved = check_remote_store_approved(data_dir, spec->config); !approved)
        return approved.error();

    auto raw = open_raw_store(*spec);
    if (!raw || access == StoreAccess::read) return raw;

    if (const auto claimed = claim_remote_store(*spec); !claimed) return claimed.error();
    const StoreFence fence(*spec, *raw);
    const auto owned = access == StoreAccess::take_over ? fence.take_over({}) : fence.advance({});
    return owned ? raw : owned.error();
}

} // namespace local
