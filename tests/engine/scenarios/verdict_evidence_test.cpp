// What counts as evidence in the history of a scenario, and how its chart shows that history.
#include "features/scenarios/verdict/evidence.h"
#include "features/scenarios/verdict/marks.h"
#include "scripted_history.h"
#include "support/test_program.h"

namespace verdict_evidence_test {

using namespace scenarios;
using judging::Evidence;
using Error = kafka::ErrorCode;
using Event = History::InstanceEvent::Kind;
using Intervention = History::Intervention::Kind;
using Txn = api::activity::Transaction::Step;
using Labels = std::vector<std::string>;

constexpr double absent = -1; ///< Stands for a time or a duration that does not exist.

/// A run of 60 s.
struct EvidenceRun : ScriptedHistory {
    EvidenceRun() { history.steps.end = history.end = 60; }

    EvidenceRun& at(double time) {
        now = time;
        return *this;
    }
    /// It is valid until the history changes.
    Evidence seen() const { return Evidence(history); }
};

template <class Result>
struct EvidenceCase {
    const char* name;
    Result expected;
    void (*script)(EvidenceRun&);
};

/// Each case continues its own copy of `start`.
template <class Result>
void verify_evidence_cases(const EvidenceRun& start, Result (*observe)(const Evidence&),
                           std::initializer_list<EvidenceCase<Result>> cases) {
    for (const EvidenceCase<Result>& it : cases) {
        EvidenceRun run = start;
        it.script(run);
        FOR_CASE(it.name, QCOMPARE(observe(run.seen()), it.expected));
    }
}

double time_of_action(const judging::SeenAction* action) {
    return action ? action->time() : absent;
}

bool has_effective_commit(const Evidence& seen) {
    return !seen.commits.empty();
}

double end_of_first_fetcher(const Evidence& seen) {
    const History::InstanceEvent* end = seen.end_of(seen.fetches.front());
    return end ? end->time : absent;
}

double longest_stall_seconds(const Evidence& seen) {
    const std::optional<judging::Stall> stall = judging::longest_stall(seen);
    return stall ? stall->seconds : absent;
}

Labels chart_labels(const EvidenceRun& run, const std::vector<CheckResult>& checks = {}) {
    Labels labels;
    for (const ChartMark& mark : judging::chart_marks(run.seen(), checks))
        labels.push_back(mark.label.english());
    return labels;
}

History::Fault link_fault(const std::string& from, const std::string& to, bool is_cut,
                          Period period = {10, 20}) {
    History::Fault fault{{.kind = api::FaultKind::link, .az = from, .to_az = to}, period.start, period.end};
    fault.fault.link.cut = is_cut;
    return fault;
}

class VerdictEvidenceTest : public QObject {
    Q_OBJECT

private slots:
    void duplicates_and_aborted_records_are_readable() {
        QVERIFY(judging::is_unreadable({.kind = BadRecordStep::Kind::corrupt}));
        QVERIFY(!judging::is_unreadable({.kind = BadRecordStep::Kind::duplicate}));
        QVERIFY(!judging::is_unreadable({.kind = BadRecordStep::Kind::aborted}));
    }

    void a_frozen_broker_or_a_killed_controller_is_no_stopped_broker() {
        using enum api::FaultKind;
        const api::NodeRef broker = api::local_node(1),
                           controller = api::local_node(api::first_controller_id);

        QVERIFY(judging::stops_broker({{.kind = node_killed, .node = broker}}));
        QVERIFY(!judging::stops_broker({{.kind = node_frozen, .node = broker}}));
        QVERIFY(!judging::stops_broker({{.kind = node_killed, .node = controller}}));
    }

    void errors_are_told_apart_by_what_they_mean_for_the_client() {
        EvidenceRun run;
        run.write(0);
        run.write(-1).refused(Error::not_enough_replicas);
        run.write(-1).refused(Error::message_too_large);
        run.write(-1).refused(Error::producer_fenced);
        const Evidence seen = run.seen();

        QCOMPARE(seen.errors.size(), 3);
        QVERIFY(!judging::is_rejected(seen.writes[1]));
        QVERIFY(judging::is_rejected(seen.writes[2]));
        QVERIFY(!judging::is_fenced(seen.writes[2]));
        QVERIFY(judging::is_fenced(seen.writes[3]));
    }

    void reads_and_commits_of_other_topics_count_only_without_an_input_topic() {
        EvidenceRun run;
        run.fetch(0).commit(10);

        run.history.application.input_topic = "payments";
        VERIFY_EMPTY(run.seen().fetches);
        VERIFY_EMPTY(run.seen().commits);

        run.history.application.input_topic.clear();
        QCOMPARE(run.seen().fetches.size(), 1);
        QCOMPARE(run.seen().commits.size(), 1);
    }

    void a_refused_offset_fetch_or_a_lookup_of_the_start_shows_no_position() {
        using api::activity::ListOffsets;
        EvidenceRun run;
        run.fetch_offset(-1).refused(Error::not_coordinator);
        run.request({ListOffsets{"orders", 0, ListOffsets::earliest, 0}});

        VERIFY_EMPTY(run.seen().offset_fetches);
        VERIFY_EMPTY(run.seen().end_lookups);
    }

    void a_commit_counts_if_it_may_have_taken_effect() {
        verify_evidence_cases(
            {}, has_effective_commit,
            {
                {"the first offset", true, [](EvidenceRun& s) { s.commit(0); }},
                {"a reset by KafkaJS", false, [](EvidenceRun& s) { s.commit(-1); }},
                {"a lost response", true, [](EvidenceRun& s) { s.commit(10).unanswered(); }},
                {"an error", false, [](EvidenceRun& s) { s.commit(10).refused(Error::not_coordinator); }},
            });
    }

    void a_transactional_commit_counts_only_if_its_transaction_commits() {
        EvidenceRun start;
        start.commit(10, api::activity::Commit::Kind::transactional);

        verify_evidence_cases(
            start, has_effective_commit,
            {
                {"it commits", true, [](EvidenceRun& s) { s.transaction(Txn::commit); }},
                {"it grows first", true,
                 [](EvidenceRun& s) { s.transaction(Txn::add).transaction(Txn::commit); }},
                {"it stays open", false, [](EvidenceRun&) {}},
                {"only the next one commits", false,
                 [](EvidenceRun& s) { s.transaction(Txn::abort).transaction(Txn::commit); }},
                {"its producer is fenced", false,
                 [](EvidenceRun& s) { s.transaction(Txn::commit).refused(Error::producer_fenced); }},
                {"another producer commits", false,
                 [](EvidenceRun& s) {
                     ++s.batch.producer_id;
                     s.transaction(Txn::commit);
                 }},
            });
    }

    void work_is_a_stored_output_or_else_a_read() {
        EvidenceRun run;
        run.at(1).fetch(0);
        run.at(2).write(-1).refused(Error::not_enough_replicas);
        run.at(3).write(0);
        run.batch.topic = "audit-log";
        run.at(4).write(0);
        QCOMPARE(run.seen().work, std::vector{3.0});

        run.history.application.output_topics.clear();
        QCOMPARE(run.seen().work, std::vector{1.0});

        run.history.application.input_topic.clear();
        QCOMPARE(run.seen().work, (std::vector{1.0, 3.0, 4.0}));
    }

    void an_input_is_traced_to_its_last_fetch_and_the_first_commit_past_it() {
        EvidenceRun run;
        run.at(1).fetch(0);
        run.at(2).commit(5);
        run.at(3).fetch(0);
        run.at(4).commit(6);
        run.at(5).commit(10);
        const Evidence seen = run.seen();

        QCOMPARE(time_of_action(seen.last_fetch({"orders", 0, 5}, 2)), 1.0);
        QCOMPARE(time_of_action(seen.last_fetch({"orders", 0, 5}, 3)), 3.0);
        QVERIFY(!seen.last_fetch({"orders", 1, 5}, 3));
        QCOMPARE(time_of_action(seen.commit_past({"orders", 0, 5})), 4.0);
    }

    void an_output_is_traced_to_the_last_write_of_its_offset() {
        EvidenceRun run;
        run.at(1).write(0);
        run.at(2).write(0);
        run.at(3).write(-1).refused(Error::not_enough_replicas);
        const Evidence seen = run.seen();

        QCOMPARE(time_of_action(seen.write_of({"invoices", 0, 0})), 2.0);
        QCOMPARE(time_of_action(seen.write_of({"invoices", 0, 9})), 2.0);
        QVERIFY(!seen.write_of({"invoices", 0, 10}));
        QVERIFY(!seen.write_of({"invoices", 1, 5}));
    }

    void failed_writes_and_joins_belong_to_one_process_and_time() {
        EvidenceRun run;
        run.at(5).write(0).unanswered();
        run.at(8).join();
        const Evidence seen = run.seen();
        const std::int32_t process = run.client.process;

        QVERIFY(seen.failed_write(process, {4, 6}));
        QVERIFY(!seen.failed_write(process, {6, 9}));
        QVERIFY(!seen.failed_write(process + 1, {4, 6}));

        QVERIFY(seen.join_after(process, 7));
        QVERIFY(!seen.join_after(process, 8));
        QVERIFY(!seen.join_after(process + 1, 7));
    }

    void a_process_ends_with_the_first_kill_sigterm_or_exit_after_its_start() {
        EvidenceRun start;
        start.at(10).fetch(0);

        verify_evidence_cases(
            start, end_of_first_fetcher,
            {
                {"a kill", 20, [](EvidenceRun& s) { s.at(20).restart().exit(); }},
                {"SIGTERM before the request", 9,
                 [](EvidenceRun& s) { s.at(9).event(Event::terminated).wait(5).event(Event::stopped); }},
                {"a kill of its predecessor", absent,
                 [](EvidenceRun& s) {
                     s.at(5).event(Event::killed);
                     s.at(10).event(Event::started);
                 }},
                {"a kill of another instance", absent,
                 [](EvidenceRun& s) { s.at(20).as(1).event(Event::killed); }},
                {"a freeze", absent,
                 [](EvidenceRun& s) { s.at(20).event(Event::frozen).event(Event::thawed); }},
            });
    }

    void only_a_rebalance_of_its_own_group_concerns_the_application() {
        EvidenceRun run;
        run.join();
        run.at(10).rebalance();
        run.group = "shipping";
        run.at(20).rebalance();

        QVERIFY(run.seen().rebalance_in({5, 15}));
        QVERIFY(!run.seen().rebalance_in({15, 25}));
        QCOMPARE(chart_labels(run), Labels{"Group billing rebalances"});
    }

    void the_longest_stall_omits_the_time_for_which_the_scenario_stopped_the_work() {
        EvidenceRun start;
        start.at(5).write(0);
        start.at(55).write(10);

        verify_evidence_cases(
            start, longest_stall_seconds,
            {
                {"no excuse", 50, [](EvidenceRun&) {}},
                {"held requests", 20,
                 [](EvidenceRun& s) { s.history.interventions = {{Intervention::held_requests, {10, 40}}}; }},
                {"held requests during a freeze", 20,
                 [](EvidenceRun& s) {
                     s.history.interventions = {{Intervention::held_requests, {10, 30}}};
                     s.at(20).event(Event::frozen);
                     s.at(40).event(Event::thawed);
                 }},
                {"a quota", 50,
                 [](EvidenceRun& s) { s.history.interventions = {{Intervention::quota, {10, 40}}}; }},
                {"a deployment", 20,
                 [](EvidenceRun& s) {
                     s.at(10).event(Event::stopped);
                     s.at(40).event(Event::started);
                 }},
                {"a freeze", 20,
                 [](EvidenceRun& s) {
                     s.at(10).event(Event::frozen);
                     s.at(40).event(Event::thawed);
                 }},
                {"a restart of another instance than the stopped one", 50,
                 [](EvidenceRun& s) {
                     s.at(10).as(1).event(Event::stopped);
                     s.at(40).as(0).restart(Event::exited);
                 }},
                {"a stop while another instance runs", 50,
                 [](EvidenceRun& s) {
                     s.history.application.instances = 2;
                     s.at(10).event(Event::stopped);
                     s.at(40).event(Event::started);
                 }},
                {"a freeze while an extra instance runs", 48,
                 [](EvidenceRun& s) {
                     s.at(10).event(Event::frozen);
                     s.at(12).as(1).event(Event::started);
                     s.at(40).as(0).event(Event::thawed);
                 }},
                {"a stop until the end", 5, [](EvidenceRun& s) { s.at(10).event(Event::stopped); }},
                {"an exit", 50,
                 [](EvidenceRun& s) {
                     s.at(10).event(Event::exited);
                     s.at(40).event(Event::started);
                 }},
                {"a kill after the other instance has exited", 20,
                 [](EvidenceRun& s) {
                     s.history.application.instances = 2;
                     s.at(8).as(1).event(Event::exited);
                     s.at(10).as(0).event(Event::killed);
                     s.at(40).event(Event::started);
                 }},
                {"overlapping kills", 45,
                 [](EvidenceRun& s) {
                     s.history.application.instances = 2;
                     s.at(10).event(Event::killed);
                     s.at(35).as(1).event(Event::killed);
                     s.at(40).as(0).event(Event::started);
                 }},
                {"requests may be missing", absent, [](EvidenceRun& s) { s.history.gaps = {{10, 40}}; }},
                {"no step ran", absent, [](EvidenceRun& s) { s.history.steps = {}; }},
            });
    }

    void the_chart_shows_the_first_of_the_longest_stalls_if_it_exceeds_a_second() {
        EvidenceRun run;
        run.at(1).write(0);
        run.at(2).write(10);
        run.history.steps.end = 3;
        VERIFY_EMPTY(chart_labels(run));

        run.at(4).write(20);
        run.history.steps.end = 6;
        QCOMPARE(chart_labels(run), Labels{"Longest stall"});

        const ChartMark stall = judging::chart_marks(run.seen(), {}).front();
        QCOMPARE(stall.start, 2.0);
        QCOMPARE(stall.end, std::optional(4.0));
    }

    void the_chart_says_when_each_instance_was_killed_during_the_steps() {
        using enum CrashStep::Moment;
        EvidenceRun run;
        run.history.steps.start = 10;
        run.history.instances = {{1, 0, Event::started},
                                 {10, 0, Event::killed, after_commit},
                                 {11, 1, Event::killed, before_commit},
                                 {12, 2, Event::killed, in_transaction},
                                 {13, 3, Event::killed, before_write},
                                 {14, 4, Event::killed}};

        const Labels expected{"Instance 1 is killed after a commit", "Instance 2 is killed before a commit",
                              "Instance 3 is killed in a transaction", "Instance 4 is killed before a write",
                              "Instance 5 is killed"};
        QCOMPARE(chart_labels(run), expected);
    }

    void a_link_that_is_cut_both_ways_at_once_has_one_mark() {
        const std::string forth = "The link from AZ a to AZ b is cut",
                          back = "The link from AZ b to AZ a is cut";
        const struct {
            const char* name;
            History::Fault second;
            Labels expected;
        } cases[] = {
            {"at once",
             link_fault("b", "a", true, {10.25, 20.25}),
             {"The link between AZ a and AZ b is cut"}},
            {"cut later", link_fault("b", "a", true, {10.5, 20}), {forth, back}},
            {"healed later", link_fault("b", "a", true, {10, 20.5}), {forth, back}},
            {"only degraded", link_fault("b", "a", false), {forth, "The link from AZ b to AZ a is degraded"}},
            {"another link", link_fault("", "a", true), {forth, "The link from the clients to AZ a is cut"}},
        };

        for (const auto& it : cases) {
            EvidenceRun run;
            run.history.faults = {link_fault("a", "b", true), it.second};
            FOR_CASE(it.name, QCOMPARE(chart_labels(run), it.expected));
        }
    }

    void the_chart_marks_a_loss_only_if_a_check_failed_because_of_one() {
        const auto labels_after = [](const EvidenceRun& run, const char* check, State state) {
            return chart_labels(run, {CheckResult{.name = check, .state = state, .time = 5}});
        };
        const Labels loss{"Records are lost"};

        EvidenceRun run;
        run.missing(5);
        QCOMPARE(labels_after(run, "no_loss", State::failed), loss);
        VERIFY_EMPTY(labels_after(run, "no_loss", State::warning));
        VERIFY_EMPTY(labels_after(run, "delivery", State::failed));

        // The commit turns the pending input into a lost one.
        run.commit(10);
        QCOMPARE(labels_after(run, "delivery", State::failed), loss);
        VERIFY_EMPTY(labels_after(run, "order", State::failed));
    }
};

} // namespace verdict_evidence_test

using verdict_evidence_test::VerdictEvidenceTest;
RIPARIUM_TEST(VerdictEvidenceTest)
#include "verdict_evidence_test.moc"
