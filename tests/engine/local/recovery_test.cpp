#include "api/commands/fault_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "engine/local/watcher.h"
#include "io/net/port_forwarder.h"
#include "session/local/embedded_cluster.h"
#include "support/test_program.h"

#include <algorithm>
#include <filesystem>

using namespace cluster_test;

class RecoveryTest : public QObject {
    Q_OBJECT

    using Step = api::RecoveryStep;
    static api::NodeRef broker(std::int32_t id) { return {api::NodeKind::broker, id}; }

    /// A running `ha` cluster with ten records in the only partition of "orders".
    struct Cluster {
        explicit Cluster(std::int32_t replication_factor = 3) {
            VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
            api::NewTopic orders = topic("orders", 1);
            orders.replication_factor = static_cast<decltype(orders.replication_factor)>(replication_factor);
            VERIFY_HOLDS(watch.ask(api::CreateTopics{{orders}}), api::Done);
            const api::ProduceRecords batch = produce(record("orders", "k", "v"), 10);
            VERIFY_HOLDS(watch.ask(batch), api::ProduceResponse);
            QVERIFY(watch.wait_for([this] { return partition().high_watermark == 10; }));
        }
        const api::PartitionRow& partition() { return watch.partitions[{"orders", 0}]; }
        bool does(api::Command command) { return is<api::Done>(watch.ask(std::move(command))); }
        std::vector<Step> steps(std::int32_t id) const {
            std::vector<Step> all;
            for (const api::Event& event : watch.events) {
                if (const auto* it = std::get_if<api::BrokerRecovery>(&event.body); it && it->broker == id)
                    all.push_back(it->step);
            }
            return all;
        }
        bool reaches(std::int32_t id, Step step) {
            return watch.wait_for([&] { return !steps(id).empty() && steps(id).back() == step; });
        }

        local::EmbeddedCluster session{*api::preset("ha"), {}};
        Watcher watch{session};
    };

private slots:
    void a_killed_and_a_frozen_broker_return_but_a_stopped_one_does_not() {
        Cluster it;
        const std::string address = it.watch.brokers[1].address;

        QVERIFY(it.does(api::KillNode{broker(1)}));
        QVERIFY(it.does(api::FreezeNode{broker(2)}));
        QVERIFY(it.does(api::StopNode{broker(3)}));
        QVERIFY(it.does(api::LoseVolume{3}));
        VERIFY_EMPTY(it.watch.cluster.recoveries);

        QVERIFY(it.does(api::SetAutomaticRecovery{true, 0}));
        QVERIFY(it.reaches(1, Step::recovered));
        QVERIFY(it.reaches(2, Step::recovered));
        QCOMPARE(it.steps(1),
                 std::vector({Step::detected, Step::replacing, Step::catching_up, Step::recovered}));

        QVERIFY(it.watch.wait_for([&] { return it.watch.cluster.recoveries.empty(); }));
        QCOMPARE(it.watch.brokers[1].address, address);
        QVERIFY(!it.watch.brokers[2].frozen);

        VERIFY_EMPTY(it.steps(3));
        QCOMPARE(it.watch.faults.size(), std::size_t{2});
        QCOMPARE(it.watch.brokers[3].state, api::NodeState::offline);
    }
    void a_leader_that_lost_its_volume_is_refilled_and_can_serve_all_records() {
        Cluster it;
        const std::int32_t leader = it.partition().leader;
        QVERIFY(it.does(api::LoseVolume{leader}));
        QVERIFY(!std::filesystem::exists(it.watch.cluster.data_dir + "/broker-" + std::to_string(leader)));

        QVERIFY(it.does(api::SetAutomaticRecovery{true, 0}));
        QVERIFY(it.reaches(leader, Step::recovered));

        for (const std::int32_t other : {1, 2, 3})
            if (other != leader) QVERIFY(it.does(api::StopNode{broker(other)}));
        api::ScanRecords scan;
        scan.topic = "orders";
        scan.start = api::FromOldest{};

        VERIFY_HOLDS(it.watch.ask(scan), api::RecordsResponse);
        QCOMPARE(it.watch.records.size(), std::size_t{10});
        QCOMPARE(it.partition().lost.committed, 0);
    }
    void losing_the_only_replica_reports_its_records_as_lost() {
        Cluster it(1);
        const std::int32_t leader = it.partition().leader;
        QVERIFY(it.does(api::SetAutomaticRecovery{true, 0}));
        QVERIFY(it.does(api::LoseVolume{leader}));
        QVERIFY(it.reaches(leader, Step::recovered));
        QVERIFY(it.watch.wait_for([&] { return it.partition().lost.committed == 10; }));
        VERIFY_HOLDS(it.watch.ask(produce(record("orders", "k", "v"))), api::ProduceResponse);
    }
    void a_waiting_recovery_ends_when_the_user_starts_the_broker_or_switches_it_off() {
        Cluster it;
        const auto waiting = [&](std::size_t count) {
            return it.watch.wait_for([&] { return it.watch.cluster.recoveries.size() == count; });
        };

        QVERIFY(!it.does(api::SetAutomaticRecovery{true, -1}));

        QVERIFY(it.does(api::KillNode{broker(1)}));
        QVERIFY(it.does(api::KillNode{broker(2)}));
        QVERIFY(it.does(api::SetAutomaticRecovery{true, api::max_recovery_delay_ms}));
        QVERIFY(waiting(2));

        QVERIFY(it.does(api::StartNode{broker(1)}));
        QVERIFY(waiting(1));

        QVERIFY(it.does(api::SetAutomaticRecovery{false, {}}));
        QVERIFY(waiting(0));
        QCOMPARE(it.steps(2), std::vector{Step::detected});
    }
    void a_broker_is_not_replaced_while_its_az_has_no_power() {
        Cluster it;
        QVERIFY(it.does(api::KillNode{broker(1)}));
        QVERIFY(it.does(api::LosePower{"a"}));
        QVERIFY(it.does(api::SetAutomaticRecovery{true, 0}));
        QVERIFY(it.reaches(1, Step::detected));
        QCOMPARE(it.steps(1), std::vector{Step::detected});
    }
    void a_broker_is_not_replaced_while_its_az_is_cut_off() {
        Cluster it;
        QVERIFY(it.does(api::CutAz{"a"}));
        QVERIFY(it.does(api::KillNode{broker(1)}));
        QVERIFY(it.does(api::SetAutomaticRecovery{true, 0}));
        QVERIFY(it.reaches(1, Step::detected));
        QCOMPARE(it.steps(1), std::vector{Step::detected});
        QVERIFY(it.does(api::HealAz{"a"}));
        QVERIFY(it.reaches(1, Step::recovered));
    }
    void a_replacement_that_cannot_start_reports_why() {
        Cluster it;
        const net::Endpoint address = *net::Endpoint::parse(it.watch.brokers[1].address);
        QVERIFY(it.does(api::KillNode{broker(1)}));

        net::Loop loop("other");
        const auto other_program = net::PortForwarder::open(loop, address.port, {}, {.host = address.host});
        QVERIFY(other_program);

        QVERIFY(it.does(api::SetAutomaticRecovery{true, 0}));
        QVERIFY(it.reaches(1, Step::failed));
        QVERIFY(it.watch.wait_for([&] { return it.watch.cluster.recoveries.at(0).step == Step::failed; }));
        VERIFY_CONTAINS(it.watch.cluster.recoveries.at(0).failure, "another program");
    }
};

RIPARIUM_TEST(RecoveryTest)
#include "recovery_test.moc"
