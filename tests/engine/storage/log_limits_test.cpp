#include "failure_rig.h"
#include "support/test_program.h"
#include "tiered_rig.h"

using namespace test;

class LogLimitsTest : public QObject {
    Q_OBJECT
private slots:
    void a_segment_rolls_just_past_each_limit() {
        struct Case {
            LogConfig config;
            std::array<int, 3> times;
            const char* segments;
        };

        // Each batch has 69 bytes.
        for (const Case& one : {Case{{.segment_bytes = 138}, {}, "0 2"},
                                {{.segment_bytes = 1}, {}, "0 1 2"},
                                {{.segment_index_bytes = 24}, {}, "0 2"},
                                {{.segment_ms = 10}, {0, 10, 11}, "0 2"},
                                {{.segment_ms = 10}, {-1, 50, 99}, "0"},
                                {{.max_compaction_lag_ms = 10}, {0, 50, 99}, "0"}}) {
            LogFixture rig{.config = one.config};
            const auto log = rig.open();
            for (const int time : one.times) stage(*log, batch_of(1, "x", time));
            QVERIFY(log->write_staged());

            QCOMPARE(offsets_of_files(rig.disk, ".log"), one.segments);
            QCOMPARE(qsizetype(log->segment_count()), QString(one.segments).split(' ').size());
            QCOMPARE(offsets_of_files(rig.disk, ".snapshot"), log->segment_count() > 1 ? "3" : "");
        }
    }
    void relative_offsets_fit_in_31_bits_and_a_followers_gaps_survive_a_crash() {
        LogFixture rig;
        const auto log = rig.open();
        QVERIFY(append(*log, batch_of(1, "x", 1), -1));

        const auto far = batch_of(1, "x", 1, {.base_offset = INT32_MAX});
        QVERIFY(log->append_as_follower(far, *records::parse_header(far.bytes())));
        QVERIFY(replicate(*log, 1LL << 31));
        QCOMPARE(offsets_of_files(rig.disk, ".log"), "0 2147483648");
        QCOMPARE(state_of(*rig.open()), state_of(*log));
        QCOMPARE(log->epochs().size(), 1U); // The first two batches have no leader epoch.

        patch_file(rig.disk, rig.segment(0), 0, std::int64_t{1} << 31);
        QCOMPARE(rig.open()->log_end_offset().value, 0);
    }
    void retention_limits_are_exact_and_an_empty_log_is_left_alone() {
        struct Case {
            std::int64_t ms, bytes, start;
            const char* segments;
        };

        for (const Case& one : {Case{10, -1, 0, "0 1"},
                                {9, -1, 0, "1"},
                                {0, -1, 0, "2"},
                                {-1, 70, 0, "0 1"},
                                {-1, 69, 0, "1"},
                                {-1, 0, 0, "2"},
                                {-1, -1, 1, "1"}}) {
            LogFixture rig{
                .config = {.segment_bytes = 69, .retention_ms = one.ms, .retention_bytes = one.bytes}};
            rig.clock.set_wall(10);
            const auto log = rig.open();
            for (const int time : {0, 5}) QVERIFY(append(*log, batch_of(1, "x", time)));
            log->set_log_start_offset(Offset(one.start));

            QVERIFY(log->apply_retention(Offset(2)));
            QCOMPARE(offsets_of_files(rig.disk, ".log"), one.segments);

            rig.clock.set_wall(one.ms == 0 ? 20 : 10);
            QCOMPARE(operations_of(rig.disk, [&] { QVERIFY(log->apply_retention(Offset(2))); }), 0);
        }
    }
    void max_bytes_is_exact_on_disk_and_in_the_tail_cache() {
        for (const auto& cache : {std::shared_ptr<TailCache>(), std::make_shared<TailCache>()}) {
            TieredLog rig;
            rig.log = rig.open({.cache = cache});
            rig.fill();

            for (const std::size_t max : {0U, 68U, 69U, 137U, 138U, 207U}) {
                for (const bool first : {false, true}) {
                    QCOMPARE(rig.log->read(Offset(4), max, Offset(9), first)->bytes(),
                             std::max<std::size_t>(max / 69, first) * 69);
                }
            }
        }
    }
    void a_batch_that_is_too_large_for_the_tail_cache_evicts_no_other_lane() {
        const auto cache = std::make_shared<TailCache>(1000, 5000);
        TailCache::Lane small(cache), large(cache);
        small.add(Offset(0), Offset(1), batch_of(1, "x", 0));
        large.add(Offset(0), Offset(1), batch_of(200, "x", 0));
        base::Buffers out;
        QVERIFY(small.holds(Offset(0)));
        QCOMPARE(small.read(Offset(1), Offset(2), 1000, true, out), Offset(1));
        VERIFY_EMPTY(out);
    }
    void timestamp_lookups_agree_with_a_scan_for_every_start_and_limit() {
        const std::vector<std::int64_t> times{-1, -1, -1, -1, -1, 0, -1, 0, 9, 3, 5, 5, 5, 2, 1, 12};
        LogFixture rig{.config = {.segment_bytes = 4 * 69, .index_interval_bytes = 1}};
        const auto log = rig.open();
        for (const std::int64_t time : times) QVERIFY(append(*log, batch_of(1, "x", time)));

        const auto offset = [](const TimestampResult& found) {
            return found.value().value_or(TimestampOffset()).offset.value;
        };

        for (auto start = times.begin(); start != times.end(); ++start) {
            log->set_log_start_offset(Offset(start - times.begin()));
            for (auto last = start; last != times.end(); ++last) {
                const auto end = last + 1;
                const Offset limit(end - times.begin());
                const auto largest = std::max_element(start, end);
                QCOMPARE(offset(log->max_timestamp(limit)), *largest < 0 ? -1 : largest - times.begin());

                const auto first = std::find_if(start, end, [](std::int64_t time) { return time >= 6; });
                QCOMPARE(offset(log->find_by_timestamp(6, limit)), first == end ? -1 : first - times.begin());
            }
        }

        log->set_log_start_offset(Offset(16));
        QCOMPARE(offset(log->max_timestamp(Offset(16))), -1);
        QVERIFY(append(*log, batch_of(3, "x", 20)));
        QCOMPARE(offset(log->find_by_timestamp(22, Offset(18))), -1);
    }
    void a_timestamp_lookup_reads_only_the_batch_that_answers_it() {
        LogFixture rig{.config = {.segment_bytes = 3 * 69}};
        const auto log = rig.open();
        for (const int time : {-1, -1, -1, 1, 1, 5, 5, 5, 5, 9})
            QVERIFY(append(*log, batch_of(1, "x", time)));
        batches(*log, Offset(0)); // Loads the indexes.

        const auto reads_to_find = [&](int time, int limit) {
            return operations_of(rig.disk, [&] { QVERIFY(log->find_by_timestamp(time, Offset(limit))); });
        };

        QCOMPARE(reads_to_find(5, 9), 2); // The headers and the batch.
        QCOMPARE(reads_to_find(5, 5), 1);
        QCOMPARE(reads_to_find(9, 9), 0);
        for (const int limit : {5, 9})
            QCOMPARE(operations_of(rig.disk, [&] { QVERIFY(log->max_timestamp(Offset(limit))); }), 3);

        log->set_log_start_offset(Offset(8));
        QCOMPARE(reads_to_find(5, 9), 2);
    }
    void only_the_four_closed_segments_that_were_read_last_stay_open() {
        TieredLog rig;
        rig.config.index_interval_bytes = 1;
        rig.log->set_config(rig.config);

        const auto cost = [&](int offset) {
            return operations_of(rig.disk,
                                 [&] { QVERIFY(rig.log->read(Offset(offset), 1, Offset(13), true)); });
        };
        constexpr int warm = 2, cold = warm + 5; // A cold read opens three files and reads the two indexes.

        rig.fill(13);
        cost(1);
        rig.log->flushed(rig.log->flush_mark());
        for (const auto& [offset, expected] :
             {std::pair(3, cold), {5, cold}, {7, cold}, {12, warm}, {1, warm}, {9, cold}, {3, cold}})
            QCOMPARE(cost(offset), expected);
    }
    void space_is_preallocated_from_one_mebibyte_on_and_freed_after_a_crash() {
        LogFixture rig;
        const auto log = rig.open();
        QVERIFY(append(*log, batch_of(1, "x", 1)));
        QCOMPARE(rig.disk.reserved(rig.segment(0)), 0U);

        QVERIFY(append(*log, batch_of(1, std::string((1U << 20U) - 69 - 72, 'x'), 1)));
        QCOMPARE(log->size(), 1U << 20U);
        const auto reserved = rig.disk.reserved(rig.segment(0));
        QCOMPARE_GT(reserved, log->size());

        QVERIFY(rig.open());
        QCOMPARE(rig.disk.reserved(rig.segment(0)), log->size());
    }
};

RIPARIUM_TEST(LogLimitsTest)
#include "log_limits_test.moc"
