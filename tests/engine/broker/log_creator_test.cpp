#include "kafka/broker/log/log_creator.h"

#include "kafka/broker/replication/partition.h"
#include "kafka/node/disk_pool.h"
#include "kafka/records/builder.h"
#include "kafka/storage/disk/fault_disk.h"
#include "platform/posix_disk.h"
#include "support/test_program.h"

#include <QTemporaryDir>
#include <future>

using base::BrokerId;
using base::LeaderEpoch;
using base::Offset;
using broker::Partition;
using kafka::ErrorCode;

namespace {

constexpr int folder_count = 100;

base::Buffer batch(std::int32_t epoch = -1) {
    records::BatchBuilder builder;
    builder.add(1000, std::nullopt, base::as_bytes("value"));
    base::Buffer buffer = std::move(builder).build();
    if (epoch >= 0) records::set_leader_epoch(buffer.writable(), epoch);
    return buffer;
}

/// A broker's replicas on a real disk, with an event loop and a single-threaded disk pool.
struct LogCreatorFixture {
    QTemporaryDir temporary;
    std::filesystem::path folder = temporary.filePath("data").toStdString();
    platform::PosixDisk posix;
    storage::FaultDisk disk{posix};
    base::ManualClock clock;
    base::Rng rng{1};
    replica::ActiveBrokers active;
    std::unique_ptr<storage::LogDir> dir;
    std::optional<node::DiskPool> pool{1};
    net::Loop loop{"loop"};
    std::vector<Partition*> done; ///< Accessed only on the event loop.
    std::optional<broker::LogCreator> creator;
    std::optional<broker::PartitionContext> context;
    std::deque<Partition> partitions;
    std::vector<ErrorCode> error_codes;
    std::promise<void> release_pool; ///< Releases hold_pool().

    LogCreatorFixture() {
        dir = *storage::LogDir::open(disk, clock, rng, folder,
                                     {base::Uuid::metadata_topic().text(), BrokerId(1)});
        creator.emplace(loop, *pool, [this](Partition& partition) { done.push_back(&partition); });
        context.emplace(broker::PartitionContext{
            .self = BrokerId(1), .dir = *dir, .clock = clock, .active = active, .creator = &*creator});
        loop.start();
    }
    ~LogCreatorFixture() {
        pool.reset();
        loop.stop();
    }
    Partition& partition(int number) {
        return partitions.emplace_back(storage::TopicPartition{"orders", base::PartitionIndex(number)},
                                       base::Uuid::metadata_topic(), *context);
    }
    static replica::Assignment led_by(std::int32_t leader) {
        return {.leader = BrokerId(leader),
                .leader_epoch = LeaderEpoch(3),
                .partition_epoch = 3,
                .replicas = {BrokerId(1), BrokerId(2)},
                .isr = {BrokerId(1)}};
    }
    Partition& leader_with_a_batch(int number) {
        Partition& created = partition(number);
        (void)created.lead(led_by(1));
        (void)created.append(batch(), {.acks = 1, .version = 12, .waiter = 1, .deadline = clock.now()});
        return created;
    }
    void write(Partition& partition) {
        for (const auto& completed : partition.write_staged().completed)
            error_codes.push_back(completed.code);
    }
    bool has_folder(const Partition& partition) const {
        return std::filesystem::exists(dir->folder_of(partition.name()));
    }
    /// Blocks the disk pool until `release_pool` is set.
    void hold_pool() {
        pool->run([held = release_pool.get_future().share()] { held.wait(); });
    }
    std::map<std::string, std::string> files_of(const Partition& partition) {
        std::map<std::string, std::string> files;
        for (const auto& entry : std::filesystem::directory_iterator(dir->folder_of(partition.name()))) {
            const auto content = platform::read_file(disk, entry.path(), 4096);
            files[entry.path().filename().string()] = base::as_text(*content);
        }
        return files;
    }
};

wire::FetchResponse::PartitionData fetched_batch() {
    wire::FetchResponse::PartitionData data;
    data.high_watermark = 1;
    data.log_start_offset = 0;
    data.records = wire::Records::of(base::Buffers{batch(3)});
    return data;
}

} // namespace

class LogCreatorTest : public QObject {
    Q_OBJECT
private slots:
    void staged_batches_are_written_once_the_folder_exists() {
        LogCreatorFixture rig;
        rig.hold_pool();

        rig.loop.run([&] {
            for (int i = 0; i < folder_count; ++i) QVERIFY(rig.leader_with_a_batch(i).awaits_folder());
            // Does not queue a second job.
            for (Partition& orders : rig.partitions) QVERIFY(orders.awaits_folder());
        });

        rig.loop.run([&] {
            for (const Partition& orders : rig.partitions) {
                QVERIFY(orders.has_staged());
                QVERIFY(!rig.has_folder(orders));
            }
        });

        rig.release_pool.set_value();
        QTRY_COMPARE_WITH_TIMEOUT(done(rig), folder_count, 20'000);

        rig.loop.run([&] {
            for (Partition* orders : rig.done) {
                QVERIFY(!orders->awaits_folder());
                rig.write(*orders);
            }
        });
        QCOMPARE(rig.error_codes, std::vector(folder_count, ErrorCode::none));
    }

    void the_created_folder_matches_one_created_by_the_log_itself() {
        LogCreatorFixture rig;
        rig.loop.run([&] { QVERIFY(rig.leader_with_a_batch(0).awaits_folder()); });
        QTRY_COMPARE_WITH_TIMEOUT(done(rig), 1, 20'000);

        rig.loop.run([&] {
            rig.write(rig.partitions[0]);

            rig.context->creator = nullptr;
            Partition& other = rig.leader_with_a_batch(1);
            QVERIFY(!other.awaits_folder());
            rig.write(other);

            const auto files = rig.files_of(rig.partitions[0]);
            QCOMPARE(files.size(), std::size_t{3});
            QCOMPARE(files, rig.files_of(other));
        });
    }

    void a_job_cancelled_before_it_runs_creates_no_folder() {
        LogCreatorFixture rig;
        rig.hold_pool();

        rig.loop.run([&] {
            for (int i = 0; i < folder_count; ++i) QVERIFY(rig.leader_with_a_batch(i).awaits_folder());
            for (Partition& orders : rig.partitions)
                if (orders.name().partition.value != 7) rig.creator->cancel_job(orders);
        });

        rig.release_pool.set_value();
        QTRY_COMPARE_WITH_TIMEOUT(done(rig), 1, 20'000);
        for (const Partition& orders : rig.partitions)
            QCOMPARE(rig.has_folder(orders), orders.name().partition.value == 7);
    }

    void a_synchronous_write_adopts_a_folder_created_in_the_meantime() {
        LogCreatorFixture rig;
        rig.loop.run([&] {
            Partition& orders = rig.leader_with_a_batch(0);
            QVERIFY(orders.awaits_folder());

            const auto segment = rig.dir->folder_of(orders.name()) / "00000000000000000000.log";
            QVERIFY(QTest::qWaitFor([&] { return std::filesystem::exists(segment); }, 60'000));

            rig.write(orders); // The loop has not received the completion yet.
            QVERIFY(!rig.creator->is_creating(orders));
            QCOMPARE(orders.log_end(), Offset(1));
        });

        rig.loop.run([] {}); // Runs the completion that the pool posted.
        QCOMPARE(done(rig), 0);
    }

    void failed_folder_creation_fails_the_write_and_is_retried() {
        LogCreatorFixture rig;
        rig.disk.set(rig.folder, {.full = true});
        rig.loop.run([&] { QVERIFY(rig.leader_with_a_batch(0).awaits_folder()); });
        QTRY_COMPARE_WITH_TIMEOUT(done(rig), 1, 20'000);

        Partition& orders = rig.partitions[0];
        rig.loop.run([&] {
            QVERIFY(!orders.awaits_folder());
            rig.write(orders);
        });
        QCOMPARE(rig.error_codes, std::vector{ErrorCode::kafka_storage_error});

        rig.disk.heal(rig.folder);
        rig.loop.run([&] {
            (void)orders.append(batch(),
                                {.acks = 1, .version = 12, .waiter = 2, .deadline = rig.clock.now()});
            QVERIFY(orders.awaits_folder());
        });
        QTRY_COMPARE_WITH_TIMEOUT(done(rig), 2, 20'000);

        rig.loop.run([&] { rig.write(orders); });
        QCOMPARE(rig.error_codes.back(), ErrorCode::none);
        QCOMPARE(orders.log_end(), Offset(1));
    }

    void a_follower_appends_nothing_until_its_folder_exists() {
        LogCreatorFixture rig;
        Partition& orders = rig.partition(0);
        rig.hold_pool();

        rig.loop.run([&] {
            (void)orders.follow(LogCreatorFixture::led_by(2));
            for (int i = 0; i < 2; ++i) {
                const auto replicated = orders.append_fetched(orders.fetch_state(), fetched_batch());
                QVERIFY(replicated.awaits_folder);
                QCOMPARE(replicated.code, ErrorCode::none);
            }
            QCOMPARE(orders.high_watermark(), Offset(0));
        });

        rig.release_pool.set_value();
        QTRY_COMPARE_WITH_TIMEOUT(done(rig), 1, 20'000);

        rig.loop.run([&] {
            const auto replicated = orders.append_fetched(orders.fetch_state(), fetched_batch());
            QVERIFY(!replicated.awaits_folder);
            QCOMPARE(orders.log_end(), Offset(1));
            QCOMPARE(orders.high_watermark(), Offset(1));
            QCOMPARE(rig.files_of(orders)["leader-epoch-checkpoint"], std::string("0\n1\n3 0\n"));
        });
    }

private:
    static int done(LogCreatorFixture& rig) {
        int count = 0;
        rig.loop.run([&] { count = static_cast<int>(rig.done.size()); });
        return count;
    }
};

RIPARIUM_TEST(LogCreatorTest)
#include "log_creator_test.moc"
