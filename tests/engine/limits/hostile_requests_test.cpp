// Expensive small requests and oversized requests must not block other clients.
#ifndef Q_MOC_RUN
#include "kafka/records/builder.h"
#include "kafka/wire/limits.h"
#include "kafka/wire/messages/admin/configs.h"
#include "kafka/wire/messages/admin/topics.h"
#include "kafka/wire/messages/groups/consumer_groups.h"
#include "kafka/wire/messages/groups/group_offsets.h"
#include "kafka/wire/messages/groups/groups.h"
#include "kafka/wire/messages/list_offsets.h"
#include "kafka/wire/messages/produce.h"
#include "measured_rig.h"
#endif

using kafka::ErrorCode;
using namespace test_support;

namespace {

constexpr std::int16_t hostile_produce_version = 9;

/// `megabytes` records of one MiB of zeros; record i has the timestamp 1000 + i.
base::Buffer zeros_batch(records::Codec codec, int megabytes) {
    records::BatchOptions options;
    options.codec = codec;
    records::BatchBuilder builder(options);
    const std::vector<base::Byte> zeros(1 << 20);
    for (int i = 0; i < megabytes; ++i) builder.add(1000 + i, std::nullopt, base::Bytes(zeros));
    return std::move(builder).build();
}

base::Buffer tiny_batch() {
    records::BatchBuilder builder;
    builder.add(1, std::nullopt, base::as_bytes("x"));
    return std::move(builder).build();
}

std::vector<base::Byte> produce_frame(const std::vector<base::Buffer>& batches) {
    wire::ProduceRequest request;
    request.acks = 1;
    request.timeout_ms = 60'000;
    auto& topic = request.topic_data.emplace_back();
    topic.name = "orders";
    for (const base::Buffer& batch : batches)
        topic.partition_data.emplace_back().records = wire::Records::of(batch);
    return frame_of(request, hostile_produce_version);
}

template <class Response>
Response decoded_response(const base::Buffer& frame, std::int16_t version) {
    Response response;
    const auto parsed = wire::parse_response(frame, Response::api, version);
    if (!parsed || !wire::decode(parsed->body, version, response)) qFatal("the response cannot be decoded");
    return response;
}

auto produced_in(const base::Buffer& frame) {
    return decoded_response<wire::ProduceResponse>(frame, hostile_produce_version)
        .responses.at(0)
        .partition_responses;
}

} // namespace

class HostileRequestsTest : public QObject {
    Q_OBJECT
    std::optional<RequestCostFixture> fixture_;

private slots:
    void init() { fixture_.emplace().create_topic("orders", 1); }
    void cleanup() { fixture_.reset(); }

    void compression_bombs_are_rejected_off_the_loop() {
        const auto frame = produce_frame(std::vector(8, zeros_batch(records::Codec::zstd, 129)));
        const RequestCost cost = fixture_->measure(frame);
        QCOMPARE(cost.violation(), std::string());
        for (const auto& partition : produced_in(cost.responses.at(0)))
            QCOMPARE(static_cast<ErrorCode>(partition.error_code), ErrorCode::message_too_large);
    }

    void a_batch_that_is_validated_off_the_loop_is_not_overtaken() {
        auto frames = produce_frame({tiny_batch(), zeros_batch(records::Codec::gzip, 20), tiny_batch()});
        const auto second = produce_frame({tiny_batch()});
        frames.insert(frames.end(), second.begin(), second.end());
        const RequestCost cost = fixture_->measure(frames, 2);
        std::vector<std::int64_t> offsets;
        for (const base::Buffer& response : cost.responses)
            for (const auto& partition : produced_in(response)) offsets.push_back(partition.base_offset);
        QCOMPARE(offsets, (std::vector<std::int64_t>{0, 1, 21, 22}));
    }

    void a_broker_stops_while_a_batch_is_validated() {
        boost::asio::ip::tcp::socket socket(fixture_->client_context());
        socket.connect(
            {boost::asio::ip::make_address(fixture_->endpoint(1).host), fixture_->endpoint(1).port});

        const auto frame = produce_frame(std::vector(200, zeros_batch(records::Codec::zstd, 20)));
        boost::asio::write(socket, boost::asio::buffer(frame));
        QTRY_VERIFY(
            fixture_->on_loop([&] { return fixture_->replica(1, "orders", 0)->log_end().value > 0; }));

        fixture_->kill(1);
        fixture_->start(1);
        QTRY_VERIFY(fixture_->ready());
    }

    void pipelined_requests_do_not_starve_other_clients() {
        // The CRC is right and the record count is wrong, so each batch is decompressed and then rejected.
        base::Buffer batch = zeros_batch(records::Codec::zstd, 3);
        base::store_be(batch.writable().data() + 23, std::int32_t{3}); // last offset delta
        base::store_be(batch.writable().data() + 57, std::int32_t{4}); // record count
        records::set_max_timestamp(batch.writable(), 1, false);        // Recomputes the CRC.

        const auto frame = produce_frame({batch});
        std::vector<base::Byte> frames;
        constexpr std::size_t count = 600;
        for (std::size_t i = 0; i < count; ++i) frames.insert(frames.end(), frame.begin(), frame.end());

        const RequestCost cost = fixture_->measure(frames, count);
        QCOMPARE(cost.responses.size(), count);
        QCOMPARE(cost.violation(), std::string());
        if (resource_usage_is_meaningful) QCOMPARE_LT(cost.longest_turn_ms, std::max(60.0, cost.cpu_ms / 4));
    }

    void timestamps_are_found_in_a_large_batch_off_the_loop() {
        fixture_->measure(produce_frame({zeros_batch(records::Codec::gzip, 100)}));
        constexpr std::int16_t version = 7;
        constexpr std::int64_t max_timestamp = -3;

        for (const auto& [timestamp, offset] :
             {std::pair<std::int64_t, std::int64_t>{1090, 90}, {max_timestamp, 99}}) {
            wire::ListOffsetsRequest request;
            request.replica_id = -1;
            request.topics.emplace_back().name = "orders";
            request.topics[0].partitions.emplace_back().timestamp = timestamp;

            const RequestCost cost = fixture_->measure(frame_of(request, version));
            if (resource_usage_is_meaningful) QCOMPARE_LT(cost.cpu_ms, 100);
            const auto response = decoded_response<wire::ListOffsetsResponse>(cost.responses.at(0), version);
            QCOMPARE(response.topics.at(0).partitions.at(0).offset, offset);
        }
    }

    void a_record_with_too_many_headers_is_rejected() {
        records::BatchBuilder builder;
        builder.add(1, std::nullopt, std::nullopt,
                    std::vector<records::HeaderView>(records::max_record_headers + 1));
        const RequestCost cost = fixture_->measure(produce_frame({std::move(builder).build()}));
        QCOMPARE(static_cast<ErrorCode>(produced_in(cost.responses.at(0)).at(0).error_code),
                 ErrorCode::invalid_record);
    }

    void the_protocols_of_two_members_are_compared_in_linear_time() {
        constexpr std::int16_t version = 3;

        const auto join = [&](const std::string& prefix) {
            wire::JoinGroupRequest request;
            request.group_id = "billing";
            request.session_timeout_ms = 60'000;
            request.protocol_type = "connect";
            for (int i = 0; i < 100'000; ++i)
                request.protocols.emplace_back().name = prefix + std::to_string(i);

            const RequestCost cost = fixture_->measure(frame_of(request, version));
            if (!cost.violation().empty()) QTest::qFail(cost.violation().c_str(), __FILE__, __LINE__);
            return static_cast<ErrorCode>(
                decoded_response<wire::JoinGroupResponse>(cost.responses.at(0), version).error_code);
        };

        bool joined = false; // QTRY_VERIFY evaluates its condition again after it succeeds.
        QTRY_VERIFY(joined = joined || join("a") == ErrorCode::none);
        QCOMPARE(join("b"), ErrorCode::inconsistent_group_protocol);
    }

    void a_long_name_is_not_copied_for_thousands_of_partitions() {
        wire::OffsetCommitRequest request;
        request.group_id = std::string(32'000, 'g');
        request.topics.emplace_back().name = "orders";
        request.topics[0].partitions.resize(30'000);
        VERIFY_EMPTY(fixture_->measure(frame_of(request, 8)).responses);
        request.group_id = "billing";
        QCOMPARE(fixture_->measure(frame_of(request, 8)).responses.size(), std::size_t{1});
    }

    void too_many_elements_close_the_connection() {
        wire::OffsetCommitRequest request;
        request.topics.emplace_back().partitions.resize(wire::client_limits.max_elements);
        VERIFY_EMPTY(fixture_->measure(frame_of(request, 8)).responses);
    }

    void a_huge_request_is_not_forwarded() {
        auto frame = frame_of(wire::CreateTopicsRequest(), 5);
        frame.resize(90 << 20);
        base::store_be(frame.data(), static_cast<std::int32_t>(frame.size() - 4));
        const RequestCost cost = fixture_->measure(frame);
        VERIFY_EMPTY(cost.responses);
        QCOMPARE(cost.violation(), std::string());
    }

    void pipelined_large_responses_are_built_one_at_a_time() {
        wire::DescribeConfigsRequest request;
        auto& resource = request.resources.emplace_back();
        resource.resource_type = 2;
        resource.resource_name = "orders";
        request.resources.resize(2000, request.resources[0]);

        const auto frame = frame_of(request, 4);
        const RequestCost single = fixture_->measure(frame);

        std::vector<base::Byte> frames;
        constexpr std::size_t count = 24;
        for (std::size_t i = 0; i < count; ++i) frames.insert(frames.end(), frame.begin(), frame.end());

        const RequestCost all = fixture_->measure(frames, count);
        QCOMPARE(all.responses.size(), count);
        QCOMPARE(all.violation(), std::string());
        if (resource_usage_is_meaningful) QCOMPARE_LT(all.memory_mb, 3 * single.memory_mb + 32);
    }

    void a_costly_regex_subscription_does_not_starve_other_clients() {
        // Irregular names make RE2 give up its cache of DFA states.
        base::Rng rng(1);

        wire::CreateTopicsRequest topics;
        topics.timeout_ms = 60'000;
        for (int i = 0; i < 500; ++i) {
            auto& topic = topics.topics.emplace_back();
            topic.num_partitions = topic.replication_factor = 1;
            while (topic.name.size() < 240) topic.name += rng.below(8) == 0 ? 'b' : 'a';
        }

        fixture_->measure(frame_of(topics, 5));
        QTRY_COMPARE(fixture_->leader(topics.topics.back().name, 0), 1);

        wire::ConsumerGroupHeartbeatRequest request;
        request.group_id = request.member_id = "billing";
        request.rebalance_timeout_ms = 60'000;
        request.topic_partitions.emplace();
        std::string& regex = request.subscribed_topic_regex.emplace("c");
        for (int i = 0; i < 50; ++i)
            regex += fmt::format("|[a-{}]*a[a-z]{{{}}}c", char('b' + i % 20), 30 + i);

        RequestCost cost;
        const auto join = [&] {
            cost = fixture_->measure(frame_of(request, 1));
            return decoded_response<wire::ConsumerGroupHeartbeatResponse>(cost.responses.at(0), 1)
                       .error_code == 0;
        };
        bool joined = false;
        QTRY_VERIFY(joined = joined || join());

        qInfo("longest turn %.0f ms", cost.longest_turn_ms);
        QCOMPARE(cost.violation(), std::string());
    }

    void the_configurations_of_ten_thousand_topics_fit_into_a_response() {
        wire::DescribeConfigsRequest request;
        auto& resource = request.resources.emplace_back();
        resource.resource_type = 2;
        resource.resource_name = "orders";
        request.resources.resize(10'000, request.resources[0]);
        QCOMPARE(fixture_->measure(frame_of(request, 4)).responses.size(), std::size_t{1});
    }
};

RIPARIUM_TEST(HostileRequestsTest)
#include "hostile_requests_test.moc"
