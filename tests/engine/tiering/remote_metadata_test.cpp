#ifndef Q_MOC_RUN
#include "engine/tiering/tiered_partition.h"
#include "support/test_program.h"
#endif

using namespace tiering;
using namespace tiering::fixture;

class RemoteMetadataTest : public QObject {
    Q_OBJECT

    static SegmentMetadata sample() {
        return {orders,
                base::Uuid::metadata_topic(),
                Offset(100),
                Offset(199),
                2,
                5000,
                6000,
                {epoch_from(1, 100), epoch_from(4, 150)},
                4096,
                {},
                SegmentState::copy_started,
                true};
    }

private slots:
    /// The expected values come from Apache Kafka 4.3.1.
    void records_and_their_partitions_equal_kafkas() {
        const std::pair<MetadataRecord, std::string> cases[] = {
            {sample(), "010000076f7264657273f1f2f3f4f5f6f7f80102030405060788000000030000000000000000000000000"
                       "00000000100000000000000006400000000000000c7000000020000000000001388000000000000177003"
                       "000000010000000000000064000000000400000000000000960000001000000001000101"},
            {SegmentUpdate{orders, sample().id, 2, 7000, std::vector<base::Byte>{1, 2, 3},
                           SegmentState::copy_finished},
             "010100076f7264657273f1f2f3f4f5f6f7f801020304050607880000000300000000000000000000000000000000010"
             "0000000020000000000001b58040102030100"},
            {PartitionDelete{orders, 2, 8000, PartitionDeleteState::started},
             "010200076f7264657273f1f2f3f4f5f6f7f801020304050607880000000300000000020000000000001f400100"}};

        for (const auto& [record, hex] : cases) {
            const auto bytes = encode(record);
            QCOMPARE(QByteArray::fromStdString(std::string(base::as_text(bytes))).toHex().toStdString(), hex);
            QCOMPARE(decode(bytes).value(), record);
            for (std::size_t size = 0; size < bytes.size(); ++size) QVERIFY(!decode({bytes.data(), size}));
        }

        std::int32_t partition = 0;
        for (const int expected : {33, 12, 5, 26, 20, 31})
            QCOMPARE(metadata_partition({orders.topic_id, partition++, "x"}, 50), expected);
    }

    void impossible_values_are_rejected() {
        std::vector<SegmentMetadata> bad;
        const auto next = [&]() -> SegmentMetadata& { return bad.emplace_back(sample()); };

        for (const char* name : {"", "..", "../orders", "/etc"}) next().partition.topic = name;
        next().partition.partition = -1;
        next().start_offset = Offset(-1);
        next().end_offset = Offset(99);
        next().end_offset = Offset(INT64_MAX);
        next().leader_epochs.clear();
        next().leader_epochs.push_back(epoch_from(2, 160));
        next().size = -1;
        next().custom_metadata.emplace(129);
        next().state = static_cast<SegmentState>(4);

        for (const SegmentMetadata& segment : bad) QVERIFY(!decode(encode(segment)));
    }

    void an_id_gives_its_origin_only_for_its_partition() {
        SegmentMetadata segment = sample();
        QCOMPARE(origin_of(segment), SegmentOrigin());
        const SegmentOrigin origin{LeaderEpoch(INT32_MAX), Offset(5'000'000'000)};
        segment.id = make_segment_id(orders, origin, 7);
        QCOMPARE(origin_of(segment), origin);
        ++segment.partition.partition;
        QCOMPARE(origin_of(segment), SegmentOrigin());
    }

    void misplaced_and_outdated_records_change_nothing() {
        TieredPartition p({0, 30});
        const SegmentMetadata segment = p.copied(0, 10, 2);

        QVERIFY(!p.cache.apply(segment));
        QVERIFY(!p.cache.apply(update_of(segment, SegmentState::copy_started)));
        QVERIFY(!p.cache.apply(update_of(segment, SegmentState::delete_finished)));
        QVERIFY(!p.cache.apply(PartitionDelete{orders, 1, 0, PartitionDeleteState::finished}));
        QVERIFY(!p.cache.apply(p.uploaded(10, 20, 1)));

        const auto deletion = encode(update_of(segment, SegmentState::delete_started));
        QVERIFY(!p.cache.apply(deletion, 25, 50));
        QCOMPARE(p.log().size(), 100);

        QVERIFY(p.cache.apply(deletion, 26, 50));
        QVERIFY(!p.cache.apply(update_of(segment, SegmentState::copy_finished)));
        QCOMPARE(p.log().size(), 0);
    }

    void a_full_cache_pauses_copies_and_keeps_unknown_objects() {
        TieredPartition p({0, 10, 20, 30});
        p.cache = MetadataCache(1);
        p.copied(0, 10);
        QVERIFY(!p.cache.apply(p.uploaded(10, 20)));
        QCOMPARE(p.run(), "");
    }

    void the_view_counts_overlaps_once_and_stops_at_a_gap() {
        TieredPartition p({0, 60});
        p.copied(0, 20);
        p.copied(15, 30);
        p.copied(40, 50);

        QCOMPARE(p.refreshed().size(), 400);
        QCOMPARE(p.view.deletable_below(), Offset(30));
        QCOMPARE(p.view.highest_offset(), Offset(49));
        QVERIFY(!p.view.find(Offset(30)));
        QVERIFY(!p.view.gap(Offset(30)));
        QCOMPARE(p.view.gap(Offset(50)).value().end, Offset(40));

        const SegmentMetadata filler = p.copied(25, 45);
        QCOMPARE(p.refreshed().deletable_below(), Offset(50));

        QVERIFY(p.cache.apply(update_of(filler, SegmentState::delete_started)));
        QCOMPARE(p.refreshed().deletable_below(), Offset(30));
    }

    void the_view_follows_appends_and_truncation() {
        TieredPartition p({0, 5});
        p.state.lineage.epochs.pop_back();
        p.copied(0, 20);
        QCOMPARE(p.refreshed().deletable_below(), Offset(5));

        p.state.lineage.log_end = Offset(30);
        QCOMPARE(p.refreshed().deletable_below(), Offset(20));

        p.state.lineage.epochs.push_back(epoch_from(1, 12));
        QCOMPARE(p.refreshed().deletable_below(), Offset(12));
        QVERIFY(p.log().find(LeaderEpoch(0), Offset(19)));
        QVERIFY(!p.log().find(LeaderEpoch(1), Offset(19)));
    }

    /// This would exceed the test's timeout if each refresh visited all segments.
    void a_view_of_100000_segments_is_updated_in_place() {
        TieredPartition p({0, 1'000'000});
        for (std::int64_t start = 0; start < 1'000'000; start += 10) {
            p.store.erase(p.copied(start, start + 10).id);
            p.refreshed();
        }

        QCOMPARE(p.view.find(Offset(777'777))->offsets.start, Offset(777'770));
        QCOMPARE(p.view.find_by_time(888'889, Offset(0))->offsets.start, Offset(888'880));
        QCOMPARE(p.view.find_by_time(0, Offset(25))->offsets.start, Offset(20));
        QVERIFY(!p.view.find_by_time(1'000'000, Offset(0)));

        for (int i = 0; i < 10'000; ++i) {
            p.state.lineage.log_start += 10;
            QVERIFY(p.cache.apply(update_of(*p.view.ranges().front().segment, SegmentState::delete_started)));
            p.refreshed();
        }
        QCOMPARE(p.view.size(), 9'000'000);
    }
};

RIPARIUM_TEST(RemoteMetadataTest)
#include "remote_metadata_test.moc"
