// Requests and reports that are stale, foreign or late. Source: KIP-98, KIP-360, KIP-890.
#include "rig.h"
#include "support/test_program.h"

using namespace test;
using namespace std::chrono_literals;

class FencingTest : public QObject {
    Q_OBJECT
private slots:
    void another_producer_id_cannot_touch_a_transaction() {
        TransactionalAppFixture copy;
        const Producer other{base::ProducerId(7), 0};
        COMPARE_TEXT(copy.response(copy.init("copy", other)), "PRODUCER_FENCED");

        copy.begin();
        for (const Producer& wrong : {other, copy.with_epoch(1)})
            COMPARE_TEXT(copy.response(copy.init("copy", wrong)), "PRODUCER_FENCED");
        COMPARE_TEXT(copy.end(other, true), "INVALID_PRODUCER_ID_MAPPING");
        COMPARE_TEXT(copy.end(other, true, 2), "INVALID_PRODUCER_ID_MAPPING");

        for (const char* id : {"copy", "absent"}) {
            QCOMPARE(copy.core->verify(id, other, {"orders", 0}), ErrorCode::invalid_producer_id_mapping);
            copy.core->add_for_broker(copy.now, 99, id, other, {{"audit", 0}});
            QCOMPARE(copy.core->take_ready().responses.at(0).code, ErrorCode::invalid_producer_id_mapping);
        }

        COMPARE_TEXT(copy.state(), "Ongoing 100/0 orders-0 orders-1");
    }
    void only_the_last_epoch_of_the_previous_producer_id_is_a_retry() {
        TransactionalAppFixture copy;
        copy.begin();
        copy.commit();
        COMPARE_TEXT(copy.end(copy.with_epoch(Transaction::last_epoch), true, 2), "PRODUCER_FENCED");

        copy.exhaust_epochs();
        copy.begin(2);
        COMPARE_TEXT(copy.commit(2), "NONE 101/0");

        for (const Producer& wrong : {Producer{base::ProducerId(7), copy.me.epoch}, copy.with_epoch(0)}) {
            COMPARE_TEXT(copy.end(wrong, true, 2), "INVALID_PRODUCER_ID_MAPPING");
            COMPARE_TEXT(copy.response(copy.init("copy", wrong)), "PRODUCER_FENCED");
        }
    }
    void a_fenced_or_retrying_producer_does_not_rotate_the_producer_id() {
        TransactionalAppFixture copy;
        copy.exhaust_epochs();
        copy.begin();
        copy.abort();
        COMPARE_TEXT(copy.end(copy.with_epoch(copy.me.epoch - 1), false, 2), "NONE 100/32766");

        copy.begin(2);
        copy.advance(60s);
        COMPARE_TEXT(copy.response(copy.init("copy", copy.with_epoch(5))), "PRODUCER_FENCED");

        copy.request_begin(copy.with_epoch(INT16_MAX));
        copy.advance(60s);
        COMPARE_TEXT(copy.state(), "CompleteAbort 100/32767"); // The epoch never overflows.
    }
    void stale_and_repeated_reports_do_not_complete_a_transaction() {
        TransactionalAppFixture copy;

        const auto records_after_markers = [&](const char* id, Producer by) {
            for (const int partition : {0, 1}) copy.core->marked(copy.now, id, by, {"orders", partition});
            return std::ssize(copy.core->take_ready().append);
        };

        copy.begin(2);
        QCOMPARE(records_after_markers("copy", copy.me), 0);

        copy.set_markers_arrive(false);
        copy.commit(2);
        copy.core->stored(copy.now, 1, ErrorCode::none);

        QCOMPARE(records_after_markers("absent", copy.with_epoch(1)), 0);
        QCOMPARE(records_after_markers("copy", copy.with_epoch(0)), 0);
        QCOMPARE(records_after_markers("copy", {base::ProducerId(7), 1}), 0);
        QCOMPARE(records_after_markers("copy", copy.with_epoch(1)), 1);
        QCOMPARE(records_after_markers("copy", copy.with_epoch(1)), 0);
    }
    void adding_partitions_does_not_extend_the_transaction_timeout() {
        TransactionalAppFixture copy;
        copy.begin();
        copy.advance(59s);

        const auto written = copy.log.size();
        copy.begin();
        QCOMPARE(copy.log.size(), written);

        copy.add("copy", copy.me, {{"audit", 0}});
        copy.advance(1s);
        COMPARE_TEXT(copy.state(), "CompleteAbort 100/1");
    }
    void a_request_fails_when_its_record_is_not_committed_in_time() {
        TransactionalAppFixture copy;
        copy.set_log_commits(false);
        const Token writing = copy.request_begin(copy.me);
        copy.request_begin(copy.me);
        copy.advance(copy.settings.write_timeout - 1ms);
        COMPARE_TEXT(copy.response(writing), "waits");
        copy.advance(1ms);
        COMPARE_TEXT(copy.response(writing), "COORDINATOR_NOT_AVAILABLE");
    }
    void a_failed_abort_fails_only_the_request_that_caused_it() {
        TransactionalAppFixture copy;
        copy.begin();
        copy.set_log_commits(false);
        copy.add("copy", copy.me, {{"audit", 0}});
        const Token queued = copy.init("copy");

        copy.fail_pending_appends();
        COMPARE_TEXT(copy.response(queued), "waits");

        copy.fail_pending_appends();
        COMPARE_TEXT(copy.response(queued), "COORDINATOR_NOT_AVAILABLE");
    }
    void requests_share_one_producer_id_request_and_fail_with_it() {
        TransactionalAppFixture copy;
        copy.core->init(copy.now, 91, "a", copy.settings.max_timeout_ms, {});
        QVERIFY(copy.core->take_ready().wants_producer_id);

        copy.advance(copy.settings.hold);
        copy.core->init(copy.now, 92, "b", 1, {});
        QVERIFY(!copy.core->take_ready().wants_producer_id);

        std::string listed;
        copy.core->each([&](const std::string& id, const Transaction&) { listed += id; });
        COMPARE_TEXT(listed, "copy");

        copy.core->supply_failed(copy.now);
        copy.perform();
        COMPARE_TEXT(copy.response(91), "CONCURRENT_TRANSACTIONS");
        COMPARE_TEXT(copy.response(92), "COORDINATOR_NOT_AVAILABLE");
    }
    void a_commit_that_waits_for_a_producer_id_is_not_aborted_by_the_timeout() {
        TransactionalAppFixture copy;
        copy.exhaust_epochs();
        copy.begin(2);
        copy.advance(59s);

        copy.core->end(copy.now, 99, "copy", copy.me, true, 2);
        QVERIFY(copy.core->take_ready().wants_producer_id);

        copy.advance(2s);
        copy.core->supply(copy.now, base::ProducerId(200));
        copy.perform();
        COMPARE_TEXT(copy.state(), "CompleteCommit 200/0");
    }
    void the_previous_epoch_can_only_repeat_a_version_2_end_txn() {
        TransactionalAppFixture copy;
        copy.begin(2);
        copy.commit(2);
        COMPARE_TEXT(copy.commit(0), "PRODUCER_FENCED");
        copy.request_begin(copy.with_epoch(1), 2);
        COMPARE_TEXT(copy.commit(2), "PRODUCER_FENCED"); // A late retry must not end the next transaction.
    }
    void a_producer_reinitializes_with_an_open_transaction_or_an_expired_id() {
        TransactionalAppFixture copy;
        COMPARE_TEXT(copy.response(copy.init("expired", copy.me)), "NONE 101/0");
        copy.begin();
        COMPARE_TEXT(copy.response(copy.init("copy", copy.me)), "NONE 100/1");
    }
    void an_empty_transaction_can_only_be_aborted_and_starts_at_that_time() {
        TransactionalAppFixture copy;
        COMPARE_TEXT(copy.commit(2), "INVALID_TXN_STATE");

        const auto began = copy.now.wall;
        copy.abort(2);
        QCOMPARE(copy.core->find("copy")->started, began);

        copy.add("copy", copy.with_epoch(1), {}, 2);
        copy.advance(1s);
        COMPARE_TEXT(copy.end(copy.with_epoch(1), true, 2), "NONE 100/2");
        QCOMPARE(copy.core->find("copy")->started, began);
    }
    void a_failover_fails_the_pending_write_and_keeps_the_committed_state() {
        TransactionalAppFixture copy;
        copy.set_log_commits(false);
        const Token writing = copy.request_begin(copy.me);
        copy.move();
        COMPARE_TEXT(copy.response(writing), "NOT_COORDINATOR");
        VERIFY_EMPTY(copy.unwritten);
    }
    void a_failed_abort_after_a_timeout_is_retried_after_a_delay() {
        TransactionalAppFixture copy;
        copy.exhaust_epochs();
        copy.begin(2);

        copy.set_log_commits(false);
        copy.advance(60s);
        copy.fail_pending_appends();
        QCOMPARE_GT(copy.core->next_deadline(), copy.now.clock);

        copy.set_log_commits(true);
        copy.advance(1s);
        COMPARE_TEXT(copy.abort(2), "NONE 101/0");
        for (const auto& record : copy.log) QCOMPARE_GE(decode_value(*record.value)->producer_epoch, 0);
    }
};

RIPARIUM_TEST(FencingTest)
#include "fencing_test.moc"
