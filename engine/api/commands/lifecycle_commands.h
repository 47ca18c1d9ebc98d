#pragma once
// Commands that start and stop a local cluster. Values only; any thread.

#include "api/commands/command.h"

namespace api {

struct StartCluster {
    static constexpr Effect effect = Effect::changes;
    /// Moves the cluster to a new address range permanently. Clients need the new bootstrap servers.
    bool new_addresses = false;
};
/// Stops cleanly: brokers close their logs, then the controller.
struct StopCluster {
    static constexpr Effect effect = Effect::destroys;
};
/// Assigns localhost:9092 to this cluster and takes it from any other, or with `false` releases it.
struct SetDefaultPort {
    static constexpr Effect effect = Effect::changes;
    bool chosen = true;
};

using LifecycleCommands = base::TypeList<StartCluster, StopCluster, SetDefaultPort>;
template <base::ListedIn<LifecycleCommands> T>
inline constexpr bool is_command<T> = true;

} // namespace api
