// The building blocks of a log: sparse indexes, the leader epoch cache and the tail cache.

#include "kafka/storage/segment_index.h" // before types.h: moc cannot parse <concepts> when it meets it first

#include "kafka/storage/checkpoint_file.h"
#include "kafka/storage/epoch_cache.h"
#include "kafka/storage/tail_cache.h"

#include "base/rng.h"
#include "support/test_program.h"

using namespace storage;
using base::LeaderEpoch;
using base::Offset;

class PartsTest : public QObject {
    Q_OBJECT
private slots:
    void an_index_has_one_entry_per_interval_in_kafkas_format() {
        SegmentIndex index;
        // Batches of 60 bytes and 2 records. An entry is added after every 100 bytes.
        for (int i = 0; i < 6; ++i)
            index.add(2 * i + 1, static_cast<std::uint64_t>(60 * i), 60, 1000 + i, 100);

        const std::vector<base::Byte> offsets{0, 0, 0, 5, 0, 0, 0, 120, 0, 0, 0, 9, 0, 0, 0, 240};
        QCOMPARE(index.encode_offsets(), offsets);
        const std::vector<base::Byte> times{0, 0, 0, 0, 0, 0, 3, 0xea, 0, 0, 0, 5,   //
                                            0, 0, 0, 0, 0, 0, 3, 0xec, 0, 0, 0, 9,   //
                                            0, 0, 0, 0, 0, 0, 3, 0xed, 0, 0, 0, 11}; // the closing entry
        QCOMPARE(index.encode_times(), times);

        QCOMPARE(index.position_before(0), std::uint64_t{0});
        QCOMPARE(index.position_before(5), std::uint64_t{120});
        QCOMPARE(index.position_before(100), std::uint64_t{240});
        QCOMPARE(index.position_before_time(1002), std::uint64_t{0});
        QCOMPARE(index.position_before_time(1003), std::uint64_t{120});

        const auto decoded = SegmentIndex::decode(offsets, times, 360);
        QVERIFY(decoded);
        QCOMPARE(decoded->encode_offsets(), offsets);
        QCOMPARE(decoded->encode_times(), times);
        QCOMPARE(decoded->largest_timestamp(), 1005);

        QVERIFY(!SegmentIndex::decode(offsets, times, 200).has_value()); // Points beyond the end.
        QVERIFY(!SegmentIndex::decode(base::Bytes(offsets).first(7), times, 360).has_value());

        std::vector<base::Byte> backwards = times;
        backwards[19] = 0xea; // the second entry is no later than the first
        QVERIFY(!SegmentIndex::decode(offsets, backwards, 360).has_value());
    }

    void a_checkpoint_includes_empty_partitions() {
        const PartitionOffsets offsets{{{"orders", base::PartitionIndex(0)}, Offset(0)},
                                       {{"orders", base::PartitionIndex(1)}, Offset(7)}};
        QCOMPARE(decode_offsets(encode_offsets(offsets)), offsets);
        QVERIFY(!decode_offsets("0\n1\norders 0 -1\n"));
    }

    void an_index_search_agrees_with_a_scan() {
        base::Rng rng(3);
        SegmentIndex index;

        struct Batch {
            std::int32_t last;
            std::uint64_t position;
            std::int64_t timestamp;
        };

        std::vector<Batch> all;
        std::uint64_t position = 0;
        std::int32_t last = -1;
        for (int i = 0; i < 500; ++i) {
            last += 1 + static_cast<std::int32_t>(rng.below(5));
            const std::uint64_t size = 61 + rng.below(300);
            const auto timestamp = static_cast<std::int64_t>(rng.below(1000));

            all.push_back({last, position, timestamp});
            index.add(last, position, size, timestamp, 500);
            position += size;
        }

        for (std::int32_t offset = 0; offset <= last; ++offset) {
            const auto holds =
                std::find_if(all.begin(), all.end(), [&](const Batch& b) { return b.last >= offset; });
            QCOMPARE_LE(index.position_before(offset), holds->position);
            QCOMPARE_LT(holds->position - index.position_before(offset), 2000);
        }

        for (std::int64_t time = 0; time < 1000; ++time) {
            const auto first =
                std::find_if(all.begin(), all.end(), [&](const Batch& b) { return b.timestamp >= time; });
            if (first != all.end()) QCOMPARE_LE(index.position_before_time(time), first->position);
        }
    }

    void an_epoch_ends_where_the_next_one_begins() {
        EpochCache cache;
        QVERIFY(cache.assign(LeaderEpoch(1), Offset(0)));
        QVERIFY(cache.assign(LeaderEpoch(3), Offset(2)));

        const auto epoch_and_end = [&](std::int32_t epoch) {
            const auto found = cache.end_of(LeaderEpoch(epoch), Offset(5));
            return std::pair(found.epoch, found.end);
        };
        QCOMPARE(epoch_and_end(0), std::pair(LeaderEpoch(0), Offset(0)));
        QCOMPARE(epoch_and_end(1), std::pair(LeaderEpoch(1), Offset(2)));
        QCOMPARE(epoch_and_end(2), std::pair(LeaderEpoch(1), Offset(2)));
        QCOMPARE(epoch_and_end(3), std::pair(LeaderEpoch(3), Offset(5)));
        QCOMPARE(epoch_and_end(4), std::pair(LeaderEpoch(-1), Offset(-1)));
    }

    void the_epoch_cache_behaves_like_kafkas() {
        EpochCache cache;
        QVERIFY(cache.assign(LeaderEpoch(2), Offset(10)));
        QVERIFY(!cache.assign(LeaderEpoch(2), Offset(12)));
        QVERIFY(cache.assign(LeaderEpoch(5), Offset(20)));
        QVERIFY(cache.assign(LeaderEpoch(7), Offset(20))); // Epoch 5 wrote nothing.
        QCOMPARE(cache.entries().size(), std::size_t{2});

        QCOMPARE(cache.epoch_of(Offset(9)), base::no_epoch);
        QCOMPARE(cache.epoch_of(Offset(19)), LeaderEpoch(2));
        QCOMPARE(cache.epoch_of(Offset(20)), LeaderEpoch(7));

        QCOMPARE(cache.end_of(LeaderEpoch(1), Offset(30)).epoch, LeaderEpoch(1));
        QCOMPARE(cache.end_of(LeaderEpoch(1), Offset(30)).end, Offset(10));
        QCOMPARE(cache.end_of(LeaderEpoch(6), Offset(30)).epoch, LeaderEpoch(2));
        QCOMPARE(cache.end_of(LeaderEpoch(6), Offset(30)).end, Offset(20));
        QCOMPARE(cache.end_of(LeaderEpoch(7), Offset(30)).end, Offset(30));
        QCOMPARE(cache.end_of(LeaderEpoch(8), Offset(30)).end, Offset(-1));
        QCOMPARE(cache.end_of(base::no_epoch, Offset(30)).end, Offset(-1));

        QCOMPARE(cache.encode(), std::string("0\n2\n2 10\n7 20\n"));
        QCOMPARE(EpochCache::decode(cache.encode())->entries(), cache.entries());

        QVERIFY(cache.truncate_from_start(Offset(15)));
        QCOMPARE(cache.entries().front().start, Offset(15));
        QVERIFY(cache.truncate_from_end(Offset(20)));
        QCOMPARE(cache.latest(), LeaderEpoch(2));

        for (const char* bad :
             {"", "0\n", "1\n0\n", "0\n2\n1 0\n", "0\n1\n1\n", "0\n2\n2 0\n1 5\n", "0\n1\nx 0\n"})
            QVERIFY2(!EpochCache::decode(bad).has_value(), bad);
    }

    void the_tail_cache_evicts_the_oldest_batch_of_all_logs() {
        auto cache = std::make_shared<TailCache>(10 * (5000 + 128), 1U << 20U);
        TailCache::Lane a(cache);
        TailCache::Lane b(cache);
        const auto batch = base::Buffer::of(std::vector<base::Byte>(5000));

        for (int i = 0; i < 5; ++i) a.add(Offset(i), Offset(i + 1), batch);
        for (int i = 0; i < 8; ++i) b.add(Offset(i), Offset(i + 1), batch);
        QVERIFY(!a.holds(Offset(2)));
        QVERIFY(a.holds(Offset(3)));
        QVERIFY(b.holds(Offset(0)));

        base::Buffers out;
        QCOMPARE(b.read(Offset(2), Offset(6), 12000, false, out), Offset(4));
        QCOMPARE(out.size(), std::size_t{2});

        b.clear();
        QCOMPARE_LE(cache->bytes(), 2 * (5000 + 128));

        for (int i = 5; i < 100000; ++i) a.add(Offset(i), Offset(i + 1), batch);
        QVERIFY(a.holds(Offset(99999)));
        QCOMPARE_LE(cache->bytes(), 10 * (5000 + 128));
    }

    void a_repeatedly_cleared_lane_does_not_evict_other_lanes() {
        auto cache = std::make_shared<TailCache>(10 * (5000 + 128), 1U << 20U);
        TailCache::Lane oldest(cache);
        TailCache::Lane cleared(cache);
        const auto batch = base::Buffer::of(std::vector<base::Byte>(5000));
        oldest.add(Offset(0), Offset(1), batch);

        for (int i = 0; i < 3000; ++i) {
            cleared.add(Offset(i), Offset(i + 1), batch);
            cleared.clear();
        }
        QVERIFY(oldest.holds(Offset(0)));

        for (int i = 1; i < 100; ++i) oldest.add(Offset(i), Offset(i + 1), batch);
        QVERIFY(oldest.holds(Offset(99)));
        QCOMPARE_LE(cache->bytes(), 10 * (5000 + 128));
    }

    void a_lane_is_limited_in_size_and_stays_contiguous() {
        auto cache = std::make_shared<TailCache>(1U << 20U, 3 * (5000 + 128));
        const auto batch = base::Buffer::of(std::vector<base::Byte>(5000));
        const auto large = base::Buffer::of(std::vector<base::Byte>(100000));
        auto a = std::make_unique<TailCache::Lane>(cache);

        for (int i = 0; i < 5; ++i) a->add(Offset(i), Offset(i + 1), batch);
        QVERIFY(!a->holds(Offset(1)));
        QVERIFY(a->holds(Offset(2)));

        a->add(Offset(5), Offset(6), large);
        QVERIFY(!a->holds(Offset(4)));

        a->add(Offset(6), Offset(7), batch);
        QVERIFY(a->holds(Offset(6)));

        a.reset();
        QCOMPARE(cache->bytes(), std::size_t{0});
    }
};

RIPARIUM_TEST(PartsTest)
#include "parts_test.moc"
