// Classic members of a consumer group, and the conditions for an upgrade or a downgrade (KIP-848).
#ifndef Q_MOC_RUN
#include "engine/groups/classic_pair.h"
#include "support/test_program.h"
#endif

using kafka::ErrorCode;
using std::chrono::seconds;
using test_support::assignment_bytes;
using test_support::ClassicPair;
using test_support::ConsumerClient;
using test_support::GroupFixture;
using test_support::subscription_bytes;

namespace {

/// The classic pair after a consumer-protocol member has joined. All have reached epoch 3.
struct UpgradedPair : ClassicPair {
    explicit UpgradedPair(groups::Settings settings = without_delay()) : ClassicPair(std::move(settings)) {
        send_heartbeat(modern);
        rejoin_both();
        assign();
    }
    ConsumerClient modern{"modern", {"other"}};
};

} // namespace

class MixedProtocolsTest : public QObject {
    Q_OBJECT
private slots:
    void an_upgrade_requires_standard_consumers_within_the_size_limit() {
        const auto upgrades = [](GroupFixture& group) {
            return group.error_of(group.ask(ConsumerClient{"c"}.request()));
        };

        const auto with_user_data = [](const std::string& data) {
            wire::ConsumerProtocolAssignment assignment;
            assignment.user_data = GroupFixture::bytes(data);
            return test_support::with_version(assignment, 1);
        };

        const std::string topics = subscription_bytes({"t"});
        const struct {
            std::string type, subscription, assignment;
            bool accepted;
        } cases[] = {{"consumer", topics, "", true},
                     {"consumer", topics, with_user_data(""), true},
                     {"consumer", topics, with_user_data("x"), false},
                     {"consumer", topics, "?", false},
                     {"consumer", "?", "", false},
                     {"connect", topics, "", false}};

        for (const auto& row : cases) {
            GroupFixture group;
            const auto member =
                *group.joined(group.join_dynamic({.metadata = row.subscription, .type = row.type}));
            group.sync(member, {{member.member_id, row.assignment}});
            QCOMPARE(upgrades(group), row.accepted ? ErrorCode::none : ErrorCode::group_id_not_found);
        }

        ClassicPair group;
        QCOMPARE(group.error_of(group.ask({"orders", "c", 2})), ErrorCode::group_id_not_found);

        group.fail_over({.consumer_max_size = 1});
        QCOMPARE(upgrades(group), ErrorCode::group_id_not_found);
        group.fail_over({.consumer_max_size = 2});
        QCOMPARE(upgrades(group), ErrorCode::group_max_size_reached);
    }

    void classic_members_are_told_to_rejoin_while_the_upgrade_is_written() {
        ClassicPair group;
        group.rejoin_both();
        const auto sync = group.sync(group.follower);

        group.auto_commit_appends = false;
        group.ask(ConsumerClient{"c"}.request());
        QCOMPARE(group.error_of(sync), ErrorCode::rebalance_in_progress);
        QCOMPARE(group.heartbeat(group.leader), ErrorCode::rebalance_in_progress);
        QCOMPARE(group.error_of(group.commit(1, {group.a.member, 3})), ErrorCode::rebalance_in_progress);

        const auto join = group.join(group.a);
        group.settle(ErrorCode::not_leader_or_follower);
        QCOMPARE_NE(group.error_of(join), ErrorCode::none);
        QCOMPARE(group.state(), "CompletingRebalance");
    }

    void a_group_can_be_upgraded_before_its_first_generation() {
        GroupFixture group{groups::Settings()};
        const auto join = group.join_dynamic({.metadata = subscription_bytes({"t"})});
        group.ask(ConsumerClient{"c"}.request());
        QCOMPARE(group.error_of(join), ErrorCode::rebalance_in_progress);
        const auto again =
            group.join({.member = group.joined(join)->member_id, .metadata = subscription_bytes({"t"})});
        QCOMPARE(group.error_of(group.sync(group.joined(again).value())), ErrorCode::none);
    }

    void requests_of_classic_members_are_fenced_with_classic_errors() {
        UpgradedPair group;
        const struct {
            std::string member;
            std::int32_t generation;
            std::optional<std::string> instance;
            ErrorCode error;
        } cases[] = {{group.a.member, 3, "a", ErrorCode::none},
                     {group.a.member, 2, {}, ErrorCode::illegal_generation},
                     {group.a.member, 3, "b", ErrorCode::fenced_instance_id},
                     {group.a.member, 3, "c", ErrorCode::unknown_member_id},
                     {"modern", 3, {}, ErrorCode::unknown_member_id}};

        for (const auto& [member, generation, instance, error] : cases) {
            QCOMPARE(group.coordinator->heartbeat(
                         group.now, group.request_of<wire::HeartbeatRequest>(member, generation, instance)),
                     error);
            QCOMPARE(group.error_of(group.send_sync(
                         group.request_of<wire::SyncGroupRequest>(member, generation, instance))),
                     error);
        }

        const auto inconsistent = ErrorCode::inconsistent_group_protocol;
        QCOMPARE(group.sync_with_protocol(group.leader, "connect", "range"), inconsistent);
        QCOMPARE(group.sync_with_protocol(group.leader, "consumer", "sticky"), inconsistent);
        QCOMPARE(group.sync_with_protocol(group.leader, "consumer", "range"), ErrorCode::none);

        QCOMPARE(group.error_of(group.commit(1, {group.a.member, 4})), ErrorCode::illegal_generation);
        QCOMPARE(group.leave("unknown"), ErrorCode::unknown_member_id);
        QCOMPARE(group.leave(group.a.member, "b"), ErrorCode::fenced_instance_id);

        QCOMPARE(group.leave("", "b"), ErrorCode::none);
        QCOMPARE(group.heartbeat(group.follower), ErrorCode::unknown_member_id);
    }

    void a_classic_join_is_validated() {
        UpgradedPair group;
        group.fail_over({.consumer_max_size = 5, .consumer_upgrade = false});

        const auto error = [&](GroupFixture::JoinParams params) {
            params.metadata = group.a.metadata;
            return group.error_of(group.join(params));
        };

        QCOMPARE(error({.instance = "c", .type = "connect"}), ErrorCode::inconsistent_group_protocol);
        QCOMPARE(error({.instance = "c", .protocols = {"sticky"}}), ErrorCode::inconsistent_group_protocol);
        QCOMPARE(error({"x", "c"}), ErrorCode::unknown_member_id);
        QCOMPARE(error({.instance = "c"}), ErrorCode::none);
        QCOMPARE(error({"x", "c"}), ErrorCode::fenced_instance_id);

        QCOMPARE(error({.version = 4}), ErrorCode::member_id_required);
        QCOMPARE(error({.version = 3}), ErrorCode::none);
        QCOMPARE(error({.version = 3}), ErrorCode::group_max_size_reached);
        QCOMPARE(error(group.a), ErrorCode::none);
    }

    void a_classic_join_keeps_the_rack_and_instance_that_it_omits() {
        UpgradedPair group;
        wire::ConsumerProtocolSubscription in_rack;
        in_rack.rack_id = "east";
        group.join({.member = group.a.member, .metadata = test_support::with_version(in_rack, 3)});
        QCOMPARE(group.error_of(group.join(group.a)), ErrorCode::none);
        QCOMPARE(group.coordinator->describe_consumers("orders").members.at(0).rack_id, "east");
    }

    void a_static_member_keeps_its_partitions_when_it_restarts_with_either_protocol() {
        UpgradedPair group;
        const auto restarted = group.joined(group.restart(group.b)).value();
        QCOMPARE(restarted.generation_id, 3);
        QCOMPARE(group.part(group.sync(restarted)), assignment_bytes({2, 3}));

        ConsumerClient upgraded{.id = "new", .instance = "b"};
        QCOMPARE(group.send_heartbeat(upgraded), ErrorCode::none);
        QCOMPARE(upgraded.epoch, 3);
        QCOMPARE(upgraded.count(), 2);
        QCOMPARE(group.heartbeat(restarted, "b"), ErrorCode::fenced_instance_id);
    }

    void a_classic_member_rejoins_once_the_partitions_it_waits_for_are_released() {
        GroupFixture group;
        ConsumerClient owner{"owner"};
        group.send_heartbeat(owner);
        const auto member = *group.joined(group.join_dynamic({.metadata = subscription_bytes({"t"})}));
        QCOMPARE(group.heartbeat(member), ErrorCode::none);
        for (int i = 0; i < 2; ++i) group.send_heartbeat(owner);
        QCOMPARE(group.heartbeat(member), ErrorCode::rebalance_in_progress);
    }

    void a_member_behind_the_assignment_epoch_may_sync_only_to_revoke() {
        UpgradedPair group;
        group.a.metadata = subscription_bytes({"other"}, {{"t", {0, 1}}});
        const auto revoking = group.joined(group.join(group.a)).value();
        QCOMPARE(revoking.generation_id, 3);
        QCOMPARE(group.error_of(group.sync(revoking)), ErrorCode::none);
        QCOMPARE(group.error_of(group.sync(group.follower)), ErrorCode::rebalance_in_progress);
    }

    void a_classic_member_that_does_not_sync_in_time_is_removed() {
        UpgradedPair group;
        group.a.rebalance_ms = 2000;
        group.join(group.a);
        group.ask(ConsumerClient{"c", {"other"}}.request());
        group.wait(seconds(2));
        QCOMPARE(group.heartbeat(group.leader), ErrorCode::unknown_member_id);
    }

    void without_downgrade_the_classic_members_trigger_the_next_assignment() {
        UpgradedPair group;
        group.fail_over({.consumer_downgrade = false});

        group.leave(group.b.member);
        QCOMPARE(group.heartbeat(group.leader), ErrorCode::none);

        group.leave("modern");
        QCOMPARE(group.state(), "Assigning");
        QCOMPARE(group.heartbeat(group.leader), ErrorCode::rebalance_in_progress);

        group.wait(seconds(1));
        QCOMPARE(group.heartbeat(group.joined(group.join(group.a)).value()), ErrorCode::none);
    }

    void a_downgrade_takes_effect_once_written_and_uses_a_common_protocol() {
        UpgradedPair group;
        group.a.protocols = {"sticky", "range"};
        group.join(group.a);

        group.auto_commit_appends = false;
        const auto leave = group.ask({"orders", "modern", -1});
        group.settle(ErrorCode::not_enough_replicas);
        QCOMPARE(group.error_of(leave), ErrorCode::coordinator_not_available);
        QCOMPARE(group.coordinator->describe_consumers("orders").members.size(), 3U);

        group.leave("modern");
        group.settle();
        group.fail_over();

        const auto described = group.coordinator->describe("orders");
        QCOMPARE(described.protocol_data, "range");
        QCOMPARE(described.members.at(0).member_metadata, GroupFixture::bytes(group.a.metadata));
    }

    void an_empty_consumer_group_stays_one_if_its_conversion_fails() {
        GroupFixture group;
        group.ask(ConsumerClient{"a"}.request());
        group.leave("a");
        group.auto_commit_appends = false;
        const auto join = group.join({});
        group.settle(ErrorCode::not_enough_replicas);
        QCOMPARE(group.error_of(join), ErrorCode::coordinator_not_available);
        QCOMPARE(group.coordinator->list({}).at(0).group_type, "consumer");
    }

    void assignments_omit_deleted_topics() {
        UpgradedPair group;
        group.topics.remove("t");
        QCOMPARE(group.part(group.sync(group.leader)),
                 test_support::with_version(wire::ConsumerProtocolAssignment(), 1));
        VERIFY_EMPTY(
            group.coordinator->describe_consumers("orders").members.at(0).assignment.topic_partitions);
    }

    void a_classic_member_is_told_to_rejoin_until_it_has_revoked_an_unsubscribed_topic() {
        UpgradedPair group;
        group.fail_over({}); // The assignment interval now delays the next assignment epoch.
        group.a.metadata = subscription_bytes({}, {{"t", {0, 1}}});
        group.join(group.a);
        QCOMPARE(group.heartbeat(group.leader), ErrorCode::rebalance_in_progress);
    }
};

RIPARIUM_TEST(MixedProtocolsTest)
#include "mixed_protocols_test.moc"
