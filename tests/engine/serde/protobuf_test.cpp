// Protobuf decoding with .proto text and with descriptors as protoc compiles them. The bytes are
// hand-written.

#include "samples.h"
#include "serde/decoder.h"
#include "serde/protobuf/protobuf_schema.h"
#include "support/test_program.h"

#include <QDir>

using samples::bytes;
using serde::Decoded;
using serde::Decoder;
using serde::ProtobufSchema;

namespace {

/// An Order of samples::proto_order with one undeclared field.
std::string encoded_order() {
    return bytes("0a03"
                 "412d31" // id "A-1"
                 "1203"
                 "08e209" // total 1250
                 "1801"   // SHIPPED
                 "2207"
                 "0a03522d31"
                 "1002" // one item
                 "2a06"
                 "0a0265751001" // a tag: eu, true
                 "3203"
                 "010204" // deltas -1, 1, 2, packed
                 "3a06"
                 "0880a0f8fa05" // placed 1 600 000 000 s
                 "4a02"
                 "ff00" // a token
                 "9206"
                 "0178");
}

/// Encodes a descriptor field as a varint or as length-delimited bytes.
std::string field(int number, std::uint8_t value) {
    return {static_cast<char>(number << 3), static_cast<char>(value)};
}
std::string field(int number, const std::string& text) {
    std::string out{static_cast<char>(number << 3 | 2)};
    std::size_t size = text.size();
    for (; size > 127; size >>= 7U) out += static_cast<char>((size & 127U) | 128U);
    return out + static_cast<char>(size) + text;
}

} // namespace

class ProtobufTest : public QObject {
    Q_OBJECT

    std::string spec(const QTemporaryDir& folder) {
        QDir(folder.path()).mkpath(QStringLiteral("shop/orders"));
        samples::write(folder, "shop/money.proto", samples::proto_money);
        return "protobuf:" + samples::write(folder, "shop/orders/order.proto", samples::proto_order);
    }

private slots:
    void fields_appear_in_declaration_order_with_defaults_filled_in() {
        const QTemporaryDir folder;
        const Decoded decoded = Decoder::from_spec(spec(folder))->decode(base::as_bytes(encoded_order()));
        QCOMPARE(decoded.text,
                 std::string(
                     "{\"id\":\"A-1\",\"total\":{\"cents\":1250},\"state\":\"SHIPPED\","
                     "\"items\":[{\"sku\":\"R-1\",\"count\":2}],\"tags\":{\"eu\":true},\"deltas\":[-1,1,2],"
                     "\"placed\":\"2020-09-13T12:26:40Z\",\"token\":\"/wA=\",\"gift\":false,\"98\":\"x\"}"));

        QCOMPARE(
            Decoder::from_spec(spec(folder))->decode({}).text,
            std::string(
                "{\"id\":\"\",\"state\":\"OPEN\",\"items\":[],\"tags\":{},\"deltas\":[],\"gift\":false}"));
    }
    void schema_registry_message_indexes_select_the_message_type() {
        const QTemporaryDir folder;
        const Decoder decoder = *Decoder::from_spec(spec(folder));
        QCOMPARE(decoder.messages(), (std::vector<std::string>{"shop.Order", "shop.Refund"}));

        const auto read = [&](const char* hex) { return decoder.decode(base::as_bytes(bytes(hex))).text; };
        QCOMPARE(read("0000000005"
                      "0202"
                      "0a0178"),
                 std::string("{\"order\":\"x\"}")); // [1]
        QCOMPARE(read("0000000005"
                      "040000"
                      "0a0178"),
                 std::string("{\"sku\":\"x\",\"count\":0}")); // [0, 0]
        VERIFY_STARTS_WITH(QByteArray::fromStdString(read("0000000005"
                                                          "00"
                                                          "0a0178")),
                           "{\"id\":\"x\"");
    }
    void a_message_may_be_chosen_by_name() {
        const QTemporaryDir folder;
        const std::string file = spec(folder);
        QCOMPARE(Decoder::from_spec(file + "#Refund")->decode(base::as_bytes(bytes("0a0178"))).text,
                 std::string("{\"order\":\"x\"}"));
        QVERIFY(Decoder::from_spec(file + "#shop.Order.Item"));
        QVERIFY(Decoder::from_spec(file + "#Missing").has_error());
    }
    void a_compiled_descriptor_set_decodes_like_the_proto_text() {
        const std::string state = field(1, std::string("State")) +
                                  field(2, field(1, std::string("OPEN")) + field(2, std::uint8_t{0})) +
                                  field(2, field(1, std::string("SHIPPED")) + field(2, std::uint8_t{1}));
        const auto member = [](const char* name, std::uint8_t number, std::uint8_t label, std::uint8_t type) {
            return field(1, std::string(name)) + field(3, number) + field(4, label) + field(5, type);
        };

        const std::string entry = field(1, std::string("TagsEntry")) + field(2, member("key", 1, 1, 9)) +
                                  field(2, member("value", 2, 1, 8)) + field(7, field(7, std::uint8_t{1}));
        const std::string message =
            field(1, std::string("Order")) + field(2, member("id", 1, 1, 9)) +
            field(2, member("state", 3, 1, 14) + field(6, std::string(".shop.State"))) +
            field(2, member("tags", 5, 3, 11) + field(6, std::string(".shop.Order.TagsEntry"))) +
            field(3, entry);
        const std::string file = field(1, field(2, std::string("shop")) + field(4, message) +
                                              field(5, state) + field(12, std::string("proto3")));

        const QTemporaryDir folder;
        const auto decoder = Decoder::from_spec("protobuf:" + samples::write(folder, "order.desc", file));
        QVERIFY(decoder);
        QCOMPARE(decoder
                     ->decode(base::as_bytes(bytes("0a0178"
                                                   "1801"
                                                   "2a050a01651001")))
                     .text,
                 std::string("{\"id\":\"x\",\"state\":\"SHIPPED\",\"tags\":{\"e\":true}}"));

        QVERIFY(ProtobufSchema::from_descriptors(base::as_bytes("no descriptor")).has_error());
    }
    void proto2_files_and_groups_are_supported() {
        const auto schema =
            ProtobufSchema::from_file("syntax = 'proto2'; option java_package = \"a\";\n"
                                      "message A { optional group Part = 1 { required int32 n = 2; }\n"
                                      "  repeated int32 old = 3 [packed = false, (x).y = {a: 1}];\n"
                                      "  extensions 100 to max; }\n"
                                      "extend A { optional int32 more = 100; }\n"
                                      "service S { rpc Get(A) returns (A) { option x = 1; } }",
                                      {});
        QVERIFY2(schema, schema ? "" : schema.error().message.c_str());
        QCOMPARE((*schema)->message_names(), (std::vector<std::string>{"A", "A.Part"}));

        const QTemporaryDir folder;
        const std::string file = samples::write(
            folder, "a.proto",
            "message A { optional group Part = 1 { required int32 n = 2; } repeated int32 old = 3; }");
        QCOMPARE(Decoder::from_spec("protobuf:" + file)
                     ->decode(base::as_bytes(bytes("0b10050c"
                                                   "1807"
                                                   "1808")))
                     .text,
                 std::string("{\"part\":{\"n\":5},\"old\":[7,8]}"));
    }
    void recursive_messages_have_a_depth_limit() {
        const QTemporaryDir folder;
        const std::string file =
            samples::write(folder, "a.proto", "message A { optional A a = 1; optional group G = 2 {} }");
        std::string nested;
        for (int i = 0; i < 60; ++i) nested = field(1, nested);
        const Decoder decoder = *Decoder::from_spec("protobuf:" + file);
        QVERIFY(decoder.decode(base::as_bytes(nested)).json);
        QCOMPARE(decoder.decode(base::as_bytes(std::string(100'000, '\x13'))).format, serde::Format::hex);
    }
};

RIPARIUM_TEST(ProtobufTest)
#include "protobuf_test.moc"
