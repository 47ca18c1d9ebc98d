#include "kafka/metadata/kafka_release.h"

#include "cluster_fixture.h"
#include "kafka/metadata/record_versions.h"
#include "support/test_program.h"

using namespace test;

namespace {

StaticConfig of_version(const char* version) {
    return {{std::string(kafka_version_key), version}};
}

bool accepts_topic_key(const char* version, const char* key, const char* value) {
    const StaticConfig config = version ? of_version(version) : StaticConfig();
    return validate_topic_configs({{key, value}}, {.static_broker = &config}).has_value();
}

void register_with_release(Cluster& cluster, int id, std::uint8_t incarnation, std::int16_t release) {
    auto request = Cluster::registration(id, incarnation);
    auto& feature = request.features.emplace_back();
    feature.name = kafka_version_key;
    feature.max_supported_version = release;
    cluster.commit(cluster.core.register_broker(request, cluster.next, cluster.now));
}

} // namespace

class KafkaReleaseTest : public QObject {
    Q_OBJECT
private slots:
    void only_versions_of_msk_can_be_selected() {
        for (const char* name : {"1.1.1", "2.4.1.1", "2.8.2.tiered", "3.6", "3.7.x.kraft", "4.2.x.kraft"})
            QVERIFY2(validate_static_broker_configs(of_version(name)), name);
        for (const char* name : {"", "3", "3.10.0", "3.6.0.kraft", "4.3.x.kraft", "latest"})
            QVERIFY2(!validate_static_broker_configs(of_version(name)), name);
    }
    void a_topic_key_is_accepted_only_by_the_releases_that_have_it() {
        QVERIFY(accepts_topic_key("3.9.x", "message.timestamp.difference.max.ms", "1"));
        QVERIFY(!accepts_topic_key("4.0.x.kraft", "message.timestamp.difference.max.ms", "1"));
        QVERIFY(!accepts_topic_key(nullptr, "message.timestamp.difference.max.ms", "1"));
        QVERIFY(!accepts_topic_key("3.7.x", "compression.zstd.level", "1"));
        QVERIFY(accepts_topic_key("3.8.x", "compression.zstd.level", "1"));
        QVERIFY(!accepts_topic_key("2.8.1", "local.retention.ms", "1"));
        QVERIFY(accepts_topic_key("2.8.2.tiered", "local.retention.ms", "1"));
    }
    void the_timestamp_difference_applies_where_the_newer_limits_are_unset() {
        const StaticConfig config = of_version("3.6.0");
        QCOMPARE(effective_topic_config({.static_broker = &config}).timestamp_after_max_ms, INT64_MAX);
        const ClusterImage::Configs topic{{"message.timestamp.difference.max.ms", "5"},
                                          {"message.timestamp.after.max.ms", "7"}};
        const EffectiveTopicConfig effective =
            effective_topic_config({.topic = &topic, .static_broker = &config});
        QCOMPARE(effective.timestamp_before_max_ms, 5);
        QCOMPARE(effective.timestamp_after_max_ms, 7);
    }
    void features_are_finalized_once_every_broker_is_upgraded() {
        Cluster cluster(0);
        const KafkaRelease upgraded = *parse_kafka_release("4.0.x.kraft");
        register_with_release(cluster, 1, 1, 400);
        register_with_release(cluster, 2, 1, 309);
        QCOMPARE(finalized_level(cluster.image(), upgraded, transaction_feature), 0);
        QCOMPARE(finalized_level(cluster.image(), upgraded, metadata_version_feature), 21);

        register_with_release(cluster, 2, 2, 400);
        QCOMPARE(finalized_level(cluster.image(), upgraded, transaction_feature), 2);
        QCOMPARE(finalized_level(cluster.image(), upgraded, metadata_version_feature), 25);
        QCOMPARE(finalized_level(cluster.image(), upgraded, share_feature), 0);
    }
    void each_release_has_its_metadata_version_and_features() {
        const Cluster cluster(1);
        for (const auto& [name, level] : {std::pair("3.9.x", 0),
                                          {"3.7.x.kraft", 19},
                                          {"3.8.x.kraft", 20},
                                          {"3.9.x.kraft", 21},
                                          {"4.0.x", 25},
                                          {"4.1.x", 27},
                                          {"4.2.x", 29}}) {
            const KafkaRelease release = parse_kafka_release(name).value();

            QCOMPARE(finalized_level(cluster.image(), release, metadata_version_feature), level);
            QCOMPARE(finalized_level(cluster.image(), release, share_feature), level >= 27 ? 1 : 0);
            QCOMPARE(finalized_level(cluster.image(), release, streams_feature), level == 29 ? 1 : 0);
            QCOMPARE(config_definitions(release, ConfigResourceType::group).empty(), level < 25);
            QCOMPARE(config_definitions(release, ConfigResourceType::client_metrics).empty(), level == 0);

            const StaticConfig config = of_version(name);
            QCOMPARE(effective_topic_config({.static_broker = &config}).timestamp_after_max_ms == INT64_MAX,
                     level < 25);
        }

        QCOMPARE(supported_features(KafkaRelease()).at("metadata.version").max, metadata_version);
        for (const char* name : {"3-6", "3.x", "-.6", "2.9.0"}) QVERIFY2(!parse_kafka_release(name), name);
    }
};

RIPARIUM_TEST(KafkaReleaseTest)
#include "kafka_release_test.moc"
