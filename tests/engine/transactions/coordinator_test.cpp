#include "rig.h"
#include "support/test_program.h"

using namespace test;
using std::chrono::hours;
using std::chrono::milliseconds;
using std::chrono::seconds;

class CoordinatorTest : public QObject {
    Q_OBJECT
private slots:
    void a_commit_completes_after_the_last_marker() {
        TransactionalAppFixture copy;
        COMPARE_TEXT(copy.state(), "Empty 100/0");

        COMPARE_TEXT(copy.begin(), "NONE");
        COMPARE_TEXT(copy.state(), "Ongoing 100/0 orders-0 orders-1");

        copy.set_markers_arrive(false);
        COMPARE_TEXT(copy.commit(), "NONE"); // The response does not wait for the markers.
        QVERIFY(copy.unmarked.at(0).committed);

        copy.core->marked(copy.now, "copy", copy.me, {"orders", 0});
        COMPARE_TEXT(copy.state(), "PrepareCommit 100/0 orders-0 orders-1");

        copy.core->marked(copy.now, "copy", copy.me, {"orders", 1});
        copy.perform();
        COMPARE_TEXT(copy.state(), "CompleteCommit 100/0");
    }

    void no_response_is_sent_before_its_record_is_committed() {
        TxnCoordinatorFixture rig;
        rig.commits = false;
        const Token token = rig.init("copy");
        COMPARE_TEXT(rig.response(token), "waits");
        COMPARE_TEXT(rig.state("copy"), "unknown");
        rig.commit();
        rig.perform();
        COMPARE_TEXT(rig.response(token), "NONE 100/0");
    }

    void the_next_transaction_waits_a_limited_time_for_the_previous_markers() {
        TransactionalAppFixture copy;
        copy.begin();
        copy.set_markers_arrive(false);
        copy.commit();

        const Token timed_out = copy.request_begin(copy.me);
        copy.advance(copy.settings.hold - milliseconds(1));
        COMPARE_TEXT(copy.response(timed_out), "waits");

        copy.advance(milliseconds(1));
        COMPARE_TEXT(copy.response(timed_out), "CONCURRENT_TRANSACTIONS");

        const Token next = copy.request_begin(copy.me);
        copy.set_markers_arrive(true);
        COMPARE_TEXT(copy.response(next), "NONE");
        COMPARE_TEXT(copy.state(), "Ongoing 100/0 orders-0 orders-1");
    }

    void init_producer_id_fences_the_old_producer_and_aborts_its_transaction() {
        TransactionalAppFixture old;
        old.begin();
        old.set_markers_arrive(false);

        const Token reinit = old.init("copy");
        COMPARE_TEXT(old.response(reinit), "waits");
        QVERIFY(!old.unmarked.at(0).committed);
        QCOMPARE(int(old.unmarked[0].producer.epoch), 1); // This fences the old producer's writes.

        old.set_markers_arrive(true);
        COMPARE_TEXT(old.response(reinit), "NONE 100/2");
        COMPARE_TEXT(old.begin(), "PRODUCER_FENCED");
        COMPARE_TEXT(old.commit(), "PRODUCER_FENCED");
    }

    void invalid_requests_get_the_same_errors_as_in_kafka() {
        TransactionalAppFixture copy;
        COMPARE_TEXT(copy.response(copy.init("")), "INVALID_REQUEST");
        COMPARE_TEXT(copy.response(copy.init("x", {}, 0)), "INVALID_TRANSACTION_TIMEOUT");
        COMPARE_TEXT(copy.response(copy.init("x", {}, 900'001)), "INVALID_TRANSACTION_TIMEOUT");
        COMPARE_TEXT(copy.response(copy.init("x", {base::ProducerId(3), -1})), "INVALID_REQUEST");

        COMPARE_TEXT(copy.response(copy.add("absent", copy.me, {})), "INVALID_PRODUCER_ID_MAPPING");
        COMPARE_TEXT(copy.response(copy.request_begin({base::ProducerId(4242), 0})),
                     "INVALID_PRODUCER_ID_MAPPING");
        COMPARE_TEXT(copy.response(copy.request_begin(copy.with_epoch(99))), "PRODUCER_FENCED");
        COMPARE_TEXT(copy.commit(), "INVALID_TXN_STATE");

        copy.begin();
        COMPARE_TEXT(copy.end(copy.with_epoch(55), true), "PRODUCER_FENCED");
        COMPARE_TEXT(copy.abort(), "NONE");
        COMPARE_TEXT(copy.abort(), "NONE"); // A retry.
        COMPARE_TEXT(copy.commit(), "INVALID_TXN_STATE");

        COMPARE_TEXT(copy.TxnCoordinatorFixture::state("absent"), "unknown");
        COMPARE_TEXT(copy.TxnCoordinatorFixture::state("x"), "unknown");
    }

    void a_timed_out_transaction_is_aborted_and_its_producer_fenced() {
        TransactionalAppFixture copy;
        copy.begin();

        copy.advance(seconds(40));
        copy.move(); // The timeout keeps running on the new coordinator.
        copy.advance(seconds(19));
        COMPARE_TEXT(copy.state(), "Ongoing 100/0 orders-0 orders-1");

        copy.advance(seconds(1));
        COMPARE_TEXT(copy.state(), "CompleteAbort 100/1");
        COMPARE_TEXT(copy.commit(), "PRODUCER_FENCED");
    }

    void a_producer_aborts_its_timed_out_transaction_and_continues() {
        TransactionalAppFixture copy;
        copy.begin(2);
        copy.advance(seconds(60));
        COMPARE_TEXT(copy.commit(2), "PRODUCER_FENCED");
        COMPARE_TEXT(copy.abort(2), "NONE 100/1");
        COMPARE_TEXT(copy.response(copy.request_begin(copy.with_epoch(1), 2)), "NONE");
    }

    void an_older_producer_reinitializes_after_a_timeout_unless_it_has_a_successor() {
        TransactionalAppFixture copy;
        copy.begin();
        copy.advance(seconds(60));
        COMPARE_TEXT(copy.response(copy.init("copy", copy.me)), "NONE 100/1");
        COMPARE_TEXT(copy.response(copy.init("copy")), "NONE 100/2");
        COMPARE_TEXT(copy.response(copy.init("copy", copy.me)), "PRODUCER_FENCED");
    }

    void a_producer_that_was_replaced_cannot_abort_and_continue() {
        TransactionalAppFixture copy;
        copy.begin(2);
        COMPARE_TEXT(copy.response(copy.init("copy")), "NONE 100/2");
        COMPARE_TEXT(copy.abort(2), "PRODUCER_FENCED");
    }

    void a_timeout_at_the_last_epoch_leads_to_a_new_producer_id() {
        for (const bool aborts : {true, false}) {
            TransactionalAppFixture copy;
            copy.exhaust_epochs();
            copy.begin(2);
            copy.advance(seconds(60));

            for (int attempt = 0; attempt < 2; ++attempt) {
                COMPARE_TEXT(aborts ? copy.abort(2) : copy.response(copy.init("copy", copy.me)),
                             "NONE 101/0");
            }
        }
    }

    void a_transactional_id_expires_after_a_week_without_use() {
        TransactionalAppFixture copy;
        copy.advance(hours(24 * 7) - seconds(1));
        COMPARE_TEXT(copy.state(), "Empty 100/0");
        copy.advance(seconds(1));
        COMPARE_TEXT(copy.state(), "unknown");
        COMPARE_TEXT(copy.begin(), "INVALID_PRODUCER_ID_MAPPING");
        copy.move();
        COMPARE_TEXT(copy.state(), "unknown");
    }

    void a_new_coordinator_completes_a_prepared_commit() {
        TransactionalAppFixture copy;
        copy.begin();
        copy.set_markers_arrive(false);
        copy.commit();
        const Token waiting = copy.request_begin(copy.me);

        copy.marks = true;
        copy.move();
        COMPARE_TEXT(copy.response(waiting), "NOT_COORDINATOR");
        COMPARE_TEXT(copy.state(), "CompleteCommit 100/0");
    }

    void a_state_change_that_cannot_be_written_has_no_effect() {
        TransactionalAppFixture copy;
        copy.begin();

        copy.set_log_commits(false);
        const Token ended = copy.TxnCoordinatorFixture::end("copy", copy.me, true);
        copy.fail_pending_appends();
        COMPARE_TEXT(copy.response(ended), "COORDINATOR_NOT_AVAILABLE");
        COMPARE_TEXT(copy.state(), "Ongoing 100/0 orders-0 orders-1");

        copy.set_log_commits(true);
        COMPARE_TEXT(copy.commit(), "NONE");
    }

    void the_completion_record_is_retried_until_it_is_written() {
        TransactionalAppFixture copy;
        copy.begin();
        copy.set_markers_arrive(false);
        copy.commit();

        copy.set_log_commits(false);
        copy.set_markers_arrive(true);
        copy.fail_pending_appends();
        COMPARE_TEXT(copy.state(), "PrepareCommit 100/0 orders-0 orders-1");

        copy.set_log_commits(true);
        copy.advance(seconds(1));
        COMPARE_TEXT(copy.state(), "CompleteCommit 100/0");
    }

    void a_producer_can_bump_its_own_epoch_unless_it_was_fenced() {
        TransactionalAppFixture copy;
        COMPARE_TEXT(copy.response(copy.init("copy", copy.me)), "NONE 100/1");
        COMPARE_TEXT(copy.response(copy.init("copy", copy.me)),
                     "NONE 100/1");                                   // A retry after a lost response.
        COMPARE_TEXT(copy.response(copy.init("copy")), "NONE 100/2"); // Another producer.
        COMPARE_TEXT(copy.response(copy.init("copy", copy.with_epoch(1))), "PRODUCER_FENCED");
    }

    void with_version_2_each_transaction_bumps_the_epoch() {
        TransactionalAppFixture copy;
        copy.begin(2);

        copy.set_markers_arrive(false);
        COMPARE_TEXT(copy.commit(2), "NONE 100/1");
        QCOMPARE(int(copy.unmarked.at(0).producer.epoch), 1);

        const Token again = copy.TxnCoordinatorFixture::end("copy", copy.me, true, 2);
        COMPARE_TEXT(copy.response(again), "waits");
        copy.set_markers_arrive(true);
        COMPARE_TEXT(copy.response(again), "NONE 100/1"); // A retry changes nothing.

        COMPARE_TEXT(copy.abort(2), "INVALID_TXN_STATE");
        COMPARE_TEXT(copy.end(copy.with_epoch(1), true, 2), "INVALID_TXN_STATE");
        COMPARE_TEXT(copy.end(copy.with_epoch(1), false, 2), "NONE 100/2"); // An empty abort is allowed.
        COMPARE_TEXT(copy.end(copy.with_epoch(7), false, 2), "PRODUCER_FENCED");
    }

    void a_client_may_mix_new_add_partitions_with_an_old_end_txn() {
        TransactionalAppFixture copy;
        copy.begin(2); // AddPartitionsToTxn 5, which @platformatic/kafka sends
        copy.set_markers_arrive(false);
        COMPARE_TEXT(copy.commit(0), "NONE"); // EndTxn 4 keeps the epoch, and the marker has version 0.
        QCOMPARE(int(copy.unmarked.at(0).producer.epoch), 0);
        QCOMPARE(int(copy.unmarked.at(0).version), 0);
    }

    void a_producer_with_an_exhausted_epoch_gets_a_new_id() {
        TransactionalAppFixture reinitializes;
        reinitializes.exhaust_epochs();
        for (int i = 0; i < 2; ++i) // The second request is a retry.
            COMPARE_TEXT(reinitializes.response(reinitializes.init("copy", reinitializes.me)), "NONE 101/0");

        TransactionalAppFixture commits;
        commits.exhaust_epochs();
        commits.begin(2);
        for (int i = 0; i < 2; ++i) COMPARE_TEXT(commits.commit(2), "NONE 101/0");
        COMPARE_TEXT(commits.state(), "CompleteCommit 101/0");
    }

    void verification_reports_whether_a_partition_is_in_the_transaction() {
        TransactionalAppFixture copy;

        const auto verify = [&](int epoch, const std::string& topic) {
            return copy.core->verify("copy", copy.with_epoch(epoch), {topic, 0});
        };

        QCOMPARE(verify(0, "orders"), ErrorCode::invalid_txn_state);

        copy.begin();
        QCOMPARE(verify(0, "orders"), ErrorCode::none);
        QCOMPARE(verify(0, "audit"), ErrorCode::invalid_txn_state);
        QCOMPARE(verify(9, "orders"), ErrorCode::producer_fenced);

        copy.set_markers_arrive(false);
        copy.commit();
        QCOMPARE(verify(0, "orders"), ErrorCode::concurrent_transactions);
    }

    void log_records_decode_in_kafkas_format() {
        TransactionalAppFixture copy;
        copy.begin();

        const records::KeyValue& last = copy.log.back();
        QCOMPARE(decode_key(last.key)->value(), std::string("copy"));
        const auto value = decode_value(*last.value);
        QCOMPARE(value->state, State::ongoing);
        QCOMPARE(value->partitions.size(), std::size_t{2});

        QVERIFY(!decode_value(base::Bytes(*last.value).first(9)));
        QVERIFY(!decode_key({}));
    }
};

RIPARIUM_TEST(CoordinatorTest)
#include "coordinator_test.moc"
