#include "session/local/topology/timings.h"

#include "session/local/topology/document.h"
#include "session/local/topology/node_plan.h"
#include "support/test_program.h"

#include <string>

class TimingsTest : public QObject {
    Q_OBJECT
private slots:
    void kafka_timings_replace_every_short_timing() {
        api::ClusterLayout layout = *api::preset("ha");
        local::use_timings(local::Timings::kafka, layout);
        auto settings = local::node_settings(layout);
        for (const auto& [key, value] : local::fast_timings()) QCOMPARE_NE(settings[std::string(key)], value);
        QCOMPARE(settings["group.initial.rebalance.delay.ms"], std::string("3000"));
        QCOMPARE(settings["broker.session.timeout.ms"], std::string("9000"));
        QCOMPARE(settings["connection.failed.authentication.delay.ms"], std::string("100"));
        QVERIFY(local::parse_document(local::print_document(layout)));
    }

    void fast_timings_undo_kafka_timings_and_keep_user_overrides() {
        api::ClusterLayout layout = *api::preset("ha");
        layout.broker_config.clear();
        local::use_timings(local::Timings::kafka, layout);
        layout.broker_config["group.initial.rebalance.delay.ms"] = "42";
        local::use_timings(local::Timings::fast, layout);
        QCOMPARE(layout.broker_config.size(), std::size_t{1});
        QCOMPARE(layout.broker_config["group.initial.rebalance.delay.ms"], std::string("42"));
    }
};

RIPARIUM_TEST(TimingsTest)
#include "timings_test.moc"
