// Parsing, validation and samples of JSON Schema. JSON is written with single quotes here.

#include "serde/byte_reader.h"
#include "serde/json_writer.h"
#include "serde/schema/schema.h"
#include "support/test_program.h"

#include <fmt/format.h>

namespace {

struct JsonKeywordCase {
    const char *keywords, *valid, *invalid, *error;
    const char* draft = "draft/2020-12";
};

constexpr JsonKeywordCase json_keyword_cases[] = {
    {"'type':['integer','null']", "3.0", "3.5", "expected integer or null, found number"},
    {"'enum':[{'a':1,'b':2},7]", "{'b':2,'a':1e0}", "8", "expected one of 7, "},
    {"'const':9007199254740993", "9007199254740993", "9007199254740992", "expected 9007199254740993"},
    {"'multipleOf':0.01", "19.99", "19.995", "a multiple of 0.01"},
    {"'exclusiveMinimum':0,'maximum':0.001", "1e-400", "0", "more than 0"},
    {"'maximum':-5,'exclusiveMaximum':true", "-6", "-5", "less than -5", "draft-04"},
    {"'minLength':2,'maxLength':2", "'é😀'", "'é'", "at least 2 characters, found 1"},
    {R"('pattern':'^(?<code>[A-Z]{3}|\\u00e9)-\\d+$')", "'é-12'", "'AB-1'", "pattern"},
    {"'prefixItems':[{'const':1}],'items':false", "[1]", "[1,2]", "$[1]: the schema allows no value"},
    {"'items':[{}],'additionalItems':{'const':1}", "[0,1]", "[0,2]", "$[1]: expected 1", "draft-06"},
    {"'uniqueItems':true,'minItems':3", "[1,'1',[1]]", "[1,2,1.0]", "$[2]: the item is a duplicate"},
    {"'contains':{'const':1},'minContains':2", "[1,0,1]", "[1,0]", "at least 2 matching items"},
    {"'contains':{'const':1},'unevaluatedItems':false", "[1]", "[1,0]", "$[1]"},
    {"'required':['id']", "{'id':null}", "{}", "the required property \"id\" is missing"},
    {"'patternProperties':{'^x-':{}},'additionalProperties':false", "{'x-a':1}", "{'y':1}",
     "$.y: the schema"},
    {"'propertyNames':{'maxLength':2},'minProperties':1", "{'ab':1}", "{'abc':1}", "invalid property name"},
    {"'dependentRequired':{'a':['b']}", "{'b':1}", "{'a':1}", "\"b\" is missing"},
    {"'dependencies':{'a':{'maxProperties':1}}", "{'a':1}", "{'a':1,'b':1}", "at most 1", "draft-07"},
    {"'allOf':[{'properties':{'a':{}}}],'unevaluatedProperties':false", "{'a':1}", "{'a':1,'b':1}", "$.b"},
    {"'anyOf':[{'type':'null'},{'items':{'type':'string'}}]", "null", "['a',\n 2]",
     "line 2, column 2: $[1]: expected string, found number"},
    {"'oneOf':[{'multipleOf':2},{'multipleOf':3}]", "4", "6", "more than one branch"},
    {"'not':{'type':'string'}", "1", "'a'", "excluded"},
    {"'if':{'minimum':10},'then':{'multipleOf':10},'else':{'const':1}", "20", "2", "expected 1"},
    {"'$ref':'#/$defs/a~1b%20c','maximum':1,'$defs':{'a/b c':{'minimum':0}}", "1", "2", "at most 1"},
    {"'$ref':'#a','maximum':1,'definitions':{'x':{'$id':'#a','minimum':0}}", "2", "-1", "least", "draft-07"},
    {"'$id':'urn:a','$ref':'urn:b#n','$defs':{'b':{'$id':'urn:b','$anchor':'n','const':1}}", "1", "2",
     "expected 1"},
    {"'$ref':'list','$defs':{'a':{'$dynamicAnchor':'T','type':'string'},"
     "'b':{'$id':'list','items':{'$dynamicRef':'#T'},'$defs':{'a':{'$dynamicAnchor':'T'}}}}",
     "['a']", "[1]", "$[0]"},
    {"'$recursiveAnchor':true,'$ref':'list','maxItems':1,"
     "'$defs':{'b':{'$id':'list','$recursiveAnchor':true,'items':{'$recursiveRef':'#'}}}",
     "[[1]]", "[[1,2]]", "$[0]", "draft/2019-09"},
    {"'type':['object','null'],'required':['next'],'properties':{'next':{'$ref':'#'}}", "{'next':null}",
     "{'next':{'next':1}}", "$.next.next"},
};

} // namespace

class JsonSchemaTest : public QObject {
    Q_OBJECT

    static std::string json(std::string text) {
        std::ranges::replace(text, '\'', '"');
        return text;
    }
    static serde::SchemaResult<serde::SchemaPtr> parse(const std::string& text,
                                                       std::map<std::string, std::string> references = {}) {
        return serde::parse_schema({serde::SchemaType::json, json(text), std::move(references)});
    }
    template <class Result>
    static void expect_error(const Result& result, const char* part) {
        QVERIFY2(!result, part);
        const std::string message = describe(result.error());
        VERIFY_CONTAINS(message, part);
    }

private slots:
    void every_keyword_validates_and_has_samples() {
        base::Rng rng(1);
        for (const JsonKeywordCase& one : json_keyword_cases) {
            const auto schema = parse(fmt::format("{{'$schema':'http://json-schema.org/{}/schema#',{}}}",
                                                  one.draft, one.keywords))
                                    .value();
            QVERIFY2(schema->encode(json(one.valid), 0), one.keywords);
            expect_error(schema->encode(json(one.invalid), 0), one.error);

            for (int i = 0; i < 20; ++i) {
                const auto sample = schema->sample(rng, 0);
                QVERIFY2(sample && schema->encode(*sample, 0), one.keywords);
            }
        }
    }
    void an_invalid_schema_is_reported_with_its_position() {
        expect_error(parse("{\n 'type': 'text'}"), "line 2, column 10: $.type: unknown type");
        expect_error(parse("{'a':}"), "line 1, column 6: invalid JSON");
        expect_error(parse("{'a':'\xff'}"), "not UTF-8");

        expect_error(parse("{'properties':{'a':'string'}}"), "$.properties.a: expected a schema");
        expect_error(parse("{'required':'a'}"), "expected array");
        expect_error(parse("{'minLength':-1}"), "not negative");
        expect_error(parse("{'multipleOf':0}"), "positive");
        expect_error(parse("{'pattern':'(a'}"), "invalid regular expression");

        expect_error(parse("{'$ref':'#/definitions/a'}"), "no such definition");
        expect_error(parse("{'$ref':'file:///etc/passwd'}"), "add a reference");
        expect_error(parse("{'$ref':'a'}", {{"a", "[]"}}), "in the reference \"a\": line 1");
    }
    void references_are_found_by_name_and_by_uri() {
        const auto schema =
            parse("{'$id':'https://example.com/v1/order.json','items':{'$ref':'parts/line.json'}}",
                  {{"parts/line.json", json("{'items':[{'$ref':'../money.json#/a'},{'$ref':'sku'}]}")},
                   {"https://example.com/v1/money.json", json("{'a':{'minimum':0}}")},
                   {"sku", json("{'const':7}")}})
                .value();

        QVERIFY(schema->encode("[[1,7]]", 0));
        expect_error(schema->encode("[[-1,7]]", 0), "$[0][0]");
        expect_error(schema->encode("[[1,8]]", 0), "$[0][1]");
    }
    void only_the_normalised_text_is_sorted() {
        const auto schema = parse(R"({ 'title': '\u0041', 'enum': [2, {'b': 1.50, 'a': 1}] })").value();
        QCOMPARE(schema->name(), std::string("A"));
        QCOMPARE(schema->canonical_text(false), json("{'title':'A','enum':[2,{'b':1.50,'a':1}]}"));
        QCOMPARE(schema->canonical_text(true), json("{'enum':[2,{'a':1,'b':1.50}],'title':'A'}"));
    }
    void a_record_that_violates_its_schema_is_still_decoded() {
        serde::ByteReader in(base::as_bytes("[1, 2]")), damaged(base::as_bytes("[1,"));
        serde::JsonWriter out(100);
        parse("false").value()->decode(in, out, 0);
        QCOMPARE(out.take(), std::string("[1,2]"));
        parse("true").value()->decode(damaged, out, 0);
        QVERIFY(in.ok());
        QVERIFY(!damaged.ok());
    }
    void a_pattern_with_lookahead_is_registered_but_never_assumed_to_match() {
        expect_error(parse("{'pattern':'^(?!a)'}").value()->encode("\"b\"", 0), "lookaround");
    }
    void hostile_schemas_end_with_an_error() {
        expect_error(parse("{'$ref':'#'}"), "cyclic");
        expect_error(parse("{'allOf':[{'$ref':'#'}]}").value()->encode("1", 0), "cyclic");

        std::string deep, doubling = "{'$ref':'#/$defs/0','$defs':{'60':{}";
        for (int i = 0; i < 200; ++i) deep += "{'not':";
        expect_error(parse(deep + "{}" + std::string(200, '}')), "levels deep");

        for (int i = 0; i < 60; ++i) {
            doubling += fmt::format(",'{0}':{{'allOf':[{{'$ref':'#/$defs/{1}'}},{{'$ref':'#/$defs/{1}'}}]}}",
                                    i, i + 1);
        }
        doubling += "}}";
        expect_error(parse(doubling).value()->encode("1", 0), "too complex");

        base::Rng rng(1);
        for (const char* text :
             {doubling.c_str(), "false", "{'minLength':1e30}", "{'pattern':'((a{999}){999}){999}'}"})
            expect_error(parse(text).value()->sample(rng, 0), "cannot generate a sample");
    }
};

RIPARIUM_TEST(JsonSchemaTest)
#include "json_schema_test.moc"
