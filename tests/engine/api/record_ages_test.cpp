#include "analysis/stalled_groups.h"
#include "support/test_program.h"

class RecordAgesTest : public QObject {
    Q_OBJECT

    using Age = api::RecordAges::Age;
    static constexpr std::int64_t never = INT64_MAX;

private slots:
    void nothing_is_looked_up_without_offsets() { QVERIFY(!api::RecordAges().next_lookup()); }

    void offsets_between_two_of_the_same_age_need_no_lookup() {
        api::RecordAges ages;
        ages.update({10, 20, 30, 40, 50}, 100, 0);
        QCOMPARE(ages.next_lookup(), 50);

        ages.add(50, Age::recent, never);
        QVERIFY(!ages.age_at(40));
        QCOMPARE(ages.next_lookup(), 10);

        ages.add(10, Age::overdue, never);
        QVERIFY(!ages.age_at(20));
        QCOMPARE(ages.next_lookup(), 30);

        ages.add(30, Age::overdue, never);
        QCOMPARE(ages.age_at(20), Age::overdue);
        QCOMPARE(ages.next_lookup(), 40);

        ages.add(40, Age::recent, never);
        QVERIFY(!ages.next_lookup());
    }

    void an_age_is_looked_up_again_when_it_expires_unless_no_group_stands_there() {
        api::RecordAges ages;
        ages.update({10, 20}, 100, 999);
        ages.add(10, Age::recent, 1000);
        ages.add(20, Age::recent, never);
        QVERIFY(!ages.next_lookup());

        ages.update({10, 20}, 100, 1000);
        QCOMPARE(ages.next_lookup(), 10);

        ages.update({20}, 100, 1000);
        QVERIFY(!ages.next_lookup());
    }

    void new_records_invalidate_only_the_finding_that_there_was_nothing_to_read() {
        api::RecordAges ages;
        ages.update({10, 20}, 100, 0);
        ages.add(10, Age::overdue, never);
        ages.add(20, Age::none, never);
        ages.update({10, 20}, 100, 1000);
        QCOMPARE(ages.age_at(20), Age::none);

        ages.update({10, 20}, 101, 2000);
        QCOMPARE(ages.age_at(10), Age::overdue);
        QVERIFY(!ages.age_at(20));
    }
};

RIPARIUM_TEST(RecordAgesTest)
#include "record_ages_test.moc"
