#include "cluster_fixture.h"
#include "kafka/metadata/metadata_api.h"
#include "kafka/metadata/record_versions.h"
#include "support/test_program.h"

#include <algorithm>
#include <fmt/format.h>

using namespace test;
using kafka::ErrorCode;

namespace {

struct Change {
    std::string key;
    std::int8_t operation = 0;
    std::optional<std::string> value;
};

wire::IncrementalAlterConfigsResponse::AlterConfigsResourceResponse
alter(Cluster& cluster, std::int8_t type, const std::string& name, std::vector<Change> changes) {
    wire::IncrementalAlterConfigsRequest r;
    auto& resource = r.resources.emplace_back();
    resource.resource_type = type;
    resource.resource_name = name;
    for (const Change& change : changes) {
        auto& config = resource.configs.emplace_back();
        config.name = change.key;
        config.config_operation = change.operation;
        config.value = change.value;
    }

    return cluster.commit(cluster.core.incremental_alter_configs(r)).responses.at(0);
}

std::string override_of(const Cluster& cluster, const std::string& topic, const std::string& key) {
    const auto& configs = cluster.image().configs_of(ConfigResourceType::topic, topic);
    const auto found = configs.find(key);
    return found == configs.end() ? "" : found->second;
}

wire::DescribeConfigsResponse::DescribeConfigsResourceResult
described(const Cluster& cluster, std::int8_t type, const std::string& name, const std::string& key,
          const StaticConfig& static_config = {}) {
    wire::DescribeConfigsRequest r;
    r.include_synonyms = true;
    r.include_documentation = true;
    auto& resource = r.resources.emplace_back();
    resource.resource_type = type;
    resource.resource_name = name;
    resource.configuration_keys = std::vector{key};

    return describe_configs(cluster.image(), r, BrokerId(1), static_config).results.at(0).configs.at(0);
}

/// DescribeConfigs for one broker, or for the cluster-wide defaults if `name` is empty.
std::map<std::string, wire::DescribeConfigsResponse::DescribeConfigsResourceResult>
described_broker(const Cluster& cluster, const std::string& name, const StaticConfig& own = {}) {
    wire::DescribeConfigsRequest r;
    r.include_synonyms = true;
    auto& resource = r.resources.emplace_back();
    resource.resource_type = 4;
    resource.resource_name = name;

    std::map<std::string, wire::DescribeConfigsResponse::DescribeConfigsResourceResult> keys;
    auto response = describe_configs(cluster.image(), r, BrokerId(1), own);
    for (auto& entry : response.results.at(0).configs) keys.emplace(entry.name, std::move(entry));
    return keys;
}

} // namespace

class ConfigsTest : public QObject {
    Q_OBJECT
private slots:
    void tables_are_sorted_and_every_default_is_valid() {
        for (const auto definitions : {topic_config_definitions(), broker_config_definitions()}) {
            QVERIFY(std::is_sorted(definitions.begin(), definitions.end(),
                                   [](const auto& a, const auto& b) { return a.name < b.name; }));

            for (const ConfigDefinition& d : definitions) {
                QVERIFY2(!d.documentation.empty() && d.documentation.ends_with('.'),
                         std::string(d.name).c_str());
                if (!d.default_value) continue;
                const auto ok = validate_value(d, *d.default_value);
                QVERIFY(ok);
            }
        }

        QCOMPARE(topic_config_definitions().size(), std::size_t{33});
        QCOMPARE_NE(find_topic_config("retention.ms"), nullptr);
        QCOMPARE(find_topic_config("retention"), nullptr);
    }
    void every_topic_key_has_the_default_of_its_broker_key() {
        for (const ConfigDefinition& d : topic_config_definitions()) {
            const auto resolved = resolve_topic_config(d, {});
            FOR_CASE(d.name, QCOMPARE(resolved.value, d.default_value));
            QCOMPARE(resolved.source, ConfigSource::default_value);
            for (const BrokerSynonym& s : d.synonyms)
                QVERIFY2(find_broker_config(s.name) != nullptr, std::string(s.name).c_str());
        }
    }
    void the_typed_config_starts_from_the_same_defaults() {
        // Setting every key to its default must give the default-constructed config.
        ClusterImage::Configs all;
        for (const ConfigDefinition& d : topic_config_definitions())
            all[std::string(d.name)] = *d.default_value;
        ConfigLayers layers;
        layers.topic = &all;
        QCOMPARE(effective_topic_config(layers), EffectiveTopicConfig{});
        QCOMPARE(effective_topic_config({}), EffectiveTopicConfig{});
    }
    void appending_beyond_the_maximum_value_size_is_rejected() {
        Cluster cluster;
        cluster.create("orders");

        const std::string key = "leader.replication.throttled.replicas";
        const auto append = [&](int broker) {
            std::string replicas = fmt::format("0:{}", broker);
            for (int partition = 1; partition < 3000; ++partition)
                replicas += fmt::format(",{}:{}", partition, broker);
            return static_cast<ErrorCode>(alter(cluster, 2, "orders", {{key, 2, replicas}}).error_code);
        };

        QCOMPARE(append(1), ErrorCode::none);
        const std::string before = override_of(cluster, "orders", key);
        QCOMPARE(append(2), ErrorCode::invalid_config);
        QCOMPARE(override_of(cluster, "orders", key), before);
    }
    void the_typed_config_applies_every_override() {
        const ClusterImage::Configs set{
            {"cleanup.policy", "compact"},         {"retention.ms", "1"},
            {"segment.bytes", "2000000"},          {"compression.type", "zstd"},
            {"compression.zstd.level", "7"},       {"message.timestamp.type", "LogAppendTime"},
            {"min.cleanable.dirty.ratio", "0.25"}, {"preallocate", "true"},
            {"max.message.bytes", "not a number"}};
        ConfigLayers layers;
        layers.topic = &set;

        EffectiveTopicConfig expected;
        expected.cleanup_delete = false;
        expected.cleanup_compact = true;
        expected.retention_ms = 1;
        expected.segment_bytes = 2'000'000;
        expected.compression_type = CompressionType::zstd;
        expected.zstd_level = 7;
        expected.log_append_time = true;
        expected.min_cleanable_dirty_ratio = 0.25;
        expected.preallocate = true;

        QCOMPARE(effective_topic_config(layers), expected);
    }
    void invalid_values_are_rejected_with_kafkas_messages_data() {
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("message");

        const auto row = [](QString key, QString value, QString message) {
            QTest::newRow(qPrintable(key + "=" + value)) << key << value << message;
        };

        row("retention.ms", "x", "Invalid value x for configuration retention.ms: Not a number of type LONG");
        row("retention.ms", "-2",
            "Invalid value -2 for configuration retention.ms: Value must be at least -1");
        row("segment.bytes", "3000000000",
            "Invalid value 3000000000 for configuration segment.bytes: Not a number of type INT");
        row("segment.bytes", "14",
            "Invalid value 14 for configuration segment.bytes: Value must be at least 1048576");
        row("min.cleanable.dirty.ratio", "1.5",
            "Invalid value 1.5 for configuration min.cleanable.dirty.ratio: Value must be no more than 1");
        row("preallocate", "yes",
            "Invalid value yes for configuration preallocate: Expected value to be either true or false");
        row("compression.gzip.level", "0",
            "Invalid value 0 for configuration compression.gzip.level: Value must be between 1 and 9 or "
            "equal to -1");
        row("compression.gzip.level", "-1", "");
        row("cleanup.policy", "delete,shred",
            "Invalid value shred for configuration cleanup.policy: String must be one of: compact, delete");
        row("cleanup.policy", "delete,delete", "");
        row("cleanup.policy", "delete,", "Configuration 'cleanup.policy' values must not be empty.");
        row("cleanup.policy", "", "");
        row("leader.replication.throttled.replicas", "0:1,2:3", "");
        row("leader.replication.throttled.replicas", "*", "");
        row("retention.ms", " 7 ", "");
        row("preallocate", "TRUE", "");
        row("retention.ms", "", "Invalid value  for configuration retention.ms: Not a number of type LONG");
        row("retention.ms", "99999999999999999999",
            "Invalid value 99999999999999999999 for configuration retention.ms: Not a number of type LONG");
    }
    void invalid_values_are_rejected_with_kafkas_messages() {
        QFETCH(QString, key);
        QFETCH(QString, value);
        QFETCH(QString, message);
        const auto* definition = find_topic_config(key.toStdString());
        QCOMPARE_NE(definition, nullptr);
        const auto ok = validate_value(*definition, value.toStdString());
        QCOMPARE(ok ? QString() : QString::fromStdString(ok.error().detail), message);
    }
    void config_sources_apply_in_kafkas_order_of_precedence() {
        Cluster cluster;
        cluster.create("orders");
        const StaticConfig broker{{"log.retention.hours", "24"}};
        const auto value = [&] {
            const auto e = described(cluster, 2, "orders", "retention.ms", broker);
            return std::pair(*e.value, int{e.config_source});
        };
        QCOMPARE(value(), (std::pair<std::string, int>("86400000", 4)));
        QCOMPARE(alter(cluster, 4, "", {{"log.retention.ms", 0, "5000"}}).error_code, code(ErrorCode::none));
        QCOMPARE(value(), (std::pair<std::string, int>("5000", 3)));
        QCOMPARE(alter(cluster, 4, "1", {{"log.retention.ms", 0, "6000"}}).error_code, code(ErrorCode::none));
        QCOMPARE(value(), (std::pair<std::string, int>("6000", 2)));
        QCOMPARE(alter(cluster, 2, "orders", {{"retention.ms", 0, "7000"}}).error_code,
                 code(ErrorCode::none));
        QCOMPARE(value(), (std::pair<std::string, int>("7000", 1)));

        const auto entry = described(cluster, 2, "orders", "retention.ms", broker);
        std::vector<std::pair<std::string, int>> synonyms;
        for (const auto& s : entry.synonyms) synonyms.emplace_back(s.name + "=" + *s.value, s.source);
        QCOMPARE(synonyms, (std::vector<std::pair<std::string, int>>{{"retention.ms=7000", 1},
                                                                     {"log.retention.ms=6000", 2},
                                                                     {"log.retention.ms=5000", 3},
                                                                     {"log.retention.hours=24", 4},
                                                                     {"log.retention.hours=168", 5}}));
        QVERIFY(entry.documentation);
        QCOMPARE(entry.config_type, std::int8_t{5});
        const auto config =
            effective_topic_config(config_layers(cluster.image(), BrokerId(1), broker, "orders"));
        QCOMPARE(config.retention_ms, std::int64_t{7000});
    }
    void unlimited_retention_in_hours_stays_unlimited_in_milliseconds() {
        const StaticConfig broker{{"log.retention.hours", "-1"}};
        ConfigLayers layers;
        layers.static_broker = &broker;
        QCOMPARE(effective_topic_config(layers).retention_ms, std::int64_t{-1});
    }
    void a_broker_lists_every_key_of_kafka_and_hides_passwords() {
        Cluster cluster;
        const StaticConfig own{{"ssl.key.password", "hunter2"}, {"node.id", "1"}, {"super.users", "User:a"}};

        const auto keys = described_broker(cluster, "1", own);
        QCOMPARE(keys.size(), std::size_t{340 + 1}); // super.users is listed because it is set.
        QVERIFY(!keys.at("ssl.key.password").value);
        QVERIFY(keys.at("ssl.key.password").is_sensitive);
        QVERIFY(keys.at("node.id").read_only);
        QCOMPARE(keys.at("node.id").value, std::optional<std::string>("1"));
        QCOMPARE(keys.at("node.id").config_source, std::int8_t{4});
    }
    void a_broker_config_lists_its_synonyms() {
        Cluster cluster;
        const StaticConfig day{{"log.retention.hours", "24"}};

        const auto synonyms = [&](const char* key) {
            std::string all;
            const auto keys = described_broker(cluster, "1", day);
            for (const auto& s : keys.at(key).synonyms)
                all += fmt::format("{}={}:{} ", s.name, *s.value, s.source);
            return all;
        };

        // Recorded from Apache Kafka 4.3.1.
        QCOMPARE(synonyms("log.retention.hours"),
                 std::string("log.retention.hours=24:4 log.retention.hours=168:5 "));
        QCOMPARE(synonyms("log.retention.ms"), std::string());

        QCOMPARE(alter(cluster, 4, "1", {{"log.retention.ms", 0, "3600000"}}).error_code,
                 code(ErrorCode::none));
        QCOMPARE(
            synonyms("log.retention.ms"),
            std::string("log.retention.ms=3600000:2 log.retention.hours=24:4 log.retention.hours=168:5 "));
        QCOMPARE(synonyms("log.retention.hours"),
                 std::string("log.retention.hours=24:4 log.retention.hours=168:5 "));
    }
    void plugin_and_listener_configs_are_stored_and_described() {
        Cluster cluster;
        QCOMPARE(alter(cluster, 4, "1",
                       {{"my.plug.in", 0, "secret"}, {"listener.name.plaintext.max.connections", 0, "5"}})
                     .error_code,
                 code(ErrorCode::none));

        const auto keys = described_broker(cluster, "1");
        QVERIFY(keys.at("my.plug.in").is_sensitive);
        QVERIFY(!keys.at("my.plug.in").value);
        QCOMPARE(keys.at("my.plug.in").config_type, std::int8_t{0});

        const auto& listener = keys.at("listener.name.plaintext.max.connections");
        QCOMPARE(listener.value, std::optional<std::string>("5"));
        QCOMPARE(listener.config_type, std::int8_t{3});
    }
    void read_only_configs_cannot_be_altered() {
        Cluster cluster;
        for (const ConfigDefinition& key : broker_config_definitions()) {
            if (key.scope != DynamicScope::read_only) continue;

            const std::string name(key.name);
            for (const char* broker : {"1", ""}) {
                const auto response =
                    alter(cluster, 4, broker, {{name, 0, std::string(key.default_value.value_or("1"))}});
                QCOMPARE(response.error_code, code(ErrorCode::invalid_request));
                QCOMPARE(response.error_message.value_or(""),
                         "Cannot update these configs dynamically: [" + name + "]");
            }
        }

        VERIFY_EMPTY(cluster.image().configs_of(ConfigResourceType::broker, "1"));
    }
    void a_stored_invalid_config_does_not_block_other_changes() {
        Cluster cluster;
        ConfigRecord old;
        old.resource_type = 4;
        old.resource_name = "1";
        old.name = "log.dirs";
        old.value = "/elsewhere";
        cluster.write({versioned(std::move(old))});

        QCOMPARE(alter(cluster, 4, "1", {{"log.retention.ms", 0, "5"}}).error_code, code(ErrorCode::none));
        QCOMPARE(alter(cluster, 4, "1", {{"log.dirs", 0, "/again"}}).error_code,
                 code(ErrorCode::invalid_request));
        QCOMPARE(alter(cluster, 4, "1", {{"log.dirs", 1, {}}}).error_code, code(ErrorCode::none));
    }
    void the_cluster_default_lists_what_was_set() {
        Cluster cluster;
        wire::DescribeConfigsRequest r;
        r.resources.emplace_back().resource_type = 4;
        const auto result = describe_configs(cluster.image(), r, BrokerId(1), {}).results.at(0);
        QCOMPARE(result.configs.size(), std::size_t{1});
        QCOMPARE(result.configs[0].name, std::string("min.insync.replicas"));
        QCOMPARE(result.configs[0].config_source, std::int8_t{3});
    }
    void list_values_support_append_and_subtract() {
        Cluster cluster;
        cluster.create("t");

        const auto policy = [&](std::int8_t operation, const char* value) {
            const auto result = alter(cluster, 2, "t", {{"cleanup.policy", operation, value}});
            return std::pair(int{result.error_code}, override_of(cluster, "t", "cleanup.policy"));
        };

        QCOMPARE(policy(2, "compact"), (std::pair<int, std::string>(0, "delete,compact")));
        QCOMPARE(policy(2, "compact"), (std::pair<int, std::string>(0, "delete,compact")));
        QCOMPARE(policy(3, "delete"), (std::pair<int, std::string>(0, "compact")));
        QCOMPARE(policy(1, ""), (std::pair<int, std::string>(0, "")));
        QCOMPARE(alter(cluster, 2, "t", {{"retention.ms", 2, "1"}}).error_code,
                 code(ErrorCode::invalid_config));
    }
    void invalid_changes_are_rejected() {
        Cluster cluster;
        cluster.create("t");

        QCOMPARE(alter(cluster, 2, "t", {{"retention.ms", 0, "1"}, {"retention.ms", 1, {}}}).error_code,
                 code(ErrorCode::invalid_request));
        QCOMPARE(alter(cluster, 2, "", {{"retention.ms", 0, "1"}}).error_code,
                 code(ErrorCode::invalid_request));
        QCOMPARE(alter(cluster, 2, "a b", {{"retention.ms", 0, "1"}}).error_code,
                 code(ErrorCode::invalid_topic_exception));
        QCOMPARE(alter(cluster, 64, "odd", {{"x", 0, "1"}}).error_code, code(ErrorCode::invalid_request));

        QCOMPARE(alter(cluster, 4, "99", {{"log.retention.ms", 0, "1"}}).error_code,
                 code(ErrorCode::broker_id_not_registered));
        QCOMPARE(alter(cluster, 4, "one", {{"log.retention.ms", 0, "1"}}).error_code,
                 code(ErrorCode::invalid_request));
        QCOMPARE(alter(cluster, 4, "1", {{"node.id", 0, "7"}}).error_code, code(ErrorCode::invalid_request));
        QCOMPARE(alter(cluster, 4, "", {{"listeners", 0, "PLAINTEXT://:1"}}).error_code,
                 code(ErrorCode::invalid_request));
        QCOMPARE(alter(cluster, 4, "", {{"log.retention.ms", 0, "x"}}).error_code,
                 code(ErrorCode::invalid_request));

        QCOMPARE(
            alter(cluster, 2, "t", {{"min.compaction.lag.ms", 0, "9"}, {"max.compaction.lag.ms", 0, "8"}})
                .error_code,
            code(ErrorCode::invalid_config));
        VERIFY_EMPTY(cluster.image().configs_of(ConfigResourceType::topic, "t"));
    }
    void alter_configs_replaces_every_override() {
        Cluster cluster;
        cluster.create("t", 1, 1, {{"retention.ms", "1"}, {"segment.ms", "2"}});

        wire::AlterConfigsRequest r;
        auto& resource = r.resources.emplace_back();
        resource.resource_type = 2;
        resource.resource_name = "t";
        auto& config = resource.configs.emplace_back();
        config.name = "segment.ms";
        config.value = "3";

        QCOMPARE(cluster.commit(cluster.core.alter_configs(r)).responses.at(0).error_code,
                 code(ErrorCode::none));
        QCOMPARE(override_of(cluster, "t", "segment.ms"), std::string("3"));
        QCOMPARE(override_of(cluster, "t", "retention.ms"), std::string());
        QCOMPARE(cluster.delta.changed_configs.size(), std::size_t{1});

        r.validate_only = true;
        resource.configs.clear();
        VERIFY_EMPTY(cluster.core.alter_configs(r).records);
    }
    void min_insync_replicas_must_stay_cluster_wide() {
        Cluster cluster;
        QCOMPARE(alter(cluster, 4, "", {{"min.insync.replicas", 1, {}}}).error_code,
                 code(ErrorCode::invalid_config));
        QCOMPARE(alter(cluster, 4, "1", {{"min.insync.replicas", 0, "2"}}).error_code,
                 code(ErrorCode::invalid_config));
        QCOMPARE(alter(cluster, 4, "", {{"min.insync.replicas", 0, "2"}}).error_code, code(ErrorCode::none));
    }
    void static_broker_configs_are_validated() {
        QVERIFY(validate_static_broker_configs({{"log.retention.hours", "24"}}));
        QVERIFY(validate_static_broker_configs({{"listener.name.plaintext.max.connections", "7"}}));
        QVERIFY(validate_static_broker_configs({{"max.connections.per.ip.overrides", "Db-1.Example:5"}}));

        QCOMPARE(validate_static_broker_configs({{"node.id", "1"}}).error().detail,
                 std::string("node.id is derived from the cluster's layout and cannot be set"));
        QVERIFY(!validate_static_broker_configs({{"log.retention.hours", "a day"}}));
        QVERIFY(!validate_static_broker_configs({{"listener.name.a.b=x\nlisteners", "PLAINTEXT://:1"}}));
        QCOMPARE(validate_static_broker_configs({{"log.retension.hours", "24"}}).error().detail,
                 std::string("Unknown broker config name: log.retension.hours"));
    }
    void each_occurrence_of_a_duplicate_resource_is_rejected() {
        Cluster cluster;
        cluster.create("t");

        wire::AlterConfigsRequest r;
        for (int i = 0; i < 2; ++i) {
            auto& resource = r.resources.emplace_back();
            resource.resource_type = 2;
            resource.resource_name = "t";
        }

        const auto result = cluster.core.alter_configs(r).response;
        QCOMPARE(result.responses.size(), std::size_t{2});
        for (const auto& response : result.responses)
            QCOMPARE(response.error_code, code(ErrorCode::invalid_request));
    }
    void only_a_change_of_min_isr_clears_the_elr_and_only_of_the_affected_topics() {
        Cluster cluster(3, {}, 2);
        cluster.kill_broker(3);
        const std::vector states{partition_state({1, 2}, 1, {1}, {2}),
                                 partition_state({1, 2}, 1, {1}, {}, {2}),
                                 partition_state({1, 3}, -1, {}, {3}), partition_state({1, 3}, -1, {})};
        for (const char* name : {"a", "b"}) cluster.put_topic(name, states);

        const auto unchanged = [&](const char* name) {
            return cluster.image().topic(name)->partitions == states;
        };
        const auto cleared = [&](const char* name) {
            const auto& p = cluster.image().topic(name)->partitions;
            return p[0].elr.empty() && p[1].last_known_elr.empty() && p[2].elr.empty() &&
                   p[2].last_known_elr == ids({3}) && p[3] == states[3];
        };

        cluster.put_config(ConfigResourceType::topic, "a", "min.insync.replicas", "2");
        alter(cluster, 2, "a", {{"min.insync.replicas", 0, "2"}});
        VERIFY_EMPTY(cluster.delta);

        alter(cluster, 2, "b", {{"retention.ms", 0, "1"}});
        alter(cluster, 2, "a", {{"min.insync.replicas", 1}});
        QVERIFY(cleared("a"));
        QVERIFY(unchanged("b"));

        alter(cluster, 4, "", {{"min.insync.replicas", 0, "1"}});
        QVERIFY(cleared("b"));
    }
    void a_broker_resource_names_a_registered_node() {
        Cluster cluster(1);
        cluster.write({versioned(RegisterControllerRecord())}); // Its id is 0.
        for (const auto& [name, error] : {std::pair("0", ErrorCode::none),
                                          {"2147483647", ErrorCode::broker_id_not_registered},
                                          {"4294967297", ErrorCode::invalid_request},
                                          {"-1", ErrorCode::invalid_request},
                                          {"x", ErrorCode::invalid_request}})
            QCOMPARE(alter(cluster, 4, name, {{"num.io.threads", 0, "9"}}).error_code, code(error));
    }
    void only_lists_can_be_appended_to() {
        Cluster cluster(1);
        for (const char* key : {"plugin.key", "num.io.threads"})
            QCOMPARE(alter(cluster, 4, "1", {{key, 2, "8"}}).error_code, code(ErrorCode::invalid_config));
        QCOMPARE(alter(cluster, 16, "s", {{"metrics", 2, std::string(INT16_MAX, 'm')}}).error_code, 0);
    }
    void an_older_release_shows_only_its_own_keys_and_resources() {
        const StaticConfig config{{"riparium.kafka.version", "3.6.0"},
                                  {"group.share.max.size", "200"},
                                  {"plugin.key", "secret"},
                                  {"unstable.api.versions.enable", "false"}};
        Cluster cluster(1, config);

        const auto shown = described_broker(cluster, "1", config);
        VERIFY_NOT_CONTAINS(shown, "riparium.kafka.version");
        VERIFY_NOT_CONTAINS(shown, "group.share.max.size");
        VERIFY_CONTAINS(shown, "unstable.api.versions.enable");
        VERIFY_CONTAINS(shown, "log.message.format.version");

        const auto plugin = described(cluster, 4, "1", "plugin.key", config);
        QVERIFY(plugin.is_sensitive);
        QVERIFY(!plugin.value);
        QVERIFY(!plugin.synonyms.at(0).value);

        for (const std::int8_t type : {std::int8_t{16}, std::int8_t{32}}) {
            QCOMPARE(alter(cluster, type, "name", {}).error_code, code(ErrorCode::invalid_request));
            wire::DescribeConfigsRequest request;
            request.resources.emplace_back().resource_type = type;
            QCOMPARE_NE(describe_configs(cluster.image(), request, BrokerId(1), {}).results.at(0).error_code,
                        0);
            request.resources[0].resource_name = "name";
            QCOMPARE_NE(
                describe_configs(cluster.image(), request, BrokerId(1), config).results.at(0).error_code, 0);
        }
    }
    void a_topic_key_that_an_upgrade_removed_is_dropped_by_the_next_change() {
        Cluster cluster(1);
        cluster.create("t");
        cluster.put_config(ConfigResourceType::topic, "t", "message.format.version", "3.0");
        QCOMPARE(alter(cluster, 2, "t", {{"retention.ms", 0, "1"}}).error_code, 0);
        QCOMPARE(override_of(cluster, "t", "message.format.version"), "");
    }
    void plugin_keys_survive_later_changes_of_a_broker() {
        Cluster cluster(1);
        for (const char* key : {"plugin.a", "plugin.b"}) alter(cluster, 4, "1", {{key, 0, "x"}});
        QCOMPARE(cluster.image().configs_of(ConfigResourceType::broker, "1").size(), 2U);
    }
};

RIPARIUM_TEST(ConfigsTest)
#include "configs_test.moc"
