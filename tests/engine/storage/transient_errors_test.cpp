// One failed disk operation must not leave wrong state once the disk works again.
#include "failure_rig.h"
#include "kafka/storage/log_dir.h"
#include "support/test_program.h"
#include "tiered_rig.h"

using namespace test;

class TransientErrorsTest : public QObject {
    Q_OBJECT
private slots:
    void aborted_transactions_survive_a_disk_error_during_a_roll() {
        for (std::uint64_t n = 1; n < 20; ++n) {
            TieredLog rig(false);
            rig.fill(4).disk.fail_operation(n);
            (void)append(*rig.log, TieredLog::batch_at(4), 1);
            rig.disk.heal();
            if (rig.log->close()) QCOMPARE(rig.open_clean()->aborted().entries().size(), 1U);
        }
    }
    void a_failed_truncation_fails_the_log_or_can_be_retried() {
        QString wrong;
        for (std::uint64_t n = 1; n < 50; ++n) {
            TieredLog rig(false);
            rig.fill().disk.fail_operation(n);
            (void)rig.log->truncate_to(Offset(5));

            rig.disk.heal();
            if (rig.log->failure() || !rig.log->truncate_to(Offset(5))) continue;
            if (rig.described() != TieredLog::intact(0, 5))
                wrong += QString("op %1: %2 producers; ").arg(n).arg(rig.log->producers().size());
        }

        QCOMPARE(wrong, "");
    }
    void a_read_error_during_an_index_rebuild_does_not_expire_young_records() {
        for (std::uint64_t n = 1; n < 10; ++n) {
            LogFixture rig;
            rig.config.segment_bytes = 11'000;
            auto log = rig.open();

            for (const std::int64_t time : {std::int64_t{1}, rig.clock.wall_ms(), rig.clock.wall_ms()}) {
                rig.config.segment_ms = INT64_MAX;
                log->set_config(rig.config);
                QVERIFY(append(*log, batch_of(1, std::string(5000, 'x'), time)));
            }

            QVERIFY(log->close());
            QVERIFY(rig.disk.remove(rig.segment(0, ".index")));
            log = rig.open_clean();

            rig.disk.fail_operation(n);
            (void)log->apply_retention(Offset(3));
            rig.disk.heal();

            QVERIFY(log->apply_retention(Offset(3)));
            QCOMPARE(log->log_start_offset().value, 0);
        }
    }
    void a_read_error_does_not_give_a_folder_to_another_topic() {
        LogFixture rig;
        base::Rng rng(1);
        const auto dir = LogDir::open(rig.disk, rig.clock, rng, "/data", {"c", base::BrokerId(1)});
        const TopicPartition name{"orders", base::PartitionIndex(0)};
        QVERIFY(append(**(*dir)->open_log(name, base::Uuid::random(rng), {}), batch_of(1, "x", 1)));
        rig.disk.fail_operation(1, "too many open files");
        const auto log = (*dir)->open_log(name, base::Uuid::random(rng), {});
        if (log) QCOMPARE((*log)->log_end_offset(), Offset(0));
    }

    void an_unreadable_checkpoint_is_not_taken_for_an_empty_one() {
        LogFixture rig;
        QVERIFY(rig.disk.make_folder("/data"));
        QVERIFY(replace_file(rig.disk, "/data/offsets", base::as_bytes(std::string_view("0\n1\nt 0 5\n")),
                             false));
        rig.disk.fail_operation(1);
        QVERIFY(!read_offsets(rig.disk, "/data/offsets"));
    }
    void the_aborts_of_a_half_deleted_segment_are_removed() {
        TieredLog rig(false);
        QVERIFY(rig.fill(4).log->close());
        QVERIFY(rig.disk.exists(rig.segment(2, ".txnindex")));
        QVERIFY(rig.disk.remove(rig.segment(2, ".log")));
        rig.crash();
        QVERIFY(!rig.disk.exists(rig.segment(2, ".txnindex")));
    }
};

RIPARIUM_TEST(TransientErrorsTest)
#include "transient_errors_test.moc"
