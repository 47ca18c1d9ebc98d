#include "features/scenarios/verdict/verdict.h"
#include "scripted_history.h"
#include "support/test_program.h"

namespace verdict_test {

using namespace scenarios;
using Script = ScriptedHistory;
using Error = kafka::ErrorCode;
using Refusal = api::RefusalCause;
using Txn = api::activity::Transaction::Step;
using enum scenarios::State;
using enum History::InstanceEvent::Kind;
using enum BadRecordStep::Kind;
constexpr auto session_timeout = api::GroupCause::session_timeout;

struct Expected {
    std::string check;
    scenarios::State state;
    std::string present{}, absent{}; ///< Parts of its detail or advice.
};

struct Row {
    const char* name;
    Expected expected;
    void (*script)(Script&);
};

void verify_check(Script& script, const Expected& expected) {
    const ScenarioResult result = judge(script.finished());
    QCOMPARE(std::ranges::count(result.checks, expected.check, &CheckResult::name), 1);
    const CheckResult& check = *std::ranges::find(result.checks, expected.check, &CheckResult::name);
    QCOMPARE(state_name(check.state), state_name(expected.state));
    QCOMPARE(state_name(result.state), state_name(expected.state == warning ? passed : expected.state));

    const std::string text = Text::join({check.detail, check.advice}).english();
    if (!expected.present.empty()) VERIFY_CONTAINS(text, expected.present);
    if (!expected.absent.empty()) VERIFY_NOT_CONTAINS(text, expected.absent);
}

void verify_rows(std::initializer_list<Row> rows) {
    for (const Row& row : rows) {
        Script script;
        row.script(script);
        FOR_CASE(row.name, verify_check(script, row.expected));
    }
}

/// The inputs 4 and 5 are corrupt, and the dead letter of the second is rejected.
Script& reject_dead_letter(Script& s) {
    s.history.application.dead_letter_topic = s.batch.topic = "dead";
    s.bad_record(corrupt, 4);
    s.bad_record(corrupt, 5);
    return s.fetch(0).write(-1).refused(Error::invalid_record);
}

void lose_ack(Script& s) {
    s.batch.producer_id = -1;
    s.fetch(0).write(0).unanswered().write(10).commit(10).duplicated(5);
}

void crash_before_commit(Script& s) {
    s.fetch(0).write(0).restart().fetch(0).write(10).commit(10).duplicated(5);
}

void fence_first_instance(Script& s) {
    s.transaction(Txn::init).as(1).event(started).transaction(Txn::init);
    s.as(0).transaction(Txn::commit).refused(Error::producer_fenced).exit();
}

class VerdictTest : public QObject {
    Q_OBJECT

private slots:
    void a_lost_record_gets_its_cause() {
        verify_rows({
            {"a kill after a commit",
             {"delivery", failed, "commits offsets before", "SIGTERM"},
             [](Script& s) { s.fetch(0).commit(10).restart().process(10).missing(5); }},
            {"SIGTERM",
             {"delivery", failed, "after SIGTERM"},
             [](Script& s) {
                 s.fetch(0).event(terminated).commit(10).restart(stopped).process(10).missing(5);
             }},
            {"SIGTERM without a producer",
             {"delivery", failed, "after SIGTERM", "producer"},
             [](Script& s) { s.fetch(0).event(terminated).commit(10).restart(stopped).missing(5); }},
            {"an early mark in Sarama",
             {"delivery", failed, "MarkMessage", "auto.commit"},
             [](Script& s) {
                 s.client.software = "sarama";
                 s.fetch(0).commit(10).restart().process(10).missing(5);
             }},
            {"a kill long after it",
             {"delivery", failed, "--where"},
             [](Script& s) { s.process(0).wait(30).process(10).restart().missing(5); }},
            {"a rebalance",
             {"delivery", failed, "are revoked"},
             [](Script& s) { s.fetch(0).commit(10).join().process(10).missing(5); }},
            {"a write that was given up",
             {"delivery", failed, "ignores failed sends"},
             [](Script& s) {
                 s.fetch(0)
                     .write(-1)
                     .refused(Error::not_enough_replicas)
                     .commit(10)
                     .process(10)
                     .restart()
                     .missing(5);
             }},
            {"an outage",
             {"delivery", failed, "ignores failed sends"},
             [](Script& s) { s.broker_down(5).fetch(0).commit(10).process(10).missing(5); }},
            {"an outage with acks=0",
             {"delivery", failed, "Set acks=all", "min.insync"},
             [](Script& s) {
                 s.batch.acks = 0;
                 s.broker_down(5).process(0).missing(5);
             }},
            {"a truncation with acks=1",
             {"no_loss", failed, "Set acks=all"},
             [](Script& s) {
                 s.batch.acks = 1;
                 s.process(0).history.losses = {{1, "invoices", 0, 0, 3}};
             }},
            {"a truncation with acks=all",
             {"no_loss", passed},
             [](Script& s) { s.process(0).history.losses = {{1, "invoices", 0, 0, 3}}; }},
            {"acks=1 without a loss",
             {"no_loss", warning, "acks=1"},
             [](Script& s) {
                 s.batch.acks = 1;
                 s.process(0);
             }},
            {"an unclean election",
             {"no_loss", failed, "election.enable=false", "replication factor"},
             [](Script& s) {
                 s.history.topics["invoices"].unclean_leader_election = true;
                 s.process(0).history.losses = {{1, "invoices", 0, 3, 0}};
             }},
            {"a bad record in its batch",
             {"delivery", failed, "rest of a batch"},
             [](Script& s) { s.bad_record(corrupt, 4).process(0).missing(5); }},
            {"a dead handler with automatic commits",
             {"delivery", failed, "cannot get past"},
             [](Script& s) {
                 s.process(0)
                     .bad_record(corrupt, 10)
                     .fetch(10)
                     .wait(5)
                     .fetch(20)
                     .commit(30)
                     .wait(5)
                     .missing(25);
             }},
            {"an abort",
             {"delivery", failed, "After an abort"},
             [](Script& s) { s.fetch(0).transaction(Txn::abort).process(10).missing(5); }},
        });
    }

    void each_input_is_delivered_pending_or_lost() {
        verify_rows({
            {"offsets in a database", {"delivery", passed}, [](Script& s) { s.fetch(0).write(0).lag(10); }},
            {"committed", {"delivery", failed, "are lost"}, [](Script& s) { s.process(0).missing(5); }},
            {"not committed",
             {"delivery", failed, "pending", "lost"},
             [](Script& s) { s.process(0).fetch(10).lag(10).missing(15); }},
            {"no commits", {"delivery", failed, "pending", "lost"}, [](Script& s) { s.fetch(0).missing(5); }},
            {"overtaken without commits",
             {"delivery", failed, "are lost"},
             [](Script& s) { s.fetch(0).missing(5).found().missing.samples[0].is_overtaken = true; }},
            {"slow, with a bad record in its backlog",
             {"delivery", invalid, "too slow", "lost"},
             [](Script& s) {
                 s.process(0).bad_record(corrupt, 12).fetch(10).lag(10).missing(15).found().is_advancing =
                     true;
             }},
            {"slow, before a fetched bad record",
             {"delivery", invalid, "too slow", "skip"},
             [](Script& s) {
                 s.bad_record(corrupt, 18).fetch(0).fetch(10).stall().commit(5);
                 s.history.waits[0].period.end = s.now;
             }},
            {"delivered, with a rare commit before a bad record",
             {"delivery", passed},
             [](Script& s) { s.process(0).bad_record(corrupt, 12).fetch(10).write(10).wait(60).lag(10); }},
            {"slow, with a loss",
             {"delivery", failed, "lost or still pending"},
             [](Script& s) {
                 s.process(0).lag(10).missing(5).missing(15).found().is_advancing = true;
                 s.found().missing.samples[0].is_overtaken = true;
             }},
            {"lag without a comparison",
             {"delivery", failed, "lag is 10"},
             [](Script& s) { s.process(0).lag(10).history.findings.reset(); }},
        });
    }

    void a_rejected_write_may_end_the_application_but_not_be_ignored() {
        verify_rows({
            {"an exit",
             {"alive", passed, "write failed"},
             [](Script& s) { s.broker_down(1).write(-1).refused(Error::invalid_record).exit(); }},
            {"an exit without a fault",
             {"alive", failed},
             [](Script& s) { s.write(-1).refused(Error::invalid_record).exit(); }},
            {"a commit",
             {"delivery", failed, "ignores failed sends", "should retry"},
             [](Script& s) {
                 s.fetch(0).write(-1).refused(Error::invalid_record).commit(10).restart().missing(5);
             }},
            {"a dead letter",
             {"dead_letters", failed, "ignores failed sends"},
             [](Script& s) { reject_dead_letter(s).commit(10).violate(s.found().dropped, 5); }},
            {"a dead letter before another",
             {"dead_letters", failed, "ignores failed sends"},
             [](Script& s) { reject_dead_letter(s).process(10).violate(s.found().dropped, 5); }},
            {"a dead letter that is sent again",
             {"dead_letters", warning, "lacks 1 bad record"},
             [](Script& s) { reject_dead_letter(s).process(10).violate(s.found().dropped, 4); }},
        });
    }

    void a_loss_that_cannot_be_followed_gets_a_likely_cause_or_none() {
        verify_rows({
            {"a low count",
             {"delivery", failed, "is too low"},
             [](Script& s) { s.process(0).restart().process(10).violate(s.found().undercounted, 19); }},
            {"a killed service",
             {"delivery", failed, "accepts a request", "commits"},
             [](Script& s) { s.write(0).restart().write(10).found().missing = {1, {Violation()}}; }},
            {"a gap",
             {"delivery", failed, "cause is unknown"},
             [](Script& s) { s.fetch(0).commit(10).restart().missing(5).history.gaps = {{0, 1}}; }},
        });
    }

    void a_wrong_offset_gets_its_cause() {
        verify_rows({
            {"out of range",
             {"delivery", failed, "auto.offset.reset=earliest", "producer"},
             [](Script& s) {
                 s.restart()
                     .fetch_offset(0)
                     .fetch(0)
                     .refused(Error::offset_out_of_range)
                     .find_end(10)
                     .process(10)
                     .missing(5);
             }},
            {"a new partition",
             {"delivery", failed, "that was new"},
             [](Script& s) { s.fetch_offset(-1).find_end(10).process(10).missing(5); }},
            {"a new partition without later records",
             {"delivery", failed, "auto.offset.reset"},
             [](Script& s) { s.fetch_offset(-1).find_end(10).lag(10); }},
            {"a seek over fetched records",
             {"delivery", failed, "seeks to the end", "auto.offset.reset"},
             [](Script& s) { s.fetch(0).restart().fetch_offset(0).find_end(10).process(10).missing(5); }},
            {"a lookup that only measures the lag",
             {"delivery", failed, "commits offsets before"},
             [](Script& s) { s.fetch(0).find_end(10).commit(10).fetch(10).restart().missing(5); }},
            {"a new group",
             {"delivery", failed, "new consumer group"},
             [](Script& s) {
                 s.process(0).restart().group = "another";
                 s.fetch_offset(-1).find_end(20).process(20).missing(15);
             }},
            {"one too high",
             {"delivery", failed, "before it has fetched"},
             [](Script& s) { s.fetch(0).write(0).commit(11).restart().process(11).missing(10); }},
            {"one too low",
             {"delivery", failed, "off by one"},
             [](Script& s) { s.fetch(0).write(0).commit(9).lag(1); }},
            {"backwards",
             {"delivery", failed, "backwards"},
             [](Script& s) { s.process(0).commit(3).lag(7); }},
            {"a seek to the beginning",
             {"delivery", failed, "seeks back"},
             [](Script& s) {
                 s.promise(Delivery::exactly_once);
                 s.process(0).restart().fetch(0).write(10).duplicated(5);
             }},
        });
    }

    void a_jump_is_found_among_lookups_that_measure_the_lag() {
        verify_rows({
            {"a consumer that has caught up",
             {"delivery", passed},
             [](Script& s) { s.process(0).find_end(10).fetch(10).write(10).lag(10); }},
            {"a consumer that is behind",
             {"delivery", passed},
             [](Script& s) { s.process(0).find_end(20).fetch(10).write(10).lag(10); }},
            {"a seek after a rebalance",
             {"delivery", failed, "seeks to the end"},
             [](Script& s) { s.fetch(0).find_end(10).join().find_end(10).process(10).lag(10); }},
            {"a seek after 20,000 lookups",
             {"delivery", failed, "seeks to the end"},
             [](Script& s) {
                 for (int offset = 0; offset < 200'000; offset += 10) s.fetch(offset).find_end(offset + 10);
                 s.find_end(200'050).process(200'050).lag(10);
             }},
        });
    }

    void duplicates_fail_only_against_a_promise() {
        verify_rows({
            {"a retry", {"delivery", passed, "1 duplicated"}, [](Script& s) { lose_ack(s); }},
            {"a retry of an idempotent application",
             {"delivery", failed, "Set enable.idempotence=true"},
             [](Script& s) { lose_ack(s.promise(Delivery::idempotent)); }},
            {"a retry with acks=1",
             {"delivery", failed, "idempotence=true. Set acks=all"},
             [](Script& s) {
                 s.promise(Delivery::exactly_once);
                 s.batch.acks = 1;
                 lose_ack(s);
             }},
            {"a retry in KafkaJS with a client ID",
             {"delivery", failed, "idempotent: true", "acks"},
             [](Script& s) {
                 s.promise(Delivery::exactly_once);
                 s.client.software.clear();
                 s.rebalance().history.rebalances[0].event.assignor = "RoundRobinAssigner";
                 lose_ack(s);
             }},
            {"a retry in kafka-python, whose consumer has the version",
             {"delivery", failed, "enable_idempotence"},
             [](Script& s) {
                 s.promise(Delivery::exactly_once);
                 s.client = {"kafka-python-2.2.4", "", "", 100};
                 s.join().client.id = "kafka-python-producer-1";
                 lose_ack(s);
             }},
            {"a retry above the client",
             {"delivery", failed, "leave retries", "enable.idempotence"},
             [](Script& s) {
                 s.promise(Delivery::idempotent).fetch(0).write(0).unanswered().write(10).duplicated(5);
             }},
            {"a crash of an idempotent application",
             {"delivery", passed},
             [](Script& s) { crash_before_commit(s.promise(Delivery::idempotent)); }},
            {"a crash with exactly once",
             {"delivery", failed, "Set transactional.id", "idempotence"},
             [](Script& s) { crash_before_commit(s.promise(Delivery::exactly_once)); }},
            {"plain commits beside transactions",
             {"delivery", failed, "outside its transactions", "transactional.id"},
             [](Script& s) {
                 s.promise(Delivery::exactly_once);
                 crash_before_commit(s.transaction(Txn::init));
             }},
            {"a database",
             {"delivery", failed, "upsert"},
             [](Script& s) {
                 s.promise(Delivery::exactly_once);
                 s.history.application.list_outputs = "./rows";
                 crash_before_commit(s);
             }},
            {"a zombie",
             {"delivery", failed, "not fenced"},
             [](Script& s) {
                 s.promise(Delivery::exactly_once);
                 s.transaction(Txn::init).fetch(0).event(frozen).as(1).fetch(0).write(0);
                 s.as(0).event(thawed).write(10).duplicated(5);
             }},
            {"no fault",
             {"delivery", failed, "--outputs-per-input", "idempotence"},
             [](Script& s) {
                 s.promise(Delivery::exactly_once);
                 s.process(0).write(10).duplicated(5);
             }},
            {"an aborted input",
             {"delivery", failed, "read_committed"},
             [](Script& s) { s.process(0).violate(s.found().aborted, 5); }},
        });
    }

    void the_story_shows_the_duplicate_that_breaks_the_promise() {
        for (const auto& [promise, copy] :
             {std::pair(Delivery::idempotent, "offset 35"), std::pair(Delivery::exactly_once, "offset 15")}) {
            Script script;
            crash_before_commit(script.promise(promise));
            script.fetch(20).write(20).unanswered().write(30).commit(30).duplicated(25);

            const std::vector<CheckResult> checks = judge(script.finished()).checks;
            const CheckResult& check = *std::ranges::find(checks, "delivery", &CheckResult::name);
            std::string story;
            for (const Observation& line : check.story) story += line.text.english();

            QCOMPARE(state_name(check.state), "failed");
            VERIFY_CONTAINS(check.record, copy);
            VERIFY_CONTAINS(story, copy);
        }
    }

    void a_wrong_order_gets_its_cause() {
        verify_rows({
            {"within a batch",
             {"order", failed, "process each key in sequence", "idempotence"},
             [](Script& s) { s.process(0).violate(s.found().reordered, 1, {2, 1}); }},
            {"a retry",
             {"order", failed, "enable.idempotence=true"},
             [](Script& s) {
                 s.batch.producer_id = -1;
                 s.write(-1)
                     .refused(Error::not_enough_replicas)
                     .write(0)
                     .write(10)
                     .violate(s.found().reordered, 1, {11, 1});
             }},
            {"several partitions",
             {"order", failed, "partitioner"},
             [](Script& s) { s.process(0).violate(s.found().spread, 1); }},
            {"no key",
             {"order", warning, "have no key"},
             [](Script& s) { s.process(0).violate(s.found().unkeyed, 1); }},
        });
    }

    void an_exit_fails_unless_it_was_forced() {
        verify_rows({
            {"no evidence", {"alive", failed, "cause is unknown"}, [](Script& s) { s.process(0).exit(); }},
            {"a bad record",
             {"alive", failed, "cannot get past"},
             [](Script& s) { s.bad_record(unknown_schema, 5).fetch(0).exit(); }},
            {"a bad record that it survived",
             {"alive", failed, "cause is unknown"},
             [](Script& s) { s.bad_record(corrupt, 5).process(0).wait(5).process(10).exit(); }},
            {"a failed commit",
             {"alive", failed, "Failed commits"},
             [](Script& s) { s.process(0).refused(Error::illegal_generation).exit(); }},
            {"an outage",
             {"alive", failed, "temporary error", "bootstrap"},
             [](Script& s) { s.process(0).broker_down(5).write(10).unanswered().exit(); }},
            {"a start during an outage",
             {"alive", failed, "each AZ in bootstrap.servers"},
             [](Script& s) { s.process(0).broker_down(5).restart().exit(); }},
            {"an offset out of range",
             {"alive", failed, "OFFSET_OUT_OF_RANGE"},
             [](Script& s) { s.fetch(0).refused(Error::offset_out_of_range).exit(); }},
            {"a slow poll",
             {"alive", failed, "max.poll.interval.ms"},
             [](Script& s) { s.fetch(0).leave().wait(3).write(0).exit(); }},
            {"a consumer that is closed",
             {"alive", failed, "cause is unknown"},
             [](Script& s) { s.fetch(0).leave().write(0).wait(3).exit(); }},
            {"one restart",
             {"alive", warning, "1 restart"},
             [](Script& s) { s.restart(exited).process(0).history.application.restart = true; }},
            {"a crash loop",
             {"alive", failed, "cannot get past"},
             [](Script& s) {
                 s.bad_record(corrupt, 5).history.application.restart = true;
                 for (int i = 0; i < 3; ++i) s.fetch(0).restart(exited);
             }},
            {"a zombie",
             {"alive", passed, "was replaced"},
             [](Script& s) { s.process(0).event(frozen).rebalance().event(thawed).exit(); }},
            {"a failed transaction",
             {"alive", passed, "write failed"},
             [](Script& s) { s.transaction(Txn::init).write(0).refused(Error::unknown_producer_id).exit(); }},
            {"the same error without a transaction",
             {"alive", failed},
             [](Script& s) { s.write(0).refused(Error::unknown_producer_id).exit(); }},
            {"a short freeze",
             {"alive", failed},
             [](Script& s) { s.process(0).event(frozen).event(thawed).exit(); }},
            {"an extra instance",
             {"alive", passed, "was replaced"},
             [](Script& s) { fence_first_instance(s); }},
            {"two instances",
             {"alive", failed, "share one transactional.id"},
             [](Script& s) {
                 s.history.application.instances = 2;
                 fence_first_instance(s);
             }},
            {"a shared instance ID",
             {"alive", failed, "group.instance.id"},
             [](Script& s) { s.join().refused(Error::fenced_instance_id).exit(); }},
            {"a process inside a shell",
             {"alive", failed, "disappeared"},
             [](Script& s) { s.process(0).broker_down(5).wait(10).rebalance(session_timeout).wait(30); }},
            {"a member that ends at a rebalance",
             {"alive", failed, "Consume in a loop", "commit"},
             [](Script& s) {
                 s.client.software = "sarama";
                 s.process(0).request(
                     {api::activity::Membership{Script::MemberStep::heartbeat, s.group, s.member()}});
                 s.refused(Error::rebalance_in_progress).wait(10).rebalance(session_timeout).wait(30);
             }},
            {"a killed member",
             {"alive", passed},
             [](Script& s) { s.process(0).event(killed).wait(10).rebalance(session_timeout).wait(30); }},
        });
    }

    void a_stall_gets_its_cause() {
        verify_rows({
            {"a tombstone",
             {"delivery", failed, "null value"},
             [](Script& s) { s.process(0).bad_record(tombstone, 15).fetch(10).stall(); }},
            {"a stale token",
             {"delivery", failed, "refused its login"},
             [](Script& s) { s.process(0).deny(Refusal::iam_refused).deny(Refusal::login_expired).stall(); }},
            {"an expired session",
             {"delivery", failed, "KIP-368"},
             [](Script& s) { s.process(0).deny(Refusal::login_expired).stall(); }},
            {"a denial that has ended",
             {"delivery", failed, "cause is unknown", "login"},
             [](Script& s) { s.deny(Refusal::iam_refused).process(0).stall(); }},
            {"another client's denial",
             {"delivery", failed, "cause is unknown", "login"},
             [](Script& s) { s.process(0).deny(Refusal::iam_refused, "other").stall(); }},
            {"a client without an ID",
             {"delivery", failed, "fresh token"},
             [](Script& s) {
                 s.process(0).deny(Refusal::iam_refused, "").stall();
                 s.history.denials[0].event.process = s.client.process;
             }},
            {"a new client ID",
             {"delivery", failed, "fresh token"},
             [](Script& s) { s.process(0).restart().deny(Refusal::iam_refused, "new").stall(); }},
            {"a quota",
             {"delivery", failed, "still throttled"},
             [](Script& s) { s.process(0).stall().history.waits[0].is_throttled = true; }},
            {"a partition that is not assigned",
             {"delivery", failed, "never read one", "too slow"},
             [](Script& s) {
                 s.process(0).lag(5).missing(0).found().missing.samples[0].input->partition = 1;
             }},
            {"no spare replica",
             {"availability", failed, "replication factor of 3", "replicas=2"},
             [](Script& s) {
                 s.history.topics["invoices"] = {2, 2};
                 s.broker_down(5).write(-1).refused(Error::not_enough_replicas);
             }},
            {"one replica",
             {"availability", failed, "replication factor of 3"},
             [](Script& s) {
                 s.history.topics["invoices"] = {1, 1};
                 s.process(0).broker_down(5);
             }},
            {"a changelog with one replica",
             {"availability", failed, "changelog-0"},
             [](Script& s) {
                 s.batch.topic = "changelog";
                 s.history.topics["changelog"] = {1, 1};
                 s.process(0).broker_down(5);
             }},
            {"an input without a spare replica",
             {"availability", warning, "topic orders a replication factor of 3"},
             [](Script& s) {
                 s.history.topics["orders"] = {2, 2};
                 s.process(0).broker_down(5);
             }},
            {"a spare replica",
             {"availability", passed},
             [](Script& s) { s.broker_down(5).write(-1).refused(Error::not_enough_replicas); }},
        });
    }

    void only_unforced_rebalances_count() {
        verify_rows({
            {"a storm",
             {"rebalances", failed, "11 rebalances"},
             [](Script& s) {
                 for (int i = 0; i < 11; ++i) s.leave().join().rebalance();
             }},
            {"the limit",
             {"rebalances", passed},
             [](Script& s) {
                 for (int i = 0; i < 10; ++i) s.leave().join().rebalance();
             }},
            {"kills",
             {"rebalances", passed},
             [](Script& s) {
                 for (int i = 0; i < 20; ++i) s.restart().join().rebalance();
             }},
            {"a slow poll",
             {"rebalances", failed, "max.poll.records"},
             [](Script& s) { s.join().wait(9).leave().join(); }},
            {"a slow poll in librdkafka",
             {"rebalances", failed, "max.poll.interval.ms", "max.poll.records"},
             [](Script& s) {
                 s.client.software = "librdkafka";
                 s.join().wait(9).leave().join();
             }},
            {"a slow poll in an unknown library",
             {"rebalances", failed, "max.poll.interval.ms"},
             [](Script& s) {
                 s.client.software.clear();
                 s.join().wait(9).leave().join();
             }},
            {"a slow poll during an outage",
             {"rebalances", passed},
             [](Script& s) { s.join().broker_down(5).wait(9).leave().join(); }},
            {"no heartbeats",
             {"rebalances", failed, "session.timeout.ms"},
             [](Script& s) { s.join().wait(7).rebalance(session_timeout).join(); }},
            {"a freeze",
             {"rebalances", passed},
             [](Script& s) {
                 s.join().event(frozen).wait(7).rebalance(session_timeout).event(thawed).join();
             }},
        });
    }

    void a_member_that_stays_after_sigterm_gets_a_warning() {
        verify_check(Script().join().event(terminated).restart(stopped).join().leave(),
                     {"shutdown", warning, "close the consumer"});

        const auto warns = [](Script& script) {
            const ScenarioResult result = judge(script.event(stopped).finished());
            return std::ranges::count(result.checks, std::string("shutdown"), &CheckResult::name) > 0;
        };
        QVERIFY(warns(Script().join().event(terminated)));
        QVERIFY(!warns(Script().join().event(terminated).leave()));
        QVERIFY(!warns(Script().join().restart().event(terminated)));
        QVERIFY(!warns(Script().join().broker_down(5).event(terminated)));

        const api::activity::Membership static_join{Script::MemberStep::join, "billing", "100", "pod-1"};
        QVERIFY(!warns(Script().request({static_join}).event(terminated)));

        Script streams;
        streams.client.id = "billing-StreamThread-1-consumer";
        QVERIFY(!warns(streams.join().event(terminated)));
    }

    void a_setting_is_spelled_for_the_library() {
        const std::vector<std::pair<api::activity::Client, std::string>> rows{
            {{"billing"}, "Set enable.idempotence=true."},
            {{"kafkajs", "confluent-kafka-javascript"}, "Set enable.idempotence=true."},
            {{"kafkajs"}, "(idempotent: true in KafkaJS)"},
            {{"billing", "kafka-python", "2.2.4"}, "(enable_idempotence=True in kafka-python)"},
            {{"kafka-python-producer-1"}, "kafka-python < 2.2 has nothing like"},
            {{"aiokafka-producer-1"}, "(enable_idempotence=True in aiokafka)"},
            {{"app@host (github.com/segmentio/kafka-go)"}, "kafka-go has nothing like"},
            {{"sarama"}, "Producer.Idempotent"},
            {{"billing", "kgo"}, "remove kgo.DisableIdempotentWrite()"},
        };
        for (const auto& [client, advice] : rows) {
            Script script;
            script.client = client;
            lose_ack(script.promise(Delivery::idempotent));
            verify_check(script, {"delivery", failed, advice});
        }
    }

    void an_order_without_pairs_of_records_does_not_pass() {
        for (const auto& [pairs, state] : {std::pair(0, "skipped"), std::pair(1, "passed")}) {
            History history = Script().process(0).finished();
            history.findings->ordered_pairs = pairs;

            const std::vector<CheckResult> checks = judge(history).checks;
            QCOMPARE(state_name(std::ranges::find(checks, "order", &CheckResult::name)->state), state);
        }
    }

    void a_throttle_excuses_only_the_silence_that_it_covers() {
        for (const auto& [throttle_ms, state] : {std::pair(15'000, failed), std::pair(20'000, warning)}) {
            Script script;
            script.process(0).history.requests.back().throttle_ms = throttle_ms;
            script.wait(20).rebalance(session_timeout).join().process(10);

            verify_check(script, {"rebalances", state});
        }
    }

    void a_run_that_shows_nothing_is_invalid() {
        const std::vector<std::pair<std::string, void (*)(History&)>> rows{
            {"not compared", [](History& it) { it.findings.reset(); }},
            {"no input needed", [](History& it) { it.findings->inputs = 0; }},
            {"not compared", [](History& it) { it.application.input_topic.clear(); }},
            {"not compared",
             [](History& it) {
                 it.application.input_topic.clear();
                 it.checks.delivery = scenarios::Delivery::exactly_once;
             }},
            {"Only 20 of 21", [](History& it) { it.findings->excused = 1; }},
            {"Only 20 of 21",
             [](History& it) {
                 it.interventions = {{History::Intervention::Kind::deleted_records}};
                 it.findings->excused = 1;
             }},
            {"can hide a lost one", [](History& it) { it.findings->overcounted.count = 1; }},
            {"can hide a lost one", [](History& it) { it.application.count_field = "value"; }},
            {"--varying-outputs", [](History& it) { it.findings->has_unexplained_variation = true; }},
            {"All inputs went",
             [](History& it) {
                 it.application.dead_letter_topic = "dead";
                 it.findings->dead_lettered = {20, {Violation{RecordPlace{"orders"}}}};
             }},
            {"not recorded", [](History& it) { it.gaps = {{0, 1}}; }},
            {"also writes",
             [](History& it) {
                 it.other_writer = "other";
                 it.findings->reordered.count = 1;
             }},
            {"No field", [](History& it) { it.findings->mismatch = Text::verbatim("No field"); }},
            {"Stopped", [](History& it) { it.incomplete = Text::verbatim("Stopped"); }},
        };
        for (const auto& [reason, change] : rows) {
            History history = Script().process(0).finished();
            change(history);
            QCOMPARE(state_name(judge(history).state), "invalid");
            VERIFY_CONTAINS(judge(history).reason.english(), reason);
        }
    }

    void exact_counts_exclude_a_loss_if_the_offsets_are_committed_in_transactions() {
        Script script;
        script.history.application.count_field = "value";
        script.fetch(0).write(0).commit(10, api::activity::Commit::Kind::transactional);
        script.transaction(Txn::commit);
        QCOMPARE(state_name(judge(script.finished()).state), "passed");
    }

    void inputs_that_a_step_deletes_need_no_comparison() {
        History history = Script().process(0).finished();
        history.findings->excused = history.findings->deleted_on_purpose = 1;
        QCOMPARE(state_name(judge(history).state), "passed");
    }

    void a_pass_without_a_comparison_says_so() {
        History history = Script().process(0).finished();
        history.findings.reset();
        history.application.allow_no_comparison = true;

        QCOMPARE(state_name(judge(history).state), "passed");
        VERIFY_CONTAINS(Text::join(judge(history).not_covered).english(), "not compared");
    }

    void the_story_of_a_truncation_has_the_write() {
        Script script;
        script.batch.acks = 1;
        script.process(0).wait(10).missing(5).history.losses = {{10, "invoices", 0, 0, 3}};
        const ScenarioResult result = judge(script.finished());

        std::string story;
        for (const CheckResult& check : result.checks)
            for (const Observation& line : check.story) story += line.text.english();
        VERIFY_CONTAINS(story, "sends a batch to invoices-0 (acks=1");
    }

    void a_link_that_is_cut_both_ways_has_one_mark() {
        History history = Script().process(0).finished();
        for (const auto& [from, to] : {std::pair("a", "b"), std::pair("b", "a"), std::pair("c", "a")}) {
            api::FaultRow cut{.kind = api::FaultKind::link, .az = from, .to_az = to};
            cut.link.cut = true;
            history.faults.push_back({cut});
        }

        std::vector<std::string> labels;
        for (const ChartMark& mark : judge(history).marks)
            if (mark.kind == ChartMark::Kind::fault) labels.push_back(mark.label.english());
        QCOMPARE(labels, (std::vector<std::string>{"The link between AZ a and AZ b is cut",
                                                   "The link from AZ c to AZ a is cut"}));
    }

    void the_story_and_the_chart_show_a_loss() {
        const ScenarioResult result =
            judge(Script().fetch(0).commit(10).event(killed).wait(20).broker_down(5).missing(5).finished());

        std::vector<std::string> story, labels;
        for (const CheckResult& check : result.checks)
            for (const Observation& line : check.story) story.push_back(line.text.english());
        for (const ChartMark& mark : result.marks) labels.push_back(mark.label.english());

        QCOMPARE(
            story,
            (std::vector<std::string>{
                "Instance 1 (PID 100) fetches the record from broker 1.",
                "Instance 1 (PID 100) commits offset 10 for the group billing, which is past the record.",
                "Instance 1 is killed."}));
        QCOMPARE(labels,
                 (std::vector<std::string>{"Instance 1 is killed", "Records are lost", "Broker 1 is down"}));
    }

    void the_longest_stall_leaves_out_forced_downtime() {
        Script script;
        script.write(0).wait(4.9).write(10).event(killed).wait(30).event(started).write(20);
        QCOMPARE(judge(script.finished()).longest_stall.value_or(0), 5.0);
    }
};

} // namespace verdict_test

using verdict_test::VerdictTest;
RIPARIUM_TEST(VerdictTest)
#include "verdict_test.moc"
