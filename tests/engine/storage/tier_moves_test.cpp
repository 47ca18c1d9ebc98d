#include "failure_rig.h"
#include "support/test_program.h"
#include "tiered_rig.h"

using namespace test;

class TierMovesTest : public QObject {
    Q_OBJECT
private slots:
    void a_move_of_the_local_start_reports_every_disk_error() {
        for (const int start : {3, 7}) {
            TierCheckpoint state = TieredLog::state_at(start);

            const auto restart = [&](TieredLog& rig) {
                const auto job = rig.log->tiering().begin_restart(state);
                if (!job) return status_of(job);

                (*job)->run();
                if (file_names(rig.disk).contains(".tmp"))
                    QTest::qFail("a temporary file is left", __FILE__, __LINE__);
                return status_of(rig.log->tiering().finish());
            };

            const auto prepare = [](TieredLog& rig) {
                put_text(rig.fill(3).disk, rig.folder / tier_marker_file, "");
            };

            QCOMPARE((FailureSweep<TieredLog>{prepare, restart}.run()), "");
        }
    }
    void a_cancelled_restart_keeps_the_old_log_or_fails_it() {
        for (const int local_start : {0, 2}) {
            for (const std::string_view when : {"before the job", "after the job", "on a failing disk"}) {
                TieredLog rig;
                rig.fill(5).offload(local_start);
                QVERIFY(rig.log->flush_job().run());

                const auto job = rig.log->tiering().begin_restart(TieredLog::state_at(7)).value();
                if (when != "before the job") job->run();
                if (when != "after the job") rig.disk.fail_operation(1);
                rig.log->tiering().cancel_restart();
                QCOMPARE(operations_of(rig.disk, [&] { job->run(); }), 0);
                QCOMPARE(rig.log->failure().has_value(), when == "on a failing disk");

                if (rig.log->failure()) continue;
                rig.crash(true);
                QCOMPARE(rig.described(), TieredLog::intact(local_start, 5));
            }
        }
    }
    void a_job_that_is_cancelled_while_it_runs_leaves_no_file() {
        LogFixture rig;
        QVERIFY(rig.disk.make_folder(rig.folder));
        TierCheckpointJob job(rig.disk, rig.folder, {}, [&job] {
            job.cancel();
            return std::vector<Byte>();
        });

        job.run();
        QVERIFY(!job.result());
        VERIFY_EMPTY(rig.disk.files());
    }
    void local_retention_runs_one_job_which_ends_with_the_log() {
        TieredLog rig;
        const auto upload = rig.fill().log->tiering().upload_job(Offset(0)).value();
        const auto job = rig.begin_offload(2).value();

        rig.log->tiering().cancel_restart();
        QVERIFY(!rig.begin_offload(4).value());
        QVERIFY(!job->cancelled());

        rig.log.reset();
        QVERIFY(job->cancelled());
        QVERIFY(!upload());

        QVERIFY(!TieredLog(false).fill().offload(4));
    }
    void the_active_segment_rolls_only_if_it_expired_and_all_others_are_copied() {
        for (const auto& [bytes, copied] : {std::pair(1, 2), {0, 2}, {0, 4}}) {
            TieredLog rig;
            rig.fill(5).log->tiering().set_deletable_below(Offset(copied));
            rig.config.local_retention_bytes = bytes;
            rig.log->set_config(rig.config);

            QVERIFY(rig.complete(rig.log->tiering().begin_local_retention(Offset(5))));
            QVERIFY(rig.log->apply_retention(Offset(5)));
            QVERIFY(rig.log->has_remote_part());
            QCOMPARE(offsets_of_files(rig.disk, ".log"), copied == 4 ? "4 5" : "2 4");
        }
    }
    void a_restart_needs_a_valid_start_and_epochs_and_saves_them() {
        TieredLog rig;
        TierCheckpoint negative = TieredLog::state_at(7), no_epochs = negative;
        negative.log_start = Offset(-1);
        no_epochs.epochs.clear();

        LogTiering& tiering = rig.fill(2).log->tiering();
        QVERIFY(!tiering.begin_restart(negative));
        QVERIFY(!tiering.begin_restart(no_epochs));

        QVERIFY(rig.complete(tiering.begin_restart(TieredLog::state_at(7))));
        QVERIFY(rig.log->close());
        QCOMPARE(base::as_text(rig.disk.content(rig.folder / "leader-epoch-checkpoint")),
                 "0\n3\n0 0\n1 3\n2 6\n");
    }
    void the_local_epoch_checkpoint_is_trusted_only_from_the_local_start_on() {
        for (const char* text : {"0\n1\n2 6\n", "0\n2\n2 4\n3 6\n"}) {
            TieredLog rig;
            QVERIFY(rig.fill().offload(6));
            QVERIFY(rig.log->close());
            put_text(rig.disk, rig.folder / "leader-epoch-checkpoint", text);

            const auto log = rig.open_clean();
            QCOMPARE(log->epoch_of(Offset(5)).value, 1);
            QCOMPARE_GT(log->epoch_of(Offset(6)).value, 1);
        }
    }
    void a_start_syncs_the_checkpoint_before_it_removes_offloaded_segments() {
        TieredLog rig;
        QVERIFY(rig.fill().log->flush_job().run());
        rig.disk.put(rig.folder / tier_marker_file, {});
        const path checkpoint = rig.folder / tier_checkpoint_file;
        QVERIFY(write_new_file(rig.disk, checkpoint, TieredLog::state_at(4).encode()));

        rig.disk.fail_operation(4); // After the listing, and the open and read of the checkpoint.
        QVERIFY(!rig.open());
        QVERIFY(rig.disk.exists(rig.segment(0)));

        QVERIFY(rig.open());
        rig.disk.power_cut();
        QVERIFY(rig.disk.exists(checkpoint));
    }
    void an_upload_starts_from_the_nearest_producer_state() {
        TieredLog rig;
        QVERIFY(rig.fill().offload(2));
        for (const int offset : {2, 4}) QVERIFY(rig.disk.remove(rig.segment(offset, ".snapshot")));
        QCOMPARE(rig.upload(2)->producer_snapshot, TieredLog::producers_at(4));
        for (const int base : {2, 4, 6}) rig.disk.put(rig.segment(base), {}); // A replay would fail now.
        for (const int base : {6, 4, 2})
            QCOMPARE(rig.upload(base).value().producer_snapshot, TieredLog::producers_at(base + 2));
        QVERIFY(!rig.log->tiering().upload_job(Offset(3)));
    }
    void an_abort_is_listed_with_the_segment_of_its_marker() {
        TieredLog rig;
        for (int offset = 1; offset < 8; ++offset) QVERIFY(append(*rig.log, TieredLog::batch_at(offset)));
        const auto closed = rig.log->tiering().closed_segments(Offset(0)).value();
        for (const std::size_t i : {0U, 1U, 2U}) QCOMPARE(closed.at(i).has_aborted_transactions, i == 1);
    }
    void local_retention_removes_the_snapshots_inside_deleted_segments() {
        TieredLog rig;
        rig.fill(5).disk.put(rig.segment(1, ".snapshot"), TieredLog::producers_at(1));
        rig.log = rig.open();
        QVERIFY(rig.offload(2));
        QCOMPARE(offsets_of_files(rig.disk, ".snapshot"), "2 4");
    }
    void a_log_fails_if_it_cannot_delete_what_its_checkpoint_has_offloaded() {
        TieredLog rig;
        rig.fill().begin_offload(2).value()->run();
        rig.disk.fail_operation(1, "injected", true);
        QVERIFY(!rig.log->tiering().finish());
        QVERIFY(rig.log->failure());
    }
};

RIPARIUM_TEST(TierMovesTest)
#include "tier_moves_test.moc"
