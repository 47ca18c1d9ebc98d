#include "metrics/traffic_history.h"

#include "support/test_program.h"

namespace {

metrics::Sample produced_by(const std::string& client, metrics::FlowSample counts = {10, 1000}) {
    return {.clients = {{api::ClientName{client}, metrics::ClientSample{.produced = {{"orders", counts}}}}}};
}

} // namespace

class TrafficHistoryTest : public QObject {
    Q_OBJECT
private slots:
    void rates_are_summed_over_brokers_and_averaged_over_the_window() {
        metrics::TrafficHistory history;
        for (int second = 0; second < 100; ++second) history.tick();

        for (int second = 0; second < 30; ++second) {
            for (int broker = 0; broker < 2; ++broker) history.take(produced_by("shop"));
            history.tick();
        }
        QCOMPARE(history.describe(60).traffic.at(0).records_rate, 20.0);

        for (int second = 0; second < 45; ++second) history.tick();
        QCOMPARE(history.describe(60).traffic.at(0).bytes_rate, 500.0);
        VERIFY_EMPTY(history.describe(15).traffic);
        VERIFY_EMPTY(history.describe(INT32_MIN).traffic);
    }
    void records_just_before_the_window_do_not_make_a_flow_active() {
        metrics::TrafficHistory history;
        history.take(produced_by("shop"));
        history.tick();
        QCOMPARE(history.describe(1).traffic.at(0).records_rate, 10.0);
        history.tick();
        QCOMPARE(history.describe(1).traffic.at(0).records_rate, 0.0);
    }
    void a_flow_is_failing_until_it_succeeds() {
        metrics::TrafficHistory history;
        history.take(produced_by("shop", {0, 0, 3, kafka::ErrorCode::message_too_large}));
        history.tick();
        QVERIFY(history.describe(60).traffic.at(0).failing);

        history.take(produced_by("shop"));
        const api::TopicTraffic traffic = history.describe(60).traffic.at(0);
        QVERIFY(!traffic.failing);
        QCOMPARE(traffic.errors, 3);
        QCOMPARE(traffic.last_error, "MESSAGE_TOO_LARGE");
    }
    void a_flood_of_client_ids_is_bounded_and_keeps_steady_clients() {
        metrics::TrafficHistory history;
        history.take(produced_by("steady"));
        history.tick();
        for (int i = 0; i < 6000; ++i) history.take(produced_by(std::to_string(i) + std::string(1000, 'x')));

        const api::TrafficResponse response = history.describe(60);
        QVERIFY(response.truncated);
        QCOMPARE_LE(response.traffic.size(), metrics::TrafficHistory::max_flows);
        QCOMPARE(response.traffic.front().client_id.size(), metrics::ClientSample::max_name_bytes);
        QCOMPARE(response.traffic.back().client_id, "steady");
    }
};

RIPARIUM_TEST(TrafficHistoryTest)
#include "traffic_history_test.moc"
