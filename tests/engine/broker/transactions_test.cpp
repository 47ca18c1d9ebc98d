// Transactions on real brokers: which records a read_committed consumer sees, and when.
#ifndef Q_MOC_RUN
#include "kafka/records/builder.h"
#include "kafka/records/reader.h"
#include "kafka/wire/messages/admin/records_admin.h"
#include "kafka/wire/messages/coordinator.h"
#include "kafka/wire/messages/groups/group_offsets.h"
#include "kafka/wire/messages/list_offsets.h"
#include "kafka/wire/messages/produce.h"
#include "kafka/wire/messages/producer_ids.h"
#include "kafka/wire/messages/transaction_admin.h"
#include "kafka/wire/messages/transactions.h"
#include "support/node_rig.h"
#include "support/test_program.h"
#endif

#include <QTest>
#include <filesystem>
#include <map>

using kafka::ErrorCode;
using test_support::NodeFixture;

namespace {

constexpr int transactions_timeout_ms = 20'000;
const NodeFixture::Settings one_replica{{"transaction.state.log.replication.factor", "1"},
                                        {"transaction.state.log.min.isr", "1"},
                                        {"offsets.topic.replication.factor", "1"},
                                        {"min.insync.replicas", "1"}};

ErrorCode code(std::int16_t number) {
    return static_cast<ErrorCode>(number);
}

/// Sends the requests of a transactional producer, each on a new connection.
struct TransactionFixture : NodeFixture {
    using NodeFixture::NodeFixture;
    std::int64_t producer = -1;
    std::int16_t epoch = -1;

    void create_topic(std::int16_t replicas, std::int32_t partitions = 1) {
        QTRY_VERIFY_WITH_TIMEOUT(ready(), transactions_timeout_ms);
        client::NewTopic new_topic;
        new_topic.name = "orders";
        new_topic.partitions = partitions;
        new_topic.replication_factor = replicas;
        QVERIFY(run(client().create_topic(new_topic)));
        QTRY_COMPARE_GT_WITH_TIMEOUT(leader("orders", 0), 0, transactions_timeout_ms);
    }
    /// Returns -1 if no coordinator is available.
    std::int32_t coordinator(const std::string& id, std::int8_t type = 1) {
        wire::FindCoordinatorRequest request;
        request.key_type = type;
        request.coordinator_keys = {id};
        wire::FindCoordinatorResponse response;
        for (std::int32_t broker = 1; broker <= 3; ++broker) {
            if (running(broker) && call(broker, request, response, 5))
                return response.coordinators.at(0).node_id;
        }
        return -1;
    }
    ErrorCode init(const std::string& id) {
        wire::InitProducerIdRequest request;
        request.transactional_id = id;
        request.transaction_timeout_ms = 60'000;
        request.producer_id = -1;
        request.producer_epoch = -1;

        wire::InitProducerIdResponse response;
        if (!call(coordinator(id), request, response, 4)) return ErrorCode::network_exception;

        if (response.error_code == 0) {
            producer = response.producer_id;
            epoch = response.producer_epoch;
        }
        return code(response.error_code);
    }
    ErrorCode add(const std::string& id) {
        wire::AddPartitionsToTxnRequest request;
        request.v3_and_below_transactional_id = id;
        request.v3_and_below_producer_id = producer;
        request.v3_and_below_producer_epoch = epoch;

        auto& topic = request.v3_and_below_topics.emplace_back();
        topic.name = "orders";
        topic.partitions = {0};

        wire::AddPartitionsToTxnResponse response;
        if (!call(coordinator(id), request, response, 3)) return ErrorCode::network_exception;
        return code(
            response.results_by_topic_v3_and_below.at(0).results_by_partition.at(0).partition_error_code);
    }
    ErrorCode produce(const std::string& id, std::int32_t sequence, std::string_view value,
                      std::int64_t timestamp = 1) {
        records::BatchOptions options;
        options.transactional = true;
        options.producer_id = producer;
        options.producer_epoch = epoch;
        options.base_sequence = sequence;
        records::BatchBuilder builder(options);
        builder.add(timestamp, std::nullopt, base::as_bytes(value));

        wire::ProduceRequest request;
        request.transactional_id = id;
        request.acks = -1;
        request.timeout_ms = transactions_timeout_ms;
        auto& topic = request.topic_data.emplace_back();
        topic.name = "orders";
        topic.partition_data.emplace_back().records =
            wire::Records::of(base::Buffers{std::move(builder).build()});

        wire::ProduceResponse response;
        if (!call(leader("orders", 0), request, response, 9)) return ErrorCode::network_exception;
        return code(response.responses.at(0).partition_responses.at(0).error_code);
    }
    ErrorCode end(const std::string& id, bool committed) {
        wire::EndTxnRequest request;
        request.transactional_id = id;
        request.producer_id = producer;
        request.producer_epoch = epoch;
        request.committed = committed;
        wire::EndTxnResponse response;
        if (!call(coordinator(id), request, response, 3)) return ErrorCode::network_exception;
        return code(response.error_code);
    }
    /// The values that a read_committed consumer gets from the start of the log, such as "a b".
    QString read() {
        wire::FetchRequest request;
        request.isolation_level = 1;
        request.max_wait_ms = 0;
        auto& topic = request.topics.emplace_back();
        topic.topic = "orders";
        topic.partitions.emplace_back().partition_max_bytes = 1 << 20;

        wire::FetchResponse response;
        if (!call(leader("orders", 0), request, response, 11)) return "no answer";

        auto& result = response.responses.at(0).partitions.at(0);
        QStringList values;
        for (const base::Buffer& part : result.records.parts) {
            records::BatchWalker walk(part.bytes());
            while (const auto at = walk.next()) {
                const bool aborted =
                    std::ranges::any_of(*result.aborted_transactions, [&](const auto& entry) {
                        return entry.producer_id == at->header.producer_id &&
                               entry.first_offset <= at->header.base_offset;
                    });
                if (at->header.control() || aborted) continue;

                auto reader = records::BatchReader::open(part.slice(at->position, at->bytes.size()));
                records::RecordView record;
                while (reader->next(record)) {
                    const auto text = base::as_text(*record.value);
                    values << QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
                }
            }
        }

        return values.join(' ');
    }
    /// Sends ListOffsets with read_committed or read_uncommitted isolation.
    std::int64_t offset_at(std::int64_t timestamp, bool committed) {
        wire::ListOffsetsRequest request;
        request.isolation_level = committed ? 1 : 0;
        auto& topic = request.topics.emplace_back();
        topic.name = "orders";
        topic.partitions.emplace_back().timestamp = timestamp;

        wire::ListOffsetsResponse response;
        if (!call(leader("orders", 0), request, response, 7)) return -1000;

        const auto& result = response.topics.at(0).partitions.at(0);
        return result.error_code != 0 ? -result.error_code : result.offset;
    }
    /// The sizes of broker 1's transaction log segments, for cut_transaction_log().
    std::map<std::filesystem::path, std::uintmax_t> transaction_log_sizes() {
        std::map<std::filesystem::path, std::uintmax_t> sizes;
        for (const auto& entry : std::filesystem::recursive_directory_iterator(config(1).folder)) {
            if (entry.path().extension() == ".log" &&
                entry.path().parent_path().filename().string().starts_with("__transaction_state"))
                sizes[entry.path()] = entry.file_size();
        }
        return sizes;
    }
    /// Simulates a power loss that drops only the newest records of the transaction log.
    void cut_transaction_log(const std::map<std::filesystem::path, std::uintmax_t>& sizes) {
        kill(1);
        for (const auto& [path, size] : sizes) std::filesystem::resize_file(path, size);
        start(1);
    }
    /// The first offsets of the aborted transactions of orders-0.
    std::vector<std::int64_t> aborted_offsets() {
        return on_loop([&] {
            std::vector<std::int64_t> offsets;
            for (const auto& aborted : replica(1, "orders", 0)->log()->aborted().entries())
                offsets.push_back(aborted.first_offset.value);
            return offsets;
        });
    }
    std::string state(const std::string& id) {
        wire::DescribeTransactionsRequest request;
        request.transactional_ids = {id};
        wire::DescribeTransactionsResponse response;
        if (!call(coordinator(id), request, response, 0)) return "no answer";
        return response.transaction_states.at(0).transaction_state;
    }
};

#define EVENTUALLY_EQUALS(actual, expected)                                                                  \
    QTRY_COMPARE_WITH_TIMEOUT(actual, expected, transactions_timeout_ms)

} // namespace

class TransactionsTest : public QObject {
    Q_OBJECT
private slots:
    void records_are_read_once_their_transaction_is_committed() {
        TransactionFixture rig(1, one_replica);
        rig.create_topic(1);
        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);

        QCOMPARE(rig.add("copy"), ErrorCode::none);
        QCOMPARE(rig.produce("copy", 0, "a"), ErrorCode::none);
        QCOMPARE(rig.read(), "");
        QCOMPARE(QString::fromStdString(rig.state("copy")), "Ongoing");

        QCOMPARE(rig.end("copy", true), ErrorCode::none);
        EVENTUALLY_EQUALS(rig.read(), "a");

        // The next transaction starts immediately, so it has to wait for the markers of the previous one.
        QCOMPARE(rig.add("copy"), ErrorCode::none);
        QCOMPARE(rig.produce("copy", 1, "b"), ErrorCode::none);
        QCOMPARE(rig.end("copy", false), ErrorCode::none);

        QCOMPARE(rig.add("copy"), ErrorCode::none);
        QCOMPARE(rig.produce("copy", 2, "c"), ErrorCode::none);
        QCOMPARE(rig.end("copy", true), ErrorCode::none);

        // read() does not end an aborted range at its marker as a real client does, so inspect the log
        // instead.
        EVENTUALLY_EQUALS(QString::fromStdString(rig.state("copy")), "CompleteCommit");

        const auto offsets = rig.on_loop([&] {
            auto* log = rig.replica(1, "orders", 0)->log();
            return std::make_pair(log->aborted().entries().size(), log->producers().first_unstable_offset());
        });
        QCOMPARE(offsets.first, std::size_t{1});
        QVERIFY(!offsets.second);
    }

    void read_committed_list_offsets_stops_at_the_last_stable_offset() {
        constexpr std::int64_t latest = -1, newest_timestamp = -3;
        const std::int64_t in_a_minute = base::SystemClock().wall_ms() + 60'000;

        TransactionFixture rig(1, one_replica);
        rig.create_topic(1);
        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);

        QCOMPARE(rig.add("copy"), ErrorCode::none);
        QCOMPARE(rig.produce("copy", 0, "a"), ErrorCode::none); // Offset 0. Its marker gets offset 1.
        QCOMPARE(rig.end("copy", true), ErrorCode::none);
        EVENTUALLY_EQUALS(rig.offset_at(latest, true), std::int64_t{2});

        QCOMPARE(rig.add("copy"), ErrorCode::none);
        QCOMPARE(rig.produce("copy", 1, "b", in_a_minute), ErrorCode::none);

        QCOMPARE(rig.offset_at(latest, false), std::int64_t{3});
        QCOMPARE(rig.offset_at(latest, true), std::int64_t{2});
        QCOMPARE(rig.offset_at(in_a_minute, false), std::int64_t{2});
        QCOMPARE(rig.offset_at(in_a_minute, true), std::int64_t{-1});
        QCOMPARE(rig.offset_at(newest_timestamp, false), std::int64_t{2});
        QCOMPARE(rig.offset_at(newest_timestamp, true), std::int64_t{1});

        QCOMPARE(rig.end("copy", false), ErrorCode::none);
        EVENTUALLY_EQUALS(rig.offset_at(latest, true), std::int64_t{4});
        QCOMPARE(rig.offset_at(in_a_minute, true), std::int64_t{2}); // Aborted records are found too.
    }

    void a_batch_outside_a_transaction_is_rejected() {
        TransactionFixture rig(1, one_replica);
        rig.create_topic(1);
        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);

        QCOMPARE(rig.produce("copy", 0, "a"), ErrorCode::invalid_txn_state);
        QCOMPARE(rig.produce("other", 0, "a"), ErrorCode::invalid_producer_id_mapping);

        QCOMPARE(rig.add("copy"), ErrorCode::none);
        QCOMPARE(rig.produce("copy", 0, "a"), ErrorCode::none);

        const std::int16_t old = rig.epoch;
        QCOMPARE(rig.init("copy"), ErrorCode::none); // A new producer aborts the open transaction.
        rig.epoch = old;
        QCOMPARE(rig.produce("copy", 1, "b"), ErrorCode::invalid_producer_epoch);
        QCOMPARE(rig.read(), "");
    }

    void a_fenced_producer_does_not_share_the_verification_result_of_its_successor() {
        std::map<std::int16_t, ErrorCode> results; // By epoch. Accessed only on the event loop.
        TransactionFixture rig(1, one_replica);
        rig.create_topic(1);

        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);
        const std::int16_t old = rig.epoch;
        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);
        QCOMPARE_GT(rig.epoch, old);

        // Both run in one loop iteration, so the first verification is still pending when the second starts.
        const bool both = rig.on_loop([&] {
            const broker::Partition& partition = *rig.replica(1, "orders", 0);
            for (const std::int16_t epoch : {rig.epoch, old}) {
                rig.broker(1).coordinators().txn_verifier().verify(
                    partition, {"copy", {base::ProducerId(rig.producer), epoch}, 12, true},
                    [&results, epoch](ErrorCode code) { results[epoch] = code; });
            }
            return true;
        });
        QVERIFY(both);

        EVENTUALLY_EQUALS(rig.on_loop([&] { return results.size(); }), std::size_t{2});
        QCOMPARE(rig.on_loop([&] { return results[rig.epoch]; }), ErrorCode::none);
        QCOMPARE(rig.on_loop([&] { return results[old]; }), ErrorCode::invalid_producer_epoch);
    }

    void a_batch_is_accepted_unverified_when_verification_is_disabled() {
        TransactionFixture rig(1, one_replica);
        rig.create_topic(1);
        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);
        QCOMPARE(rig.produce("copy", 0, "a"), ErrorCode::invalid_txn_state);

        QVERIFY(rig.run(
            rig.client().alter_broker_config(1, {{"transaction.partition.verification.enable", "false"}})));
        EVENTUALLY_EQUALS(rig.on_loop([&] { return rig.broker(1).coordinators().txn_verifier().verifies(); }),
                          false);
        QCOMPARE(rig.produce("copy", 0, "a"), ErrorCode::none);
    }

    void idle_producers_expire_after_producer_id_expiration_ms() {
        NodeFixture::Settings settings = one_replica;
        settings["producer.id.expiration.check.interval.ms"] = "10";
        TransactionFixture rig(1, settings);
        rig.create_topic(1);

        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);
        QCOMPARE(rig.add("copy"), ErrorCode::none);
        QCOMPARE(rig.produce("copy", 0, "a"), ErrorCode::none);

        const auto known = [&] {
            return rig.on_loop([&] { return rig.replica(1, "orders", 0)->log()->producers().size(); });
        };
        const auto set_expiration = [&](const char* ms) {
            return rig.run(rig.client().alter_broker_config(1, {{"producer.id.expiration.ms", ms}}));
        };

        QVERIFY(set_expiration("1"));
        QCOMPARE(known(), std::size_t{1}); // A producer with an open transaction never expires.

        QCOMPARE(rig.end("copy", true), ErrorCode::none);
        EVENTUALLY_EQUALS(known(), std::size_t{0});
    }

    void a_commit_completes_after_the_coordinator_is_killed() {
        TransactionFixture rig(3, {{"min.insync.replicas", "2"}});
        rig.create_topic(3);
        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);

        EVENTUALLY_EQUALS(rig.add("copy"), ErrorCode::none);
        QCOMPARE(rig.produce("copy", 0, "a"), ErrorCode::none);

        const std::int32_t first = rig.coordinator("copy");
        QCOMPARE(rig.end("copy", true), ErrorCode::none);
        rig.kill(first);

        EVENTUALLY_EQUALS(rig.read(), "a");
        EVENTUALLY_EQUALS(QString::fromStdString(rig.state("copy")), "CompleteCommit");
        QCOMPARE_NE(rig.coordinator("copy"), first);

        EVENTUALLY_EQUALS(rig.add("copy"), ErrorCode::none);
        EVENTUALLY_EQUALS(rig.produce("copy", 1, "b"), ErrorCode::none);
        EVENTUALLY_EQUALS(rig.end("copy", true), ErrorCode::none);
        EVENTUALLY_EQUALS(rig.read(), "a b");

        rig.start(first);
    }

    void the_next_producer_aborts_a_transaction_that_the_coordinator_has_lost_data() {
        QTest::addColumn<bool>("writes");
        QTest::newRow("with its first batch") << true;
        QTest::newRow("with its commit marker") << false;
    }
    void the_next_producer_aborts_a_transaction_that_the_coordinator_has_lost() {
        QFETCH(bool, writes);

        TransactionFixture rig(1, one_replica);
        rig.create_topic(1);
        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);

        const auto before = rig.transaction_log_sizes();
        QCOMPARE(rig.add("copy"), ErrorCode::none);
        QCOMPARE(rig.produce("copy", 0, "never committed"), ErrorCode::none);
        rig.cut_transaction_log(before);

        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);
        QCOMPARE(rig.add("copy"), ErrorCode::none);
        if (writes) QCOMPARE(rig.produce("copy", 0, "second"), ErrorCode::none);
        QCOMPARE(rig.end("copy", true), ErrorCode::none);

        EVENTUALLY_EQUALS(rig.offset_at(-1, true), std::int64_t{writes ? 4 : 3});
        QCOMPARE(rig.aborted_offsets(), std::vector<std::int64_t>{0});
    }

    void a_producer_with_a_reused_epoch_does_not_continue_the_lost_transaction() {
        TransactionFixture rig(1, one_replica);
        rig.create_topic(1);
        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);

        const auto before = rig.transaction_log_sizes();
        QCOMPARE(rig.init("copy"), ErrorCode::none);
        const std::int16_t lost_epoch = rig.epoch;
        QCOMPARE(rig.add("copy"), ErrorCode::none);
        QCOMPARE(rig.produce("copy", 0, "never committed"), ErrorCode::none);
        rig.cut_transaction_log(before);

        bool initialized = false; // QTRY evaluates again after a success, which would raise the epoch.
        EVENTUALLY_EQUALS(initialized = initialized || rig.init("copy") == ErrorCode::none, true);
        QCOMPARE(rig.epoch, lost_epoch);
        // Under KIP-890 a producer does not add its partitions. Its first batch must not count as a retry.
        QCOMPARE(rig.produce("copy", 0, "second"), ErrorCode::invalid_txn_state);
    }

    void a_producer_epoch_is_durable_before_it_is_returned() {
        NodeFixture::Settings settings = one_replica;
        settings["transaction.state.log.num.partitions"] = "1";
        TransactionFixture rig(1, settings);
        rig.create_topic(1);

        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);
        QVERIFY(rig.on_loop([&] {
            const storage::Log* log = rig.replica(1, "__transaction_state", 0)->log();
            return log->recovery_point() == log->log_end_offset();
        }));
    }

    void a_producer_epoch_is_not_returned_when_the_sync_fails() {
        TransactionFixture rig(1, one_replica);
        rig.create_topic(1);
        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);
        rig.set_disk(1, {.sync_fails = true});
        QCOMPARE(rig.init("copy"), ErrorCode::coordinator_not_available);
    }

    void list_transactions_filters_by_id_pattern() {
        TransactionFixture rig(1, one_replica);
        rig.create_topic(1);
        for (const char* id : {"copy-1", "copy-2", "other"}) EVENTUALLY_EQUALS(rig.init(id), ErrorCode::none);

        const auto listed = [&](const std::optional<std::string>& pattern) {
            wire::ListTransactionsRequest request;
            request.transactional_id_pattern = pattern;

            wire::ListTransactionsResponse response;
            if (!rig.call(1, request, response, 2)) return QString("no answer");
            if (response.error_code != 0) return QString::number(response.error_code);

            QStringList ids;
            for (const auto& entry : response.transaction_states)
                ids << QString::fromStdString(entry.transactional_id);
            ids.sort();
            return ids.join(' ');
        };

        QCOMPARE(listed("copy-.*"), "copy-1 copy-2");
        QCOMPARE(listed("copy"), ""); // The pattern must match the whole ID.
        QCOMPARE(listed(std::nullopt), "copy-1 copy-2 other");
        QCOMPARE(listed("("), QString::number(static_cast<int>(ErrorCode::invalid_regular_expression)));

        EVENTUALLY_EQUALS(rig.init(std::string(32'000, 'a')), ErrorCode::none);
        QCOMPARE(listed(".*a[a-z]{900}"), QString::number(static_cast<int>(ErrorCode::request_timed_out)));
    }

    void transactional_offsets_become_visible_on_commit() {
        TransactionFixture rig(1, one_replica);
        rig.create_topic(1, 2);
        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);

        wire::AddOffsetsToTxnRequest add_offsets; // The offsets topic does not exist yet.
        add_offsets.transactional_id = "copy";
        add_offsets.producer_id = rig.producer;
        add_offsets.producer_epoch = rig.epoch;
        add_offsets.group_id = "readers";

        wire::AddOffsetsToTxnResponse add_response;
        QVERIFY(rig.call(1, add_offsets, add_response, 3));
        QCOMPARE(code(add_response.error_code), ErrorCode::none);
        EVENTUALLY_EQUALS(rig.coordinator("readers", 0), 1);

        wire::TxnOffsetCommitRequest commit;
        commit.transactional_id = "copy";
        commit.group_id = "readers";
        commit.producer_id = rig.producer;
        commit.producer_epoch = rig.epoch;
        auto& topic = commit.topics.emplace_back();
        topic.name = "orders";
        topic.partitions.emplace_back().committed_offset = 7;

        wire::TxnOffsetCommitResponse committed;
        QVERIFY(rig.call(1, commit, committed, 3));
        QCOMPARE(code(committed.topics.at(0).partitions.at(0).error_code), ErrorCode::none);

        const auto fetched = [&](bool stable) {
            wire::OffsetFetchRequest request;
            request.group_id = "readers";
            request.require_stable = stable;
            auto& fetch_topic = request.topics.emplace().emplace_back();
            fetch_topic.name = "orders";
            fetch_topic.partition_indexes = {0};

            wire::OffsetFetchResponse response;
            if (!rig.call(1, request, response, 7)) return std::int64_t{-1000};

            const auto& row = response.topics.at(0).partitions.at(0);
            return row.error_code != 0 ? std::int64_t{-row.error_code} : row.committed_offset;
        };

        QCOMPARE(fetched(false), std::int64_t{-1});
        QCOMPARE(fetched(true), -std::int64_t{static_cast<int>(ErrorCode::unstable_offset_commit)});

        QCOMPARE(rig.end("copy", true), ErrorCode::none);
        EVENTUALLY_EQUALS(fetched(true), std::int64_t{7});

        // The offset survives a restart.
        rig.stop(1);
        rig.start(1);
        EVENTUALLY_EQUALS(fetched(true), std::int64_t{7});

        // The next producer's commit does not include the offsets of a transaction that the coordinator lost.
        const auto begin_with_offset = [&](std::int32_t partition, std::int64_t offset) {
            add_offsets.producer_epoch = commit.producer_epoch = rig.epoch;
            topic.partitions[0].partition_index = partition;
            topic.partitions[0].committed_offset = offset;

            wire::AddOffsetsToTxnResponse added;
            wire::TxnOffsetCommitResponse written;
            return rig.call(1, add_offsets, added, 3) && rig.call(1, commit, written, 3) &&
                   written.topics.at(0).partitions.at(0).error_code == 0;
        };

        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);
        const auto before = rig.transaction_log_sizes();
        QVERIFY(begin_with_offset(0, 99));
        rig.cut_transaction_log(before);
        EVENTUALLY_EQUALS(fetched(false), std::int64_t{7});

        EVENTUALLY_EQUALS(rig.init("copy"), ErrorCode::none);
        QVERIFY(begin_with_offset(1, 5));
        QCOMPARE(rig.end("copy", true), ErrorCode::none);
        EVENTUALLY_EQUALS(fetched(true), std::int64_t{7});
    }
};

RIPARIUM_TEST(TransactionsTest)
#include "transactions_test.moc"
