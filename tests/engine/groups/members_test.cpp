// Membership in classic groups: JoinGroup, SyncGroup, Heartbeat and LeaveGroup.
#ifndef Q_MOC_RUN
#include "engine/groups/group_fixture.h"
#include "support/test_program.h"
#endif

using kafka::ErrorCode;
using test_support::GroupFixture;
using test_support::seconds;

namespace {

std::int16_t number(ErrorCode code) {
    return static_cast<std::int16_t>(code);
}

/// A stable group of two members. The first is the leader.
struct TwoMemberGroupFixture : GroupFixture {
    TwoMemberGroupFixture() {
        const auto alone = *joined(join_dynamic());
        sync(alone, {{alone.member_id, "all"}});
        const auto second_joins = join_dynamic();
        const auto first_joins = join({.member = alone.member_id});
        first = *joined(first_joins);
        second = *joined(second_joins);
        sync(first, {{first.member_id, "one"}, {second.member_id, "two"}});
        sync(second);
    }
    wire::JoinGroupResponse first, second;
};

} // namespace

class MembersTest : public QObject {
    Q_OBJECT
private slots:
    void a_member_requests_an_id_and_joins_with_it() {
        GroupFixture fixture;
        const auto first = *fixture.joined(fixture.join({}));
        QCOMPARE(first.error_code, number(ErrorCode::member_id_required));
        VERIFY_STARTS_WITH(first.member_id, "app-");

        const auto joined = *fixture.joined(fixture.join({.member = first.member_id}));
        QCOMPARE(joined.error_code, std::int16_t{0});
        QCOMPARE(joined.generation_id, 1);
        QCOMPARE(joined.leader, joined.member_id);
        QCOMPARE(joined.members.size(), std::size_t{1});
    }

    void old_protocol_versions_join_without_requesting_an_id() {
        GroupFixture fixture;
        const auto joined = *fixture.joined(fixture.join({.version = 2}));
        QCOMPARE(joined.error_code, std::int16_t{0});
        QCOMPARE(joined.protocol_name.value_or("?"), std::string("range"));
    }

    void assignments_are_returned_only_after_they_are_committed() {
        GroupFixture fixture;
        const auto joined = *fixture.joined(fixture.join_dynamic());

        fixture.auto_commit_appends = false;
        const auto sync = fixture.sync(joined, {{joined.member_id, "all"}});
        QCOMPARE(fixture.part(sync), std::string("waits"));
        QCOMPARE(fixture.state(), std::string("CompletingRebalance"));

        fixture.settle();
        QCOMPARE(fixture.part(sync), std::string("all"));
        QCOMPARE(fixture.state(), std::string("Stable"));
    }

    void a_failed_assignment_write_forces_a_rejoin() {
        GroupFixture fixture;
        const auto joined = *fixture.joined(fixture.join_dynamic());
        fixture.auto_commit_appends = false;
        const auto sync = fixture.sync(joined, {{joined.member_id, "all"}});
        fixture.settle(ErrorCode::not_enough_replicas);
        QCOMPARE(fixture.part(sync), std::string("-15"));
        QCOMPARE(fixture.heartbeat(joined), ErrorCode::rebalance_in_progress);
    }

    void a_new_member_triggers_a_rebalance() {
        GroupFixture fixture;
        const auto alone = *fixture.joined(fixture.join_dynamic());
        fixture.sync(alone, {{alone.member_id, "all"}});
        QCOMPARE(fixture.heartbeat(alone), ErrorCode::none);

        const auto newcomer = fixture.join_dynamic();
        QVERIFY(!fixture.joined(newcomer));
        QCOMPARE(fixture.heartbeat(alone), ErrorCode::rebalance_in_progress);

        const auto again = *fixture.joined(fixture.join({.member = alone.member_id}));
        QCOMPARE(again.generation_id, 2);
        QCOMPARE(again.members.size(), std::size_t{2});

        const auto second = *fixture.joined(newcomer);
        QCOMPARE(second.leader, alone.member_id);
        VERIFY_EMPTY(second.members); // Only the leader gets the member list.
    }

    void each_member_receives_the_assignment_from_the_leader() {
        TwoMemberGroupFixture fixture;
        QCOMPARE(fixture.part(fixture.sync(fixture.first)), std::string("one"));
        QCOMPARE(fixture.part(fixture.sync(fixture.second)), std::string("two"));
        QCOMPARE(fixture.coordinator->describe("orders").members.size(), std::size_t{2});
    }

    void a_member_is_removed_after_its_session_timeout() {
        TwoMemberGroupFixture fixture;
        for (int i = 0; i < 4; ++i) {
            fixture.wait(seconds(3));
            (void)fixture.heartbeat(fixture.first);
        }

        QCOMPARE(fixture.heartbeat(fixture.first), ErrorCode::rebalance_in_progress);
        QCOMPARE(fixture.heartbeat(fixture.second), ErrorCode::unknown_member_id);
        QCOMPARE(fixture.joined(fixture.join({.member = fixture.first.member_id}))->members.size(),
                 std::size_t{1});
    }

    void a_member_that_misses_the_rebalance_timeout_is_removed() {
        TwoMemberGroupFixture fixture;
        const auto newcomer = fixture.join_dynamic({.session_ms = 60'000, .rebalance_ms = 60'000});
        for (int i = 0; i < 21; ++i) { // The member sends heartbeats but never rejoins.
            fixture.wait(seconds(3));
            (void)fixture.heartbeat(fixture.first);
        }

        const auto joined = fixture.joined(newcomer);
        QVERIFY(joined);
        QCOMPARE(joined->members.size(), std::size_t{1});
        QCOMPARE(fixture.heartbeat(fixture.first), ErrorCode::unknown_member_id);
    }

    void a_member_that_never_syncs_is_removed() {
        GroupFixture fixture;
        const auto joined = *fixture.joined(fixture.join_dynamic({.session_ms = 60'000}));
        fixture.wait(seconds(31));
        QCOMPARE(fixture.heartbeat(joined), ErrorCode::unknown_member_id);
        QCOMPARE(fixture.state(), std::string("Empty"));
    }

    void the_initial_rebalance_delay_waits_for_more_members() {
        groups::Settings settings;
        GroupFixture fixture(settings);

        const auto first = fixture.join_dynamic();
        fixture.wait(seconds(2));
        const auto second = fixture.join_dynamic();
        fixture.wait(seconds(2));
        QVERIFY(!fixture.joined(first)); // The second member extended the delay by three seconds.

        fixture.wait(seconds(3));
        QCOMPARE(fixture.joined(first)->members.size(), std::size_t{2});
        QCOMPARE(fixture.joined(second)->generation_id, 1);
    }

    void the_most_preferred_assignor_that_all_members_support_is_chosen() {
        groups::Settings settings;
        GroupFixture fixture(settings);
        const auto first = fixture.join_dynamic({.protocols = {"sticky", "range", "roundrobin"}});
        fixture.join_dynamic({.protocols = {"roundrobin", "range"}});
        fixture.join_dynamic({.protocols = {"roundrobin", "range"}});

        const auto incompatible = fixture.join_dynamic({.protocols = {"sticky"}});
        QCOMPARE(fixture.joined(incompatible)->error_code, number(ErrorCode::inconsistent_group_protocol));

        fixture.wait(seconds(10));
        QCOMPARE(fixture.joined(first)->protocol_name.value_or(""), std::string("roundrobin"));
    }

    void a_static_member_restarts_without_a_rebalance() {
        TwoMemberGroupFixture fixture;
        const auto enters = fixture.join({.instance = "desk"});
        fixture.join({.member = fixture.first.member_id});
        fixture.join({.member = fixture.second.member_id});
        const auto desk = *fixture.joined(enters);
        const auto lead = *fixture.joined(fixture.join({.member = fixture.first.member_id}));
        fixture.sync(lead, {{desk.member_id, "three"}});
        fixture.sync(desk);

        const auto again = *fixture.joined(fixture.join({.instance = "desk"}));
        QCOMPARE_NE(again.member_id, desk.member_id);
        QCOMPARE(again.generation_id, desk.generation_id);
        QCOMPARE(fixture.part(fixture.sync(again)), std::string("three"));
        QCOMPARE(fixture.heartbeat(lead), ErrorCode::none);
        QCOMPARE(fixture.heartbeat(desk, "desk"), ErrorCode::fenced_instance_id);

        fixture.fail_over(); // The replacement member ID is in the log.
        QCOMPARE(fixture.heartbeat(again, "desk"), ErrorCode::none);
    }

    void a_static_leader_that_restarts_need_not_assign_again() {
        GroupFixture fixture;
        const auto desk = *fixture.joined(fixture.join({.instance = "desk"}));
        fixture.sync(desk, {{desk.member_id, "all"}});

        const auto again = *fixture.joined(fixture.join({.instance = "desk"}));
        QVERIFY(again.skip_assignment);
        QCOMPARE(again.leader, again.member_id);
        QCOMPARE(again.members.size(), std::size_t{1});

        const auto older = *fixture.joined(fixture.join({.instance = "desk", .version = 7}));
        QVERIFY(!older.skip_assignment);
        QCOMPARE(older.leader, again.member_id); // The old member ID, so that it does not act as leader.
    }

    void a_static_member_is_kept_until_its_session_timeout() {
        GroupFixture fixture;
        const auto desk = *fixture.joined(fixture.join({.instance = "desk"}));
        fixture.sync(desk, {{desk.member_id, "all"}});
        fixture.wait(seconds(9));
        QCOMPARE(fixture.state(), std::string("Stable"));
        fixture.wait(seconds(2));
        QCOMPARE(fixture.state(), std::string("Empty"));
    }

    void leaving_triggers_an_immediate_rebalance() {
        TwoMemberGroupFixture fixture;
        QCOMPARE(fixture.leave(fixture.second.member_id), ErrorCode::none);
        QCOMPARE(fixture.leave(fixture.second.member_id), ErrorCode::unknown_member_id);
        QCOMPARE(fixture.heartbeat(fixture.first), ErrorCode::rebalance_in_progress);
        QCOMPARE(fixture.leave(fixture.first.member_id), ErrorCode::none);
        QCOMPARE(fixture.state(), std::string("Empty"));
    }

    void a_full_group_rejects_new_members() {
        groups::Settings settings = GroupFixture::without_delay();
        settings.max_size = 1;
        GroupFixture fixture(settings);
        const auto first = *fixture.joined(fixture.join_dynamic());
        fixture.sync(first, {{first.member_id, "all"}});
        QCOMPARE(fixture.joined(fixture.join({}))->error_code, number(ErrorCode::group_max_size_reached));
        QCOMPARE(fixture.heartbeat(first), ErrorCode::none);
    }

    void invalid_join_requests_are_rejected() {
        GroupFixture fixture;
        const auto code = [&](const GroupFixture::JoinParams& joining) {
            return fixture.joined(fixture.join(joining))->error_code;
        };

        QCOMPARE(code({.session_ms = 5'999}), number(ErrorCode::invalid_session_timeout));
        QCOMPARE(code({.session_ms = 1'800'001}), number(ErrorCode::invalid_session_timeout));
        QCOMPARE(code({.group = ""}), number(ErrorCode::invalid_group_id));
        QCOMPARE(code({.protocols = {}}), number(ErrorCode::inconsistent_group_protocol));
        QCOMPARE(code({.member = "unknown"}), number(ErrorCode::unknown_member_id));
        VERIFY_EMPTY(fixture.coordinator->groups()); // Invalid requests create no group.
    }

    void a_new_coordinator_restores_the_group_from_the_log() {
        TwoMemberGroupFixture fixture;
        fixture.fail_over();
        QCOMPARE(fixture.state(), std::string("Stable"));
        QCOMPARE(fixture.heartbeat(fixture.first), ErrorCode::none);
        QCOMPARE(fixture.part(fixture.sync(fixture.second)), std::string("two"));
        fixture.wait(seconds(11)); // No more heartbeats arrive.
        QCOMPARE(fixture.state(), std::string("Empty"));
    }

    void a_pending_join_fails_with_not_coordinator_on_failover() {
        TwoMemberGroupFixture fixture;
        const auto newcomer = fixture.join_dynamic();
        fixture.fail_over();
        QCOMPARE(fixture.joined(newcomer)->error_code, number(ErrorCode::not_coordinator));
    }

    void take_changed_returns_only_changed_groups() {
        TwoMemberGroupFixture fixture;
        QCOMPARE(fixture.coordinator->take_changed(), std::set<std::string>{"orders"});

        (void)fixture.heartbeat(fixture.first);
        VERIFY_EMPTY(fixture.coordinator->take_changed());

        fixture.commit(5, {.group = "plain"});
        QCOMPARE(fixture.coordinator->take_changed(), std::set<std::string>{"plain"});

        fixture.leave(fixture.second.member_id);
        QCOMPARE(fixture.coordinator->take_changed(), std::set<std::string>{"orders"});

        fixture.fail_over();
        QCOMPARE(fixture.coordinator->take_changed().size(), std::size_t{2});
    }

    void list_groups_filters_by_state_and_type() {
        TwoMemberGroupFixture fixture;
        fixture.commit(5, {.group = "plain"});

        const auto count = [&](std::vector<std::string> states, std::vector<std::string> types) {
            wire::ListGroupsRequest filters;
            filters.states_filter = std::move(states);
            filters.types_filter = std::move(types);
            return fixture.coordinator->list(filters).size();
        };

        QCOMPARE(count({}, {}), std::size_t{2});
        QCOMPARE(count({"stable"}, {}), std::size_t{1});
        QCOMPARE(count({"Empty", "Dead"}, {"Classic"}), std::size_t{1});
        QCOMPARE(count({}, {"consumer"}), std::size_t{0});
    }
};

RIPARIUM_TEST(MembersTest)
#include "members_test.moc"
