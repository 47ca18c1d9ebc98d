#include "kafka/iam/policy.h"

#include "kafka/iam/cluster_access.h"
#include "kafka/iam/policy_lint.h"
#include "support/test_program.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace {

using iam::Policy;
const std::string demo_arn = "arn:aws:kafka:us-east-1:000000000000:cluster/demo/1",
                  demo_topics = "arn:aws:kafka:us-east-1:000000000000:topic/demo/1/",
                  alice_arn = "arn:aws:iam::000000000000:user/alice";

std::string statement_of(std::string_view effect, std::string_view action, std::string_view resource,
                         std::string_view more = {}) {
    return fmt::format(R"({{"Effect": "{}", "Action": "{}", "Resource": "{}"{}}})", effect, action, resource,
                       more);
}

std::string policy_of(const std::vector<std::string>& statements) {
    return fmt::format(R"({{"Version": "2012-10-17", "Statement": [{}]}})", fmt::join(statements, ","));
}

iam::ClusterAccess access_with_policy(const std::string& policy) {
    base::JsonObject document{{"anyCredentials", false}, {"sessionKey", "k"}};
    base::make_at(document, "users.alice.policies.own") = policy;
    return {*iam::IdentityStore::from_json(document), demo_arn};
}

iam::Decision authorize_write(const iam::ClusterAccess& access, std::string_view topic,
                              const std::string& host = "127.0.0.1") {
    return access.decide({{"IAM", alice_arn}, host},
                         *iam::action_for(wire::ResourceType::topic, wire::AclOperation::write), topic, 0);
}

bool has_lint_warning(const std::string& policy, std::string_view words) {
    return std::ranges::any_of(
        iam::lint_policy(*Policy::parse(policy, Policy::Kind::identity)),
        [&](const std::string& warning) { return warning.find(words) != warning.npos; });
}

} // namespace

class PolicyTest : public QObject {
    Q_OBJECT
private slots:
    void a_tag_condition_prefers_the_tag_with_the_same_case() {
        const base::JsonObject tags{{"Env", "dev"}, {"env", "prod"}, {"Team", "a"}};
        const iam::RequestContext context{.tags = &tags};
        QCOMPARE(context.value_of("aws:ResourceTag/env").value(), "prod");
        QCOMPARE(context.value_of("aws:ResourceTag/Env").value(), "dev");
        QCOMPARE(context.value_of("aws:ResourceTag/team").value(), "a");
    }
    void an_explicit_deny_wins_in_any_statement_order() {
        const std::string allow = statement_of("Allow", "KAFKA-cluster:*Data", demo_topics + "*"),
                          deny = statement_of("Deny", "*", demo_topics + "secret-?");

        for (const auto& statements : {std::vector{allow, deny}, std::vector{deny, allow}}) {
            const auto access = access_with_policy(policy_of(statements));
            QVERIFY(authorize_write(access, "orders").allowed);
            QVERIFY(authorize_write(access, "secret-12").allowed);
            QVERIFY(authorize_write(access, "secret-1").denied);
            QVERIFY(!authorize_write(access, "secret-1").allowed);
        }
    }

    void variables_and_conditions_narrow_a_statement() {
        const auto access = access_with_policy(
            policy_of({statement_of("Allow", "*", demo_topics + "${aws:username}-*",
                                    R"(, "Condition": {"IpAddress": {"aws:SourceIp": "127.10.1.0/24"}})")}));
        QVERIFY(authorize_write(access, "alice-notes", "127.10.1.7").allowed);
        QVERIFY(!authorize_write(access, "alice-notes", "127.10.2.7").allowed);
        QVERIFY(!authorize_write(access, "bob-notes", "127.10.1.7").allowed);
    }

    void a_cluster_policy_allows_a_named_user_but_not_a_whole_account() {
        auto access = access_with_policy(policy_of({statement_of("Allow", "kafka:*", "*")}));
        for (const std::string& principal : {alice_arn, std::string(iam::root_arn)}) {
            access.policy = *Policy::parse(
                policy_of({statement_of("Allow", "*", "*",
                                        fmt::format(R"(, "Principal": {{"AWS": "{}"}})", principal))}),
                Policy::Kind::resource);
            QCOMPARE(authorize_write(access, "orders").allowed, principal == alice_arn);
        }
    }

    void a_session_token_is_valid_only_for_its_key_and_until_it_expires() {
        const iam::IdentityStore identities =
            access_with_policy(policy_of({statement_of("Allow", "*", "*")})).directory;
        const iam::Credentials credentials = identities.issue_session_credentials(alice_arn, "ASIA1", 1000);

        const auto principal = identities.find_principal("ASIA1", credentials.token, 999);
        QVERIFY(principal);
        QCOMPARE(principal->arn, alice_arn);
        QCOMPARE(principal->secret, credentials.secret);

        QCOMPARE(identities.find_principal("ASIA1", credentials.token, 1000).error(),
                 iam::IdentityStore::AuthError::expired_token);
        QVERIFY(!identities.find_principal("ASIA2", credentials.token, 999));

        iam::IdentityStore open = identities;
        open.any_credentials = true;
        QVERIFY(open.find_principal("AKIA1", "", 999));
        QVERIFY(!open.find_principal("ASIA1", "", 999));
        QVERIFY(!identities.find_principal(
            "ASIA1", iam::IdentityStore().issue_session_credentials(alice_arn, "ASIA1", 1000).token, 999));
    }

    void a_pattern_with_many_wildcards_matches_quickly() {
        std::string pattern;
        for (int i = 0; i < 200; ++i) pattern += "*a";
        QVERIFY(!iam::matches(pattern + "b", std::string(5000, 'a')));
    }

    void an_invalid_policy_is_rejected() {
        for (const std::string& text :
             {std::string("["), std::string("{}"), policy_of({statement_of("allow", "*", "*")}),
              policy_of({R"({"Effect": "Allow", "Action": "*"})"}),
              policy_of({statement_of("Allow", "*", "*", R"(, "Principal": "*")")})})
            QVERIFY2(!Policy::parse(text, Policy::Kind::identity), text.c_str());
    }

    void lint_finds_common_mistakes_and_none_in_the_templates() {
        QVERIFY(has_lint_warning(policy_of({statement_of("Allow", "kafka:*", "*")}), "is the control plane"));
        QVERIFY(has_lint_warning(policy_of({statement_of("Allow", "kafka-cluster:WriteData", demo_arn)}),
                                 "applies to a topic"));

        for (const std::string topics : {"orders*", "*"}) {
            const std::string arn = iam::resource_arn(demo_arn, wire::ResourceType::topic, topics);
            QCOMPARE(has_lint_warning(policy_of({statement_of("Allow", "kafka-cluster:WriteData", arn)}),
                                      "Idempotent"),
                     topics != "*");
        }

        QVERIFY(
            has_lint_warning(policy_of({statement_of("Allow", "kafka-cluster:Write", "*")}), "no action"));
        for (const auto use : {iam::PolicyTemplateKind::producer, iam::PolicyTemplateKind::consumer,
                               iam::PolicyTemplateKind::admin}) {
            const std::string policy = iam::build_policy_template(use, demo_arn);
            QVERIFY2(!has_lint_warning(policy, ""), policy.c_str());
            QCOMPARE(authorize_write(access_with_policy(policy), "orders").allowed,
                     use != iam::PolicyTemplateKind::consumer);
        }
    }
};

RIPARIUM_TEST(PolicyTest)
#include "policy_test.moc"
