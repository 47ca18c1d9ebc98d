#ifndef Q_MOC_RUN
#include "engine/shares/share_world.h"
#include "support/test_program.h"
#endif

using kafka::ErrorCode;
using shares::AcknowledgeType;
using std::chrono::seconds;
using test_support::SharePartitionFixture;
using test_support::text_of;

using base::Offset;

namespace {

constexpr auto accept = AcknowledgeType::accept;
constexpr auto release = AcknowledgeType::release;
constexpr auto reject = AcknowledgeType::reject;
constexpr auto renew = AcknowledgeType::renew;

shares::Settings with_deliveries(std::int16_t max_deliveries) {
    shares::Settings settings;
    settings.max_deliveries = max_deliveries;
    return settings;
}

} // namespace

class SharePartitionTest : public QObject {
    Q_OBJECT
private slots:

    // ---- Acquiring records

    void two_members_get_different_records_of_one_partition() {
        SharePartitionFixture world;
        world.produce({3, 2});
        QCOMPARE(text_of(world.fetch("a", 1)), "0-2"); // Whole batches.
        QCOMPARE(text_of(world.fetch("b", 1)), "3-4");
        QCOMPARE(text_of(world.fetch("a")), "");
        QCOMPARE(world.shared.describe(), "0..5: 0-2 acquired by a (1), 3-4 acquired by b (1)");
    }

    void a_strict_record_limit_splits_a_batch() {
        SharePartitionFixture world;
        world.produce({10});
        QCOMPARE(text_of(world.fetch("a", 4, true)), "0-3");
        QCOMPARE(text_of(world.fetch("b", 4, true)), "4-7");
        QCOMPARE(text_of(world.fetch("a", 4, true)), "8-9");
    }

    void acquired_records_are_grouped_by_the_requested_batch_size() {
        SharePartitionFixture world;
        world.batch_size = 4;
        world.produce({2, 2, 3, 3, 1});
        QCOMPARE(text_of(world.fetch("a")), "0-3, 4-9, 10");
    }

    void in_flight_records_are_limited() {
        shares::Settings settings;
        settings.max_in_flight = 4;
        SharePartitionFixture world(settings);
        world.produce({2, 2, 2});

        QCOMPARE(text_of(world.fetch("a", 2)), "0-1");
        QCOMPARE(text_of(world.fetch("a", 2)), "2-3");
        QVERIFY(!world.shared.can_acquire());
        QCOMPARE(text_of(world.fetch("b")), "");

        // The second batch is acknowledged, but the first keeps the start offset from advancing.
        QCOMPARE_NE(world.acknowledge("a", 2, 3, accept).write, 0);
        world.store();
        QVERIFY(!world.shared.can_acquire());

        // Released records can be acquired even at the limit.
        QCOMPARE_NE(world.acknowledge("a", 0, 1, release).write, 0);
        world.store();
        QVERIFY(world.shared.can_acquire());
        QCOMPARE(text_of(world.fetch("b")), "0-1 (2)");

        QCOMPARE_NE(world.acknowledge("b", 0, 1, accept).write, 0);
        world.store();
        QCOMPARE(text_of(world.fetch("b")), "4-5");
    }

    void control_batches_and_aborted_records_are_never_delivered() {
        SharePartitionFixture world;
        world.produce({2});
        world.produce({3, 1}, false);
        world.produce({2});
        QCOMPARE(text_of(world.fetch("a")), "0-1, 6-7");
        QCOMPARE_NE(world.acknowledge("a", 0, 1, accept).write, 0);
        world.store();
        QCOMPARE(world.shared.start(), base::Offset(6));
    }

    void records_removed_by_compaction_do_not_block_the_start_offset() {
        SharePartitionFixture world;
        world.produce({2, 2, 2});
        QCOMPARE(text_of(world.fetch("a")), "0-5");
        world.advance(seconds(30));
        world.log.erase(world.log.begin(), world.log.begin() + 2);
        QCOMPARE(text_of(world.fetch("b")), "4-5 (2)");
        QCOMPARE(world.shared.describe(), "4..6: 4-5 acquired by b (2)");
    }

    // ---- Acknowledgements

    void an_accept_takes_effect_when_it_is_persisted() {
        SharePartitionFixture world;
        world.produce({2});
        (void)world.fetch("a");

        const auto outcome = world.acknowledge("a", 0, 0, accept);
        QCOMPARE(outcome.code, ErrorCode::none);

        const auto write = world.shared.take_write();
        QVERIFY(write);
        QCOMPARE(write->id, outcome.write);
        QCOMPARE(write->start, base::Offset(1));
        VERIFY_EMPTY(write->batches);        // The new start offset is enough.
        QVERIFY(!world.shared.take_write()); // One write at a time.
        QCOMPARE(world.shared.start(), base::Offset(0));

        world.shared.stored(ErrorCode::none, world.now);
        QCOMPARE(world.shared.describe(), "1..2: 1 acquired by a (1)");
    }

    void records_stay_acquired_if_the_state_write_fails() {
        SharePartitionFixture world;
        world.produce({2});
        (void)world.fetch("a");

        (void)world.acknowledge("a", 0, 1, accept);
        (void)world.shared.take_write();
        world.shared.stored(ErrorCode::coordinator_not_available, world.now);
        QCOMPARE(world.shared.describe(), "0..2: 0-1 acquired by a (1)");

        (void)world.acknowledge("a", 0, 1, accept);
        (void)world.shared.take_write();
        world.advance(seconds(31)); // The lock expires while the write is pending.
        QCOMPARE(text_of(world.fetch("b")), "");
        world.shared.stored(ErrorCode::coordinator_not_available, world.now);
        QCOMPARE(text_of(world.fetch("b")), "0-1 (2)");
    }

    void an_acknowledgement_beyond_the_start_offset_is_written_as_a_state_batch() {
        SharePartitionFixture world;
        world.produce({4});
        (void)world.fetch("a");

        (void)world.acknowledge("a", 1, 2, accept);
        const auto write = world.shared.take_write();
        QCOMPARE(write->start, base::Offset(0));
        QCOMPARE(write->final_records, std::int64_t{2});
        const shares::StateBatch both{base::Offset(1), base::Offset(2), shares::RecordState::acknowledged, 1};
        QCOMPARE(write->batches, std::vector{both});
    }

    void each_record_may_have_its_own_acknowledge_type() {
        SharePartitionFixture world;
        world.produce({5});
        (void)world.fetch("a");
        QCOMPARE(world.acknowledge("a", 0, 4, {1, 2, 2, 3, 0}).code, ErrorCode::none);
        world.store();
        QCOMPARE(world.shared.describe(), "1..5: 1-2 free (1), 3-4 given up (1)");
    }

    void released_records_are_redelivered_and_rejected_ones_are_not() {
        SharePartitionFixture world;
        world.produce({4});
        (void)world.fetch("a");

        (void)world.acknowledge("a", 0, 1, release);
        QCOMPARE(text_of(world.fetch("b")), ""); // Not until the release is persisted.
        world.store();
        QCOMPARE(text_of(world.fetch("b")), "0-1 (2)");

        (void)world.acknowledge("a", 2, 3, reject);
        world.store();
        QCOMPARE(text_of(world.fetch("b")), "");
    }

    void records_are_redelivered_when_the_acquisition_lock_expires() {
        SharePartitionFixture world;
        world.produce({2});
        (void)world.fetch("a");
        QCOMPARE(world.shared.next_deadline(), world.now + seconds(30));

        world.advance(seconds(29));
        QCOMPARE(text_of(world.fetch("b")), "");
        world.advance(seconds(1));
        QCOMPARE(text_of(world.fetch("b")), "0-1 (2)");

        QCOMPARE(world.acknowledge("a", 0, 1, accept).code, ErrorCode::invalid_record_state);
        QCOMPARE(world.acknowledge("b", 0, 1, accept).code, ErrorCode::none);
    }

    void renewing_extends_the_acquisition_lock() {
        SharePartitionFixture world;
        world.produce({2});
        (void)world.fetch("a");

        world.advance(seconds(20));
        const auto outcome = world.acknowledge("a", 0, 0, renew);
        QCOMPARE(outcome.code, ErrorCode::none);
        QCOMPARE(outcome.write, 0u); // A renewal is not persisted.

        world.advance(seconds(20));
        QCOMPARE(text_of(world.fetch("b")), "1 (2)");

        world.settings.renews = false;
        world.shared.configure(world.settings);
        QCOMPARE(world.acknowledge("a", 0, 0, renew).code, ErrorCode::invalid_record_state);
    }

    void the_records_of_a_member_that_leaves_are_delivered_again() {
        SharePartitionFixture world;
        world.produce({2, 2});
        (void)world.fetch("a", 1);
        (void)world.fetch("b", 1);
        world.shared.release("a");
        QCOMPARE(world.fetch("b"), (std::vector<shares::Acquired>{{base::Offset(0), base::Offset(1), 2}}));
        QCOMPARE(world.acknowledge("b", 0, 3, accept).code, ErrorCode::none);
    }

    void a_record_whose_members_keep_leaving_is_archived_at_the_delivery_limit() {
        SharePartitionFixture world;
        world.produce({1});
        for (std::int16_t delivery = 1; delivery <= world.settings.max_deliveries; ++delivery) {
            QCOMPARE(world.fetch("a"),
                     (std::vector<shares::Acquired>{{base::Offset(0), base::Offset(0), delivery}}));
            world.shared.release("a");
        }

        VERIFY_EMPTY(world.fetch("a"));
        QCOMPARE(world.shared.start().value, 1);
    }

    void records_acquired_by_another_member_cannot_be_acknowledged() {
        SharePartitionFixture world;
        world.produce({2, 2, 2});
        (void)world.fetch("a", 1);
        (void)world.fetch("b", 1);

        const std::string before = world.shared.describe();
        QCOMPARE(world.acknowledge("a", 0, 3, accept).code,
                 ErrorCode::invalid_record_state);                                       // All or nothing.
        QCOMPARE(world.acknowledge("a", 0, 5, accept).code, ErrorCode::invalid_request); // 4-5 not acquired.
        QCOMPARE(world.acknowledge("c", 1, 1, accept).code, ErrorCode::invalid_record_state);
        QCOMPARE(world.shared.describe(), before);

        QCOMPARE(world.acknowledge("a", 0, 1, accept).code, ErrorCode::none);
        QCOMPARE(world.acknowledge("a", 0, 1, accept).code,
                 ErrorCode::invalid_record_state); // Write pending.
        world.store();
        QCOMPARE(world.acknowledge("a", 0, 1, accept).code,
                 ErrorCode::none); // Already below the start offset.
    }

    void malformed_acknowledgements_are_detected() {
        using shares::Acknowledgement;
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

    // ---- Poison records

    void a_record_is_archived_at_the_delivery_limit() {
        SharePartitionFixture world(with_deliveries(2));
        world.produce({1, 1});

        (void)world.fetch("a", 1);
        (void)world.acknowledge("a", 0, 0, release);
        world.store();
        QCOMPARE(text_of(world.fetch("a", 1)), "0 (2)");

        world.advance(seconds(30));
        QCOMPARE(text_of(world.fetch("a", 1)), "1");
        QCOMPARE(world.shared.start(), base::Offset(1));
    }

    void repeatedly_failing_records_are_delivered_in_smaller_batches_and_finally_alone() {
        SharePartitionFixture world;
        world.produce({8, 2});

        std::vector<std::string> got;
        for (int i = 0; i < 4; ++i) {
            got.push_back(text_of(world.fetch("a", 8)));
            world.advance(seconds(30));
        }
        QCOMPARE(got, (std::vector<std::string>{"0-7", "0-7 (2)", "0-7 (3)", "0-3 (4)"}));

        QCOMPARE(text_of(world.fetch("a")), "0 (5)");
        QCOMPARE(text_of(world.fetch("a")), "1 (5)");

        QCOMPARE(world.acknowledge("a", 1, 1, accept).code, ErrorCode::none);
        world.store();
        world.advance(seconds(30)); // Record 0 reaches the delivery limit.
        QCOMPARE(world.shared.start(), base::Offset(2));
        QCOMPARE(text_of(world.fetch("a")), "2 (5)");
    }

    // ---- Leader changes

    void a_new_leader_redelivers_unacknowledged_records() {
        SharePartitionFixture world;
        world.produce({2, 2, 2, 2});
        (void)world.fetch("a");
        (void)world.acknowledge("a", 2, 3, accept);
        (void)world.acknowledge("a", 4, 5, release);
        world.store();

        world.move();
        QCOMPARE(text_of(world.fetch("b")), "0-1, 4-5 (2), 6-7");
        QCOMPARE(world.acknowledge("a", 0, 1, accept).code, ErrorCode::invalid_record_state);
    }

    void a_new_leader_resumes_at_the_persisted_start_offset() {
        SharePartitionFixture world;
        world.produce({2, 2});
        (void)world.fetch("a", 1);
        (void)world.acknowledge("a", 0, 1, accept);
        world.store();
        world.move();
        QCOMPARE(world.shared.start(), base::Offset(2));
        QCOMPARE(text_of(world.fetch("b")), "2-3");
    }

    void the_initial_start_offset_is_persisted_before_any_acknowledgement() {
        SharePartitionFixture world;
        world.produce({2, 2});
        world.shared = shares::SharePartition({}, {base::Offset(2), {}});
        world.shared.save_start();
        world.store();
        world.move();
        QCOMPARE(world.shared.start(), base::Offset(2));
    }

    void invalid_persisted_state_is_rejected() {
        using shares::RecordState;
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

    // ---- Log changes

    void deleted_records_are_no_longer_in_flight() {
        SharePartitionFixture world;
        world.produce({4, 4});
        (void)world.fetch("a");
        (void)world.acknowledge("a", 0, 3, accept);

        world.shared.log_start_moved(base::Offset(2));
        QCOMPARE(world.shared.start(), base::Offset(2));
        world.store();
        QCOMPARE(world.shared.start(), base::Offset(4));

        world.shared.log_start_moved(base::Offset(20));
        QCOMPARE(world.shared.describe(), "20..20");
        QCOMPARE(world.acknowledge("a", 4, 7, accept).code, ErrorCode::none); // Below the start offset.
    }

    void records_truncated_by_an_unclean_election_are_forgotten() {
        SharePartitionFixture world;
        world.produce({4, 4});
        (void)world.fetch("a");
        (void)world.acknowledge("a", 0, 7, accept);
        world.shared.on_log_truncated(base::Offset(4));
        world.store();
        QCOMPARE(world.shared.describe(), "4..4");
    }
};

RIPARIUM_TEST(SharePartitionTest)
#include "share_partition_test.moc"
