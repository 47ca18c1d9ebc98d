// The role sessions of connectors and local functions end with their owners.
#include "aws/gateway/service_sessions.h"
#include "kafka/iam/identity_store.h"
#include "support/test_program.h"

#include <QTest>

class ServiceSessionsTest : public QObject {
    Q_OBJECT

    iam::IdentityStore identities() {
        gateway::update_service_sessions(store_);
        return iam::IdentityStore::from_json(base::to_json(store_.iam)).value();
    }

    iam::Credentials session_of(const std::string& owner) {
        const iam::IdentityStore issuer = identities();
        const std::string key = gateway::service_session_key(store_, owner, {});
        return issuer.issue_session_credentials(std::string(iam::root_arn), key, 1000);
    }

    bool is_accepted(const iam::Credentials& session) {
        return identities().find_principal(session.access_key, session.token, 0).has_value();
    }

    gateway::AccountStore store_;

private slots:
    void init() {
        store_ = gateway::AccountStore();
        store_.iam.session_key = "key";
    }

    void a_session_ends_with_its_connector() {
        store_.connect.connectors.try_emplace("deleted");
        store_.connect.connectors.try_emplace("kept");
        const iam::Credentials deleted = session_of("deleted");
        const iam::Credentials kept = session_of("kept");
        QVERIFY(is_accepted(deleted));

        store_.connect.connectors.erase("deleted");
        QVERIFY(!is_accepted(deleted));
        QVERIFY(is_accepted(kept));
    }

    void a_function_that_is_added_again_does_not_revive_its_session() {
        store_.lambda.local_functions.try_emplace("resize");
        const iam::Credentials first = session_of("resize");

        store_.lambda.local_functions.clear();
        QVERIFY(!is_accepted(session_of("resize")));

        store_.lambda.local_functions.try_emplace("resize");
        QVERIFY(!is_accepted(first));
        QVERIFY(is_accepted(session_of("resize")));
    }
};

RIPARIUM_TEST(ServiceSessionsTest)
#include "service_sessions_test.moc"
