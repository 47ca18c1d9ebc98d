// Describes, resets and deletes consumer groups on a running cluster through the session API.

#include "api/commands/fault_commands.h"
#include "api/commands/lifecycle_commands.h"
#include "engine/local/watcher.h"
#include "session/local/embedded_cluster.h"
#include "support/test_program.h"

using namespace cluster_test;

class GroupCommandsTest : public QObject {
    Q_OBJECT

    static std::vector<api::Group> groups(Watcher& watch, const char* id = "") {
        const auto response = watch.ask(api::DescribeGroups{id});
        return is<api::GroupsResponse>(response) ? response.get<api::GroupsResponse>().groups
                                                 : std::vector<api::Group>(1);
    }

private slots:
    void a_group_is_listed_with_its_offsets_until_it_is_deleted() {
        local::EmbeddedCluster session(*api::preset("ha"), {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        VERIFY_HOLDS(watch.ask(create(topic("orders", 2))), api::Done);
        VERIFY_EMPTY(groups(watch));
        for (const std::int64_t time : {1'000, 2'000, 3'000}) {
            api::ProduceRecord command = record("orders", "key", "value");
            command.partition = 0;
            command.timestamp_ms = 1'700'000'000'000 + time;
            VERIFY_HOLDS(watch.ask(cluster_test::produce(command)), api::ProduceResponse);
        }

        const std::vector<api::GroupOffset> committed{{"orders", 0, 2}, {"orders", 1, 0}};
        VERIFY_HOLDS(watch.ask(api::ResetGroup{"billing", committed}), api::Done);
        VERIFY_HOLDS(watch.ask(api::ResetGroup{"audit", {{"orders", 0, 3}}}), api::Done);
        const auto all = groups(watch);
        QCOMPARE(all.size(), std::size_t{2});
        QCOMPARE(all[0].id, std::string("audit"));
        const auto billing = groups(watch, "billing");
        QCOMPARE(billing.size(), std::size_t{1});
        QCOMPARE(billing[0].state, std::string("Empty"));
        QCOMPARE(billing[0].offsets, committed);
        // The feed also carries the offsets, so a page that opens later has them without a request.
        QVERIFY(watch.wait_for([&] { return watch.groups["billing"].offsets == committed; }));
        QCOMPARE(watch.groups["billing"].members, 0);

        const auto found = watch.ask(api::FindOffsets{committed, 1'700'000'001'500});
        VERIFY_HOLDS(found, api::OffsetsResponse);
        // Partition 1 has no record that recent.
        const std::vector<api::GroupOffset> second{{"orders", 0, 1}};
        QCOMPARE(found.get<api::OffsetsResponse>().offsets, second);

        // The timestamp of the next record to consume in each partition. Partition 1 has none yet.
        const auto times = watch.ask(api::FindRecordTimes{committed});
        VERIFY_HOLDS(times, api::RecordTimesResponse);
        const auto& known = times.get<api::RecordTimesResponse>().times;
        QCOMPARE(known.size(), std::size_t{1});
        QCOMPARE(known[0].place, committed[0]);
        QCOMPARE(known[0].timestamp_ms, std::int64_t{1'700'000'003'000});

        VERIFY_HOLDS(watch.ask(api::DeleteGroups{{"billing"}}), api::Done);
        VERIFY_EMPTY(groups(watch, "billing"));
        QVERIFY(watch.wait_for([&] { return !watch.groups.contains("billing"); }));
        VERIFY_HOLDS(watch.ask(api::DeleteGroups{{"billing"}}), api::Failed);
        QCOMPARE(groups(watch).size(), std::size_t{1});
    }
    void a_group_without_a_coordinator_is_not_reported_as_missing() {
        auto layout = *api::preset("dev");
        layout.broker_config["offsets.topic.replication.factor"] = "1";
        layout.broker_config["min.insync.replicas"] = "1";

        local::EmbeddedCluster session(layout, {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        VERIFY_HOLDS(watch.ask(create(topic("orders", 1))), api::Done);
        const std::vector<api::GroupOffset> committed{{"orders", 0, 0}};
        VERIFY_HOLDS(watch.ask(api::ResetGroup{"billing", committed}), api::Done);

        for (const std::int32_t id : {1, 2, 3}) { // One of them is the coordinator.
            const api::NodeRef broker{api::NodeKind::broker, id};
            VERIFY_HOLDS(watch.ask(api::StopNode{broker}), api::Done);
            const api::RequestId request_id = session.submit(api::DescribeGroups{"billing"});
            VERIFY_HOLDS(watch.ask(api::StartNode{broker}), api::Done);
            QVERIFY(watch.wait_for([&] { return watch.finished.contains(request_id); }));

            const api::ResponseBody& response = watch.finished.at(request_id);
            if (is<api::Failed>(response)) { // It timed out before the coordinator was back.
                QCOMPARE_NE(response.get<api::Failed>().code, kafka::ErrorCode::group_id_not_found);
                continue;
            }

            QCOMPARE(response.get<api::GroupsResponse>().groups.size(), std::size_t{1});
            QCOMPARE(response.get<api::GroupsResponse>().groups[0].offsets, committed);
        }
    }
};

RIPARIUM_TEST(GroupCommandsTest)
#include "group_commands_test.moc"
