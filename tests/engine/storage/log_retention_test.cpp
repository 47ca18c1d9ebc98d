#include "log_rig.h"
#include "support/test_program.h"

using namespace test;

class LogRetentionTest : public QObject {
    Q_OBJECT
private slots:
    void init() {
        fixture_.emplace();
        fixture_->config.segment_bytes = 300; // Three batches per segment.
        fixture_->config.retention_ms = unlimited;
    }

    void segments_expire_by_their_largest_timestamp() {
        auto log = filled(30);
        fixture_->config.retention_ms = 1000;
        log->set_config(fixture_->config);
        fixture_->clock.set_wall(start + 1500 + 150); // Batch times are start, start + 100, ...

        const auto result = log->apply_retention(log->log_end_offset());
        QVERIFY(result);
        QCOMPARE_GE(result->segments, 1);
        const auto first = log->log_start_offset();
        QCOMPARE_GT(first, Offset(0));

        // The oldest kept segment holds a record that is young enough.
        const auto kept = log->max_timestamp(Offset(first.value + 3));
        QCOMPARE_GE(kept->value().timestamp, start + 500);
        QVERIFY(!fixture_->disk.exists(fixture_->segment(0)));
        QVERIFY(fixture_->disk.exists(fixture_->segment(0, ".log.deleted")));

        result->work();
        QVERIFY(!fixture_->disk.exists(fixture_->segment(0, ".log.deleted")));
        QCOMPARE(log->read(Offset(0), 100, Offset(30), true).error().code,
                 kafka::ErrorCode::offset_out_of_range);
        QCOMPARE(batches(*log, first).size(), static_cast<std::size_t>(30 - first.value));
    }

    void a_fully_expired_log_rolls_and_keeps_its_end_offset() {
        auto log = filled(30);
        fixture_->config.retention_ms = 1000;
        log->set_config(fixture_->config);
        fixture_->clock.set_wall(start + 100'000);

        const auto result = log->apply_retention(log->log_end_offset());
        QCOMPARE(log->log_start_offset(), Offset(30));
        QCOMPARE(log->size(), std::uint64_t{0});
        QCOMPARE_GT(result->bytes, 0);
        QCOMPARE(fixture_->open()->log_end_offset(), Offset(30)); // Also after kill -9 without a checkpoint.

        QVERIFY(append(*log, batch_of(1, "next", start)));
        log = fixture_->open({.log_start_offset = Offset(30)});
        QCOMPARE(log->log_start_offset(), Offset(30));
        QCOMPARE(log->log_end_offset(), Offset(31));

        QCOMPARE(log->apply_retention(Offset(31))->segments, std::size_t{1});
        QCOMPARE(log->apply_retention(Offset(31))->segments, std::size_t{0});
    }

    void unlimited_retention_deletes_nothing() {
        auto log = filled(30);
        fixture_->clock.set_wall(start + std::int64_t{100} * 365 * 24 * 3600 * 1000);
        QCOMPARE(log->apply_retention(log->log_end_offset())->segments, std::size_t{0});
    }

    void size_retention_keeps_at_least_retention_bytes() {
        auto log = filled(60);
        const auto before = log->size();
        fixture_->config.retention_bytes = 1000;
        log->set_config(fixture_->config);
        const auto result = log->apply_retention(log->log_end_offset());
        QCOMPARE_GE(log->size(), 1000);
        QCOMPARE_LT(log->size(), 1300);
        QCOMPARE(result->bytes, before - log->size());
    }

    void nothing_above_the_high_watermark_is_deleted() {
        auto log = filled(30);
        fixture_->config.retention_ms = 1000;
        fixture_->config.retention_bytes = 0;
        log->set_config(fixture_->config);
        fixture_->clock.set_wall(start + 100'000);

        QVERIFY(log->apply_retention(Offset(10)));
        QCOMPARE_LE(log->log_start_offset(), Offset(10));
        QCOMPARE_GT(log->log_start_offset(), Offset(0));
        QCOMPARE(log->apply_retention(Offset(0))->segments, std::size_t{0});
    }

    void retention_does_not_apply_to_compact_only_logs() {
        auto log = filled(30);
        fixture_->config.retention_ms = 1;
        fixture_->config.delete_old = false;
        fixture_->config.compact = true;
        log->set_config(fixture_->config);
        fixture_->clock.set_wall(start + 100'000);
        QCOMPARE(log->apply_retention(log->log_end_offset())->segments, std::size_t{0});
    }

    void segments_below_the_log_start_offset_are_deleted() {
        auto log = filled(30);
        log->set_log_start_offset(Offset(14));
        QCOMPARE(log->log_start_offset(), Offset(14));
        QCOMPARE_GE(log->apply_retention(log->log_end_offset())->segments, 3);
        QCOMPARE(log->log_start_offset(), Offset(14));
        QCOMPARE(batches(*log, Offset(14)).size(), std::size_t{16});
        log->set_log_start_offset(Offset(3)); // It never moves back.
        QCOMPARE(log->log_start_offset(), Offset(14));
    }

    void a_timestamp_lookup_finds_the_exact_record() {
        auto log = filled(30);
        for (int i = 0; i < 30; ++i) {
            const auto found = log->find_by_timestamp(start + i * 100 - 50, Offset(30));
            QCOMPARE(found->value().offset, Offset(i));
            QCOMPARE(found->value().timestamp, start + i * 100);
        }

        QVERIFY(!log->find_by_timestamp(start + 3000, Offset(30))->has_value());
        QVERIFY(!log->find_by_timestamp(start + 2000, Offset(20))->has_value()); // beyond the limit
        QCOMPARE(log->find_by_timestamp(0, Offset(30))->value().offset, Offset(0));

        log->set_log_start_offset(Offset(7));
        QCOMPARE(log->find_by_timestamp(0, Offset(30))->value().offset, Offset(7));
    }

    void a_timestamp_lookup_finds_the_exact_record_in_compressed_batches() {
        auto log = fixture_->open();
        for (const auto codec :
             {records::Codec::gzip, records::Codec::snappy, records::Codec::lz4, records::Codec::zstd}) {
            QVERIFY(append(
                *log, batch_of(10, "value", start + 10 * log->log_end_offset().value, {.codec = codec}), 4));
        }

        for (int i = 0; i < 40; ++i) {
            const auto found = log->find_by_timestamp(start + i / 10 * 100 + i % 10, Offset(40));
            QCOMPARE(found->value().offset, Offset(i));
            QCOMPARE(found->value().leader_epoch, LeaderEpoch(4));
        }

        QCOMPARE(log->max_timestamp(Offset(40))->value().offset, Offset(39));
        QCOMPARE(log->max_timestamp(Offset(30))->value().offset, Offset(29));
    }

    void timestamp_lookups_handle_unordered_timestamps() {
        auto log = fixture_->open();
        QVERIFY(!log->max_timestamp(Offset(0))->has_value());

        const std::vector<std::int64_t> times{5, 9, 3, 9, 7, 2, 8, 1, 4, 6, 0};
        for (const auto time : times) QVERIFY(append(*log, batch_of(1, std::string(60, 'x'), start + time)));

        for (std::size_t limit = 1; limit <= times.size(); ++limit) {
            const auto best =
                std::max_element(times.begin(), times.begin() + static_cast<std::ptrdiff_t>(limit));
            const auto found = log->max_timestamp(Offset(static_cast<std::int64_t>(limit)));
            QCOMPARE(found->value().offset, Offset(best - times.begin()));
        }

        for (std::int64_t wanted = 0; wanted < 11; ++wanted) {
            const auto first = std::find_if(times.begin(), times.end(), [&](auto t) { return t >= wanted; });
            const auto found = log->find_by_timestamp(start + wanted, Offset(11));
            QCOMPARE(found->has_value(), first != times.end());
            if (*found) QCOMPARE((*found)->offset, Offset(first - times.begin()));
        }
    }

private:
    static constexpr std::int64_t start = 1'700'000'000'000;

    /// Opens a log with `count` one-record batches, 100 ms apart.
    std::unique_ptr<Log> filled(int count) {
        auto log = fixture_->open();
        for (int i = 0; i < count; ++i)
            (void)append(*log, batch_of(1, std::string(20, 'x'), start + i * 100));
        return log;
    }

    std::optional<LogFixture> fixture_;
};

RIPARIUM_TEST(LogRetentionTest)
#include "log_retention_test.moc"
