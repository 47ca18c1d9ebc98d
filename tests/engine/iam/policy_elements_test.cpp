// Source: AWS's "IAM JSON policy element reference" and "AWS global condition context keys".
#include "kafka/iam/policy_lint.h"
#include "policy_text.h"
#include "support/test_program.h"

#include <tuple>

using namespace test;

namespace {

/// An empty `actual` stands for a missing key.
bool condition_holds(const std::string& name, std::string_view actual, const std::string& wanted) {
    return iam::Condition{name, "sts:ExternalId", {wanted}}.is_satisfied(
        {.caller = bob_arn, .external_id = actual});
}

std::string lint_warnings(const std::string& members) {
    std::string all;
    for (const std::string& warning : iam::lint_policy(parse_policy(members).value())) all += warning;
    return all;
}

} // namespace

class PolicyElementsTest : public QObject {
    Q_OBJECT
private slots:
    void each_condition_operator_separates_a_match_from_a_mismatch() {
        for (const auto& [name, wanted, match, mismatch] :
             {std::tuple("StringEquals", "a*", "a*", "ab"),
              {"StringEquals", "${aws:username}", "bob", "Bob"},
              {"StringEquals", "a", "a", ""},
              {"StringNotEquals", "a", "b", "a"},
              {"StringNotEquals", "a", "", "a"},
              {"StringEqualsIfExists", "a", "", "b"},
              {"ForAllValues:StringEquals", "a", "", "b"},
              {"ForAnyValue:StringEquals", "a", "a", ""},
              {"StringEqualsIgnoreCase", "a", "A", "b"},
              {"Bool", "true", "true", "false"},
              {"StringLike", "a*", "ab", "Ab"},
              {"ArnLike", "arn:?", "arn:a", "arn:"},
              {"ArnEquals", "arn:*", "arn:a", "a"},
              {"Null", "true", "", "a"},
              {"Null", "false", "a", ""},
              {"IpAddress", "10.0.0.1", "10.0.0.1", "10.0.0.0"},
              {"IpAddress", "10.0.0.0/8", "10.1.2.3", "10.0.0.256"},
              {"IpAddress", "0.0.0.0/0", "1.2.3.4", "1.2.3.4.5"},
              {"DateLessThan", "1970-01-02", "86399", "1970-01-02T00:00:00Z"},
              {"NumericEquals", "0", "0.0", "1e999"}}) {
            QVERIFY2(iam::Condition{name}.is_known() && condition_holds(name, match, wanted), name);
            QVERIFY2(!condition_holds(name, mismatch, wanted), name);
        }
        QVERIFY(!condition_holds("StringLike", "a", "*${aws:SourceArn}"));
    }
    void numeric_operators_compare_only_numbers() {
        for (const auto& [name, expected] : {std::pair("NumericEquals", "0"),
                                             {"NumericLessThan", "-1"},
                                             {"NumericLessThanEquals", "-10"},
                                             {"NumericGreaterThan", "1"},
                                             {"NumericGreaterThanEquals", "01"}}) {
            std::string matching;

            for (const char* number : {"-1", "0", "1"}) {
                if (condition_holds(name, number, "0")) matching += number;
                QVERIFY2(!condition_holds(name, number, "0x") && !condition_holds(name, "0x", number), name);
            }
            QCOMPARE(matching, expected);
        }
    }
    void context_keys_have_a_value_only_where_they_apply() {
        const base::JsonObject tags{{"env", "dev"}, {"size", 1}};
        const iam::RequestContext full{bob_arn, "",    "",   "10.0.0.1", 2000,   "eu",
                                       "id",    &tags, true, "kafka",    "arn:s"},
            bare{session_arn};

        for (const auto& [key, in_full, in_bare] :
             {std::tuple("aws:username", "bob", "none"),
              {"aws:PrincipalArn", bob_arn.c_str(), "arn:aws:iam::000000000000:role/app"},
              {"aws:PrincipalAccount", "000000000000", "000000000000"},
              {"aws:PrincipalType", "User", "AssumedRole"},
              {"aws:VpcSourceIp", "10.0.0.1", ""},
              {"aws:CurrentTime", "1970-01-01T00:00:02.000Z", "1970-01-01T00:00:00.000Z"},
              {"aws:EpochTime", "2", "0"},
              {"aws:SecureTransport", "true", "false"},
              {"iam:PassedToService", "kafka", "none"},
              {"aws:SourceArn", "arn:s", "none"},
              {"aws:SourceAccount", "000000000000", "none"},
              {"aws:RequestedRegion", "eu", "none"},
              {"aws:ResourceTag/env", "dev", "none"},
              {"aws:ResourceTag/size", "none", "none"}}) {
            QCOMPARE(full.value_of(key).value_or("none"), in_full);
            QCOMPARE(bare.value_of(key).value_or("none"), in_bare);
            QVERIFY2(iam::RequestContext::is_known_key(key), key);
        }

        QVERIFY(!full.value_of("ec2:ResourceTag/env"));
    }
    void a_key_that_only_aws_would_set_never_widens_access() {
        const auto is_allowed = [](const std::string& statements, const char* action) {
            const iam::Policy policy = parse_policy(statements).value();
            const iam::Statement* deciding = policy.evaluate({session_arn, action, "arn:aws:any"}).statement;
            return deciding && deciding->allows;
        };

        for (const auto& [key, action, is_unknown] :
             {std::tuple("iam:PolicyARN", "iam:AttachRolePolicy", true),
              {"iam:PolicyARN", "kafka:ListNodes", false},
              {"s3:prefix", "s3:ListBucket", true},
              {"aws:RequestTag/stage", "kafka:CreateClusterV2", true},
              {"aws:TagKeys", "kafka:UntagResource", true},
              {"aws:TagKeys", "firehose:PutRecordBatch", false},
              {"s3:TlsVersion", "s3:GetObject", false},
              {"aws:TagKeys", "kafka-cluster:CreateTopic", false},
              {"aws:ResourceTag/stage", "sqs:DeleteQueue", true},
              {"aws:ResourceTag/stage", "kafka-cluster:ReadData", false},
              {"aws:PrincipalTag/team", "kafka-cluster:ReadData", true},
              {"aws:SourceVpce", "s3:GetObject", false}}) {
            const std::string operands = std::string(":{'") + key + "':'x'}}";
            const std::string deny = allow_all + "},{" + deny_all + ",'Condition':{'StringEquals'" + operands;
            const std::string allow = allow_all + ",'Condition':{'StringNotEquals'" + operands;

            FOR_CASE(std::string(key) + " " + action, QCOMPARE(is_allowed(deny, action), !is_unknown));
            FOR_CASE(std::string(key) + " " + action, QCOMPARE(is_allowed(allow, action), !is_unknown));
        }
    }
    void condition_values_may_be_lists_numbers_and_booleans() {
        const auto policy = parse_policy(allow_all + ",'Condition':{'StringEquals':{'k':['a',1,true]}}");
        QCOMPARE(policy.value().statements.at(0).conditions.at(0).values,
                 (std::vector<std::string>{"a", "1", "true"}));
    }
    void a_policy_with_an_unknown_or_contradictory_element_is_rejected() {
        for (const char* more :
             {"'Conditions':{}", "'Condition':[]", "'Condition':{'Bool':true}", "'NotAction':'*'",
              "'NotResource':'*'", "'Condition':{'Is':{'k':1}}", "'Condition':{'NumericNear':{'k':1}}"})
            QVERIFY2(!parse_policy(allow_all + "," + more), more);
        for (const std::string rest :
             {"'Resource':'*'", "'Action':'Connect','Resource':'*'", "'Action':'*','Resource':'orders'"})
            QVERIFY2(!parse_policy("'Effect':'Allow'," + rest), rest.c_str());
        QVERIFY(!parse_policy(allow_all + "},7,{" + allow_all));
        QVERIFY(!parse_policy(allow_all + "}],'Statements':[{"));

        std::string longest = policy_text(allow_all);
        longest.resize(20480, ' ');
        QVERIFY(iam::Policy::parse(longest, {}));
        QVERIFY(!iam::Policy::parse(longest + ' ', {}));
    }
    void a_principal_names_the_caller_or_delegates_to_the_account() {
        for (const auto& [principal, applies, names_caller] :
             {std::tuple("'*'", true, true),
              {"{'AWS':['arn:aws:iam::000000000000:role/path/app','1']}", true, true},
              {"{'AWS':'arn:aws:sts::000000000000:assumed-role/app/session'}", true, true},
              {"{'AWS':['000000000000','1']}", true, false},
              {"{'AWS':'arn:aws:iam::000000000000:root'}", true, false},
              {"{'AWS':'111111111111'}", false, false},
              {"{'Federated':'x'}", false, false},
              {"'*'},{'Effect':'Allow','Action':'*','Principal':{'AWS':'000000000000'}", true, true}}) {
            const auto policy =
                parse_policy(allow_all + ",'Principal':" + principal, iam::Policy::Kind::trust);

            const auto result = policy.value().evaluate({session_arn});
            FOR_CASE(principal, QCOMPARE(bool(result.statement), applies));
            FOR_CASE(principal, QCOMPARE(result.names_caller, names_caller));
        }
    }
    void an_unknown_resource_gets_every_possible_deny_and_only_certain_allows() {
        for (const auto& [members, to_unknown, to_known] :
             {std::tuple("'Allow','Resource':'arn:a:x'", false, false),
              {"'Allow','Resource':'arn:a:*'", true, true},
              {"'Allow','NotResource':'arn:a:x'", false, true},
              {"'Deny','Resource':'arn:a:x'", true, false},
              {"'Deny','Resource':'arn:b:x'", false, false},
              {"'Deny','NotResource':'arn:a:x'", true, true}}) {
            const auto policy = parse_policy(std::string("'NotAction':'s3:*','Effect':") + members).value();

            FOR_CASE(members,
                     QCOMPARE(bool(policy.evaluate({.resource = "arn:a:<unknown>"}).statement), to_unknown));
            FOR_CASE(members,
                     QCOMPARE(bool(policy.evaluate({.resource = "arn:a:orders-eu"}).statement), to_known));
            QVERIFY(!policy.evaluate({.action = "s3:GetObject", .resource = "arn:a:x"}).statement);
        }
    }
    void lint_checks_the_form_of_msk_arns_only() {
        for (const auto& [arn, words] : {std::pair("kafka-cluster:r:*:*", "ARNs begin with"),
                                         {"kafka:r:1:*", "another account"},
                                         {"kafka:r:*:topic/demo/orders", "incomplete"},
                                         {"kafka:r:*:topic/demo/1/orders", ""},
                                         {"kafka:r:*:configuration/a/1", ""},
                                         {"kafka:r:*:*", ""},
                                         {"s3:::bucket", ""}}) {
            const auto warnings =
                lint_warnings(std::string("'Effect':'Allow','Action':'*','Resource':'arn:aws:") + arn + "'");
            QVERIFY2(*words ? warnings.find(words) != warnings.npos : warnings.empty(), arn);
        }
    }
    void lint_warns_only_about_what_a_policy_lacks() {
        const std::string writes = "'Effect':'Allow','Action':'kafka-cluster:WriteData',",
                          and_then = writes + "'Resource':'arn:x'},{";
        for (const auto& [members, words, warns] :
             {std::tuple(writes + "'Resource':'*'", "Idempotent", false),
              {writes + "'Resource':'arn:aws:kafka:*'", "Idempotent", false},
              {writes + "'NotResource':'*'", "Idempotent", true},
              {writes + "'Resource':'arn:aws:kafka:r:*:group/*'", "Idempotent", true},
              {and_then + deny_all, "Idempotent", true},
              {and_then + "'Effect':'Allow','Action':'s3:*','Resource':'*'", "Idempotent", true},
              {and_then + deny_all, "no client can connect", true},
              {writes + "'NotResource':'arn:x'", "applies to", false},
              {deny_all, "kafka", false},
              {"'Effect':'Deny','NotAction':'kafka-cluster:Connect','Resource':'arn:x'", "applies to", false},
              {allow_all + ",'Condition':{'Null':{'aws:Other':true}}", "condition key", true},
              {allow_all + ",'Condition':{'Null':{'aws:username':true}}", "condition key", false}})
            QVERIFY2((lint_warnings(members).find(words) != std::string::npos) == warns, members.c_str());
    }

    void for_any_value_is_false_for_a_missing_key() {
        QVERIFY(!condition_holds("ForAnyValue:StringNotEquals", "", "a"));
    }

    void string_equals_has_no_wildcards_beside_a_variable() {
        QVERIFY(!condition_holds("StringEquals", "bob-x", "${aws:username}-*"));
    }
};

RIPARIUM_TEST(PolicyElementsTest)
#include "policy_elements_test.moc"
