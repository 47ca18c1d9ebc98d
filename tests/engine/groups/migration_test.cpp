// Online migration of a group from the classic protocol to the consumer protocol and back.
#ifndef Q_MOC_RUN
#include "engine/groups/group_fixture.h"
#include "kafka/wire/codec.h"
#include "kafka/wire/messages/control_records.h"
#include "support/test_program.h"
#endif

using kafka::ErrorCode;
using test_support::ConsumerClient;
using test_support::GroupFixture;
using test_support::seconds;

namespace {

template <class Message>
std::string serialize_with_version_prefix(const Message& message) {
    constexpr std::int16_t version = 1;
    std::string text{'\0', '\1'};
    for (const base::Buffer& part : wire::encode(message, version))
        text.append(part.bytes().begin(), part.bytes().end());
    return text;
}

std::string serialized_assignment(const std::set<std::int32_t>& partitions) {
    wire::ConsumerProtocolAssignment assignment;
    auto& topic = assignment.assigned_partitions.emplace_back();
    topic.topic = "t";
    topic.partitions = {partitions.begin(), partitions.end()};
    return serialize_with_version_prefix(assignment);
}

/// A classic-protocol consumer that uses cooperative rebalancing.
class ClassicClient {
public:
    explicit ClassicClient(GroupFixture& fixture) : fixture_(fixture) {}

    std::set<std::int32_t> owned;
    ErrorCode last = ErrorCode::none;

    /// Performs one step: handles a pending response or sends the next request.
    void act() {
        if (sync_) return on_sync_response();
        if (join_) return on_join_response();
        if (generation_ < 0) {
            join_ = fixture_.join(subscription());
            return;
        }

        wire::JoinGroupResponse me;
        me.member_id = id_;
        me.generation_id = generation_;
        last = fixture_.heartbeat(me);
        if (last != ErrorCode::none) on_error(last);
    }
    void leave() {
        QCOMPARE(fixture_.leave(id_), ErrorCode::none);
        owned.clear();
    }

private:
    GroupFixture::JoinParams subscription() const {
        wire::ConsumerProtocolSubscription subscription;
        subscription.topics = {"t"};
        auto& topic = subscription.owned_partitions.emplace_back();
        topic.topic = "t";
        topic.partitions = {owned.begin(), owned.end()};
        return {.member = id_,
                .protocols = {"cooperative-sticky"},
                .metadata = serialize_with_version_prefix(subscription)};
    }
    void on_join_response() {
        const auto joined = fixture_.joined(*join_);
        if (!joined) return;

        join_.reset();
        last = static_cast<ErrorCode>(joined->error_code);
        if (last == ErrorCode::member_id_required) id_ = joined->member_id;
        if (last != ErrorCode::none) return on_error(last);

        id_ = joined->member_id;
        generation_ = joined->generation_id;

        std::vector<std::pair<std::string, std::string>> parts;
        // As leader, split four partitions into ranges.
        for (std::size_t i = 0; i < joined->members.size(); ++i) {
            std::set<std::int32_t> part;
            for (std::int32_t partition = 0; partition < 4; ++partition) {
                if (static_cast<std::size_t>(partition) * joined->members.size() / 4 == i)
                    part.insert(partition);
            }
            parts.emplace_back(joined->members[i].member_id, serialized_assignment(part));
        }

        sync_ = fixture_.sync(*joined, parts);
    }
    void on_sync_response() {
        const auto synced = fixture_.response_to<wire::SyncGroupResponse>(*sync_);
        if (!synced) return;

        sync_.reset();
        last = static_cast<ErrorCode>(synced->error_code);
        if (last != ErrorCode::none) return on_error(last);

        wire::ConsumerProtocolAssignment part;
        const auto bytes = base::Buffer::copy_of(base::Bytes(synced->assignment).subspan(2));
        QVERIFY(wire::decode(bytes, 1, part));

        const auto before = std::exchange(owned, {});
        for (const auto& topic : part.assigned_partitions)
            owned.insert(topic.partitions.begin(), topic.partitions.end());

        // After revoking partitions it rejoins, so that other members can get them.
        if (!std::ranges::includes(owned, before)) generation_ = -1;
    }
    void on_error(ErrorCode code) {
        generation_ = -1;
        if (code == ErrorCode::unknown_member_id) id_.clear(), owned.clear();
    }

    GroupFixture& fixture_;
    std::string id_;
    std::int32_t generation_ = -1;
    std::optional<groups::Token> join_, sync_;
};

struct MixedProtocolGroupFixture : GroupFixture {
    explicit MixedProtocolGroupFixture(groups::Settings settings = without_delay())
        : GroupFixture(std::move(settings)) {}
    ClassicClient one{*this}, two{*this};
    ConsumerClient modern{.id = "modern"};

    void act(int rounds, bool with_modern) {
        for (int i = 0; i < rounds; ++i) {
            one.act();
            two.act();
            if (with_modern) (void)send_heartbeat(modern);
            check_single_owner();
            wait(seconds(1));
        }
    }
    void check_single_owner() {
        std::set<std::int32_t> read;
        std::size_t count = 0;
        for (const auto* owned : {&one.owned, &two.owned})
            count += owned->size(), read.insert(owned->begin(), owned->end());
        if (modern.epoch > 0) {
            for (const auto& [topic, partitions] : modern.owned)
                count += partitions.size(), read.insert(partitions.begin(), partitions.end());
        }

        QCOMPARE(read.size(), count);
        all_read = read.size() == 4;
    }
    bool all_read = false;
};

} // namespace

class MigrationTest : public QObject {
    Q_OBJECT
private slots:
    void a_group_upgrades_and_downgrades_while_classic_members_keep_consuming() {
        MixedProtocolGroupFixture fixture;
        fixture.act(10, false);
        QVERIFY(fixture.all_read);
        QCOMPARE(fixture.coordinator->describe("orders").group_state, std::string("Stable"));

        fixture.act(12, true);
        QVERIFY(fixture.all_read);
        QCOMPARE(fixture.coordinator->describe_consumers("orders").group_state, std::string("Stable"));
        QCOMPARE_GT(fixture.modern.count(), 0);

        fixture.fail_over();
        fixture.act(3, true);
        QVERIFY(fixture.all_read);
        QCOMPARE(fixture.state(), std::string("Stable"));

        fixture.modern.epoch = -1;
        QCOMPARE(fixture.send_heartbeat(fixture.modern), ErrorCode::none);
        fixture.act(12, false);
        QVERIFY(fixture.all_read);
        // A classic group again.
        QCOMPARE(fixture.coordinator->describe("orders").group_state, std::string("Stable"));

        fixture.fail_over();
        fixture.act(2, false);
        QCOMPARE(fixture.coordinator->describe("orders").group_state, std::string("Stable"));
    }
    void partitions_of_classic_members_that_leave_or_time_out_are_reassigned() {
        MixedProtocolGroupFixture fixture;
        fixture.act(10, false);
        fixture.act(12, true);

        fixture.two.leave();
        for (int i = 0; i < 20; ++i) { // The other classic member's session expires.
            (void)fixture.send_heartbeat(fixture.modern);
            fixture.wait(seconds(1));
        }
        QCOMPARE(fixture.modern.count(), std::size_t{4});
    }
    void the_migration_policy_can_disable_migration() {
        groups::Settings settings = GroupFixture::without_delay();
        settings.consumer_upgrade = settings.consumer_downgrade = false;
        MixedProtocolGroupFixture fixture(settings);
        fixture.act(6, false);

        QCOMPARE(fixture.send_heartbeat(fixture.modern), ErrorCode::group_id_not_found);
        fixture.act(3, false);
        QVERIFY(fixture.all_read);

        ConsumerClient alone{.id = "alone", .group = "new"};
        QCOMPARE(fixture.send_heartbeat(alone), ErrorCode::none);
        QCOMPARE(fixture.joined(fixture.join({.group = "new"}))->error_code,
                 static_cast<std::int16_t>(ErrorCode::inconsistent_group_protocol));
    }
    void a_rejected_member_leaves_the_classic_group_unchanged() {
        MixedProtocolGroupFixture fixture;
        fixture.act(10, false);

        fixture.modern.pattern = "(";
        QCOMPARE(fixture.send_heartbeat(fixture.modern), ErrorCode::invalid_regular_expression);
        QCOMPARE(fixture.coordinator->describe("orders").group_state, std::string("Stable"));

        fixture.auto_commit_appends = false;
        fixture.modern.pattern.reset();
        const auto joins = fixture.ask(fixture.modern.request());
        fixture.settle(ErrorCode::not_enough_replicas);
        QCOMPARE(fixture.response_to<groups::ConsumerHeartbeatResponse>(joins)->error_code,
                 static_cast<std::int16_t>(ErrorCode::coordinator_not_available));

        fixture.auto_commit_appends = true;
        QCOMPARE(fixture.coordinator->describe("orders").group_state, std::string("Stable"));
        fixture.act(3, false);
        QVERIFY(fixture.all_read);
    }
};

RIPARIUM_TEST(MigrationTest)
#include "migration_test.moc"
