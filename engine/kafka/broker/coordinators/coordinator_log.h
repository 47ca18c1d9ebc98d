#pragma once
// The log behind a coordinator: `__consumer_offsets` for groups, `__transaction_state` for transactions. The
// leader of a partition of such a topic coordinates every id that hashes to it, and builds its state from the
// partition's records. This class creates the topic on first use, loads a partition in chunks when this
// broker becomes its leader, appends records and reports when they are committed, and drops the state when
// leadership moves.
//
// To add a coordinator, implement CoordinatorShard, usually as a thin wrapper around a state machine without
// I/O, and add a CoordinatorLog to coordinators.h:
//
//     CoordinatorLog log(broker, transaction_state(), [&](ShardLog& partition) {
//         return std::make_unique<TransactionShard>(broker, partition);
//     });
// A handler then gets its shard from shard_of() and casts it to its own shard type. If that call fails, it
// returns the error, such as NOT_COORDINATOR, and the client retries.
//
// Thread: the node's loop. Source: Apache Kafka's CoordinatorRuntime.

#include "base/result.h"
#include "base/types.h"
#include "kafka/records/builder.h"
#include "kafka/replica/types.h"

#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace broker {

class BrokerContext;
class Partition;

/// A shard's write access to its partition. Valid for the lifetime of the shard.
class ShardLog {
public:
    virtual std::int32_t partition() const = 0;
    /// The leader epoch, which is the coordinator epoch in transaction markers.
    virtual base::LeaderEpoch epoch() const = 0;
    /// Appends the records atomically as one batch. The shard's on_stored() is called with `id` at the end
    /// of this turn or later, in append order. There is no timeout: a caller may time out its client, but the
    /// records may still be committed. `options` sets the codec, or the producer of a transactional batch.
    virtual void append(std::uint64_t id, std::span<const records::KeyValue> records,
                        const records::BatchOptions& options = {}) = 0;

protected:
    ~ShardLog() = default;
};

/// The coordinator state of one partition. It is created when this broker becomes leader and destroyed when
/// leadership moves. The destructor completes pending requests with NOT_COORDINATOR.
class CoordinatorShard {
public:
    virtual ~CoordinatorShard() = default;
    /// Applies one committed record, in log order, including transaction markers (`batch.control()`). An
    /// error aborts loading, and the partition's ids are not served until leadership is gained again.
    virtual base::Result<> replay(const records::BatchHeader& batch, const records::RecordView& record) = 0;
    /// Called after the whole log was replayed. From now on the shard receives requests and may append.
    virtual void on_loaded() = 0;
    /// Reports that the append with `id` is committed (NONE) or has definitely failed: NOT_ENOUGH_REPLICAS,
    /// MESSAGE_TOO_LARGE, KAFKA_STORAGE_ERROR or another error of Partition::append.
    virtual void on_stored(std::uint64_t id, kafka::ErrorCode code) = 0;
};

/// An internal topic and its initial configuration. Each value is fixed or comes from a broker setting.
struct CoordinatorTopic {
    struct Setting {
        std::string_view name;
        std::string_view value;      ///< If empty, `broker_key` supplies the value.
        std::string_view broker_key; ///< The name of an integer broker setting.
    };
    std::string_view name;
    std::string_view partitions_key;
    std::string_view replication_key;
    std::vector<Setting> settings;
};
CoordinatorTopic consumer_offsets();
CoordinatorTopic transaction_state();
CoordinatorTopic share_group_state();

class CoordinatorLog {
public:
    using ShardFactory = std::function<std::unique_ptr<CoordinatorShard>(ShardLog& log)>;
    CoordinatorLog(BrokerContext& broker, CoordinatorTopic topic, ShardFactory make);
    ~CoordinatorLog();

    /// Returns the coordinator of `id`. COORDINATOR_NOT_AVAILABLE: its partition has no leader, or the topic
    /// does not exist yet, in which case its creation is requested.
    base::Result<base::BrokerId> coordinator_of(std::string_view id);
    /// Returns the local shard of `id`, valid until this turn ends. Errors: COORDINATOR_NOT_AVAILABLE (no
    /// topic, or an unreadable log), NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS.
    base::Result<CoordinatorShard*> shard_of(std::string_view id);
    /// Returns the partition's shard, or null if it belongs to another topic or is not loaded here.
    CoordinatorShard* shard_at(const replica::TopicPartitionId& partition) const;
    /// Whether this broker leads the partition and is still loading it.
    bool is_loading(const replica::TopicPartitionId& partition) const;
    /// Whether this broker leads the partition but could not load it, so that its ids are not served.
    bool is_damaged(const replica::TopicPartitionId& partition) const;
    /// Visits every loaded shard.
    void each(const std::function<void(CoordinatorShard&)>& visit) const;
    /// Why a list of what is coordinated here would be incomplete: UNKNOWN_SERVER_ERROR if a log is
    /// unreadable, and COORDINATOR_LOAD_IN_PROGRESS while one is loading. Otherwise `none`.
    kafka::ErrorCode listing_error() const;

    // ---- notifications from the broker

    /// The partition's leader or leader epoch has changed.
    void on_role_changed(Partition& partition);
    /// The partition's high watermark has advanced.
    void on_committed(const Partition& partition);
    /// The local replica is being removed.
    void on_replica_removed(const replica::TopicPartitionId& partition);

private:
    class Shard;

    base::Result<std::int32_t> partition_of(std::string_view id);
    void create_topic();
    void drop(std::int32_t index);
    void load_later(const std::shared_ptr<Shard>& shard);
    void load(Shard& shard);
    base::Result<bool> load_chunk(Shard& shard, Partition& partition);
    static base::Result<> replay(Shard& shard, const base::Buffer& run);

    BrokerContext& broker_;
    CoordinatorTopic topic_;
    ShardFactory shard_factory_;
    base::TopicId topic_id_; ///< The topic that the shards belong to.
    std::map<std::int32_t, std::shared_ptr<Shard>> shards_;
    bool creating_topic_ = false;
    std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

} // namespace broker
