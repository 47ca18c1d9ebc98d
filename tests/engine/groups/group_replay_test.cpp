// Replay of damaged or compacted logs, and of records that other versions of Kafka wrote.
#ifndef Q_MOC_RUN
#include "engine/groups/classic_pair.h"
#include "engine/groups/share_fixture.h"
#include "support/test_program.h"
#endif

using std::chrono::seconds;
using test_support::ClassicPair;
using test_support::ConsumerClient;
using test_support::GroupFixture;
using test_support::ShareFixture;

class GroupReplayTest : public QObject {
    Q_OBJECT
private slots:
    void every_truncated_key_or_value_is_an_error() {
        ClassicPair group;
        group.commit(5, {group.a.member, 2});
        group.ask(ConsumerClient{"c"}.request());

        ShareFixture share;
        share.join("a");

        const auto truncate = [](auto& coordinator, const records::KeyValue& record) {
            for (std::size_t size = 0; size < record.key.size(); ++size)
                QVERIFY(!coordinator.replay(base::Bytes(record.key).first(size), std::nullopt).has_value());
            for (std::size_t size = 0; record.value && size < record.value->size(); ++size)
                QVERIFY(!coordinator.replay(record.key, base::Bytes(*record.value).first(size)).has_value());
        };

        for (const auto& entry : group.log) truncate(*group.coordinator, entry.record);
        for (const auto& record : share.log) truncate(*share.core, record);

        const std::vector<base::Byte> unknown_type{0, 99};
        QVERIFY(group.coordinator->replay(unknown_type, std::nullopt));
        QVERIFY(!*share.core->replay(unknown_type, std::nullopt));
    }

    void tombstones_left_by_compaction_create_no_group() {
        GroupFixture group;
        group.ask(ConsumerClient{"a"}.request());
        group.leave("a");
        std::erase_if(group.log, [](const auto& entry) { return entry.record.value.has_value(); });
        group.fail_over();
        QCOMPARE(group.state(), "Dead");
        group.log.insert(group.log.begin(), {groups::offset_record("orders", "t", 0, {5})});
        group.fail_over();
        QCOMPARE(group.coordinator->list({}).at(0).group_type, "classic");
        VERIFY_EMPTY(group.taken_over);

        ShareFixture share;
        share.join("a");
        share.leave("a");
        std::erase_if(share.log, [](const auto& record) { return record.value.has_value(); });
        share.restart();
        QVERIFY(!share.core->find("workers"));
    }

    void a_classic_tombstone_does_not_delete_a_consumer_group() {
        GroupFixture group;
        group.ask(ConsumerClient{"a"}.request());
        group.log.push_back({groups::group_tombstone("orders")});
        group.fail_over();
        QCOMPARE(group.state(), "Stable");
    }

    void offset_keys_from_before_kafka_0_9_are_read() {
        GroupFixture group;
        group.commit(5);
        group.log.at(0).record.key.at(1) = 0;
        group.fail_over();
        QCOMPARE(group.committed(), 5);
    }

    void a_missing_leader_and_rebalance_timeout_get_defaults() {
        for (const std::int32_t timeout : {-1, 0}) {
            groups::Group group("orders");
            wire::GroupMetadataValue value;
            value.leader = "gone";
            value.members.emplace_back().member_id = "a";
            value.members[0].rebalance_timeout = timeout;
            value.members[0].session_timeout = 9000;

            group.restore(value);
            QVERIFY(group.is_leader("a"));
            QCOMPARE(group.rebalance_timeout(), seconds(timeout < 0 ? 9 : 0));
        }
    }

    void missing_assignment_epochs_and_unknown_member_states_get_defaults() {
        using Value = wire::ConsumerGroupCurrentMemberAssignmentValue;
        for (const int state : {-1, 127}) {
            Value value;
            value.member_epoch = 7;
            value.state = static_cast<std::int8_t>(state);
            value.assigned_partitions.emplace_back().partitions = {0, 1};
            value.assigned_partitions[0].assignment_epochs = std::vector{5};
            value.assigned_partitions.emplace_back().partitions = {2};

            groups::ConsumerGroup group;
            group.apply(groups::Entry<Value>{"a", value});
            QCOMPARE(group.member("a")->state, groups::ConsumerMember::State::unreleased_partitions);
            for (const std::int32_t partition : {0, 1, 2})
                QCOMPARE(group.member("a")->assignment_epoch_of({}, partition), partition == 0 ? 5 : 7);
        }
    }

    void a_classic_tombstone_is_written_only_for_a_classic_record() {
        for (const bool was_classic : {false, true}) {
            GroupFixture group;
            if (was_classic) group.leave(group.joined(group.join_dynamic())->member_id);

            group.ask(ConsumerClient{"a"}.request());
            group.leave("a");
            group.delete_group();

            const auto tombstones = std::ranges::count_if(group.log, [](const auto& entry) {
                return !entry.record.value && entry.record.key == groups::group_tombstone("orders").key;
            });
            QCOMPARE(tombstones, was_classic ? 1 : 0);
        }
    }

    void a_share_assignment_may_precede_its_member_after_compaction() {
        const groups::ShareMember member{.id = "a", .epoch = 3};
        groups::ShareGroup group;
        group.apply(groups::Entry<wire::ShareGroupCurrentMemberAssignmentValue>{"gone"});
        group.apply(groups::assignment_record(member));
        group.apply(groups::metadata_record(member));
        QCOMPARE(group.members().size(), 1);
        QCOMPARE(*group.member("a"), member);
    }
};

RIPARIUM_TEST(GroupReplayTest)
#include "group_replay_test.moc"
