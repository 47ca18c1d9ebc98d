// Every compatibility rule of JSON Schema, with each schema as the reader and as the writer.

#include "serde/schema/compatibility.h"
#include "support/test_program.h"

#include <fmt/format.h>

namespace {

/// Two schemas without their outer braces, and the rules that each violates as the reader of the other.
struct JsonSchemaPair {
    const char *first, *second, *first_reads, *second_reads;
};

constexpr JsonSchemaPair json_schema_pairs[] = {
    {"'type':'string'", "", "TYPE_CHANGED", ""},
    {"'type':'string'", "'type':'boolean'", "TYPE_CHANGED", "TYPE_CHANGED"},
    {"'type':'integer'", "'type':'number'", "TYPE_NARROWED", ""},
    {"'type':'string'", "'type':['null','string']", "TYPE_CHANGED", ""},
    {"'type':'string','connect.type':'bytes'", "'type':'number','connect.type':'bytes'", "", ""},
    {"'type':'string','title':'a','description':'b','default':'c','$id':'d'", "'type':'string'", "", ""},
    {"'pattern':'^a'", "'type':'string'", "PATTERN_ADDED", ""},
    {"'pattern':'^a'", "'pattern':'^b'", "PATTERN_CHANGED", "PATTERN_CHANGED"},
    {"'multipleOf':5", "'type':'number'", "MULTIPLE_OF_ADDED", ""},
    {"'multipleOf':0.3", "'multipleOf':0.10", "MULTIPLE_OF_EXPANDED", ""},
    {"'multipleOf':4", "'multipleOf':6", "MULTIPLE_OF_CHANGED", "MULTIPLE_OF_CHANGED"},
    {"'enum':[1]", "'enum':[2,1.0]", "ENUM_ARRAY_NARROWED", ""},
    {"'enum':[1,2]", "'enum':[2,3]", "ENUM_ARRAY_CHANGED", "ENUM_ARRAY_CHANGED"},
    {"'const':1", "'const':2", "ENUM_ARRAY_CHANGED", "ENUM_ARRAY_CHANGED"},
    {"'type':'string','enum':['a']", "'type':'string'", "TYPE_CHANGED", ""},
    {"'type':'string','enum':['a']", "'type':'string','enum':['a','b']",
     "ENUM_ARRAY_NARROWED COMBINED_TYPE_SUBSCHEMAS_CHANGED", ""},
    {"'not':{'type':'number'}", "'not':{'type':'integer'}", "NOT_TYPE_EXTENDED", ""},
    {"'oneOf':[{'const':1}]", "'oneOf':[{'const':2},{'const':1}]", "SUM_TYPE_NARROWED", ""},
    {"'anyOf':[{'const':1}]", "'anyOf':[{'const':1},{'const': 1}]", "", ""},
    {"'allOf':[{'const':1}]", "'const':1", "", ""},
    {"'allOf':[{'const':1}]", "'oneOf':[{'const':1}]", "", ""},
    {"'allOf':[{'minimum':1},{'maximum':2}]", "'allOf':[{'maximum':2}]", "PRODUCT_TYPE_EXTENDED", ""},
    {"'oneOf':[{'const':1},{'const':2}]", "'anyOf':[{'const':1},{'const':2}]", "COMBINED_TYPE_CHANGED", ""},
    {"'anyOf':[{'maximum':1},{'maximum':9}]", "'anyOf':[{'maximum':9},{'maximum':1}]", "", ""},
    {"'uniqueItems':true", "'type':'array'", "UNIQUE_ITEMS_ADDED", ""},
    {"'items':{'const':1}", "'type':'array'", "SCHEMA_ADDED", ""},
    {"'items':{'type':'integer'}", "'items':{'type':'number'}", "TYPE_NARROWED", ""},
    {"'items':[{'type':'integer'}]", "'items':[{'type':'number'}]", "TYPE_NARROWED", ""},
    {"'items':[{},{'const':1}]", "'items':[{}]", "ITEM_ADDED_TO_OPEN_CONTENT_MODEL", ""},
    {"'items':[{},{}]", "'items':[{}]", "", ""},
    {"'items':[{}],'additionalItems':false", "'items':[{},{}],'additionalItems':false",
     "ITEM_REMOVED_FROM_CLOSED_CONTENT_MODEL", ""},
    {"'items':[{}],'additionalItems':false", "'items':[{},false],'additionalItems':false", "", ""},
    {"'items':[{},false],'additionalItems':{'const':1}", "'items':[{}],'additionalItems':{'const':1}",
     "ITEM_ADDED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL TYPE_CHANGED", ""},
    {"'items':[{}],'additionalItems':{'const':1}", "'items':[{},{}],'additionalItems':{'const':1}",
     "ITEM_REMOVED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL TYPE_CHANGED", ""},
    {"'items':[{}],'additionalItems':false", "'items':[{}]", "ADDITIONAL_ITEMS_REMOVED", ""},
    {"'items':[{}],'additionalItems':{'const':1}", "'items':[{}]", "ADDITIONAL_ITEMS_NARROWED", ""},
    {"'additionalProperties':{'const':1},'unevaluatedProperties':false,'maxProperties':5",
     "'additionalProperties':{'const':1},'unevaluatedProperties':false", "MAX_PROPERTIES_ADDED", ""},
    {"'contains':{'const':1}", "'type':'array'", "CONTAINS_ADDED", ""},
    {"'contains':{'type':'integer'}", "'contains':{'type':'number'}", "TYPE_NARROWED", ""},
    {"'contains':{'const':1},'minContains':1", "'contains':{'const':1}", "", ""},
    {"'contains':{'const':1}", "'contains':{'const':1},'minContains':0", "MIN_CONTAINS_INCREASED",
     "MIN_CONTAINS_ADDED"},
    {"'additionalProperties':false", "'unevaluatedProperties':false", "ADDITIONAL_PROPERTIES_REMOVED", ""},
    {"'unevaluatedItems':false", "'type':'array'", "UNEVALUATED_ITEMS_REMOVED", ""},
    {"'unevaluatedItems':{'const':1}", "'type':'array'", "UNEVALUATED_ITEMS_NARROWED", ""},
    {"'additionalProperties':false", "'additionalProperties':true", "ADDITIONAL_PROPERTIES_REMOVED", ""},
    {"'additionalProperties':{'const':1}", "'type':'object'", "ADDITIONAL_PROPERTIES_NARROWED", ""},
    {"'additionalProperties':{'type':'integer'}", "'additionalProperties':{'type':'number'}", "TYPE_NARROWED",
     ""},
    {"'unevaluatedProperties':false", "'type':'object'", "UNEVALUATED_PROPERTIES_REMOVED", ""},
    {"'unevaluatedProperties':{'const':1}", "'type':'object'", "UNEVALUATED_PROPERTIES_NARROWED", ""},
    {"'properties':{'a':{}}", "'type':'object'", "", ""},
    {"'properties':{'a':{'const':1}}", "'type':'object'", "OPTIONAL_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL",
     ""},
    {"'properties':{'a':{'const':1}},'required':['a']", "'type':'object'",
     "REQUIRED_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL", ""},
    {"'properties':{'a':{'const':1,'default':1}},'required':['a']", "'type':'object'",
     "REQUIRED_PROPERTY_WITH_DEFAULT_ADDED_TO_OPEN_CONTENT_MODEL", ""},
    {"'additionalProperties':false", "'additionalProperties':false,'properties':{'a':{'const':1}}",
     "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL", ""},
    {"'unevaluatedProperties':false", "'unevaluatedProperties':false,'properties':{'a':{'const':1}}",
     "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL", ""},
    {"'additionalProperties':false", "'additionalProperties':false,'properties':{'a':false}", "", ""},
    {"'additionalProperties':false", "'additionalProperties':false,'properties':{'a':{}},'required':['a']",
     "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL", "REQUIRED_PROPERTY_ADDED_TO_UNOPEN_CONTENT_MODEL"},
    {"'additionalProperties':false",
     "'additionalProperties':false,'properties':{'a':{'default':1}},'required':['a']",
     "PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL", ""},
    {"'patternProperties':{'^a':{}},'properties':{'ab':{'const':1}}", "'patternProperties':{'^a':{}}",
     "PROPERTY_ADDED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL TYPE_CHANGED", ""},
    {"'additionalProperties':{'const':1}", "'additionalProperties':{'const':1},'properties':{'a':{}}",
     "PROPERTY_REMOVED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL TYPE_CHANGED", ""},
    {"'properties':{'a':{}},'required':['a']", "'properties':{'a':{}}", "REQUIRED_ATTRIBUTE_ADDED", ""},
    {"'properties':{'a':{'default':1}},'required':['a']", "'properties':{'a':{}}", "", ""},
    {"'dependentRequired':{'a':['b']}", "'type':'object'", "DEPENDENCY_ARRAY_ADDED", ""},
    {"'dependencies':{'a':['b','c']}", "'dependentRequired':{'a':['b']}", "DEPENDENCY_ARRAY_EXTENDED", ""},
    {"'dependencies':{'a':['b']}", "'dependencies':{'a':['c']}", "DEPENDENCY_ARRAY_CHANGED",
     "DEPENDENCY_ARRAY_CHANGED"},
    {"'dependentSchemas':{'a':{}}", "'type':'object'", "DEPENDENCY_SCHEMA_ADDED", ""},
    {"'dependentSchemas':{'a':false}", "'dependencies':{'a':{}}", "TYPE_CHANGED", ""},
    {"'$ref':'#/$defs/a','$defs':{'a':{'type':'integer'}}", "'type':'number'", "TYPE_NARROWED", ""},
    {"'properties':{'a':{'$ref':'#'},'b':false}", "'properties':{'a':{'$ref':'#'},'b':{}}", "TYPE_CHANGED",
     ""},
};

} // namespace

class JsonSchemaCompatibilityTest : public QObject {
    Q_OBJECT

    static serde::SchemaPtr schema(const std::string& keywords) {
        std::string text = fmt::format("{{'$schema':'https://json-schema.org/draft/2019-09/schema'{}{}}}",
                                       keywords.empty() ? "" : ",", keywords);
        std::ranges::replace(text, '\'', '"');
        return serde::parse_schema({serde::SchemaType::json, text, {}}).value();
    }
    static void expect(const std::string& reader, const std::string& writer, const std::string& expected) {
        for (const auto direction : {serde::Direction::backward, serde::Direction::forward}) {
            std::string rules;
            for (const auto& found : schema(reader)->check_reads(*schema(writer), direction))
                rules += (rules.empty() ? "" : " ") + found.rule;
            QVERIFY2(rules == expected,
                     fmt::format("{:.200} reads {:.200}: {}", reader, writer, rules).c_str());
        }
    }

private slots:
    void every_rule_holds_in_both_directions() {
        for (const JsonSchemaPair& pair : json_schema_pairs) {
            expect(pair.first, pair.second, pair.first_reads);
            expect(pair.second, pair.first, pair.second_reads);
            expect(pair.first, pair.first, "");
        }
    }
    void a_bound_may_only_be_loosened_or_removed() {
        const std::array<std::string, 3> bounds[] = {{"number", "minimum", "MINIMUM"},
                                                     {"number", "maximum", "MAXIMUM"},
                                                     {"number", "exclusiveMinimum", "EXCLUSIVE_MINIMUM"},
                                                     {"number", "exclusiveMaximum", "EXCLUSIVE_MAXIMUM"},
                                                     {"string", "minLength", "MIN_LENGTH"},
                                                     {"string", "maxLength", "MAX_LENGTH"},
                                                     {"array", "minItems", "MIN_ITEMS"},
                                                     {"array", "maxItems", "MAX_ITEMS"},
                                                     {"array", "minContains", "MIN_CONTAINS"},
                                                     {"array", "maxContains", "MAX_CONTAINS"},
                                                     {"object", "minProperties", "MIN_PROPERTIES"},
                                                     {"object", "maxProperties", "MAX_PROPERTIES"}};

        for (const auto& [type, keyword, rule] : bounds) {
            const std::string none = fmt::format("'type':'{}'", type);
            const std::string low = fmt::format("{},'{}':9", none, keyword), high = low + "0";
            const bool upper = rule.find("MAX") != std::string::npos;

            expect(low, none, rule + "_ADDED");
            expect(none, low, "");
            expect(low, high, upper ? rule + "_DECREASED" : "");
            expect(high, low, upper ? "" : rule + "_INCREASED");
        }
    }
    void the_message_explains_an_open_object_for_each_direction() {
        const auto without = schema("'items':{'type':'object'}");
        const auto with = schema("'items':{'properties':{'note':{'type':'string'}}}");

        const auto message = [](const serde::Schema& proposed, const serde::Schema& earlier) {
            return QString::fromStdString(
                check_compatibility(serde::CompatibilityLevel::full, proposed, earlier, 3).at(0));
        };

        VERIFY_CONTAINS(message(*with, *without), "version 3 at #/items/properties/note");
        VERIFY_CONTAINS(message(*with, *without), "The old schema is open");
        VERIFY_CONTAINS(message(*without, *with), "The new schema is open");
        VERIFY_CONTAINS(message(*without, *with), "Keep the property");
    }
    void a_verdict_that_relied_on_a_failed_recursion_is_not_reused() {
        const auto definitions = [](const char* type) {
            return fmt::format(
                ",'$defs':{{'list':{{'items':{{'$ref':'#/$defs/node'}}}},"
                "'node':{{'properties':{{'a':{{'$ref':'#/$defs/list'}},'b':{{'type':'{}'}}}}}}}}",
                type);
        };
        expect("'items':[{'anyOf':[{'$ref':'#/$defs/node'},{}]},{'$ref':'#/$defs/list'}]" +
                   definitions("integer"),
               "'items':[{'$ref':'#/$defs/node'},{'$ref':'#/$defs/list'}]" + definitions("number"),
               "TYPE_NARROWED");
    }
    void exponential_references_are_compared_once_and_endless_ones_are_refused() {
        const auto chain = [](int length, const char* type) {
            std::string text = "'$ref':'#/$defs/0','$defs':{";
            for (int i = 0; i < length; ++i) {
                text += fmt::format("'{0}':{{'items':[{{'$ref':'#/$defs/{1}'}},{{'$ref':'#/$defs/{1}'}}]}},",
                                    i, i + 1);
            }
            return text + fmt::format("'{}':{{'type':'{}'}}}}", length, type);
        };

        expect(chain(80, "number"), chain(80, "integer"), "");
        expect(chain(80, "integer"), chain(80, "number"), "TYPE_NARROWED");
        expect(chain(700, "number"), chain(700, "integer"), "SCHEMA_TOO_COMPLEX");
    }
};

RIPARIUM_TEST(JsonSchemaCompatibilityTest)
#include "json_schema_compatibility_test.moc"
