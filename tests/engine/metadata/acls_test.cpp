// ACLs in the metadata log: creation, validation, filters and deletion.
#ifndef Q_MOC_RUN
#include "cluster_fixture.h"
#include "kafka/metadata/acls.h"
#include "kafka/wire/acl_codes.h"
#include "support/test_program.h"
#endif

using namespace test;

namespace {

constexpr std::int8_t topic_type = 2, any_kind = 1, match_pattern = 2, literal_pattern = 3,
                      prefixed_pattern = 4;
constexpr std::int8_t write_operation = 4, allow_permission = 3;

wire::CreateAclsRequest::AclCreation acl_on(const std::string& topic, std::int8_t pattern = literal_pattern,
                                            const std::string& principal = "User:bob") {
    wire::CreateAclsRequest::AclCreation acl;
    acl.resource_type = topic_type;
    acl.resource_name = topic;
    acl.resource_pattern_type = pattern;
    acl.principal = principal;
    acl.host = "*";
    acl.operation = write_operation;
    acl.permission_type = allow_permission;

    return acl;
}

template <class Change>
std::int16_t error_code_for_modified_acl(Cluster& cluster, Change change) {
    wire::CreateAclsRequest request;
    change(request.creations.emplace_back(acl_on("orders")));
    return cluster.commit(cluster.core.create_acls(request)).results.at(0).error_code;
}

wire::CreateAclsResponse create_acls_on(Cluster& cluster,
                                        const std::vector<wire::CreateAclsRequest::AclCreation>& acls) {
    wire::CreateAclsRequest request;
    request.creations = acls;
    return cluster.commit(cluster.core.create_acls(request));
}

/// The names of the resources that match a filter.
std::vector<std::string> matching_resource_names(const Cluster& cluster, std::int8_t pattern,
                                                 std::optional<std::string> name) {
    wire::DescribeAclsRequest request;
    request.resource_type_filter = request.operation = request.permission_type = any_kind;
    request.pattern_type_filter = pattern;
    request.resource_name_filter = std::move(name);

    std::vector<std::string> names;
    for (const auto& resource : describe_acls(cluster.image(), request).resources)
        names.push_back(resource.resource_name);
    return names;
}

using AclNames = std::vector<std::string>;

wire::DeleteAclsRequest deletion_of(const wire::CreateAclsRequest::AclCreation& acl) {
    wire::DeleteAclsRequest request;
    auto& filter = request.filters.emplace_back();
    filter.resource_type_filter = acl.resource_type;
    filter.resource_name_filter = acl.resource_name;
    filter.pattern_type_filter = acl.resource_pattern_type;
    filter.principal_filter = acl.principal;
    filter.host_filter = acl.host;
    filter.operation = acl.operation;
    filter.permission_type = acl.permission_type;

    return request;
}

} // namespace

class AclsTest : public QObject {
    Q_OBJECT
private slots:
    void creating_an_acl_twice_stores_it_once() {
        Cluster cluster;
        const auto response = create_acls_on(cluster, {acl_on("orders"), acl_on("orders")});
        QCOMPARE(response.results.size(), std::size_t{2});
        QCOMPARE(response.results.at(1).error_code, std::int16_t{0});
        QCOMPARE(cluster.image().acls().by_id().size(), std::size_t{1});
        QCOMPARE(create_acls_on(cluster, {acl_on("orders")}).results.at(0).error_code, std::int16_t{0});
        QCOMPARE(cluster.image().acls().by_id().size(), std::size_t{1});
    }

    void an_invalid_acl_is_rejected_and_valid_ones_are_still_created() {
        Cluster cluster;
        const std::int16_t invalid = code(kafka::ErrorCode::invalid_request);
        using Creation = wire::CreateAclsRequest::AclCreation;

        const std::vector<void (*)(Creation&)> mistakes{
            [](Creation& acl) { acl.resource_type = any_kind; },
            [](Creation& acl) { acl.resource_type = 8; },
            [](Creation& acl) { acl.resource_type = -1; },
            [](Creation& acl) { acl.resource_pattern_type = match_pattern; },
            [](Creation& acl) { acl.operation = any_kind; },
            [](Creation& acl) { acl.operation = 16; },
            [](Creation& acl) { acl.permission_type = 0; },
            [](Creation& acl) { acl.resource_name = ""; },
            [](Creation& acl) { acl.principal = "bob"; },
            [](Creation& acl) { acl.resource_type = 4; }, // The cluster resource has a fixed name.
        };
        for (const auto mistake : mistakes) QCOMPARE(error_code_for_modified_acl(cluster, mistake), invalid);
        VERIFY_EMPTY(cluster.image().acls().by_id());

        const auto response = create_acls_on(cluster, {acl_on(""), acl_on("orders")});
        QCOMPARE(response.results.at(0).error_code, invalid);
        QCOMPARE(response.results.at(1).error_code, std::int16_t{0});
        QCOMPARE(matching_resource_names(cluster, any_kind, {}), AclNames{"orders"});
    }

    void filters_match_by_pattern_type_and_name() {
        Cluster cluster;
        create_acls_on(cluster,
                       {acl_on("orders"), acl_on("ord", prefixed_pattern), acl_on("*"), acl_on("other")});

        QCOMPARE(matching_resource_names(cluster, any_kind, {}), (AclNames{"*", "ord", "orders", "other"}));
        QCOMPARE(matching_resource_names(cluster, literal_pattern, "orders"), AclNames{"orders"});
        QCOMPARE(matching_resource_names(cluster, prefixed_pattern, {}), AclNames{"ord"});
        QCOMPARE(matching_resource_names(cluster, prefixed_pattern, "orders"), AclNames{});
        QCOMPARE(matching_resource_names(cluster, match_pattern, "orders"), (AclNames{"*", "ord", "orders"}));

        wire::DescribeAclsRequest unknown;
        QCOMPARE(describe_acls(cluster.image(), unknown).error_code, code(kafka::ErrorCode::invalid_request));
    }

    void delete_returns_the_matching_acls_and_keeps_the_rest() {
        Cluster cluster;
        create_acls_on(cluster,
                       {acl_on("orders"), acl_on("orders", literal_pattern, "User:eve"), acl_on("other")});

        wire::DeleteAclsRequest request;
        auto& filter = request.filters.emplace_back();
        filter.resource_type_filter = topic_type;
        filter.resource_name_filter = "orders";
        filter.pattern_type_filter = literal_pattern;
        filter.operation = filter.permission_type = any_kind;
        request.filters.push_back(filter); // Matches the same ACLs, which are deleted only once.
        request.filters.emplace_back();    // An invalid filter.

        const auto response = cluster.commit(cluster.core.delete_acls(request));
        QCOMPARE(response.filter_results.at(0).matching_acls.size(), std::size_t{2});
        QCOMPARE(response.filter_results.at(1).matching_acls.size(), std::size_t{2});
        QCOMPARE(response.filter_results.at(2).error_code, code(kafka::ErrorCode::invalid_request));
        QCOMPARE(matching_resource_names(cluster, any_kind, {}), AclNames{"other"});
        QCOMPARE(cluster.delta.changed_acls.size(), std::size_t{2});
    }

    void the_work_for_the_filters_of_one_request_is_limited() {
        Cluster cluster;

        wire::CreateAclsRequest creations;
        wire::DeleteAclsRequest by_name;
        for (int i = 0; i < 3000; ++i) {
            creations.creations.push_back(acl_on("topic-" + std::to_string(i)));
            auto& filter = by_name.filters.emplace_back();
            filter.resource_type_filter = filter.pattern_type_filter = filter.operation =
                filter.permission_type = 1; // ANY
            filter.resource_name_filter = creations.creations.back().resource_name;
        }
        cluster.commit(cluster.core.create_acls(creations));

        wire::DeleteAclsRequest everything = by_name;
        for (auto& filter : everything.filters) filter.resource_name_filter.reset();
        const auto rejected = cluster.core.delete_acls(everything);
        QCOMPARE(rejected.response.filter_results.at(0).error_code, code(kafka::ErrorCode::invalid_request));
        VERIFY_EMPTY(rejected.records);

        QCOMPARE(cluster.core.delete_acls(by_name).records.size(), std::size_t{3000});
    }

    void a_snapshot_has_every_acl() {
        Cluster cluster;
        create_acls_on(cluster, {acl_on("orders"), acl_on("ord", prefixed_pattern)});

        ClusterImage restored;
        ImageDelta delta;
        Offset next{0};
        for (const RecordToWrite& record : cluster.image().snapshot_records()) {
            QVERIFY(restored.apply(record.record, next, LeaderEpoch(1), delta));
            next += 1;
        }

        QVERIFY(restored.same_content(cluster.image()));
        QCOMPARE(restored.acls().by_id().size(), std::size_t{2});
        QCOMPARE(delta.changed_acls.size(), std::size_t{2});
    }
    void an_exact_filter_spares_acls_that_differ_in_any_field() {
        Cluster cluster;
        std::vector acls(8, acl_on("orders"));
        ++acls[1].resource_type;
        acls[2].resource_name = "*";
        acls[3].resource_pattern_type = prefixed_pattern;
        acls[4].principal = "User:eve";
        acls[5].host = "10.0.0.1";
        --acls[6].operation;
        --acls[7].permission_type;

        create_acls_on(cluster, acls);
        auto request = deletion_of(acls[0]);
        cluster.commit(cluster.core.delete_acls(request));
        QCOMPARE(cluster.image().acls().by_id().size(), 7U);

        request.filters[0].pattern_type_filter = match_pattern; // This adds the wildcard and the prefix.
        cluster.commit(cluster.core.delete_acls(request));
        QCOMPARE(cluster.image().acls().by_id().size(), 5U);
    }
    void enum_fields_accept_only_kafkas_values() {
        using Acl = wire::CreateAclsRequest::AclCreation;
        const struct {
            std::int8_t Acl::* field;
            int first_concrete, last;
        } ranges[] = {{&Acl::resource_type, 2, 7},
                      {&Acl::resource_pattern_type, 3, 4},
                      {&Acl::operation, 2, 15},
                      {&Acl::permission_type, 2, 3}};

        Cluster cluster;
        for (const auto& [field, first_concrete, last] : ranges) {
            for (std::int8_t value = -1; value <= last + 1; ++value) {
                Acl acl = acl_on("kafka-cluster");
                acl.*field = value;
                QCOMPARE(create_acls_on(cluster, {acl}).results.at(0).error_code == 0,
                         value >= first_concrete && value <= last);

                const auto response = cluster.commit(cluster.core.delete_acls(deletion_of(acl)));
                QCOMPARE(response.filter_results.at(0).error_code == 0, value >= any_kind && value <= last);
            }
        }
    }
    void a_request_creates_at_most_ten_thousand_acls() {
        Cluster cluster;
        std::vector<wire::CreateAclsRequest::AclCreation> acls;
        for (int i = 0; i <= 10'000; ++i) acls.push_back(acl_on(std::to_string(i)));
        QCOMPARE(create_acls_on(cluster, acls).results.at(0).error_code,
                 code(kafka::ErrorCode::policy_violation));
        VERIFY_EMPTY(cluster.image().acls().by_id());
    }
};

RIPARIUM_TEST(AclsTest)
#include "acls_test.moc"
