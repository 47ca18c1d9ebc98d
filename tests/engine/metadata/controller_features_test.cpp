#include "cluster_fixture.h"
#include "kafka/metadata/features.h"
#include "support/test_program.h"

using namespace test;

namespace {

enum Upgrade : std::int8_t { upgrade = 1, safe_downgrade = 2, unsafe_downgrade = 3 };

wire::UpdateFeaturesRequest update_request(std::string_view feature, std::int16_t level, std::int8_t type) {
    wire::UpdateFeaturesRequest request;
    auto& update = request.feature_updates.emplace_back();
    update.feature = feature;
    update.max_version_level = level;
    update.upgrade_type = type;
    return request;
}

/// Updates a feature and returns the error message, or "" on success.
std::string change(Cluster& cluster, std::string_view feature, std::int16_t level, std::int8_t type) {
    const auto response = cluster.commit(cluster.core.update_features(update_request(feature, level, type)));
    if (response.error_code == 0) return "";
    const std::string& text = *response.error_message;
    const std::string_view before = "had an error: ";
    return text.substr(text.find(before) + before.size());
}

} // namespace

class ControllerFeaturesTest : public QObject {
    Q_OBJECT
private slots:
    void a_downgrade_requires_a_downgrade_type() {
        Cluster cluster;
        const auto level = [&] { return cluster.image().feature_level(transaction_feature); };

        QCOMPARE(
            change(cluster, transaction_feature, 1, upgrade),
            "Invalid update version 1 for feature transaction.version. Can't downgrade the version of this "
            "feature without setting the upgrade type to either safe or unsafe downgrade.");
        QCOMPARE(level(), std::int16_t{2});

        QCOMPARE(change(cluster, transaction_feature, 1, safe_downgrade), "");
        QCOMPARE(level(), std::int16_t{1});

        QCOMPARE(change(cluster, transaction_feature, 0, unsafe_downgrade), "");
        QCOMPARE(level(), std::int16_t{0});

        QCOMPARE(
            change(cluster, transaction_feature, 2, safe_downgrade),
            "Invalid update version 2 for feature transaction.version. Can't downgrade to a newer version.");
        QCOMPARE(change(cluster, transaction_feature, 2, upgrade), "");
        QCOMPARE(level(), std::int16_t{2});
    }

    void levels_that_a_node_does_not_support_are_rejected() {
        Cluster cluster;
        VERIFY_ENDS_WITH(change(cluster, transaction_feature, 3, upgrade), "101 only supports versions 0-2");
        VERIFY_ENDS_WITH(change(cluster, "no.such.feature", 1, upgrade), "does not support this feature.");
        VERIFY_ENDS_WITH(change(cluster, "no.such.feature", 0, upgrade),
                         "Feature no.such.feature not found.");
        VERIFY_ENDS_WITH(change(cluster, transaction_feature, -1, upgrade), "cannot be less than 0.");
        VERIFY_ENDS_WITH(change(cluster, transaction_feature, 1, 7),
                         "does not support the given upgrade type.");
        QVERIFY(!change(cluster, metadata_version_feature, metadata_version - 1, unsafe_downgrade).empty());

        auto older = Cluster::registration(4);
        for (auto& feature : older.features)
            if (feature.name == transaction_feature) feature.max_supported_version = 1;
        QCOMPARE(change(cluster, transaction_feature, 1, safe_downgrade), "");
        cluster.commit(cluster.core.register_broker(older, cluster.next, cluster.now));
        VERIFY_ENDS_WITH(change(cluster, transaction_feature, 2, upgrade),
                         "Broker 4 only supports versions 0-1");
    }

    void feature_updates_are_atomic() {
        Cluster cluster;
        auto request = update_request(transaction_feature, 1, safe_downgrade);
        request.feature_updates.push_back(update_request(elr_feature, 9, upgrade).feature_updates[0]);

        auto decision = cluster.core.update_features(request);
        VERIFY_EMPTY(decision.records);
        VERIFY_EMPTY(decision.response.results);

        request.feature_updates[1].max_version_level = 1;
        request.validate_only = true;
        decision = cluster.core.update_features(request);
        VERIFY_EMPTY(decision.records);
        QCOMPARE(decision.response.error_code, code(kafka::ErrorCode::none));
        QCOMPARE(decision.response.results.size(), std::size_t{2});

        request.validate_only = false;
        QCOMPARE(cluster.core.update_features(request).records.size(),
                 std::size_t{1}); // The other feature is unchanged.
    }

    /// Cluster::write() checks the image's invariants after each step.
    void eligible_leaders_survive_disabling_and_enabling_elr() {
        Cluster cluster(2);
        cluster.create("t", 1, 2);
        const BrokerId last = cluster.partition("t", 0).leader;
        const int other = last.value == 1 ? 2 : 1;

        cluster.kill_broker(other);
        cluster.kill_broker(last.value);
        VERIFY_EMPTY(cluster.partition("t", 0).isr);

        QCOMPARE(change(cluster, elr_feature, 0, safe_downgrade), "");
        const Replicas complete_replicas = cluster.partition("t", 0).isr;
        QVERIFY(contains(complete_replicas, last));
        VERIFY_EMPTY(cluster.partition("t", 0).elr);

        QCOMPARE(change(cluster, elr_feature, 1, upgrade), "");
        VERIFY_EMPTY(cluster.partition("t", 0).isr);
        QCOMPARE(cluster.partition("t", 0).elr, complete_replicas);

        cluster.start_broker(last.value, 2, true);
        QCOMPARE(cluster.partition("t", 0).leader, last);
    }

    void enabling_elr_makes_min_isr_cluster_wide() {
        Cluster cluster;
        QCOMPARE(change(cluster, elr_feature, 0, safe_downgrade), "");

        wire::IncrementalAlterConfigsRequest request;
        for (const char* broker : {"", "1"}) {
            auto& resource = request.resources.emplace_back();
            resource.resource_type = 4;
            resource.resource_name = broker;
            auto& config = resource.configs.emplace_back();
            config.name = "min.insync.replicas";
            config.config_operation = *broker ? 0 : 1;
            if (*broker) config.value = "2";
        }

        for (const auto& response : cluster.commit(cluster.core.incremental_alter_configs(request)).responses)
            QCOMPARE(response.error_code, code(kafka::ErrorCode::none));

        QCOMPARE(change(cluster, elr_feature, 1, upgrade), "");
        const auto& image = cluster.image();
        VERIFY_EMPTY(image.configs_of(ConfigResourceType::broker, "1"));
        QCOMPARE(image.configs_of(ConfigResourceType::broker, "").at("min.insync.replicas"), "1");
    }
    void an_update_to_the_current_level_succeeds_and_writes_nothing() {
        Cluster cluster;
        for (const Upgrade type : {upgrade, safe_downgrade, unsafe_downgrade}) {
            QCOMPARE(change(cluster, elr_feature, 1, type), "");
            VERIFY_EMPTY(cluster.delta);
        }
    }
    void only_disabling_elr_clears_the_eligible_replicas() {
        Cluster cluster(2, {}, 2);
        cluster.put_topic("t", {partition_state({1, 2}, 1, {1}, {2})});
        QCOMPARE(change(cluster, group_feature, 0, safe_downgrade), "");
        QCOMPARE(cluster.partition("t", 0).elr, ids({2}));
        QCOMPARE(change(cluster, elr_feature, 0, safe_downgrade), "");
        QCOMPARE(cluster.partition("t", 0).elr, ids({}));
    }
    void enabling_elr_keeps_the_min_isr_of_the_cluster_and_of_topics() {
        Cluster cluster(3, {}, 2);
        cluster.disable_elr();
        cluster.create("t", 1, 3, {{"min.insync.replicas", "3"}});
        cluster.put_config(ConfigResourceType::broker, "1", "num.io.threads", "9");
        QCOMPARE(change(cluster, elr_feature, 1, upgrade), "");
        VERIFY_EMPTY(cluster.delta.changed_configs);
    }

    void disabling_elr_does_not_elect_a_replica_that_lost_its_log() {
        Cluster cluster(2, {{"unclean.leader.election.enable", "false"}}, 2);
        cluster.put_topic("t", {partition_state({1, 2}, 1, {1, 2})});
        cluster.logs[1] = {{{LeaderEpoch(0), Offset(0)}}, Offset(600), Offset(600)};

        for (const int id : {1, 2}) cluster.kill_broker(id);
        cluster.start_broker(2, 2); // Its log is empty.
        cluster.register_broker(1, 2);
        QCOMPARE(cluster.partition("t", 0).leader.value, -1);

        wire::UpdateFeaturesRequest request;
        request.feature_updates.emplace_back().feature = elr_feature;
        request.feature_updates[0].upgrade_type = 2; // A safe downgrade.
        cluster.commit(cluster.core.update_features(request));
        QCOMPARE_NE(cluster.partition("t", 0).leader.value, 2);
    }
};

RIPARIUM_TEST(ControllerFeaturesTest)
#include "controller_features_test.moc"
