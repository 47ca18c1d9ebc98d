#include "base/rng.h"
#include "metrics/alarms.h"
#include "metrics/catalogue.h"
#include "metrics/client_registry.h"
#include "metrics/documents.h"
#include "metrics/exposition.h"
#include "metrics/metrics_aggregator.h"
#include "metrics/refetch_history.h"
#include "metrics/scraped_metrics.h"
#include "support/test_program.h"

#include <cmath>

namespace {

metrics::Sample partition_leader_sample(std::int64_t high_watermark, std::int64_t bytes_in) {
    metrics::Sample sample{.broker = 1};
    sample.replicas.emplace_back(api::PartitionKey{"orders", 0},
                                 metrics::ReplicaSample{.leads = true,
                                                        .replicas = 3,
                                                        .in_sync = 2,
                                                        .needed = 2,
                                                        .high_watermark = high_watermark,
                                                        .bytes_in = bytes_in,
                                                        .records_in = bytes_in / 10});
    return sample;
}

metrics::ClusterSnapshot committed_to(std::int64_t offset) {
    return {.controller_is_active = true,
            .brokers = {{.id = 1, .disk_size = 1}},
            .groups = {{"billing", "Stable", 1, {{"orders", 0, offset}}}},
            .logs = {{{"orders", 0}, {0, 1000}}}};
}

/// Returns -1 if the metric has no point.
double value_of(const metrics::MetricsAggregator& aggregator, std::string_view metric) {
    for (const api::Point& point : aggregator.points())
        if (point.series.metric == metric) return point.value;
    return -1;
}

} // namespace

class MetricsTest : public QObject {
    Q_OBJECT
private slots:

    void a_silent_member_stays_in_its_group_while_a_rebalance_can_last() {
        metrics::ClientHistory waiting, assigned;
        for (metrics::ClientHistory* client : {&waiting, &assigned})
            client->add(0, 1, {.groups = {"billing"}});
        waiting.add(100, 1, {});
        assigned.add(100, 1, {.fetch_version = 12});
        QCOMPARE(waiting.groups(100), std::vector<std::string>{"billing"});
        VERIFY_EMPTY(waiting.groups(301));
        VERIFY_EMPTY(assigned.groups(100));
    }
    void percentiles_are_accurate_to_one_percent_at_every_magnitude() {
        base::Rng rng(7);
        metrics::Histogram halves[2];
        std::vector<std::int64_t> all;
        for (int i = 0; i < 100'000; ++i)
            halves[i % 2].add(all.emplace_back(rng.next() >> (14 + rng.below(50))));

        halves[0].add(halves[1]);
        std::ranges::sort(all);
        for (std::size_t rank = 1; rank <= all.size(); rank += 271) {
            const auto exact = static_cast<double>(all[rank - 1]);
            QCOMPARE_LE(std::fabs(halves[0].percentile((static_cast<double>(rank) - 0.5) / 100'000) - exact),
                        0.008 * exact);
        }
    }

    void the_catalogue_has_all_msk_metrics_and_every_local_metric_gets_a_value() {
        QCOMPARE(std::ranges::count_if(
                     metrics::catalogue(),
                     [](const auto& metric) { return metric.level != api::MetricLevel::riparium; }),
                 104);

        metrics::Sample sample = partition_leader_sample(5, 100);
        sample.remote_threads.emplace();
        for (const char* kind : {"Produce", "FetchConsumer", "FetchFollower"})
            for (auto& part : sample.requests[kind].parts) part.add(1000);

        metrics::MetricsAggregator aggregator;
        aggregator.take(sample);
        aggregator.tick(committed_to(5), {});
        for (const metrics::Metric& metric : metrics::catalogue()) {
            if (metric.subject == metrics::Subject::whole_group) continue; // These take time to measure.
            FOR_CASE(metric.name, QCOMPARE(metric.is_local, value_of(aggregator, metric.name) >= 0));
        }
    }

    void the_jmx_page_has_the_series_that_public_alert_rules_read() {
        metrics::MetricsAggregator aggregator;
        aggregator.take(partition_leader_sample(50, 100));

        metrics::Sample follower{.broker = 2};
        follower.replicas.emplace_back(api::PartitionKey{"orders", 0}, metrics::ReplicaSample{.log_end = 8});
        follower.counters[metrics::Counter::syncs] = 4;
        follower.counters[metrics::Counter::sync_ns] = 8'000'000;
        follower.counters[metrics::Counter::unclean_elections] = 1;
        follower.counters[metrics::Counter::failed_isr_updates] = 3;
        aggregator.take(follower);

        const api::BrokerRow row{.id = 2, .state = api::NodeState::online};
        aggregator.tick(
            {.controller_is_active = true, .brokers = {{.id = 1}, row, {.id = 3}}, .reassigning = {{2, 5}}},
            {});

        const std::string page = metrics::jmx_exposition(aggregator, row, true);
        for (const std::string line :
             {R"(server_ReplicaFetcherManager_Value{name="MaxLag",clientId="Replica"} 42)",
              R"(server_ReplicaManager_Value{name="ReassigningPartitions"} 5)",
              R"(server_ReplicaManager_Count{name="FailedIsrUpdatesPerSec"} 3)",
              R"(controller_ControllerStats_Count{name="UncleanLeaderElectionsPerSec"} 1)",
              R"(controller_KafkaController_Value{name="ActiveBrokerCount"} 1)",
              R"(controller_KafkaController_Value{name="FencedBrokerCount"} 2)",
              R"(log_LogFlushStats_Count{name="LogFlushRateAndTimeMs"} 4)",
              R"(log_LogFlushStats_Mean{name="LogFlushRateAndTimeMs"} 2)"})
            VERIFY_CONTAINS(page, "\nkafka_" + line + '\n');
    }

    void tiered_storage_metrics_follow_the_leader_and_count_each_byte_once() {
        metrics::MetricsAggregator aggregator;

        const auto report = [&](std::optional<metrics::RemoteLogSample> remote) {
            metrics::Sample sample = partition_leader_sample(0, 0);
            sample.remote_threads.emplace();
            sample.replicas[0].second->leads = remote.has_value();
            sample.replicas[0].second->remote = remote;
            aggregator.take(sample);
            aggregator.tick(committed_to(0), {});
        };

        report(metrics::RemoteLogSample{.size = 900, .copy_bytes = 900});
        QCOMPARE(value_of(aggregator, "RemoteLogSizeBytes"), 900);

        report(std::nullopt);
        QCOMPARE(value_of(aggregator, "RemoteLogSizeBytes"), 0);

        report(metrics::RemoteLogSample{.size = 2000, .copy_lag_segments = 3, .copy_bytes = 1000});
        const api::Series copied{"RemoteCopyBytesPerSec", 1, "orders"};
        const auto point = std::ranges::find(aggregator.points(), copied, &api::Point::series);
        QCOMPARE_NE(point, aggregator.points().end());
        QCOMPARE(point->value, 100);
        QCOMPARE(metrics::find_metric(copied.metric)->min_monitoring_level(true),
                 api::MetricLevel::per_topic_per_broker);

        const std::string page = metrics::jmx_exposition(aggregator, {.id = 1}, true);
        for (const std::string line : {R"(Count{name="RemoteCopyBytesPerSec",topic="orders"} 1000)",
                                       R"(Value{name="RemoteCopyLagSegments"} 3)"}) {
            VERIFY_CONTAINS(page, "\nkafka_server_BrokerTopicMetrics_" + line + '\n');
        }
        QCOMPARE(metrics::read_scraped_page(page).gauges.at({"RemoteLogSizeBytes", "orders"}), 2000);
    }

    void a_broker_without_samples_has_no_points_and_counters_reset_on_restart() {
        metrics::MetricsAggregator aggregator;
        aggregator.take(partition_leader_sample(0, 700));
        aggregator.tick(committed_to(0), {});
        QCOMPARE(value_of(aggregator, "UnderReplicatedPartitions"), 1);

        aggregator.tick(committed_to(0), {});
        QCOMPARE(value_of(aggregator, "BytesInPerSec"), -1);

        metrics::Sample again = partition_leader_sample(0, 30);
        again.first = true;
        aggregator.take(again);
        aggregator.tick(committed_to(0), {});
        QCOMPARE(value_of(aggregator, "BytesInPerSec"), 30);
        QCOMPARE(value_of(aggregator, "LeaderCount"), 1);
    }

    void disk_usage_is_relative_to_the_volume_until_the_file_system_is_nearly_full() {
        for (const auto& [free, percent] : {std::pair(900, 1), {10, 90}}) {
            metrics::MetricsAggregator aggregator;
            metrics::Sample sample = partition_leader_sample(0, 0);
            sample.replicas[0].second->size = 90;
            aggregator.take(sample);
            aggregator.tick({.brokers = {{.id = 1, .disk_size = 9000}}}, {.disk_free = free});
            QCOMPARE(value_of(aggregator, "KafkaDataLogsDiskUsed"), percent);
        }
    }

    void the_lag_does_not_drop_while_no_broker_reports_that_it_leads() {
        metrics::MetricsAggregator aggregator;
        metrics::Sample resigned = partition_leader_sample(1000, 0);
        resigned.replicas[0].second->leads = false;

        aggregator.take(resigned);
        aggregator.tick(committed_to(300), {});
        QCOMPARE(value_of(aggregator, "SumOffsetLag"), 700);

        aggregator.take(
            partition_leader_sample(400, 0)); // A new leader whose followers have not fetched yet.
        aggregator.tick(committed_to(300), {});
        QCOMPARE(value_of(aggregator, "SumOffsetLag"), 700);
    }

    void the_estimated_time_lag_follows_the_commit_rate() {
        metrics::MetricsAggregator aggregator;
        aggregator.take(partition_leader_sample(1000, 0));
        aggregator.tick(committed_to(0), {});
        QCOMPARE(value_of(aggregator, "EstimatedTimeLag"), -1);
        for (const int offset : {100, 100, 200}) aggregator.tick(committed_to(offset), {});
        QCOMPARE(value_of(aggregator, "SumOffsetLag"), 800);
        QCOMPARE(value_of(aggregator, "EstimatedMaxTimeLag"), 16);
    }

    void an_alarm_needs_consecutive_breaching_periods_of_one_series() {
        metrics::AlarmEvaluator evaluator(
            {"busy", {"CpuUser"}, api::Statistic::average, api::Comparison::above, 60, 1, 2});
        const auto second = [&](double one, double two) {
            return evaluator.take({{{"CpuUser", 1}, one}, {{"CpuUser", 2}, two}}, 1);
        };

        QVERIFY(!second(90, 0));
        QVERIFY(!second(60, 90));
        QCOMPARE(evaluator.status().state, api::AlarmState::ok);
        QVERIFY(second(99, 70));
        QCOMPARE(evaluator.status().series.broker, 2);

        const std::vector<api::Point> up{{{"ActiveBrokerCount"}, 1}};
        QVERIFY(!evaluator.take(up, 2));
        QVERIFY(!evaluator.take(up, 3));
        QVERIFY(evaluator.take(up, 4));
        QCOMPARE(evaluator.status().state, api::AlarmState::insufficient_data);
    }

    void missing_data_is_treated_as_configured_and_an_outage_ends_no_alarm() {
        // Each second is good (0), breaching (X), without data (-) or an outage (!).
        const auto states = [](api::MissingData treatment, const std::string& seconds) {
            metrics::AlarmEvaluator evaluator({.name = "busy",
                                               .what = {"CpuUser"},
                                               .period_s = 1,
                                               .periods = 2,
                                               .treat_missing_data = treatment});
            std::string initials;
            for (const char second : seconds) {
                std::vector<api::Point> points;
                if (second != '!') points.push_back({{"ActiveBrokerCount"}, 1});
                if (second == '0' || second == 'X')
                    points.push_back({{"CpuUser", 1}, second == 'X' ? 1.0 : 0.0});
                evaluator.take(points, 1);
                initials += "IOA"[static_cast<int>(evaluator.status().state)];
            }
            return initials;
        };

        using enum api::MissingData;
        QCOMPARE(states(missing, "0!!!"), "OOOI");
        QCOMPARE(states(missing, "XX!!!!--X0"), "OAAAAAAAAO");
        QCOMPARE(states(missing, "XX!!!" + std::string(30, '-')).back(), 'I');
        QCOMPARE(states(ignore, "-0---XX----"), "IOOOOOAAAAA");
        QCOMPARE(states(breaching, "0----0"), "OOOOAO");
        QCOMPARE(states(breaching, "-X"), "IA");
        QCOMPARE(states(not_breaching, "XX!!!"), "OAAAO");
    }

    void an_alarm_outlasts_the_death_of_its_broker_but_not_its_removal() {
        metrics::AlarmEvaluator evaluator({.name = "busy", .what = {"CpuUser"}, .period_s = 1, .periods = 1});
        QVERIFY(evaluator.take({{{"CpuUser", 1}, 99}, {{"CpuUser", 2}, 0}}, 1));

        const auto state_without_broker_1 = [&](double inactive) {
            for (int second = 0; second < 10; ++second)
                evaluator.take({{{"CpuUser", 2}, 0}, {{"InactiveBrokerCount"}, inactive}}, 1);
            return evaluator.status().state;
        };
        QCOMPARE(state_without_broker_1(1), api::AlarmState::alarm);
        QCOMPARE(state_without_broker_1(0), api::AlarmState::ok);
    }

    void an_alarm_reports_the_latest_sample_beside_the_statistic_of_its_period() {
        metrics::AlarmEvaluator evaluator(
            {"busy", {"CpuUser"}, api::Statistic::average, api::Comparison::above, 60, 2, 1});
        const auto second = [&](double one, double two) {
            evaluator.take({{{"CpuUser", 1}, one}, {{"CpuUser", 2}, two}}, 1);
        };

        second(100, 1);
        QCOMPARE(evaluator.status().latest.value().value, 100); // Before the first period has ended.

        second(0, 5);
        QCOMPARE(evaluator.status().value.value(), 50);
        QCOMPARE(evaluator.status().latest.value().value, 5);
        QCOMPARE(evaluator.status().latest.value().series.broker, 2);

        evaluator.take({}, 2);
        QVERIFY(evaluator.status().latest);

        for (int gap = 0; gap < 2; ++gap) evaluator.take({}, 2);
        QVERIFY(!evaluator.status().latest);
    }

    void every_client_antipattern_is_detected_and_a_good_client_has_none() {
        metrics::ClientRegistry registry;
        for (int second = 0; second < 6; ++second) {
            const metrics::ClientSample bad{
                .weak_acks = 1, .fetch_version = 4, .produced = {{"t", {.records = 600, .batches = 600}}}};
            const metrics::ClientSample good{.fetch_version = 12,
                                             .produced = {{"t", {.records = 600, .batches = 60}}}};
            const metrics::ClientSample slow{.produced = {{"t", {.records = 2, .batches = 2}}}};
            registry.take(metrics::Sample{.clients = {{{"bad"}, bad}, {{"good"}, good}, {{"slow"}, slow}}});
            registry.take(api::GroupRebalanced{.group = "g", .members = {{.client_id = "bad"}}});
            registry.tick({}, {}, 0);
        }

        QCOMPARE(registry.clients()[0].findings.size(), 4U);
        VERIFY_EMPTY(registry.clients()[1].findings);
        VERIFY_EMPTY(registry.clients()[2].findings);
        for (int second = 0; second < 300; ++second) registry.tick({}, {}, 0);
        VERIFY_EMPTY(registry.clients());
    }
    void a_consumer_is_degraded_while_its_group_falls_behind_and_recovers() {
        metrics::ClientRegistry registry;
        metrics::GroupMetrics groups;
        api::GroupRow row{.id = "g", .members = 1, .offsets = {{"t", 0, 0}}, .max_delay_ms = 1000};
        std::int64_t end = 0, now_ms = 0;

        const auto run = [&](int seconds, std::int64_t written) {
            for (int second = 0; second < seconds; ++second) {
                if (second % 5 == 0 && row.members > 0) row.offsets[0].offset += 50;
                end += written;
                now_ms += 1000;

                metrics::Sample sample{.broker = 1};
                if (row.members > 0) sample.clients = {{{"slow"}, {.connections = 1, .groups = {"g"}}}};
                registry.take(sample);
                groups.tick(
                    std::array{&std::as_const(row)}, [&](const auto&) { return api::LogRange{0, end}; },
                    now_ms);
                registry.tick(groups, {}, now_ms);
            }
            return registry.clients().at(0).health.cause;
        };

        QCOMPARE(run(30, 100), api::ClientCause::lag_growing);
        QCOMPARE(run(15, 0), api::ClientCause::none);

        // Killing it solves nothing.
        QCOMPARE(run(30, 100), api::ClientCause::lag_growing);
        row.members = 0;
        for (int second = 0; second < 70; ++second) QCOMPARE(run(1, 100), api::ClientCause::lag_growing);
    }
    void records_count_as_fetched_again_whichever_broker_reports_first() {
        const auto fetches = [](const char* client, std::int64_t from, std::int64_t to, int second) {
            const metrics::FetchedRange range{0, from, to, base::Instant(std::chrono::seconds(second))};
            return metrics::Sample{.clients = {{{client}, {.fetched = {{"t", {.ranges = {{0, {range}}}}}}}}}};
        };
        const auto groups_of = [](const api::ClientName& name) {
            return name.id == "shared" ? std::vector<std::string>{"g", "h"} : std::vector<std::string>{"g"};
        };

        metrics::RefetchHistory history;
        history.take(fetches("new", 100, 150, 2));
        history.take(fetches("old", 0, 145, 1));
        history.tick({{"g"}}, groups_of, 5000);

        api::GroupProgressResponse response;
        history.describe("g", response);
        QCOMPARE(response.refetches.size(), 1U);
        QCOMPARE(response.refetches[0].records, 45);
        QCOMPARE(response.refetches_since_ms, 0);

        history.take(fetches("shared", 0, 10, 3));
        history.tick({{"g"}}, groups_of, 6000);
        history.describe("g", response);
        QCOMPARE(response.refetches_since_ms, 6000);
    }
    void an_anonymous_client_that_returns_with_a_login_is_listed_once() {
        metrics::ClientRegistry registry;
        for (const char* principal : {"User:ANONYMOUS", "User:alice"}) {
            metrics::Sample sample{.broker = 1};
            auto& [name, use] = sample.clients.emplace_back();
            name = {.id = "shop", .principal = principal};
            use.connections = 1;

            for (int second = 0; second < 3; ++second) {
                registry.take(sample);
                registry.tick({}, {}, 1000);
            }
        }

        QCOMPARE(registry.clients().size(), 1);
        QCOMPARE(registry.clients().at(0).name.principal, "User:alice");
    }

    void a_flood_of_unnamed_clients_does_not_hide_a_named_one() {
        metrics::ClientRegistry registry;
        registry.take(api::AccessRefused{.cause = api::RefusalCause::user_unknown, .client_id = "shop"});
        for (int n = 0; n < 1500; ++n) {
            registry.take(
                api::AccessRefused{.cause = api::RefusalCause::plaintext_on_tls, .host = std::to_string(n)});
        }
        registry.tick({}, {}, 1000);

        QCOMPARE(registry.clients().size(), metrics::ClientRegistry::max_unnamed_clients + 1);
        QCOMPARE(registry.clients().back().name.id, "shop");
    }

    void a_flood_of_failed_logins_lists_a_limited_number_of_clients() {
        metrics::ClientRegistry registry;
        for (int n = 0; n < 5000; ++n) {
            registry.take(api::AccessRefused{.cause = api::RefusalCause::user_unknown,
                                             .client_id = std::string(30'000, 'x'),
                                             .principal = "User:" + std::to_string(n)});
        }
        registry.tick({}, {}, 1000);

        const std::vector<api::Client> clients = registry.clients();
        QCOMPARE(clients.size(), metrics::ClientRegistry::max_denied_clients);
        QCOMPARE(clients[0].health.state, api::ClientState::failing);
        QCOMPARE_LT(clients[0].name.id.size(), 1000);
    }

    void settings_and_dashboards_round_trip_and_errors_give_a_position() {
        const api::MonitoringSettings settings{
            true, "/logs", {{"net", base::log::Level::debug}}, metrics::recommended_alarms()};
        QCOMPARE(*metrics::parse_settings(metrics::print_settings(settings)), settings);

        const metrics::Dashboard board{
            "a \"board\"", {{"In", {"BytesInPerSec", api::Dimension::topic, 2}, api::Statistic::maximum}}};
        QCOMPARE(*metrics::parse_dashboard(metrics::print_dashboard(board)), board);

        for (const auto& [text, place] :
             {std::pair("{\n\"name\": \"a\",\n}", "line 3:"),
              {R"({"name":"a","charts":[{"metric":"CpuUser"},{"metric":"Cpu"}]})", "charts[1].metric:"},
              {R"({"name":"a","charts":[{"metric":"CpuUser","by":"moon"}]})", "charts[0].by:"},
              {"[]", "document:"}})
            QVERIFY2(metrics::parse_dashboard(text).error().detail.starts_with(place), place);
    }
};

RIPARIUM_TEST(MetricsTest)
#include "metrics_test.moc"
