#include "compaction_rig.h"
#include "failure_rig.h"
#include "support/test_program.h"
#include "tiered_rig.h"

using namespace test;

namespace {

/// A compacted log with one batch per segment, whose segments compaction merges.
struct KeyedLog : CompactionFixture {
    std::unique_ptr<Log> log = open();

    /// Appends the batches, and one more for the active segment.
    void write(const base::Buffers& all) {
        log->set_config({.segment_bytes = 1});
        for (const base::Buffer& one : all) QVERIFY(append(*log, one));
        QVERIFY(append(*log, batch_with({{fmt::format("{}", log->next_offset().value), "v"}})));
        log->set_config(config);
    }
    /// Writes one batch for each character, which is its key.
    void write_keys(std::string_view keys) {
        base::Buffers all;
        for (const char key : keys) all.push_back(batch_with({{{key}, "v"}}));
        write(all);
    }
    std::optional<CompactionPlan> plan() { return log->compaction_plan(log->log_end_offset()).value(); }
    /// Each batch as "offset:records", with "h" if it has a delete horizon.
    QString layout() {
        QStringList all;
        for (const auto& header : headers(*log)) {
            all << QString("%1:%2%3")
                       .arg(header.base_offset)
                       .arg(header.record_count)
                       .arg(header.delete_horizon() ? "h" : "");
        }
        return all.join(' ');
    }
    QString compacted(Compaction::Options options = {}) {
        return compact(*log, options) ? layout() : "failed";
    }
    /// Makes the log dirty, and compacts it once delete.retention.ms has passed.
    QString compacted_next_day() {
        clock.set_wall(clock.wall_ms() + day);
        write({});
        return compacted();
    }
    /// Writes the first `.cleaned` segment without swapping it in.
    CleanedSegment clean(const CompactionPlan& planned) {
        return Compaction(disk, planned, clock.wall_ms(), {}).step(1U << 30U).value().value();
    }
};

records::BatchOptions by_producer(std::int64_t id, bool transactional = true) {
    return {.transactional = transactional, .producer_id = id, .producer_epoch = 0, .base_sequence = 0};
}

} // namespace

class CompactionRulesTest : public QObject {
    Q_OBJECT
private slots:
    void null_keys_are_removed_but_empty_keys_and_values_are_ordinary() {
        KeyedLog rig;
        rig.write({batch_with({{"", "old"}}), batch_with({{"", ""}}), batch_of(1, "no key", 1),
                   batch_with({{"a", {}}, {"b", ""}})});
        QCOMPARE(rig.compacted(), "1:1 3:2h 5:1");
        QCOMPARE(rig.compacted_next_day(), "1:1 3:1h 5:1 6:1");
    }
    void tombstones_stay_while_a_replica_is_out_of_sync() {
        KeyedLog rig;
        rig.config.delete_retention_ms = 0;
        rig.write({batch_with({{"a", {}}})});
        QCOMPARE(rig.compacted(), "0:1h 1:1");

        rig.write({});
        CompactionPlan plan = rig.plan().value();
        plan.isr_incomplete = true;
        QVERIFY(rig.log->swap_in(rig.clean(plan)));
        QCOMPARE(rig.layout(), "0:1h 1:1 2:1");

        QCOMPARE(rig.compacted(), "1:1 2:1");
    }
    void tombstones_age_from_the_restore_of_a_snapshot() {
        KeyedLog rig;
        rig.write({batch_with({{"a", {}}})});
        QCOMPARE(rig.compacted(), "0:1h 1:1");

        rig.clock.set_wall(rig.clock.wall_ms() + 30 * day);
        rig.write({});
        CompactionPlan plan = rig.plan().value();
        plan.config.restored_ms = rig.clock.wall_ms();
        QVERIFY(rig.log->swap_in(rig.clean(plan)));
        QCOMPARE(rig.layout(), "0:1h 1:1 2:1");

        QCOMPARE(rig.compacted(), "1:1 2:1");
    }
    void a_rewritten_batch_keeps_its_timestamps_and_their_type() {
        KeyedLog rig;
        rig.write({batch_with({{"a", "v", 10}, {"a", "v", 20}}),
                   batch_with({{"b", "v"}, {"b", "v"}}, {.log_append_time = 30}),
                   batch_with({{"c", "v", 40}}), batch_of(1, "no key", 50)});
        QCOMPARE(rig.compacted(), "0:1 2:1 4:1 5:0 6:1");

        const auto all = headers(*rig.log);
        QVERIFY(!all[0].log_append_time());
        QCOMPARE(all[0].base_timestamp, 10);
        QVERIFY(all[1].log_append_time());

        QVERIFY(rig.disk.remove(rig.segment(0, ".index")));
        for (const auto& log : {std::move(rig.log), rig.open_clean()})
            QCOMPARE(log->max_timestamp(Offset(6))->value().timestamp, 40);
    }
    void an_abort_removes_only_its_own_transaction() {
        KeyedLog rig;
        const auto end = [](bool commit) { return records::build_marker({commit, 0}, 7, 0, 1); };
        const auto put = [](const char* key, bool transactional = true) {
            return batch_with({{key, "v"}}, by_producer(7, transactional));
        };
        rig.write(
            {put("a"), end(true), put("a"), end(false), put("b"), end(true), put("c", false), end(true)});
        QCOMPARE(rig.compacted(), "0:1 1:1 3:1 4:1 5:1 6:1 7:1h 8:1");
    }
    void the_marker_that_fenced_a_producer_is_kept_until_the_producer_expires() {
        KeyedLog rig;
        rig.write({records::build_marker({}, 7, 0, 1), records::build_marker({}, 7, 1, 1)});
        QCOMPARE(rig.compacted(), "0:1h 1:1h 2:1");
        QCOMPARE(rig.compacted_next_day(), "1:0 2:1 3:1");
        rig.log->expire_producers(0);
        QCOMPARE(rig.compacted_next_day(), "2:1 3:1 4:1");
    }
    void each_round_with_a_full_offset_map_continues_where_the_last_one_ended() {
        KeyedLog rig;
        rig.write_keys("aabbac");

        for (const int cleaned_to : {2, 4, 5, 6}) {
            const auto stats = rig.compact(*rig.log, {.map_bytes = 48}); // Room for one key.
            if (cleaned_to <= 2) QCOMPARE(stats.value().records_before, 2);
            QCOMPARE(rig.log->cleaned_to().value, cleaned_to);
            QVERIFY(rig.disk.exists(rig.segment(cleaned_to)));
        }
        QCOMPARE(rig.layout(), "3:1 4:1 5:1 6:1");

        rig.write({});
        QCOMPARE(rig.compact(*rig.log)->bytes_read, 5U * 70); // Only the dirty batch is read twice.
    }
    void records_outside_the_mapped_range_neither_use_the_map_nor_are_removed() {
        KeyedLog rig;
        for (const auto& one : {batch_with({{"a", "v"}, {"b", "v"}}), batch_with({{"b", "v"}}),
                                batch_with({{"c", "v"}, {"b", "v"}}), batch_of(1, "no key", 1)})
            QVERIFY(append(*rig.log, one));
        rig.write({});
        rig.log->set_log_start_offset(Offset(1));
        QCOMPARE(rig.compacted({.map_bytes = 48}), "0:1 2:1 3:2 5:1 6:1");
    }
    void segments_are_merged_up_to_segment_bytes_and_31_bits_of_offsets() {
        KeyedLog rig;
        rig.config.segment_bytes = 140;
        rig.write_keys("abcd");
        QVERIFY(rig.compact(*rig.log));
        QCOMPARE(offsets_of_files(rig.disk, ".log"), "0 2 4");

        KeyedLog sparse;
        QVERIFY(replicate(*sparse.log, INT32_MAX - 2));
        sparse.write_keys("ab");
        QVERIFY(sparse.compact(*sparse.log));
        QCOMPARE(offsets_of_files(sparse.disk, ".log"), "0 2147483647 2147483648");
    }
    void a_large_output_is_written_in_pieces_and_synced_before_the_swap() {
        KeyedLog rig;
        rig.config.segment_bytes = 4 << 20;
        rig.write({batch_with({{"a", std::string(1U << 20U, 'v')}}), batch_with({{"b", "v"}})});

        const CleanedSegment cleaned = rig.clean(rig.plan().value());
        rig.disk.put(rig.segment(0, ".txnindex"), {});
        QVERIFY(rig.log->swap_in(cleaned));
        QVERIFY(!rig.disk.exists(rig.segment(0, ".txnindex")));
        QVERIFY(rig.disk.sync_folder(rig.folder));
        QCOMPARE(rig.layout(), "0:1 1:1 2:1");

        rig.log.reset();
        rig.disk.power_cut();
        QCOMPARE(rig.disk.content(rig.segment(0)).size(), cleaned.size);
        QCOMPARE(rig.disk.content(rig.segment(0, ".index")).size(), 8U);
        QCOMPARE(rig.disk.content(rig.segment(0, ".timeindex")).size(), 12U);
    }
    void records_that_do_not_match_their_header_fail_compaction_and_lookups() {
        for (const int cleaned_to : {0, 1}) {
            // The low bytes of the codec and of the record count.
            for (const auto& [at, value] : {std::pair(22U, Byte{1}), {60U, Byte{3}}}) {
                KeyedLog rig;
                base::Buffer bad = batch_with({{"a", "v", 1}}, {.max_timestamp = 2});
                bad.writable()[at] = value;
                records::write_crc(bad.writable());

                rig.write({bad, batch_with({{"b", "v"}})});
                rig.log->end_compaction(Offset(cleaned_to));

                Compaction compaction(rig.disk, rig.plan().value(), 0, {});
                QVERIFY(!compaction.step(1000));
                QCOMPARE(compaction.stats().bytes_read, cleaned_to == 0 ? 70U : 140U);
                compaction.discard();

                QVERIFY(!rig.log->find_by_timestamp(2, Offset(1)));
                QVERIFY(!rig.log->max_timestamp(Offset(1)));
            }
        }
    }
    void compaction_reports_every_disk_error() {
        const FailureSweep<KeyedLog> sweep{[](KeyedLog& rig) { rig.write_keys("aa"); },
                                           [](KeyedLog& rig) { return status_of(rig.compact(*rig.log)); }};
        QCOMPARE(sweep.run(), "");
    }
    void a_failed_compaction_removes_its_output_and_a_failed_swap_fails_the_log() {
        KeyedLog rig;
        rig.write_keys("a");

        LoggedLines warnings;
        rig.disk.fail_operation(7); // The sync of the output.
        QVERIFY(!Compaction(rig.disk, rig.plan().value(), 0, {}).step(1000));
        VERIFY_NOT_CONTAINS(file_names(rig.disk), "cleaned");
        QCOMPARE(warnings.count, 0);

        const CleanedSegment cleaned = rig.clean(rig.plan().value());
        rig.disk.fail_operation(6); // The second rename.
        QVERIFY(!rig.log->swap_in(cleaned));
        QVERIFY(rig.log->failure());
        QVERIFY(!rig.plan());
    }
    void recovery_completes_only_a_swap_whose_log_file_was_renamed() {
        for (const bool committed : {false, true}) {
            const auto interrupt = [&](KeyedLog& rig) {
                rig.write_keys("aa");
                const CleanedSegment cleaned = rig.clean(rig.plan().value());
                rig.disk.fail_operation(committed ? 8 : 7); // The seventh operation renames the .log file.
                QVERIFY(!rig.log->swap_in(cleaned));
            };

            const auto files = [](KeyedLog& rig) { return file_names(rig.disk); };
            const auto recover = [](KeyedLog& rig) {
                return status_of(rig.try_open({.recovery_point = Offset(3)}));
            };
            QCOMPARE((FailureSweep<KeyedLog>{interrupt, recover, files, true}.run()), "");

            KeyedLog rig;
            interrupt(rig);
            rig.log = rig.open({.recovery_point = Offset(3)});

            QCOMPARE(rig.disk.content(rig.segment(0, ".timeindex")).back(), committed ? 1 : 0);
            QCOMPARE(rig.layout(), committed ? "1:1 2:1" : "0:1 1:1 2:1");
            QCOMPARE(offsets_of_files(rig.disk, ".log"), committed ? "0 2" : "0 1 2");
            for (const char* suffix : {".swap", ".cleaned", ".deleted"})
                QVERIFY2(!files(rig).contains(suffix), suffix);
        }
    }
    void compaction_excludes_retention_tiering_and_another_compaction() {
        KeyedLog rig;
        rig.write_keys("ab");
        CompactionPlan plan = rig.plan().value();
        const auto upload = rig.log->tiering().upload_job(Offset(0)).value();

        rig.log->begin_compaction(plan);
        QVERIFY(!rig.plan());
        QVERIFY(rig.log->swap_in(rig.clean(plan)));
        QVERIFY(!upload());

        rig.log->set_config({.retention_bytes = 0});
        QCOMPARE(rig.log->apply_retention(Offset(3))->segments, 0U);

        rig.log->set_config({.compact = true, .remote_storage = true, .local_retention_bytes = 1});
        rig.log->tiering().set_deletable_below(Offset(2));
        QVERIFY(!rig.log->tiering().begin_local_retention(Offset(3)).value());

        rig.log->end_compaction({});
        QVERIFY(!rig.plan());
        rig.log->set_config({});
        QVERIFY(!rig.plan());

        TieredLog tiered;
        for (int offset = 4; offset < 9; ++offset) QVERIFY(append(*tiered.log, TieredLog::batch_at(offset)));
        QVERIFY(tiered.offload(2));
        tiered.log->set_config(rig.config);
        QVERIFY(!tiered.log->compaction_plan(Offset(5)).value());
    }
    void compaction_lags_are_exact_and_apply_after_a_restart() {
        KeyedLog rig;
        rig.config.min_compaction_lag_ms = rig.config.max_compaction_lag_ms = 100;
        rig.write(
            {batch_with({{"a", "v", -1}}), batch_with({{"a", "v", 0}}), batch_with({{"a", "v", 1000}})});
        QVERIFY(rig.log->close());
        rig.log = rig.open_clean();

        rig.disk.fail_operation(1, "injected", true);
        QVERIFY(!rig.log->compaction_plan(Offset(4)));
        rig.disk.heal();

        for (const int now : {1099, 1100, 1101}) {
            rig.clock.set_wall(now);
            QCOMPARE(rig.plan()->sources.size(), now < 1100 ? 2U : 3U);
            QCOMPARE(rig.plan()->overdue, now > 1100);
        }

        const auto operations = rig.disk.operations();
        QVERIFY(rig.plan());
        QCOMPARE(rig.disk.operations(), operations);
    }
    void a_step_ends_after_its_bytes_and_markers_take_no_room_in_the_map() {
        KeyedLog rig;
        rig.write({batch_with({{"a", "v"}}, by_producer(7)), records::build_marker({true, 0}, 7, 0, 1)});
        Compaction compaction(rig.disk, rig.plan().value(), 0, {.map_bytes = 48});
        QVERIFY(compaction.step(70));
        QCOMPARE(compaction.stats().bytes_read, 70);
        QVERIFY(compaction.step(1000));
        QCOMPARE(compaction.cleaned_to(), Offset(2));
    }
    void a_marker_is_not_replaced_by_a_record_with_the_same_key() {
        KeyedLog rig;
        rig.write({batch_with({{"a", "v"}}, by_producer(7)), records::build_marker({true, 0}, 7, 0, 1),
                   batch_with({{std::string("\0\0\0\1", 4), "v"}})});
        QCOMPARE(rig.compacted(), "0:1 1:1 2:1 3:1");
    }
};

RIPARIUM_TEST(CompactionRulesTest)
#include "compaction_rules_test.moc"
