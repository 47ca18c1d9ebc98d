// Checks that topic configs take effect in a partition. Configs that only the log uses are tested in
// tests/engine/storage.

#include "kafka/broker/replication/partition.h"
#include "kafka/metadata/configs/configs.h"
#include "kafka/records/builder.h"
#include "support/memory_disk.h"
#include "support/test_program.h"

#include <fmt/format.h>

using base::Offset;
using kafka::ErrorCode;

namespace {

using TopicSettings = metadata::ClusterImage::Configs;

/// One partition whose leader is this broker.
struct ConfiguredTopic {
    base::ManualClock clock;
    replica::ActiveBrokers active;
    test::MemoryDisk disk;
    base::Rng rng{1};
    std::unique_ptr<storage::LogDir> dir;
    std::optional<broker::PartitionContext> context;
    std::optional<broker::Partition> partition;

    explicit ConfiguredTopic(const TopicSettings& settings) {
        const base::BrokerId self(1);
        const base::TopicId id = base::Uuid::metadata_topic();
        dir = *storage::LogDir::open(disk, clock, rng, "/data", {id.text(), self});

        context.emplace(
            broker::PartitionContext{.self = self, .dir = *dir, .clock = clock, .active = active});
        partition.emplace(storage::TopicPartition{"orders", base::PartitionIndex(0)}, id, *context);
        (void)partition->configure(metadata::effective_topic_config({.topic = &settings}));

        active.set(self, 1);
        (void)partition->lead({.leader = self,
                               .leader_epoch = base::LeaderEpoch(0),
                               .partition_epoch = 0,
                               .replicas = {self},
                               .isr = {self}});
    }
    broker::Produced produce(std::string_view value, std::int64_t later_ms = 0, bool with_key = true) {
        records::BatchBuilder builder;
        std::optional<base::Bytes> key;
        if (with_key) key = base::as_bytes("key");
        builder.add(clock.wall_ms() + later_ms, key, base::as_bytes(value));
        auto produced = partition->append(std::move(builder).build(), {.acks = 1});
        (void)partition->write_staged();
        return produced;
    }
};

/// Text with repeated words, so that a higher compression level gives a smaller result.
std::string compressible_text() {
    std::string text;
    for (std::uint32_t i = 0, word = 7; i < 20'000; ++i) {
        word = word * 1'664'525U + 1'013'904'223U;
        text += fmt::format("{} ", word >> 21U);
    }
    return text;
}

} // namespace

class TopicSettingsTest : public QObject {
    Q_OBJECT
private slots:
    void the_broker_applies_the_topic_compression_config() {
        const std::string text = compressible_text();
        const auto stored = [&](const TopicSettings& settings) {
            return ConfiguredTopic(settings).produce(text).bytes;
        };

        const auto plain = static_cast<std::int64_t>(text.size());
        QCOMPARE_GT(stored({}), plain);
        QCOMPARE_GT(stored({{"compression.type", "uncompressed"}}), plain);
        for (const char* codec : {"gzip", "snappy", "lz4", "zstd"})
            FOR_CASE(codec, QCOMPARE_LT(stored({{"compression.type", codec}}), plain));

        const auto at_level = [&](const std::string& codec, const char* level) {
            return stored({{"compression.type", codec}, {"compression." + codec + ".level", level}});
        };
        QCOMPARE_LT(at_level("gzip", "9"), at_level("gzip", "1"));
        QCOMPARE_LT(at_level("zstd", "19"), at_level("zstd", "1"));
        // In Kafka, level 9 selects the fast compressor.
        QCOMPARE_LT(at_level("lz4", "17"), at_level("lz4", "9"));
    }

    void create_time_is_validated_and_log_append_time_is_assigned() {
        const auto produce_error = [](const TopicSettings& settings, std::int64_t later_ms) {
            return ConfiguredTopic(settings).produce("v", later_ms).code;
        };

        QCOMPARE(produce_error({{"message.timestamp.before.max.ms", "1000"}}, -2000),
                 ErrorCode::invalid_timestamp);
        QCOMPARE(produce_error({{"message.timestamp.before.max.ms", "1000"}}, -500), ErrorCode::none);
        QCOMPARE(produce_error({{"message.timestamp.after.max.ms", "1000"}}, 2000),
                 ErrorCode::invalid_timestamp);
        QCOMPARE(produce_error({}, 2 * 3'600'000), ErrorCode::invalid_timestamp);

        ConfiguredTopic broker_time(TopicSettings{{"message.timestamp.type", "LogAppendTime"}});
        QCOMPARE(broker_time.produce("v", -5000).log_append_time, broker_time.clock.wall_ms());
        QCOMPARE(ConfiguredTopic(TopicSettings()).produce("v").log_append_time, std::int64_t{-1});
    }

    void oversized_batches_and_keyless_records_in_compacted_topics_are_rejected() {
        QCOMPARE(
            ConfiguredTopic(TopicSettings{{"max.message.bytes", "100"}}).produce(std::string(200, 'x')).code,
            ErrorCode::message_too_large);
        QCOMPARE(
            ConfiguredTopic(TopicSettings{{"max.message.bytes", "400"}}).produce(std::string(200, 'x')).code,
            ErrorCode::none);

        for (const char* policy : {"compact", "compact,delete"}) {
            QCOMPARE(ConfiguredTopic(TopicSettings{{"cleanup.policy", policy}}).produce("v", 0, false).code,
                     ErrorCode::invalid_record);
        }
        QCOMPARE(ConfiguredTopic(TopicSettings()).produce("v", 0, false).code, ErrorCode::none);
    }

    void segments_roll_by_size_age_and_index_size() {
        const auto segments = [](const TopicSettings& settings) {
            ConfiguredTopic topic(settings);
            for (int i = 0; i < 3; ++i) (void)topic.produce(std::string(600'000, 'x'), i * 2000);
            return topic.partition->log()->segment_count();
        };

        QCOMPARE(segments({}), std::size_t{1});
        QCOMPARE(segments({{"segment.bytes", "1048576"}}), std::size_t{3});
        QCOMPARE(segments({{"segment.ms", "1500"}}), std::size_t{3});
        QCOMPARE(segments({{"segment.index.bytes", "12"}}), std::size_t{2});
    }

    void retention_and_compaction_configs_reach_the_log() {
        ConfiguredTopic topic(TopicSettings{{"cleanup.policy", "compact,delete"},
                                            {"retention.ms", "11"},
                                            {"retention.bytes", "12"},
                                            {"delete.retention.ms", "13"},
                                            {"min.compaction.lag.ms", "14"},
                                            {"max.compaction.lag.ms", "15"},
                                            {"min.cleanable.dirty.ratio", "0.25"},
                                            {"segment.jitter.ms", "16"},
                                            {"index.interval.bytes", "17"},
                                            {"flush.messages", "18"},
                                            {"preallocate", "true"}});
        QCOMPARE(topic.produce("v").code, ErrorCode::none);

        const storage::LogConfig& log = topic.partition->log()->config();
        QVERIFY(log.compact);
        QVERIFY(log.delete_old);
        QVERIFY(log.preallocate);
        QCOMPARE(log.retention_ms, std::int64_t{11});
        QCOMPARE(log.retention_bytes, std::int64_t{12});
        QCOMPARE(log.delete_retention_ms, std::int64_t{13});
        QCOMPARE(log.min_compaction_lag_ms, std::int64_t{14});
        QCOMPARE(log.max_compaction_lag_ms, std::int64_t{15});
        QCOMPARE(log.min_cleanable_dirty_ratio, 0.25);
        QCOMPARE(log.segment_jitter_ms, std::int64_t{16});
        QCOMPARE(log.index_interval_bytes, 17);
        QCOMPARE(log.flush_messages, std::int64_t{18});

        // A change also reaches an open log.
        const TopicSettings later{{"retention.ms", "21"}};
        (void)topic.partition->configure(metadata::effective_topic_config({.topic = &later}));
        QCOMPARE(log.retention_ms, std::int64_t{21});
        QVERIFY(!log.compact);
        QVERIFY(!log.preallocate);
    }
};

RIPARIUM_TEST(TopicSettingsTest)
#include "topic_settings_test.moc"
