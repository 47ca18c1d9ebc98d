#include "analysis/summary.h"
#include "problem_fixtures.h"
#include "support/test_program.h"

using namespace api;
using namespace row_fixtures;

namespace {

using StallState = StalledGroup::State;

/// The group "mailer" stands at offset 0 of orders-0, and has read all of payments-0.
struct WatchedCluster {
    static constexpr std::int64_t aborted = INT64_MIN;

    RowStore rows = three_azs();
    std::map<std::string, std::vector<std::int64_t>> timestamps;
    std::vector<Client> clients;
    GroupWatch watch;
    std::int64_t now_ms = noon;
    int requests = 0;
    bool may_read = true;

    explicit WatchedCluster(std::int32_t members) {
        for (const char* topic : {"orders", "payments"})
            put(rows, topic, 0, {1, 2, 3}, {1, 2, 3}, 1).high_watermark = 0;
        mailer() = {"mailer", "", members, {{"orders", 0, 0}, {"payments", 0, 0}}};
        if (members > 0) mailer().assignments = {{.partitions = {{"orders", 0}, {"payments", 0}}}};
    }

    GroupRow& mailer() { return rows.groups[{"mailer"}]; }
    PartitionRow& orders() { return rows.partitions.at({"orders", 0}); }

    void write(const std::string& topic, std::int64_t age_s, std::size_t count = 1) {
        auto& log = timestamps[topic];
        log.insert(log.end(), count, age_s == aborted ? aborted : now_ms - age_s * 1000);
        rows.partitions.at({topic, 0}).high_watermark = std::ssize(log);
    }

    RecordTimesResponse respond(const FindRecordTimes& request) {
        if (++requests > 1000) qFatal("The watch repeats its requests forever.");

        RecordTimesResponse response;
        for (const GroupOffset& place : request.places) {
            const auto& log = timestamps[place.topic];
            const auto next = std::find_if(log.begin() + place.offset, log.end(),
                                           [](std::int64_t time) { return time != aborted; });
            if (next == log.end())
                response.exhausted.push_back(place);
            else
                response.times.push_back({place, *next});
        }
        return may_read ? response : RecordTimesResponse();
    }

    /// Observes once a second, and returns the state of the first group that has one.
    std::optional<StallState> after(int seconds, const std::function<void()>& each_second = [] {}) {
        for (int second = 0; second < seconds; ++second, now_ms += 1000) {
            each_second();
            watch.observe(rows, clients, now_ms);
            while (const auto request = watch.next_request()) watch.add_response(*request, respond(*request));
        }

        const std::vector<StalledGroup> stalled = watch.stalled();
        return stalled.empty() ? std::nullopt : std::optional(stalled.front().state);
    }
};

} // namespace

class StalledGroupsTest : public QObject {
    Q_OBJECT
private slots:
    void a_group_is_judged_by_the_age_of_its_next_record() {
        const std::tuple<std::int32_t, std::int64_t, std::optional<StallState>> cases[] = {
            {1, 10, std::nullopt}, {1, 100, StallState::stalled}, {1, 200'000, StallState::stalled},
            {0, 10, std::nullopt}, {0, 100, StallState::stopped}, {0, 200'000, StallState::abandoned}};

        for (const auto& [members, age_s, state] : cases) {
            WatchedCluster cluster(members);
            cluster.write("orders", age_s);
            QCOMPARE(cluster.after(10), state);
        }
    }

    void a_running_group_gets_time_to_commit_and_a_commit_ends_the_stall() {
        WatchedCluster cluster(1);
        cluster.write("orders", 900, 5);
        QVERIFY(!cluster.after(3));
        QVERIFY(cluster.watch.awaits_commits());

        QCOMPARE(cluster.after(5), StallState::stalled);
        QVERIFY(!cluster.watch.awaits_commits());

        cluster.mailer().offsets[0].offset = 1;
        QVERIFY(!cluster.after(30));
    }

    void markers_and_aborted_records_are_no_backlog_and_are_read_once() {
        WatchedCluster cluster(1);
        cluster.write("orders", WatchedCluster::aborted, 50);
        QVERIFY(!cluster.after(600));
        QCOMPARE(cluster.requests, 1);

        cluster.write("orders", 0);
        QVERIFY(!cluster.after(30));
        QCOMPARE(cluster.after(40), StallState::stalled);
    }

    void a_record_whose_arrival_was_seen_is_not_judged_by_its_timestamp() {
        for (const std::int64_t age_s : {9000, -9000}) {
            WatchedCluster cluster(1);
            cluster.after(1);
            cluster.write("orders", age_s);
            QVERIFY(!cluster.after(50));
            QCOMPARE(cluster.requests, 0);
            QCOMPARE(cluster.after(20), StallState::stalled);
        }
    }

    void a_record_that_cannot_be_read_makes_the_group_unknown() {
        WatchedCluster cluster(1);
        cluster.may_read = false;
        cluster.write("orders", 900);
        QCOMPARE(cluster.after(10), StallState::unknown);
    }

    void a_commit_beyond_the_end_is_out_of_range_unless_the_end_was_only_late() {
        WatchedCluster cluster(0);
        cluster.mailer().offsets[0].offset = 5;
        QVERIFY(!cluster.after(7));
        QVERIFY(cluster.watch.awaits_commits());

        QCOMPARE(cluster.after(1), StallState::out_of_range);
        QVERIFY(!cluster.watch.awaits_commits());
        const std::vector<Problem> problems = problems_of(cluster.rows, {}, cluster.watch.stalled());
        QCOMPARE(summary_of(cluster.rows, problems).applications, ApplicationState::degraded);

        cluster.write("orders", 0, 5);
        QVERIFY(!cluster.after(1));
    }

    void a_stall_is_not_hidden_by_a_commit_that_is_out_of_range() {
        WatchedCluster cluster(1);
        cluster.mailer().offsets[0].offset = 5;
        cluster.write("payments", 900);
        QCOMPARE(cluster.after(10), StallState::stalled);
    }

    void no_commit_is_out_of_range_while_the_ends_cannot_be_polled() {
        WatchedCluster cluster(1);
        cluster.rows.cluster.external.emplace().data[DataKind::offsets].availability = Availability::failing;
        cluster.mailer().offsets[0].offset = 5;
        QVERIFY(!cluster.after(100));
    }

    void a_busy_group_is_not_out_of_range_while_the_ends_are_polled_less_often() {
        WatchedCluster cluster(1);
        cluster.rows.cluster.external.emplace().data[DataKind::offsets].interval_ms = 30'000;
        cluster.mailer().offsets[0].offset = 5;
        QVERIFY(!cluster.after(60));
        QVERIFY(!cluster.after(600, [&] { ++cluster.mailer().offsets[0].offset; }));
    }

    void a_blocked_partition_is_told_from_catching_up() {
        WatchedCluster cluster(1);
        cluster.write("orders", 900, 20);
        cluster.write("payments", 900, 200);
        const auto commit_payment = [&] { ++cluster.mailer().offsets[1].offset; };
        QVERIFY(!cluster.after(200, commit_payment));

        const auto keep_up = [&] {
            cluster.write("payments", 0);
            commit_payment();
        };
        QCOMPARE(cluster.after(2, keep_up), StallState::stalled);
        QCOMPARE(cluster.watch.stalled()[0].lag, 20);
    }

    void a_topic_that_the_members_no_longer_read_is_ignored() {
        WatchedCluster cluster(1);
        cluster.mailer().assignments = {{.partitions = {{"payments", 0}}}};
        cluster.write("orders", 900);
        QVERIFY(!cluster.after(100));
    }

    void a_partition_without_a_commit_stalls_on_new_records_even_in_a_crash_loop() {
        WatchedCluster cluster(1);
        cluster.mailer().offsets = {{"payments", 0, 0}};
        VERIFY_EMPTY(api::uncommitted_partitions(cluster.mailer(), cluster.rows));

        cluster.write("orders", 900);
        QVERIFY(!cluster.after(100));
        QCOMPARE(api::uncommitted_partitions(cluster.mailer(), cluster.rows).size(), 1U);

        cluster.write("orders", 0);
        cluster.mailer().assignments.clear();
        QCOMPARE(cluster.after(70), StallState::stalled);
    }

    void a_restarted_application_gets_time_to_commit_but_a_crash_loop_does_not() {
        WatchedCluster cluster(0);
        cluster.write("orders", 900);
        QCOMPARE(cluster.after(10), StallState::stopped);

        const auto crash_or_start = [&] { cluster.mailer().members ^= 1; };
        QVERIFY(!cluster.after(40, crash_or_start));
        QVERIFY(cluster.after(40, crash_or_start));
    }

    void a_group_that_stays_behind_is_not_excused_forever() {
        WatchedCluster cluster(1);
        cluster.write("orders", 900);
        cluster.write("payments", 900, 1000);
        QCOMPARE(cluster.after(700, [&] { ++cluster.mailer().offsets[1].offset; }), StallState::stalled);
    }

    void a_long_commit_interval_is_learnt() {
        WatchedCluster cluster(1);
        cluster.write("orders", 0, 10);
        for (int commit = 1; commit <= 2; ++commit) {
            cluster.after(300);
            cluster.mailer().offsets[0].offset = commit;
        }
        QVERIFY(!cluster.after(400));
        QCOMPARE(cluster.after(300), StallState::stalled);
    }

    void a_failing_poll_neither_begins_nor_ends_a_stall() {
        for (const std::int64_t age_s : {0, 900}) {
            WatchedCluster cluster(1);
            cluster.write("orders", age_s);
            const auto before = cluster.after(10);

            cluster.rows.cluster.external.emplace().data[DataKind::groups].availability =
                Availability::failing;
            QCOMPARE(cluster.after(300), before);
        }
    }

    void a_group_gets_time_to_commit_after_the_machine_has_slept() {
        WatchedCluster cluster(1);
        cluster.write("orders", 0);
        cluster.after(1);
        cluster.now_ms += 3'600'000;
        QVERIFY(!cluster.after(3));
    }

    void a_thousand_groups_need_a_few_requests_and_are_one_problem_and_one_notice() {
        WatchedCluster cluster(0);
        for (const std::int64_t age_s : {200'000L, 900L, 0L, WatchedCluster::aborted})
            cluster.write("orders", age_s, 250);
        for (int n = 1; n < 1000; ++n)
            cluster.rows.groups[{std::to_string(n)}] = {std::to_string(n), "", 0, {{"orders", 0, n}}};

        cluster.after(20);
        QCOMPARE_LE(cluster.requests, 32);

        const std::vector<Problem> problems = problems_of(cluster.rows, {}, cluster.watch.stalled());
        QCOMPARE(problems.size(), 2U);
        QCOMPARE(problems[0].groups.front().id, "250");
        QCOMPARE(problems[0].total, 245);
        QCOMPARE(problems[1].total, 245);
        QVERIFY(is_notice(problems[1]));
    }

    void a_stopped_application_does_not_hide_an_outage() {
        RowStore rows = three_azs();
        const std::vector<StalledGroup> groups{{"billing", StallState::stopped, 5}};
        QCOMPARE(summary_of(rows, problems_of(rows, {}, groups)).verdict, Verdict::healthy);

        rows.azs["b"].cut = true;
        const Summary summary = summary_of(rows, problems_of(rows, {}, groups));
        QCOMPARE_GE(summary.verdict, Verdict::at_risk);
        QCOMPARE(summary.applications, ApplicationState::stopped);
    }

    void a_record_is_overdue_after_a_minute_and_abandoned_after_a_day() {
        WatchedCluster recent(0);
        recent.write("orders", 0);
        QVERIFY(!recent.after(60));
        QCOMPARE(recent.after(1), StallState::stopped);

        WatchedCluster old(0);
        old.write("orders", 86'390);
        QCOMPARE(old.after(10), StallState::stopped);
        QCOMPARE(old.after(1), StallState::abandoned);
    }

    void a_record_without_a_timestamp_is_watched_for_a_minute_and_a_commit_interval() {
        WatchedCluster cluster(1);
        cluster.write("orders", 0);
        cluster.timestamps["orders"] = {-1};
        QVERIFY(!cluster.after(66));
        QCOMPARE(cluster.after(1), StallState::stalled);
    }

    void a_timestamp_of_zero_is_a_date() {
        WatchedCluster cluster(0);
        cluster.write("orders", noon / 1000);
        QCOMPARE(cluster.after(1), StallState::abandoned);
    }

    void a_first_check_waits_only_for_groups_that_may_still_commit() {
        struct Case {
            const char* name;
            std::int32_t members;
            bool is_external;
            std::int64_t age_s;
            int wait_s;
        };
        const Case cases[] = {
            {"running", 1, false, 900, 6},
            {"stopped", 0, false, 900, 0},
            {"external, so its clients are hidden and its commits polled", 0, true, 900, 26},
            {"external and abandoned", 0, true, 200'000, 0}};

        for (const Case& it : cases) {
            WatchedCluster cluster(it.members);
            if (it.is_external)
                cluster.rows.cluster.external.emplace().data[DataKind::groups].interval_ms = 10'000;
            cluster.write("orders", it.age_s);

            FOR_CASE(it.name, QVERIFY(!cluster.after(it.wait_s)));
            FOR_CASE(it.name, QVERIFY(cluster.after(1)));
        }
    }

    void a_first_check_does_not_report_a_group_that_has_only_markers_left() {
        WatchedCluster cluster(0);
        cluster.write("orders", WatchedCluster::aborted);
        QVERIFY(!cluster.after(1));
        QVERIFY(!cluster.watch.awaits_commits());
    }

    void a_group_without_members_is_judged_by_the_client_that_uses_it() {
        const std::tuple<const char*, std::int32_t, std::optional<StallState>> cases[] = {
            {"assigns-itself", 1, StallState::stalled},
            {"has-left", 0, StallState::stopped},
            {"riparium", 1, StallState::stopped}, // The window only browses.
            {"riparium-copy", 1, std::nullopt}};  // It reports its own stalls.

        for (const auto& [id, connections, expected] : cases) {
            WatchedCluster cluster(0);
            cluster.clients = {{.name = {id}, .connections = connections, .groups = {"mailer"}}};
            cluster.write("orders", 900);
            FOR_CASE(id, QCOMPARE(cluster.after(10), expected));
        }
    }

    void a_stall_ends_when_the_group_can_or_need_no_longer_read_the_partition() {
        using Change = void (*)(WatchedCluster&);
        const std::pair<const char*, Change> cases[] = {
            {"group deleted", [](WatchedCluster& it) { it.rows.groups.clear(); }},
            {"offsets deleted", [](WatchedCluster& it) { it.mailer().offsets.clear(); }},
            {"topic deleted", [](WatchedCluster& it) { it.rows.partitions.erase({"orders", 0}); }},
            {"unsubscribed",
             [](WatchedCluster& it) { it.mailer().assignments = {{.partitions = {{"payments", 0}}}}; }},
            {"records expired", [](WatchedCluster& it) { it.orders().log_start_offset = 1; }},
            {"end unknown", [](WatchedCluster& it) { it.orders().offsets_unknown = true; }},
            {"leader frozen", [](WatchedCluster& it) { it.rows.brokers[{1}].frozen = true; }},
            {"supervised", [](WatchedCluster& it) { fake_service(it.rows).watched_groups = {"mailer"}; }}};

        for (const auto& [name, change] : cases) {
            WatchedCluster cluster(1);
            cluster.write("orders", 900);
            QCOMPARE(cluster.after(10), StallState::stalled);

            change(cluster);
            FOR_CASE(name, QVERIFY(!cluster.after(1)));
            FOR_CASE(name, QVERIFY(!cluster.after(100)));
        }
    }

    void a_partition_whose_end_is_read_late_is_still_judged_by_its_timestamps() {
        WatchedCluster cluster(0);
        cluster.write("orders", 900);
        cluster.orders().offsets_unknown = true;
        QVERIFY(!cluster.after(5));

        cluster.orders().offsets_unknown = false;
        QCOMPARE(cluster.after(1), StallState::stopped);
    }

    void only_a_group_that_commits_at_all_has_uncommitted_partitions() {
        WatchedCluster cluster(1);
        cluster.write("orders", 900);
        VERIFY_EMPTY(api::uncommitted_partitions(cluster.mailer(), cluster.rows));

        cluster.mailer().offsets.clear();
        VERIFY_EMPTY(api::uncommitted_partitions(cluster.mailer(), cluster.rows));
    }

    void a_late_response_for_a_deleted_group_is_ignored() {
        WatchedCluster cluster(0);
        cluster.write("orders", 900);
        cluster.watch.observe(cluster.rows, {}, cluster.now_ms);
        const std::optional<FindRecordTimes> request = cluster.watch.next_request();
        QVERIFY(request);

        cluster.rows.groups.clear();
        cluster.after(1);
        cluster.watch.add_response(*request, cluster.respond(*request));
        VERIFY_EMPTY(cluster.watch.stalled());
        QVERIFY(!cluster.watch.next_request());
    }

    void the_watch_starts_again_if_the_clock_goes_back_or_skips_over_two_minutes() {
        for (const auto& [gap_ms, continues] :
             {std::pair(-1, false), {0, true}, {120'000, true}, {120'001, false}}) {
            WatchedCluster cluster(1);
            cluster.write("orders", 900);
            cluster.after(10);

            cluster.now_ms += gap_ms - 1000;
            FOR_CASE(std::to_string(gap_ms), QCOMPARE(cluster.after(1).has_value(), continues));
        }
    }

    void a_commit_in_another_partition_excuses_a_backlog_for_a_minute() {
        WatchedCluster cluster(1);
        cluster.write("orders", 900);
        cluster.write("payments", 900);
        cluster.after(1);

        cluster.mailer().offsets[1].offset = 1;
        QVERIFY(!cluster.after(60));
        QCOMPARE(cluster.after(1), StallState::stalled);
    }

    void a_group_that_falls_behind_in_a_burst_gets_ten_minutes_to_reach_each_partition() {
        WatchedCluster cluster(1);
        const auto commit_payment = [&] { ++cluster.mailer().offsets[1].offset; };
        cluster.after(1);
        cluster.write("payments", 0, 1000);
        cluster.after(1, commit_payment);

        cluster.write("orders", 0);
        QVERIFY(!cluster.after(599, commit_payment));
        QCOMPARE(cluster.after(1, commit_payment), StallState::stalled);
    }

    void without_an_assignment_only_progress_in_the_same_topic_shows_a_blocked_partition() {
        const std::pair<std::string, std::optional<StallState>> cases[] = {{"orders", StallState::stalled},
                                                                           {"payments", std::nullopt}};

        for (const auto& [current_topic, expected] : cases) {
            WatchedCluster cluster(1);
            cluster.mailer().assignments.clear();
            cluster.mailer().offsets = {{"orders", 0, 0}, {current_topic, 1, 0}};
            cluster.write("orders", 900);

            PartitionRow& current = put(cluster.rows, current_topic, 1, {1}, {1}, 1);
            const auto keep_up = [&] { cluster.mailer().offsets[1].offset = ++current.high_watermark; };
            FOR_CASE(current_topic, QCOMPARE(cluster.after(700, keep_up), expected));
        }
    }
};

RIPARIUM_TEST(StalledGroupsTest)
#include "stalled_groups_test.moc"
