// Requests that arrive while a record is being written.
#ifndef Q_MOC_RUN
#include "engine/groups/classic_pair.h"
#include "engine/groups/share_fixture.h"
#include "support/test_program.h"
#endif

using kafka::ErrorCode;
using std::chrono::seconds;
using test_support::ClassicPair;
using test_support::ConsumerClient;
using test_support::GroupFixture;
using test_support::ShareFixture;

class WritesInFlightTest : public QObject {
    Q_OBJECT
private slots:
    void a_queued_heartbeat_does_not_initialize_a_partition_again() {
        ShareFixture group;
        group.topics.make("jobs", 1);
        group.holds_calls = true;
        group.join("a");

        group.holds_appends = true;
        group.join("b"); // Its write is in flight.
        group.join("c"); // It is queued before the result of the call.
        group.complete_call({ErrorCode::none});
        group.join("d");

        group.holds_appends = false;
        group.settle();
        QVERIFY(!group.state().member("d")->assigned.empty());
        QCOMPARE(group.calls.size(), 1U);
    }

    void a_repeated_sync_of_the_leader_does_not_change_the_assignment_in_the_log() {
        ClassicPair group;
        group.rejoin_both();

        group.auto_commit_appends = false;
        group.sync(group.leader, {{group.a.member, "one"}, {group.b.member, "two"}});
        const auto retry = group.sync(group.leader, {{group.a.member, "two"}, {group.b.member, "one"}});
        group.settle();
        QCOMPARE(group.error_of(retry), ErrorCode::none);

        group.fail_over();
        QCOMPARE_NE(group.part(group.sync(group.follower)), group.part(retry));
    }

    void deleting_a_group_covers_a_commit_that_is_being_written() {
        GroupFixture group;
        group.commit(5, {.topic = "other"});

        group.auto_commit_appends = false;
        group.commit(7);
        group.delete_group();
        group.settle();

        const std::int64_t before = group.committed();
        group.fail_over();
        QCOMPARE(group.committed(), before);
    }

    void a_timed_out_admin_request_is_answered_once() {
        ShareFixture group;
        group.topics.make("jobs", 1);
        group.holds_appends = true;
        const auto token = group.alter_offsets({"jobs"});
        group.pass(seconds(5));
        QCOMPARE(group.error_of(token), ErrorCode::coordinator_not_available);
        group.release();
    }

    void a_join_that_converts_an_empty_consumer_group_is_answered_on_resignation() {
        GroupFixture group;
        group.ask(ConsumerClient{"a"}.request());
        group.leave("a");
        group.auto_commit_appends = false;
        const auto join = group.join({});
        group.fail_over();
        QVERIFY(!group.is_pending(join));
    }

    void a_join_queued_behind_a_failed_upgrade_gets_a_coordinator_error() {
        ClassicPair group;
        group.auto_commit_appends = false;
        group.ask(ConsumerClient{"c"}.request());
        const auto join = group.join(group.a);
        group.settle(ErrorCode::not_leader_or_follower);
        QCOMPARE(group.error_of(join), ErrorCode::not_coordinator);
    }

    void no_later_change_overtakes_altered_offsets() {
        ShareFixture group;
        group.topics.make("jobs", 1);
        group.holds_calls = true;
        group.alter_offsets({"jobs"});

        for (const auto later :
             {group.alter_offsets({"jobs"}), group.delete_offsets({"jobs"}), group.delete_group()})
            QCOMPARE(group.error_of(later), ErrorCode::coordinator_load_in_progress);

        group.release();
        QCOMPARE(group.error_of(group.delete_group()), ErrorCode::none);
    }

    void a_joining_member_does_not_undo_altered_offsets() {
        ShareFixture group;
        group.topics.make("jobs", 1);
        group.holds_calls = true;
        group.alter_offsets({"jobs"});
        group.join("a");
        QCOMPARE(group.calls.size(), 1U);
    }
};

RIPARIUM_TEST(WritesInFlightTest)
#include "writes_in_flight_test.moc"
