// The Prometheus parser, the mapping of exporters' names, and the metrics that follow from polled rows.
#include "metrics/broker_dimension.h"
#include "metrics/documents.h"
#include "metrics/external_metrics.h"
#include "metrics/prometheus_text.h"
#include "metrics/scraped_metrics.h"
#include "support/test_program.h"

namespace {

constexpr double absent = -1;
constexpr std::int64_t polled_at_ms = 1'700'000'000'000;

double point_value(const std::vector<api::Point>& points, const api::Series& series) {
    const auto found = std::ranges::find(points, series, &api::Point::series);
    return found == points.end() ? absent : found->value;
}

/// The points of broker 1 for two scrapes that are ten seconds apart.
std::vector<api::Point> points_between(std::string_view first, std::string_view second) {
    return metrics::scraped_points(1, metrics::read_scraped_page(first), metrics::read_scraped_page(second),
                                   10);
}

void mark_polled(api::RowStore& rows, std::int64_t time_ms) {
    using enum api::DataKind;
    for (const auto kind : {metadata, offsets, log_sizes, topic_configs, groups, quorum})
        rows.cluster.external->data[kind] = {api::Availability::available, {}, time_ms, 1000};
}

/// Brokers 0 and 1 are online, and broker 2 is down.
api::RowStore polled_rows() {
    api::RowStore rows;
    rows.cluster.external.emplace();
    mark_polled(rows, polled_at_ms);

    for (const std::int32_t id : {0, 1, 2}) {
        rows.brokers[{id}] = {.id = id,
                              .state = id < 2 ? api::NodeState::online : api::NodeState::offline,
                              .records_in_rate = 7};
    }
    rows.controllers[{9}] = {.id = 9, .active = true};
    rows.topics[{"orders"}] = {.name = "orders", .records = 300, .records_in_rate = 14};

    const auto add = [&](std::int32_t partition, std::int32_t leader, std::vector<std::int32_t> isr) {
        rows.partitions[{"orders", partition}] = {.key = {"orders", partition},
                                                  .leader = leader,
                                                  .replicas = {0, 1, 2},
                                                  .isr = std::move(isr),
                                                  .high_watermark = 100,
                                                  .min_insync_replicas = 2};
    };
    add(0, 0, {0, 1});
    add(1, 1, {1});
    add(2, -1, {});

    rows.groups[{"billing"}] = {
        "billing", "Stable", 1, {{"orders", 0, 90}, {"orders", 1, 70}, {"orders", 2, 0}}};
    return rows;
}

} // namespace

class ExternalMetricsTest : public QObject {
    Q_OBJECT
private slots:
    void the_parser_reads_valid_lines_and_skips_the_rest() {
        const std::string text = "# HELP a b\n\n"
                                 "plain 1\r\n"
                                 "  spaced { a = \"x,}\" , } +2.5E1 1700000000000\n"
                                 "escaped{a=\"q\\\"\\\\\\n\"} -3\n"
                                 "unwanted 4\nnan NaN\ninf +Inf\nhuge 1e999\nnovalue\ntrailing 1x\n"
                                 "open{a=\"x} 1\nunquoted{a=x} 1\nnocomma{a=\"x\" b=\"y\"} 1\n{a=\"x\"} 1\n"
                                 "<html>\nlast{} 5";

        std::string seen;
        const auto wanted = [](std::string_view name) { return name != "unwanted"; };
        metrics::parse_prometheus(text, wanted, [&](const metrics::PrometheusSample& it) {
            seen += fmt::format("{}[{}]={} ", it.name, it.label("a"), it.value);
        });
        QCOMPARE(seen, "plain[]=1 spaced[x,}]=25 escaped[q\"\\\n]=-3 last[]=5 ");

        for (std::size_t size = 0; size < text.size(); ++size)
            VERIFY_EMPTY(metrics::read_scraped_page(std::string_view(text).substr(0, size)));
    }

    void every_naming_of_a_meter_gives_its_rate() {
        for (const std::string series : {"kafka_server_BrokerTopicMetrics_Count{name=\"BytesOutPerSec\",",
                                         "kafka_server_brokertopicmetrics_count{name=\"BytesOutPerSec\",",
                                         "kafka_server_brokertopicmetrics_bytesout_total{",
                                         "kafka_server_brokertopicmetrics_bytesoutpersec{",
                                         "kafka_server_brokertopicmetrics_bytesoutpersec_count{"}) {
            const auto page = [&](int all, int orders) {
                return fmt::format(
                    "{0}}} {1}\n{0}topic=\"orders\",}} {2}\n"
                    "kafka_server_BrokerTopicMetrics_OneMinuteRate{{name=\"BytesOutPerSec\"}} {1}\n",
                    series, all, orders);
            };

            const auto points = points_between(page(100, 50), page(600, 150));
            QCOMPARE(point_value(points, {"BytesOutPerSec", 1}), 50);
            QCOMPARE(point_value(points, {"BytesOutPerSec", 1, "orders"}), 10);

            VERIFY_EMPTY(points_between("", page(600, 150)));
            VERIFY_EMPTY(points_between(page(600, 150), page(5, 5))); // The broker has restarted.
        }
    }

    void request_times_exist_only_while_there_are_requests() {
        const auto msk = [](int count) {
            return fmt::format(
                "{0}Count{1} {2}\n{0}Mean{1} 2\n{0}99thPercentile{1} 9\n{0}999thPercentile{1} 99\n",
                "kafka_network_RequestMetrics_", R"({name="TotalTimeMs",request="Produce",})", count);
        };

        QCOMPARE(point_value(points_between(msk(1), msk(2)), {"ProduceTotalTimeMsMean", 1}), 2);
        QCOMPARE(point_value(points_between(msk(1), msk(2)), {"ProduceTotalTimeMsP99", 1}), 9);
        VERIFY_EMPTY(points_between(msk(2), msk(2)));

        const auto strimzi = [](int count) {
            return fmt::format("{0}totaltimems_count{{request=\"Produce\"}} {1}\n"
                               "{0}totaltimems{{request=\"Produce\",quantile=\"0.50\"}} 3\n"
                               "{0}totaltimems{{request=\"Produce\",quantile=\"0.99\"}} 8\n"
                               "{0}totaltimems{{request=\"Produce\",quantile=\"0.999\"}} 80\n"
                               "{0}requests_total{{request=\"Fetch\",version=\"12\"}} {1}\n"
                               "{0}requests_total{{request=\"FetchConsumer\",version=\"12\"}} {1}\n"
                               "kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent 0.75\n",
                               "kafka_network_requestmetrics_", count);
        };

        const auto points = points_between(strimzi(0), strimzi(20));
        QCOMPARE(point_value(points, {"ProduceTotalTimeMsP50", 1}), 3);
        QCOMPARE(point_value(points, {"ProduceTotalTimeMsP99", 1}), 8);
        QCOMPARE(point_value(points, {"RequestsPerSec", 1}), 2);
        QCOMPARE(point_value(points, {"RequestHandlerAvgIdlePercent", 1}), 0.75);
    }

    void the_node_exporter_gives_cpu_and_disk_usage() {
        const auto page = [](int user, int idle) {
            return fmt::format("{0}{{cpu=\"0\",mode=\"user\"}} {1}\n{0}{{cpu=\"0\",mode=\"idle\"}} {2}\n"
                               "{0}{{cpu=\"1\",mode=\"idle\"}} {3}\n"
                               "node_filesystem_size_bytes{{mountpoint=\"/kafka/datalogs\"}} 1000\n"
                               "node_filesystem_avail_bytes{{mountpoint=\"/kafka/datalogs\"}} 250\n",
                               "node_cpu_seconds_total", user, idle, user + idle);
        };

        const auto points = points_between(page(0, 0), page(4, 6));
        QCOMPARE(point_value(points, {"CpuUser", 1}), 20);
        QCOMPARE(point_value(points, {"CpuIdle", 1}), 80);
        QCOMPARE(point_value(points, {"CpuSystem", 1}), absent);
        QCOMPARE(point_value(points, {"KafkaDataLogsDiskUsed", 1}), 75);
    }

    void redpandas_topics_add_up_to_the_broker() {
        const auto page = [](int n) {
            return fmt::format(
                "{0}\"kafka\",redpanda_request=\"produce\",redpanda_topic=\"a\"}} {1}\n"
                "{0}\"kafka\",redpanda_request=\"produce\",redpanda_topic=\"b\"}} {1}\n"
                "{0}\"redpanda\",redpanda_request=\"produce\",redpanda_topic=\"controller\"}} {1}\n"
                "redpanda_cpu_busy_seconds_total{{shard=\"0\"}} {1}\n"
                "redpanda_cpu_busy_seconds_total{{shard=\"1\"}} 0\n",
                "redpanda_kafka_request_bytes_total{redpanda_namespace=", n);
        };

        const auto points = points_between(page(0), page(5));
        QCOMPARE(point_value(points, {"BytesInPerSec", 1}), 1);
        QCOMPARE(point_value(points, {"CpuIdle", 1}), 75);
    }

    void rows_give_counts_and_lag_for_the_brokers_that_are_up() {
        api::RowStore rows = polled_rows();
        rows.groups[{"orphan"}] = {"orphan", "Stable", 1, {{"orders", 0, 90}}};

        const auto points =
            metrics::ExternalMetrics().tick(rows, {*rows.cluster.external, {"orphan"}}, {}, polled_at_ms);
        QCOMPARE(point_value(points, {"SumOffsetLag", 0, "orders", "orphan"}), absent);
        QCOMPARE(point_value(points, {"ActiveControllerCount"}), 1);
        QCOMPARE(point_value(points, {"OfflinePartitionsCount"}), 1);

        QCOMPARE(point_value(points, {"UnderReplicatedPartitions", metrics::broker_dimension(0)}), 1);
        QCOMPARE(point_value(points, {"UnderMinIsrPartitionCount", metrics::broker_dimension(0)}), 0);
        QCOMPARE(point_value(points, {"UnderMinIsrPartitionCount", 1}), 1);
        QCOMPARE(point_value(points, {"LeaderCount", 2}), absent);
        QCOMPARE(point_value(points, {"KafkaDataLogsDiskUsed", 1}), absent);

        QCOMPARE(point_value(points, {"SumOffsetLag", 0, "orders", "billing"}),
                 140); // Includes the offline one.
        QCOMPARE(point_value(points, {"MaxOffsetLag", 0, "orders", "billing"}), 100);
    }

    void with_zookeeper_the_metadata_names_the_controller() {
        api::RowStore rows = polled_rows();
        rows.controllers.clear();
        rows.cluster.external->uses_zookeeper = true;
        rows.cluster.external->data.erase(api::DataKind::quorum);

        for (const std::int32_t controller : {-1, 0}) {
            const auto points = metrics::ExternalMetrics().tick(
                rows, {*rows.cluster.external, {}, controller}, {}, polled_at_ms);
            QCOMPARE(point_value(points, {"ActiveControllerCount"}), controller + 1);
        }
    }

    void a_quorum_that_stays_unreadable_counts_only_as_lost() {
        api::RowStore rows = polled_rows();
        rows.cluster.external->data[api::DataKind::quorum] = {
            api::Availability::failing, {}, polled_at_ms - 60'000, 1000};

        for (const bool was_active : {true, false}) {
            rows.controllers[{9}].active = was_active;
            const auto points =
                metrics::ExternalMetrics().tick(rows, {*rows.cluster.external}, {}, polled_at_ms);
            QCOMPARE(point_value(points, {"ActiveControllerCount"}), was_active ? absent : 0);
        }
    }

    void a_rate_needs_two_polls_and_a_scraped_one_replaces_it() {
        api::RowStore rows = polled_rows();
        metrics::ExternalMetrics source;

        QCOMPARE(point_value(source.tick(rows, {*rows.cluster.external}, {}, polled_at_ms),
                             {"MessagesInPerSec", 1}),
                 absent);
        QVERIFY(!source.is_complete());

        mark_polled(rows, polled_at_ms + 1000);
        rows.groups[{"billing"}].offsets[1].offset += 20;
        const auto points = source.tick(rows, {*rows.cluster.external}, {}, polled_at_ms + 1000);
        QVERIFY(source.is_complete());
        QCOMPARE(point_value(points, {"MessagesInPerSec", 1}), 7);
        QCOMPARE(point_value(points, {"MessagesInPerSec", 0, "orders"}), 14);
        QCOMPARE(point_value(points, {"EstimatedMaxTimeLag", 0, "orders", "billing"}), 6);

        const auto scraped =
            source.tick(rows, {*rows.cluster.external}, {{{"MessagesInPerSec", 1}, 8}}, polled_at_ms + 1000);
        QCOMPARE(std::ranges::count(scraped, api::Series{"MessagesInPerSec", 1}, &api::Point::series), 1);
        QCOMPARE(point_value(scraped, {"MessagesInPerSec", 1}), 8);
    }

    void stale_and_forbidden_data_has_no_points_but_a_reason() {
        using enum metrics::MissingMetric::Cause;
        api::RowStore rows = polled_rows();
        VERIFY_EMPTY(
            metrics::ExternalMetrics().tick(rows, {*rows.cluster.external}, {}, polled_at_ms + 10'000));

        api::ExternalRow& external = *rows.cluster.external;
        external.data[api::DataKind::groups] = {api::Availability::not_authorized,
                                                "GROUP_AUTHORIZATION_FAILED", 0, 0};
        external.data[api::DataKind::prometheus].availability = api::Availability::unsupported;

        const auto points = metrics::ExternalMetrics().tick(rows, {*rows.cluster.external}, {}, polled_at_ms);
        QCOMPARE(point_value(points, {"GlobalTopicCount"}), 1);
        QCOMPARE(point_value(points, {"SumOffsetLag", 0, "orders", "billing"}), absent);

        VERIFY_ENDS_WITH(metrics::explain_missing({"SumOffsetLag"}, external).value().message,
                         "AUTHORIZATION_FAILED");
        QCOMPARE(metrics::explain_missing({"CpuIdle"}, external).value().cause, needs_prometheus);
        QCOMPARE(metrics::explain_missing({"FetchThrottleTime"}, external).value().cause, not_measured);
        QVERIFY(!metrics::explain_missing({"LeaderCount"}, external));
    }

    void a_large_cluster_stays_below_the_series_limit() {
        api::RowStore rows = polled_rows();

        for (int n = 0; n < 1000; ++n) {
            const std::string name = fmt::format("topic-{}", n);
            rows.topics[{name}] = {.name = name, .records = 1};
            rows.groups[{name}].id = name;
            for (std::int32_t partition = 0; partition < 10; ++partition) {
                rows.partitions[{name, partition}] = {
                    .leader = 1, .replicas = {0, 1}, .isr = {0, 1}, .high_watermark = n};
                rows.groups[{name}].offsets.push_back({name, partition, 0});
            }
        }

        metrics::ExternalMetrics source;
        (void)source.tick(rows, {*rows.cluster.external}, {}, polled_at_ms);
        mark_polled(rows, polled_at_ms + 1000);
        const auto points = source.tick(rows, {*rows.cluster.external}, {}, polled_at_ms + 1000);

        QCOMPARE_LT(points.size(), 8000);
        QCOMPARE(point_value(points, {"SumOffsetLag", 0, "topic-1", "topic-1"}), 10);
        QCOMPARE(point_value(points, {"OffsetLag", 0, "topic-999", "topic-999", 9}), 999);
    }

    void an_alarm_can_name_broker_zero() {
        const api::MonitoringSettings settings{
            .alarms = {{"zero", {"LeaderCount", api::Dimension::broker, metrics::broker_dimension(0)}}}};
        QCOMPARE(metrics::parse_settings(metrics::print_settings(settings)).value(), settings);
        QCOMPARE(metrics::dimensions_of({"LeaderCount", metrics::broker_dimension(0)}).at(0).second, "0");
    }
};

RIPARIUM_TEST(ExternalMetricsTest)
#include "external_metrics_test.moc"
