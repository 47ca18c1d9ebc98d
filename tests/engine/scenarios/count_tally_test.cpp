// Compares the last count of each key with the number of its inputs.

#include "support/test_program.h"
#include "tally_run.h"

namespace tally_test {

class CountTallyTest : public QObject {
    Q_OBJECT

    /// Returns -1 if a count is too low, and 1 if one is too high.
    static std::int64_t error_of(Run& run) {
        const auto found = run.compare();
        return found.overcounted.count - found.undercounted.count;
    }

private slots:
    void the_kind_of_an_input_decides_whether_it_counts() {
        struct Row {
            const char* name;
            Kind kind;
            const char* value;
            Where where;
            int required, least, most;
        };
        const Row rows[] = {
            {"regular", Kind::regular, "x", {}, 2, 2, 2},
            {"without a key", Kind::regular, "x", {.key = std::nullopt}, 1, 1, 1},
            {"aborted", Kind::aborted, "x", {}, 1, 1, 1},
            {"filtered", Kind::filtered, "x", {}, 1, 1, 1},
            {"unread", Kind::unread, "x", {}, 1, 1, 1},
            {"deleted", Kind::deleted, "x", {}, 1, 1, 2},
            {"bad", Kind::bad, "x", {}, 1, 1, 2},
            {"tombstone", Kind::regular, "", {}, 1, 0, 2},
        };
        for (const Row& row : rows) {
            Run run({.count_field = "value"});
            run.orders(1);
            run.input(row.value, row.kind, row.where);
            FOR_CASE(row.name, QCOMPARE(run.compare().inputs, row.required));

            for (int count = 0; count <= 3; ++count) {
                run.output(std::to_string(count));
                const int error = int(count > row.most) - int(count < row.least);
                FOR_CASE(fmt::format("{}, {}", row.name, count), QCOMPARE(error_of(run), error));
            }
        }
    }

    void only_counts_of_input_keys_in_an_output_topic_are_compared() {
        Run run({.dead_letter_topic = "dead", .count_field = "$.count"});
        run.orders(2);
        run.output(R"({"count":2})");

        run.output(R"({"count":9})", {.destination = 1});
        run.output(R"({"count":9})", {.key = std::nullopt});
        run.output(R"({"count":9})", {.key = "other"});
        run.output(R"({"count":"many"})");
        run.output(R"({"total":9})");

        QVERIFY(run.compare().is_complete());
        QCOMPARE(run.compare().overcounted.count, 0);
        QCOMPARE(run.compare().outputs, 1);
    }

    void the_last_count_is_found_by_offset_in_a_partition_and_by_time_across_them() {
        struct Row {
            const char* name;
            std::int32_t partition;
            int shift_ms;
            bool replaces;
        };
        const Row rows[] = {{"older in the same partition", 0, -1000, true},
                            {"newer in another partition", 1, 1000, true},
                            {"older in another partition", 1, -1000, false}};
        for (const Row& row : rows) {
            Run run({.count_field = "value"});
            run.orders(2);
            run.output("2");
            run.now_ms += row.shift_ms;
            run.output("1", {.partition = row.partition});

            FOR_CASE(row.name, QCOMPARE(error_of(run), row.replaces ? -1 : 0));
        }
    }

    void a_wrong_count_names_its_key_and_its_last_records() {
        Run run({.count_field = "value"});
        run.orders(3);
        run.input("x", Kind::regular, {.key = "never counted"});
        run.output("1");
        run.output("2");

        const scenarios::Violations wrong = run.compare().undercounted;
        QCOMPARE(input_offsets(wrong), (Offsets{2, 3}));
        QCOMPARE(output_offsets(wrong), Offsets{1});
        VERIFY_CONTAINS(wrong.samples[0].description.english(), "a has the count 2 instead of 3");
    }

    void counts_need_inputs_and_outputs_with_the_same_keys() {
        Run run({.count_field = "value"});
        VERIFY_CONTAINS(run.mismatch(), "needs new records with keys");

        run.orders(1);
        run.output("1", {.key = "other"});
        VERIFY_CONTAINS(run.mismatch(), "No output has the key of an input");

        run.output("1");
        VERIFY_EMPTY(run.mismatch());
    }

    void a_listing_has_a_key_and_its_count_in_each_line() {
        Run run({.count_field = "value", .list_outputs = "counts"});
        run.orders(2);
        for (const char* line : {"a 2", "a\t2", "a,2", "a | 2"}) {
            FOR_CASE(line, QVERIFY(run.list(Listing::outputs, {line})));
            FOR_CASE(line, QVERIFY(run.compare().is_complete()));
        }

        for (const char* line : {"2", "key count"})
            FOR_CASE(line, QVERIFY(!run.list(Listing::outputs, {line})));
    }

    void a_key_that_leaves_the_listing_has_lost_its_count() {
        Run run({.count_field = "value", .list_outputs = "counts"});
        run.orders(2);
        QVERIFY(run.list(Listing::outputs, {"a 2"}));
        run.tally->advance(true);

        run.input("x", Kind::regular, {.key = "b"});
        QVERIFY(run.list(Listing::outputs, {"b 1"}));
        QCOMPARE(input_offsets(run.compare().undercounted), Offsets{1});
    }

    void a_count_that_is_still_awaited_is_not_forgiven() {
        Run run({.count_field = "value"});
        run.orders(3);
        run.output("2");
        run.tally->advance(false);

        run.orders(1);
        run.output("3");
        QCOMPARE(error_of(run), -1);
    }

    void the_first_scenario_may_resume_recount_or_ignore_an_earlier_run() {
        // The earlier run has counted two of its five inputs.
        const std::tuple<const char*, const char*, int> cases[] = {
            {"resumes", "5", 0}, {"recounts", "8", 0}, {"ignores", "3", 0}, {"loses one", "4", -1}};
        for (const auto& [name, count, error] : cases) {
            Run run({.count_field = "value"});
            run.orders(5);
            run.output("2");
            run.tally->advance(true);

            run.orders(3);
            run.output(count);
            FOR_CASE(name, QCOMPARE(error_of(run), error));
        }
    }

    void a_count_that_starts_again_in_a_later_scenario_is_a_loss() {
        Run run({.count_field = "value"});
        run.tally->advance(true);
        run.orders(5);
        run.output("5");
        run.tally->advance(true);

        run.orders(3);
        run.output("3");
        QCOMPARE(error_of(run), -1);
    }
};

RIPARIUM_TEST(CountTallyTest)

} // namespace tally_test

#include "count_tally_test.moc"
