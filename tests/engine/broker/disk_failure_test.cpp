// One of three brokers cannot write to its disk. The others continue without it, and it later rejoins.
#include "kafka/records/builder.h"
#include "kafka/wire/messages/fetch.h"
#include "support/node_rig.h"
#include "support/test_program.h"

#include <QTest>

using namespace std::chrono_literals;
using test_support::NodeFixture;

namespace {

constexpr int wait_timeout_ms = 20'000;
constexpr std::int32_t num_brokers = 3, partition_count = 6;

storage::DiskFault full() {
    storage::DiskFault fault;
    fault.full = true;
    return fault;
}

/// A cluster in which lag never shrinks the ISR, with a topic whose leaders are spread over all brokers.
struct DiskFailureFixture : NodeFixture {
    DiskFailureFixture() : NodeFixture(num_brokers, {{"replica.lag.time.max.ms", "3600000"}}) {}

    void create_topic() {
        QTRY_VERIFY_WITH_TIMEOUT(ready(), wait_timeout_ms);

        client::NewTopic new_topic;
        new_topic.name = "orders";
        new_topic.partitions = partition_count;
        new_topic.replication_factor = num_brokers;
        new_topic.configs = {{"min.insync.replicas", "2"}};

        const auto created = run(client().create_topic(new_topic));
        QVERIFY(created);
        write_to_all_partitions();
    }
    /// Produces one record to each partition with acks=all.
    void write_to_all_partitions() {
        for (std::int32_t index = 0; index < partition_count; ++index) {
            client::ProducerRecord record;
            record.topic = "orders";
            record.partition = index;
            record.value.emplace(10, base::Byte{'x'});

            const auto produced = run(client().produce_one(record));
            QVERIFY(produced);
        }

        ++written;
    }
    std::int32_t led_by(std::int32_t id) {
        std::int32_t count = 0;
        for (std::int32_t index = 0; index < partition_count; ++index) count += leader("orders", index) == id;
        return count;
    }
    bool in_sync(std::size_t replicas) {
        for (std::int32_t index = 0; index < partition_count; ++index)
            if (isr_size("orders", index) != replicas) return false;
        return true;
    }
    /// Whether every replica has every acknowledged record.
    bool fully_replicated() {
        return all_replicas(
            [this](const broker::Partition& partition) { return partition.log_end().value == written; });
    }
    bool high_watermark_propagated() {
        return all_replicas([this](const broker::Partition& partition) {
            return partition.high_watermark().value == written;
        });
    }
    bool all_replicas(const std::function<bool(const broker::Partition&)>& holds) {
        return on_loop([&] {
            for (std::int32_t id = 1; id <= num_brokers; ++id) {
                for (std::int32_t index = 0; index < partition_count; ++index)
                    if (!holds(*replica(id, "orders", index))) return false;
            }
            return true;
        });
    }
    std::int64_t written = 0; ///< Records per partition.
};

} // namespace

class DiskFailureTest : public QObject {
    Q_OBJECT

private slots:
    void a_broker_with_a_full_disk_leaves_the_isr_and_rejoins_when_space_is_freed() {
        DiskFailureFixture rig;
        rig.create_topic();
        QCOMPARE_GT(rig.led_by(2), 0);

        rig.set_disk(2, full());
        rig.write_to_all_partitions();
        QTRY_VERIFY_WITH_TIMEOUT(rig.in_sync(2), wait_timeout_ms);
        QCOMPARE(rig.led_by(2), 0);
        rig.write_to_all_partitions();
        QVERIFY(!rig.online(2));

        rig.set_disk(2);
        QTRY_VERIFY_WITH_TIMEOUT(rig.in_sync(3), wait_timeout_ms);
        rig.write_to_all_partitions();
        QVERIFY(rig.fully_replicated());
    }

    void a_broker_with_a_hung_disk_leaves_the_isr_and_rejoins_when_it_recovers() {
        DiskFailureFixture rig;
        rig.create_topic();

        storage::DiskFault hangs;
        hangs.latency = 1h;
        rig.set_disk(3, hangs);

        rig.write_to_all_partitions();
        QTRY_VERIFY_WITH_TIMEOUT(rig.in_sync(2), wait_timeout_ms);
        QCOMPARE(rig.led_by(3), 0);

        rig.set_disk(3);
        QTRY_VERIFY_WITH_TIMEOUT(rig.in_sync(3), wait_timeout_ms);
        rig.write_to_all_partitions();
        QVERIFY(rig.fully_replicated());
    }

    void a_broker_with_a_failed_disk_stays_out_of_the_isr_until_restarted() {
        DiskFailureFixture rig;
        rig.create_topic();

        storage::DiskFault failed;
        failed.sync_fails = true;
        rig.set_disk(1, failed);

        rig.write_to_all_partitions();
        QTRY_VERIFY_WITH_TIMEOUT(rig.in_sync(2), wait_timeout_ms);
        QCOMPARE(rig.led_by(1), 0);
        QCOMPARE(rig.reports().facts<api::LogDirFailed>().size(), std::size_t{1});
        rig.write_to_all_partitions();

        rig.set_disk(1);
        rig.kill(1);
        rig.start(1);
        QTRY_VERIFY_WITH_TIMEOUT(rig.in_sync(3), wait_timeout_ms);
        rig.write_to_all_partitions();
        QVERIFY(rig.fully_replicated());
    }

    void with_all_disks_full_reads_work_and_writes_resume_when_space_is_freed() {
        DiskFailureFixture rig;
        rig.create_topic();
        // A leader that is alone in the ISR cannot advance the high watermark, so let it propagate first.
        QTRY_VERIFY_WITH_TIMEOUT(rig.high_watermark_propagated(), wait_timeout_ms);

        for (std::int32_t id = 1; id <= num_brokers; ++id) rig.set_disk(id, full());
        const auto online = [&] { return rig.online(1) + rig.online(2) + rig.online(3); };
        // A broker detects the full disk when it tries to write. None of these writes is acknowledged.
        const auto one_is_left = [&] {
            for (std::int32_t index = 0; index < partition_count; ++index) try_to_write(rig, index);
            return online() == 1;
        };
        QTRY_VERIFY_WITH_TIMEOUT(one_is_left(), wait_timeout_ms);

        const auto ends = rig.run(rig.client().list_offsets("orders", {}, client::latest));
        QVERIFY(ends);
        QCOMPARE(ends->size(), static_cast<std::size_t>(partition_count));
        for (const auto& end : *ends) QCOMPARE(end.offset, std::int64_t{1});

        for (std::int32_t id = 1; id <= num_brokers; ++id) rig.set_disk(id);
        QTRY_VERIFY_WITH_TIMEOUT(rig.in_sync(3), wait_timeout_ms);
        rig.write_to_all_partitions();
        QVERIFY(rig.fully_replicated());
    }

    void a_follower_with_a_full_disk_redirects_consumers_to_the_leader() {
        DiskFailureFixture rig;
        rig.create_topic();
        const std::int32_t leader = rig.leader("orders", 0), follower = leader % num_brokers + 1;

        wire::FetchRequest request;
        request.rack_id = rig.config(follower).rack;
        auto& topic = request.topics.emplace_back();
        topic.topic = "orders";
        topic.partitions.emplace_back().partition_max_bytes = 1 << 20;

        const auto fetch_error = [&] {
            wire::FetchResponse response;
            return rig.call(follower, request, response, 12) ? response.responses[0].partitions[0].error_code
                                                             : -1;
        };
        QCOMPARE(fetch_error(), 0);

        rig.set_disk(follower, full());
        rig.write_to_all_partitions();
        QTRY_COMPARE_WITH_TIMEOUT(fetch_error(), static_cast<int>(kafka::ErrorCode::not_leader_or_follower),
                                  wait_timeout_ms);
    }

private:
    /// Appends one record on the current leader with acks=1, without retrying.
    static void try_to_write(DiskFailureFixture& rig, std::int32_t index) {
        const std::int32_t leader = rig.leader("orders", index);
        if (leader < 0) return;

        rig.on_loop([&] {
            broker::Partition* partition = rig.replica(leader, "orders", index);
            if (!partition || !partition->leads()) return false;

            records::BatchBuilder builder;
            builder.add(1, std::nullopt, base::as_bytes("refused"));
            broker::ProduceOptions options;
            options.version = 9;

            (void)partition->append(std::move(builder).build(), options);
            rig.broker(leader).produce().flush(*partition);
            return true;
        });
    }
};

RIPARIUM_TEST(DiskFailureTest)
#include "disk_failure_test.moc"
