#include "cluster_fixture.h"
#include "kafka/metadata/metadata_api.h"
#include "support/test_program.h"

using namespace test;
using kafka::ErrorCode;

namespace {

constexpr std::int32_t not_requested = std::numeric_limits<std::int32_t>::min();

MetadataContext request_context(bool auto_create = false) {
    return {.cluster_id = "cluster", .listener = "PLAINTEXT", .own = BrokerId(2), .auto_create = auto_create};
}

wire::MetadataRequest named(std::vector<std::string> names) {
    wire::MetadataRequest r;
    r.topics.emplace();
    for (auto& name : names) r.topics->emplace_back().name = std::move(name);
    return r;
}

wire::DescribeTopicPartitionsResponse page(const Cluster& cluster, std::vector<std::string> topics,
                                           std::int32_t limit,
                                           std::optional<std::pair<std::string, int>> from = {}) {
    wire::DescribeTopicPartitionsRequest r;
    for (auto& name : topics) r.topics.emplace_back().name = std::move(name);
    r.response_partition_limit = limit;
    if (from) {
        auto& cursor = r.cursor.emplace(wire::DescribeTopicPartitionsRequest::Cursor());
        cursor.topic_name = from->first;
        cursor.partition_index = from->second;
    }

    return describe_topic_partitions(cluster.image(), r, request_context());
}

/// May describe all topics except "hidden*", and may do everything to the topic "own".
struct PermissionsByName : CallerPermissions {
    bool on_cluster = false;
    bool to_topic(wire::AclOperation operation, const std::string& name) const override {
        return operation == wire::AclOperation::describe ? allows_describe(name) : name == "own";
    }
    bool allows_describe(const std::string& name) const override { return !name.starts_with("hidden"); }
    bool allows_on_cluster(wire::AclOperation) const override { return on_cluster; }
    std::int32_t topic_operations(const std::string&) const override { return 0; }
    std::int32_t cluster_operations() const override { return 0; }
};

} // namespace

class MetadataApiTest : public QObject {
    Q_OBJECT
private slots:
    void metadata_lists_only_unfenced_brokers_that_have_the_listener() {
        Cluster cluster;
        auto request = Cluster::registration(4);
        request.listeners[0].name = "INTERNAL";
        cluster.commit(cluster.core.register_broker(request, cluster.next, cluster.now));
        cluster.heartbeat_from(4);
        cluster.heartbeat_from(3, false, true);

        const auto response = metadata_response(cluster.image(), named({}), request_context(), 12).response;
        QCOMPARE(response.brokers.size(), std::size_t{2});
        QCOMPARE(response.brokers[1].node_id, 2);
        QCOMPARE(response.brokers[1].host, std::string("127.10.2.1"));
        QCOMPARE(response.brokers[1].port, 9092);
        QCOMPARE(*response.brokers[1].rack, std::string("b"));
        QCOMPARE(response.controller_id, 2);
        QCOMPARE(*response.cluster_id, std::string("cluster"));
        VERIFY_EMPTY(response.topics);
    }
    void an_empty_list_means_all_topics_only_in_version_0() {
        Cluster cluster;
        cluster.create("a");
        cluster.create("b");

        QCOMPARE(metadata_response(cluster.image(), named({}), request_context(), 0).response.topics.size(),
                 std::size_t{2});
        QCOMPARE(metadata_response(cluster.image(), named({}), request_context(), 1).response.topics.size(),
                 std::size_t{0});
        wire::MetadataRequest all;
        QCOMPARE(metadata_response(cluster.image(), all, request_context(), 1).response.topics.size(),
                 std::size_t{2});
    }
    void a_leaderless_partition_has_an_error_and_keeps_its_epoch() {
        Cluster cluster(1);
        cluster.create("a");
        cluster.kill_broker(1);

        const auto response =
            metadata_response(cluster.image(), named({"a"}), request_context(), 12).response;
        const auto& p = response.topics.at(0).partitions.at(0);
        QCOMPARE(p.error_code, code(ErrorCode::leader_not_available));
        QCOMPARE(p.leader_id, -1);
        QCOMPARE(p.leader_epoch, 1);
        QCOMPARE(p.replica_nodes, std::vector<std::int32_t>{1});
        VERIFY_EMPTY(p.isr_nodes); // KIP-966: the last member moves to the ELR.
        QCOMPARE(p.offline_replicas, std::vector<std::int32_t>{1});
        QCOMPARE(response.controller_id, -1);
    }
    void a_leader_without_the_listener_gives_a_version_specific_error() {
        Cluster cluster(1);
        cluster.create("a");
        MetadataContext tls = request_context();
        tls.listener = "TLS";

        const auto error = [&](std::int16_t version) {
            return metadata_response(cluster.image(), named({"a"}), tls, version)
                .response.topics.at(0)
                .partitions.at(0)
                .error_code;
        };

        QCOMPARE(error(12), code(ErrorCode::listener_not_found));
        QCOMPARE(error(5), code(ErrorCode::leader_not_available));
    }
    void topics_are_found_by_id_from_version_12_on() {
        Cluster cluster;
        const auto id = cluster.create("a").topic_id;

        wire::MetadataRequest r;
        r.topics.emplace().emplace_back().topic_id = id;
        r.topics->emplace_back().topic_id = uuid_of(5, 5);

        const auto response = metadata_response(cluster.image(), r, request_context(), 12).response;
        QCOMPARE(*response.topics.at(0).name, std::string("a"));
        QCOMPARE(response.topics.at(1).error_code, code(ErrorCode::unknown_topic_id));
        QVERIFY(!response.topics.at(1).name);

        const auto early = metadata_response(cluster.image(), r, request_context(), 11).response;
        QCOMPARE(early.topics.at(0).error_code, code(ErrorCode::invalid_request));
    }
    void auto_creation_needs_both_the_broker_config_and_the_request_flag() {
        Cluster cluster;
        auto request = named({"new", "bad name", "new"});

        auto response = metadata_response(cluster.image(), request, request_context(true), 12);
        QCOMPARE(response.to_create, std::vector<std::string>{"new"});
        QCOMPARE(response.response.topics.size(), std::size_t{2});
        QCOMPARE(response.response.topics[0].error_code, code(ErrorCode::unknown_topic_or_partition));
        QCOMPARE(response.response.topics[1].error_code, code(ErrorCode::invalid_topic_exception));

        VERIFY_EMPTY(metadata_response(cluster.image(), request, request_context(false), 12).to_create);
        request.allow_auto_topic_creation = false;
        VERIFY_EMPTY(metadata_response(cluster.image(), request, request_context(true), 12).to_create);
        QCOMPARE(metadata_response(cluster.image(), request, request_context(true), 3).to_create.size(),
                 std::size_t{1});
    }
    void authorized_operations_are_included_only_on_request() {
        Cluster cluster;
        cluster.create("a");
        cluster.create("__consumer_offsets");
        auto request = named({"a", "__consumer_offsets"});

        auto response = metadata_response(cluster.image(), request, request_context(), 9).response;
        QCOMPARE(response.cluster_authorized_operations, not_requested);
        QCOMPARE(response.topics[0].topic_authorized_operations, not_requested);
        QVERIFY(!response.topics[0].is_internal);
        QVERIFY(response.topics[1].is_internal);

        request.include_cluster_authorized_operations = request.include_topic_authorized_operations = true;
        response = metadata_response(cluster.image(), request, request_context(), 9).response;
        QCOMPARE(response.cluster_authorized_operations, 8096);
        QCOMPARE(response.topics[0].topic_authorized_operations, 3576);
        QCOMPARE(metadata_response(cluster.image(), request, request_context(), 12)
                     .response.cluster_authorized_operations,
                 not_requested);
    }
    void pages_of_topic_partitions_follow_each_other_without_gap_or_overlap() {
        Cluster cluster;
        std::set<std::pair<std::string, std::int32_t>> expected;
        for (int t = 0; t < 5; ++t)
            for (int p = 0; p < t + 1; ++p) expected.emplace(fmt::format("t{}", t), p);
        for (int t = 0; t < 5; ++t) cluster.create(fmt::format("t{}", t), t + 1);

        for (std::int32_t limit = 1; limit <= 16; ++limit) {
            std::set<std::pair<std::string, std::int32_t>> seen;
            std::optional<std::pair<std::string, int>> from;
            for (int pages = 0; pages < 20; ++pages) {
                const auto response = page(cluster, {}, limit, from);
                for (const auto& topic : response.topics) {
                    for (const auto& p : topic.partitions)
                        QVERIFY(seen.emplace(*topic.name, p.partition_index).second);
                }
                if (!response.next_cursor) break;
                from.emplace(response.next_cursor->topic_name, response.next_cursor->partition_index);
            }

            FOR_CASE(std::to_string(limit), QCOMPARE(seen, expected));
        }
    }
    void a_page_is_never_larger_than_the_brokers_limit() {
        Cluster cluster;
        cluster.create("big", 3000);
        const auto response = page(cluster, {"big"}, 100'000);
        QCOMPARE(response.topics.at(0).partitions.size(), std::size_t{2000});
        QCOMPARE(response.next_cursor->partition_index, 2000);
        QCOMPARE(page(cluster, {"big"}, -5).topics.at(0).partitions.size(), std::size_t{1});
        VERIFY_EMPTY(page(cluster, {"big"}, 10, {{"big", 1'000'000}}).topics.at(0).partitions);
    }
    void fenced_brokers_are_described_on_request() {
        Cluster cluster;
        cluster.heartbeat_from(3, false, true);
        wire::DescribeClusterRequest r;
        QCOMPARE(describe_cluster(cluster.image(), r, request_context()).brokers.size(), std::size_t{2});

        r.include_fenced_brokers = true;
        QVERIFY(describe_cluster(cluster.image(), r, request_context()).brokers.at(2).is_fenced);

        r.endpoint_type = 2;
        QCOMPARE(describe_cluster(cluster.image(), r, request_context()).error_code,
                 code(ErrorCode::mismatched_endpoint_type));

        r.endpoint_type = 9;
        QCOMPARE(describe_cluster(cluster.image(), r, request_context()).error_code,
                 code(ErrorCode::unsupported_endpoint_type));
    }
    void a_topic_that_the_caller_may_not_describe_reveals_nothing() {
        Cluster cluster;
        const TopicId id = cluster.create("hidden").topic_id;
        cluster.create("visible");

        const PermissionsByName rights;
        MetadataContext context = request_context();
        context.rights = &rights;

        auto request = named({"hidden", "hidden-and-missing"});
        request.topics->emplace_back().topic_id = id;
        request.include_topic_authorized_operations = true;

        const auto denied = metadata_response(cluster.image(), request, context, 12).response.topics;
        for (const auto& topic : denied) {
            QCOMPARE(topic.error_code, code(ErrorCode::topic_authorization_failed));
            QCOMPARE(topic.topic_authorized_operations, not_requested);
            VERIFY_EMPTY(topic.partitions);
        }
        QVERIFY(denied.at(0).topic_id.is_zero());
        QVERIFY(!denied.at(2).name);
        QCOMPARE(metadata_response(cluster.image(), {}, context, 12).response.topics.size(), 1U);

        wire::DescribeTopicPartitionsRequest paged;
        QCOMPARE(describe_topic_partitions(cluster.image(), paged, context).topics.size(), 1U);
        paged.topics.emplace_back().name = "hidden";
        QCOMPARE(describe_topic_partitions(cluster.image(), paged, context).topics.at(0).error_code,
                 code(ErrorCode::topic_authorization_failed));
    }
    void auto_creation_needs_create_on_the_cluster_or_the_topic() {
        Cluster cluster;
        PermissionsByName rights;
        MetadataContext context = request_context(true);
        context.rights = &rights;
        auto request = named({"other", "own"});
        const auto result = [&] { return metadata_response(cluster.image(), request, context, 4); };

        QCOMPARE(result().to_create, std::vector<std::string>{"own"});
        QCOMPARE(result().response.topics.at(0).error_code, code(ErrorCode::topic_authorization_failed));

        rights.on_cluster = true;
        QCOMPARE(result().to_create.size(), 2U);

        rights.on_cluster = request.allow_auto_topic_creation = false;
        QCOMPARE(result().response.topics.at(0).error_code, code(ErrorCode::unknown_topic_or_partition));
    }
    void each_version_gets_the_fields_and_errors_that_it_knows() {
        Cluster cluster;
        const TopicId id = cluster.create("a").topic_id;
        MetadataContext tls = request_context();
        tls.listener = "TLS";

        for (std::int16_t version = 0; version <= 13; ++version) {
            auto request = named({"a"});
            request.include_cluster_authorized_operations = request.include_topic_authorized_operations =
                true;
            const auto respond = [&] {
                return metadata_response(cluster.image(), request, tls, version).response;
            };

            QCOMPARE(respond().cluster_authorized_operations != not_requested, version >= 8 && version <= 10);
            QCOMPARE(respond().topics.at(0).topic_authorized_operations != not_requested, version >= 8);
            QCOMPARE(respond().topics.at(0).partitions.at(0).error_code ==
                         code(ErrorCode::listener_not_found),
                     version >= 6);

            request.topics->at(0).topic_id = id;
            request.topics->push_back(request.topics->at(0));
            QCOMPARE(respond().topics.size(), version >= 12 ? 1U : 2U);
            QCOMPARE(respond().topics.at(0).topic_authorized_operations != not_requested, version >= 12);

            request.topics.emplace(1).at(0).name.reset();
            QCOMPARE(respond().topics.at(0).error_code, code(ErrorCode::invalid_request));
            QCOMPARE(respond().topics.at(0).name.has_value(), version < 12);
        }
    }
    void unregistered_fenced_and_unreachable_replicas_are_offline() {
        Cluster cluster;
        cluster.kill_broker(2);
        cluster.put_topic("a", {partition_state({1, 2, 9}, 1, {1})});

        MetadataContext context = request_context();
        const auto respond = [&] { return metadata_response(cluster.image(), {}, context, 12).response; };
        QCOMPARE(to_replicas(respond().topics.at(0).partitions.at(0).offline_replicas), ids({2, 9}));
        QCOMPARE(respond().controller_id, 1);

        context.listener = "TLS";
        QCOMPARE(to_replicas(respond().topics.at(0).partitions.at(0).offline_replicas), ids({1, 2, 9}));
        VERIFY_EMPTY(describe_cluster(cluster.image(), {}, context).brokers);
    }
    void a_cursor_points_into_the_requested_topics() {
        Cluster cluster;
        for (const char* name : {"a", "b"}) cluster.create(name, 2);

        QCOMPARE(page(cluster, {"a"}, 9, {{"b", 0}}).topics.at(0).error_code,
                 code(ErrorCode::invalid_request));
        QCOMPARE(page(cluster, {"a"}, 9, {{"a", -1}}).topics.at(0).error_code,
                 code(ErrorCode::invalid_request));
        QCOMPARE(page(cluster, {"a"}, 9, {{"a", 1}}).topics.at(0).partitions.size(), 1U);

        for (const int limit : {1, 2}) {
            const auto response = page(cluster, {"a", "b"}, limit);
            QCOMPARE(response.topics.size(), 1U);
            QVERIFY(response.next_cursor);
            QCOMPARE(response.next_cursor->topic_name, limit == 1 ? "a" : "b");
        }
    }
    void describe_cluster_includes_authorized_operations_only_on_request() {
        wire::DescribeClusterRequest request;
        for (const bool wanted : {false, true}) {
            request.include_cluster_authorized_operations = wanted;
            QCOMPARE(describe_cluster({}, request, request_context()).cluster_authorized_operations,
                     wanted ? all_cluster_operations : not_requested);
        }
    }
};

RIPARIUM_TEST(MetadataApiTest)
#include "metadata_api_test.moc"
