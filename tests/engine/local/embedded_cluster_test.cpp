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
            QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
            QCOMPARE(watch.cluster.state, api::ClusterState::running);
            cluster_id = watch.cluster.cluster_id;
            QVERIFY(is<api::Done>(watch.ask(topic("orders", 6))));
            for (int i = 0; i < 20; ++i) {
                const auto produced = watch.ask(record("orders", ("k" + std::to_string(i)).c_str(), "v"));
                QVERIFY(is<api::ProduceResponse>(produced));
                QVERIFY(!produced.get<api::ProduceResponse>().failure);
            }
            QVERIFY(watch.wait_for([&] { return watch.topics["orders"].records == 20; }));
            last_record_ms = watch.topics["orders"].last_record_ms;
            QVERIFY(last_record_ms.has_value());
            QVERIFY(is<api::Done>(watch.ask(api::StopCluster{})));
            QCOMPARE(watch.cluster.state, api::ClusterState::stopped);
            QVERIFY(watch.topics.empty());
        }
        local::EmbeddedCluster session(layout, {data_dir("kept"), 2});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        QCOMPARE(watch.cluster.cluster_id, cluster_id);
        QVERIFY(watch.wait_for([&] { return watch.topics["orders"].records == 20; }));
        QCOMPARE(watch.topics["orders"].last_record_ms, last_record_ms);
        api::ScanRecords scan;
        scan.topic = "orders";
        scan.start = api::FromOldest{};
        QVERIFY(is<api::RecordsResponse>(watch.ask(scan)));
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
            QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
            QVERIFY(is<api::Done>(watch.ask(topic("orders", 6))));
            // Power loss right after a sync loses nothing, so try several times.
            for (int cuts = 0; cuts < 20 && reported.empty(); ++cuts) {
                const std::int64_t before = watch.topics["orders"].records;
                api::ProduceRecord endless = record("orders", "", "v");
                endless.key.reset();
                endless.repeat = 10'000'000;
                session.submit(endless);
                QVERIFY(watch.wait_for([&] { return watch.topics["orders"].records > before + 500; }));
                QVERIFY(is<api::Done>(watch.ask(api::LosePower{})));
                QVERIFY(is<api::Done>(watch.ask(api::StopCluster{})));
                QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
                QVERIFY(watch.wait_for([&] { return all_in_sync(watch, 6); }));
                reported = lost(watch);
            }
            QVERIFY(!reported.empty());
        }
        {
            local::EmbeddedCluster session(*api::preset("ha"), {data_dir("dark"), 1});
            Watcher watch(session);
            QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
            QVERIFY(watch.wait_for([&] { return all_in_sync(watch, 6); }));
            const auto still = lost(watch);
            for (const auto& [key, records] : reported)
                QVERIFY(still.contains(key) && still.at(key) >= records);
            QVERIFY(is<api::Done>(watch.ask(api::DismissLosses{})));
        }
        local::EmbeddedCluster session(*api::preset("ha"), {data_dir("dark"), 1});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        QVERIFY(watch.wait_for([&] { return all_in_sync(watch, 6); }));
        QVERIFY(lost(watch).empty());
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
            QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
            QVERIFY(is<api::Done>(watch.ask(topic("orders", 6))));
            QVERIFY(is<api::Done>(watch.ask(api::AddBroker{"a", 20LL << 30})));
            QVERIFY(is<api::Done>(watch.ask(api::RemoveBroker{1})));
            QVERIFY(watch.wait_for([&] { return !watch.brokers.contains(1); }));
            addresses = broker_addresses(watch);
            QCOMPARE(watch.cluster.layout.azs[0].brokers.size(), std::size_t{3});
        }
        local::EmbeddedCluster session(*api::preset("dev"), {data_dir("changed"), 1});
        Watcher watch(session);
        QVERIFY(watch.wait_for([&] { return !watch.brokers.empty(); }));
        QVERIFY(broker_addresses(watch) == addresses); // Reported before the cluster starts.
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        QVERIFY(watch.wait_for([&] { return watch.partitions.size() == 6; }));
        QVERIFY(broker_addresses(watch) == addresses);
        QCOMPARE(watch.brokers[4].disk_size, 20LL << 30);
        QVERIFY(watch.cluster.findings.empty());
        QVERIFY(watch.wait_for([&] {
            return std::ranges::all_of(watch.partitions, [](const auto& it) { return it.second.leader > 1; });
        }));
    }
    void a_broker_known_only_from_its_folder_and_the_metadata_log_is_restored() {
        const auto layout = *api::preset("dev");
        {
            local::EmbeddedCluster session(layout, {data_dir("older"), 1});
            Watcher watch(session);
            QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
            QVERIFY(is<api::Done>(watch.ask(api::AddBroker{"a"})));
            QVERIFY(is<api::Done>(watch.ask(topic("orders", 8))));
        }
        // Older versions did not list such brokers in nodes.json.
        std::filesystem::remove(data_dir("older") / "nodes.json");
        local::EmbeddedCluster session(layout, {data_dir("older"), 1});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        QCOMPARE(watch.cluster.findings.size(), std::size_t{1});
        QCOMPARE(watch.cluster.findings[0].kind, api::FindingKind::broker_found);
        QCOMPARE(watch.cluster.findings[0].broker, 4);
        QVERIFY(watch.cluster.findings[0].replicas > 0);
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
            QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
            QVERIFY(is<api::Done>(watch.ask(topic("orders", 6))));
            QVERIFY(is<api::Done>(watch.ask(api::StopCluster{})));
        }
        local::EmbeddedCluster session(layout, {data_dir("home"), 1});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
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
            QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
            folder = watch.cluster.data_dir;
            QVERIFY(std::filesystem::exists(folder / "broker-1"));
        }
        QVERIFY(!std::filesystem::exists(folder));
    }
    void a_second_cluster_on_the_same_folder_fails_without_affecting_the_first() {
        local::EmbeddedCluster first(*api::preset("single"), {data_dir("shared"), 1});
        Watcher watch(first);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        local::EmbeddedCluster second(*api::preset("single"), {data_dir("shared"), 1});
        Watcher other(second);
        QVERIFY(is<api::Failed>(other.ask(api::StartCluster{})));
        QCOMPARE(other.cluster.state, api::ClusterState::failed);
        QVERIFY2(other.cluster.failure.find("shared") != std::string::npos, other.cluster.failure.c_str());
        QVERIFY(is<api::Done>(watch.ask(topic("still-here", 1))));
    }
    void concurrent_clusters_get_different_address_ranges() {
        local::EmbeddedCluster first(*api::preset("single"), {});
        local::EmbeddedCluster second(*api::preset("single"), {});
        Watcher watch(first);
        Watcher other(second);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        QVERIFY(is<api::Done>(other.ask(api::StartCluster{})));
        QVERIFY(watch.cluster.bootstrap != other.cluster.bootstrap);
    }
    void addresses_of_killed_nodes_stay_reserved() {
        local::EmbeddedCluster first(*api::preset("single"), {});
        Watcher watch(first);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        const std::string bootstrap = watch.cluster.bootstrap;
        for (const auto& [id, broker] : watch.brokers)
            QVERIFY(is<api::Done>(watch.ask(api::KillNode{{api::NodeKind::broker, broker.id}})));
        for (const auto& [id, controller] : watch.controllers)
            QVERIFY(is<api::Done>(watch.ask(api::KillNode{{api::NodeKind::controller, controller.id}})));
        local::EmbeddedCluster second(*api::preset("single"), {});
        Watcher other(second);
        QVERIFY(is<api::Done>(other.ask(api::StartCluster{})));
        QVERIFY(other.cluster.bootstrap != bootstrap);
    }
    void a_cluster_does_not_start_if_most_controller_folders_are_missing() {
        const auto layout = *api::preset("ha");
        const auto start = [&](Watcher& watch) { return watch.ask(api::StartCluster{}); };
        {
            local::EmbeddedCluster session(layout, {data_dir("lost"), 1});
            Watcher watch(session);
            QVERIFY(is<api::Done>(start(watch)));
            QVERIFY(is<api::Done>(watch.ask(topic("orders", 3))));
            QVERIFY(is<api::Done>(watch.ask(api::StopCluster{})));
        }
        std::filesystem::remove_all(data_dir("lost") / "controller-102");
        { // The third controller catches up from the other two.
            local::EmbeddedCluster session(layout, {data_dir("lost"), 1});
            Watcher watch(session);
            QVERIFY(is<api::Done>(start(watch)));
            QVERIFY(watch.wait_for([&] { return watch.topics.contains("orders"); }));
            QCOMPARE(watch.controllers.size(), std::size_t{3});
            QVERIFY(is<api::Done>(watch.ask(api::StopCluster{})));
        }
        std::filesystem::remove_all(data_dir("lost") / "controller-101");
        std::filesystem::remove_all(data_dir("lost") / "controller-103");
        local::EmbeddedCluster session(layout, {data_dir("lost"), 1});
        Watcher watch(session);
        const auto refused = start(watch);
        QVERIFY(is<api::Failed>(refused));
        QVERIFY2(refused.get<api::Failed>().detail.find("controller-101, controller-103 are missing") !=
                     std::string::npos,
                 refused.get<api::Failed>().detail.c_str());
        QVERIFY(!std::filesystem::exists(data_dir("lost") / "controller-101"));
    }
    void clients_are_listed_per_broker_and_followers_are_excluded() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        QVERIFY(is<api::Done>(watch.ask(topic("orders", 1))));
        QVERIFY(is<api::ProduceResponse>(watch.ask(record("orders", "k", "v"))));
        const auto leader = [&]() -> const api::BrokerRow& {
            return watch.brokers[watch.partitions[{"orders", 0}].leader];
        };
        QVERIFY(watch.wait_for(
            [&] { return !leader().clients.empty() && leader().clients[0].bytes_in_rate > 0; }));
        for (const auto& [id, broker] : watch.brokers)
            for (const api::ClientTraffic& client : broker.clients) {
                QCOMPARE(client.client_id, std::string("riparium"));
                QCOMPARE(client.software, std::string("riparium"));
                QVERIFY(client.connections >= 1);
            }
        QVERIFY(is<api::Done>(watch.ask(api::StopCluster{})));
        QVERIFY(leader().clients.empty());
    }
    void a_replication_factor_above_the_broker_count_is_rejected_with_a_message() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        api::CreateTopic command = topic("seven", 1);
        command.replication_factor = 7;
        const auto response = watch.ask(command);
        QVERIFY(is<api::Failed>(response));
        QCOMPARE(response.get<api::Failed>().code, kafka::ErrorCode::invalid_replication_factor);
        QVERIFY(response.get<api::Failed>().detail.size() > 20);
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
        QVERIFY(is<api::Done>(watch.finished.at(first)) && is<api::Done>(watch.finished.at(second)));
        watch.ask(api::Ping{});
        QCOMPARE(watch.cluster.state, api::ClusterState::stopped);
        const auto stopped_events = std::ranges::count_if(watch.events, [](const api::Event& event) {
            const auto* change = std::get_if<api::ClusterStateChanged>(&event.body);
            return change && change->state == api::ClusterState::stopped;
        });
        QVERIFY(stopped_events == 1 || !stops_overlap);
    }
    void commands_fail_on_a_stopped_cluster() {
        local::EmbeddedCluster session(*api::preset("single"), {});
        Watcher watch(session);
        const auto response = watch.ask(topic("orders", 1));
        QVERIFY(is<api::Failed>(response));
        QVERIFY(is<api::Done>(watch.ask(api::StopCluster{})));
    }
    void a_topic_is_configured_and_deleted() {
        local::EmbeddedCluster session(*api::preset("dev"), {});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        QVERIFY(is<api::Done>(watch.ask(topic("orders", 2))));
        QVERIFY(is<api::Done>(watch.ask(api::AlterConfig{{{}, "orders"}, {{"retention.ms", "60000"}}})));
        QVERIFY(watch.wait_for([&] { return watch.topics["orders"].retention_ms == 60000; }));
        QVERIFY(is<api::Done>(watch.ask(api::AddPartitions{"orders", 5})));
        QVERIFY(watch.wait_for([&] { return watch.topics["orders"].partitions == 5; }));
        QVERIFY(is<api::Done>(watch.ask(api::DeleteTopic{"orders"})));
        QVERIFY(watch.wait_for([&] { return !watch.topics.contains("orders"); }));
    }
};

RIPARIUM_TEST(EmbeddedClusterTest)
#include "embedded_cluster_test.moc"
