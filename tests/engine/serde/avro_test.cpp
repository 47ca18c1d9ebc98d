// interop/schemas/avro_slow_test.py compares generated schemas and records with Java's Avro.

#include "samples.h"
#include "serde/avro/avro_schema.h"
#include "serde/byte_reader.h"
#include "serde/decoder.h"
#include "serde/json_writer.h"
#include "serde/schema/schema_cache.h"
#include "support/test_program.h"

#include <fmt/format.h>

/// The JSON in this test has single quotes.
class AvroTest : public QObject {
    Q_OBJECT
    using Text = const std::string&;

    static std::string json(std::string text) {
        std::replace(text.begin(), text.end(), '\'', '"');
        return text;
    }
    static std::string record(Text name, Text fields) {
        return json("{'type':'record','name':'" + name + "','fields':[" + fields + "]}");
    }
    static std::string field(Text name, Text type) { return "{'name':'" + name + "','type':" + type + "}"; }
    static std::string logical(Text type, Text name) {
        return "{'type':'" + type + "','logicalType':'" + name + "'}";
    }
    static auto parse(Text text) { return serde::AvroSchema::parse({.text = json(text)}).value(); }
    static std::string parse_error(Text text) {
        return describe(serde::parse_schema({.text = json(text)}).error());
    }
    static std::string decode(Text schema, Text payload) {
        serde::ByteReader in(base::as_bytes(payload));
        serde::JsonWriter out(1 << 20);
        parse(schema)->decode(in, out, 0);
        return in.ok() ? out.take() : phrase(*in.problem());
    }
    static std::string encode(Text schema, Text value) {
        const auto payload = parse(schema)->encode(json(value), 0);
        return payload ? std::string(base::as_text(*payload)) : describe(payload.error());
    }
    static void verify_contains(Text text, Text part) {
        QVERIFY2(text.find(json(part)) != std::string::npos, (part + " in " + text).c_str());
    }
    static void verify_both_ways(Text schema, const char* hex, Text value) {
        QCOMPARE(decode(schema, samples::bytes(hex)), json(value));
        QCOMPARE(encode(schema, value), samples::bytes(hex));
    }
    /// Returns a schema whose only value has 2^levels nulls.
    static std::string doubling(int levels, Text attributes) {
        std::string schema = record("T0", field("a", "'null','default':null"));
        for (int i = 1; i <= levels; ++i) {
            schema = record(fmt::format("T{}", i), field("a", schema + attributes) + "," +
                                                       field("b", fmt::format("'T{}'", i - 1) + attributes));
        }
        return schema;
    }

    const std::string money_ =
        "{'type':'fixed','name':'Money','size':2,'logicalType':'decimal','precision':4,'scale':2}";
    const std::string list_ = record("Node", field("next", "['null','Node']"));

private Q_SLOTS:
    void an_invalid_schema_is_reported_with_its_position() {
        verify_contains(parse_error("['int', /* a\n*/ 'strng']"),
                        "line 2, column 4: $[1]: unknown type strng");
        verify_contains(parse_error("['int','int']"), "column 8: $[1]: int appears twice");
        verify_contains(parse_error("[[]]"), "cannot contain a union");
        verify_contains(parse_error(record("a-b", "")), "$.name: illegal name");
        verify_contains(parse_error(record("A", field("a", record("A", "")))), "two different definitions");
        verify_contains(parse_error(record("A", field("a", "'int','default':null"))),
                        "$.fields[0].default: invalid default");
    }
    void normalizing_sorts_properties() {
        const auto schema = parse("{'z':{'b':1e7, 'a':0.50}, 'type':'array', 'items':{'type':'int'}, 'a':1}");
        QCOMPARE(schema->canonical_text(false),
                 json("{'type':'array','items':'int','z':{'b':1.0E7,'a':0.5},'a':1}"));
        QCOMPARE(schema->canonical_text(true),
                 json("{'type':'array','items':'int','a':1,'z':{'a':0.5,'b':1.0E7}}"));
    }
    void references_resolve_in_any_order_and_are_printed_by_name() {
        serde::SchemaSource source{.text = record("A", field("b", "'B'"))};
        source.dependencies["B"] = record("B", field("m", "'Money'"));
        verify_contains(parse_schema(source).error().message, "referenced schema B, line 1");
        source.dependencies["Money"] = source.dependencies["Copy"] = json(money_);
        const auto schema = serde::AvroSchema::parse(source).value();
        QCOMPARE(schema->canonical_text(false), source.text);
        QCOMPARE(schema->fingerprint(),
                 parse(record("A", field("b", record("B", field("m", money_)))))->fingerprint());
    }
    void a_schema_file_uses_the_types_of_its_siblings() {
        const QTemporaryDir folder;
        samples::write(folder, "b.avsc", record("shop.B", field("m", "'Money','default':null")));
        samples::write(folder, "money.avsc", json(money_));
        samples::write(folder, "broken.avsc", "{");
        samples::write(folder, "a_old.avsc", record("shop.A", ""));

        const auto decoder = serde::Decoder::from_spec(
            "avro:" + samples::write(folder, "a.avsc", record("shop.A", field("b", "'B'"))));
        QVERIFY(decoder);
        QCOMPARE(decoder->decode(base::as_bytes("\x04\xe2")).text, json("{'b':{'m':12.50}}"));
    }
    void an_incompatibility_has_a_path_and_a_remedy_for_its_direction() {
        const auto order = [](Text fields) {
            return parse(record("Order", field("item", "['null'," + record("Item", fields) + "]")));
        };
        const auto without = order(""), with = order(field("price", "['null','int']"));

        VERIFY_EMPTY(without->check_reads(*with, serde::Direction::backward));
        const auto added = with->check_reads(*without, serde::Direction::backward).at(0);
        QCOMPARE(added.rule + " " + added.path,
                 std::string("READER_FIELD_MISSING_DEFAULT_VALUE Order.item.price"));
        verify_contains(added.remedy, "Give it a default");

        verify_contains(with->check_reads(*without, serde::Direction::forward).at(0).remedy,
                        "Keep the field");
    }
    void another_scale_or_unit_is_incompatible() {
        const auto rule = [](Text reader, Text writer) {
            const auto found = parse(reader)->check_reads(*parse(writer), serde::Direction::backward);
            return found.empty() ? std::string() : std::string(found[0].rule);
        };
        const auto decimal = [](Text members) {
            return "{'type':'bytes','logicalType':'decimal'," + members + "}";
        };
        const std::string cents = decimal("'precision':6,'scale':2"),
                          millis = logical("long", "timestamp-millis");

        QCOMPARE(rule(decimal("'precision':6,'scale':3"), cents), "LOGICAL_TYPE_MISMATCH");
        QCOMPARE(rule("['null'," + logical("long", "timestamp-micros") + "]", millis),
                 "LOGICAL_TYPE_MISMATCH");
        QCOMPARE(rule(millis, logical("int", "date")), "LOGICAL_TYPE_MISMATCH");
        VERIFY_EMPTY(rule(decimal("'precision':9,'scale':2"), cents));
        VERIFY_EMPTY(rule(millis, "'long'"));
    }

    void a_registered_schema_with_an_illegal_name_and_default_is_usable_for_decoding() {
        serde::SchemaLookup lookup;
        lookup.status = serde::SchemaLookup::Status::found;
        lookup.source.text = record("my-db.A", field("a", "'int','default':null"));
        QVERIFY(serde::ResolvedSchema(lookup).schema);
    }
    void logical_types_are_readable() {
        verify_both_ways(logical("int", "date"), "01", "'1969-12-31'");
        verify_both_ways(logical("int", "time-millis"), "01", "-1");
        verify_both_ways(logical("long", "local-timestamp-millis"), "02", "'1970-01-01T00:00:00.001'");
        verify_both_ways(logical("long", "timestamp-nanos"), "ffffffffffffffffff01",
                         "'1677-09-21T00:12:43.145224192Z'");

        verify_both_ways("{'type':'fixed','name':'U','size':16,'logicalType':'uuid'}",
                         "123e4567e89b42d3a456426614174000", "'123e4567-e89b-42d3-a456-426614174000'");
        verify_both_ways(record("A", field("a", money_) + "," + field("b", "{'type':'Money'}")), "04e2ffff",
                         "{'a':12.50,'b':-0.01}");
        QCOMPARE(encode(logical("long", "timestamp-millis"), "'1970-01-01T07:00:00.01+07:00'"),
                 samples::bytes("14"));
    }
    void ambiguous_values_keep_their_meaning() {
        verify_both_ways("'bytes'", "0830783030", "'0x30783030'");
        verify_both_ways("['int','long']", "0202", "{'long':1}");
        verify_both_ways("['string','float']", "020000803f", "1");
        verify_both_ways("['string','float']", "020000807f", "{'float':'Infinity'}");
        verify_both_ways("[" + record("x.A", "") + "," + record("x.B", "") + "]", "02", "{'x.B':{}}");
        verify_both_ways("['null',{'type':'map','values':'int'}]", "0202066d61700200", "{'map':1}");
    }
    void the_encoder_fills_in_defaults_and_chooses_branches() {
        QCOMPARE(encode(record("A", field("a", "'bytes','default':'\\u00ff'") + "," +
                                        field("b", "['int','null']")),
                        "{}"),
                 samples::bytes("02ff02"));
        QCOMPARE(encode("['null','int']", "{'int':2}"), samples::bytes("0204"));
        QCOMPARE(encode("[" + record("A", "") + "," + record("B", field("b", "'int'")) + "]", "{'b':2}"),
                 samples::bytes("0204"));
    }
    void an_invalid_value_is_reported_at_its_field() {
        verify_contains(encode(list_, "{'next':\n{'next':3}}"),
                        "line 2, column 9: $.next.next: expected one of [null, Node]");
        verify_contains(encode(list_, "{'nxt':null}"), "$.nxt: Node has no field");
        verify_contains(encode(record("A", field("a", "'int'")), "{}"), "'a' is missing");
        verify_contains(encode("'int'", "2147483648"), "32-bit");
        verify_contains(encode(logical("int", "date"), "'2026-02-30'"), "such as '1970-01-01'");
        for (const char* value : {"1.234", "100", "1e2000000000", "true"})
            verify_contains(encode(money_, value), "2 digits before the point");
    }
    void samples_match_the_schema_and_the_field_names() {
        const auto schema =
            parse(record("T", field("userEmail", "'string'") + "," + field("a", "['T'," + money_ + "]") +
                                  "," + field("b", "['T','null']")));

        base::Rng rng(1);
        for (int i = 0; i < 20; ++i) {
            const std::string sample = schema->sample(rng, 0).value();
            verify_contains(sample, "@example.");
            QVERIFY(schema->encode(sample, 0));
        }

        QVERIFY(!parse(record("A", field("a", "'A'")))->sample(rng, 0));
        QVERIFY(!parse(doubling(60, ""))->sample(rng, 0));
        QVERIFY(!parse("{'type':'fixed','name':'F','size':2000000000}")->sample(rng, 0));
    }
    void long_lists_decode_and_hostile_records_fail() {
        const std::string nodes = std::string(400, '\2') + '\0';
        QCOMPARE(encode(list_, decode(list_, nodes)), nodes);
        verify_contains(decode(list_, std::string(100'000, '\2')), "nested too deeply");
        verify_contains(decode(list_, "\1"), "unexpected data");
        verify_contains(decode("'string'", "\1"), "ends too early");
    }
    void backtracking_in_unions_is_bounded() {
        std::string value = "1";
        for (int i = 0; i < 80; ++i) value = "{'x':" + value + "}";
        verify_contains(
            encode(record("A", field("x", "['A'," + record("B", field("x", "['A','B']")) + "]")), value),
            "too ambiguous");
    }
    void hostile_schemas_take_bounded_time_and_stack() {
        verify_contains(parse_error(record("A", field("a", "'A','default':{}"))), "too deeply nested");
        verify_contains(parse_error(doubling(60, ",'default':{}")), "too large");

        const auto doubled = parse(doubling(60, ""));
        VERIFY_EMPTY(doubled->check_reads(*doubled, serde::Direction::backward));

        std::string chain, namesakes;
        for (int i = 0; i < 1500; ++i) {
            chain += record(fmt::format("T{}", i), field("a", fmt::format("'T{}'", i + 1))) + ",";
            namesakes += record(fmt::format("n{}.T", i), field(fmt::format("f{}", i), "'int'")) + ",";
        }

        verify_contains(parse_error("[" + chain + record("T1500", "") + "]"), "nested deeper than the limit");
        const auto wide = parse("[" + namesakes + "'null']");
        QCOMPARE(wide->check_reads(*wide, serde::Direction::backward).at(0).rule,
                 std::string("SCHEMA_TOO_COMPLEX"));
    }
};

RIPARIUM_TEST(AvroTest)
#include "avro_test.moc"
