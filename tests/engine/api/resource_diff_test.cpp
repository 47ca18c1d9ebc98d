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
