#include "api/commands/config_commands.h"
#include "api/commands/fault_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "api/commands/metadata_commands.h"
#include "api/commands/plan_commands.h"
#include "engine/local/watcher.h"
#include "session/local/embedded_cluster.h"
#include "support/test_program.h"

#include <algorithm>
#include <filesystem>

using namespace cluster_test;
using api::FaultKind;
using api::NodeKind;
using api::NodeState;

class FaultsTest : public QObject {
    Q_OBJECT

    static constexpr api::NodeRef broker_2{NodeKind::broker, 2};

    static const api::FaultRow* find_fault(const Watcher& watch, FaultKind kind) {
        for (const auto& [key, row] : watch.faults)
            if (row.kind == kind) return &row;
        return nullptr;
    }
    static bool all_online(const Watcher& watch) {
        return std::ranges::all_of(watch.brokers,
                                   [](const auto& row) { return row.second.state == NodeState::online; });
    }
    static void start(Watcher& watch) {
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 6))), api::Done);
    }

    /// The index of the first matching event, or -1.
    template <class Event, class Matches>
    static std::ptrdiff_t event_index(const Watcher& watch, Matches matches) {
        const auto found = std::ranges::find_if(watch.events, [&](const api::Event& event) {
            const auto* body = std::get_if<Event>(&event.body);
            return body && matches(*body);
        });
        return found == watch.events.end() ? -1 : found - watch.events.begin();
    }
    static std::ptrdiff_t event_index(const Watcher& watch, NodeState state) {
        return event_index<api::BrokerStateChanged>(
            watch, [&](const auto& change) { return change.broker == 2 && change.state == state; });
    }

private slots:
    void a_fault_is_reported_before_its_consequences() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);

        auto single = topic("single", 6);
        single.replication_factor = 1;
        VERIFY_HOLDS(watch.ask(api::CreateTopics{{single}}), api::Done);

        watch.events.clear();
        VERIFY_HOLDS(watch.ask(api::KillNode{broker_2}), api::Done);
        const auto leaderless = [](const api::LeaderChanged& change) {
            return change.topic == "single" && change.from == 2 && change.to == -1;
        };
        QVERIFY(watch.wait_for([&] { return event_index<api::LeaderChanged>(watch, leaderless) > 0; }));

        const auto killed = event_index<api::FaultStarted>(
            watch, [](const auto& change) { return change.fault.kind == FaultKind::node_killed; });
        const auto fenced = event_index(watch, NodeState::fenced);
        QCOMPARE_GE(killed, 0);
        QCOMPARE_LT(killed, event_index(watch, NodeState::offline));
        QCOMPARE_LT(event_index(watch, NodeState::offline), fenced);
        QCOMPARE_LT(fenced, event_index<api::LeaderChanged>(watch, [](const auto&) { return true; }));

        const auto& fencing =
            std::get<api::BrokerStateChanged>(watch.events[static_cast<std::size_t>(fenced)].body);
        QCOMPARE(fencing.reason, api::StateReason::connection_lost);
        QCOMPARE(watch.brokers[2].state, NodeState::offline);

        watch.events.clear();
        VERIFY_HOLDS(watch.ask(api::StartNode{broker_2}), api::Done);
        QVERIFY(watch.wait_for([&] { return event_index(watch, NodeState::online) > 0; }));

        VERIFY_HOLDS(watch.ask(api::StopNode{broker_2}), api::Done);
        const auto stopped = event_index<api::FaultStarted>(
            watch, [](const auto& change) { return change.fault.kind == FaultKind::node_stopped; });
        QCOMPARE_GE(stopped, 0);
        QCOMPARE_LT(stopped, event_index(watch, NodeState::offline));
    }
    void session_expiry_is_reported_with_the_session_timeout() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);

        watch.events.clear();
        VERIFY_HOLDS(watch.ask(api::FreezeNode{broker_2}), api::Done);
        QVERIFY(watch.wait_for([&] { return event_index(watch, NodeState::fenced) >= 0; }));

        const auto fenced = event_index(watch, NodeState::fenced);
        QCOMPARE_GT(fenced, 0); // The freeze itself is reported first.
        const auto& fencing =
            std::get<api::BrokerStateChanged>(watch.events[static_cast<std::size_t>(fenced)].body);
        QCOMPARE(fencing.reason, api::StateReason::session_expired);
        QCOMPARE_GT(fencing.session_ms, 0);

        QCOMPARE(watch.brokers[2].state_reason, api::StateReason::session_expired);
        QCOMPARE(watch.brokers[2].session_ms, fencing.session_ms);
    }
    void a_killed_broker_restarts_with_all_acknowledged_records() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);
        for (int i = 0; i < 12; ++i) {
            VERIFY_HOLDS(watch.ask(produce(record("orders", std::to_string(i).c_str(), "v"))),
                         api::ProduceResponse);
        }

        VERIFY_HOLDS(watch.ask(api::KillNode{broker_2}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.brokers[2].state == NodeState::offline; }));
        QVERIFY(watch.wait_for([&] { return find_fault(watch, FaultKind::node_killed) != nullptr; }));

        VERIFY_HOLDS(watch.ask(api::LiftFault{find_fault(watch, FaultKind::node_killed)->key}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.faults.empty() && all_online(watch); }));

        api::ScanRecords scan;
        scan.topic = "orders";
        scan.start = api::FromOldest{};
        VERIFY_HOLDS(watch.ask(scan), api::RecordsResponse);
        QCOMPARE(watch.records.size(), std::size_t{12});
    }
    void a_frozen_broker_resumes_when_thawed() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);

        VERIFY_HOLDS(watch.ask(api::FreezeNode{broker_2}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.brokers[2].frozen; }));
        QCOMPARE_NE(find_fault(watch, FaultKind::node_frozen), nullptr);
        VERIFY_HOLDS(watch.ask(api::FreezeNode{broker_2}), api::Failed);

        VERIFY_HOLDS(watch.ask(api::ThawNode{broker_2}), api::Done);
        QVERIFY(watch.wait_for([&] { return !watch.brokers[2].frozen && watch.faults.empty(); }));
        VERIFY_HOLDS(watch.ask(produce(record("orders", "k", "v"))), api::ProduceResponse);
    }
    void the_wait_for_metadata_lasts_until_a_frozen_broker_has_it() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);
        VERIFY_HOLDS(watch.ask(api::FreezeNode{broker_2}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("first", 1))), api::Done);

        const api::RequestId barrier = session.submit(api::AwaitMetadata{});
        VERIFY_HOLDS(watch.ask(create(topic("second", 1))), api::Done);
        QVERIFY(!watch.finished.contains(barrier));

        VERIFY_HOLDS(watch.ask(api::ThawNode{broker_2}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.finished.contains(barrier); }));
        VERIFY_HOLDS(watch.finished.at(barrier), api::Done);
    }
    void a_command_does_not_block_on_a_frozen_broker() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);
        for (const std::int32_t id : {1, 2, 3}) { // One of them is the broker that the client used last.
            VERIFY_HOLDS(watch.ask(api::FreezeNode{{NodeKind::broker, id}}), api::Done);
            VERIFY_HOLDS(
                watch.ask(api::CreateTopics{{api::NewTopic{"without-" + std::to_string(id), 1, 3, {}}}}),
                api::Done);
            VERIFY_HOLDS(watch.ask(api::ThawNode{{NodeKind::broker, id}}), api::Done);
        }
    }
    void a_cut_az_and_a_slow_link_are_shown_and_healed() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);
        VERIFY_HOLDS(watch.ask(api::CutAz{"b"}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.azs["b"].cut && watch.links[{"a", "b"}].state.cut; }));
        QVERIFY(!watch.links[(api::LinkKey{"a", "c"})].state.cut);
        VERIFY_HOLDS(watch.ask(api::HealAz{"b"}), api::Done);
        QVERIFY(watch.wait_for([&] { return !watch.azs["b"].cut && watch.faults.empty(); }));

        api::SetLink slow{"a", "c", {.latency_ms = 5}, false};
        VERIFY_HOLDS(watch.ask(slow), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.links[{"a", "c"}].state.latency_ms == 5; }));
        QCOMPARE(watch.links[(api::LinkKey{"c", "a"})].state.latency_ms, 0);
        QCOMPARE(watch.faults.size(), std::size_t{1});
        VERIFY_HOLDS(watch.ask(api::SetLink{"a", "x", {.latency_ms = 5}}), api::Failed);
        VERIFY_HOLDS(watch.ask(api::LiftAllFaults{}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.faults.empty() && all_online(watch); }));
    }
    void bytes_between_azs_are_shown_per_second() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);
        QVERIFY(watch.wait_for([&] {
            return std::ranges::any_of(watch.links,
                                       [](const auto& row) { return row.second.bytes_rate > 0; });
        }));
    }
    void a_broker_whose_disk_is_full_is_fenced_for_that_reason() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);

        watch.events.clear();
        VERIFY_HOLDS(watch.ask(api::SetDisk{broker_2, api::DiskState::full}), api::Done);

        // A broker detects a full disk only when it writes.
        const api::ProduceRecords batch = produce(record("orders", "k", "v"), 200);
        VERIFY_HOLDS(watch.ask(batch), api::ProduceResponse);
        QVERIFY(watch.wait_for([&] { return event_index(watch, NodeState::fenced) >= 0; }));

        const auto fenced = static_cast<std::size_t>(event_index(watch, NodeState::fenced));
        const auto& fencing = std::get<api::BrokerStateChanged>(watch.events[fenced].body);
        QCOMPARE(fencing.reason, api::StateReason::disk_full);
    }
    void disk_faults_can_be_replaced_and_cleared() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);

        VERIFY_HOLDS(watch.ask(api::SetDisk{broker_2, api::DiskState::full}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.brokers[2].disk == api::DiskState::full; }));
        QCOMPARE_NE(find_fault(watch, FaultKind::disk_full), nullptr);

        VERIFY_HOLDS(watch.ask(api::SetDisk{broker_2, api::DiskState::slow, 20}), api::Done);
        QVERIFY(watch.wait_for(
            [&] { return find_fault(watch, FaultKind::disk_slow) && watch.faults.size() == 1; }));

        VERIFY_HOLDS(watch.ask(api::LiftAllFaults{}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.faults.empty(); }));
        QCOMPARE(watch.brokers[2].disk, api::DiskState::ok);
    }
    void an_az_recovers_from_power_loss() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);
        VERIFY_HOLDS(watch.ask(api::LosePower{"c"}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.brokers[3].state == NodeState::offline; }));
        QCOMPARE_NE(find_fault(watch, FaultKind::power_lost), nullptr);
        VERIFY_HOLDS(watch.ask(api::LiftAllFaults{}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.faults.empty() && all_online(watch); }));
    }
    void the_produce_rate_drops_to_zero_when_all_leaders_are_down() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);

        const api::ProduceRecords batch = produce(record("orders", "k", "v"), 200);
        VERIFY_HOLDS(watch.ask(batch), api::ProduceResponse);
        QVERIFY(watch.wait_for([&] { return watch.topics["orders"].records_in_rate > 0; }));

        VERIFY_HOLDS(watch.ask(api::LosePower{}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.topics["orders"].records_in_rate == 0; }));
    }
    void a_topic_survives_a_power_cut_of_the_whole_cluster() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);

        VERIFY_HOLDS(watch.ask(api::LosePower{}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.brokers[1].state == NodeState::offline; }));

        VERIFY_HOLDS(watch.ask(api::LiftAllFaults{}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.faults.empty() && all_online(watch); }));
        VERIFY_HOLDS(watch.ask(produce(record("orders", "k", "v"))), api::ProduceResponse);
        QCOMPARE(watch.topics["orders"].partitions, 6);
    }
    void a_cluster_with_active_faults_stops_and_restarts_healthy() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);

        VERIFY_HOLDS(watch.ask(api::KillNode{{NodeKind::broker, 1}}), api::Done);
        VERIFY_HOLDS(watch.ask(api::FreezeNode{broker_2}), api::Done);
        VERIFY_HOLDS(watch.ask(api::CutAz{"c"}), api::Done);
        VERIFY_HOLDS(watch.ask(api::SetLink{"a", "b", {.latency_ms = 50, .loss = 0.2}}), api::Done);
        VERIFY_HOLDS(watch.ask(api::SetDisk{{NodeKind::broker, 3}, api::DiskState::full}), api::Done);

        VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.faults.empty(); }));

        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        QVERIFY(all_online(watch));
        VERIFY_HOLDS(watch.ask(produce(record("orders", "k", "v"))), api::ProduceResponse);
    }
    void maintenance_restarts_every_broker_once() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);

        VERIFY_HOLDS(watch.ask(api::StartMaintenance{}), api::Done);
        QVERIFY(!watch.cluster.maintenance);
        QVERIFY(all_online(watch));

        std::vector<std::int32_t> restarted;
        for (const api::Event& event : watch.events) {
            if (const auto* step = std::get_if<api::MaintenanceChanged>(&event.body))
                if (step->step == api::MaintenanceStep::restarting) restarted.push_back(*step->broker);
        }
        QCOMPARE(restarted, (std::vector<std::int32_t>{1, 2, 3}));
    }
    void a_rolling_operation_waits_while_no_controller_is_active_data() {
        QTest::addColumn<bool>("restarts_controllers");
        QTest::newRow("maintenance") << false;
        QTest::newRow("static configuration") << true;
    }
    void a_rolling_operation_waits_while_no_controller_is_active() {
        QFETCH(bool, restarts_controllers);

        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);

        // Every node runs, so the operation is accepted, but the controllers cannot reach each other.
        for (const auto& [from, to] : {std::pair("a", "b"), std::pair("b", "c"), std::pair("c", "a")})
            VERIFY_HOLDS(watch.ask(api::SetLink{from, to, {.cut = true}}), api::Done);

        api::Command command = api::StartMaintenance{};
        if (restarts_controllers) {
            command = api::AlterConfig{.owner = {api::ConfigResource::all_brokers, {}},
                                       .changes = {{"num.partitions", "2"}},
                                       .at_start = true};
        }
        const api::RequestId request_id = session.submit(command);

        const auto is_active = [](const auto& row) { return row.second.active; };
        QVERIFY(watch.wait_for(
            [&] { return watch.cluster.maintenance && std::ranges::none_of(watch.controllers, is_active); }));
        QVERIFY(watch.cluster.maintenance->waiting_for_isr);
        QCOMPARE(watch.cluster.maintenance->done, 0);
        for (const auto& [id, row] : watch.controllers) QCOMPARE(row.state, NodeState::online);

        const auto restarting = [](const auto& change) {
            return change.step == api::MaintenanceStep::restarting;
        };
        QCOMPARE(event_index<api::MaintenanceChanged>(watch, restarting), -1);

        VERIFY_HOLDS(watch.ask(api::LiftAllFaults{}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.finished.contains(request_id); }));
        VERIFY_HOLDS(watch.finished.at(request_id), api::Done);
        QVERIFY(all_online(watch));
    }
    void maintenance_holds_a_broker_down_until_it_is_stopped() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);

        const auto refused = watch.ask(api::StartMaintenance{2 * api::StartMaintenance::max_hold_ms});
        VERIFY_HOLDS(refused, api::Failed);

        const api::RequestId request_id =
            session.submit(api::StartMaintenance{api::StartMaintenance::max_hold_ms});
        QVERIFY(watch.wait_for(
            [&] { return watch.cluster.maintenance && watch.cluster.maintenance->down_until_ms; }));
        QCOMPARE(watch.brokers[1].state, NodeState::offline);
        VERIFY_HOLDS(watch.ask(produce(record("orders", "k", "v"))), api::ProduceResponse);

        VERIFY_HOLDS(watch.ask(api::StopMaintenance{}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.finished.contains(request_id); }));
        VERIFY_HOLDS(watch.finished.at(request_id), api::Failed);
        QVERIFY(all_online(watch));

        // Stopping the cluster does not wait for the hold time.
        session.submit(api::StartMaintenance{api::StartMaintenance::max_hold_ms});
        QVERIFY(watch.wait_for(
            [&] { return watch.cluster.maintenance && watch.cluster.maintenance->down_until_ms; }));
        VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
    }
    void a_removed_broker_is_drained_and_its_folder_deleted() {
        local::EmbeddedCluster session(*api::preset("ha6"), {});
        Watcher watch(session);
        start(watch);
        for (int i = 0; i < 12; ++i) {
            VERIFY_HOLDS(watch.ask(produce(record("orders", std::to_string(i).c_str(), "v"))),
                         api::ProduceResponse);
        }

        const std::filesystem::path folder = watch.cluster.data_dir + "/broker-2";
        QVERIFY(std::filesystem::exists(folder));

        VERIFY_HOLDS(watch.ask(api::RemoveBroker{2}), api::Done);
        QVERIFY(watch.wait_for([&] { return !watch.brokers.contains(2); }));
        QVERIFY(!std::filesystem::exists(folder));
        for (const auto& [key, row] : watch.partitions) {
            QCOMPARE(std::ranges::count(row.replicas, 2), 0);
            QCOMPARE(row.replicas.size(), std::size_t{3});
        }

        api::ScanRecords scan;
        scan.topic = "orders";
        scan.start = api::FromOldest{};
        VERIFY_HOLDS(watch.ask(scan), api::RecordsResponse);
        QCOMPARE(watch.records.size(), std::size_t{12});

        // Broker 5 is alone in its AZ now.
        VERIFY_HOLDS(watch.ask(api::RemoveBroker{5}), api::Failed);
    }
    void a_killed_active_controller_is_replaced_and_comes_back() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);

        const auto active = [&] {
            const auto found =
                std::ranges::find_if(watch.controllers, [](const auto& row) { return row.second.active; });
            return found == watch.controllers.end() ? -1 : found->first;
        };
        QVERIFY(watch.wait_for([&] { return active() > 0; }));

        const std::int32_t first = active();
        VERIFY_HOLDS(watch.ask(api::KillNode{{NodeKind::controller, first}}), api::Done);
        QVERIFY(watch.wait_for([&] { return active() > 0 && active() != first; }));
        VERIFY_HOLDS(watch.ask(create(topic("after", 3))), api::Done);

        VERIFY_HOLDS(watch.ask(api::StartNode{{NodeKind::controller, first}}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.controllers[first].state == NodeState::online; }));
        QVERIFY(watch.wait_for([&] { return watch.faults.empty(); }));
    }
    void reassignments_added_partitions_and_config_changes_emit_events() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);
        auto pair = topic("pair", 1);
        pair.replication_factor = 1;
        VERIFY_HOLDS(watch.ask(api::CreateTopics{{pair}}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.partitions.contains({"pair", 0}); }));
        const std::int32_t old = watch.partitions[{"pair", 0}].replicas[0];
        const std::int32_t other = old % 3 + 1;
        VERIFY_HOLDS(watch.ask(api::ExecutePlan{{.moves = {{.key = {"pair", 0}, .to = {other}}}}}),
                     api::Done);
        const auto moved = [&](api::ReassignmentStep step) {
            return event_index<api::ReassignmentChanged>(watch, [&](const auto& change) {
                return change.topic == "pair" && change.step == step && change.replicas == std::vector{other};
            });
        };
        QVERIFY(watch.wait_for([&] { return moved(api::ReassignmentStep::completed) >= 0; }));
        QCOMPARE_GE(moved(api::ReassignmentStep::started), 0);
        QCOMPARE_LT(moved(api::ReassignmentStep::started), moved(api::ReassignmentStep::completed));

        VERIFY_HOLDS(watch.ask(api::AddPartitions{"pair", 4}), api::Done);
        QVERIFY(watch.wait_for([&] {
            return event_index<api::PartitionsAdded>(
                       watch, [](const auto& change) { return change.partitions == 4; }) >= 0;
        }));
        const auto set = [&](std::optional<std::string> value) {
            return event_index<api::TopicConfigChanged>(watch, [&](const auto& change) {
                return change.topic == "pair" && change.key == "retention.ms" && change.value == value;
            });
        };
        VERIFY_HOLDS(watch.ask(api::AlterConfig{{{}, "pair"}, {{"retention.ms", "60000"}}}), api::Done);
        QVERIFY(watch.wait_for([&] { return set("60000") >= 0; }));
        VERIFY_HOLDS(watch.ask(api::AlterConfig{{{}, "pair"}, {{"retention.ms", std::nullopt}}}), api::Done);
        QVERIFY(watch.wait_for([&] { return set(std::nullopt) > set("60000"); }));
    }
    void a_broker_is_added_and_can_lead() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        start(watch);

        VERIFY_HOLDS(watch.ask(api::AddBroker{"b"}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.brokers.contains(4) && all_online(watch); }));
        QCOMPARE(watch.brokers[4].az, std::string("b"));
        VERIFY_CONTAINS(watch.cluster.bootstrap, watch.brokers[4].address);

        VERIFY_HOLDS(watch.ask(create(topic("wide", 60))), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.brokers[4].leaders > 0; }));

        VERIFY_HOLDS(watch.ask(api::AddBroker{"x"}), api::Failed);
    }
};

RIPARIUM_TEST(FaultsTest)
#include "faults_test.moc"
