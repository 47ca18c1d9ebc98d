#include "serde/schema/schema.h"
#include "support/test_program.h"

class InferenceTest : public QObject {
    Q_OBJECT

    using Type = serde::SchemaType;
    using Values = std::vector<std::string>;

    static serde::SchemaPtr inferred(Type type, const Values& values) {
        return serde::parse_schema({type, serde::infer_schema(type, "shop.order-event", values).value(), {}})
            .value();
    }

private slots:
    void the_schema_accepts_the_values_that_it_came_from() {
        const Values cases[] = {
            {R"({"id":1,"total":2,"lines":[{"sku":"a"}]})",
             R"({"id":2,"total":2.5,"lines":[{"n":1}],"x":true})"},
            {R"({"a":null,"b":[],"c":{},"d":null})", R"({"d":[1]})"},
            {R"({"a":1})", R"({"a":"x"})", R"({"a":{"long":2}})", R"({"a":[true]})", R"({"a":null})"},
            {R"({"grid":[[1],[2.5]],"gaps":[1,null],"big":1e30})"},
            {R"({"headers":{"content-type":"a","2nd":{"é":1}}})"},
            {R"({"a":{"a":{"a":1}},"Item":{"string":{"message":1}}})"},
            {R"({"user_id":1,"userId":"a"})"},
        };
        for (const Type type : {Type::json, Type::avro, Type::protobuf}) {
            for (const Values& values : cases) {
                const auto schema = inferred(type, values);
                for (const std::string& value : values)
                    QVERIFY2(schema->encode(value, 0), (value + schema->canonical_text(false)).c_str());
            }
        }
    }
    void the_schema_is_as_strict_as_the_values_allow() {
        for (const Type type : {Type::json, Type::avro, Type::protobuf}) {
            const auto schema = inferred(type, {R"({"id":1,"note":"a"})", R"({"id":2})"});
            QCOMPARE(schema->name(),
                     std::string(type == Type::json ? "shop.order-event" : "shop.OrderEvent"));
            QVERIFY(!schema->encode(R"({"id":1.5})", 0));
            QVERIFY(!schema->encode(R"({"id":1,"note":[]})", 0));
            QCOMPARE(schema->encode("{}", 0).has_value(), type == Type::protobuf);
        }
    }
    void unsuitable_values_are_reported() {
        const auto error = [](Type type, const Values& values) {
            return QString::fromStdString(serde::infer_schema(type, "a", values).error().message);
        };
        VERIFY_CONTAINS(error(Type::avro, {}), "no records");
        VERIFY_STARTS_WITH(error(Type::json, {"1", "{"}), "record 2");
        VERIFY_CONTAINS(error(Type::protobuf, {"[]"}), "not a JSON object");
        VERIFY_CONTAINS(error(Type::avro, {std::string(99, '[') + std::string(99, ']')}), "levels");
    }
};

RIPARIUM_TEST(InferenceTest)
#include "inference_test.moc"
