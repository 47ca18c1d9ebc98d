// Which cause is named for an exit or a stall, and that none is named without its evidence.

#include "features/scenarios/verdict/stall_causes.h"
#include "scripted_history.h"
#include "support/test_program.h"

namespace verdict_stalls_test {

using scenarios::History;
using scenarios::judging::Cause;
using scenarios::judging::Diagnosis;
using scenarios::judging::Evidence;
using scenarios::judging::likely;
using Script = scenarios::ScriptedHistory;
using Bad = scenarios::BadRecordStep::Kind;
using Error = kafka::ErrorCode;
using Operation = api::Operation;
using Refusal = api::RefusalCause;
using Resource = api::ResourceKind;
using Txn = api::activity::Transaction::Step;
using enum Cause;

struct StallCase {
    const char* name;
    Diagnosis expected;
    void (*script)(Script&);
};

/// The input goes on until the end, unless the script has stopped it.
History history_with_input(Script& script) {
    const double input_end = script.history.steps.end;
    History history = script.finished();
    if (input_end > 0) history.steps.end = input_end;
    return history;
}

void verify_diagnosis(const Diagnosis& found, const Diagnosis& expected) {
    QCOMPARE(found.cause, expected.cause);
    QCOMPARE(found.is_certain, expected.is_certain);
    QCOMPARE(found.topic, expected.topic);
}

/// The first instance exits at the end of each script.
void verify_exits(std::initializer_list<StallCase> cases) {
    for (const StallCase& it : cases) {
        Script script;
        it.script(script);
        const double time = script.now;
        const History history = history_with_input(script.as(0).exit());

        const Diagnosis found = scenarios::judging::cause_of_exit(Evidence(history), 0, time);
        FOR_CASE(it.name, verify_diagnosis(found, it.expected));
    }
}

/// Each script runs during a wait that times out after 60 s.
void verify_stalls(std::initializer_list<StallCase> cases) {
    for (const StallCase& it : cases) {
        Script script;
        script.history.waits.push_back({.period = {0, 60}, .timed_out = true});
        it.script(script);
        script.now = 60;
        const History history = history_with_input(script);

        const Diagnosis found = scenarios::judging::cause_of_stall(Evidence(history), history.waits[0]);
        FOR_CASE(it.name, verify_diagnosis(found, it.expected));
    }
}

Script& at_second(double time, Script& s) {
    s.now = time;
    return s;
}

Script& deny_request(Script& s, Operation operation, Resource resource, std::string client_id = "billing") {
    api::AccessRefused& denial =
        s.deny(Refusal::acl_missing, std::move(client_id)).history.denials.back().event;
    denial.operation = operation;
    denial.resource.emplace().kind = resource;
    denial.process = s.client.process;
    return s;
}

/// Then its fetches count as its work.
Script& without_output_topic(Script& s) {
    s.history.application.output_topics.clear();
    return s;
}

Script& init_producer(Script& s, int instance, std::string transactional_id) {
    return s.as(instance).request({api::activity::Transaction{Txn::init, std::move(transactional_id)}});
}

Script& fence_producer(Script& s) {
    return s.as(0).transaction(Txn::commit).refused(Error::producer_fenced);
}

Script& refuse_write(Script& s, History::Topic settings, Error error = Error::not_enough_replicas) {
    s.history.topics["invoices"] = settings;
    return s.write(-1).refused(error);
}

Script& fetch_out_of_range(Script& s) {
    return s.fetch(10).refused(Error::offset_out_of_range);
}

Script& fetch_second_partition(Script& s) {
    return s.request({api::activity::Fetch{"orders", 1, 0, 10}});
}

Script& fail_commit(Script& s) {
    return s.commit(10).refused(Error::illegal_generation);
}

Script& fail_heartbeat(Script& s, Error error) {
    return s.request({api::activity::Membership{Script::MemberStep::heartbeat, s.group, s.member()}, error});
}

Script& add_partition(Script& s) {
    s.history.interventions.push_back({History::Intervention::Kind::added_partitions, {s.now, s.now}, 1});
    return s.wait();
}

/// The first instance has stopped, and the second works until the end of the wait.
void go_on_without_it(Script& s) {
    s.history.waits[0].stopped_instance = 0;
    at_second(55, s).as(1).process(10);
}

/// A corrupt record is written at 1 s, and then a tombstone. Both are fetched, and neither is committed.
Script& fetch_two_bad_records(Script& s) {
    return at_second(1, s.process(0)).bad_record(Bad::corrupt, 12).bad_record(Bad::tombstone, 15).fetch(10);
}

/// A corrupt record is fetched at 1 s and committed at once. No work follows in the next ten seconds.
Script& commit_bad_record(Script& s) {
    return at_second(1, s.bad_record(Bad::corrupt, 5)).process(0).wait(10);
}

class VerdictStallsTest : public QObject {
    Q_OBJECT

private slots:
    void a_bad_record_is_blamed_only_if_the_application_did_not_get_past_it() {
        verify_exits({
            {"a duplicate is readable", {}, [](Script& s) { s.bad_record(Bad::duplicate, 5).fetch(0); }},
            {"never fetched", {}, [](Script& s) { s.bad_record(Bad::corrupt, 15).process(0); }},
            {"uncommitted, although other work goes on",
             {poison_record},
             [](Script& s) { s.process(0).bad_record(Bad::corrupt, 15).fetch(10).wait(5).write(10); }},
            {"committed long ago", {}, [](Script& s) { commit_bad_record(s).wait(30).process(10); }},
            {"committed as it exits",
             {},
             [](Script& s) {
                 s.bad_record(Bad::corrupt, 5).fetch(0).wait(5).write(0);
                 at_second(6, s).commit(10).now = 6;
             }},
            {"committed just before it exits", likely(poison_record),
             [](Script& s) { s.bad_record(Bad::corrupt, 5).process(0); }},
            {"committed just before it is denied",
             {denied_request},
             [](Script& s) {
                 deny_request(s.bad_record(Bad::corrupt, 5).process(0), Operation::write, Resource::topic);
             }},
            {"no commits, just before it is denied",
             {denied_request},
             [](Script& s) {
                 deny_request(s.bad_record(Bad::corrupt, 5).fetch(0), Operation::write, Resource::topic);
             }},
            {"committed, and later inputs get no output", likely(poison_record),
             [](Script& s) { commit_bad_record(s).history.steps.end = 4; }},
            {"committed among the last inputs",
             {},
             [](Script& s) { commit_bad_record(s).history.steps.end = 2; }},
        });
    }

    void the_later_of_two_bad_records_is_blamed_unless_the_first_is_overdue() {
        verify_exits({
            {"at once", {tombstone}, [](Script& s) { fetch_two_bad_records(s); }},
            {"after 30 s", {tombstone}, [](Script& s) { fetch_two_bad_records(s).now = 31; }},
            {"after 40 s", {poison_record}, [](Script& s) { fetch_two_bad_records(s).now = 41; }},
        });
    }

    void a_denied_request_is_no_temporary_error() {
        verify_exits({
            {"after a successful write",
             {},
             [](Script& s) { s.write(0).write(-1).refused(Error::topic_authorization_failed); }},
            {"a commit",
             {},
             [](Script& s) { s.process(0).commit(20).refused(Error::group_authorization_failed); }},
        });
    }

    void a_denial_counts_only_if_it_blocks_the_records_of_the_application() {
        verify_stalls({
            {"a read",
             {denied_request},
             [](Script& s) { deny_request(s.process(0), Operation::read, Resource::topic); }},
            {"an admin request",
             {},
             [](Script& s) { deny_request(s.process(0), Operation::describe_configs, Resource::topic); }},
            {"another client in its process",
             {},
             [](Script& s) { deny_request(s.process(0), Operation::write, Resource::topic, "metrics"); }},
            {"a login before any work", {refused_login}, [](Script& s) { s.deny(Refusal::password_wrong); }},
            {"a login after its session has expired",
             {refused_login},
             [](Script& s) { s.process(0).deny(Refusal::login_expired).deny(Refusal::iam_refused); }},
        });
    }

    void nothing_that_happens_long_after_an_exit_explains_it() {
        Script denied, evicted;
        deny_request(denied.process(0).restart(Script::Event::exited).wait(100), Operation::write,
                     Resource::topic);
        evicted.process(0).exit().as(1).wait(100).process(10).wait(10);
        evicted.rebalance(api::GroupCause::session_timeout).join();

        for (const History& history : {denied.finished(), evicted.finished()})
            verify_diagnosis(scenarios::judging::cause_of_exit(Evidence(history), 0, 0.3), {});
    }

    void a_denial_lasts_until_the_same_kind_of_request_succeeds() {
        verify_stalls({
            {"a commit, and then only writes",
             {denied_request},
             [](Script& s) { deny_request(s.process(0), Operation::read, Resource::group).write(10); }},
            {"a commit, and then a commit",
             {},
             [](Script& s) { deny_request(s.process(0), Operation::read, Resource::group).process(10); }},
            {"a write, and then only fetches",
             {denied_request},
             [](Script& s) {
                 deny_request(without_output_topic(s).fetch(0), Operation::write, Resource::topic).fetch(10);
             }},
            {"a write, and then a failed write",
             {denied_request},
             [](Script& s) {
                 deny_request(s.process(0), Operation::write, Resource::topic).write(10).unanswered();
             }},
            {"a write to one of two topics in a request",
             {denied_request},
             [](Script& s) {
                 at_second(1, s).write(0);
                 deny_request(at_second(1, s), Operation::write, Resource::topic);
             }},
            {"a write, and then a write",
             {},
             [](Script& s) { deny_request(s.process(0), Operation::write, Resource::topic).write(10); }},
            {"a read, and then a fetch",
             {},
             [](Script& s) {
                 deny_request(without_output_topic(s), Operation::read, Resource::topic).fetch(0);
             }},
        });
    }

    void a_shared_instance_id_is_named_after_a_recent_fencing() {
        verify_stalls({
            {"in any instance",
             {shared_instance_id},
             [](Script& s) { s.as(1).join().refused(Error::unreleased_instance_id); }},
        });
        verify_exits({
            {"followed by another error",
             {shared_instance_id},
             [](Script& s) { fail_commit(s.join().refused(Error::fenced_instance_id)); }},
            {"long ago", {}, [](Script& s) { s.join().refused(Error::fenced_instance_id).wait(20); }},
            {"in another instance", {}, [](Script& s) { s.as(1).join().refused(Error::fenced_instance_id); }},
        });
    }

    void a_shared_transactional_id_needs_another_process_that_took_it_over() {
        verify_exits({
            {"the same ID",
             {shared_transactional_id},
             [](Script& s) { fence_producer(init_producer(s.transaction(Txn::init), 1, "billing")); }},
            {"the same ID at the moment of the fencing",
             {shared_transactional_id},
             [](Script& s) {
                 init_producer(at_second(1, s.transaction(Txn::init)), 1, "billing");
                 fence_producer(at_second(1, s));
             }},
            {"the same ID after the fencing",
             {},
             [](Script& s) { init_producer(fence_producer(s.transaction(Txn::init)), 1, "billing"); }},
            {"another ID",
             {},
             [](Script& s) { fence_producer(init_producer(s.transaction(Txn::init), 1, "billing-2")); }},
            {"two producers that are only idempotent",
             {},
             [](Script& s) { fence_producer(init_producer(init_producer(s, 0, ""), 1, "")); }},
        });
    }

    void one_bootstrap_address_needs_an_outage_in_which_it_reached_no_broker() {
        verify_exits({
            {"a start in an outage", likely(one_bootstrap_address),
             [](Script& s) { s.process(0).broker_down(5).restart(); }},
            {"a start that reaches a broker", {}, [](Script& s) { s.broker_down(5).restart().join(); }},
            {"a start after the outage", {}, [](Script& s) { s.broker_down(5).wait(10).restart(); }},
        });
        verify_stalls({
            {"disconnected in an outage", likely(one_bootstrap_address),
             [](Script& s) { s.process(0).broker_down(90).history.waits[0].is_connected = false; }},
            {"connected in an outage", {}, [](Script& s) { s.process(0).broker_down(90); }},
        });
    }

    void a_topic_is_blamed_for_a_refused_write_only_if_it_has_no_spare_replica() {
        verify_exits({
            {"two of two replicas",
             {no_spare_replica, {}, "invoices"},
             [](Script& s) { refuse_write(s, {2, 2}); }},
            {"long ago", {}, [](Script& s) { refuse_write(s, {2, 2}).wait(20); }},
            {"two of three replicas", likely(fatal_temporary_error),
             [](Script& s) { refuse_write(s, {3, 2}); }},
            {"another error", likely(fatal_temporary_error),
             [](Script& s) { refuse_write(s, {2, 2}, Error::not_leader_or_follower); }},
            {"unknown settings", likely(fatal_temporary_error), [](Script& s) { refuse_write(s, {}); }},
            {"an unknown topic", likely(fatal_temporary_error),
             [](Script& s) { refuse_write(s, {2, 2}).history.topics.clear(); }},
        });
    }

    void an_offset_out_of_range_is_fatal_unless_its_partition_is_read_again() {
        verify_exits({
            {"only earlier fetches", {fatal_out_of_range}, [](Script& s) { fetch_out_of_range(s.fetch(0)); }},
            {"a later fetch of another partition",
             {fatal_out_of_range},
             [](Script& s) { fetch_second_partition(fetch_out_of_range(s)); }},
            {"a reset", {}, [](Script& s) { fetch_out_of_range(s).fetch(20); }},
            {"long ago", {}, [](Script& s) { fetch_out_of_range(s).wait(20); }},
            {"another error", {}, [](Script& s) { s.fetch(0).refused(Error::not_leader_or_follower); }},
        });
    }

    void an_exit_is_put_down_to_the_last_request_that_failed() {
        verify_exits({
            {"a write, and then a commit", likely(fatal_commit_error),
             [](Script& s) { fail_commit(s.write(0).unanswered()); }},
            {"a commit, and then a write", likely(fatal_temporary_error),
             [](Script& s) { fail_commit(s).write(0).unanswered(); }},
            {"a commit long ago", {}, [](Script& s) { fail_commit(s).wait(20); }},
            {"a commit of another instance", {}, [](Script& s) { fail_commit(s.as(1)); }},
            {"a commit in a transaction that is still open",
             {},
             [](Script& s) {
                 s.transaction(Txn::init).commit(10, api::activity::Commit::Kind::transactional);
             }},
        });
    }

    void an_exit_is_put_down_to_a_rebalance_only_if_it_was_just_announced() {
        verify_exits({
            {"without a join", likely(no_rejoin),
             [](Script& s) { fail_heartbeat(s, Error::rebalance_in_progress); }},
            {"with a join", likely(fatal_commit_error),
             [](Script& s) { fail_heartbeat(s, Error::rebalance_in_progress).join(); }},
            {"long ago", {}, [](Script& s) { fail_heartbeat(s, Error::rebalance_in_progress).wait(20); }},
            {"another error", {}, [](Script& s) { fail_heartbeat(s, Error::not_coordinator); }},
        });
    }

    void a_stall_is_put_down_to_an_eviction_from_the_group() {
        verify_stalls({
            {"an expired session",
             {missed_heartbeats},
             [](Script& s) { s.process(0).wait(10).rebalance(api::GroupCause::session_timeout).join(); }},
        });
    }

    void an_eviction_explains_an_exit_until_the_consumer_has_joined_again() {
        verify_exits({
            {"just before", {poll_interval_exceeded}, [](Script& s) { s.wait(10).leave().join(); }},
            {"long before", {}, [](Script& s) { s.wait(10).leave().join().wait(100).process(0); }},
            {"long before, with a handler that blocks until its commit fails",
             {missed_heartbeats},
             [](Script& s) {
                 s.process(0).wait(10).rebalance(api::GroupCause::session_timeout).wait(30);
                 s.commit(20).refused(Error::unknown_member_id).join();
             }},
            {"long before a failed commit", likely(fatal_commit_error),
             [](Script& s) {
                 s.wait(10).leave().join().wait(100).commit(10).refused(Error::illegal_generation);
             }},
        });
    }

    void an_old_eviction_does_not_explain_why_an_application_is_slow() {
        Script script;
        const History history = script.wait(10).leave().join().wait(100).process(0).finished();
        const History::Wait wait{.period = {history.end - 60, history.end}, .timed_out = true};
        verify_diagnosis(scenarios::judging::cause_of_stall(Evidence(history), wait), {too_slow});
    }

    void fencing_outranks_a_denial_that_the_application_may_tolerate() {
        verify_exits({
            {"of another group",
             {shared_instance_id},
             [](Script& s) {
                 deny_request(s.process(0), Operation::describe, Resource::group);
                 s.join().refused(Error::fenced_instance_id);
             }},
        });
    }

    void an_application_is_too_slow_only_if_it_advances_in_the_second_half_of_the_wait() {
        verify_stalls({
            {"a late commit", {too_slow}, [](Script& s) { s.process(0).wait(50).process(10); }},
            {"a commit at half time", {}, [](Script& s) { at_second(30, s.fetch(0)).commit(10); }},
            {"a repeated commit", {}, [](Script& s) { s.process(0).wait(50).commit(10); }},
            {"a late write without commits", {too_slow}, [](Script& s) { s.fetch(0).wait(50).write(0); }},
            {"a late commit before a bad record",
             {too_slow},
             [](Script& s) { fetch_two_bad_records(s).wait(50).commit(11); }},
            {"a late commit in another partition than the bad record",
             {poison_record},
             [](Script& s) {
                 fetch_two_bad_records(s).wait(50).request({api::activity::Commit{s.group, "orders", 1, 10}});
             }},
        });
    }

    void an_instance_that_has_stopped_beside_a_working_one_is_not_slow() {
        verify_stalls({
            {"its commit failed", likely(fatal_commit_error),
             [](Script& s) { go_on_without_it(fail_commit(s.fetch(0).write(0))); }},
            {"it was removed from its group", likely(no_rejoin),
             [](Script& s) { go_on_without_it(fail_heartbeat(s.process(0), Error::unknown_member_id)); }},
            {"it rejoined, and then stopped",
             {},
             [](Script& s) {
                 go_on_without_it(fail_heartbeat(s.process(0), Error::unknown_member_id).join());
             }},
            {"nothing explains it", {}, [](Script& s) { go_on_without_it(s.process(0)); }},
        });
    }

    void an_unread_partition_is_named_only_if_the_others_are_read() {
        verify_stalls({
            {"an added partition is ignored", likely(unread_partition),
             [](Script& s) { add_partition(s.process(0)).process(10); }},
            {"the others are first read after it was added", likely(unread_partition),
             [](Script& s) { add_partition(s).wait(50).process(0); }},
            {"an added partition is read",
             {},
             [](Script& s) { fetch_second_partition(add_partition(s.process(0))).write(10); }},
            {"all work ends before it is added", {}, [](Script& s) { add_partition(s.process(0)); }},
            {"a partition is added, and none is read", {}, [](Script& s) { add_partition(s).write(0); }},
            {"inputs are missing in an unread partition", likely(unread_partition),
             [](Script& s) { fetch_second_partition(s).missing(5); }},
            {"inputs are missing in a read partition", {}, [](Script& s) { s.process(0).missing(15); }},
            {"inputs are missing, and no partition is read", {}, [](Script& s) { s.missing(5); }},
            {"a missing input has no partition",
             {},
             [](Script& s) { s.process(0).found().missing = {1, {scenarios::Violation()}}; }},
        });
    }
};

} // namespace verdict_stalls_test

using verdict_stalls_test::VerdictStallsTest;
RIPARIUM_TEST(VerdictStallsTest)
#include "verdict_stalls_test.moc"
