// Repeatedly compacts random logs and compares them with a plain map, also with a crash at every disk
// operation.

#include "compaction_rig.h"
#include "support/test_program.h"

#include "base/rng.h"

using namespace test;

namespace {

/// A log together with every record that was ever written to it.
struct History {
    explicit History(std::uint64_t seed) : rng(seed) {
        rig.config.segment_bytes = static_cast<std::int32_t>(300 + rng.below(2000));
        rig.config.index_interval_bytes = static_cast<std::int32_t>(rng.below(500));
        rig.config.delete_retention_ms = static_cast<std::int64_t>(rng.below(3)) * 1000;
        log = rig.open();
    }

    void write(int count) {
        for (int i = 0; i < count; ++i) {
            std::vector<Record> records(1 + rng.below(4));
            for (Record& record : records) {
                record.key = "key " + std::to_string(rng.below(20));
                if (rng.chance(4, 5)) record.value = "value " + std::to_string(rng.next());
                record.timestamp = rig.clock.wall_ms();
            }

            records::BatchOptions options{.codec = static_cast<records::Codec>(rng.below(5))};
            if (rng.chance(1, 3)) {
                options.producer_id = static_cast<std::int64_t>(rng.below(3));
                options.producer_epoch = 0;
                options.base_sequence = sequences[options.producer_id];
                sequences[options.producer_id] += static_cast<std::int32_t>(records.size());
            }

            const auto end = log->log_end_offset().value;
            if (!append(*log, batch_with(records, options))) return;
            for (std::size_t r = 0; r < records.size(); ++r)
                written[end + static_cast<std::int64_t>(r)] = records[r];

            rig.clock.set_wall(rig.clock.wall_ms() + static_cast<std::int64_t>(rng.below(500)));
        }
    }

    bool compact() {
        const Compaction::Options options{.map_bytes = rng.chance(1, 3) ? 24U * 12U : 1U << 20U,
                                          .secret = rng.next()};
        return rig.compact(*log, options, 1 + rng.below(3000)).has_value();
    }

    /// Returns the first difference from the expected contents, or an empty string.
    std::string fault() {
        const auto seen = contents(*log);
        for (const auto& [offset, record] : seen) {
            if (!written.contains(offset) || written.at(offset) != record)
                return fmt::format("offset {} is not what was written", offset);
        }
        if (table(seen) != table(written)) return "the latest values differ";

        const std::int64_t end = written.empty() ? 0 : written.rbegin()->first + 1;
        if (log->log_end_offset().value != end)
            return fmt::format("the log ends at {} instead of {}", log->log_end_offset().value, end);

        for (const auto& [producer, next] : sequences) {
            const ProducerEntry* entry = log->producers().find(base::ProducerId(producer));
            if (next > 0 && (!entry || entry->empty() || entry->last().last_sequence != next - 1))
                return fmt::format("producer {} lost its sequence number", producer);
        }
        return {};
    }

    base::Rng rng;
    CompactionFixture rig;
    std::unique_ptr<Log> log;
    std::map<std::int64_t, Record> written;
    std::map<std::int64_t, std::int32_t> sequences;
};

} // namespace

class CompactionHistoryTest : public QObject {
    Q_OBJECT
private slots:
    void the_latest_value_of_each_key_matches_a_plain_map() {
        for (std::uint64_t seed = 1; seed <= 30; ++seed) {
            History history(seed);
            for (int turn = 0; turn < 12; ++turn) {
                history.write(static_cast<int>(history.rng.below(60)));
                QVERIFY2(history.compact(), qPrintable(QString("seed %1").arg(seed)));

                if (history.rng.chance(1, 3)) {
                    history.log.reset(); // kill -9
                    history.log = history.rig.open({.cleaned_to = Offset(0)});
                }

                const std::string fault = history.fault();
                QVERIFY2(fault.empty(),
                         qPrintable(QString("seed %1 turn %2: ").arg(seed).arg(turn) + fault.c_str()));
            }
        }
    }

    void a_crash_at_any_disk_operation_neither_loses_nor_resurrects_records() {
        for (std::uint64_t seed = 100; seed < 104; ++seed) {
            for (const bool power : {false, true}) {
                for (std::uint64_t n = 1;; n += 1 + seed % 4) { // Seed 100 tries every operation.
                    const auto where =
                        QString("seed %1, operation %2, power cut %3: ").arg(seed).arg(n).arg(power);
                    History history(seed);
                    history.write(20);
                    QVERIFY(history.compact());
                    history.write(15);

                    const auto flushed = history.log->flush_job();
                    QVERIFY(flushed.run());

                    history.rig.disk.fail_operation(n, "dead", true);
                    const bool survived = history.compact();
                    history.log.reset();
                    history.rig.disk.heal();
                    if (power) history.rig.disk.power_cut(&history.rng);

                    history.log = history.rig.open();
                    QVERIFY2(history.log, qPrintable(where));
                    std::string fault = history.fault();
                    QVERIFY2(fault.empty(), qPrintable(where + fault.c_str()));
                    for (const auto& name : history.rig.disk.files()) {
                        FOR_CASE(qPrintable(where), QCOMPARE_NE(name.extension(), ".swap"));
                        FOR_CASE(qPrintable(where), QCOMPARE_NE(name.extension(), ".cleaned"));
                    }

                    QVERIFY2(history.compact(), qPrintable(where));
                    fault = history.fault();
                    QVERIFY2(fault.empty(), qPrintable(where + "afterwards: " + fault.c_str()));

                    if (survived) break;
                }
            }
        }
    }
};

RIPARIUM_TEST(CompactionHistoryTest)
#include "compaction_history_test.moc"
