#include "api/analysis/problems.h"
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
            {"console-consumer-4711", 0, {70, 65, 1}, "fine"},
        };

        for (const Case& it : cases) {
            const RowStore rows = rows_with_unread_records(it.group, it.members, std::ssize(it.ages_s));
            BacklogQuery query(rows, lagging_groups(rows, {}), noon);
            answer_backlog_query(query, it.ages_s);

            std::string result = "fine";
            for (const LaggingGroup& group : query.groups()) {
                if (const auto found = judge_group(group, query.backlog_of(group)))
                    result = found->is_abandoned ? "abandoned" : "stalled";
            }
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

    void an_idle_group_is_dated_only_when_its_lag_rises_and_only_once() {
        RowStore rows = rows_with_unread_records("old", 0, 2);
        GroupWatch watch;
        watch.observe(rows, {}, noon - 100'000);
        watch.observe(rows, {}, noon - 2000);
        VERIFY_EMPTY(watch.take_undated());
        VERIFY_EMPTY(watch.stalled());

        ++rows.partitions.at({"orders", 0}).high_watermark;
        watch.observe(rows, {}, noon);
        BacklogQuery query(rows, watch.take_undated(), noon);
        answer_backlog_query(query, {200'000, 100'000, 1});
        watch.add_backlogs(query);

        QVERIFY(watch.stalled().at(0).is_abandoned);
        VERIFY_EMPTY(watch.take_undated());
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
