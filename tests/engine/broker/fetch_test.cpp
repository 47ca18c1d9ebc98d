#include "kafka/records/builder.h"
#include "kafka/wire/messages/fetch.h"
#include "kafka/wire/messages/produce.h"
#include "support/node_rig.h"
#include "support/test_program.h"

namespace {

using test_support::NodeFixture;
constexpr int fetch_timeout_ms = 20'000;
constexpr std::int32_t mib = 1 << 20;
/// A wait so long that a fetch which is wrongly delayed makes the test time out.
constexpr std::int32_t endless_wait_ms = 3'600'000;

/// One broker with one topic.
struct OneTopic : NodeFixture {
    explicit OneTopic(std::int32_t partitions = 1, std::map<std::string, std::string> configs = {})
        : NodeFixture(1) {
        if (!QTest::qWaitFor([this] { return ready(); }, fetch_timeout_ms)) return;
        client::NewTopic topic;
        topic.name = "orders";
        topic.partitions = partitions;
        topic.replication_factor = 1;
        topic.configs = std::move(configs);
        created = run(client().create_topic(std::move(topic))).has_value();
    }
    bool created = false;

    /// Produces one batch of about `size` bytes.
    std::int16_t produce(std::size_t size, std::int32_t partition = 0) {
        const std::vector<base::Byte> value(size);
        records::BatchBuilder builder;
        builder.add(1, std::nullopt, value);
        return produce(std::move(builder).build(), partition);
    }
    std::int16_t produce(base::Buffer batch, std::int32_t partition = 0) {
        wire::ProduceRequest request;
        request.acks = -1;
        request.timeout_ms = fetch_timeout_ms;

        auto& topic = request.topic_data.emplace_back();
        topic.name = "orders";
        auto& data = topic.partition_data.emplace_back();
        data.index = partition;
        data.records = wire::Records::of(base::Buffers{std::move(batch)});

        wire::ProduceResponse response;
        if (!call(1, request, response, 9)) return -1;
        return response.responses.at(0).partition_responses.at(0).error_code;
    }
};

wire::FetchRequest fetch_of(std::int32_t min_bytes, std::int32_t partition_max_bytes,
                            std::int32_t partitions = 1) {
    wire::FetchRequest request;
    request.max_wait_ms = endless_wait_ms;
    request.min_bytes = min_bytes;

    auto& topic = request.topics.emplace_back();
    topic.topic = "orders";
    for (std::int32_t i = 0; i < partitions; ++i) {
        auto& partition = topic.partitions.emplace_back();
        partition.partition = i;
        partition.partition_max_bytes = partition_max_bytes;
    }

    return request;
}

std::size_t bytes_in(const wire::FetchResponse& response) {
    std::size_t bytes = 0;
    for (const auto& topic : response.responses)
        for (const auto& partition : topic.partitions) bytes += partition.records.size();
    return bytes;
}

} // namespace

class FetchTest : public QObject {
    Q_OBJECT

private slots:
    // max.partition.fetch.bytes defaults to 1 MiB, and whole batches rarely add up to exactly that.
    void min_bytes_counts_data_beyond_the_partition_limit() {
        OneTopic rig;
        QVERIFY(rig.created);
        for (int i = 0; i < 3; ++i) QCOMPARE(rig.produce(400'000), std::int16_t{0});
        wire::FetchResponse response;
        QVERIFY(rig.call(1, fetch_of(mib, mib), response, 12));
        QCOMPARE_GT(bytes_in(response), 800'000);
        QCOMPARE_LT(bytes_in(response), mib);
    }

    void min_bytes_is_capped_at_max_bytes() {
        OneTopic rig;
        QVERIFY(rig.created);
        for (int i = 0; i < 3; ++i) QCOMPARE(rig.produce(400'000), std::int16_t{0});
        wire::FetchRequest request = fetch_of(100 * mib, mib);
        request.max_bytes = 900'000;
        wire::FetchResponse response;
        QVERIFY(rig.call(1, request, response, 12));
        QCOMPARE_GT(bytes_in(response), 800'000);
    }

    void a_fetch_is_not_delayed_at_a_segment_boundary() {
        OneTopic rig(1, {{"segment.bytes", "1048576"}});
        QVERIFY(rig.created);
        for (int i = 0; i < 3; ++i) QCOMPARE(rig.produce(400'000), std::int16_t{0});
        wire::FetchResponse response;
        QVERIFY(rig.call(1, fetch_of(50 * mib, 20 * mib), response, 12));
        QCOMPARE_GT(bytes_in(response), 1'200'000);
    }

    void a_delayed_fetch_counts_each_partition_only_up_to_its_limit() {
        OneTopic rig(2);
        QVERIFY(rig.created);
        QCOMPARE(rig.produce(100'000, 0), std::int16_t{0});

        auto connection = rig.run(
            client::Connection::connect(rig.client_context(), rig.endpoint(1), client::ConnectionOptions()));
        QVERIFY(connection);

        // Each partition counts for at most 150,000 bytes, so the first alone never reaches 200,000.
        wire::FetchResponse response;
        std::optional<base::Result<>> result;
        const wire::FetchRequest request = fetch_of(200'000, 150'000, 2);
        boost::asio::co_spawn(
            rig.client_context(), (*connection)->call(request, response, 12),
            [&](const std::exception_ptr&, base::Result<> done) { result = std::move(done); });

        for (int i = 0; i < 3; ++i) QCOMPARE(rig.produce(100'000, 0), std::int16_t{0});
        QVERIFY(!result);

        while (!result) QCOMPARE(rig.produce(60'000, 1), std::int16_t{0});
        QVERIFY(*result);
        QCOMPARE_GT(response.responses.at(0).partitions.at(1).records.size(), 0);
    }

    // One released client sends -1 as a batch's max timestamp, and others send the first record's timestamp.
    void timestamp_lookup_ignores_a_wrong_max_timestamp_in_a_compressed_batch() {
        for (const std::int64_t claimed : {-1, 1000}) {
            OneTopic rig;
            QVERIFY(rig.created);

            records::BatchOptions options;
            options.codec = records::Codec::zstd;
            records::BatchBuilder builder(options);
            for (const std::int64_t time : {1000, 3000, 2000})
                builder.add(time, std::nullopt, base::as_bytes("a value"));
            base::Buffer batch = std::move(builder).build();
            records::set_max_timestamp(batch.writable(), claimed, false);
            QCOMPARE(rig.produce(std::move(batch)), std::int16_t{0});

            const auto found = rig.run(rig.client().list_offsets("orders", {0}, 2500));
            QVERIFY(found);
            QCOMPARE(found->at(0).offset, std::int64_t{1});
            QCOMPARE(found->at(0).timestamp, std::int64_t{3000});

            const auto latest = rig.run(rig.client().list_offsets("orders", {0}, client::max_timestamp));
            QCOMPARE(latest->at(0).timestamp, std::int64_t{3000});
        }
    }
};

RIPARIUM_TEST(FetchTest)
#include "fetch_test.moc"
