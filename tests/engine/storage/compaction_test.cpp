#include "compaction_rig.h"
#include "kafka/records/control.h"
#include "support/test_program.h"

using namespace test;

class CompactionTest : public QObject {
    Q_OBJECT
private slots:
    void init() { fixture_.emplace(); }

    void key_digests_match_the_siphash_test_vectors() {
        constexpr std::uint64_t low = 0x0706050403020100, high = 0x0f0e0d0c0b0a0908;
        QCOMPARE(hex(digest_of({}, low, high)), "a3817f04ba25a8e66df67214c7550293");
        const std::vector<base::Byte> nine{0, 1, 2, 3, 4, 5, 6, 7, 8};
        QCOMPARE(hex(digest_of(nine, low, high)), "264499060ad9baabc47f8b02bb6d71ed");
    }

    void the_offset_map_accepts_keys_until_its_memory_is_full() {
        OffsetMap map(100'000, 7);
        int taken = 0;
        while (map.put(base::as_bytes(std::to_string(taken)), Offset(taken))) ++taken;
        QCOMPARE_GT(taken, 3000); // 24 bytes per key, and a fifth stays free.
        QCOMPARE_LE(map.bytes(), 100'000);

        QVERIFY(map.put(base::as_bytes("5"), Offset(taken))); // An existing key needs no space.
        for (int i = 0; i < taken; ++i)
            QCOMPARE(map.find(base::as_bytes(std::to_string(i)))->value, i == 5 ? taken : i);
        QVERIFY(!map.find(base::as_bytes(std::to_string(taken))));
    }

    void the_latest_record_of_each_key_stays_at_its_offset() {
        auto log = log_with_records(60, 7);
        const auto before = contents(*log);
        const auto bytes = log->size();

        const auto stats = fixture_->compact(*log);
        QVERIFY(stats);

        const auto after = contents(*log);
        QCOMPARE(table(after), table(before));
        QCOMPARE_LT(after.size(), 20);
        for (const auto& [offset, record] : after) QCOMPARE(record, before.at(offset));

        QCOMPARE(log->log_end_offset(), Offset(60));
        QCOMPARE(log->log_start_offset(), Offset(0));
        QCOMPARE(stats->bytes_before - stats->bytes_after, bytes - log->size());
        QVERIFY(!log->compaction_plan(Offset(60))->has_value()); // The log is clean now.
    }

    void a_flush_survives_a_file_that_is_missing_only_during_a_segment_swap() {
        for (const bool permanent : {false, true}) {
            fixture_.emplace();
            auto log = log_with_records(60, 7);
            const FlushJob job = log->flush_job();
            // The job syncs each segment, and then opens the other files.
            fixture_->disk.fail_operation(log->segment_count() + 1, "no such file", permanent);
            QCOMPARE(job.run().has_value(), !permanent);
        }
    }

    void compacted_records_are_not_served_from_the_tail_cache() {
        auto log = fixture_->open({.cache = std::make_shared<storage::TailCache>()});
        for (int i = 0; i < 60; ++i) put(*log, {{"key", std::to_string(i)}});
        QCOMPARE(contents(*log).size(), 60U);
        QVERIFY(fixture_->compact(*log));
        QCOMPARE_LT(contents(*log).size(), 20);
    }

    void a_fetch_from_any_offset_makes_progress_after_compaction() {
        auto log = log_with_records(60, 7);
        QVERIFY(fixture_->compact(*log));
        for (int from = 0; from < 60; ++from) {
            const auto got = log->read(Offset(from), 1, Offset(60), true);
            QVERIFY(got);
            QCOMPARE_GT(got->next_offset, Offset(from)); // The fetch must advance.
        }
    }

    void a_compacted_log_recovers_even_after_its_cleanup_policy_changed() {
        auto log = log_with_records(60, 7);
        QVERIFY(fixture_->compact(*log));
        const auto all = contents(*log);

        fixture_->config.compact = false;
        for (const bool clean : {false, true}) {
            log.reset();
            log = clean ? fixture_->open_clean() : fixture_->open();
            QCOMPARE(contents(*log), all);
            QCOMPARE(log->log_end_offset(), Offset(60));
            QVERIFY(log->close());
        }
    }

    void small_segments_are_merged() {
        auto log = log_with_records(200, 3);
        const auto before = log->segment_count();
        QCOMPARE_GT(before, 10);

        QVERIFY(fixture_->compact(*log));
        QVERIFY(fixture_->compact(*log));

        fixture_->config.segment_bytes = 100'000;
        log->set_config(fixture_->config);
        for (int i = 0; i < 3; ++i) roll_segment(*log);
        QVERIFY(fixture_->compact(*log));
        QCOMPARE(log->segment_count(), std::size_t{2});
    }

    void the_active_segment_and_uncommitted_records_are_not_compacted() {
        auto log = log_with_records(60, 1);
        const auto before = contents(*log);

        const auto plan = log->compaction_plan(Offset(20));
        QCOMPARE_LE((*plan)->sources.back().end, Offset(20));

        const auto all = log->compaction_plan(Offset(60));
        const Offset end = (*all)->sources.back().end;
        QCOMPARE_LT(end, Offset(60));

        QVERIFY(fixture_->compact(*log));
        const auto after = contents(*log);
        for (std::int64_t offset = end.value; offset < 60; ++offset) VERIFY_CONTAINS(after, offset);
        VERIFY_NOT_CONTAINS(after, 0);
    }

    void tombstones_are_removed_after_delete_retention_ms() {
        fixture_->config.delete_retention_ms = day;
        auto log = fixture_->open();
        put(*log, {{"gone", "value"}, {"kept", "value"}});
        put(*log, {{"gone", std::nullopt}});
        roll_segment(*log);
        QVERIFY(fixture_->compact(*log));
        auto left = contents(*log);
        VERIFY_NOT_CONTAINS(left, 0);
        VERIFY_CONTAINS(left, 2);
        QVERIFY(!left.at(2).value);
        const auto all = headers(*log);
        const auto horizon = std::ranges::find_if(all, [](const auto& h) { return h.delete_horizon(); });
        QCOMPARE_NE(horizon, all.end());
        QCOMPARE(horizon->base_timestamp, fixture_->clock.wall_ms() + day); // As Kafka 4 writes it.
        QCOMPARE(left.at(2).timestamp, Record().timestamp);                 // The delta is rebased.

        fixture_->clock.set_wall(fixture_->clock.wall_ms() + day - 1);
        roll_segment(*log);
        QVERIFY(fixture_->compact(*log));
        VERIFY_CONTAINS(contents(*log), 2);
        fixture_->clock.set_wall(fixture_->clock.wall_ms() + 1);
        roll_segment(*log);
        QVERIFY(fixture_->compact(*log));
        left = contents(*log);
        VERIFY_NOT_CONTAINS(left, 2);
        VERIFY_CONTAINS(left, 1);
    }

    void records_younger_than_min_compaction_lag_are_not_compacted() {
        fixture_->config.min_compaction_lag_ms = 1000;
        auto log = log_with_records(60, 1); // The records are one second apart.
        fixture_->clock.set_wall(Record().timestamp + 30'000);
        const auto plan = log->compaction_plan(Offset(60));
        QCOMPARE_LE((*plan)->sources.back().end, Offset(30));
        QCOMPARE_GT((*plan)->sources.back().end, Offset(15));
    }

    void a_log_is_compacted_when_it_is_dirty_enough_or_overdue() {
        auto log = log_with_records(200, 200);
        QVERIFY(fixture_->compact(*log));
        for (int i = 0; i < 30; ++i) put(*log, {{"k", std::string(20, 'x'), Record().timestamp + 5000}});

        auto plan = log->compaction_plan(log->log_end_offset());
        QCOMPARE_GT((*plan)->dirty_ratio(), 0.05);
        QCOMPARE_LT((*plan)->dirty_ratio(), 0.3);
        QVERIFY(!(*plan)->should_compact());

        fixture_->config.min_cleanable_dirty_ratio = 0.05;
        log->set_config(fixture_->config);
        QVERIFY((*log->compaction_plan(log->log_end_offset()))->should_compact());

        fixture_->config.min_cleanable_dirty_ratio = 1;
        fixture_->config.max_compaction_lag_ms = 60'000;
        log->set_config(fixture_->config);
        fixture_->clock.set_wall(Record().timestamp + 60'000);
        QVERIFY(!(*log->compaction_plan(log->log_end_offset()))->should_compact());

        fixture_->clock.set_wall(Record().timestamp + 5000 + 60'001);
        QVERIFY((*log->compaction_plan(log->log_end_offset()))->should_compact());
    }

    void max_compaction_lag_rolls_the_active_segment() {
        fixture_->config.segment_bytes = 1 << 20;
        fixture_->config.max_compaction_lag_ms = 1000;
        auto log = fixture_->open();
        put(*log, {{"a", "1", 5000}});
        put(*log, {{"a", "1", 6000}});
        QCOMPARE(log->segment_count(), std::size_t{1});
        put(*log, {{"a", "1", 6001}});
        QCOMPARE(log->segment_count(), std::size_t{2});
    }

    void keys_that_do_not_fit_in_the_offset_map_are_left_for_the_next_round() {
        auto log = log_with_records(300, 100);
        const auto before = table(contents(*log));

        const Compaction::Options little{.map_bytes = 24 * 40, .secret = 1};
        int rounds = 0;
        for (Offset cleaned(-1); log->cleaned_to() > cleaned; ++rounds) {
            cleaned = log->cleaned_to();
            QVERIFY(fixture_->compact(*log, little));
            QCOMPARE(table(contents(*log)), before);
        }

        QCOMPARE_GT(rounds, 5);
        QCOMPARE_LT(contents(*log).size(), 130);
    }

    void batches_keep_their_codec() {
        for (const auto codec :
             {records::Codec::gzip, records::Codec::snappy, records::Codec::lz4, records::Codec::zstd}) {
            fixture_.emplace();
            auto log = fixture_->open();
            for (int i = 0; i < 40; ++i)
                put(*log, {{"a", std::to_string(i)}, {"b" + std::to_string(i), "once"}}, {.codec = codec});
            const auto before = table(contents(*log));

            QVERIFY(fixture_->compact(*log));
            QCOMPARE(table(contents(*log)), before);
            for (const auto& header : headers(*log)) {
                if (header.record_count > 0) QCOMPARE(header.codec(), codec);
            }
        }
    }

    void a_producers_last_batch_is_kept_empty_to_preserve_its_sequence() {
        auto log = fixture_->open();
        for (int i = 0; i < 5; ++i) {
            put(*log, {{"a", std::to_string(i)}},
                {.producer_id = 5, .producer_epoch = 2, .base_sequence = i});
        }
        for (int i = 0; i < 30; ++i) put(*log, {{"a", std::string(30, 'x')}});
        QVERIFY(fixture_->compact(*log));

        const auto kept = headers(*log);
        const auto last = std::ranges::find(kept, 5, &records::BatchHeader::producer_id);
        QCOMPARE_NE(last, kept.end());
        QCOMPARE(last->base_offset, 4);
        QCOMPARE(last->record_count, 0);

        for (const auto& name : fixture_->disk.files())
            if (name.extension() == ".snapshot") QVERIFY(fixture_->disk.remove(name));
        log.reset();
        log = fixture_->open();

        const auto retried =
            batch_with({{"a", "4"}}, {.producer_id = 5, .producer_epoch = 2, .base_sequence = 4});
        const auto verdict = log->check_producer(*records::parse_header(retried.bytes()));
        QVERIFY(std::holds_alternative<ProducerState::Duplicate>(verdict));
    }

    void aborted_records_are_removed_immediately_and_their_markers_later() {
        fixture_->config.delete_retention_ms = day;
        auto log = fixture_->open();

        const records::BatchOptions first{
            .transactional = true, .producer_id = 8, .producer_epoch = 0, .base_sequence = 0};
        put(*log, {{"a", "committed"}});
        put(*log, {{"a", "aborted"}}, first);
        QVERIFY(append(*log, records::build_marker({.committed = false}, 8, 0, Record().timestamp)));

        records::BatchOptions second = first;
        second.base_sequence = 1;
        put(*log, {{"b", "committed"}}, second);
        QVERIFY(append(*log, records::build_marker({.committed = true}, 8, 0, Record().timestamp)));
        roll_segment(*log);
        QCOMPARE(log->aborted().entries().size(), std::size_t{1});

        QVERIFY(fixture_->compact(*log));
        auto seen = table(contents(*log));
        QCOMPARE(seen["a"], "committed");
        QCOMPARE(seen["b"], "committed");
        VERIFY_NOT_CONTAINS(contents(*log), 1);
        VERIFY_EMPTY(log->aborted().entries()); // No aborted record remains.
        QVERIFY(has_marker(*log, 2));
        QVERIFY(has_marker(*log, 4));

        roll_segment(*log);
        QVERIFY(fixture_->compact(*log)); // This pass finds the first transaction empty.
        QVERIFY(has_marker(*log, 2));

        fixture_->clock.set_wall(fixture_->clock.wall_ms() + day);
        roll_segment(*log);
        QVERIFY(fixture_->compact(*log));
        QVERIFY(!has_marker(*log, 2));
        QVERIFY(has_marker(*log, 4)); // Its transaction still has a record.
    }

    void a_compaction_is_discarded_if_the_log_was_truncated_meanwhile() {
        auto log = log_with_records(60, 1);
        auto plan = log->compaction_plan(Offset(60));
        log->begin_compaction(**plan);
        Compaction compaction(fixture_->disk, std::move(**plan), 0, {});

        std::optional<CleanedSegment> cleaned;
        while (!cleaned) cleaned = *compaction.step(1000);

        QVERIFY(log->truncate_to(Offset(5)));
        QVERIFY(!log->swap_in(*cleaned).has_value());
        compaction.discard();
        log->end_compaction({});

        QCOMPARE(contents(*log).size(), std::size_t{5});
        for (const auto& name : fixture_->disk.files()) QCOMPARE_NE(name.extension(), ".cleaned");
        QCOMPARE_LE(log->cleaned_to(), Offset(5));
    }

    void an_open_segment_stays_readable_after_it_is_replaced() {
        auto log = log_with_records(60, 1);
        const auto before = log->read(Offset(0), 400, Offset(60), true, true);
        auto file = fixture_->disk.open(fixture_->segment(0), OpenMode::read);
        std::vector<base::Byte> whole(300), again(300);
        QVERIFY((*file)->pread(whole, 0));
        QVERIFY(fixture_->compact(*log));
        QVERIFY((*file)->pread(again, 0));
        QCOMPARE(whole, again);
    }

    void the_compact_and_delete_policy_also_applies_retention() {
        fixture_->config.delete_old = true;
        fixture_->config.retention_ms = 20'000;
        auto log = log_with_records(60, 7);
        QVERIFY(fixture_->compact(*log));

        fixture_->clock.set_wall(Record().timestamp + 50'000);
        const auto result = log->apply_retention(Offset(60));
        QCOMPARE_GT(result->segments, 0);
        QCOMPARE_GT(log->log_start_offset(), Offset(0));
        QCOMPARE(table(contents(*log)).size(), std::size_t{7});
    }

    void timestamp_lookups_ignore_removed_records() {
        auto log = fixture_->open();
        put(*log, {{"a", "1", 9000}}, {.producer_id = 5, .producer_epoch = 0, .base_sequence = 0});
        put(*log, {{"b", "1", 4000}});
        put(*log, {{"a", "2", 3000}});
        roll_segment(*log);

        QVERIFY(fixture_->compact(*log));
        QCOMPARE(headers(*log).front().record_count, 0);
        QCOMPARE(log->max_timestamp(Offset(3))->value().offset, Offset(1));
        QVERIFY(!log->find_by_timestamp(5000, Offset(3))->has_value());
        QCOMPARE(log->find_by_timestamp(0, Offset(3))->value().offset, Offset(1));
    }

    void a_log_can_be_truncated_inside_an_offset_gap() {
        auto log = log_with_records(60, 1);
        QVERIFY(fixture_->compact(*log));
        const auto gap = headers(*log).front().base_offset - 1;
        QCOMPARE_GT(gap, 2);
        QVERIFY(log->truncate_to(Offset(gap)));
        QCOMPARE(log->log_end_offset(), Offset(gap));
        put(*log, {{"next", "value"}});
        QCOMPARE(contents(*log).begin()->first, gap);
    }

    void recovery_ends_a_compacted_log_where_a_closed_segment_lost_its_tail() {
        auto log = log_with_records(60, 7);
        QVERIFY(fixture_->compact(*log));
        roll_segment(*log);
        QVERIFY(log->truncate_to(Offset(61)));
        put(*log, {{"after the truncation", "value"}});
        log.reset();
        fixture_->disk.put(fixture_->segment(60), {});
        QCOMPARE(fixture_->open()->log_end_offset(), Offset(60));
    }

    void recovery_keeps_a_segment_that_starts_where_a_truncation_ended_in_a_gap() {
        auto log = fixture_->open();
        for (const char* key : {"a", "b", "b", "b"}) put(*log, {{key, "value"}});
        roll_segment(*log);
        QVERIFY(fixture_->compact(*log));

        QVERIFY(log->truncate_to(Offset(2)));
        roll_segment(*log);

        log.reset();
        for (int restarts = 0; restarts < 2; ++restarts)
            QCOMPARE(fixture_->open()->log_end_offset(), Offset(4));
    }

    void a_corrupt_batch_fails_compaction_and_leaves_the_segment_unchanged() {
        auto log = log_with_records(60, 7);
        auto bytes = fixture_->disk.content(fixture_->segment(0));
        bytes[100] ^= 1;
        fixture_->disk.put(fixture_->segment(0), bytes);
        log->release_files();
        const auto done = fixture_->compact(*log);
        QCOMPARE(done.error().code, kafka::ErrorCode::corrupt_message);
        QCOMPARE(fixture_->disk.content(fixture_->segment(0)), bytes);
    }

private:
    /// Opens a log with `count` one-record batches, one second apart, cycling through `keys` keys.
    std::unique_ptr<Log> log_with_records(int count, int keys) {
        auto log = fixture_->open();
        for (int i = 0; i < count; ++i) {
            put(*log, {{"key " + std::to_string(i % keys), "value " + std::to_string(i),
                        Record().timestamp + i * 1000}});
        }
        return log;
    }
    static void put(Log& log, const std::vector<Record>& records, records::BatchOptions options = {}) {
        QVERIFY(append(log, batch_with(records, options)));
    }
    /// Appends filler so that all existing records are in closed segments.
    void roll_segment(Log& log) {
        LogConfig small = fixture_->config;
        small.segment_bytes = 1;
        log.set_config(small);
        put(log, {{"filler", "value"}});
        put(log, {{"filler", "value"}});
        log.set_config(fixture_->config);
    }
    static bool has_marker(Log& log, std::int64_t offset) {
        return std::ranges::any_of(headers(log), [&](const auto& header) {
            return header.control() && header.base_offset == offset && header.record_count == 1;
        });
    }
    static std::string hex(const KeyDigest& digest) {
        base::Byte bytes[16];
        std::memcpy(bytes, &digest.low, 8);
        std::memcpy(bytes + 8, &digest.high, 8);
        std::string text;
        for (const base::Byte byte : bytes) text += fmt::format("{:02x}", byte);
        return text;
    }

    std::optional<CompactionFixture> fixture_;
};

RIPARIUM_TEST(CompactionTest)
#include "compaction_test.moc"
