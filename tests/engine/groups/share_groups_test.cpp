// Membership in share groups (KIP-932), and admin operations on empty share groups.
#ifndef Q_MOC_RUN
#include "engine/groups/share_fixture.h"
#include "kafka/groups/assignors.h"
#include "kafka/groups/share/share_groups.h"
#include "support/test_program.h"
#endif

using namespace groups;
using kafka::ErrorCode;
using std::chrono::seconds;
using test_support::ShareClient;
using test_support::ShareFixture;

namespace {

Subscriber subscriber(std::string id, const std::set<base::TopicId>& topics, Partitions before = {}) {
    return {std::move(id), std::nullopt, topics, std::move(before)};
}

std::string state_of(const ShareFixture& fixture) {
    return fixture.core->describe("workers").group_state;
}

} // namespace

class ShareGroupsTest : public QObject {
    Q_OBJECT
private slots:
    void a_partition_is_assigned_only_after_its_share_state_is_initialized() {
        ShareFixture fixture;
        fixture.topics.make("jobs", 3);
        ShareClient a{"a"};

        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        QCOMPARE(a.count(), std::size_t{0});
        QCOMPARE(fixture.calls.size(), std::size_t{1});
        QVERIFY(fixture.calls[0].begins);
        QCOMPARE(fixture.calls[0].partitions.size(), std::size_t{3});

        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        QCOMPARE(a.count(), std::size_t{3});
        QCOMPARE(a.interval_ms, 5000);
        QCOMPARE(state_of(fixture), std::string("Stable"));

        const std::size_t written = fixture.log.size();
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        QCOMPARE(fixture.log.size(), written); // Nothing new was written.
    }

    void more_members_than_partitions_share_them() {
        ShareFixture fixture;
        fixture.topics.make("jobs", 1);
        ShareClient a{"a"}, b{"b"};
        for (int i = 0; i < 3; ++i)
            for (ShareClient* member : {&a, &b}) QCOMPARE(member->send_heartbeat(fixture), ErrorCode::none);
        QCOMPARE(a.count(), std::size_t{1});
        QCOMPARE(b.count(), std::size_t{1});
        QCOMPARE(a.epoch, b.epoch);
    }

    void failed_share_state_initialization_is_retried() {
        ShareFixture fixture;
        fixture.topics.make("jobs", 1);
        fixture.share_code = ErrorCode::coordinator_not_available;
        ShareClient a{"a"};

        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        QCOMPARE(fixture.calls.size(), std::size_t{2});
        QCOMPARE(a.count(), std::size_t{0});

        fixture.share_code = ErrorCode::none;
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        QCOMPARE(a.count(), std::size_t{1});
    }

    void new_partitions_of_a_topic_are_assigned() {
        ShareFixture fixture;
        fixture.topics.make("jobs", 1);
        ShareClient a{"a"};
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);

        fixture.topics.make("jobs", 2);
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        QCOMPARE(a.count(), std::size_t{2});
        // Only the new partition is initialized.
        QCOMPARE(fixture.calls.back().partitions.size(), std::size_t{1});
    }

    void a_member_is_removed_after_its_session_timeout() {
        ShareFixture fixture;
        fixture.topics.make("jobs", 2);
        ShareClient a{"a"};
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);

        fixture.pass(seconds(44));
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);

        fixture.pass(seconds(44));
        QCOMPARE(state_of(fixture), std::string("Stable"));

        fixture.pass(seconds(2));
        QCOMPARE(state_of(fixture), std::string("Empty"));
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::unknown_member_id);
    }

    void a_new_coordinator_restores_the_group_from_the_log() {
        ShareFixture fixture;
        fixture.topics.make("jobs", 2);
        ShareClient a{"a"};
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);

        const auto before = fixture.core->describe("workers");
        fixture.restart();
        const auto after = fixture.core->describe("workers");
        QCOMPARE(after.group_epoch, before.group_epoch);
        QCOMPARE(after.members.at(0).assignment.topic_partitions.at(0).partitions,
                 before.members.at(0).assignment.topic_partitions.at(0).partitions);

        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        QCOMPARE(fixture.calls.size(), std::size_t{1}); // Share state is not initialized again.
    }

    void an_unknown_member_epoch_is_fenced() {
        ShareFixture fixture;
        fixture.topics.make("jobs", 1);
        ShareClient a{"a"};
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        a.epoch += 7;
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::fenced_member_epoch);
        a.epoch = 0;
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
    }

    void a_failed_write_is_rolled_back() {
        ShareFixture fixture;
        fixture.topics.make("jobs", 1);
        fixture.log_code = ErrorCode::not_enough_replicas;
        ShareClient a{"a"};
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::coordinator_not_available);
        QVERIFY(!fixture.core->find("workers"));
        VERIFY_EMPTY(fixture.calls);
    }

    void the_id_of_a_group_of_another_type_is_rejected() {
        ShareFixture fixture;
        fixture.topics.make("jobs", 1);
        fixture.others.insert("workers");
        ShareClient a{"a"};
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::group_id_not_found);
    }

    void alter_offsets_sets_the_start_offset_of_an_empty_group() {
        ShareFixture fixture;
        const base::TopicId jobs = fixture.topics.make("jobs", 2);

        wire::AlterShareGroupOffsetsRequest request;
        request.group_id = "workers";
        auto& topic = request.topics.emplace_back();
        topic.topic_name = "jobs";
        for (const std::int32_t index : {1, 2}) { // Partition 2 does not exist.
            auto& row = topic.partitions.emplace_back();
            row.partition_index = index;
            row.start_offset = 40;
        }

        fixture.core->alter_offsets(fixture.now, 900, request);
        const auto response = fixture.response_to<wire::AlterShareGroupOffsetsResponse>(900);
        QCOMPARE(response.error_code, std::int16_t{0});
        QCOMPARE(response.responses.at(0).partitions.at(0).error_code, std::int16_t{0});
        QCOMPARE(response.responses[0].partitions.at(1).error_code,
                 static_cast<std::int16_t>(ErrorCode::unknown_topic_or_partition));
        QCOMPARE(fixture.calls.at(0).partitions.at(0).start, std::int64_t{40});
        QCOMPARE(fixture.core->find("workers")->progress().initialized.at(jobs), std::set<std::int32_t>{1});

        ShareClient a{"a"};
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        fixture.core->alter_offsets(fixture.now, 901, request);
        QCOMPARE(fixture.response_to<wire::AlterShareGroupOffsetsResponse>(901).error_code,
                 static_cast<std::int16_t>(ErrorCode::non_empty_group));
    }

    void deleting_a_group_deletes_its_share_state_first() {
        ShareFixture fixture;
        fixture.topics.make("jobs", 2);
        ShareClient a{"a"};
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);

        fixture.core->delete_group(fixture.now, 900, "workers");
        QCOMPARE(fixture.response_to<Deleted>(900).code, ErrorCode::non_empty_group);

        a.epoch = -1;
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);

        fixture.share_code = ErrorCode::coordinator_not_available;
        fixture.core->delete_group(fixture.now, 901, "workers");
        QCOMPARE(fixture.response_to<Deleted>(901).code, ErrorCode::coordinator_not_available);
        QCOMPARE(state_of(fixture), std::string("Empty"));

        fixture.share_code = ErrorCode::none;
        fixture.core->delete_group(fixture.now, 902, "workers");
        QCOMPARE(fixture.response_to<Deleted>(902).code, ErrorCode::none);
        QVERIFY(!fixture.calls.back().begins);
        QCOMPARE(fixture.calls.back().partitions.size(), std::size_t{2});
        QVERIFY(!fixture.core->find("workers"));

        fixture.restart();
        QVERIFY(!fixture.core->find("workers"));
    }

    void offsets_are_deleted_by_topic() {
        ShareFixture fixture;
        fixture.topics.make("jobs", 1);
        ShareClient a{"a"};
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);
        a.epoch = -1;
        QCOMPARE(a.send_heartbeat(fixture), ErrorCode::none);

        wire::DeleteShareGroupOffsetsRequest request;
        request.group_id = "workers";
        request.topics.emplace_back().topic_name = "jobs";
        request.topics.emplace_back().topic_name = "nothing";

        fixture.core->delete_offsets(fixture.now, 900, request);
        const auto response = fixture.response_to<wire::DeleteShareGroupOffsetsResponse>(900);
        QCOMPARE(response.responses.at(0).error_code, std::int16_t{0});
        QCOMPARE(response.responses.at(1).error_code,
                 static_cast<std::int16_t>(ErrorCode::unknown_topic_or_partition));
        VERIFY_EMPTY(fixture.core->find("workers")->progress());
    }

    void a_pending_heartbeat_fails_with_not_coordinator_on_resignation() {
        ShareFixture fixture;
        fixture.topics.make("jobs", 1);

        Caller caller;
        caller.token = 5;
        ShareHeartbeat request;
        request.group_id = "workers";
        request.member_id = "a";
        request.subscribed_topic_names = {"jobs"};

        fixture.core->heartbeat(fixture.now, caller, request);
        (void)fixture.core->take_ready();

        fixture.core->resign();
        const auto ready = fixture.core->take_ready();
        QCOMPARE(ready.responses.size(), std::size_t{1});
        QCOMPARE(std::get<ShareHeartbeatResponse>(ready.responses[0].response).error_code,
                 static_cast<std::int16_t>(ErrorCode::not_coordinator));
    }

    void every_partition_has_a_member_and_every_member_a_partition() {
        base::TopicId topic;
        topic.bytes[15] = 1;

        for (std::size_t members = 1; members <= 7; ++members) {
            for (std::int32_t partitions = 1; partitions <= 7; ++partitions) {
                Partitions all;
                for (std::int32_t index = 0; index < partitions; ++index) all[topic].insert(index);
                std::vector<Subscriber> readers;
                for (std::size_t i = 0; i < members; ++i)
                    readers.push_back(subscriber(std::to_string(i), {topic}));

                const auto assignment = assign_simple(readers, all);
                std::set<std::int32_t> read;
                std::size_t min_count = 100, max_count = 0;
                for (const auto& [id, parts] : assignment) {
                    VERIFY_CONTAINS(parts, topic);
                    read.insert(parts.at(topic).begin(), parts.at(topic).end());
                    min_count = std::min(min_count, parts.at(topic).size());
                    max_count = std::max(max_count, parts.at(topic).size());
                }

                QCOMPARE(read.size(), static_cast<std::size_t>(partitions));
                QCOMPARE_LE(max_count - min_count, 1);
            }
        }
    }

    void the_assignment_is_sticky() {
        base::TopicId topic;
        topic.bytes[15] = 1;
        const Partitions all{{topic, {0, 1, 2, 3}}};
        auto assignment = assign_simple({subscriber("a", {topic}), subscriber("b", {topic})}, all);
        const auto again = assign_simple(
            {subscriber("a", {topic}, assignment.at("a")), subscriber("b", {topic}, assignment.at("b"))},
            all);
        QCOMPARE(again, assignment);
    }
};

RIPARIUM_TEST(ShareGroupsTest)
#include "share_groups_test.moc"
