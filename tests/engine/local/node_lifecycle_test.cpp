#include "api/commands/fault_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "api/commands/security_commands.h"
#include "engine/local/watcher.h"
#include "session/local/embedded_cluster.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <algorithm>

using namespace cluster_test;
using api::NodeKind;
using api::NodeState;

class NodeLifecycleTest : public QObject {
    Q_OBJECT

    static constexpr api::NodeRef broker_2{NodeKind::broker, 2};

    static bool has_fault(const Watcher& watch, api::FaultKind kind) {
        return std::ranges::any_of(watch.faults, [kind](const auto& row) { return row.second.kind == kind; });
    }

private slots:
    void a_stopped_broker_restarts_on_its_address_with_its_records() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        QVERIFY(is<api::Done>(watch.ask(topic("orders", 6))));
        for (int i = 0; i < 12; ++i)
            QVERIFY(is<api::ProduceResponse>(watch.ask(record("orders", std::to_string(i).c_str(), "v"))));
        const std::string address = watch.brokers[2].address;
        QVERIFY(is<api::Done>(watch.ask(api::StopNode{broker_2})));
        QVERIFY(watch.wait_for([&] { return watch.brokers[2].state == NodeState::offline; }));
        QVERIFY(watch.wait_for([&] { return has_fault(watch, api::FaultKind::node_stopped); }));
        QVERIFY(is<api::Failed>(watch.ask(api::StopNode{broker_2})));

        QVERIFY(is<api::Done>(watch.ask(api::StartNode{broker_2})));
        QCOMPARE(watch.brokers[2].state, NodeState::online);
        QCOMPARE(watch.brokers[2].address, address);
        QVERIFY(watch.wait_for([&] { return watch.faults.empty(); }));
        api::ScanRecords scan;
        scan.topic = "orders";
        scan.start = api::FromOldest{};
        QVERIFY(is<api::RecordsResponse>(watch.ask(scan)));
        QCOMPARE(watch.records.size(), std::size_t{12});
    }
    void a_frozen_broker_has_no_traffic() {
        local::EmbeddedCluster session(*api::preset("single"), {});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        QVERIFY(is<api::Done>(watch.ask(topic("orders", 1))));
        while (watch.brokers[1].bytes_in_rate == 0)
            QVERIFY(is<api::ProduceResponse>(watch.ask(record("orders", "k", "v"))));
        QVERIFY(is<api::Done>(watch.ask(api::FreezeNode{{NodeKind::broker, 1}})));
        QCOMPARE(watch.brokers[1].bytes_in_rate, 0.0);
    }
    void a_connection_test_reports_a_blocking_network_rule() {
        local::EmbeddedCluster session(*api::preset("single"), {});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        QVERIFY(is<api::Done>(watch.ask(api::SetNetworkRules{std::vector<std::string>{"10.0.0.0/8"}})));
        QVERIFY(watch.ask(api::TryConnection{}).get<api::Failed>().detail.starts_with("No network rule"));
    }
    void a_broker_that_is_being_removed_stays_down() {
        const api::NodeRef broker{NodeKind::broker, 2};
        local::EmbeddedCluster session(*api::preset("dev"), {});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        QVERIFY(is<api::Done>(watch.ask(api::KillNode{broker})));
        // The removal then waits for the controller to unregister the broker.
        QVERIFY(is<api::Done>(watch.ask(api::FreezeNode{{NodeKind::controller, 101}})));
        const api::RequestId removal = session.submit(api::RemoveBroker{2});
        QVERIFY(watch.ask(api::StartNode{broker}).get<api::Failed>().detail.ends_with("is being removed."));
        QVERIFY(is<api::Done>(watch.ask(api::LiftAllFaults{})));
        QVERIFY(watch.wait_for([&] { return watch.finished.contains(removal); }));
        QVERIFY(is<api::Done>(watch.finished.at(removal)));
    }
    void a_broker_whose_drain_is_cancelled_is_kept() {
        local::EmbeddedCluster session(*api::preset("dev"), {});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        QVERIFY(is<api::Done>(watch.ask(topic("orders", 1))));
        api::ReassignPartitions place;
        place.moves = {{"orders", 0, {2, 1}}};
        place.wait_for_completion = true;
        QVERIFY(is<api::Done>(watch.ask(place)));
        // The drain then waits for its only possible target.
        QVERIFY(is<api::Done>(watch.ask(api::StopNode{{NodeKind::broker, 3}})));
        const api::RequestId removal = session.submit(api::RemoveBroker{2});
        QVERIFY(watch.wait_for([&] { return !watch.partitions[{"orders", 0}].adding.empty(); }));

        api::ReassignPartitions cancel;
        cancel.moves = {{"orders", 0, {}}};
        QVERIFY(is<api::Done>(watch.ask(cancel)));
        QVERIFY(watch.wait_for([&] { return watch.finished.contains(removal); }));
        QVERIFY(watch.finished.at(removal).get<api::Failed>().detail.starts_with("Broker 2 was not removed"));
        QCOMPARE(watch.brokers[2].state, NodeState::online);
    }
    void a_removal_and_a_topic_that_needs_the_broker_do_not_both_succeed() {
        local::EmbeddedCluster session(*api::preset("dev"), {});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        const api::RequestId removal = session.submit(api::RemoveBroker{2});
        const bool created = is<api::Done>(watch.ask(api::CreateTopic{"orders", 3, 3, {}}));
        QVERIFY(watch.wait_for([&] { return watch.finished.contains(removal); }));
        if (!created) return;
        QVERIFY(is<api::Failed>(watch.finished.at(removal)));
        QVERIFY(watch.wait_for([&] { return watch.brokers[2].state == NodeState::online; }));
    }
    void running_operations_finish_when_the_cluster_stops() {
        api::SwitchListeners secure;
        secure.plan.tls = secure.plan.in_cluster_tls = true;
        const std::vector<api::Command> commands{api::AddBroker{"a"}, api::RemoveBroker{2}, secure,
                                                 api::StartMaintenance{}};
        for (const api::Command& command : commands)
            for (int turns = 0; turns < 200; turns += 1 + turns) {
                local::EmbeddedCluster session(*api::preset("dev"), {});
                Watcher watch(session);
                QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
                const api::RequestId request_id = session.submit(command);
                for (int turn = 0; turn < turns; ++turn) watch.ask(api::DismissLosses{});
                QVERIFY(is<api::Done>(watch.ask(api::StopCluster{})));
                QVERIFY(watch.wait_for([&] { return watch.finished.contains(request_id); }));
            }
    }
    void an_unknown_node_is_rejected_with_a_message() {
        local::EmbeddedCluster session(*api::preset("single"), {});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        const auto response = watch.ask(api::StopNode{{NodeKind::broker, 9}});
        QVERIFY(is<api::Failed>(response));
        QCOMPARE(response.get<api::Failed>().detail, "Broker 9 is not part of this cluster.");
    }
    void a_cluster_with_a_stopped_broker_stops_and_starts_again() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        QVERIFY(is<api::Done>(watch.ask(api::StopNode{broker_2})));
        QVERIFY(is<api::Done>(watch.ask(api::StopCluster{})));
        QVERIFY(watch.faults.empty());
        QVERIFY(is<api::Done>(watch.ask(api::StartCluster{})));
        QCOMPARE(watch.brokers[2].state, NodeState::online);
    }
};

RIPARIUM_TEST(NodeLifecycleTest)
#include "node_lifecycle_test.moc"
