#include "kafka/broker/replication/remote_producer_state.h"

#include "engine/storage/log_rig.h"
#include "kafka/remote_storage/segment_objects.h"
#include "kafka/storage/tiered/log_tiering.h"
#include "support/memory_store.h"
#include "support/test_program.h"

namespace {

/// A log whose first three segments, of three batches each, are in a remote store.
struct CopiedLog : test::LogFixture {
    std::shared_ptr<test::MemoryStore> store = std::make_shared<test::MemoryStore>();
    tiering::RemoteLog remote;
    std::vector<std::vector<base::Byte>> snapshots; ///< The producer state at each offset.

    CopiedLog() {
        config.segment_bytes = 240;
        const auto log = open();

        for (int offset = 0; offset < 10; ++offset) {
            snapshots.push_back(log->producers().encode_snapshot());

            records::BatchOptions options;
            options.transactional = true;
            options.producer_id = offset;
            options.producer_epoch = 0;
            options.base_sequence = 0;
            (void)test::append(*log, offset == 4 ? records::build_marker({false, 4}, 1, 0, 1000)
                                                 : test::batch_of(1, "x", 1000, options));
        }

        const auto closed = log->tiering().closed_segments(base::Offset(0));
        for (const auto& segment : *closed)
            copy(segment, *(*log->tiering().upload_job(segment.base_offset))());
    }
    void copy(const storage::ClosedSegment& closed, const storage::SegmentUpload& upload) {
        base::Rng rng(static_cast<std::uint64_t>(closed.next_offset.value));
        const tiering::SegmentMetadata segment{.partition = {base::Uuid::metadata_topic(), 0, "orders"},
                                               .id = base::Uuid::random(rng),
                                               .start_offset = closed.base_offset,
                                               .end_offset = closed.next_offset - 1,
                                               .leader_epochs = {{base::LeaderEpoch(0), closed.base_offset}},
                                               .size = static_cast<std::int32_t>(closed.size),
                                               .txn_index_empty = true};

        const auto custom = remote_storage::copy_segment(
            *store, segment,
            {.log = {upload.size, upload.read}, .producer_snapshot = upload.producer_snapshot}, {});
        QVERIFY(custom);

        QVERIFY(remote.add(segment));
        QVERIFY(remote.update({.id = segment.id, .custom_metadata = *custom}));
    }
    base::Result<std::vector<base::Byte>> state_at(std::size_t offset) const {
        const auto epochs = storage::EpochCache::decode("0\n1\n0 0\n");
        return broker::RemoteProducerState(remote, *epochs, base::Offset(static_cast<std::int64_t>(offset)))
            .fetch(store, {});
    }
};

} // namespace

class RemoteProducerStateTest : public QObject {
    Q_OBJECT
private slots:
    void the_state_is_exact_at_and_between_the_ends_of_segments() {
        const CopiedLog log;
        for (std::size_t offset = 1; offset <= 9; ++offset)
            QCOMPARE(*log.state_at(offset), log.snapshots[offset]);
    }
    void damaged_snapshots_are_replaced_by_a_replay() {
        const CopiedLog log;
        const auto objects = log.store->objects();
        for (auto object = objects.rbegin(); object != objects.rend(); ++object) {
            if (!object->first.ends_with(".snapshot")) continue;
            log.store->change([&](auto& all) { all[object->first].pop_back(); });
            QCOMPARE(log.state_at(9).value(), log.snapshots[9]);
        }

        log.store->change([](auto& all) { all.clear(); });
        QVERIFY(!log.state_at(9));
    }
    void only_an_offset_inside_a_segment_needs_its_records() {
        const CopiedLog log;
        log.store->change(
            [](auto& all) { std::erase_if(all, [](auto& one) { return one.first.ends_with(".log"); }); });
        QCOMPARE(*log.state_at(6), log.snapshots[6]);
        QCOMPARE(log.state_at(7).error().code, kafka::ErrorCode::resource_not_found);
    }
};

RIPARIUM_TEST(RemoteProducerStateTest)
#include "remote_producer_state_test.moc"
