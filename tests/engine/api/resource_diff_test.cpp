#include "api/documents/placement.h"
#include "api/documents/resource_diff.h"
#include "support/test_program.h"

namespace {

using StepKind = api::ResourceChange::Action;

api::ClusterResources with_topic(std::int32_t partitions, std::int16_t replicas,
                                 std::map<std::string, std::string> config = {}) {
    api::ClusterResources resources;
    resources.topics = {{"orders", partitions, replicas, std::move(config), {}}};
    return resources;
}

using ReplicaLists = std::vector<std::vector<std::int32_t>>;

api::ResourcesResponse dump_with_placement(std::vector<api::AzLayout> racks, const ReplicaLists& orders) {
    api::ResourcesResponse dump;
    dump.azs = std::move(racks);
    dump.resources = with_topic(static_cast<std::int32_t>(orders.size()), 2);
    dump.placement["orders"].replicas = orders;
    dump.placement["__consumer_offsets"].replicas = {orders.front()};
    return dump;
}

std::string notes_of(const api::LocalDocument& clone) {
    std::string text;
    for (const std::string& note : clone.notes) text += note + '\n';
    return text;
}

} // namespace

class ResourceDiffTest : public QObject {
    Q_OBJECT
private slots:
    void default_counts_and_equivalent_values_are_no_change() {
        const auto current =
            with_topic(6, 3, {{"cleanup.policy", "compact,delete"}, {"ratio", "1.0E-4"}, {"on", "true"}});
        const auto desired =
            with_topic(-1, -1, {{"cleanup.policy", "compact, delete"}, {"ratio", "0.0001"}, {"on", "TRUE"}});

        VERIFY_EMPTY(api::plan_changes(current, desired, true));
        QCOMPARE(api::plan_changes(with_topic(1, 1, {{"n", "9223372036854775807"}}),
                                   with_topic(1, 1, {{"n", "9223372036854775806"}}), false)
                     .size(),
                 1U);
    }
    void nothing_is_deleted_without_prune() {
        auto current = with_topic(1, 1, {{"retention.ms", "1"}});
        current.topics->push_back({"old", 1, 1, {}, {}});
        current.topics->push_back({"__consumer_offsets", 1, 1, {}, {}});
        current.acls = {api::Acl()};

        const auto kept = api::plan_changes(current, with_topic(1, 1), false);
        QCOMPARE(kept.size(), 1U);
        QCOMPARE(kept[0].action, StepKind::keep);

        const auto pruned = api::plan_changes(current, with_topic(1, 1), true);
        QCOMPARE(pruned.size(), 2U); // Neither the internal topic nor the undeclared list of ACLs.
        QCOMPARE(pruned[0].fields,
                 std::vector<api::FieldChange>({{"config.retention.ms", "1", std::nullopt}}));
        QCOMPARE(pruned[1].name, std::string("old"));
        QVERIFY(std::ranges::all_of(pruned, api::deletes_something));
    }
    void fewer_partitions_and_another_replication_factor_are_impossible() {
        auto fewer = with_topic(9, 3);
        fewer.locations[api::location_key(api::ResourceType::topic, "orders", "partitions")] = "a.yaml:3";

        const auto plan = api::plan_changes(with_topic(10, 3), fewer, false);
        QCOMPARE(plan.at(0).action, StepKind::impossible);
        VERIFY_STARTS_WITH(plan[0].note, "a.yaml:3: ");

        QCOMPARE(api::plan_changes(with_topic(9, 3), with_topic(9, 2), false).at(0).action,
                 StepKind::impossible);
        QCOMPARE(api::plan_changes(with_topic(9, 3), with_topic(10, 3), false).at(0).action,
                 StepKind::update);
        QCOMPARE(api::compare_resources(with_topic(10, 3), fewer).at(0).action, StepKind::update);
    }
    void the_clone_of_a_cluster_that_hides_its_acl_default_denies() {
        api::ResourcesResponse dump;
        dump.resources = with_topic(1, 1);
        VERIFY_EMPTY(api::clone_of(dump, "open").document.layout->broker_config);

        dump.resources.acls.emplace(1);
        const std::map<std::string, std::string> denying{{"allow.everyone.if.no.acl.found", "false"}};
        QCOMPARE(api::clone_of(dump, "guarded").document.layout->broker_config, denying);
    }
    void only_broker_ids_that_are_invalid_locally_change() {
        QCOMPARE(api::local_broker_ids({0, 1, 2}), (api::BrokerIdMap{{0, 3}, {1, 1}, {2, 2}}));
        QCOMPARE(api::local_broker_ids({1, 1000, 1001, 1002}),
                 (api::BrokerIdMap{{1, 1}, {1000, 3}, {1001, 4}, {1002, 2}}));
    }
    void a_plan_of_the_clone_gets_the_broker_ids_of_the_original() {
        const api::ClusterPlan rehearsed{.moves = {{.key = {"orders", 0}, .from = {3, 1}, .to = {2, 1}},
                                                   {.key = {"__riparium_copy", 0}, .from = {3}, .to = {1}}},
                                         .drained_brokers = {3}};
        const api::ClusterPlan expected{.moves = {{.key = {"orders", 0}, .from = {0, 1}, .to = {1002, 1}}},
                                        .drained_brokers = {0}};
        QCOMPARE(api::plan_for_original(rehearsed, {0, 1, 1002}), expected);
    }
    void a_clone_that_fits_has_the_placement_and_no_notes() {
        const auto dump = dump_with_placement({{"x", {{.id = 7}}}, {"y", {{.id = 3}}}}, {{7, 3}, {7, 3}});
        const api::LocalDocument clone = api::clone_of(dump, "twin");

        QCOMPARE(notes_of(clone), std::string());
        QCOMPARE(clone.document.layout->azs, dump.azs);
        QCOMPARE(clone.placement.at("orders").replicas, dump.placement.at("orders").replicas);
        QCOMPARE(clone.document.layout->broker_config.at("offsets.topic.num.partitions"), std::string("1"));
        VERIFY_EMPTY(api::document_of(dump, "file").document.layout->broker_config);
    }
    void a_renumbered_clone_lists_the_mapping_and_compares_equal() {
        auto dump = dump_with_placement({{"eu.1", {{.id = 0}, {.id = 1}}}, {"", {{.id = 1002}}}},
                                        {{1002, 0}, {0, 1}});
        dump.placement["_schemas"].replicas = {{0}};
        const api::LocalDocument clone = api::clone_of(dump, "twin");

        QCOMPARE(clone.placement.at("orders").replicas, (ReplicaLists{{2, 3}, {3, 1}}));
        for (const char* note : {"0 = 3, 1002 = 2", "Rack eu.1 is named eu-1", "without a rack", "_schemas"})
            VERIFY_CONTAINS(notes_of(clone), note);

        api::ResourcesResponse twin;
        twin.azs = clone.document.layout->azs;
        twin.placement = clone.placement;
        auto differences = api::compare_placement(api::brokers_of(dump), api::brokers_of(twin));
        VERIFY_EMPTY(differences.topics);
        VERIFY_EMPTY(differences.brokers);
        QCOMPARE(differences.renumbered, (api::BrokerIdMap{{0, 3}, {1002, 2}}));

        twin.placement["orders"].replicas[1] = {1, 3};
        twin.azs[1].name = "b";
        differences = api::compare_placement(api::brokers_of(dump), api::brokers_of(twin));
        QCOMPARE(differences.topics.at(0).fields,
                 std::vector<api::FieldChange>({{"replicas.1", "0,1", "1,3"}}));
        QCOMPARE(differences.brokers, std::vector<api::FieldChange>({{"az.1002", "a", "b"}}));
    }
    void brokers_beyond_the_limit_share_one_of_their_az() {
        std::vector<api::AzLayout> racks{{"x", {{.id = 50}}}, {"y", {}}};
        for (int id = 1; id <= 30; ++id) racks[1].brokers.push_back({.id = id});
        const api::LocalDocument clone =
            api::clone_of(dump_with_placement(racks, {{30, 50}, {30, 1}}), "twin");

        QCOMPARE(clone.placement.at("orders").replicas, (ReplicaLists{{1, 50}, {1, 2}}));
        VERIFY_CONTAINS(notes_of(clone), "share a broker (original = local): 30 = 1.");
        VERIFY_CONTAINS(notes_of(clone), "lacks theirs: orders-1.");
    }
    void an_offline_coordinator_costs_a_clone_its_groups_but_not_its_records() {
        auto dump = dump_with_placement({{"x", {{.id = 1}, {.id = 2}}}}, {{1, 2}});
        VERIFY_EMPTY(api::omitted_groups_note(dump, true));

        dump.status.offline = {"__consumer_offsets-0"};
        QVERIFY(api::check_records_readable(dump));
        VERIFY_CONTAINS(api::omitted_groups_note(dump, true), "is offline");

        dump.status.offline.emplace_back("orders-0");
        QVERIFY(!api::check_records_readable(dump));
    }
    void a_large_foreign_cluster_is_fitted_into_a_valid_layout() {
        api::ResourcesResponse dump;
        for (int rack = 0; rack < 8; ++rack) {
            dump.azs.push_back({"rack " + std::to_string(rack), {}});
            for (int i = 0; i < 8; ++i) dump.azs.back().brokers.push_back({.id = rack * 100 + i});
        }

        dump.resources = with_topic(1, 35, {{"confluent.tier.enable", "true"}, {"retention.ms", "1"}});
        dump.resources.users = {api::UserSpec()};
        dump.foreign_configs["orders"] = {"confluent.tier.enable"};
        dump.broker_config = {{"num.io.threads", "64"}, {"min.insync.replicas", "2"}};

        const api::ClusterDocument clone = api::clone_of(dump, "prod.eu").document;
        VERIFY_EMPTY(api::problems_of(*clone.layout));
        QCOMPARE(clone.layout->broker_config.size(), 1U);
        QCOMPARE(clone.resources.topics->at(0).replication_factor, 30);
        QCOMPARE(clone.resources.topics->at(0).config.size(), 1U);
        QVERIFY(!clone.resources.users);

        VERIFY_EMPTY(api::compare_resources(api::document_of(dump, "x").document.resources, dump.resources));
    }
};

RIPARIUM_TEST(ResourceDiffTest)
#include "resource_diff_test.moc"
