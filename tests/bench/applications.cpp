// Measures the window's event-loop gap with 1,000 groups, of which one has 200 members and 1,000 partitions
// and rebalances every two seconds. The others have six partitions. The window is real, and the session is
// scripted.
//   packaging/build riparium_applications_bench
//   xvfb-run -a -s '-screen 0 1440x900x24' build/quick/bin/riparium_applications_bench

#include "analysis/assignment_history.h"
#include "bench/event_loop_gap.h"
#include "support/canvas_scenes.h"
#include "ui/core/bridge/clock.h"

using namespace Qt::StringLiterals;

namespace {

constexpr std::int32_t partition_count = 1000, small_topics = 100, small_partitions = 6;

api::Group small_group(const std::string& id, const std::string& topic, std::int64_t offset) {
    api::Group group{id, "Stable", "classic", "range", {{"reader-id", "reader", "127.0.0.1"}}};
    for (std::int32_t partition = 0; partition < small_partitions; ++partition) {
        group.members.front().partitions.push_back({topic, partition});
        group.offsets.push_back({topic, partition, offset});
    }
    return group;
}

api::Group large_group(std::size_t members, std::int64_t offset) {
    api::Group group{"fulfilment", "Stable", "classic", "range"};
    for (std::size_t n = 0; n < members; ++n)
        group.members.push_back({fmt::format("worker-{}-id", n), fmt::format("worker-{}", n), "127.0.0.1"});

    for (std::int32_t partition = 0; partition < partition_count; ++partition) {
        group.members[static_cast<std::size_t>(partition) % members].partitions.push_back(
            {"wide", partition});
        group.offsets.push_back({"wide", partition, offset});
    }
    return group;
}

} // namespace

int main(int argc, char** argv) {
    QApplication app(argc, argv);
    support::WindowFixture fixture;
    fixture.clock.release();
    fixture.window().resize(1440, 900);

    ui::ClusterContext& cluster = support::showLargeCluster(fixture, 6, 3);
    support::ScriptedSession& session = fixture.session();
    session.add_topic("wide", partition_count, 10'000);
    for (std::int32_t n = 0; n < 999; ++n) {
        const std::string topic = fmt::format("events-{}", n % small_topics);
        if (n < small_topics) session.add_topic(topic, small_partitions, 10'000);
        session.other_groups.push_back(small_group(fmt::format("group-{}", n), topic, n));
    }
    session.other_groups.push_back(large_group(200, 0));

    QTimer second;
    second.callOnTimeout(&second, [&, tick = std::size_t{0}]() mutable {
        api::Group& large = session.other_groups.back();
        ++tick;
        const api::Group before =
            std::exchange(large, large_group(200 - tick / 2 % 2, static_cast<std::int64_t>(tick)));
        if (const auto event = api::rebalance_between(before.members, large))
            session.feed().event(*event, ui::wallMs());
        session.tick();
    });
    second.start(1000);

    const auto measure = [&](const char* name, const QString& page, const QStringList& path) {
        cluster.go(page, path);
        support::settle(fixture);
        return bench::measure_gap(name, [](int) {});
    };

    bool met = measure("list", u"groups"_s, {});
    met &= measure("overview", u"group"_s, {u"fulfilment"_s, u"rebalances"_s});
    met &= measure("partitions", u"group"_s, {u"fulfilment"_s, u"partitions"_s});
    met &= measure("canvas", u"home"_s, {u"topic"_s, u"wide"_s, u"group"_s, u"fulfilment"_s});
    return met ? 0 : 1;
}
