#include "analysis/disk_forecast.h"

#include "api/rows/layout.h"
#include "support/test_program.h"

namespace {

using DiskOutcome = api::DiskForecast::Outcome;

/// Two brokers with 1,000,000 free bytes each, which check retention every second.
api::RowStore two_empty_disks() {
    api::RowStore rows;
    rows.cluster.layout->broker_config["log.retention.check.interval.ms"] = "1000";
    for (const std::int32_t id : {1, 2}) rows.brokers[{id}] = {.id = id, .disk_size = 1'000'000};
    return rows;
}

/// Adds a topic of one partition with unlimited retention and segments of 1,000 bytes.
api::TopicRow& add_written_topic(api::RowStore& rows, const std::string& name,
                                 std::vector<std::int32_t> replicas, double rate) {
    rows.partitions[{name, 0}] = {.key = {name, 0}, .replicas = std::move(replicas), .bytes_in_rate = rate};
    return rows.topics[{name}] = {
               .name = name, .cleanup_policy = "delete", .segment_bytes = 1000, .segment_ms = 604'800'000};
}

} // namespace

class DiskForecastTest : public QObject {
    Q_OBJECT
private slots:
    void no_disk_fills_at_zero_bytes_per_second() {
        api::RowStore rows = two_empty_disks();
        add_written_topic(rows, "orders", {1, 2}, 0);
        rows.brokers[{1}].disk_used = 999'999;
        QCOMPARE(api::forecast_disks(rows).outcome, DiskOutcome::idle);
        rows.brokers[{1}].disk_used = 1'000'000;
        QCOMPARE(api::forecast_disks(rows).outcome, DiskOutcome::full);
    }
    void the_forecast_uses_the_first_broker_to_fill_and_counts_follower_replicas() {
        api::RowStore rows = two_empty_disks();
        add_written_topic(rows, "orders", {1, 2}, 100);
        add_written_topic(rows, "clicks", {2}, 400);
        QCOMPARE(api::forecast_disks(rows).outcome, DiskOutcome::fills);
        QCOMPARE(api::forecast_disks(rows).seconds, 2000);
    }
    void a_steady_load_in_batches_gives_a_steady_forecast() {
        api::RowStore rows = two_empty_disks();
        add_written_topic(rows, "orders", {1}, 0);

        api::DiskForecaster forecaster;
        for (std::int64_t second = 0; second < 400; ++second) {
            // The load starts late, and has 1 byte/s on average.
            rows.partitions[{"orders", 0}].bytes_in_rate = second >= 100 && second % 3 == 0 ? 3 : 0;
            forecaster.sample(rows, {{"orders", 0}}, second * 1000);

            if (second < 195 || second % 7 != 0) continue;
            QCOMPARE_LT(std::abs(forecaster.forecast(rows, second * 1000).seconds - 1e6), 0.08e6);
        }
    }
    void the_forecast_follows_a_flood_within_seconds_and_ends_after_the_load() {
        api::RowStore rows = two_empty_disks();
        add_written_topic(rows, "orders", {1}, 1);
        api::DiskForecaster forecaster;

        const auto write_from = [&](std::int64_t second, double rate) {
            rows.partitions[{"orders", 0}].bytes_in_rate = rate;
            forecaster.sample(rows, {{"orders", 0}}, second * 1000);
        };

        write_from(0, 1);
        write_from(1000, 10'000);
        QCOMPARE_LT(std::abs(forecaster.forecast(rows, 1'030'000).seconds - 100), 10);

        write_from(1030, 0);
        QCOMPARE(forecaster.forecast(rows, 1'040'000).outcome, DiskOutcome::fills);
        QCOMPARE(forecaster.forecast(rows, 1'091'000).outcome, DiskOutcome::idle);
    }
    void retention_by_time_or_size_stops_the_growth() {
        api::RowStore rows = two_empty_disks();
        api::TopicRow& topic = add_written_topic(rows, "orders", {1}, 100);
        topic.retention_ms = 3'600'000;
        QCOMPARE(api::forecast_disks(rows).outcome, DiskOutcome::limited_by_retention);
        topic.retention_ms = 86'400'000;
        QCOMPARE(api::forecast_disks(rows).seconds, 10'000);
        topic.retention_bytes = 500'000;
        QCOMPARE(api::forecast_disks(rows).outcome, DiskOutcome::limited_by_retention);
    }
    void local_retention_stops_the_growth_while_the_remote_store_works() {
        api::RowStore rows = two_empty_disks();
        api::TopicRow& topic = add_written_topic(rows, "orders", {1}, 100);
        topic.local_retention_ms = 3'600'000;
        QCOMPARE(api::forecast_disks(rows).outcome, DiskOutcome::fills);
        topic.remote_storage = true;
        QCOMPARE(api::forecast_disks(rows).outcome, DiskOutcome::limited_by_retention);
        rows.partitions[{"orders", 0}].remote.emplace().store_error = "unavailable";
        QCOMPARE(api::forecast_disks(rows).outcome, DiskOutcome::fills);
    }
    void retention_frees_nothing_before_a_segment_rolls() {
        api::RowStore rows = two_empty_disks();
        api::TopicRow& topic = add_written_topic(rows, "orders", {1}, 100);
        topic.retention_bytes = 1000;
        topic.segment_bytes = 1 << 30;
        QCOMPARE(api::forecast_disks(rows).seconds, 10'000);
    }
    void a_limited_topic_counts_only_until_it_reaches_its_limit() {
        api::RowStore rows = two_empty_disks();
        // With one segment and one check interval it reaches 500,000 bytes.
        add_written_topic(rows, "clicks", {1}, 1000).retention_bytes = 498'000;
        add_written_topic(rows, "orders", {1}, 100);
        QCOMPARE(api::forecast_disks(rows).seconds, 5000);
    }
    void retention_does_not_apply_to_a_compacted_topic() {
        api::RowStore rows = two_empty_disks();
        api::TopicRow& topic = add_written_topic(rows, "state", {1}, 100);
        topic.retention_ms = 1000;
        topic.cleanup_policy = "compact";
        QCOMPARE(api::forecast_disks(rows).outcome, DiskOutcome::fills);
        topic.internal = true;
        QCOMPARE(api::forecast_disks(rows).outcome, DiskOutcome::limited_by_retention);
    }

    void a_burst_is_not_extrapolated() {
        for (const double usual : {0.0, 1.0}) {
            api::RowStore rows = two_empty_disks();
            add_written_topic(rows, "orders", {1}, usual);

            api::DiskForecaster forecaster;
            for (std::int64_t second = 0; second < 500; ++second) {
                const bool is_burst = second >= 115 && second < 128;
                rows.partitions[{"orders", 0}].bytes_in_rate = is_burst ? 200 : usual;

                const api::DiskForecast forecast = forecaster.forecast(rows, second * 1000);
                if (usual == 0) QCOMPARE_LE(forecast.outcome, DiskOutcome::measuring);
                if (usual > 0 && second >= 90) QCOMPARE(forecast.seconds, 1e6);
            }
        }
    }
};

RIPARIUM_TEST(DiskForecastTest)
#include "disk_forecast_test.moc"
