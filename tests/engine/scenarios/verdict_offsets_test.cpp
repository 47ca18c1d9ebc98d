// Which mistake with offsets is named for a history, and that none is named without its evidence.

#include "features/scenarios/verdict/offset_causes.h"
#include "scripted_history.h"
#include "support/test_program.h"

namespace verdict_offsets_test {

using scenarios::History;
using scenarios::judging::Cause;
using scenarios::judging::cause_of_any_jump;
using scenarios::judging::cause_of_stale_offsets;
using scenarios::judging::Diagnosis;
using scenarios::judging::Evidence;
using scenarios::judging::likely;
using Script = scenarios::ScriptedHistory;
using Error = kafka::ErrorCode;
using enum Cause;

struct OffsetCase {
    const char* name;
    Diagnosis expected;
    void (*script)(Script&);
};

void verify_offset_causes(Diagnosis (*diagnose)(const Evidence&), std::initializer_list<OffsetCase> cases) {
    for (const OffsetCase& it : cases) {
        Script script;
        it.script(script);
        const History history = script.finished();

        const Diagnosis found = diagnose(Evidence(history));
        FOR_CASE(it.name, QCOMPARE(found.cause, it.expected.cause));
        FOR_CASE(it.name, QCOMPARE(found.is_certain, it.expected.is_certain));
    }
}

Diagnosis jump_over_15(const Evidence& seen) {
    return scenarios::judging::cause_of_jump(seen, {"orders", 0, 15});
}

/// Makes the next request coincide with the last one.
Script& simultaneously(Script& s) {
    s.now = s.history.requests.back().handled_at;
    return s;
}

Script& begin_steps(Script& s) {
    s.history.steps.start = s.now;
    return s;
}

Script& use_other_group(Script& s) {
    s.group = "audit";
    return s;
}

Script& skip_to_20(Script& s) {
    return s.find_end(20).process(20);
}

class VerdictOffsetsTest : public QObject {
    Q_OBJECT

private slots:
    void a_lookup_is_a_jump_only_if_the_consumer_continues_behind_the_record() {
        const std::initializer_list<OffsetCase> cases{
            {"it continues at the end", {seek_to_end}, [](Script& s) { skip_to_20(s); }},
            {"it continues at its offset", {}, [](Script& s) { s.fetch_offset(0).find_end(20).fetch(0); }},
            {"it has an offset and never fetches", {}, [](Script& s) { s.fetch_offset(0).find_end(20); }},
            {"it has no offset and never fetches",
             {reset_without_commit},
             [](Script& s) { s.fetch_offset(-1).find_end(20); }},
            {"it has no offset and starts at the beginning",
             {},
             [](Script& s) { s.fetch_offset(-1).find_end(20).fetch(0); }},
            {"the record is the first after the end", {}, [](Script& s) { s.fetch_offset(-1).find_end(15); }},
            {"it jumps in another partition",
             {},
             [](Script& s) {
                 s.request({api::activity::ListOffsets{"orders", 1, -1, 20}});
                 s.request({api::activity::Fetch{"orders", 1, 20, 30}});
             }},
        };
        verify_offset_causes(jump_over_15, cases);
    }

    void a_fetched_record_is_jumped_over_only_after_it_was_dropped() {
        const std::initializer_list<OffsetCase> cases{
            {"a rebalance before the lookup",
             {seek_to_end},
             [](Script& s) { skip_to_20(s.fetch(10).join()); }},
            {"a rebalance after the lookup",
             {},
             [](Script& s) { s.fetch(10).find_end(20).fetch(20).join().commit(30); }},
            {"a lookup during the join",
             {},
             [](Script& s) { skip_to_20(simultaneously(s.fetch(10).join())); }},
            {"a restart before the lookup",
             {seek_to_end},
             [](Script& s) { skip_to_20(s.fetch(10).restart()); }},
            {"another instance fetches it after the jump",
             {},
             [](Script& s) { s.find_end(20).fetch(20).as(1).process(10); }},
            {"another instance fetches it during the jump",
             {},
             [](Script& s) { skip_to_20(simultaneously(s.as(1).fetch(10)).as(0)); }},
        };
        verify_offset_causes(jump_over_15, cases);
    }

    void a_jump_is_not_blamed_for_a_record_that_was_already_committed() {
        const std::initializer_list<OffsetCase> cases{
            {"an earlier commit", {}, [](Script& s) { skip_to_20(s.process(10).restart()); }},
            {"a commit during the lookup",
             {},
             [](Script& s) { skip_to_20(simultaneously(s.process(10)).as(1)); }},
            {"a stored offset past the record", {}, [](Script& s) { skip_to_20(s.fetch_offset(16)); }},
            {"a stored offset at the record",
             {seek_to_end},
             [](Script& s) { skip_to_20(s.fetch_offset(15)); }},
        };
        verify_offset_causes(jump_over_15, cases);
    }

    void a_reset_is_named_only_if_that_consumer_lacked_a_valid_offset() {
        const std::initializer_list<OffsetCase> cases{
            {"no offset until its first commit",
             {reset_without_commit},
             [](Script& s) { skip_to_20(s.fetch_offset(-1)).join().fetch_offset(30); }},
            {"no offset, which it learns during the lookup",
             {reset_without_commit},
             [](Script& s) { skip_to_20(simultaneously(s.fetch_offset(-1))); }},
            {"no offset in another partition",
             {seek_to_end},
             [](Script& s) {
                 skip_to_20(s.fetch_offset(0).request({api::activity::OffsetFetch{s.group, "orders", 1}}));
             }},
            {"no offset in an earlier process",
             {seek_to_end},
             [](Script& s) { skip_to_20(s.fetch_offset(-1).restart()); }},
            {"an offset out of range",
             {reset_out_of_range},
             [](Script& s) { skip_to_20(s.fetch(0).refused(Error::offset_out_of_range)); }},
            {"an offset out of range after the jump",
             {seek_to_end},
             [](Script& s) { skip_to_20(s).fetch(30).refused(Error::offset_out_of_range); }},
            {"another fetch error",
             {seek_to_end},
             [](Script& s) { skip_to_20(s.fetch(0).refused(Error::not_leader_or_follower)); }},
            {"deleted records without a failed fetch", likely(reset_out_of_range),
             [](Script& s) {
                 s.history.interventions.push_back({History::Intervention::Kind::deleted_records});
                 skip_to_20(s.fetch_offset(0));
             }},
        };
        verify_offset_causes(jump_over_15, cases);
    }

    void only_a_jump_over_the_inputs_of_the_steps_is_a_mistake() {
        const std::initializer_list<OffsetCase> cases{
            {"as the steps begin",
             {reset_without_commit},
             [](Script& s) { skip_to_20(begin_steps(s.fetch_offset(-1))); }},
            {"before the steps",
             {},
             [](Script& s) { begin_steps(s.fetch_offset(-1).find_end(20)).process(20); }},
            {"in an empty partition", {}, [](Script& s) { s.fetch_offset(-1).find_end(0).process(0); }},
            {"a heartbeat between its own fetch and the lookup",
             {},
             [](Script& s) {
                 s.fetch(10).as(1).fetch(10).as(0);
                 s.request({api::activity::Membership{Script::MemberStep::heartbeat, s.group, s.member()}});
                 s.find_end(20).process(20);
             }},
        };
        verify_offset_causes(cause_of_any_jump, cases);
    }

    void a_new_group_id_needs_a_later_process_whose_group_has_no_offsets() {
        const std::initializer_list<OffsetCase> cases{
            {"a restart as the steps begin",
             {new_group_id},
             [](Script& s) { begin_steps(use_other_group(s.process(0).restart())).fetch_offset(-1); }},
            {"a restart before the steps",
             {},
             [](Script& s) { begin_steps(use_other_group(s.process(0).restart()).fetch_offset(-1)); }},
            {"a restart in the same group",
             {},
             [](Script& s) { s.fetch_offset(-1).fetch(0).restart().fetch_offset(-1); }},
            {"a second group in one process",
             {},
             [](Script& s) { use_other_group(s.process(0)).fetch_offset(-1); }},
            {"a second group that has offsets",
             {},
             [](Script& s) { use_other_group(s.fetch_offset(-1).process(0).as(1)).fetch_offset(0); }},
            {"two groups that start together",
             {},
             [](Script& s) {
                 use_other_group(simultaneously(s.fetch_offset(-1)).as(1)).fetch_offset(-1).process(0);
             }},
        };
        verify_offset_causes(cause_of_stale_offsets, cases);
    }

    void a_commit_is_wrong_if_it_leaves_a_lag_of_one_or_goes_backwards() {
        const std::initializer_list<OffsetCase> cases{
            {"the offset of the last record",
             {commit_too_low},
             [](Script& s) { s.fetch(0).commit(9).lag(1); }},
            {"the same without a lag at the end", {}, [](Script& s) { s.fetch(0).commit(9); }},
            {"a lag without a fetch", {}, [](Script& s) { s.commit(9).lag(1); }},
            {"a lower offset", {commit_backwards}, [](Script& s) { s.process(0).commit(5); }},
            {"a repeated offset", {}, [](Script& s) { s.process(0).commit(10); }},
            {"a lower offset in another group",
             {},
             [](Script& s) { use_other_group(s.process(0)).commit(5); }},
            {"a share consumer that acknowledges out of order",
             {},
             [](Script& s) {
                 constexpr auto share = api::activity::Commit::Kind::share;
                 s.fetch(0).commit(10, share).commit(5, share);
             }},
        };
        verify_offset_causes(cause_of_stale_offsets, cases);
    }

    void a_commit_that_goes_back_after_a_seek_is_blamed_on_the_seek() {
        const std::initializer_list<OffsetCase> cases{
            {"a start from the beginning",
             {seek_back},
             [](Script& s) { s.process(0).process(10).process(20).restart().fetch(0).fetch(10).commit(20); }},
            {"a start from the stored offset, before a late commit",
             {commit_backwards},
             [](Script& s) { s.as(1).fetch_offset(0).as(0).process(0).process(10).as(1).process(0); }},
            {"a return to the offset that it looked up long ago",
             {seek_back},
             [](Script& s) { s.fetch_offset(0).process(0).process(10).process(0); }},
            {"a start before the offset that it has looked up",
             {seek_back},
             [](Script& s) { s.process(0).process(10).restart().fetch_offset(20).process(0); }},
            {"a consumer that only goes on",
             {commit_backwards},
             [](Script& s) { s.fetch(0).as(1).process(0).process(10).process(20).as(0).process(10); }},
            {"a start from the committed offset",
             {commit_backwards},
             [](Script& s) { s.process(0).restart().fetch(10).commit(5); }},
            {"a seek of another process",
             {commit_backwards},
             [](Script& s) { s.process(0).as(1).fetch(0).as(0).commit(5); }},
        };
        verify_offset_causes(cause_of_stale_offsets, cases);
    }
};

} // namespace verdict_offsets_test

using verdict_offsets_test::VerdictOffsetsTest;
RIPARIUM_TEST(VerdictOffsetsTest)
#include "verdict_offsets_test.moc"
