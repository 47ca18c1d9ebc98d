// The cost of controller decisions on a large cluster. Timings are printed. The limits are generous, for busy
// machines and debug builds: they only catch work that grows with the cluster instead of with the change.
#include "cluster_fixture.h"
#include "support/test_program.h"

#include <ctime>

using namespace test;

namespace {

constexpr int partitions = 10'000;

/// Applies records without the invariant checks of Cluster::write(), which scan the whole image.
struct LargeClusterFixture : Cluster {
    LargeClusterFixture() : Cluster(9, {{"unclean.leader.election.enable", "false"}}, 2) {}

    void apply(const std::vector<RecordToWrite>& records) {
        delta = {};
        for (const RecordToWrite& r : records) {
            RIPARIUM_ASSERT(core.apply(r.record, next, LeaderEpoch(1), delta).has_value(),
                            "the record is applied");
            next += 1;
        }
    }
    template <class Work>
    static double milliseconds(const char* what, Work work) {
        const std::clock_t before = std::clock(); // CPU time of this process only.
        work();
        const double took = static_cast<double>(std::clock() - before) * 1000.0 / CLOCKS_PER_SEC;
        qInfo("%s: %.1f ms", what, took);
        return took;
    }
    std::vector<RecordToWrite> request_partitions(int topics, int each) {
        wire::CreateTopicsRequest r;
        for (int i = 0; i < topics; ++i) {
            auto& topic = r.topics.emplace_back();
            topic.name = fmt::format("t-{}", i);
            topic.num_partitions = each;
            topic.replication_factor = 3;
        }

        auto decision = core.create_topics(r);
        RIPARIUM_ASSERT(decision.response.topics.at(0).error_code == 0, "the topics are created");
        return std::move(decision.records);
    }
};

} // namespace

class ScaleTest : public QObject {
    Q_OBJECT
private slots:
    void ten_thousand_partitions_are_created_in_one_controller_operation() {
        LargeClusterFixture cluster;
        std::vector<RecordToWrite> records;
        const double decided = LargeClusterFixture::milliseconds(
            "decide 10,000 partitions x 3", [&] { records = cluster.request_partitions(1, partitions); });
        QCOMPARE(records.size(), std::size_t{partitions + 1});

        const double applied =
            LargeClusterFixture::milliseconds("apply them", [&] { cluster.apply(records); });

        std::size_t bytes = 0;
        LargeClusterFixture::milliseconds("encode them", [&] {
            for (const RecordToWrite& r : records) bytes += encode_record(r).size();
        });
        qInfo("%zu bytes", bytes);
        QCOMPARE_LT(bytes, 8u << 20U); // Fits in one batch of the metadata log.

        QCOMPARE_LT(decided, 60'000);
        QCOMPARE_LT(applied, 60'000);
        QVERIFY(!broken_invariant(cluster.image()));
    }
    void a_thousand_topics_are_created_in_one_controller_operation() {
        LargeClusterFixture cluster;
        std::vector<RecordToWrite> records;
        const double took = LargeClusterFixture::milliseconds("decide 1,000 topics of 3 partitions x 3", [&] {
            records = cluster.request_partitions(1000, 3);
        });
        LargeClusterFixture::milliseconds("apply them", [&] { cluster.apply(records); });
        QCOMPARE(cluster.image().topics().size(), std::size_t{1000});
        QCOMPARE_LT(took, 60'000);
    }
    void fencing_a_broker_without_partitions_is_cheap() {
        LargeClusterFixture cluster;
        cluster.apply(cluster.request_partitions(1, partitions));
        cluster.start_broker(10);

        const double idle = LargeClusterFixture::milliseconds("fence a broker without partitions", [&] {
            for (int i = 0; i < 100; ++i) {
                cluster.core.connection_lost(BrokerId(10), cluster.now);
                const auto fenced = cluster.core.tick(cluster.now + std::chrono::milliseconds(50));
                QVERIFY(fenced);
                QCOMPARE(fenced->records.size(), std::size_t{1});
            }
        });
        QCOMPARE_LT(idle, 1000); // For all one hundred runs.

        std::vector<RecordToWrite> records;
        cluster.core.connection_lost(BrokerId(1), cluster.now);
        cluster.now += std::chrono::milliseconds(50);
        const double busy = LargeClusterFixture::milliseconds("fence a broker with a third of them", [&] {
            while (const auto fenced = cluster.core.tick(cluster.now)) {
                records.insert(records.end(), fenced->records.begin(), fenced->records.end());
                cluster.apply(fenced->records);
            }
        });

        QCOMPARE_GT(records.size(), partitions / 4);
        QCOMPARE_LT(busy, 60'000);
        QVERIFY(!broken_invariant(cluster.image()));
    }
};

RIPARIUM_TEST(ScaleTest)
#include "scale_test.moc"
