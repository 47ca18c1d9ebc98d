#include "failure_rig.h"
#include "kafka/storage/batch_scanner.h"
#include "kafka/storage/checkpoint_file.h"
#include "kafka/storage/meta_properties.h"
#include "support/test_program.h"
#include "tiered_rig.h"

using namespace test;

namespace {

/// Recomputes the CRC at `at`, which covers everything after it.
std::vector<Byte> with_crc(const std::vector<Byte>& bytes, std::size_t at) {
    return patched(bytes, at, base::crc32c(Bytes(bytes).subspan(at + 4)));
}

} // namespace

class FileFormatsTest : public QObject {
    Q_OBJECT
private slots:
    void malformed_text_checkpoints_are_rejected() {
        QVERIFY(decode_offsets("0\n1\n\nt  0 0\n"));
        QVERIFY(decode_offsets("0\n0\n"));

        for (const char* bad : {"", "0\n", "1\n0\n", "0\nx\n", "0\n1\n", "0\n0\nt 0 0\n"})
            QVERIFY2(!decode_offsets(bad) && !EpochCache::decode(bad), bad);
        for (const std::string bad : {"t 0", "t 0 0 0", "t x 0", "t 0 x", "t -1 0", "t 0 -1"})
            QVERIFY2(!decode_offsets("0\n1\n" + bad), bad.c_str());
        for (const std::string bad : {"0", "0 0 0", "x 0", "0 x", "-1 0", "0 -1"})
            QVERIFY2(!EpochCache::decode("0\n1\n" + bad), bad.c_str());
        QVERIFY(!EpochCache::decode("0\n2\n1 0\n1 5\n"));
    }
    void only_a_malformed_offset_checkpoint_is_logged() {
        MemoryDisk disk;
        LoggedLines warnings;
        put_text(disk, "/bad", "0\n1\n");
        VERIFY_EMPTY(read_offsets(disk, "/missing").value());
        VERIFY_EMPTY(read_offsets(disk, "/bad").value());
        QCOMPARE(warnings.count, 1);
    }
    void identity_files_need_every_key_and_a_known_version() {
        QVERIFY(MetaProperties::decode("version=1\n \ncluster.id=c\nnode.id=1\nnode.id\ndirectory.id=\n"));
        for (const char* bad :
             {"version=0\ncluster.id=c\nnode.id=1", "version=1\nnode.id=1", "version=1\ncluster.id=c"})
            QVERIFY2(!MetaProperties::decode(bad), bad);
        const std::string id = "topic_id: AAAAAAAAAAAAAAAAAAAABw\n";
        QVERIFY(decode_partition_metadata(id + "version: 0"));
        for (const std::string& bad : {id, id + "version: 1", std::string("version: 0")})
            QVERIFY2(!decode_partition_metadata(bad), bad.c_str());
    }
    void file_and_folder_names_follow_kafkas_rules() {
        const std::string_view legal = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
        for (char c = 1; c < 127; ++c) {
            QCOMPARE(TopicPartition::parse(std::string{'t', c} + "-10").has_value(),
                     legal.find(c) != legal.npos);
        }
        for (const std::size_t length : {0U, 249U, 250U})
            QCOMPARE(TopicPartition::parse(std::string(length, 't') + "-0").has_value(), length == 249);

        QVERIFY(!TopicPartition::parse("t-1x"));
        QVERIFY(!TopicPartition::parse("t-2147483648"));
        for (const char* bad : {"0000000000000000000x.log", "-0000000000000000001.log",
                                "000000000000000000001.log", "00000000000000000001.tmp"})
            QVERIFY2(!parse_offset_file_name(bad, ".log"), bad);
    }
    void batch_headers_are_checked_at_their_limits() {
        QVERIFY(well_formed({.base_offset = INT64_MAX - 1, .batch_length = 49}));
        for (const auto& bad : {records::BatchHeader{INT64_MAX, 49},
                                {-1, 49},
                                {0, 48},
                                {.batch_length = 49, .magic = 1},
                                {.batch_length = 49, .last_offset_delta = -1},
                                {.batch_length = 49, .record_count = -1}})
            QVERIFY(!well_formed(bad));
    }
    void the_scanner_tells_a_short_file_from_a_read_error() {
        LogFixture rig;
        QVERIFY(append(*rig.open(), batch_of(1, "x", 0)));
        const auto file = *rig.disk.open(rig.segment(0), OpenMode::read_write);

        QCOMPARE(BatchScanner(file, 0, 68, BatchScanner::Read::headers).next().value(),
                 BatchScanner::Step::torn);
        QVERIFY(file->truncate(68));
        QCOMPARE(BatchScanner(file, 0, 69, BatchScanner::Read::batches).next().value(),
                 BatchScanner::Step::torn);

        rig.disk.fail_operation(2);
        QVERIFY(!BatchScanner(file, 0, 69, BatchScanner::Read::batches).next());
    }
    void a_malformed_transaction_index_adds_nothing() {
        TransactionIndex written, loaded;
        written.add({base::ProducerId(7), Offset(0), Offset(3), Offset(2)});
        written.add({base::ProducerId(8), Offset(2), Offset(5), Offset(6)});
        const auto file = written.encode(Offset(0), Offset(6));

        QVERIFY(!loaded.load(Bytes(file).first(67)));
        // The second entry's version, its first offset twice, and its last offset.
        for (const auto& [at, value] : {std::pair(34U, -1), {44U, -1}, {48U, 6}, {56U, 3}})
            QVERIFY(!loaded.load(patched(file, at, value)));

        QVERIFY(loaded.load(file));
        QVERIFY(!loaded.load(file));
        QCOMPARE(loaded.entries(), written.entries());
        QCOMPARE(loaded.overlapping(Offset(0), Offset(2)).size(), 1U);

        TransactionIndex nested;
        nested.add({base::ProducerId(7), Offset(2), Offset(3), Offset(0)});
        VERIFY_EMPTY(nested.overlapping(Offset(0), Offset(2)));
        QVERIFY(TransactionIndex().load(patched(file, 48, 5)));
    }
    void index_entries_must_increase_and_lie_inside_the_segment() {
        SegmentIndex index;
        for (int i = 0; i < 4; ++i) index.add(i, 100U * static_cast<unsigned>(i), 100, std::min(i, 2), 0);

        QCOMPARE(index.last_before(200, 3), 200U);
        QCOMPARE(index.last_before(199, 3), 100U);
        QCOMPARE(index.last_before(200, 2), 100U);
        QVERIFY(!index.last_before(99, 3));
        QCOMPARE(index.relative_offset_of_largest(), 2);

        const auto offsets = index.encode_offsets(), times = index.encode_times();
        QVERIFY(SegmentIndex::decode(offsets, times, 301));
        QVERIFY(!SegmentIndex::decode(offsets, times, 300));
        QVERIFY(!SegmentIndex::decode(Bytes(offsets).first(23), times, 400));
        QVERIFY(!SegmentIndex::decode(offsets, Bytes(times).first(23), 400));

        for (const auto& bad : {patched(offsets, 8, 1), patched(offsets, 12, 100)})
            QVERIFY(!SegmentIndex::decode(bad, times, 400));
        for (const auto& bad : {patched(times, 16, 1), patched(times, 20, 0)})
            QVERIFY(!SegmentIndex::decode(offsets, bad, 400));
        QVERIFY(SegmentIndex::decode(offsets, patched(times, 20, 1), 400));
        QVERIFY(SegmentIndex::decode({}, {}, 0));
    }
    void a_tier_checkpoint_is_validated_beyond_its_crc() {
        const auto file = TierCheckpoint{Offset(5), Offset(5), {}, {}}.encode();
        QVERIFY(TierCheckpoint::decode(file));
        QVERIFY(!TierCheckpoint::decode(patched(file, 18, 6)));
        // The version, the log start offset, the local start offset, the size of the epochs and their text.
        for (const auto& [at, value] :
             {std::pair(4U, 1 << 16), {6U, -1}, {18U, 4}, {22U, INT32_MAX}, {26U, 0}})
            QVERIFY(!TierCheckpoint::decode(with_crc(patched(file, at, value), 0)));
    }
    void a_producer_snapshot_is_validated_beyond_its_crc() {
        const auto file = TieredLog::producers_at(1);
        const auto decoded = [&](std::size_t at, auto value) {
            return ProducerState::decode_snapshot(with_crc(patched(file, at, value), 2), 0);
        };

        for (const int count : {-1, 0, 1, 2}) QCOMPARE(decoded(6, count).has_value(), count == 1);
        // A producer without a last sequence or a last offset has only a marker.
        for (const std::size_t at : {20U, 24U})
            VERIFY_EMPTY(*decoded(at, -1).value().find(base::ProducerId(7)));
        QCOMPARE(decoded(48, std::int64_t{0}).value().first_unstable_offset(), Offset(0));
        QVERIFY(ProducerState::decode_snapshot(ProducerState().encode_snapshot(), 0));
    }
};

RIPARIUM_TEST(FileFormatsTest)
#include "file_formats_test.moc"
