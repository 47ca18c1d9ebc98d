#include "platform/posix_disk.h"
#include "session/local/cluster_state_aggregator.h"
#include "session/local/faults/losses.h"
#include "support/test_program.h"

#include <QTemporaryDir>

using namespace local;

namespace {

std::optional<api::RecordsLost> detect_loss(Committed known, const node::PartitionReport& report) {
    return detect_lost_records(known, report);
}

node::PartitionReport leader_report(std::int32_t epoch, std::int64_t epoch_start, std::int64_t log_end) {
    node::PartitionReport report;
    report.leader_epoch = epoch;
    report.epoch_start = epoch_start;
    report.log_end_offset = log_end;
    return report;
}

api::ReplicaTruncated truncation(std::int32_t broker, std::int64_t from, std::int64_t to) {
    return {"orders", 3, broker, from, to};
}

/// One run of a cluster with one partition, driven by node reports.
struct AggregatorRunFixture {
    AggregatorRunFixture() {
        api::BrokerRow broker;
        broker.id = 1;
        aggregator.publish_initial_rows({}, {broker}, {});
    }
    void report_topic(std::int32_t leader_epoch, base::TopicId id = base::Uuid::metadata_topic(),
                      std::int32_t leader = 1) {
        node::TopicReport topic;
        topic.name = "orders";
        topic.id = id;
        topic.partitions.resize(1);
        topic.partitions[0].leader = leader;
        topic.partitions[0].leader_epoch = leader_epoch;
        topic.partitions[0].replicas = topic.partitions[0].isr = {1};

        aggregator.metadata({{topic}, {}, {}});
    }
    void report_leader(std::int32_t epoch, std::int64_t epoch_start, std::int64_t end,
                       std::optional<std::int64_t> committed = {},
                       api::NodeState state = api::NodeState::online) {
        node::PartitionReport report = leader_report(epoch, epoch_start, end);
        report.topic = "orders";
        report.topic_id = base::Uuid::metadata_topic();
        report.high_watermark = committed.value_or(end);

        node::BrokerReport broker;
        broker.id = base::BrokerId(1);
        broker.state = state;
        broker.partitions = {report};
        aggregator.broker(broker);
    }
    api::RecordLoss lost() const { return aggregator.rows().partitions.at(0).lost; }

    api::Feed feed;
    base::SystemClock clock;
    ClusterStateAggregator aggregator{feed, clock};
};

} // namespace

class LossesTest : public QObject {
    Q_OBJECT
private slots:
    void the_size_of_a_topic_counts_every_replica() {
        AggregatorRunFixture run;
        node::TopicReport topic;
        topic.name = "orders";
        topic.partitions.resize(1);
        topic.partitions[0].leader = 1;
        topic.partitions[0].leader_epoch = 0;
        topic.partitions[0].replicas = topic.partitions[0].isr = {1, 2, 3};
        run.aggregator.metadata({{topic}, {}, {}});

        node::BrokerReport broker;
        broker.id = base::BrokerId(1);
        broker.state = api::NodeState::online;
        broker.partitions = {leader_report(0, 0, 10)};
        broker.partitions[0].topic = "orders";
        broker.partitions[0].size = 100;
        run.aggregator.broker(broker);

        QCOMPARE(run.aggregator.rows().topics.at(0).size, 300);
    }
    void a_broker_is_not_counted_as_leader_after_the_controller_has_moved_the_leadership() {
        AggregatorRunFixture run;
        run.report_topic(0);

        node::BrokerReport broker;
        broker.id = base::BrokerId(1);
        broker.state = api::NodeState::online;
        broker.leaders = 1;
        run.aggregator.broker(broker);
        QCOMPARE(run.aggregator.rows().brokers.at(0).leaders, 1);

        run.report_topic(1, base::Uuid::metadata_topic(), 2);
        QCOMPARE(run.aggregator.rows().brokers.at(0).leaders, 0);
    }
    void a_former_leader_keeps_its_log_end_until_it_fetches() {
        local::ReplicaEnds ends;
        node::PartitionReport current = leader_report(1, 100, 150);
        current.epoch_starts = {{1, 100}};
        current.progress = {{.broker = 2, .log_end_offset = -1, .lag = -1}};
        ends.observe(1, current);
        QCOMPARE(ends.progress(current, {}).at(0).lag, -1);

        ends.observe(2, leader_report(0, 0, 103));
        QCOMPARE(ends.progress(current, {}).at(0).log_end_offset, 103);
        QCOMPARE(ends.progress(current, {}).at(0).lag, 50);
        QCOMPARE(ends.progress(current, {2}).at(0).lag, -1); // Its volume was lost.

        current.progress = {{.broker = 2, .log_end_offset = 100, .lag = 50}};
        QCOMPARE(ends.progress(current, {}).at(0).log_end_offset, 100);
    }

    void a_leader_elected_from_the_isr_loses_nothing() {
        QVERIFY(!detect_loss({4, 100}, leader_report(5, 100, 100)));
        // Its log extends beyond the committed offset.
        QVERIFY(!detect_loss({4, 100}, leader_report(5, 130, 140)));
    }
    void a_leader_that_starts_below_the_committed_offset_loses_records_despite_later_writes() {
        const auto lost = detect_loss({4, 100}, leader_report(5, 60, 900));
        QVERIFY(lost);
        QCOMPARE(lost->from, 60);
        QCOMPARE(lost->records, 40);
    }
    void a_continuing_leader_with_an_old_epoch_start_loses_nothing() {
        QVERIFY(!detect_loss({5, 100}, leader_report(5, 60, 900)));
    }
    void a_leader_that_lost_its_tail_within_the_same_epoch_loses_records() {
        const auto lost = detect_loss({5, 100}, leader_report(5, 60, 90));
        QVERIFY(lost);
        QCOMPARE(lost->records, 10);
    }
    void a_stale_high_watermark_of_a_new_leader_does_not_lower_the_committed_offset() {
        AggregatorRunFixture run;
        run.report_topic(4);
        run.report_leader(4, 0, 500);
        run.report_topic(5);
        run.report_leader(5, 500, 500, 90); // A stale high watermark. All brokers then lose power.
        run.report_topic(6);
        run.report_leader(6, 121, 121);
        QCOMPARE(run.lost().committed, 379);
    }
    void the_high_watermark_of_a_row_falls_only_if_records_were_lost() {
        AggregatorRunFixture run;
        run.report_topic(4);
        run.report_leader(4, 0, 500);

        run.report_topic(5);
        run.report_leader(5, 510, 510, 90);
        QCOMPARE(run.aggregator.rows().partitions.at(0).high_watermark, 500);
        QCOMPARE(run.aggregator.rows().topics.at(0).records, 500);

        run.report_topic(6);
        run.report_leader(6, 121, 130, 121);
        QCOMPARE(run.aggregator.rows().partitions.at(0).high_watermark, 121);
    }
    void a_short_log_on_a_starting_broker_is_not_yet_a_loss() {
        AggregatorRunFixture run;
        run.report_topic(4);
        run.report_leader(4, 0, 100);
        run.report_leader(4, 0, 130, 130, api::NodeState::offline); // Reported as the broker dies.

        run.report_leader(4, 60, 60, 60, api::NodeState::starting);
        QCOMPARE(run.lost().committed, 0);

        run.report_topic(6);
        run.report_leader(6, 120, 120);
        QCOMPARE(run.lost().committed, 10);
    }
    void a_late_report_from_the_previous_leader_still_counts() {
        AggregatorRunFixture run;
        run.report_topic(4);
        run.report_leader(4, 0, 100);
        run.report_topic(5);
        run.report_leader(4, 0, 150);
        run.report_leader(5, 110, 110);
        QCOMPARE(run.lost().committed, 40);
    }
    void a_follower_truncation_before_the_leader_reports_is_not_counted_twice() {
        AggregatorRunFixture run;
        run.report_topic(4);
        run.report_leader(4, 0, 100);

        api::ReplicaTruncated event = truncation(2, 105, 60);
        event.partition = 0;
        event.leader_epoch = 5;
        run.aggregator.event(event);
        QCOMPARE(run.lost().uncommitted, 5);

        run.report_topic(5);
        run.report_leader(5, 60, 60);
        QCOMPARE(run.lost().committed, 40);
        QCOMPARE(run.lost().uncommitted, 5);
    }
    void records_in_flight_at_a_handover_are_no_loss_unless_they_were_acknowledged() {
        for (const bool follower_is_first : {false, true}) {
            for (const std::int64_t acknowledged_end : {100, 103}) {
                AggregatorRunFixture run;
                run.report_topic(4);
                run.report_leader(4, 0, 100);
                run.report_topic(5);

                const api::ReplicaTruncated cut{"orders", 0, 3, 108, 100, 5};
                if (follower_is_first) run.aggregator.event(cut);
                run.aggregator.handed_over(
                    {"orders", base::Uuid::metadata_topic(), 0, 2, 5, 108, acknowledged_end});
                if (!follower_is_first) run.aggregator.event(cut);

                QCOMPARE(run.lost().uncommitted, acknowledged_end - 100);
            }
        }
    }
    void a_handover_does_not_excuse_a_later_truncation() {
        const node::HandoverReport handover{"orders", {}, 3, 2, 5, 108, 100};
        QVERIFY(without_unacknowledged({"orders", 3, 2, 108, 100, 7}, handover).planned);
        QVERIFY(!without_unacknowledged({"orders", 3, 1, 108, 100, 7}, handover).planned);
        QVERIFY(!without_unacknowledged({"orders", 3, 2, 200, 190, 7}, handover).planned);
    }
    void a_handover_excuses_nothing_once_its_broker_has_led_again() {
        AggregatorRunFixture run;
        const base::TopicId id = base::Uuid::metadata_topic();
        run.report_topic(4);
        run.report_leader(4, 0, 100);

        run.report_topic(5, id, 2);
        run.aggregator.handed_over({"orders", id, 0, 1, 5, 108, 100});

        run.report_topic(6);
        run.report_topic(7, id, 2);
        run.aggregator.event(api::ReplicaTruncated{"orders", 0, 1, 105, 100, 7});
        QCOMPARE(run.lost().uncommitted, 5);
    }
    void only_the_first_election_of_a_replica_that_was_in_sync_resumes_after_a_crash() {
        AggregatorRunFixture run;
        run.report_topic(4);

        const auto resumes = [&](std::int32_t broker) {
            return run.aggregator.resumes_after_crash({"orders", 0}, base::BrokerId(broker));
        };
        QVERIFY(!resumes(1)); // It is not running yet.

        run.report_leader(4, 0, 100, {}, api::NodeState::starting);
        QVERIFY(resumes(1));
        QVERIFY(!resumes(2));

        run.report_leader(5, 100, 100);
        QVERIFY(!resumes(1));
    }
    void records_truncated_by_several_replicas_are_counted_once() {
        const Committed known{6, 200};
        api::PartitionRow row;
        record_loss(row, {"orders", 3, 2, 60, 40}, 1'000);
        row.leader_epoch = 5;

        TruncatedRange last;
        QVERIFY(record_truncation(row, known, last, truncation(1, 110, 60), 2'000));
        QCOMPARE(row.lost.committed, 40);
        QCOMPARE(row.lost.uncommitted, 10);

        QVERIFY(!record_truncation(row, known, last, truncation(3, 105, 60), 3'000));
        QVERIFY(!record_truncation(row, known, last, truncation(3, 90, 60), 3'000));
        QCOMPARE(row.lost.uncommitted, 10);
        QCOMPARE(row.lost.at_ms, 2'000);

        row.leader_epoch = 6;
        QVERIFY(record_truncation(row, known, last, truncation(1, 205, 200), 4'000));
        QCOMPARE(row.lost.uncommitted, 15);
    }
    void losses_are_reported_in_later_runs_until_dismissed() {
        const QTemporaryDir dir;
        const std::filesystem::path folder = dir.path().toStdString();
        platform::PosixDisk disk;

        const auto save = [&](const AggregatorRunFixture& run) {
            return save_losses(disk, folder, run.aggregator.loss_state());
        };

        const auto restore = [&](AggregatorRunFixture& run) {
            const auto left = load_losses(disk, folder);
            QVERIFY(left);
            run.aggregator.restore_loss_state(*left);
        };

        AggregatorRunFixture first;
        restore(first); // Nothing has been saved yet.
        first.report_topic(5);
        first.report_leader(5, 0, 301);
        QVERIFY(save(first));

        AggregatorRunFixture second;
        restore(second);
        QCOMPARE(second.aggregator.loss_state(), first.aggregator.loss_state()); // No topic seen yet.
        second.report_topic(6);
        second.report_leader(6, 288, 290);
        QCOMPARE(second.lost().committed, 13);
        QVERIFY(second.aggregator.losses_changed());
        QVERIFY(save(second));

        AggregatorRunFixture third;
        restore(third);
        third.report_topic(6);
        third.report_leader(6, 288, 290);
        QCOMPARE(third.lost(), second.lost());
        QVERIFY(!third.aggregator.losses_changed());

        third.aggregator.dismiss_losses();
        QVERIFY(save(third));

        AggregatorRunFixture fourth;
        restore(fourth);
        fourth.report_topic(7);
        fourth.report_leader(7, 290, 290);
        QCOMPARE(fourth.lost().committed, 0);
    }
    void a_recreated_topic_has_no_losses() {
        AggregatorRunFixture first, second;
        first.report_topic(5);
        first.report_leader(5, 0, 301);
        second.aggregator.restore_loss_state(first.aggregator.loss_state());
        base::TopicId other;
        other.bytes[0] = 7;
        second.report_topic(0, other);
        QCOMPARE(second.aggregator.rows().partitions.at(0).high_watermark, 0);
    }
};

RIPARIUM_TEST(LossesTest)
#include "losses_test.moc"
