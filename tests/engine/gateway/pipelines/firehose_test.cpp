// The decisions of a Firehose stream: keys, settings, buffering, transformation and the spool.
#include "features/pipelines/firehose/delivery_buffer.h"
#include "features/pipelines/firehose/object_key.h"
#include "features/pipelines/firehose/spool.h"
#include "features/pipelines/firehose/transformation.h"
#include "features/pipelines/function.h"
#include "kafka/storage/disk/fault_disk.h"
#include "platform/posix_disk.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <fstream>

#ifndef Q_MOC_RUN
namespace {

using pipelines::DeliveryBuffer;
using pipelines::FirehoseRecord;
using pipelines::Output;
using BufferStep = DeliveryBuffer::Step;

constexpr base::TimestampMs firehose_noon = 1'720'094'706'789; // Thursday, 2024-07-04T12:05:06.789Z
constexpr base::Instant buffer_start{std::chrono::hours(1)};

base::Result<pipelines::DeliverySettings> firehose_settings(const std::string& members) {
    base::JsonObject destination = base::parse_object('{' + members + '}').value();
    destination.emplace("BucketARN", "arn:aws:s3:::lake");
    return pipelines::read_delivery_settings(destination);
}

std::string lambda_processor(const std::string& name = "NumberOfRetries", const std::string& value = "1") {
    return R"("ProcessingConfiguration": {"Enabled": true, "Processors": [{"Type": "Lambda", "Parameters": [
        {"ParameterName": "LambdaArn", "ParameterValue": "arn:aws:lambda:us-east-1:0:function:f"},
        {"ParameterName": ")" +
           name + R"(", "ParameterValue": ")" + value + "\"}]}]}";
}

std::string firehose_key(const std::string& members, Output output = Output::data,
                         base::TimestampMs sequence = firehose_noon, std::uint64_t seed = 0) {
    const pipelines::DeliverySettings settings = firehose_settings(members).value();
    return object_key(*settings.output(output), settings.time_zone,
                      {"orders", 2, firehose_noon, sequence, seed});
}

std::string firehose_prefix(const std::string& members, Output output = Output::data) {
    const std::string key = firehose_key(members, output);
    return key.substr(0, key.find("orders-2-"));
}

/// Returns "OFFSET=DATA " for each record that can be read now.
std::string drain_spool(pipelines::Spool& spool) {
    std::string text;
    for (std::vector<FirehoseRecord> records; !(records = spool.read().value()).empty();) {
        for (const FirehoseRecord& record : records)
            text += std::to_string(record.offset) + '=' + record.data + ' ';
    }
    return text;
}

void overwrite_spool(const std::filesystem::path& file, int position, const std::string& bytes) {
    std::fstream(file, std::ios::in | std::ios::out).seekp(position) << bytes;
}

struct SpoolFolder {
    QTemporaryDir temporary;
    std::filesystem::path root = temporary.path().toStdString(), path = root / "spool";
    platform::PosixDisk real;
    storage::FaultDisk disk{real};
};

} // namespace
#endif

class FirehoseTest : public QObject {
    Q_OBJECT
private slots:
    void a_key_has_the_default_prefix_the_version_and_the_extension() {
        const std::string key = firehose_key(R"("Prefix": "raw/", "CompressionFormat": "GZIP")");
        VERIFY_STARTS_WITH(key, "raw/2024/07/04/12/orders-2-2024-07-04-12-05-06-");
        QCOMPARE(key.substr(47 + 36), ".gz");
        VERIFY_ENDS_WITH(firehose_key(R"("CompressionFormat": "GZIP", "FileExtension": ".json")"), ".json");
    }
    void keys_of_one_second_sort_in_delivery_order() {
        for (std::uint64_t i = 1; i < 20; ++i) {
            QCOMPARE_LT(firehose_key("", Output::data, firehose_noon + std::int64_t(i) - 1, i),
                        firehose_key("", Output::data, firehose_noon + std::int64_t(i), i + 1));
        }
    }
    void prefix_expressions_are_evaluated() {
        const std::string members =
            "\"Prefix\": \"!{timestamp:'year='yy/DDD/MMM/EEEE/ww/h''a/SS}/\","
            "\"ErrorOutputPrefix\": \"!{firehose:error-output-type}/!{firehose:random-string}/\"";

        QCOMPARE(firehose_prefix(members), "year=24/186/Jul/Thursday/27/12'PM/78/");
        QCOMPARE(firehose_prefix(members, Output::errors).size(),
                 std::string("processing-failed//").size() + 11);
        QCOMPARE(firehose_prefix(R"("Prefix": "raw/")", Output::errors),
                 "raw/processing-failed/2024/07/04/12/");
        QCOMPARE(firehose_prefix(R"("CustomTimeZone": "Asia/Kolkata")"), "2024/07/04/17/");
    }
    void time_zones_follow_daylight_saving_time() {
        const auto berlin = pipelines::TimeZone::load("Europe/Berlin").value(),
                   sydney = pipelines::TimeZone::load("Australia/Sydney").value();

        // The files list transitions up to 2037 at most, so the second time needs the footer's rule.
        for (const base::TimestampMs spring : {1'711'846'800'000, 2'216'250'000'000}) {
            QCOMPARE(berlin.offset_at(spring - 1), 3600);
            QCOMPARE(berlin.offset_at(spring), 7200);
            QCOMPARE(sydney.offset_at(spring), 11 * 3600);
            QCOMPARE(sydney.offset_at(spring + 30 * 86'400'000LL), 10 * 3600);
        }

        QVERIFY(!pipelines::TimeZone::load("leapseconds"));
    }
    void invalid_settings_are_rejected_with_their_cause() {
        const std::pair<std::string, const char*> cases[] = {
            {R"("Prefix": "!{timestamp:yyyy}/")", "ErrorOutputPrefix cannot be null"},
            {R"("Prefix": "!{firehose:error-output-type}")", "Prefix cannot contain"},
            {R"("ErrorOutputPrefix": "!{timestamp:yyyy}")", "must contain"},
            {"\"Prefix\": \"!{timestamp:yyyy\"", "not closed"},
            {R"("Prefix": "!{timestamp:year}")", "letter e"},
            {R"("Prefix": "!{partitionKeyFromQuery:a}")", "dynamic partitioning"},
            {R"("Prefix": "a/!{timestamp:..}/other/")", "path segment"},
            {"\"Prefix\": \"" + std::string(510, 'p') + '"', "512"},
            {R"("BucketARN": "arn:aws:s3:::..")", "S3 bucket"},
            {R"("CustomTimeZone": "../../../etc/localtime")", "time zone"},
            {R"("DataFormatConversionConfiguration": {})", "format conversion"},
            {R"("S3BackupMode": "Enabled")", "S3BackupConfiguration"},
            {R"("ProcessingConfiguration": {"Enabled": true, "Processors": [{"Type": "Lambda", "Parameters": [
                {"ParameterName": "LambdaArn",
                 "ParameterValue": "arn:aws:lambda:r:0:x:other:function:f"}]}]})",
             "LambdaArn"},
            {lambda_processor("BufferSizeInMBs", "4"), "BufferSizeInMBs"},
            {lambda_processor("NumberOfRetries", "nan"), "NumberOfRetries"}};
        for (const auto& [members, cause] : cases) {
            const auto settings = firehose_settings(members);
            VERIFY_FAILS_WITH(settings, cause);
        }
    }
    void the_buffer_is_flushed_by_size_or_by_time() {
        pipelines::DeliverySettings settings = firehose_settings("").value();
        settings.buffer_bytes = 6;
        settings.delimiter = "\n";

        DeliveryBuffer buffer;
        buffer.add({{1, 7, 20, "a"}, {0, 3, 30, "b"}, {1, 8, 40, "c"}, {1, 9, 50, "d"}}, buffer_start);
        QCOMPARE(buffer.next_step(settings, buffer_start), BufferStep::flush);

        pipelines::Flush flush = buffer.take_flush();
        QCOMPARE(flush.content(Output::data).bytes, "b\na\nc\n");
        QCOMPARE(flush.offsets[1].last, 8);
        QCOMPARE(flush.oldest_arrival, 20);

        QCOMPARE(buffer.next_step(settings, buffer_start + std::chrono::seconds(299)), BufferStep::read);
        QCOMPARE(buffer.next_step(settings, buffer_start + std::chrono::seconds(300)), BufferStep::flush);
        QCOMPARE(buffer.take_flush().content(Output::data).bytes, "d\n");
        QVERIFY(buffer.is_empty());
    }
    void a_revoked_partition_is_neither_written_nor_committed() {
        const pipelines::DeliverySettings settings = firehose_settings("").value();
        DeliveryBuffer buffer;
        buffer.add({{0, 0, 0, "a"}, {1, 0, 0, "b"}}, buffer_start);
        buffer.next_step(settings, buffer_start);

        buffer.add({{0, 1, 0, "c"}}, buffer_start);
        buffer.drop(0);
        buffer.next_step(settings, buffer_start);

        QCOMPARE(buffer.bytes(), 1U);
        VERIFY_NOT_CONTAINS(buffer.take_flush().offsets, 0);
    }
    void an_oversized_record_goes_to_the_error_output_in_its_turn() {
        const pipelines::DeliverySettings settings = firehose_settings(lambda_processor()).value();
        DeliveryBuffer buffer;
        buffer.add({{0, 0, 0, "a"}, {0, 1, 0, std::string(5 << 20, 'x')}, {0, 2, 0, "c"}}, buffer_start);

        QCOMPARE(buffer.next_step(settings, buffer_start), BufferStep::transform);
        QCOMPARE(buffer.transformation_batch(settings).size(), 1U);

        buffer.complete_transformation(settings, {{pipelines::ProcessedRecord::Result::ok, "A"}});
        QCOMPARE(buffer.next_step(settings, buffer_start), BufferStep::flush);

        pipelines::Flush flush = buffer.take_flush();
        QCOMPARE(flush.content(Output::data).bytes, "A");
        VERIFY_CONTAINS(flush.content(Output::errors).bytes, "RecordSizeLimitExceeded");
        QCOMPARE(flush.offsets[0].last, 1);
    }
    void empty_records_cannot_overflow_an_event() {
        const pipelines::DeliverySettings settings = firehose_settings(lambda_processor()).value();
        DeliveryBuffer buffer;
        buffer.add(std::vector<FirehoseRecord>(30'000, {31'999, 1LL << 62, firehose_noon, "xy"}),
                   buffer_start);
        QCOMPARE(buffer.next_step(settings, buffer_start), BufferStep::transform);
        QCOMPARE_LT(
            transformation_event({"i", "s", "r", "cluster"}, buffer.transformation_batch(settings)).size(),
            pipelines::max_payload_bytes);
    }
    void each_record_of_a_response_has_its_own_outcome() {
        std::vector<FirehoseRecord> records;
        for (std::int64_t offset = 0; offset < 6; ++offset) records.push_back({0, offset, 0, "raw"});
        const auto event = base::parse_object(transformation_event({}, records)).value();

        const auto returned = [&](std::size_t index, const char* result, const char* data) {
            return base::JsonObject{{"recordId", event.at("records").at(index).at("recordId")},
                                    {"result", result},
                                    {"data", data}};
        };
        const base::JsonArray items{returned(1, "Dropped", ""),
                                    returned(0, "Ok", "bmV3"),
                                    returned(2, "ProcessingFailed", ""),
                                    returned(3, "Ok", "?"),
                                    returned(4, "Ok", ""),
                                    returned(4, "Ok", ""),
                                    17};

        const auto result =
            read_transformation_response(base::json_text(base::JsonObject{{"records", items}}), records, {});
        QCOMPARE(result->records[0].data, "new");
        QCOMPARE(result->records[1].result, pipelines::ProcessedRecord::Result::dropped);

        std::string errors;
        for (std::size_t i = 2; i < 6; ++i)
            errors += base::text_at(base::parse_object(result->records[i].data).value(), "errorCode") + ' ';
        QCOMPARE(errors,
                 "Lambda.ProcessingFailedStatus Lambda.JsonMappingException Lambda.DuplicatedRecordId "
                 "Lambda.MissingRecordId ");

        for (const char* garbage : {"", "null", "{}", "{\"records\": 1}", "\xFF"}) {
            QCOMPARE(read_transformation_response(garbage, records, {}).error().code,
                     "Lambda.JsonProcessingException");
        }
    }
    void the_spool_resumes_at_its_commit_after_a_power_cut() {
        SpoolFolder folder;
        {
            pipelines::Spool spool(folder.disk, folder.path);
            QVERIFY(spool.append({"a", ""}, 1));
            QVERIFY(spool.append({"c"}, 2));
        }

        QVERIFY(folder.disk.power_loss(folder.root));
        {
            pipelines::Spool spool(folder.disk, folder.path);
            QCOMPARE(drain_spool(spool), "0=a 1= 2=c ");
            spool.commit(2);
            spool.rewind();
            QCOMPARE(drain_spool(spool), "2=c ");
        }

        pipelines::Spool spool(folder.disk, folder.path);
        QCOMPARE(drain_spool(spool), "2=c ");
        QCOMPARE(spool.lag(), 1);
    }
    void a_torn_tail_loses_only_its_own_record() {
        for (const std::uintmax_t size : {3U, 17U + 3U, 17U + 18U}) {
            SpoolFolder folder;
            QVERIFY(pipelines::Spool(folder.disk, folder.path).append({"a", "torn"}, 1));
            std::filesystem::resize_file(*std::filesystem::directory_iterator(folder.path), size);
            pipelines::Spool spool(folder.real, folder.path);
            QVERIFY(spool.append({"b"}, 2));
            QCOMPARE(drain_spool(spool), size < 17 ? "0=b " : "0=a 1=b ");
        }
    }
    void a_damaged_byte_loses_only_its_record_and_is_reported() {
        const char* const expected[] = {"1=b 2=c ", "0=a 2=c ", "0=a 1=b "};
        for (int position = 0; position < 3 * 17; ++position) {
            SpoolFolder folder;
            QVERIFY(pipelines::Spool(folder.disk, folder.path).append({"a", "b", "c"}, 1));
            overwrite_spool(folder.path / std::string(20, '0'), position, "\x11");

            pipelines::Spool spool(folder.real, folder.path);
            QCOMPARE(drain_spool(spool), expected[position / 17]);
            QCOMPARE(spool.take_losses()[folder.path / std::string(20, '0')], 1);

            spool.commit(position / 17 == 2 ? 2 : 3);
            QCOMPARE(spool.lag(), 0);
        }
    }
    void damage_to_delivered_records_or_to_the_commit_skips_nothing() {
        SpoolFolder folder;
        pipelines::Spool first(folder.real, folder.path);
        QVERIFY(first.append({"a", "b", "c", "d"}, 1));
        first.commit(3);

        overwrite_spool(folder.path / std::string(20, '0'), 0, std::string(30, '\0'));
        pipelines::Spool second(folder.real, folder.path), third(folder.real, folder.path);
        QCOMPARE(drain_spool(second), "3=d ");
        VERIFY_EMPTY(second.take_losses());

        overwrite_spool(folder.path / "delivered", 0, "7");
        QCOMPARE(drain_spool(third), "2=c 3=d ");
    }
    void a_full_disk_or_spool_rejects_records_until_there_is_room() {
        SpoolFolder folder;
        pipelines::Spool spool(folder.disk, folder.path, {.total_bytes = 60, .segment_bytes = 30});
        QVERIFY(spool.append({"a"}, 1));

        folder.disk.set(folder.root, {.full = true});
        QVERIFY(!spool.append({"lost"}, 1));

        folder.disk.set(folder.root, {.sync_fails = true});
        QVERIFY(!spool.append({"lost"}, 1));

        folder.disk.heal(folder.root);
        QVERIFY(spool.append({"b", "c"}, 1));
        QVERIFY(!spool.append({"d"}, 1));
        QCOMPARE(drain_spool(spool), "0=a 1=b 2=c ");

        spool.commit(3);
        QCOMPARE(folder.real.list(folder.path)->size(), 1U);
        QVERIFY(spool.append({"d"}, 1));
        QCOMPARE(drain_spool(spool), "3=d ");
    }
};

RIPARIUM_TEST(FirehoseTest)
#include "firehose_test.moc"
