#include "kafka/metadata/configs/tiered_configs.h"

#include "cluster_fixture.h"
#include "kafka/metadata/kafka_release.h"
#include "support/test_program.h"

using namespace test;

namespace {

/// A controller with tiered storage and the tiered topic "t". Requests return their error message.
class TieredController : public Cluster {
public:
    using Values = std::map<std::string, std::string>;

    explicit TieredController(StaticConfig config = {}) : Cluster(1, with_tiering(std::move(config))) {
        create("t", 1, 1, {{"remote.storage.enable", "true"}});
    }
    QString create_tiered(Values configs, const std::string& name = {}) {
        configs["remote.storage.enable"] = "true";
        return message_of(create(name.empty() ? std::to_string(next.value) : name, 1, 1, configs));
    }
    /// An empty value deletes the key. An empty topic means the brokers' defaults.
    QString alter(const Values& changes, const std::string& topic = "t") {
        auto request = request_for<wire::IncrementalAlterConfigsRequest>(changes, topic);
        for (auto& config : request.resources[0].configs)
            if (config.value->empty()) config.config_operation = 1;
        return message_of(commit(core.incremental_alter_configs(request)).responses.at(0));
    }
    QString replace(const Values& configs) {
        return message_of(
            commit(core.alter_configs(request_for<wire::AlterConfigsRequest>(configs, "t"))).responses.at(0));
    }
    EffectiveTopicConfig effective() const {
        return effective_topic_config(config_layers(image(), BrokerId(1), {}, "t"));
    }

private:
    static StaticConfig with_tiering(StaticConfig config) {
        config["remote.log.storage.system.enable"] = "true";
        return config;
    }
    template <class Request>
    static Request request_for(const Values& configs, const std::string& topic) {
        Request request;
        auto& resource = request.resources.emplace_back();
        resource.resource_type =
            static_cast<std::int8_t>(topic.empty() ? ConfigResourceType::broker : ConfigResourceType::topic);
        resource.resource_name = topic;

        for (const auto& [key, value] : configs) {
            auto& config = resource.configs.emplace_back();
            config.name = key;
            config.value = value;
        }
        return request;
    }
    template <class Result>
    static QString message_of(const Result& result) {
        return QString::fromStdString(result.error_code == 0 ? "" : result.error_message.value_or("error"));
    }
};

} // namespace

class TieredConfigsTest : public QObject {
    Q_OBJECT
private slots:
    void local_retention_cannot_exceed_the_total() {
        TieredController cluster;
        QCOMPARE(cluster.create_tiered({{"local.retention.ms", "604800001"}}),
                 "Invalid value 604800001 for configuration local.retention.ms: Value must not be more than "
                 "retention.ms property value: 604800000");
        QCOMPARE(cluster.alter({{"local.retention.bytes", "-1"}, {"retention.bytes", "5"}}),
                 "Invalid value -1 for configuration local.retention.bytes: Value must not be -1 as "
                 "retention.bytes value is set as 5.");

        QCOMPARE(cluster.alter({{"local.retention.ms", "604800000"}, {"local.retention.bytes", "-1"}}), "");
        QCOMPARE(cluster.create("plain", 1, 1, {{"local.retention.ms", "-1"}}).error_code, 0);
    }

    void the_brokers_supply_the_default_local_retention() {
        TieredController cluster;
        VERIFY_CONTAINS(cluster.alter({{"log.local.retention.ms", "-1"}}, ""), "as log.retention.ms value");
        QCOMPARE(cluster.alter({{"log.local.retention.ms", "10"}}, ""), "");
        QCOMPARE(cluster.effective().local_retention_ms, 10);
        VERIFY_STARTS_WITH(cluster.alter({{"retention.ms", "9"}}), "Invalid value 10 ");
    }

    void a_tiered_topic_is_never_compacted() {
        TieredController cluster;
        VERIFY_CONTAINS(cluster.alter({{"cleanup.policy", "delete,compact"}}), "only supports");
        QCOMPARE(cluster.create_tiered({{"cleanup.policy", ""}}), "");
        QCOMPARE(cluster.alter({{"log.cleanup.policy", "compact"}}, ""), "");
        QVERIFY(cluster.effective().remote_storage_enable);
        QVERIFY(!cluster.effective().cleanup_compact);
        VERIFY_CONTAINS(cluster.create_tiered({}), "only supports");
    }

    void internal_topics_are_never_tiered() {
        TieredController cluster;
        for (const char* name : {"__share_group_state", "__remote_log_metadata"})
            VERIFY_CONTAINS(cluster.create_tiered({}, name), "internal topic");
    }

    void copying_stops_only_with_equal_retentions() {
        TieredController cluster;
        VERIFY_CONTAINS(cluster.alter({{"remote.log.copy.disable", "true"}, {"local.retention.ms", "1"}}),
                        "`local.retention.ms` and `retention.ms`");
        QCOMPARE(cluster.alter({{"remote.log.copy.disable", "true"}}), "");
        QVERIFY(cluster.effective().remote_log_copy_disable);
    }

    void every_way_to_turn_tiering_off_needs_delete_on_disable() {
        TieredController cluster;
        for (const QString& error : {cluster.alter({{"remote.storage.enable", "false"}}),
                                     cluster.alter({{"remote.storage.enable", ""}}), cluster.replace({})})
            VERIFY_ENDS_WITH(error, "remote.log.delete.on.disable=true`.");
        VERIFY_STARTS_WITH(cluster.replace({{"remote.log.msk.disable.policy", "Delete"}}), "Unknown");
        QCOMPARE(cluster.replace({{"remote.log.delete.on.disable", "true"}}), "");
        QCOMPARE(cluster.alter({{"remote.storage.enable", "true"}}), "");
    }

    void msk_turns_tiering_off_for_good() {
        for (const char* version : {"2.8.2.tiered", "3.6.0", "4.1.x.kraft"}) {
            TieredController cluster(StaticConfig{{std::string(kafka_version_key), version}});
            VERIFY_ENDS_WITH(cluster.replace({}), "remote.log.msk.disable.policy=Delete`.");

            QCOMPARE(cluster.replace({{"remote.log.msk.disable.policy", "Delete"}}), "");
            QCOMPARE(cluster.replace({}), "");
            VERIFY_CONTAINS(cluster.alter({{"remote.storage.enable", "true"}}), "cannot enable it again");
            VERIFY_CONTAINS(cluster.alter({{"cleanup.policy", "compact"}}), "does not support altering");

            cluster.remove("t");
            cluster.create("t");
            QCOMPARE(cluster.alter({{"remote.storage.enable", "true"}, {"cleanup.policy", "delete"}}), "");
        }
    }

    void the_minimums_of_msk_are_optional() {
        TieredController relaxed, strict(StaticConfig{{std::string(msk_tiered_limits_key), "true"}});
        const std::map<std::string, int> minimums{
            {"segment.bytes", 50'331'648}, {"segment.ms", 600'000}, {"retention.ms", 259'200'000}};

        for (const auto& [key, minimum] : minimums) {
            QCOMPARE(relaxed.alter({{key, std::to_string(minimum - 1)}}), "");
            VERIFY_CONTAINS(strict.alter({{key, std::to_string(minimum - 1)}}), "must be at least");
            QCOMPARE(strict.alter({{key, std::to_string(minimum)}}), "");
        }
        QCOMPARE(strict.alter({{"retention.ms", "-1"}}), "");
    }
    void a_retention_of_zero_is_a_limit() {
        TieredController cluster, strict(StaticConfig{{std::string(msk_tiered_limits_key), "true"}});
        VERIFY_CONTAINS(strict.alter({{"retention.ms", "0"}}), "must be at least");
        VERIFY_CONTAINS(cluster.alter({{"retention.ms", "0"}, {"local.retention.ms", "1"}}), "more than");
        QCOMPARE(
            cluster.alter(
                {{"retention.ms", "0"}, {"local.retention.ms", "0"}, {"remote.log.copy.disable", "true"}}),
            "");
    }

    void the_rules_apply_only_with_tiered_storage() {
        const StaticConfig config{{std::string(kafka_version_key), "3.6.0"},
                                  {"log.local.retention.ms", "-1"}};
        QVERIFY(validate_static_broker_configs(config));
        const ClusterImage::Configs before, after{{"cleanup.policy", "compact"}};
        QVERIFY(validate_tiering_change("t", &before, {.topic = &after, .static_broker = &config}));
    }

    void a_stored_excessive_local_retention_does_not_block_other_changes() {
        TieredController cluster;
        cluster.put_config(ConfigResourceType::broker, "", "log.local.retention.ms", "-1");
        QCOMPARE(cluster.alter({{"num.io.threads", "9"}}, ""), "");
    }
    void msk_fixes_the_cleanup_policy_but_allows_other_changes() {
        TieredController cluster(StaticConfig{{std::string(kafka_version_key), "3.6.0"}});
        for (const char* ms : {"1", "2"}) QCOMPARE(cluster.alter({{"local.retention.ms", ms}}), "");
        cluster.create("compacted", 1, 1, {{"cleanup.policy", "compact"}});
        VERIFY_CONTAINS(cluster.alter({{"cleanup.policy", "delete"}}, "compacted"),
                        "does not support altering");
        VERIFY_CONTAINS(
            cluster.replace({{"remote.log.msk.disable.policy", "Delete"}, {"cleanup.policy", "compact"}}),
            "does not support altering");
    }
};

RIPARIUM_TEST(TieredConfigsTest)
#include "tiered_configs_test.moc"
