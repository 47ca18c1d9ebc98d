#ifndef Q_MOC_RUN
#include "engine/shares/share_world.h"
#include "support/test_program.h"
#endif

using kafka::ErrorCode;
using shares::AcknowledgeType;
using std::chrono::seconds;
using test_support::ShareWorld;
using test_support::text_of;

namespace {

constexpr auto accept = AcknowledgeType::accept;
constexpr auto release = AcknowledgeType::release;
constexpr auto reject = AcknowledgeType::reject;
constexpr auto renew = AcknowledgeType::renew;

shares::Settings with_deliveries(std::int16_t most) {
    shares::Settings settings;
    settings.max_deliveries = most;
    return settings;
}

} // namespace

class SharePartitionTest : public QObject {
    Q_OBJECT
private slots:

    // ---- who gets which records

    void two_members_get_different_records_of_one_partition() {
        ShareWorld world;
        world.produce({3, 2});
        QCOMPARE(text_of(world.fetch("a", 1)), "0-2"); // whole batches
        QCOMPARE(text_of(world.fetch("b", 1)), "3-4");
        QCOMPARE(text_of(world.fetch("a")), "");
        QCOMPARE(world.shared.describe(), "0..5: 0-2 acquired by a (1), 3-4 acquired by b (1)");
    }

    void who_asks_for_a_strict_number_gets_a_part_of_a_batch() {
        ShareWorld world;
        world.produce({10});
        QCOMPARE(text_of(world.fetch("a", 4, true)), "0-3");
        QCOMPARE(text_of(world.fetch("b", 4, true)), "4-7");
        QCOMPARE(text_of(world.fetch("a", 4, true)), "8-9");
    }

    void many_records_are_acquired_in_batches_of_the_size_asked_for() {
        ShareWorld world;
        world.batch_size = 4;
        world.produce({2, 2, 3, 3, 1});
        QCOMPARE(text_of(world.fetch("a")), "0-3, 4-9, 10");
    }

    void no_more_records_are_in_flight_than_may_be() {
        shares::Settings settings;
        settings.max_in_flight = 4;
        ShareWorld world(settings);
        world.produce({2, 2, 2});
        QCOMPARE(text_of(world.fetch("a", 2)), "0-1");
        QCOMPARE(text_of(world.fetch("a", 2)), "2-3");
        QVERIFY(!world.shared.can_acquire());
        QCOMPARE(text_of(world.fetch("b")), "");
        // The second is dealt with, but the first holds the place.
        QVERIFY(world.say("a", 2, 3, accept).write != 0);
        world.store();
        QVERIFY(!world.shared.can_acquire());
        // What comes back may be acquired, full or not.
        QVERIFY(world.say("a", 0, 1, release).write != 0);
        world.store();
        QVERIFY(world.shared.can_acquire());
        QCOMPARE(text_of(world.fetch("b")), "0-1 (2)");
        QVERIFY(world.say("b", 0, 1, accept).write != 0);
        world.store();
        QCOMPARE(text_of(world.fetch("b")), "4-5");
    }

    void control_batches_and_aborted_records_are_never_delivered() {
        ShareWorld world;
        world.produce({2});
        world.produce({3, 1}, false);
        world.produce({2});
        QCOMPARE(text_of(world.fetch("a")), "0-1, 6-7");
        QVERIFY(world.say("a", 0, 1, accept).write != 0);
        world.store();
        QCOMPARE(world.shared.start(), base::Offset(6));
    }

    void records_that_compaction_has_taken_hold_nobody_up() {
        ShareWorld world;
        world.produce({2, 2, 2});
        QCOMPARE(text_of(world.fetch("a")), "0-5");
        world.pass(seconds(30));
        world.log.erase(world.log.begin(), world.log.begin() + 2);
        QCOMPARE(text_of(world.fetch("b")), "4-5 (2)");
        QCOMPARE(world.shared.describe(), "4..6: 4-5 acquired by b (2)");
    }

    // ---- what becomes of them

    void an_accepted_record_counts_when_it_is_stored() {
        ShareWorld world;
        world.produce({2});
        (void)world.fetch("a");
        const auto said = world.say("a", 0, 0, accept);
        QCOMPARE(said.code, ErrorCode::none);
        const auto write = world.shared.take_write();
        QVERIFY(write);
        QCOMPARE(write->id, said.write);
        QCOMPARE(write->start, base::Offset(1));
        QVERIFY(write->batches.empty());     // there is nothing else to say
        QVERIFY(!world.shared.take_write()); // one at a time
        QCOMPARE(world.shared.start(), base::Offset(0));
        world.shared.stored(ErrorCode::none, world.now);
        QCOMPARE(world.shared.describe(), "1..2: 1 acquired by a (1)");
    }

    void what_could_not_be_stored_is_still_the_members() {
        ShareWorld world;
        world.produce({2});
        (void)world.fetch("a");
        (void)world.say("a", 0, 1, accept);
        (void)world.shared.take_write();
        world.shared.stored(ErrorCode::coordinator_not_available, world.now);
        QCOMPARE(world.shared.describe(), "0..2: 0-1 acquired by a (1)");
        (void)world.say("a", 0, 1, accept);
        (void)world.shared.take_write();
        world.pass(seconds(31)); // too long: whoever is next may have them
        QCOMPARE(text_of(world.fetch("b")), "");
        world.shared.stored(ErrorCode::coordinator_not_available, world.now);
        QCOMPARE(text_of(world.fetch("b")), "0-1 (2)");
    }

    void records_between_others_are_written_with_their_state() {
        ShareWorld world;
        world.produce({4});
        (void)world.fetch("a");
        (void)world.say("a", 1, 2, accept);
        const auto write = world.shared.take_write();
        QCOMPARE(write->start, base::Offset(0));
        QCOMPARE(write->final_records, std::int64_t{2});
        const shares::StateBatch both{base::Offset(1), base::Offset(2), shares::RecordState::acknowledged, 1};
        QCOMPARE(write->batches, std::vector{both});
    }

    void each_record_may_have_a_word_of_its_own() {
        ShareWorld world;
        world.produce({5});
        (void)world.fetch("a");
        QCOMPARE(world.say("a", 0, 4, {1, 2, 2, 3, 0}).code, ErrorCode::none);
        world.store();
        QCOMPARE(world.shared.describe(), "1..5: 1-2 free (1), 3-4 given up (1)");
    }

    void released_records_come_back_and_rejected_ones_do_not() {
        ShareWorld world;
        world.produce({4});
        (void)world.fetch("a");
        (void)world.say("a", 0, 1, release);
        QCOMPARE(text_of(world.fetch("b")), ""); // not before it is stored
        world.store();
        QCOMPARE(text_of(world.fetch("b")), "0-1 (2)");
        (void)world.say("a", 2, 3, reject);
        world.store();
        QCOMPARE(text_of(world.fetch("b")), "");
    }

    void a_member_that_is_silent_for_too_long_loses_its_records() {
        ShareWorld world;
        world.produce({2});
        (void)world.fetch("a");
        QCOMPARE(world.shared.next_deadline(), world.now + seconds(30));
        world.pass(seconds(29));
        QCOMPARE(text_of(world.fetch("b")), "");
        world.pass(seconds(1));
        QCOMPARE(text_of(world.fetch("b")), "0-1 (2)");
        QCOMPARE(world.say("a", 0, 1, accept).code, ErrorCode::invalid_record_state);
        QCOMPARE(world.say("b", 0, 1, accept).code, ErrorCode::none);
    }

    void who_renews_keeps_its_records_for_longer() {
        ShareWorld world;
        world.produce({2});
        (void)world.fetch("a");
        world.pass(seconds(20));
        const auto said = world.say("a", 0, 0, renew);
        QCOMPARE(said.code, ErrorCode::none);
        QCOMPARE(said.write, 0u); // there is nothing to store
        world.pass(seconds(20));
        QCOMPARE(text_of(world.fetch("b")), "1 (2)");
        world.settings.renews = false;
        world.shared.configure(world.settings);
        QCOMPARE(world.say("a", 0, 0, renew).code, ErrorCode::invalid_record_state);
    }

    void the_records_of_a_member_that_leaves_are_delivered_again() {
        ShareWorld world;
        world.produce({2, 2});
        (void)world.fetch("a", 1);
        (void)world.fetch("b", 1);
        world.shared.release("a");
        QCOMPARE(world.fetch("b"), (std::vector<shares::Acquired>{{base::Offset(0), base::Offset(1), 2}}));
        QCOMPARE(world.say("b", 0, 3, accept).code, ErrorCode::none);
    }

    void a_record_whose_members_keep_leaving_is_archived_at_the_delivery_limit() {
        ShareWorld world;
        world.produce({1});
        for (std::int16_t delivery = 1; delivery <= world.settings.max_deliveries; ++delivery) {
            QCOMPARE(world.fetch("a"),
                     (std::vector<shares::Acquired>{{base::Offset(0), base::Offset(0), delivery}}));
            world.shared.release("a");
        }
        QVERIFY(world.fetch("a").empty());
        QCOMPARE(world.shared.start().value, 1);
    }

    void records_of_others_cannot_be_acknowledged() {
        ShareWorld world;
        world.produce({2, 2, 2});
        (void)world.fetch("a", 1);
        (void)world.fetch("b", 1);
        const std::string before = world.shared.describe();
        QCOMPARE(world.say("a", 0, 3, accept).code, ErrorCode::invalid_record_state); // all or nothing
        QCOMPARE(world.say("a", 0, 5, accept).code, ErrorCode::invalid_request);      // nobody has the last
        QCOMPARE(world.say("c", 1, 1, accept).code, ErrorCode::invalid_record_state);
        QCOMPARE(world.shared.describe(), before);
        QCOMPARE(world.say("a", 0, 1, accept).code, ErrorCode::none);
        QCOMPARE(world.say("a", 0, 1, accept).code, ErrorCode::invalid_record_state); // it is being stored
        world.store();
        QCOMPARE(world.say("a", 0, 1, accept).code, ErrorCode::none); // long dealt with
    }

    void nonsense_is_not_well_formed() {
        using shares::Acknowledgement;
        using Offset = base::Offset;
        const auto good = [](std::vector<Acknowledgement> all, AcknowledgeType newest = renew) {
            return shares::well_formed(all, newest);
        };
        QVERIFY(good({}));
        QVERIFY(good({{Offset(0), Offset(3), {1}}, {Offset(4), Offset(5), {1, 2}}}));
        QVERIFY(!good({{Offset(4), Offset(3), {1}}}));
        QVERIFY(!good({{Offset(-1), Offset(3), {1}}}));
        QVERIFY(!good({{Offset(0), Offset(3), {}}}));
        QVERIFY(!good({{Offset(0), Offset(3), {1, 1}}}));
        QVERIFY(!good({{Offset(0), Offset(3), {5}}}));
        QVERIFY(!good({{Offset(0), Offset(3), {-1}}}));
        QVERIFY(!good({{Offset(0), Offset(3), {4}}}, reject));
        QVERIFY(!good({{Offset(4), Offset(5), {1}}, {Offset(0), Offset(3), {1}}}));
        QVERIFY(good({{Offset(0), Offset(std::numeric_limits<std::int64_t>::max()), {1}}}));
    }

    // ---- records that nobody can digest

    void a_record_is_delivered_so_many_times_and_then_given_up() {
        ShareWorld world(with_deliveries(2));
        world.produce({1, 1});
        (void)world.fetch("a", 1);
        (void)world.say("a", 0, 0, release);
        world.store();
        QCOMPARE(text_of(world.fetch("a", 1)), "0 (2)");
        world.pass(seconds(30));
        QCOMPARE(text_of(world.fetch("a", 1)), "1");
        QCOMPARE(world.shared.start(), base::Offset(1));
    }

    void records_that_come_back_again_and_again_are_delivered_in_smaller_parts_and_at_last_alone() {
        ShareWorld world;
        world.produce({8, 2});
        std::vector<std::string> got;
        for (int i = 0; i < 4; ++i) {
            got.push_back(text_of(world.fetch("a", 8)));
            world.pass(seconds(30));
        }
        QCOMPARE(got, (std::vector<std::string>{"0-7", "0-7 (2)", "0-7 (3)", "0-3 (4)"}));
        QCOMPARE(text_of(world.fetch("a")), "0 (5)");
        QCOMPARE(text_of(world.fetch("a")), "1 (5)");
        QCOMPARE(world.say("a", 1, 1, accept).code, ErrorCode::none);
        world.store();
        world.pass(seconds(30)); // nobody could digest the first
        QCOMPARE(world.shared.start(), base::Offset(2));
        QCOMPARE(text_of(world.fetch("a")), "2 (5)");
    }

    // ---- leaders move

    void a_new_leader_delivers_what_nobody_has_acknowledged() {
        ShareWorld world;
        world.produce({2, 2, 2, 2});
        (void)world.fetch("a");
        (void)world.say("a", 2, 3, accept);
        (void)world.say("a", 4, 5, release);
        world.store();
        world.move();
        QCOMPARE(text_of(world.fetch("b")), "0-1, 4-5 (2), 6-7");
        QCOMPARE(world.say("a", 0, 1, accept).code, ErrorCode::invalid_record_state);
    }

    void a_new_leader_begins_where_the_records_before_are_dealt_with() {
        ShareWorld world;
        world.produce({2, 2});
        (void)world.fetch("a", 1);
        (void)world.say("a", 0, 1, accept);
        world.store();
        world.move();
        QCOMPARE(world.shared.start(), base::Offset(2));
        QCOMPARE(text_of(world.fetch("b")), "2-3");
    }

    void where_a_group_begins_is_stored_before_anything_is_acknowledged() {
        ShareWorld world;
        world.produce({2, 2});
        world.shared = shares::SharePartition({}, {base::Offset(2), {}});
        world.shared.save_start();
        world.store();
        world.move();
        QCOMPARE(world.shared.start(), base::Offset(2));
    }

    void damaged_state_is_not_taken() {
        using shares::RecordState;
        using Offset = base::Offset;
        const auto good = [](shares::Stored stored) { return shares::SharePartition::acceptable(stored); };
        QVERIFY(good({Offset(5), {{Offset(5), Offset(7), RecordState::archived, 1}}}));
        QVERIFY(!good({Offset(-1), {}}));
        QVERIFY(!good({Offset(5), {{Offset(4), Offset(7), RecordState::archived, 1}}}));
        QVERIFY(!good({Offset(5), {{Offset(8), Offset(7), RecordState::archived, 1}}}));
        QVERIFY(!good({Offset(5), {{Offset(5), Offset(7), RecordState::acquired, 1}}}));
        QVERIFY(!good({Offset(5), {{Offset(5), Offset(7), static_cast<RecordState>(3), 1}}}));
        QVERIFY(!good({Offset(5),
                       {{Offset(5), Offset(7), RecordState::available, 1},
                        {Offset(7), Offset(8), RecordState::available, 1}}}));
    }

    // ---- the log

    void records_that_were_deleted_are_in_flight_no_more() {
        ShareWorld world;
        world.produce({4, 4});
        (void)world.fetch("a");
        (void)world.say("a", 0, 3, accept);
        world.shared.log_start_moved(base::Offset(2));
        QCOMPARE(world.shared.start(), base::Offset(2));
        world.store();
        QCOMPARE(world.shared.start(), base::Offset(4));
        world.shared.log_start_moved(base::Offset(20));
        QCOMPARE(world.shared.describe(), "20..20");
        QCOMPARE(world.say("a", 4, 7, accept).code, ErrorCode::none); // they are past
    }

    void records_that_an_unclean_leader_never_had_are_forgotten() {
        ShareWorld world;
        world.produce({4, 4});
        (void)world.fetch("a");
        (void)world.say("a", 0, 7, accept);
        world.shared.log_cut(base::Offset(4));
        world.store();
        QCOMPARE(world.shared.describe(), "4..4");
    }
};

RIPARIUM_TEST(SharePartitionTest)
#include "share_partition_test.moc"
