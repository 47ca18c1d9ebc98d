// Changes to a single partition: elections, eligible leader replicas (ELR) and reassignments.
#include "cluster_fixture.h"
#include "kafka/metadata/controller/partition_change.h"
#include "support/test_program.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

using namespace metadata;
using test::ids;

namespace {

PartitionInfo partition(std::initializer_list<int> replicas, std::initializer_list<int> isr, int leader) {
    PartitionInfo p;
    p.replicas = ids(replicas);
    p.isr = ids(isr);
    p.leader = BrokerId(leader);
    p.leader_epoch = LeaderEpoch(5);
    p.partition_epoch = 7;

    for (const int id : replicas) {
        p.directories.emplace_back().bytes[0] = static_cast<base::Byte>(id);
    }
    return p;
}

/// A partition's state, the live brokers and the topic's rules.
struct Scenario {
    PartitionInfo now;
    Replicas alive = ids({1, 2, 3});
    TopicRules rules{.min_isr = 2, .eligible_replicas = true, .unclean_allowed = false};

    PartitionInfo after(const PartitionTarget& target,
                        std::optional<PartitionChangeRecord>* written = nullptr) {
        const BrokerRules brokers{[this](BrokerId id) { return contains(alive, id); },
                                  [](BrokerId id) {
                                      base::Uuid directory;
                                      directory.bytes[0] = static_cast<base::Byte>(id.value);
                                      return directory;
                                  }};

        const auto record = change_partition({}, PartitionIndex(0), now, target, rules, brokers);
        if (written != nullptr) *written = record;

        PartitionInfo p = now;
        if (record) apply_change(p, *record);
        return p;
    }
    PartitionInfo without(int gone, bool unclean = false) {
        PartitionTarget target(now);
        std::erase(target.isr, BrokerId(gone));
        std::erase(alive, BrokerId(gone));
        if (unclean) target.unclean_shutdown = BrokerId(gone);
        return now = after(target);
    }
    PartitionInfo recovered_by(int leader) {
        PartitionTarget target(now);
        target.recovery_leader = BrokerId(leader);
        return now = after(target);
    }
    PartitionInfo elected(Election election = Election::online) {
        PartitionTarget target(now);
        target.election = election;
        return now = after(target);
    }
};

QString state_text(const PartitionInfo& p) {
    const auto list = [](const Replicas& replicas) {
        std::vector<int> numbers;
        for (const BrokerId id : replicas) numbers.push_back(id.value);
        return fmt::format("{}", fmt::join(numbers, ","));
    };

    std::string text = fmt::format("leader {} epoch {}.{} isr {}", p.leader.value, p.leader_epoch.value,
                                   p.partition_epoch, list(p.isr));
    if (!p.elr.empty()) text += " elr " + list(p.elr);
    if (!p.last_known_elr.empty()) text += " last " + list(p.last_known_elr);
    if (p.recovering) text += " recovering";

    text += " of " + list(p.replicas);
    if (!p.adding.empty()) text += " +" + list(p.adding);
    if (!p.removing.empty()) text += " -" + list(p.removing);
    return QString::fromStdString(text);
}

} // namespace

class PartitionChangeTest : public QObject {
    Q_OBJECT
private slots:
    void an_unchanged_target_writes_no_record() {
        Scenario scenario{partition({1, 2, 3}, {1, 2, 3}, 1)};
        std::optional<PartitionChangeRecord> written;
        scenario.after(PartitionTarget(scenario.now), &written);
        QVERIFY(!written);
    }
    void replicas_that_leave_an_isr_below_min_isr_stay_eligible() {
        Scenario scenario{partition({3, 1, 2}, {3, 1, 2}, 3)};
        QCOMPARE(state_text(scenario.without(3)), u"leader 1 epoch 6.8 isr 1,2 of 3,1,2"_qs);
        QCOMPARE(state_text(scenario.without(1)), u"leader 2 epoch 7.9 isr 2 elr 1 of 3,1,2"_qs);
        QCOMPARE(state_text(scenario.without(2)), u"leader -1 epoch 8.10 isr  elr 1,2 last 2 of 3,1,2"_qs);

        scenario.alive = ids({3});
        QCOMPARE(state_text(scenario.elected()), u"leader -1 epoch 8.10 isr  elr 1,2 last 2 of 3,1,2"_qs);

        scenario.alive = ids({3, 1});
        QCOMPARE(state_text(scenario.elected()), u"leader 1 epoch 9.11 isr 1 elr 2 of 3,1,2"_qs);

        // The ISR is at min ISR again, so the ELR is cleared.
        PartitionTarget grown(scenario.now);
        grown.isr = ids({1, 3});
        QCOMPARE(state_text(scenario.now = scenario.after(grown)),
                 u"leader 1 epoch 9.12 isr 1,3 of 3,1,2"_qs);
    }
    void an_unclean_shutdown_removes_a_replica_from_the_elr() {
        Scenario scenario{partition({1, 2, 3}, {1, 2}, 1)};
        scenario.without(1);
        QCOMPARE(state_text(scenario.now), u"leader 2 epoch 6.8 isr 2 elr 1 of 1,2,3"_qs);
        QCOMPARE(state_text(scenario.without(1, true)), u"leader 2 epoch 6.9 isr 2 last 1 of 1,2,3"_qs);
    }
    void when_all_stopped_uncleanly_only_unclean_recovery_elects() {
        Scenario scenario{partition({1, 2, 3}, {1, 2, 3}, 1)};
        scenario.without(1, true);
        scenario.without(3, true);
        QCOMPARE(state_text(scenario.without(2, true)), u"leader -1 epoch 7.10 isr  last 2,3 of 1,2,3"_qs);

        scenario.alive = ids({1, 2, 3});
        QCOMPARE(state_text(scenario.elected()), u"leader -1 epoch 7.10 isr  last 2,3 of 1,2,3"_qs);
        QCOMPARE(state_text(scenario.recovered_by(2)), u"leader 2 epoch 8.11 isr 2 recovering of 1,2,3"_qs);

        PartitionTarget settled(scenario.now);
        settled.isr = ids({2, 1});
        settled.recovering = false;
        QCOMPARE(state_text(scenario.after(settled)), u"leader 2 epoch 8.12 isr 2,1 of 1,2,3"_qs);
    }
    void without_elr_the_last_isr_member_stays_in_the_isr() {
        Scenario scenario{partition({1, 2}, {1}, 1)};
        scenario.rules.eligible_replicas = false;
        QCOMPARE(state_text(scenario.without(1)), u"leader -1 epoch 6.8 isr 1 of 1,2"_qs);
        scenario.alive = ids({1, 2});
        QCOMPARE(state_text(scenario.elected()), u"leader 1 epoch 7.9 isr 1 of 1,2"_qs);
    }
    void an_out_of_sync_replica_leads_only_through_unclean_recovery() {
        Scenario scenario{partition({1, 2}, {1}, 1)};
        scenario.without(1);
        QCOMPARE(state_text(scenario.now), u"leader -1 epoch 6.8 isr  elr 1 last 1 of 1,2"_qs);
        QCOMPARE(state_text(scenario.elected(Election::preferred)),
                 u"leader -1 epoch 6.8 isr  elr 1 last 1 of 1,2"_qs);
        QCOMPARE(state_text(scenario.recovered_by(2)), u"leader 2 epoch 7.9 isr 2 recovering of 1,2"_qs);
    }
    void a_preferred_election_moves_leadership_only_within_the_isr() {
        Scenario scenario{partition({1, 2, 3}, {3, 2}, 3)};
        QCOMPARE(state_text(scenario.elected(Election::preferred)),
                 u"leader 3 epoch 5.7 isr 3,2 of 1,2,3"_qs);
        scenario.now.isr = ids({3, 2, 1});
        QCOMPARE(state_text(scenario.elected()), u"leader 3 epoch 5.7 isr 3,2,1 of 1,2,3"_qs);
        QCOMPARE(state_text(scenario.elected(Election::preferred)),
                 u"leader 1 epoch 6.8 isr 3,2,1 of 1,2,3"_qs);
    }
    void an_eligible_replica_does_not_lead_while_the_isr_has_a_member() {
        // Broker 1 would be alone in the ISR, and broker 2, which also has all records, would be dropped.
        Scenario scenario{partition({1, 2, 3}, {2}, 2)};
        scenario.now.elr = ids({1});
        QCOMPARE(state_text(scenario.elected(Election::preferred)),
                 u"leader 2 epoch 5.7 isr 2 elr 1 of 1,2,3"_qs);
    }
    void a_reassignment_ends_when_every_target_is_in_sync() {
        Scenario scenario{partition({4, 5, 1, 2}, {1, 2}, 1)};
        scenario.now.adding = ids({4, 5});
        scenario.now.removing = ids({1, 2});
        scenario.alive = ids({1, 2, 4, 5});

        PartitionTarget one(scenario.now);
        one.isr = ids({1, 2, 4});
        QCOMPARE(state_text(scenario.now = scenario.after(one)),
                 u"leader 1 epoch 5.8 isr 1,2,4 of 4,5,1,2 +4,5 -1,2"_qs);

        PartitionTarget both(scenario.now);
        both.isr = ids({1, 2, 4, 5});
        QCOMPARE(state_text(scenario.now = scenario.after(both)), u"leader 4 epoch 6.9 isr 4,5 of 4,5"_qs);
        QCOMPARE(int{scenario.now.directories[1].bytes[0]}, 5);
        QCOMPARE(scenario.now.directories.size(), std::size_t{2});
    }
    void removing_a_replica_bumps_the_leader_epoch() {
        Scenario scenario{partition({1, 2, 3}, {1, 2, 3}, 1)};
        scenario.now.removing = ids({3});
        QCOMPARE(state_text(scenario.elected()), u"leader 1 epoch 6.8 isr 1,2 of 1,2"_qs);
    }
};

RIPARIUM_TEST(PartitionChangeTest)
#include "partition_change_test.moc"
