// Streams groups (KIP-1071): heartbeats, reconciliation, offsets, and their life in the coordinator's log.
#ifndef Q_MOC_RUN
#include "base/rng.h"
#include "engine/groups/streams_fixture.h"
#include "support/test_program.h"
#endif

namespace streams_groups_test {

using namespace groups;
using namespace test_support;
using kafka::ErrorCode;

/// Whether a task is active twice, or is held twice by one process.
bool has_conflict(const std::vector<StreamsClient>& clients) {
    std::set<std::pair<StreamsTask, std::string>> seen;
    for (const StreamsClient& client : clients) {
        for (const auto& [task, held] : client.owned) {
            if (!seen.emplace(task, client.process).second ||
                (held.role == TaskRole::active && !seen.emplace(task, "active").second))
                return true;
        }
    }
    return false;
}

class StreamsGroupsTest : public QObject {
    Q_OBJECT
private slots:
    void a_group_is_not_ready_until_its_topics_exist() {
        StreamsFixture group;
        for (const char* topic : {"t", "words", "counts"}) group.topics.remove(topic);
        StreamsClient a{"a"};
        QCOMPARE(group.converge({&a}), "NotReady");
        QCOMPARE(a.status(StreamsStatusCode::missing_source_topics), "Source topics t are missing.");
        VERIFY_EMPTY(a.last.topics_to_create);

        group.topics.make("t", 2);
        QCOMPARE(group.converge({&a}), "NotReady");
        QCOMPARE(a.status(StreamsStatusCode::missing_internal_topics),
                 "Internal topics are missing: counts, words");
        for (const auto& topic : a.last.topics_to_create) group.topics.make(topic.name, topic.partitions);
        QCOMPARE(group.converge({&a}), "Stable");
        QCOMPARE(a.count(), 4);
        VERIFY_EMPTY(*a.last.response.status);
        QCOMPARE(group.rebalances.size(), 1U);
        QCOMPARE(group.rebalances[0].parts.at(0).after, (Part::Partitions{{"t", {0, 1}}, {"words", {0, 1}}}));

        group.topics.make("t", 3);
        QCOMPARE(group.converge({&a}), "NotReady");
        QVERIFY(!a.status(StreamsStatusCode::incorrectly_partitioned_topics).empty());
        QCOMPARE(a.count(), 0);
    }

    void a_task_moves_only_after_its_owner_has_revoked_it() {
        StreamsFixture group;
        StreamsClient a{"a"}, b{"b"};
        QCOMPARE(group.converge({&a}), "Stable");

        a.delays_revocation = true;
        QCOMPARE(group.converge({&a, &b}), "Reconciling");
        QCOMPARE(b.count(), 0);

        a.delays_revocation = false;
        QCOMPARE(group.converge({&a, &b}), "Stable");
        QCOMPARE(a.count(), 4);
        QCOMPARE(b.count(), 4);

        const std::size_t records = group.log.size();
        group.converge({&a, &b});
        QCOMPARE(group.log.size(), records);
        QVERIFY(!a.last.response.active_tasks);
    }

    void standbys_follow_the_group_config_and_need_another_process() {
        StreamsFixture group;
        StreamsClient a{"a", "p"}, b{"b", "p"}, c{"c", "q"};
        group.coordinator->configure_streams("orders", StreamsFixture::settings(1).streams);

        QCOMPARE(group.converge({&a, &b}), "Stable");
        QCOMPARE(a.count(TaskRole::standby) + b.count(TaskRole::standby), 0);

        QCOMPARE(group.converge({&a, &b, &c}), "Stable");
        const auto standbys = [&] {
            return a.count(TaskRole::standby) + b.count(TaskRole::standby) + c.count(TaskRole::standby);
        };
        QCOMPARE(standbys(), 4);

        group.coordinator->configure_streams("orders", StreamsFixture::settings(0).streams);
        QCOMPARE(group.converge({&a, &b, &c}), "Stable");
        QCOMPARE(standbys(), 0);
    }

    void members_that_stall_or_fall_silent_are_removed() {
        StreamsFixture group;
        StreamsClient a{"a"}, b{"b"};
        group.converge({&a});
        a.delays_revocation = true;
        group.converge({&a, &b});

        group.wait(seconds(29));
        QCOMPARE(group.beat(a), ErrorCode::none);

        group.wait(seconds(1));
        QCOMPARE(group.converge({&b}), "Stable");
        QCOMPARE(b.count(), 8);
        QCOMPARE(std::ranges::count(group.rebalances.back().parts, Cause::rebalance_timeout, &Part::cause),
                 1);

        group.fail_over();
        group.wait(seconds(44));
        QCOMPARE(group.streams_state(), "Stable");

        group.wait(seconds(1));
        QCOMPARE(group.streams_state(), "Empty");
        QCOMPARE(group.beat(b), ErrorCode::unknown_member_id);
    }

    void the_initial_delay_and_the_assignment_interval_postpone_assignments() {
        StreamsFixture group;
        group.coordinator->configure_streams("orders", {});
        StreamsClient a{"a"}, b{"b"};

        QCOMPARE(group.converge({&a}), "Assigning");
        QCOMPARE_GT(a.epoch, 0);
        VERIFY_ENDS_WITH(a.status(StreamsStatusCode::assignment_delayed), "rebalance delay.");

        group.wait(seconds(3));
        QCOMPARE(group.converge({&a}), "Stable");

        QCOMPARE(group.converge({&b, &a}), "Assigning");
        VERIFY_ENDS_WITH(a.status(StreamsStatusCode::assignment_delayed), "assignment interval.");

        group.wait(seconds(1));
        QCOMPARE(group.converge({&a, &b}), "Stable");
    }

    void a_member_that_missed_a_response_gets_its_tasks_again() {
        StreamsFixture group;
        StreamsClient a{"a"}, b{"b"};
        group.converge({&a, &b});

        QCOMPARE(group.leave_group(b), ErrorCode::none);
        group.send(a.request());
        QCOMPARE(group.beat(a), ErrorCode::none);
        QCOMPARE(a.count(), 8);

        ++a.epoch;
        QCOMPARE(group.beat(a), ErrorCode::fenced_member_epoch);
    }

    void a_response_waits_for_its_records_and_a_failed_write_changes_nothing() {
        StreamsFixture group;
        StreamsClient a{"a"};
        group.auto_commit_appends = false;

        const Token failed = group.send(a.request());
        QVERIFY(group.is_pending(failed));

        group.settle(ErrorCode::not_enough_replicas);
        QCOMPARE(group.error_of(failed), ErrorCode::coordinator_not_available);
        QVERIFY(!group.coordinator->has("orders"));

        const Token slow = group.send(a.request());
        group.wait(seconds(5));
        QCOMPARE(group.error_of(slow), ErrorCode::coordinator_not_available);

        const Token queued = group.send(a.request());
        group.fail_over();
        QCOMPARE(group.error_of(queued), ErrorCode::not_coordinator);
    }

    void endpoints_are_sent_when_they_change_also_across_a_failover() {
        StreamsFixture group(1);
        StreamsClient a{"a", "p", 1}, b{"b", "p", 1}, c{"c", "q", 2};
        group.converge({&a, &b, &c});

        group.fail_over();
        group.beat(a);
        QVERIFY(!a.last.response.partitions_by_user_endpoint);

        a.endpoint_epoch = -1;
        group.beat(a);
        const auto endpoints = a.last.response.partitions_by_user_endpoint.value();
        QCOMPARE(endpoints.size(), 2U);
        QCOMPARE(endpoints[0].active_partitions.back().topic, "words");
        QCOMPARE(endpoints[0].active_partitions.back().partitions,
                 endpoints[1].standby_partitions.at(0).partitions);

        group.leave_group(c);
        group.fail_over();
        group.beat(a);
        QCOMPARE(a.last.response.partitions_by_user_endpoint.value().size(), 1U);
    }

    void a_shutdown_reaches_every_member_until_the_group_is_empty() {
        StreamsFixture group;
        StreamsClient a{"a"}, b{"b"};
        group.converge({&a, &b});

        auto request = a.request();
        request.member_epoch = -1;
        request.shutdown_application = true;
        group.send(request);
        group.beat(b);
        VERIFY_STARTS_WITH(b.status(StreamsStatusCode::shutdown_application), "Streams group member a ");

        group.leave_group(b);
        group.beat(b);
        QCOMPARE(b.status(StreamsStatusCode::shutdown_application), "");
    }

    void the_topology_of_a_group_cannot_change() {
        StreamsFixture group;
        StreamsClient a{"a"}, reordered{"b"}, changed{"c"}, older{"d"};
        a.topology_epoch = reordered.topology_epoch = changed.topology_epoch = 1;
        std::ranges::reverse(reordered.topology);
        changed.topology = older.topology = {subtopology("0", {"other"})};

        QCOMPARE(group.converge({&a, &reordered}), "Stable");
        QCOMPARE(group.beat(changed), ErrorCode::invalid_request);
        QCOMPARE(group.beat(older), ErrorCode::none);
        QVERIFY(!older.status(StreamsStatusCode::stale_topology).empty());
    }

    void invalid_and_unsupported_requests_write_nothing() {
        StreamsFixture group;
        const std::vector<std::function<void(StreamsHeartbeat&)>> changes{
            [](auto& it) { it.instance_id = "static"; },
            [](auto& it) { it.task_offsets.emplace(); },
            [](auto& it) { it.topology->subtopologies[0].source_topic_regex = {"t.*"}; },
            [](auto& it) { it.topology.reset(); },
            [](auto& it) { it.standby_tasks.reset(); },
            [](auto& it) { it.member_id.clear(); },
            [](auto& it) { it.rebalance_timeout_ms = -1; },
            [](auto& it) { it.member_epoch = -2; }};

        StreamsClient a{"a"}, b{"b"};
        for (const auto& change : changes) {
            auto request = a.request();
            change(request);
            QCOMPARE(group.beat(a, request), ErrorCode::invalid_request);
        }

        b.topology = {subtopology("0", {})};
        QCOMPARE(group.beat(b), ErrorCode::streams_invalid_topology);
        VERIFY_EMPTY(group.log);
        QVERIFY(!group.coordinator->has("orders"));

        group.coordinator->configure_streams("orders", {.initial_delay_ms = 0, .max_size = 1});
        QCOMPARE(group.converge({&a}), "Stable");
        QCOMPARE(group.beat(b), ErrorCode::group_max_size_reached);

        a.owned[{"0", 4}];
        QCOMPARE(group.beat(a), ErrorCode::invalid_request);
    }

    void a_commit_with_an_old_epoch_is_accepted_only_for_tasks_that_the_member_has_kept() {
        StreamsFixture group;
        StreamsClient a{"a"}, b{"b"};
        group.converge({&a});
        const std::int32_t old = a.epoch;
        group.converge({&a, &b});
        QVERIFY(a.owned.contains({"0", 0}));
        QVERIFY(b.owned.contains({"0", 3}));

        group.fail_over();
        QCOMPARE(group.commit_as("a", old, 0), ErrorCode::none);
        QCOMPARE(group.commit_as("a", old, 3), ErrorCode::stale_member_epoch);
        QCOMPARE(group.commit_as("a", old, 3, true), ErrorCode::illegal_generation);
        QCOMPARE(group.commit_as("a", a.epoch + 1), ErrorCode::stale_member_epoch);
        QCOMPARE(group.commit_as("", -1), ErrorCode::unknown_member_id);

        QCOMPARE(group.coordinator->check_offset_fetch("orders", "a", old), ErrorCode::stale_member_epoch);
        QCOMPARE(group.coordinator->check_offset_fetch("orders", "a", a.epoch), ErrorCode::none);

        group.leave_group(b);
        group.converge({&a});
        QCOMPARE(group.commit_as("a", old, 3, true), ErrorCode::illegal_generation); // It had lost the task.
        QCOMPARE(group.commit_as("a", a.epoch, 3, true), ErrorCode::none);
    }

    void offsets_and_the_group_are_deleted_or_expire_only_without_members() {
        for (const bool expires : {false, true}) {
            auto settings = StreamsFixture::settings();
            settings.offsets_retention_ms = 1000;
            settings.retention_check = seconds(10);

            StreamsFixture group;
            group.fail_over(settings);
            StreamsClient a{"a"};
            group.converge({&a});
            QCOMPARE(group.commit_as("a", a.epoch), ErrorCode::none);

            group.wait(seconds(10));
            const auto refused = group.response_to<wire::OffsetDeleteResponse>(group.delete_offset("t"));
            QCOMPARE(ErrorCode{refused->topics.at(0).partitions.at(0).error_code},
                     ErrorCode::group_subscribed_to_topic);
            QCOMPARE(group.error_of(group.delete_group()), ErrorCode::non_empty_group);
            QCOMPARE(group.committed(), 5);

            group.leave_group(a);
            if (expires)
                group.wait(seconds(10));
            else
                QCOMPARE(group.error_of(group.delete_group()), ErrorCode::none);

            std::set<std::vector<base::Byte>> live_keys;
            for (const auto& [record, transaction] : group.log)
                record.value ? void(live_keys.insert(record.key)) : void(live_keys.erase(record.key));
            VERIFY_EMPTY(live_keys);

            group.fail_over();
            QVERIFY(!group.coordinator->has("orders"));
        }
    }

    void an_empty_group_changes_between_the_classic_and_the_streams_protocol_with_its_offsets() {
        StreamsFixture group;
        StreamsClient a{"a"};
        const auto type = [&group] {
            return group.fail_over(), group.coordinator->list({}).at(0).group_type;
        };

        QCOMPARE(group.commit_as("", -1), ErrorCode::none);
        const auto classic = group.joined(group.join_dynamic()).value();
        QCOMPARE(group.beat(a), ErrorCode::group_id_not_found);

        group.leave(classic.member_id);
        QCOMPARE(group.converge({&a}), "Stable");
        QCOMPARE(type(), "streams");
        QCOMPARE(group.error_of(group.join({})), ErrorCode::inconsistent_group_protocol);

        ConsumerClient consumer;
        consumer.id = "c";
        QCOMPARE(group.send_heartbeat(consumer), ErrorCode::group_id_not_found);

        group.leave_group(a);
        QCOMPARE(group.error_of(group.join_dynamic()), ErrorCode::none);
        QCOMPARE(type(), "classic");
        QCOMPARE(group.committed(), 5);
    }

    void no_task_runs_twice_through_lost_responses_failed_writes_and_failovers() {
        for (std::uint64_t seed = 1; seed <= 30; ++seed) {
            base::Rng rng(seed);
            StreamsFixture group(1);
            std::vector<StreamsClient> clients{{"a", "p"}, {"b", "p"}, {"c", "q"}, {"d", "q"}, {"e", "r"}};

            for (int step = 0; step < 200; ++step) {
                StreamsClient& client = clients[rng.below(clients.size())];
                client.delays_revocation = rng.below(3) == 0;

                const auto event = rng.below(20);
                group.auto_commit_appends = event != 0;
                if (event <= 2)
                    group.send(client.request()); // The response is lost.
                else if (event == 3)
                    group.leave_group(client);
                else if (event == 4)
                    group.fail_over();
                else
                    group.beat(client);
                if (event == 0) group.settle(ErrorCode::not_enough_replicas);

                group.coordinator->check_invariants();
                QVERIFY2(!has_conflict(clients), qPrintable(QString::number(seed)));
            }

            group.auto_commit_appends = true;
            std::vector<StreamsClient*> all;
            for (StreamsClient& client : clients) all.emplace_back(&client)->delays_revocation = false;
            QCOMPARE(group.converge(all), "Stable");

            std::ptrdiff_t tasks = 0;
            for (const StreamsClient& client : clients) tasks += std::ssize(client.owned);
            QCOMPARE(tasks, 12);
        }
    }
};

RIPARIUM_TEST(StreamsGroupsTest)
} // namespace streams_groups_test
#include "streams_groups_test.moc"
