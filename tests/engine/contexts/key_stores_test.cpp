#include "io/crypto/key_stores.h"

#include "engine/contexts/fixtures.h"
#include "session/contexts/client_options.h"
#include "session/contexts/tls_material.h"
#include "support/test_authority.h"

using namespace contexts_test;
using test_support::TestAuthority;

class KeyStoresTest : public QObject {
    Q_OBJECT

    static std::string store(const char* name) { return std::string(RIPARIUM_KEY_STORES) + name; }
    static base::Result<net::TlsPem> load(api::ClientProperties properties) {
        const api::Context context = context_of("SSL://broker:9094", std::move(properties));
        auto pem = contexts::load_tls_material(contexts::client_settings(context).value().tls.value());
        if (const auto options = contexts::client_options(context); !options) return options.error();
        return pem;
    }

private slots:
    void trust_stores_of_keytool_are_read() {
        for (const char* name : {"truststore.jks", "truststore.p12", "keystore.jks"}) {
            const auto pem =
                load({{"ssl.truststore.location", store(name)}, {"ssl.truststore.password", "changeit"}});
            QVERIFY2(pem, error_of(pem).c_str());
            QCOMPARE(crypto::describe(pem->authorities).value().subject, std::string("CN=fixture"));
        }
    }

    void encrypted_key_stores_are_read() {
        for (const char* name : {"keystore.p12", "keystore.jks", "java8-keystore.p12", "encrypted.pem"}) {
            const auto pem =
                load({{"ssl.keystore.location", store(name)}, {"ssl.keystore.password", "changeit"}});
            QVERIFY2(pem, error_of(pem).c_str());
            QVERIFY(!crypto::extract_private_key(pem->key).empty());

            VERIFY_CONTAINS(
                error_of(load({{"ssl.keystore.location", store(name)}, {"ssl.keystore.password", "x"}})),
                "the password is wrong");
            VERIFY_CONTAINS(error_of(load({{"ssl.keystore.location", store(name)}})), "needs a password");
        }
    }

    void inline_pem_may_have_lost_its_line_breaks() {
        std::string text = TestAuthority::read(store("encrypted.pem"));
        std::ranges::replace(text, '\n', ' ');
        const auto pem = load({{"ssl.keystore.key", text},
                               {"ssl.keystore.certificate.chain", text},
                               {"ssl.key.password", "changeit"}});
        QVERIFY2(pem, error_of(pem).c_str());
        QCOMPARE(crypto::describe(pem->certificates).value().subject, std::string("CN=fixture"));
    }

    void the_key_of_a_jks_store_may_have_its_own_password() {
        const auto pem = load({{"ssl.keystore.location", store("keystore.jks")},
                               {"ssl.keystore.password", "another"},
                               {"ssl.key.password", "changeit"}});
        QVERIFY2(pem, error_of(pem).c_str());
        QCOMPARE(crypto::describe(pem->certificates).value().subject, std::string("CN=fixture"));
        VERIFY_CONTAINS(error_of(load({{"ssl.keystore.location", store("truststore.jks")}})),
                        "no private key");
    }

    void a_damaged_jks_store_never_gives_another_key() {
        const std::string whole = TestAuthority::read(store("keystore.jks"));
        const std::string key = crypto::read_jks_key(whole, "changeit").value().key;
        for (std::size_t at = 0; at < whole.size(); at += 3) {
            std::string damaged = whole;
            damaged[at] = static_cast<char>(~damaged[at]);
            const auto content = crypto::read_jks_key(damaged, "changeit");
            if (content && !content->key.empty()) QCOMPARE(content->key, key);
        }
    }

    void mistakes_in_the_files_are_named() {
        TestAuthority authority;
        const net::TlsFiles one = authority.client("CN=one"), two = authority.client("CN=two");

        VERIFY_CONTAINS(
            error_of(load({{"ssl.certificate.location", one.certificates}, {"ssl.key.location", two.key}})),
            "with its key");
        VERIFY_CONTAINS(error_of(load({{"ssl.certificate.location", one.certificates}})), "no private key");
        VERIFY_CONTAINS(error_of(load({{"ssl.key.location", one.key}})), "no certificate");
        VERIFY_CONTAINS(error_of(load({{"ssl.ca.location", one.key}})), "no certificate");
        VERIFY_CONTAINS(error_of(load({{"ssl.ca.location", "/missing.pem"}})), "no such file");
    }

    void a_huge_iteration_count_is_refused() {
        const std::string original = TestAuthority::read(store("keystore.p12"));

        // keytool writes an OCTET STRING of 20 bytes as the salt, and then the INTEGER 10000.
        const std::string count = "\x02\x02\x27\x10";
        int changed = 0;
        for (std::size_t at = 0; (at = original.find(count, at + 1)) != std::string::npos; ++changed) {
            // The count grows into the salt, so that all enclosing lengths stay valid.
            std::string hostile = original;
            hostile[at - 21] = 18;
            hostile.replace(at - 2, 6, "\x02\x04\x7F\xFF\xFF\xFF");
            VERIFY_CONTAINS(error_of(crypto::read_store(hostile, "changeit")), "iterations");
        }

        QCOMPARE(changed, 3); // The key, the certificates and the MAC.
    }

    void a_truncated_jks_file_is_an_error() {
        constexpr std::size_t digest_size = 20;
        const std::string whole = TestAuthority::read(store("truststore.jks"));
        for (std::size_t size = 0; size < whole.size() - digest_size; size += 7)
            QVERIFY(!crypto::read_store(whole.substr(0, size), ""));
    }
};

RIPARIUM_TEST(KeyStoresTest)
#include "key_stores_test.moc"
