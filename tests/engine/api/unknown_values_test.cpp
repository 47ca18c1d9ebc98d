// A value that has not been read never becomes a default, a zero or "healthy" (decision 0147).

#include "analysis/progress.h"
#include "analysis/summary.h"
#include "analysis/what_if.h"
#include "api/documents/dump_gaps.h"
#include "row_fixtures.h"
#include "support/test_program.h"

using namespace api;
using namespace row_fixtures;

class UnknownValuesTest : public QObject {
    Q_OBJECT

    static Verdict verdict(const RowStore& rows) { return summary_of(rows, problems_of(rows)).verdict; }

    /// Both partitions of "orders" end at offset 100.
    static RowStore two_partitions() {
        RowStore rows = three_azs();
        for (const std::int32_t index : {0, 1}) put(rows, "orders", index, {1}, {1}, 1).high_watermark = 100;
        return rows;
    }

    /// An external cluster that has answered the polls that its health depends on.
    static RowStore polled_cluster() {
        using enum DataKind;
        RowStore rows = two_partitions();
        ExternalRow& external_row = rows.cluster.external.emplace();
        for (const DataKind kind : {metadata, offsets, groups, log_sizes, reassignments})
            external_row.data[kind] = {};
        return rows;
    }

private slots:
    void an_unread_min_isr_matters_once_a_replica_is_missing() {
        RowStore rows = three_azs();
        PartitionRow& row = put(rows, "orders", 0, {1, 2, 3}, {1, 2, 3}, 1);
        row.min_insync_replicas.reset();
        QCOMPARE(verdict(rows), Verdict::healthy);
        QCOMPARE(what_if(rows, {LossKind::az, "b", {}}).count(Outcome::unknown), 1);

        row.isr = {1};
        QCOMPARE(state_of(row, Reach(rows)), PartitionState::min_isr_unknown);
        QCOMPARE(verdict(rows), Verdict::unknown);
    }

    void data_that_cannot_be_read_may_hide_a_problem() {
        // Whether health data is missing if the poll fails, and if the principal is denied.
        const std::tuple<DataKind, bool, bool> cases[] = {
            {DataKind::metadata, true, true},       {DataKind::offsets, true, true},
            {DataKind::groups, true, true},         {DataKind::log_sizes, true, false},
            {DataKind::reassignments, true, false}, {DataKind::quorum, false, false},
            {DataKind::quotas, false, false}};
        QVERIFY(!is_health_data_missing(two_partitions()));
        QVERIFY(!is_health_data_missing(polled_cluster()));

        for (const auto& [kind, if_failing, if_denied] : cases) {
            RowStore rows = polled_cluster();
            Availability& availability = rows.cluster.external->data[kind].availability;
            availability = Availability::failing;
            FOR_CASE(support::printed(kind), QCOMPARE(is_health_data_missing(rows), if_failing));

            availability = Availability::not_authorized;
            FOR_CASE(support::printed(kind), QCOMPARE(is_health_data_missing(rows), if_denied));
        }
    }

    void applications_are_unknown_unless_groups_and_offsets_have_been_read() {
        QCOMPARE(summary_of(polled_cluster(), {}).applications, ApplicationState::healthy);

        for (const DataKind kind : {DataKind::groups, DataKind::offsets}) {
            RowStore rows = polled_cluster();
            rows.cluster.external->data[kind].availability = Availability::not_authorized;
            QCOMPARE(summary_of(rows, {}).applications, ApplicationState::unknown);

            // The first poll is still running.
            rows.cluster.external->data.erase(kind);
            QCOMPARE(summary_of(rows, {}).applications, ApplicationState::unknown);
            QVERIFY(is_health_data_missing(rows));
        }
    }

    void old_rows_do_not_make_a_cluster_healthy_that_no_longer_answers() {
        RowStore rows = polled_cluster();
        QCOMPARE(verdict(rows), Verdict::healthy);

        rows.cluster.external->data[DataKind::metadata].availability = Availability::failing;
        QCOMPARE(verdict(rows), Verdict::unknown);
    }

    void a_quorum_that_does_not_answer_may_hide_a_problem_but_one_that_refuses_does_not() {
        RowStore rows = polled_cluster();
        rows.controllers.clear();
        QVERIFY(is_health_data_missing(rows));

        rows.cluster.external->data[DataKind::quorum].availability = Availability::not_authorized;
        QVERIFY(!is_health_data_missing(rows));
    }

    void replicas_that_acls_hide_make_the_verdict_unknown() {
        RowStore rows = polled_cluster();
        rows.brokers[{1}].hidden_replicas = 4;
        QCOMPARE(verdict(rows), Verdict::unknown);

        rows = polled_cluster();
        rows.cluster.external->data[DataKind::log_sizes].availability = Availability::not_authorized;
        QCOMPARE(verdict(rows), Verdict::unknown);
    }

    void a_local_cluster_is_known_to_be_empty_only_while_its_quorum_works() {
        RowStore rows = three_azs();
        QVERIFY(are_topics_known(rows));

        rows.controllers[{103}].active = false;
        QVERIFY(is_health_data_missing(rows));
        QCOMPARE(summary_of(rows, {}).applications, ApplicationState::unknown);

        rows.controllers[{103}].active = true;
        for (const std::int32_t id : {101, 102}) rows.controllers[{id}].state = NodeState::offline;
        QVERIFY(!are_topics_known(rows));

        put(rows, "orders", 0, {1}, {1}, 1);
        QVERIFY(are_topics_known(rows));
    }

    void an_external_cluster_is_healthy_only_after_it_has_answered() {
        RowStore rows = three_azs();
        rows.controllers.clear();
        rows.cluster.external.emplace();
        QVERIFY(!are_topics_known(rows));

        rows.cluster.external->data[DataKind::metadata] = {};
        QVERIFY(are_topics_known(rows));
        QCOMPARE(verdict(rows), Verdict::unknown);

        rows.cluster.external->data[DataKind::quorum].availability = Availability::failing;
        QCOMPARE(verdict(rows), Verdict::unknown);

        rows.cluster.external->uses_zookeeper = true;
        QCOMPARE(verdict(rows), Verdict::healthy);
    }

    void the_quorum_survives_only_if_a_majority_is_known_to() {
        RowStore rows = three_azs();
        put(rows, "orders", 0, {1, 2, 3}, {1, 2, 3}, 1);
        rows.controllers[{103}].az.clear();
        QCOMPARE(what_if(rows, {LossKind::az, "c", {}}).quorum(), QuorumOutcome::survives);
        QCOMPARE(what_if(rows, {LossKind::node, {}, controller(101)}).quorum(), QuorumOutcome::survives);

        const Loss first_az{LossKind::az, "a", {}};
        QCOMPARE(what_if(rows, first_az).quorum(), QuorumOutcome::unknown);
        QVERIFY(what_if(rows, first_az).partitions.at(0).assumes_quorum);

        rows.controllers[{102}].az = "a";
        QCOMPARE(what_if(rows, first_az).quorum(), QuorumOutcome::lost);

        rows.controllers.clear();
        QCOMPARE(what_if(rows, first_az).quorum(), QuorumOutcome::unknown);
    }

    void a_commit_beyond_the_end_has_no_lag_unless_traffic_explains_it() {
        RowStore rows = two_partitions();
        QVERIFY(!lag_of(rows, GroupOffset{"orders", 0, 101}));

        rows.topics[{"orders"}].records_in_rate = 10;
        QCOMPARE(lag_of(rows, GroupOffset{"orders", 0, 101}), 0);
        QVERIFY(!lag_of(rows, GroupOffset{"orders", 0, 5'000}));
    }

    void a_partial_lag_is_a_lower_bound_and_never_zero() {
        RowStore rows = two_partitions();
        Group group;
        QVERIFY(!lag_of(rows, group).records());

        group.members.emplace_back().partitions = {{"orders", 0}, {"orders", 1}};
        group.offsets = {{"orders", 0, 100}};
        QVERIFY(!lag_of(rows, group).records());

        group.offsets = {{"orders", 0, 90}, {"orders", 1, 0}};
        QVERIFY(!lag_of(rows, group).is_partial());

        rows.partitions[{"orders", 1}].offsets_unknown = true;
        QVERIFY(lag_of(rows, group).is_partial());
        QCOMPARE(lag_of(rows, group).records(), 10);
    }

    void an_offline_partition_has_no_lag() {
        RowStore rows = two_partitions();
        rows.partitions[{"orders", 1}].leader = -1;
        Group group;
        group.offsets = {{"orders", 0, 90}, {"orders", 1, 0}};

        QVERIFY(!lag_of(rows, group.offsets.back()));
        QVERIFY(lag_of(rows, group).is_partial());
        QCOMPARE(lag_of(rows, group).records(), 10);
    }

    void a_consumer_with_unread_records_in_an_offline_partition_is_stuck() {
        RowStore rows = two_partitions();
        rows.partitions[{"orders", 1}].leader = -1;
        LoadGeneratorRow reader;
        reader.plan = ConsumerPlan();
        reader.state = LoadGeneratorState::running;
        reader.partitions.push_back({"orders", 1, 40});

        QVERIFY(!lag_of(rows, reader));
        QVERIFY(is_stuck(rows, reader));
    }

    void an_outage_makes_a_dump_incomplete_but_a_denial_only_warns() {
        ResourcesResponse dump;
        add_unread_part(dump, DumpGap::Part::resources,
                        base::Error(kafka::ErrorCode::cluster_authorization_failed), "ACLs");
        QVERIFY(check_complete(dump, DumpUse::document));
        QCOMPARE(dump.warnings.size(), std::size_t{1});

        add_unread_part(dump, DumpGap::Part::jobs, base::Error(), "Connectors");
        QVERIFY(!check_complete(dump, DumpUse::document));
        QVERIFY(check_complete(dump, DumpUse::clone));

        add_unread_part(dump, DumpGap::Part::resources, base::Error(), "Schemas");
        QVERIFY(!check_complete(dump, DumpUse::clone));
    }
};

RIPARIUM_TEST(UnknownValuesTest)
#include "unknown_values_test.moc"
