// A broker rejects batches whose producer state it cannot verify.
#include "kafka/records/builder.h"
#include "kafka/wire/messages/produce.h"
#include "support/node_rig.h"
#include "support/test_program.h"

#include <QTest>

using kafka::ErrorCode;
using test_support::NodeFixture;

namespace {

constexpr int produce_timeout_ms = 20'000;

/// One broker, one empty partition.
struct OneBroker : NodeFixture {
    OneBroker() : NodeFixture(1) {}

    void create_topic() {
        QTRY_VERIFY_WITH_TIMEOUT(ready(), produce_timeout_ms);
        client::NewTopic new_topic;
        new_topic.name = "orders";
        new_topic.partitions = 1;
        new_topic.replication_factor = 1;
        QVERIFY(run(client().create_topic(new_topic)));
    }
    ErrorCode produce(const records::BatchOptions& options, std::optional<std::string> transaction = {}) {
        records::BatchBuilder builder(options);
        builder.add(1, std::nullopt, base::as_bytes("value"));

        wire::ProduceRequest request;
        request.transactional_id = std::move(transaction);
        request.acks = -1;
        request.timeout_ms = produce_timeout_ms;
        auto& topic = request.topic_data.emplace_back();
        topic.name = "orders";
        topic.partition_data.emplace_back().records =
            wire::Records::of(base::Buffers{std::move(builder).build()});

        wire::ProduceResponse response;
        if (!call(1, request, response, 9)) return ErrorCode::network_exception;
        return static_cast<ErrorCode>(response.responses[0].partition_responses[0].error_code);
    }
    std::int64_t end() {
        return on_loop([this] { return replica(1, "orders", 0)->log_end().value; });
    }
};

records::BatchOptions idempotent(std::int64_t producer, std::int32_t sequence) {
    records::BatchOptions options;
    options.producer_id = producer;
    options.producer_epoch = 0;
    options.base_sequence = sequence;
    return options;
}

} // namespace

class ProduceTest : public QObject {
    Q_OBJECT
private slots:
    void an_out_of_order_first_batch_is_rejected_on_an_empty_partition() {
        OneBroker rig;
        rig.create_topic();
        QCOMPARE(rig.produce(idempotent(7, 1)), ErrorCode::out_of_order_sequence_number);
        QCOMPARE(rig.produce(idempotent(7, 0)), ErrorCode::none);
        QCOMPARE(rig.produce(idempotent(7, 1)), ErrorCode::none);
        // An unknown producer is accepted, because its earlier records may have been deleted.
        QCOMPARE(rig.produce(idempotent(8, 5)), ErrorCode::none);
        QCOMPARE(rig.end(), std::int64_t{3});
    }

    void a_transactional_batch_without_a_transaction_is_refused() {
        OneBroker rig;
        rig.create_topic();
        records::BatchOptions options = idempotent(7, 0);
        options.transactional = true;
        QCOMPARE(rig.produce(options), ErrorCode::transactional_id_authorization_failed);
        QCOMPARE(rig.produce(options, "payments"), ErrorCode::invalid_producer_id_mapping);
        QCOMPARE(rig.end(), std::int64_t{0});
        QCOMPARE(rig.produce(idempotent(7, 0)), ErrorCode::none);
    }
};

RIPARIUM_TEST(ProduceTest)
#include "produce_test.moc"
