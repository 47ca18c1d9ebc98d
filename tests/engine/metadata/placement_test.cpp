#include "kafka/metadata/controller/placement.h"
#include "support/test_program.h"

#include <map>
#include <set>

using namespace metadata;
using base::BrokerId;

namespace {

/// `count` brokers spread over `racks` racks: broker 1 in a, broker 2 in b, and so on.
std::vector<UsableBroker> brokers(int count, int racks) {
    std::vector<UsableBroker> all;
    for (int id = 1; id <= count; ++id)
        all.push_back({BrokerId(id), std::string(1, static_cast<char>('a' + (id - 1) % racks)), false});
    return all;
}

std::string rack_of(const std::vector<UsableBroker>& all, BrokerId id) {
    return *all[static_cast<std::size_t>(id.value - 1)].rack;
}

} // namespace

class PlacementTest : public QObject {
    Q_OBJECT
private slots:
    void replicas_of_a_partition_are_in_different_racks() {
        for (std::uint64_t seed = 1; seed < 50; ++seed) {
            base::Rng rng(seed);
            const auto all = brokers(9, 3);
            const auto placed = place_replicas(all, 30, 3, rng);
            QVERIFY(placed);

            for (const auto& replicas : *placed) {
                std::set<std::string> racks;
                for (const BrokerId id : replicas) racks.insert(rack_of(all, id));
                QCOMPARE(racks.size(), std::size_t{3});
            }
        }
    }
    void leaders_and_replicas_are_spread_evenly_over_brokers_and_racks() {
        // Two replicas on three racks are not tested, because Kafka's striped placement is uneven in that
        // case.
        for (std::uint64_t seed = 1; seed < 50; ++seed) {
            for (const int replicas : {1, 3}) {
                base::Rng rng(seed);
                const auto placed = place_replicas(brokers(6, 3), 60, replicas, rng);

                std::map<std::int32_t, int> led, held;
                for (const auto& partition : *placed) {
                    ++led[partition[0].value];
                    for (const BrokerId id : partition) ++held[id.value];
                }

                for (int id = 1; id <= 6; ++id) {
                    QCOMPARE_GE(led[id], 9);
                    QCOMPARE_LE(led[id], 11);
                    QCOMPARE_GE(held[id], 9 * replicas);
                    QCOMPARE_LE(held[id], 11 * replicas);
                }
            }
        }
    }
    void one_broker_per_rack_leads_the_same_number_of_partitions() {
        for (std::uint64_t seed = 1; seed < 50; ++seed) {
            base::Rng rng(seed);
            const auto placed = place_replicas(brokers(3, 3), 12, 1, rng);
            std::map<std::int32_t, int> led;
            for (const auto& partition : *placed) ++led[partition[0].value];
            QCOMPARE(led, (std::map<std::int32_t, int>{{1, 4}, {2, 4}, {3, 4}}));
        }
    }
    void follower_lists_shift_from_partition_to_partition() {
        base::Rng rng(3);
        const auto placed = place_replicas(brokers(3, 3), 3, 3, rng);
        std::set<std::vector<BrokerId>> different(placed->begin(), placed->end());
        QCOMPARE(different.size(), std::size_t{3});
    }
    void no_broker_holds_a_partition_twice() {
        base::Rng rng(5);
        const auto placed = place_replicas(brokers(5, 2), 50, 5, rng);
        for (const auto& replicas : *placed)
            QCOMPARE(std::set<BrokerId>(replicas.begin(), replicas.end()).size(), std::size_t{5});
    }
    void fenced_brokers_never_lead_and_come_last() {
        for (std::uint64_t seed = 1; seed < 50; ++seed) {
            base::Rng rng(seed);
            auto all = brokers(6, 3);
            all[0].fenced = all[3].fenced = true; // All of rack a.
            all[1].fenced = true;                 // One of the two brokers in rack b.

            const auto placed = place_replicas(all, 20, 3, rng);
            for (const auto& replicas : *placed) {
                QVERIFY(!all[static_cast<std::size_t>(replicas[0].value - 1)].fenced);
                for (const BrokerId id : replicas)
                    QCOMPARE_NE(id, BrokerId(2)); // Broker 5 is the live broker of that rack.
            }
        }
    }
    void brokers_without_a_rack_count_as_one_rack() {
        base::Rng rng(1);
        const std::vector<UsableBroker> all{
            {BrokerId(1), {}, false}, {BrokerId(2), {}, false}, {BrokerId(3), {}, true}};
        const auto placed = place_replicas(all, 10, 3, rng);
        QVERIFY(placed);
        for (const auto& replicas : *placed) QCOMPARE(replicas[2], BrokerId(3));
    }
    void too_few_usable_brokers_is_an_error() {
        base::Rng rng(1);
        auto all = brokers(2, 2);

        QCOMPARE(
            place_replicas(all, 1, 3, rng).error().detail,
            std::string("The target replication factor of 3 cannot be reached because only 2 broker(s) are "
                        "registered."));
        QVERIFY(!place_replicas(all, 1, 0, rng));
        QVERIFY(!place_replicas({}, 1, 1, rng));

        all[0].fenced = all[1].fenced = true;
        QCOMPARE(place_replicas(all, 1, 1, rng).error().detail,
                 std::string("All brokers are currently fenced."));
    }
    void the_same_seed_gives_the_same_placement() {
        base::Rng one(9), other(9);
        QCOMPARE(*place_replicas(brokers(6, 3), 20, 3, one), *place_replicas(brokers(6, 3), 20, 3, other));
    }
};

RIPARIUM_TEST(PlacementTest)
#include "placement_test.moc"
