#pragma once
// Commands for the snapshots of a local cluster, which may be running or stopped. Values only; any thread.
// Source: decision 0194.

#include "api/commands/command.h"
#include "api/text.h"

namespace api {

/// The ending by which the window recognizes an exported snapshot.
inline constexpr const char* snapshot_file_ending = ".riparium-snapshot";

struct ListSnapshots {
    using Response = struct SnapshotsResponse;
    static constexpr Effect effect = Effect::reads;
};

struct CreateSnapshot {
    using Response = struct Snapshot;
    static constexpr Effect effect = Effect::changes;
    std::string name; ///< Empty chooses "snapshot-N".
};

/// A running cluster is restarted. The response is the snapshot of the state that was replaced.
struct RestoreSnapshot {
    using Response = struct Snapshot;
    static constexpr Effect effect = Effect::destroys;
    std::string name;
};

struct DeleteSnapshot {
    static constexpr Effect effect = Effect::destroys;
    std::string name;
};

struct ExportSnapshot {
    std::string name;
    std::string file; ///< An absolute path. An existing file is replaced.
    /// Includes the private keys. Without it, the command fails with `refused` if there may be passwords.
    bool with_secrets = false;

    Impact impact() const { return {.effect = Effect::reads, .needs_this_machine = true}; }
};

struct Snapshot {
    std::string name;
    std::int64_t time_ms = 0;
    std::int64_t bytes = 0; ///< Of all replicas, including the files that it shares.
    double pause_ms = 0;    ///< For how long taking it held up writes.
    std::string damage{};   ///< Why it cannot be used, or empty. The figures are then unknown.
};

struct SnapshotsResponse {
    std::vector<Snapshot> snapshots;    ///< Oldest first.
    std::vector<std::string> clients{}; ///< The IDs of the applications that are connected now.
    bool has_connectors = false;        ///< Kafka Connect has run on the cluster.
    bool has_account = false;           ///< The cluster belongs to an AWS account.
};

/// What a restore does to the cluster, to its clients, and to what lies outside it.
std::vector<Text> restore_consequences(const SnapshotsResponse& cluster);

using SnapshotCommands =
    base::TypeList<ListSnapshots, CreateSnapshot, RestoreSnapshot, DeleteSnapshot, ExportSnapshot>;
template <base::ListedIn<SnapshotCommands> T>
inline constexpr bool is_command<T> = true;

using SnapshotResponses = base::TypeList<Snapshot, SnapshotsResponse>;
template <base::ListedIn<SnapshotResponses> T>
inline constexpr bool is_response<T> = true;

} // namespace api
