// The folder that holds a cluster's CA, certificates and keys.
#ifndef Q_MOC_RUN
#include "platform/private_files.h"
#include "session/local/security/client_files.h"
#include "session/local/security/secrets.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <sys/stat.h>
#endif

using namespace local;
namespace fs = std::filesystem;

namespace {

constexpr base::Duration day = std::chrono::hours(24);

/// A data folder with its secrets, and a manual clock to age them.
struct SecretsFolderFixture {
    QTemporaryDir folder;
    base::ManualClock clock;
    fs::path data = fs::path(folder.path().toStdString());
    Secrets secrets{data, clock};

    SecretsFolderFixture() { QVERIFY(secrets.prepare()); }

    crypto::Identity client(const std::string& subject) {
        crypto::CertificateSpec spec;
        spec.subject = subject;
        spec.period = crypto::validity_period(clock.wall_ms(), 365);
        return secrets.issue(spec).value();
    }
};

std::string text_in(const fs::path& path) {
    const auto text = platform::read_private_file(path);
    return text ? *text : std::string();
}

crypto::CertificateInfo certificate_info(const fs::path& path) {
    return crypto::describe(text_in(path)).value();
}

const std::vector<std::string> names{"127.10.1.1", "localhost"};

} // namespace

class SecretsTest : public QObject {
    Q_OBJECT

private slots:
    void a_cluster_in_an_account_uses_its_ca_but_cannot_sign_client_certificates() {
        const SecretsFolderFixture account;
        const crypto::Identity ca{text_in(account.secrets.authority()),
                                  text_in(account.secrets.folder() / "ca.key")};
        const base::TimestampMs now = account.clock.wall_ms();

        const QTemporaryDir folder;
        Secrets cluster(folder.path().toStdString(), account.clock);
        QVERIFY(cluster.join_account(ca));

        const std::string chain = text_in(cluster.node("broker-1", names)->certificates);
        QVERIFY(crypto::check_chain(chain, ca.certificates, crypto::Side::server, now));
        QVERIFY(crypto::check_chain(chain, text_in(cluster.authority()), crypto::Side::client, now));
        QVERIFY(!crypto::check_chain(chain, ca.certificates, crypto::Side::client, now));

        const std::string own = text_in(cluster.authority());
        QVERIFY(cluster.join_account(ca));
        QCOMPARE(text_in(cluster.authority()), own);
    }

    void all_files_are_private_to_the_owner() {
        SecretsFolderFixture fixture;
        QVERIFY(fixture.secrets.node("broker-1", names));
        fixture.client("CN=app");

        struct stat status{};
        QCOMPARE(::stat(fixture.secrets.folder().c_str(), &status), 0);
        QCOMPARE(status.st_mode & 0777U, 0700U);

        int files = 0;
        for (const auto& entry : fs::recursive_directory_iterator(fixture.secrets.folder())) {
            QCOMPARE(::stat(entry.path().c_str(), &status), 0);
            FOR_CASE(entry.path().string(), QCOMPARE(status.st_mode & 0077U, 0));
            files += entry.is_regular_file() ? 1 : 0;
        }
        QCOMPARE_GE(files, 7);
    }

    void the_ca_is_stable_across_restarts() {
        SecretsFolderFixture fixture;
        const std::string before = text_in(fixture.secrets.authority());
        QVERIFY(!before.empty());
        Secrets again(fixture.data, fixture.clock);
        QVERIFY(again.prepare());
        QCOMPARE(text_in(again.authority()), before);
        QCOMPARE(text_in(again.trusted()), before);
    }

    void a_node_keeps_its_certificate_until_something_changes() {
        SecretsFolderFixture fixture;
        const auto files = fixture.secrets.node("broker-1", names);
        QVERIFY(files);
        const auto first = certificate_info(files->certificates);
        QVERIFY(first.node);
        QCOMPARE(first.names, names);
        fixture.clock.advance(400 * day);
        QVERIFY(fixture.secrets.node("broker-1", {"localhost", "127.10.1.1"}));
        QCOMPARE(certificate_info(files->certificates).serial, first.serial);

        QVERIFY(fixture.secrets.node("broker-1", {"127.10.1.2"}));
        const auto second = certificate_info(files->certificates);
        QCOMPARE_NE(second.serial, first.serial);
        fixture.clock.advance(500 * day); // Less than a third of the two-year validity is left.
        QVERIFY(fixture.secrets.node("broker-1", {"127.10.1.2"}));
        QCOMPARE_NE(certificate_info(files->certificates).serial, second.serial);
        QCOMPARE(fixture.secrets.nodes()->count("broker-1"), 1U);
    }

    void a_damaged_certificate_is_reissued() {
        SecretsFolderFixture fixture;
        const auto files = fixture.secrets.node("broker-1", names);
        QVERIFY(files);
        QVERIFY(platform::write_private_file(files->key, "rubbish"));
        QVERIFY(fixture.secrets.node("broker-1", names));
        QVERIFY(crypto::check_identity({text_in(files->certificates), text_in(files->key)},
                                       fixture.clock.wall_ms()));
    }

    void a_key_readable_by_others_is_rejected() {
        SecretsFolderFixture fixture;
        fs::permissions(fixture.secrets.folder() / "ca.key", fs::perms::group_read, fs::perm_options::add);
        const auto refused = fixture.secrets.prepare();
        QVERIFY(!refused);
        VERIFY_CONTAINS(QString::fromStdString(refused.error().detail), "chmod 600");
        QVERIFY(!fixture.secrets.node("broker-1", names));
    }

    void issued_certificates_can_be_listed_revoked_and_renewed() {
        SecretsFolderFixture fixture;
        fixture.client("CN=app,O=Acme");
        fixture.clock.advance(day);
        fixture.client("CN=other");
        auto all = fixture.secrets.issued();
        QVERIFY(all);
        QCOMPARE(all->size(), 2U);
        QCOMPARE(all->front().info.subject, "CN=other");
        const std::string serial = all->back().info.serial;

        const auto next = fixture.secrets.renew(serial, 30);
        QVERIFY(next);
        QCOMPARE(*fixture.secrets.revoke("CN=app,O=Acme"), 2U); // The original and the renewed certificate.
        QCOMPARE(*fixture.secrets.revoke("CN=app,O=Acme"), 0U);
        QVERIFY(!fixture.secrets.renew(serial, 30));
        all = fixture.secrets.issued();
        QCOMPARE(std::ranges::count_if(*all, [](const auto& each) { return each.revoked; }), 2);
        QCOMPARE(crypto::revoked_serials(text_in(fixture.secrets.revocations()))->size(), 2U);
    }

    void an_imported_ca_replaces_the_generated_one() {
        SecretsFolderFixture fixture;
        const auto before = fixture.secrets.node("broker-1", names);
        QVERIFY(before);
        fixture.client("CN=app");

        const auto imported =
            crypto::create_ca("CN=Acme", crypto::validity_period(fixture.clock.wall_ms(), 1000));
        QVERIFY(imported);
        QVERIFY(fixture.secrets.import_authority(*imported));

        const auto after = fixture.secrets.node("broker-1", names);
        QVERIFY(after);
        QCOMPARE(certificate_info(after->certificates).issuer, "CN=Acme");
        QCOMPARE(text_in(fixture.secrets.trusted()), imported->certificates);
        VERIFY_EMPTY(*fixture.secrets.issued());

        const auto refused = fixture.secrets.import_authority(fixture.client("CN=app"));
        QVERIFY(!refused); // A client certificate is not a CA.
        QCOMPARE(text_in(fixture.secrets.authority()), imported->certificates);
    }

    void a_broker_can_serve_an_imported_certificate() {
        SecretsFolderFixture fixture;
        const auto root =
            crypto::create_ca("CN=Acme", crypto::validity_period(fixture.clock.wall_ms(), 1000));

        crypto::CertificateSpec spec;
        spec.subject = "CN=kafka.acme.example";
        spec.names = {"kafka.acme.example"};
        spec.usage = crypto::Usage::node;
        spec.period = crypto::validity_period(fixture.clock.wall_ms(), 90);
        const auto imported = crypto::issue(*root, spec);
        QVERIFY(imported);

        QVERIFY(!fixture.secrets.import_server_certificate("broker-1", *imported,
                                                           text_in(fixture.secrets.authority())));
        QVERIFY(fixture.secrets.import_server_certificate("broker-1", *imported, root->certificates));

        const auto served = fixture.secrets.server_certificate("broker-1", names),
                   own = fixture.secrets.node("broker-1", names);
        QVERIFY(served);
        QVERIFY(own);
        QCOMPARE(certificate_info(served->certificates).subject, "CN=kafka.acme.example");
        QCOMPARE(certificate_info(own->certificates).subject, "CN=broker-1");
        VERIFY_ENDS_WITH(text_in(fixture.secrets.trusted()), root->certificates);
        QCOMPARE_NE(text_in(fixture.secrets.authority()), root->certificates);

        fixture.clock.advance(100 * day);
        QVERIFY(fixture.secrets.server_certificate("broker-1",
                                                   names)); // The broker starts even though it has expired.

        QVERIFY(fixture.secrets.reset_server_certificate("broker-1"));
        QCOMPARE(text_in(fixture.secrets.trusted()), text_in(fixture.secrets.authority()));
    }

    void a_client_gets_files_and_keeps_its_key_when_they_are_renewed() {
        SecretsFolderFixture fixture;
        const fs::path out = fixture.data / "out";
        const auto identity = fixture.client("CN=my app/1,O=Acme");
        const std::string trusted = text_in(fixture.secrets.trusted());
        const auto files = write_client_files(out, identity, trusted, default_store_password);
        QVERIFY(files);
        QCOMPARE(*files, (std::vector<std::string>{"my_app_1.pem", "ca.pem", "my_app_1.p12", "ca.p12"}));
        QVERIFY(!write_client_files(out, identity, trusted, {})); // It would overwrite a key.
        QCOMPARE(text_in(out / "my_app_1.pem"), identity.key + identity.certificates);

        const auto next = fixture.secrets.renew(fixture.secrets.issued()->front().info.serial, 700);
        QVERIFY(next);
        QVERIFY(!renew_client_files(out, *next, trusted, {})); // The PKCS12 file would become stale.
        QVERIFY(renew_client_files(out, *next, trusted, default_store_password));
        QCOMPARE(text_in(out / "my_app_1.pem"), identity.key + *next);
        const auto other =
            crypto::create_ca("CN=my app/1", crypto::validity_period(fixture.clock.wall_ms(), 9));
        QVERIFY(!renew_client_files(out, other->certificates, trusted,
                                    default_store_password)); // Certificate of another key.
    }

    void file_names_are_sanitized() {
        QCOMPARE(file_name_for("CN=app,O=Acme"), "app");
        QCOMPARE(file_name_for("CN=../../etc"), "client.._.._etc");
        QCOMPARE(file_name_for("CN=ca"), "client-ca");
        QCOMPARE(file_name_for("UID=7"), "UID_7");
    }
};

RIPARIUM_TEST(SecretsTest)
#include "secrets_test.moc"
