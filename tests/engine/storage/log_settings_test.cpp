// The topic configurations that the log implements behave as Kafka documents them.

#include "log_rig.h"
#include "support/test_program.h"

#include <set>

using namespace test;

class LogSettingsTest : public QObject {
    Q_OBJECT
private slots:
    void init() { fixture_.emplace(); }

    void segment_ms_is_measured_in_record_time_from_the_first_record() {
        fixture_->config.segment_ms = 1000;
        QCOMPARE(rolls_after(*fixture_), 1001);
    }

    void segment_jitter_ms_spreads_the_rolls_of_many_logs() {
        std::set<std::int64_t> after;
        for (int partition = 0; partition < 20; ++partition) {
            LogFixture rig;
            rig.folder = "/data/orders-" + std::to_string(partition);
            rig.config.segment_ms = 1000;
            rig.config.segment_jitter_ms = 400;
            after.insert(rolls_after(rig, partition));
        }

        QCOMPARE_GT(after.size(), 10);
        QCOMPARE_GT(*after.begin(), 600);
        QCOMPARE_LE(*after.rbegin(), 1001);
    }

    void index_interval_bytes_sets_the_distance_between_index_entries() {
        for (const int interval : {0, 200, 1000}) {
            fixture_.emplace();
            fixture_->config.index_interval_bytes = interval;

            auto log = fixture_->open();
            for (int i = 0; i < 50; ++i) QVERIFY(append(*log, batch_of(1, std::string(30, 'x'), 1000)));
            const auto batch = log->size() / 50;
            QVERIFY(log->close());

            const auto entries = fixture_->disk.content(fixture_->segment(0, ".index")).size() / 8;
            const auto between = static_cast<std::size_t>(interval) / batch + 1;
            QCOMPARE(entries, 49 / between);
        }
    }

    void preallocate_reserves_a_whole_segment_and_trims_it_on_close() {
        for (const bool whole : {false, true}) {
            fixture_.emplace();
            fixture_->config.segment_bytes = 1000;
            fixture_->config.preallocate = whole;
            auto log = fixture_->open();

            QVERIFY(append(*log, batch_of(1, std::string(600, 'x'), 1000)));
            QCOMPARE(fixture_->disk.reserved(fixture_->segment(0)), std::uint64_t{whole ? 1000U : 0U});

            QVERIFY(append(*log, batch_of(1, std::string(600, 'x'), 1000)));
            QCOMPARE(log->segment_count(), std::size_t{2});
            QCOMPARE(fixture_->disk.reserved(fixture_->segment(1)), std::uint64_t{whole ? 1000U : 0U});

            QVERIFY(log->close());
            const auto size = fixture_->disk.content(fixture_->segment(0)).size();
            QCOMPARE(fixture_->disk.reserved(fixture_->segment(0)), std::uint64_t{whole ? size : 0U});
        }
    }

    void a_full_segment_has_no_preallocated_space_left_to_trim() {
        fixture_->config.segment_bytes = 4 << 20;
        auto log = fixture_->open();
        for (int i = 0; i < 5; ++i) QVERIFY(append(*log, batch_of(1, std::string(750'000, 'x'), 1000)));
        const std::uint64_t reserved = fixture_->disk.reserved(fixture_->segment(0));
        QCOMPARE_GT(reserved, 0);
        QCOMPARE_LE(reserved, log->size());
    }

    void flush_messages_syncs_the_log_after_that_many_records() {
        fixture_->config.flush_messages = 5;
        auto log = fixture_->open();
        QVERIFY(append(*log, batch_of(4, "value", 1000)));
        QVERIFY(log->flush_if_due());
        QCOMPARE(log->recovery_point(), Offset(0));

        QVERIFY(append(*log, batch_of(1, "value", 1000)));
        QVERIFY(log->flush_if_due());
        QCOMPARE(log->recovery_point(), Offset(5));

        log.reset();
        fixture_->disk.power_cut();
        QCOMPARE(fixture_->open()->log_end_offset(), Offset(5));
    }

    void a_failed_mandatory_flush_fails_the_log() {
        fixture_->config.flush_messages = 1;
        auto log = fixture_->open();
        QVERIFY(append(*log, batch_of(1, "value", 1000)));
        fixture_->disk.fail_operation(1, "broken");
        QVERIFY(!log->flush_if_due().has_value());
        QVERIFY(log->failure());
    }

private:
    /// The smallest time after the first record, in milliseconds, at which a record starts a new segment.
    static std::int64_t rolls_after(LogFixture& rig, int partition = 0) {
        auto log = *Log::open(rig.disk, rig.clock, rig.folder, {"orders", base::PartitionIndex(partition)},
                              rig.config, {});
        std::int64_t later = 0;
        for (; log->segment_count() == 1 && later < 5000; ++later)
            (void)append(*log, batch_of(1, "v", 10'000 + later));
        return later - 1;
    }

    std::optional<LogFixture> fixture_;
};

RIPARIUM_TEST(LogSettingsTest)
#include "log_settings_test.moc"
