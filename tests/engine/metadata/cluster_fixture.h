#pragma once
// A controller and its log without a disk or a real clock. Decisions are applied immediately.

#include "base/assert.h"
#include "kafka/metadata/controller/controller.h"
#include "kafka/metadata/controller/leadership.h"
#include "kafka/metadata/record_versions.h"
#include "support/broker_registration.h"

namespace test {

/// The error code as it appears on the wire.
constexpr std::int16_t code(kafka::ErrorCode c) {
    return static_cast<std::int16_t>(c);
}

inline metadata::Replicas ids(std::initializer_list<int> numbers) {
    metadata::Replicas replicas;
    for (const int number : numbers) replicas.emplace_back(number);
    return replicas;
}

using namespace metadata;

/// A partition in epoch 0. A leader of -1 means that it is offline.
inline PartitionInfo partition_state(std::initializer_list<int> replicas, int leader,
                                     std::initializer_list<int> isr, std::initializer_list<int> elr = {},
                                     std::initializer_list<int> last_known_elr = {}) {
    return {.replicas = ids(replicas),
            .isr = ids(isr),
            .leader = BrokerId(leader),
            .leader_epoch = LeaderEpoch(0),
            .partition_epoch = 0,
            .elr = ids(elr),
            .last_known_elr = ids(last_known_elr)};
}

struct TestEpoch {
    LeaderEpoch epoch;
    Offset start;
};
struct TestLog {
    std::vector<TestEpoch> epochs;
    Offset end{0};
    Offset high_watermark{0};
};

class Cluster {
public:
    explicit Cluster(int brokers = 3, StaticConfig config = {}, std::int32_t min_insync_replicas = 1)
        : core({.cluster_id = "cluster", .id = BrokerId(101), .static_config = std::move(config)},
               base::Rng(42)) {
        write(ControllerCore::bootstrap_records({.min_insync_replicas = min_insync_replicas}));
        core.activate(now);
        for (int id = 1; id <= brokers; ++id) start_broker(id);
    }

    ControllerCore core;
    base::Instant now{std::chrono::hours(1)};
    Offset next{0};
    std::vector<RecordToWrite> log;
    ImageDelta delta; ///< Changes made by the last write().
    std::map<int, TestLog>
        logs; ///< What each broker reports for every leaderless partition; empty by default.

    const ClusterImage& image() const { return core.image(); }

    void write(const std::vector<RecordToWrite>& records) {
        delta = {};

        for (const RecordToWrite& r : records) {
            const auto applied = core.apply(r.record, next, LeaderEpoch(1), delta);
            RIPARIUM_ASSERT(applied.has_value(), "the image accepts every record that the controller writes");
            log.push_back(r);
            next += 1;
        }

        const auto broken = broken_invariant(image());
        RIPARIUM_ASSERT(!broken, broken.value_or("").c_str());
    }
    template <class Response>
    Response commit(Decision<Response> decision) {
        write(decision.records);
        return std::move(decision.response);
    }

    static wire::BrokerRegistrationRequest registration(int id, std::uint8_t incarnation = 1) {
        return broker_registration(id, uuid_of(incarnation, static_cast<std::uint8_t>(id)));
    }
    /// With `cleanly`, the broker sends its previous epoch, as it does after a clean shutdown.
    std::int64_t register_broker(int id, std::uint8_t incarnation = 1, bool cleanly = false) {
        auto request = registration(id, incarnation);
        const BrokerRegistration* last = image().broker(BrokerId(id));
        if (cleanly && last != nullptr) request.previous_broker_epoch = last->epoch;
        const auto response = commit(core.register_broker(request, next, now));
        RIPARIUM_ASSERT(response.error_code == 0, "the broker registers");
        return response.broker_epoch;
    }
    wire::BrokerHeartbeatResponse heartbeat_from(int id, bool want_shut_down = false,
                                                 bool want_fence = false) {
        wire::BrokerHeartbeatRequest r;
        r.broker_id = id;
        const BrokerRegistration* broker = image().broker(BrokerId(id));
        r.broker_epoch = broker == nullptr ? -1 : broker->epoch;
        r.current_metadata_offset = next.value - 1;
        r.want_shut_down = want_shut_down;
        r.want_fence = want_fence;

        for (const auto& [topic, index] : image().lookup()->leaderless().sorted()) {
            const PartitionInfo& p = partition(topic->name, index.value);
            if (needs_log_info(p) && contains(p.replicas, BrokerId(id))) {
                r.leaderless_logs.push_back(make_log_info(topic->id, index, p.leader_epoch, logs[id].epochs,
                                                          logs[id].end, logs[id].high_watermark));
            }
        }

        return commit(core.heartbeat(r, now));
    }
    /// Sends a heartbeat from every active broker.
    void heartbeat_from_all() {
        for (const auto& [id, broker] : image().brokers())
            if (broker.active()) heartbeat_from(id.value);
    }
    void start_broker(int id, std::uint8_t incarnation = 1, bool cleanly = false) {
        register_broker(id, incarnation, cleanly);
        heartbeat_from(id);
    }
    /// Drops the broker's connection and waits until the controller fences it.
    void kill_broker(int id) {
        core.connection_lost(BrokerId(id), now);
        now += std::chrono::milliseconds(50);
        while (const auto fenced = core.tick(now)) write(fenced->records);
    }
    /// Sends AlterPartition as the leader, with the registered epochs of the followers.
    std::int16_t alter_isr(const std::string& topic, std::int32_t index, std::initializer_list<int> isr) {
        const PartitionInfo& p = partition(topic, index);
        wire::AlterPartitionRequest r;
        r.broker_id = p.leader.value;
        r.broker_epoch = image().broker(p.leader)->epoch;

        auto& topic_data = r.topics.emplace_back();
        topic_data.topic_id = image().topic(topic)->id;
        auto& change = topic_data.partitions.emplace_back();
        change.partition_index = index;
        change.leader_epoch = p.leader_epoch.value;
        change.partition_epoch = p.partition_epoch;

        for (const int id : isr) {
            auto& state = change.new_isr_with_epochs.emplace_back();
            state.broker_id = id;
            const BrokerRegistration* broker = image().broker(BrokerId(id));
            state.broker_epoch = broker == nullptr ? 0 : broker->epoch;
        }

        return commit(core.alter_partition(r, 3)).topics.at(0).partitions.at(0).error_code;
    }

    wire::CreateTopicsResponse::CreatableTopicResult create(const std::string& name,
                                                            std::int32_t partitions = 1,
                                                            std::int16_t replication_factor = 1,
                                                            std::map<std::string, std::string> configs = {}) {
        wire::CreateTopicsRequest r;
        auto& topic = r.topics.emplace_back();
        topic.name = name;
        topic.num_partitions = partitions;
        topic.replication_factor = replication_factor;
        for (const auto& [key, value] : configs) {
            auto& config = topic.configs.emplace_back();
            config.name = key;
            config.value = value;
        }

        return commit(core.create_topics(r)).topics.at(0);
    }
    wire::DeleteTopicsResponse::DeletableTopicResult remove(const std::string& name) {
        wire::DeleteTopicsRequest r;
        r.topics.emplace_back().name = name;
        return commit(core.delete_topics(r, 6)).responses.at(0);
    }
    /// Writes a topic whose partitions are already in the given states.
    TopicId put_topic(const std::string& name, const std::vector<PartitionInfo>& states) {
        TopicRecord topic;
        topic.name = name;
        topic.topic_id = uuid_of(0x70, static_cast<std::uint8_t>(image().topics().size()));
        std::vector records{versioned(topic)};
        for (int index = 0; const PartitionInfo& state : states)
            records.push_back(versioned(partition_record(topic.topic_id, PartitionIndex(index++), state)));
        write(records);
        return topic.topic_id;
    }
    /// Writes a config without validating it.
    void put_config(ConfigResourceType type, const std::string& name, const std::string& key,
                    std::optional<std::string> value) {
        ConfigRecord record;
        record.resource_type = static_cast<std::int8_t>(type);
        record.resource_name = name;
        record.name = key;
        record.value = std::move(value);
        write({versioned(record)});
    }
    /// REQUIRES: no partition is offline.
    void disable_elr() {
        FeatureLevelRecord record;
        record.name = elr_feature;
        write({versioned(record)});
    }
    void unregister(int id) {
        wire::UnregisterBrokerRequest request;
        request.broker_id = id;
        commit(core.unregister_broker(request));
    }
    const PartitionInfo& partition(const std::string& topic, std::int32_t index) const {
        const TopicInfo* info = image().topic(topic);
        RIPARIUM_ASSERT(info != nullptr, "the topic is there");
        return info->partitions.at(static_cast<std::size_t>(index));
    }
};

} // namespace test
