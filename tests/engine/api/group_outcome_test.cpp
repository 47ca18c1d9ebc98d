#include "analysis/group_outcome.h"
#include "base/hash.h"
#include "row_fixtures.h"
#include "support/test_program.h"

using namespace api;
using namespace row_fixtures;

namespace {

constexpr std::int32_t offsets_partitions = 50;

/// Group "billing" consumes both partitions of "orders". Broker 2 is its coordinator.
struct GroupScenario {
    GroupScenario() {
        put(rows, "orders", 0, {1, 2, 3}, {1, 2, 3}, 1);
        put(rows, "orders", 1, {2, 3, 1}, {1, 2, 3}, 2);
        put(rows, "scratch", 0, {2}, {2}, 2, 1);

        rows.topics[{"__consumer_offsets"}].partitions = offsets_partitions;
        put(rows, "__consumer_offsets", base::partition_of_id("billing", offsets_partitions), {2, 3, 1},
            {1, 2, 3}, 2);

        billing.id = "billing";
        billing.offsets = {{"orders", 0, 7}, {"orders", 1, 8}};

        rows.azs["b"].name = "b";
        rows.azs["b"].subnet = "127.10.2.0/24";
    }
    std::vector<GroupOutcome> after(const Loss& loss) const {
        return affected_groups(rows, loss, what_if(rows, loss), {billing});
    }
    RowStore rows = three_azs();
    Group billing;
};

const Loss az_b{.kind = LossKind::az, .az = "b", .node = {}};

} // namespace

class GroupOutcomeTest : public QObject {
    Q_OBJECT
private slots:
    void the_coordinator_and_partition_leaders_move_to_another_broker() {
        GroupScenario scenario;
        const auto affected = scenario.after(az_b);

        QCOMPARE(affected.size(), std::size_t{1});
        QVERIFY(affected[0].coordinator_moves);
        QCOMPARE(affected[0].coordinator, 3);
        QCOMPARE(affected[0].moved, 1);
        QCOMPARE(affected[0].unread, 0);
        QCOMPARE(affected[0].partitions, 2);

        VERIFY_EMPTY(scenario.after({.kind = LossKind::node, .az = {}, .node = broker(3)}));
    }
    void partitions_without_a_leader_are_counted() {
        GroupScenario scenario;
        scenario.billing.offsets.push_back({"scratch", 0, 1});
        scenario.billing.offsets.push_back({"deleted", 0, 1});
        QCOMPARE(scenario.after(az_b)[0].unread, 1);
        QCOMPARE(scenario.after(az_b)[0].partitions, 3);
    }
    void members_located_in_a_lost_az_are_reported_as_lost() {
        GroupScenario scenario;
        scenario.billing.members = {{"1", "rack-matches", "/127.0.0.1", {}, {}, "b"},
                                    {"2", "host-in-subnet", "/127.10.2.77", {}, {}, {}},
                                    {"3", "elsewhere", "/127.10.21.7", {}, {}, {}},
                                    {"4", "rack-differs", "/127.10.2.7", {}, {}, "a"}};
        QCOMPARE(scenario.after(az_b)[0].lost, (std::vector<std::string>{"rack-matches", "host-in-subnet"}));
        QCOMPARE(scenario.after(az_b)[0].members, 4);
    }
};

RIPARIUM_TEST(GroupOutcomeTest)
#include "group_outcome_test.moc"
