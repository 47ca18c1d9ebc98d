// Configs of groups and client metrics subscriptions. These resources exist once they have a config.

#include "cluster_fixture.h"
#include "kafka/metadata/metadata_api.h"
#include "support/test_program.h"

using namespace test;
using kafka::ErrorCode;

namespace {

constexpr auto one_group = ConfigResourceType::group;
constexpr auto metrics = ConfigResourceType::client_metrics;

ErrorCode set(Cluster& cluster, ConfigResourceType type, const std::string& name, const std::string& key,
              const std::optional<std::string>& value) {
    wire::IncrementalAlterConfigsRequest request;
    auto& resource = request.resources.emplace_back();
    resource.resource_type = static_cast<std::int8_t>(type);
    resource.resource_name = name;

    auto& config = resource.configs.emplace_back();
    config.name = key;
    config.config_operation = value ? 0 : 1;
    config.value = value;

    const auto response = cluster.commit(cluster.core.incremental_alter_configs(request));
    return static_cast<ErrorCode>(response.responses.at(0).error_code);
}

/// Maps each key to "value source".
std::map<std::string, std::string> described(const Cluster& cluster, ConfigResourceType type,
                                             const std::string& name) {
    wire::DescribeConfigsRequest request;
    auto& resource = request.resources.emplace_back();
    resource.resource_type = static_cast<std::int8_t>(type);
    resource.resource_name = name;

    std::map<std::string, std::string> all;
    const auto response = describe_configs(cluster.image(), request, BrokerId(1), {});
    for (const auto& config : response.results.at(0).configs)
        all[config.name] = fmt::format("{} {}", config.value.value_or("null"), config.config_source);
    return all;
}

std::vector<std::string> listed(const Cluster& cluster, std::vector<std::int8_t> types,
                                std::int16_t version) {
    wire::ListConfigResourcesRequest request;
    request.resource_types = std::move(types);
    std::vector<std::string> names;
    for (const auto& resource : list_config_resources(cluster.image(), request, version).config_resources)
        names.push_back(fmt::format("{} {}", resource.resource_type, resource.resource_name));
    return names;
}

} // namespace

class ResourceConfigsTest : public QObject {
    Q_OBJECT
private slots:
    void group_configs_override_the_broker_defaults() {
        Cluster cluster;
        const std::string key = "consumer.session.timeout.ms";
        QCOMPARE(described(cluster, one_group, "readers").at(key), "45000 5");

        QCOMPARE(set(cluster, one_group, "readers", key, "50000"), ErrorCode::none);
        QCOMPARE(described(cluster, one_group, "readers").at(key), "50000 8");
        QCOMPARE(described(cluster, one_group, "writers").at(key), "45000 5");

        QCOMPARE(set(cluster, one_group, "readers", key, "60001"),
                 ErrorCode::invalid_config); // Above the broker's maximum.
        QCOMPARE(set(cluster, one_group, "readers", key, "44999"), ErrorCode::invalid_config);
        QCOMPARE(set(cluster, one_group, "readers", "retention.ms", "1"), ErrorCode::invalid_config);
        QCOMPARE(set(cluster, one_group, "", key, "50000"), ErrorCode::invalid_request);

        QCOMPARE(set(cluster, one_group, "readers", key, {}), ErrorCode::none);
        VERIFY_EMPTY(cluster.image().configs_of(one_group, "readers"));
    }

    void streams_group_configs_stay_within_the_bounds_of_the_broker() {
        Cluster cluster;
        QCOMPARE(set(cluster, one_group, "app", "streams.num.standby.replicas", "2"), ErrorCode::none);
        QCOMPARE(set(cluster, one_group, "app", "streams.num.standby.replicas", "3"),
                 ErrorCode::invalid_config);
        QCOMPARE(set(cluster, one_group, "app", "streams.initial.rebalance.delay.ms", "0"), ErrorCode::none);
        QCOMPARE(set(cluster, one_group, "app", "streams.session.timeout.ms", "1"),
                 ErrorCode::invalid_config);
    }

    void client_metrics_subscriptions_are_validated_and_described() {
        Cluster cluster;
        QCOMPARE(set(cluster, metrics, "all", "interval.ms", "1000"), ErrorCode::none);

        QCOMPARE(set(cluster, metrics, "all", "interval.ms", "99"), ErrorCode::invalid_request);
        QCOMPARE(set(cluster, metrics, "all", "colour", "red"), ErrorCode::invalid_request);
        QCOMPARE(set(cluster, metrics, "all", "match", "client_id=app.*, client_source_port=9"),
                 ErrorCode::none);
        for (const char* invalid : {"client_id", "client_id=", "colour=red", "client_id=a=b"})
            QCOMPARE(set(cluster, metrics, "all", "match", invalid), ErrorCode::invalid_config);

        QCOMPARE(described(cluster, metrics, "all").at("interval.ms"), "1000 7");
        QCOMPARE(described(cluster, metrics, "all").at("metrics"), " 5");
    }

    void config_resources_are_listed_by_type() {
        Cluster cluster(2);
        cluster.create("t");
        QCOMPARE(set(cluster, metrics, "all", "interval.ms", "1000"), ErrorCode::none);
        QCOMPARE(set(cluster, one_group, "readers", "consumer.session.timeout.ms", "50000"), ErrorCode::none);

        using Names = std::vector<std::string>;
        QCOMPARE(listed(cluster, {}, 0), (Names{"16 all"}));
        QCOMPARE(listed(cluster, {16, 32}, 1), (Names{"16 all", "32 readers"}));
        QCOMPARE(listed(cluster, {2, 4}, 1), (Names{"4 1", "4 2", "2 t"}));
        QCOMPARE(listed(cluster, {}, 1).size(), std::size_t{7});
    }
    void intervals_and_timeouts_are_limited_inclusively() {
        for (const int excess : {0, 1}) {
            for (const int ms : {45'000 - excess, 60'000 + excess}) {
                QCOMPARE(!validate_group_configs({{"consumer.session.timeout.ms", std::to_string(ms)}}, {}),
                         excess > 0);
            }
            for (const int ms : {100 - excess, 3'600'000 + excess})
                QCOMPARE(!validate_client_metrics_configs({{"interval.ms", std::to_string(ms)}}), excess > 0);

            const StaticConfig broker{
                {"group.share.min.session.timeout.ms", "1"}}; // Heartbeats are 5 s apart.
            QCOMPARE(!validate_group_configs({{"share.session.timeout.ms", std::to_string(5001 - excess)}},
                                             {.static_broker = &broker}),
                     excess > 0);
        }
    }
    void a_client_pattern_is_one_known_property_and_one_expression() {
        for (const char* pattern : {"client_id", "client_id=", "=a", "client_id=a=b", "color=a"})
            QVERIFY2(!validate_client_metrics_configs({{"match", pattern}}), pattern);
    }
};

RIPARIUM_TEST(ResourceConfigsTest)
#include "resource_configs_test.moc"
