// Share group members on real brokers: they join, fetch and acknowledge, and their acknowledgements survive
// leader and coordinator failover.
#ifndef Q_MOC_RUN
#include "kafka/wire/messages/admin/configs.h"
#include "kafka/wire/messages/groups/share_fetch.h"
#include "kafka/wire/messages/groups/share_group_offsets.h"
#include "kafka/wire/messages/groups/share_groups.h"
#include "kafka/wire/messages/groups/share_state.h"
#include "support/node_rig.h"
#include "support/test_program.h"
#endif

#include <QTest>

using kafka::ErrorCode;
using test_support::NodeFixture;

namespace {

constexpr int share_timeout_ms = 20'000;
constexpr std::int8_t accept_record = 1, release = 2, renew = 4;
using Acquired = std::vector<std::pair<std::int64_t, std::int64_t>>;

NodeFixture::Settings share_settings(std::int32_t brokers, NodeFixture::Settings settings) {
    const std::string replicas = std::to_string(brokers);
    settings.insert({{"group.share.heartbeat.interval.ms", "5000"},
                     {"min.insync.replicas", "1"},
                     {"offsets.topic.replication.factor", replicas},
                     {"share.coordinator.state.topic.min.isr", "1"},
                     {"share.coordinator.state.topic.num.partitions", "3"},
                     {"share.coordinator.state.topic.replication.factor", replicas}});
    return settings;
}

struct ShareFetchFixture : NodeFixture {
    explicit ShareFetchFixture(std::int32_t brokers, Settings settings = {})
        : NodeFixture(brokers, share_settings(brokers, std::move(settings))), brokers_(brokers) {}

    void prepare() {
        QTRY_VERIFY_WITH_TIMEOUT(ready(), share_timeout_ms);

        client::NewTopic new_topic;
        new_topic.name = "orders";
        new_topic.partitions = 1;
        new_topic.replication_factor = static_cast<std::int16_t>(brokers_);
        QVERIFY(run(client().create_topic(new_topic)));

        QTRY_COMPARE_GT_WITH_TIMEOUT(leader("orders", 0), 0, share_timeout_ms);
        topic = on_loop([&] { return broker(1).topic_id("orders"); });
        set_group("share.auto.offset.reset", "earliest");
    }
    void set_group(const std::string& name, const std::string& value) {
        wire::IncrementalAlterConfigsRequest request;
        auto& resource = request.resources.emplace_back();
        resource.resource_type = 32; // GROUP
        resource.resource_name = "workers";

        auto& config = resource.configs.emplace_back();
        config.name = name;
        config.value = value;

        wire::IncrementalAlterConfigsResponse response;
        QVERIFY(call(1, request, response, 1));
        QCOMPARE(response.responses.at(0).error_code, std::int16_t(0));
    }
    /// The group's start offset, as stored by the share coordinator.
    std::int64_t stored_start() {
        wire::ReadShareGroupStateSummaryRequest request;
        request.group_id = "workers";
        auto& entry = request.topics.emplace_back();
        entry.topic_id = topic;
        entry.partitions.emplace_back();
        wire::ReadShareGroupStateSummaryResponse response;
        if (!call(1, request, response, 1)) return -2;
        return response.results.at(0).partitions.at(0).start_offset;
    }
    /// Writes delivery state as the leader of epoch 0.
    void store_state(std::int64_t start, std::int64_t acknowledged_offset) {
        wire::WriteShareGroupStateRequest request;
        request.group_id = "workers";
        request.topics.emplace_back().topic_id = topic;
        auto& change = request.topics[0].partitions.emplace_back();
        change.state_epoch = -1;
        change.start_offset = start;

        auto& acknowledged = change.state_batches.emplace_back();
        acknowledged.first_offset = acknowledged.last_offset = acknowledged_offset;
        acknowledged.delivery_state = 2;
        acknowledged.delivery_count = 1;

        wire::WriteShareGroupStateResponse written;
        QVERIFY(call(1, request, written, 1));
        QCOMPARE(stored_start(), start);
    }
    /// Sets the start offset as an administrator does. Broker 1 must be the group's coordinator.
    ErrorCode reset_offset(std::int64_t start, const std::string& name = "orders",
                           std::int32_t partition = 0) {
        wire::AlterShareGroupOffsetsRequest request;
        request.group_id = "workers";
        request.topics.emplace_back().topic_name = name;
        request.topics[0].partitions.emplace_back().start_offset = start;
        request.topics[0].partitions[0].partition_index = partition;

        wire::AlterShareGroupOffsetsResponse response;
        const auto is_answered = [&] {
            response = {};
            return call(1, request, response, 0) && response.error_code == 0;
        };

        if (!QTest::qWaitFor(is_answered, share_timeout_ms)) return ErrorCode::request_timed_out;
        return static_cast<ErrorCode>(response.responses.at(0).partitions.at(0).error_code);
    }
    void write(int count) {
        for (int i = 0; i < count; ++i) {
            client::ProducerRecord record;
            record.topic = "orders";
            record.partition = 0;
            record.value = std::vector<base::Byte>(1, 'x');
            QVERIFY(run(client().produce_one(record)));
        }
    }

    base::TopicId topic;

private:
    std::int32_t brokers_;
};

/// A share group member that talks to the partition leader as the Java client does.
class Worker {
public:
    Worker(ShareFetchFixture& rig, std::string id) : fixture_(rig), id_(std::move(id)) {}

    /// Heartbeats until the partition is assigned.
    bool join() {
        wire::ShareGroupHeartbeatRequest request;
        request.group_id = "workers";
        request.member_id = id_;
        request.subscribed_topic_names = std::vector<std::string>{"orders"};

        const auto assigned = [&] {
            for (std::int32_t broker = 1; broker <= 3; ++broker) {
                if (!fixture_.running(broker)) continue;

                wire::ShareGroupHeartbeatResponse response;
                if (!fixture_.call(broker, request, response, 1) || response.error_code != 0) continue;

                request.member_epoch = response.member_epoch;
                if (response.assignment && !response.assignment->topic_partitions.empty()) return true;
            }
            return false;
        };

        return QTest::qWaitFor(assigned, share_timeout_ms);
    }

    /// If `ack_type` is set, the fetch also acknowledges offsets `first` to `last`.
    ErrorCode fetch(int wait_ms = 0, std::optional<std::int8_t> ack_type = {}, std::int64_t first = 0,
                    std::int64_t last = 0) {
        wire::ShareFetchRequest request;
        request.group_id = "workers";
        request.member_id = id_;
        request.share_session_epoch = epoch_;
        request.max_wait_ms = wait_ms;
        request.min_bytes = 1;
        request.max_records = 500;
        request.batch_size = 500;

        if (epoch_ == 0 || ack_type) {
            auto& topic = request.topics.emplace_back();
            topic.topic_id = fixture_.topic;
            auto& partition = topic.partitions.emplace_back();
            if (ack_type) {
                fill_acknowledgement(partition.acknowledgement_batches.emplace_back(), *ack_type, first,
                                     last);
            }
        }

        fetched = {};
        const ErrorCode code = call(request, fetched);
        if (code == ErrorCode::none) ++epoch_;
        return code;
    }
    ErrorCode acknowledge(std::int8_t ack_type, std::int64_t first, std::int64_t last) {
        wire::ShareAcknowledgeRequest request;
        request.group_id = "workers";
        request.member_id = id_;
        request.share_session_epoch = epoch_;
        request.is_renew_ack = ack_type == renew;

        auto& topic = request.topics.emplace_back();
        topic.topic_id = fixture_.topic;
        fill_acknowledgement(topic.partitions.emplace_back().acknowledgement_batches.emplace_back(), ack_type,
                             first, last);

        wire::ShareAcknowledgeResponse response;
        const ErrorCode code = call(request, response);
        if (code != ErrorCode::none) return code;

        ++epoch_;
        return static_cast<ErrorCode>(response.responses.at(0).partitions.at(0).error_code);
    }
    /// Fetches until records are acquired, reconnecting after errors.
    Acquired acquire() {
        const auto has_records = [&] {
            if (fetch(100) != ErrorCode::none) disconnect();
            return !acquired().empty();
        };
        return QTest::qWaitFor(has_records, share_timeout_ms) ? acquired() : Acquired{};
    }
    Acquired acquired() const {
        Acquired all;
        for (const auto& topic : fetched.responses) {
            for (const auto& partition : topic.partitions) {
                for (const auto& range : partition.acquired_records)
                    all.emplace_back(range.first_offset, range.last_offset);
            }
        }
        return all;
    }
    void disconnect() {
        if (connection_) connection_->close();
        connection_.reset();
        epoch_ = 0;
    }

    wire::ShareFetchResponse fetched;

private:
    template <class Batch>
    static void fill_acknowledgement(Batch& batch, std::int8_t ack_type, std::int64_t first,
                                     std::int64_t last) {
        batch.first_offset = first;
        batch.last_offset = last;
        batch.acknowledge_types = {ack_type};
    }
    template <class Response>
    ErrorCode call(const wire::Message& request, Response& response) {
        if (!connection_) {
            const std::int32_t leader = fixture_.leader("orders", 0);
            if (leader < 0) return ErrorCode::leader_not_available;

            auto connected = fixture_.run(client::Connection::connect(
                fixture_.client_context(), fixture_.endpoint(leader), client::ConnectionOptions()));
            if (!connected) return connected.error().code;
            connection_ = *connected;
        }

        const auto called = fixture_.run(connection_->call(request, response, 2));
        return called ? static_cast<ErrorCode>(response.error_code) : called.error().code;
    }

    ShareFetchFixture& fixture_;
    std::string id_;
    std::shared_ptr<client::Connection> connection_;
    std::int32_t epoch_ = 0;
};

} // namespace

class ShareFetchTest : public QObject {
    Q_OBJECT
private slots:
    void members_share_the_records_of_one_partition() {
        ShareFetchFixture rig(1);
        rig.prepare();
        Worker a(rig, "a"), b(rig, "b");
        QVERIFY(a.join());

        rig.write(3);
        QCOMPARE(a.acquire(), (Acquired{{0, 2}}));
        QCOMPARE(a.fetched.acquisition_lock_timeout_ms, 30'000);
        QCOMPARE_GT(a.fetched.responses.at(0).partitions.at(0).records.size(), 0);

        QVERIFY(b.join());
        rig.write(1);
        QCOMPARE(b.acquire(), (Acquired{{3, 3}}));
        QCOMPARE(b.acknowledge(accept_record, 0, 0), ErrorCode::invalid_record_state);

        QCOMPARE(a.acknowledge(accept_record, 0, 1), ErrorCode::none);
        QCOMPARE(a.acknowledge(renew, 2, 2), ErrorCode::none);
        QCOMPARE(a.acknowledge(release, 2, 2), ErrorCode::none);

        QCOMPARE(b.acquire(), (Acquired{{2, 2}}));
        QCOMPARE(b.fetched.responses.at(0).partitions.at(0).acquired_records.at(0).delivery_count,
                 std::int16_t(2));
    }

    void a_member_may_acknowledge_with_its_next_fetch() {
        ShareFetchFixture rig(1);
        rig.prepare();
        Worker a(rig, "a");
        QVERIFY(a.join());

        rig.write(1);
        QCOMPARE(a.acquire(), (Acquired{{0, 0}}));

        rig.write(1);
        QCOMPARE(a.fetch(0, accept_record, 0, 0), ErrorCode::none);
        const auto& row = a.fetched.responses.at(0).partitions.at(0);
        QCOMPARE(row.acknowledge_error_code, std::int16_t(0));
        QCOMPARE(a.acquired(), (Acquired{{1, 1}}));

        QCOMPARE(a.fetch(0, accept_record, 0, 7), ErrorCode::none);
        QCOMPARE(a.fetched.responses.at(0).partitions.at(0).acknowledge_error_code,
                 static_cast<std::int16_t>(ErrorCode::invalid_request));
    }

    void records_are_released_when_their_member_disconnects() {
        ShareFetchFixture rig(1);
        rig.prepare();
        Worker a(rig, "a"), b(rig, "b");
        QVERIFY(a.join());
        rig.write(2);
        QCOMPARE(a.acquire(), (Acquired{{0, 1}}));
        a.disconnect();
        QCOMPARE(b.acquire(), (Acquired{{0, 1}}));
    }

    void invalid_member_ids_and_session_epochs_are_rejected() {
        ShareFetchFixture rig(1);
        rig.prepare();
        Worker unnamed(rig, ""), a(rig, "a");
        QCOMPARE(unnamed.fetch(), ErrorCode::invalid_request);
        QCOMPARE(a.acknowledge(accept_record, 0, 0), ErrorCode::invalid_share_session_epoch);
    }

    void a_fetch_beyond_the_session_limit_fails_until_a_session_is_freed() {
        ShareFetchFixture rig(1, {{"group.share.max.size", "1"}, {"group.share.max.share.sessions", "1"}});
        rig.prepare();
        Worker a(rig, "a"), b(rig, "b");
        QVERIFY(a.join());
        QCOMPARE(a.fetch(), ErrorCode::none);
        QCOMPARE(b.fetch(50), ErrorCode::share_session_limit_reached);
        a.disconnect();
        QTRY_COMPARE_WITH_TIMEOUT(b.fetch(), ErrorCode::none, share_timeout_ms);
    }

    void stored_state_beyond_the_log_end_is_discarded_data() {
        QTest::addColumn<int>("start");
        QTest::newRow("the start offset") << 8;
        QTest::newRow("only an acknowledgement") << 2;
    }
    void stored_state_beyond_the_log_end_is_discarded() {
        QFETCH(int, start);
        ShareFetchFixture rig(1);
        rig.prepare();
        rig.write(4);
        Worker worker(rig, "a");
        QVERIFY(worker.join());
        rig.store_state(start, 10);

        wire::ReadShareGroupStateRequest read;
        read.group_id = "workers";
        read.topics.emplace_back().topic_id = rig.topic;
        QCOMPARE(worker.fetch(), ErrorCode::none);
        read.topics[0].partitions.emplace_back();
        const auto is_discarded = [&] {
            wire::ReadShareGroupStateResponse response;
            if (!rig.call(1, read, response, 0)) return false;
            const auto& state = response.results.at(0).partitions.at(0);
            return state.start_offset == std::min(start, 4) && state.state_batches.empty();
        };
        QTRY_VERIFY_WITH_TIMEOUT(is_discarded(), share_timeout_ms);
    }

    void records_that_replace_truncated_ones_are_delivered_data() {
        QTest::addColumn<bool>("is_reset");
        QTest::newRow("after acknowledgements") << false;
        QTest::newRow("after an offset reset") << true;
    }
    void records_that_replace_truncated_ones_are_delivered() {
        QFETCH(bool, is_reset);

        ShareFetchFixture rig(1);
        rig.prepare();
        rig.write(4);

        Worker worker(rig, "a");
        if (is_reset) QCOMPARE(rig.reset_offset(6), ErrorCode::none);
        QVERIFY(worker.join());
        if (!is_reset) rig.store_state(6, 7);
        QCOMPARE(rig.stored_start(), std::int64_t{6});

        rig.stop(1);
        rig.start(1);
        QTRY_VERIFY(rig.ready() && rig.leader("orders", 0) == 1);
        // This replaces the closed connection, on which a produce would not be retried.
        QTRY_VERIFY(rig.run(rig.client().list_offsets("orders", {0}, -1)).has_value());

        rig.write(5);
        QCOMPARE(worker.acquire(), (Acquired{{4, 8}}));
    }

    void an_offset_reset_needs_the_leader_to_confirm_its_epoch() {
        ShareFetchFixture rig(2, {{"broker.session.timeout.ms", "60000"},
                                  {"offsets.topic.replication.factor", "1"},
                                  {"share.coordinator.state.topic.replication.factor", "1"}});
        rig.prepare();
        client::NewTopic payments;
        payments.name = "payments";
        payments.partitions = 2;
        payments.replication_factor = 1;
        QVERIFY(rig.run(rig.client().create_topic(payments)));
        QTRY_COMPARE_GT(rig.leader("payments", 0), 0);
        const std::int32_t on_broker_2 = rig.leader("payments", 0) == 2 ? 0 : 1;
        rig.stop(2);
        QCOMPARE(rig.reset_offset(0, "payments", 1 - on_broker_2), ErrorCode::none);
        rig.start(2);
        QTRY_COMPARE(rig.leader("payments", on_broker_2), 2);

        // Broker 1 has both coordinators, and misses the next leader epoch.
        rig.set_controller_link(1, {.cut = true});
        rig.kill(2);
        rig.start(2);
        QTRY_VERIFY_WITH_TIMEOUT(rig.online(2), share_timeout_ms);
        QCOMPARE(rig.reset_offset(0, "payments", on_broker_2), ErrorCode::leader_not_available);
        rig.set_controller_link(1, {});
        QCOMPARE(rig.reset_offset(0, "payments", on_broker_2), ErrorCode::none);
    }

    void spaces_around_a_group_config_are_ignored() {
        ShareFetchFixture rig(1);
        rig.prepare();
        rig.set_group("share.auto.offset.reset", " earliest ");
        rig.write(2);
        Worker worker(rig, "a");
        QVERIFY(worker.join());
        QCOMPARE(worker.acquire(), (Acquired{{0, 1}}));
    }

    void offset_reset_latest_starts_at_the_next_record() {
        ShareFetchFixture rig(1);
        rig.prepare();
        rig.set_group("share.auto.offset.reset", "latest");
        rig.write(3);

        Worker a(rig, "a");
        QVERIFY(a.join());
        QCOMPARE(a.fetch(), ErrorCode::none);
        VERIFY_EMPTY(a.acquired());
        QTRY_COMPARE_WITH_TIMEOUT(rig.stored_start(), std::int64_t{3}, share_timeout_ms);

        rig.write(1);
        QCOMPARE(a.acquire(), (Acquired{{3, 3}}));
    }

    void acknowledgements_survive_leader_failover() {
        ShareFetchFixture rig(3);
        rig.prepare();
        Worker a(rig, "a");
        QVERIFY(a.join());

        rig.write(4);
        QCOMPARE(a.acquire(), (Acquired{{0, 3}}));
        QCOMPARE(a.acknowledge(accept_record, 0, 1), ErrorCode::none);

        const std::int32_t first = rig.leader("orders", 0);
        rig.kill(first);
        QTRY_VERIFY_WITH_TIMEOUT(rig.leader("orders", 0) != first && rig.leader("orders", 0) > 0,
                                 share_timeout_ms);

        a.disconnect();
        QCOMPARE(a.acquire(), (Acquired{{2, 3}}));
        QCOMPARE(a.acknowledge(accept_record, 2, 3), ErrorCode::none);
    }
};

RIPARIUM_TEST(ShareFetchTest)
#include "share_fetch_test.moc"
