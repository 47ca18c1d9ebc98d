// The JSON form of messages, and the JSON comparison that the vector tests use.

#include "base/base64.h"
#include "base/json/literals.h"
#include "kafka/wire/json.h"
#include "kafka/wire/messages/admin/quotas.h"
#include "kafka/wire/messages/fetch.h"
#include "kafka/wire/messages/metadata.h"
#include "kafka/wire/messages/produce.h"
#include "support/json.h"
#include "support/test_program.h"
#include "support/wire_json.h"

#include <limits>

namespace {

std::string difference(std::string_view expected, std::string_view actual) {
    return support::difference(*support::parse_json(expected), *support::parse_json(actual)).value_or("");
}

} // namespace

class JsonTest : public QObject {
    Q_OBJECT
private slots:
    void names_are_camel_case() {
        QCOMPARE(wire::json_name("leader_epoch"), std::string("leaderEpoch"));
        QCOMPARE(wire::json_name("k_raft_version"), std::string("kRaftVersion"));
        QCOMPARE(wire::json_name("enable_2_pc"), std::string("enable2Pc"));
        QCOMPARE(wire::json_name("topics"), std::string("topics"));
    }
    void bytes_are_padded_base64() {
        const auto text = [](std::string_view bytes) { return base::to_base64(base::as_bytes(bytes)); };
        QCOMPARE(text(""), std::string(""));
        QCOMPARE(text("f"), std::string("Zg=="));
        QCOMPARE(text("fo"), std::string("Zm8="));
        QCOMPARE(text("foo"), std::string("Zm9v"));
        QCOMPARE(text("\xfb\xff\xfe"), std::string("+//+"));
    }
    void arbitrary_bytes_in_a_string_give_valid_json() {
        wire::ProduceRequest request;
        request.transactional_id = std::string("a\"b\\c\n\0d\xff \xf0\x9f\x90\x9f", 14);
        const auto parsed = support::parse_json(wire::to_json(request, 3));
        QVERIFY(parsed);
        QCOMPARE(*parsed->object()->at("transactionalId").text(),
                 std::string("a\"b\\c\n\0d\xef\xbf\xbd \xf0\x9f\x90\x9f", 16));
    }
    void numbers_keep_all_their_bits() {
        wire::FetchResponse response;
        auto& partition = response.responses.emplace_back().partitions.emplace_back();
        partition.high_watermark = std::numeric_limits<std::int64_t>::max();
        VERIFY_CONTAINS(wire::to_json(response, 4), "\"highWatermark\":9223372036854775807");
        QCOMPARE(base::json_number_text(0.1), std::string("0.1"));
        QCOMPARE(base::json_number_text(std::numeric_limits<double>::infinity()), std::string("\"inf\""));
    }
    void records_are_omitted_by_default() {
        wire::ProduceRequest request;
        auto& partition = request.topic_data.emplace_back().partition_data.emplace_back();
        partition.records = wire::Records::of(base::Buffer::copy_of(base::as_bytes("foo")));
        VERIFY_CONTAINS(wire::to_json(request, 9), "\"records\":\"\"");
        VERIFY_CONTAINS(wire::to_json(request, 9, wire::RecordsAs::base64), "\"records\":\"Zm9v\"");
    }
    void the_comparison_finds_every_kind_of_difference() {
        QCOMPARE(difference(R"({"a":[1,{"b":null}],"c":"x"})", R"({"c":"x","a":[1,{"b":null}]})"),
                 std::string());
        QCOMPARE(difference("1e3", "1000.0"), std::string());
        QCOMPARE(difference(R"({"a":[1,2]})", R"({"a":[1,3]})"), std::string(".a[1]: 2 expected, not 3"));

        QVERIFY(!difference("9223372036854775807", "9223372036854775806").empty());
        QVERIFY(!difference(R"({"a":1})", R"({})").empty());
        QVERIFY(!difference(R"({})", R"({"a":1})").empty());
        QVERIFY(!difference("[1]", "[1,1]").empty());
        QVERIFY(!difference("null", "0").empty());
        QVERIFY(!difference("true", "false").empty());
        QVERIFY(!difference(R"("x")", R"("y")").empty());
    }
    void invalid_json_is_rejected() {
        for (const char* text : {"", "{", "[1,]", "{\"a\"}", "tru", "\"x", "[1]2", "\"\\u12\""}) {
            QVERIFY2(!support::parse_json(text).has_value(), text);
        }
    }
    void the_error_names_a_field_that_the_version_lacks() {
        wire::MetadataRequest request;
        QCOMPARE(support::fill_from_json(request, 12, R"({"topics":[{"nam":"x"}]})"),
                 std::string("topics[0].nam: no such field in version 12"));
        QVERIFY(!support::fill_from_json(request, 3, R"({"allowAutoTopicCreation":true})").empty());
        QCOMPARE(support::fill_from_json(request, 12, R"({"topics":[{"name":"x"}]})"), std::string());
        QCOMPARE(request.topics->at(0).name, "x");
    }
    void a_number_that_does_not_fit_is_refused() {
        wire::FetchRequest request;
        QVERIFY(!support::fill_from_json(request, 4, R"({"isolationLevel":128})").empty());
        VERIFY_EMPTY(support::fill_from_json(request, 4, R"({"isolationLevel":-128})"));
        QCOMPARE(int{request.isolation_level}, -128);
    }
};

RIPARIUM_TEST(JsonTest)
#include "json_test.moc"
