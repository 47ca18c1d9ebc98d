#include "analysis/assignment_history.h"

#include "support/test_program.h"

#include <fmt/format.h>

namespace {

api::RebalanceParticipant participant(const char* id, api::GroupCause cause, std::vector<std::int32_t> before,
                                      std::vector<std::int32_t> after) {
    return {
        .member = id, .client_id = id, .cause = cause, .before = {{"t", before}}, .after = {{"t", after}}};
}

/// "0:a 900:- 3000:b"
std::string readers_of(const api::AssignmentHistory& history, std::int32_t partition) {
    std::string text;
    for (const auto& [from_ms, member] : history.partitions().at({"t", partition}))
        text += fmt::format(" {}:{}", from_ms, member ? history.members()[*member].client_id : "-");
    return text.substr(1);
}

} // namespace

class AssignmentHistoryTest : public QObject {
    Q_OBJECT

    using Cause = api::GroupCause;
    using Pauses = std::map<api::PartitionKey, std::int64_t>;

private slots:
    void an_eager_rebalance_also_pauses_the_partitions_that_stay() {
        api::AssignmentHistory history;
        history.add(13'000,
                    {.assignor = "range",
                     .pause_ms = 3000,
                     .members = {participant("b", Cause::session_timeout, {1}, {}),
                                 participant("a", Cause::none, {0}, {0, 1})},
                     .handovers = {{{{{"t", {0}}}, 2900, 3000, "a"}, {{{"t", {1}}}, -6000, 3000, "a"}}}});

        QCOMPARE(readers_of(history, 0), "0:a 12900:- 13000:a");
        QCOMPARE(readers_of(history, 1), "0:b 4000:- 13000:a");
        const auto& rebalance = history.rebalances().at(0);
        QCOMPARE(rebalance.moved, (std::set<api::PartitionKey>{{"t", 1}}));
        QCOMPARE(rebalance.pauses_ms, (Pauses{{{"t", 0}, 100}, {{"t", 1}, 9000}}));
    }
    void both_rounds_of_a_cooperative_rebalance_are_one() {
        api::AssignmentHistory history;
        history.add(5000, {.assignor = "cooperative-sticky",
                           .pause_ms = 1000,
                           .members = {participant("b", Cause::joined, {}, {}),
                                       participant("a", Cause::none, {0, 1}, {0})},
                           .handovers = {{{{{"t", {1}}}, 1000, std::nullopt, ""}}}});
        history.add(8000, {.assignor = "cooperative-sticky",
                           .pause_ms = 2990,
                           .members = {participant("a", Cause::revoked_partitions, {0}, {0}),
                                       participant("b", Cause::none, {}, {1})},
                           .handovers = {{{{{"t", {1}}}, std::nullopt, 2990, "b"}}}});

        QCOMPARE(readers_of(history, 0), "0:a");
        QCOMPARE(readers_of(history, 1), "0:a 5000:- 8000:b");
        QCOMPARE(history.rebalances().size(), 1U);
        QCOMPARE(history.rebalances()[0].event.members.at(0).member, "b");
        QCOMPARE(history.rebalances()[0].pauses_ms, (Pauses{{{"t", 1}, 3000}}));
    }
    void nobody_reads_while_the_cluster_is_stopped() {
        api::AssignmentHistory history;
        history.add_unchanged({{.id = "a", .client_id = "a", .partitions = {{"t", 0}}}});
        history.set_running(1000, false);
        history.set_running(2000, false);
        history.set_running(9000, true);
        QCOMPARE(readers_of(history, 0), "0:a 1000:- 9000:a");
    }
    void a_static_member_that_restarts_has_moved_nothing() {
        api::RebalanceParticipant before = participant("a-1", Cause::joined, {}, {0});
        api::RebalanceParticipant after = participant("a-2", Cause::restarted, {0}, {0});
        before.instance = after.instance = "a";

        api::AssignmentHistory history;
        history.add(1000, {.assignor = "range", .members = {before}});
        history.add(9000, {.assignor = "range", .members = {after}});
        QCOMPARE(readers_of(history, 0), "0:- 1000:a-1");
        VERIFY_EMPTY(history.rebalances().at(1).moved);
    }
    void two_polls_give_the_moves_but_no_pauses() {
        const api::GroupMember a{"a", "a", {}, {}, {{"t", 0}, {"t", 1}}},
            b{"b", "b", {}, {}, {{"t", 1}, {"t", 0}}};
        QVERIFY(!api::rebalance_between({a}, {.assignor = "range", .members = {a}}));

        const auto event = api::rebalance_between({a}, {.assignor = "range", .members = {b}}).value();
        QCOMPARE(event.members.at(0).cause, Cause::left);
        QCOMPARE(event.members.at(1).cause, Cause::joined);

        api::AssignmentHistory history;
        history.add(7000, event);
        QCOMPARE(readers_of(history, 1), "0:a 7000:b");
        QVERIFY(!history.rebalances().at(0).pauses_ms);
    }
};

RIPARIUM_TEST(AssignmentHistoryTest)
#include "assignment_history_test.moc"
