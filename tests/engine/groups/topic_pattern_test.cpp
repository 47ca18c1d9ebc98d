// Regular expressions in RE2 syntax that match topic names.
#ifndef Q_MOC_RUN
#include "kafka/groups/topic_pattern.h"
#include "support/test_program.h"
#endif

#include <string>

using groups::TopicPattern;

class TopicPatternTest : public QObject {
    Q_OBJECT
private slots:
    void the_whole_name_has_to_match_data() {
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<QString>("matching");
        QTest::addColumn<QString>("others");

        const auto row = [](const char* pattern, const char* matching, const char* others) {
            QTest::newRow(pattern) << pattern << matching << others;
        };

        row("orders", "orders", "orders2 xorders order");
        row("orders.*", "orders orders-eu", "xorders");
        row("(eu|us)-[a-c]+", "eu-a us-cab", "eu- uk-a eu-d");
        row("a?b+c{2}", "bcc abbcc", "abc bccc");
        row("x{2,3}", "xx xxx", "x xxxx");
        row("x{2,}", "xx xxxx", "x");
        row("(ab){0,2}c", "c abc ababc", "abababc");
        row("^t$", "t", "tt");

        row(R"(\Aorders\.v\d\z)", "orders.v1", "orders-v1 orders.vx");
        row(R"(\w+\.\w+)", "a.b a_1.b2", "a-b ab");
        row(R"([^.]+)", "a-b", "a.b");
        row(R"([\w.]+)", "a.b_c", "a-b");
        row(R"([[:alpha:]]+[[:digit:]])", "ab1", "1 ab a12");
        row(R"([[:^alpha:]]+)", "12-", "a");
        row(R"(\p{Lu}\P{Lu}*)", "Ab1", "ab AB");
        row(R"(\pN+)", "123", "a");

        row("(?i)Orders", "ORDERS orders", "order");
        row("(?i:a)b", "Ab ab", "AB");
        row("(?P<zone>eu|us)-x", "eu-x", "x");
        row("a(?:b|c)*?d", "abcbd ad", "ab");
        row(R"(\Qa.b\E+)", "a.b a.bbb", "axb");
        row(R"(.*\bv1\b.*)", "orders.v1.eu v1", "orders.v12 xv1");
        row(R"(x\Bx)", "xx", "x");

        row(R"(\x61\x{62}\0143)", "", "abc"); // An octal escape has two digits after the 0.
        row("a{", "", "a");
        row("[]a]+", "a", "b");
        row("[a-]+", "a-a", "b");
        row("|x", "x", "y");
        row("(a*)*b", "b aaaab", "aaaa");

        row("größe.*", "größe größen", "groesse");
        row(".*", "größe 日本 🐟", "");
        row("gr..e", "größe", "groesse");
        row(R"((?i)\p{Han}+-Ä)", "日本-ä", "ab-ä");
    }
    void the_whole_name_has_to_match() {
        QFETCH(QString, pattern);
        QFETCH(QString, matching);
        QFETCH(QString, others);

        auto parsed = TopicPattern::parse(pattern.toStdString());
        QVERIFY(parsed);

        for (const QString& name : matching.split(' ', Qt::SkipEmptyParts))
            QVERIFY2(parsed->matches(name.toStdString()), qPrintable(name));
        for (const QString& name : others.split(' ', Qt::SkipEmptyParts))
            QVERIFY2(!parsed->matches(name.toStdString()), qPrintable(name));
    }
    void an_invalid_pattern_is_rejected_with_a_reason() {
        for (const char* invalid :
             {"(", ")", "a)", "[", "[z-a]", "*", "a**", "a{1001}", "a{3,2}", "\\", "\\1", "(?=a)", "(?<!a)b",
              "\\p{Klingon}", "[[:nothing:]]", "(?x)a", "\\y", "\\x{"}) {
            const auto parsed = TopicPattern::parse(invalid);

            QVERIFY2(!parsed.has_value(), invalid);
            QCOMPARE(parsed.error().code, kafka::ErrorCode::invalid_regular_expression);
            FOR_CASE(invalid, VERIFY_CONTAINS(parsed.error().detail, "is not a valid regular expression: "));
        }
    }
    void pathological_patterns_are_rejected_or_match_quickly() {
        QVERIFY(!TopicPattern::parse("((a{1000}){1000}){1000}").has_value());
        QVERIFY(!TopicPattern::parse(std::string(100'000, '(')).has_value());
        QVERIFY(!TopicPattern::parse("((((){1000}){1000}){1000}){1000}").has_value());
        for (const char* piece : {"\\pL", "a{0,1000}", "a?b?", "(?i)[a-🐟]"})
            QVERIFY2(!TopicPattern::parse(QByteArray(piece).repeated(2000).toStdString()).has_value(), piece);

        std::string many_topics = "orders";
        for (int i = 0; i < 150; ++i) many_topics += "|" + std::to_string(i) + "-payments-europe-west";
        QVERIFY(TopicPattern::parse(many_topics)->matches("149-payments-europe-west"));

        auto hard = *TopicPattern::parse("(a|aa|aaa)*(a?){100}a{100}b");
        const std::string name(249, 'a');
        for (int i = 0; i < 1000; ++i) QVERIFY(!hard.matches(name));
    }
    void repetitions_and_character_classes_are_limited() {
        const auto accepts = [](const char* piece, int count) {
            return TopicPattern::parse(QByteArray(piece).repeated(count).toStdString()).has_value();
        };
        for (const char* piece : {"a{2}", "\\pZ", "\\PZ|"})
            QVERIFY2(accepts(piece, 64) && !accepts(piece, 65), piece);
        QVERIFY(accepts("[ab]", 512));
        QVERIFY(!accepts("[ab]", 513));
        QVERIFY(accepts("p\\.", 65));
    }
};

RIPARIUM_TEST(TopicPatternTest)
#include "topic_pattern_test.moc"
