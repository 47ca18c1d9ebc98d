// Compares the records of imaginary applications, without a cluster.

#include "support/test_program.h"
#include "tally_run.h"

namespace tally_test {

class TallyTest : public QObject {
    Q_OBJECT

private slots:
    void an_id_matches_in_each_spelling_and_place() {
        const std::tuple<const char*, std::string, Where> cases[] = {
            {"", R"({"order_id":"42"})", {}},
            {"", R"({"order_id":4.2e+01})", {}},
            {"", "\xef\xbb\xbf{\"order_id\":42}", {}},
            {"", R"({"order_id":{"long":42}})", {}},
            {"$.orders[*].id", R"({"orders":[{"id":7},{"id":42}]})", {}},
            {"$.ids", R"({"ids":[7,42]})", {}},
            {"value", std::string("\0\0\0\0\0\0\0\x2a", 8), {}},
            {"key", "x", {.key = "42"}},
            {"key.id", "x", {.key = R"({"id":42})"}},
            {"headers.id", "x", {.header = "42"}},
        };
        for (const auto& [field, value, where] : cases) {
            Run run({.output_id_field = field});
            run.input(order(42));
            QVERIFY(!run.compare().is_complete());
            run.output(value, where);
            QVERIFY2(run.compare().is_complete(), (field + value).c_str());
        }
    }

    void a_fan_out_differs_from_duplicates_and_a_lost_part() {
        using Part = std::string (*)(Run&, int line);
        const Part parts[] = {
            [](Run&, int line) { return std::to_string(line); },
            [](Run& run, int line) { return fmt::format("{},{}", line, run.now_ms); },
            [](Run& run, int line) { return fmt::format("{},{}", line, run.uuid()); },
            [](Run& run, int) { return run.uuid(); },
            [](Run& run, int) { return std::to_string(run.outputs); },
        };
        for (const Part part : parts) {
            for (const int lines : {1, 3}) {
                Run run;
                const auto process = [&](int from, int to, int written) {
                    for (int id = from; id < to; ++id)
                        for (int line = 0; line < written; ++line) run.output(order(id, part(run, line)));
                };
                run.orders(100);
                process(0, 80, lines);
                QCOMPARE(run.compare().duplicated.count, 0);

                run.restart();
                process(10, 90, lines);
                process(90, 95, lines - 1);
                process(95, 100, lines);

                const auto found = run.compare();
                QCOMPARE(found.duplicated.count, 70 * lines);
                QCOMPARE(found.duplicated.samples[0].input->offset, 10);
                QCOMPARE(found.missing.count, 5);
                QCOMPARE(found.incomplete, lines > 1 ? 5 : 0);
                QCOMPARE(found.reordered.count, 0);
            }
        }
    }

    void a_fan_out_that_depends_on_the_data_is_no_loss() {
        Run run({.varying_outputs = true});
        run.orders(300);
        for (int id = 0; id < 300; ++id) {
            run.output(order(id));
            if (run.rng.chance(9, 10)) run.output(order(id, "1"));
        }
        run.output(order(7));

        const auto found = run.compare();
        QCOMPARE(found.missing.count, 0);
        QCOMPARE(found.duplicated.count, 1);
        QCOMPARE(std::ssize(found.not_covered), 1);
    }

    void scattered_gaps_are_a_loss_only_after_a_regular_warm_up() {
        struct Row {
            bool (*has_gap)(int id);
            bool varies;
            int missing;
            bool is_unexplained;
        };
        const Row rows[] = {
            {[](int) { return false; }, false, 0, false},
            {[](int id) { return id >= 50 && id % 5 == 0; }, false, 50, false},
            {[](int id) { return id >= 50; }, false, 250, false},
            {[](int id) { return id >= 50 && id % 50 == 0; }, false, 0, true},
            {[](int id) { return id % 5 == 0; }, false, 0, true},
            {[](int id) { return id % 5 == 0; }, true, 0, false},
            {[](int id) { return id == 70; }, true, 0, false},
        };
        for (const Row& row : rows) {
            for (const bool uses_second_topic : {false, true}) {
                Run run({.output_topics = {"invoices", "mails"}, .varying_outputs = row.varies});
                for (int id = 0; id < 300; ++id) {
                    if (id == 50) run.tally->end_warm_up();
                    run.input(order(id));
                    run.output(order(id));
                    if (!row.has_gap(id)) run.output(order(id, "1"), {.destination = uses_second_topic});
                }

                QCOMPARE(run.compare().missing.count, row.missing);
                QCOMPARE(run.compare().has_unexplained_variation, row.is_unexplained);
            }
        }
    }

    void outputs_that_follow_the_items_need_no_option() {
        for (const bool routes_items : {false, true}) {
            Run run({.output_topics = {"small", "large"}});
            for (int id = 0; id < 300; ++id) {
                const int items = id % 2 == 0 ? 1 : 3;
                run.input(order(id, items == 1 ? "0" : "0,1,2"));
                for (int line = 0; line < items; ++line) {
                    const bool is_large = routes_items ? run.rng.chance(1, 2) : id % 3 == 0;
                    run.output(order(id, std::to_string(line)), {.destination = is_large});
                }
            }
            QVERIFY(run.compare().is_complete());
        }
    }

    void many_replays_with_new_content_are_no_fan_out() {
        Run run;
        for (int id = 0; id < 100; ++id) run.input(order(id, "1,2"));
        for (int id = 0; id < 100; ++id) run.output(order(id));
        run.restart();
        for (int id = 0; id < 70; ++id) run.output(order(id, "1"));

        QCOMPARE(run.compare().missing.count, 0);
        QCOMPARE(run.compare().duplicated.count, 70);
    }

    void equal_parts_are_complete_if_they_come_together() {
        for (const auto declared : {std::optional<std::int64_t>(), std::optional<std::int64_t>(2)}) {
            Run run({.outputs_per_input = declared});
            run.orders(500);
            for (int id = 0; id < 500; ++id) {
                run.output(order(id));
                if (id == 9) run.restart();
                run.output(order(id, id == 7 || id == 9 ? "0" : "1"));
            }

            QCOMPARE(run.compare().missing.count, 1);
            QCOMPARE(run.compare().missing.samples[0].input->offset, 9);
        }
    }

    void a_long_gap_in_one_of_two_topics_is_a_loss() {
        Run run({.output_topics = {"invoices", "mails"}});
        run.orders(300);
        for (int id = 0; id < 300; ++id) {
            run.output(order(id));
            if (id < 50 || id >= 250) run.output(order(id), {.destination = 1});
        }
        QCOMPARE(run.compare().missing.count, 200);
    }

    void equal_outputs_need_their_declared_number() {
        Run run({.outputs_per_input = 2});
        run.orders(3);
        for (const int id : {0, 0, 1, 2, 2, 2}) run.output(order(id));
        QCOMPARE(run.compare().incomplete, 1);
        QCOMPARE(run.compare().duplicated.count, 1);
    }

    void inputs_go_to_any_topic_or_to_each() {
        Run any({.output_topics = {"small", "large"}}), each({.output_topics = {"invoices", "mails"}});
        any.orders(300);
        each.orders(300);
        for (int id = 0; id < 300; ++id) {
            any.output(order(id), {.destination = id == 7});
            each.output(order(id));
            if (id != 7) each.output(order(id), {.destination = 1});
        }

        QVERIFY(any.compare().is_complete());
        QCOMPARE(each.compare().incomplete, 1);
        QCOMPARE(each.compare().duplicated.count, 0);
    }

    void dead_letters_are_accounted_for() {
        Run run({.dead_letter_topic = "dead"});
        run.orders(3);
        run.input("corrupt", Kind::corrupt);
        run.input("unknown", Kind::corrupt);
        run.output(order(0));
        for (const char* value : {R"({"order_id":1})", "{\"record\":\"{\\\"order_id\\\":2}\"}", "unknown"})
            run.output(value, {.destination = 1});

        const auto found = run.compare();
        QCOMPARE(found.missing.count, 0);
        QCOMPARE(found.dead_lettered.count, 2);
        QCOMPARE(found.dropped.count, 1);
        QCOMPARE(found.dropped.samples[0].input->offset, 3);
    }

    void a_dead_letter_stands_for_no_later_input() {
        for (const char* letter : {"corrupt", R"({"error":"unreadable"})", R"({"order_id":"own"})", ""}) {
            Run run({.dead_letter_topic = "dead"});
            run.input("corrupt", Kind::corrupt);
            run.output(letter, {.destination = 1});
            run.output(letter, {.destination = 1});
            run.input("corrupt", Kind::corrupt);
            run.input("unknown", Kind::corrupt);
            run.output(*letter == 'c' ? "unknown" : letter, {.destination = 1});

            const scenarios::Violations dropped = run.compare().dropped;
            FOR_CASE(letter, QCOMPARE(dropped.count, 1));
            FOR_CASE(letter, QCOMPARE(dropped.samples[0].input->offset, 1));
        }
    }

    void the_repeated_dead_letter_of_an_earlier_scenario_hides_no_lost_one() {
        Run run({.dead_letter_topic = "dead"});
        run.input("corrupt", Kind::corrupt);
        run.tally->advance(true);
        run.input("corrupt", Kind::corrupt);

        run.now_ms -= 2; // It keeps the timestamp of the first input.
        run.output("corrupt", {.destination = 1});
        QCOMPARE(run.compare().dropped.count, 1);
    }

    void a_dead_letter_may_have_an_event_time() {
        Run run({.dead_letter_topic = "dead"});
        run.input("corrupt", Kind::corrupt);
        run.input("unknown", Kind::corrupt);
        run.now_ms -= 3'600'000;
        run.output("unknown", {.destination = 1});

        const scenarios::Violations dropped = run.compare().dropped;
        QCOMPARE(dropped.count, 1);
        QCOMPARE(dropped.samples[0].input->offset, 0);
    }

    void the_dead_letter_of_another_input_hides_no_lost_one() {
        Run run({.dead_letter_topic = "dead"});
        run.input("corrupt", Kind::corrupt);
        run.input("no ID");
        run.input(order(2));
        run.output("no ID", {.destination = 1});
        run.output(order(2), {.destination = 1});
        QCOMPARE(run.compare().dropped.count, 1);
    }

    void replays_and_zombies_keep_the_order() {
        const std::pair<std::string_view, int> cases[] = {
            {"0123", 0}, {"0120123", 0}, {"01231", 0}, {"02123", 0}, {"0213", 1}, {"1230", 1}, {"1032", 2}};
        for (const auto& [written, reordered] : cases) {
            Run run;
            run.orders(4);
            for (const char id : written) run.output(order(id - '0'));
            QCOMPARE(run.compare().reordered.count, reordered);
        }
    }

    void a_replay_into_another_partition_keeps_the_order() {
        Run run;
        run.orders(2);
        run.output(order(1), {std::nullopt, 0});
        run.output(order(0), {std::nullopt, 0});
        QCOMPARE(run.compare().reordered.count, 1);
        run.output(order(1), {std::nullopt, 1});
        QCOMPARE(run.compare().reordered.count, 0);
    }

    void a_key_is_spread_unless_it_changes_or_moves() {
        const auto compare = [](const Where& first, const Where& second, int input_partition = 0) {
            Run run;
            run.input(order(0));
            run.input(order(1), Kind::regular, {.partition = input_partition});
            run.output(order(0), first);
            run.output(order(1), second);
            return run.compare();
        };
        QCOMPARE(compare({"a", 0}, {"a", 1}).spread.count, 1);
        QCOMPARE(compare({"x", 0}, {"y", 1}).spread.count, 0);
        QCOMPARE(compare({"a", 0}, {"a", 1}, 1).spread.count, 0);
        QCOMPARE(compare({std::nullopt, 0}, {std::nullopt, 1}).unkeyed.count, 1);
    }

    void inputs_that_vanish_differ_from_those_that_a_step_deletes() {
        Run run;
        run.input(order(0), Kind::deleted);
        run.tally->add_unknown_inputs(2);

        QCOMPARE(run.compare().excused, 3);
        QCOMPARE(run.compare().deleted_on_purpose, 1);
    }

    void a_listed_fan_out_that_lacks_a_row_is_no_mere_duplicate() {
        for (const auto& [usual, exceptional, isInDoubt] :
             {std::tuple(2, 1, true), {2, 4, false}, {1, 2, false}}) {
            Run run({.list_outputs = "rows"});
            run.orders(100);

            std::vector<std::string> rows;
            for (int id = 0; id < 100; ++id)
                rows.insert(rows.end(), std::size_t(id == 50 ? exceptional : usual), std::to_string(id));
            QVERIFY(run.list(Listing::outputs, rows));
            QCOMPARE(run.compare().has_unexplained_variation, isInDoubt);
        }
    }

    void compaction_excuses_all_but_the_last_record_of_a_key() {
        Run run;
        run.orders(4);
        run.output(order(2));
        QCOMPARE(run.compare().missing.count, 3);
        run.destinations[0].compacted = 3;
        QCOMPARE(run.compare().excused, 2);
        QCOMPARE(run.compare().missing.count, 1);
    }

    void samples_start_with_the_first_loss_and_span_all() {
        Run run;
        run.orders(1000);
        run.output(order(0));

        const auto samples = run.compare().missing.samples;
        QCOMPARE_LE(samples.size(), scenarios::Violations::max_samples);
        QCOMPARE(samples.front().input->offset, 1);
        QCOMPARE_GT(samples.back().input->offset, 990);
    }

    void the_warm_up_alone_is_a_mismatch() {
        Run run;
        run.orders(1);
        run.output(order(0));
        run.tally->end_warm_up();
        VERIFY_CONTAINS(run.compare().mismatch.english(), "No new record");
    }

    void repeated_ids_are_a_mismatch() {
        Run run;
        for (int i = 0; i < 10; ++i) run.input(order(1));
        run.output(order(1));
        VERIFY_CONTAINS(run.compare().mismatch.english(), "9 of 10 inputs repeat");
    }

    void a_listing_of_outputs_reports_each_duplicate_once() {
        Run run({.list_outputs = "rows"});
        run.orders(3);
        QVERIFY(!run.list(Listing::outputs, {"no such table"}));
        QVERIFY(run.list(Listing::outputs, {"banana"}));
        VERIFY_CONTAINS(run.compare().mismatch.english(), "banana");

        QVERIFY(run.list(Listing::outputs, {"0", "2", "2"}));
        QCOMPARE(run.compare().missing.count, 1);
        QCOMPARE(run.compare().duplicated.count, 1);

        run.tally->advance(true);
        run.orders(1);
        QVERIFY(run.list(Listing::outputs, {"0", "2", "2", "3"}));
        QVERIFY(run.compare().is_complete());
        QCOMPARE(run.compare().duplicated.count, 0);
    }

    void rows_of_an_earlier_run_prove_nothing() {
        Run run({.list_outputs = "rows"});
        QVERIFY(run.list(Listing::outputs, {"0", "1", "2", "3"}));
        run.tally->advance(true);
        run.orders(4);
        VERIFY_CONTAINS(run.compare().mismatch.english(), "Delete the old rows first.");
    }

    void a_single_row_of_an_earlier_run_is_reported_as_not_covered() {
        Run run({.list_outputs = "rows"});
        QVERIFY(run.list(Listing::outputs, {"0"}));
        run.tally->advance(true);
        run.orders(2);
        QVERIFY(run.list(Listing::outputs, {"0", "1"}));

        const scenarios::Text gaps = scenarios::Text::join(run.compare().not_covered);
        VERIFY_CONTAINS(gaps.english(), "had a row before the run");
    }

    void only_newly_accepted_inputs_need_outputs() {
        Run run({.list_inputs = "accepted"});
        QVERIFY(run.list(Listing::inputs, {"1"}));
        run.tally->advance(false);
        QVERIFY(run.list(Listing::inputs, {"1", "2", "3"}));
        run.output(order(2));

        QCOMPARE(run.compare().missing.count, 1);
        QCOMPARE(run.compare().missing.samples[0].description.english(), std::string("ID: 3"));
        QVERIFY(!run.list(Listing::inputs, {"1", "timeout"}));
    }

    void a_wrong_count_is_reported_only_in_its_scenario() {
        Run run({.count_field = "value"});
        const auto scenario = [&](const char* count, Kind last) {
            run.orders(9);
            run.input("x", last);
            run.output(count);
            const auto found = run.compare();
            run.tally->advance(true);
            return found.overcounted.count - found.undercounted.count;
        };
        QCOMPARE(scenario("10", Kind::regular), 0);
        QCOMPARE(scenario("25", Kind::regular), 1);
        QCOMPARE(scenario("35", Kind::regular), 0);
        QCOMPARE(scenario("44", Kind::regular), -1);
        QCOMPARE(scenario("53", Kind::bad), 0);
        QCOMPARE(scenario("63", Kind::bad), 0);
    }
};

RIPARIUM_TEST(TallyTest)

} // namespace tally_test

#include "tally_test.moc"
