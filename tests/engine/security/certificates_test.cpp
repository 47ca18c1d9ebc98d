// The cluster's certificate authority (CA), checked with OpenSSL's verifier.
#ifndef Q_MOC_RUN
#include "io/crypto/certificates.h"
#include "io/crypto/openssl.h"
#include "io/crypto/pkcs12.h"
#include "support/test_program.h"

#include <openssl/pkcs12.h>
#endif

using namespace crypto;

namespace {

constexpr base::TimestampMs now = 1'800'000'000'000; // January 2027
constexpr base::TimestampMs day = 86'400'000;

using Store = Owned<X509_STORE, X509_STORE_free>;
using Check = Owned<X509_STORE_CTX, X509_STORE_CTX_free>;

struct VerifyOptions {
    const char* host = nullptr;
    const char* address = nullptr;
    int purpose = X509_PURPOSE_SSL_CLIENT;
    base::TimestampMs at = now;
    std::string revocations;
};

/// Verifies `certificates` against the trusted CA. Returns X509_V_OK or OpenSSL's error code.
int verify_result(const std::string& certificates, const std::string& ca_pem,
                  const VerifyOptions& options = {}) {
    const auto chain = read_certificates(certificates), trusted = read_certificates(ca_pem);
    const Store store(X509_STORE_new());
    for (const Certificate& each : trusted) X509_STORE_add_cert(store.get(), each.get());

    const Check check(X509_STORE_CTX_new());
    X509_STORE_CTX_init(check.get(), store.get(), chain.at(0).get(), nullptr);

    X509_VERIFY_PARAM* parameters = X509_STORE_CTX_get0_param(check.get());
    X509_VERIFY_PARAM_set_time(parameters, options.at / 1000);
    X509_VERIFY_PARAM_set_purpose(parameters, options.purpose);
    X509_VERIFY_PARAM_set_flags(parameters, X509_V_FLAG_X509_STRICT);
    if (options.host != nullptr) X509_VERIFY_PARAM_set1_host(parameters, options.host, 0);
    if (options.address != nullptr) X509_VERIFY_PARAM_set1_ip_asc(parameters, options.address);
    if (!options.revocations.empty()) {
        const RevocationList list = read_revocation_list(options.revocations);
        X509_STORE_add_crl(store.get(), list.get());
        X509_VERIFY_PARAM_set_flags(parameters, X509_V_FLAG_CRL_CHECK);
    }

    X509_verify_cert(check.get());
    return X509_STORE_CTX_get_error(check.get());
}

Identity test_ca() {
    static const Identity issued = create_ca("CN=Riparium", validity_period(now, 3650)).value();
    return issued;
}

CertificateSpec client(std::string subject) {
    CertificateSpec spec;
    spec.subject = std::move(subject);
    spec.period = validity_period(now, 365);
    return spec;
}

CertificateSpec node() {
    CertificateSpec spec = client("CN=broker-1");
    spec.usage = Usage::node;
    spec.names = {"127.10.1.1", "::1", "localhost", "*.b.example"};
    return spec;
}

} // namespace

class CertificatesTest : public QObject {
    Q_OBJECT

private slots:
    void a_client_certificate_is_valid_for_clients_only() {
        const auto issued = issue(test_ca(), client("CN=app,O=Acme"));
        QVERIFY(issued);
        QCOMPARE(verify_result(issued->certificates, test_ca().certificates), X509_V_OK);
        QCOMPARE(
            verify_result(issued->certificates, test_ca().certificates, {.purpose = X509_PURPOSE_SSL_SERVER}),
            X509_V_ERR_INVALID_PURPOSE);

        const auto info = describe(issued->certificates);
        QVERIFY(info);
        QCOMPARE(info->subject, "CN=app,O=Acme");
        QCOMPARE(info->issuer, "CN=Riparium");
        QVERIFY(!info->node);
        QVERIFY(!info->authority);
        VERIFY_EMPTY(info->names);
    }

    void a_node_certificate_is_valid_for_its_names_only() {
        const auto issued = issue(test_ca(), node());
        QVERIFY(issued);

        const auto verify_name = [&](const char* host, const char* address) {
            return verify_result(issued->certificates, test_ca().certificates,
                                 {.host = host, .address = address, .purpose = X509_PURPOSE_SSL_SERVER});
        };
        QCOMPARE(verify_name("localhost", nullptr), X509_V_OK);
        QCOMPARE(verify_name("a.b.example", nullptr), X509_V_OK);
        QCOMPARE(verify_name(nullptr, "127.10.1.1"), X509_V_OK);
        QCOMPARE(verify_name(nullptr, "::1"), X509_V_OK);
        QCOMPARE(verify_name("other", nullptr), X509_V_ERR_HOSTNAME_MISMATCH);
        QCOMPARE(verify_name(nullptr, "127.10.1.2"), X509_V_ERR_IP_ADDRESS_MISMATCH);

        const auto info = describe(issued->certificates);
        QVERIFY(info);
        QVERIFY(info->node);
        QCOMPARE(info->names,
                 (std::vector<std::string>{"127.10.1.1", "0:0:0:0:0:0:0:1", "localhost", "*.b.example"}));
    }

    void a_certificate_is_rejected_outside_its_validity_period_or_under_another_ca() {
        const auto issued = issue(test_ca(), client("CN=app"));
        QVERIFY(issued);
        QCOMPARE(verify_result(issued->certificates, test_ca().certificates, {.at = now + 366 * day}),
                 X509_V_ERR_CERT_HAS_EXPIRED);
        QCOMPARE(verify_result(issued->certificates, test_ca().certificates, {.at = now - day}),
                 X509_V_ERR_CERT_NOT_YET_VALID);

        const auto other = create_ca("CN=Riparium", validity_period(now, 3650));
        QVERIFY(other);
        QCOMPARE_NE(verify_result(issued->certificates, other->certificates), X509_V_OK);
        QVERIFY(signed_by(issued->certificates, test_ca().certificates));
        QVERIFY(!signed_by(issued->certificates, other->certificates));
    }

    void a_certificate_does_not_outlive_its_ca() {
        CertificateSpec spec = client("CN=app");
        spec.period = validity_period(now, 100'000);
        const auto issued = issue(test_ca(), spec);
        QVERIFY(issued);
        QCOMPARE(describe(issued->certificates)->period.until,
                 describe(test_ca().certificates)->period.until);
    }

    void a_renewed_certificate_keeps_key_and_names() {
        const auto issued = issue(test_ca(), node());
        QVERIFY(issued);

        const auto next = renewed(test_ca(), issued->certificates, validity_period(now + 300 * day, 365));
        QVERIFY(next);
        QVERIFY(check_identity({*next, issued->key}, now + 600 * day));

        const auto before = describe(issued->certificates), after = describe(*next);
        QCOMPARE(after->names, before->names);
        QVERIFY(after->node);
        QCOMPARE_NE(after->serial, before->serial);
        QCOMPARE(verify_result(*next, test_ca().certificates,
                               {.purpose = X509_PURPOSE_SSL_SERVER, .at = now + 600 * day}),
                 X509_V_OK);
    }

    void a_revoked_certificate_is_rejected() {
        const auto gone = issue(test_ca(), client("CN=gone")), stays = issue(test_ca(), client("CN=stays"));
        QVERIFY(gone);
        QVERIFY(stays);

        const std::vector<std::string> serials{describe(gone->certificates)->serial};
        const auto list = revocation_list(test_ca(), serials, now);
        QVERIFY(list);
        QCOMPARE(*revoked_serials(*list), serials);

        QCOMPARE(verify_result(gone->certificates, test_ca().certificates, {.revocations = *list}),
                 X509_V_ERR_CERT_REVOKED);
        QCOMPARE(verify_result(stays->certificates, test_ca().certificates, {.revocations = *list}),
                 X509_V_OK);

        QVERIFY(!revocation_list(test_ca(), std::vector<std::string>{"no serial"}, now));
        VERIFY_EMPTY(*revoked_serials(*revocation_list(test_ca(), {}, now)));
    }

    void an_invalid_imported_identity_gets_a_descriptive_error() {
        const auto issued = issue(test_ca(), client("CN=app")), other = issue(test_ca(), client("CN=other"));
        QVERIFY(issued);
        QVERIFY(other);
        QVERIFY(check_identity(*issued, now));

        const auto error_of = [](const Identity& identity, base::TimestampMs at) {
            const auto checked = check_identity(identity, at);
            return QString::fromStdString(checked ? std::string() : checked.error().detail);
        };
        VERIFY_CONTAINS(error_of({issued->certificates, other->key}, now),
                        "does not match the certificate of CN=app");
        VERIFY_CONTAINS(error_of(*issued, now + 366 * day), "expired on 2028-01-15");
        VERIFY_CONTAINS(error_of(*issued, now - day), "not valid before 2027-01-15");
        VERIFY_CONTAINS(error_of({"rubbish", issued->key}, now), "not in PEM");
        VERIFY_CONTAINS(error_of({issued->certificates, ""}, now), "key is not in PEM");
    }

    void only_a_ca_can_sign() {
        const auto issued = issue(test_ca(), client("CN=app"));
        QVERIFY(issued);
        const auto refused = issue(*issued, client("CN=forged"));
        QVERIFY(!refused);
        VERIFY_CONTAINS(QString::fromStdString(refused.error().detail), "not a CA certificate");
        QVERIFY(!issue({test_ca().certificates, issued->key}, client("CN=forged")));
    }

    void invalid_subject_alternative_names_are_rejected() {
        for (const char* name : {"", "a b", "a,DNS:b", "a\nb", "é"}) {
            CertificateSpec spec = node();
            spec.names = {name};
            QVERIFY2(!issue(test_ca(), spec), name);
        }
    }

    void a_key_store_round_trips() {
        const auto issued = issue(test_ca(), client("CN=app"));
        QVERIFY(issued);

        const auto bytes = key_store(*issued, "app", "secret");
        QVERIFY(bytes);

        const unsigned char* at = bytes->data();
        const Owned<PKCS12, PKCS12_free> store(d2i_PKCS12(nullptr, &at, static_cast<long>(bytes->size())));
        QVERIFY(store);
        QCOMPARE(PKCS12_verify_mac(store.get(), "other", -1), 0);

        EVP_PKEY* key = nullptr;
        X509* certificate = nullptr;
        QCOMPARE(PKCS12_parse(store.get(), "secret", &key, &certificate, nullptr), 1);
        const Key owned_key(key);
        const Certificate owned(certificate);

        QCOMPARE(write_key(*key), issued->key);
        QCOMPARE(write_certificate(*certificate), issued->certificates);
    }
};

RIPARIUM_TEST(CertificatesTest)
#include "certificates_test.moc"
