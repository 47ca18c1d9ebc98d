#pragma once
// Unclean recovery: chooses the leader of a partition that has no usable replica in its ISR or ELR, by
// comparing the replicas' logs. Pure functions; any thread. Source: KIP-966, decision 0047.

#include "kafka/metadata/image.h"
#include "kafka/wire/messages/registration.h"

#include <span>

namespace metadata {

/// The log of one replica of a leaderless partition, as its broker reported it in a heartbeat.
using ReplicaLogInfo = wire::BrokerHeartbeatRequest::ReplicaLogInfo;

/// Whether brokers must report their logs of this partition. A single replica needs no comparison.
inline bool needs_log_info(const PartitionInfo& partition) {
    return partition.leader == base::no_broker && partition.replicas.size() > 1;
}

/// Builds the report for one log. `epochs` is its leader epoch cache: entries with `epoch` and `start`,
/// oldest first. Only the newest epochs that hold records are reported.
template <class EpochEntries>
ReplicaLogInfo make_log_info(TopicId topic, PartitionIndex index, LeaderEpoch current_epoch,
                             const EpochEntries& epochs, Offset log_end, Offset high_watermark) {
    constexpr std::size_t max_epochs = 8;

    ReplicaLogInfo info;
    info.topic_id = topic;
    info.partition_index = index.value;
    info.current_leader_epoch = current_epoch.value;
    info.log_end_offset = log_end.value;
    info.high_watermark = high_watermark.value;

    Offset end = log_end;
    for (auto entry = epochs.rbegin(); entry != epochs.rend() && info.epochs.size() < max_epochs; ++entry) {
        if (entry->start >= end) continue;

        end = entry->start;
        auto& reported = *info.epochs.emplace(info.epochs.begin());
        reported.epoch = entry->epoch.value;
        reported.start_offset = entry->start.value;
    }

    return info;
}

/// What the controller knows about one replica.
struct RecoveryCandidate {
    BrokerId id;
    const ReplicaLogInfo* log = nullptr; ///< Null until the broker reports in the current leader epoch.
    bool active = false;                 ///< The broker may lead now.
    bool expected = false;               ///< The broker is running or starting, so its report should arrive.
};

enum class RecoveryStrategy {
    /// Loses no record that a replica still has. It waits until the ELR is empty and every replica that may
    /// have the most complete log has reported.
    balanced,
    /// For unclean.leader.election.enable=true: waits for running brokers only, and takes the best active
    /// one.
    aggressive,
    /// For an unclean ElectLeaders request: takes the best active replica without waiting.
    immediate,
};

/// Returns the replica to elect, or no_broker if the partition must stay offline for now. `candidates` has
/// one entry per replica on a registered broker, in assignment order; among equal logs the first active one
/// wins.
BrokerId choose_recovery_leader(const PartitionInfo& partition, std::span<const RecoveryCandidate> candidates,
                                RecoveryStrategy strategy);

} // namespace metadata
