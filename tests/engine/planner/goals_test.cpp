// The promises of each goal in goals.h. A balance runs them all, so there one goal can hide a defect of
// another.

// The model has a member with the name of this macro of Qt.
#pragma push_macro("slots")
#undef slots
#include "planner/goals.h"
#pragma pop_macro("slots")

#include "plan_properties.h"
#include "support/test_program.h"

namespace planner_goals_test {

using namespace seeded;
using namespace api::planning;
using Assignments = std::vector<Ids>;

/// Every partition may move, except those of the topic "fixed".
struct MovableModel : Model {
    explicit MovableModel(const api::Placement& placement) : Model(placement) {
        for (Partition& partition : partitions) partition.is_movable = partition.source->key.topic != "fixed";
    }

    bool even_topics() {
        FullBrokers full_brokers;
        return even_out_topics(*this, full_brokers);
    }

    Assignments assignments() const {
        Assignments all;
        for (const Partition& partition : partitions) all.push_back(ids_of(partition.replicas));
        return all;
    }

    /// Counts each copy as `extra_bytes` more than its size.
    double copied(double extra_bytes = 0) const {
        double bytes = 0;
        for (const Partition& partition : partitions) {
            for (const Index broker : partition.replicas)
                if (!partition.was_on(broker)) bytes += partition.load[disk_bytes] + extra_bytes;
        }
        return bytes;
    }

    int copies() const { return static_cast<int>(std::lround(copied(1) - copied())); }

    std::vector<double> loads(Resource resource) const {
        std::vector<double> all;
        for (const Broker& broker : brokers) all.push_back(broker.load[resource]);
        return all;
    }

    /// For each topic, and then for all user topics, the sum of the squared leaders of each broker.
    std::vector<int> leader_skews() const {
        std::map<std::pair<Index, Index>, int> leaders;
        for (const Partition& partition : partitions) {
            ++leaders[{partition.topic, partition.replicas.front()}];
            if (!partition.source->is_internal) ++leaders[{topics.size(), partition.replicas.front()}];
        }

        std::vector<int> skews(topics.size() + 1);
        for (const auto& [key, count] : leaders) skews[key.first] += count * count;
        return skews;
    }
};

/// Tries every placement of single replicas on brokers 1 to 3. Returns the fewest bytes, plus one for each
/// copy, that make every topic even and bring every broker within the tolerance.
std::optional<std::int64_t> cheapest_packing(const Cluster& cluster, std::int64_t mean,
                                             std::int64_t tolerance) {
    std::optional<std::int64_t> cheapest;
    for (int combination = 0; combination < 3 * 3 * 3 * 3 * 3; ++combination) {
        std::array<std::int64_t, 4> bytes{};
        std::array<std::array<int, 3>, 2> counts{};
        std::int64_t cost = 0;

        for (int digits = combination; const auto& partition : cluster.partitions) {
            auto broker = static_cast<std::size_t>(partition.leader - 1);
            if (partition.key.topic.size() == 1) {
                const auto target = static_cast<std::size_t>(std::exchange(digits, digits / 3) % 3);
                if (std::exchange(broker, target) != target) cost += *partition.size + 1;
                ++counts[partition.key.topic == "a"][broker];
            }
            bytes[broker] += *partition.size;
        }

        const auto is_near = [&](std::int64_t load) { return std::abs(load - mean) <= tolerance; };
        const auto is_even = [](const auto& it) { return std::ranges::max(it) - std::ranges::min(it) <= 1; };
        if (std::all_of(bytes.begin(), bytes.begin() + 3, is_near) && std::ranges::all_of(counts, is_even))
            cheapest = std::min(cheapest.value_or(cost), cost);
    }
    return cheapest;
}

class PlannerGoalsTest : public QObject {
    Q_OBJECT
private slots:
    void a_goal_changes_only_movable_partitions_uses_only_usable_brokers_and_says_whether_it_did() {
        const std::pair<const char*, bool (*)(MovableModel&)> goals[]{
            {"disks", [](MovableModel& model) { return relieve_full_disks(model); }},
            {"topics", [](MovableModel& model) { return model.even_topics(); }},
            {"load", [](MovableModel& model) { return even_out_load(model, Copies::may_add); }},
            {"leaders", [](MovableModel& model) { return even_out_leaders(model); }},
        };

        for (std::uint64_t seed = 0; seed < 40; ++seed) {
            base::Rng rng(seed);
            Cluster cluster = random_cluster(rng);
            damage(cluster, rng);
            MovableModel model(cluster);
            model.brokers[0].is_excluded = true;
            for (Partition& partition : model.partitions) partition.is_movable = rng.chance(3, 4);

            for (const auto& [name, goal] : goals) {
                const support::checks::CaseScope scope(name + (", seed " + std::to_string(seed)));
                const Assignments before = model.assignments();
                const bool has_changed = goal(model);
                QCOMPARE(has_changed, model.assignments() != before);
            }

            spread_peers(model, Copies::may_add);
            for (const Partition& partition : model.partitions) {
                if (!partition.is_movable) QCOMPARE(partition.replicas, partition.original);
                QCOMPARE_LE(partition.is_on(0), partition.was_on(0));
            }
        }
    }

    // ---- replicas

    void even_counts_take_the_fewest_copies() {
        for (std::uint64_t seed = 0; seed < 50; ++seed) {
            base::Rng rng(seed);
            Cluster cluster("aaaaa");
            std::vector<int> counts;
            for (const auto& broker : cluster.brokers)
                cluster.add_many("t", counts.emplace_back(static_cast<int>(rng.below(12))), {broker.id});

            // The fullest brokers keep the remainder.
            std::ranges::sort(counts);
            int needed = 0;
            for (int rank = 0; const int count : counts)
                needed += std::max(count - (static_cast<int>(cluster.partitions.size()) + rank++) / 5, 0);

            MovableModel model(cluster);
            model.even_topics();
            FOR_CASE(std::to_string(seed), QCOMPARE(model.copies(), needed));
        }
    }

    void a_spare_replica_goes_to_the_lighter_broker_or_else_to_the_first() {
        for (const auto& [heavy, target] : {std::pair(2, 3), {3, 2}, {1, 2}}) {
            Cluster cluster("aaa");
            cluster.add("fixed", {heavy}, 100 * mb);
            cluster.add("t", {1}, mb);
            cluster.add("t", {1}, 2 * mb);

            MovableModel model(cluster);
            QCOMPARE(model.ids_of({best_target(model, model.partitions[1], 0)}), Ids{target});
            model.even_topics();
            QCOMPARE(model.assignments(), (Assignments{{heavy}, {target}, {1}}));
        }
    }

    void an_optional_move_fills_no_disk_beyond_80_percent() {
        for (const auto& [used, copies] : {std::pair(70, 1), {71, 0}}) {
            Cluster cluster("aab", 100);
            cluster.add("fixed", {1}, 76);
            cluster.add("fixed", {3}, used);
            cluster.add("t", {1, 2}, 10);

            MovableModel relieved(cluster);
            relieve_full_disks(relieved);
            QCOMPARE(relieved.copies(), copies);

            MovableModel spread(cluster);
            repair_spread(spread, spread.partitions.back());
            QCOMPARE(spread.copies(), copies);
        }
    }

    void empty_partitions_do_not_relieve_a_full_disk() {
        Cluster cluster("aa", 100);
        cluster.add("fixed", {1}, 90);
        cluster.add("t", {1});

        MovableModel model(cluster);
        QVERIFY(!relieve_full_disks(model));
    }

    void a_cordoned_directory_or_one_of_unknown_size_limits_no_move() {
        for (const api::LogDirRow& log_dir :
             {api::LogDirRow{}, api::LogDirRow{.used = 1, .size = 1, .cordoned = true}}) {
            Cluster cluster("aa");
            cluster.add_many("t", 2, {1}, mb);
            cluster.broker(2).log_dirs.push_back(log_dir);
            QVERIFY(MovableModel(cluster).even_topics());
        }
    }

    // ---- load

    void a_repacking_is_the_cheapest_one_of_its_az_if_there_is_any() {
        for (std::uint64_t seed = 0; seed < 300; ++seed) {
            const support::checks::CaseScope scope("seed " + std::to_string(seed));
            base::Rng rng(seed);
            const auto below = [&](std::uint64_t limit) {
                return static_cast<std::int32_t>(rng.below(limit));
            };

            Cluster cluster("aaab");
            std::int64_t total = *cluster.add("fixed", {1}, below(12)).size;
            for (int index = 0; index < 5; ++index) {
                const Ids replicas{1 + below(3)};
                const std::int64_t size = below(7);
                total += *cluster.add(rng.chance(1, 2) ? "a" : "b", replicas, size).size;
            }
            cluster.add("other_az", {4}, 50);
            const std::int64_t mean = total / 3, tolerance = 1 + below(2);

            MovableModel model(cluster);
            const auto cheapest = cheapest_packing(cluster, mean, tolerance);
            QCOMPARE(repack_az(model, model.brokers[0].az, static_cast<double>(mean),
                               static_cast<double>(tolerance)),
                     cheapest.has_value());
            QCOMPARE(std::llround(model.copied(1)), cheapest.value_or(0));
        }
    }

    void an_exchange_does_not_depend_on_the_order_of_the_partitions() {
        std::array sizes{100, 300, 500, 700, 900};
        std::set<double> copied;
        do {
            Cluster cluster("aa");
            cluster.add("fixed", {1}, 2'500 * mb);
            cluster.add("t", {1}, 1'000 * mb);
            cluster.add_many("t", 4, {1});
            for (const int size : sizes) cluster.add("t", {2}, size * mb);

            MovableModel model(cluster);
            even_out_load(model, Copies::may_add);
            QCOMPARE(model.copies(), 2);
            copied.insert(model.copied());
        } while (std::ranges::next_permutation(sizes).found);

        QCOMPARE(copied.size(), 1);
    }

    void busy_replicas_are_exchanged_between_topics_or_else_moved() {
        const std::tuple<const char*, std::int64_t, std::vector<double>> cases[]{
            {"idle", 100 * mb, {2, 2}}, {"idle", 0, {2, 2}}, {"fixed", 0, {1, 3}}};

        for (const auto& [other, size, replicas] : cases) {
            Cluster cluster("aa");
            for (const char* topic : {"a", "b"}) cluster.add(topic, {1}, size).bytes_in_rate = 9e6;
            cluster.add_many(other, 2, {2}, size);

            MovableModel model(cluster);
            even_out_load(model, Copies::may_add);
            QCOMPARE(model.loads(write_rate), (std::vector{9e6, 9e6}));
            QCOMPARE(model.loads(user_replicas), replicas);
        }
    }

    void a_broker_gives_no_more_than_it_must() {
        for (const char* azs : {"aa", "ab", "aaa", "abc", "aabb"}) {
            Cluster cluster(azs);
            for (const auto& broker : cluster.brokers)
                cluster.add("fixed", {broker.id}, broker.id == 1 ? 0 : 600 * mb);
            for (int topic = 100; topic < 220; ++topic)
                cluster.add("__" + std::to_string(topic), {1}, 10 * mb);
            for (auto& partition : cluster.partitions) partition.is_internal = true;

            MovableModel model(cluster);
            even_out_load(model, Copies::may_add);

            const std::vector<double> bytes = model.loads(disk_bytes);
            const double mean = std::reduce(bytes.begin(), bytes.end()) / static_cast<double>(bytes.size());
            FOR_CASE(azs, QCOMPARE_LT(std::ranges::max(bytes), 1.17 * mean));
            FOR_CASE(azs, QCOMPARE_GT(bytes[0], 1.04 * mean));
        }
    }

    void only_a_clear_gain_on_an_excessive_deviation_is_an_improvement() {
        // At this mean, 100 MB is excessive, and a plan aims at 80 MB.
        const std::tuple<double, double, bool> cases[]{
            {99, 0, false}, {100, 85, true}, {100, 86, false}, {300, 200, true}, {300, 201, false}};
        for (const auto& [before, after, is_clear] : cases) {
            QCOMPARE(
                is_clear_improvement({{disk_bytes, before * 1e6, 1e9}}, {{disk_bytes, after * 1e6, 1e9}}),
                is_clear);
        }
    }

    void redirecting_leaves_every_replica_that_was_going_to_stay() {
        int redirected = 0;
        for (std::uint64_t seed = 0; seed < 40; ++seed) {
            base::Rng rng(seed);
            const Cluster cluster = random_cluster(rng);
            MovableModel model(cluster);
            model.even_topics();
            const Assignments planned = model.assignments();

            even_out_load(model, Copies::redirect_only);
            const Assignments leveled = model.assignments();
            spread_peers(model, Copies::redirect_only);
            const Assignments spread = model.assignments();
            redirected += leveled != planned && spread != leveled;

            for (std::size_t index = 0; index < planned.size(); ++index) {
                for (const std::int32_t id : cluster.partitions[index].replicas) {
                    FOR_CASE(std::to_string(seed),
                             QCOMPARE_GE(has(spread[index], id), has(planned[index], id)));
                }
            }
        }
        QCOMPARE_GT(redirected, 0);
    }

    void more_peers_cost_no_copy_few_bytes_and_no_evenness() {
        for (std::uint64_t seed = 0; seed < 60; ++seed) {
            const support::checks::CaseScope scope("seed " + std::to_string(seed));
            base::Rng rng(seed);
            const Cluster cluster = random_cluster(rng);
            MovableModel model(cluster);
            model.even_topics();
            const int copies = model.copies();
            const double bytes = model.copied();
            const std::vector<double> replicas = model.loads(user_replicas);

            spread_peers(model, Copies::may_add);
            QCOMPARE_LE(model.copies(), copies);
            QCOMPARE_LE(model.copied(), 1.1 * bytes);
            QCOMPARE(model.loads(user_replicas), replicas);
        }
    }

    // ---- leaders

    void leaders_are_exchanged_only_above_a_tenth_more_traffic_than_the_mean() {
        for (const auto& [hot, is_exchanged] : {std::pair(5.4e6, false), {5.5e6, false}, {5.6e6, true}}) {
            for (const std::string topics : {"tttt", "abcd"}) {
                Cluster cluster("ab");
                for (std::size_t index = 0; index < 4; ++index) {
                    auto& partition = cluster.add({topics[index]}, index < 2 ? Ids{1, 2} : Ids{2, 1});
                    partition.bytes_in_rate = index < 2 ? hot : 10e6 - hot;
                }

                MovableModel model(cluster);
                const Assignments before = model.assignments();
                even_out_leader_traffic(model);
                FOR_CASE(topics, QCOMPARE(model.assignments() != before, is_exchanged));
            }
        }
    }

    void a_busy_leader_is_given_away_only_to_a_broker_that_leads_fewer() {
        for (const int led_by_other : {1, 2}) {
            Cluster cluster("ab");
            for (const char* topic : {"a", "b"}) cluster.add(topic, {1, 2}).bytes_in_rate = 9e6;
            cluster.add_many("t", led_by_other, {2});

            MovableModel model(cluster);
            QCOMPARE(even_out_leader_traffic(model), led_by_other == 1);
        }
    }

    void relieving_traffic_keeps_the_counts_and_elects_only_replicas_that_may_lead() {
        for (std::uint64_t seed = 0; seed < 100; ++seed) {
            const support::checks::CaseScope scope("seed " + std::to_string(seed));
            base::Rng rng(seed);
            Cluster cluster = random_cluster(rng);
            damage(cluster, rng);
            MovableModel model(cluster);
            model.brokers[0].is_excluded = true;
            for (Partition& partition : model.partitions) partition.is_movable = rng.chance(3, 4);
            const std::vector<int> skews = model.leader_skews();

            even_out_leader_traffic(model);
            QVERIFY(std::ranges::equal(model.leader_skews(), skews, std::less_equal()));
            for (const Partition& partition : model.partitions) {
                const Index leader = partition.replicas.front();
                if (leader == partition.original.front()) continue;

                QVERIFY(partition.is_movable);
                QVERIFY(!partition.source->is_internal);
                QVERIFY(model.brokers[leader].is_usable());
                QVERIFY(has(partition.source->isr, model.brokers[leader].source.id));
            }
        }
    }
};

} // namespace planner_goals_test

using planner_goals_test::PlannerGoalsTest;
RIPARIUM_TEST(PlannerGoalsTest)
#include "goals_test.moc"
