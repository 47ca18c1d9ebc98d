#include "samples.h"
#include "serde/export_checksum.h"
#include "serde/record_file.h"
#include "support/test_program.h"

using serde::Payload;
using serde::RecordDraft;
using serde::RecordFile;

#include <set>

namespace {

std::string payload_as_text(const Payload& payload) {
    return payload ? std::string(base::as_text(*payload)) : "null";
}

/// Returns "key=value;" for every record, followed by the error if there is one.
std::string read(const std::string& text, RecordFile::Kind kind, std::string_view key = {}) {
    const QTemporaryDir folder;
    RecordFile file(samples::write(folder, "records", text), kind, key);

    std::string all;
    for (;;) {
        auto next = file.next();
        if (!next) return all + next.error().detail;
        if (!*next) return file.position() == file.size() ? all : "it was not read to the end";
        all += payload_as_text((*next)->key) + '=' + payload_as_text((*next)->value) + ';';
    }
}

} // namespace

class RecordFileTest : public QObject {
    Q_OBJECT
private slots:
    void a_negative_timestamp_is_never_imported() {
        QVERIFY(serde::parse_json_record("{\"value\":1,\"timestamp\":-5}").has_error());
        QVERIFY(!serde::parse_json_record("{\"value\":1,\"timestamp\":-1}")->timestamp_ms);
        QCOMPARE(serde::parse_json_record("{\"value\":1,\"timestamp\":0}")->timestamp_ms.value(), 0);
    }

    void each_line_is_a_value() {
        QCOMPARE(read("a\r\n\nb,c", RecordFile::Kind::lines), std::string("null=a;null=;null=b,c;"));
        QCOMPARE(read("", RecordFile::Kind::lines), std::string());
    }
    void json_lines_are_records_or_values() {
        QCOMPARE(read("{\"key\":\"k\",\"value\":\"v\"}\n\n{\"id\":9007199254740993}\n",
                      RecordFile::Kind::json_lines),
                 std::string("k=v;null={\"id\":9007199254740993};"));
        QCOMPARE(read("{\"a\":1}\n{\"a\":", RecordFile::Kind::json_lines),
                 std::string("null={\"a\":1};line 2: it is not valid JSON: it ends too early"));
    }
    void a_value_with_a_field_called_value_stays_whole() {
        const char* const line = "{\"id\":5,\"value\":21.5}";
        QCOMPARE(read(line, RecordFile::Kind::json_lines), read(line, RecordFile::Kind::lines));
        const char* const two = "{\"id\":5}\n{\"value\":3}";
        QCOMPARE(read(two, RecordFile::Kind::json_lines), read(two, RecordFile::Kind::lines));
    }
    void the_key_can_be_taken_from_a_field_of_the_value() {
        QCOMPARE(read("{\"id\":7}\n{\"x\":1}\n", RecordFile::Kind::json_lines, "$.id"),
                 std::string("7={\"id\":7};null={\"x\":1};"));
        QCOMPARE(read("id,name\n7,Ana\n", RecordFile::Kind::csv, "id"),
                 std::string("7={\"id\":\"7\",\"name\":\"Ana\"};"));
    }
    void csv_fields_may_contain_quotes_commas_and_newlines() {
        QCOMPARE(read("\xef\xbb\xbfkey,value\r\na,\"1,\"\"2\"\"\r\n3\"\r\nb,\r\n", RecordFile::Kind::csv),
                 std::string("a=1,\"2\"\r\n3;b=;"));
        QCOMPARE(read("key,value\na,\"b\n", RecordFile::Kind::csv),
                 std::string("line 2: a quote is not closed"));
        QCOMPARE(read("key,value\na\n", RecordFile::Kind::csv),
                 std::string("line 2: it has 1 fields, but the header has 2"));
    }
    void a_value_column_is_an_ordinary_field_if_there_are_other_columns() {
        VERIFY_ENDS_WITH(read("sensor,value\na,21\n", RecordFile::Kind::csv),
                         "{\"sensor\":\"a\",\"value\":\"21\"};");
    }
    void exported_records_can_be_imported() {
        const auto record = serde::parse_json_record(
            R"({"partition":3,"offset":7,"timestamp":1700000000007,"keyBase64":"/w==","value":null,)"
            R"("headers":[{"key":"a","value":"b"},{"key":"c","valueBase64":"AA=="},)"
            R"({"key":"d","value":null}]})");
        QVERIFY(record);

        QCOMPARE(record->partition.value_or(-1), 3);
        QCOMPARE(record->timestamp_ms.value_or(-1), std::int64_t{1'700'000'000'007});
        QCOMPARE(*record->key, std::vector<base::Byte>{0xff});
        QVERIFY(!record->value);
        QCOMPARE(record->headers.size(), std::size_t{3});
        QCOMPARE(*record->headers[1].second, std::vector<base::Byte>{0});

        QCOMPARE(read("partition,offset,timestamp,time_utc,key,key_encoding,value,value_encoding,headers\r\n"
                      "3,7,1,x,,null,/w==,base64,\"[{\"\"key\"\":\"\"a\"\",\"\"value\"\":\"\"b\"\"}]\"\r\n",
                      RecordFile::Kind::csv),
                 std::string("null=\xff;"));
    }
    void the_checksum_of_an_export_ignores_only_formatting() {
        QCOMPARE(serde::checksum_of_json(R"({"a":[1.50,100,-0.01],"b":"/"})"),
                 serde::checksum_of_json(R"({"b": "\/", "a": [1.5, 1E+2, -1e-2]})"));

        std::set<std::string> seen;
        for (const char* json : {"1", "10", "-1", "0.1", "\"1\"", "[1,2]", "[2,1]", "[[1],2]", "[]", "{}",
                                 "null", "\"null\"", "9007199254740993", "9007199254740992"})
            QVERIFY2(seen.insert(serde::checksum_of_json(json)).second, json);
    }
    void an_edited_export_never_gives_its_old_bytes() {
        const std::string checksum = serde::export_checksum("[1]", base::as_bytes(std::string_view("old")));
        const auto json = [&](const std::string& members) {
            return read("{\"value\":\"v\",\"keyBase64\":\"b2xk\",\"keyChecksum\":\"" + checksum + '"' +
                            members + '}',
                        RecordFile::Kind::json_lines);
        };
        QCOMPARE(json(R"(,"key":[ 1 ])"), "old=v;");
        QCOMPARE(json(R"(,"key":[2])"), "[2]=v;");
        QCOMPARE(json(R"(,"key":null)"), "null=v;");
        for (const char* members :
             {"", R"(,"key":[1],"keyBase64":"bmV3")", R"(,"key":[2],"note":1)",
              R"(,"key":[1],"headers":[{"key":"h","value":"new","valueBase64":"b2xk"}])"})
            QVERIFY2(json(members).starts_with("line 1: "), members);

        const auto csv = [&](const std::string& cells) {
            return read("value,value_encoding,value_base64,value_checksum\n" + cells + ',' + checksum,
                        RecordFile::Kind::csv);
        };
        QCOMPARE(csv("[1],decoded,b2xk"), "null=old;");
        QCOMPARE(csv("[2],decoded,b2xk"), "null=[2];");
        QCOMPARE(csv("[2],decoded,"), "null=[2];");
        VERIFY_STARTS_WITH(csv("new,null,"), "line 2: ");
    }
    void an_invalid_record_is_rejected() {
        for (const char* line :
             {"", "7", "{}", "{\"value\":1,\"headers\":3}", "{\"value\":1,\"timestamp\":\"x\"}",
              "{\"value\":{\"base64\":\"!\"}}", "{\"value\":1,\"headers\":[[1,2]]}"})
            QVERIFY2(serde::parse_json_record(line).has_error(), line);
        QCOMPARE(
            payload_as_text(serde::parse_json_record("{\"value\":{\"base64\":\"AA==\",\"x\":1}}")->value),
            std::string("{\"base64\":\"AA==\",\"x\":1}"));
    }
};

RIPARIUM_TEST(RecordFileTest)
#include "record_file_test.moc"
