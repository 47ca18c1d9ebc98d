// Manages users, certificates and ACLs on a running cluster through the session API.

#include "api/commands/lifecycle_commands.h"
#include "api/commands/security_commands.h"
#include "engine/local/watcher.h"
#include "session/local/embedded_cluster.h"
#include "support/test_program.h"

#include <QFileInfo>
#include <QTemporaryDir>
#include <algorithm>

using namespace cluster_test;

namespace {

const api::ResourcePattern orders_topic{api::ResourceKind::topic, "orders", api::PatternKind::literal};

/// The error message, or an empty string on success.
std::string failure_message(const api::ResponseBody& response) {
    const auto* failed = response.get_if<api::Failed>();
    return failed ? failed->detail : "";
}

} // namespace

class SecurityCommandsTest : public QObject {
    Q_OBJECT

    QTemporaryDir dir_;

    local::EmbeddedOptions in_folder(const char* name) const {
        local::EmbeddedOptions options;
        options.data_dir = dir_.filePath(QString::fromUtf8(name)).toStdString();
        options.loops = 1;
        return options;
    }

private slots:
    void an_added_user_can_log_in_only_with_its_password() {
        local::EmbeddedCluster session(*api::preset("single"), in_folder("users"));
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        api::SetUser alice;
        alice.name = "alice";
        alice.password = "wrong horse";
        QCOMPARE(failure_message(watch.ask(alice)), std::string());

        alice.mechanism = api::ScramMechanism::sha_256; // The new password replaces that of SHA-512 too.
        alice.password = "correct horse";
        QCOMPARE(failure_message(watch.ask(alice)), std::string());

        // This also changes the inter-broker protocol, so all nodes restart.
        api::ListenerPlan plan;
        plan.plaintext = false;
        plan.scram = plan.in_cluster_tls = true;
        QCOMPARE(failure_message(watch.ask(api::SwitchListeners{plan})), std::string());
        QCOMPARE(watch.cluster.security.plan, plan);

        const auto users = watch.ask(api::DescribeUsers{});
        VERIFY_HOLDS(users, api::UsersResponse);
        QCOMPARE(users.get<api::UsersResponse>().users.size(), std::size_t{1});

        api::TryConnection attempt;
        attempt.listener = api::ListenerKind::scram;
        attempt.user = "alice";
        attempt.password = "correct horse";
        QCOMPARE(failure_message(watch.ask(attempt)), std::string());

        attempt.password = "wrong horse";
        VERIFY_HOLDS(watch.ask(attempt), api::Failed);
        QVERIFY(watch.wait_for([&] {
            return std::ranges::any_of(watch.events, [](const api::Event& event) {
                const auto* refused = std::get_if<api::AccessRefused>(&event.body);
                return refused && refused->cause == api::RefusalCause::password_wrong;
            });
        }));

        QCOMPARE(failure_message(watch.ask(api::RemoveUser{"alice"})), std::string());
        VERIFY_EMPTY(watch.ask(api::DescribeUsers{}).get<api::UsersResponse>().users);
    }
    void check_access_follows_the_current_acls() {
        local::EmbeddedCluster session(*api::preset("single"), in_folder("rules"));
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        const api::Acl rule{orders_topic, "User:alice", "*", api::Operation::write, true};
        const auto check = [&](const char* principal) {
            const auto response = watch.ask(api::CheckAccess{
                {api::AccessQuery{principal, "127.0.0.1", api::Operation::write, orders_topic}}});
            return is<api::AccessResponse>(response) ? response.get<api::AccessResponse>().verdicts.at(0)
                                                     : api::AccessVerdict();
        };

        QVERIFY(check("User:bob").allowed);
        QCOMPARE(check("User:bob").reason, api::AccessReason::no_acl);

        QCOMPARE(failure_message(watch.ask(api::AddAcls{{rule}})), std::string());
        const auto described = watch.ask(api::DescribeAcls{});
        VERIFY_HOLDS(described, api::AclsResponse);
        QCOMPARE(described.get<api::AclsResponse>().acls, std::vector{rule});

        QVERIFY(!check("User:bob").allowed);
        QVERIFY(check("User:alice").allowed);
        QCOMPARE(check("User:alice").decided, rule);

        QCOMPARE(failure_message(watch.ask(api::RemoveAcls{{rule}})), std::string());
        VERIFY_EMPTY(watch.ask(api::DescribeAcls{}).get<api::AclsResponse>().acls);
    }
    void a_certificate_is_written_listed_and_refused_once_revoked() {
        api::ClusterLayout layout = *api::preset("single");
        layout.listeners.tls = layout.listeners.in_cluster_tls = true;
        layout.listeners.certificate = api::ClientCertificate::required;

        local::EmbeddedCluster session(layout, in_folder("certificates"));
        Watcher watch(session);
        VERIFY_HOLDS(watch.ask(api::StartCluster{}), api::Done);

        api::IssueCertificate issue;
        issue.subject = "CN=app";
        issue.folder = dir_.filePath(QStringLiteral("app")).toStdString();
        const auto written = watch.ask(issue);
        QCOMPARE(failure_message(written), std::string());
        for (const std::string& name : written.get<api::FilesResponse>().files)
            QVERIFY(QFileInfo::exists(QString::fromStdString(issue.folder + "/" + name)));

        const auto all = watch.ask(api::DescribeCertificates{}).get<api::CertificatesResponse>();
        QVERIFY(all.authority);
        QVERIFY(!all.brokers.empty());
        QCOMPARE(all.issued.size(), std::size_t{1});
        QCOMPARE(all.issued[0].principal, std::string("User:CN=app"));

        api::TryConnection attempt;
        attempt.listener = api::ListenerKind::tls;
        VERIFY_HOLDS(watch.ask(attempt), api::Failed); // No client certificate.

        attempt.certificate = issue.folder + "/app.pem";
        QCOMPARE(failure_message(watch.ask(attempt)), std::string());

        QCOMPARE(failure_message(watch.ask(api::RevokeCertificate{all.issued[0].serial})), std::string());
        QTRY_VERIFY_WITH_TIMEOUT(is<api::Failed>(watch.ask(attempt)), 20'000);
    }
};

RIPARIUM_TEST(SecurityCommandsTest)
#include "security_commands_test.moc"
