// Parsing of principal names.
#ifndef Q_MOC_RUN
#include "base/caller.h"
#include "support/test_program.h"
#endif

class CallerTest : public QObject {
    Q_OBJECT

private slots:
    void a_principal_round_trips_through_text() {
        const auto bob = base::parse_principal("User:CN=bob:7,O=Acme");
        QVERIFY(bob);
        QCOMPARE(bob->type, "User");
        QCOMPARE(bob->name, "CN=bob:7,O=Acme");
        QCOMPARE(bob->text(), "User:CN=bob:7,O=Acme");
    }

    void a_principal_needs_a_type_and_a_name() {
        for (const char* text : {"", "bob", ":bob", "User:", ":"})
            QVERIFY2(!base::parse_principal(text), text);
    }
};

RIPARIUM_TEST(CallerTest)
#include "caller_test.moc"
