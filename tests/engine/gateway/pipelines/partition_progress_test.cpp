// Where a pipeline continues after elections, truncations and deletions, and which losses it reports.

#include "features/pipelines/partition_progress.h"
#include "support/test_program.h"

#include <QTest>

class PartitionProgressTest : public QObject {
    Q_OBJECT
    using Progress = pipelines::PartitionProgress;
    using Outcome = Progress::Outcome;

    std::vector<pipelines::SourceLoss> losses_;

    /// At offset 50 of 80, in epoch 1.
    static Progress behind() { return {{"orders", 0}, {50, 1, 80}}; }
    static client::PositionCheck next_epoch_from(std::int64_t offset) {
        return {.leader_epoch = 2, .high_watermark = 100, .epoch_end = offset};
    }

private Q_SLOTS:
    void init() { losses_.clear(); }

    void a_clean_election_changes_only_the_epoch() {
        Progress progress = behind();
        QCOMPARE(progress.apply(next_epoch_from(80), losses_), Outcome::refetch);
        QCOMPARE(progress.committable(), (pipelines::StoredPosition{50, 2, 100}));
        VERIFY_EMPTY(losses_);
    }

    void a_truncation_after_the_position_loses_unread_records() {
        Progress progress = behind();
        QCOMPARE(progress.apply(next_epoch_from(70), losses_), Outcome::refetch);
        QCOMPARE(progress.position().offset, 50);
        QCOMPARE(losses_.at(0).count, 10);
    }

    void a_truncation_before_the_position_rewinds_once_the_accepted_records_are_processed() {
        Progress progress = behind();
        progress.accept_record(50, losses_);
        QCOMPARE(progress.apply(next_epoch_from(20), losses_), Outcome::draining);
        QCOMPARE(progress.committable().leader_epoch, 1);
        QCOMPARE(progress.lag(100), 81);

        progress.set_processed(51);
        QCOMPARE(progress.apply(next_epoch_from(20), losses_), Outcome::rewound);
        QCOMPARE(progress.committable().offset, 20);
        QCOMPARE(losses_.at(0).count + losses_.at(1).count, 29);
    }

    void a_position_without_an_epoch_beyond_the_end_goes_to_the_log_start() {
        Progress progress({"orders", 0}, {50});
        QCOMPARE(progress.apply({.leader_epoch = 2, .log_start = 5, .high_watermark = 30}, losses_),
                 Outcome::rewound);
        QCOMPARE(progress.position().offset, 5);
    }

    void only_the_part_of_a_gap_below_the_log_start_is_a_loss() {
        Progress progress = behind();
        QCOMPARE(progress.apply({.leader_epoch = 1, .log_start = 60, .high_watermark = 80}, losses_),
                 Outcome::confirmed);
        progress.accept_record(65, losses_);
        progress.accept_end(80, losses_);
        QCOMPARE(losses_.at(0).count, 10);
        QCOMPARE(progress.committable().offset, 65);

        progress.set_processed(66);
        QCOMPARE(progress.committable().offset, 80);
    }
};

RIPARIUM_TEST(PartitionProgressTest)
#include "partition_progress_test.moc"
