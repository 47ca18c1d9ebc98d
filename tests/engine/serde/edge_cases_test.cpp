// Unusual schemas and values that must not be changed or misread silently.

#include "samples.h"
#include "serde/decoder.h"
#include "support/resource_usage.h"
#include "support/test_program.h"

class SchemaEdgeCasesTest : public QObject {
    Q_OBJECT
    using Type = serde::SchemaType;

    static bool encodes(Type type, const std::string& schema, const std::string& json) {
        return serde::parse_schema({type, schema, {}}).value()->encode(json, 0).has_value();
    }
    static bool protobuf_encodes(const std::string& type, const std::string& json) {
        return encodes(Type::protobuf,
                       "syntax = 'proto3'; import 'google/protobuf/timestamp.proto'; message M {" + type +
                           " a = 1; }",
                       "{\"a\":" + json + "}");
    }
    static bool matches(const std::string& pattern, const std::string& text) {
        return encodes(Type::json, "{\"pattern\":\"" + pattern + "\"}", "\"" + text + "\"");
    }
    static bool is_unstorable(Type type, const std::string& text) {
        const auto schema = serde::parse_schema({type, text, {}});
        return !schema && schema.error().message.starts_with("in canonical form");
    }
    static std::string record(const std::string& name, const std::string& fields) {
        return "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":[" + fields + "]}";
    }
    static std::string field(const std::string& name, const std::string& type) {
        return "{\"name\":\"" + name + "\",\"type\":\"" + type + "\"}";
    }

private Q_SLOTS:
    void a_stored_json_schema_keeps_its_short_escapes() {
        const std::string text = "{\"title\":\"a\\n\\t\\\\u000a\\u0001\"}";
        QCOMPARE(serde::parse_schema({Type::json, text, {}}).value()->canonical_text(false), text);
    }

    void a_bare_avro_record_wins_over_an_implausible_frame() {
        const QTemporaryDir folder;
        const std::string schema = record("R", field("n", "int") + "," + field("s", "string"));
        const auto decoder = serde::Decoder::from_spec("avro:" + samples::write(folder, "a.avsc", schema));
        const std::string text = "Four and sixteen more"; // The space also encodes the length 16.
        const std::string bytes = std::string("\x00\x2a", 2) + text;
        QCOMPARE(decoder->decode(base::as_bytes(bytes)).text, "{\"n\":0,\"s\":\"" + text + "\"}");
    }
    void a_schema_whose_canonical_text_is_unreadable_is_rejected() {
        using test_support::repeated_text;
        QVERIFY(
            is_unstorable(Type::avro, "{\"type\":\"int\",\"x\":[" + repeated_text("1e6,", 110000) + "0]}"));
        const std::string deep =
            "{\"type\":\"fixed\",\"name\":\"F\",\"size\":1,\"x\":" + repeated_text("[", 509) +
            repeated_text("]", 509) + "}";
        QVERIFY(is_unstorable(Type::avro, "[" + record("R", field("f", "F")) + "," + deep + "]"));
    }
    void invalid_utf8_is_not_encoded() {
        QVERIFY(protobuf_encodes("string", "\"caf\xc3\xa9\""));
        QVERIFY(!protobuf_encodes("string", "\"caf\xe9\""));
        QVERIFY(!encodes(Type::avro, "\"string\"", "\"caf\xe9\""));
    }
    void a_protobuf_timestamp_stays_in_range() {
        const std::string type = "google.protobuf.Timestamp";
        QVERIFY(protobuf_encodes(type, "\"0001-01-01T01:00:00+01:00\""));
        QVERIFY(!protobuf_encodes(type, "\"0001-01-01T00:00:00+01:00\""));
        QVERIFY(!protobuf_encodes(type, "\"9999-12-31T23:59:59-01:00\""));
    }
    void a_protobuf_integer_is_not_rounded() {
        QVERIFY(protobuf_encodes("int64", "-1.5e3"));
        QVERIFY(!protobuf_encodes("int64", "4503599627370496.5"));
    }
    void patterns_keep_their_meaning_in_re2() {
        QVERIFY(matches("^\\\\uD83D\\\\uDE00$", "\xf0\x9f\x98\x80"));
        QVERIFY(matches("^[^(?<>]+$", "Paris"));
        QVERIFY(!matches("^[^(?<>]+$", "a<b"));
    }
};

RIPARIUM_TEST(SchemaEdgeCasesTest)
#include "edge_cases_test.moc"
