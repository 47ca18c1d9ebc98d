// Rebalance reports: which member caused the rebalance and why, and each member's partitions before and
// after.
#ifndef Q_MOC_RUN
#include "engine/groups/classic_pair.h"
#include "support/test_program.h"
#endif

using groups::Cause;
using kafka::ErrorCode;
using test_support::assignment_bytes;
using test_support::ClassicPair;
using test_support::ConsumerClient;
using test_support::GroupFixture;
using test_support::milliseconds;
using test_support::PartitionsByTopic;
using test_support::seconds;
using test_support::subscription_bytes;

namespace {

PartitionsByTopic partitions_of_topic_t(const std::vector<std::int32_t>& partitions) {
    return {{"t", partitions}};
}

/// One member owns partitions 0 and 1 of "t". A second member then joins and takes partition 1.
struct TwoMembers : GroupFixture {
    TwoMembers() {
        const auto alone = *joined(join_dynamic({.client = "one", .metadata = subscription_bytes({"t"})}));
        sync(alone, {{alone.member_id, assignment_bytes({0, 1})}});
        const auto second_joins = join_dynamic({.client = "two", .metadata = subscription_bytes({"t"})});
        wait(milliseconds(700));
        first = *joined(
            join({.member = alone.member_id, .client = "one", .metadata = subscription_bytes({"t"})}));
        second = *joined(second_joins);
        assign({0}, {1});
    }
    void assign(const std::vector<std::int32_t>& one, const std::vector<std::int32_t>& two) {
        sync(first, {{first.member_id, assignment_bytes(one)}, {second.member_id, assignment_bytes(two)}});
        sync(second);
    }
    /// Rejoins both members. `reason` is the first member's JoinGroup reason.
    void join_again(const std::string& one, const std::string& two,
                    const std::optional<std::string>& reason = {}) {
        const auto leads =
            join({.member = first.member_id, .client = "one", .metadata = one, .reason = reason});
        const auto follows = join({.member = second.member_id, .client = "two", .metadata = two});
        first = *joined(leads);
        second = *joined(follows);
    }
    wire::JoinGroupResponse first, second;
};

} // namespace

class RebalanceReportsTest : public QObject {
    Q_OBJECT
private slots:
    void a_report_names_the_new_member_and_the_partitions_that_moved() {
        TwoMembers fixture;
        QCOMPARE(fixture.rebalances.size(), std::size_t{2});

        const groups::Rebalance& report = fixture.rebalances.back();
        QCOMPARE(report.group, std::string("orders"));
        QCOMPARE(report.generation_before, 1);
        QCOMPARE(report.generation, 2);
        QCOMPARE(report.protocol, std::string("range"));
        QCOMPARE(report.pause, milliseconds(700));

        QCOMPARE(report.parts.size(), std::size_t{2});
        QCOMPARE(report.parts[0].client_id, std::string("two"));
        QCOMPARE(report.parts[0].cause, Cause::joined);
        VERIFY_EMPTY(report.parts[0].before);
        QCOMPARE(report.parts[0].after, partitions_of_topic_t({1}));

        QCOMPARE(report.parts[1].cause, Cause::none);
        QCOMPARE(report.parts[1].before, partitions_of_topic_t({0, 1}));
        QCOMPARE(report.parts[1].after, partitions_of_topic_t({0}));
    }

    void leaving_and_session_timeout_are_distinct_causes() {
        TwoMembers fixture;
        QCOMPARE(fixture.leave(fixture.second.member_id), ErrorCode::none);
        fixture.first = *fixture.joined(fixture.join(
            {.member = fixture.first.member_id, .client = "one", .metadata = subscription_bytes({"t"})}));
        fixture.sync(fixture.first, {{fixture.first.member_id, assignment_bytes({0, 1})}});

        const groups::Part& left = fixture.rebalances.back().parts[0];
        QCOMPARE(left.cause, Cause::left);
        QVERIFY(!left.stays);
        QCOMPARE(left.before, partitions_of_topic_t({1}));

        fixture.wait(seconds(11));
        const groups::Rebalance& last = fixture.rebalances.back();
        VERIFY_EMPTY(last.protocol); // The group is empty.
        QCOMPARE(last.parts[0].cause, Cause::session_timeout);
        QCOMPARE(last.parts[0].timeout_ms, 10'000);
    }

    void subscription_changes_new_partitions_and_revocations_are_causes() {
        TwoMembers fixture;
        const std::string both = subscription_bytes({"t", "u"});
        fixture.join_again(both, both);
        fixture.assign({0}, {1});
        QCOMPARE(fixture.rebalances.back().parts[0].cause, Cause::subscribed);

        fixture.join_again(both, both, "topic t grew");
        fixture.assign({0, 2}, {1});
        QCOMPARE(fixture.rebalances.back().parts[0].cause, Cause::new_partitions_found);
        QCOMPARE(fixture.rebalances.back().parts[0].client_reason, std::string("topic t grew"));

        // A cooperative member reports its partitions, revokes those that it loses, and then rejoins.
        fixture.join_again(subscription_bytes({"t", "u"}, partitions_of_topic_t({0, 2})), both);
        fixture.assign({0}, {1});
        QCOMPARE(fixture.rebalances.back().parts[0].cause, Cause::rejoined);
        fixture.join_again(subscription_bytes({"t", "u"}, partitions_of_topic_t({0})), both);
        fixture.assign({0}, {1, 2});
        QCOMPARE(fixture.rebalances.back().parts[0].cause, Cause::revoked_partitions);
    }

    void a_static_member_restart_is_reported_without_a_new_generation() {
        GroupFixture fixture;
        const auto before =
            *fixture.joined(fixture.join({.instance = "i", .metadata = subscription_bytes({"t"})}));
        fixture.sync(before, {{before.member_id, assignment_bytes({0, 1})}});

        const auto after =
            *fixture.joined(fixture.join({.instance = "i", .metadata = subscription_bytes({"t"})}));
        const groups::Rebalance& report = fixture.rebalances.back();
        QCOMPARE(report.generation, report.generation_before);
        QCOMPARE(report.parts.size(), std::size_t{1});
        QCOMPARE(report.parts[0].cause, Cause::restarted);
        QCOMPARE(report.parts[0].member, after.member_id);
        QCOMPARE(report.parts[0].before, partitions_of_topic_t({0, 1}));
        QCOMPARE(report.parts[0].after, partitions_of_topic_t({0, 1}));
    }

    void a_new_coordinator_knows_the_previous_assignment() {
        TwoMembers fixture;
        fixture.taken_over.clear();
        fixture.fail_over();
        QCOMPARE(fixture.taken_over.size(), std::size_t{1});
        QCOMPARE(fixture.taken_over[0].members, 2);

        QCOMPARE(fixture.leave(fixture.second.member_id), ErrorCode::none);
        fixture.first = *fixture.joined(fixture.join(
            {.member = fixture.first.member_id, .client = "one", .metadata = subscription_bytes({"t"})}));
        fixture.sync(fixture.first, {{fixture.first.member_id, assignment_bytes({0, 1})}});

        const groups::Rebalance& report = fixture.rebalances.back();
        QCOMPARE(report.parts[0].before, partitions_of_topic_t({1}));
        QCOMPARE(report.parts[1].before, partitions_of_topic_t({0}));
        QCOMPARE(report.parts[1].after, partitions_of_topic_t({0, 1}));
    }

    void a_consumer_protocol_rebalance_is_reported_after_reconciliation() {
        GroupFixture fixture;
        ConsumerClient a{.id = "a"}, b{.id = "b"};
        (void)fixture.send_heartbeat(a);
        QCOMPARE(fixture.rebalances.size(), std::size_t{1});
        (void)fixture.send_heartbeat(b);
        QCOMPARE(fixture.rebalances.size(), std::size_t{1}); // Member a has not revoked its partitions yet.
        fixture.settle_members({&a, &b});
        QCOMPARE(fixture.rebalances.size(), std::size_t{2});
        const groups::Rebalance joined = fixture.rebalances.back();
        QVERIFY(!joined.protocol.empty());
        QCOMPARE(joined.parts[0].member, std::string("b"));
        QCOMPARE(joined.parts[0].cause, Cause::joined);
        QCOMPARE(joined.parts[0].after.at("t").size(), std::size_t{2});
        QCOMPARE(joined.parts[1].before.at("t").size(), std::size_t{4});
        QCOMPARE(joined.parts[1].after.at("t").size(), std::size_t{2});

        b.epoch = groups::leaving_epoch;
        (void)fixture.ask(b.request());
        fixture.settle_members({&a});
        QCOMPARE(fixture.rebalances.back().parts[0].cause, Cause::left);
        fixture.wait(seconds(46));
        QCOMPARE(fixture.rebalances.back().parts[0].cause, Cause::session_timeout);
        QCOMPARE(fixture.rebalances.back().parts[0].timeout_ms, 45'000);
        VERIFY_EMPTY(fixture.rebalances.back().protocol);
    }

    void a_deposed_coordinator_reports_no_rebalance() {
        TwoMembers fixture;
        const std::size_t reported = fixture.rebalances.size();
        fixture.auto_commit_appends = false;
        fixture.wait(seconds(11)); // Both members have moved to another coordinator.
        fixture.settle(ErrorCode::not_leader_or_follower);
        QCOMPARE(fixture.rebalances.size(), reported);
    }

    void consumer_reports_tell_joins_restarts_and_subscription_changes_apart() {
        GroupFixture fixture;
        ConsumerClient a{.id = "a", .instance = "desk"};

        const auto reports = [&](Cause cause) {
            a.sends_all_fields = true;
            fixture.settle_members({&a});
            const auto all = std::exchange(fixture.rebalances, {});
            return all.size() == 1 && all[0].parts.size() == 1 && all[0].parts[0].cause == cause &&
                   all[0].parts[0].timeout_ms == 0;
        };

        QVERIFY(reports(Cause::joined));

        a.topics.insert("other");
        QVERIFY(reports(Cause::subscribed));

        a.pattern = "x.*";
        QVERIFY(reports(Cause::subscribed));

        fixture.topics.make("t", 5);
        QVERIFY(reports(Cause::none));

        fixture.ask({"orders", "a", a.epoch, "desk", "east"}); // Another rack is no rebalance.
        fixture.ask({"orders", "a", groups::static_leave_epoch, "desk"});
        a = {"b", a.topics, a.pattern, a.instance};
        QVERIFY(reports(Cause::restarted));
    }

    void other_changes_do_not_postpone_the_rebalance_timeout_of_a_revoking_member() {
        GroupFixture fixture;
        ConsumerClient a{.id = "a", .rebalance_ms = 2000}, b{.id = "b"};
        for (ConsumerClient* member : {&a, &b, &a}) fixture.send_heartbeat(*member);

        fixture.wait(seconds(1));
        fixture.ask({"orders", "b", b.epoch, {}, "east"});
        fixture.wait(seconds(1));
        fixture.settle_members({&b});

        const groups::Part& removed = fixture.rebalances.back().parts.at(1);
        QCOMPARE(removed.cause, Cause::rebalance_timeout);
        QCOMPARE(removed.timeout_ms, 2000);
    }

    void causes_are_reported_in_the_order_in_which_they_occurred() {
        ClassicPair fixture;
        fixture.join({.instance = "c"});
        fixture.b.metadata = subscription_bytes({"other"});
        fixture.rejoin_both();

        fixture.leave(fixture.a.member);
        fixture.leave("", "c");
        fixture.sync(fixture.joined(fixture.join(fixture.b)).value());

        const auto& parts = fixture.rebalances.back().parts;
        QCOMPARE(parts.at(0).cause, Cause::removed);
        QCOMPARE(parts[0].timeout_ms, 0);
        QCOMPARE(parts.at(1).cause, Cause::subscribed);
        QCOMPARE(parts.at(2).cause, Cause::left);
    }

    void only_readable_consumer_subscriptions_are_compared() {
        const std::string other = subscription_bytes({"other"});
        for (auto again : {GroupFixture::JoinParams{.metadata = "?"},
                           {.protocols = {"sticky"}, .metadata = other},
                           {.metadata = other, .type = "connect"}}) {
            GroupFixture fixture;
            const auto first = *fixture.joined(fixture.join_dynamic({.protocols = {"range", "sticky"},
                                                                     .metadata = subscription_bytes({"t"}),
                                                                     .type = again.type}));
            again.member = first.member_id;

            fixture.sync(first, {{first.member_id, assignment_bytes({0})}});
            fixture.sync(fixture.joined(fixture.join(again)).value());

            const groups::Part& part = fixture.rebalances.back().parts.at(0);
            QCOMPARE(part.cause, Cause::rejoined);
            QCOMPARE(part.before.empty(), again.type != "consumer");
        }
    }

    void a_member_that_does_not_sync_is_reported_with_the_rebalance_timeout() {
        GroupFixture fixture;
        fixture.join_dynamic({.rebalance_ms = 2000});
        fixture.wait(seconds(2));
        QCOMPARE(fixture.rebalances.at(0).parts.at(0).timeout_ms, 2000);
    }

    void a_restart_renames_only_the_restarted_member() {
        ClassicPair fixture;
        fixture.restart(fixture.b);
        QCOMPARE(fixture.rebalances.back().parts.at(1).member, fixture.a.member);
    }
};

RIPARIUM_TEST(RebalanceReportsTest)
#include "rebalance_reports_test.moc"
