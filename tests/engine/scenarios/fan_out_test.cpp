// How the comparison infers the outputs of each input, and tells a lost part from a varying number.

#include "features/scenarios/audit/comparison/fan_out.h"
#include "support/test_program.h"
#include "tally_run.h"

namespace tally_test {

class FanOutTest : public QObject {
    Q_OBJECT

private slots:
    void exceptions_come_from_faults_if_they_are_rare_close_together_or_after_the_warm_up() {
        struct Row {
            const char* name;
            int inputs, warm_up, first_exception, exceptions;
            bool holds;
        };
        const Row rows[] = {
            {"one in 200", 200, 0, 50, 1, true},
            {"one in 100", 100, 0, 50, 1, false},
            {"all after a warm-up", 100, 20, 20, 80, true},
            {"all after too short a warm-up", 100, 19, 19, 81, false},
            {"the last 40 %", 100, 0, 60, 40, true},
            {"the last half", 100, 0, 50, 50, false},
            {"a long outage with a recovery", 100, 0, 30, 50, true},
            {"a long outage with too short a recovery", 100, 0, 30, 51, false},
        };
        for (const Row& row : rows) {
            scenarios::RuleEvidence evidence;
            for (int i = 0; i < row.inputs; ++i) {
                const bool is_exception =
                    i >= row.first_exception && i < row.first_exception + row.exceptions;
                evidence.add(!is_exception, i < row.warm_up);
            }
            FOR_CASE(row.name, QCOMPARE(evidence.holds(), row.holds));
        }
    }

    void outputs_are_parts_only_if_one_producer_writes_them_together() {
        struct Row {
            const char* name;
            int delay_ms;
            std::uint32_t producer;
            bool is_replay;
        };
        const Row rows[] = {{"together", 250, 0, false}, {"later", 251, 0, true}, {"by another", 1, 1, true}};
        for (const Row& row : rows) {
            const auto compare = [&](int usual_parts, std::string_view second_content) {
                Run run;
                run.orders(300);
                for (int id = 0; id < 299; ++id) run.parts(id, usual_parts);

                run.output(order(299));
                run.now_ms += row.delay_ms - 1;
                run.output(order(299, second_content), {.producer = row.producer});
                return run.compare();
            };
            FOR_CASE(row.name, QCOMPARE(compare(1, "1").duplicated.count, row.is_replay ? 1 : 0));
            FOR_CASE(row.name, QCOMPARE(compare(2, "0").missing.count, row.is_replay ? 1 : 0));
        }
    }

    void a_replay_with_a_new_uuid_does_not_replace_a_lost_part() {
        Run run;
        const auto write = [&](int id, int part) {
            run.output(order(id, fmt::format("{},{}", part, run.uuid())));
        };
        run.orders(300);
        for (int id = 0; id < 300; ++id) {
            write(id, 0);
            if (id != 7) write(id, 1);
        }
        run.restart();
        write(7, 0);

        QCOMPARE(input_offsets(run.compare().missing), Offsets{7});
    }

    void a_lost_part_shows_among_complete_inputs_with_unusual_outputs() {
        const std::pair<const char*, void (*)(Run&, int id)> cases[] = {
            {"equal parts",
             [](Run& run, int id) {
                 run.output(order(id));
                 run.output(order(id));
             }},
            {"a part after a restart",
             [](Run& run, int id) {
                 run.parts(id, 1);
                 run.restart();
                 run.parts(id, 2);
             }},
            {"a part after retries and a restart",
             [](Run& run, int id) {
                 for (int attempt = 0; attempt < 3; ++attempt) run.parts(id, 1);
                 run.restart();
                 run.parts(id, 2);
             }},
        };
        for (const auto& [name, write_unusual] : cases) {
            Run run;
            run.orders(300);
            for (int id = 0; id < 300; ++id) {
                if (id % 10 == 5)
                    write_unusual(run, id);
                else
                    run.parts(id, id == 7 ? 1 : 2);
            }
            FOR_CASE(name, QCOMPARE(input_offsets(run.compare().missing), Offsets{7}));
        }
    }

    void exceptional_inputs_do_not_hide_the_usual_number() {
        const std::tuple<const char*, Kind, int> cases[] = {{"a bad record", Kind::bad, 1000},
                                                            {"a repeated ID", Kind::regular, 0}};
        for (const auto& [name, kind, id_shift] : cases) {
            Run run;
            for (int id = 0; id < 300; ++id) {
                run.input(order(id));
                run.parts(id, id == 7 ? 1 : 2);
                if (id % 100 != 50) continue;

                run.input(order(id + id_shift), kind);
                run.output(order(id + id_shift, "2"));
            }

            const auto found = run.compare();
            FOR_CASE(name, QCOMPARE(input_offsets(found.missing), Offsets{7}));
            FOR_CASE(name, QVERIFY(!found.has_unexplained_variation));
        }
    }

    void the_usual_number_is_not_that_of_the_first_or_the_last_input() {
        for (const int damaged : {0, 299}) {
            Run run;
            run.orders(300);
            for (int id = 0; id < 300; ++id) run.parts(id, id == damaged ? 1 : 2);
            QCOMPARE(input_offsets(run.compare().missing), Offsets{damaged});
        }
    }

    void parts_that_only_the_warm_up_lacks_are_a_loss() {
        Run run;
        for (int id = 0; id < 300; ++id) {
            if (id == 50) run.tally->end_warm_up();
            run.input(order(id, ""));
            run.parts(id, id < 50 ? 1 : 2);
        }
        QCOMPARE(run.compare().incomplete, 50);
    }

    void an_item_without_its_output_is_a_loss() {
        struct Row {
            const char* name;
            int warm_up, first_damaged, damaged;
        };
        const Row rows[] = {
            {"once", 0, 7, 1}, {"in an outage", 0, 75, 150}, {"after the warm-up", 50, 50, 250}};
        for (const Row& row : rows) {
            Run run;
            for (int id = 0; id < 300; ++id) {
                if (id == row.warm_up) run.tally->end_warm_up();
                const int items = id % 2 == 0 ? 2 : 4;
                const bool is_damaged = id >= row.first_damaged && id < row.first_damaged + row.damaged;

                run.input(order(id, items == 2 ? "0,1" : "0,1,2,3"));
                run.parts(id, is_damaged ? items - 1 : items);
            }
            FOR_CASE(row.name, QCOMPARE(run.compare().incomplete, row.damaged));
        }
    }

    void a_replay_of_the_warm_up_makes_no_fan_out() {
        Run run;
        for (int id = 0; id < 300; ++id) {
            if (id == 50) run.tally->end_warm_up();
            run.input(order(id, "0,1"));
            run.output(order(id));
        }
        run.restart();
        for (int id = 0; id < 50; ++id) run.output(order(id, "1"));

        const auto found = run.compare();
        QCOMPARE(found.missing.count, 0);
        QCOMPARE(found.duplicated.count, 50);
    }

    void a_later_output_of_every_input_is_a_second_stage() {
        for (const auto& [with_later_output, duplicates] : {std::pair(100, 0), {98, 98}}) {
            Run run;
            run.orders(100);
            for (int id = 0; id < 100; ++id) run.output(order(id, R"("accepted")"));
            run.restart();
            for (int id = 0; id < with_later_output; ++id) run.output(order(id, R"("shipped")"));

            QCOMPARE(run.compare().duplicated.count, duplicates);
        }
    }

    void declared_outputs_may_always_be_equal_and_far_apart() {
        Run run({.outputs_per_input = 2});
        run.orders(30);
        for (int pass = 0; pass < 2; ++pass) {
            for (int id = 0; id < 30; ++id) run.output(order(id));
            run.restart();
        }

        QVERIFY(run.compare().is_complete());
        QCOMPARE(run.compare().duplicated.count, 0);
    }

    void a_replay_does_not_replace_a_declared_part_even_if_many_are_lost() {
        Run run({.outputs_per_input = 2});
        run.orders(300);
        for (int id = 0; id < 300; ++id) run.parts(id, id % 3 == 0 ? 1 : 2);
        run.restart();
        run.parts(0, 1);

        QCOMPARE(run.compare().incomplete, 100);
    }

    void the_declared_number_is_the_total_of_all_topics() {
        Run run({.output_topics = {"invoices", "mails"}, .outputs_per_input = 2});
        run.orders(3);
        for (const int id : {0, 1, 2}) run.output(order(id));
        for (const int id : {0, 2}) run.output(order(id), {.destination = 1});

        const auto found = run.compare();
        QCOMPARE(input_offsets(found.missing), Offsets{1});
        QCOMPARE(output_offsets(found.missing), Offsets{1});
    }

    void a_topic_is_required_only_of_the_inputs_on_its_route() {
        Run run({.output_topics = {"small", "large", "approvals"}});
        run.orders(500);
        for (int id = 0; id < 500; ++id) {
            const bool is_large = id % 2 == 1;
            run.output(order(id), {.destination = is_large});
            if (is_large && id != 7) run.output(order(id), {.destination = 2});
        }
        QCOMPARE(input_offsets(run.compare().missing), Offsets{7});
    }

    void aborted_inputs_do_not_hide_a_route() {
        Run run({.output_topics = {"invoices", "mails"}});
        for (int id = 0; id < 300; ++id) {
            const bool is_aborted = id % 10 == 0;
            run.input(order(id), is_aborted ? Kind::aborted : Kind::regular);
            run.output(order(id));
            if (!is_aborted && id != 7) run.output(order(id), {.destination = 1});
        }
        QCOMPARE(input_offsets(run.compare().missing), Offsets{7});
    }

    void each_route_may_have_its_own_number() {
        Run run({.output_topics = {"small", "large"}});
        run.orders(60);
        for (int id = 0; id < 60; ++id) {
            const bool is_large = id % 2 == 1;
            run.parts(id, is_large ? 2 : 1, {.destination = is_large});
        }
        QVERIFY(run.compare().is_complete());
    }

    void inputs_that_share_an_id_may_take_different_routes() {
        Run run({.output_topics = {"small", "large"}});
        run.orders(60);
        for (int id = 0; id < 60; ++id) run.output(order(id), {.destination = id % 2 == 1});
        run.input(order(0));
        run.output(order(0), {.destination = 1});

        QVERIFY(run.compare().is_complete());
    }

    void a_varying_number_puts_only_its_own_scenario_in_doubt() {
        Run run;
        run.orders(60);
        for (int id = 0; id < 60; ++id) run.parts(id, id % 3 == 0 ? 1 : 2);
        QVERIFY(run.compare().has_unexplained_variation);

        run.tally->advance(true);
        run.orders(5);
        for (int id = 60; id < 65; ++id) run.parts(id, 2);
        QVERIFY(run.compare().is_complete());
    }

    void a_dead_letter_explains_a_missing_part() {
        Run run({.dead_letter_topic = "dead"});
        run.orders(30);
        for (int id = 0; id < 30; ++id) run.parts(id, id == 7 ? 1 : 2);
        QVERIFY(run.compare().has_unexplained_variation);

        run.output(order(7), {.destination = 1});
        QVERIFY(run.compare().is_complete());
    }

    void without_inputs_no_part_is_missed() {
        for (const int period : {3, 300}) {
            Run run({}, Run::Inputs::unknown);
            for (int id = 0; id < 300; ++id) run.parts(id, id % period == 1 ? 1 : 2);
            FOR_CASE(std::to_string(period), QVERIFY(run.compare().is_complete()));
        }
    }
};

RIPARIUM_TEST(FanOutTest)

} // namespace tally_test

#include "fan_out_test.moc"
