#include "kafka/storage/disk/fault_disk.h"
#include "platform/posix_disk.h"
#include "services/monitoring/monitor.h"
#include "support/test_program.h"

#include <QTemporaryDir>

#include <cmath>
#include <future>

namespace {

constexpr std::int64_t midnight = 1'800'057'600;

std::vector<double> values_in(monitoring::SeriesStore& store, std::int64_t until, std::int32_t span,
                              std::int32_t step, api::Statistic statistic = {}) {
    const auto response =
        store.read({{"BytesInPerSec", api::Dimension::none}, until, span, step, statistic}, until);
    std::vector<double> values =
        response.timeseries.empty() ? std::vector<double>() : response.timeseries[0].values;
    std::ranges::replace_if(values, [](double value) { return std::isnan(value); }, -1);
    return values;
}

} // namespace

class StoresTest : public QObject {
    Q_OBJECT
private slots:
    void every_tier_returns_each_statistic_before_and_after_a_flush() {
        monitoring::Database database({});
        monitoring::SeriesStore store(database, {});
        for (int second = 0; second < 120; ++second) {
            store.add(midnight + second, {{{"BytesInPerSec", 1}, 1.0 * second},
                                          {{"BytesInPerSec", 2}, 100},
                                          {{"BytesInPerSec", 2, "orders"}, 100}});
            if (second % 35 == 0) QVERIFY(store.flush());
        }

        QCOMPARE(values_in(store, midnight + 61, 3, 1), std::vector<double>({158, 159, 160, 161}));
        QCOMPARE(values_in(store, midnight + 119, 19, 10, api::Statistic::maximum),
                 std::vector<double>({209, 219}));
        QCOMPARE(values_in(store, midnight + 119, 119, 60), std::vector<double>({129.5, 189.5}));
        QCOMPARE(values_in(store, midnight + 119, 119, 120, api::Statistic::sum),
                 std::vector<double>({12'000 + 119 * 60}));
    }

    void many_series_of_a_metric_are_written_once_per_minute_until_one_changes() {
        monitoring::Database database({});
        monitoring::SeriesStore store(database, {}), other_process(database, {});
        std::vector<api::Point> points{{{"BytesInPerSec", 1, "busy"}, 0}};
        for (int i = 0; i < 1000; ++i) points.push_back({{"BytesInPerSec", 1, std::to_string(i)}, 7});

        const auto has_history = [](monitoring::SeriesStore& reader, const char* topic) {
            api::ReadSeries request{{"BytesInPerSec", api::Dimension::topic}, midnight + 61, 61, 1};
            request.what.topic = topic;
            return !reader.read(request, midnight + 61).timeseries.empty();
        };

        store.add(midnight, points);
        QVERIFY(store.flush(monitoring::SeriesStore::Flush::routine));
        QVERIFY(has_history(store, "5"));
        QVERIFY(!has_history(other_process, "5"));

        store.add(midnight + 60, points);
        QVERIFY(store.flush(monitoring::SeriesStore::Flush::routine));
        QVERIFY(has_history(other_process, "5"));

        points[0].value = 1;
        points.push_back({{"BytesInPerSec", 1, "late"}, 7});
        store.add(midnight + 61, points);
        QVERIFY(store.flush(monitoring::SeriesStore::Flush::routine));
        QVERIFY(has_history(other_process, "late"));
    }

    void internal_topics_are_omitted_unless_one_is_asked_for() {
        monitoring::Database database({});
        monitoring::SeriesStore store(database, {});
        store.add(midnight, {{{"BytesInPerSec", 1, "orders"}, 1}, {{"BytesInPerSec", 1, "_schemas"}, 9}});

        api::ReadSeries request{{"BytesInPerSec", api::Dimension::topic}, midnight};
        QCOMPARE(store.read(request, midnight).timeseries.size(), 2U);

        request.omit_internal = true;
        QCOMPARE(store.read(request, midnight).timeseries.size(), 1U);

        request.what.topic = "_schemas";
        QCOMPARE(store.read(request, midnight).timeseries.size(), 1U);
    }

    void traffic_that_moves_between_brokers_is_counted_once() {
        monitoring::Database database({});
        monitoring::SeriesStore store(database, {});
        for (int second = 0; second < 60; ++second) {
            std::vector<api::Point> points{{{"BytesInPerSec", 1}, second < 20 ? 40.0 : 100.0}};
            if (second < 20) points.push_back({{"BytesInPerSec", 2}, 60});
            store.add(midnight + second, points);
        }

        using enum api::Statistic;
        for (const auto statistic : {average, minimum, maximum})
            QCOMPARE(values_in(store, midnight + 59, 59, 60, statistic).at(0), 100);

        constexpr int two_days = 2 * 86'400;
        QCOMPARE(values_in(store, midnight + two_days, two_days, 60).at(0), 100);
    }

    void a_restart_or_a_clock_rewind_overwrites_no_points() {
        monitoring::Database database({});
        for (const int begin : {1, 5}) {
            monitoring::SeriesStore store(database, {});
            for (const int second : {begin, begin + 1, begin - 1})
                store.add(midnight + second, {{{"BytesInPerSec", 1}, 1.0 * second}});
            QVERIFY(store.flush());
        }

        monitoring::SeriesStore store(database, {});
        QCOMPARE(values_in(store, midnight + 6, 6, 1), std::vector<double>({0, 1, 2, -1, 4, 5, 6}));
    }

    void old_points_expire_by_tier_and_earlier_when_the_file_is_too_large() {
        for (const std::int64_t max_bytes : {1 << 30, 48 << 10}) {
            monitoring::Database database({});
            monitoring::SeriesStore store(database, {1, max_bytes});
            for (std::int64_t hour = 0; hour < 40 * 24; ++hour) {
                QCOMPARE(store.add(midnight + hour * 3600, {{{"BytesInPerSec", 1}, 1}, {{"OffsetLag"}, 1}}),
                         1U);
                QVERIFY(store.flush());
            }

            const auto rows = [&](std::int64_t step) {
                return database.number("SELECT count(*) FROM points WHERE step = ?", {step});
            };
            QCOMPARE_LE(database.used(), max_bytes);
            QCOMPARE_GT(rows(60), 24);
            QCOMPARE(rows(1) == 2 && rows(10) == 25 && rows(60) == 30 * 24 + 2, max_bytes == 1 << 30);
        }
    }

    void logs_are_bounded_and_can_be_followed_without_gaps() {
        monitoring::Database database({});
        monitoring::LogStore store(database, 5);
        for (int i = 1; i <= 8; ++i)
            QVERIFY(store.add({{i, base::log::Level::info, "net", "broker-1", "Line " + std::to_string(i)}}));

        const auto first = store.read({.text = "line", .after = 0, .limit = 2});
        QCOMPARE(first.events.at(0).line.text, "Line 4");
        QCOMPARE(store.read({.after = first.last}).events.size(), 3U);

        QCOMPARE(store.read({.limit = 1}).events.at(0).line.text, "Line 8");
        VERIFY_EMPTY(store.read({.level = base::log::Level::warn}).events);
        VERIFY_EMPTY(store.read({.node = "broker-2"}).events);
    }

    void each_kind_of_log_is_delivered_below_its_folder_whatever_the_arn() {
        monitoring::Database database({});
        monitoring::LogStore store(database);
        QVERIFY(store.add({{0, base::log::Level::info, "net", "broker-1", "a"},
                           {0, base::log::Level::info, "authorizer", "broker-2", "b"}}));

        const QTemporaryDir folder;
        const std::filesystem::path path = folder.path().toStdString();
        QVERIFY(store.deliver(api::LogKind::broker, path, "arn:aws:kafka:eu-west-1:0:cluster/c/id-1"));
        QVERIFY(store.deliver(api::LogKind::authorizer, path, "arn:aws:kafka:..:0:cluster/../../x"));

        std::set<std::string> files;
        for (const auto& entry : std::filesystem::recursive_directory_iterator(path)) {
            if (entry.is_regular_file())
                files.insert(entry.path().lexically_relative(path / "AWSLogs/000000000000"));
        }
        QCOMPARE(files,
                 (std::set<std::string>{
                     "KafkaBrokerLogs/eu-west-1/c-id-1/1970-01-01-00/Broker-1_00-00_00000001.log.gz",
                     "KafkaAuthorizerLogs/us-east-1/..-..-x/1970-01-01-00/Broker-2_00-00_00000002.log.gz"}));
    }

    void with_a_full_disk_nothing_is_written_and_series_are_served_from_memory() {
        const QTemporaryDir folder;
        const std::filesystem::path path = folder.path().toStdString();
        platform::PosixDisk real;
        storage::FaultDisk disk(real);
        disk.set(path.parent_path(), {.full = true});

        const base::SystemClock clock;
        std::atomic<std::size_t> warnings = 0;
        monitoring::Monitor monitor({disk,
                                     clock,
                                     [] { return metrics::ClusterSnapshot(); },
                                     {},
                                     [](auto) {},
                                     [&](const api::MonitoringRow& row) { warnings = row.warnings.size(); }},
                                    path);

        monitor.begin({path});
        QTRY_COMPARE(warnings.load(), 1U);

        std::atomic<std::size_t> timeseries = 0;
        monitor.submit(api::ReadSeries{{"ActiveControllerCount", {}}}, [&](api::ResponseBody response) {
            timeseries = response.get<api::SeriesResponse>().timeseries.size();
        });
        QTRY_COMPARE(timeseries.load(), 1U);

        const auto rows = [&] {
            return monitoring::Database(path / monitoring::store_name).number("SELECT count(*) FROM points");
        };
        QCOMPARE(rows(), 0);

        disk.heal(path.parent_path());
        QTRY_COMPARE(warnings.load(), 0U);
        QCOMPARE_GE(rows(), 3);
    }

    void the_az_sum_of_a_topic_names_an_unsampled_broker_but_not_an_idle_one() {
        monitoring::Database database({});
        monitoring::SeriesStore store(database, {});
        const std::string metric = "BytesInPerSec";
        store.add(midnight, {{{metric, 1}, 10}, {{metric, 1, "orders"}, 10}, {{metric, 2}, 0}});

        api::ReadSeries request{{metric}, midnight};
        request.what.topic = "orders";
        request.az_of_broker = {{1, "a"}, {2, "a"}, {3, "a"}};

        QCOMPARE(store.read(request, midnight).unsampled_brokers, std::vector{3});
    }

    void a_broker_is_unsampled_in_a_gap_but_not_before_it_was_added() {
        monitoring::Database database({});
        monitoring::SeriesStore store(database, {});
        const std::string metric = "BytesInPerSec";

        // Broker 2 is down as the range begins, broker 3 is added, and broker 4 is added and then fails.
        for (int second = 0; second <= 600; ++second) {
            std::vector<api::Point> points{{{metric, 1}, 10}};
            if (second < 200 || second > 400) points.push_back({{metric, 2}, 10});
            if (second > 400) points.push_back({{metric, 3}, 10});
            if (second > 400 && second < 500) points.push_back({{metric, 4}, 10});
            store.add(midnight + second, points);
        }

        api::ReadSeries request{{metric}, midnight + 600};
        request.az_of_broker = {{1, "a"}, {2, "a"}, {3, "a"}, {4, "a"}};
        QCOMPARE(store.read(request, midnight + 600).unsampled_brokers, (std::vector{2, 4}));

        request.until_s = midnight + 100;
        VERIFY_EMPTY(store.read(request, midnight + 600).unsampled_brokers);
    }

    void an_az_has_the_sum_of_rates_and_the_worst_of_times_and_shares() {
        const std::pair<std::string, double> cases[] = {{"BytesInPerSec", 40},
                                                        {"ProduceTotalTimeMsP99", 30},
                                                        {"KafkaDataLogsDiskUsed", 30},
                                                        {"CpuIdle", 10}};
        for (const auto& [metric, expected] : cases) {
            monitoring::Database database({});
            monitoring::SeriesStore store(database, {});
            store.add(midnight, {{{metric, 1}, 10}, {{metric, 2}, 20}, {{metric, 3}, 30}, {{metric, 4}, 25}});

            api::ReadSeries request{{metric}, midnight};
            request.az_of_broker = {{1, "a"}, {2, "b"}, {3, "a"}};
            const auto by_az = store.read(request, midnight).timeseries;
            QCOMPARE(by_az.size(), 3U);
            QCOMPARE(by_az[0].values.back(), 25); // Broker 4 has been removed.
            QCOMPARE(by_az[1].az.value(), "a");
            QCOMPARE(by_az[1].values.back(), expected);

            VERIFY_EMPTY(store.read(request, midnight).unsampled_brokers);
            request.az_of_broker[5] = "b";
            const bool is_sum = expected == 40;
            QCOMPARE(store.read(request, midnight).unsampled_brokers.size(), is_sum ? 1U : 0U);

            request.az_of_broker.clear();
            request.limit = 1;
            const api::SeriesResponse worst = store.read(request, midnight);
            QCOMPARE(worst.timeseries.at(0).series.broker, metric == "CpuIdle" ? 1 : 3);
            QCOMPARE(worst.more, 3);
        }
    }
};

RIPARIUM_TEST(StoresTest)
#include "stores_test.moc"
