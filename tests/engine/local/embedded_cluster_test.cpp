#include "api/commands/config_commands.h"
#include "api/commands/fault_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "api/commands/session_commands.h"
#include "engine/local/watcher.h"
#include "session/local/embedded_cluster.h"
#include "support/test_program.h"

#include <QElapsedTimer>
#include <QTemporaryDir>
#include <algorithm>
#include <filesystem>

using namespace cluster_test;

class EmbeddedClusterTest : public QObject {
    Q_OBJECT

    QTemporaryDir dir_;

    std::filesystem::path data_dir(const char* name) const {
        return dir_.filePath(QString::fromUtf8(name)).toStdString();
    }

    /// Whether all partitions have a full ISR and their leaders have reported.
    static bool all_in_sync(const Watcher& watch, std::size_t partitions) {
        return watch.partitions.size() == partitions &&
               std::ranges::all_of(watch.partitions, [](const auto& entry) {
                   return entry.second.isr.size() == entry.second.replicas.size() &&
                          entry.second.observed_ms > 0;
               });
    }

private slots:
    void produced_records_survive_a_restart() {
        const auto layout = *api::preset("ha");
        std::string cluster_id;
        std::optional<std::int64_t> last_record_ms;

        {
            local::EmbeddedCluster session(layout, {data_dir("kept"), 1});
            Watcher watch(session);
            VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
            QCOMPARE(watch.cluster.state, api::ClusterState::running);
            cluster_id = watch.cluster.cluster_id;

            VERIFY_HOLDS(watch.ask(create(topic("orders", 6))), api::Done);
            for (int i = 0; i < 20; ++i) {
                const auto produced =
                    watch.ask(produce(record("orders", ("k" + std::to_string(i)).c_str(), "v")));
                VERIFY_HOLDS(produced, api::ProduceResponse);
                QVERIFY(!produced.get<api::ProduceResponse>().failure);
            }

            QVERIFY(watch.wait_for([&] { return watch.topics["orders"].records == 20; }));
            last_record_ms = watch.topics["orders"].last_record_ms;
            QVERIFY(last_record_ms);

            VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
            QCOMPARE(watch.cluster.state, api::ClusterState::stopped);
            VERIFY_EMPTY(watch.topics);
        }

        local::EmbeddedCluster session(layout, {data_dir("kept"), 2});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        QCOMPARE(watch.cluster.cluster_id, cluster_id);
        QVERIFY(watch.wait_for([&] { return watch.topics["orders"].records == 20; }));
        QCOMPARE(watch.topics["orders"].last_record_ms, last_record_ms);

        api::ScanRecords scan;
        scan.topic = "orders";
        scan.start = api::FromOldest{};
        VERIFY_HOLDS(watch.ask(scan), api::RecordsResponse);
        QCOMPARE(watch.records.size(), std::size_t{20});
    }
    void records_lost_to_power_loss_are_reported_across_restarts_until_dismissed() {
        const auto lost = [](const Watcher& watch) {
            std::map<api::PartitionKey, std::int64_t> found;
            for (const auto& [key, row] : watch.partitions)
                if (row.lost.committed > 0) found[key] = row.lost.committed;
            return found;
        };

        std::map<api::PartitionKey, std::int64_t> reported;
        {
            local::EmbeddedCluster session(*api::preset("ha"), {data_dir("dark"), 1});
            Watcher watch(session);
            VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
            VERIFY_HOLDS(watch.ask(create(topic("orders", 6))), api::Done);

            // Power loss right after a sync loses nothing, so try several times.
            for (int cuts = 0; cuts < 20 && reported.empty(); ++cuts) {
                for (int i = 0; i < 100; ++i)
                    watch.ask(produce(record("orders", std::to_string(i).c_str(), "v")));

                VERIFY_HOLDS(watch.ask(api::LosePower{}), api::Done);
                VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
                VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

                QVERIFY(watch.wait_for([&] { return all_in_sync(watch, 6); }));
                reported = lost(watch);
            }

            QVERIFY(!reported.empty());
        }

        {
            local::EmbeddedCluster session(*api::preset("ha"), {data_dir("dark"), 1});
            Watcher watch(session);
            VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
            QVERIFY(watch.wait_for([&] { return all_in_sync(watch, 6); }));

            const auto still = lost(watch);
            for (const auto& [key, records] : reported) {
                VERIFY_CONTAINS(still, key);
                QCOMPARE_GE(still.at(key), records);
            }

            VERIFY_HOLDS(watch.ask(api::DismissLosses{}), api::Done);
        }

        local::EmbeddedCluster session(*api::preset("ha"), {data_dir("dark"), 1});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        QVERIFY(watch.wait_for([&] { return all_in_sync(watch, 6); }));
        VERIFY_EMPTY(lost(watch));
    }
    void added_and_removed_brokers_persist_across_a_restart() {
        std::map<std::int32_t, std::string> addresses;
        const auto broker_addresses = [](const Watcher& watch) {
            std::map<std::int32_t, std::string> found;
            for (const auto& [id, row] : watch.brokers) found[id] = row.address;
            return found;
        };

        {
            local::EmbeddedCluster session(*api::preset("dev"), {data_dir("changed"), 1});
            Watcher watch(session);
            VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
            VERIFY_HOLDS(watch.ask(create(topic("orders", 6))), api::Done);

            VERIFY_HOLDS(watch.ask(api::AddBroker{"a", 20LL << 30}), api::Done);
            VERIFY_HOLDS(watch.ask(api::RemoveBroker{1}), api::Done);
            QVERIFY(watch.wait_for([&] { return !watch.brokers.contains(1); }));

            addresses = broker_addresses(watch);
            QCOMPARE(watch.cluster.layout->azs[0].brokers.size(), std::size_t{3});
        }

        local::EmbeddedCluster session(*api::preset("dev"), {data_dir("changed"), 1});
        Watcher watch(session);
        QVERIFY(watch.wait_for([&] { return !watch.brokers.empty(); }));
        QCOMPARE(broker_addresses(watch), addresses); // Reported before the cluster starts.

        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.partitions.size() == 6; }));
        QCOMPARE(broker_addresses(watch), addresses);
        QCOMPARE(watch.brokers[4].disk_size, 20LL << 30);
        VERIFY_EMPTY(watch.cluster.findings);

        QVERIFY(watch.wait_for([&] {
            return std::ranges::all_of(watch.partitions, [](const auto& it) { return it.second.leader > 1; });
        }));
    }
    void a_broker_known_only_from_its_folder_and_the_metadata_log_is_restored() {
        const auto layout = *api::preset("dev");
        {
            local::EmbeddedCluster session(layout, {data_dir("unlisted"), 1});
            Watcher watch(session);
            VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
            VERIFY_HOLDS(watch.ask(api::AddBroker{"a"}), api::Done);
            VERIFY_HOLDS(watch.ask(create(topic("orders", 8))), api::Done);
        }
        std::ofstream(data_dir("unlisted") / "nodes.json") << R"({"reset": true})";
        local::EmbeddedCluster session(layout, {data_dir("unlisted"), 1});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        QCOMPARE(watch.cluster.findings.size(), std::size_t{1});
        QCOMPARE(watch.cluster.findings[0].kind, api::FindingKind::broker_found);
        QCOMPARE(watch.cluster.findings[0].broker, 4);
        QCOMPARE_GT(watch.cluster.findings[0].replicas, 0);

        QVERIFY(watch.wait_for([&] {
            return watch.partitions.size() == 8 &&
                   std::ranges::all_of(watch.partitions,
                                       [](const auto& entry) { return entry.second.isr.size() == 3; });
        }));
    }
    void preferred_leaders_are_restored_after_a_restart() {
        auto layout = *api::preset("ha");
        layout.broker_config["auto.leader.rebalance.enable"] = "false"; // It would hide a failure.

        {
            local::EmbeddedCluster session(layout, {data_dir("home"), 1});
            Watcher watch(session);
            VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
            VERIFY_HOLDS(watch.ask(create(topic("orders", 6))), api::Done);
            VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
        }

        local::EmbeddedCluster session(layout, {data_dir("home"), 1});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        QVERIFY(watch.wait_for([&] {
            return watch.partitions.size() == 6 &&
                   std::ranges::all_of(watch.partitions, [](const auto& entry) {
                       return entry.second.leader == entry.second.replicas[0] && entry.second.isr.size() == 3;
                   });
        }));
    }
    void a_temporary_folder_is_deleted_on_a_clean_stop() {
        std::filesystem::path folder;
        {
            local::EmbeddedCluster session(*api::preset("single"), {});
            Watcher watch(session);
            VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
            folder = watch.cluster.data_dir;
            QVERIFY(std::filesystem::exists(folder / "broker-1"));
        }

        QVERIFY(!std::filesystem::exists(folder));
    }
    void a_second_cluster_on_the_same_folder_fails_without_affecting_the_first() {
        local::EmbeddedCluster first(*api::preset("single"), {data_dir("shared"), 1});
        Watcher watch(first);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        local::EmbeddedCluster second(*api::preset("single"), {data_dir("shared"), 1});
        Watcher other(second);
        VERIFY_HOLDS(other.ask(api::StartCluster{}), api::Failed);
        QCOMPARE(other.cluster.state, api::ClusterState::failed);
        VERIFY_CONTAINS(other.cluster.failure, "shared");

        VERIFY_HOLDS(watch.ask(create(topic("still-here", 1))), api::Done);
    }
    void concurrent_clusters_get_different_address_ranges() {
        local::EmbeddedCluster first(*api::preset("single"), {});
        local::EmbeddedCluster second(*api::preset("single"), {});
        Watcher watch(first);
        Watcher other(second);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(other.ask(api::StartCluster{}), api::Done);
        QCOMPARE_NE(watch.cluster.bootstrap, other.cluster.bootstrap);
    }
    void addresses_of_killed_nodes_stay_reserved() {
        local::EmbeddedCluster first(*api::preset("single"), {});
        Watcher watch(first);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        const std::string bootstrap = watch.cluster.bootstrap;
        for (const auto& [id, broker] : watch.brokers)
            VERIFY_HOLDS(watch.ask(api::KillNode{{api::NodeKind::broker, broker.id}}), api::Done);
        for (const auto& [id, controller] : watch.controllers)
            VERIFY_HOLDS(watch.ask(api::KillNode{{api::NodeKind::controller, controller.id}}), api::Done);

        local::EmbeddedCluster second(*api::preset("single"), {});
        Watcher other(second);
        VERIFY_HOLDS(other.ask(api::StartCluster{}), api::Done);
        QCOMPARE_NE(other.cluster.bootstrap, bootstrap);
    }
    void a_cluster_does_not_start_if_most_controller_folders_are_missing() {
        const auto layout = *api::preset("ha");
        const auto start = [&](Watcher& watch) { return watch.ask(api::StartCluster{}); };

        {
            local::EmbeddedCluster session(layout, {data_dir("lost"), 1});
            Watcher watch(session);
            VERIFY_HOLDS(start(watch), api::Done);
            VERIFY_HOLDS(watch.ask(create(topic("orders", 3))), api::Done);
            VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
        }

        std::filesystem::remove_all(data_dir("lost") / "controller-102");
        { // The third controller catches up from the other two.
            local::EmbeddedCluster session(layout, {data_dir("lost"), 1});
            Watcher watch(session);
            VERIFY_HOLDS(start(watch), api::Done);
            QVERIFY(watch.wait_for([&] { return watch.topics.contains("orders"); }));
            QCOMPARE(watch.controllers.size(), std::size_t{3});
            VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
        }

        std::filesystem::remove_all(data_dir("lost") / "controller-101");
        std::filesystem::remove_all(data_dir("lost") / "controller-103");
        local::EmbeddedCluster session(layout, {data_dir("lost"), 1});
        Watcher watch(session);

        const auto refused = start(watch);
        VERIFY_HOLDS(refused, api::Failed);
        VERIFY_CONTAINS(refused.get<api::Failed>().detail, "controller-101, controller-103 are missing");
        QVERIFY(!std::filesystem::exists(data_dir("lost") / "controller-101"));
    }
    void clients_are_listed_per_broker_and_followers_are_excluded() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 1))), api::Done);
        VERIFY_HOLDS(watch.ask(produce(record("orders", "k", "v"))), api::ProduceResponse);

        const auto leader = [&]() -> const api::BrokerRow& {
            return watch.brokers[watch.partitions[{"orders", 0}].leader];
        };
        QVERIFY(watch.wait_for(
            [&] { return !leader().clients.empty() && leader().clients[0].bytes_in_rate > 0; }));

        for (const auto& [id, broker] : watch.brokers) {
            for (const api::ClientTraffic& client : broker.clients) {
                QCOMPARE(client.client_id, std::string("riparium"));
                QCOMPARE(client.software, std::string("riparium"));
                QCOMPARE_GE(client.connections, 1);
            }
        }

        VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
        VERIFY_EMPTY(leader().clients);
    }
    void the_reads_of_the_session_do_not_count_as_bytes_out() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 1))), api::Done);
        VERIFY_HOLDS(watch.ask(produce(record("orders", "k", "v"))), api::ProduceResponse);
        QVERIFY(watch.wait_for([&] { return watch.topics["orders"].records == 1; }));

        api::ScanRecords scan;
        scan.topic = "orders";
        scan.start = api::FromOldest{};
        VERIFY_HOLDS(watch.ask(scan), api::RecordsResponse);

        const auto leader = [&]() -> const api::BrokerRow& {
            return watch.brokers[watch.partitions[{"orders", 0}].leader];
        };
        QVERIFY(watch.wait_for(
            [&] { return !leader().clients.empty() && leader().clients[0].bytes_out_rate > 0; }));
        QCOMPARE_EQ(leader().bytes_out_rate, 0.0);
    }
    void a_replication_factor_above_the_broker_count_is_rejected_with_a_message() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        api::NewTopic command = topic("seven", 1);
        command.replication_factor = 7;
        const auto response = watch.ask(api::CreateTopics{{command}});

        VERIFY_HOLDS(response, api::Failed);
        QCOMPARE(response.get<api::Failed>().code, kafka::ErrorCode::invalid_replication_factor);
        QCOMPARE_GT(response.get<api::Failed>().detail.size(), 20);
    }
    void two_stops_during_a_start_tear_down_once() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);

        const api::RequestId start = session.submit(api::StartCluster{});
        const api::RequestId first = session.submit(api::StopCluster{});
        const api::RequestId second = session.submit(api::StopCluster{});
        watch.ask(api::Ping{});

        // If this thread was delayed, the second stop found a stopped cluster and reported that state again.
        const bool stops_overlap = !watch.finished.contains(first);
        for (const api::RequestId request_id : {start, first, second})
            QVERIFY(watch.wait_for([&] { return watch.finished.contains(request_id); }));
        VERIFY_HOLDS(watch.finished.at(first), api::Done);
        VERIFY_HOLDS(watch.finished.at(second), api::Done);

        watch.ask(api::Ping{});
        QCOMPARE(watch.cluster.state, api::ClusterState::stopped);

        const auto stopped_events = std::ranges::count_if(watch.events, [](const api::Event& event) {
            const auto* change = std::get_if<api::ClusterStateChanged>(&event.body);
            return change && change->state == api::ClusterState::stopped;
        });
        if (stops_overlap) QCOMPARE(stopped_events, 1);
    }
    void commands_fail_on_a_stopped_cluster() {
        local::EmbeddedCluster session(*api::preset("single"), {});
        Watcher watch(session);
        const auto response = watch.ask(create(topic("orders", 1)));
        VERIFY_HOLDS(response, api::Failed);
        VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
    }
    void a_topic_is_configured_and_deleted() {
        local::EmbeddedCluster session(*api::preset("dev"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 2))), api::Done);

        VERIFY_HOLDS(watch.ask(api::AlterConfig{{{}, "orders"}, {{"retention.ms", "60000"}}}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.topics["orders"].retention_ms == 60000; }));

        VERIFY_HOLDS(watch.ask(api::AddPartitions{"orders", 5}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.topics["orders"].partitions == 5; }));

        VERIFY_HOLDS(watch.ask(api::DeleteTopics{{"orders"}}), api::Done);
        QVERIFY(watch.wait_for([&] { return !watch.topics.contains("orders"); }));
    }
};

RIPARIUM_TEST(EmbeddedClusterTest)
#include "embedded_cluster_test.moc"
