#include "log_rig.h"
#include "support/test_program.h"

using namespace test;

namespace {

using Batches = std::vector<std::vector<base::Byte>>;

/// Compares two batches, ignoring the leader epoch (bytes 12 to 15), which the CRC does not cover.
bool same_records(const std::vector<base::Byte>& a, const std::vector<base::Byte>& b) {
    return a.size() == b.size() && std::equal(a.begin(), a.begin() + 12, b.begin()) &&
           std::equal(a.begin() + 16, a.end(), b.begin() + 16);
}

} // namespace

class LogRecoveryTest : public QObject {
    Q_OBJECT
private slots:
    void init() { fixture_.emplace(); }

    void a_tail_truncated_at_any_byte_recovers_to_the_last_complete_batch() {
        Batches all;
        std::vector<std::size_t> ends;
        {
            auto log = fixture_->open();
            for (int i = 0; i < 3; ++i) QVERIFY(append(*log, batch_of(2, "value", 1000 + i)));
            all = batches(*log, Offset(0));
        }

        const auto whole = fixture_->disk.content(fixture_->segment(0));
        for (std::size_t cut = 0; cut <= whole.size(); ++cut) {
            LogFixture rig;
            rig.disk.put(rig.segment(0), {whole.begin(), whole.begin() + static_cast<std::ptrdiff_t>(cut)});
            auto log = rig.open();
            QCOMPARE_NE(log, nullptr);

            std::size_t good = 0;
            for (std::size_t end = 0; good < all.size() && (end += all[good].size()) <= cut;) ++good;
            const auto left = batches(*log, Offset(0));
            QCOMPARE(left.size(), good);
            QVERIFY(std::equal(left.begin(), left.end(), all.begin()));

            QVERIFY(append(*log, batch_of(1, "next", 2000)));
            QCOMPARE(batches(*rig.open(), Offset(0)).size(), good + 1);
        }
    }

    void a_flipped_bit_is_never_served() {
        Batches all;
        {
            auto log = fixture_->open();
            for (int i = 0; i < 3; ++i) QVERIFY(append(*log, batch_of(2, "value", 1000 + i), 3));
            all = batches(*log, Offset(0));
        }

        const auto whole = fixture_->disk.content(fixture_->segment(0));
        const auto epochs = fixture_->disk.content(fixture_->folder / "leader-epoch-checkpoint");
        for (std::size_t bit = 0; bit < whole.size() * 8; ++bit) {
            auto damaged = whole;
            damaged[bit / 8] = static_cast<base::Byte>(damaged[bit / 8] ^ (1U << (bit % 8)));

            LogFixture rig;
            rig.disk.put(rig.segment(0), damaged);
            rig.disk.put(rig.folder / "leader-epoch-checkpoint", epochs);
            auto log = rig.open();
            QCOMPARE_NE(log, nullptr);

            std::size_t before = 0; // Whole batches before the damage.
            for (std::size_t end = 0; before < all.size() && (end += all[before].size()) <= bit / 8;)
                ++before;
            const auto left = batches(*log, Offset(0));
            QCOMPARE_GE(left.size(), before);
            for (std::size_t i = 0; i < left.size(); ++i) QVERIFY(same_records(left[i], all[i]));
        }
    }

    void a_flipped_bit_in_an_auxiliary_file_does_not_change_any_read() {
        fixture_->config.segment_bytes = 700;
        fixture_->config.index_interval_bytes = 100;

        Batches all;
        {
            auto log = fixture_->open({.topic_id = base::Uuid::metadata_topic()});
            for (int i = 0; i < 20; ++i) {
                const records::BatchOptions options{
                    .producer_id = 5, .producer_epoch = 0, .base_sequence = 2 * i};
                QVERIFY(append(*log, batch_of(2, "value", 1000 + i, options), i / 5));
            }
            all = batches(*log, Offset(0));
            QVERIFY(log->close());
        }

        for (const auto& name : fixture_->disk.files()) {
            const auto content = fixture_->disk.content(name);
            if (name.extension() == ".log") continue;
            for (std::size_t bit = 0; bit < content.size() * 8; bit += 3) {
                LogFixture rig;
                rig.config = fixture_->config;
                for (const auto& other : fixture_->disk.files())
                    rig.disk.put(other, fixture_->disk.content(other));

                auto damaged = content;
                damaged[bit / 8] = static_cast<base::Byte>(damaged[bit / 8] ^ (1U << (bit % 8)));
                rig.disk.put(name, damaged);

                auto log = rig.open_clean();
                QCOMPARE_NE(log, nullptr);
                FOR_CASE(name.string(), QCOMPARE(batches(*log, Offset(0)), all));

                for (int offset = 0; offset < 40; ++offset) {
                    const auto got = log->read(Offset(offset), 1, Offset(40), true);
                    QVERIFY2(got.has_value(), qPrintable(QString::fromStdString(name.string())));
                    QCOMPARE(records::parse_header(got->data.front().bytes())->base_offset, offset / 2 * 2);
                }
            }
        }
    }

    void no_acknowledged_batch_is_lost_when_any_disk_operation_fails() {
        for (const bool sticky : {false, true}) {
            for (std::uint64_t n = 1;; ++n) {
                fixture_.emplace();
                fixture_->config.segment_bytes = 300;
                fixture_->disk.fail_operation(n, "broken", sticky);

                Batches acked;
                run_workload(acked);
                const bool reached = fixture_->disk.operations() >= n;
                fixture_->disk.heal();

                auto log = fixture_->open();
                QCOMPARE_NE(log, nullptr);
                const auto left = batches(*log, Offset(0));
                FOR_CASE(qPrintable(QString("operation %1").arg(n)), QCOMPARE_GE(left.size(), acked.size()));
                QVERIFY(std::equal(acked.begin(), acked.end(), left.begin()));
                QVERIFY(append(*log, batch_of(1, "after", 9000)));

                if (!reached) break;
            }
        }
    }

    void a_failed_open_can_be_retried() {
        fixture_->config.segment_bytes = 300;
        Batches all;
        run_workload(all);

        for (std::uint64_t n = 1;; ++n) {
            LogFixture rig;
            rig.config = fixture_->config;
            for (const auto& name : fixture_->disk.files()) rig.disk.put(name, fixture_->disk.content(name));

            rig.disk.fail_operation(n, "broken");
            const auto failed = rig.try_open();
            const bool reached = rig.disk.operations() >= n;
            rig.disk.heal();

            auto log = rig.open();
            QCOMPARE_NE(log, nullptr);
            QCOMPARE(batches(*log, Offset(0)), all);

            if (!reached) break;
        }
    }

    void flushed_batches_survive_a_power_loss() {
        for (std::uint64_t seed = 1; seed <= 150; ++seed) {
            base::Rng rng(seed);
            fixture_.emplace();
            fixture_->config.segment_bytes = 1500;

            Batches written;
            std::size_t flushed = 0;
            Offset recovery_point(0);
            for (int restart = 0; restart < 3; ++restart) {
                auto log = fixture_->open({.recovery_point = recovery_point});
                QCOMPARE_NE(log, nullptr);

                const auto left = batches(*log, Offset(0));
                FOR_CASE(qPrintable(QString("seed %1").arg(seed)), QCOMPARE_GE(left.size(), flushed));
                FOR_CASE(qPrintable(QString("seed %1").arg(seed)), QCOMPARE_LE(left.size(), written.size()));
                QVERIFY(std::equal(left.begin(), left.end(), written.begin()));
                written = left;

                for (int step = 0; step < 30; ++step) {
                    if (rng.chance(1, 6)) {
                        const FlushJob job = log->flush_job();
                        if (job.run) QVERIFY(job.run());
                        log->flushed(job.mark);
                        flushed = written.size();
                        recovery_point = log->recovery_point();
                        continue;
                    }

                    const std::string value(rng.below(400), 'v');
                    auto batch = batch_of(2, value, 1000 + step);
                    QVERIFY(append(*log, batch, restart));
                    written.emplace_back(batch.bytes().begin(), batch.bytes().end());
                }

                log.reset();
                fixture_->disk.power_cut(rng.chance(1, 3) ? nullptr : &rng);
            }
        }
    }

    void a_folder_with_only_log_files_is_recovered() {
        fixture_->config.segment_bytes = 500;
        Batches all;
        {
            auto log = fixture_->open();
            for (int i = 0; i < 20; ++i) {
                const records::BatchOptions options{
                    .producer_id = 5, .producer_epoch = 0, .base_sequence = 2 * i};
                QVERIFY(append(*log, batch_of(2, "value", 1000 + i, options), i / 5));
            }
            all = batches(*log, Offset(0));
            QVERIFY(log->close());
        }

        for (const bool clean : {false, true}) {
            LogFixture rig;
            rig.config = fixture_->config;
            for (const auto& name : fixture_->disk.files()) {
                if (name.extension() == ".log") rig.disk.put(name, fixture_->disk.content(name));
            }

            auto log = rig.open({.recovery_point = Offset(clean ? INT64_MAX : 0), .clean = clean});
            QCOMPARE_NE(log, nullptr);
            QCOMPARE(batches(*log, Offset(0)), all);
            QCOMPARE(log->epoch_end_offset(LeaderEpoch(1)).end, Offset(20));
            QCOMPARE(log->producers().find(base::ProducerId(5))->last().last_sequence, 39);
            QCOMPARE(log->max_timestamp(Offset(40))->value().timestamp, 1020);
        }
    }

    void after_a_clean_shutdown_the_log_opens_without_a_scan() {
        for (int i = 0; i < 2; ++i) {
            auto log = fixture_->open();
            for (int k = 0; k < 500; ++k) stage(*log, batch_of(2, std::string(100, 'v'), 1000 + k));
            QVERIFY(log->write_staged());
            QVERIFY(log->close());
        }

        const auto before = fixture_->disk.reads();
        auto log = fixture_->open_clean();
        QCOMPARE(log->log_end_offset(), Offset(2000));
        QVERIFY(!log->recovery().scanned);
        QCOMPARE_LT(fixture_->disk.reads() - before, 12);
        QCOMPARE(log->recovery_point(), Offset(2000));

        QVERIFY(append(*log, batch_of(2, "more", 5000)));
        QCOMPARE(batches(*log, Offset(1990)).size(), std::size_t{6});

        QVERIFY(log->close());
        log = fixture_->open_clean();
        QCOMPARE(log->log_end_offset(), Offset(2002));
    }

    void the_last_five_batches_of_a_producer_are_known_after_a_restart() {
        fixture_->config.segment_bytes = 900;
        for (int total = 6; total < 30; ++total) {
            verify_last_five_batches(total, false);
            fixture_->config.segment_bytes = 90'000;
            verify_last_five_batches(total, true);
            fixture_->config.segment_bytes = 900;
        }
    }

private:
    void verify_last_five_batches(int total, bool clean) {
        {
            const storage::LogConfig config = fixture_->config;
            fixture_.emplace();
            fixture_->config = config;

            {
                auto log = fixture_->open();
                for (int i = 0; i < total; ++i) {
                    const records::BatchOptions options{
                        .producer_id = 5, .producer_epoch = 0, .base_sequence = i};
                    QVERIFY(append(*log, batch_of(1, "value", 1000 + i, options)));
                }
                if (clean) QVERIFY(log->close());
            }

            auto log = clean ? fixture_->open_clean() : fixture_->open();
            for (int i = total - 5; i < total; ++i) {
                const records::BatchOptions options{
                    .producer_id = 5, .producer_epoch = 0, .base_sequence = i};
                const auto again = batch_of(1, "value", 1000 + i, options);
                const auto check = log->check_producer(*records::parse_header(again.bytes()));
                QVERIFY(std::holds_alternative<ProducerState::Duplicate>(check));
                QCOMPARE(std::get<ProducerState::Duplicate>(check).base_offset, Offset(i));
            }
        }
    }

    /// Opens, appends, rolls, flushes and closes. `acked` receives the batches whose write succeeded.
    void run_workload(Batches& acked) {
        auto log = fixture_->try_open();
        if (!log) return;

        for (int i = 0; i < 12; ++i) {
            auto batch = batch_of(2, "value", 1000 + i);
            if (append(**log, batch, i / 4)) acked.emplace_back(batch.bytes().begin(), batch.bytes().end());
            if (i % 5 != 4) continue;

            const FlushJob job = (*log)->flush_job();
            if (!job.run) continue;
            if (!job.run()) return; // The log directory goes offline.
            (*log)->flushed(job.mark);
        }

        (void)(*log)->close();
    }

    std::optional<LogFixture> fixture_;
};

RIPARIUM_TEST(LogRecoveryTest)
#include "log_recovery_test.moc"
