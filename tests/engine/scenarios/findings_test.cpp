// What the comparison by IDs reports: the violations, their samples, and what it could not compare.

#include "features/scenarios/audit/comparison/violation_sampler.h"
#include "support/test_program.h"
#include "tally_run.h"

namespace tally_test {

class FindingsTest : public QObject {
    Q_OBJECT

private slots:
    void a_duplicate_shows_its_original_and_its_new_copy() {
        Run run({.outputs_per_input = 2});
        run.orders(1);
        run.parts(0, 2);
        run.output(order(0, "1"));
        QCOMPARE(output_offsets(run.compare().duplicated), (Offsets{1, 2}));

        run.tally->advance(true);
        run.output(order(0, "1"));
        QCOMPARE(run.compare().duplicated.count, 1);
        QCOMPARE(output_offsets(run.compare().duplicated), (Offsets{1, 3}));
    }

    void the_output_of_an_aborted_input_is_reported_once() {
        Run run;
        run.input(order(0), Kind::aborted);
        run.input(order(1), Kind::aborted);
        run.output(order(1));
        QCOMPARE(input_offsets(run.compare().aborted), Offsets{1});
        QCOMPARE(run.compare().missing.count, 0);

        run.tally->advance(true);
        QCOMPARE(run.compare().aborted.count, 0);
    }

    void a_missing_input_is_overtaken_only_by_a_later_one_of_its_partition() {
        Run run({.outputs_per_input = 2});
        run.input(order(0), Kind::regular, {.partition = 1});
        run.orders(4);
        run.parts(2, 2);
        run.parts(3, 1);

        const scenarios::Violations missing = run.compare().missing;
        QCOMPARE(input_offsets(missing), (Offsets{0, 1, 3, 4}));
        for (const scenarios::Violation& it : missing.samples)
            QCOMPARE(it.is_overtaken, it.input->offset == 1);
    }

    void without_inputs_only_duplicates_show() {
        Run run({}, Run::Inputs::unknown);
        VERIFY_EMPTY(run.mismatch());

        for (const int id : {0, 5, 5}) run.output(order(id));
        const auto found = run.compare();
        QVERIFY(found.is_complete());
        QCOMPARE(found.inputs, 2);
        QCOMPARE(input_offsets(found.duplicated), Offsets{-1});
        QCOMPARE(output_offsets(found.duplicated), (Offsets{1, 2}));
    }

    void a_tombstone_needs_no_output_and_excuses_none_in_a_topic() {
        Run run({.id_field = "headers.id"});
        run.input("x", Kind::regular, {.header = "first"});
        run.input("", Kind::regular, {.header = "second"});
        QCOMPARE(input_offsets(run.compare().missing), Offsets{0});
    }

    void compaction_excuses_only_what_it_can_have_removed() {
        struct Row {
            const char* name;
            const char* output_key;
            int compacted;
            Offsets missing;
        };
        const Row rows[] = {{"one record", "a", 1, {1, 3}},
                            {"no last record of a key", "a", 9, {3}},
                            {"any record if the keys change", "new", 9, {}}};
        for (const Row& row : rows) {
            Run run;
            run.orders(3);
            run.input(order(3), Kind::regular, {.key = "b"});
            run.output(order(2), {.key = row.output_key});
            run.destinations[0].compacted = row.compacted;

            FOR_CASE(row.name, QCOMPARE(input_offsets(run.compare().missing), row.missing));
            FOR_CASE(row.name, VERIFY_CONTAINS(run.not_covered(), "deleted or compacted"));
        }
    }

    void compaction_may_leave_only_the_last_part_of_a_fan_out() {
        Run run({.outputs_per_input = 2});
        run.orders(1);
        run.output(order(0, "1"));
        run.destinations[0].compacted = 1;

        QCOMPARE(run.compare().missing.count, 0);
        QCOMPARE(run.compare().excused, 1);
    }

    void an_unused_output_is_not_covered_unless_it_is_for_dead_letters() {
        Run run(
            {.output_topics = {"invoices", "mails"}, .dead_letter_topic = "dead", .list_outputs = "rows"});
        run.orders(1);
        run.output(order(0));
        VERIFY_CONTAINS(run.not_covered(), "No input has an output in mails.");
        VERIFY_CONTAINS(run.not_covered(), "No input has an output in --list-outputs.");

        run.output(order(0), {.destination = 1});
        QVERIFY(run.list(Listing::outputs, {"0"}));
        VERIFY_EMPTY(run.not_covered());
    }

    void only_a_regular_input_without_an_id_is_not_covered() {
        Run run;
        run.orders(1);
        run.output(order(0));
        run.input("");
        run.input("{}", Kind::bad);
        VERIFY_EMPTY(run.not_covered());

        run.input("{}");
        VERIFY_CONTAINS(run.not_covered(), "1 input lacks the field $.order_id");
    }

    void a_few_repeated_ids_are_not_covered_and_more_are_a_mismatch() {
        Run run;
        for (int i = 0; i < 4; ++i) run.input(order(0));
        run.input(order(0), Kind::filtered);
        run.output(order(0));
        VERIFY_EMPTY(run.mismatch());
        VERIFY_CONTAINS(run.not_covered(), "share an ID");

        run.input(order(0));
        VERIFY_CONTAINS(run.mismatch(), "4 of 5 inputs repeat");

        run.tally->advance(true);
        run.input(order(1));
        run.output(order(1));
        VERIFY_EMPTY(run.mismatch());
    }

    void a_mismatch_says_which_side_lacks_the_ids() {
        Run run({.dead_letter_topic = "dead"});
        run.input("{}");
        VERIFY_STARTS_WITH(run.mismatch(), "No new record of orders has the field $.order_id.");

        run.input(order(1));
        run.output("{}");
        run.output(order(1), {.destination = 1});
        VERIFY_STARTS_WITH(run.mismatch(), "No new record of invoices has the field $.order_id.");

        run.output(order(77));
        VERIFY_CONTAINS(run.mismatch(), "An input has 1, and an output has 77.");
    }

    void a_filter_that_keeps_no_input_after_the_warm_up_is_a_mismatch() {
        Run run({.where = "$.total > 50"});
        run.orders(1);
        run.output(order(0));
        run.tally->end_warm_up();
        run.input(order(1), Kind::filtered);
        VERIFY_CONTAINS(run.mismatch(), "Correct --where");

        run.orders(1);
        VERIFY_EMPTY(run.mismatch());
    }

    void a_dead_letter_stands_for_the_input_whose_id_it_has() {
        struct Row {
            const char *id_field, *output_id_field, *value;
            Where letter;
            bool matches;
        };
        const Where keyed{.key = "7", .destination = 1}, unkeyed{.key = std::nullopt, .destination = 1};
        const Row rows[] = {
            {"$.order_id", "key", R"({"order_id":7})", unkeyed, true},
            {"$.order_id", "key", R"({"error":"timeout","record":{"order_id":7}})", unkeyed, true},
            {"$.order_id", "$.order", R"({"order":7})", unkeyed, true},
            {"$.order_id", "key", "the key of an input is not its ID", keyed, false},
            {"key", "", "timeout", keyed, true},
            {"key", "", R"({"attempts":7})", unkeyed, false},
        };
        for (const Row& row : rows) {
            Run run({.dead_letter_topic = "dead",
                     .id_field = row.id_field,
                     .output_id_field = row.output_id_field});
            run.input(order(7), Kind::regular, {.key = "7"});
            run.output(row.value, row.letter);

            FOR_CASE(row.value, QCOMPARE(run.compare().dead_lettered.count, row.matches ? 1 : 0));
            FOR_CASE(row.value, QCOMPARE(run.compare().missing.count, row.matches ? 0 : 1));
        }
    }

    void the_dead_letter_of_an_unreadable_input_may_keep_only_its_id() {
        Run run({.dead_letter_topic = "dead", .id_field = "key"});
        run.input("corrupt", Kind::corrupt, {.key = "first"});
        run.input("corrupt", Kind::corrupt, {.key = "second"});
        run.output("cannot parse", {.key = "first", .destination = 1});

        QCOMPARE(input_offsets(run.compare().dropped), Offsets{1});
    }

    void an_envelope_may_keep_the_timestamp_of_its_input() {
        Run run({.dead_letter_topic = "dead"});
        run.input("corrupt", Kind::corrupt);
        --run.now_ms;
        run.output(R"({"error":"unreadable"})", {.destination = 1});

        QCOMPARE(run.compare().dropped.count, 0);
    }

    void an_unreadable_input_must_reach_the_dead_letter_topic_only_if_there_is_one() {
        for (const std::string topic : {"", "dead"}) {
            Run run({.dead_letter_topic = topic});
            run.input("corrupt", Kind::corrupt);
            run.output("corrupt");

            QCOMPARE(run.destinations.back().is_dead_letter, !topic.empty());
            QCOMPARE(run.compare().dropped.count, topic.empty() ? 0 : 1);
        }
    }

    void a_reordering_shows_the_overtaken_input_and_the_first_output_that_passed_it() {
        Run run;
        run.orders(3);
        for (const int id : {1, 1, 0, 2}) run.output(order(id));

        const auto found = run.compare();
        QCOMPARE(input_offsets(found.reordered), Offsets{0});
        QCOMPARE(output_offsets(found.reordered), (Offsets{2, 0}));
        QCOMPARE(found.ordered_pairs, 2);
    }

    void inputs_in_one_output_are_in_order() {
        Run run({.output_id_field = "$.ids"});
        run.orders(2);
        run.output(R"({"ids":[0,1]})");

        QCOMPARE(run.compare().ordered_pairs, 1);
        QCOMPARE(run.compare().reordered.count, 0);
    }

    void bad_records_and_shared_ids_have_no_order() {
        Run run;
        run.input(order(0), Kind::bad);
        for (const int id : {1, 2, 1}) run.input(order(id));
        for (const int id : {2, 1, 0}) run.output(order(id));

        QCOMPARE(run.compare().reordered.count, 0);
    }

    void a_spread_key_counts_once_and_not_after_partitions_are_added() {
        Run run;
        run.orders(3);
        for (const int id : {0, 1, 2}) run.output(order(id), {.partition = id});
        QCOMPARE(run.compare().spread.count, 1);

        run.destinations[0].has_new_partitions = true;
        QCOMPARE(run.compare().spread.count, 0);
    }

    void a_key_with_one_input_has_no_order_to_lose() {
        Run run;
        run.orders(1);
        run.output(order(0, "0"), {.key = std::nullopt, .partition = 0});
        run.output(order(0, "1"), {.key = std::nullopt, .partition = 1});

        QCOMPARE(run.compare().unkeyed.count, 0);
    }

    void samples_are_spread_evenly_even_if_the_earliest_comes_last() {
        scenarios::ViolationSampler sampler;
        for (int offset = 999; offset >= 0; --offset) sampler.add({scenarios::RecordPlace{.offset = offset}});

        const Offsets sampled = input_offsets(sampler.result());
        QCOMPARE(sampler.result().count, 1000);
        QCOMPARE(sampled.front(), 0);
        for (std::size_t i = 1; i < sampled.size(); ++i) QCOMPARE_LT(sampled[i] - sampled[i - 1], 20);
    }

    void samples_without_an_input_come_last() {
        scenarios::ViolationSampler sampler;
        sampler.add({.outputs = {{.offset = 1}}});
        sampler.add({scenarios::RecordPlace{.offset = 5}});
        sampler.add({.outputs = {{.offset = 2}}});
        sampler.add({scenarios::RecordPlace{.offset = 7}});

        QCOMPARE(input_offsets(sampler.result()), (Offsets{5, 7, -1, -1}));
        QCOMPARE(output_offsets(sampler.result()), (Offsets{1, 2}));
    }
};

RIPARIUM_TEST(FindingsTest)

} // namespace tally_test

#include "findings_test.moc"
