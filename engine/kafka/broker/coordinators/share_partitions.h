#pragma once
// Manages the share partitions that this broker leads (KIP-932). One is loaded from the share coordinator
// when a group member first fetches from it, and later state changes are written back. It is dropped when
// leadership moves or the group has no members on this broker. Thread: the node's loop.

#include "io/net/liveness_timer.h"
#include "kafka/broker/tiered/reads/remote_read_scheduler.h"
#include "kafka/replica/types.h"
#include "kafka/shares/share_key.h"
#include "kafka/shares/share_partition.h"
#include "kafka/wire/messages/groups/share_state.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <unordered_map>

namespace broker {

class BrokerContext;

/// A group's share partition settings, from its own configuration or the broker's defaults.
struct ShareGroupConfig {
    shares::Settings settings;
    bool committed = false; ///< Whether share.isolation.level is read_committed.
};
ShareGroupConfig share_group_config(const BrokerContext& broker, const std::string& group);

class SharePartitions {
public:
    /// Called when a partition may have more records available, or has failed, so that fetches try again.
    using ChangeCallback = std::function<void(const shares::ShareKey&)>;
    SharePartitions(BrokerContext& broker, ChangeCallback on_change);
    ~SharePartitions();

    struct LoadedPartition {
        shares::SharePartition& core;
        const ShareGroupConfig& group_config;
    };
    /// Returns the share partition, valid until this turn ends, or nullopt while it is loading (the change
    /// callback follows). Errors: UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION, NOT_LEADER_OR_FOLLOWER and
    /// those of the share coordinator.
    base::Result<std::optional<LoadedPartition>> get(const shares::ShareKey& key);
    /// Call this after acquiring records from the partition.
    void acquired(const shares::ShareKey& key);

    /// `done` is called once: when the share coordinator has stored the change, or at once if there is none.
    using OnDone = std::function<void(base::Result<>)>;
    void acknowledge(const shares::ShareKey& key, const std::string& member,
                     std::span<const shares::Acknowledgement> acknowledgements, const OnDone& done);
    /// Releases the records of a member that has left.
    void release(const shares::ShareKey& key, const std::string& member);
    /// By group, the records that members hold now.
    std::map<std::string, std::int64_t> acquired_records() const;
    /// Called when the group has no more members on this broker.
    void group_left(const std::string& group);
    /// The partition's leader or epoch has changed, or it was deleted.
    void leader_changed(const replica::TopicPartitionId& partition);

private:
    struct Entry {
        shares::ShareKey key;
        base::LeaderEpoch epoch;
        std::int32_t state_epoch = 0;
        ShareGroupConfig group_config;
        base::Offset config_offset{-1}; ///< The metadata offset at which the settings were read.
        std::optional<shares::SharePartition> core;
        bool ready = false; ///< Whether the start offset is known and stored.
        bool unused = false;
        std::map<std::uint64_t, std::vector<OnDone>> waiting; ///< Keyed by write id.
        base::Instant deadline = base::Instant::max();
        std::optional<base::Error> failed;
        base::Instant retry_at{};
        RemoteReadHandle start_search; ///< Looks up the start offset in the remote tier.
    };
    using EntryPtr = std::shared_ptr<Entry>;
    using ByGroup = std::map<std::string, EntryPtr>;
    using State = wire::ReadShareGroupStateResponse::PartitionResult;

    EntryPtr find(const shares::ShareKey& key) const;
    void read(const EntryPtr& entry);
    /// Chooses the start offset for a group that has not read the partition yet, and calls load_state().
    void find_start(const EntryPtr& entry, const State& state);
    /// After an unclean election, the stored state can cover offsets that new records take. A write
    /// cannot undo an acknowledgement, so the state is replaced and read again. Some records are then
    /// delivered twice.
    bool reset_if_truncated(const EntryPtr& entry, const State& state);
    void load_state(Entry& entry, const State& state, base::Offset start);
    void fail(Entry& entry, base::Error why);
    /// Writes pending state and sets the timer. May drop the entry.
    void advance(const EntryPtr& entry);
    void write(const EntryPtr& entry, const shares::SharePartition::Write& write);
    void on_stored(const EntryPtr& entry, std::uint64_t write, const base::Result<>& result);
    void drop(const EntryPtr& entry, kafka::ErrorCode why);
    void expire_locks();
    void arm_timer(base::Instant deadline);

    BrokerContext& broker_;
    ChangeCallback on_change_;
    std::unordered_map<replica::TopicPartitionId, ByGroup, replica::TopicPartitionIdHash> entries_;
    net::LivenessTimer timer_;
    base::Instant timer_at_{};
};

} // namespace broker
