#include "features/scenarios/run/recent_traffic.h"
#include "features/scenarios/run/schedule.h"
#include "support/test_program.h"

using namespace scenarios;

class RunnerRulesTest : public QObject {
    Q_OBJECT

    static void add_fetch(History& history, double time, std::int64_t first, std::int64_t next,
                          kafka::ErrorCode error = kafka::ErrorCode::none) {
        history.application.input_topic = "orders";
        History::Request& request = history.requests.emplace_back();
        request.handled_at = time;
        request.outcome = api::activity::Outcome::completed;
        request.actions.push_back({api::activity::Fetch{"orders", 0, first, next}, error});
    }

private slots:
    void a_seed_repeats_the_rounds() {
        const std::vector<Round> rounds = plan_rounds(7, "app-crash", 0, 3);
        QCOMPARE(std::ssize(rounds), 3);
        QCOMPARE(rounds, plan_rounds(7, "app-crash", 0, 3));
        QCOMPARE_NE(rounds, plan_rounds(8, "app-crash", 0, 3));
        QCOMPARE_NE(rounds, plan_rounds(7, "app-crash", 1, 3));
    }

    void every_seed_hits_each_instance_and_tries_a_surge() {
        for (std::uint32_t seed = 0; seed < 100; ++seed) {
            const std::vector<Round> rounds = plan_rounds(seed, "app-crash", 0, 3);
            std::set<int> victims;
            for (const Round& round : rounds) victims.insert(round.pick<int>({0, 1, 2}));

            QCOMPARE(std::ssize(victims), 3);
            QCOMPARE_NE(rounds[0].surges(), rounds[1].surges());
        }
    }

    void only_endless_retries_of_one_record_are_stuck_data() {
        QTest::addColumn<int>("fetches");
        QTest::addColumn<double>("interval");
        QTest::addColumn<int>("advance");
        QTest::addColumn<bool>("is_stuck");

        QTest::newRow("endless retries") << 60 << 1.0 << 0 << true;
        QTest::newRow("ten slow attempts") << 10 << 10.0 << 0 << false;
        QTest::newRow("quick retries during a short fault") << 200 << 0.1 << 0 << false;
        QTest::newRow("each retry gets further") << 60 << 1.0 << 1 << false;
        QTest::newRow("steady reading") << 60 << 1.0 << 10 << false;
    }

    void only_endless_retries_of_one_record_are_stuck() {
        QFETCH(int, fetches);
        QFETCH(double, interval);
        QFETCH(int, advance);

        History history;
        for (int i = 0; i < fetches; ++i) add_fetch(history, i * interval, i * advance, i * advance + 10);
        QTEST(RecentTraffic(history, 0).is_stuck(), "is_stuck");
    }

    void only_a_reset_to_latest_before_a_commit_skips_fetched_inputs() {
        namespace activity = api::activity;
        const activity::Action uncommitted{activity::OffsetFetch{"billing", "orders", 0, -1}};
        const activity::Action committed{activity::OffsetFetch{"billing", "orders", 0, 5}};
        const activity::Action latest{activity::ListOffsets{"orders", 0, activity::ListOffsets::latest, 9}};
        const activity::Action from_2{activity::Fetch{"orders", 0, 2, 9}};
        const activity::Action from_9{activity::Fetch{"orders", 0, 9, 12}};

        const std::tuple<const char*, std::vector<activity::Action>, int> cases[] = {
            {"a reset without records", {uncommitted, latest}, 9},
            {"a reset after a rebalance", {from_2, uncommitted, latest, from_9}, 9},
            {"a seek despite a commit", {from_2, committed, latest, from_9}, 2},
            {"a query of the range", {uncommitted, latest, from_2, from_9}, 2},
            {"a query of the lag", {uncommitted, from_2, latest, from_9}, 2},
        };
        for (const auto& [name, actions, start] : cases) {
            History history;
            history.application.input_topic = "orders";
            history.requests.emplace_back().actions = actions;
            QVERIFY2(starting_offsets(history).at(0) == start, name);
        }
    }

    void a_crash_loop_is_one_instance_that_keeps_exiting_during_the_wait() {
        History loop, all_once;
        for (int i = 0; i < 6; ++i) {
            loop.instances.push_back({1.0 * i, 0, History::InstanceEvent::Kind::exited});
            all_once.instances.push_back({1.0 * i, i, History::InstanceEvent::Kind::exited});
        }

        QVERIFY(RecentTraffic(loop, 0).is_stuck());
        QVERIFY(!RecentTraffic(loop, 0.5).is_stuck());
        QVERIFY(!RecentTraffic(all_once, 0).is_stuck());
    }

    void only_new_and_successful_fetches_reach_an_offset() {
        History history;
        RecentTraffic traffic(history, 5);
        add_fetch(history, 4, 0, 10);
        add_fetch(history, 6, 10, 10, kafka::ErrorCode::offset_out_of_range);
        QVERIFY(!traffic.has_fetched({{0, 10}}));

        add_fetch(history, 7, 0, 10);
        QVERIFY(traffic.has_fetched({{0, 10}, {1, 0}}));
        QVERIFY(!traffic.has_fetched({{0, 11}}));
    }
};

RIPARIUM_TEST(RunnerRulesTest)
#include "runner_rules_test.moc"
