#include "cluster_fixture.h"
#include "kafka/metadata/remote_log_metadata_topic.h"
#include "kafka/metadata/topic_names.h"
#include "support/test_program.h"

using namespace test;

namespace {

using kafka::ErrorCode;

wire::CreateTopicsResponse::CreatableTopicResult
create_assigned(Cluster& cluster, std::vector<std::vector<std::int32_t>> replicas,
                std::int32_t first_index = 0) {
    wire::CreateTopicsRequest r;
    auto& topic = r.topics.emplace_back();
    topic.name = "assigned";
    topic.num_partitions = -1;
    topic.replication_factor = -1;
    for (auto& brokers : replicas) {
        auto& a = topic.assignments.emplace_back();
        a.partition_index = first_index++;
        a.broker_ids = std::move(brokers);
    }

    return cluster.commit(cluster.core.create_topics(r)).topics.at(0);
}

std::int16_t grow(Cluster& cluster, const std::string& name, std::int32_t count,
                  std::optional<std::vector<std::int32_t>> brokers = {}) {
    wire::CreatePartitionsRequest r;
    auto& topic = r.topics.emplace_back();
    topic.name = name;
    topic.count = count;
    if (brokers) topic.assignments.emplace().emplace_back().broker_ids = *brokers;
    return cluster.commit(cluster.core.create_partitions(r)).results.at(0).error_code;
}

} // namespace

class ControllerTopicsTest : public QObject {
    Q_OBJECT
private slots:
    void a_created_topic_is_led_by_live_brokers_of_every_az() {
        Cluster cluster;
        const auto created = cluster.create("orders", 6);
        QCOMPARE(created.error_code, code(ErrorCode::none));
        QCOMPARE(created.num_partitions, 6);
        QCOMPARE(created.replication_factor, std::int16_t{1});
        QVERIFY(!created.topic_id.is_zero());
        QCOMPARE(cluster.image().topic(created.topic_id), cluster.image().topic("orders"));

        std::map<std::int32_t, int> led;
        for (const auto& p : cluster.image().topic("orders")->partitions) {
            QCOMPARE(p.leader_epoch, LeaderEpoch(0));
            QCOMPARE(p.replicas.size(), std::size_t{1});
            QCOMPARE(p.isr, p.replicas);
            QCOMPARE(p.directories, std::vector{uuid_of(0xd1, static_cast<std::uint8_t>(p.leader.value))});
            ++led[p.leader.value];
        }

        QCOMPARE(led, (std::map<std::int32_t, int>{{1, 2}, {2, 2}, {3, 2}}));
        VERIFY_CONTAINS(cluster.delta.new_topics, created.topic_id);
        QCOMPARE(cluster.delta.changed_partitions.at(created.topic_id).size(), std::size_t{6});
    }
    void the_create_topics_response_lists_every_config() {
        Cluster cluster(3, {}, 2);
        const auto created = cluster.create("orders", 1, 1, {{"retention.ms", "5000"}});
        QCOMPARE(created.configs->size(), topic_config_definitions().size());

        for (const auto& config : *created.configs) {
            QVERIFY(config.value);
            if (config.name == "retention.ms") {
                QCOMPARE(*config.value, std::string("5000"));
                QCOMPARE(config.config_source, std::int8_t{1});
            } else if (config.name == "min.insync.replicas") {
                QCOMPARE(*config.value, std::string("2"));
                QCOMPARE(config.config_source, std::int8_t{3});
            } else {
                QCOMPARE(config.config_source, std::int8_t{5});
            }
        }
    }
    void invalid_topics_are_rejected_as_in_apache_kafka_data() {
        QTest::addColumn<QString>("name");
        QTest::addColumn<int>("partitions");
        QTest::addColumn<int>("replicas");
        QTest::addColumn<QString>("config");
        QTest::addColumn<QString>("value");
        QTest::addColumn<int>("error");

        const auto row = [](const char* title, QString name, int partitions, int replicas, QString config,
                            QString value, int error) {
            QTest::newRow(title) << name << partitions << replicas << config << value << error;
        };

        row("empty name", "", 1, 1, "", "", 17);
        row("dot", ".", 1, 1, "", "", 17);
        row("dot dot", "..", 1, 1, "", "", 17);
        row("space", "a b", 1, 1, "", "", 17);
        row("250 characters", QString(250, 'x'), 1, 1, "", "", 17);
        row("249 characters", QString(249, 'x'), 1, 1, "", "", 0);
        row("exists", "taken.name", 1, 1, "", "", 36);
        row("collides", "taken_name", 1, 1, "", "", 17);
        row("metadata topic", "__cluster_metadata", 1, 1, "", "", 42);

        row("no partitions", "t", 0, 1, "", "", 37);
        row("minus two partitions", "t", -2, 1, "", "", 37);
        row("default partitions", "t", -1, -1, "", "", 0);
        row("too many partitions", "t", 10001, 1, "", "", 44);
        row("no replicas", "t", 1, 0, "", "", 38);
        row("more replicas than brokers", "t", 1, 4, "", "", 38);

        row("unknown config", "t", 1, 1, "no.such", "1", 40);
        row("config of the wrong type", "t", 1, 1, "retention.ms", "x", 40);
        row("config below its range", "t", 1, 1, "retention.ms", "-2", 40);
        row("segments that are too small", "t", 1, 1, "segment.bytes", "14", 40);
        row("bad word", "t", 1, 1, "cleanup.policy", "shred", 40);
        row("both policies", "t", 1, 1, "cleanup.policy", "compact, delete", 0);
        row("bad codec", "t", 1, 1, "compression.type", "brotli", 40);
        row("tiered storage", "t", 1, 1, "remote.storage.enable", "true", 40);
    }
    void invalid_topics_are_rejected_as_in_apache_kafka() {
        QFETCH(QString, name);
        QFETCH(int, partitions);
        QFETCH(int, replicas);
        QFETCH(QString, config);
        QFETCH(QString, value);
        QFETCH(int, error);

        Cluster cluster;
        cluster.create("taken.name");
        std::map<std::string, std::string> configs;
        if (!config.isEmpty()) configs[config.toStdString()] = value.toStdString();

        const auto result =
            cluster.create(name.toStdString(), partitions, static_cast<std::int16_t>(replicas), configs);
        QCOMPARE(int{result.error_code}, error);
        QCOMPARE(result.error_message.has_value(), error != 0);
        QCOMPARE(cluster.image().topics().size(), std::size_t(error == 0 ? 2 : 1));
        QVERIFY(result.configs);
    }
    void replicas_of_a_partition_are_in_three_racks_and_in_sync_from_the_start() {
        Cluster cluster(6, {{"default.replication.factor", "3"}});
        QCOMPARE(cluster.create("orders", 12, -1).replication_factor, std::int16_t{3});

        std::map<BrokerId, int> led;
        for (const auto& p : cluster.image().topic("orders")->partitions) {
            std::set<std::string> racks;
            for (const BrokerId id : p.replicas) racks.insert(*cluster.image().broker(id)->rack);
            QCOMPARE(racks.size(), std::size_t{3});
            QCOMPARE(p.isr, p.replicas);
            QCOMPARE(p.leader, p.replicas.front());
            ++led[p.leader];
        }

        for (const auto& [id, partitions] : led) QCOMPARE(partitions, 2);
    }
    void the_error_for_more_replicas_than_brokers_includes_both_counts() {
        Cluster cluster;
        QCOMPARE(
            *cluster.create("t", 1, 4).error_message,
            std::string("Unable to replicate the partition 4 time(s): The target replication factor of 4 "
                        "cannot be reached because only 3 broker(s) are registered."));
    }
    void a_fenced_broker_gets_replicas_but_is_not_in_sync() {
        Cluster cluster;
        cluster.kill_broker(2);
        cluster.create("orders", 3, 3);

        for (const auto& p : cluster.image().topic("orders")->partitions) {
            QCOMPARE(p.replicas.size(), std::size_t{3});
            QCOMPARE(p.isr.size(), std::size_t{2});
            QVERIFY(!contains(p.isr, BrokerId(2)));
            QCOMPARE_NE(p.leader, BrokerId(2));
        }
    }
    void a_null_config_is_refused() {
        Cluster cluster;
        wire::CreateTopicsRequest r;
        auto& topic = r.topics.emplace_back();
        topic.name = "t";
        topic.num_partitions = 1;
        topic.replication_factor = 1;
        topic.configs.emplace_back().name = "retention.ms";

        const auto response = cluster.commit(cluster.core.create_topics(r));
        QCOMPARE(response.topics[0].error_code, code(ErrorCode::invalid_config));
        QCOMPARE(*response.topics[0].error_message,
                 std::string("Null value not supported for topic configs: retention.ms"));
    }
    void validate_only_changes_nothing() {
        Cluster cluster;
        wire::CreateTopicsRequest r;
        r.validate_only = true;
        auto& topic = r.topics.emplace_back();
        topic.name = "t";
        topic.num_partitions = 4;
        topic.replication_factor = 1;

        const auto decision = cluster.core.create_topics(r);
        VERIFY_EMPTY(decision.records);
        QCOMPARE(decision.response.topics[0].num_partitions, 4);
    }
    void a_duplicate_topic_name_is_rejected_once() {
        Cluster cluster;
        wire::CreateTopicsRequest r;
        for (const char* name : {"a", "b", "a"}) {
            auto& topic = r.topics.emplace_back();
            topic.name = name;
            topic.num_partitions = 1;
            topic.replication_factor = 1;
        }

        const auto response = cluster.commit(cluster.core.create_topics(r));
        QCOMPARE(response.topics.size(), std::size_t{2});
        QCOMPARE(response.topics[0].name, std::string("b"));
        QCOMPARE(response.topics[1].error_code, code(ErrorCode::invalid_request));
        QCOMPARE(cluster.image().topic("a"), nullptr);
    }
    void topic_names_in_one_request_may_not_collide() {
        Cluster cluster;
        wire::CreateTopicsRequest r;
        for (const char* name : {"a.b", "a_b"}) {
            auto& topic = r.topics.emplace_back();
            topic.name = name;
            topic.num_partitions = 1;
            topic.replication_factor = 1;
        }

        const auto response = cluster.commit(cluster.core.create_topics(r));
        QCOMPARE(response.topics[0].error_code, code(ErrorCode::none));
        QCOMPARE(response.topics[1].error_code, code(ErrorCode::invalid_topic_exception));
    }
    void no_topic_is_created_while_every_broker_is_fenced() {
        Cluster cluster(0);
        QCOMPARE(cluster.create("t").error_code, code(ErrorCode::invalid_replication_factor));
        cluster.register_broker(1);
        const auto result = cluster.create("t");
        QCOMPARE(result.error_code, code(ErrorCode::invalid_replication_factor));
        QCOMPARE(
            *result.error_message,
            std::string("Unable to replicate the partition 1 time(s): All brokers are currently fenced."));
    }
    void a_manual_assignment_is_used_unchanged() {
        Cluster cluster;
        const auto created = create_assigned(cluster, {{3}, {1}, {3}});
        QCOMPARE(created.error_code, code(ErrorCode::none));
        QCOMPARE(created.num_partitions, 3);
        QCOMPARE(cluster.partition("assigned", 0).leader, BrokerId(3));
        QCOMPARE(cluster.partition("assigned", 1).leader, BrokerId(1));
        QCOMPARE(cluster.partition("assigned", 2).leader, BrokerId(3));
    }
    void bad_manual_assignments_are_refused() {
        Cluster cluster;

        QCOMPARE(create_assigned(cluster, {{99}}).error_code, code(ErrorCode::invalid_replica_assignment));
        QCOMPARE(create_assigned(cluster, {{}}).error_code, code(ErrorCode::invalid_replica_assignment));
        QCOMPARE(create_assigned(cluster, {{1, 1}}).error_code, code(ErrorCode::invalid_replica_assignment));
        QCOMPARE(create_assigned(cluster, {{1, 2}, {1}}).error_code,
                 code(ErrorCode::invalid_replica_assignment));
        QCOMPARE(create_assigned(cluster, {{1}}, 1).error_code, code(ErrorCode::invalid_replica_assignment));
        QCOMPARE(create_assigned(cluster, {{1}}, -1).error_code, code(ErrorCode::invalid_replica_assignment));

        VERIFY_EMPTY(cluster.image().topics());
    }
    void a_deleted_name_can_be_used_again_with_a_new_id() {
        Cluster cluster;
        const auto first = cluster.create("orders", 3, 1, {{"retention.ms", "1"}});

        const auto gone = cluster.remove("orders");
        QCOMPARE(gone.error_code, code(ErrorCode::none));
        QCOMPARE(gone.topic_id, first.topic_id);
        QCOMPARE(cluster.delta.removed_topics.size(), std::size_t{1});
        QCOMPARE(cluster.delta.removed_topics[0].partitions, 3);
        VERIFY_EMPTY(cluster.image().configs_of(ConfigResourceType::topic, "orders"));
        QCOMPARE(cluster.image().partition_count(), std::size_t{0});

        const auto second = cluster.create("orders");
        QCOMPARE(second.error_code, code(ErrorCode::none));
        QCOMPARE_NE(second.topic_id, first.topic_id);
    }
    void ambiguous_or_unknown_deletions_are_rejected() {
        Cluster cluster;
        const auto id = cluster.create("orders").topic_id;
        QCOMPARE(cluster.remove("nope").error_code, code(ErrorCode::unknown_topic_or_partition));

        const auto delete_code = [&](std::optional<std::string> name, TopicId topic) {
            wire::DeleteTopicsRequest r;
            auto& t = r.topics.emplace_back();
            t.name = std::move(name);
            t.topic_id = topic;
            return cluster.core.delete_topics(r, 6).response.responses.at(0).error_code;
        };

        QCOMPARE(delete_code("orders", id), code(ErrorCode::invalid_request));
        QCOMPARE(delete_code(std::nullopt, {}), code(ErrorCode::invalid_request));
        QCOMPARE(delete_code(std::nullopt, uuid_of(9, 9)), code(ErrorCode::unknown_topic_id));
        QCOMPARE(delete_code(std::nullopt, id), code(ErrorCode::none));

        wire::DeleteTopicsRequest both;
        both.topics.emplace_back().name = "orders";
        both.topics.emplace_back().topic_id = id;
        const auto decision = cluster.core.delete_topics(both, 6);
        VERIFY_EMPTY(decision.records);
        QCOMPARE(decision.response.responses.at(0).error_code, code(ErrorCode::invalid_request));
    }
    void topic_deletion_can_be_disabled() {
        Cluster cluster(1, {{"delete.topic.enable", "false"}});
        cluster.create("orders");
        QCOMPARE(cluster.remove("orders").error_code, code(ErrorCode::topic_deletion_disabled));
    }
    void new_partitions_are_numbered_after_the_existing_ones() {
        Cluster cluster;
        cluster.create("orders", 2);
        const auto before = cluster.partition("orders", 0);
        QCOMPARE(grow(cluster, "orders", 5), code(ErrorCode::none));
        QCOMPARE(cluster.image().topic("orders")->partitions.size(), std::size_t{5});
        QCOMPARE(cluster.partition("orders", 0), before);
        QCOMPARE(grow(cluster, "orders", 6, std::vector<std::int32_t>{2}), code(ErrorCode::none));
        QCOMPARE(cluster.partition("orders", 5).leader, BrokerId(2));
    }
    void partitions_that_cannot_be_added_are_refused() {
        Cluster cluster;
        cluster.create("orders", 3);

        QCOMPARE(grow(cluster, "orders", 3), code(ErrorCode::invalid_partitions));
        QCOMPARE(grow(cluster, "orders", 0), code(ErrorCode::invalid_partitions));
        QCOMPARE(grow(cluster, "nope", 3), code(ErrorCode::unknown_topic_or_partition));
        QCOMPARE(grow(cluster, "orders", 5, std::vector<std::int32_t>{1}),
                 code(ErrorCode::invalid_replica_assignment));
        QCOMPARE(grow(cluster, "orders", 4, std::vector<std::int32_t>{99}),
                 code(ErrorCode::invalid_replica_assignment));
        QCOMPARE(grow(cluster, "orders", 2'000'000), code(ErrorCode::policy_violation));
    }
    void producer_ids_come_in_blocks_that_never_overlap() {
        Cluster cluster;
        wire::AllocateProducerIdsRequest r;
        r.broker_id = 1;
        r.broker_epoch = cluster.image().broker(BrokerId(1))->epoch;

        const auto first = cluster.commit(cluster.core.allocate_producer_ids(r));
        const auto second = cluster.commit(cluster.core.allocate_producer_ids(r));
        QCOMPARE(first.producer_id_start, std::int64_t{0});
        QCOMPARE(first.producer_id_len, 1000);
        QCOMPARE(second.producer_id_start, std::int64_t{1000});

        r.broker_epoch = 12345;
        QCOMPARE(cluster.core.allocate_producer_ids(r).response.error_code,
                 code(ErrorCode::stale_broker_epoch));
    }
    void a_topic_name_has_only_kafkas_legal_characters() {
        const std::string_view legal = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
        for (int byte = 0; byte < 256; ++byte) {
            const std::string name(max_topic_name, static_cast<char>(byte));
            QCOMPARE(validate_topic_name(name).has_value(), legal.find(name[0]) != std::string_view::npos);
        }
        for (const char* name : {"", ".", ".."}) QVERIFY(!validate_topic_name(name));
        QVERIFY(is_internal_topic("__transaction_state"));
    }
    void a_manual_assignment_needs_an_active_broker_and_no_counts() {
        Cluster cluster;
        cluster.kill_broker(3);
        QCOMPARE(create_assigned(cluster, {{3}}).error_code, code(ErrorCode::invalid_replica_assignment));

        wire::CreateTopicsRequest request;
        auto& topic = request.topics.emplace_back();
        topic.name = "t";
        topic.assignments.emplace_back().broker_ids = {1};

        for (const int count : {1, -1}) {
            topic.num_partitions = count;
            topic.replication_factor = static_cast<std::int16_t>(-count);
            QCOMPARE(cluster.core.create_topics(request).response.topics.at(0).error_code,
                     code(ErrorCode::invalid_request));
        }
    }
    void the_mutation_quota_is_charged_per_partition_and_can_refuse() {
        Cluster cluster;
        cluster.create("old", 3);

        wire::CreateTopicsRequest creation;
        creation.topics.emplace_back().name = "new";
        creation.topics[0].num_partitions = creation.topics[0].replication_factor = 2;

        wire::CreatePartitionsRequest growth;
        growth.topics.emplace_back().name = "old";
        growth.topics[0].count = 7;

        wire::DeleteTopicsRequest deletion;
        deletion.topic_names = {"old"};

        for (const bool exceeded : {false, true}) {
            std::size_t charged = 0;
            const MutationQuota quota = [&](std::size_t count) -> base::Result<> {
                charged += count;
                if (exceeded) return base::Error(ErrorCode::throttling_quota_exceeded);
                return {};
            };

            QCOMPARE(cluster.core.create_topics(creation, quota).records.empty(), exceeded);
            QCOMPARE(cluster.core.create_partitions(growth, quota).records.empty(), exceeded);
            QCOMPARE(cluster.core.delete_topics(deletion, 5, quota).records.empty(), exceeded);
            QCOMPARE(charged, 2U + 4U + 3U);
        }
    }
    void a_request_adds_at_most_ten_thousand_partitions() {
        Cluster cluster;
        cluster.create("t");
        QCOMPARE(grow(cluster, "t", 10'002), code(ErrorCode::policy_violation));
        QCOMPARE(grow(cluster, "t", 10'001), 0);
        QCOMPARE(create_assigned(cluster, std::vector(10'001, std::vector{1})).error_code,
                 code(ErrorCode::policy_violation));
    }
    void a_topic_that_is_named_twice_is_not_deleted() {
        Cluster cluster;
        cluster.create("t");
        wire::DeleteTopicsRequest request;
        request.topic_names = {"t", "t"};
        QCOMPARE(cluster.commit(cluster.core.delete_topics(request, 5)).responses.at(0).error_message.value(),
                 "Duplicate topic name.");
        QVERIFY(cluster.image().topic("t"));
    }
    void the_remote_log_metadata_topic_can_be_deleted_only_without_tiered_storage() {
        for (const bool tiered : {false, true}) {
            Cluster cluster(1, {{"remote.log.storage.system.enable", tiered ? "true" : "false"}});
            const std::string name(remote_log_metadata_topic);

            std::map<std::string, std::string> configs;
            for (const auto& [key, value] : remote_log_metadata_configs) {
                QCOMPARE(cluster.create(name, 1, 1, configs).error_code, code(ErrorCode::invalid_config));
                configs.emplace(key, value);
            }

            auto expiring = configs;
            expiring["retention.ms"] = "1";
            QCOMPARE(cluster.create(name, 1, 1, expiring).error_code, code(ErrorCode::invalid_config));

            QCOMPARE(cluster.create(name, 1, 1, configs).error_code, 0);
            QCOMPARE(grow(cluster, name, 2), code(ErrorCode::invalid_topic_exception));
            QCOMPARE(cluster.remove(name).error_code != 0, tiered);
        }
    }
    void validate_only_adds_no_partitions() {
        Cluster cluster;
        cluster.create("t");
        wire::CreatePartitionsRequest request;
        request.topics.emplace_back().name = "t";
        request.topics[0].count = 2;
        request.validate_only = true;
        QCOMPARE(cluster.commit(cluster.core.create_partitions(request)).results.at(0).error_code, 0);
        VERIFY_EMPTY(cluster.delta);
    }
    void disabled_deletion_has_its_own_error_from_version_3_on() {
        Cluster cluster(1, {{"delete.topic.enable", "false"}});
        wire::DeleteTopicsRequest request;
        request.topic_names = {"t"};
        QCOMPARE(cluster.core.delete_topics(request, 3).response.responses.at(0).error_code,
                 code(ErrorCode::topic_deletion_disabled));
    }
};

RIPARIUM_TEST(ControllerTopicsTest)
#include "controller_topics_test.moc"
