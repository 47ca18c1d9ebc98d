// The share coordinator persists a share partition's state for its next leader (KIP-932).
#ifndef Q_MOC_RUN
#include "kafka/shares/coordinator.h"
#include "support/test_program.h"
#endif

#include <map>

using namespace shares;
using kafka::ErrorCode;
using std::chrono::milliseconds;
using std::chrono::seconds;

namespace {

constexpr std::int8_t available = 0, acknowledged = 2, archived = 4;

wire::ShareStateBatch range(std::int64_t first, std::int64_t last, std::int8_t state, std::int16_t count) {
    wire::ShareStateBatch batch;
    batch.first_offset = first;
    batch.last_offset = last;
    batch.delivery_state = state;
    batch.delivery_count = count;
    return batch;
}

std::string text_of(const StateBatches& batches) {
    std::string text;
    for (const auto& batch : batches) {
        text += std::to_string(batch.first_offset) + "-" + std::to_string(batch.last_offset) + ":" +
                std::to_string(batch.delivery_state) + "x" + std::to_string(batch.delivery_count) + " ";
    }
    return text;
}

base::TopicId topic_id() {
    base::TopicId id;
    id.bytes[15] = 9;
    return id;
}

struct ShareCoordinatorFixture {
    ShareCoordinatorFixture() { restart(); }

    void restart() {
        core.emplace(settings,
                     [this](const base::TopicId&, std::int32_t partition) { return partition < partitions; });
        for (const records::KeyValue& record : log) {
            std::optional<base::Bytes> value;
            if (record.value) value = base::Bytes(*record.value);
            QVERIFY(core->replay(base::Bytes(record.key), value));
        }
        core->loaded(now);
    }
    void settle() {
        for (;;) {
            const Coordinator::Ready ready = core->take_ready();
            if (ready.mark_end) mark = log.size();
            for (const auto& entry : ready.append) {
                if (log_code == ErrorCode::none)
                    log.insert(log.end(), entry.records.begin(), entry.records.end());
                core->stored(now, entry.id, log_code);
            }
            if (ready.delete_marked) log.erase(log.begin(), log.begin() + static_cast<std::ptrdiff_t>(mark));

            for (const auto& entry : ready.responses) answers[entry.token] = entry.result;
            if (ready.append.empty()) return;
        }
    }
    Coordinator::Result last() {
        settle();
        return answers.at(token);
    }
    ErrorCode code() { return static_cast<ErrorCode>(last().error_code); }

    ErrorCode initialize(std::int32_t state_epoch, std::int64_t start = -1) {
        core->initialize(now, ++token, key, state_epoch, start);
        return code();
    }
    ErrorCode read(std::int32_t leader_epoch) {
        core->read(now, ++token, key, leader_epoch);
        return code();
    }
    ErrorCode write(std::int32_t leader_epoch, std::int64_t start, StateBatches batches,
                    std::int32_t state_epoch = 1) {
        Coordinator::Change change;
        change.state_epoch = state_epoch;
        change.leader_epoch = leader_epoch;
        change.start_offset = start;
        change.delivery_complete_count = 0;
        change.state_batches = std::move(batches);

        core->write(now, ++token, key, change);
        return code();
    }

    Coordinator::Settings settings;
    std::int32_t partitions = 3;
    std::optional<Coordinator> core;
    Coordinator::Now now{base::Instant(std::chrono::hours(1)), 1'700'000'000'000};
    ShareKey key{"workers", topic_id(), 1};
    std::vector<records::KeyValue> log;
    std::size_t mark = 0;
    std::map<Coordinator::Token, Coordinator::Result> answers;
    Coordinator::Token token = 0;
    ErrorCode log_code = ErrorCode::none;
};

} // namespace

class ShareCoordinatorTest : public QObject {
    Q_OBJECT
private slots:
    void a_new_leader_reads_the_state_that_the_previous_one_wrote() {
        ShareCoordinatorFixture world;
        QCOMPARE(world.read(0), ErrorCode::invalid_request); // Not initialized yet.
        QCOMPARE(world.initialize(1), ErrorCode::none);
        QCOMPARE(world.read(0), ErrorCode::none);
        QCOMPARE(world.last().start_offset, std::int64_t{-1});

        QCOMPARE(world.write(0, 10, {range(10, 14, acknowledged, 1), range(15, 19, available, 1)}),
                 ErrorCode::none);
        QCOMPARE(world.write(0, 15, {range(17, 17, archived, 2)}), ErrorCode::none);

        world.restart();
        QCOMPARE(world.read(1), ErrorCode::none);
        QCOMPARE(world.last().start_offset, std::int64_t{15});
        QCOMPARE(text_of(world.last().state_batches), std::string("15-16:0x1 17-17:4x2 18-19:0x1 "));
    }

    void older_leaders_are_fenced() {
        ShareCoordinatorFixture world;
        QCOMPARE(world.initialize(1), ErrorCode::none);
        QCOMPARE(world.read(5), ErrorCode::none);
        QCOMPARE(world.read(4), ErrorCode::fenced_leader_epoch);
        QCOMPARE(world.write(4, 0, {}), ErrorCode::fenced_leader_epoch);
        world.restart();
        QCOMPARE(world.write(4, 0, {}), ErrorCode::fenced_leader_epoch);
        QCOMPARE(world.write(5, 0, {}), ErrorCode::none);
    }

    void a_stale_state_epoch_is_fenced() {
        ShareCoordinatorFixture world;
        QCOMPARE(world.initialize(1), ErrorCode::none);
        QCOMPARE(world.initialize(3, 100), ErrorCode::none);
        QCOMPARE(world.initialize(2), ErrorCode::fenced_state_epoch);
        QCOMPARE(world.write(0, 7, {}, 2), ErrorCode::fenced_state_epoch);
        QCOMPARE(world.read(0), ErrorCode::none);
        QCOMPARE(world.last().start_offset, std::int64_t{100});
    }

    void a_snapshot_is_written_after_the_configured_number_of_updates() {
        ShareCoordinatorFixture world;
        world.settings.changes_per_snapshot = 3;
        world.restart();

        QCOMPARE(world.initialize(1), ErrorCode::none);
        for (int i = 0; i < 8; ++i) QCOMPARE(world.write(0, i, {}), ErrorCode::none);

        std::string kinds;
        for (const auto& record : world.log) {
            const auto parsed = parse_state_record(base::Bytes(record.key), base::Bytes(*record.value));
            kinds += std::holds_alternative<PartitionState>((*parsed)->value) ? 'S' : 'u';
        }
        QCOMPARE(kinds, std::string("SuuuSuuuS"));
    }

    void a_failed_write_does_not_change_the_state() {
        ShareCoordinatorFixture world;
        QCOMPARE(world.initialize(1, 5), ErrorCode::none);
        world.log_code = ErrorCode::not_enough_replicas;
        QCOMPARE(world.write(0, 9, {}), ErrorCode::coordinator_not_available);
        world.log_code = ErrorCode::none;
        QCOMPARE(world.read(0), ErrorCode::none);
        QCOMPARE(world.last().start_offset, std::int64_t{5});
    }

    void requests_that_time_out_fail_with_a_retriable_error() {
        ShareCoordinatorFixture world;
        QCOMPARE(world.initialize(1), ErrorCode::none);

        world.core->remove(world.now, 77, world.key);
        world.core->remove(world.now, 78, world.key); // Queued behind the first.
        (void)world.core->take_ready();               // The append never completes.

        world.now.instant += seconds(5);
        QCOMPARE_LE(world.core->next_deadline(), world.now.instant);
        world.core->tick(world.now);

        const auto ready = world.core->take_ready();
        QCOMPARE(ready.responses.size(), std::size_t{2});
        QCOMPARE(ready.responses[0].result.error_code,
                 static_cast<std::int16_t>(ErrorCode::coordinator_not_available));
    }

    void old_records_are_deleted_after_a_periodic_snapshot() {
        ShareCoordinatorFixture world;
        QCOMPARE(world.initialize(1), ErrorCode::none);
        for (int i = 1; i <= 1100; ++i)
            QCOMPARE(world.write(0, i, {range(i, i, available, 1)}), ErrorCode::none);
        QCOMPARE_GT(world.log.size(), 1000);

        world.now.instant += std::chrono::minutes(5);
        world.core->tick(world.now);
        world.settle();
        QCOMPARE(world.log.size(), std::size_t{1});

        world.restart();
        QCOMPARE(world.read(0), ErrorCode::none);
        QCOMPARE(world.last().start_offset, std::int64_t{1100});
        QCOMPARE(text_of(world.last().state_batches), std::string("1100-1100:0x1 "));
    }

    void deleting_a_topic_deletes_its_share_state() {
        ShareCoordinatorFixture world;
        QCOMPARE(world.initialize(1), ErrorCode::none);
        world.core->topic_deleted(world.now, topic_id());
        world.settle();
        QCOMPARE(world.core->size(), std::size_t{0});
        world.restart();
        QCOMPARE(world.core->size(), std::size_t{0});
    }

    void unknown_partitions_are_rejected() {
        ShareCoordinatorFixture world;
        world.key.partition = 3;
        QCOMPARE(world.initialize(1), ErrorCode::unknown_topic_or_partition);
        world.key.partition = -1;
        QCOMPARE(world.initialize(1), ErrorCode::invalid_request);
    }

    void a_higher_delivery_count_wins_when_batches_are_combined() {
        const StateBatches before{range(0, 9, available, 1)};
        const auto after = combine(before, {range(3, 4, acknowledged, 1), range(8, 12, available, 2)}, 2);
        QCOMPARE(text_of(after), std::string("2-2:0x1 3-4:2x1 5-7:0x1 8-12:0x2 "));
        QCOMPARE(text_of(combine(after, {range(9, 9, acknowledged, 1)}, -1)), text_of(after));
        QCOMPARE(text_of(combine(after, {}, 13)), std::string());
    }

    void invalid_offset_ranges_are_rejected() {
        ShareCoordinatorFixture world;
        QCOMPARE(world.initialize(1), ErrorCode::none);
        QCOMPARE(world.write(0, 0, {range(5, 4, available, 1)}), ErrorCode::invalid_request);
        QCOMPARE(world.write(0, 0, {range(-1, 4, available, 1)}), ErrorCode::invalid_request);
        QCOMPARE(world.write(0, 0, {range(0, std::numeric_limits<std::int64_t>::max(), available, 1)}),
                 ErrorCode::invalid_request);
    }

    void a_share_key_round_trips_through_text() {
        const ShareKey key{"workers", topic_id(), 12};
        QCOMPARE(ShareKey::parse(key.text()), key);
        for (const char* wrong : {"", "workers", "a:b:1", ":AAAAAAAAAAAAAAAAAAAACQ:1",
                                  "workers:AAAAAAAAAAAAAAAAAAAACQ:", "workers:AAAAAAAAAAAAAAAAAAAACQ:1:2"})
            QVERIFY2(!ShareKey::parse(wrong), wrong);
    }
};

RIPARIUM_TEST(ShareCoordinatorTest)
#include "coordinator_test.moc"
