#include "kafka/wire/codec.h"
#include "kafka/wire/coordinator_json.h"
#include "kafka/wire/messages/groups/consumer_group_records.h"
#include "serde/filter.h"
#include "serde/record_draft.h"
#include "serde/record_writer.h"
#include "support/bytes.h"
#include "support/test_program.h"

#include <fstream>

class CoordinatorRecordsTest : public QObject {
    Q_OBJECT
    std::vector<serde::RecordDraft> records_; ///< Written by Apache Kafka.

    static serde::RecordFields view_of(const serde::RecordDraft& record) {
        return {.key = record.key,
                .value = record.value,
                .topic_decoder = wire::coordinator_decoder(record.topic)};
    }

    static serde::DecodedKeyValue decode(const serde::RecordDraft& record) {
        const serde::RecordFields fields = view_of(record);
        return {fields.decode(serde::RecordPart::key, {}), fields.decode(serde::RecordPart::value, {})};
    }

private slots:
    void initTestCase() {
        std::ifstream file(RIPARIUM_TEST_DATA "/coordinator_records.jsonl");
        for (std::string line; std::getline(file, line);)
            records_.push_back(serde::parse_json_record(line).value());
        QVERIFY(!records_.empty());
    }

    void kafkas_records_become_json_and_are_exported_with_their_bytes() {
        for (const serde::RecordDraft& record : records_) {
            const serde::DecodedKeyValue decoded = decode(record);
            QVERIFY(decoded.key->tree());
            QVERIFY2(!record.value || decoded.value->tree(), decoded.key->text.c_str());

            std::string line;
            serde::RecordWriter().append(line, view_of(record), decoded);
            const serde::RecordDraft imported = serde::parse_json_record(line).value();
            QCOMPARE(imported.key, record.key);
            QCOMPARE(imported.value, record.value);
        }
    }

    void a_member_without_classic_metadata_is_written_as_kafka_writes_it() {
        const auto member = std::ranges::find(records_, 5, [](const auto& it) { return it.key->at(1); });
        const std::vector<base::Byte> body(member->value->begin() + 2, member->value->end());

        wire::ConsumerGroupMemberMetadataValue value;
        QVERIFY(wire::decode(base::Buffer::copy_of(body), 0, value));
        QVERIFY(!value.classic_member_metadata);
        QCOMPARE(support::flat(wire::encode(value, 0)), body);
    }

    void a_filter_sees_their_fields() {
        for (const char* text : {"key.type == 'OffsetCommit' && key.group == 'classic' && $.offset == 2",
                                 "key.transactionalId == 'pay' && $.transactionStatus == 4"}) {
            const auto filter = std::get<serde::Filter>(serde::Filter::parse(text));
            QCOMPARE(
                std::ranges::count_if(records_, [&](const auto& it) { return filter.matches(view_of(it)); }),
                1);
        }
    }

    void unknown_and_truncated_records_are_hex_without_a_frame() {
        const auto is_plain_hex = [](const serde::RecordDraft& record) {
            const serde::Decoded value = *decode(record).value;
            return value.format == serde::Format::hex && !value.frame;
        };

        for (serde::RecordDraft record : records_) {
            if (!record.value) continue;

            serde::RecordDraft new_type = record, new_version = record;
            new_type.key->at(1) = new_version.value->at(1) = 99;
            QVERIFY(is_plain_hex(new_type));
            QVERIFY(is_plain_hex(new_version));

            while (!record.value->empty()) {
                record.value->pop_back();
                QVERIFY(is_plain_hex(record));
            }
        }
    }
};

RIPARIUM_TEST(CoordinatorRecordsTest)
#include "coordinator_records_test.moc"
