#include "failure_rig.h"
#include "support/test_program.h"
#include "tiered_rig.h"

using namespace test;

namespace {

QByteArray saved_epochs(const LogFixture& rig) {
    const auto bytes = rig.disk.content(rig.folder / "leader-epoch-checkpoint");
    return QByteArray::fromStdString(std::string(base::as_text(bytes))).mid(4).trimmed().replace('\n', ',');
}

} // namespace

class LogCheckpointsTest : public QObject {
    Q_OBJECT
private slots:
    void the_epoch_checkpoint_follows_every_change_of_the_epochs() {
        TieredLog rig(false);
        Log& log = *rig.fill(4).log;

        log.begin_epoch(LeaderEpoch(2));
        QVERIFY(append(log, TieredLog::batch_at(4), 2));
        QCOMPARE(saved_epochs(rig), "0 0,1 3,2 4");

        log.begin_epoch(LeaderEpoch(3));
        QVERIFY(log.truncate_to(Offset(9)));
        QCOMPARE(log.latest_epoch().value, 2);
        QCOMPARE(log.log_end_offset().value, 5);

        rig.disk.fail_operation(4); // After the checkpoint is replaced.
        QVERIFY(!append(log, TieredLog::batch_at(5), 4));
        QVERIFY(append(log, TieredLog::batch_at(5), 2));
        QCOMPARE(saved_epochs(rig), "0 0,1 3,2 4");

        QVERIFY(log.truncate_to(Offset(4)));
        QCOMPARE(saved_epochs(rig), "0 0,1 3");

        log.set_log_start_offset(Offset(3));
        QVERIFY(log.close());
        QCOMPARE(saved_epochs(rig), "1 3");
    }
    void recovery_repairs_the_epoch_checkpoint() {
        for (const auto& [text, start] :
             {std::pair("", 0), {"0\n3\n0 0\n1 3\n2 5\n", 0}, {"0\n2\n0 0\n1 3\n", 3}}) {
            TieredLog rig;
            put_text(rig.fill(5).disk, rig.folder / "leader-epoch-checkpoint", text);
            QVERIFY(rig.open({.log_start_offset = Offset(start)})->close());
            QCOMPARE(saved_epochs(rig), start == 0 ? "0 0,1 3" : "1 3");
        }
    }
    void a_folder_job_prepares_everything_for_the_first_write() {
        TieredLog rig;
        Log& log = *rig.log;

        const Error full(kafka::ErrorCode::kafka_storage_error, "full");
        log.on_folder_created(full);
        VERIFY_FAILS_WITH(append(log, batch_of(1, "x", 1)), "full");

        QVERIFY(log.wants_folder());
        QVERIFY(log.folder_job()());
        QCOMPARE(rig.disk.files().size(), 1);

        stage(log, batch_of(1, "x", 1), 3);
        log.on_folder_created(log.folder_job(LeaderEpoch(4))());
        QVERIFY(log.flush_job().run());
        QCOMPARE(operations_of(rig.disk, [&] { QVERIFY(log.write_staged()); }), 1);

        rig.disk.power_cut();
        QCOMPARE(saved_epochs(rig), "3 0");
    }
    void a_flushed_append_costs_one_write_and_one_sync() {
        LogFixture rig;
        const auto log = rig.open();
        QVERIFY(replicate(*log, 1));
        log->flushed(log->flush_mark());
        QVERIFY(!log->flush_job().run);

        rig.disk.fail_operation(1);
        QVERIFY(!replicate(*log, 2));

        QCOMPARE(operations_of(rig.disk,
                               [&] {
                                   log->begin_epoch(LeaderEpoch(0));
                                   QVERIFY(log->truncate_to(Offset(2)));
                                   QVERIFY(replicate(*log, 3));
                                   QVERIFY(log->flush_job().run());
                                   log->release_files();
                               }),
                 2);
    }
    void an_unchanged_log_writes_nothing_between_clean_shutdowns() {
        for (const int end : {5, 4}) {
            TieredLog rig(false);
            QVERIFY(rig.fill(5).log->truncate_to(Offset(end)));
            QVERIFY(rig.log->close());

            const auto writes = rig.disk.writes();
            LoggedLines lines(base::log::Level::info);

            const auto log = rig.open_clean();
            QVERIFY(!log->recovery().scanned);
            QVERIFY(!log->flush_job().run);
            QVERIFY(log->close());
            QCOMPARE(rig.disk.writes(), writes);
            QCOMPARE(lines.count, 0);
        }

        TieredLog unwritten;
        QVERIFY(unwritten.log->truncate_fully_and_start_at(Offset(5)));
        QVERIFY(unwritten.log->close());
        QCOMPARE(unwritten.disk.operations(), 0U);
    }
    void what_recovery_finds_after_a_process_crash_is_synced_by_the_next_flush() {
        for (const bool clean : {false, true}) {
            TieredLog rig;
            rig.fill(5);

            rig.log = rig.open({.clean = clean}); // The active segment has no index, so it is scanned.
            QVERIFY(rig.log->recovery().scanned);
            QCOMPARE(rig.log->recovery_point(), Offset(0));

            QVERIFY(rig.log->flush_job().run());
            QCOMPARE(offsets_of_files(rig.disk, ".index"), "0 2");

            rig.crash(true);
            QCOMPARE(rig.log->log_end_offset(), Offset(5));
        }
    }
    void recovery_trusts_exactly_the_batches_below_the_recovery_point() {
        struct Damage {
            std::size_t at;
            int value, recovery_point, end;
        };

        // The CRCs of offsets 4 and 5, then the base offset and the leader epoch of offset 5.
        for (const Damage& one : {Damage{17, 0, 4, 4},
                                  {17, 0, 5, 6},
                                  {86, 0, 5, 5},
                                  {73, 7, 7, 8},
                                  {73, 7, 6, 5},
                                  {81, 0, 5, 5}}) {
            TieredLog rig;
            patch_file(rig.fill(6).disk, rig.segment(4), one.at, one.value);

            const auto writes = rig.disk.writes();
            LoggedLines lines(base::log::Level::info);
            QCOMPARE(rig.open({.recovery_point = Offset(one.recovery_point)})->log_end_offset().value,
                     one.end);
            QCOMPARE(lines.count, one.end < 6 ? 1 : 0);
            QCOMPARE(rig.disk.writes(), writes);
        }
    }
    void recovery_removes_temporary_files_and_the_segments_after_invalid_bytes() {
        TieredLog rig;
        auto bytes = rig.fill().disk.content(rig.segment(2));
        bytes.push_back(0);
        rig.disk.put(rig.segment(2), bytes);
        rig.disk.put(rig.segment(0, ".index.tmp"), {});

        QCOMPARE(rig.open({.recovery_point = Offset(2)})->log_end_offset().value, 4);
        QCOMPARE(offsets_of_files(rig.disk, ".index"), "0");
        VERIFY_NOT_CONTAINS(file_names(rig.disk), ".tmp");
        VERIFY_NOT_CONTAINS(file_names(rig.disk), ".deleted");
    }
    void a_log_that_ends_below_its_start_offset_is_reset() {
        for (const int start : {5, 6}) {
            TieredLog rig;
            const auto log = rig.fill(5).open({.log_start_offset = Offset(start)});
            QCOMPARE(log->log_end_offset().value, start);
            QCOMPARE(log->producers().empty(), start > 5);
            QCOMPARE(offsets_of_files(rig.disk, ".log"), start > 5 ? "6" : "0 2 4");
        }
    }
    void a_truncation_leaves_nothing_of_the_removed_batches() {
        for (const int end : {3, 0}) {
            TieredLog rig(false);
            const auto cache = std::make_shared<TailCache>();
            rig.log = rig.open({.cache = cache});
            const auto upload = rig.fill().log->tiering().upload_job(Offset(2)).value();

            QVERIFY(rig.log->truncate_to(Offset(end)));
            VERIFY_FAILS_WITH(upload(), "truncated");
            QCOMPARE(cache->bytes(), 0);
            VERIFY_NOT_CONTAINS(file_names(rig.disk), ".deleted");

            QCOMPARE(offsets_of_files(rig.disk, ".log"), end > 0 ? "0 2" : "0");
            QCOMPARE(offsets_of_files(rig.disk, ".txnindex"), "");
            QCOMPARE(state_of(*rig.log), state_of(*TieredLog().fill(end).log));
        }
    }
    void a_log_can_be_truncated_twice_inside_one_gap() {
        TieredLog rig;
        QVERIFY(replicate(*rig.log, 0));
        QVERIFY(replicate(*rig.log, 9));
        for (const int end : {7, 5}) {
            QVERIFY(rig.log->truncate_to(Offset(end)));
            QCOMPARE(rig.log->log_end_offset().value, end);
            QCOMPARE(rig.log->size(), 69);
        }
    }
    void a_snapshot_from_kafka_is_completed_from_the_log() {
        LogFixture rig{.config = {.index_interval_bytes = 1}};
        const auto log = rig.open();
        for (int i = 0; i < 3; ++i) {
            QVERIFY(append(*log,
                           batch_of(1, "x", 1, {.producer_id = 7, .producer_epoch = 0, .base_sequence = i})));
        }
        QVERIFY(log->close());

        ProducerState last_only;
        last_only.record(*records::parse_header(batches(*log, Offset(2)).at(0)), 0);
        rig.disk.put(rig.segment(3, ".snapshot"), last_only.encode_snapshot());

        const auto reopened = rig.open({.clean = true});
        QVERIFY(!reopened->recovery().scanned);
        QCOMPARE(state_of(*reopened), state_of(*log));
    }
    void a_replay_from_inside_a_segment_applies_each_batch_once() {
        TieredLog rig(false);
        QVERIFY(rig.fill(1).log->close());
        rig.log = rig.open_clean();
        for (const int offset : {1, 2}) QVERIFY(append(*rig.log, TieredLog::batch_at(offset)));
        QCOMPARE(rig.upload(0)->producer_snapshot, TieredLog::producers_at(2));
        QCOMPARE(state_of(*rig.open({.recovery_point = Offset(3)})), state_of(*rig.log));
    }
    void an_empty_time_index_is_not_trusted() {
        TieredLog rig;
        QVERIFY(rig.fill().log->close());
        rig.disk.put(rig.segment(0, ".timeindex"), {});
        QCOMPARE(rig.open_clean()->find_by_timestamp(1001, Offset(9))->value().offset.value, 1);
    }
    void a_flush_makes_a_replaced_epoch_checkpoint_durable() {
        TieredLog rig;
        QVERIFY(rig.fill(3).log->flush_job().run());
        QVERIFY(append(*rig.log, TieredLog::batch_at(3), 1));
        QVERIFY(rig.log->flush_job().run());
        rig.disk.power_cut();
        QCOMPARE(saved_epochs(rig), "0 0,1 3");
    }
    void a_segment_that_is_created_after_a_failed_roll_is_synced_with_its_first_batch() {
        for (std::uint64_t n = 1; n < 16; ++n) {
            TieredLog rig(false);
            rig.fill(2).disk.fail_operation(n);
            if (append(*rig.log, TieredLog::batch_at(2))) continue;

            const FlushJob job = rig.log->flush_job();
            QVERIFY(job.run());
            rig.log->flushed(job.mark);

            QVERIFY(append(*rig.log, TieredLog::batch_at(2)));
            QVERIFY(rig.log->flush_job().run());

            rig.crash(true);
            QCOMPARE(rig.log->log_end_offset().value, 3);
        }
    }
    void a_clean_start_rebuilds_a_missing_epoch_checkpoint_and_missing_snapshots() {
        const auto prepare = [](TieredLog& rig) {
            QVERIFY(rig.fill(5).log->close());
            for (const int offset : {2, 4, 5}) QVERIFY(rig.disk.remove(rig.segment(offset, ".snapshot")));
        };

        const auto start = [](TieredLog& rig) {
            auto log = rig.try_open({.clean = true});
            if (log) rig.log = std::move(*log);
            return status_of(log);
        };

        QCOMPARE((FailureSweep<TieredLog>{prepare, start, &TieredLog::described}.run()), "");

        TieredLog rig;
        prepare(rig);
        QVERIFY(rig.disk.remove(rig.folder / "leader-epoch-checkpoint"));
        QVERIFY(start(rig));
        QCOMPARE(rig.described(), TieredLog::intact(0, 5));
    }
};

RIPARIUM_TEST(LogCheckpointsTest)
#include "log_checkpoints_test.moc"
