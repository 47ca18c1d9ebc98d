// The brokers count the traffic of real clients by client ID and topic.

#include "api/commands/lifecycle_commands.h"
#include "api/commands/traffic_commands.h"
#include "engine/local/watcher.h"
#include "session/local/embedded_cluster.h"
#include "support/test_program.h"

using namespace cluster_test;

class TrafficTest : public QObject {
    Q_OBJECT
private slots:
    void producers_consumers_and_rejected_batches_are_counted() {
        auto layout = *api::preset("ha");
        layout.broker_config["group.initial.rebalance.delay.ms"] = "0";
        layout.broker_config["offsets.topic.num.partitions"] = "1";
        local::EmbeddedCluster session(layout, {});
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);
        api::NewTopic orders = topic("orders", 3);
        orders.configs["max.message.bytes"] = "500000";
        VERIFY_HOLDS(watch.ask(api::CreateTopics{{orders}}), api::Done);
        watch.ask(api::StartLoadGenerators{
            "shop", api::ProducerPlan{.topic = "orders", .acks = 1, .delivery = api::Delivery::plain}});
        watch.ask(api::StartLoadGenerators{
            "large", api::ProducerPlan{
                         .topic = "orders", .rate = 5, .size = 600'000, .delivery = api::Delivery::plain}});
        watch.ask(api::StartLoadGenerators{"reader", api::ConsumerPlan{"billing", {"orders"}}});

        std::map<std::string, api::TopicTraffic> clients;
        const auto poll = [&] {
            const api::ResponseBody response = watch.ask(api::DescribeTraffic{});
            for (const auto& it : response.get<api::TrafficResponse>().traffic) clients[it.client_id] = it;
            return clients["shop"].records_rate > 0 && clients["large"].failing &&
                   !clients["reader"].groups.empty();
        };
        QTRY_VERIFY(poll());
        QCOMPARE(clients.size(), 3u); // Followers are not clients.
        QVERIFY(clients["shop"].produced);
        QCOMPARE(clients["shop"].acks, 1);
        QCOMPARE(clients["large"].last_error, "MESSAGE_TOO_LARGE");
        QCOMPARE(clients["large"].records_rate, 0.0);
        QVERIFY(!clients["reader"].produced);
        QCOMPARE_GT(clients["reader"].records_rate, 0);
        QCOMPARE(clients["reader"].topic, "orders");
        QCOMPARE(clients["reader"].groups.front(), "billing");
    }
};

RIPARIUM_TEST(TrafficTest)
#include "traffic_test.moc"
