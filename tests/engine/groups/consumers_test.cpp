// Membership in groups that use the consumer protocol (KIP-848).
#ifndef Q_MOC_RUN
#include "engine/groups/group_fixture.h"
#include "kafka/groups/consumer/consumer_steps.h"
#include "support/test_program.h"
#endif

using kafka::ErrorCode;
using test_support::ConsumerClient;
using test_support::GroupFixture;
using test_support::milliseconds;
using test_support::seconds;

namespace {

/// Two members that share the four partitions of a topic.
struct TwoConsumers : GroupFixture {
    explicit TwoConsumers(groups::Settings settings = without_delay()) : GroupFixture(std::move(settings)) {
        settle_members({&a, &b});
    }
    ConsumerClient a{.id = "a"}, b{.id = "b"};
};

std::int16_t commit_code(GroupFixture& fixture, const ConsumerClient& client, std::int32_t partition,
                         std::int32_t epoch) {
    const auto token = fixture.commit(7, {.member = client.id, .generation = epoch, .partition = partition});
    return static_cast<std::int16_t>(fixture.commit_code(token));
}

std::int32_t first_of(const ConsumerClient& client) {
    return *client.owned.begin()->second.begin();
}

std::int16_t wire_code(ErrorCode code) {
    return static_cast<std::int16_t>(code);
}

} // namespace

class ConsumersTest : public QObject {
    Q_OBJECT
private slots:
    void the_first_member_gets_all_partitions_with_its_first_heartbeat() {
        GroupFixture fixture;
        ConsumerClient only{.id = "a"};

        const auto response =
            *fixture.response_to<groups::ConsumerHeartbeatResponse>(fixture.ask(only.request()));
        only.take(response);
        QCOMPARE(response.member_id.value_or(""), std::string("a"));
        QCOMPARE(response.member_epoch, 2); // The same epoch as in Apache Kafka.
        QCOMPARE(response.heartbeat_interval_ms, 5000);
        QCOMPARE(only.count(), std::size_t{4});
        QCOMPARE(fixture.state(), std::string("Stable"));

        const auto steady =
            *fixture.response_to<groups::ConsumerHeartbeatResponse>(fixture.ask(only.request()));
        QVERIFY(!steady.assignment); // An unchanged assignment is not sent again.
    }

    void a_member_cannot_commit_without_its_epoch() {
        GroupFixture fixture;
        ConsumerClient only{.id = "a"};
        (void)fixture.send_heartbeat(only);
        QCOMPARE(commit_code(fixture, only, first_of(only), -1), wire_code(ErrorCode::stale_member_epoch));
    }

    void an_incomplete_join_triggers_a_rejoin_only_with_a_short_heartbeat_interval() {
        for (const std::int32_t interval : {500, 5000}) {
            groups::Settings settings;
            settings.consumer_heartbeat_interval_ms = interval;

            groups::ConsumerHeartbeat request;
            request.group_id = "orders";
            request.member_id = "a";
            request.subscribed_topic_names = {"t"};

            QCOMPARE(groups::check_heartbeat(request, 1, settings).error().code,
                     interval == 500 ? ErrorCode::unknown_member_id : ErrorCode::invalid_request);
        }
    }

    void group_config_overrides_session_timeout_and_heartbeat_interval() {
        GroupFixture fixture;
        ConsumerClient only{.id = "a"};

        const auto interval = [&] {
            const auto response =
                *fixture.response_to<groups::ConsumerHeartbeatResponse>(fixture.ask(only.request()));
            only.take(response);
            return response.heartbeat_interval_ms;
        };

        fixture.coordinator->configure("orders",
                                       {.session_timeout_ms = 50'000, .heartbeat_interval_ms = 7000});
        QCOMPARE(interval(), 7000);

        fixture.wait(seconds(49));
        QCOMPARE(interval(), 7000);
        QCOMPARE(only.last, ErrorCode::none);

        fixture.coordinator->configure("orders", {});
        QCOMPARE(interval(), 5000);

        fixture.wait(seconds(49)); // The session timeout is 45 seconds again.
        (void)fixture.send_heartbeat(only);
        QCOMPARE(only.last, ErrorCode::unknown_member_id);
    }

    void a_new_member_gets_partitions_only_after_they_are_revoked() {
        GroupFixture fixture;
        ConsumerClient a{.id = "a"}, b{.id = "b"};

        (void)fixture.send_heartbeat(a);
        (void)fixture.send_heartbeat(b);
        QCOMPARE(b.count(), std::size_t{0});
        QCOMPARE(fixture.state(), std::string("Reconciling"));

        a.delays_revocation = true;
        (void)fixture.send_heartbeat(a);
        (void)fixture.send_heartbeat(a);
        (void)fixture.send_heartbeat(b);
        QCOMPARE(b.count(), std::size_t{0}); // Member a still owns them.

        a.delays_revocation = false;
        (void)fixture.send_heartbeat(a);
        (void)fixture.send_heartbeat(a);
        (void)fixture.send_heartbeat(b);
        QCOMPARE(a.count(), std::size_t{2});
        QCOMPARE(b.count(), std::size_t{2});
        QCOMPARE(fixture.state(), std::string("Stable"));
        QCOMPARE(a.epoch, b.epoch);
    }

    void heartbeats_are_answered_only_after_their_records_are_committed() {
        GroupFixture fixture;
        fixture.auto_commit_appends = false;
        ConsumerClient a{.id = "a"}, b{.id = "b"};

        const auto first = fixture.ask(a.request());
        const auto second = fixture.ask(b.request()); // Queued behind the first write.
        QVERIFY(!fixture.response_to<groups::ConsumerHeartbeatResponse>(first));
        QCOMPARE(fixture.state(), std::string("Empty"));

        fixture.settle();
        QCOMPARE(fixture.response_to<groups::ConsumerHeartbeatResponse>(first)->error_code, std::int16_t{0});
        QCOMPARE(fixture.response_to<groups::ConsumerHeartbeatResponse>(second)->error_code, std::int16_t{0});
    }

    void a_failed_write_is_rolled_back() {
        GroupFixture fixture;
        fixture.auto_commit_appends = false;
        const auto joins = fixture.ask(ConsumerClient{.id = "a"}.request());
        fixture.settle(ErrorCode::not_enough_replicas);
        QCOMPARE(fixture.response_to<groups::ConsumerHeartbeatResponse>(joins)->error_code,
                 wire_code(ErrorCode::coordinator_not_available));
        VERIFY_EMPTY(fixture.coordinator->groups());
    }

    void a_pending_heartbeat_fails_on_write_timeout_or_coordinator_change() {
        GroupFixture fixture;
        fixture.auto_commit_appends = false;

        const auto late = fixture.ask(ConsumerClient{.id = "a"}.request());
        fixture.wait(seconds(6));
        QCOMPARE(fixture.response_to<groups::ConsumerHeartbeatResponse>(late)->error_code,
                 wire_code(ErrorCode::coordinator_not_available));

        const auto waits = fixture.ask(ConsumerClient{.id = "b"}.request());
        fixture.fail_over();
        QCOMPARE(fixture.response_to<groups::ConsumerHeartbeatResponse>(waits)->error_code,
                 wire_code(ErrorCode::not_coordinator));
    }

    void partitions_of_a_leaving_member_are_reassigned_immediately() {
        TwoConsumers fixture;
        fixture.b.epoch = -1;
        QCOMPARE(fixture.send_heartbeat(fixture.b), ErrorCode::none);
        (void)fixture.send_heartbeat(fixture.a);
        QCOMPARE(fixture.a.count(), std::size_t{4});
        fixture.a.epoch = -1;
        QCOMPARE(fixture.send_heartbeat(fixture.a), ErrorCode::none);
        QCOMPARE(fixture.state(), std::string("Empty"));
    }

    void a_member_is_removed_after_its_session_timeout() {
        TwoConsumers fixture;
        for (int i = 0; i < 16; ++i) {
            fixture.wait(seconds(3));
            (void)fixture.send_heartbeat(fixture.a);
        }
        QCOMPARE(fixture.a.count(), std::size_t{4});
        QCOMPARE(fixture.send_heartbeat(fixture.b), ErrorCode::unknown_member_id);
    }

    void a_member_that_does_not_revoke_within_the_rebalance_timeout_is_removed() {
        GroupFixture fixture;
        ConsumerClient a{.id = "a", .rebalance_ms = 10'000}, b{.id = "b"};
        (void)fixture.send_heartbeat(a);
        (void)fixture.send_heartbeat(b);

        a.delays_revocation = true;
        for (int i = 0; i < 4; ++i) {
            QCOMPARE(fixture.send_heartbeat(a), ErrorCode::none);
            (void)fixture.send_heartbeat(b);
            fixture.wait(seconds(3));
        }

        QCOMPARE(fixture.send_heartbeat(a), ErrorCode::unknown_member_id);
        (void)fixture.send_heartbeat(b);
        QCOMPARE(b.count(), std::size_t{4});
    }

    void a_member_recovers_from_a_lost_response() {
        TwoConsumers fixture;
        ConsumerClient old = fixture.a;
        ConsumerClient c{.id = "c", .topics = {"other"}};
        (void)fixture.send_heartbeat(c);
        (void)fixture.send_heartbeat(fixture.a); // The copy in `old` never sees this response.
        QCOMPARE_GT(fixture.a.epoch, old.epoch);
        QCOMPARE(fixture.send_heartbeat(old), ErrorCode::none);
        QCOMPARE(old.epoch, fixture.a.epoch);
    }

    void a_member_with_a_wrong_epoch_is_fenced_and_rejoins() {
        TwoConsumers fixture;
        fixture.a.epoch += 5;
        QCOMPARE(fixture.send_heartbeat(fixture.a), ErrorCode::fenced_member_epoch);
        QCOMPARE(fixture.send_heartbeat(fixture.a), ErrorCode::none); // It rejoins with epoch 0.
        QCOMPARE(fixture.a.count(), std::size_t{2});
    }

    void a_static_member_restarts_without_a_rebalance() {
        GroupFixture fixture;
        ConsumerClient a{.id = "a", .instance = "desk"}, b{.id = "b"};
        fixture.settle_members({&a, &b});
        const auto before = a.owned;
        const std::int32_t epoch = b.epoch;

        ConsumerClient early{.id = "a2", .instance = "desk"};
        QCOMPARE(fixture.send_heartbeat(early), ErrorCode::unreleased_instance_id);

        a.epoch = groups::static_leave_epoch;
        QCOMPARE(fixture.send_heartbeat(a), ErrorCode::none);
        fixture.wait(seconds(20));
        QCOMPARE(fixture.send_heartbeat(b), ErrorCode::none);

        ConsumerClient again{.id = "a3", .instance = "desk"};
        QCOMPARE(fixture.send_heartbeat(again), ErrorCode::none);
        QCOMPARE(again.owned, before);
        (void)fixture.send_heartbeat(b);
        QCOMPARE(b.epoch, epoch);

        a.epoch = epoch;
        QCOMPARE(fixture.send_heartbeat(a), ErrorCode::fenced_instance_id);

        fixture.fail_over();
        QCOMPARE(fixture.send_heartbeat(again), ErrorCode::none);
    }

    void a_static_member_that_does_not_return_is_removed() {
        GroupFixture fixture;
        ConsumerClient a{.id = "a", .instance = "desk"};
        (void)fixture.send_heartbeat(a);
        a.epoch = groups::static_leave_epoch;
        (void)fixture.send_heartbeat(a);
        fixture.wait(seconds(46));
        QCOMPARE(fixture.state(), std::string("Empty"));
    }

    void a_new_coordinator_restores_the_group_from_the_log() {
        TwoConsumers fixture;
        const auto before = fixture.coordinator->describe_consumers("orders");

        fixture.fail_over();
        const auto after = fixture.coordinator->describe_consumers("orders");
        QCOMPARE(after.group_epoch, before.group_epoch);
        QCOMPARE(after.members.size(), std::size_t{2});

        QCOMPARE(fixture.send_heartbeat(fixture.a), ErrorCode::none);
        QCOMPARE(fixture.a.count(), std::size_t{2});
        QCOMPARE(fixture.state(), std::string("Stable"));

        fixture.wait(seconds(44));
        QCOMPARE(fixture.state(), std::string("Stable"));

        fixture.wait(seconds(10)); // No more heartbeats arrive.
        QCOMPARE(fixture.state(), std::string("Empty"));
    }

    void partitions_are_reassigned_when_topics_grow_appear_or_are_deleted() {
        GroupFixture fixture;
        ConsumerClient a{.id = "a", .topics = {"t", "late"}}, b{.id = "b", .topics = {"t", "late"}};
        fixture.settle_members({&a, &b});

        fixture.topics.make("t", 6);
        fixture.settle_members({&a, &b});
        QCOMPARE(a.count() + b.count(), std::size_t{6});

        fixture.topics.make("late", 2);
        fixture.settle_members({&a, &b});
        QCOMPARE(a.count(), std::size_t{4});
        QCOMPARE(b.count(), std::size_t{4});

        fixture.topics.remove("t");
        fixture.settle_members({&a, &b});
        QCOMPARE(a.count() + b.count(), std::size_t{2});
    }

    void a_regex_subscription_matches_topics_created_later() {
        GroupFixture fixture;
        ConsumerClient a{.id = "a", .topics = {}, .pattern = "log-.*"};
        (void)fixture.send_heartbeat(a);
        QCOMPARE(a.count(), std::size_t{0});

        fixture.topics.make("log-1", 2);
        fixture.topics.make("blog-1", 2);
        (void)fixture.send_heartbeat(a);
        QCOMPARE(a.count(), std::size_t{2});

        fixture.fail_over();
        fixture.topics.make("log-2", 2);
        (void)fixture.send_heartbeat(a);
        QCOMPARE(a.count(), std::size_t{4});

        ConsumerClient wrong{.id = "b", .pattern = "(log"};
        QCOMPARE(fixture.send_heartbeat(wrong), ErrorCode::invalid_regular_expression);
        QCOMPARE(fixture.send_heartbeat(a), ErrorCode::none);
    }

    void an_ordinary_regex_is_resolved_in_a_few_heartbeats_with_many_topics() {
        GroupFixture fixture;
        fixture.topics.make("orders-1", 2);
        for (int i = 0; i < 10'000; ++i) fixture.topics.make(std::string(35, 'a') + std::to_string(i), 1);
        ConsumerClient a{.id = "a", .topics = {}, .pattern = "orders-.*"};
        for (int i = 0; i < 6; ++i) QCOMPARE(fixture.send_heartbeat(a), ErrorCode::none);
        QCOMPARE(a.count(), std::size_t{2});
    }

    void a_costly_regex_is_resolved_over_several_heartbeats_while_topics_change() {
        GroupFixture fixture;
        fixture.topics.make("0-log", 2);
        fixture.topics.make("z-log", 3);
        for (int i = 0; i < 500; ++i) fixture.topics.make(std::string(200, 'a') + std::to_string(i), 1);
        ConsumerClient a{.id = "a", .topics = {}, .pattern = ".-log|b[a-z]{900}"};
        int heartbeats = 0;
        for (; a.count() == 0 && heartbeats < 100; ++heartbeats) {
            QCOMPARE(fixture.send_heartbeat(a), ErrorCode::none);
            if (heartbeats % 2 == 0) fixture.topics.make("new" + std::to_string(heartbeats), 1);
        }
        QCOMPARE_GT(heartbeats, 5);
        QCOMPARE(a.count(), std::size_t{5});

        // A new subscriber's permissions do not wait for the next scan.
        fixture.topic_access["eve"] = {"User:eve", [](std::string_view topic) { return topic == "0-log"; }};
        ConsumerClient eve{.id = "eve", .topics = {}, .pattern = a.pattern};
        QCOMPARE(fixture.send_heartbeat(eve), ErrorCode::none);
        QCOMPARE(fixture.send_heartbeat(a), ErrorCode::none);
        QCOMPARE_LE(a.count(), 2);
    }

    void a_regex_matches_only_topics_that_all_its_subscribers_may_describe() {
        GroupFixture fixture;
        fixture.topics.make("log-public", 2);
        fixture.topics.make("log-secret", 4);
        fixture.topic_access["eve"] = {"User:eve",
                                       [](std::string_view topic) { return topic == "log-public"; }};

        ConsumerClient admin{.id = "admin", .topics = {}, .pattern = "log-.*"}, eve = admin;
        eve.id = "eve";
        fixture.settle_members({&admin});
        QCOMPARE(admin.count(), std::size_t{6});

        fixture.settle_members({&admin, &eve});
        QCOMPARE(admin.count() + eve.count(), std::size_t{2});

        eve.pattern = "log-s.*";
        eve.sends_all_fields = true; // The next heartbeat sends the new subscription.
        fixture.settle_members({&admin, &eve});
        QCOMPARE(admin.count(), std::size_t{6});
        QCOMPARE(eve.count(), std::size_t{0});
    }

    void a_regex_is_not_resolved_with_the_permissions_of_another_member() {
        GroupFixture fixture;
        fixture.topic_access["eve"] = {"User:eve",
                                       [](std::string_view topic) { return topic == "log-public"; }};
        ConsumerClient admin{.id = "admin"}, eve{.id = "eve", .topics = {}, .pattern = "log-.*"};
        fixture.settle_members({&admin, &eve});

        fixture.fail_over(); // The new coordinator does not know eve's permissions yet.
        fixture.topics.make("log-secret", 4);
        fixture.topics.make("log-public", 2);

        (void)fixture.send_heartbeat(admin);
        fixture.settle_members({&admin, &eve});
        QCOMPARE(eve.count(), std::size_t{2});
    }

    void the_assignor_preferred_by_most_members_is_used() {
        GroupFixture fixture;
        ConsumerClient a{.id = "a", .topics = {"t", "other"}, .assignor = "range"};
        ConsumerClient b{.id = "b", .topics = {"t", "other"}, .assignor = "range"}, c{.id = "c"};
        fixture.settle_members({&a, &b, &c});
        QCOMPARE(fixture.coordinator->describe_consumers("orders").assignor_name, std::string("range"));
        ConsumerClient d{.id = "d", .assignor = "magic"};
        QCOMPARE(fixture.send_heartbeat(d), ErrorCode::unsupported_assignor);
    }

    void the_assignment_interval_limits_how_often_assignments_are_computed() {
        groups::Settings settings = GroupFixture::without_delay();
        settings.consumer_assignment_interval_ms = 1000;
        GroupFixture fixture(settings);
        ConsumerClient a{.id = "a"}, b{.id = "b"};

        (void)fixture.send_heartbeat(a);
        (void)fixture.send_heartbeat(b);
        QCOMPARE(fixture.state(), std::string("Assigning"));

        fixture.wait(milliseconds(1100));
        fixture.settle_members({&a, &b});
        QCOMPARE(b.count(), std::size_t{2});
    }

    void an_older_epoch_may_commit_only_partitions_it_still_owns() {
        TwoConsumers fixture;
        const std::int32_t mine = first_of(fixture.a), theirs = first_of(fixture.b);
        QCOMPARE(commit_code(fixture, fixture.a, mine, fixture.a.epoch), std::int16_t{0});
        QCOMPARE(commit_code(fixture, fixture.a, mine, fixture.a.epoch + 1),
                 wire_code(ErrorCode::stale_member_epoch));

        ConsumerClient c{.id = "c", .topics = {"other"}};
        const std::int32_t before = fixture.a.epoch;
        fixture.settle_members({&fixture.a, &fixture.b, &c});
        QCOMPARE_GT(fixture.a.epoch, before);

        // It has owned the partition since that epoch.
        QCOMPARE(commit_code(fixture, fixture.a, mine, before), std::int16_t{0});
        QCOMPARE(commit_code(fixture, fixture.a, theirs, before), wire_code(ErrorCode::stale_member_epoch));
        QCOMPARE(fixture.commit_code(fixture.commit(7, {.member = "unknown", .generation = 3})),
                 int(ErrorCode::unknown_member_id));
        QCOMPARE(fixture.commit_code(fixture.commit(7)),
                 int(ErrorCode::unknown_member_id)); // An admin client.

        QCOMPARE(fixture.coordinator->check_offset_fetch("orders", "a", fixture.a.epoch), ErrorCode::none);
        QCOMPARE(fixture.coordinator->check_offset_fetch("orders", "a", before),
                 ErrorCode::stale_member_epoch);
        QCOMPARE(fixture.coordinator->check_offset_fetch("orders", std::nullopt, -1), ErrorCode::none);
    }

    void an_empty_group_changes_its_protocol_and_keeps_its_offsets() {
        GroupFixture fixture;
        const auto classic = *fixture.joined(fixture.join_dynamic());
        fixture.sync(classic, {{classic.member_id, "all"}});
        fixture.commit(5, {.member = classic.member_id, .generation = classic.generation_id});

        ConsumerClient a{.id = "a"};
        fixture.leave(classic.member_id);
        QCOMPARE(fixture.send_heartbeat(a), ErrorCode::none);
        QCOMPARE(fixture.committed(), std::int64_t{5});

        fixture.fail_over();
        QCOMPARE(fixture.send_heartbeat(a), ErrorCode::none);
        QCOMPARE(fixture.committed(), std::int64_t{5});

        a.epoch = -1;
        (void)fixture.send_heartbeat(a);
        const auto again = *fixture.joined(fixture.join_dynamic());
        QCOMPARE(again.error_code, std::int16_t{0});
        fixture.sync(again, {{again.member_id, "all"}});

        fixture.fail_over();
        QCOMPARE(fixture.state(), std::string("Stable"));
        QCOMPARE(fixture.heartbeat(again), ErrorCode::none);
        QCOMPARE(fixture.committed(), std::int64_t{5});
    }

    void a_consumer_group_can_be_listed_described_and_deleted() {
        TwoConsumers fixture;
        wire::ListGroupsRequest filters;
        filters.types_filter = {"Consumer"};
        const auto rows = fixture.coordinator->list(filters);
        QCOMPARE(rows.size(), std::size_t{1});
        QCOMPARE(rows[0].group_state, std::string("Stable"));
        QCOMPARE(rows[0].protocol_type, std::string("consumer"));

        // This API covers only classic groups.
        QCOMPARE(fixture.coordinator->describe("orders").group_state, std::string("Dead"));
        const auto described = fixture.coordinator->describe_consumers("orders");
        QCOMPARE(described.members[0].assignment.topic_partitions[0].topic_name, std::string("t"));
        QCOMPARE(described.members[0].target_assignment.topic_partitions[0].partitions.size(),
                 std::size_t{2});

        const auto refused = fixture.next_token();
        fixture.coordinator->delete_group(fixture.now, refused, "orders");
        fixture.perform();
        QCOMPARE(fixture.response_to<groups::Deleted>(refused)->code, ErrorCode::non_empty_group);

        for (ConsumerClient* member : {&fixture.a, &fixture.b}) {
            member->epoch = -1;
            (void)fixture.send_heartbeat(*member);
        }
        const auto deleted = fixture.next_token();
        fixture.coordinator->delete_group(fixture.now, deleted, "orders");
        fixture.perform();
        QCOMPARE(fixture.response_to<groups::Deleted>(deleted)->code, ErrorCode::none);

        fixture.fail_over();
        VERIFY_EMPTY(fixture.coordinator->groups());
    }

    void invalid_heartbeats_are_rejected_and_create_no_group() {
        GroupFixture fixture;
        using Request = groups::ConsumerHeartbeat;
        const ConsumerClient client{.id = "a"};

        const auto code = [&](void (*change)(Request&)) {
            Request request = client.request();
            change(request);
            const auto response =
                fixture.response_to<groups::ConsumerHeartbeatResponse>(fixture.ask(request));
            return static_cast<ErrorCode>(response->error_code);
        };

        QCOMPARE(code([](Request& r) { r.member_id = ""; }), ErrorCode::invalid_request);
        QCOMPARE(code([](Request& r) { r.group_id = ""; }), ErrorCode::invalid_request);
        QCOMPARE(code([](Request& r) { r.rebalance_timeout_ms = -1; }), ErrorCode::invalid_request);
        QCOMPARE(code([](Request& r) { r.topic_partitions.reset(); }), ErrorCode::invalid_request);
        QCOMPARE(code([](Request& r) { r.member_epoch = -2; }), ErrorCode::invalid_request);
        QCOMPARE(code([](Request& r) { r.member_epoch = -3; }), ErrorCode::invalid_request);
        QCOMPARE(code([](Request& r) { r.member_epoch = 3; }), ErrorCode::group_id_not_found);
        QCOMPARE(code([](Request& r) { r.subscribed_topic_regex = "[z-a]"; }),
                 ErrorCode::invalid_regular_expression);

        VERIFY_EMPTY(fixture.coordinator->groups());
    }
};

RIPARIUM_TEST(ConsumersTest)
#include "consumers_test.moc"
