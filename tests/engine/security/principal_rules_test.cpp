// ssl.principal.mapping.rules, with the examples from Kafka's documentation and corner cases.
#ifndef Q_MOC_RUN
#include "kafka/security/principal_rules.h"
#include "support/test_program.h"
#endif

using namespace security;

namespace {

/// Applies `rules` to `subject`. Returns "(none)" if no rule matches, or "(wrong)" if the rules do not parse.
std::string mapped_principal_name(std::string_view rules, std::string_view subject) {
    const auto parsed = PrincipalRules::parse(rules);
    if (!parsed) return "(wrong)";
    const auto found = parsed->principal(subject);
    return found ? found->name : "(none)";
}

} // namespace

class PrincipalRulesTest : public QObject {
    Q_OBJECT

private slots:
    void without_rules_the_whole_subject_is_the_name() {
        const auto found = PrincipalRules().principal("CN=app,O=Acme");
        QVERIFY(found);
        QCOMPARE(found->text(), "User:CN=app,O=Acme");
        QCOMPARE(mapped_principal_name("DEFAULT", "CN=app,O=Acme"), "CN=app,O=Acme");
    }

    void the_first_rule_that_matches_the_whole_subject_applies() {
        const std::string_view rules = "RULE:^CN=(.*?),OU=ServiceUsers.*$/$1/,"
                                       "RULE:^CN=(.*?),OU=(.*?),O=(.*?),L=(.*?),ST=(.*?),C=(.*?)$/$1@$2/L,"
                                       "RULE:^.*[Cc][Nn]=([a-zA-Z0-9.]*).*$/$1/U,"
                                       "DEFAULT";

        QCOMPARE(mapped_principal_name(rules, "CN=kafka.node,OU=ServiceUsers,O=Unknown,C=Unknown"),
                 "kafka.node");
        QCOMPARE(
            mapped_principal_name(rules, "CN=adminUser,OU=Admin,O=Unknown,L=Unknown,ST=Unknown,C=Unknown"),
            "adminuser@admin");
        QCOMPARE(mapped_principal_name(rules, "OU=x,CN=app.7"), "APP.7");
        QCOMPARE(mapped_principal_name(rules, "UID=7"), "UID=7");
    }

    void a_subject_without_a_matching_rule_is_rejected() {
        QCOMPARE(mapped_principal_name("RULE:^CN=(.*?),O=Acme$/$1/", "CN=app,O=Other"), "(none)");
        QCOMPARE(mapped_principal_name("RULE:CN=a/b/", "CN=ab"), "(none)"); // A partial match is not enough.
        QCOMPARE(mapped_principal_name("", "CN=app"), "(none)");
    }

    void whitespace_and_empty_rules_are_ignored() {
        QCOMPARE(mapped_principal_name("  RULE:^CN=(.*)$/$1/L  , ,\n DEFAULT ", "CN=App"), "app");
        QCOMPARE(mapped_principal_name(",,DEFAULT", "CN=App"), "CN=App");
    }

    void a_pattern_may_contain_slashes_and_commas() {
        QCOMPARE(mapped_principal_name("RULE:^CN=a\\/(.*),O=b$/\\/$1\\$/", "CN=a/x,O=b"), "/x$");
    }

    void a_reference_to_a_missing_group_is_literal_text() {
        QCOMPARE(mapped_principal_name("RULE:^CN=(.*),O=(.*)$/$1@$4/", "CN=a,O=b"), "a@$4");
        QCOMPARE(mapped_principal_name("RULE:^CN=(.*),O=(.*)$/$12/", "CN=a,O=b"), "a2");
        QCOMPARE(mapped_principal_name("RULE:^CN=.*$/<$0>/", "CN=a"), "<CN=a>");
    }

    void every_match_is_replaced() {
        QCOMPARE(mapped_principal_name("RULE:(.*)/$1!/", "CN=a"),
                 "CN=a!!"); // The empty string at the end matches again.
    }

    void invalid_rules_are_rejected() {
        for (const char* rules : {"default", "RULE:", "RULE:a/b", "RULE:^CN=(.*$/$1/", "RULE:^CN=(.*)$/$1/X",
                                  "RULE:^CN=(.*)$/$1/LU", "DEFAULT/L", "RULE:^CN=(.*)$/$1/ RULE:a/b/",
                                  "RULE:a/$/", "RULE:a/$1/", "DEFAULT,x"}) {
            const auto parsed = PrincipalRules::parse(rules);
            QVERIFY2(!parsed, rules);
            QCOMPARE(parsed.error().code, kafka::ErrorCode::invalid_config);
        }
    }

    void a_pattern_with_catastrophic_backtracking_matches_nothing() {
        QCOMPARE(mapped_principal_name("RULE:^(a+)+(b+)+(a|aa)+$/$1/", std::string(3000, 'a') + "c"),
                 "(none)");
    }

    void character_classes_and_group_numbers_end_where_they_do_in_java() {
        QCOMPARE(mapped_principal_name("\tRULE:.+/$0/L\r", "@AZ[`az{"), "@az[`az{");
        QCOMPARE(mapped_principal_name("RULE:.+/$0/U", "@AZ[`az{"), "@AZ[`AZ{");
        QCOMPARE(mapped_principal_name("\bDEFAULT", "a"), "(wrong)");
        QCOMPARE(mapped_principal_name("RULE:(a)()()()()()()()(b)(c)/$9:$10-$11/", "abc"), "b:c-a1");
        QCOMPARE(mapped_principal_name("RULE:(a)/$02/", "a"), "a2");
        QCOMPARE(mapped_principal_name("RULE:(a)/$x/", "a"), "(wrong)");
    }
};

RIPARIUM_TEST(PrincipalRulesTest)
#include "principal_rules_test.moc"
