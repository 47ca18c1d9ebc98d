#include "api/acl_text.h"

#include "support/test_program.h"

namespace {

const std::vector<api::Acl> sample_acls{
    {{api::ResourceKind::topic, "orders", api::PatternKind::literal},
     "User:CN=app,O=Acme, Inc",
     "*",
     api::Operation::write,
     true},
    {{api::ResourceKind::topic, "orders", api::PatternKind::literal},
     "User:bob",
     "10.0.0.7",
     api::Operation::describe_configs,
     false},
    {{api::ResourceKind::group, "a, name=b", api::PatternKind::prefixed},
     "User:*",
     "*",
     api::Operation::all,
     true},
};

} // namespace

class AclTextTest : public QObject {
    Q_OBJECT
private slots:
    void lint_warns_about_acls_that_can_never_match() {
        const auto lint = [](const char* topic, const char* principal, const char* host) {
            return api::lint_acl({{api::ResourceKind::topic, topic}, principal, host});
        };

        for (const char* host : {"*", "127.0.0.1", "0:0:0:0:0:0:0:1"})
            QCOMPARE(lint("*", "User:bob", host), api::AclLintWarning::none);
        for (const char* host : {"localhost", "127.0.0.0/8", "127.0.0.1:9092", "127.000.0.1", "127.1"})
            QCOMPARE(lint("a", "User:bob", host), api::AclLintWarning::host_not_an_address);

        QCOMPARE(lint("a", "user:bob", "*"), api::AclLintWarning::principal_type);
        QCOMPARE(lint("a", "User:CN=a, O=b", "*"), api::AclLintWarning::space_in_subject);
        QCOMPARE(lint("a", "User:CN=a\\, b", "*"), api::AclLintWarning::none);
        QCOMPARE(lint("a*", "User:bob", "*"), api::AclLintWarning::star_in_name);
    }
    void a_formatted_acl_list_round_trips() {
        const auto parsed = api::parse_acl_list(api::acl_list(sample_acls));
        QVERIFY(parsed);
        QCOMPARE(*parsed, sample_acls);
    }
    void kafka_acls_sh_output_is_parsed() {
        const auto parsed = api::parse_acl_list(
            "Current ACLs for resource `ResourcePattern(resourceType=TRANSACTIONAL_ID, name=t, "
            "patternType=LITERAL)`: \n"
            " \t(principal=User:alice, host=*, operation=WRITE, permissionType=ALLOW)\n"
            "\t(principal=User:alice, host=*, operation=DESCRIBE, permissionType=DENY) \n\n");

        QVERIFY(parsed);
        QCOMPARE(parsed->size(), std::size_t{2});
        QCOMPARE((*parsed)[0].resource.kind, api::ResourceKind::transactional_id);
        QVERIFY((*parsed)[0].allow);
        QVERIFY(!(*parsed)[1].allow);
    }
    void a_parse_error_reports_the_line_number() {
        const char* texts[] = {
            "\t(principal=User:a, host=*, operation=READ, permissionType=ALLOW)",
            "ResourcePattern(resourceType=SOUP, name=t, patternType=LITERAL)",
            "ResourcePattern(resourceType=TOPIC, name=t, patternType=LITERAL)\n"
            "(principal=User:a, host=*, operation=COOK, permissionType=ALLOW)",
            "ResourcePattern(resourceType=TOPIC, name=t, patternType=LITERAL)\n(principal="};

        for (const char* text : texts) {
            const auto parsed = api::parse_acl_list(text);
            QVERIFY2(!parsed, text);
            QVERIFY2(parsed.error().detail.starts_with("Line "), text);
        }

        VERIFY_EMPTY(*api::parse_acl_list("nothing of the kind\n"));
    }
};

RIPARIUM_TEST(AclTextTest)
#include "acl_text_test.moc"
