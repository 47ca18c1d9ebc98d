// The queue and the work limit of regex scans.
#ifndef Q_MOC_RUN
#include "engine/groups/fake_topics.h"
#include "kafka/groups/consumer/regex_resolver.h"
#include "support/test_program.h"
#endif

class RegexResolverTest : public QObject {
    Q_OBJECT
private slots:
    void an_invalid_regex_has_no_result_and_repeated_requests_share_a_scan() {
        test_support::FakeTopics topics;
        topics.make("t", 1);
        groups::RegexResolver resolver;
        resolver.request("(");
        for (int i = 0; i < 1000; ++i) resolver.request("t");
        resolver.begin_turn();
        QCOMPARE(resolver.advance(topics), (groups::RegexResolver::Results{{"t", {"t"}}}));
        QVERIFY(!resolver.pending());
    }

    void a_scan_advances_by_at_least_one_topic_per_turn_unless_cancelled() {
        test_support::FakeTopics topics;
        for (const char letter : {'a', 'b'})
            topics.make(std::string(3000, letter), 1); // Each exceeds the limit.
        const std::string costly = "c[a-z]{900}";

        for (const bool cancelled : {false, true}) {
            groups::RegexResolver resolver;
            resolver.request(costly);
            for (int turn = 0; turn < 3; ++turn) {
                resolver.begin_turn();
                QCOMPARE(resolver.advance(topics).contains(costly), turn == 2 && !cancelled);
                resolver.retain({cancelled ? "other" : costly});
            }
        }
    }
};

RIPARIUM_TEST(RegexResolverTest)
#include "regex_resolver_test.moc"
