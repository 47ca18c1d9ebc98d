// Classic groups: fencing, retried requests, static members (KIP-345), size limits (KIP-389) and timeouts.
#ifndef Q_MOC_RUN
#include "engine/groups/classic_pair.h"
#include "support/test_program.h"
#endif

using kafka::ErrorCode;
using std::chrono::milliseconds;
using std::chrono::minutes;
using std::chrono::seconds;
using test_support::ClassicPair;
using test_support::GroupFixture;

class ClassicRebalanceTest : public QObject {
    Q_OBJECT
private slots:
    void requests_for_an_unknown_or_unnamed_group_are_rejected() {
        GroupFixture group;
        QCOMPARE(group.error_of(group.sync({})), ErrorCode::unknown_member_id);
        QCOMPARE(group.heartbeat({}), ErrorCode::unknown_member_id);
        QCOMPARE(group.leave("", "a"), ErrorCode::unknown_member_id);
        QCOMPARE(group.error_of(group.send_sync({})), ErrorCode::invalid_group_id);
        QCOMPARE(group.coordinator->heartbeat(group.now, {}), ErrorCode::invalid_group_id);
        QCOMPARE(group.error_of(group.join({.type = ""})), ErrorCode::inconsistent_group_protocol);
    }

    void another_generation_instance_or_protocol_is_rejected() {
        ClassicPair group;
        for (const std::int32_t generation : {1, 3}) {
            auto member = group.follower;
            member.generation_id = generation;
            QCOMPARE(group.heartbeat(member), ErrorCode::illegal_generation);
            QCOMPARE(group.error_of(group.sync(member)), ErrorCode::illegal_generation);
        }

        QCOMPARE(group.heartbeat(group.leader, "c"), ErrorCode::unknown_member_id);
        QCOMPARE(group.leave(group.a.member, "b"), ErrorCode::fenced_instance_id);
        QCOMPARE(group.error_of(group.sync({})), ErrorCode::unknown_member_id);
        QCOMPARE(group.leave(""), ErrorCode::unknown_member_id);

        const auto inconsistent = ErrorCode::inconsistent_group_protocol;
        QCOMPARE(group.error_of(group.join({.type = "connect"})), inconsistent);
        QCOMPARE(group.sync_with_protocol(group.leader, "connect", "range"), inconsistent);
        QCOMPARE(group.sync_with_protocol(group.leader, "consumer", "sticky"), inconsistent);
        QCOMPARE(group.sync_with_protocol(group.leader, "consumer", "range"), ErrorCode::none);

        group.join(group.a);
        QCOMPARE(group.error_of(group.sync(group.follower)), ErrorCode::rebalance_in_progress);
    }

    void join_responses_depend_on_the_request_version() {
        for (std::int16_t version = 3; version <= 9; ++version) {
            ClassicPair group;
            group.a.version = version;

            const auto restarted = group.joined(group.restart(group.a)).value();
            QCOMPARE(restarted.skip_assignment, version >= 9); // KIP-814
            QCOMPARE(restarted.members.empty(), version < 9);

            QCOMPARE(group.is_pending(group.join({.version = version})), version < 4); // KIP-394

            const auto rejected = group.join({.member = "unknown", .version = version});
            const auto interrupted = group.join({.instance = "c", .version = version});
            group.fail_over();
            for (const auto token : {rejected, interrupted})
                QCOMPARE(group.joined(token)->protocol_name.has_value(), version < 7); // KIP-559
        }
    }

    void a_follower_starts_a_rebalance_only_if_its_protocols_changed() {
        for (const bool other_name : {false, true}) {
            ClassicPair group;
            group.b.protocols = {"range", "range"}; // A repeated protocol counts once.
            group.rejoin_both();
            QCOMPARE(group.joined(group.join(group.a)).value().members.size(), 2U);

            group.assign();
            QCOMPARE(group.joined(group.join(group.b)).value().generation_id, 3);

            (other_name ? group.b.protocols[1] : group.b.metadata) = "changed";
            QVERIFY(group.is_pending(group.join(group.b)));
            QCOMPARE(group.state(), "PreparingRebalance");
        }
    }

    void a_pending_join_or_sync_is_answered_when_it_becomes_obsolete() {
        for (const bool syncs : {false, true}) {
            for (const auto error : {ErrorCode::rebalance_in_progress, ErrorCode::fenced_instance_id,
                                     ErrorCode::unknown_member_id, ErrorCode::not_coordinator}) {
                ClassicPair group;
                group.rejoin_both();
                group.b.metadata = "changed";

                const auto send = [&] { return syncs ? group.sync(group.follower) : group.join(group.b); };
                const auto request = send();
                QVERIFY(group.is_pending(request));

                if (error == ErrorCode::rebalance_in_progress) send();
                if (error == ErrorCode::fenced_instance_id) {
                    group.restart(group.b);
                    QCOMPARE(group.state(), "PreparingRebalance");
                }
                if (error == ErrorCode::unknown_member_id) group.leave("", "b");
                if (error == ErrorCode::not_coordinator) group.fail_over();

                QCOMPARE(group.error_of(request), error);
            }
        }
    }

    void an_assignment_committed_after_the_next_rebalance_began_is_not_used() {
        for (const bool completes : {false, true}) {
            ClassicPair group;
            group.rejoin_both();
            group.auto_commit_appends = false;

            const auto sync = group.sync(group.leader, {{group.a.member, "old"}});
            group.leave(group.b.member);
            QCOMPARE(group.error_of(sync), ErrorCode::rebalance_in_progress);

            if (completes) group.join(group.a);
            group.settle();
            QCOMPARE(group.state(), completes ? "CompletingRebalance" : "PreparingRebalance");
        }
    }

    void a_static_member_keeps_its_old_id_if_the_new_one_cannot_be_written() {
        ClassicPair group;
        group.auto_commit_appends = false;
        const auto restart = group.restart(group.b);
        group.settle(ErrorCode::not_enough_replicas);
        QCOMPARE(group.error_of(restart), ErrorCode::coordinator_not_available);
        QCOMPARE(group.heartbeat(group.follower, "b"), ErrorCode::none);
    }

    void of_two_concurrent_restarts_the_later_one_wins() {
        ClassicPair group;
        group.auto_commit_appends = false;

        const auto first = group.restart(group.b), second = group.restart(group.b);
        group.settle();
        QCOMPARE(group.error_of(first), ErrorCode::fenced_instance_id);

        const auto joined = group.joined(second).value();
        QCOMPARE(joined.leader, group.a.member);
        VERIFY_EMPTY(joined.members);
        QVERIFY(!joined.skip_assignment);
        QCOMPARE(group.heartbeat(joined, "b"), ErrorCode::none);
    }

    void a_restart_that_a_rebalance_overtakes_gets_the_new_generation() {
        ClassicPair group;
        group.auto_commit_appends = false;
        const auto restart = group.restart(group.b);
        group.join({.instance = "c"});
        group.settle();
        group.join(group.a);
        QCOMPARE(group.joined(restart).value().generation_id, 3);
    }

    void a_restart_that_changes_the_selected_protocol_starts_a_rebalance() {
        GroupFixture group;
        group.sync(group.joined(group.join({.instance = "a"})).value());
        const auto restart = group.join({.instance = "a", .protocols = {"sticky", "range"}});
        QCOMPARE(group.joined(restart).value().protocol_name, "sticky");
    }

    void a_restarted_member_must_sync_only_if_its_predecessor_had_not() {
        for (const bool synced : {false, true}) {
            ClassicPair group;
            group.a.rebalance_ms = group.b.rebalance_ms = 5000;
            group.rejoin_both();
            group.sync(group.leader);
            if (synced) group.sync(group.follower);

            const auto a = group.joined(group.restart(group.a)).value();
            const auto b = group.joined(group.restart(group.b)).value();
            group.wait(seconds(5));

            QCOMPARE(group.heartbeat(a), synced ? ErrorCode::none : ErrorCode::rebalance_in_progress);
            QCOMPARE(group.heartbeat(b), synced ? ErrorCode::none : ErrorCode::unknown_member_id);
        }
    }

    void the_oldest_joined_member_replaces_a_static_leader_that_does_not_rejoin() {
        ClassicPair group;
        group.a.session_ms = group.b.session_ms = 600000;
        group.rejoin_both();

        const auto oldest = group.join({.instance = "d"});
        for (const char* instance : {"c", "e"}) group.join({.instance = instance});
        group.wait(seconds(30));

        const auto elected = group.joined(oldest).value();
        QCOMPARE(elected.leader, elected.member_id);
        QCOMPARE(elected.members.size(), 5U);

        group.sync(elected);
        group.fail_over();

        const auto rejoin = group.join({.member = elected.member_id});
        group.join(group.a);
        group.wait(seconds(30));
        QCOMPARE(group.joined(rejoin).value().leader, elected.member_id);
    }

    void no_generation_starts_until_a_static_member_rejoins() {
        ClassicPair group;
        group.a.session_ms = 600000;
        group.rejoin_both();
        group.leave(group.b.member);
        group.wait(seconds(70));
        QCOMPARE(group.state(), "PreparingRebalance");
        QCOMPARE(group.joined(group.join(group.a)).value().generation_id, 4);
    }

    void a_lowered_size_limit_evicts_the_members_that_rejoin_last() {
        ClassicPair group;
        group.fail_over({.max_size = 2});
        QCOMPARE(group.joined(group.join(group.b)).value().generation_id, 2);

        group.fail_over({.max_size = 1});
        QCOMPARE(group.state(), "PreparingRebalance");

        group.join(group.b);
        const auto retry = group.join(group.b);
        QCOMPARE(group.error_of(group.join({})), ErrorCode::group_max_size_reached);
        QCOMPARE(group.error_of(group.join(group.a)), ErrorCode::group_max_size_reached);
        QCOMPARE(group.joined(retry).value().members.size(), 1U);
    }

    void a_rebalance_waits_for_an_issued_id_until_it_leaves_or_expires() {
        for (const bool leaves : {false, true}) {
            ClassicPair group;
            const std::string issued = group.joined(group.join({.session_ms = 6000}))->member_id;
            group.join(group.a);
            const auto join = group.join(group.b);

            group.wait(milliseconds(5999));
            QVERIFY(group.is_pending(join));

            if (leaves)
                QCOMPARE(group.leave(issued), ErrorCode::none);
            else
                group.wait(milliseconds(1));
            QCOMPARE(group.error_of(join), ErrorCode::none);
        }
    }

    void a_leave_starts_a_rebalance_only_if_it_includes_a_member() {
        ClassicPair group;
        const auto issue_id = [&] { return group.joined(group.join({}))->member_id; };

        group.leave(issue_id());
        QCOMPARE(group.state(), "Stable");

        groups::Coordinator::Leaving both(2);
        both[0].member_id = group.b.member;
        both[1].member_id = issue_id();
        group.coordinator->leave(group.now, "orders", both);
        QCOMPARE(group.state(), "PreparingRebalance");
    }

    void the_initial_delay_ends_without_new_members_or_at_the_rebalance_timeout() {
        for (const bool more : {false, true}) {
            GroupFixture group{groups::Settings()};
            const GroupFixture::JoinParams member{.version = 0, .session_ms = 7000, .rebalance_ms = -1};
            const auto first = group.join(member); // Version 0 uses its session timeout instead.

            for (int second = 0; second < (more ? 7 : 3); ++second) {
                if (more) group.join(member);
                QVERIFY(group.is_pending(first));
                group.wait(seconds(1));
            }
            QCOMPARE(group.error_of(first), ErrorCode::none);
        }
    }

    void a_session_does_not_expire_during_a_pending_join_or_sync() {
        ClassicPair group;
        group.a.session_ms = 60000;
        group.rejoin_both();

        const auto sync = group.sync(group.follower);
        group.wait(seconds(20));
        QVERIFY(group.is_pending(sync));

        group.b.metadata = "changed";
        const auto join = group.join(group.b);
        group.wait(seconds(20));
        QVERIFY(group.is_pending(join));
    }

    void the_first_join_of_a_member_expires_after_five_minutes() {
        ClassicPair group;
        group.a.session_ms = group.a.rebalance_ms = 600000;
        group.rejoin_both();

        const auto join = group.join({.instance = "c"});
        group.wait(minutes(5));
        QCOMPARE(group.error_of(join), ErrorCode::unknown_member_id);

        group.leave(group.a.member);
        QCOMPARE(group.rebalances.back().parts.at(1).instance, "c");
        QCOMPARE(group.rebalances.back().parts[1].timeout_ms, 0); // It was not the session timeout.
    }

    void the_oldest_member_replaces_a_leader_that_leaves() {
        ClassicPair group;
        group.leave(group.a.member);
        group.join({.instance = "c"});
        QCOMPARE(group.joined(group.join(group.b)).value().leader, group.b.member);
    }

    void an_abandoned_generation_leaves_no_assignments() {
        ClassicPair group;
        const auto is_assigned = [&] {
            return !group.coordinator->describe("orders").members.at(0).member_assignment.empty();
        };

        group.join(group.a);
        QVERIFY(is_assigned());

        group.join(group.b);
        group.join({.instance = "c"});
        QVERIFY(!is_assigned());
    }
};

RIPARIUM_TEST(ClassicRebalanceTest)
#include "classic_rebalance_test.moc"
