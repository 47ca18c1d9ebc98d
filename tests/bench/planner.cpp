// riparium_planner_bench [FOLDER]: balances seeded skewed clusters, and prints one line for each. It saves
// each cluster in FOLDER, so that planner.py can give it to Kafka's own tool.

#include "engine/planner/seeded_clusters.h"

#include <chrono>
#include <fmt/ranges.h>
#include <fstream>

namespace {

using seeded::Skew;

struct Case {
    const char* name;
    seeded::Shape shape;
};

constexpr Case cases[] = {
    {"grown-9", {Skew::new_brokers, 9, 300, 24}},
    {"grown-30", {Skew::new_brokers, 30, 1500, 60}},
    {"grown-100", {Skew::new_brokers, 100, 33'334, 200}},
    {"grown-100-small-topics", {Skew::new_brokers, 100, 33'334, 1}},
    {"grown-100-one-az", {Skew::new_brokers, 100, 33'334, 200, 1}},
    {"grown-100-six-azs", {Skew::new_brokers, 100, 33'334, 200, 6}},
    {"random-9", {Skew::random, 9, 300, 24}},
    {"random-30", {Skew::random, 30, 1500, 60}},
    {"random-30-small-topics", {Skew::random, 30, 1500, 3}},
    {"random-100", {Skew::random, 100, 33'334, 200}},
    {"random-100-six-azs", {Skew::random, 100, 33'334, 200, 6}},
    {"heavy-9", {Skew::heavy_broker, 9, 300, 24}},
    {"heavy-30", {Skew::heavy_broker, 30, 1500, 60}},
    {"heavy-100", {Skew::heavy_broker, 100, 33'334, 200}},
};

/// The first line has each broker's AZ, and each other line a topic, a partition, its size and its replicas.
void save(const api::Placement& placement, const std::string& path) {
    std::ofstream file(path);
    for (const auto& broker : placement.brokers) file << broker.az << ' ';
    for (const auto& partition : placement.partitions) {
        file << fmt::format("\n{} {} {} {}", partition.key.topic, partition.key.partition, *partition.size,
                            fmt::join(partition.replicas, " "));
    }
}

} // namespace

int main(int argc, char** argv) {
    fmt::print("{:24} seconds  before   after  copied_GB  x_bound  second_plan\n", "cluster");

    std::uint64_t seed = 0;
    for (const auto& [name, shape] : cases) {
        const seeded::Cluster cluster = seeded::skewed_cluster(shape, ++seed);
        if (argc > 1) save(cluster, fmt::format("{}/{}", argv[1], name));

        const auto start = std::chrono::steady_clock::now();
        const api::ClusterPlan plan = seeded::plan(cluster, {api::change::Balance{}})->plan;
        const std::chrono::duration<double> time = std::chrono::steady_clock::now() - start;

        const api::Placement after = api::placement_after(cluster, plan);
        const auto second = seeded::plan(seeded::drifted(after, seed), {api::change::Balance{}});
        const double copied = seeded::copied_bytes(cluster, plan);

        fmt::print("{:24} {:7.2f} {:6.1f}% {:6.1f}% {:10.0f} {:8.2f} {:12}\n", name, time.count(),
                   100 * seeded::worst_deviation(cluster), 100 * seeded::worst_deviation(after), copied / 1e9,
                   copied / seeded::lower_bound_bytes(cluster, shape.skew), second->plan.moves.size());
    }
}
