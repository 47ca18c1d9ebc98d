#include "api/commands/fault_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "api/commands/plan_commands.h"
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
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 6))), api::Done);
        for (int i = 0; i < 12; ++i) {
            VERIFY_HOLDS(watch.ask(produce(record("orders", std::to_string(i).c_str(), "v"))),
                         api::ProduceResponse);
        }
        const std::string address = watch.brokers[2].address;
        VERIFY_HOLDS(watch.ask(api::StopNode{broker_2}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.brokers[2].state == NodeState::offline; }));
        QVERIFY(watch.wait_for([&] { return has_fault(watch, api::FaultKind::node_stopped); }));
        VERIFY_HOLDS(watch.ask(api::StopNode{broker_2}), api::Failed);

        VERIFY_HOLDS(watch.ask(api::StartNode{broker_2}), api::Done);
        QCOMPARE(watch.brokers[2].state, NodeState::online);
        QCOMPARE(watch.brokers[2].address, address);
        QVERIFY(watch.wait_for([&] { return watch.faults.empty(); }));
        api::ScanRecords scan;
        scan.topic = "orders";
        scan.start = api::FromOldest{};
        VERIFY_HOLDS(watch.ask(scan), api::RecordsResponse);
        QCOMPARE(watch.records.size(), std::size_t{12});
    }
    void a_frozen_broker_has_no_traffic() {
        local::EmbeddedCluster session(*api::preset("single"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 1))), api::Done);
        while (watch.brokers[1].bytes_in_rate == 0)
            VERIFY_HOLDS(watch.ask(produce(record("orders", "k", "v"))), api::ProduceResponse);
        VERIFY_HOLDS(watch.ask(api::FreezeNode{{NodeKind::broker, 1}}), api::Done);
        QCOMPARE(watch.brokers[1].bytes_in_rate, 0.0);
    }
    void a_connection_test_reports_a_blocking_network_rule() {
        local::EmbeddedCluster session(*api::preset("single"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(api::SetNetworkRules{std::vector<std::string>{"10.0.0.0/8"}}), api::Done);
        VERIFY_STARTS_WITH(watch.ask(api::TryConnection{}).get<api::Failed>().detail, "No network rule");
    }
    void a_broker_that_is_being_removed_stays_down() {
        const api::NodeRef broker{NodeKind::broker, 2};
        local::EmbeddedCluster session(*api::preset("dev"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        VERIFY_HOLDS(watch.ask(api::KillNode{broker}), api::Done);
        // The removal then waits for the controller to unregister the broker.
        VERIFY_HOLDS(watch.ask(api::FreezeNode{{NodeKind::controller, 101}}), api::Done);
        const api::RequestId removal = session.submit(api::RemoveBroker{2});
        QVERIFY(watch.wait_for([&] {
            return watch.cluster.plan && watch.cluster.plan->phase == api::PlanPhase::removing_brokers;
        }));
        VERIFY_ENDS_WITH(watch.ask(api::StartNode{broker}).get<api::Failed>().detail, "is being removed.");

        VERIFY_HOLDS(watch.ask(api::LiftAllFaults{}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.finished.contains(removal); }));
        VERIFY_HOLDS(watch.finished.at(removal), api::Done);
    }
    void a_broker_whose_drain_is_cancelled_is_kept() {
        local::EmbeddedCluster session(*api::preset("dev"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(api::CreateTopics{{api::NewTopic{"orders", 1, 3, {}}}}), api::Done);
        VERIFY_HOLDS(watch.ask(api::AddBroker{"a"}), api::Done);
        const std::string value(900'000, 'v');
        for (int i = 0; i < 4; ++i)
            VERIFY_HOLDS(watch.ask(produce(record("orders", "k", value.c_str()))), api::ProduceResponse);

        const api::RequestId removal = session.submit(api::RemoveBroker{.broker = 2, .throttle = 1'000});
        QVERIFY(watch.wait_for([&] { return !watch.partitions[{"orders", 0}].adding.empty(); }));

        VERIFY_HOLDS(watch.ask(api::CancelPlan{}), api::Done);
        QVERIFY(watch.wait_for([&] { return watch.finished.contains(removal); }));
        VERIFY_STARTS_WITH(watch.finished.at(removal).get<api::Failed>().detail, "Broker 2 was not removed");
        QCOMPARE(watch.brokers[2].state, NodeState::online);
    }
    void one_plan_adds_twelve_brokers_and_its_revert_removes_them() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        const auto is_completed = [&] { return watch.cluster.plan->state == api::PlanState::completed; };

        api::ExecutePlan grow;
        for (std::int32_t id = 4; id <= 15; ++id)
            grow.plan.added_brokers.push_back({id, std::string(1, "abcd"[id % 4])});
        VERIFY_HOLDS(watch.ask(grow), api::Done);
        QVERIFY(watch.wait_for(is_completed));
        QCOMPARE(std::ssize(watch.brokers), 15);

        const api::ExecutePlan revert{watch.ask(api::GetRevertPlan{}).get<api::RevertPlanResponse>().plan};
        VERIFY_HOLDS(watch.ask(revert), api::Done);
        QVERIFY(watch.wait_for(is_completed));
        QCOMPARE(std::ssize(watch.brokers), 3);
    }
    void a_removal_and_a_topic_that_needs_the_broker_do_not_both_succeed() {
        local::EmbeddedCluster session(*api::preset("dev"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        const api::RequestId removal = session.submit(api::RemoveBroker{2});
        const bool created = is<api::Done>(watch.ask(api::CreateTopics{{api::NewTopic{"orders", 3, 3, {}}}}));
        QVERIFY(watch.wait_for([&] { return watch.finished.contains(removal); }));
        if (!created) return;

        VERIFY_HOLDS(watch.finished.at(removal), api::Failed);
        QVERIFY(watch.wait_for([&] { return watch.brokers[2].state == NodeState::online; }));
    }
    void running_operations_finish_when_the_cluster_stops() {
        api::SwitchListeners secure;
        secure.plan.tls = secure.plan.in_cluster_tls = true;
        const std::vector<api::Command> commands{api::AddBroker{"a"}, api::RemoveBroker{2}, secure,
                                                 api::StartMaintenance{}};

        for (const api::Command& command : commands) {
            for (int turns = 0; turns < 200; turns += 1 + turns) {
                local::EmbeddedCluster session(*api::preset("dev"), {});
                Watcher watch(session);
                VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

                const api::RequestId request_id = session.submit(command);
                for (int turn = 0; turn < turns; ++turn) watch.ask(api::DismissLosses{});
                VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
                QVERIFY(watch.wait_for([&] { return watch.finished.contains(request_id); }));
            }
        }
    }
    void an_unknown_node_is_rejected_with_a_message() {
        local::EmbeddedCluster session(*api::preset("single"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        const auto response = watch.ask(api::StopNode{{NodeKind::broker, 9}});
        VERIFY_HOLDS(response, api::Failed);
        QCOMPARE(response.get<api::Failed>().detail, "Broker 9 is not part of this cluster.");
    }
    void a_cluster_with_a_stopped_broker_stops_and_starts_again() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(api::StopNode{broker_2}), api::Done);
        VERIFY_HOLDS(watch.ask(api::StopCluster{}), api::Done);
        VERIFY_EMPTY(watch.faults);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        QCOMPARE(watch.brokers[2].state, NodeState::online);
    }
};

RIPARIUM_TEST(NodeLifecycleTest)
#include "node_lifecycle_test.moc"
