#include "kafka/records/control.h"
#include "log_rig.h"
#include "support/test_program.h"

using namespace test;

namespace {

/// One batch of three records in the transaction of a producer.
base::Buffer in_transaction(std::int64_t producer, std::int32_t sequence, std::int16_t epoch = 0) {
    records::BatchOptions options;
    options.transactional = true;
    options.producer_id = producer;
    options.producer_epoch = epoch;
    options.base_sequence = sequence;
    return batch_of(3, "x", 1000, options);
}

base::Buffer marker(std::int64_t producer, bool committed, std::int16_t epoch = 0) {
    return records::build_marker({committed, 4}, producer, epoch, 2000);
}

/// Formats aborted transactions as "7:0-3 9:4-8": producer, first offset and marker offset.
QString aborted(const Log& log, std::int64_t from = 0, std::int64_t upto = INT64_MAX) {
    QStringList all;
    for (const auto& transaction : log.aborted().overlapping(Offset(from), Offset(upto))) {
        all << QString("%1:%2-%3")
                   .arg(transaction.producer.value)
                   .arg(transaction.first_offset.value)
                   .arg(transaction.last_offset.value);
    }
    return all.join(' ');
}

/// Producer 7 aborts (0 to 6), 8 commits (3 to 10), 9 aborts (7 to 14) and 10 stays open (from 11).
void write_history(Log& log) {
    QVERIFY(append(log, in_transaction(7, 0)));  // 0-2
    QVERIFY(append(log, in_transaction(8, 0)));  // 3-5
    QVERIFY(append(log, marker(7, false)));      // 6
    QVERIFY(append(log, in_transaction(9, 0)));  // 7-9
    QVERIFY(append(log, marker(8, true)));       // 10
    QVERIFY(append(log, in_transaction(10, 0))); // 11-13
    QVERIFY(append(log, marker(9, false)));      // 14
}

} // namespace

class TransactionsTest : public QObject {
    Q_OBJECT
private slots:
    void the_last_stable_offset_stops_at_the_oldest_open_transaction() {
        LogFixture rig;
        const auto log = rig.open();
        QCOMPARE(log->last_stable_offset(Offset(0)), Offset(0));

        QVERIFY(append(*log, in_transaction(7, 0)));
        QVERIFY(append(*log, in_transaction(8, 0)));
        QCOMPARE(log->last_stable_offset(Offset(6)), Offset(0));

        QVERIFY(append(*log, marker(7, true)));
        QCOMPARE(log->last_stable_offset(Offset(7)), Offset(3));

        QVERIFY(append(*log, marker(8, true)));
        QCOMPARE(log->last_stable_offset(Offset(8)), Offset(8));
    }

    void a_marker_takes_effect_only_below_the_high_watermark() {
        LogFixture rig;
        const auto log = rig.open();
        QVERIFY(append(*log, in_transaction(7, 0))); // 0-2
        QVERIFY(append(*log, marker(7, true)));      // 3
        QCOMPARE(log->last_stable_offset(Offset(3)), Offset(0));
        QCOMPARE(log->last_stable_offset(Offset(4)), Offset(4));
    }

    void a_failed_marker_write_leaves_the_transaction_open() {
        LogFixture rig;
        const auto log = rig.open();
        QVERIFY(append(*log, in_transaction(7, 0)));

        stage(*log, marker(7, false));
        rig.disk.fail_operation(1);
        QVERIFY(!log->write_staged());
        rig.disk.heal();

        QCOMPARE(log->last_stable_offset(Offset(3)), Offset(0));
        QVERIFY(log->producers().in_transaction(base::ProducerId(7), 0));
        QCOMPARE(aborted(*log), "");

        QVERIFY(append(*log, marker(7, false)));
        QCOMPARE(aborted(*log), "7:0-3");
    }

    void a_non_transactional_batch_is_rejected_during_an_open_transaction() {
        LogFixture rig;
        const auto log = rig.open();
        QVERIFY(append(*log, in_transaction(7, 0)));

        auto header = *records::parse_header(in_transaction(7, 3).bytes());
        QVERIFY(std::holds_alternative<ProducerState::Accepted>(log->check_producer(header)));

        header.attributes = 0;
        const auto refused = log->check_producer(header);
        QVERIFY(std::holds_alternative<ProducerState::Refused>(refused));
        QCOMPARE(std::get<ProducerState::Refused>(refused).error.code, kafka::ErrorCode::invalid_txn_state);
    }

    void markers_with_a_stale_producer_or_coordinator_epoch_are_rejected() {
        LogFixture rig;
        const auto log = rig.open();
        QVERIFY(append(*log, in_transaction(7, 0, 2)));

        const auto code = [&](std::int16_t epoch, std::int32_t coordinator) {
            const auto checked =
                log->producers().check_marker(base::ProducerId(7), epoch, {true, coordinator});
            return checked ? kafka::ErrorCode::none : checked.error().code;
        };

        QCOMPARE(code(1, 4), kafka::ErrorCode::invalid_producer_epoch);

        QVERIFY(append(*log, marker(7, true, 2))); // Has coordinator epoch 4.
        QCOMPARE(code(2, 3), kafka::ErrorCode::transaction_coordinator_fenced);
        QCOMPARE(code(2, 4), kafka::ErrorCode::none);
        QCOMPARE(code(3, 5), kafka::ErrorCode::none);
    }

    void a_duplicate_marker_does_not_end_the_next_transaction() {
        LogFixture rig;
        const auto log = rig.open();

        const auto code = [&](std::int16_t version) {
            const auto checked = log->producers().check_marker(base::ProducerId(7), 3, {true, 4, version});
            return checked ? kafka::ErrorCode::none : checked.error().code;
        };

        QVERIFY(append(*log, in_transaction(7, 0, 2)));
        QCOMPARE(code(2), kafka::ErrorCode::none);

        QVERIFY(append(*log, marker(7, true, 3)));
        QCOMPARE(code(2), kafka::ErrorCode::none); // The first may not be committed yet.

        QVERIFY(append(*log, in_transaction(7, 0, 3)));
        QCOMPARE(code(2), kafka::ErrorCode::invalid_producer_epoch);
        QCOMPARE(code(0), kafka::ErrorCode::none); // Version 0 cannot detect the duplicate.
    }

    void aborted_transactions_are_found_by_offset_range() {
        LogFixture rig;
        const auto log = rig.open();
        write_history(*log);

        QCOMPARE(log->last_stable_offset(Offset(15)), Offset(11));
        QCOMPARE(aborted(*log), "7:0-6 9:7-14");
        QCOMPARE(aborted(*log, 0, 3), "7:0-6");
        QCOMPARE(aborted(*log, 6, 8), "7:0-6 9:7-14");
        QCOMPARE(aborted(*log, 7, 11), "9:7-14");
        QCOMPARE(aborted(*log, 15), "");
    }

    void the_transaction_index_uses_kafkas_format() {
        LogFixture rig;
        auto log = rig.open();
        write_history(*log);
        QVERIFY(log->close());

        const auto file = rig.disk.content(rig.segment(0, ".txnindex"));
        QCOMPARE(file.size(), std::size_t{2 * 34});

        const base::Byte* second = file.data() + 34;
        QCOMPARE(base::load_be<std::int16_t>(second), std::int16_t{0});
        QCOMPARE(base::load_be<std::int64_t>(second + 2), std::int64_t{9});
        QCOMPARE(base::load_be<std::int64_t>(second + 10), std::int64_t{7});
        QCOMPARE(base::load_be<std::int64_t>(second + 18), std::int64_t{14});
        QCOMPARE(base::load_be<std::int64_t>(second + 26), std::int64_t{11});
    }

    void transaction_state_is_recovered_after_a_restart_data() {
        QTest::addColumn<bool>("clean");
        QTest::addColumn<bool>("bare");
        QTest::addColumn<int>("segment_bytes");

        for (const int bytes : {1 << 20, 200}) {
            const std::string size = bytes == 200 ? ", many segments" : "";
            QTest::newRow(("clean" + size).c_str()) << true << false << bytes;
            QTest::newRow(("killed" + size).c_str()) << false << false << bytes;
            QTest::newRow(("only segments are left" + size).c_str()) << false << true << bytes;
        }
    }
    void transaction_state_is_recovered_after_a_restart() {
        QFETCH(bool, clean);
        QFETCH(bool, bare);
        QFETCH(int, segment_bytes);

        LogFixture rig;
        rig.config.segment_bytes = segment_bytes;
        auto log = rig.open();
        write_history(*log);

        if (clean) QVERIFY(log->close());
        log.reset();
        if (bare) {
            const auto files = rig.disk.list(rig.folder);
            for (const auto& file : *files)
                if (!file.name.ends_with(".log")) QVERIFY(rig.disk.remove(rig.folder / file.name));
        }

        log = clean ? rig.open_clean() : rig.open();
        QCOMPARE(aborted(*log), "7:0-6 9:7-14");
        QCOMPARE(log->last_stable_offset(Offset(15)), Offset(11));
        QCOMPARE(log->producers().find(base::ProducerId(9))->coordinator_epoch, 4);

        // The recovered open transaction can still be ended.
        QVERIFY(append(*log, marker(10, false)));
        QCOMPARE(aborted(*log), "7:0-6 9:7-14 10:11-15");

        QVERIFY(log->close());
        log = rig.open_clean();
        QCOMPARE(aborted(*log), "7:0-6 9:7-14 10:11-15");
    }

    void a_crash_after_several_clean_stops_loses_no_abort() {
        LogFixture rig;
        auto log = rig.open();
        write_history(*log);

        for (int i = 0; i < 4; ++i) {
            QVERIFY(log->close());
            log = rig.open_clean();
            QVERIFY(append(*log, in_transaction(20 + i, 0)));
            QVERIFY(append(*log, marker(20 + i, false)));
        }

        const QString before = aborted(*log);
        log.reset();
        log = rig.open();
        QCOMPARE(aborted(*log), before);
    }

    void truncation_reopens_transactions_whose_markers_it_removes() {
        LogFixture rig;
        rig.config.segment_bytes = 200;
        const auto log = rig.open();
        write_history(*log);

        QVERIFY(log->truncate_to(Offset(14)));
        QCOMPARE(aborted(*log), "7:0-6");
        QCOMPARE(log->last_stable_offset(Offset(14)), Offset(7));

        QVERIFY(append(*log, marker(9, true)));
        QCOMPARE(aborted(*log), "7:0-6");
        QCOMPARE(log->last_stable_offset(Offset(15)), Offset(11));
    }

    void retention_removes_the_aborted_transactions_of_deleted_segments() {
        LogFixture rig;
        rig.config.segment_bytes = 200;
        rig.config.retention_ms = unlimited;
        const auto log = rig.open();
        write_history(*log);

        log->set_log_start_offset(Offset(10));
        const auto deleted = log->apply_retention(Offset(15));
        QVERIFY(deleted);
        QCOMPARE_GT(deleted->segments, 0);
        QCOMPARE(aborted(*log), "9:7-14");
    }
};

RIPARIUM_TEST(TransactionsTest)
#include "transactions_test.moc"
