#include "session/local/topology/kafka_export.h"
#include "session/local/topology/membership.h"
#include "support/test_program.h"

class MembershipTest : public QObject {
    Q_OBJECT

    static api::BrokerRow broker(std::int32_t id, const char* az) {
        api::BrokerRow row;
        row.id = id;
        row.az = az;
        return row;
    }
    static api::PartitionRow partition(std::int32_t index, std::vector<std::int32_t> replicas) {
        api::PartitionRow row;
        row.key = {"orders", index};
        row.replicas = std::move(replicas);
        return row;
    }

private slots:
    void draining_prefers_brokers_in_the_same_az() {
        const std::vector brokers{broker(1, "a"), broker(2, "b"), broker(3, "c"), broker(4, "b")};
        const auto moves = local::drain_plan({partition(0, {1, 2, 3}), partition(1, {3, 4, 1})}, brokers, 2);
        QVERIFY(moves);
        QCOMPARE(moves->size(), std::size_t{1});
        QCOMPARE(moves->at(0).replicas, (std::vector<std::int32_t>{1, 4, 3}));
    }
    void draining_then_prefers_an_az_without_a_replica_and_spreads_the_load() {
        const std::vector brokers{broker(1, "a"), broker(2, "b"), broker(3, "c"), broker(4, "a"),
                                  broker(5, "c")};
        const auto moves =
            local::drain_plan({partition(0, {1, 2}), partition(1, {1, 2}), partition(2, {2})}, brokers, 2);
        QVERIFY(moves);
        QCOMPARE(moves->at(0).replicas, (std::vector<std::int32_t>{1, 3}));
        QCOMPARE(moves->at(1).replicas, (std::vector<std::int32_t>{1, 5}));
        QCOMPARE(moves->at(2).replicas, (std::vector<std::int32_t>{4}));
    }
    void draining_fails_if_a_partition_needs_every_broker() {
        const std::vector brokers{broker(1, "a"), broker(2, "b"), broker(3, "c")};
        const auto moves = local::drain_plan({partition(0, {1, 2, 3})}, brokers, 2);
        QVERIFY(!moves);
        VERIFY_CONTAINS(moves.error().detail, "orders");
    }
    void exported_server_properties_are_valid_for_apache_kafka() {
        local::NodeList list;
        list.cluster = "lab";

        const auto node = [&](api::NodeKind kind, std::int32_t id, const char* name, const char* host,
                              std::uint16_t port) {
            auto& entry = list.nodes.emplace_back();
            entry.ref = {kind, id};
            entry.name = name;
            entry.az = "a";
            entry.endpoint = {host, port};
        };

        node(api::NodeKind::broker, 1, "broker-1", "127.10.1.1", 9092);
        node(api::NodeKind::controller, 101, "controller-101", "127.10.1.101", 9093);
        list.settings = {{"broker.session.timeout.ms", "600"}, {"num.partitions", "4"}};

        const std::string text = local::server_properties(list, list.nodes[0], "/data/\xc3\xa9t\xc3\xa9");
        for (const char* line :
             {"process.roles=broker\n", "node.id=1\n", "broker.rack=a\n", "num.partitions=4\n",
              "controller.quorum.voters=101@127.10.1.101:9093\n", "listeners=PLAINTEXT://127.10.1.1:9092\n",
              "log.dirs=/data/\\u00e9t\\u00e9/broker-1\n"})
            VERIFY_CONTAINS(text, line);
        VERIFY_NOT_CONTAINS(text, "session.timeout");
    }
};

RIPARIUM_TEST(MembershipTest)
#include "membership_test.moc"
