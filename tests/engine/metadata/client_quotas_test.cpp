#include "cluster_fixture.h"
#include "kafka/metadata/client_quotas.h"
#include "support/test_program.h"

using namespace test;

namespace {

using QuotaNames = std::vector<std::pair<std::string, std::optional<std::string>>>;

std::int16_t set_quota(Cluster& cluster, const QuotaNames& entity, std::string_view key,
                       std::optional<double> value, bool validate_only = false) {
    wire::AlterClientQuotasRequest request;
    request.validate_only = validate_only;
    auto& entry = request.entries.emplace_back();
    for (const auto& [type, name] : entity) {
        auto& part = entry.entity.emplace_back();
        part.entity_type = type;
        part.entity_name = name;
    }

    auto& op = entry.ops.emplace_back();
    op.key = key;
    op.value = value.value_or(0);
    op.remove = !value;

    return cluster.commit(cluster.core.alter_client_quotas(request)).entries.at(0).error_code;
}

} // namespace

class ClientQuotasTest : public QObject {
    Q_OBJECT
private slots:
    void a_key_may_be_altered_once_for_an_entity() {
        Cluster cluster;
        wire::AlterClientQuotasRequest request;
        auto& entry = request.entries.emplace_back();
        entry.entity.emplace_back().entity_type = "user";
        entry.ops.emplace_back().key = producer_byte_rate;
        entry.ops[0].value = 1000;
        entry.ops.push_back(entry.ops[0]);

        const auto decision = cluster.core.alter_client_quotas(request);
        QCOMPARE(decision.response.entries.at(0).error_code, code(kafka::ErrorCode::invalid_request));
        VERIFY_EMPTY(decision.records);
    }

    void the_most_specific_quota_applies() {
        Cluster cluster;
        const auto limit = [&](const char* user, const char* client) {
            const auto quota = quota_of(cluster.image(), producer_byte_rate, user, client);
            return quota ? quota->limit : 0;
        };
        QCOMPARE(limit("ann", "app"), 0.0);

        // From least to most specific, in Kafka's order of precedence.
        const std::vector<QuotaNames> order{
            {{"client-id", {}}},
            {{"client-id", "app"}},
            {{"user", {}}},
            {{"user", {}}, {"client-id", {}}},
            {{"user", {}}, {"client-id", "app"}},
            {{"user", "ann"}},
            {{"user", "ann"}, {"client-id", {}}},
            {{"client-id", "app"}, {"user", "ann"}},
        };
        for (std::size_t i = 0; i < order.size(); ++i) {
            const double value = 100.0 * static_cast<double>(i + 1);
            QCOMPARE(set_quota(cluster, order[i], producer_byte_rate, value), code(kafka::ErrorCode::none));
            QCOMPARE(limit("ann", "app"), value);
        }
        QCOMPARE(limit("bob", "other"), 400.0);

        QCOMPARE(set_quota(cluster, order.back(), producer_byte_rate, {}), code(kafka::ErrorCode::none));
        QCOMPARE(limit("ann", "app"), 700.0);
        QVERIFY(!quota_of(cluster.image(), consumer_byte_rate, "ann", "app"));
    }

    void invalid_quotas_are_rejected_and_change_nothing() {
        Cluster cluster;
        const auto refused = code(kafka::ErrorCode::invalid_request);

        QCOMPARE(set_quota(cluster, {}, producer_byte_rate, 5), refused);
        QCOMPARE(set_quota(cluster, {{"planet", "x"}}, producer_byte_rate, 5), refused);
        QCOMPARE(set_quota(cluster, {{"user", ""}}, producer_byte_rate, 5), refused);
        QCOMPARE(set_quota(cluster, {{"user", "a"}, {"ip", "::1"}}, connection_creation_rate, 5), refused);
        QCOMPARE(set_quota(cluster, {{"user", "a"}}, connection_creation_rate, 5), refused);
        QCOMPARE(set_quota(cluster, {{"user", "a"}}, producer_byte_rate, 0), refused);
        QCOMPARE(set_quota(cluster, {{"user", "a"}}, producer_byte_rate, 1.5), refused);
        VERIFY_EMPTY(cluster.image().quotas());

        QCOMPARE(set_quota(cluster, {{"user", "a"}}, request_percentage, 1.5), code(kafka::ErrorCode::none));
        QCOMPARE(set_quota(cluster, {{"ip", "127.0.0.1"}}, connection_creation_rate, 5),
                 code(kafka::ErrorCode::none));
        QCOMPARE(*connection_quota_of(cluster.image(), "127.0.0.1"), 5.0);
        QVERIFY(!connection_quota_of(cluster.image(), "127.0.0.2"));
    }

    void describe_filters_quotas_by_entity() {
        Cluster cluster;
        set_quota(cluster, {{"user", "ann"}}, producer_byte_rate, 1);
        set_quota(cluster, {{"user", "ann"}}, consumer_byte_rate, 2);
        set_quota(cluster, {{"user", {}}}, producer_byte_rate, 3);
        set_quota(cluster, {{"user", "ann"}, {"client-id", "app"}}, producer_byte_rate, 4);

        const auto found = [&](std::int8_t match, std::optional<std::string> name, bool strict) {
            wire::DescribeClientQuotasRequest request;
            auto& component = request.components.emplace_back();
            component.entity_type = "user";
            component.match_type = match;
            component.match = std::move(name);
            request.strict = strict;
            return describe_client_quotas(cluster.image(), request).entries->size();
        };

        QCOMPARE(found(0, "ann", true), std::size_t{1});
        QCOMPARE(found(0, "ann", false), std::size_t{2});
        QCOMPARE(found(1, {}, true), std::size_t{1});
        QCOMPARE(found(2, {}, false), std::size_t{3});

        const auto all = describe_client_quotas(cluster.image(), {});
        QCOMPARE(all.entries->size(), std::size_t{3});
        QCOMPARE(all.entries->at(1).values.size() + all.entries->at(0).values.size() +
                     all.entries->at(2).values.size(),
                 std::size_t{4});
    }
    void each_quota_has_its_entity_type_and_range() {
        Cluster cluster;
        const QuotaNames user{{"user", "alice"}}, address{{"ip", "10.0.0.1"}};

        for (const auto key : {producer_byte_rate, consumer_byte_rate, request_percentage,
                               controller_mutation_rate, connection_creation_rate}) {
            const bool of_address = key == connection_creation_rate;
            const bool fractional = key == request_percentage || key == controller_mutation_rate;
            QCOMPARE_NE(set_quota(cluster, of_address ? user : address, key, 1), 0);
            for (const auto& [value, valid] : {std::pair(0.0, false),
                                               {1.5, fractional},
                                               {0x1p31 - 1, true},
                                               {0x1p31, !of_address},
                                               {1e19, fractional},
                                               {qInf(), false}})
                QCOMPARE(set_quota(cluster, of_address ? address : user, key, value) == 0, valid);
        }

        QCOMPARE_NE(set_quota(cluster, {{"user", "a"}, {"user", "b"}}, producer_byte_rate, 1), 0);
        QCOMPARE_NE(set_quota(cluster, {address[0], user[0]}, connection_creation_rate, 1), 0);
    }
    void only_a_changed_quota_is_written() {
        Cluster cluster;
        for (const auto value : {std::optional(1.0), std::optional(2.0), std::optional<double>()}) {
            for (const bool repeated : {false, true}) {
                QCOMPARE(set_quota(cluster, {{"ip", std::nullopt}}, connection_creation_rate, value), 0);
                QCOMPARE(cluster.delta.empty(), repeated);
                QCOMPARE(connection_quota_of(cluster.image(), "10.0.0.1"), value);
            }
        }
    }
    void filter_components_are_validated_and_must_all_match() {
        using kafka::ErrorCode;
        Cluster cluster;
        for (const auto key : {producer_byte_rate, consumer_byte_rate}) {
            set_quota(cluster, {{"user", "alice"}, {"client-id", "app"}}, key, 1);
            set_quota(cluster, {{"user", std::nullopt}}, key, 1);
        }

        enum : std::int8_t { exact, by_default, any };
        struct Part {
            const char* type;
            std::int8_t match_type;
            const char* match;
        };

        const ErrorCode invalid = ErrorCode::invalid_request;
        const struct {
            std::vector<Part> parts;
            std::size_t entries;
            ErrorCode error;
        } cases[] = {{{{"user", any}}, 2},
                     {{{"user", by_default}}, 1},
                     {{{"user", exact, "bob"}}, 0},
                     {{{"ip", any}}, 0},
                     {{{"user", any}, {"client-id", any}}, 1},
                     {{{"", any}}, 0, invalid},
                     {{{"user", 3}}, 0, invalid},
                     {{{"user", exact}}, 0, invalid},
                     {{{"user", any, "alice"}}, 0, invalid},
                     {{{"user", any}, {"user", any}}, 0, invalid},
                     {{{"user", any}, {"ip", any}}, 0, invalid},
                     {{{"group", any}}, 0, ErrorCode::unsupported_version}};

        for (const auto& [parts, entries, error] : cases) {
            wire::DescribeClientQuotasRequest request;
            for (const Part& part : parts) {
                auto& component = request.components.emplace_back();
                component.entity_type = part.type;
                component.match_type = part.match_type;
                if (part.match) component.match = part.match;
            }

            const auto response = describe_client_quotas(cluster.image(), request);
            QCOMPARE(response.error_code, code(error));
            QCOMPARE(response.entries ? response.entries->size() : 0, entries);
        }
    }
    void validate_only_sets_no_quota() {
        Cluster cluster;
        QCOMPARE(set_quota(cluster, {{"user", "alice"}}, producer_byte_rate, 1, true), 0);
        VERIFY_EMPTY(cluster.image().quotas());
    }
};

RIPARIUM_TEST(ClientQuotasTest)
#include "client_quotas_test.moc"
