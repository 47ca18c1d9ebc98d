#include "serde/filter.h"
#include "serde/filter_hint.h"
#include "support/test_program.h"

using namespace std::string_view_literals;
using serde::TextSearch;

namespace {

/// "yes" or "no", or "unknown" if the record does not match and could not be decoded.
template <class Search>
std::string search_verdict(const Search& search, const serde::RecordFields& record) {
    std::optional<serde::Decoded> undecodable;
    if (search.matches(record, &undecodable)) return "yes";
    return undecodable ? "unknown" : "no";
}

std::string filter_verdict(const std::string& text, const serde::RecordFields& record) {
    return search_verdict(std::get<serde::Filter>(serde::Filter::parse(text)), record);
}

} // namespace

class TextSearchTest : public QObject {
    Q_OBJECT
private slots:
    void a_search_finds_and_highlights_any_spelling_data() {
        QTest::addColumn<QByteArray>("search");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("highlighted");
        const auto row = [](const char* name, const char* search, const char* text, const char* highlighted) {
            QTest::newRow(name) << QByteArray(search) << QByteArray(text) << QByteArray(highlighted);
        };

        row("escape", "Nguyễn", "{\"n\":\"Nguy\\u1ec5n An\"}", "Nguy\\u1ec5n");
        row("capital digits", "ễ", "[1,\"Nguy\\u1EC5n\"]", "\\u1EC5");
        row("escaped ASCII", "a<b", "\"a\\u003cb\"", "a\\u003cb");
        row("surrogates", "😀", "\"x\\ud83d\\ude00\"", "\\ud83d\\ude00");
        row("slash and quote", "a/\"b", "\"a\\/\\\"b\"", "a\\/\\\"b");
        row("typed escape", "\\u1ec5", "Nguyễn", "ễ");
        row("digits of an escape", "0111", "\"\\u0111\"", "");
        row("path in text", "new", "[INFO] C:\\new", "new");
        row("path in JSON", "C:\\new", "\"C:\\\\new\"", "C:\\\\new");

        row("decomposed text", "Nội", "Hà No\u0323\u0302i!", "No\u0323\u0302i");
        row("decomposed search", "No\u0302\u0323i", "Hà Nội", "Nội");
        row("another letter", "Nguye", "Nguye\u0302\u0303n", "");
        row("small letters", "đường az", "ĐƯỜNG AZ @[", "ĐƯỜNG AZ");
        row("final sigma", "οδος", "ΟΔΟΣ", "ΟΔΟΣ");
        row("accented Greek", "έν", "ΈΝΑ", "ΈΝ");
        row("Turkish", "istanbul", "İSTANBUL", "İSTANBUL");
        row("Romanian", "ște", "ȘTEFAN", "ȘTE");
        row("decomposed kana", "が", "か\u3099", "か\u3099");
        row("a capital", "Paid", "paid PAID", "");

        row("formatted search", "  \"a\": 1,\n  \"b\": 2", "{\"a\":1,\"b\":2}", "\"a\":1,\"b\":2");
        row("formatted text", "\"a\":1", "{\n  \"a\" : 1\n}", "\"a\" : 1");
        row("space between words", "a:b c", "a:bc", "");
        row("invalid UTF-8", "xy", "\"\xff\xe1xy\\u12", "xy");
    }
    void a_search_finds_and_highlights_any_spelling() {
        QFETCH(const QByteArray, search);
        QFETCH(const QByteArray, text);
        QFETCH(const QByteArray, highlighted);
        const TextSearch searcher(search.toStdString());
        const std::string value = text.toStdString();

        std::string found;
        for (const serde::TextRange& range : searcher.find_all(value))
            found += value.substr(range.at, range.size);
        QCOMPARE(found, highlighted.toStdString());
        QCOMPARE(searcher.matches({.value = base::as_bytes(value)}), !highlighted.isEmpty());
    }
    void binary_parts_are_searched_as_they_are_decoded() {
        const serde::RecordFields record{.key = base::as_bytes("\x12\x67"),
                                         .value = base::as_bytes("\x81\xa1n\x05"),
                                         .headers = {{"attempt", base::as_bytes("\0\0\x03\x09"sv)}}};
        for (const char* text : {"\"n\": 5", "777", "attempt", "0x12 67"})
            QVERIFY2(TextSearch(text).matches(record), text);

        QVERIFY(!TextSearch("4711").matches(record));
        QVERIFY(TextSearch("4711", serde::Decoder(serde::Format::int16)).matches(record));
    }
    void a_key_is_found_as_it_is_displayed_data() {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("verdict");
        const auto row = [](const char* name, std::string_view key, const char* text, const char* verdict) {
            QTest::newRow(name) << QByteArray(key.data(), std::ssize(key)) << QByteArray(text)
                                << QByteArray(verdict);
        };

        row("text", "ann", "ann", "yes");
        row("case counts", "Ann", "ann", "no");
        row("a part", "anna", "ann", "no");
        row("leading zero", "042", "42", "no");
        row("decomposed", "Jose\u0301", "José", "yes");
        row("JSON", "{\"n\":\"\\u00e9\"}", "{\"n\": \"é\"}", "yes");
        row("JSON string", "\"ann\"", "\"ann\"", "yes");
        row("int64", "\0\0\0\0\0\0\0\x2a"sv, "42", "yes");
        row("another int64", "\0\0\0\0\0\0\0\x2b"sv, "42", "no");
        row("UUID", "\xab\xcd\x11\x11\x22\x22\x43\x33\x84\x44\x55\x55\x55\x55\x55\x55",
            "ABCD1111-2222-4333-8444-555555555555", "yes");
        row("hex", "\xff\x01\xab", "0xFF01AB", "yes");
        row("other hex", "\xff\x01\xab", "0xff01", "no");
        row("bare Avro", "\x04xy", "xy", "unknown");
        row("Avro", "\0\0\0\0\x01\x04xy"sv, "xy", "yes");
        row("Avro with quotes", "\0\0\0\0\x01\x04xy"sv, "\"xy\"", "yes");
        row("another Avro string", "\0\0\0\0\x01\x04xy"sv, "yx", "no");
        row("unknown schema", "\0\0\0\0\x02\x06xyz"sv, "xyz", "unknown");
    }
    void a_key_is_found_as_it_is_displayed() {
        QFETCH(const QByteArray, key);
        QFETCH(const QByteArray, text);
        QFETCH(const QByteArray, verdict);
        serde::SchemaCache schemas;
        schemas.insert(std::make_shared<serde::ResolvedSchema>(
            serde::SchemaLookup{.id = 1, .source = {.text = R"("string")"}}));
        const std::string bytes = key.toStdString();
        const serde::RecordFields record{.key = base::as_bytes(bytes), .schemas = &schemas};

        const serde::KeySearch search(text.toStdString());
        QCOMPARE(search_verdict(search, record), verdict.toStdString());
        if (verdict != "no") QVERIFY(search.may_match(*record.key, {}));
        QCOMPARE(filter_verdict("key == '" + text.toStdString() + "'", record), verdict.toStdString());
    }
    void binary_data_may_hide_the_text() {
        const auto verdict = [](const std::string& text, std::string_view value) {
            const serde::RecordFields record{.value = base::as_bytes(value)};
            const std::string found = search_verdict(TextSearch(text), record);
            return found == filter_verdict("$ ~ '" + text + "'", record) ? found : "the filter differs";
        };
        const std::string_view gzip = "\x1f\x8b\x08\x01 compressed", latin1 = "Ada in K\xf6ln";

        QCOMPARE(verdict("Ada", gzip), "unknown");
        QCOMPARE(verdict("0x1f8", gzip), "yes");
        QCOMPARE(verdict("0x7777", gzip), "no");
        QCOMPARE(verdict("Ada", latin1), "yes");
        QCOMPARE(verdict("Köln", latin1), "unknown");
        QCOMPARE(verdict("Ada", "\x1b[31mERROR\x1b[0m"), "no");

        QCOMPARE(filter_verdict("!($ ~ 'Ada')", {.value = base::as_bytes(gzip)}), "unknown");
        QCOMPARE(search_verdict(TextSearch("Ada", {}, serde::Decoder(serde::Format::hex)),
                                {.value = base::as_bytes(gzip)}),
                 "no");
        QCOMPARE(search_verdict(TextSearch("Ada"), {.key = base::as_bytes("\xff\x01\xab")}), "no");
    }
    void another_filter_syntax_is_translated() {
        const std::string example = R"($.status == "FAILED" && $.total > 10)";
        const std::pair<const char*, std::string> cases[] = {
            {"status:FAILED", R"($.status == "FAILED")"},
            {"status: fail* and total:>=5", R"($.status ~ "fail" && $.total >= 5)"},
            {"key:007", R"(key == "007")"},
            {"total > 10", "$.total > 10"},
            {"status = 'x' AND NOT (a.b <> 1 OR c IS NULL)",
             R"($.status == "x" && !($.a.b != 1 || $.c == null))"},
            {"SELECT * FROM t WHERE name LIKE '%ann%';", R"($.name ~ "ann")"},
            {R"(select(.items[0].sku == "a b"))", R"($.items[0].sku == "a b")"},
            {"$[?(@.total<5)]", "$.total < 5"},
            {R"(record.value.note.contains("x") && record.key === 'k')", R"($.note ~ "x" && key == "k")"},
            {"$.a == 1 and $.b == TRUE", "$.a == 1 && $.b == true"},
            {"$.total > 10", "$.total > 10"},
            {R"(length($.items) > 2)", example},
            {"status IN ('a', 'b')", example},
            {"total:[1 TO 5]", example},
            {".items[] | length", example},
            {R"(name.startsWith("a"))", example},
            {R"({"total": {"$gt": 5}})", example},
        };
        for (const auto& [text, filter] : cases) QCOMPARE(serde::suggest_filter(text).value_or(text), filter);

        for (const char* text : {"", "order 42", "10:30", "https://example.com/a?b", "\"id\":7", "$5", "YWI=",
                                 "it is late", "this is not it", "ann@example.com", "{\"a\":1}", "history"})
            QVERIFY2(!serde::suggest_filter(text), text);
    }
    void a_binary_header_is_shown_as_an_integer() {
        QCOMPARE(serde::decode_header(base::as_bytes("\x3b\x9a\xca\0"sv)).text, "1000000000");
        QCOMPARE(serde::decode_header(base::as_bytes("\xff\xfe")).text, "-2");
        QCOMPARE(serde::decode_header(base::as_bytes("west")).text, "west");
    }
    void readable_json_keeps_the_necessary_escapes() {
        QCOMPARE(serde::readable_json("\"\\u1ec5\\/\\\"\\\\u0041\\n\\u202e\\u1e"),
                 "\"ễ/\\\"\\\\u0041\\n\\u202e\\u1e");
    }
};

RIPARIUM_TEST(TextSearchTest)
#include "text_search_test.moc"
