// Forced aborts, retries at their limits, and details of the log's format. Source: KIP-360, KIP-890.
#include "kafka/wire/codec.h"
#include "kafka/wire/messages/transaction_log.h"
#include "rig.h"
#include "support/test_program.h"

using namespace test;

class TransactionEdgeCasesTest : public QObject {
    Q_OBJECT

    /// Forces an abort as a timeout would. Returns false if the caller must try again.
    static bool expire(TransactionalAppFixture& app, Producer producer, const std::string& id = "copy") {
        const bool is_done = app.core->expire(app.now, id, producer);
        app.perform();
        return is_done;
    }

private slots:
    void a_forced_abort_fences_the_producer() {
        TransactionalAppFixture copy;
        copy.begin();

        QVERIFY(expire(copy, copy.me));
        COMPARE_TEXT(copy.state(), "CompleteAbort 100/1");
        COMPARE_TEXT(copy.commit(), "PRODUCER_FENCED");
    }

    void a_forced_abort_leaves_other_transactions_alone() {
        TransactionalAppFixture copy;
        const Producer predecessor = std::exchange(copy.me, copy.producer("copy"));
        copy.begin();

        QVERIFY(expire(copy, predecessor));
        QVERIFY(expire(copy, {base::ProducerId(7), copy.me.epoch}));
        QVERIFY(expire(copy, copy.me, "absent"));
        COMPARE_TEXT(copy.state(), "Ongoing 100/1 orders-0 orders-1");

        copy.commit();
        QVERIFY(expire(copy, copy.me));
        COMPARE_TEXT(copy.state(), "CompleteCommit 100/1");
    }

    void a_forced_abort_does_not_overtake_a_commit() {
        TransactionalAppFixture copy;
        copy.begin();
        copy.set_markers_arrive(false);
        copy.set_log_commits(false);
        copy.commit();
        QVERIFY(!expire(copy, copy.me));

        copy.set_log_commits(true);
        QVERIFY(!expire(copy, copy.me));

        copy.set_markers_arrive(true);
        QVERIFY(expire(copy, copy.me));
        COMPARE_TEXT(copy.state(), "CompleteCommit 100/0");
    }

    void a_forced_abort_waits_for_the_delay_after_a_failed_write() {
        TransactionalAppFixture copy;
        copy.begin();
        copy.set_log_commits(false);
        expire(copy, copy.me);
        copy.fail_pending_appends();

        copy.set_log_commits(true);
        QVERIFY(!expire(copy, copy.me));
        COMPARE_TEXT(copy.state(), "Ongoing 100/0 orders-0 orders-1");

        copy.advance(copy.core->next_deadline() - copy.now.clock);
        QVERIFY(expire(copy, copy.me));
        COMPARE_TEXT(copy.state(), "CompleteAbort 100/1");
    }

    void an_empty_transactional_id_is_reported_before_an_invalid_timeout() {
        TxnCoordinatorFixture coordinator;
        COMPARE_TEXT(coordinator.response(coordinator.init("", {}, -1)), "INVALID_REQUEST");
    }

    void a_retried_bump_to_the_last_epoch_keeps_the_producer_id() {
        TransactionalAppFixture copy;
        Transaction skipped = *copy.core->find("copy");
        skipped.producer_epoch = Transaction::last_epoch - 1;
        copy.log.push_back({encode_key("copy"), encode_value(skipped)});
        copy.move();

        const Producer current = copy.with_epoch(skipped.producer_epoch);
        COMPARE_TEXT(copy.response(copy.init("copy", current)), "NONE 100/32766");
        COMPARE_TEXT(copy.response(copy.init("copy", current)), "NONE 100/32766");
    }

    void a_replaced_producer_id_can_retry_its_commit_only_while_the_new_id_has_epoch_0() {
        TransactionalAppFixture copy;
        copy.exhaust_epochs();
        copy.begin(2);
        copy.commit(2);
        copy.move();
        COMPARE_TEXT(copy.commit(2), "NONE 101/0");

        // The record of a later transaction that still names the replaced id.
        Transaction later = *copy.core->find("copy");
        later.producer_epoch = 1;
        copy.log.push_back({encode_key("copy"), encode_value(later)});
        copy.move();
        COMPARE_TEXT(copy.commit(2), "INVALID_PRODUCER_ID_MAPPING");
    }

    void the_partitions_in_the_log_are_null_only_in_the_state_empty() {
        for (const State state : {State::empty, State::complete_commit}) {
            const auto bytes = encode_value({.producer_epoch = 0, .state = state});
            const auto version = base::load_be<std::int16_t>(bytes.data());

            wire::TransactionLogValue value;
            QVERIFY(wire::decode(base::Buffer::copy_of(base::Bytes(bytes).subspan(2)), version, value));
            FOR_CASE(name(state), QCOMPARE(value.transaction_partitions.has_value(), state != State::empty));
        }
    }

    void an_unknown_record_version_is_named_even_if_nothing_follows_it() {
        const std::vector<base::Byte> only_version{0, 9};
        VERIFY_FAILS_WITH(decode_value(only_version), "unknown transaction record version 9");
    }
};

RIPARIUM_TEST(TransactionEdgeCasesTest)
#include "edge_cases_test.moc"
