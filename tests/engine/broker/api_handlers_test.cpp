#include "kafka/broker/api_handlers.h"
#include "kafka/controller/api_handlers.h"
#include "kafka/metadata/kafka_release.h"
#include "kafka/wire/api_table.h"
#include "support/test_program.h"

#include <algorithm>

class ApiHandlersTest : public QObject {
    Q_OBJECT
private slots:
    void handler_tables_are_sorted_by_api_key() {
        QVERIFY(
            std::ranges::is_sorted(broker::broker_apis(), {}, &node::ApiHandler<broker::BrokerContext>::key));
        QVERIFY(std::ranges::is_sorted(controller::controller_apis(), {},
                                       &node::ApiHandler<controller::Controller>::key));
        for (const auto& api : broker::broker_apis()) QVERIFY(node::find_api(broker::broker_apis(), api.key));
        QVERIFY(!node::find_api(broker::broker_apis(), 9999));
    }
    void served_versions_are_stable_versions_of_the_schema() {
        for (const auto& api : broker::broker_apis()) {
            const auto* info = wire::api_info(api.key);
            QVERIFY(info);
            FOR_CASE(info->name, QCOMPARE_LE(api.versions.max, info->api.versions.max));
            FOR_CASE(info->name, QCOMPARE_LT(api.versions.max, info->api.unstable_since));
        }
    }
    void every_release_that_can_be_selected_has_a_table() {
        for (const char major : {'1', '2', '3', '4'}) {
            for (char minor = '0'; minor <= '9'; ++minor) {
                for (const char* mode : {".0", ".x.kraft"}) {
                    if (const auto release =
                            metadata::parse_kafka_release(std::string{major, '.', minor} + mode))
                        QVERIFY(node::find_api(broker::broker_apis(*release), 18));
                }
            }
        }
    }
    void telemetry_is_handled_but_not_advertised() {
        for (const std::int16_t key : {std::int16_t{71}, std::int16_t{72}}) {
            const auto* api = node::find_api(broker::broker_apis(), key);
            QVERIFY(api);
            QVERIFY(!api->advertised);
        }
    }
    void produce_is_advertised_from_zero_for_old_librdkafka() {
        QCOMPARE(node::find_api(broker::broker_apis(), 0)->versions.min, std::int16_t{0});
    }
    void forwarded_apis_have_the_same_versions_on_broker_and_controller() {
        int forwarded = 0;
        for (const auto& api : controller::controller_apis()) {
            if (!api.forwardable) continue;

            const auto* handler = node::find_api(broker::broker_apis(), api.key);
            QVERIFY(handler);
            QCOMPARE(handler->versions.min, api.versions.min);
            QCOMPARE(handler->versions.max, api.versions.max);
            ++forwarded;
        }

        QCOMPARE(forwarded, 18);
    }
};

RIPARIUM_TEST(ApiHandlersTest)
#include "api_handlers_test.moc"
