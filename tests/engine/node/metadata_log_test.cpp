// How a controller's decision is divided into batches of the metadata log.
#include "kafka/metadata/record_versions.h"
#include "kafka/node/metadata_log.h"
#include "kafka/records/batch.h"
#include "support/test_program.h"

using kafka::ErrorCode;
using node::Batching;

namespace {

base::Result<base::Buffers> encode_configs(std::size_t count, std::size_t value_bytes, Batching batching) {
    metadata::ConfigRecord record;
    record.name = "key";
    record.value = std::string(value_bytes, 'x');
    const base::ManualClock clock;
    return node::MetadataLog(clock).encode({count, metadata::versioned(std::move(record))}, batching);
}

} // namespace

class MetadataLogTest : public QObject {
    Q_OBJECT
private slots:
    void a_large_decision_is_split_into_batches_that_can_be_fetched() {
        const auto batches = encode_configs(700, 30'000, Batching::split);
        QCOMPARE(batches->size(), std::size_t{3});
        std::int32_t count = 0;
        for (const base::Buffer& batch : *batches) {
            QCOMPARE_LE(batch.size(), node::max_metadata_batch_bytes);
            count += records::parse_header(batch.bytes())->record_count;
        }
        QCOMPARE(count, 700);
    }
    void an_atomic_decision_is_one_batch_or_an_error() {
        QCOMPARE(encode_configs(270, 30'000, Batching::atomic)->size(), std::size_t{1});
        QCOMPARE(encode_configs(290, 30'000, Batching::atomic).error().code,
                 ErrorCode::record_list_too_large);
    }
    void a_record_larger_than_a_batch_is_an_error() {
        metadata::PartitionRecord record;
        record.replicas.resize(node::max_metadata_batch_bytes / sizeof(std::int32_t));
        const base::ManualClock clock;
        const auto batches =
            node::MetadataLog(clock).encode({metadata::versioned(std::move(record))}, Batching::split);
        QCOMPARE(batches.error().code, ErrorCode::record_list_too_large);
    }
    void a_user_operation_has_at_most_ten_thousand_records() {
        QVERIFY(encode_configs(10'000, 1, Batching::user_operation));
        QCOMPARE(encode_configs(10'001, 1, Batching::user_operation).error().code,
                 ErrorCode::policy_violation);
    }
};

RIPARIUM_TEST(MetadataLogTest)
#include "metadata_log_test.moc"
