// Parsing of config values, which follows Java, and the constraints between broker configs.
#include "cluster_fixture.h"
#include "kafka/metadata/configs/configs.h"
#include "support/test_program.h"

using namespace test;

class ConfigParsingTest : public QObject {
    Q_OBJECT
private slots:
    void durations_follow_iso_8601() {
        for (const auto& [text, ms] : {std::pair("P1DT2H3M4.5S", 93'784'500),
                                       {"p1dt1s", 86'401'000},
                                       {"PT0S", 0},
                                       {"PT2M", 120'000},
                                       {"PT1,09S", 1090},
                                       {"PT0.123456789S", 123}})
            FOR_CASE(text, QCOMPARE(parse_duration(text), ms));

        for (const char* text : {"P", "PT", "P1DT", "X1D", "PD", "P-1D", "P1", "P1H", "PT1D", "PTT1S",
                                 "PT1S1M", "PT1S1S", "PT1.5M", "PT1.5", "PT0.1234567890S", "P999999999999D"})
            QVERIFY2(!parse_duration(text), text);
        QVERIFY(!parse_duration({}));

        for (const std::string_view text : {"PT1S", "PT1.5S"}) {
            for (std::size_t size = 0; size < text.size(); ++size)
                QVERIFY(!parse_duration(text.substr(0, size)));
        }
    }
    void an_offset_reset_is_a_keyword_or_a_duration() {
        QCOMPARE(parse_offset_reset("latest").value().from, OffsetReset::From::latest);
        QCOMPARE(parse_offset_reset("earliest").value().from, OffsetReset::From::earliest);
        QCOMPARE(parse_offset_reset("by_duration:PT1S").value().before_now_ms, 1000);
        QVERIFY(validate_group_configs({{"share.auto.offset.reset", "earliest"}}, {}));
        for (const char* text : {"none", "by_duration:", "by-duration:PT1S"})
            QVERIFY2(!validate_group_configs({{"share.auto.offset.reset", text}}, {}), text);
    }
    void doubles_are_parsed_as_in_java() {
        for (const auto& [text, value] : {std::pair("+.5", 0.5),
                                          {"-2d", -2.0},
                                          {"0x1p3", 8.0},
                                          {"0XAP1", 20.0},
                                          {"1e999", qInf()},
                                          {"1e-999", 0.0},
                                          {"-Infinity", -qInf()}})
            FOR_CASE(text, QCOMPARE_EQ(parse_double(text), value));

        QVERIFY(qIsNaN(parse_double("NaN").value()));
        for (const char* text : {"", "-", "--1", ".", "nan", "inf", "infinity", "0x10", "1x"})
            QVERIFY2(!parse_double(text), text);
    }
    void integers_must_fit_their_type() {
        for (const auto& [type, max] : {std::pair<ConfigType, std::int64_t>(ConfigType::int16, INT16_MAX),
                                        {ConfigType::int32, INT32_MAX}}) {
            for (const int excess : {0, 1}) {
                for (const std::int64_t value : {max + excess, -max - 1 - excess})
                    QCOMPARE(validate_value({.type = type}, std::to_string(value)).has_value(), excess == 0);
            }
        }
        QCOMPARE(parse_integer("+1"), 1);
        for (const char* text : {"+-1", "1x", "9223372036854775808"}) QVERIFY2(!parse_integer(text), text);
    }
    void lists_of_hosts_and_replicas_have_a_fixed_syntax() {
        const ConfigDefinition& hosts = *find_broker_config("max.connections.per.ip.overrides");
        QVERIFY(validate_value(hosts, "az-AZ.09:1, ::1:2,,"));
        for (const char* text : {"a/:1", "a@:1", "a[:1", "a{:1", "a:b", "1"})
            QVERIFY2(!validate_value(hosts, text), text);

        const ConfigDefinition& replicas = *find_topic_config("leader.replication.throttled.replicas");
        QVERIFY(validate_value(replicas, "0:9,,1:2"));
        for (const char* text : {"1", ":1", "1:", "a:1", "1:-1", "*,1:1"})
            QVERIFY2(!validate_value(replicas, text), text);

        QCOMPARE(parse_list(" b,a,,b "), std::vector<std::string_view>({"b", "a"}));
    }
    void unusable_stored_values_fall_back_to_safe_ones() {
        const StaticConfig config{
            {"num.io.threads", "x"},     {"delete.topic.enable", "x"},
            {"log.roll.hours", "x"},     {"log.cleanup.policy", "x"},
            {"log.segment.bytes", "-5"}, {"log.retention.hours", "9223372036854775807"}};
        const ConfigLayers layers{.static_broker = &config};
        QCOMPARE(broker_integer("num.io.threads", layers), 8);
        QVERIFY(broker_boolean("delete.topic.enable", layers));
        QCOMPARE(effective_topic_config(layers), EffectiveTopicConfig{.retention_ms = INT64_MAX});
    }
    void every_compression_type_and_cleanup_policy_is_recognized() {
        for (int type = 0; const char* name : {"uncompressed", "gzip", "snappy", "lz4", "zstd", "producer"}) {
            const ClusterImage::Configs topic{{"compression.type", name}};
            QCOMPARE(effective_topic_config({.topic = &topic}).compression_type, CompressionType(type++));
        }

        const StaticConfig broker{{"log.cleanup.policy", "compact"}};
        for (const std::string_view policy : {"", "delete", "compact", "delete,compact"}) {
            const ClusterImage::Configs topic{{"cleanup.policy", std::string(policy)}};
            const auto config = effective_topic_config({.topic = &topic, .static_broker = &broker});
            QCOMPARE(config.cleanup_delete, policy.starts_with("delete"));
            QCOMPARE(config.cleanup_compact, policy.ends_with("compact"));
        }
    }
    void constraints_between_broker_configs_hold_at_their_limits() {
        struct Limit {
            const char* key;
            int valid, invalid;
            StaticConfig config;
        };

        for (Limit limit : std::initializer_list<Limit>{
                 {"group.consumer.session.timeout.ms",
                  5001,
                  5000,
                  {{"group.consumer.min.session.timeout.ms", "1"}}},
                 {"connections.max.idle.ms", 101, 100},
                 {"connections.max.idle.ms", -1, 0},
                 {"queued.max.request.bytes", 0, 1},
                 {"queued.max.request.bytes", 104'857'600, 104'857'599},
                 {"log.cleaner.dedupe.buffer.size", 1'048'577, 1'048'576},
                 {"compression.gzip.level", 1, 0},
                 {"compression.gzip.level", 9, 10},
                 {"group.consumer.session.timeout.ms", 60'000, 60'001},
                 {"max.connections.per.ip", 1, 0},
                 {"max.connections.per.ip", 0, -1, {{"max.connections.per.ip.overrides", "a:1"}}}}) {
            for (const int value : {limit.valid, limit.invalid}) {
                limit.config[limit.key] = std::to_string(value);
                FOR_CASE(limit.key, QCOMPARE(validate_static_broker_configs(limit.config).has_value(),
                                             value == limit.valid));
            }
        }

        for (const int threads : {3, 4, 16, 17}) {
            QCOMPARE(validate_dynamic_broker_configs({{"num.io.threads", std::to_string(threads)}}, {}, true)
                         .has_value(),
                     threads == 4 || threads == 16);
        }
    }
    void only_connection_limits_of_a_listener_can_be_cluster_wide() {
        for (const auto& [key, cluster_wide] : {std::pair("listener.name.a.max.connections", true),
                                                {"listener.name.a.ssl.key.password", false},
                                                {"listener.name.plugin", true},
                                                {"zz.plugin", true}}) {
            QVERIFY2(validate_dynamic_broker_configs({{key, "1"}}, {}, true), key);
            QCOMPARE(validate_dynamic_broker_configs({{key, "1"}}, {}, false).has_value(), cluster_wide);
        }
    }
    void a_listener_key_has_the_rules_of_its_base_key() {
        QVERIFY(validate_static_broker_configs({{"listener.name.a.max.connections", "1"}}));
        QVERIFY(!validate_static_broker_configs({{"listener.name.a.max.connections", "x"}}));
        QVERIFY(!validate_topic_configs({{"listener.name.a.retention.ms", "1"}}));
    }

    void whitespace_around_a_value_is_ignored() {
        const ClusterImage::Configs topic{{"compression.type", "gzip "},
                                          {"message.timestamp.type", " LogAppendTime"}};
        QVERIFY(validate_topic_configs(topic));
        const auto config = effective_topic_config({.topic = &topic});
        QCOMPARE(int(config.log_append_time) + int(config.compression_type == CompressionType::gzip), 2);
    }
};

RIPARIUM_TEST(ConfigParsingTest)
#include "config_parsing_test.moc"
