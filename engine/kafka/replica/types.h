#pragma once
// Types shared by leaders, followers and fetch sessions. Any thread.

#include "base/clock.h"
#include "base/error_code.h"
#include "base/types.h"
#include "base/uuid.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <unordered_map>
#include <vector>

namespace replica {

struct TopicPartitionId {
    base::TopicId topic;
    std::int32_t partition = 0;
    bool operator==(const TopicPartitionId&) const = default;
};

struct TopicPartitionIdHash {
    std::size_t operator()(const TopicPartitionId& tp) const {
        return std::hash<base::Uuid>{}(tp.topic) * 31 + static_cast<std::size_t>(tp.partition);
    }
};

/// The part of a partition's metadata that its replicas need.
struct Assignment {
    base::BrokerId leader = base::no_broker;
    base::LeaderEpoch leader_epoch = base::no_epoch;
    std::int32_t partition_epoch = -1;    ///< Incremented by every change. It fences AlterPartition.
    std::vector<base::BrokerId> replicas; ///< assignment order; the first is preferred
    std::vector<base::BrokerId> isr;
    bool recovering = false; ///< leader_recovery_state 1: an unclean leader is still recovering.
    bool operator==(const Assignment&) const = default;
};

/// The largest epoch not above the requested one, and its end offset. Both are -1 if there is none.
struct EpochEnd {
    base::LeaderEpoch epoch = base::no_epoch;
    base::Offset end{-1};
    bool known() const { return epoch != base::no_epoch; }
    bool operator==(const EpochEnd&) const = default;
};

/// The log queries that this library needs. Backed by a storage::Log, or by a list in tests.
class LogView {
public:
    virtual ~LogView() = default;
    virtual base::Offset log_start() const = 0;
    /// The records between the two start offsets exist only in the remote tier (KIP-405).
    virtual base::Offset local_log_start() const { return log_start(); }
    virtual base::Offset log_end() const = 0;
    /// The epoch of the last record, or a newer epoch that has no records yet. -1 if the log has no epochs.
    virtual base::LeaderEpoch latest_epoch() const = 0;
    /// Returns {-1, -1} for an epoch above the latest. An epoch below the first is returned unchanged, with
    /// the first epoch's start as its end.
    virtual EpochEnd end_of(base::LeaderEpoch requested) const = 0;
};

/// Returns the diverging epoch for a fetch at `from` with this last fetched epoch, or nullopt if the
/// fetcher's log agrees with this one. Source: KIP-595.
std::optional<EpochEnd> divergence(const LogView& log, base::LeaderEpoch last_fetched, base::Offset from);

/// The brokers that may be in an ISR (registered, unfenced and not shutting down), with their broker epochs.
/// Each node keeps one, updated from its metadata image. All its leaders share it, so an update has no
/// per-partition cost. Thread: the node's loop.
class ActiveBrokers {
public:
    void set(base::BrokerId id, std::int64_t broker_epoch) { epochs_[id] = broker_epoch; }
    void erase(base::BrokerId id) { epochs_.erase(id); }
    void clear() { epochs_.clear(); }
    /// Returns the broker epoch, or nullopt if the broker may not join an ISR.
    std::optional<std::int64_t> epoch(base::BrokerId id) const {
        const auto found = epochs_.find(id);
        if (found == epochs_.end()) return std::nullopt;
        return found->second;
    }

private:
    std::unordered_map<base::BrokerId, std::int64_t> epochs_;
};

} // namespace replica
