// Client quotas on a real broker and controller: a client that exceeds its quota is throttled.
#ifndef Q_MOC_RUN
#include "kafka/client/admin/quotas.h"
#include "kafka/wire/messages/admin/topics.h"
#include "kafka/wire/messages/metadata.h"
#include "support/node_rig.h"
#include "support/test_program.h"
#endif

#include <QTest>

using kafka::ErrorCode;
using test_support::NodeFixture;

namespace {

constexpr int quotas_timeout_ms = 20'000;
/// A response that takes longer than this counts as throttled. Throttled responses take much longer.
constexpr auto throttle_threshold = std::chrono::seconds(2);
/// Unthrottled responses arrive within this time, even on a busy machine.
constexpr auto response_timeout = std::chrono::seconds(20);

struct BrokerQuotaFixture : NodeFixture {
    BrokerQuotaFixture() : NodeFixture(1, {{"min.insync.replicas", "1"}}) {}

    void limit(const client::ClientQuotaEntity& owner, const std::string& key, double value) {
        QTRY_VERIFY_WITH_TIMEOUT(ready(), quotas_timeout_ms);
        QVERIFY(run(client::alter_quota(client(), owner, {{key, value}})));
        const auto known = [this] { return !broker(1).image().quotas().empty(); };
        QTRY_VERIFY_WITH_TIMEOUT(on_loop(known), quotas_timeout_ms);
    }
    struct CreateResult {
        ErrorCode code;
        std::int32_t wait_ms;
    };
    CreateResult create(const std::string& name, std::int32_t partitions, std::int16_t version) {
        wire::CreateTopicsRequest request;
        auto& topic = request.topics.emplace_back();
        topic.name = name;
        topic.num_partitions = partitions;
        topic.replication_factor = 1;
        wire::CreateTopicsResponse response;
        if (!call(1, request, response, version)) return {ErrorCode::network_exception, 0};
        return {static_cast<ErrorCode>(response.topics.at(0).error_code), response.throttle_time_ms};
    }
    std::shared_ptr<client::Connection> connect(const std::string& client_id) {
        client::ConnectionOptions options;
        options.client_id = client_id;
        auto connection = run(client::Connection::connect(client_context(), endpoint(1), options));
        return connection ? *connection : nullptr;
    }
    /// Whether a Metadata request gets a response within the given time.
    bool responds(client::Connection& connection, base::Duration within = response_timeout) {
        wire::MetadataRequest request;
        wire::MetadataResponse response;
        return run(connection.call(request, response, 9, within)).has_value();
    }
};

} // namespace

class QuotasTest : public QObject {
    Q_OBJECT
private slots:
    void exceeding_the_controller_mutation_rate_is_rejected_or_throttled() {
        BrokerQuotaFixture rig;
        rig.limit({{"client-id", "riparium"}}, "controller_mutation_rate", 1);

        const auto first = rig.create("first", 30, 7); // The burst allowance is eleven partitions.
        QCOMPARE(first.code, ErrorCode::none);
        QCOMPARE(first.wait_ms, 0);

        const auto refused = rig.create("second", 1, 7);
        QCOMPARE(refused.code, ErrorCode::throttling_quota_exceeded);
        QCOMPARE_GT(refused.wait_ms, 10'000);
        QCOMPARE_LE(refused.wait_ms, 19'000);

        const auto older = rig.create("second", 1, 5); // Version 5 predates THROTTLING_QUOTA_EXCEEDED.
        QCOMPARE(older.code, ErrorCode::none);
        QCOMPARE_GT(older.wait_ms, 10'000);

        wire::DeleteTopicsRequest removal;
        removal.topics.emplace_back().name = "first";
        wire::DeleteTopicsResponse removed;
        QVERIFY(rig.call(1, removal, removed, 6));
        QCOMPARE(static_cast<ErrorCode>(removed.responses.at(0).error_code),
                 ErrorCode::throttling_quota_exceeded);
    }

    void exceeding_the_request_percentage_throttles_the_client() {
        BrokerQuotaFixture rig;
        rig.limit({{"client-id", "busy"}}, "request_percentage", 1e-6);

        const auto busy = rig.connect("busy");
        const auto other = rig.connect("other");
        QVERIFY(busy);
        QVERIFY(other);

        const auto began = std::chrono::steady_clock::now();
        QVERIFY(rig.responds(*busy)); // Uses up an hour's quota.
        QVERIFY(rig.responds(*busy)); // Throttled for the maximum of one second.
        QCOMPARE_GT(std::chrono::steady_clock::now() - began, std::chrono::milliseconds(900));

        QVERIFY(rig.responds(*other));
        QVERIFY(rig.responds(*other));
    }

    void admin_requests_succeed_while_produce_is_throttled() {
        BrokerQuotaFixture rig;
        rig.limit({{"client-id", std::nullopt}}, "producer_byte_rate", 1);

        client::ClusterOptions options;
        options.bootstrap.push_back(rig.endpoint(1));
        options.connection.request_timeout = response_timeout;
        base::SystemClock clock;
        client::ClusterClient admin(rig.client_context(), clock, options);

        client::NewTopic topic;
        topic.name = "orders";
        topic.partitions = topic.replication_factor = 1;
        QVERIFY(rig.run(admin.create_topic(topic)));

        client::ProducerRecord record;
        record.topic = "orders";
        record.value = std::vector<base::Byte>(100);
        QVERIFY(rig.run(admin.produce_one(record))); // Throttles produce for a minute or more.

        for (int i = 0; i < 3; ++i) QVERIFY(rig.run(client::describe_quotas(admin)));
        QVERIFY(rig.run(client::alter_quota(admin, {{"client-id", std::nullopt}},
                                            {{"producer_byte_rate", std::nullopt}})));
    }

    void exceeding_the_connection_creation_rate_throttles_the_address() {
        BrokerQuotaFixture rig;
        rig.limit({{"ip", std::nullopt}}, "connection_creation_rate", 1);
        std::vector<std::shared_ptr<client::Connection>> all;
        for (int i = 0; i < 40; ++i) all.push_back(rig.connect("eager"));
        QVERIFY(all.front());
        QVERIFY(all.back());
        QVERIFY(rig.responds(*all.front()));
        QVERIFY(!rig.responds(*all.back(), throttle_threshold));
    }
};

RIPARIUM_TEST(QuotasTest)
#include "quotas_test.moc"
