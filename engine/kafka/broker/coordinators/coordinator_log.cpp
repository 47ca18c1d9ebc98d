// Invariant: a shard serves requests only while this broker leads its partition, and only after it has
// replayed all records of earlier leaders.
//
// - Loading ends at a fixed offset, because a shard appends nothing until it is loaded.
// - A shard whose replay fails stays unavailable. Skipping a record could bring back an old offset or lose
//   the outcome of a transaction.
// - A shard is destroyed when leadership moves, because the next leader may keep or truncate its pending
//   appends. Their callbacks hold weak pointers, so they cannot reach a later shard that reuses the append
//   ids.

#include "kafka/broker/coordinators/coordinator_log.h"

#include "base/hash.h"
#include "base/log.h"
#include "kafka/broker/broker_context.h"
#include "kafka/broker/controller_channel/controller_channel.h"
#include "kafka/broker/handlers/produce.h"
#include "kafka/broker/replication/replica_manager.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/metadata/topic_names.h"
#include "kafka/node/codes.h"
#include "kafka/wire/messages/admin/topics.h"

#include <algorithm>
#include <fmt/format.h>

namespace broker {

using base::Error;
using base::Offset;
using kafka::ErrorCode;

namespace {

/// The number of bytes loaded per loop turn.
constexpr std::size_t load_chunk_bytes = 256 << 10;
constexpr std::int32_t create_timeout_ms = 30'000;

} // namespace

CoordinatorTopic consumer_offsets() {
    return {metadata::consumer_offsets_topic,
            "offsets.topic.num.partitions",
            "offsets.topic.replication.factor",
            {{"cleanup.policy", "compact", {}},
             {"compression.type", "producer", {}},
             {"segment.bytes", {}, "offsets.topic.segment.bytes"}}};
}

CoordinatorTopic transaction_state() {
    return {metadata::transaction_state_topic,
            "transaction.state.log.num.partitions",
            "transaction.state.log.replication.factor",
            {{"cleanup.policy", "compact", {}},
             {"compression.type", "uncompressed", {}},
             {"unclean.leader.election.enable", "false", {}},
             {"min.insync.replicas", {}, "transaction.state.log.min.isr"},
             {"segment.bytes", {}, "transaction.state.log.segment.bytes"}}};
}

/// This topic is not compacted, because a state spans several records. The coordinator deletes old ones.
CoordinatorTopic share_group_state() {
    return {metadata::share_group_state_topic,
            "share.coordinator.state.topic.num.partitions",
            "share.coordinator.state.topic.replication.factor",
            {{"cleanup.policy", "delete", {}},
             {"compression.type", "producer", {}},
             {"min.insync.replicas", {}, "share.coordinator.state.topic.min.isr"},
             {"retention.ms", "-1", {}},
             {"segment.bytes", {}, "share.coordinator.state.topic.segment.bytes"}}};
}

/// The state of one partition that this broker leads.
class CoordinatorLog::Shard final : public ShardLog, public std::enable_shared_from_this<Shard> {
public:
    Shard(BrokerContext& broker, const Partition& partition)
        : position(partition.log_start()), end(partition.log_end()), broker_(broker), key_(partition.key()) {}

    std::int32_t partition() const override { return key_.partition; }
    base::LeaderEpoch epoch() const override {
        const Partition* here = broker_.replicas().partition(key_.topic, key_.partition);
        return here ? here->leader_epoch() : base::no_epoch;
    }
    void append(std::uint64_t id, std::span<const records::KeyValue> records,
                const records::BatchOptions& options) override;

    std::unique_ptr<CoordinatorShard> state;
    Offset position; ///< The next offset to replay.
    Offset end;      ///< The log end offset when this broker became leader.
    bool reading = false;
    bool loaded = false;
    bool failed = false;

private:
    BrokerContext& broker_;
    replica::TopicPartitionId key_;
};

void CoordinatorLog::Shard::append(std::uint64_t id, std::span<const records::KeyValue> records,
                                   const records::BatchOptions& options) {
    records::BatchBuilder batch(options);
    const base::TimestampMs now = broker_.clock().wall_ms();
    for (const records::KeyValue& record : records) {
        std::optional<base::Bytes> value;
        if (record.value) value = base::Bytes(*record.value);
        batch.add(now, base::Bytes(record.key), value);
    }

    const auto on_stored = [shard = weak_from_this(), id](ErrorCode code) {
        if (const auto living = shard.lock(); living && living->state) living->state->on_stored(id, code);
    };

    Partition* here = broker_.replicas().partition(key_.topic, key_.partition);
    if (here && here->leads()) return broker_.produce().append(*here, std::move(batch).build(), on_stored);
    broker_.loop().post([on_stored] { on_stored(ErrorCode::not_leader_or_follower); });
}

CoordinatorLog::CoordinatorLog(BrokerContext& broker, CoordinatorTopic topic, ShardFactory make)
    : broker_(broker), topic_(std::move(topic)), shard_factory_(std::move(make)) {}

CoordinatorLog::~CoordinatorLog() = default;

// ---- coordinator lookup

base::Result<std::int32_t> CoordinatorLog::partition_of(std::string_view id) {
    const metadata::TopicInfo* topic = broker_.image().topic(topic_.name);
    if (topic && !topic->partitions.empty())
        return base::partition_of_id(id, static_cast<std::int32_t>(topic->partitions.size()));
    create_topic();
    return Error(ErrorCode::coordinator_not_available, fmt::format("{} is being created", topic_.name));
}

base::Result<base::BrokerId> CoordinatorLog::coordinator_of(std::string_view id) {
    const auto index = partition_of(id);
    if (!index) return index.error();
    const metadata::TopicInfo& topic = *broker_.image().topic(topic_.name);
    const base::BrokerId leader = topic.partitions[static_cast<std::size_t>(*index)].leader;
    if (leader != base::no_broker && broker_.image().broker(leader)) return leader;
    return Error(ErrorCode::coordinator_not_available,
                 fmt::format("{}-{} has no leader", topic_.name, *index));
}

base::Result<CoordinatorShard*> CoordinatorLog::shard_of(std::string_view id) {
    const auto index = partition_of(id);
    if (!index) return index.error();
    const auto found = shards_.find(*index);
    if (found == shards_.end()) return Error(ErrorCode::not_coordinator);
    const Shard& shard = *found->second;
    if (shard.failed) return Error(ErrorCode::coordinator_not_available);
    if (!shard.loaded) return Error(ErrorCode::coordinator_load_in_progress);
    return shard.state.get();
}

CoordinatorShard* CoordinatorLog::shard_at(const replica::TopicPartitionId& partition) const {
    if (partition.topic != topic_id_) return nullptr;
    const auto found = shards_.find(partition.partition);
    return found != shards_.end() && found->second->loaded ? found->second->state.get() : nullptr;
}

bool CoordinatorLog::is_loading(const replica::TopicPartitionId& partition) const {
    if (partition.topic != topic_id_) return false;
    const auto found = shards_.find(partition.partition);
    return found != shards_.end() && !found->second->loaded && !found->second->failed;
}

bool CoordinatorLog::is_damaged(const replica::TopicPartitionId& partition) const {
    const auto found = partition.topic == topic_id_ ? shards_.find(partition.partition) : shards_.end();
    return found != shards_.end() && found->second->failed;
}

void CoordinatorLog::each(const std::function<void(CoordinatorShard&)>& visit) const {
    for (const auto& [index, shard] : shards_)
        if (shard->loaded) visit(*shard->state);
}

ErrorCode CoordinatorLog::listing_error() const {
    ErrorCode error = ErrorCode::none;
    for (const auto& [index, shard] : shards_) {
        // Clients would retry COORDINATOR_NOT_AVAILABLE until their timeout.
        if (shard->failed) return ErrorCode::unknown_server_error;
        if (!shard->loaded) error = ErrorCode::coordinator_load_in_progress;
    }
    return error;
}

void CoordinatorLog::create_topic() {
    if (creating_topic_) return;
    creating_topic_ = true;

    const auto layers =
        metadata::config_layers(broker_.image(), broker_.config().id, broker_.config().settings);
    const auto request = std::make_shared<wire::CreateTopicsRequest>();
    request->timeout_ms = create_timeout_ms;

    auto& topic = request->topics.emplace_back();
    topic.name = topic_.name;
    topic.num_partitions = static_cast<std::int32_t>(metadata::broker_integer(topic_.partitions_key, layers));
    topic.replication_factor =
        static_cast<std::int16_t>(metadata::broker_integer(topic_.replication_key, layers));

    for (const auto& setting : topic_.settings) {
        auto& config = topic.configs.emplace_back();
        config.name = setting.name;
        config.value = setting.broker_key.empty()
                           ? std::string(setting.value)
                           : std::to_string(metadata::broker_integer(setting.broker_key, layers));
    }

    const auto response = std::make_shared<wire::CreateTopicsResponse>();
    broker_.channel().call_controller(
        request, response, [this, response, alive = std::weak_ptr(alive_)](const base::Result<>& called) {
            if (alive.expired()) return;
            creating_topic_ = false;

            const bool has_response = called.has_value() && !response->topics.empty();
            const auto code = static_cast<ErrorCode>(has_response ? response->topics[0].error_code : 0);
            if (code != ErrorCode::none && code != ErrorCode::topic_already_exists) {
                base::log::warn("broker", "could not create {}: {}", topic_.name,
                                response->topics[0].error_message.value_or(""));
            }
        });
}

// ---- reading the log

void CoordinatorLog::on_role_changed(Partition& partition) {
    if (partition.name().topic != topic_.name) return;

    const std::int32_t index = partition.key().partition;
    // Discard the shards of a topic that was deleted and recreated.
    if (partition.topic_id() != topic_id_) shards_.clear();
    topic_id_ = partition.topic_id();

    if (!partition.leads()) return drop(index);
    auto& slot = shards_[index];
    if (slot) return; // Only the epoch has changed, so the log and the state are still valid.

    slot = std::make_shared<Shard>(broker_, partition);
    slot->state = shard_factory_(*slot);
    load(*slot);
}

void CoordinatorLog::drop(std::int32_t index) {
    // Remove the shard from the map first, because the callbacks run by its destructor may look it up.
    const auto gone = shards_.extract(index);
}

void CoordinatorLog::on_replica_removed(const replica::TopicPartitionId& partition) {
    if (partition.topic == topic_id_) drop(partition.partition);
}

void CoordinatorLog::on_committed(const Partition& partition) {
    if (partition.topic_id() != topic_id_) return;
    const auto found = shards_.find(partition.key().partition);
    if (found != shards_.end() && !found->second->loaded) load_later(found->second);
}

void CoordinatorLog::load_later(const std::shared_ptr<Shard>& shard) {
    if (shard->reading || shard->failed) return;
    shard->reading = true;
    broker_.loop().post([this, alive = std::weak_ptr(alive_), weak = std::weak_ptr(shard)] {
        const auto living = weak.lock();
        if (alive.expired() || !living || !living->state) return;
        living->reading = false;
        load(*living);
    });
}

/// Loads only committed records, and waits until everything from earlier leaders is committed. Otherwise an
/// offset returned to a client could be lost under the next leader.
void CoordinatorLog::load(Shard& shard) {
    Partition* partition = broker_.replicas().partition(topic_id_, shard.partition());
    if (!partition || !partition->leads()) return;

    if (shard.position < shard.end) {
        const auto more = load_chunk(shard, *partition);
        if (!more) {
            shard.failed = true;
            base::log::error("broker", "could not load {}, so its coordinator is unavailable: {}",
                             partition->name().text(), more.error().detail);
            broker_.replicas().on_partition_changed(*partition);
            return;
        }

        if (shard.position < shard.end) {
            if (*more) load_later(shard.shared_from_this());
            return; // Otherwise on_committed() resumes loading.
        }
    }

    shard.loaded = true;
    shard.state->on_loaded();
}

/// Returns false if there are no more committed records.
base::Result<bool> CoordinatorLog::load_chunk(Shard& shard, Partition& partition) {
    const Offset limit = std::min(partition.high_watermark(), shard.end);
    if (shard.position >= limit || !partition.log()) return false;

    const auto read = partition.log()->read(shard.position, load_chunk_bytes, limit, true);
    if (!read) return read.error();

    // Compaction may have removed the last records.
    if (read->data.empty()) {
        shard.position = limit;
        return limit < shard.end;
    }

    for (const base::Buffer& run : read->data)
        if (const auto replayed = replay(shard, run); !replayed) return replayed.error();
    shard.position = read->next_offset;
    return true;
}

base::Result<> CoordinatorLog::replay(Shard& shard, const base::Buffer& run) {
    records::BatchWalker walk(run.bytes());
    records::RecordView record;
    while (const auto at = walk.next()) {
        if (!records::crc_matches(at->bytes)) {
            return Error(ErrorCode::corrupt_message,
                         fmt::format("the batch at offset {} is damaged", at->header.base_offset));
        }

        auto reader = records::BatchReader::open(run.slice(at->position, at->bytes.size()));
        if (!reader) return reader.error();
        while (reader->next(record))
            if (const auto done = shard.state->replay(at->header, record); !done) return done.error();
        if (reader->error()) return *reader->error();
    }

    if (walk.error()) return *walk.error();
    return {};
}

} // namespace broker
