// Who may commit offsets, when offsets expire (KIP-211), and deletions that overlap other requests.
#ifndef Q_MOC_RUN
#include "engine/groups/classic_pair.h"
#include "support/test_program.h"
#endif

using kafka::ErrorCode;
using std::chrono::milliseconds;
using std::chrono::minutes;
using std::chrono::seconds;
using test_support::ClassicPair;
using test_support::ConsumerClient;
using test_support::GroupFixture;
using test_support::subscription_bytes;

namespace {

const groups::Producer open_transaction{77, 0};

groups::Settings one_second_retention() {
    groups::Settings settings = GroupFixture::without_delay();
    settings.offsets_retention_ms = 1000;
    settings.retention_check = milliseconds(500);
    return settings;
}

} // namespace

class OffsetLifecycleTest : public QObject {
    Q_OBJECT
private slots:
    void a_commit_creates_a_group_only_without_a_generation() {
        GroupFixture group;
        const auto error = [&](const GroupFixture::CommitParams& params) {
            return group.error_of(group.commit(1, params));
        };

        QCOMPARE(error({.generation = 0}), ErrorCode::group_id_not_found);
        QCOMPARE(error({.generation = 0, .version = 8}), ErrorCode::illegal_generation);
        QCOMPARE(error({.generation = 0, .transaction = open_transaction}), ErrorCode::illegal_generation);
        for (const std::int32_t partition : {-1, 4})
            QCOMPARE(error({.generation = 0, .partition = partition}), ErrorCode::unknown_topic_or_partition);
        QCOMPARE(group.coordinator->check_offset_fetch("orders", "a", 1), ErrorCode::none);
        QCOMPARE(group.coordinator->group_count(), 0U);

        QCOMPARE(error({.partition = 3, .metadata = std::string(4096, 'x')}), ErrorCode::none);
        QCOMPARE(error({.generation = 0, .metadata = std::string(4097, 'x')}), ErrorCode::unknown_member_id);
        QCOMPARE(group.coordinator->check_offset_fetch("orders", "a", 1), ErrorCode::none);
    }

    void the_id_of_a_share_group_cannot_be_used() {
        GroupFixture group;
        group.coordinator->set_group_id_in_use([](const std::string&) { return true; });
        QCOMPARE(group.error_of(group.commit(1, {.version = 8})), ErrorCode::group_id_not_found);
        QCOMPARE(group.error_of(group.commit(1, {.transaction = open_transaction})),
                 ErrorCode::illegal_generation);
        QCOMPARE(group.error_of(group.join({})), ErrorCode::inconsistent_group_protocol);
        QCOMPARE(group.error_of(group.ask(ConsumerClient{"a"}.request())), ErrorCode::group_id_not_found);
    }

    void a_transactional_commit_is_fenced_by_any_group_metadata_that_it_has() {
        ClassicPair group;
        group.rejoin_both();

        const auto error = [&](GroupFixture::CommitParams params) {
            params.transaction = open_transaction;
            return group.error_of(group.commit(1, params));
        };

        QCOMPARE(error({}), ErrorCode::none);
        QCOMPARE(error({.generation = 0}), ErrorCode::unknown_member_id);
        QCOMPARE(error({.instance = "a"}), ErrorCode::fenced_instance_id);
        QCOMPARE(error({group.a.member}), ErrorCode::illegal_generation);
        QCOMPARE(error({group.a.member, 3}), ErrorCode::none);
        QCOMPARE(group.error_of(group.commit(1, {group.a.member, 3})), ErrorCode::rebalance_in_progress);
    }

    void a_consumer_may_commit_with_any_epoch_since_it_got_the_partition() {
        GroupFixture group;
        ConsumerClient a{"a"}, b{"b", {"other"}};
        group.settle_members({&a, &b});
        group.fail_over();

        for (std::int32_t epoch = 1; epoch <= 4; ++epoch) {
            const bool valid = epoch == 2 || epoch == 3;
            QCOMPARE(group.error_of(group.commit(1, {"a", epoch})),
                     valid ? ErrorCode::none : ErrorCode::stale_member_epoch);
            const auto commit = group.commit(
                1, {.member = "a", .generation = epoch, .transaction = open_transaction, .version = 3});
            QCOMPARE(group.error_of(commit), valid ? ErrorCode::none : ErrorCode::illegal_generation);
        }

        QCOMPARE(group.error_of(group.commit(1, {.member = "a", .generation = 3, .version = 8})),
                 ErrorCode::unsupported_version);
        QCOMPARE(group.coordinator->check_offset_fetch("orders", {}, 0), ErrorCode::unknown_member_id);
        QCOMPARE(group.coordinator->check_offset_fetch("orders", "c", -1), ErrorCode::unknown_member_id);
    }

    void only_the_partitions_of_an_open_transaction_are_unstable() {
        GroupFixture group;
        for (const std::int32_t partition : {0, 1}) group.commit(5, {.partition = partition});
        group.commit(5, {.topic = "other"});
        group.commit(8, {.transaction = open_transaction});
        std::vector<std::int64_t> offsets;
        for (const auto& topic : group.coordinator->offsets("orders", std::nullopt, true))
            for (const auto& partition : topic.partitions) offsets.push_back(partition.committed_offset);
        QCOMPARE(offsets, (std::vector<std::int64_t>{5, -1, 5}));
    }

    void an_offset_is_deleted_if_its_topic_was_deleted_during_the_write() {
        GroupFixture group;
        group.auto_commit_appends = false;
        group.commit(5);
        group.topics.remove("t");
        group.coordinator->topic_deleted(group.now, "t");
        group.settle();
        group.fail_over();
        QCOMPARE(group.coordinator->group_count(), 0U);
    }

    void failed_or_abandoned_writes_change_no_offset() {
        GroupFixture group;
        group.commit(5);
        group.auto_commit_appends = false;

        const auto requests = {group.commit(6), group.delete_offset("t")};
        group.settle(ErrorCode::not_enough_replicas);
        const auto deletion = group.delete_group();
        group.settle(ErrorCode::not_enough_replicas);

        QCOMPARE(group.error_of(deletion), ErrorCode::coordinator_not_available);
        for (const auto token : requests)
            QCOMPARE(group.error_of(token), ErrorCode::coordinator_not_available);
        QCOMPARE(group.committed(), 5);

        const auto commit = group.commit(7);
        group.coordinator->resign();
        group.settle();
        QCOMPARE(group.error_of(commit), ErrorCode::not_coordinator);
        QCOMPARE(group.coordinator->group_count(), 0U);
    }

    void a_commit_fails_exactly_at_the_commit_timeout() {
        GroupFixture group;
        group.auto_commit_appends = false;
        const auto commit = group.commit(5);
        group.wait(milliseconds(4999));
        QVERIFY(group.is_pending(commit));
        QCOMPARE(group.coordinator->next_deadline(), group.now.instant + milliseconds(1));
        group.wait(milliseconds(1));
        QCOMPARE(group.error_of(commit), ErrorCode::coordinator_not_available);
    }

    void tombstones_are_written_only_for_offsets_that_exist() {
        GroupFixture group;
        QCOMPARE(group.error_of(group.delete_offset("t")), ErrorCode::group_id_not_found);

        for (const std::int32_t partition : {0, 1}) group.commit(5, {.partition = partition});
        group.auto_commit_appends = false;
        group.coordinator->topic_deleted(group.now, "other");
        QCOMPARE(group.error_of(group.delete_offset("other")), ErrorCode::none);
        QCOMPARE(group.error_of(group.delete_offset("t", 2)), ErrorCode::none);

        const auto unknown = group.response_to<wire::OffsetDeleteResponse>(group.delete_offset("t", 4));
        QCOMPARE(ErrorCode{unknown->topics.at(0).partitions.at(0).error_code},
                 ErrorCode::unknown_topic_or_partition);

        group.wait(minutes(10));
        QCOMPARE(group.pending_appends(), 0U);

        group.delete_offset("t");
        group.settle();
        QCOMPARE(group.committed("t", 0), -1);
        QCOMPARE(group.committed("t", 1), 5);
    }

    void a_group_that_is_being_deleted_accepts_no_request() {
        for (const bool classic : {false, true}) {
            GroupFixture group(one_second_retention());
            const auto join = ConsumerClient{"a"}.request();
            if (!classic) {
                group.ask(join);
                group.leave("a");
            }
            group.commit(5);

            group.auto_commit_appends = false;
            group.delete_group();
            for (const auto token : {group.commit(6), group.join({}), group.ask(join)})
                QCOMPARE(group.error_of(token), ErrorCode::coordinator_not_available);
            for (const auto token : {group.delete_group(), group.delete_offset("t")})
                QCOMPARE(group.error_of(token), ErrorCode::group_id_not_found);
            QCOMPARE(group.state(), "Dead");
            VERIFY_EMPTY(group.coordinator->list({}));

            group.coordinator->topic_deleted(group.now, "t");
            group.wait(seconds(2));
            QCOMPARE(group.pending_appends(), 1U);
        }
    }

    void an_offset_without_members_expires_after_its_own_or_the_default_retention() {
        for (const auto& [retention, checks] : {std::pair(-1, 2), {0, 1}, {2000, 4}}) {
            GroupFixture group(one_second_retention());
            group.commit(5, {.retention_ms = retention});
            group.fail_over();

            for (int i = 0; i < checks; ++i) {
                QCOMPARE(group.committed(), 5);
                group.wait(milliseconds(500));
            }
            QCOMPARE(group.state(), "Dead");
        }
    }

    void a_consumer_group_keeps_only_the_offsets_of_subscribed_topics() {
        for (const ConsumerClient& member : {ConsumerClient{"a"}, ConsumerClient{"a", {}, "t+"}}) {
            GroupFixture group(one_second_retention());
            for (const char* topic : {"t", "other"}) group.commit(5, {.topic = topic});

            group.ask(member.request());
            group.wait(seconds(2));
            QCOMPARE(group.committed("t"), 5);
            QCOMPARE(group.committed("other"), -1);

            group.leave("a");
            group.wait(seconds(2));
            QCOMPARE(group.state(), "Dead");
        }
    }

    void a_classic_group_loses_unsubscribed_offsets_only_if_its_subscriptions_are_known() {
        for (const std::string type : {"consumer", "connect"}) {
            for (const bool readable : {false, true}) {
                GroupFixture group(one_second_retention());
                group.commit(5);
                const auto join = group.join_dynamic(
                    {.metadata = readable ? subscription_bytes({"other"}) : "?", .type = type});

                group.wait(seconds(2));
                QCOMPARE(group.committed(), 5); // The rebalance has not finished.

                group.sync(group.joined(join).value());
                group.wait(seconds(2));
                QCOMPARE(group.committed(), type == "consumer" && readable ? -1 : 5);
                QCOMPARE(group.error_of(group.delete_offset("t")),
                         type == "consumer" ? ErrorCode::none : ErrorCode::non_empty_group);
            }
        }
    }

    void a_group_does_not_expire_during_a_commit_a_transaction_or_a_join() {
        GroupFixture group(one_second_retention());
        group.commit(5, {.group = "transactional", .transaction = open_transaction});
        group.join({.group = "joining"});
        group.auto_commit_appends = false;
        group.commit(5);
        group.wait(seconds(2));
        group.settle();
        QCOMPARE(group.coordinator->group_count(), 3U);
    }

    void a_tick_keeps_a_group_whose_first_offset_is_being_written_or_whose_last_was_deleted() {
        GroupFixture group;
        group.auto_commit_appends = false;
        group.commit(5);
        group.wait(seconds(1));
        QCOMPARE(group.state(), "Empty");

        group.settle();
        group.delete_offset("t");
        group.settle();
        group.wait(seconds(1));
        QCOMPARE(group.state(), "Empty");
    }

    void retention_counts_from_the_last_leave_after_a_failover_too() {
        ClassicPair group(one_second_retention());
        group.commit(5, {group.a.member, 2});
        group.wait(seconds(2));
        for (const char* instance : {"a", "b"}) group.leave("", instance);
        group.fail_over();
        group.wait(milliseconds(999));
        QCOMPARE(group.committed(), 5);
    }
};

RIPARIUM_TEST(OffsetLifecycleTest)
#include "offset_lifecycle_test.moc"
