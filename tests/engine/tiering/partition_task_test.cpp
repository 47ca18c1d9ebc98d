#ifndef Q_MOC_RUN
#include "engine/tiering/tiered_partition.h"
#include "support/test_program.h"
#endif

using namespace tiering;
using namespace tiering::fixture;
using namespace std::chrono_literals;

class PartitionTaskTest : public QObject {
    Q_OBJECT

private slots:
    void closed_stable_segments_are_copied_from_the_first_missing_offset() {
        TieredPartition p({0, 10, 20, 30, 35});
        p.copied(0, 15);
        p.state.last_stable_offset = Offset(29);
        QCOMPARE(p.run(), "started upload=10 finished ");
        QCOMPARE(copy_lag(p.state, p.view).bytes, 100);
        p.state.last_stable_offset = Offset(35);
        QCOMPARE(p.run(), "started upload=20 finished ");
        QCOMPARE(p.view.deletable_below(), Offset(30));
    }

    void an_outage_backs_off_without_new_records() {
        TieredPartition p({10, 20, 25});
        p.copied(0, 10);
        p.state.policy.retention_bytes = 150;

        p.store_up = false;
        QCOMPARE(p.run(), "start=10 deleting remove=0 started upload=10 ");
        QCOMPARE(p.run(499ms), "");
        QCOMPARE(p.run(1ms), "remove=0 upload=10 ");
        QCOMPARE(p.run(999ms), "");
        QVERIFY(p.task.failing());
        QCOMPARE(p.view.deletable_below(), Offset(10));

        p.store_up = true;
        QCOMPARE(p.run(1ms), "remove=0 deleted upload=10 finished ");
        QVERIFY(!p.task.failing());
    }

    void retention_by_size_counts_each_committed_record_once() {
        TieredPartition p({10, 20, 40});
        p.copied(0, 10);
        p.copied(5, 20);
        p.state.high_watermark = Offset(30);
        p.state.policy.retention_bytes = 201;
        QCOMPARE(p.run(), "");
        p.state.policy.retention_bytes = 200;
        QCOMPARE(p.run(), "start=10 deleting remove=0 deleted ");
    }

    void retention_by_time_deletes_after_the_followers_know_the_log_start() {
        TieredPartition p({20, 25});
        p.copied(0, 10);
        p.copied(10, 20);
        p.followers_fetch = false;
        p.state.policy.retention_ms = 100;
        p.now.wall_ms = 118;

        QCOMPARE(p.run(), "start=10 ");

        p.state.low_watermark = Offset(10);
        QCOMPARE(p.run(), "deleting remove=0 deleted ");
    }

    void an_interrupted_copy_and_its_late_upload_are_removed() {
        TieredPartition p({0, 15});
        const SegmentMetadata segment = p.uploaded(0, 10);
        QVERIFY(p.cache.apply(segment));
        QCOMPARE(p.run(), "deleting remove=0 deleted ");
        p.store[segment.id] = segment;
        QVERIFY(!p.cache.apply(segment));
        QVERIFY(!p.cache.apply(update_of(segment, SegmentState::copy_finished)));
        QCOMPARE(p.run(30s), "deleting remove=0 ");
    }

    void a_copy_that_finishes_before_its_abort_is_kept() {
        TieredPartition p({0, 15});
        const SegmentMetadata segment = p.uploaded(0, 10);
        QVERIFY(p.cache.apply(segment));
        p.before_write = [&] { (void)p.cache.apply(update_of(segment, SegmentState::copy_finished)); };
        QCOMPARE(p.run(), "deleting ");
        QCOMPARE(p.view.deletable_below(), Offset(10));
    }

    void a_listed_segment_whose_metadata_was_not_read_yet_is_kept() {
        TieredPartition p({10, 25});
        QVERIFY(p.cache.apply(update_of(p.copied(0, 10), SegmentState::delete_started)));
        p.run();

        const SegmentMetadata segment = p.uploaded(5, 20);
        p.before_write = [&] {
            (void)p.cache.apply(segment);
            (void)p.cache.apply(update_of(segment, SegmentState::copy_finished));
        };

        QCOMPARE(p.run(1h), "deleting ");
        QCOMPARE(p.view.deletable_below(), Offset(20));
    }

    void a_segment_of_another_copy_of_the_cluster_is_kept_until_it_expires() {
        TieredPartition p({10, 15});
        p.copied(0, 10);
        p.uploaded(5, 10);
        const SegmentMetadata later = p.uploaded(10, 20);
        QCOMPARE(p.run(), "");

        p.state.policy.retention_bytes = 0;
        p.run(1h);
        QCOMPARE(p.store.size(), 1U);
        VERIFY_CONTAINS(p.store, later.id);
    }

    void a_topic_of_another_copy_of_the_cluster_is_kept() {
        TieredPartition p({0, 15});
        p.uploaded(0, 10);
        DeletedTopicsTask task{TaskOptions()};
        const KnownTopics none{Offset(99), [](const base::TopicId&) { return false; }};
        while (const auto step = task.next(none, p.cache, p.now)) task.done(p.perform(*step), p.now.instant);
        QCOMPARE(p.store.size(), 1U);
    }

    void a_deposed_leader_does_nothing() {
        TieredPartition p({10, 20, 25});
        p.copied(0, 10, 6);
        QCOMPARE(p.run(), "");
        p.state.policy.enabled = false;
        QCOMPARE(p.run(), "");
    }

    void an_abandoned_lineage_is_deleted_once_all_replicas_follow() {
        for (const int log_end : {0, 15}) {
            TieredPartition p({0, log_end});
            for (const int start : {0, 10, 20}) p.copied(start, start + 10);
            QCOMPARE(p.run(), "");
            QCOMPARE(p.view.deletable_below(), Offset(log_end));

            p.state.all_replicas_follow = true;
            const auto before = p.store;
            p.run();
            QCOMPARE(p.store.size(), log_end == 0 ? 0U : 2U);

            p.store = before; // A power loss undoes the removals.
            p.run(1h);
            QCOMPARE(p.store.size(), log_end == 0 ? 0U : 2U);
        }
    }

    void a_stale_log_start_skips_what_an_earlier_leader_deleted() {
        TieredPartition p({20, 25});
        QVERIFY(p.cache.apply(update_of(p.copied(0, 10), SegmentState::delete_started)));
        p.copied(10, 20);
        QCOMPARE(p.run(), "start=10 remove=0 deleted ");
    }

    void lost_metadata_or_epochs_leave_a_gap_and_delete_nothing() {
        TieredPartition p({20, 25});
        p.state.all_replicas_follow = true;
        p.uploaded(0, 10);
        p.copied(10, 20);
        QCOMPARE(p.run(), "");
        QCOMPARE(p.view.gap(Offset(20)).value().end, Offset(10));

        p.state.lineage.epochs.front().start = Offset(20);
        QCOMPARE(p.run(1h), "");
        QCOMPARE(p.view.gap(Offset(20)).value().end, Offset(20));
    }

    void tiering_can_be_paused_disabled_and_enabled_again() {
        TieredPartition p({10, 20, 30, 35});
        p.copied(0, 10);
        p.copied(10, 20);

        p.state.policy.copy_disabled = true;
        QCOMPARE(p.run(), "");

        p.state.policy.enabled = false;
        QCOMPARE(p.run(), "start=10 deleting deleting remove=0 remove=10 deleted deleted ");

        p.state.policy = {};
        QCOMPARE(p.run(), "started upload=10 finished started upload=20 finished ");
    }

    void only_a_recent_image_proves_that_a_topic_is_deleted() {
        TieredPartition p({20, 25});
        p.copied(0, 10);
        p.store[p.uploaded(10, 20).id].partition.topic = "ord"; // A key shortens a long name.

        const auto run = [&](std::int64_t image_offset, bool exists) {
            DeletedTopicsTask task{TaskOptions()};
            const KnownTopics topics{Offset(image_offset), [=](const base::TopicId&) { return exists; }};
            while (const auto step = task.next(topics, p.cache, p.now))
                task.done(p.perform(*step), p.now.instant);
            return p.transcript;
        };

        QCOMPARE(run(49, false), "");
        QCOMPARE(run(50, true), "");
        QCOMPARE(run(51, false), "deleting remove=0 deleted remove=10 ");
    }
};

RIPARIUM_TEST(PartitionTaskTest)
#include "partition_task_test.moc"
