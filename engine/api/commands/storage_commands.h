#pragma once
// Commands for the storage model of a local cluster: tiered storage (KIP-405) and full volumes. Settings are
// saved in the document before the response. Values only; any thread.

#include "api/commands/command.h"
#include "api/rows/faults.h"
#include "api/rows/tiered_storage.h"

namespace api {

/// Checks that the store is writable, then enables tiered storage. A running cluster restarts its nodes one
/// at a time, and the response follows the last restart. As on MSK, this cannot be undone. The store can be
/// changed only if no remote segment would be left behind.
struct EnableTieredStorage {
    RemoteStoreConfig store;

    Impact impact() const {
        return {.effect = Effect::destroys, .needs_this_machine = store.location.starts_with('/')};
    }
};
/// Sets ClusterLayout::enforce_volume_size. It takes effect without a restart.
struct EnforceVolumeSize {
    static constexpr Effect effect = Effect::destroys;
    bool enabled = true;
};
/// Injects a fault into the remote store, or lifts it with RemoteStoreState::ok.
struct SetRemoteStore {
    static constexpr Effect effect = Effect::destroys;
    RemoteStoreState state = RemoteStoreState::ok;
    std::int32_t delay_ms = 1000; ///< Added to each operation of a slow store.
};

using StorageCommands = base::TypeList<EnableTieredStorage, EnforceVolumeSize, SetRemoteStore>;
template <base::ListedIn<StorageCommands> T>
inline constexpr bool is_command<T> = true;

} // namespace api
