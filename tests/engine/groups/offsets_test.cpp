// Committed offsets: commit, fetch, expiry and deletion.
#ifndef Q_MOC_RUN
#include "engine/groups/group_fixture.h"
#include "kafka/wire/codec.h"
#include "kafka/wire/messages/control_records.h"
#include "support/test_program.h"
#endif

using kafka::ErrorCode;
using test_support::GroupFixture;
using test_support::seconds;

namespace {

int code_of(ErrorCode code) {
    return static_cast<int>(code);
}

/// A serialized subscription to topic "t".
std::string subscription() {
    wire::ConsumerProtocolSubscription topics;
    topics.topics = {"t"};
    std::string bytes(2, '\0');
    for (const auto& part : wire::encode(topics, 0)) bytes += base::as_text(part.bytes());
    return bytes;
}

wire::JoinGroupResponse consumer(GroupFixture& fixture, std::int32_t session_ms = 10'000) {
    const auto joined =
        *fixture.joined(fixture.join_dynamic({.session_ms = session_ms, .metadata = subscription()}));
    fixture.sync(joined, {{joined.member_id, "all"}});
    return joined;
}

} // namespace

class OffsetsTest : public QObject {
    Q_OBJECT
private slots:
    void a_commit_takes_effect_only_after_it_is_replicated() {
        GroupFixture fixture;
        fixture.auto_commit_appends = false;
        const auto commit = fixture.commit(7);
        QCOMPARE(fixture.commit_code(commit), -1);
        QCOMPARE(fixture.committed(), std::int64_t{-1});
        fixture.settle();
        QCOMPARE(fixture.commit_code(commit), 0);
        QCOMPARE(fixture.committed(), std::int64_t{7});
    }

    void a_timed_out_commit_can_still_take_effect() {
        GroupFixture fixture;
        fixture.auto_commit_appends = false;
        const auto commit = fixture.commit(7);
        fixture.wait(seconds(6));
        QCOMPARE(fixture.commit_code(commit), code_of(ErrorCode::coordinator_not_available));
        fixture.settle();
        QCOMPARE(fixture.committed(), std::int64_t{7});
    }

    void committed_offsets_survive_coordinator_failover() {
        GroupFixture fixture;
        const auto joined = consumer(fixture);
        fixture.commit(5,
                       {.member = joined.member_id, .generation = joined.generation_id, .metadata = "note"});
        fixture.fail_over();
        QCOMPARE(fixture.committed(), std::int64_t{5});
        const auto all = fixture.coordinator->offsets("orders", std::nullopt);
        QCOMPARE(all.at(0).partitions.at(0).metadata.value_or(""), std::string("note"));
    }

    void only_members_of_the_current_generation_can_commit() {
        GroupFixture fixture;
        const auto joined = consumer(fixture);

        const auto code = [&](const GroupFixture::CommitParams& params) {
            return fixture.commit_code(fixture.commit(1, params));
        };

        QCOMPARE(code({}), code_of(ErrorCode::unknown_member_id));
        QCOMPARE(code({.member = "unknown", .generation = 1}), code_of(ErrorCode::unknown_member_id));
        QCOMPARE(code({.member = joined.member_id, .generation = 0}), code_of(ErrorCode::illegal_generation));
        QCOMPARE(code({.member = joined.member_id, .generation = 1}), 0);
        QCOMPARE(code({.generation = 3, .group = "new"}), code_of(ErrorCode::group_id_not_found));
        QCOMPARE(code({.topic = "gone", .group = "new"}), code_of(ErrorCode::unknown_topic_or_partition));
        QCOMPARE(code({.metadata = std::string(4097, 'x'), .group = "new"}),
                 code_of(ErrorCode::offset_metadata_too_large));
    }

    void fetching_uncommitted_offsets_is_not_an_error() {
        GroupFixture fixture;
        QCOMPARE(fixture.committed("t", 0, "unknown"), std::int64_t{-1});
        VERIFY_EMPTY(fixture.coordinator->offsets("unknown", std::nullopt));
    }

    void offsets_expire_only_after_the_group_has_been_empty_for_the_retention_time() {
        GroupFixture fixture;
        const auto joined = consumer(fixture, 1'800'000);
        const auto day = std::chrono::hours(24);
        fixture.commit(5, {.member = joined.member_id, .generation = joined.generation_id});

        for (int i = 0; i < 10 * 24 * 3; ++i) { // Ten days without a commit.
            fixture.wait(std::chrono::minutes(20));
            QCOMPARE(fixture.heartbeat(joined), ErrorCode::none);
        }
        QCOMPARE(fixture.committed(), std::int64_t{5});

        fixture.leave(joined.member_id);
        fixture.wait(6 * day);
        QCOMPARE(fixture.committed(), std::int64_t{5});

        fixture.wait(2 * day);
        QCOMPARE(fixture.committed(), std::int64_t{-1});
        QCOMPARE(fixture.state(), std::string("Dead"));

        fixture.fail_over();
        VERIFY_EMPTY(fixture.coordinator->groups()); // The deletion is in the log too.
    }

    void offsets_of_subscribed_topics_cannot_be_deleted() {
        GroupFixture fixture;
        const auto joined = consumer(fixture);

        const GroupFixture::CommitParams member{.member = joined.member_id,
                                                .generation = joined.generation_id};
        fixture.commit(5, member);
        auto other = member;
        other.topic = "other";
        fixture.commit(6, other);

        wire::OffsetDeleteRequest request;
        request.group_id = "orders";
        for (const char* name : {"t", "other"}) {
            auto& topic = request.topics.emplace_back();
            topic.name = name;
            topic.partitions.emplace_back();
        }

        const auto token = fixture.next_token();
        fixture.coordinator->delete_offsets(fixture.now, token, request);
        fixture.perform();

        const auto response = *fixture.response_to<wire::OffsetDeleteResponse>(token);
        QCOMPARE(int(response.topics[0].partitions[0].error_code),
                 code_of(ErrorCode::group_subscribed_to_topic));
        QCOMPARE(int(response.topics[1].partitions[0].error_code), 0);
        QCOMPARE(fixture.committed("t"), std::int64_t{5});
        QCOMPARE(fixture.committed("other"), std::int64_t{-1});
    }

    void only_an_empty_group_can_be_deleted() {
        GroupFixture fixture;
        const auto joined = consumer(fixture);
        fixture.commit(5, {.member = joined.member_id, .generation = joined.generation_id});

        const auto remove = [&] {
            const auto token = fixture.next_token();
            fixture.coordinator->delete_group(fixture.now, token, "orders");
            fixture.perform();
            return fixture.response_to<groups::Deleted>(token)->code;
        };

        QCOMPARE(remove(), ErrorCode::non_empty_group);
        fixture.leave(joined.member_id);
        QCOMPARE(remove(), ErrorCode::none);
        QCOMPARE(remove(), ErrorCode::group_id_not_found);

        fixture.fail_over();
        QCOMPARE(fixture.committed(), std::int64_t{-1});
        VERIFY_EMPTY(fixture.coordinator->groups());
    }

    void a_group_outlives_its_last_offset_until_the_retention_check() {
        GroupFixture fixture;
        fixture.commit(5);
        fixture.coordinator->topic_deleted(fixture.now, "t");
        fixture.perform();
        QCOMPARE(fixture.coordinator->groups().size(), std::size_t{1});
        fixture.wait(groups::Settings().retention_check);
        VERIFY_EMPTY(fixture.coordinator->groups());
    }

    void deleting_a_topic_deletes_its_offsets() {
        GroupFixture fixture;
        fixture.commit(5);
        fixture.commit(6, {.topic = "other"});
        fixture.coordinator->topic_deleted(fixture.now, "t");
        fixture.perform();
        fixture.fail_over();
        QCOMPARE(fixture.committed("t"), std::int64_t{-1});
        QCOMPARE(fixture.committed("other"), std::int64_t{6});
    }

    void deleting_a_topic_deletes_its_pending_transactional_offsets() {
        for (const bool fails_over : {false, true}) {
            GroupFixture fixture;
            fixture.commit(8, {.transaction = groups::Producer{77, 0}});

            fixture.coordinator->topic_deleted(fixture.now, "t");
            fixture.perform();
            if (fails_over) fixture.fail_over();

            fixture.coordinator->transaction_ended(77, true);
            QCOMPARE(fixture.committed(), std::int64_t{-1});
        }
    }

    void offset_delete_removes_a_pending_transactional_offset() {
        GroupFixture fixture;
        fixture.commit(8, {.transaction = groups::Producer{77, 0}});

        wire::OffsetDeleteRequest request;
        request.group_id = "orders";
        auto& topic = request.topics.emplace_back();
        topic.name = "t";
        topic.partitions.emplace_back().partition_index = 0;

        fixture.coordinator->delete_offsets(fixture.now, 4711, request);
        fixture.perform();

        fixture.coordinator->transaction_ended(77, true);
        QCOMPARE(fixture.committed(), std::int64_t{-1});
    }

    void transactional_offsets_become_visible_on_commit() {
        GroupFixture fixture;
        fixture.commit(5);
        fixture.commit(8, {.transaction = groups::Producer{77, 0}});
        QCOMPARE(fixture.committed(), std::int64_t{5});

        const wire::OffsetFetchRequest::OffsetFetchRequestTopics fetch_topic =
            GroupFixture::fetch_request_for("t", 0);
        const auto stable = fixture.coordinator->offsets("orders", {{fetch_topic}}, true);
        QCOMPARE(int(stable[0].partitions[0].error_code), code_of(ErrorCode::unstable_offset_commit));

        fixture.fail_over(); // The producer ID is restored from the batch.
        QCOMPARE(fixture.committed(), std::int64_t{5});

        fixture.coordinator->transaction_ended(78, true);
        QCOMPARE(fixture.committed(), std::int64_t{5});

        fixture.coordinator->transaction_ended(77, true);
        QCOMPARE(fixture.committed(), std::int64_t{8});

        fixture.commit(9, {.transaction = groups::Producer{77, 0}});
        fixture.coordinator->transaction_ended(77, false);
        QCOMPARE(fixture.committed(), std::int64_t{8});
    }

    void a_later_commit_wins_over_a_transaction_that_ends_after_it() {
        GroupFixture fixture;
        fixture.commit(8, {.transaction = groups::Producer{77, 0}});
        fixture.commit(10);
        fixture.coordinator->transaction_ended(77, true);
        QCOMPARE(fixture.committed(), std::int64_t{10});
    }

    void records_of_other_group_types_are_ignored() {
        const test_support::FakeTopics topics;
        groups::Coordinator coordinator({}, topics);
        const std::vector<base::Byte> share_group_key{0, 11, 0, 1, 'a'};
        QVERIFY(coordinator.replay(share_group_key, std::nullopt));
        const std::vector<base::Byte> malformed{0, 1, 0, 99};
        QCOMPARE(coordinator.replay(malformed, std::nullopt).has_value(), false);
    }
};

RIPARIUM_TEST(OffsetsTest)
#include "offsets_test.moc"
