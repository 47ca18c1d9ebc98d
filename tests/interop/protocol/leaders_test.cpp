// Moves replicas and leaders on a running cluster, as kafka-reassign-partitions and kafka-leader-election do,
// and checks that no record is lost.
#include "base/base64.h"
#include "interop/protocol/server_process.h"
#include "kafka/wire/registry.h"
#include "support/test_program.h"
#include "support/wire_json.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

using support::Json;

namespace {

constexpr int timeout_ms = 20'000;

std::vector<int> numbers(const Json& array) {
    std::vector<int> all;
    for (const Json& one : *array.array()) all.push_back(std::stoi(one.number()->text));
    return all;
}

int int_of(const Json& object, const char* key) {
    return std::stoi(object.object()->at(key).number()->text);
}

const Json& first(const Json& object, const char* key) {
    return object.object()->at(key).array()->front();
}

} // namespace

class LeadersTest : public QObject {
    Q_OBJECT

private:
    std::unique_ptr<interop::ServerProcess> server_;
    std::vector<int> ids_; ///< Broker IDs, in the order of the ready line.

    Json call(int broker, const std::string& api, std::int16_t version, const std::string& json) const {
        const auto& brokers = server_->brokers();
        const auto at = std::ranges::find(brokers, broker, &interop::ServerProcess::Broker::id);
        interop::Connection connection(*at);

        for (const wire::MessageType& type : wire::message_types()) {
            if (type.kind != wire::MessageKind::request || type.name != api + "Request") continue;

            const auto request = type.make();
            const std::string wrong = support::fill_from_json(*request, version, *support::parse_json(json));
            if (!wrong.empty()) qFatal("%s: %s", api.c_str(), wrong.c_str());
            if (auto response = connection.call(*request, version)) return *response;
        }

        qFatal("%s got no response", api.c_str());
    }
    int reassign(const std::vector<int>& replicas) const {
        const Json response =
            call(ids_[0], "AlterPartitionReassignments", 0,
                 fmt::format(R"({{"timeoutMs":5000,"topics":[{{"name":"moved","partitions":[{{)"
                             R"("partitionIndex":0,"replicas":[{}]}}]}}]}})",
                             fmt::join(replicas, ",")));
        return int_of(first(first(response, "responses"), "partitions"), "errorCode");
    }
    bool moving() const {
        const Json response =
            call(ids_[1], "ListPartitionReassignments", 0, R"({"timeoutMs":5000,"topics":null})");
        return !response.object()->at("topics").array()->empty();
    }
    /// Returns the partition's metadata from this broker.
    Json partition(int broker) const {
        const Json response =
            call(broker, "DescribeTopicPartitions", 0,
                 R"({"topics":[{"name":"moved"}],"responsePartitionLimit":10,"cursor":null})");
        return first(first(response, "topics"), "partitions");
    }
    int leader(int broker) const { return int_of(partition(broker), "leaderId"); }
    std::vector<int> replicas(int broker) const {
        return numbers(partition(broker).object()->at("replicaNodes"));
    }
    std::size_t in_sync(int broker) const {
        return numbers(partition(broker).object()->at("isrNodes")).size();
    }
    int elect() const {
        const Json response = call(
            ids_[0], "ElectLeaders", 2,
            R"({"electionType":0,"topicPartitions":[{"topic":"moved","partitions":[0]}],"timeoutMs":5000})");
        return int_of(first(first(response, "replicaElectionResults"), "partitionResult"), "errorCode");
    }
    /// Returns the high watermark, or -1 if the broker is not the leader.
    int end(int broker) const {
        const Json response =
            call(broker, "ListOffsets", 5,
                 R"({"replicaId":-1,"isolationLevel":0,"topics":[{"name":"moved","partitions":[)"
                 R"({"partitionIndex":0,"currentLeaderEpoch":-1,"timestamp":-1}]}]})");
        return int_of(first(first(response, "topics"), "partitions"), "offset");
    }
    int produce(int broker, int records) const {
        const std::string batch = base::to_base64(interop::described_batch(fmt::format("n={}", records)));
        const Json response =
            call(broker, "Produce", 9,
                 R"({"acks":-1,"timeoutMs":5000,"topicData":[{"name":"moved","partitionData":[{"index":0,)"
                 R"("records":")" +
                     batch + R"("}]}]})");
        return int_of(first(first(response, "responses"), "partitionResponses"), "errorCode");
    }

private slots:
    void initTestCase() {
        server_ = std::make_unique<interop::ServerProcess>(
            QStringList{QStringLiteral("--preset"), QStringLiteral("ha")});
        for (const auto& broker : server_->brokers()) ids_.push_back(broker.id);
        QCOMPARE(ids_.size(), std::size_t{3});

        const Json response =
            call(ids_[0], "CreateTopics", 7,
                 fmt::format(
                     R"({{"timeoutMs":5000,"topics":[{{"name":"moved","numPartitions":-1,)"
                     R"("replicationFactor":-1,"assignments":[{{"partitionIndex":0,"brokerIds":[{},{}]}}],)"
                     R"("configs":[]}}]}})",
                     ids_[0], ids_[1]));
        QCOMPARE(int_of(first(response, "topics"), "errorCode"), 0);

        QTRY_COMPARE_WITH_TIMEOUT(end(ids_[0]), 0, timeout_ms); // Waits until it is the leader.
        QCOMPARE(produce(ids_[0], 50), 0);
    }
    void a_replica_moves_to_another_broker_and_leadership_with_it() {
        QCOMPARE(reassign({ids_[2], ids_[1]}), 0);
        QTRY_VERIFY_WITH_TIMEOUT(!moving(), timeout_ms);
        QTRY_COMPARE_WITH_TIMEOUT(leader(ids_[2]), ids_[2], timeout_ms);
        QCOMPARE(replicas(ids_[2]), (std::vector<int>{ids_[2], ids_[1]}));
        QTRY_COMPARE_WITH_TIMEOUT(end(ids_[2]), 50, timeout_ms);
        QCOMPARE(produce(ids_[2], 10), 0);
    }
    void a_preferred_election_moves_leadership() {
        QCOMPARE(reassign({ids_[1], ids_[2]}), 0);
        QCOMPARE(elect(), 0);
        QTRY_COMPARE_WITH_TIMEOUT(leader(ids_[1]), ids_[1], timeout_ms);
        QCOMPARE(elect(), 84); // ELECTION_NOT_NEEDED
        QTRY_COMPARE_WITH_TIMEOUT(end(ids_[1]), 60, timeout_ms);
    }
    void a_third_replica_catches_up_and_is_in_sync() {
        QCOMPARE(reassign({ids_[1], ids_[2], ids_[0]}), 0);
        QTRY_VERIFY_WITH_TIMEOUT(!moving(), timeout_ms);
        QTRY_COMPARE_WITH_TIMEOUT(in_sync(ids_[0]), std::size_t{3}, timeout_ms);
        QCOMPARE(produce(ids_[1], 5), 0);
        QTRY_COMPARE_WITH_TIMEOUT(end(ids_[1]), 65, timeout_ms);
    }
    void cleanupTestCase() { server_.reset(); }
};

RIPARIUM_TEST(LeadersTest)
#include "leaders_test.moc"
