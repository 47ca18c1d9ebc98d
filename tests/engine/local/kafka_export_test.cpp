#include "session/local/topology/kafka_export.h"
#include "support/test_program.h"

class KafkaExportTest : public QObject {
    Q_OBJECT

private slots:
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

RIPARIUM_TEST(KafkaExportTest)
#include "kafka_export_test.moc"
