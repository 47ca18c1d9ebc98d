#include "cluster_fixture.h"
#include "kafka/metadata/record_versions.h"
#include "support/test_program.h"

using namespace test;

namespace {

/// Builds an image from `records`.
ClusterImage replayed(const std::vector<RecordToWrite>& records) {
    ClusterImage image;
    ImageDelta delta;
    Offset offset{0};

    for (const RecordToWrite& r : records) {
        // Encode and decode each record, as a restart does.
        const auto decoded = decode_record(encode_record(r));
        RIPARIUM_ASSERT(decoded.has_value(), "what is written can be read");
        const auto applied = image.apply(decoded->record, offset, LeaderEpoch(1), delta);
        RIPARIUM_ASSERT(applied.has_value(), "the log replays");
        offset += 1;
    }

    return image;
}

TopicRecord topic_record(const std::string& name, TopicId id) {
    TopicRecord r;
    r.name = name;
    r.topic_id = id;
    return r;
}

/// Applies one random operation to the cluster.
void apply_random_operation(Cluster& cluster, base::Rng& rng) {
    const int broker = 1 + static_cast<int>(rng.below(5));
    const std::string topic = fmt::format("topic-{}", rng.below(12));
    const bool registered = cluster.image().broker(BrokerId(broker)) != nullptr;

    switch (rng.below(8)) {
    case 0:
        cluster.create(topic, 1 + static_cast<std::int32_t>(rng.below(20)), 1, {{"retention.ms", "77"}});
        break;
    case 1:
        cluster.remove(topic);
        break;
    case 2:
        if (registered) cluster.heartbeat_from(broker, rng.chance(1, 3), rng.chance(1, 3));
        break;
    case 3:
        cluster.now += std::chrono::seconds(10); // The session of any earlier incarnation has expired.
        cluster.start_broker(broker, static_cast<std::uint8_t>(rng.below(250)));
        break;
    case 4:
        while (const auto fenced = cluster.core.tick(cluster.now)) cluster.write(fenced->records);
        break;
    case 5: {
        wire::CreatePartitionsRequest r;
        r.topics.emplace_back().name = topic;
        r.topics[0].count = 1 + static_cast<std::int32_t>(rng.below(40));
        cluster.commit(cluster.core.create_partitions(r));
        break;
    }
    case 6: {
        wire::IncrementalAlterConfigsRequest r;
        auto& resource = r.resources.emplace_back();
        resource.resource_type = 2;
        resource.resource_name = topic;

        auto& config = resource.configs.emplace_back();
        config.name = "segment.ms";
        config.config_operation = static_cast<std::int8_t>(rng.below(2));
        config.value = "9000";

        cluster.commit(cluster.core.incremental_alter_configs(r));
        break;
    }
    default:
        if (registered) cluster.heartbeat_from(broker);
    }
}

} // namespace

class ImageTest : public QObject {
    Q_OBJECT
private slots:
    void a_new_cluster_has_the_features_and_defaults_of_its_bootstrap_records() {
        Cluster cluster(0, {}, 2);
        QCOMPARE(cluster.image().feature_level("metadata.version"), metadata_version);
        QCOMPARE(cluster.image().feature_level("transaction.version"), std::int16_t{2});
        QCOMPARE(cluster.image().configs_of(ConfigResourceType::broker, "").at("min.insync.replicas"),
                 std::string("2"));
        QVERIFY(!cluster.image().in_transaction());
    }
    void replaying_the_log_or_a_snapshot_reproduces_the_image() {
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            base::Rng rng(seed);
            Cluster cluster;
            for (int i = 0; i < 150; ++i) apply_random_operation(cluster, rng);

            QVERIFY2(replayed(cluster.log).same_content(cluster.image()), qPrintable(QString::number(seed)));
            QVERIFY2(replayed(cluster.image().snapshot_records()).same_content(cluster.image()),
                     qPrintable(QString::number(seed)));
            QVERIFY(!cluster.image().topics().empty());
        }
    }
    void records_of_a_transaction_take_effect_at_its_end() {
        ClusterImage image;
        ImageDelta delta;
        const auto apply = [&](const MetadataRecord& r) {
            QVERIFY(image.apply(r, Offset(image.last_offset().value + 1), LeaderEpoch(1), delta));
        };

        apply(BeginTransactionRecord{});
        apply(topic_record("a", uuid_of(1, 1)));
        QCOMPARE(image.topic("a"), nullptr);
        VERIFY_EMPTY(delta);

        apply(EndTransactionRecord{});
        QCOMPARE_NE(image.topic("a"), nullptr);

        apply(BeginTransactionRecord{});
        apply(topic_record("b", uuid_of(1, 2)));
        apply(AbortTransactionRecord{});
        QCOMPARE(image.topic("b"), nullptr);
        QVERIFY(!image.in_transaction());
        QCOMPARE(image.last_offset(), Offset(5));
    }
    void a_transaction_left_open_is_aborted_by_the_next_leader() {
        Cluster cluster(0);
        cluster.write({versioned(BeginTransactionRecord{}), versioned(topic_record("a", uuid_of(1, 1)))});
        cluster.write(cluster.core.activate(cluster.now).records);
        QVERIFY(!cluster.image().in_transaction());
        QCOMPARE(cluster.image().topic("a"), nullptr);
    }
    void records_that_contradict_the_image_are_refused() {
        Cluster cluster;
        const auto id = cluster.create("a").topic_id;

        ImageDelta delta;
        ClusterImage image = replayed(cluster.log);
        const auto refused = [&](const MetadataRecord& r) {
            return !image.apply(r, Offset(1000), LeaderEpoch(1), delta);
        };

        TopicRecord escaping;
        escaping.name = "../../outside";
        escaping.topic_id = uuid_of(8, 8);
        QVERIFY(refused(escaping));

        PartitionRecord orphan;
        orphan.partition_id = 0;
        orphan.topic_id = uuid_of(7, 7);
        QVERIFY(refused(orphan));
        orphan.topic_id = id;
        orphan.partition_id = INT32_MAX;
        QVERIFY(refused(orphan));

        PartitionChangeRecord change;
        change.partition_id = 5;
        change.topic_id = id;
        QVERIFY(refused(change));
        QVERIFY(refused(topic_record("a", uuid_of(7, 7))));

        RemoveTopicRecord removed;
        removed.topic_id = uuid_of(7, 7);
        QVERIFY(refused(removed));

        BrokerRegistrationChangeRecord stale;
        stale.broker_id = 1;
        stale.broker_epoch = 123456;
        QVERIFY(refused(stale));
        QVERIFY(refused(EndTransactionRecord{}));

        VERIFY_EMPTY(delta);
        QVERIFY(image.same_content(cluster.image()));
    }
    void acls_credentials_quotas_and_tokens_survive_in_snapshots() {
        AccessControlEntryRecord acl;
        acl.id = uuid_of(3, 1);
        acl.principal = "User:alice";
        UserScramCredentialRecord scram;
        scram.name = "alice";
        scram.mechanism = 1;
        scram.salt = {1, 2, 3};
        ClientQuotaRecord quota;
        quota.entity.emplace_back().entity_type = "user";
        quota.key = "producer_byte_rate";
        quota.value = 1000.5;
        DelegationTokenRecord token;
        token.token_id = "t";
        std::vector<RecordToWrite> records{versioned(acl), versioned(scram), versioned(quota),
                                           versioned(token)};
        ClusterImage image = replayed(records);
        QCOMPARE(image.snapshot_records().size(), std::size_t{4});
        QVERIFY(replayed(image.snapshot_records()).same_content(image));

        RemoveAccessControlEntryRecord no_acl;
        no_acl.id = acl.id;
        quota.remove = true;
        records.push_back(versioned(no_acl));
        records.push_back(versioned(quota));
        QCOMPARE(replayed(records).snapshot_records().size(), std::size_t{2});
    }
    void a_topic_created_and_removed_in_one_batch_leaves_an_empty_delta() {
        ClusterImage image;
        ImageDelta delta;
        RemoveTopicRecord removed;
        removed.topic_id = uuid_of(1, 1);
        QVERIFY(image.apply(topic_record("a", uuid_of(1, 1)), Offset(0), LeaderEpoch(1), delta));
        QVERIFY(image.apply(removed, Offset(1), LeaderEpoch(1), delta));
        VERIFY_EMPTY(delta);
    }
    void a_change_to_one_of_ten_thousand_partitions_gives_a_delta_of_one() {
        Cluster cluster;
        cluster.create("big", 10'000);
        QCOMPARE(cluster.image().partition_count(), std::size_t{10'000});

        PartitionChangeRecord change;
        change.partition_id = 1234;
        change.topic_id = cluster.image().topic("big")->id;
        change.leader = cluster.partition("big", 1234).leader.value; // The same leader still bumps the epoch.
        cluster.write({versioned(change)});

        QCOMPARE(cluster.delta.changed_partitions.size(), std::size_t{1});
        QCOMPARE(cluster.delta.changed_partitions.at(change.topic_id), std::set{PartitionIndex(1234)});
        QCOMPARE(cluster.partition("big", 1234).leader_epoch, LeaderEpoch(1));
        QCOMPARE(cluster.partition("big", 1234).partition_epoch, 1);
    }
    void stale_epochs_reused_ids_and_indexes_out_of_range_change_nothing() {
        Cluster cluster(1);
        const TopicId id = cluster.create("t").topic_id;
        ProducerIdsRecord block;
        block.next_producer_id = 1000;
        cluster.write({versioned(block), versioned(block)});

        --block.next_producer_id;
        ClearElrRecord clear;
        clear.topic_name = "unknown";
        std::vector<MetadataRecord> records{block, clear, PartitionChangeRecord(), topic_record("u", id),
                                            topic_record(std::string("a\0b", 3), uuid_of(1, 1))};
        for (const int index : {-1, max_partitions})
            records.emplace_back(partition_record(id, PartitionIndex(index), {}));
        for (const int broker : {1, 2}) {
            UnregisterBrokerRecord unregister;
            FenceBrokerRecord fence;
            unregister.broker_id = fence.id = broker;
            records.insert(records.end(), {unregister, fence});
        }

        const ClusterImage before = replayed(cluster.log);
        for (const MetadataRecord& record : records) {
            QVERIFY(!cluster.core.apply(record, cluster.next, LeaderEpoch(1), cluster.delta));
            QVERIFY(cluster.image().same_content(before));
            QCOMPARE(cluster.image().last_offset(), before.last_offset());
        }
    }
    void a_nested_or_contradictory_transaction_is_refused() {
        for (const MetadataRecord& last :
             {MetadataRecord(BeginTransactionRecord()), MetadataRecord(EndTransactionRecord())}) {
            ClusterImage image =
                replayed({versioned(BeginTransactionRecord()), versioned(RemoveTopicRecord())});
            ImageDelta delta;
            QVERIFY(!image.apply(last, Offset(2), LeaderEpoch(1), delta));
        }
    }
    void partitions_may_arrive_in_any_order() {
        const TopicId id = uuid_of(1, 1);
        std::vector records{versioned(topic_record("t", id))};
        for (const int i : {2, 0, 1}) {
            records.push_back(
                versioned(partition_record(id, PartitionIndex(i), partition_state({i}, i, {i}))));
        }

        const ClusterImage image = replayed(records);
        QCOMPARE(image.partition_count(), 3U);
        for (int broker = 0; broker <= 3; ++broker)
            QCOMPARE(leads_any_partition(image, BrokerId(broker)), broker < 3);
    }
    void a_snapshot_starts_with_the_metadata_version_and_keeps_producer_ids_and_eligible_replicas() {
        Cluster cluster;
        const PartitionInfo state = partition_state({1, 2, 3}, 1, {1}, {2}, {3});
        cluster.put_topic("t", {state});
        ProducerIdsRecord block;
        block.next_producer_id = 1000;

        const std::size_t before = cluster.image().snapshot_records().size();
        cluster.write({versioned(block), versioned(ZkMigrationStateRecord())});
        const auto snapshot = cluster.image().snapshot_records();
        QCOMPARE(snapshot.size(), before + 2);
        QCOMPARE(std::get<FeatureLevelRecord>(snapshot[0].record).name, metadata_version_feature);

        const ClusterImage restored = replayed(snapshot);
        QCOMPARE(restored.next_producer_id(), 1000);
        QCOMPARE(restored.features(), cluster.image().features());
        QCOMPARE(restored.topic("t")->partitions.at(0), state);
        QVERIFY(!broken_invariant(restored));
    }
    void a_registration_change_keeps_the_fields_that_it_does_not_set() {
        RegisterBrokerRecord broker;
        broker.fenced = broker.in_controlled_shutdown = true;
        broker.log_dirs = {uuid_of(1, 1), uuid_of(1, 2)};
        broker.cordoned_log_dirs = std::vector{uuid_of(1, 1)};
        BrokerRegistrationChangeRecord update;
        QVERIFY(replayed({versioned(broker), versioned(update)}).same_content(replayed({versioned(broker)})));

        update.log_dirs = {uuid_of(1, 1)};
        const ClusterImage image = replayed({versioned(broker), versioned(update)});
        QVERIFY(image.broker(BrokerId(0))->cordoned());
        QCOMPARE(default_directory(image, BrokerId(0)), uuid_of(1, 1));
        QCOMPARE(default_directory(image, BrokerId(9)),
                 default_directory(replayed({versioned(broker)}), BrokerId(0)));
    }
    void the_delta_tells_how_a_reassignment_changed() {
        using Move = ImageDelta::Move;
        const PartitionInfo one{.replicas = ids({1})}, two{.replicas = ids({1, 2})};
        const PartitionInfo growing{.replicas = ids({1, 2}), .adding = ids({2})};
        const PartitionInfo shrinking{.replicas = ids({1, 2}), .removing = ids({2})};

        const struct {
            PartitionInfo before, after;
            std::optional<Move> move;
        } cases[] = {{one, growing, Move::started},   {two, shrinking, Move::started},
                     {growing, two, Move::completed}, {shrinking, one, Move::completed},
                     {growing, one, Move::cancelled}, {shrinking, two, Move::cancelled},
                     {two, one, Move::completed},     {growing, growing, std::nullopt}};

        for (const auto& [before, after, move] : cases) {
            Cluster cluster(0);
            PartitionChangeRecord record;
            record.topic_id = cluster.put_topic("t", {before});
            record.partition_id = 0;
            if (after.replicas != before.replicas) record.replicas = to_wire_ids(after.replicas);
            if (after.adding != before.adding) record.adding_replicas = to_wire_ids(after.adding);
            if (after.removing != before.removing) record.removing_replicas = to_wire_ids(after.removing);

            cluster.write({versioned(record)});
            QCOMPARE(cluster.delta.moves.empty(), !move);
            if (move) QCOMPARE(cluster.delta.moves.at(record.topic_id).at(PartitionIndex(0)), *move);
            VERIFY_EMPTY(cluster.delta.lost_leaders);
        }
    }
    void the_delta_lists_grown_topics_lost_leaders_and_deleted_configs() {
        Cluster cluster;
        const TopicId id = cluster.put_topic("t", {partition_state({1, 2}, 1, {1, 2})});
        VERIFY_EMPTY(cluster.delta.grown_topics);

        cluster.write({versioned(partition_record(id, PartitionIndex(1), partition_state({1}, 1, {1})))});
        VERIFY_CONTAINS(cluster.delta.grown_topics, id);

        cluster.kill_broker(1);
        QCOMPARE(cluster.delta.lost_leaders[id].size(), 1U);
        QCOMPARE(cluster.delta.lost_leaders[id].at(PartitionIndex(1)).value, 1);

        cluster.put_config(ConfigResourceType::topic, "t", "retention.ms", std::nullopt);
        cluster.remove("t");
        VERIFY_EMPTY(cluster.delta.changed_configs);

        cluster.create("t", 1, 1, {{"retention.ms", "1"}});
        cluster.remove("t");
        QCOMPARE(cluster.delta.changed_configs.size(), 1U);
    }
    void a_disabled_feature_and_a_resource_without_configs_leave_no_entry() {
        Cluster cluster(0);
        cluster.disable_elr();
        VERIFY_NOT_CONTAINS(cluster.image().features(), elr_feature);
        cluster.put_config(ConfigResourceType::broker, "", "min.insync.replicas", std::nullopt);
        VERIFY_EMPTY(cluster.image().configs());
        QCOMPARE(cluster.image().snapshot_records().size(), cluster.image().features().size());
    }
};

RIPARIUM_TEST(ImageTest)
#include "image_test.moc"
