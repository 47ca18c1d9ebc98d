#include "analysis/problems.h"
#include "analysis/summary.h"
#include "row_fixtures.h"
#include "support/test_program.h"

using namespace api;
using namespace row_fixtures;

namespace {

using GroupState = StalledGroup::State;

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
        if (members > 0) mailer().assigned_topics = {"orders", "payments"};
    }

    GroupRow& mailer() { return rows.groups[{"mailer"}]; }

    void write(const std::string& topic, std::int64_t age_s, std::size_t count = 1) {
        auto& log = timestamps[topic];
        log.insert(log.end(), count, age_s == aborted ? aborted : now_ms - age_s * 1000);
        rows.partitions.at({topic, 0}).high_watermark = std::ssize(log);
    }

    RecordTimesResponse respond(const FindRecordTimes& request) {
        ++requests;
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
    std::optional<GroupState> after(int seconds, const std::function<void()>& each_second = [] {}) {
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
        const std::tuple<std::int32_t, std::int64_t, std::optional<GroupState>> cases[] = {
            {1, 10, std::nullopt}, {1, 100, GroupState::stalled}, {1, 200'000, GroupState::stalled},
            {0, 10, std::nullopt}, {0, 100, GroupState::stopped}, {0, 200'000, GroupState::abandoned}};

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

        QCOMPARE(cluster.after(5), GroupState::stalled);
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
        QCOMPARE(cluster.after(40), GroupState::stalled);
    }

    void a_record_whose_arrival_was_seen_is_not_judged_by_its_timestamp() {
        for (const std::int64_t age_s : {9000, -9000}) {
            WatchedCluster cluster(1);
            cluster.after(1);
            cluster.write("orders", age_s);
            QVERIFY(!cluster.after(50));
            QCOMPARE(cluster.requests, 0);
            QCOMPARE(cluster.after(20), GroupState::stalled);
        }
    }

    void a_record_that_cannot_be_read_makes_the_group_unknown() {
        WatchedCluster cluster(1);
        cluster.may_read = false;
        cluster.write("orders", 900);
        QCOMPARE(cluster.after(10), GroupState::unknown);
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
        QCOMPARE(cluster.after(2, keep_up), GroupState::stalled);
        QCOMPARE(cluster.watch.stalled()[0].lag, 20);
    }

    void a_topic_that_the_members_no_longer_read_is_ignored() {
        WatchedCluster cluster(1);
        cluster.mailer().assigned_topics = {"payments"};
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
        cluster.mailer().assigned_topics.clear();
        QCOMPARE(cluster.after(70), GroupState::stalled);
    }

    void a_restarted_application_gets_time_to_commit_but_a_crash_loop_does_not() {
        WatchedCluster cluster(0);
        cluster.write("orders", 900);
        QCOMPARE(cluster.after(10), GroupState::stopped);

        const auto crash_or_start = [&] { cluster.mailer().members ^= 1; };
        QVERIFY(!cluster.after(40, crash_or_start));
        QVERIFY(cluster.after(40, crash_or_start));
    }

    void a_group_that_stays_behind_is_not_excused_forever() {
        WatchedCluster cluster(1);
        cluster.write("orders", 900);
        cluster.write("payments", 900, 1000);
        QCOMPARE(cluster.after(700, [&] { ++cluster.mailer().offsets[1].offset; }), GroupState::stalled);
    }

    void a_long_commit_interval_is_learnt() {
        WatchedCluster cluster(1);
        cluster.write("orders", 0, 10);
        for (int commit = 1; commit <= 2; ++commit) {
            cluster.after(300);
            cluster.mailer().offsets[0].offset = commit;
        }
        QVERIFY(!cluster.after(400));
        QCOMPARE(cluster.after(300), GroupState::stalled);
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
        const std::vector<StalledGroup> groups{{"billing", GroupState::stopped, 5}};
        QCOMPARE(summary_of(rows, problems_of(rows, {}, groups)).verdict, Verdict::healthy);

        rows.azs["b"].cut = true;
        const Summary summary = summary_of(rows, problems_of(rows, {}, groups));
        QCOMPARE_GE(summary.verdict, Verdict::at_risk);
        QCOMPARE(summary.applications, ApplicationState::stopped);
    }
};

RIPARIUM_TEST(StalledGroupsTest)
#include "stalled_groups_test.moc"
