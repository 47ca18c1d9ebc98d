#include "analysis/problems.h"
#include "row_fixtures.h"
#include "support/test_program.h"

using namespace api;
using namespace row_fixtures;

namespace {

RowStore rows_with_unread_records(const std::string& group, std::int32_t members, std::int64_t records) {
    RowStore rows = three_azs();
    put(rows, "orders", 0, {1, 2, 3}, {1, 2, 3}, 1).high_watermark = records;
    rows.groups[{group}] = {group, "", members, {{"orders", 0, 0}}};
    return rows;
}

/// Responds like a broker whose records have these ages at noon.
void answer_backlog_query(BacklogQuery& query, const std::vector<std::int64_t>& ages_s) {
    while (const auto request = query.next_request()) {
        const auto newer = std::ranges::find_if(
            ages_s, [&](std::int64_t age) { return noon - age * 1000 >= request->timestamp_ms; });
        OffsetsResponse response;
        if (newer != ages_s.end()) response.offsets.push_back({"orders", 0, newer - ages_s.begin()});
        query.add_response(response);
    }
}

/// Group "mailer" is 20 records behind in orders-0, and has read all of payments-0.
RowStore rows_with_two_topics(std::vector<std::string> assigned) {
    RowStore rows = rows_with_unread_records("mailer", 1, 20);
    put(rows, "payments", 0, {1, 2, 3}, {1, 2, 3}, 1).high_watermark = 0;
    rows.groups.at({"mailer"}).offsets.push_back({"payments", 0, 0});
    rows.groups.at({"mailer"}).assigned_topics = std::move(assigned);
    return rows;
}

GroupsResponse mailer_commits(std::int64_t orders, std::int64_t payments) {
    return {{Group{.id = "mailer", .offsets = {{"orders", 0, orders}, {"payments", 0, payments}}}}};
}

} // namespace

class StalledGroupsTest : public QObject {
    Q_OBJECT
private slots:
    void a_group_is_judged_by_the_ages_of_its_unread_records() {
        struct Case {
            const char* group;
            std::int32_t members;
            std::vector<std::int64_t> ages_s;
            std::string expected;
        };
        const Case cases[] = {
            {"crashed", 0, {70, 65, 1}, "stalled"},
            {"crashed on a quiet topic", 0, {900, 700, 200}, "stalled"},
            {"restarting", 0, {50, 40, 1}, "fine"},
            {"idle topic", 0, {5000, 4000, 3000}, "fine"},
            {"one burst", 0, {62, 61, 59}, "fine"},
            {"transaction marker", 1, {5000, 2, 1}, "fine"},
            {"forgotten", 0, {200'000, 100'000, 1}, "abandoned"},
            {"blocked", 1, {200'000, 100'000}, "stalled"},
            {"after a record from the future", 1, {-9000, 900, 900}, "stalled"},
            {"console-consumer-4711", 0, {70, 65, 1}, "fine"},
        };

        for (const Case& it : cases) {
            const RowStore rows = rows_with_unread_records(it.group, it.members, std::ssize(it.ages_s));
            BacklogQuery query(lagging_groups(rows, {}), noon);
            answer_backlog_query(query, it.ages_s);

            std::string result = "fine";
            for (const StalledGroup& group : CommitCheck(rows, query, commit_wait_ms).stalled())
                result = group.is_abandoned ? "abandoned" : "stalled";
            FOR_CASE(it.group, QCOMPARE(result, it.expected));
        }
    }

    void watching_finds_a_stall_without_timestamps_and_a_commit_ends_it() {
        RowStore rows = rows_with_unread_records("mailer", 0, 10);
        GroupWatch watch;
        for (int second = 0; second <= 60; second += 2) {
            VERIFY_EMPTY(watch.stalled());
            ++rows.partitions.at({"orders", 0}).high_watermark;
            watch.observe(rows, {}, noon + second * 1000);
        }
        QCOMPARE(watch.stalled().size(), 1U);

        ++rows.groups.at({"mailer"}).offsets[0].offset;
        watch.observe(rows, {}, noon + 62'000);
        VERIFY_EMPTY(watch.stalled());
    }

    void a_failing_poll_neither_begins_nor_ends_a_stall() {
        for (const int fails_from : {30, 70}) {
            RowStore rows = rows_with_unread_records("mailer", 1, 10);
            rows.cluster.external = ExternalRow();
            GroupWatch watch;
            for (int second = 0; second <= 100; second += 2) {
                if (second == fails_from)
                    rows.cluster.external->data[DataKind::groups].availability = Availability::failing;
                watch.observe(rows, {}, noon + second * 1000);
            }
            QCOMPARE(watch.stalled().size(), fails_from > 60 ? 1U : 0U);

            ++rows.groups.at({"mailer"}).offsets[0].offset;
            watch.observe(rows, {}, noon + 102'000);
            VERIFY_EMPTY(watch.stalled());
        }
    }

    void an_idle_group_is_dated_only_when_its_lag_rises_and_only_once() {
        RowStore rows = rows_with_unread_records("old", 0, 2);
        GroupWatch watch;
        watch.observe(rows, {}, noon - 100'000);
        watch.observe(rows, {}, noon - 2000);
        VERIFY_EMPTY(watch.take_undated());
        VERIFY_EMPTY(watch.stalled());

        ++rows.partitions.at({"orders", 0}).high_watermark;
        watch.observe(rows, {}, noon);
        BacklogQuery query(watch.take_undated(), noon);
        answer_backlog_query(query, {200'000, 100'000, 1});
        watch.add_backlogs(query);

        QVERIFY(watch.stalled().at(0).is_abandoned);
        VERIFY_EMPTY(watch.take_undated());
    }

    void watching_finds_one_blocked_partition_of_a_connected_client() {
        RowStore rows = rows_with_two_topics({"orders", "payments"});
        const Client clients[] = {{.connections = 1, .groups = {"mailer"}}};

        GroupWatch watch;
        for (int second = 0; second <= 60; second += 2) {
            VERIFY_EMPTY(watch.stalled());
            rows.groups.at({"mailer"}).offsets[1].offset =
                ++rows.partitions.at({"payments", 0}).high_watermark;
            watch.observe(rows, clients, noon + second * 1000);
        }

        const std::vector<StalledGroup> stalled = watch.stalled();
        QCOMPARE(stalled.size(), 1U);
        QCOMPARE(stalled[0].blocked.size(), 1U);
        QCOMPARE(stalled[0].blocked[0].topic, "orders");
    }

    void a_connected_member_that_never_commits_stalls_after_ten_minutes() {
        const RowStore rows = rows_with_unread_records("mailer", 1, 20);
        const Client clients[] = {{.connections = 1, .groups = {"mailer"}}};

        GroupWatch watch;
        for (int second = 0; second <= 600; second += 10) {
            VERIFY_EMPTY(watch.stalled());
            watch.observe(rows, clients, noon + second * 1000);
        }
        QCOMPARE(watch.stalled().size(), 1U);
    }

    void a_partition_without_a_commit_stalls_only_if_records_arrive() {
        for (const int arriving : {0, 5}) {
            RowStore rows = rows_with_two_topics({"orders", "payments"});
            rows.groups.at({"mailer"}).offsets = {{"payments", 0, 0}};
            const std::size_t expected = arriving > 0 ? 1 : 0;

            BacklogQuery query(lagging_groups(rows, {}), noon);
            answer_backlog_query(query, {900, 900, 1});
            CommitCheck check(rows, query, commit_wait_ms);
            check.observe({{Group{.id = "mailer"}}}, {{{"orders", 0, 20 + arriving}}});
            QCOMPARE(check.stalled().size(), expected);

            GroupWatch watch;
            for (int second = 0; second <= 70; second += 10) {
                VERIFY_EMPTY(watch.stalled());
                watch.observe(rows, {}, noon + second * 1000);
                rows.partitions.at({"orders", 0}).high_watermark += arriving;
            }
            QCOMPARE(watch.stalled().size(), expected);
        }
    }

    void a_group_that_joined_at_the_end_gets_time_for_its_first_commit() {
        RowStore rows = rows_with_two_topics({"orders", "payments"});
        rows.cluster.external = ExternalRow();
        rows.groups.at({"mailer"}).offsets = {{"payments", 0, 0}};
        BacklogQuery query(lagging_groups(rows, {}), noon);
        answer_backlog_query(query, {900, 900, 1});

        CommitCheck check(rows, query, commit_wait_ms);
        check.observe({{Group{.id = "mailer"}}}, {{GroupOffset{"orders", 0, 25}}});
        QCOMPARE_GT(check.wait_ms(), 30'000);
        QCOMPARE(check.stalled().at(0).lag, 5);

        check.observe(mailer_commits(25, 0), {});
        VERIFY_EMPTY(check.stalled());
    }

    void watching_finds_a_crash_loop_on_the_first_record() {
        RowStore rows = rows_with_two_topics({});
        GroupRow& mailer = rows.groups.at({"mailer"});
        mailer.offsets = {{"payments", 0, 0}};

        GroupWatch watch;
        for (int second = 0; second <= 120; second += 10) {
            mailer.members = second % 20 == 0 ? 1 : 0;
            mailer.assigned_topics.assign(static_cast<std::size_t>(mailer.members), "orders");
            rows.partitions.at({"orders", 0}).high_watermark += 5;
            watch.observe(rows, {}, noon + second * 1000);
            QCOMPARE(watch.stalled().size(), second >= 80 ? 1U : 0U);
        }
    }

    void a_topic_that_the_members_no_longer_read_is_ignored() {
        VERIFY_EMPTY(lagging_groups(rows_with_two_topics({"payments"}), {}));
    }

    void a_short_check_tells_a_blocked_partition_from_catching_up() {
        RowStore rows = rows_with_two_topics({"orders", "payments"});
        rows.cluster.external = ExternalRow();
        rows.partitions.at({"payments", 0}).high_watermark = 100;
        BacklogQuery query(lagging_groups(rows, {}), noon);
        answer_backlog_query(query, {900, 900, 1});
        CommitCheck check(rows, query, commit_wait_ms);
        QCOMPARE(check.wait_ms(), commit_wait_ms);

        check.observe(mailer_commits(0, 50), {});
        VERIFY_EMPTY(check.stalled());

        check.observe(mailer_commits(0, 110), {});
        QCOMPARE(check.stalled().at(0).blocked.size(), 1U);

        check.observe(mailer_commits(1, 110), {});
        VERIFY_EMPTY(check.stalled());
        QCOMPARE(check.wait_ms(), 0);
    }

    void backdated_records_do_not_hide_a_crash_and_prolong_the_check() {
        RowStore rows = rows_with_unread_records("mailer", 0, 2);
        rows.cluster.external = ExternalRow();
        BacklogQuery query(lagging_groups(rows, {}), noon);
        answer_backlog_query(query, {200'000, 200'000});
        CommitCheck check(rows, query, commit_wait_ms);
        QCOMPARE(check.wait_ms(), CommitCheck::poll_interval_ms);

        check.observe({{Group{.id = "mailer", .offsets = {{"orders", 0, 0}}}}},
                      {{GroupOffset{"orders", 0, 3}}});
        QCOMPARE_GT(check.wait_ms(), 30'000);
        QVERIFY(!check.stalled().at(0).is_abandoned);
    }

    void watching_learns_a_long_commit_interval() {
        RowStore rows = rows_with_unread_records("flink", 0, 10);
        GroupWatch watch;
        for (int second = 0; second <= 1500; second += 10) {
            const std::int64_t end = rows.partitions.at({"orders", 0}).high_watermark += 10;
            if (second % 300 == 0 && second <= 900) rows.groups.at({"flink"}).offsets[0].offset = end;
            watch.observe(rows, {}, noon + second * 1000);
            if (second >= 600 && second <= 1400) VERIFY_EMPTY(watch.stalled());
        }
        QCOMPARE(watch.stalled().size(), 1U);
    }

    void the_time_in_which_the_machine_slept_is_no_stall() {
        const RowStore rows = rows_with_unread_records("mailer", 1, 10);
        GroupWatch watch;
        watch.observe(rows, {}, noon);
        watch.observe(rows, {}, noon + 3'600'000);
        VERIFY_EMPTY(watch.stalled());
    }

    void hundreds_of_groups_are_one_problem_and_one_notice() {
        std::vector<StalledGroup> groups;
        for (int n = 0; n < 600; ++n) groups.push_back({std::to_string(n), 0, n, n < 300});

        const std::vector<Problem> problems = problems_of(three_azs(), {}, groups);
        QCOMPARE(problems.size(), 2U);
        QCOMPARE(problems[0].groups.front().id, "599");
        QCOMPARE(problems[0].total, 295);
        QVERIFY(is_notice(problems[1]));
    }
};

RIPARIUM_TEST(StalledGroupsTest)
#include "stalled_groups_test.moc"
