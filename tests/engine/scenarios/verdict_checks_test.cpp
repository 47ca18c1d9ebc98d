// Where each check of a scenario passes, warns or fails, and what a run says that it did not cover.

#include "features/scenarios/verdict/verdict.h"
#include "scripted_history.h"
#include "support/test_program.h"

#include <algorithm>

namespace verdict_checks_test {

using namespace scenarios;
using Script = ScriptedHistory;
using Error = kafka::ErrorCode;
using enum scenarios::State;
using enum History::InstanceEvent::Kind;
constexpr auto corrupt = BadRecordStep::Kind::corrupt;

/// The script may have removed the final wait for commits, or ended it early.
ScenarioResult result_of(const Script& script) {
    History history = script.history;
    history.steps.end = history.end = script.now + 0.1;
    if (history.recovery && history.recovery->period.end == 0) history.recovery->period.end = script.now;
    return judge(history);
}

std::optional<CheckResult> find_check(const Script& script, const std::string& name) {
    for (const CheckResult& check : result_of(script).checks)
        if (check.name == name) return check;
    return {};
}

/// The expected state, and a part of the text that explains it.
struct StateCase {
    const char* name;
    scenarios::State state;
    std::string text;
    void (*change)(Script&);
};

void verify_state(scenarios::State state, const Text& text, const StateCase& expected) {
    QCOMPARE(state_name(state), state_name(expected.state));
    if (!expected.text.empty()) VERIFY_CONTAINS(text.english(), expected.text);
}

/// Each case continues its own copy of `start`.
void verify_check_cases(const std::string& name, const Script& start,
                        std::initializer_list<StateCase> cases) {
    for (const StateCase& it : cases) {
        Script script = start;
        it.change(script);

        const std::optional<CheckResult> check = find_check(script, name);
        FOR_CASE(it.name, QVERIFY(check));
        FOR_CASE(it.name, verify_state(check->state, Text::join({check->detail, check->advice}), it));
    }
}

void verify_run_cases(const Script& start, std::initializer_list<StateCase> cases) {
    for (const StateCase& it : cases) {
        Script script = start;
        it.change(script);

        const ScenarioResult result = result_of(script);
        FOR_CASE(it.name, verify_state(result.state, result.reason, it));
    }
}

/// Whether the result has a certain check or sentence.
struct PresenceCase {
    const char* name;
    std::string subject;
    bool is_present;
    void (*change)(Script&);
};

void leave_unchanged(Script&) {}

Script& crash_repeatedly(Script& s, int times) {
    for (int i = 0; i < times; ++i) s.restart(exited);
    return s;
}

Script& start_second_instance(Script& s) {
    return s.as(1).event(started).as(0);
}

Script& fence_write(Script& s) {
    return s.write(-1).refused(Error::producer_fenced);
}

Script& throttle_write(Script& s, std::int32_t throttle_ms) {
    s.write(0).history.requests.back().throttle_ms = throttle_ms;
    return s;
}

/// The consumer exceeds its poll interval of 8 s.
Script& poll_too_late(Script& s) {
    return s.join().wait(9).leave().join();
}

Script& expire_while_throttled(Script& s) {
    return throttle_write(s.join(), 10'000).wait(7).rebalance(api::GroupCause::session_timeout).join();
}

Script& fail_dead_letter(Script& s, Error error) {
    s.batch.topic = "dead";
    return s.write(-1).refused(error);
}

Script& miss_overtaken_input(Script& s, std::int64_t input) {
    s.missing(input).found().missing.samples.back().is_overtaken = true;
    return s;
}

class VerdictChecksTest : public QObject {
    Q_OBJECT

private slots:
    void a_check_is_listed_only_if_it_is_on_and_applies() {
        const PresenceCase cases[] = {
            {"exits are ignored", "alive", false, [](Script& s) { s.exit().history.checks.alive = false; }},
            {"losses are ignored", "no_loss", false, [](Script& s) { s.history.checks.no_loss = false; }},
            {"the order is ignored", "order", false, [](Script& s) { s.history.checks.order = false; }},
            {"no broker stops", "availability", false, [](Script& s) { s.process(0); }},
            {"only reads", "availability", false, [](Script& s) { s.fetch(0).broker_down(5); }},
            {"only reads of a topic without a spare replica", "availability", true,
             [](Script& s) { s.fetch(0).broker_down(5).history.topics["orders"] = {2, 2}; }},
            {"no dead letter topic", "dead_letters", false, leave_unchanged},
            {"a dead letter topic without a comparison", "dead_letters", false,
             [](Script& s) {
                 s.history.application.dead_letter_topic = "dead";
                 s.history.findings.reset();
             }},
            {"no input topic", "order", false, [](Script& s) { s.history.application.input_topic.clear(); }},
            {"no output topic", "order", false, [](Script& s) { s.history.application.output_topics = {}; }},
            {"no output topic, but records that show an order", "order", true,
             [](Script& s) {
                 s.history.application.output_topics = {};
                 s.found().ordered_pairs = 1;
             }},
        };
        for (const PresenceCase& it : cases) {
            Script script;
            it.change(script);
            FOR_CASE(it.name, QCOMPARE(find_check(script, it.subject).has_value(), it.is_present));
        }
    }

    void restarts_fail_only_if_they_repeat_and_do_not_help() {
        Script start;
        start.process(0).history.application.restart = true;

        verify_check_cases(
            "alive", start,
            {
                {"three that help", warning, "3 restarts", [](Script& s) { crash_repeatedly(s, 3); }},
                {"two and a lag", warning, "2 restarts", [](Script& s) { crash_repeatedly(s, 2).lag(5); }},
                {"three and a lag", failed, "3 restarts", [](Script& s) { crash_repeatedly(s, 3).lag(5); }},
                {"three and a stall", failed, "3 restarts",
                 [](Script& s) { crash_repeatedly(s, 3).stall(); }},
                {"no command", skipped, "No command", [](Script& s) { s.history.has_command = false; }},
            });
    }

    void an_instance_may_exit_just_after_a_second_one_has_fenced_it() {
        verify_check_cases(
            "alive", Script().event(started),
            {
                {"fenced", passed, "replaced",
                 [](Script& s) { fence_write(start_second_instance(s)).exit(); }},
                {"not fenced", failed, "", [](Script& s) { start_second_instance(s).exit(); }},
                {"another error", failed, "",
                 [](Script& s) {
                     start_second_instance(s).commit(10).refused(Error::not_coordinator).exit();
                 }},
                {"the second is fenced", failed, "",
                 [](Script& s) { fence_write(start_second_instance(s).as(1)).as(0).exit(); }},
                {"fenced long before", failed, "",
                 [](Script& s) { fence_write(start_second_instance(s)).wait(40).exit(); }},
                {"no second instance", failed, "", [](Script& s) { fence_write(s).exit(); }},
                {"the second starts later", failed, "",
                 [](Script& s) { start_second_instance(fence_write(s).exit()); }},
            });
    }

    void a_frozen_instance_may_exit_when_it_finds_that_it_was_replaced() {
        verify_check_cases(
            "alive", Script().process(0).event(frozen),
            {
                {"fenced", passed, "replaced", [](Script& s) { fence_write(s.event(thawed)).exit(); }},
                {"not replaced", failed, "", [](Script& s) { s.event(thawed).exit(); }},
                {"long after it woke up", failed, "",
                 [](Script& s) { s.rebalance().event(thawed).wait(40).exit(); }},
            });
    }

    void an_instance_may_exit_just_after_its_own_transaction_has_failed() {
        Script start;
        start.transaction(api::activity::Transaction::Step::init);
        start.write(-1).refused(Error::out_of_order_sequence_number);

        verify_check_cases("alive", start,
                           {
                               {"at once", passed, "write failed", [](Script& s) { s.exit(); }},
                               {"much later", failed, "Instance 1", [](Script& s) { s.wait(40).exit(); }},
                               {"another instance", failed, "Instance 2", [](Script& s) { s.as(1).exit(); }},
                               {"a retriable error", failed, "temporary error",
                                [](Script& s) { s.refused(Error::not_enough_replicas).exit(); }},
                           });
    }

    void a_topic_without_a_spare_replica_fails_only_if_an_outage_refused_a_write() {
        Script start;
        start.history.topics["invoices"] = {2, 2};

        verify_check_cases(
            "availability", start,
            {
                {"refused", failed, "invoices-0 accepted no writes while broker 1 was down",
                 [](Script& s) { s.broker_down(5).write(-1).refused(Error::not_enough_replicas); }},
                {"accepted", warning, "invoices needs all of its replicas",
                 [](Script& s) { s.broker_down(5).write(0); }},
                {"refused after the outage", warning, "needs all",
                 [](Script& s) { s.broker_down(5).wait(10).write(-1).refused(Error::not_enough_replicas); }},
                {"refused while a disk was slow", warning, "needs all",
                 [](Script& s) {
                     s.broker_down(5).write(-1).refused(Error::not_enough_replicas).wait(10).broker_down(5);
                     s.history.faults[0].fault.kind = api::FaultKind::disk_slow;
                 }},
            });
    }

    void an_outage_does_not_block_a_topic_that_is_first_used_long_after_it() {
        Script script;
        script.history.topics["late"] = {1, 1};
        script.batch.topic = "late";
        script.broker_down(5).wait(600).write(0);

        QCOMPARE(find_check(script, "availability").value().state, warning);
    }

    void a_topic_with_one_replica_fails_if_it_is_in_use_and_its_broker_stops() {
        Script start;
        start.history.topics["invoices"] = start.history.topics["setup"] = {1, 1};

        verify_check_cases(
            "availability", start,
            {
                {"an output that is seldom written", failed, "invoices-0",
                 [](Script& s) { s.write(0).wait(60).broker_down(5); }},
                {"another topic that was written only at the start", warning, "setup needs all",
                 [](Script& s) {
                     s.batch.topic = "setup";
                     s.write(0).wait(60).broker_down(5);
                 }},
                {"another broker stops", warning, "needs all",
                 [](Script& s) { s.write(0).broker_down(5).history.requests.back().broker = 3; }},
                {"the cluster has one broker", warning, "needs all",
                 [](Script& s) { s.write(0).broker_down(5).history.requests.front().broker = 1; }},
            });
    }

    void while_the_application_works_an_input_is_lost_only_if_it_was_overtaken_and_committed() {
        Script start;
        start.process(0).lag(10).found().is_advancing = true;

        verify_check_cases(
            "delivery", start,
            {
                {"both", failed, "1 of 20 inputs are lost.", [](Script& s) { miss_overtaken_input(s, 5); }},
                {"only committed", invalid, "are still pending", [](Script& s) { s.missing(5); }},
                {"only overtaken", invalid, "are still pending",
                 [](Script& s) { miss_overtaken_input(s, 15); }},
                {"all commits precede their outputs", invalid, "are still pending",
                 [](Script& s) { miss_overtaken_input(s, 5).lag(0); }},
                {"committed after the final wait", invalid, "are still pending",
                 [](Script& s) {
                     s.history.recovery->period.end = s.now;
                     miss_overtaken_input(s.wait(1).process(10), 15);
                 }},
                {"a listed input, which has no offset", invalid, "are still pending",
                 [](Script& s) { s.found().missing = {1, {Violation()}}; }},
            });
    }

    void delivery_rests_only_on_what_the_comparison_can_show() {
        verify_check_cases(
            "delivery", Script().fetch(0).commit(10).restart(),
            {
                {"options that do not fit the records", skipped, "not compared",
                 [](Script& s) { s.missing(5).found().mismatch = Text::verbatim("No field"); }},
                {"outputs without known inputs", failed, "the lag is 10",
                 [](Script& s) { s.lag(10).history.application.input_topic.clear(); }},
                {"a count, which does not show the input that it lacks", failed, "cause is unknown",
                 [](Script& s) { s.violate(s.found().undercounted, 5); }},
                {"a count without a promise", failed, "is too low",
                 [](Script& s) {
                     s.promise(Delivery::none).history.application.count_field = "$.count";
                     s.violate(s.found().undercounted, 5);
                 }},
            });
    }

    void a_gap_in_the_history_leaves_only_causes_that_settings_prove() {
        Script start;
        start.history.gaps = {{0, 1}};

        verify_run_cases(
            start,
            {
                {"an eviction", invalid, "not recorded", [](Script& s) { poll_too_late(s); }},
                {"a duplicate that may be a retry", invalid, "not recorded",
                 [](Script& s) {
                     s.promise(Delivery::idempotent).fetch(0).write(0).unanswered().write(10).duplicated(5);
                 }},
            });

        start.batch.acks = 1;
        verify_check_cases("no_loss", start,
                           {{"acks=1", warning, "Set acks=all", [](Script& s) { s.process(0); }}});
    }

    void a_loss_of_the_cluster_shows_a_record_only_if_the_comparison_is_valid() {
        Script script;
        script.process(0).missing(5).history.losses = {{1, "invoices", 0, 3, 0}};
        VERIFY_CONTAINS(find_check(script, "no_loss").value().record, "offset 5");

        script.history.other_writer = "shipping";
        VERIFY_EMPTY(find_check(script, "no_loss").value().record);
    }

    void a_loss_in_another_topic_names_it_and_leaves_the_missing_record_to_its_own_check() {
        Script script;
        script.fetch(0).commit(10).batch.topic = "audit";
        script.write(0).restart().missing(5).history.losses = {{1, "audit", 0, 3, 0}, {1, "audit", 1, 1, 0}};

        const CheckResult loss = find_check(script, "no_loss").value();
        QCOMPARE(loss.detail.english(), "The cluster lost 4 acknowledged records of audit.");
        VERIFY_EMPTY(loss.record);

        script.batch = {.topic = "invoices", .acks = 0};
        script.write(-1).refused(kafka::ErrorCode::invalid_record).history.instances.clear();
        VERIFY_EMPTY(find_check(script, "no_loss").value().record);
    }

    void a_missing_dead_letter_fails_only_if_it_was_rejected_and_passed_over() {
        Script start;
        start.history.application.dead_letter_topic = "dead";
        start.bad_record(corrupt, 5).fetch(0).violate(start.found().dropped, 5);

        verify_check_cases(
            "dead_letters", start,
            {
                {"rejected", failed, "its input is lost",
                 [](Script& s) { fail_dead_letter(s, Error::invalid_record).commit(10); }},
                {"a retriable error", warning, "lacks 1 bad record",
                 [](Script& s) { fail_dead_letter(s, Error::not_enough_replicas).commit(10); }},
                {"an output is rejected", warning, "lacks 1 bad record",
                 [](Script& s) { s.write(-1).refused(Error::invalid_record).commit(10); }},
                {"the application stalls before it", warning, "lacks 1 bad record",
                 [](Script& s) { fail_dead_letter(s, Error::invalid_record).stall(); }},
                {"that of another partition is rejected", warning, "lacks 1 bad record",
                 [](Script& s) {
                     s.bad_record(corrupt, 5).history.bad_records.back().partition = 1;
                     fail_dead_letter(s, Error::invalid_record).commit(10);
                 }},
                {"the rejection precedes the record", warning, "lacks 1 bad record",
                 [](Script& s) {
                     fail_dead_letter(s, Error::invalid_record);
                     s.history.bad_records[0].time = s.now;
                 }},
            });
    }

    void a_good_record_may_be_a_dead_letter_only_after_a_rejected_write() {
        Script start;
        start.fetch(0).history.application.dead_letter_topic = "dead";

        verify_check_cases(
            "dead_letters", start,
            {
                {"none", passed, "", leave_unchanged},
                {"after a retriable error", warning, "has 1 good record",
                 [](Script& s) {
                     s.write(-1).refused(Error::not_enough_replicas).violate(s.found().dead_lettered, 5);
                 }},
                {"after a rejection", passed, "",
                 [](Script& s) {
                     s.write(-1).refused(Error::invalid_record).violate(s.found().dead_lettered, 5);
                 }},
            });
    }

    void one_eviction_during_a_long_throttle_is_only_a_warning() {
        verify_check_cases(
            "rebalances", Script(),
            {
                {"one", warning, "1 time", [](Script& s) { poll_too_late(throttle_write(s, 5000)); }},
                {"two", failed, "2 times",
                 [](Script& s) { poll_too_late(poll_too_late(throttle_write(s, 5000))); }},
                {"expired sessions", warning, "A quota may",
                 [](Script& s) { expire_while_throttled(expire_while_throttled(s)); }},
                {"an expired session, and a late poll long after it", failed, "max.poll.interval.ms",
                 [](Script& s) { poll_too_late(expire_while_throttled(s).wait(60)); }},
                {"a short throttle", failed, "1 time",
                 [](Script& s) { poll_too_late(throttle_write(s, 1000)); }},
                {"an earlier throttle", failed, "1 time",
                 [](Script& s) { poll_too_late(throttle_write(s, 5000).wait(60)); }},
            });
    }

    void allowed_duplicates_are_a_warning_if_committed_records_are_read_again() {
        verify_check_cases("delivery", Script().duplicated(5),
                           {
                               {"a crash before the commit", passed, "1 duplicated",
                                [](Script& s) { s.fetch(0).write(0).restart().fetch(0).write(10); }},
                               {"a seek", warning, "already been committed",
                                [](Script& s) { s.process(0).restart().fetch(0).write(10); }},
                               {"a new group of a sink with its own checkpoint", passed, "1 duplicated",
                                [](Script& s) {
                                    s.fetch_offset(-1).fetch(0).write(0).restart().group = "billing-2";
                                    s.fetch_offset(-1).fetch(0).write(10);
                                }},
                           });
    }

    void a_loss_during_a_fault_also_names_the_handler_unless_a_send_was_given_up() {
        Script script;
        script.broker_down(5).fetch(0).missing(5);
        const auto advice_of = [](Script& s) { return find_check(s, "delivery").value().advice.english(); };

        VERIFY_CONTAINS(advice_of(Script(script).write(0).commit(10)), "skips records");

        script.write(0).unanswered();
        Script retried = script;
        --retried.batch.checksum;
        VERIFY_CONTAINS(advice_of(retried.write(0).commit(10)), "skips records");
        VERIFY_NOT_CONTAINS(advice_of(script.write(0).commit(10)), "skips records");
    }

    void an_exit_after_a_transaction_has_stalled_in_an_outage_names_the_request_timeout() {
        using Step = api::activity::Transaction::Step;
        Script start;
        start.transaction(Step::init).transaction(Step::commit);

        verify_check_cases(
            "alive", start,
            {
                {"it had not begun", failed, "request.timeout.ms",
                 [](Script& s) {
                     s.broker_down(60).wait(60).transaction(Step::abort).refused(Error::invalid_txn_state);
                     s.exit();
                 }},
                {"it has timed out", failed, "request.timeout.ms",
                 [](Script& s) {
                     s.broker_down(60).wait(60).transaction(Step::abort);
                     s.refused(Error::invalid_producer_epoch).exit();
                 }},
                {"no outage", failed, "unknown",
                 [](Script& s) {
                     s.wait(60).transaction(Step::abort).refused(Error::invalid_txn_state).exit();
                 }},
                {"no stall", failed, "unknown",
                 [](Script& s) {
                     s.broker_down(60).transaction(Step::abort).refused(Error::invalid_txn_state).exit();
                 }},
                {"a temporary error", failed, "unknown",
                 [](Script& s) {
                     s.broker_down(60)
                         .wait(60)
                         .transaction(Step::abort)
                         .refused(Error::not_coordinator)
                         .exit();
                 }},
            });
    }

    void the_evictions_of_a_minute_explain_its_rebalances() {
        Script script;
        script.history.checks.max_rebalances = 1;
        poll_too_late(poll_too_late(script.wait(20)).rebalance()).rebalance().wait(60);

        const std::string advice = find_check(script, "rebalances").value().advice.english();
        VERIFY_CONTAINS(advice, "max.poll.interval.ms");
        VERIFY_NOT_CONTAINS(advice, "not proven");
    }

    void a_bad_record_explains_rebalances_before_the_evictions_that_it_causes() {
        Script script;
        script.history.checks.max_rebalances = 1;
        script.process(0).bad_record(corrupt, 15).fetch(10);
        poll_too_late(poll_too_late(script.wait(20)).rebalance()).rebalance().wait(60);

        QCOMPARE(find_check(script, "rebalances").value().record, "orders, partition 0, offset 15");
    }

    void a_check_names_the_first_bad_record() {
        Script poisoned;
        poisoned.bad_record(corrupt, 5).fetch(0).exit();
        const CheckResult alive = find_check(poisoned, "alive").value();
        QCOMPARE(alive.record, "orders, partition 0, offset 5");
        QVERIFY(!alive.story.empty());

        Script repeated;
        repeated.promise(Delivery::exactly_once).process(0).write(10).duplicated(5);
        repeated.found().duplicated.samples[0].description = Text::verbatim("order 42");
        QCOMPARE(find_check(repeated, "delivery").value().record, "order 42");
    }

    void a_lasting_denial_is_quoted_by_the_check_that_it_explains() {
        Script script;
        script.batch.acks = 1;
        VERIFY_EMPTY(lasting_denial_text(script.process(0).history).english());

        script.deny(api::RefusalCause::password_wrong).stall();
        VERIFY_STARTS_WITH(find_check(script, "delivery").value().detail.english(),
                           "The client billing fails to authenticate (password_wrong).");
        VERIFY_NOT_CONTAINS(find_check(script, "no_loss").value().detail.english(), "authenticate");
    }

    void an_exit_quotes_its_own_denial_and_not_a_later_one() {
        Script script;
        script.process(0).deny(api::RefusalCause::password_wrong).exit();
        script.wait(5).deny(api::RefusalCause::acl_missing);

        VERIFY_CONTAINS(find_check(script, "alive").value().detail.english(), "password_wrong");
    }

    void an_exit_quotes_a_denial_that_ends_after_the_restart() {
        Script script;
        script.process(0).deny(api::RefusalCause::password_wrong).restart(exited).wait(5).process(10);

        VERIFY_CONTAINS(find_check(script, "alive").value().detail.english(), "password_wrong");
    }

    void a_denied_request_is_described_with_its_resource_and_principal() {
        Script script;
        script.process(0).deny(api::RefusalCause::acl_missing);

        api::AccessRefused& denial = script.history.denials[0].event;
        denial.principal = "User:alice";
        denial.api = "Produce";
        denial.operation = api::Operation::write;
        denial.resource = api::ResourcePattern{.name = "invoices"};

        QCOMPARE(lasting_denial_text(script.history).english(),
                 "The client billing is denied Produce for 'invoices' as User:alice (acl_missing).");
    }

    void fetches_alone_do_not_show_that_the_application_works() {
        Script start;
        start.history.application = {.input_topic = "orders", .allow_no_comparison = true};
        start.history.findings.reset();
        start.history.recovery.reset();

        verify_run_cases(
            start,
            {
                {"only fetches", invalid, "Only fetches", [](Script& s) { s.fetch(0); }},
                {"no write in the last wait", invalid, "Only fetches",
                 [](Script& s) {
                     s.fetch(0).write(0);
                     s.history.waits = {{.period = {s.now, s.now + 1}}};
                 }},
                {"a write", passed, "", [](Script& s) { s.fetch(0).write(0); }},
                {"commits", passed, "", [](Script& s) { s.fetch(0).commit(10).history.recovery.emplace(); }},
                {"an output topic", passed, "",
                 [](Script& s) { s.fetch(0).history.application.output_topics = {"invoices"}; }},
                {"it need not catch up", passed, "",
                 [](Script& s) { s.fetch(0).history.checks.lag.reset(); }},
            });
    }

    void a_run_that_cannot_exclude_a_loss_passes_only_if_the_user_accepts_that() {
        verify_run_cases(
            Script().fetch(0).write(0),
            {
                {"no comparison", invalid, "Name the inputs", [](Script& s) { s.history.findings.reset(); }},
                {"only outputs", invalid, "Name the inputs",
                 [](Script& s) { s.history.application.input_topic.clear(); }},
                {"the user's own check", passed, "",
                 [](Script& s) {
                     s.history.findings.reset();
                     s.history.commands = {{.state = passed}};
                 }},
                {"no promise", passed, "", [](Script& s) { s.promise(Delivery::none); }},
                {"a count without commits", invalid, "can hide a lost one",
                 [](Script& s) { s.history.application.count_field = "$.count"; }},
                {"a count without a promise", invalid, "can hide a lost one",
                 [](Script& s) { s.promise(Delivery::none).history.application.count_field = "$.count"; }},
                {"a count with --allow-no-comparison", passed, "",
                 [](Script& s) {
                     s.history.application.count_field = "$.count";
                     s.history.application.allow_no_comparison = true;
                 }},
                {"a slow application", invalid, "too slow",
                 [](Script& s) { s.lag(10).missing(5).found().is_advancing = true; }},
            });
    }

    void a_run_that_ends_early_can_fail_a_check_but_pass_none() {
        Script script;
        script.process(0).exit().history.incomplete = Text::verbatim("Stopped");

        QCOMPARE(state_name(find_check(script, "alive").value().state), "failed");
        QCOMPARE(state_name(find_check(script, "delivery").value().state), "skipped");
        QCOMPARE(state_name(result_of(script).state), "failed");
        VERIFY_EMPTY(result_of(script).reason.english());
    }

    void a_run_lists_what_it_did_not_cover() {
        const PresenceCase cases[] = {
            {"a comparison", "other side effects", true, leave_unchanged},
            {"a limit of the comparison", "Null keys", true,
             [](Script& s) { s.found().not_covered = {Text::verbatim("Null keys")}; }},
            {"no promise", "may still drop", true, [](Script& s) { s.promise(Delivery::none); }},
            {"the user's own check", "Only your own check", true,
             [](Script& s) { s.promise(Delivery::none).history.commands = {{.state = passed}}; }},

            {"pairs of records", "order", false, leave_unchanged},
            {"no pairs", "The order of each key", true, [](Script& s) { s.found().ordered_pairs = 0; }},
            {"--ignore-order", "The order of each key", true,
             [](Script& s) { s.history.checks.order = false; }},
            {"no keys", "without a key", true, [](Script& s) { s.found().unkeyed.count = 1; }},
            {"no keys with --ignore-order", "without a key", false,
             [](Script& s) {
                 s.found().unkeyed.count = 1;
                 s.history.checks.order = false;
             }},

            {"no command", "not watched", true, [](Script& s) { s.history.has_command = false; }},
            {"one instance", "Only one copy", true, [](Script& s) { s.restart(); }},
            {"two instances", "Only one copy", false, [](Script& s) { s.history.application.instances = 2; }},
            {"a step adds an instance", "Only one copy", false, [](Script& s) { start_second_instance(s); }},
        };
        for (const PresenceCase& it : cases) {
            Script script;
            script.process(0).found().ordered_pairs = 1;
            it.change(script);

            const std::string sentences = Text::join(result_of(script).not_covered).english();
            if (it.is_present)
                FOR_CASE(it.name, VERIFY_CONTAINS(sentences, it.subject));
            else
                FOR_CASE(it.name, VERIFY_NOT_CONTAINS(sentences, it.subject));
        }
    }

    void what_was_not_covered_is_listed_once() {
        const Text sentence = Text::verbatim("Null keys were not sent.");
        Script script;
        script.history.not_covered = script.found().not_covered = {sentence};

        QCOMPARE(std::ranges::count(result_of(script).not_covered, sentence), 1);
    }
};

} // namespace verdict_checks_test

using verdict_checks_test::VerdictChecksTest;
RIPARIUM_TEST(VerdictChecksTest)
#include "verdict_checks_test.moc"
