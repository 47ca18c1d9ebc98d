// The cause that is named for a lost, repeated or reordered record, and the explanation that is shown about
// it.
#include "features/scenarios/verdict/record_causes.h"
#include "features/scenarios/verdict/record_trace.h"
#include "scripted_history.h"
#include "support/test_program.h"

namespace verdict_records_test {

using scenarios::BadRecordStep;
using scenarios::History;
using scenarios::RecordPlace;
using scenarios::Violation;
using scenarios::judging::Cause;
using scenarios::judging::Diagnosis;
using scenarios::judging::Evidence;
using scenarios::judging::likely;
using Script = scenarios::ScriptedHistory;
using Error = kafka::ErrorCode;
using Txn = api::activity::Transaction::Step;
using Explanation = std::vector<std::string>;
using enum scenarios::judging::Cause;
using enum History::InstanceEvent::Kind;
namespace judging = scenarios::judging;

/// The input at offset 5, with its outputs at these offsets.
Violation input_with_outputs(std::initializer_list<std::int64_t> offsets) {
    Violation violation{RecordPlace{"orders", 0, 5}};
    for (const std::int64_t offset : offsets) violation.outputs.push_back({"invoices", 0, offset});
    return violation;
}

Script& without_idempotence(Script& s) {
    s.batch.producer_id = -1;
    return s;
}

Script& with_acks(Script& s, std::int16_t acks) {
    s.batch.acks = acks;
    return without_idempotence(s);
}

/// A write that fails with a retriable error.
Script& fail_write(Script& s, std::int32_t partition = 0) {
    s.batch.partition = partition;
    s.write(-1).refused(Error::not_enough_replicas);
    s.batch.partition = 0;
    return s;
}

/// Sends the same records as an earlier write. With a `distance` of 1, that is the last one.
Script& resend(Script& s, std::int64_t offset, std::uint32_t distance = 1) {
    s.batch.checksum -= distance;
    return s.write(offset);
}

Script& fail_fetch(Script& s, Error error, std::int32_t partition = 0) {
    return s.request({api::activity::Fetch{"orders", partition, 3, 3}, error});
}

/// The leader of partition 0 loses three records that no follower has.
Script& truncate_log(Script& s, const std::string& topic = "invoices") {
    s.history.losses.push_back({s.now, topic, 0, 0, 3});
    return s.wait();
}

/// The consumer does not poll for longer than its interval, leaves its group and joins again.
Script& evict(Script& s) {
    return s.wait(10).leave().join();
}

struct CauseCase {
    const char* name;
    Diagnosis expected;
    void (*script)(Script&);
};

void verify_causes(Diagnosis (*cause_of)(const Evidence&, const Violation&), const Violation& violation,
                   std::initializer_list<CauseCase> cases) {
    for (const CauseCase& it : cases) {
        Script script;
        it.script(script);

        const History history = script.finished();
        const Diagnosis found = cause_of(Evidence(history), violation);
        FOR_CASE(it.name, QCOMPARE(found.cause, it.expected.cause));
        if (violation.input) FOR_CASE(it.name, QCOMPARE(found.is_certain, it.expected.is_certain));
    }
}

void verify_loss_causes(std::initializer_list<CauseCase> cases) {
    verify_causes(judging::cause_of_missing, input_with_outputs({}), cases);
}

/// The original is in the batch at offset 0, and the copy in that at offset 10.
void verify_duplicate_causes(std::initializer_list<CauseCase> cases) {
    verify_causes(judging::cause_of_duplicate, input_with_outputs({5, 15}), cases);
}

/// The output in the batch at offset 10 belongs before that in the batch at offset 0.
void verify_reordering_causes(std::initializer_list<CauseCase> cases) {
    verify_causes(judging::cause_of_reordering, input_with_outputs({15, 5}), cases);
}

Explanation explanation_of(Script& script, const Violation& violation = input_with_outputs({})) {
    const History history = script.finished();
    Explanation explanation;
    for (const auto& line : judging::trace_record(Evidence(history), violation))
        explanation.push_back(line.text.english());
    return explanation;
}

struct ExplanationCase {
    const char* name;
    Explanation expected;
    void (*script)(Script&);
};

void verify_explanations(const Violation& violation, std::initializer_list<ExplanationCase> cases) {
    for (const ExplanationCase& it : cases) {
        Script script;
        it.script(script);
        FOR_CASE(it.name, QCOMPARE(explanation_of(script, violation), it.expected));
    }
}

constexpr auto fetch_line = "Instance 1 (PID 100) fetches the record from broker 1.";
constexpr auto no_fetch_line = "No client has fetched the record.";
constexpr auto truncation_line = "A replica of invoices-0 drops 3 records that the new leader lacks.";

class VerdictRecordsTest : public QObject {
    Q_OBJECT

private slots:
    void a_failed_write_outranks_a_kill_only_if_the_producer_gave_it_up() {
        verify_loss_causes({
            {"it goes on with other records", likely(ignored_send_error),
             [](Script& s) { fail_write(s.fetch(0)).commit(10).write(0).restart(); }},
            {"the error is not retriable", likely(ignored_send_error),
             [](Script& s) { s.fetch(0).write(-1).refused(Error::message_too_large).commit(10).restart(); }},
            {"it sends the batch again",
             {early_commit},
             [](Script& s) { resend(fail_write(s.fetch(0)).commit(10), 0).restart(); }},
            {"it has only written before",
             {early_commit},
             [](Script& s) { fail_write(s.fetch(0).write(0)).commit(10).restart(); }},
            {"its next write fails too",
             {early_commit},
             [](Script& s) { fail_write(fail_write(s.fetch(0)).commit(10)).restart(); }},
            {"only another instance goes on",
             {early_commit},
             [](Script& s) { fail_write(s.fetch(0)).commit(10).restart().as(1).write(0); }},
        });
    }

    void a_failed_write_explains_a_loss_only_near_the_record() {
        verify_loss_causes({
            {"before the commit", likely(ignored_send_error),
             [](Script& s) { fail_write(s.fetch(0)).commit(10); }},
            {"long before the fetch",
             {skipped_by_handler},
             [](Script& s) { s.write(-1).refused(Error::invalid_record).wait(10).process(0); }},
        });
    }

    void acks_0_is_certain_only_for_a_named_output_topic() {
        verify_loss_causes({
            {"an output topic",
             {weak_acks},
             [](Script& s) { with_acks(s, 0).fetch(0).broker_down(5).write(0).commit(10); }},
            {"a refused write, before a kill",
             {weak_acks},
             [](Script& s) { fail_write(with_acks(s, 0).fetch(0)).commit(10).restart(); }},
            {"a topic that a database sink writes", likely(weak_acks),
             [](Script& s) {
                 s.history.application.output_topics.clear();
                 with_acks(s, 0).fetch(0).broker_down(5).write(0).commit(10);
             }},
        });
    }

    void a_batch_is_dropped_only_with_an_unreadable_record_in_it() {
        using Bad = BadRecordStep::Kind;
        verify_loss_causes({
            {"a corrupt record",
             {dropped_batch},
             [](Script& s) { s.bad_record(Bad::corrupt, 4).process(0); }},
            {"a duplicate",
             {skipped_by_handler},
             [](Script& s) { s.bad_record(Bad::duplicate, 4).process(0); }},
            {"a corrupt record that was never fetched",
             {skipped_by_handler},
             [](Script& s) { s.bad_record(Bad::corrupt, 14).process(0); }},
        });
    }

    void an_abort_explains_a_loss_only_while_its_process_holds_the_record() {
        verify_loss_causes({
            {"between fetch and commit",
             {no_rewind_after_abort},
             [](Script& s) { s.fetch(0).transaction(Txn::abort).commit(10); }},
            {"before the fetch",
             {skipped_by_handler},
             [](Script& s) { s.transaction(Txn::abort).fetch(0).commit(10); }},
            {"of another instance",
             {skipped_by_handler},
             [](Script& s) { s.fetch(0).as(1).transaction(Txn::abort).as(0).commit(10); }},
            {"no abort",
             {skipped_by_handler},
             [](Script& s) { s.fetch(0).transaction(Txn::commit).commit(10); }},
        });
    }

    void the_end_of_a_process_explains_a_loss_while_it_buffers_the_record() {
        verify_loss_causes({
            {"a kill in a transaction, after a plain commit",
             {offsets_outside_transaction},
             [](Script& s) { s.transaction(Txn::init).process(0).restart(); }},
            {"the same without a kill",
             {skipped_by_handler},
             [](Script& s) { s.transaction(Txn::init).process(0).transaction(Txn::commit); }},
            {"SIGTERM after the commit",
             {no_flush_on_stop},
             [](Script& s) { s.fetch(0).commit(10).event(terminated); }},
            {"SIGTERM after a rebalance, but before the commit",
             {no_flush_on_stop},
             [](Script& s) { s.fetch(0).join().event(terminated).commit(10); }},
            {"SIGTERM after the commit and a rebalance",
             {skipped_by_handler},
             [](Script& s) { s.fetch(0).commit(10).join().event(terminated); }},
        });
    }

    void no_commit_is_blamed_if_there_is_none() {
        verify_loss_causes({
            {"a commit without a fetch", likely(commit_too_high), [](Script& s) { s.commit(10); }},
            {"no fetch", {unknown}, [](Script& s) { s.fetch(10).write(0); }},
            {"a kill", {unknown}, [](Script& s) { s.fetch(0).restart(); }},
            {"a process that goes on",
             {skipped_by_handler},
             [](Script& s) { s.fetch(0).fetch(10).write(0); }},
        });
    }

    void a_truncation_explains_a_loss_only_if_the_records_were_acknowledged() {
        verify_loss_causes({
            {"acks=1", {weak_acks}, [](Script& s) { truncate_log(with_acks(s, 1).process(0)); }},
            {"acks=all", {skipped_by_handler}, [](Script& s) { truncate_log(s.process(0)); }},
            {"acks=1 for another topic",
             {skipped_by_handler},
             [](Script& s) {
                 s.process(0).batch.topic = "audit";
                 truncate_log(with_acks(s, 1).write(0));
             }},
            {"records of a topic that the application does not use",
             {skipped_by_handler},
             [](Script& s) { truncate_log(s.process(0), "audit").history.losses[0].committed = 2; }},
            {"records of another topic that it writes", likely(weak_acks),
             [](Script& s) {
                 s.process(0).batch.topic = "audit";
                 truncate_log(with_acks(s, 1).write(0), "audit");
             }},
            {"the same, and a kill after an early commit", likely(early_commit),
             [](Script& s) {
                 s.fetch(0).commit(10).batch.topic = "audit";
                 truncate_log(with_acks(s, 1).write(0), "audit").restart();
             }},
            {"records of a topic that a database sink writes", likely(weak_acks),
             [](Script& s) {
                 truncate_log(with_acks(s, 1).process(0)).history.application.output_topics.clear();
             }},
            {"the same after a failed write to that topic", likely(early_commit),
             [](Script& s) {
                 s.fetch(0).batch.topic = "audit";
                 fail_write(with_acks(s, 1)).write(0).commit(10);
                 truncate_log(s, "audit").restart();
             }},
            {"records of its input",
             {weak_replication},
             [](Script& s) { truncate_log(s.process(0), "orders").history.losses[0].committed = 2; }},
            {"committed records",
             {weak_replication},
             [](Script& s) { truncate_log(s.process(0)).history.losses[0].committed = 2; }},
        });
    }

    void a_lost_line_of_a_listing_is_explained_by_the_writes() {
        const std::initializer_list<CauseCase> cases{
            {"a rejected write",
             {ignored_send_error},
             [](Script& s) { s.write(-1).refused(Error::invalid_record); }},
            {"acks=0", {weak_acks}, [](Script& s) { with_acks(s, 0).write(0); }},
            {"acks=0 for a topic that is no output",
             {unknown},
             [](Script& s) {
                 s.process(0).batch.topic = "audit";
                 with_acks(s, 0).write(0);
             }},
            {"acks=0 without a known output",
             {weak_acks},
             [](Script& s) { with_acks(s, 0).write(0).history.application.output_topics.clear(); }},
            {"a service whose writes succeed", {early_reply}, [](Script& s) { s.write(0); }},
            {"a consumer whose writes succeed", {unknown}, [](Script& s) { s.process(0); }},
        };
        verify_causes(judging::cause_of_missing, {}, cases);
    }

    void a_copy_after_a_failed_write_is_a_retry() {
        verify_duplicate_causes({
            {"without idempotence",
             {no_idempotence},
             [](Script& s) { without_idempotence(s).fetch(0).write(0).unanswered().write(10); }},
            {"with the first producer ID of a cluster",
             {resent_by_application},
             [](Script& s) {
                 s.batch.producer_id = 0;
                 s.fetch(0).write(0).unanswered().write(10);
             }},
            {"an error that hides the original's offset",
             {no_idempotence},
             [](Script& s) { fail_write(without_idempotence(s).fetch(0)).write(10); }},
            {"the same batch during a fault",
             {no_idempotence},
             [](Script& s) { resend(without_idempotence(s).fetch(0).write(0).broker_down(5), 10); }},
            {"a second fetch as well",
             {no_idempotence},
             [](Script& s) { without_idempotence(s).fetch(0).write(0).unanswered().fetch(0).write(10); }},
            {"a failed write with no known link to the copy", likely(no_idempotence),
             [](Script& s) { fail_write(without_idempotence(s).fetch(0)); }},
        });
    }

    void a_copy_without_evidence_of_a_retry_is_likely_the_handlers() {
        const Diagnosis handler = likely(repeated_by_handler);
        verify_duplicate_causes({
            {"another batch during a fault", handler,
             [](Script& s) { s.fetch(0).write(0).broker_down(5).write(10); }},
            {"the same batch without a fault", handler, [](Script& s) { resend(s.fetch(0).write(0), 10); }},
            {"a failure on another partition", handler,
             [](Script& s) { fail_write(s.fetch(0), 1).write(10); }},
            {"a failure after the copy", handler, [](Script& s) { fail_write(s.fetch(0).write(10)); }},
            {"the copy's write was not seen", handler, [](Script& s) { s.fetch(0).write(0).unanswered(); }},
            {"neither write was seen, and the producer is idempotent", handler,
             [](Script& s) {
                 s.batch.producer_id = 0;
                 fail_write(s.fetch(0));
             }},
            {"both are in one batch", handler,
             [](Script& s) {
                 s.batch.records = 20;
                 fail_write(s.fetch(0)).write(0);
             }},
        });
    }

    void a_copy_after_a_second_fetch_is_no_retry() {
        verify_duplicate_causes({
            {"of an idempotent producer",
             {no_transactions},
             [](Script& s) { s.fetch(0).write(0).unanswered().fetch(0).write(10); }},
            {"of an acknowledged original",
             {no_transactions},
             [](Script& s) { fail_write(without_idempotence(s).fetch(0).write(0).fetch(0)).write(10); }},
            {"in another process",
             {no_transactions},
             [](Script& s) {
                 without_idempotence(s).fetch(0).write(0).unanswered().restart();
                 fail_write(s.fetch(0)).write(10);
             }},
        });
    }

    void a_record_that_is_processed_again_gets_the_reason_for_its_second_fetch() {
        verify_duplicate_causes({
            {"a frozen instance with transactions",
             {unfenced_zombie},
             [](Script& s) {
                 s.transaction(Txn::init).fetch(0).write(0).event(frozen).as(1).fetch(0).write(10);
             }},
            {"an instance that has just woken up",
             {unfenced_zombie},
             [](Script& s) {
                 s.transaction(Txn::init).event(frozen).wait(60).as(1).fetch(0).write(0);
                 s.as(0).event(thawed).fetch(0).write(10);
             }},
            {"a freeze that ended long before",
             {unknown},
             [](Script& s) {
                 s.transaction(Txn::init).event(frozen).event(thawed).wait(60);
                 s.fetch(0).write(0).restart().fetch(0).write(10);
             }},
            {"an instance that was killed while it was frozen",
             {unknown},
             [](Script& s) {
                 s.transaction(Txn::init).fetch(0).write(0).event(frozen).restart().fetch(0).write(10);
             }},
            {"a fetch before the committed offset, long after a freeze",
             {seek_back},
             [](Script& s) { s.event(frozen).event(thawed).wait(60).process(0).fetch(0).write(10); }},
            {"a frozen instance without transactions",
             {no_transactions},
             [](Script& s) { s.fetch(0).write(0).event(frozen).as(1).fetch(0).write(10); }},
            {"transactions without a frozen instance",
             {unknown},
             [](Script& s) { s.transaction(Txn::init).fetch(0).write(0).restart().fetch(0).write(10); }},
            {"a fetch before the committed offset",
             {seek_back},
             [](Script& s) { s.process(0).fetch(0).write(10); }},
            {"the same if it also returns new records",
             {seek_back},
             [](Script& s) { s.fetch(0).write(0).commit(8).restart().fetch(0).write(10); }},
            {"the same by an instance that wakes up",
             {no_transactions},
             [](Script& s) { s.event(frozen).as(1).process(0).as(0).event(thawed).fetch(0).write(10); }},
            {"no output topic",
             {non_idempotent_sink},
             [](Script& s) { s.fetch(0).restart().fetch(0).history.application.output_topics.clear(); }},
        });
    }

    void an_eviction_explains_a_copy_only_near_its_fetches() {
        verify_duplicate_causes({
            {"between them",
             {poll_interval_exceeded},
             [](Script& s) { evict(s.fetch(0).write(0)).fetch(0).write(10); }},
            {"of a consumer that goes on after another has committed",
             {poll_interval_exceeded},
             [](Script& s) { evict(s).as(1).process(0).as(0).fetch(0).write(10); }},
            {"after a fetch that was discarded",
             {poll_interval_exceeded},
             [](Script& s) { evict(s.fetch(0).fetch(0).write(0).wait(30)).fetch(0).write(10); }},
            {"long before the first",
             {no_transactions},
             [](Script& s) { evict(s).wait(60).fetch(0).write(0).restart().fetch(0).write(10); }},
            {"long after the last",
             {no_transactions},
             [](Script& s) { evict(s.fetch(0).write(0).restart().fetch(0).write(10).wait(60)); }},
            {"between them, and so is a kill", likely(poll_interval_exceeded),
             [](Script& s) { evict(s.fetch(0).write(0)).wait(5).restart().fetch(0).write(10); }},
        });
    }

    void a_commit_that_goes_back_is_certain_only_between_the_two_fetches() {
        verify_duplicate_causes({
            {"between them",
             {commit_backwards},
             [](Script& s) { s.process(0).commit(0).restart().fetch(0).write(10); }},
            {"after a fetch that was discarded",
             {commit_backwards},
             [](Script& s) { s.fetch(0).process(0).commit(0).restart().fetch(0).write(10); }},
            {"before the first", likely(commit_backwards),
             [](Script& s) { s.commit(3).commit(0).fetch(0).write(0).restart().fetch(0).write(10); }},
            {"after the last",
             {no_transactions},
             [](Script& s) { s.fetch(0).write(0).restart().fetch(0).write(10).commit(10).commit(5); }},
            {"as the effect of a seek",
             {seek_back},
             [](Script& s) { s.process(0).fetch(10).commit(20).restart().fetch(0).write(10).commit(10); }},
        });
    }

    void a_copy_without_a_known_input_is_not_blamed_on_a_seek() {
        const std::initializer_list<CauseCase> listed{
            {"a fetch before the committed offset",
             {non_idempotent_sink},
             [](Script& s) { s.fetch(0).commit(10).fetch(0).history.application.output_topics.clear(); }},
            {"no second fetch", {unknown}, [](Script& s) { s.fetch(0).fetch(10); }},
        };
        verify_causes(judging::cause_of_duplicate, {}, listed);

        const std::initializer_list<CauseCase> written{
            {"a retry while some input is fetched again",
             {resent_by_application},
             [](Script& s) { s.fetch(0).fetch(0).write(0).unanswered().write(10); }},
        };
        verify_causes(judging::cause_of_duplicate, {{}, input_with_outputs({5, 15}).outputs}, written);
    }

    void without_a_known_input_an_eviction_is_only_the_likely_cause_of_a_copy() {
        Script script;
        const History history = evict(script.fetch(0).write(0)).fetch(0).write(10).finished();

        const Diagnosis found = judging::cause_of_duplicate(Evidence(history), {});
        QCOMPARE(found.cause, poll_interval_exceeded);
        QVERIFY(!found.is_certain);
    }

    void one_output_shows_neither_a_retry_nor_a_reordering() {
        Script script;
        const History history = without_idempotence(script).write(0).unanswered().write(10).finished();
        const Evidence seen(history);

        Violation violation = input_with_outputs({5, 15});
        QVERIFY(judging::cause_of_retry(seen, violation));
        QVERIFY(judging::cause_of_reordering(seen, violation));

        violation.outputs.pop_back();
        QVERIFY(!judging::cause_of_retry(seen, violation));
        QVERIFY(!judging::cause_of_reordering(seen, violation));
    }

    void a_reordering_is_an_overtaken_retry_only_after_a_related_failure() {
        verify_reordering_causes({
            {"just before",
             {overtaken_retry},
             [](Script& s) { fail_write(without_idempotence(s)).write(0).write(10); }},
            {"of the same batch long before",
             {overtaken_retry},
             [](Script& s) { resend(fail_write(without_idempotence(s)).wait(10).write(0), 10, 2); }},
            {"of another batch long before", likely(concurrent_key),
             [](Script& s) { fail_write(without_idempotence(s)).wait(10).write(0).write(10); }},
            {"on another partition", likely(concurrent_key),
             [](Script& s) { fail_write(without_idempotence(s), 1).write(0).write(10); }},
            {"after it was overtaken", likely(concurrent_key),
             [](Script& s) { fail_write(without_idempotence(s).write(0)).write(10); }},
            {"of an idempotent producer", likely(concurrent_key),
             [](Script& s) {
                 s.batch.producer_id = 0;
                 fail_write(s).write(0).write(10);
             }},
        });
    }

    void a_reordering_is_certainly_the_applications_only_within_one_batch() {
        verify_reordering_causes({
            {"one batch",
             {concurrent_key},
             [](Script& s) {
                 s.batch.records = 20;
                 fail_write(without_idempotence(s)).write(0);
             }},
            {"the late write was not seen", {unknown}, [](Script& s) { s.write(0); }},
            {"the early write was not seen", {unknown}, [](Script& s) { s.write(10); }},
        });
    }

    void the_cause_of_most_samples_is_named() {
        Script script;
        script.bad_record(BadRecordStep::Kind::corrupt, 4).process(0).wait(5);
        script.fetch(10).commit(20).restart().missing(5).missing(15).missing(16);
        const History history = script.finished();
        const Evidence seen(history);

        const std::vector<Violation>& samples = history.findings->missing.samples;
        QCOMPARE(judging::cause_of_missing(seen, samples[0]).cause, dropped_batch);
        QCOMPARE(judging::prevailing_cause(seen, samples, judging::cause_of_missing).cause, early_commit);
        QVERIFY(!judging::prevailing_cause(seen, {}, judging::cause_of_missing));
    }

    void the_explanation_shows_who_wrote_an_output_and_how() {
        const std::string writes = " writes offset 5 of invoices-0 ";
        const std::initializer_list<ExplanationCase> cases{
            {"an idempotent producer",
             {"Instance 2 (PID 200)" + writes + "(acks=all, idempotent)."},
             [](Script& s) {
                 s.batch.producer_id = 0;
                 s.as(1).write(0);
             }},
            {"a transaction",
             {"Instance 1 (PID 100)" + writes + "(in a transaction)."},
             [](Script& s) { s.transaction(Txn::init).write(0); }},
            {"a client that the runner did not start",
             {"The client 'billing'" + writes + "(acks=1, not idempotent)."},
             [](Script& s) { with_acks(s, 1).write(0).history.requests.back().instance.reset(); }},
        };
        verify_explanations({{}, input_with_outputs({5}).outputs}, cases);
    }

    void the_explanation_shows_how_a_write_failed() {
        const std::string sends = "Instance 1 (PID 100) sends a batch to invoices-0 (acks=all, idempotent). ";
        const std::initializer_list<ExplanationCase> cases{
            {"an error",
             {fetch_line, sends + "Broker 1 answers NOT_ENOUGH_REPLICAS."},
             [](Script& s) { fail_write(s.fetch(0)); }},
            {"a lost response",
             {fetch_line, sends + "It gets no response."},
             [](Script& s) { s.fetch(0).write(0).unanswered(); }},
            {"a lost request",
             {fetch_line, sends + "The request is lost."},
             [](Script& s) {
                 s.fetch(0).write(-1).history.requests.back().outcome = api::activity::Outcome::discarded;
             }},
        };
        verify_explanations(input_with_outputs({}), cases);
    }

    void the_explanation_shows_whether_the_record_was_fetched() {
        const std::initializer_list<ExplanationCase> cases{
            {"only other records", {no_fetch_line}, [](Script& s) { s.fetch(10); }},
            {"requests may be missing", {}, [](Script& s) { s.fetch(10).history.gaps = {{0, 1}}; }},
            {"over and over", Explanation(4, fetch_line),
             [](Script& s) { s.fetch(0).fetch(0).fetch(0).fetch(0).fetch(0).fetch(0); }},
            {"a reset",
             {"Instance 1 (PID 100) asks for offset 3. Broker 1 answers OFFSET_OUT_OF_RANGE.",
              "The consumer skips to the end of the partition, past the record."},
             [](Script& s) { fail_fetch(s, Error::offset_out_of_range).find_end(20).fetch(20); }},
            {"a reset of another partition",
             {no_fetch_line},
             [](Script& s) { fail_fetch(s, Error::offset_out_of_range, 1); }},
            {"a temporary error",
             {fetch_line},
             [](Script& s) { fail_fetch(s, Error::not_leader_or_follower).fetch(0); }},
        };
        verify_explanations(input_with_outputs({}), cases);
    }

    void the_explanation_has_a_failed_commit_only_if_it_was_the_first_past_the_record() {
        constexpr Error error = Error::illegal_generation;
        const std::string tries = "Instance 1 (PID 100) tries to commit offset 10, without effect. "
                                  "Broker 1 answers ILLEGAL_GENERATION.";
        const std::string commits =
            "Instance 1 (PID 100) commits offset 10 for the group billing, which is past the record.";

        const std::initializer_list<ExplanationCase> cases{
            {"the only commit", {fetch_line, tries}, [](Script& s) { s.fetch(0).commit(10).refused(error); }},
            {"before a success",
             {fetch_line, tries, commits},
             [](Script& s) { s.fetch(0).commit(10).refused(error).commit(10); }},
            {"after a success",
             {fetch_line, commits},
             [](Script& s) { s.fetch(0).commit(10).commit(20).refused(error); }},
            {"of the record's own offset",
             {fetch_line},
             [](Script& s) { s.fetch(0).commit(5).refused(error); }},
            {"of another partition",
             {fetch_line},
             [](Script& s) {
                 s.fetch(0).request({api::activity::Commit{"billing", "orders", 1, 10}, error});
             }},
        };
        verify_explanations(input_with_outputs({}), cases);
    }

    void the_explanation_has_a_write_that_a_truncation_may_have_dropped() {
        const std::string sends =
            "Instance 1 (PID 100) sends a batch to invoices-0 (acks=1, not idempotent).";
        const Explanation without_write{fetch_line, truncation_line};

        const std::initializer_list<ExplanationCase> cases{
            {"acks=1",
             {fetch_line, sends, truncation_line},
             [](Script& s) { truncate_log(with_acks(s, 1).fetch(0).write(0)); }},
            {"a failed write, which is told once",
             {fetch_line, sends + " Broker 1 answers NOT_LEADER_OR_FOLLOWER.", truncation_line},
             [](Script& s) {
                 truncate_log(with_acks(s, 1).fetch(0).write(-1).refused(Error::not_leader_or_follower));
             }},
            {"acks=all", without_write, [](Script& s) { truncate_log(s.fetch(0).write(0)); }},
            {"another instance", without_write,
             [](Script& s) { truncate_log(with_acks(s, 1).fetch(0).as(1).write(0)); }},
            {"another topic", without_write,
             [](Script& s) {
                 s.batch.topic = "audit";
                 truncate_log(with_acks(s, 1).fetch(0).write(0));
             }},
            {"another partition", without_write,
             [](Script& s) {
                 s.batch.partition = 1;
                 truncate_log(with_acks(s, 1).fetch(0).write(0));
             }},
            {"before the fetch and after the truncation", without_write,
             [](Script& s) { truncate_log(with_acks(s, 1).write(0).fetch(0)).write(10); }},
            {"a truncation before the fetch",
             {truncation_line, fetch_line},
             [](Script& s) { truncate_log(with_acks(s, 1).write(0)).fetch(0).write(10); }},
            {"a truncation of a topic that is no output",
             {fetch_line},
             [](Script& s) {
                 s.batch.topic = "audit";
                 truncate_log(with_acks(s, 1).fetch(0).write(0), "audit");
             }},
        };
        verify_explanations(input_with_outputs({}), cases);
    }

    void the_explanation_guesses_no_write_for_a_record_that_has_an_output() {
        Script script;
        truncate_log(with_acks(script, 1).fetch(0).write(0));

        const auto writes = "Instance 1 (PID 100) writes offset 5 of invoices-0 (acks=1, not idempotent).";
        QCOMPARE(explanation_of(script, input_with_outputs({5})),
                 (Explanation{fetch_line, writes, truncation_line}));
    }

    void the_explanation_has_nearby_faults_but_no_stall() {
        Script script;
        script.write(0).fetch(0).broker_down(5).wait(30).restart().write(10);
        QCOMPARE(explanation_of(script), (Explanation{fetch_line, "Broker 1 is down."}));
    }

    void many_faults_do_not_make_the_explanation_longer_than_twenty_lines() {
        Script script;
        script.fetch(0);
        for (int i = 0; i < 30; ++i) script.broker_down(0.05);

        const Explanation explanation = explanation_of(script);
        QCOMPARE(explanation.size(), 20);
        QCOMPARE(explanation.front(), fetch_line);
    }
};

} // namespace verdict_records_test

using verdict_records_test::VerdictRecordsTest;
RIPARIUM_TEST(VerdictRecordsTest)
#include "verdict_records_test.moc"
