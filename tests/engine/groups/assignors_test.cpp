// The broker-side partition assignors.
#ifndef Q_MOC_RUN
#include "base/rng.h"
#include "kafka/groups/assignors.h"
#include "support/test_program.h"
#endif

using namespace groups;

namespace {

base::TopicId numbered(int number) {
    base::TopicId id;
    id.bytes[15] = static_cast<base::Byte>(number);
    return id;
}

Subscriber subscriber(std::string id, std::vector<int> topics) {
    Subscriber member{std::move(id), std::nullopt, {}, {}};
    for (const int topic : topics) member.topics.insert(numbered(topic));
    return member;
}

std::size_t count_of(const Partitions& partitions) {
    std::size_t all = 0;
    for (const auto& [topic, indexes] : partitions) all += indexes.size();
    return all;
}

/// The number of partitions that changed owner.
std::size_t moved(const std::vector<Subscriber>& before, const Assignment& after) {
    std::size_t kept = 0, all = 0;
    for (const Subscriber& member : before) {
        for (const auto& [topic, indexes] : member.before) {
            for (const std::int32_t index : indexes) {
                ++all;
                const auto now = after.at(member.id).find(topic);
                kept += now != after.at(member.id).end() && now->second.contains(index) ? 1 : 0;
            }
        }
    }

    return all - kept;
}

} // namespace

class AssignorsTest : public QObject {
    Q_OBJECT
private slots:
    void range_assigns_the_same_partition_numbers_of_every_topic_to_a_member() {
        const auto assignment = assign_range({subscriber("b", {1, 2}), subscriber("a", {1, 2})},
                                             {{numbered(1), 3}, {numbered(2), 3}});
        for (const int topic : {1, 2}) {
            QCOMPARE(assignment.at("a").at(numbered(topic)), (std::set<std::int32_t>{0, 1}));
            QCOMPARE(assignment.at("b").at(numbered(topic)), std::set<std::int32_t>{2});
        }
    }
    void range_leaves_surplus_members_without_partitions() {
        const auto assignment = assign_range(
            {subscriber("a", {1}), subscriber("b", {1}), subscriber("c", {})}, {{numbered(1), 1}});
        QCOMPARE(count_of(assignment.at("a")), std::size_t{1});
        QCOMPARE(count_of(assignment.at("b")) + count_of(assignment.at("c")), std::size_t{0});
    }
    void uniform_minimizes_partition_movement() {
        std::vector<Subscriber> members{subscriber("a", {1, 2}), subscriber("b", {1, 2})};
        const TopicSizes topics{{numbered(1), 6}, {numbered(2), 6}};
        auto assignment = assign_uniform(members, topics);

        for (Subscriber& member : members) member.before = assignment.at(member.id);
        members.push_back(subscriber("c", {1, 2}));
        assignment = assign_uniform(members, topics);
        for (const auto& [id, partitions] : assignment) QCOMPARE(count_of(partitions), std::size_t{4});
        QCOMPARE(moved(members, assignment), std::size_t{4});

        members.erase(members.begin());
        for (Subscriber& member : members) member.before = assignment.at(member.id);
        assignment = assign_uniform(members, topics);
        QCOMPARE(moved(members, assignment), std::size_t{0});
    }
    void every_partition_has_one_subscribed_owner_and_load_is_balanced() {
        for (std::uint64_t seed = 1; seed <= 300; ++seed) {
            base::Rng rng(seed);
            TopicSizes topics;
            for (int i = 0; i < 4; ++i) topics[numbered(i + 1)] = static_cast<std::int32_t>(1 + rng.below(9));

            std::vector<Subscriber> members;
            const bool same_subscriptions = rng.chance(1, 2);
            for (std::uint64_t i = 0; i < 1 + rng.below(6); ++i) {
                members.push_back(subscriber(std::to_string(i), {}));
                for (const auto& [topic, size] : topics)
                    if (same_subscriptions || rng.chance(1, 2)) members.back().topics.insert(topic);
                for (const auto& [topic, size] : topics) // The previous assignment may be invalid.
                    if (rng.chance(1, 3)) members.back().before[topic] = {0, 1, 9};
            }

            for (const bool range : {true, false}) {
                const auto assignment =
                    range ? assign_range(members, topics) : assign_uniform(members, topics);
                QCOMPARE(assignment.size(), members.size());

                std::map<std::pair<base::TopicId, std::int32_t>, int> readers;
                std::size_t min_count = 1000, max_count = 0;
                for (const Subscriber& member : members) {
                    for (const auto& [topic, indexes] : assignment.at(member.id)) {
                        VERIFY_CONTAINS(member.topics, topic);
                        for (const std::int32_t index : indexes) ++readers[{topic, index}];
                    }
                    min_count = std::min(min_count, count_of(assignment.at(member.id)));
                    max_count = std::max(max_count, count_of(assignment.at(member.id)));
                }

                for (const auto& [topic, size] : topics) {
                    const bool wanted = std::ranges::any_of(
                        members, [&](const auto& candidate) { return candidate.topics.contains(topic); });
                    for (std::int32_t i = 0; i < size; ++i) QCOMPARE((readers[{topic, i}]), wanted ? 1 : 0);
                }
                if (same_subscriptions && !range)
                    FOR_CASE(std::to_string(seed), QCOMPARE_LE(max_count - min_count, 1));
            }
        }
    }
    void uniform_drops_partitions_that_do_not_exist() {
        Subscriber member = subscriber("a", {1});
        member.before[numbered(1)] = {0, 1, 2};
        QCOMPARE(count_of(assign_uniform({member}, {{numbered(1), 2}}).at("a")), 2U);
    }
    void simple_shares_no_more_than_needed_and_keeps_its_own_assignment() {
        for (std::uint64_t seed = 1; seed <= 100; ++seed) {
            base::Rng rng(seed);
            const std::size_t parts = 1 + rng.below(5), count = 1 + rng.below(7);
            Partitions all;
            std::vector<Subscriber> members;
            for (std::size_t i = 0; i < count; ++i) members.push_back(subscriber(std::to_string(i), {0, 1}));
            for (int i = 0; i < static_cast<int>(parts); ++i) {
                all[numbered(i % 2)].insert(i);
                for (Subscriber& member : members)
                    if (rng.chance(1, 2)) member.before[numbered(i % 2)].insert(i);
            }

            const Assignment assignment = assign_simple(members, all);
            const std::size_t max_readers = (count + parts - 1) / parts;
            std::map<std::int32_t, std::size_t> readers;

            for (Subscriber& member : members) {
                member.before = assignment.at(member.id);
                QVERIFY(!member.before.empty());
                QCOMPARE_LE(count_of(member.before), (max_readers * parts + count - 1) / count);
                for (const auto& [topic, indexes] : member.before)
                    for (const std::int32_t index : indexes) QCOMPARE_LE(++readers[index], max_readers);
            }

            QCOMPARE(readers.size(), parts);
            QCOMPARE(moved(members, assign_simple(members, all)), 0U);
        }
    }
};

RIPARIUM_TEST(AssignorsTest)
#include "assignors_test.moc"
