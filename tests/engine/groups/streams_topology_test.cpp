// The partition counts of a Kafka Streams topology, and the sticky task assignor.
#ifndef Q_MOC_RUN
#include "base/rng.h"
#include "engine/groups/streams_fixture.h"
#include "support/test_program.h"

#include <fmt/format.h>
#endif

namespace streams_topology_test {

using namespace groups;
using namespace test_support;

/// Returns the topics to create as "name=partitions ...", or else the problem or error.
std::string configured_text(const std::vector<wire::StreamsSubtopology>& subtopologies,
                            const std::map<std::string, int>& existing) {
    FakeTopics topics;
    for (const auto& [name, partitions] : existing) topics.make(name, partitions);
    wire::StreamsGroupTopologyValue value;
    value.subtopologies = subtopologies;

    const auto configured = configure_topology(StreamsTopology(value), topics);
    if (!configured) return std::string(kafka::name(configured.error().code));

    std::string text;
    for (const auto& topic : configured->topics_to_create)
        text += fmt::format("{}={} ", topic.name, topic.partitions);
    return !text.empty() ? text : configured->problem ? configured->problem->status_detail : "ready";
}

wire::StreamsSubtopology joined(wire::StreamsSubtopology inputs) {
    auto& group = inputs.copartition_groups.emplace_back();
    for (std::int16_t i = 0; i < std::ssize(inputs.source_topics); ++i) group.source_topics.push_back(i);
    for (std::int16_t i = 0; i < std::ssize(inputs.repartition_source_topics); ++i)
        group.repartition_source_topics.push_back(i);
    return inputs;
}

/// Runs the assignor and makes its result the previous assignment. Returns how many active tasks have moved.
int reassign(std::vector<StreamThread>& threads, const std::vector<TaskRange>& ranges) {
    const std::vector<StreamsTasks> targets = assign_sticky(threads, ranges);
    int moved = 0;
    for (std::size_t i = 0; i < threads.size(); ++i) {
        for (const auto& [task, held] : targets[i])
            moved += held.role == TaskRole::active && !has_task(threads[i].before, task, TaskRole::active);
        threads[i].before = targets[i];
    }
    return moved;
}

class StreamsTopologyTest : public QObject {
    Q_OBJECT
private slots:
    void internal_topics_get_the_partition_count_of_their_largest_input() {
        QCOMPARE(configured_text(word_count(), {{"t", 3}}), "counts=3 words=3 ");
        QCOMPARE(configured_text(word_count(), {{"t", 3}, {"words", 3}, {"counts", 3}}), "ready");
        // The writer of "x" comes after its reader, and "y" has a fixed count.
        QCOMPARE(configured_text({subtopology("0", {}, {internal_topic("x")}, {"y"}, {internal_topic("log")}),
                                  subtopology("1", {"a", "b"}, {}, {"x"}),
                                  subtopology("2", {}, {internal_topic("y", 9)})},
                                 {{"a", 2}, {"b", 5}}),
                 "log=5 x=5 y=9 ");
    }

    void the_inputs_of_a_join_need_equal_partition_counts() {
        const std::map<std::string, int> topics{{"a", 2}, {"b", 5}};
        const auto rekey = subtopology("0", {"b"}, {}, {"x"});

        QCOMPARE(configured_text({rekey, joined(subtopology("1", {"a"}, {internal_topic("x")}))}, topics),
                 "x=2 ");
        QCOMPARE(configured_text({rekey, subtopology("1", {"a"}, {}, {"y"}),
                                  joined(subtopology("2", {}, {internal_topic("x"), internal_topic("y")}))},
                                 topics),
                 "x=5 y=5 ");

        QCOMPARE(configured_text({joined(subtopology("0", {"a", "b"}))}, topics),
                 "Following topics do not have the same number of partitions: [{a=2, b=5}]");
        QCOMPARE(configured_text({rekey, joined(subtopology("1", {"a"}, {internal_topic("x", 3)}))}, topics),
                 "Number of partitions [3] of repartition topic [x] doesn't match number of partitions [2] "
                 "of the source topic.");
    }

    void nothing_is_created_while_a_source_is_missing_or_an_internal_topic_is_wrong() {
        QCOMPARE(configured_text({subtopology("0", {"e", "d", "c", "b", "a"})}, {{"b", 1}}),
                 "Source topics a, c, d and 1 additional topics are missing.");
        QCOMPARE(configured_text(word_count(), {{"t", 3}, {"words", 2}}),
                 "Existing topic words has different number of partitions: expected 3, found 2");
    }

    void a_topology_that_cannot_work_is_invalid() {
        auto wrong_index = subtopology("0", {"t"});
        wrong_index.copartition_groups.emplace_back().source_topics = {1};
        const std::vector<std::vector<wire::StreamsSubtopology>> invalid{
            {subtopology("0", {})},
            {wrong_index},
            {subtopology("0", {"t", "t"})},
            {subtopology("0", {"t"}, {internal_topic("x", 1), internal_topic("x", 1)})},
            {subtopology("0", {"t"}), subtopology("0", {"u"})},
            {subtopology("0", {"t"}), subtopology("1", {"t"})},
            {subtopology(std::string(256, '0'), {"t"})},
            {subtopology("0", {"t"}, {}, {}, {internal_topic("log", 1)})},
            {subtopology("0", {"t"}, {internal_topic("x", -1)})},
            {subtopology("0", {"t"}, {internal_topic("never written")})},
            {subtopology("0", {}, {internal_topic("x")}, {"y"}),
             subtopology("1", {}, {internal_topic("y")}, {"x"})}};

        for (const auto& topology : invalid)
            QCOMPARE(configured_text(topology, {}), "STREAMS_INVALID_TOPOLOGY");
    }

    void a_new_thread_takes_only_its_share_from_every_subtopology() {
        const std::vector<TaskRange> ranges{{"0", 6, 0}, {"1", 6, 0}};
        std::vector<StreamThread> threads{{"p", {}}};
        QCOMPARE(reassign(threads, ranges), 12);

        threads.push_back({"q", {}});
        QCOMPARE(reassign(threads, ranges), 6);
        for (const auto& ids : to_task_ids(threads[1].before, TaskRole::active))
            QCOMPARE(ids.partitions.size(), 3U);

        threads.push_back({"r", {}});
        QCOMPARE(reassign(threads, ranges), 4);
    }

    void the_standbys_of_a_lost_process_become_active() {
        const std::vector<TaskRange> ranges{{"0", 3, 1}};
        std::vector<StreamThread> threads{{"p", {{{"0", 0}, {}}}},
                                          {"q", {{{"0", 1}, {}}, {{"0", 2}, {TaskRole::standby}}}}};
        reassign(threads, ranges);
        QVERIFY(has_task(threads[1].before, {"0", 2}, TaskRole::active));
    }

    void random_groups_get_a_balanced_and_stable_assignment() {
        base::Rng rng(1);
        const auto below = [&rng](std::size_t limit) { return static_cast<std::size_t>(rng.below(limit)); };

        for (int round = 0; round < 200; ++round) {
            const std::vector<TaskRange> ranges{
                {"0", static_cast<int>(1 + below(9)), 0},
                {"1", static_cast<int>(1 + below(9)), static_cast<int>(below(3))}};
            std::vector<StreamThread> threads;
            for (int step = 0; step < 8; ++step) {
                if (threads.size() > 1 && below(3) == 0)
                    threads.erase(threads.begin() + static_cast<std::ptrdiff_t>(below(threads.size())));
                else
                    threads.push_back({std::to_string(below(4)), {}});

                reassign(threads, ranges);
                check_assignment(threads, ranges);
                QCOMPARE(reassign(threads, ranges), 0);
            }
        }
    }

private:
    static void check_assignment(const std::vector<StreamThread>& threads,
                                 const std::vector<TaskRange>& ranges) {
        std::map<StreamsTask, std::set<std::string>> holders;
        std::set<StreamsTask> active;
        std::set<std::string> processes;
        std::set<std::size_t> loads;

        for (const StreamThread& thread : threads) {
            processes.insert(thread.process);
            const std::size_t before = active.size();
            for (const auto& [task, held] : thread.before) {
                QVERIFY(holders[task].insert(thread.process).second);
                if (held.role != TaskRole::standby) QVERIFY(active.insert(task).second);
            }
            loads.insert(active.size() - before);
        }

        QCOMPARE_LE(*loads.rbegin() - *loads.begin(), 1);
        QCOMPARE(std::ssize(active), ranges[0].count + ranges[1].count);
        for (const auto& [task, places] : holders) {
            const std::ptrdiff_t wanted = 1 + ranges[task.subtopology == "0" ? 0 : 1].standbys;
            QCOMPARE(std::ssize(places), std::min(wanted, std::ssize(processes)));
        }
    }
};

RIPARIUM_TEST(StreamsTopologyTest)
} // namespace streams_topology_test
#include "streams_topology_test.moc"
