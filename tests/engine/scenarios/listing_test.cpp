// Compares the IDs that --list-inputs and --list-outputs print.

#include "support/test_program.h"
#include "tally_run.h"

namespace tally_test {

class ListingTest : public QObject {
    Q_OBJECT

    /// Lists each of the first `ids` IDs `copies` times.
    static std::vector<std::string> rows(int ids, std::size_t copies = 1) {
        std::vector<std::string> lines;
        for (int id = 0; id < ids; ++id) lines.insert(lines.end(), copies, std::to_string(id));
        return lines;
    }

private slots:
    void a_line_with_columns_or_a_message_is_refused() {
        Run run({.list_outputs = "rows"});
        run.orders(1);
        run.input(R"({"order_id":"not an order"})", Kind::bad);

        const std::string refused[] = {"0 1", "0\t1", "0,1", "0|1", "<html>", "{}", std::string(201, 'x')};
        for (const std::string& line : refused) FOR_CASE(line, QVERIFY(!run.list(Listing::outputs, {line})));
        QVERIFY(run.list(Listing::outputs, {std::string(200, 'x')}));
    }

    void a_line_may_have_separators_if_the_ids_of_inputs_do() {
        Run run({.list_outputs = "rows"});
        run.input(R"({"order_id":"shop 1, order 2"})");

        QVERIFY(run.list(Listing::outputs, {"shop 1, order 2"}));
        QVERIFY(run.compare().is_complete());
    }

    void only_quotes_around_an_id_are_removed() {
        Run run({.list_outputs = "rows"});
        run.orders(1);
        QVERIFY(run.list(Listing::outputs, {"\"0\""}));
        QVERIFY(run.compare().is_complete());

        for (const std::string line : {"\"01", "10\"", "\"\"", "\""}) {
            QVERIFY(run.list(Listing::outputs, {line}));
            VERIFY_ENDS_WITH(run.mismatch(), "Its last line is: " + line);
        }
    }

    void listed_inputs_are_of_one_kind() {
        const std::tuple<const char*, const char*, bool> cases[] = {
            {"9", "10", true}, {"order-9", "order-10", true}, {"1234", "12ab", true}, {"id", "1", false}};
        for (const auto& [first, second, is_accepted] : cases) {
            Run run({.list_inputs = "accepted"});
            FOR_CASE(first, QCOMPARE(run.list(Listing::inputs, {first, second}), is_accepted));
        }
    }

    void an_empty_listing_is_a_mismatch_that_names_its_command() {
        Run run({.list_inputs = "accepted", .list_outputs = "rows"});
        VERIFY_CONTAINS(run.mismatch(), "accepted listed no new ID");

        QVERIFY(run.list(Listing::inputs, {"1"}));
        VERIFY_CONTAINS(run.mismatch(), "rows listed no new ID");

        QVERIFY(run.list(Listing::outputs, {"1"}));
        VERIFY_EMPTY(run.mismatch());
    }

    void listed_lines_have_no_place() {
        Run run({.list_inputs = "accepted", .list_outputs = "rows"});
        QVERIFY(run.list(Listing::inputs, {"1", "2"}));
        QVERIFY(run.list(Listing::outputs, {"1", "2", "2"}));

        const scenarios::Violations duplicated = run.compare().duplicated;
        QCOMPARE(input_offsets(duplicated), Offsets{-1});
        VERIFY_EMPTY(output_offsets(duplicated));
        VERIFY_CONTAINS(duplicated.samples[0].description.english(), "ID: 2");
    }

    void a_tombstone_excuses_only_the_earlier_rows_of_its_key() {
        struct Row {
            const char* name;
            std::optional<std::string> input_key;
            Where tombstone;
            Kind kind;
            Offsets missing;
        };
        const Row cases[] = {
            {"its key", "a", {.key = "a"}, Kind::regular, {2}},
            {"another key", "a", {.key = "b"}, Kind::regular, {0, 2}},
            {"another partition", "a", {.key = "a", .partition = 1}, Kind::regular, {0, 2}},
            {"no key", std::nullopt, {.key = std::nullopt}, Kind::regular, {0, 2}},
            {"aborted", "a", {.key = "a"}, Kind::aborted, {0, 2}},
        };
        for (const Row& row : cases) {
            Run run({.list_outputs = "rows"});
            run.input(order(0), Kind::regular, {.key = row.input_key});
            run.input("", row.kind, row.tombstone);
            run.input(order(2), Kind::regular, {.key = row.input_key});

            FOR_CASE(row.name, QCOMPARE(input_offsets(run.compare().missing), row.missing));
        }
    }

    void a_tombstone_does_not_excuse_the_row_of_an_aborted_input() {
        Run run({.list_outputs = "rows"});
        run.input(order(0), Kind::aborted);
        run.input("");

        QVERIFY(run.list(Listing::outputs, {"0"}));
        QCOMPARE(run.compare().aborted.count, 1);
    }

    void a_later_scenario_reports_new_rows_but_no_earlier_duplicates_of_a_topic() {
        Run run({.output_topics = {"invoices"}, .list_outputs = "rows"});
        run.orders(20);
        for (int copy = 0; copy < 2; ++copy)
            for (int id = 0; id < 20; ++id) run.output(order(id));
        QVERIFY(run.list(Listing::outputs, rows(20)));
        QCOMPARE(run.compare().duplicated.count, 20);

        run.tally->advance(true);
        run.orders(20);
        for (int id = 20; id < 40; ++id) run.output(order(id));
        QVERIFY(run.list(Listing::outputs, rows(40, 2)));

        const scenarios::Violations duplicated = run.compare().duplicated;
        QCOMPARE(duplicated.count, 40);
        VERIFY_EMPTY(output_offsets(duplicated));
    }

    void many_rows_from_before_the_run_invalidate_only_the_scenario_that_has_their_ids() {
        for (const auto& [stale, is_valid] : {std::pair(3, true), {4, false}}) {
            Run run({.list_outputs = "rows"});
            QVERIFY(run.list(Listing::outputs, rows(stale)));
            run.tally->advance(true);

            run.orders(10);
            QVERIFY(run.list(Listing::outputs, rows(10)));
            QCOMPARE(run.compare().is_complete(), is_valid);

            run.tally->advance(true);
            run.orders(10);
            QVERIFY(run.list(Listing::outputs, rows(20)));
            VERIFY_EMPTY(run.mismatch());
        }
    }

    void a_service_may_store_rows_before_it_reports_them_as_accepted() {
        Run run({.list_inputs = "accepted", .list_outputs = "rows"});
        QVERIFY(run.list(Listing::inputs, rows(1)));
        QVERIFY(run.list(Listing::outputs, rows(10)));
        run.tally->advance(true);

        QVERIFY(run.list(Listing::inputs, rows(10)));
        QVERIFY(run.compare().is_complete());
    }

    void a_certain_loss_of_rows_leaves_no_doubt() {
        for (const int rows_per_input : {1, 2}) {
            Spec spec{.list_outputs = "rows"};
            if (rows_per_input > 1) spec.outputs_per_input = rows_per_input;
            Run run(spec);
            run.orders(100);

            auto lines = rows(100, std::size_t(rows_per_input));
            lines.erase(std::ranges::find(lines, "50"));
            QVERIFY(run.list(Listing::outputs, lines));

            const auto found = run.compare();
            QCOMPARE(input_offsets(found.missing), Offsets{50});
            QVERIFY(!found.has_unexplained_variation);
        }
    }

    void a_lacking_row_puts_only_its_own_scenario_in_doubt() {
        Run run({.list_outputs = "rows"});
        auto lines = rows(200, 2);
        lines.erase(std::ranges::find(lines, "50"));

        for (const bool is_in_doubt : {true, false}) {
            run.orders(100);
            QVERIFY(run.list(Listing::outputs, lines));
            QCOMPARE(run.compare().has_unexplained_variation, is_in_doubt);
            run.tally->advance(true);
        }
    }

    void listed_outputs_have_no_order() {
        Run run({.list_outputs = "rows"});
        run.orders(2);
        QVERIFY(run.list(Listing::outputs, {"1", "0"}));

        QCOMPARE(run.compare().reordered.count, 0);
        QCOMPARE(run.compare().ordered_pairs, 0);
    }

    void listed_inputs_have_no_order_but_the_keys_of_their_outputs_can_be_spread() {
        Run run({.list_inputs = "accepted"});
        QVERIFY(run.list(Listing::inputs, rows(3)));
        run.output(order(1));
        run.output(order(0));
        run.output(order(2), {.partition = 1});

        QCOMPARE(run.compare().reordered.count, 0);
        QCOMPARE(run.compare().spread.count, 1);
    }
};

RIPARIUM_TEST(ListingTest)

} // namespace tally_test

#include "listing_test.moc"
