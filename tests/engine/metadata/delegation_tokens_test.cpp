// Delegation tokens: who may create, renew, expire and describe them, and their lifetimes.
#include "cluster_fixture.h"
#include "kafka/metadata/delegation_tokens.h"
#include "support/test_program.h"

#include <fmt/format.h>

using namespace test;

namespace {

constexpr base::TimestampMs token_day = 86'400'000, token_start = 1'700'000'000'000;

/// A request from user `name`. The token secret key is "key".
TokenRequestContext request_by(const std::string& name, base::TimestampMs now = token_start) {
    TokenRequestContext context;
    context.principal = "User:" + name;
    context.now = now;
    context.secret_of = [](const std::string& id) {
        const std::string text = "key" + id;
        return std::vector<base::Byte>(text.begin(), text.end());
    };
    return context;
}

wire::CreateDelegationTokenResponse make_token(Cluster& cluster, const TokenRequestContext& context,
                                               const std::string& renewer = {}, std::int64_t lifetime = -1) {
    wire::CreateDelegationTokenRequest request;
    request.max_lifetime_ms = lifetime;
    if (!renewer.empty()) {
        auto& entry = request.renewers.emplace_back();
        entry.principal_type = "User";
        entry.principal_name = renewer;
    }

    return cluster.commit(cluster.core.create_token(request, context));
}

std::int16_t renew(Cluster& cluster, const std::vector<base::Byte>& hmac,
                   const TokenRequestContext& context) {
    wire::RenewDelegationTokenRequest request;
    request.hmac = hmac;
    request.renew_period_ms = -1;
    return cluster.commit(cluster.core.renew_token(request, context)).error_code;
}

std::int16_t expire(Cluster& cluster, const std::vector<base::Byte>& hmac, const TokenRequestContext& context,
                    std::int64_t within = -1) {
    wire::ExpireDelegationTokenRequest request;
    request.hmac = hmac;
    request.expiry_time_period_ms = within;
    return cluster.commit(cluster.core.expire_token(request, context)).error_code;
}

} // namespace

class DelegationTokensTest : public QObject {
    Q_OBJECT
private slots:
    void only_a_user_can_own_a_token() {
        Cluster cluster;
        const auto create_for = [&](const char* type) {
            wire::CreateDelegationTokenRequest request;
            request.owner_principal_type = type;
            request.owner_principal_name = "bob";
            return cluster.commit(cluster.core.create_token(request, request_by("eve"))).error_code;
        };

        for (const char* type : {"IAM", "Node", "Node:x", "user", ""})
            QCOMPARE(create_for(type), code(kafka::ErrorCode::invalid_principal_type));

        TokenRequestContext iam_user = request_by("alice");
        iam_user.principal = "IAM:arn:aws:iam::000000000000:user/alice";
        QCOMPARE(make_token(cluster, iam_user).error_code, code(kafka::ErrorCode::invalid_principal_type));

        VERIFY_EMPTY(cluster.image().tokens());
        QCOMPARE(create_for("User"), std::int16_t{0});
    }

    void a_token_expires_after_a_day_and_can_be_renewed_for_a_week() {
        Cluster cluster;
        const auto token = make_token(cluster, request_by("alice"));
        QCOMPARE(token.error_code, std::int16_t{0});
        QCOMPARE(token.principal_name, std::string("alice"));
        QCOMPARE(token.hmac, request_by("").secret_of(token.token_id));
        QCOMPARE(token.expiry_timestamp_ms, token_start + token_day);
        QCOMPARE(token.max_timestamp_ms, token_start + 7 * token_day);

        for (int day = 1; day <= 7; ++day) {
            QCOMPARE(renew(cluster, token.hmac, request_by("alice", token_start + day * token_day - 1)),
                     std::int16_t{0});
        }
        QCOMPARE(cluster.image().tokens().at(token.token_id).expiration_timestamp,
                 token_start + 7 * token_day);
        QCOMPARE(renew(cluster, token.hmac, request_by("alice", token_start + 7 * token_day + 1)),
                 code(kafka::ErrorCode::delegation_token_expired));

        make_token(cluster, request_by("bob", token_start + 8 * token_day));
        VERIFY_NOT_CONTAINS(cluster.image().tokens(), token.token_id); // The expired token was removed.

        QCOMPARE(make_token(cluster, request_by("alice"), {}, 1000).expiry_timestamp_ms, token_start + 1000);
        QCOMPARE(make_token(cluster, request_by("alice"), {}, INT64_MAX).max_timestamp_ms,
                 token_start + 7 * token_day);
    }

    void only_the_owner_and_renewers_can_change_a_token() {
        Cluster cluster;
        const auto token = make_token(cluster, request_by("alice"), "bob");

        QCOMPARE(renew(cluster, token.hmac, request_by("bob")), std::int16_t{0});
        QCOMPARE(renew(cluster, token.hmac, request_by("eve")),
                 code(kafka::ErrorCode::delegation_token_owner_mismatch));
        QCOMPARE(expire(cluster, token.hmac, request_by("eve")),
                 code(kafka::ErrorCode::delegation_token_owner_mismatch));
        QCOMPARE(renew(cluster, {1, 2}, request_by("alice")),
                 code(kafka::ErrorCode::delegation_token_not_found));

        QCOMPARE(expire(cluster, token.hmac, request_by("bob"), 5000), std::int16_t{0});
        QCOMPARE(cluster.image().tokens().at(token.token_id).expiration_timestamp, token_start + 5000);
        QCOMPARE(expire(cluster, token.hmac, request_by("bob"), INT64_MAX), std::int16_t{0});
        QCOMPARE(cluster.image().tokens().at(token.token_id).expiration_timestamp, token.max_timestamp_ms);

        QCOMPARE(expire(cluster, token.hmac, request_by("alice")), std::int16_t{0});
        VERIFY_EMPTY(cluster.image().tokens());
    }

    void tokens_are_described_only_to_authorized_principals() {
        Cluster cluster;
        make_token(cluster, request_by("alice"), "bob");
        make_token(cluster, request_by("eve"));

        const auto seen = [&](const std::string& user, bool may_see, const std::string& owner = {}) {
            wire::DescribeDelegationTokenRequest request;
            if (!owner.empty()) {
                auto& entry = request.owners.emplace().emplace_back();
                entry.principal_type = "User";
                entry.principal_name = owner;
            }
            return describe_delegation_tokens(cluster.image(), request, request_by(user),
                                              [&](const DelegationTokenRecord&) { return may_see; })
                .tokens.size();
        };

        QCOMPARE(seen("alice", true), std::size_t{2});
        QCOMPARE(seen("alice", false), std::size_t{1});
        QCOMPARE(seen("bob", false), std::size_t{1});
        QCOMPARE(seen("carol", false), std::size_t{0});
        QCOMPARE(seen("carol", true, "eve"), std::size_t{1});
    }

    void tokens_are_disabled_without_a_secret_key() {
        Cluster cluster;
        TokenRequestContext context = request_by("alice");
        context.secret_of = {};
        const std::int16_t disabled = code(kafka::ErrorCode::delegation_token_auth_disabled);
        QCOMPARE(make_token(cluster, context).error_code, disabled);
        QCOMPARE(renew(cluster, {1}, context), disabled);
        QCOMPARE(expire(cluster, {1}, context), disabled);
        QCOMPARE(describe_delegation_tokens(cluster.image(), {}, context).error_code, disabled);
    }

    void renewers_must_be_users() {
        Cluster cluster;
        wire::CreateDelegationTokenRequest request;
        request.renewers.emplace_back().principal_type = "Group";
        QCOMPARE(cluster.commit(cluster.core.create_token(request, request_by("alice"))).error_code,
                 code(kafka::ErrorCode::invalid_principal_type));
        VERIFY_EMPTY(cluster.image().tokens());
    }
    void the_owner_filter_matches_owners_and_renewers() {
        Cluster cluster;
        make_token(cluster, request_by("alice"), "bob");

        for (const auto& [name, count] : {std::pair("alice", 1U), {"bob", 1U}, {"eve", 0U}}) {
            wire::DescribeDelegationTokenRequest request;
            auto& owner = request.owners.emplace().emplace_back();
            owner.principal_type = "User";
            owner.principal_name = name;

            QCOMPARE(describe_delegation_tokens(cluster.image(), request, request_by("admin")).tokens.size(),
                     count);
        }
    }
    void an_empty_owner_and_a_lifetime_of_zero_select_the_defaults() {
        Cluster cluster;
        wire::CreateDelegationTokenRequest request;
        request.owner_principal_name = "";
        request.max_lifetime_ms = 0;
        const auto token = cluster.commit(cluster.core.create_token(request, request_by("alice")));
        QCOMPARE(token.principal_name, "alice");
        QCOMPARE(token.max_timestamp_ms, token_start + 7 * token_day);
    }
    void creating_a_token_removes_only_expired_ones() {
        Cluster cluster;
        const auto first = make_token(cluster, request_by("alice"));
        const auto second = make_token(cluster, request_by("alice"));
        QCOMPARE(expire(cluster, first.hmac, request_by("alice"), 0), 0);
        QCOMPARE(cluster.image().tokens().at(first.token_id).expiration_timestamp, token_start);
        make_token(cluster, request_by("bob"));
        VERIFY_NOT_CONTAINS(cluster.image().tokens(), first.token_id);
        QCOMPARE(renew(cluster, second.hmac, request_by("alice", token_start + token_day)), 0);
    }

    void the_requester_of_a_token_can_describe_it() {
        Cluster cluster(0);
        const TokenRequestContext caller{"User:scheduler", 1,
                                         [](const std::string&) { return std::vector<base::Byte>{1}; }};
        wire::CreateDelegationTokenRequest request;
        request.owner_principal_type = "User";
        request.owner_principal_name = "alice";

        QCOMPARE(cluster.commit(cluster.core.create_token(request, caller)).error_code, 0);
        QCOMPARE(describe_delegation_tokens(cluster.image(), {}, caller, [](const auto&) { return false; })
                     .tokens.size(),
                 1U);
    }
};

RIPARIUM_TEST(DelegationTokensTest)
#include "delegation_tokens_test.moc"
