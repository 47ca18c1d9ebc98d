#include "kafka/records/builder.h"
#include "kafka/remote_storage/chunk_index.h"
#include "kafka/remote_storage/segment_reader.h"
#include "kafka/tiering/segment_metadata.h"
#include "support/memory_store.h"
#include "support/test_program.h"

namespace segments_test {

using namespace remote_storage;
using base::Offset;
using kafka::ErrorCode;
using Object = std::vector<base::Byte>;

/// Timestamps are out of order, and each occurs several times.
std::int64_t timestamp_of(std::int64_t offset) {
    return 1000 + offset * 7 % 13 + offset / 20;
}

/// Offsets 100 to 199 in 50 batches of equal size, which form several chunks.
struct Segment {
    explicit Segment(base::Byte filler = 'a') {
        const Object value(2000, filler);
        for (std::int64_t offset = 100; offset < 200; offset += 2) {
            records::BatchOptions options;
            options.base_offset = offset;
            options.partition_leader_epoch = offset < 150 ? 3 : 4;
            records::BatchBuilder builder(options);
            for (const std::int64_t at : {offset, offset + 1})
                builder.add(timestamp_of(at), std::nullopt, value);

            const base::Buffer batch = std::move(builder).build();
            batch_size = batch.size();
            log.insert(log.end(), batch.data(), batch.data() + batch_size);
        }

        metadata.partition.topic = "orders";
        metadata.start_offset = Offset(100);
        metadata.end_offset = Offset(199);

        source.path = "local.log";
        source.producer_snapshot = {1, 2, 3};
    }
    base::Result<> copy() {
        metadata.size = static_cast<std::int32_t>(log.size());
        source.log = memory_source(log);
        const auto custom = copy_segment(*store, metadata, source, {});
        if (!custom) return custom.error();
        metadata.custom_metadata = *custom;
        return {};
    }
    void replace(const std::string& key, const Object& object) {
        store->put(key, memory_source(object), {}).value();
    }
    /// Reads to the end or to an error, which must name the log and follow only correct bytes.
    ErrorCode read_all() {
        Object got;
        for (Offset at(100); at <= metadata.end_offset;) {
            const auto read = reader.read(metadata, at, 100'000, {});
            if (!read) {
                const bool named = read.error().detail.find(object_key(metadata)) != std::string::npos;
                return named && std::equal(got.begin(), got.end(), log.begin()) ? read.error().code
                                                                                : ErrorCode::invalid_record;
            }

            got.insert(got.end(), read->data.data(), read->data.data() + read->data.size());
            at = read->next_offset;
        }

        return got == log ? ErrorCode::none : ErrorCode::invalid_record;
    }

    Object log;
    std::size_t batch_size = 0;
    tiering::SegmentMetadata metadata;
    SegmentSource source;
    std::shared_ptr<test::MemoryStore> store = std::make_shared<test::MemoryStore>();
    SegmentReader reader{store};
};

class SegmentsTest : public QObject {
    Q_OBJECT
private slots:
    void keys_parse_back_and_stay_inside_the_store() {
        const auto id = base::Uuid::parse("A-b_-0-1AAAAAAAAAAAA-A").value();
        for (const SegmentPart part : segment_parts) {
            const ObjectName name{"my.topic-1", 12, id, Offset(34), id, part};
            QCOMPARE(parse_object_key(object_key(name)), name);
        }

        const std::string key = object_key(ObjectName{"../x", 0, id, Offset(34), id});
        QCOMPARE(key, ".._x-0-" + id.text() + "/00000000000000000034-" + id.text() + ".log");
        for (std::size_t size = 0; size < key.size(); ++size) QVERIFY(!parse_object_key(key.substr(0, size)));
        QVERIFY(!parse_object_key("other/" + key));
        QCOMPARE_LE(partition_prefix(std::string(249, 't'), INT32_MAX, id).size(), 256);
    }

    void a_read_starts_at_the_batch_with_the_offset_or_after_the_position() {
        Segment s;
        QVERIFY(s.copy());
        QCOMPARE(s.read_all(), ErrorCode::none);

        for (std::size_t batch = 0; batch < 50; ++batch) {
            const Offset last(101 + 2 * static_cast<std::int64_t>(batch));
            const auto read = s.reader.read(s.metadata, last, 1, {}).value();
            QCOMPARE(read.position, batch * s.batch_size);
            QCOMPARE(read.data.size(), s.batch_size);
            QCOMPARE(read.next_offset, last + 1);

            const auto next = s.reader.read_at(s.metadata, read.position + 1, 1, {}).value();
            QCOMPARE(next.position, read.position + s.batch_size);
            QCOMPARE(next.data.empty(), batch == 49);
        }
    }

    void gaps_from_earlier_compaction_are_copied_and_skipped() {
        Segment s;
        const auto size = static_cast<std::ptrdiff_t>(s.batch_size);
        s.log.erase(s.log.begin() + size, s.log.begin() + 2 * size);
        QVERIFY(s.copy());
        QCOMPARE(s.reader.read(s.metadata, Offset(102), 1, {}).value().next_offset, Offset(106));
    }

    void a_damaged_log_object_gives_an_error_that_names_it() {
        Segment s;
        QVERIFY(s.copy());
        const std::string key = object_key(s.metadata);

        for (std::size_t at = 0; at < records::header_size + 10; ++at) {
            Object flipped = s.log;
            flipped[20 * s.batch_size + at] ^= 1U;
            s.replace(key, flipped);
            QCOMPARE(s.read_all(), ErrorCode::corrupt_message);
        }

        const Object truncated(s.log.data(), s.log.data() + 49 * s.batch_size);
        for (const Object& object : {Segment('b').log, truncated, Object()}) {
            s.replace(key, object);
            QCOMPARE(s.read_all(), ErrorCode::corrupt_message);
        }

        QVERIFY(delete_segment(*s.store, s.metadata, {}));
        VERIFY_EMPTY(s.store->list("", {}).value());
        QCOMPARE(s.read_all(), ErrorCode::resource_not_found);
    }

    void a_corrupt_local_segment_is_not_copied() {
        for (const std::size_t batch : {0U, 20U, 49U}) {
            for (const std::size_t at : {7U, 8U, 11U, 16U, 30U, 500U}) {
                Segment s;
                s.log[batch * s.batch_size + at] ^= 1U;
                QCOMPARE(s.copy().error().code, ErrorCode::corrupt_message);
            }
        }

        Segment s;
        s.log.resize(49 * s.batch_size);
        VERIFY_CONTAINS(s.copy().error().detail, "local.log");
    }

    void the_chunk_index_does_not_depend_on_how_the_log_arrives() {
        Segment s;
        QVERIFY(s.copy());
        ChunkIndexBuilder builder(Offset(100));
        for (const base::Byte& byte : s.log) builder.add({&byte, 1});
        QCOMPARE(builder.finish(Offset(199)),
                 fetch_index(*s.store, s.metadata, SegmentPart::checksums, {}).value());
    }

    void an_index_must_match_the_metadata() {
        Segment s;
        QVERIFY(s.copy());

        const auto fetch = [&] {
            return fetch_index(*s.store, s.metadata, SegmentPart::producer_snapshot, {});
        };
        QCOMPARE(fetch().value(), s.source.producer_snapshot);
        for (const Object& object : {Object{1, 2, 4}, Object{1, 2}}) {
            s.replace(object_key(s.metadata, SegmentPart::producer_snapshot), object);
            QCOMPARE(fetch().error().code, ErrorCode::corrupt_message);
        }

        s.metadata.end_offset += 1;
        QCOMPARE(s.reader.read(s.metadata, Offset(200), 1, {}).error().code, ErrorCode::corrupt_message);

        std::fill(s.metadata.custom_metadata->begin() + 1, s.metadata.custom_metadata->end(), 0xff);
        QCOMPARE(fetch().error().code, ErrorCode::corrupt_message);

        s.metadata.custom_metadata.reset();
        QCOMPARE(fetch().error().code, ErrorCode::corrupt_message);
    }

    void the_index_cache_is_bounded() {
        Segment s;
        QVERIFY(s.copy());

        const auto first = s.metadata;
        s.metadata.id.bytes[0] = 1;
        QVERIFY(s.copy());

        SegmentReader small(s.store, 1);
        for (SegmentReader* reader : {&s.reader, &small}) {
            s.store->reads = 0;
            for (const auto& segment : {first, first, s.metadata, first})
                QVERIFY(reader->read(segment, Offset(100), 1, {}));
            QCOMPARE(s.store->reads.load(), reader == &small ? 7 : 6);
        }
    }

    void aborts_are_collected_until_the_range_is_stable() {
        Segment s;

        storage::TransactionIndex index;
        index.add({base::ProducerId(1), Offset(60), Offset(110), Offset(40)});
        index.add({base::ProducerId(2), Offset(40), Offset(150), Offset(151)});
        s.source.transaction_index = index.encode(Offset(100), Offset(200));
        QVERIFY(s.copy());

        std::vector<storage::AbortedTransaction> found;
        QVERIFY(!s.reader.collect_aborted(s.metadata, Offset(0), Offset(50), Offset(150), found, {}).value());
        VERIFY_EMPTY(found);

        QVERIFY(s.reader.collect_aborted(s.metadata, Offset(0), Offset(50), Offset(200), found, {}).value());
        QCOMPARE(found, std::vector{index.entries()[1]});
    }

    void searches_by_time_agree_with_a_linear_scan() {
        Segment s;
        QVERIFY(s.copy());

        for (std::int64_t from = 100; from < 200; from += 7) {
            for (std::int64_t upto = from + 1; upto <= 200; upto += 11) {
                const std::int64_t time = 1005 + upto % 19;
                std::int64_t first = -1;
                for (std::int64_t at = from; at < upto; ++at) {
                    if (first < 0 && timestamp_of(at) >= time) first = at;
                }

                const auto found =
                    s.reader.find_by_timestamp(s.metadata, time, Offset(from), Offset(upto), {});
                QCOMPARE(found.value().value_or(storage::TimestampOffset()).offset.value, first);
                if (first >= 0) QCOMPARE(found.value()->leader_epoch.value, first < 150 ? 3 : 4);
            }
        }
    }
};

RIPARIUM_TEST(SegmentsTest)

} // namespace segments_test

#include "segments_test.moc"
