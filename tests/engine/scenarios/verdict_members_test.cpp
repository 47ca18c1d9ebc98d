// Which rebalances, evictions and departures of group members are held against an application.
#include "features/scenarios/verdict/members.h"
#include "scripted_history.h"
#include "support/test_program.h"

namespace verdict_members_test {

using namespace scenarios;
using judging::Cause;
using judging::Evidence;
using Event = History::InstanceEvent::Kind;
using Intervention = History::Intervention::Kind;
using MemberRequest = api::activity::Membership;

constexpr auto java_poll_reason = "consumer poll timeout has expired.";
constexpr auto java_close_reason = "the consumer is being closed";

/// A run of 100 s. Its consumer has a session timeout of 6 s and a poll interval of 8 s.
struct MemberRun : ScriptedHistory {
    MemberRun() { history.steps.end = history.end = 100; }

    MemberRun& at(double time) {
        now = time;
        return *this;
    }
    MemberRequest& last_membership() {
        return std::get<MemberRequest>(history.requests.back().actions[0].body);
    }
    ScriptedHistory& heartbeat() { return request({MemberRequest{MemberStep::heartbeat, group, member()}}); }
    void expire() { rebalance(api::GroupCause::session_timeout); }
    void intervene(Intervention kind) { history.interventions.push_back({kind, {now, now + 1}}); }
    void throttled_fetch(int throttle_ms) { fetch(0).history.requests.back().throttle_ms = throttle_ms; }
    void hide_instances() {
        for (History::Request& it : history.requests) it.instance.reset();
    }
    void use_library(const std::string& software) {
        for (History::Request& it : history.requests) it.client.software = software;
    }
};

template <class Result>
struct MemberCase {
    const char* name;
    Result expected;
    void (*script)(MemberRun&);
};

/// Each case continues its own copy of `start`.
template <class Result>
void verify_member_cases(const MemberRun& start, Result (*observe)(const Evidence&),
                         std::initializer_list<MemberCase<Result>> cases) {
    for (const MemberCase<Result>& it : cases) {
        MemberRun run = start;
        it.script(run);
        FOR_CASE(it.name, QCOMPARE(observe(Evidence(run.history)), it.expected));
    }
}

enum class Finding { none, likely, certain };

bool has_unforced_rebalance(const Evidence& seen) {
    return !judging::unforced_rebalances(seen).empty();
}

Cause eviction_cause(const Evidence& seen) {
    return judging::find_eviction_in(seen, {0, seen.history.end}).cause;
}

Finding fatal_eviction_at_50(const Evidence& seen) {
    const judging::Diagnosis diagnosis = judging::find_fatal_eviction(seen, 0, 50);
    if (!diagnosis) return Finding::none;
    return diagnosis.is_certain ? Finding::certain : Finding::likely;
}

Finding vanished_member(const Evidence& seen) {
    const auto vanished = judging::find_vanished_member(seen);
    if (!vanished) return Finding::none;
    return vanished->is_certain ? Finding::certain : Finding::likely;
}

double last_sign_of_life(const Evidence& seen) {
    const auto vanished = judging::find_vanished_member(seen);
    return vanished ? vanished->last_action.time() : -1;
}

bool stops_without_leave(const Evidence& seen) {
    return judging::find_stop_without_leave(seen) != nullptr;
}

void leave_and_rejoin(MemberRun& s, int poll_interval_ms, const std::string& reason = {}) {
    s.at(40).leave();
    s.last_membership().reason = reason;

    s.at(41).join();
    s.last_membership().rebalance_timeout_ms = poll_interval_ms;
}

class VerdictMembersTest : public QObject {
    Q_OBJECT

private slots:
    void a_rebalance_counts_unless_the_scenario_forced_it() {
        MemberRun start;
        start.at(1).join();
        start.at(50).rebalance();

        verify_member_cases(
            start, has_unforced_rebalance,
            {
                {"no reason", true, [](MemberRun&) {}},
                {"another application's group", false,
                 [](MemberRun& s) { s.history.rebalances[0].event.group = "shipping"; }},
                {"before the first step", false, [](MemberRun& s) { s.history.steps.start = 60; }},
                {"with the first step", true, [](MemberRun& s) { s.history.steps.start = 50; }},
                {"a recent start", false, [](MemberRun& s) { s.at(40).event(Event::started); }},
                {"a start long ago", true, [](MemberRun& s) { s.at(20).event(Event::started); }},
                {"a start just before a long rebalance", false,
                 [](MemberRun& s) {
                     s.at(20).event(Event::started).history.rebalances[0].event.pause_ms = 25'000;
                 }},
                {"a start before the steps", true,
                 [](MemberRun& s) { s.at(40).event(Event::started).history.steps.start = 45; }},
                {"a start as the first step", false,
                 [](MemberRun& s) { s.at(40).event(Event::started).history.steps.start = 40; }},
                {"new partitions", false,
                 [](MemberRun& s) { s.at(45).intervene(Intervention::added_partitions); }},
                {"new partitions long ago", true,
                 [](MemberRun& s) { s.at(10).intervene(Intervention::added_partitions); }},
                {"a quota", true, [](MemberRun& s) { s.at(45).intervene(Intervention::quota); }},
            });
    }

    void a_leave_and_a_rejoin_can_show_an_exceeded_poll_interval() {
        constexpr Cause exceeded = Cause::poll_interval_exceeded, none = Cause::unknown;
        MemberRun start;
        start.at(1).join();

        verify_member_cases(
            start, eviction_cause,
            {
                {"the interval has passed", exceeded, [](MemberRun& s) { leave_and_rejoin(s, 30'000); }},
                {"it is longer than the run", none, [](MemberRun& s) { leave_and_rejoin(s, 300'000); }},
                {"it is not sent", none, [](MemberRun& s) { leave_and_rejoin(s, -1); }},
                {"it is zero", none, [](MemberRun& s) { leave_and_rejoin(s, 0); }},
                {"a join within it", none,
                 [](MemberRun& s) {
                     s.at(35).join();
                     leave_and_rejoin(s, 8000);
                 }},
                {"the client says so", exceeded,
                 [](MemberRun& s) { leave_and_rejoin(s, 300'000, java_poll_reason); }},
                {"it gives another reason", none,
                 [](MemberRun& s) { leave_and_rejoin(s, 8000, java_close_reason); }},
                {"a library without a poll interval", none,
                 [](MemberRun& s) {
                     leave_and_rejoin(s, 8000);
                     s.use_library("kafkajs");
                 }},
                {"an unknown library with a short timeout", exceeded,
                 [](MemberRun& s) {
                     leave_and_rejoin(s, 8000);
                     s.use_library("");
                 }},
                {"an unknown library with a default timeout", none,
                 [](MemberRun& s) {
                     leave_and_rejoin(s, 30'000);
                     s.use_library("");
                 }},
                {"a broker was down", none,
                 [](MemberRun& s) {
                     s.at(30).broker_down(5);
                     leave_and_rejoin(s, 8000);
                 }},
            });
    }

    void an_expired_session_is_an_eviction_if_the_same_process_rejoins() {
        constexpr Cause missed = Cause::missed_heartbeats, none = Cause::unknown;
        MemberRun start;
        start.at(1).commit(10);
        start.at(40).expire();
        start.at(41).join();

        verify_member_cases(
            start, eviction_cause,
            {
                {"the same process", missed, [](MemberRun&) {}},
                {"another process", none,
                 [](MemberRun& s) { s.history.requests.back().client.process = 200; }},
                {"unknown processes", none,
                 [](MemberRun& s) {
                     for (History::Request& it : s.history.requests) it.client.process = 0;
                 }},
                {"another application's member", none,
                 [](MemberRun& s) { s.history.rebalances[0].event.members[0].member = "shipping-1"; }},
                {"throttled for a third of the session", missed,
                 [](MemberRun& s) { s.at(35).throttled_fetch(2000); }},
                {"throttled for longer", none, [](MemberRun& s) { s.at(35).throttled_fetch(3000); }},
            });
    }

    void a_consumer_that_leaves_for_good_but_keeps_working_was_evicted() {
        using enum Finding;
        MemberRun start;
        start.at(1).join();
        start.at(40).leave();

        verify_member_cases(
            start, fatal_eviction_at_50,
            {
                {"no more work", none, [](MemberRun&) {}},
                {"a write while it closes", none, [](MemberRun& s) { s.at(41).write(0); }},
                {"a write after two seconds", likely, [](MemberRun& s) { s.at(42).write(0); }},
                {"a late exit without writes", likely, [](MemberRun& s) { s.at(50).exit(); }},
                {"the client says so", certain,
                 [](MemberRun& s) { s.last_membership().reason = java_poll_reason; }},
                {"it gives another reason", none,
                 [](MemberRun& s) {
                     s.last_membership().reason = java_close_reason;
                     s.at(45).write(0);
                 }},
                {"a library without a poll interval", none,
                 [](MemberRun& s) {
                     s.at(45).write(0);
                     s.use_library("kafkajs");
                 }},
                {"it rejoins", none, [](MemberRun& s) { s.at(45).write(0).join(); }},
                {"its process was replaced", none, [](MemberRun& s) { s.at(45).write(0).restart(); }},
                {"a broker was down", none, [](MemberRun& s) { s.at(30).broker_down(5).wait(15).write(0); }},
                {"another instance leaves", likely, [](MemberRun& s) { s.at(45).write(0).as(1).leave(); }},
                {"its successor leaves later", likely,
                 [](MemberRun& s) { s.at(50).restart(Event::exited).leave(); }},
            });
    }

    void a_fatal_eviction_needs_a_leave_of_the_instance_in_question() {
        MemberRun run;
        run.as(1).join().wait(10).write(0);
        QVERIFY(!judging::find_fatal_eviction(Evidence(run.history), 1, 40));

        run.at(40).leave();
        run.last_membership().reason = java_poll_reason;
        const Evidence seen(run.history);
        QCOMPARE(judging::find_fatal_eviction(seen, 1, 40).cause, Cause::poll_interval_exceeded);
        QCOMPARE(judging::find_fatal_eviction(seen, {}, 40).cause, Cause::poll_interval_exceeded);
        QVERIFY(!judging::find_fatal_eviction(seen, 0, 40));
    }

    void a_member_has_vanished_if_nothing_explains_its_absence() {
        using enum Finding;
        MemberRun start;
        start.at(1).join();
        start.at(30).expire();

        verify_member_cases(
            start, vanished_member,
            {
                {"no explanation", certain, [](MemberRun&) {}},
                {"it rejoins", none, [](MemberRun& s) { s.at(35).join(); }},
                {"it was killed", none, [](MemberRun& s) { s.at(20).event(Event::killed); }},
                {"it was frozen", none, [](MemberRun& s) { s.at(20).event(Event::frozen); }},
                {"it is frozen later", certain, [](MemberRun& s) { s.at(50).event(Event::frozen); }},
                {"another instance was frozen", certain,
                 [](MemberRun& s) { s.at(20).as(1).event(Event::frozen); }},
                {"its instance is unknown", certain, [](MemberRun& s) { s.hide_instances(); }},
                {"its instance may be the killed one", none,
                 [](MemberRun& s) {
                     s.at(20).event(Event::killed);
                     s.hide_instances();
                 }},
                {"a new process joins", likely, [](MemberRun& s) { s.at(35).as(1).join(); }},
                {"a process that started with it rejoins", certain,
                 [](MemberRun& s) { s.at(1).as(1).join().wait(35).join(); }},
                {"a broker refuses connections", certain, [](MemberRun& s) { s.at(20).broker_down(5); }},
                {"an AZ drops packets", likely,
                 [](MemberRun& s) { s.history.faults = {{{.kind = api::FaultKind::az_cut}, 20, 25}}; }},
                {"the run ends 30 s after its last request", likely,
                 [](MemberRun& s) { s.history.steps.end = s.history.end = 31; }},
            });
    }

    void a_freeze_does_not_excuse_a_member_that_vanishes_long_after_it() {
        using enum Finding;
        MemberRun start;
        start.at(1).join();
        start.at(2).event(Event::frozen);
        start.at(25).join();
        start.at(30).expire();

        verify_member_cases(
            start, vanished_member,
            {
                {"an early thaw", certain, [](MemberRun& s) { s.at(4).event(Event::thawed); }},
                {"a recent thaw", none, [](MemberRun& s) { s.at(24).event(Event::thawed); }},
            });
    }

    void a_consumer_may_close_itself_when_the_input_ends() {
        using enum Finding;
        MemberRun start;
        start.history.steps.end = 50;
        start.at(1).join();

        verify_member_cases(start, vanished_member,
                            {
                                {"it leaves 5 s before", none,
                                 [](MemberRun& s) { s.at(45).leave().rebalance(api::GroupCause::left); }},
                                {"it leaves earlier", certain,
                                 [](MemberRun& s) { s.at(44).leave().rebalance(api::GroupCause::left); }},
                                {"it ends without leaving", certain,
                                 [](MemberRun& s) {
                                     s.at(49).heartbeat();
                                     s.at(55).expire();
                                 }},
                            });
    }

    void a_vanished_member_is_dated_by_its_last_request() {
        MemberRun start;
        start.at(5).join();
        start.at(30).expire();

        verify_member_cases(
            start, last_sign_of_life,
            {
                {"a later commit", 9, [](MemberRun& s) { s.at(9).commit(10); }},
                {"an earlier commit", 5, [](MemberRun& s) { s.at(2).commit(10); }},
                {"a later fetch", 9, [](MemberRun& s) { s.at(9).fetch(0); }},
                {"an earlier fetch", 5, [](MemberRun& s) { s.at(2).fetch(0); }},
                {"the requests of another member", 5, [](MemberRun& s) { s.at(9).as(1).process(0); }},
                {"a leave that ends the rebalance", 30, [](MemberRun& s) { s.at(30).leave(); }},
            });
    }

    void a_member_must_leave_its_group_after_sigterm() {
        MemberRun start;
        start.at(40).event(Event::terminated);
        start.at(42).event(Event::stopped);
        start.at(5).join();

        verify_member_cases(
            start, stops_without_leave,
            {
                {"no leave", true, [](MemberRun&) {}},
                {"a leave", false, [](MemberRun& s) { s.at(41).leave(); }},
                {"a leave under another member ID", false,
                 [](MemberRun& s) {
                     s.at(41).leave();
                     s.last_membership().member = "assigned-by-the-broker";
                 }},
                {"a leave from an unknown process", false,
                 [](MemberRun& s) { s.at(41).leave().history.requests.back().client.process = 0; }},
                {"a leave before its join", true, [](MemberRun& s) { s.at(2).leave(); }},
                {"another instance joins and leaves", true,
                 [](MemberRun& s) { s.at(20).as(1).join().leave(); }},
                {"a refused heartbeat", true,
                 [](MemberRun& s) { s.at(39).heartbeat().refused(kafka::ErrorCode::rebalance_in_progress); }},
                {"a refused join", false, [](MemberRun& s) { s.refused(kafka::ErrorCode::not_coordinator); }},
                {"a join that SIGTERM interrupts", true, [](MemberRun& s) { s.at(40).join().unanswered(); }},
                {"a static member", false,
                 [](MemberRun& s) { s.last_membership().instance_id = "billing-1"; }},
                {"Kafka Streams", false,
                 [](MemberRun& s) {
                     s.history.requests.back().client.id = "billing-StreamThread-1-consumer";
                 }},
                {"only another instance has stopped", false,
                 [](MemberRun& s) { s.history.instances.back().instance = 1; }},
                {"a broker fails while it stops", false, [](MemberRun& s) { s.at(41).broker_down(5); }},
                {"a broker failed long ago", true, [](MemberRun& s) { s.at(10).broker_down(5); }},
                {"requests may be missing", false, [](MemberRun& s) { s.history.gaps = {{40, 42}}; }},
            });
    }
};

} // namespace verdict_members_test

using verdict_members_test::VerdictMembersTest;
RIPARIUM_TEST(VerdictMembersTest)
#include "verdict_members_test.moc"
