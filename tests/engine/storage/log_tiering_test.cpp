#include "kafka/storage/tiered/log_tiering.h"

#include "kafka/storage/disk/fault_disk.h"
#include "support/test_program.h"
#include "tiered_rig.h"

using namespace test;

class LogTieringTest : public QObject {
    Q_OBJECT
private slots:
    void local_retention_deletes_only_copied_segments() {
        TieredLog rig;
        QVERIFY(!rig.fill().offload(1));
        QVERIFY(rig.offload(5));
        QCOMPARE(rig.described(), TieredLog::intact(4));
        QVERIFY(!rig.disk.exists(rig.segment(2)));
        QCOMPARE(rig.log->read(Offset(3), 1000, Offset(9), true).error().code,
                 kafka::ErrorCode::offset_out_of_range);
        QCOMPARE(batches(*rig.log, Offset(4)).size(), 5U);
    }
    void an_expired_active_segment_is_rolled_and_deleted_once_it_is_copied() {
        TieredLog rig;
        rig.config.local_retention_ms = 1;
        rig.fill().log->set_config(rig.config);

        QVERIFY(rig.offload(8));
        QCOMPARE(rig.log->tiering().closed_segments(Offset(0))->at(0).next_offset, Offset(9));
        QVERIFY(rig.offload(9));
        QVERIFY(!rig.offload(9));

        rig.crash(true);
        QCOMPARE(rig.described(), TieredLog::intact(9));
    }
    void overall_retention_deletes_local_segments_only_while_copying_is_disabled() {
        TieredLog rig;
        rig.config.retention_bytes = 1;
        rig.fill().log->set_config(rig.config);
        QVERIFY(rig.offload(4));
        QCOMPARE(rig.log->apply_retention(Offset(9))->segments, 0U);

        rig.config.remote_copy_disabled = true;
        rig.log->set_config(rig.config);
        QVERIFY(!rig.offload(8));
        QCOMPARE(rig.log->apply_retention(Offset(7))->segments, 1U);

        rig.crash();
        QCOMPARE(rig.log->log_start_offset(), Offset(6));
    }
    void the_log_start_offset_moves_through_both_tiers() {
        TieredLog rig;
        QVERIFY(rig.fill().offload(4));

        rig.log->set_log_start_offset(Offset(3));
        QVERIFY(rig.log->close());
        rig.log = rig.open({.log_start_offset = Offset(3), .clean = true});
        QCOMPARE(rig.described(), "3 4 9 epochs 1:3 2:6 producers ok");

        rig.log->set_log_start_offset(Offset(7));
        QCOMPARE(rig.log->apply_retention(Offset(9))->segments, 1U);
        QCOMPARE(rig.described(), "7 7 9 epochs 2:7 producers ok");
    }
    void a_crash_at_any_step_of_local_retention_loses_nothing() {
        for (std::uint64_t step = 1; step < 30; ++step) {
            for (const bool power_loss : {false, true}) {
                TieredLog rig;
                QVERIFY(rig.fill().offload(2));
                QVERIFY(rig.log->flush_job().run());

                rig.disk.fail_operation(step, "crashed", true);
                const bool done = rig.offload(6);
                if (!done) QCOMPARE_LT(step, 29);

                base::Rng rng(step);
                rig.crash(power_loss, &rng);
                QCOMPARE(rig.described(),
                         TieredLog::intact(done || !rig.disk.exists(rig.segment(2)) ? 6 : 2));
            }
        }
    }
    void the_remote_part_survives_a_power_loss_before_the_first_flush() {
        TieredLog rig;
        QVERIFY(rig.disk.make_folder(rig.folder));
        FaultDisk faulty(rig.disk);
        rig.log = std::move(*Log::open(faulty, rig.clock, rig.folder, rig.log->partition(), rig.config, {}));

        const bool offloaded = rig.fill().offload(6);
        rig.log.reset();
        QVERIFY(offloaded);

        QVERIFY(faulty.power_loss("/data"));
        rig.crash();
        QCOMPARE(rig.described(), TieredLog::intact(6, 6));
    }
    void retries_of_the_last_five_batches_are_recognized_without_their_segments() {
        const auto batch = [](int sequence) {
            records::BatchOptions options;
            options.producer_id = 7;
            options.producer_epoch = 0;
            options.base_sequence = sequence;
            return batch_of(1, "x", 1000 + sequence, options);
        };

        const auto recognized = [&](const TieredLog& rig) {
            QStringList found;
            for (int sequence = 0; sequence < 7; ++sequence) {
                const auto check = rig.log->check_producer(*records::parse_header(batch(sequence).bytes()));
                if (const auto* retry = std::get_if<ProducerState::Duplicate>(&check))
                    found << QString("%1@%2").arg(retry->base_offset.value).arg(retry->timestamp);
            }
            return found.join(' ');
        };

        TieredLog leader, follower;
        for (int sequence = 0; sequence < 7; ++sequence) QVERIFY(append(*leader.log, batch(sequence)));
        TierCheckpoint remote = TieredLog::state_at(6);
        remote.producer_snapshot = leader.upload(4)->producer_snapshot;

        QVERIFY(leader.offload(6));
        leader.crash();
        QCOMPARE(recognized(leader), "2@1002 3@1003 4@1004 5@1005 6@1006");

        QVERIFY(leader.log->close());
        leader.log = leader.open({.clean = true});
        QCOMPARE(recognized(leader), "2@1002 3@1003 4@1004 5@1005 6@1006");

        QVERIFY(leader.log->truncate_to(Offset(6)));
        QCOMPARE(recognized(leader), "1@1001 2@1002 3@1003 4@1004 5@1005");

        QVERIFY(follower.complete(follower.fill(1).log->tiering().begin_restart(remote)));
        QCOMPARE(recognized(follower), "1@1001 2@1002 3@1003 4@1004 5@1005");
    }
    void a_corrupt_checkpoint_does_not_raise_the_log_start_offset() {
        TieredLog rig;
        QVERIFY(rig.fill().offload(4));
        auto bytes = rig.disk.content(rig.folder / tier_checkpoint_file);
        bytes.at(20) = Byte{1};
        rig.disk.put(rig.folder / tier_checkpoint_file, bytes);
        rig.crash();
        QCOMPARE(rig.described(), TieredLog::intact(4));
    }
    void a_deleted_checkpoint_does_not_raise_the_log_start_offset() {
        TieredLog rig;
        QVERIFY(rig.fill().offload(4));
        QVERIFY(rig.disk.remove(rig.folder / tier_checkpoint_file));
        rig.crash();
        QCOMPARE(rig.described(), TieredLog::intact(4));
    }
    void a_truncation_cancels_local_retention() {
        for (const bool committed : {false, true}) {
            TieredLog rig;
            QVERIFY(rig.fill().offload(2));

            const auto job = *rig.begin_offload(8);
            if (committed) job->run();
            QVERIFY(rig.log->truncate_to(Offset(5)));
            if (!committed) job->run();
            QVERIFY(!*rig.log->tiering().begin_local_retention(Offset(5)));

            rig.crash();
            QCOMPARE(rig.described(), TieredLog::intact(2, 5));
        }
    }
    void turning_tiering_off_cancels_local_retention() {
        TieredLog rig;
        const auto job = rig.fill().begin_offload(8);
        rig.log->set_config({});
        QVERIFY(rig.complete(job));
        rig.crash();
        QCOMPARE(rig.described(), TieredLog::intact(0));
    }
    void a_truncation_never_raises_the_log_start_offset() {
        TieredLog rig;
        QVERIFY(rig.fill().offload(6));
        QVERIFY(rig.log->truncate_to(Offset(6)));
        QCOMPARE(rig.described(), TieredLog::intact(6, 6));
        QVERIFY(rig.log->truncate_to(Offset(5)));
        rig.crash();
        QCOMPARE(rig.described(), "0 0 0 epochs producers ok");
    }
    void an_upload_has_the_state_at_the_end_of_its_segment() {
        for (const bool tiered_from_the_start : {true, false}) {
            TieredLog rig(tiered_from_the_start);
            const auto times = rig.fill().disk.content(rig.segment(2, ".timeindex"));
            QVERIFY(rig.disk.remove(rig.segment(2, ".timeindex")));
            QCOMPARE(rig.disk.exists(rig.segment(4, ".snapshot")), tiered_from_the_start);

            for (const int base : {0, 2, 6, 4})
                QCOMPARE(rig.upload(base)->producer_snapshot, TieredLog::producers_at(base + 2));

            const auto upload = rig.upload(2);
            QCOMPARE(upload->time_index, times);
            QCOMPARE(upload->transaction_index.size(), 34U);
            QCOMPARE(base::as_text(upload->leader_epochs), "0\n2\n0 0\n1 3\n");

            const auto closed = *rig.log->tiering().closed_segments(Offset(3));
            QCOMPARE(closed.size(), 3U);
            QCOMPARE(closed[0].max_timestamp, 1003);
            QVERIFY(closed[0].has_aborted_transactions);
            QVERIFY(!closed[1].has_aborted_transactions);

            QVERIFY(!rig.log->tiering().upload_job(Offset(8)));
        }
    }
    void an_upload_survives_retention_but_not_a_truncation() {
        TieredLog rig;
        const auto content = rig.fill().disk.content(rig.segment(0));
        const auto upload = rig.upload(0);
        const auto late = *rig.log->tiering().upload_job(Offset(2));

        QVERIFY(rig.offload(4));
        QVERIFY(!late());
        QVERIFY(!rig.disk.exists(rig.segment(2)));

        std::vector<Byte> bytes(upload->size);
        QVERIFY(upload->read(bytes, 0));
        QCOMPARE(bytes, content);

        QVERIFY(rig.log->truncate_to(Offset(7)));
        QVERIFY(!upload->read(bytes, 0));
    }
    void a_restart_from_remote_state_replaces_a_shorter_or_longer_log() {
        for (const int end : {4, 9}) {
            TieredLog rig;
            QVERIFY(rig.fill(end).offload(2));

            TierCheckpoint invalid = TieredLog::state_at(5);
            invalid.producer_snapshot.pop_back();
            QVERIFY(!rig.log->tiering().begin_restart(invalid));
            QCOMPARE(rig.described(), TieredLog::intact(2, end));

            QVERIFY(rig.complete(rig.log->tiering().begin_restart(TieredLog::state_at(5))));
            QCOMPARE(rig.log->last_stable_offset(Offset(5)), Offset(1));

            QVERIFY(append(*rig.log, TieredLog::batch_at(5), 1));
            QCOMPARE(rig.described(), TieredLog::intact(5, 6));

            rig.crash();
            QCOMPARE(rig.described(), TieredLog::intact(5, 6));
        }
    }
    void a_crash_at_any_step_of_a_restart_leaves_a_consistent_log() {
        for (const int end : {4, 9}) {
            for (std::uint64_t step = 1; step < 60; ++step) {
                TieredLog rig;
                QVERIFY(rig.fill(end).offload(2));
                QVERIFY(rig.log->flush_job().run());

                rig.disk.fail_operation(step, "crashed", true);
                const bool done = rig.complete(rig.log->tiering().begin_restart(TieredLog::state_at(7)));
                if (!done) QCOMPARE_LT(step, 59);

                rig.crash(step % 3 == 0);
                const QString found = rig.described();
                if (done || found.startsWith("0 7 ")) {
                    QCOMPARE(found, TieredLog::intact(7, 7));
                } else { // A prefix of the old log.
                    QVERIFY2((found.startsWith("0 2 ") || found.startsWith("0 0 0")) && found.endsWith("ok"),
                             qPrintable(found));
                }
            }
        }
    }
};

RIPARIUM_TEST(LogTieringTest)
#include "log_tiering_test.moc"
