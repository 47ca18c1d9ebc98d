// ConsumerGroupHeartbeat (KIP-848): validation, fencing, omitted fields and queued requests.
#ifndef Q_MOC_RUN
#include "engine/groups/group_fixture.h"
#include "support/test_program.h"
#endif

using kafka::ErrorCode;
using std::chrono::seconds;
using test_support::ConsumerClient;
using test_support::GroupFixture;

namespace {

using test_support::HeartbeatParams;

/// The static member "a" owns all partitions of "t" in epoch 2.
struct OneConsumer : GroupFixture {
    explicit OneConsumer(groups::Settings settings = without_delay()) : GroupFixture(std::move(settings)) {
        send_heartbeat(a);
    }
    /// Sends a heartbeat of "a" with only these optional fields.
    groups::ConsumerHeartbeatResponse send(HeartbeatParams request) {
        request.group_id = "orders";
        request.member_id = "a";
        request.member_epoch = member().epoch;
        return response_to<groups::ConsumerHeartbeatResponse>(ask(request)).value();
    }
    const groups::ConsumerGroup& stored() const {
        return coordinator->groups().at("orders")->consumers->state;
    }
    const groups::ConsumerMember& member() const { return stored().members().at("a"); }

    ConsumerClient a{.id = "a", .instance = "desk"};
};

} // namespace

class ConsumerHeartbeatTest : public QObject {
    Q_OBJECT
private slots:
    void malformed_requests_are_invalid() {
        const auto invalid = [](const groups::ConsumerHeartbeat& request, std::int16_t version = 1) {
            const auto checked =
                groups::check_heartbeat(request, version, {.consumer_heartbeat_interval_ms = 500});
            return !checked && checked.error().code == ErrorCode::invalid_request;
        };

        QVERIFY(invalid(HeartbeatParams{"orders", "", 1}, 0));
        QVERIFY(invalid(HeartbeatParams{"orders", "", -1}, 0));
        QVERIFY(!invalid(ConsumerClient{""}.request(), 0)); // The broker generates the member id.
        QVERIFY(invalid(HeartbeatParams{"orders", "a", 1, " "}));
        QVERIFY(invalid(HeartbeatParams{"orders", "a", 1, "desk", " "}));
        QVERIFY(invalid(ConsumerClient{.id = "a", .rebalance_ms = -1}.request()));
        QVERIFY(invalid(ConsumerClient{.id = "a", .owned = {{base::TopicId(), {0}}}}.request()));

        auto join = ConsumerClient{"a"}.request();
        join.subscribed_topic_names.reset();
        QVERIFY(invalid(join));

        join.subscribed_topic_regex = "t";
        QVERIFY(!invalid(join));

        join.topic_partitions.reset();
        QVERIFY(invalid(join));
    }

    void the_previous_epoch_is_accepted_only_with_a_subset_of_the_assignment() {
        OneConsumer group;
        ConsumerClient b{"b"};
        group.settle_members({&group.a, &b});

        const auto error = [&](std::int32_t epoch, const groups::Partitions& owned) {
            return group.error_of(group.ask(
                ConsumerClient{.id = "a", .instance = "desk", .epoch = epoch, .owned = owned}.request()));
        };

        QCOMPARE(error(1, group.a.owned), ErrorCode::fenced_member_epoch);
        QCOMPARE(error(2, b.owned), ErrorCode::fenced_member_epoch);
        QCOMPARE(error(2, {{group.topics.find("other")->id, {0}}}), ErrorCode::fenced_member_epoch);
        QCOMPARE(group.error_of(group.ask({"orders", "a", 2})), ErrorCode::fenced_member_epoch);
        QCOMPARE(error(2, group.a.owned), ErrorCode::none);

        group.ask({"orders", "a", groups::static_leave_epoch, "desk"});
        QCOMPARE(error(2, group.a.owned), ErrorCode::fenced_member_epoch);
    }

    void only_its_owner_can_use_an_instance_id() {
        OneConsumer group;
        for (const std::int32_t epoch : {2, -1, -2}) {
            QCOMPARE(group.error_of(group.ask({"orders", "a", epoch, "shelf"})),
                     ErrorCode::unknown_member_id);
            QCOMPARE(group.error_of(group.ask({"orders", "b", epoch, "desk"})),
                     ErrorCode::fenced_instance_id);
        }
        QCOMPARE(group.member().epoch, 2);
    }

    void each_field_can_be_changed_alone_and_omitted_fields_are_kept() {
        OneConsumer group({.consumer_assignment_interval_ms = 0, .consumer_max_size = 1});
        QCOMPARE(group.error_of(group.ask(ConsumerClient{"b"}.request())), ErrorCode::group_max_size_reached);

        group.send({.rack_id = "east"});
        group.send({.rebalance_timeout_ms = 0});
        group.send({.server_assignor = "range"});
        group.send({.subscribed_topic_regex = "o.*"});
        group.send({.subscribed_topic_names = std::vector<std::string>{"t", "u"}});

        for (const char* host : {"/127.0.0.1", "/10.0.0.1"}) {
            group.coordinator->consumer_heartbeat(group.now, {group.next_token(), 1, "renamed", host},
                                                  HeartbeatParams{"orders", "a", 4});
            group.perform();
            QCOMPARE(group.member().client_id, "renamed");
            QCOMPARE(group.member().client_host, host);
        }

        const auto& member = group.member();
        QCOMPARE(member.instance_id, "desk");
        QCOMPARE(member.rack_id, "east");
        QCOMPARE(member.assignor, "range");
        QCOMPARE(member.rebalance_timeout_ms, 0);
        QCOMPARE(member.pattern, "o.*");
        QCOMPARE(member.topics.size(), 2);
    }

    void an_unchanged_assignment_is_repeated_only_for_a_full_request() {
        OneConsumer group;
        group.send({.rebalance_timeout_ms = 0});
        group.topics.make("unrelated", 1);
        group.auto_commit_appends = false; // None of these heartbeats needs a write.

        for (int fields = 0; fields < 16; ++fields) {
            HeartbeatParams request;
            if (fields & 1) request.rebalance_timeout_ms = 0;
            if (fields & 2) request.topic_partitions = group.a.request().topic_partitions;
            if (fields & 4) request.subscribed_topic_names = {"t"};
            if (fields & 8) request.subscribed_topic_regex = "";

            QCOMPARE(group.send(request).assignment.has_value(), fields % 4 == 3 && fields > 3);
        }
    }

    void omitting_the_owned_partitions_confirms_no_revocation() {
        OneConsumer group;
        ConsumerClient b{"b"};
        for (int i = 0; i < 3; ++i) {
            group.send_heartbeat(b);
            QCOMPARE(group.send({}).member_epoch, 2);
            QCOMPARE(b.count(), 0U);
        }
    }

    void an_unsubscribed_topic_is_revoked_before_the_next_assignment() {
        for (const bool still_owned : {false, true}) {
            OneConsumer group{groups::Settings()};
            const auto before = group.member();

            group.send({.subscribed_topic_names = std::vector<std::string>{"t", "other"}});
            QCOMPARE(group.member().assigned, before.assigned);
            QCOMPARE(group.member().previous_epoch, before.previous_epoch);

            HeartbeatParams request{.subscribed_topic_names = std::vector<std::string>{"other"}};
            if (!still_owned) request.topic_partitions.emplace();
            VERIFY_EMPTY(group.send(request).assignment.value().topic_partitions);
            QCOMPARE(group.member().revoking.empty(), !still_owned);

            request.topic_partitions.emplace();
            QVERIFY(!group.send(request).assignment);

            group.wait(seconds(1));
            QCOMPARE(group.send({}).assignment.value().topic_partitions.size(), 1U);
        }
    }

    void a_target_from_before_a_subscription_change_keeps_no_unsubscribed_topic() {
        OneConsumer group{groups::Settings()};
        group.wait(seconds(1));
        group.ask(ConsumerClient{"b"}.request());
        group.send({.subscribed_topic_names = std::vector<std::string>{"other"}});
        VERIFY_EMPTY(group.member().assigned);
    }

    void a_regex_is_authorized_again_when_the_principal_changes() {
        OneConsumer group;
        group.send({.subscribed_topic_regex = "o.*"});
        QCOMPARE(group.member().assigned.size(), 2U);
        group.topic_access["a"] = {"User:eve", [](std::string_view topic) { return topic == "t"; }};
        group.send({});
        QCOMPARE(group.member().assigned.size(), 1U);
        group.send({.subscribed_topic_regex = ""});
        VERIFY_EMPTY(group.stored().patterns());
    }

    void queued_heartbeats_are_written_in_batches_of_limited_size() {
        OneConsumer group;
        for (int i = 0; i < 1002; ++i) {
            group.coordinator->consumer_heartbeat(group.now, {},
                                                  HeartbeatParams{"orders", "a", 2, {}, std::to_string(i)});
        }

        for (const std::size_t size : {1U, 1000U, 1U}) {
            const auto appends = group.coordinator->take_ready().append;
            QCOMPARE(appends.at(0).records.size(), size);
            group.coordinator->stored(group.now, appends[0].id, ErrorCode::none);
        }
    }

    void each_group_override_applies_alone() {
        OneConsumer group;
        group.coordinator->configure("orders", {.heartbeat_interval_ms = 7000});
        QCOMPARE(group.send({}).heartbeat_interval_ms, 7000);
        group.coordinator->configure("orders", {.session_timeout_ms = 50000});
        group.send({});
        group.wait(seconds(49));
        QCOMPARE(group.state(), "Stable");
    }

    void queued_requests_survive_a_failed_write_and_run_in_order() {
        OneConsumer group;
        group.auto_commit_appends = false;

        const auto failing = group.ask(ConsumerClient{"b"}.request());
        const auto unchanged = group.ask({"orders", "a", 2});
        group.wait(seconds(4));
        QVERIFY(group.is_pending(failing));
        QVERIFY(group.is_pending(unchanged));

        group.settle(ErrorCode::not_enough_replicas);
        QCOMPARE(group.error_of(unchanged), ErrorCode::none);

        group.ask({"orders", "a", 2, {}, "east"});
        group.ask({"orders", "a", groups::leaving_epoch});
        const auto late = group.ask({"orders", "a", 2});
        group.settle();
        QCOMPARE(group.error_of(late), ErrorCode::unknown_member_id);
    }

    void new_permissions_extend_a_regex_to_a_topic_that_another_member_reads() {
        OneConsumer group;
        group.topic_access["b"] = {"User:eve", [](std::string_view) { return false; }};
        ConsumerClient b{"b", {}, "t"};
        group.settle_members({&group.a, &b});
        QCOMPARE(b.count(), 0U);
        group.topic_access["b"] = {"User:admin"};
        group.settle_members({&group.a, &b});
        QCOMPARE(b.count(), 2U);
    }

    void a_regex_is_restricted_for_a_new_subscriber_after_a_failed_write() {
        OneConsumer group;
        group.send({.subscribed_topic_regex = "o.*"});

        group.auto_commit_appends = false;
        group.ask(ConsumerClient{"b"}.request());
        group.settle(ErrorCode::not_enough_replicas);

        group.topic_access["eve"] = {"User:eve", [](std::string_view) { return false; }};
        group.ask(ConsumerClient{"eve", {}, "o.*"}.request());
        group.settle();
        VERIFY_EMPTY(group.stored().target("eve"));
    }

    void without_an_assignment_interval_a_clock_step_back_delays_nothing() {
        OneConsumer group;
        group.now.wall -= 60000;
        QVERIFY(group.send({.subscribed_topic_regex = "o.*"}).assignment);
    }

    void a_regex_gains_no_topic_while_the_permissions_of_a_subscriber_are_unknown() {
        OneConsumer group;
        group.send({.subscribed_topic_regex = "o.*"});
        group.fail_over();
        group.topics.make("orders-secret", 1);
        group.ask(ConsumerClient{"admin", {}, "o.*"}.request());
        QCOMPARE(group.stored().patterns().at("o.*"), std::set<std::string>{"other"});
    }

    void a_member_that_waits_for_revoked_partitions_may_commit_with_its_current_epoch() {
        OneConsumer group;
        group.ask(ConsumerClient{"b"}.request());
        QCOMPARE(group.error_of(group.commit(1, {"b", 3})), ErrorCode::none);
    }
};

RIPARIUM_TEST(ConsumerHeartbeatTest)
#include "consumer_heartbeat_test.moc"
