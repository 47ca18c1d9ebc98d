// Distinguished names as text. The expected values were recorded from Java 17's X500Principal.getName().
#ifndef Q_MOC_RUN
#include "io/crypto/distinguished_name.h"
#include "io/crypto/openssl.h"
#include "support/test_program.h"
#endif

using namespace crypto;

namespace {

using Name = Owned<X509_NAME, X509_NAME_free>;

/// Parses and formats the name. Returns "" if it is rejected.
std::string round_trip(std::string_view text) {
    const Name name(X509_NAME_new());
    return read_distinguished_name(text, *name) ? distinguished_name(*name) : std::string();
}

std::string written_with(const char* type, int kind, std::string_view value) {
    const Name name(X509_NAME_new());
    X509_NAME_add_entry_by_txt(name.get(), type, kind, reinterpret_cast<const unsigned char*>(value.data()),
                               static_cast<int>(value.size()), -1, 0);
    return distinguished_name(*name);
}

} // namespace

class DistinguishedNameTest : public QObject {
    Q_OBJECT

private slots:
    void a_name_round_trips() {
        for (const char* text : {"CN=app", "CN=app,OU=Billing,O=Acme,C=DE", "UID=7,DC=example,DC=org",
                                 "CN=a+UID=b,O=Acme", "CN=Nguyễn Văn A,L=Huế", "STREET=1 Main St,ST=Ohio"})
            QCOMPARE(round_trip(text), text);
    }

    void the_encoded_name_starts_with_the_most_general_attribute() {
        const Name name(X509_NAME_new());
        QVERIFY(read_distinguished_name("CN=app,O=Acme", *name));
        QCOMPARE(OBJ_obj2nid(X509_NAME_ENTRY_get_object(X509_NAME_get_entry(name.get(), 0))),
                 NID_organizationName);
    }

    void separator_characters_are_escaped() {
        QCOMPARE(round_trip("CN=Doe\\, Jane,O=A\\+B\\=C"), "CN=Doe\\, Jane,O=A\\+B\\=C");
        QCOMPARE(round_trip("CN=Doe\\2C Jane"), "CN=Doe\\, Jane");
        QCOMPARE(round_trip("CN=\\ padded\\ "), "CN=\\ padded\\ ");
        QCOMPARE(written_with("CN", MBSTRING_UTF8, "#1 \"a\" <b>; \\"), "CN=\\#1 \\\"a\\\" \\<b\\>\\; \\\\");
    }

    void surrounding_spaces_are_ignored_and_attribute_types_are_case_insensitive() {
        QCOMPARE(round_trip("cn = app , o=Acme "), "CN=app,O=Acme");
    }

    void an_attribute_without_a_keyword_is_written_as_oid_and_hex() {
        QCOMPARE(written_with("emailAddress", V_ASN1_IA5STRING, "a@b.c"),
                 "1.2.840.113549.1.9.1=#16056140622e63");
    }

    void an_invalid_name_is_rejected() {
        for (const char* text : {"", "app", "CN=", "=app", "CN=a,", ",CN=a", "CN=a\\", "CN=\"a\"", "CN=a;O=b",
                                 "XX=a", "CN=#1234", "CN=a,,O=b", "C=Germany"}) {
            const Name name(X509_NAME_new());
            const auto read = read_distinguished_name(text, *name);
            QVERIFY2(!read, text);
            QCOMPARE(read.error().code, kafka::ErrorCode::invalid_request);
        }
        QCOMPARE(round_trip("CN=" + std::string(65, 'a')), ""); // X.520 limits the length of each attribute.
    }
};

RIPARIUM_TEST(DistinguishedNameTest)
#include "distinguished_name_test.moc"
