#include "rig.h"
#include "support/test_program.h"

/// What a request was told, or how the transaction is.
#define IS(actual, text) QCOMPARE(QString::fromStdString(actual), QString(text))

using namespace test;
using std::chrono::hours;
using std::chrono::milliseconds;
using std::chrono::seconds;

namespace {

/// An application with the transactional id "copy" that writes to orders-0 and orders-1.
struct Copy : Rig {
    Producer me = producer("copy");

    Producer with_epoch(int epoch) const { return {me.id, static_cast<std::int16_t>(epoch)}; }
    Token asks_to_begin(const Producer& by, std::int16_t version = 0) {
        return add("copy", by, {{"orders", 0}, {"orders", 1}}, version);
    }
    std::string begin(std::int16_t version = 0) { return said(asks_to_begin(me, version)); }
    std::string end(const Producer& by, bool committed, std::int16_t version = 0) {
        return said(Rig::end("copy", by, committed, version));
    }
    std::string commit(std::int16_t version = 0) { return end(me, true, version); }
    std::string abort(std::int16_t version = 0) { return end(me, false, version); }
    std::string state() const { return Rig::state("copy"); }
    /// Until `on`: markers do not arrive.
    void markers(bool on) {
        marks = on;
        if (on) mark();
        perform();
    }
    /// Until `on`: records are written, and nobody knows what becomes of them.
    void log_answers(bool on) {
        commits = on;
        if (on) Rig::commit();
        perform();
    }
    void log_refuses() {
        Rig::commit(ErrorCode::not_enough_replicas);
        perform();
    }
    /// Somebody with the same id begins anew, again and again.
    void use_up_epochs() {
        while (me.epoch < Transaction::last_epoch) me = producer("copy");
    }
};

} // namespace

class CoordinatorTest : public QObject {
    Q_OBJECT
private slots:
    void a_transaction_goes_from_its_first_partition_to_its_last_marker() {
        Copy copy;
        IS(copy.state(), "Empty 100/0");
        IS(copy.begin(), "NONE");
        IS(copy.state(), "Ongoing 100/0 orders-0 orders-1");
        copy.markers(false);
        IS(copy.commit(), "NONE"); // before the markers: it is decided
        QVERIFY(copy.unmarked.at(0).committed);
        copy.core->marked(copy.now, "copy", copy.me, {"orders", 0});
        IS(copy.state(), "PrepareCommit 100/0 orders-0 orders-1");
        copy.core->marked(copy.now, "copy", copy.me, {"orders", 1});
        copy.perform();
        IS(copy.state(), "CompleteCommit 100/0");
    }

    void nothing_is_answered_before_its_record_is_committed() {
        Rig rig;
        rig.commits = false;
        const Token asked = rig.init("copy");
        IS(rig.said(asked), "waits");
        IS(rig.state("copy"), "unknown");
        rig.commit();
        rig.perform();
        IS(rig.said(asked), "NONE 100/0");
    }

    void the_next_transaction_waits_for_the_markers_of_the_last_one_but_not_for_ever() {
        Copy copy;
        copy.begin();
        copy.markers(false);
        copy.commit();
        const Token impatient = copy.asks_to_begin(copy.me);
        copy.pass(copy.settings.hold - milliseconds(1));
        IS(copy.said(impatient), "waits");
        copy.pass(milliseconds(1));
        IS(copy.said(impatient), "CONCURRENT_TRANSACTIONS");
        const Token next = copy.asks_to_begin(copy.me);
        copy.markers(true);
        IS(copy.said(next), "NONE");
        IS(copy.state(), "Ongoing 100/0 orders-0 orders-1");
    }

    void who_begins_anew_fences_the_one_before_and_aborts_what_it_left_open() {
        Copy old;
        old.begin();
        old.markers(false);
        const Token anew = old.init("copy");
        IS(old.said(anew), "waits");
        QVERIFY(!old.unmarked.at(0).committed);
        QCOMPARE(int(old.unmarked[0].producer.epoch), 1); // later writes of the old one are refused
        old.markers(true);
        IS(old.said(anew), "NONE 100/2");
        IS(old.begin(), "PRODUCER_FENCED");
        IS(old.commit(), "PRODUCER_FENCED");
    }

    void the_answers_to_wrong_requests_are_kafkas() {
        Copy copy;
        IS(copy.said(copy.init("")), "INVALID_REQUEST");
        IS(copy.said(copy.init("x", {}, 0)), "INVALID_TRANSACTION_TIMEOUT");
        IS(copy.said(copy.init("x", {}, 900'001)), "INVALID_TRANSACTION_TIMEOUT");
        IS(copy.said(copy.init("x", {base::ProducerId(3), -1})), "INVALID_REQUEST");
        IS(copy.said(copy.add("nobody", copy.me, {})), "INVALID_PRODUCER_ID_MAPPING");
        IS(copy.said(copy.asks_to_begin({base::ProducerId(4242), 0})), "INVALID_PRODUCER_ID_MAPPING");
        IS(copy.said(copy.asks_to_begin(copy.with_epoch(99))), "PRODUCER_FENCED");
        IS(copy.commit(), "INVALID_TXN_STATE");
        copy.begin();
        IS(copy.end(copy.with_epoch(55), true), "PRODUCER_FENCED");
        IS(copy.abort(), "NONE");
        IS(copy.abort(), "NONE"); // once more
        IS(copy.commit(), "INVALID_TXN_STATE");
        IS(copy.Rig::state("nobody"), "unknown");
        IS(copy.Rig::state("x"), "unknown");
    }

    void a_transaction_that_takes_too_long_is_aborted_and_its_producer_fenced() {
        Copy copy;
        copy.begin();
        copy.pass(seconds(40));
        copy.move(); // a new coordinator lets it go on until its time is up
        copy.pass(seconds(19));
        IS(copy.state(), "Ongoing 100/0 orders-0 orders-1");
        copy.pass(seconds(1));
        IS(copy.state(), "CompleteAbort 100/1");
        IS(copy.commit(), "PRODUCER_FENCED");
    }

    void a_producer_aborts_its_timed_out_transaction_and_continues() {
        Copy copy;
        copy.begin(2);
        copy.pass(seconds(60));
        IS(copy.commit(2), "PRODUCER_FENCED");
        IS(copy.abort(2), "NONE 100/1");
        IS(copy.said(copy.asks_to_begin(copy.with_epoch(1), 2)), "NONE");
    }

    void an_older_producer_reinitializes_after_a_timeout_unless_it_has_a_successor() {
        Copy copy;
        copy.begin();
        copy.pass(seconds(60));
        IS(copy.said(copy.init("copy", copy.me)), "NONE 100/1");
        IS(copy.said(copy.init("copy")), "NONE 100/2");
        IS(copy.said(copy.init("copy", copy.me)), "PRODUCER_FENCED");
    }

    void a_producer_that_was_replaced_cannot_abort_and_continue() {
        Copy copy;
        copy.begin(2);
        IS(copy.said(copy.init("copy")), "NONE 100/2");
        IS(copy.abort(2), "PRODUCER_FENCED");
    }

    void a_timeout_at_the_last_epoch_leads_to_a_new_producer_id() {
        for (const bool aborts : {true, false}) {
            Copy copy;
            copy.use_up_epochs();
            copy.begin(2);
            copy.pass(seconds(60));
            for (int attempt = 0; attempt < 2; ++attempt)
                IS(aborts ? copy.abort(2) : copy.said(copy.init("copy", copy.me)), "NONE 101/0");
        }
    }

    void an_id_that_nobody_used_for_a_week_is_forgotten() {
        Copy copy;
        copy.pass(hours(24 * 7) - seconds(1));
        IS(copy.state(), "Empty 100/0");
        copy.pass(seconds(1));
        IS(copy.state(), "unknown");
        IS(copy.begin(), "INVALID_PRODUCER_ID_MAPPING");
        copy.move();
        IS(copy.state(), "unknown");
    }

    void a_new_coordinator_finishes_what_was_decided() {
        Copy copy;
        copy.begin();
        copy.markers(false);
        copy.commit();
        const Token waiting = copy.asks_to_begin(copy.me);
        copy.marks = true;
        copy.move();
        IS(copy.said(waiting), "NOT_COORDINATOR");
        IS(copy.state(), "CompleteCommit 100/0");
    }

    void a_decision_that_cannot_be_written_changes_nothing() {
        Copy copy;
        copy.begin();
        copy.log_answers(false);
        const Token ended = copy.Rig::end("copy", copy.me, true);
        copy.log_refuses();
        IS(copy.said(ended), "COORDINATOR_NOT_AVAILABLE");
        IS(copy.state(), "Ongoing 100/0 orders-0 orders-1");
        copy.log_answers(true);
        IS(copy.commit(), "NONE");
    }

    void the_end_is_written_again_until_it_is_there() {
        Copy copy;
        copy.begin();
        copy.markers(false);
        copy.commit();
        copy.log_answers(false);
        copy.markers(true);
        copy.log_refuses();
        IS(copy.state(), "PrepareCommit 100/0 orders-0 orders-1");
        copy.log_answers(true);
        copy.pass(seconds(1));
        IS(copy.state(), "CompleteCommit 100/0");
    }

    void a_producer_that_recovers_keeps_its_id_and_a_fenced_one_does_not_come_back() {
        Copy copy;
        IS(copy.said(copy.init("copy", copy.me)), "NONE 100/1");
        IS(copy.said(copy.init("copy", copy.me)), "NONE 100/1"); // the answer was lost
        IS(copy.said(copy.init("copy")), "NONE 100/2");          // somebody else
        IS(copy.said(copy.init("copy", copy.with_epoch(1))), "PRODUCER_FENCED");
    }

    void with_version_2_each_transaction_has_an_epoch_of_its_own() {
        Copy copy;
        copy.begin(2);
        copy.markers(false);
        IS(copy.commit(2), "NONE 100/1");
        QCOMPARE(int(copy.unmarked.at(0).producer.epoch), 1);
        const Token again = copy.Rig::end("copy", copy.me, true, 2);
        IS(copy.said(again), "waits");
        copy.markers(true);
        IS(copy.said(again), "NONE 100/1"); // a retry changes nothing
        IS(copy.abort(2), "INVALID_TXN_STATE");
        IS(copy.end(copy.with_epoch(1), true, 2), "INVALID_TXN_STATE");
        IS(copy.end(copy.with_epoch(1), false, 2), "NONE 100/2"); // nothing to abort is no mistake
        IS(copy.end(copy.with_epoch(7), false, 2), "PRODUCER_FENCED");
    }

    void who_adds_partitions_as_brokers_do_may_end_as_an_older_client() {
        Copy copy;
        copy.begin(2); // AddPartitionsToTxn 5, which @platformatic/kafka sends
        copy.markers(false);
        IS(copy.commit(0), "NONE"); // EndTxn 4: the epoch stays, and the leader is told so
        QCOMPARE(int(copy.unmarked.at(0).producer.epoch), 0);
        QCOMPARE(int(copy.unmarked.at(0).version), 0);
    }

    void a_producer_whose_epochs_are_used_up_gets_another_id() {
        Copy begins_anew;
        begins_anew.use_up_epochs();
        for (int i = 0; i < 2; ++i) // the first answer was lost
            IS(begins_anew.said(begins_anew.init("copy", begins_anew.me)), "NONE 101/0");
        Copy commits;
        commits.use_up_epochs();
        commits.begin(2);
        for (int i = 0; i < 2; ++i) IS(commits.commit(2), "NONE 101/0");
        IS(commits.state(), "CompleteCommit 101/0");
    }

    void leaders_are_told_whether_a_partition_belongs_to_the_transaction() {
        Copy copy;
        const auto asked = [&](int epoch, const std::string& topic) {
            return copy.core->verify("copy", copy.with_epoch(epoch), {topic, 0});
        };
        QCOMPARE(asked(0, "orders"), ErrorCode::invalid_txn_state);
        copy.begin();
        QCOMPARE(asked(0, "orders"), ErrorCode::none);
        QCOMPARE(asked(0, "audit"), ErrorCode::invalid_txn_state);
        QCOMPARE(asked(9, "orders"), ErrorCode::producer_fenced);
        copy.markers(false);
        copy.commit();
        QCOMPARE(asked(0, "orders"), ErrorCode::concurrent_transactions);
    }

    void records_are_kafkas() {
        Copy copy;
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
