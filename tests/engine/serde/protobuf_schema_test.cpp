// Protobuf schemas as a registry uses them. tests/interop/schemas/protobuf_slow_test.py compares with the
// real library.

#include "samples.h"
#include "serde/byte_reader.h"
#include "serde/json_writer.h"
#include "serde/protobuf/protobuf_schema.h"
#include "support/resource_usage.h"
#include "support/test_program.h"

class ProtobufSchemaTest : public QObject {
    Q_OBJECT
    using Files = std::map<std::string, std::string>;
    using Parsed = std::shared_ptr<const serde::ProtobufSchema>;
    const std::string proto3 = "syntax = 'proto3';";

    static Parsed parse(const std::string& text, const Files& files = {}) {
        return serde::ProtobufSchema::parse({serde::SchemaType::protobuf, text, files}).value();
    }
    static QString error_of(const std::string& text, const Files& files = {}) {
        const auto schema = serde::parse_schema({serde::SchemaType::protobuf, text, files});
        return schema ? QString() : QString::fromStdString(describe(schema.error()));
    }
    /// The JSON in these tests has single quotes.
    static QString decode(const Parsed& schema, base::Bytes record) {
        serde::ByteReader in(record);
        serde::JsonWriter out(1 << 20);
        schema->decode(in, out, 0);
        return QString::fromStdString(in.ok() ? out.take() : phrase(*in.problem())).replace(u'"', u'\'');
    }
    static auto encode(const Parsed& schema, std::string json) {
        std::ranges::replace(json, '\'', '"');
        return schema->encode(json, 0);
    }
    static void check_record(const std::string& text, const char* hex, const char* json) {
        const Parsed schema = parse(text);
        QCOMPARE(decode(schema, base::as_bytes(samples::bytes(hex))), QString::fromUtf8(json));
        QCOMPARE(decode(schema, encode(schema, json).value()), QString::fromUtf8(json));
        QCOMPARE(parse(schema->serialized())->canonical_text(false), schema->canonical_text(false));
    }
    static void check_change(const Parsed& old, const Parsed& changed, const char* backward,
                             const char* forward) {
        const auto rules = [](const std::vector<serde::Incompatibility>& found) {
            QString names;
            for (const auto& one : found) names += QString::fromStdString(one.rule);
            return names;
        };
        QCOMPARE(rules(changed->check_reads(*old, serde::Direction::backward)), QString::fromUtf8(backward));
        QCOMPARE(rules(old->check_reads(*changed, serde::Direction::forward)), QString::fromUtf8(forward));
    }
    static void check_body(const std::string& header, const std::string& old, const std::string& changed,
                           const char* backward, const char* forward) {
        const std::string start = header + "message A {} message B {} enum E { Z = 0; } message M {";
        check_change(parse(start + old + '}'), parse(start + changed + '}'), backward, forward);
    }

private slots:
    void the_canonical_text_ignores_layout_and_normalization_ignores_order() {
        const Parsed schema =
            parse(proto3 + "package p; /* c */ message M { .p.M b=0x2; int32 a=1 [json_name='a']; }");
        const std::string start = "syntax = \"proto3\";\npackage p;\n\nmessage M {\n";
        QCOMPARE(schema->canonical_text(false), start + "  M b = 2;\n  int32 a = 1;\n}\n");
        QCOMPARE(schema->canonical_text(true), start + "  int32 a = 1;\n  .p.M b = 2;\n}\n");
        const Files files{{"a", "message A {}"}, {"b", "message B {}"}};
        QCOMPARE(parse("import 'b'; import 'a'; enum E { X=0; Z=2; Y=1; }", files)->canonical_text(true),
                 parse("import 'a'; import 'b'; enum E { X=0; Y=1; Z=2; }", files)->canonical_text(true));
    }
    void a_shadowed_type_keeps_its_meaning() {
        check_record(proto3 + "message M { message A {} .A a = 1; } message A { int32 n = 1; }", "0a020801",
                     "{'a':{'n':1}}");
    }
    void the_explicit_map_entries_of_java_serializers_are_maps() {
        QCOMPARE(parse(proto3 + "message M { repeated .M.TEntry t = 1; message TEntry { option map_entry = "
                                "true; string key = 1; bool value = 2; } }")
                     ->canonical_text(false),
                 parse(proto3 + "message M { map<string, bool> t = 1; }")->canonical_text(false));
    }
    void a_map_entry_that_precedes_a_nested_message_keeps_its_spelling() {
        for (const std::string& syntax : {proto3, std::string(), std::string("edition = '2023';")}) {
            const Parsed shorthand = parse(syntax + "message M { map<string, bool> t = 1; message N {} }");
            VERIFY_NOT_CONTAINS(shorthand->canonical_text(false), "TEntry");

            const std::string text = parse(shorthand->serialized())->canonical_text(false);
            VERIFY_CONTAINS(text, "message N");
            QCOMPARE_LT(text.find("message TEntry"), text.find("message N"));
            QCOMPARE(parse(text)->canonical_text(false), text);
            QCOMPARE(parse(text)->path_of(1), (std::vector{0, 1}));
            QCOMPARE(parse(text)->canonical_text(true), shorthand->canonical_text(true));
        }
    }
    void normalizing_sorts_options_by_name() {
        const std::string text =
            parse("option java_package = 'a'; option (z) = 2; option (z) = 1; option go_package = 'b';")
                ->canonical_text(true);
        VERIFY_CONTAINS(text, "java_package");
        QCOMPARE_LT(text.find("go_package"), text.find("java_package"));
        VERIFY_CONTAINS(text, "(z) = 1");
        QCOMPARE_LT(text.find("(z) = 2"), text.find("(z) = 1"));
    }
    void errors_have_a_line_and_a_column() {
        QCOMPARE(error_of("message M {\n\toptional Nope a = 1; }"),
                 QStringLiteral("line 2, column 11: \"Nope\" is not defined"));
        VERIFY_STARTS_WITH(error_of("edition = '2024';\nexport message M { int32 a 1; }"),
                           u"line 2, column 28");
        VERIFY_STARTS_WITH(error_of(proto3 + "message M {\n map<string, Nope> a = 1; }"),
                           u"line 2, column 2");
        VERIFY_STARTS_WITH(error_of(proto3 + "\nenum E { A = 1; }"), u"line 2, column 6");

        VERIFY_STARTS_WITH(error_of("\nimport 'a';"), u"line 2, column 1: the import \"a\" was not found");
        VERIFY_CONTAINS(error_of("import 'a';", {{"a", "\n\nmessage {"}}), u"in a: line 3, column 9");
        VERIFY_CONTAINS(error_of("import 'a';", {{"a", "import 'b';"}, {"b", "import 'a';"}}), u"cyclic");
        VERIFY_CONTAINS(error_of("edition = '2023'; option features.field_presence = NO;"),
                        u"invalid option");
    }
    void hostile_schemas_are_rejected_within_limits() {
        using test_support::repeated_text;
        for (const std::string& text :
             {repeated_text("message M {", 50'000), "option (a) = " + repeated_text("{a", 50'000),
              "package " + repeated_text("a.", 50'000) + "a;",
              proto3 + "message M {" + repeated_text("optional M a=1;", 20'000) + '}',
              proto3 + "message M {" + repeated_text("optional;", 50'000) + '}',
              "message M { extensions " + repeated_text("1,", 20'000) + "1 [" +
                  repeated_text("a=1,", 20'000) + "a=1]; }"}) {
            QString error;
            QCOMPARE(test_support::parser_violation([&] { error = error_of(text); }), std::string());
            QVERIFY(!error.isEmpty());
        }
    }
    void message_indexes_survive_printing() {
        const Parsed first = parse(proto3 + "message M { map<string, M> a = 1; message N {} } message A {}");

        for (const Parsed& schema : {first, parse(first->canonical_text(true)), parse(first->serialized())}) {
            QCOMPARE(schema->message_names(), (std::vector<std::string>{"M", "M.N", "A"}));
            QCOMPARE(schema->path_of(1), (std::vector{0, 1}));
            QCOMPARE(schema->message_at_path(std::vector{0, 1}), 1U); // Python counts the map entry.
            QCOMPARE(schema->message_at_path(std::vector{0, 0}), 1U); // Java may not.
            QVERIFY(!schema->message_at_path(std::vector{2}));
            QVERIFY(!schema->message_at_path(std::vector{-1}));

            QCOMPARE(schema->glue_index_of(1), 3U);
            QCOMPARE(schema->message_at_glue_index(0), 2U);
        }
    }
    void repeated_occurrences_merge_or_overwrite() {
        check_record(proto3 + "message M { N n = 1; } message N { int32 a = 1; int32 b = 2; }",
                     "0a0208010a021002", "{'n':{'a':1,'b':2}}");
        check_record(proto3 + "message M { oneof o { int32 a = 1; int32 b = 2; } }", "10020801", "{'a':1}");
        check_record(proto3 + "message M { map<int32, int32> m = 1; }", "0a04080110010a0408011002",
                     "{'m':{'1':2}}");
    }
    void octal_numbers_byte_order_marks_and_extensions_are_read() {
        check_record("\xef\xbb\xbf" + proto3 + "message M { int32 a = 010; bool b = 1; }", "4005",
                     "{'a':5,'b':false}");
        check_record("package p; message M { extensions 5; } extend M { optional bool x = 5; }", "28013007",
                     "{'[p.x]':true,'6':7}");
    }
    void edition_features_are_applied() {
        check_record("edition = '2023'; message M { M m = 1 [features.message_encoding = DELIMITED]; int32 n "
                     "= 2; reserved a, b; }",
                     "0b10010c", "{'m':{'n':1}}");
        check_record(
            "edition = '2024'; import option 'absent.proto'; option features.field_presence = IMPLICIT; "
            "export message M { int32 a = 1; int32 b = 2 [features.field_presence = EXPLICIT]; }",
            "", "{'a':0}");
    }
    void common_imports_are_bundled_and_well_known_types_have_their_json_form() {
        const auto check = [&](const std::string& file, const std::string& type, const char* hex,
                               const char* json) {
            check_record(proto3 + "import '" + file + ".proto'; message M { " + type + " v = 1; }", hex,
                         json);
        };

        check("google/type/decimal", "google.type.Decimal", "0a030a0131", "{'v':{'value':'1'}}");
        check("confluent/meta", "confluent.Meta", "", "{}");
        check("confluent/type/decimal", "confluent.type.Decimal", "0a030a0101",
              "{'v':{'value':'AQ==','precision':0,'scale':0}}");
        check("google/protobuf/descriptor", "google.protobuf.DescriptorProto", "0a030a0178",
              "{'v':{'name':'x'}}");
        check("google/protobuf/duration", "google.protobuf.Duration", "0a05080310e807", "{'v':'3.000001s'}");
        check("google/protobuf/wrappers", "google.protobuf.Int32Value", "0a00", "{'v':0}");
        check("google/protobuf/struct", "google.protobuf.Struct", "0a090a070a016112022001",
              "{'v':{'a':true}}");
        check("google/protobuf/any", "google.protobuf.Any", "0a040a022f4d", "{'v':{'@type':'/M'}}");
    }
    void the_encoder_names_the_invalid_field() {
        const Parsed schema = parse(samples::proto_order, {{"shop/money.proto", samples::proto_money}});

        for (const auto& [json, path] : Files{{"{'items':[{},{'count':2147483648}]}", "$.items[1].count"},
                                              {"{'idd':'x'}", "$.idd"},
                                              {"{'id':1}", "$.id"},
                                              {"{'state':'GONE'}", "$.state"},
                                              {"{'card':'a','token':'b'}", "$.token"},
                                              {"{'placed':'today'}", "$.placed"},
                                              {"{'token':'not Base64'}", "$.token"},
                                              {"{'weight':1.5}", "$.weight"},
                                              {"{'tags':{'a':1}}", "$.tags.a"}})
            QCOMPARE(encode(schema, json).error().path, path);
        QVERIFY(!encode(parse("message M { required int32 a = 1; }"), "{}"));
    }
    void samples_are_realistic_and_finite() {
        base::Rng rng(1);
        const Parsed schema = parse(proto3 + "message M { string email = 1; repeated M more = 2; }");
        const std::string sample = schema->sample(rng, 0).value();
        VERIFY_CONTAINS(sample, '@');
        QVERIFY(schema->encode(sample, 0));
        QVERIFY(!parse("message M { required M a = 1; required M b = 2; }")->sample(rng, 0));
    }
    void a_scalar_type_may_change_only_within_its_group() {
        const std::map<std::string, int> groups{
            {"int32", 0},   {"int64", 0},    {"uint32", 0}, {"uint64", 0}, {"bool", 0},    {"E", 0},
            {"sint32", 1},  {"sint64", 1},   {"string", 2}, {"bytes", 2},  {"fixed32", 3}, {"sfixed32", 3},
            {"fixed64", 4}, {"sfixed64", 4}, {"float", 5},  {"double", 6}};
        for (const auto& [from, from_group] : groups) {
            for (const auto& [to, to_group] : groups) {
                const char* rule = from_group == to_group ? "" : "FIELD_SCALAR_KIND_CHANGED";
                check_body(proto3, from + " a=1;", to + " a=1;", rule, rule);
            }
        }
    }
    void fields_are_matched_by_number() {
        const auto check = [&](const char* old, const char* changed, const char* rule) {
            check_body(proto3, old, changed, rule, rule);
        };

        check("M a=1;", "M renamed=1; map<string, M> added=2;", "");
        check("A a=1;", "B a=1;", "FIELD_NAMED_TYPE_CHANGED");
        check("A a=1;", "bytes a=1;", "FIELD_KIND_CHANGED");
        check("repeated A a=1;", "map<string, A> a=1;", "FIELD_KIND_CHANGED");
        check("map<string, A> a=1;", "map<int32, A> a=1;", "FIELD_SCALAR_KIND_CHANGED");
        check("map<string, A> a=1;", "map<string, B> a=1;", "FIELD_NAMED_TYPE_CHANGED");
        check("optional int32 a=1;", "repeated int32 a=1;", "FIELD_NUMERIC_LABEL_CHANGED");
        check("int32 a=1; optional string b=2;", "repeated int32 a=1; repeated string b=2;", "");

        check_body("", "", "required A a=1;", "REQUIRED_FIELD_ADDED", "REQUIRED_FIELD_REMOVED");
        check_body("", "required A a=1;", "", "REQUIRED_FIELD_REMOVED", "REQUIRED_FIELD_ADDED");
    }
    void a_oneof_must_not_lose_members_or_join_independent_fields() {
        const auto check = [&](const char* old, const char* changed, const char* rule) {
            check_body(proto3, old, changed, rule, "");
            check_body(proto3, changed, old, "", rule);
        };

        const char* both = "oneof o { A a=1; A b=2; }";
        check("", both, "");
        check("A a=1;", "oneof o { A a=1; }", "");
        check(both, "oneof renamed { A a=1; A b=2; }", "");
        check(both, "oneof o { A a=1; }", "ONEOF_FIELD_REMOVED");
        check("A a=1; optional A b=2;", both, "MULTIPLE_FIELDS_MOVED_TO_ONEOF");
        check("oneof o { A a=1; } A b=2;", both, "FIELD_MOVED_TO_EXISTING_ONEOF");
        check("oneof o { A a=1; } oneof p { A b=2; }", both, "FIELD_MOVED_TO_EXISTING_ONEOF");
    }
    void packages_and_messages_must_stay_but_enums_may_change() {
        check_change(parse("package a;"), parse("package b;"), "PACKAGE_CHANGED", "PACKAGE_CHANGED");
        check_change(parse("message A {} message B {}"), parse("message B {}"), "MESSAGE_REMOVED", "");
        check_body("", "", "message N {}", "", "MESSAGE_REMOVED");
        check_body("", "message N {} message O {}", "message O {} message N {}", "", "");
        check_body("", "enum F { X=0; Y=1; } enum G { V=0; }", "enum F { W=0; }", "", "");
    }
    void imported_messages_are_compared_too() {
        const std::string text = "import 'a'; message M { optional A a = 1; }";
        const Parsed old = parse(text, {{"a", "message A { optional int32 n = 1; }"}});
        const Parsed changed = parse(text, {{"a", "message A { optional string n = 1; }"}});
        for (const auto& found : {changed->check_reads(*old, serde::Direction::backward),
                                  old->check_reads(*changed, serde::Direction::forward)}) {
            QCOMPARE(found.at(0).path, std::string("A.n"));
            QCOMPARE(found.at(0).message, std::string("The type changed from int32 to string."));
        }
    }
};

RIPARIUM_TEST(ProtobufSchemaTest)
#include "protobuf_schema_test.moc"
