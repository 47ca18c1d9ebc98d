// Fetch and ListOffsets on a real broker whose records are in the remote tier.
#include "kafka/broker/tiered/reads/remote_reads.h"
#include "kafka/records/builder.h"
#include "kafka/wire/messages/list_offsets.h"
#include "kafka/wire/messages/transactions.h"
#include "support/memory_store.h"
#include "support/node_rig.h"
#include "support/test_program.h"

#include <condition_variable>

namespace remote_reads_test {

using kafka::ErrorCode;
using ConnectionPtr = std::shared_ptr<client::Connection>;
using PartitionData = wire::FetchResponse::PartitionData;
using Offsets = std::vector<std::int64_t>;

/// Throws, which fails the test, if the condition does not come true.
void await(const std::function<bool()>& condition) {
    if (!QTest::qWaitFor(condition, 60'000)) throw std::runtime_error("timed out");
}

/// Blocks the reads of topics whose names start with "held".
class HoldingStore final : public test::MemoryStore {
public:
    base::Result<std::size_t> read(const std::string& key, std::span<base::Byte> into, std::uint64_t at,
                                   std::stop_token stop) override {
        if (key.starts_with("held")) {
            std::unique_lock lock(hold_mutex_);
            ++blocked;
            changed_.wait(lock, stop, [this] { return !holds_; });
            if (!stop.stop_requested()) ++released;
            --blocked;
        }

        return MemoryStore::read(key, into, at, stop);
    }
    void hold(bool holds) {
        const std::lock_guard lock(hold_mutex_);
        holds_ = holds;
        changed_.notify_all();
    }
    std::atomic<int> blocked = 0, released = 0;

private:
    std::mutex hold_mutex_;
    std::condition_variable_any changed_;
    bool holds_ = true;
};

wire::FetchRequest fetch_request(const std::vector<std::string>& topics, std::int64_t offset = 0,
                                 std::int32_t max_bytes = 1 << 20) {
    wire::FetchRequest request;
    request.min_bytes = 1;
    request.isolation_level = 1;

    for (const std::string& name : topics) {
        request.topics.emplace_back().topic = name;
        auto& partition = request.topics.back().partitions.emplace_back();
        partition.fetch_offset = offset;
        partition.partition_max_bytes = max_bytes;
    }

    return request;
}

Offsets offsets_in(const PartitionData& data) {
    Offsets offsets;
    for (const base::Buffer& part : data.records.parts) {
        for (records::BatchWalker walker(part.bytes()); const auto at = walker.next();) {
            offsets.push_back(at->header.base_offset);
        }
    }
    return offsets;
}

/// One broker with two reader threads. Each topic has one partition.
struct Cluster : test_support::NodeFixture {
    explicit Cluster(const std::shared_ptr<HoldingStore>& store)
        : NodeFixture(1,
                      {{"remote.log.storage.system.enable", "true"},
                       {"remote.log.manager.task.interval.ms", "10"},
                       {"remote.log.manager.task.retry.backoff.ms", "10"},
                       {"remote.log.reader.threads", "2"},
                       {"remote.fetch.max.wait.ms", "10"},
                       {"transaction.partition.verification.enable", "false"}},
                      node::Config().max_metadata_delay, store) {
        await([this] { return ready(); });
    }

    /// With `segment.ms` at 1000, the timestamps of the records decide where segments end.
    void create(const std::string& name) {
        client::NewTopic topic;
        topic.name = name;
        topic.partitions = 1;
        topic.replication_factor = 1;
        topic.configs = {{"remote.storage.enable", "true"}, {"retention.ms", "-1"}, {"segment.ms", "1000"}};
        run(client().create_topic(topic)).value();
        await([&] { return on_loop([&] { return replica(1, name, 0) != nullptr; }); });
    }
    /// With a producer ID, the record opens a transaction.
    void produce(const std::string& name, std::int64_t timestamp, std::int64_t producer = -1) {
        wire::ProduceRequest request;
        records::BatchOptions options;
        if (producer >= 0) {
            request.transactional_id = "t";
            options.transactional = true;
            options.producer_id = producer;
            options.base_sequence = options.producer_epoch = 0;
        }

        records::BatchBuilder builder(options);
        builder.add(timestamp, std::nullopt, std::vector<base::Byte>(100));

        request.acks = -1;
        request.timeout_ms = 60'000;
        request.topic_data.emplace_back().name = name;
        request.topic_data[0].partition_data.emplace_back().records =
            wire::Records::of(base::Buffers{std::move(builder).build()});

        wire::ProduceResponse response;
        call(1, request, response, 9).value();
        QCOMPARE(response.responses.at(0).partition_responses.at(0).error_code, 0);
    }

    void abort(const std::string& name, std::int64_t producer) {
        wire::WriteTxnMarkersRequest request;
        request.markers.emplace_back().producer_id = producer;
        request.markers[0].topics.emplace_back().name = name;
        request.markers[0].topics[0].partition_indexes = {0};

        wire::WriteTxnMarkersResponse response;
        call(1, request, response, 1).value();
    }

    /// Removes the local segments that are older than `age_ms`, which must end at `local_start`.
    void offload(const std::string& name, std::int64_t local_start, const std::string& age_ms = "1") {
        run(client().alter_topic_config(name, {{"local.retention.ms", age_ms}})).value();
        await([&] {
            return on_loop([&] { return replica(1, name, 0)->local_log_start().value == local_start; });
        });
    }

    void create_offloaded(const std::string& name, const std::vector<std::int64_t>& timestamps) {
        create(name);
        for (const std::int64_t timestamp : timestamps) produce(name, timestamp);
        offload(name, std::ssize(timestamps));
    }

    ConnectionPtr connect() {
        return run(client::Connection::connect(client_context(), endpoint(1), {})).value();
    }

    wire::FetchResponse fetch(const ConnectionPtr& connection, const wire::FetchRequest& request) {
        wire::FetchResponse response;
        run(connection->call(request, response, 12)).value();
        return response;
    }

    /// Repeats a fetch until its first partition has records or an error.
    PartitionData consume(const wire::FetchRequest& request, ConnectionPtr connection = nullptr) {
        const ConnectionPtr used = connection ? connection : connect();
        PartitionData data;
        await([&] {
            if (data.records.size() == 0 && data.error_code == 0)
                data = fetch(used, request).responses.at(0).partitions.at(0);
            return data.records.size() > 0 || data.error_code != 0;
        });

        if (!connection) used->close();
        return data;
    }

    auto list(const std::string& name, std::int64_t timestamp, std::int32_t timeout_ms = 0) {
        wire::ListOffsetsRequest request;
        request.timeout_ms = timeout_ms;
        request.topics.emplace_back().name = name;
        request.topics[0].partitions.emplace_back().timestamp = timestamp;

        wire::ListOffsetsResponse response;
        call(1, request, response, 11).value();
        return response.topics.at(0).partitions.at(0);
    }

    std::size_t buffered() {
        return on_loop([&] { return broker(1).remote_reads().buffer().bytes(); });
    }

    std::string segment_error(const std::string& name) {
        const auto report = reports().partition(1, name, 0);
        return report && report->remote ? report->remote->segment_error : "";
    }
};

class RemoteReadsTest : public QObject {
    Q_OBJECT
    std::shared_ptr<HoldingStore> store = std::make_shared<HoldingStore>();
    Cluster rig{store};

private slots:
    void initTestCase() {
        rig.create_offloaded("remote", {10, 20, 30, 5000, 5010});
        rig.create_offloaded("held", {10});
        rig.create("local");
        rig.produce("local", 10);
    }

    void a_fetch_returns_whole_batches_within_its_limits() {
        const ConnectionPtr connection = rig.connect();
        QCOMPARE(offsets_in(rig.consume(fetch_request({"remote"}, 1), connection)), (Offsets{1, 2}));
        for (const std::int64_t offset : {3, 4, 0, 2, 1}) {
            QCOMPARE(offsets_in(rig.consume(fetch_request({"remote"}, offset, 1), connection)),
                     Offsets{offset});
        }
        auto request = fetch_request({"remote", "remote", "local"});
        request.max_bytes = 400;
        rig.consume(request, connection);
        std::size_t batches = 0;
        for (const auto& topic : rig.fetch(connection, request).responses)
            for (const auto& data : topic.partitions) batches += offsets_in(data).size();
        QCOMPARE(batches, 2U);
        connection->close();
    }

    void the_offsets_of_a_loaded_block_are_found_in_any_order() {
        rig.create_offloaded("long", Offsets(60, 10));
        const ConnectionPtr connection = rig.connect();
        rig.consume(fetch_request({"long"}, 0, 1), connection);
        for (std::int64_t offset = 58; offset >= 0; --offset) {
            QCOMPARE(offsets_in(rig.consume(fetch_request({"long"}, offset, 1), connection)),
                     Offsets{offset});
        }
        connection->close();
    }

    void a_slow_read_outlives_its_fetch_and_does_not_hold_up_local_partitions() {
        const ConnectionPtr connection = rig.connect();
        auto request = fetch_request({"held", "local"});
        request.session_epoch = 0;
        auto response = rig.fetch(connection, request);
        QCOMPARE(response.responses.at(0).partitions.at(0).error_code, 0);
        QCOMPARE(offsets_in(response.responses.at(0).partitions.at(0)), Offsets());
        QCOMPARE(offsets_in(response.responses.at(1).partitions.at(0)), Offsets{0});
        QCOMPARE(ErrorCode(rig.list("held", 0, 1).error_code), ErrorCode::request_timed_out);

        store->hold(false);
        await([&] { return store->released == 2; }); // The chunk index and the log.
        store->hold(true);
        request = fetch_request({"local"}, 1);
        request.session_id = response.session_id;
        request.session_epoch = 0;
        response.responses.clear();
        await([&] {
            ++request.session_epoch;
            if (response.responses.empty()) response = rig.fetch(connection, request);
            return !response.responses.empty();
        });
        QCOMPARE(offsets_in(response.responses.at(0).partitions.at(0)), Offsets{0});
        connection->close();
    }

    void greedy_connections_get_limited_threads_and_memory_until_they_close() {
        using Buffer = broker::RemoteFetchBuffer;
        rig.create_offloaded("held-long", Offsets(12, 10));
        wire::FetchRequest request;
        for (std::int64_t offset = 0; offset < 12; ++offset)
            request.topics.push_back(fetch_request({"held-long"}, offset, INT32_MAX).topics[0]);
        await([&] { return rig.buffered() == 0; });
        std::vector<ConnectionPtr> connections;
        rig.fetch(connections.emplace_back(rig.connect()), request);
        QCOMPARE(rig.buffered(), Buffer::max_connection_bytes);
        QCOMPARE(offsets_in(rig.consume(fetch_request({"remote"}, 4))), Offsets{4});
        while (connections.size() < 6) rig.fetch(connections.emplace_back(rig.connect()), request);
        QCOMPARE_LE(rig.buffered(), Buffer::max_total_bytes);
        await([&] { return store->blocked == 2; });

        rig.run(rig.client().delete_topic("held-long")).value();
        QCOMPARE(ErrorCode(rig.consume(request, connections[0]).error_code),
                 ErrorCode::unknown_topic_or_partition);
        for (const ConnectionPtr& connection : connections) connection->close();
        await([&] { return rig.buffered() == 0 && store->blocked == 0; });
    }

    void aborts_are_listed_whether_their_markers_are_local_or_remote() {
        rig.create("aborts");
        rig.produce("aborts", 10, 7);
        rig.produce("aborts", 5000, 8);
        rig.produce("aborts", 10'000);
        rig.abort("aborts", 8);
        rig.abort("aborts", 7);
        for (const bool local : {true, false}) {
            rig.offload("aborts", local ? 3 : 5, local ? "86400000" : "1");
            const auto first = rig.consume(fetch_request({"aborts"}, 0)).aborted_transactions.value();
            QCOMPARE(first.size(), 1U);
            QCOMPARE(first[0].producer_id, 7);
            QCOMPARE(rig.consume(fetch_request({"aborts"}, 1)).aborted_transactions.value().size(), 2U);
        }
    }

    void offsets_are_listed_across_both_tiers() {
        rig.create("times");
        QCOMPARE(rig.list("times", -5).offset, -1);
        for (const std::int64_t timestamp : {10, 30, 5000, 5500, 5100}) rig.produce("times", timestamp);
        rig.offload("times", 5, "86400000");
        QCOMPARE(rig.list("times", -3).offset, -1);
        QCOMPARE(rig.list("times", -6).offset, -1);
        const std::int64_t now = base::SystemClock().wall_ms();
        rig.produce("times", now);
        const std::map<std::int64_t, std::int64_t> expected{{-6, 5},   {-5, 4},      {-4, 5}, {-3, 5},
                                                            {-2, 0},   {0, 0},       {11, 1}, {5100, 3},
                                                            {5501, 5}, {now + 1, -1}};
        for (const auto& [timestamp, offset] : expected) {
            const auto row = rig.list("times", timestamp);
            QCOMPARE(row.offset, offset);
            QCOMPARE(row.leader_epoch, offset < 0 ? -1 : 0);
        }
        rig.run(rig.client().delete_records("times", 0, 1)).value();
        QCOMPARE(rig.list("times", 0).offset, 1);
        QCOMPARE(ErrorCode(rig.consume(fetch_request({"times"})).error_code), ErrorCode::offset_out_of_range);
        rig.run(rig.client().delete_records("times", 0, 6)).value();
        await([&] { return store->list("times", {}).value().empty(); });
        QCOMPARE(rig.list("times", -5).offset, 4);
        QCOMPARE(rig.list("times", -5).leader_epoch, -1);
    }

    void a_damaged_segment_is_an_error_and_is_reported_until_it_is_repaired() {
        rig.create_offloaded("damaged", {10});
        for (const auto& object : store->objects()) {
            const std::string& key = object.first;
            if (!key.starts_with("damaged") || !key.ends_with(".log")) continue;
            store->change([&](auto& all) { all[key].back() ^= 1U; });
            QCOMPARE(ErrorCode(rig.consume(fetch_request({"damaged"})).error_code),
                     ErrorCode::corrupt_message);
            store->change([&](auto& all) { all.erase(key); });
            QCOMPARE(ErrorCode(rig.list("damaged", 0).error_code), ErrorCode::unknown_server_error);
            await([&] { return rig.segment_error("damaged").find(key) != std::string::npos; });
            store->change([&](auto& all) { all.insert(object); });
        }
        QVERIFY(!rig.segment_error("damaged").empty());
        QCOMPARE(offsets_in(rig.consume(fetch_request({"damaged"}))), Offsets{0});
        await([&] { return rig.segment_error("damaged").empty(); });
    }
};

RIPARIUM_TEST(RemoteReadsTest)

} // namespace remote_reads_test

#include "remote_reads_test.moc"
