#include "base/rng.h"
#include "base/uuid.h"
#include "support/test_program.h"

class UuidTest : public QObject {
    Q_OBJECT
private slots:
    void a_uuid_round_trips_through_text() {
        base::Rng rng(7);
        for (int i = 0; i < 1000; ++i) {
            const auto id = base::Uuid::random(rng);
            QCOMPARE(id.text().size(), std::size_t{22});
            QCOMPARE_NE(id.text()[0], '-');
            QCOMPARE(base::Uuid::parse(id.text()), id);
        }
    }
    void the_metadata_topic_id_matches_apache_kafka() {
        QCOMPARE(base::Uuid::metadata_topic().text(), std::string("AAAAAAAAAAAAAAAAAAAAAQ"));
    }
    void malformed_text_is_rejected() {
        QVERIFY(!base::Uuid::parse("").has_value());
        QVERIFY(!base::Uuid::parse("AAAAAAAAAAAAAAAAAAAAA").has_value());
        QVERIFY(!base::Uuid::parse("AAAAAAAAAAAAAAAAAAAAA!").has_value());
    }
};

RIPARIUM_TEST(UuidTest)
#include "uuid_test.moc"
