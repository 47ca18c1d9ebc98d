#include "failure_rig.h"
#include "support/test_program.h"
#include "tiered_rig.h"

using namespace test;

namespace {

using LogSweep = FailureSweep<TieredLog>;

void fill_log(TieredLog& rig) {
    rig.config.index_interval_bytes = 1;
    rig.log->set_config(rig.config);
    rig.fill();
}

void fill_and_close(TieredLog& rig) {
    fill_log(rig);
    QVERIFY(rig.log->close());
}

/// Leaves a log whose closed segments have no open file and no usable index.
void fill_cold_log(TieredLog& rig) {
    fill_and_close(rig);
    for (const int base : {0, 2, 4, 6}) QVERIFY(rig.disk.remove(rig.segment(base, ".index")));
    rig.log = rig.open_clean();
}

Result<> reopen_log(TieredLog& rig, bool clean) {
    rig.log.reset();
    auto log = rig.try_open({.clean = clean});
    if (log) rig.log = std::move(*log);
    return status_of(log);
}

QString log_and_files(TieredLog& rig) {
    return state_of(*rig.log) + file_names(rig.disk);
}

} // namespace

class LogFailuresTest : public QObject {
    Q_OBJECT
private slots:
    void a_disk_error_during_a_clean_start_never_changes_the_log() {
        const LogSweep sweep{fill_and_close, [](TieredLog& rig) { return reopen_log(rig, true); },
                             [](TieredLog& rig) { return state_of(*rig.log); }, true};
        QCOMPARE(sweep.run(), "");
    }
    void a_disk_error_during_recovery_never_keeps_what_follows_a_torn_batch() {
        const auto tear = [](TieredLog& rig) {
            rig.fill(7);
            patch_file(rig.disk, rig.segment(4), 135, Byte{0xff});
            rig.disk.put(rig.segment(0, ".log.deleted"), {});
            rig.disk.put(rig.segment(7, ".snapshot"), TieredLog::producers_at(7));
        };
        QCOMPARE((LogSweep{tear, [](TieredLog& rig) { return reopen_log(rig, false); }, log_and_files}.run()),
                 "");
    }
    void a_disk_error_does_not_undo_local_retention_that_was_committed_before_a_crash() {
        const auto commit = [](TieredLog& rig) { (*rig.fill(3).begin_offload(2))->run(); };

        const auto after_power_loss = [](TieredLog& rig) {
            const QString state = state_of(*rig.log) + offsets_of_files(rig.disk, ".log");
            rig.crash(true);
            return state + state_of(*rig.log);
        };

        QCOMPARE(
            (LogSweep{commit, [](TieredLog& rig) { return reopen_log(rig, false); }, after_power_loss, true}
                 .run()),
            "");
    }
    void a_read_returns_the_batches_before_a_disk_error() {
        TieredLog rig;
        fill_cold_log(rig);

        std::set<std::int64_t> ends;
        for (std::uint64_t n = 1; n < 50; ++n) {
            rig.log = rig.open_clean();
            rig.disk.fail_operation(n, "injected", true);
            const auto read = rig.log->read(Offset(1), 1000, Offset(9), true);
            rig.disk.heal();

            if (!read) VERIFY_FAILS_WITH(read, "injected");
            if (read) ends.insert(read->next_offset.value);
        }

        QCOMPARE(ends, (std::set<std::int64_t>{2, 4, 6, 8, 9}));
    }
    void a_disk_error_never_changes_the_answer_of_a_timestamp_lookup() {
        for (const bool largest : {false, true}) {
            for (const int start : {6, 8}) {
                TimestampResult found;
                const auto look_up = [&](TieredLog& rig) {
                    rig.log->set_log_start_offset(Offset(start));
                    found = largest ? rig.log->max_timestamp(Offset(start + 1))
                                    : rig.log->find_by_timestamp(1000, Offset(9));
                    return status_of(found);
                };

                const auto answer = [&](TieredLog&) { return QString::number(found->value().offset.value); };
                QCOMPARE((LogSweep{fill_cold_log, look_up, answer, true}.run()), "");
            }
        }
    }
    void the_first_write_reports_every_disk_error() {
        const auto name_topic = [](TieredLog& rig) {
            rig.log = rig.open({.topic_id = *base::Uuid::parse("AAAAAAAAAAAAAAAAAAAABw")});
        };
        QCOMPARE((LogSweep{name_topic, [](TieredLog& rig) { return replicate(*rig.log, 5); }}.run()), "");
    }
    void a_roll_reports_every_disk_error() {
        const auto preallocate = [](TieredLog& rig) {
            rig.config.preallocate = true;
            rig.log->set_config(rig.config);
            rig.fill(4);
        };
        QCOMPARE(
            (LogSweep{preallocate, [](TieredLog& rig) { return append(*rig.log, TieredLog::batch_at(4), 2); }}
                 .run()),
            "");
    }
    void a_close_that_succeeds_despite_a_disk_error_is_durable() {
        for (const bool staged : {false, true}) {
            const auto prepare = [&](TieredLog& rig) {
                rig.fill(3).log->set_log_start_offset(Offset(1));
                rig.log->release_files();
                if (staged) stage(*rig.log, TieredLog::batch_at(3));
            };

            const auto durable_files = [](TieredLog& rig) {
                rig.disk.power_cut();
                QString all;
                for (const path& name : rig.disk.files())
                    all += QString(" %1").arg(base::crc32c(rig.disk.content(name)));
                return all;
            };

            QCOMPARE(
                (LogSweep{prepare, [](TieredLog& rig) { return rig.log->close(); }, durable_files}.run()),
                "");
        }
    }
    void a_truncation_reports_disk_errors() {
        for (const int offset : {0, 3}) {
            const auto prepare = [](TieredLog& rig) {
                QVERIFY(rig.fill(5).offload(2));
                QVERIFY(rig.log->close());
                rig.log = rig.open_clean();
            };
            QCOMPARE((LogSweep{prepare, [&](TieredLog& rig) { return rig.log->truncate_to(Offset(offset)); },
                               log_and_files}
                          .run()),
                     "");
        }
    }
    void a_truncation_into_a_gap_reports_disk_errors() {
        const auto prepare = [](TieredLog& rig) {
            QVERIFY(replicate(*rig.log, 0));
            QVERIFY(replicate(*rig.log, 5));
        };
        QCOMPARE(
            (LogSweep{prepare, [](TieredLog& rig) { return rig.log->truncate_to(Offset(3)); }, log_and_files}
                 .run()),
            "");
    }
    void retention_reports_disk_errors() {
        for (const bool local : {false, true}) {
            const auto prepare = [&](TieredLog& rig) {
                QVERIFY(rig.fill(5).offload(2));
                QVERIFY(rig.log->close());
                QVERIFY(rig.disk.remove(rig.segment(2, ".index")));

                rig.config.remote_copy_disabled = !local;
                rig.config.local_retention_ms = 0;
                rig.log = rig.open_clean();
            };

            const auto expire = [&](TieredLog& rig) {
                return local ? status_of(rig.begin_offload(4))
                             : status_of(rig.log->apply_retention(Offset(5)));
            };
            QCOMPARE((LogSweep{prepare, expire, log_and_files}.run()), "");
        }
    }
    void a_disk_error_never_changes_an_upload() {
        const auto prepare = [](TieredLog& rig) {
            fill_cold_log(rig);
            for (const int offset : {2, 4}) rig.disk.put(rig.segment(offset, ".snapshot"), {1});
        };

        std::vector<Byte> sent;
        const auto send = [&](TieredLog& rig) -> Result<> {
            if (const auto listed = rig.log->tiering().closed_segments(Offset(2), 1); !listed)
                return listed.error();
            const auto upload = rig.upload(2);
            if (!upload) return upload.error();

            sent.assign(upload->size, 0);
            for (const auto& part : {upload->time_index, upload->producer_snapshot})
                sent.insert(sent.end(), part.begin(), part.end());
            return upload->read({sent.data(), upload->size}, 0);
        };

        QCOMPARE(
            (LogSweep{prepare, send, [&](TieredLog&) { return QString::number(base::crc32c(sent)); }, true}
                 .run()),
            "");
    }
    void a_failed_log_keeps_its_first_error_and_refuses_all_changes() {
        TieredLog rig;
        rig.config.flush_messages = 1;
        fill_log(rig);

        rig.disk.fail_operation(1, "first", true);
        QVERIFY(!append(*rig.log, TieredLog::batch_at(9), 2));
        rig.disk.fail_operation(1, "second");
        QVERIFY(!rig.log->flush_if_due());

        VERIFY_FAILS_WITH(append(*rig.log, TieredLog::batch_at(9), 2), "first");
        QVERIFY(!rig.begin_offload(4).value());
        VERIFY_FAILS_WITH(rig.log->tiering().begin_restart(TieredLog::state_at(12)), "first");
        VERIFY_FAILS_WITH(rig.log->close(), "first");
    }
    void a_failed_write_leaves_no_trace_in_later_snapshots() {
        TieredLog rig;
        rig.fill(1);

        for (const int offset : {5, 6}) stage(*rig.log, TieredLog::batch_at(offset));
        rig.disk.fail_operation(1);
        QVERIFY(!rig.log->write_staged());

        QVERIFY(append(*rig.log, TieredLog::batch_at(1)));
        rig.config.local_retention_ms = 0;
        rig.log->set_config(rig.config);
        QVERIFY(rig.begin_offload(0));
        QCOMPARE(rig.upload(0).value().producer_snapshot, TieredLog::producers_at(2));
    }
    void a_flush_that_began_before_a_truncation_does_not_cover_later_batches() {
        TieredLog rig;
        const FlushJob job = rig.fill().log->flush_job();
        QVERIFY(job.run());
        QVERIFY(rig.log->truncate_to(Offset(5)));
        QVERIFY(append(*rig.log, TieredLog::batch_at(5), 3));
        rig.log->flushed(job.mark);
        QCOMPARE(rig.log->recovery_point(), Offset(0));
    }
    void a_flush_succeeds_if_the_partition_was_deleted_meanwhile() {
        TieredLog rig;
        const FlushJob job = rig.fill(1).log->flush_job();
        QVERIFY(remove_tree(rig.disk, rig.folder));
        rig.disk.fail_operation(
            4, "no such folder"); // After the segment's sync and the opens of two other files.
        QVERIFY(job.run());
    }
    void a_damaged_header_ends_a_read_and_is_never_served() {
        // The fields are the base offset, the magic byte, the last offset delta and the record count.
        for (const auto& [at, value] : {std::pair(4U, 0), {16U, 0}, {23U, -1}, {57U, -1}}) {
            TieredLog rig;
            fill_and_close(rig);
            patch_file(rig.disk, rig.segment(4), 69 + at, value);
            QCOMPARE(rig.open_clean()->read(Offset(4), 138, Offset(6), true).value().bytes(), 69U);
        }
    }
    void a_segment_that_shrank_is_neither_served_nor_uploaded() {
        TieredLog rig(false);
        const auto upload = rig.fill().upload(0);
        for (const int base : {0, 2})
            QVERIFY((*rig.disk.open(rig.segment(base), OpenMode::read_write))->truncate(65));
        std::vector<Byte> bytes(upload->size);
        VERIFY_FAILS_WITH(upload->read(bytes, 0), "at byte 65");
        VERIFY_FAILS_WITH(rig.upload(2), "at byte 69");
        VERIFY_FAILS_WITH(rig.log->read(Offset(0), 1000, Offset(9), true), "at byte 0");
    }
    void a_clean_start_still_checks_the_headers_of_the_active_segment() {
        struct Damage {
            std::size_t at;
            int value, end, interval = 1;
        };

        for (const auto& [at, value, end, interval] : {Damage{4, 5, 4},
                                                       {16, 0, 4},
                                                       {73, 3, 5},
                                                       {85, 0, 5},
                                                       {126, -1, 5},
                                                       {77, 999, 5, 4096},
                                                       {73, 6, 5, 4096}}) {
            TieredLog rig;
            rig.config.index_interval_bytes = interval;
            rig.log->set_config(rig.config);
            QVERIFY(rig.fill(6).log->close());

            patch_file(rig.disk, rig.segment(4), at, value);
            QVERIFY(reopen_log(rig, true));
            QCOMPARE(rig.described(), TieredLog::intact(0, end));
        }
    }
    void damaged_transaction_indexes_are_rebuilt() {
        TieredLog rig;
        rig.fill(4);
        for (const int offset : {2, 3, 4}) QVERIFY(append(*rig.log, TieredLog::batch_at(offset), 1));
        QVERIFY(rig.log->close());

        const auto index = rig.disk.content(rig.segment(2, ".txnindex"));
        rig.disk.put(rig.segment(2, ".txnindex"), {});
        rig.disk.put(rig.segment(4, ".txnindex"), {1});

        QCOMPARE(rig.open_clean()->aborted().entries(), rig.log->aborted().entries());
        QCOMPARE(rig.disk.content(rig.segment(2, ".txnindex")), index);
    }
    void retention_deletes_an_active_segment_whose_aborts_cannot_be_saved() {
        TieredLog rig(false);
        rig.fill(4);
        rig.config.retention_bytes = 0;
        rig.log->set_config(rig.config);

        LoggedLines warnings;
        rig.disk.fail_operation(1);
        QVERIFY(rig.log->apply_retention(Offset(4)));
        QCOMPARE(warnings.count, 1);
        QCOMPARE(rig.log->log_start_offset(), Offset(4));
    }
    void an_index_that_points_past_a_batch_does_not_hide_it() {
        TieredLog rig;
        fill_and_close(rig);
        patch_file(rig.disk, rig.segment(4, ".index"), 0, 0);
        QCOMPARE(state_of(*rig.open_clean()), state_of(*TieredLog().fill().log));
    }
    void a_segment_reports_the_errors_of_its_file() {
        TieredLog rig;
        rig.fill(2);

        for (const std::uint64_t n : {1U, 2U}) {
            rig.disk.fail_operation(n);
            QVERIFY(!Segment(rig.disk, rig.folder, Offset(0), 138, 0).truncate(69));
            rig.disk.fail_operation(n);
            QVERIFY(!Segment(rig.disk, rig.folder, Offset(0), 138, 0).header_at(69));
        }

        QVERIFY(!Segment(rig.disk, rig.folder, Offset(0), 138, 0).header_at(70));
    }
};

RIPARIUM_TEST(LogFailuresTest)
#include "log_failures_test.moc"
