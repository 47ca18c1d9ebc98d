#include "samples.h"
#include "serde/filter.h"
#include "support/test_program.h"

using serde::Filter;
using serde::FilterInput;
using serde::FilterProblem;

namespace {

constexpr std::string_view order = R"({"status":"shipped","total":12.5,"id":9007199254740993,"paid":false,
    "note":null,"items":[{"sku":"R-1","qty":1},{"sku":"R-2","qty":7}],"first name":"Ana","code":"42"})";

FilterInput record(std::string_view value = order) {
    FilterInput parts;
    parts.key = base::as_bytes("customer-7");
    parts.value = base::as_bytes(value);
    parts.headers = {{"source", base::as_bytes("eu-west")}, {"trace", std::nullopt}};
    parts.partition = 3;
    parts.offset = 1204;
    return parts;
}

bool matches(const char* text, const FilterInput& parts = record()) {
    const auto parsed = Filter::parse(text);
    if (const auto* problem = std::get_if<FilterProblem>(&parsed))
        qFatal("%s: %s", text, phrase(*problem).c_str());
    return std::get<Filter>(parsed).matches(parts);
}

} // namespace

class FilterTest : public QObject {
    Q_OBJECT
private slots:
    void a_filter_matches_the_expected_records_data() {
        QTest::addColumn<bool>("expected");

        for (const char* text : {"$.status == \"shipped\" && $.total > 10",
                                 "$.status=='shipped'&&$.total>10",
                                 " $.total<=12.50 ",
                                 "$.total == 12.50",
                                 "$.id == 9007199254740993",
                                 "$.id > 9007199254740992",
                                 "$.items[1].sku == 'R-2'",
                                 "$.items[*].qty > 5",
                                 "!$.paid",
                                 "$.paid == false",
                                 "$.note == null",
                                 "$.missing == null",
                                 "$.missing != 'x'",
                                 "$.status",
                                 "$.status ~ 'ship'",
                                 "$[\"first name\"] == \"Ana\"",
                                 "$.code == 42",
                                 "$.code < 100",
                                 "(key == 'x' || key ~ 'customer') && partition == 3",
                                 "headers.source ~ 'eu'",
                                 "headers.trace == null",
                                 "offset >= 1204",
                                 "! ( $.total > 20 ) && $.status = 'shipped'"})
            QTest::newRow(text) << true;

        for (const char* text :
             {"$.status == 'open'", "$.total > 12.5", "$.id == 9007199254740992", "$.missing", "$.paid",
              "$.note", "$.missing > 0", "$.items[2].qty > 0", "$.items[*].qty > 7", "headers.absent ~ 'eu'",
              "$ == 'x'", "$.status == 'shipped' && $.total > 10 && key == 'x'", "$.note < 1"})
            QTest::newRow(text) << false;
    }
    void a_filter_matches_the_expected_records() {
        QFETCH(const bool, expected);
        QCOMPARE(matches(QTest::currentDataTag()), expected);
    }
    void and_has_higher_precedence_than_or() {
        QVERIFY(matches("$.paid && $.paid || $.status"));
        QVERIFY(matches("$.status || $.paid && $.paid"));
        QVERIFY(!matches("($.status || $.paid) && $.paid"));
    }
    void plain_text_and_numbers_are_values_too() {
        QVERIFY(matches("$ == 'hello'", record("hello")));
        QVERIFY(matches("$ > 41", record("42")));
        FilterInput deleted = record();
        deleted.value.reset();
        QVERIFY(matches("$ == null", deleted));
        QVERIFY(!matches("$.status != 'x' && $", deleted));
    }
    void filters_work_on_binary_formats() {
        const auto parsed = Filter::parse("key == 7 && $.a[0]", serde::Decoder(serde::Format::int32),
                                          serde::Decoder(serde::Format::message_pack));
        FilterInput parts;
        const std::string key = samples::bytes("00000007"), value = samples::bytes("81a1619101");
        parts.key = base::as_bytes(key);
        parts.value = base::as_bytes(value);
        QVERIFY(std::get<Filter>(parsed).matches(parts));
    }
    void a_parse_error_has_a_reason_and_a_position_data() {
        QTest::addColumn<int>("why");
        QTest::addColumn<qsizetype>("at");

        const auto row = [](const char* text, FilterProblem::Why why, qsizetype at) {
            QTest::newRow(text) << static_cast<int>(why) << at;
        };

        using Why = FilterProblem::Why;
        row("$.total >", Why::value_missing, 9);
        row("$.total > && $.a", Why::value_missing, 10);
        row("$.status == shipped", Why::unknown_word, 12);
        row("$.status == \"shipped", Why::open_quote, 12);
        row("$. == 1", Why::bad_path, 1);
        row("$.a[x] == 1", Why::bad_path, 3);
        row("($.a == 1", Why::open_parenthesis, 9);
        row("$.a == 1 $.b == 2", Why::unexpected, 9);
        row("$.a == 1)", Why::unexpected, 8);
        row("headers == 1", Why::bad_path, 7);
        row("", Why::value_missing, 0);
    }
    void a_parse_error_has_a_reason_and_a_position() {
        QFETCH(const int, why);
        QFETCH(const qsizetype, at);
        const auto parsed = Filter::parse(QTest::currentDataTag());
        const auto* problem = std::get_if<FilterProblem>(&parsed);
        QVERIFY(problem);
        QCOMPARE(static_cast<int>(problem->why), why);
        QCOMPARE(static_cast<qsizetype>(problem->at), at);
    }
    void deeply_nested_parentheses_are_rejected() {
        const auto parsed = Filter::parse(std::string(100'000, '('));
        QCOMPARE(std::get<FilterProblem>(parsed).why, FilterProblem::Why::too_deep);
    }
    void search_text_is_distinguished_from_a_filter() {
        for (const char* text : {"$.a", "$[0] == 1", "!$.paid", "($.a == 1", "key == 'x'", "key~'x'",
                                 "headers.a == 1", "partition = 3", "$ ~ 'x'", "$"})
            QVERIFY2(Filter::looks_like_filter(text), text);
        for (const char* text :
             {"$5", "customer-42", "key", "keyboard", "offset 12", "a == b", "", "(", "{\"a\":1}"})
            QVERIFY2(!Filter::looks_like_filter(text), text);
    }
};

RIPARIUM_TEST(FilterTest)
#include "filter_test.moc"
