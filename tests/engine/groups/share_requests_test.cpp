// Share groups (KIP-932): validation, slow or failing writes, and partial failures of the share coordinator.
#ifndef Q_MOC_RUN
#include "engine/groups/share_fixture.h"
#include "support/test_program.h"
#endif

using kafka::ErrorCode;
using std::chrono::milliseconds;
using test_support::ShareFixture;

namespace {

struct TwoQueues : ShareFixture {
    /// Sends a heartbeat of member "a" with only these optional fields.
    groups::ShareHeartbeatResponse send(test_support::ShareHeartbeatParams request = {}) {
        request.group_id = "workers";
        request.member_id = "a";
        request.member_epoch = member().epoch;
        return send_heartbeat(request);
    }
    const groups::ShareMember& member() const { return state().members().at("a"); }

    base::TopicId jobs = topics.make("jobs", 2), mail = topics.make("mail", 2);
};

} // namespace

class ShareRequestsTest : public QObject {
    Q_OBJECT
private slots:
    void invalid_heartbeats_are_rejected() {
        TwoQueues group;
        group.settings.max_size = 1;
        group.restart();

        for (const auto token :
             {group.join(" "), group.join("a", {}), group.ask({" ", "a", 1}), group.ask({"workers", "a", 0}),
              group.ask({"workers", "a", -2}), group.ask({"workers", "a", 1, " "})})
            QCOMPARE(group.error_of(token), ErrorCode::invalid_request);
        QCOMPARE(group.error_of(group.leave("a")), ErrorCode::group_id_not_found);

        group.join("a");
        QCOMPARE(group.error_of(group.join("b")), ErrorCode::group_max_size_reached);
        QCOMPARE(group.error_of(group.leave("b")), ErrorCode::unknown_member_id);

        QCOMPARE(group.send().member_epoch, 3);
        for (const std::int32_t epoch : {1, 2, 3, 4}) {
            QCOMPARE(group.error_of(group.ask({"workers", "a", epoch})),
                     epoch == 2 || epoch == 3 ? ErrorCode::none : ErrorCode::fenced_member_epoch);
        }
        QCOMPARE(group.error_of(group.join("a")), ErrorCode::none);
    }

    void each_field_can_be_changed_alone_and_omitted_fields_are_kept() {
        TwoQueues group;
        group.join("a");
        group.send();

        const std::size_t written = group.log.size();
        QVERIFY(!group.send({.rack_id = "east"}).assignment);

        group.client_id = "renamed";
        group.send();
        group.client_host = "/10.0.0.1";
        group.send();
        QCOMPARE(group.member().rack_id, "east");
        QCOMPARE(group.member().client_host, "/10.0.0.1");

        QVERIFY(group.send({.subscribed_topic_names = std::vector<std::string>{"jobs"}}).assignment);
        QCOMPARE(group.log.size(), written + 3);
    }

    void the_assignment_interval_delays_new_partitions_but_not_removals() {
        TwoQueues group;
        group.settings.assignment_interval_ms = 1000;
        group.restart();

        group.join("a", {"jobs", "mail"});
        group.pass(milliseconds(999));
        for (int i = 0; i < 2; ++i) QVERIFY(!group.send().assignment);

        group.pass(milliseconds(1));
        QCOMPARE(group.send().member_epoch, 3);

        group.topics.remove("mail");
        QCOMPARE(group.core->describe("workers").members.at(0).assignment.topic_partitions.size(), 1U);
        QCOMPARE(group.send().assignment.value().topic_partitions.size(), 1U);

        group.send({.subscribed_topic_names = std::vector<std::string>{"unknown"}});
        VERIFY_EMPTY(group.member().assigned);
        QCOMPARE(group.member().previous_epoch, 2);
    }

    void members_get_only_the_topics_that_they_subscribe_to() {
        TwoQueues group;
        group.alter_offsets({"jobs", "mail"}, {0, 1});

        const groups::Partitions jobs{{group.jobs, {0, 1}}}, mail{{group.mail, {0, 1}}};
        for (const auto& [member, topic] : {std::pair("a", "jobs"), {"b", "unknown"}, {"c", "mail"}}) {
            group.join(member, {topic});
            QCOMPARE(group.state().target("a"), jobs);
        }

        VERIFY_EMPTY(group.state().target("b"));
        QCOMPARE(group.state().target("c"), mail);
        QVERIFY(group.state().has_target("b"));

        group.leave("c");
        QVERIFY(!group.state().has_target("c"));
    }

    void each_group_override_applies_alone() {
        TwoQueues group;
        group.join("a");

        group.core->configure("workers", {.heartbeat_interval_ms = 7000});
        QCOMPARE(group.send().heartbeat_interval_ms, 7000);

        group.core->configure("workers", {.session_timeout_ms = 50000});
        group.send();
        group.pass(milliseconds(49999));
        QCOMPARE(group.state().members().size(), 1U);

        group.pass(milliseconds(1));
        VERIFY_EMPTY(group.state().members());
    }

    void a_group_is_visible_only_after_a_write_that_may_outlast_its_requests() {
        TwoQueues group;
        group.holds_appends = true;
        const auto requests = {group.join("a"), group.join("b"), group.delete_group()};

        group.pass(milliseconds(4999));
        group.core->tick(group.now);
        group.settle();
        VERIFY_EMPTY(group.answers);
        VERIFY_EMPTY(group.calls);
        QCOMPARE(group.appends.size(), 1);
        QVERIFY(!group.core->find("workers"));
        VERIFY_EMPTY(group.core->list({}));

        group.pass(milliseconds(1));
        for (const auto token : requests)
            QCOMPARE(group.error_of(token), ErrorCode::coordinator_not_available);

        group.release();
        const auto listed = [&](const char* state, const char* type) {
            wire::ListGroupsRequest filters;
            filters.states_filter = {state};
            filters.types_filter = {type};
            return !group.core->list(filters).empty();
        };

        QVERIFY(listed("stable", "Share"));
        QVERIFY(!listed("Empty", "share"));
        QVERIFY(!listed("Stable", "classic"));
    }

    void a_heartbeat_does_not_overtake_the_removal_of_its_member() {
        TwoQueues group;
        group.join("a");
        group.send();

        group.restart();
        QCOMPARE(group.taken_over.size(), 1U);
        group.send();

        group.holds_appends = true;
        group.leave("a");
        const auto heartbeat = group.ask({"workers", "a", 3});
        group.release();
        QCOMPARE(group.error_of(heartbeat), ErrorCode::unknown_member_id);

        group.restart();
        VERIFY_EMPTY(group.taken_over);
    }

    void queued_heartbeats_are_written_in_batches_of_limited_size() {
        TwoQueues group;
        group.join("a", {"unknown"});
        group.holds_appends = true;
        for (int i = 0; i < 1002; ++i) group.ask({"workers", "a", 2, std::to_string(i)});
        group.release();
        QCOMPARE(group.appends.at(2).records.size(), 1000U);
        QCOMPARE(group.member().rack_id, "1001");
    }

    void results_that_arrive_after_resigning_are_ignored() {
        TwoQueues group;
        group.holds_calls = true;
        const auto calling = group.alter_offsets({"jobs"});
        group.holds_appends = true;
        const auto writing = group.alter_offsets({"mail"});

        group.core->resign();
        group.release();
        for (const auto token : {calling, writing})
            QCOMPARE(group.error_of(token), ErrorCode::not_coordinator);
        QVERIFY(!group.core->find("workers"));
    }

    void a_partition_is_initialized_once_unless_a_step_fails() {
        TwoQueues group;
        group.join("a", {"unknown"});

        group.log_code = ErrorCode::not_enough_replicas;
        group.join("a");

        group.log_code = ErrorCode::none;
        group.holds_calls = true;
        group.join("a");
        group.join("b");
        QCOMPARE(group.calls.size(), 1U);

        group.complete_call({ErrorCode::none, ErrorCode::not_coordinator});
        VERIFY_EMPTY(group.state().progress().init_requested);

        group.send();
        QCOMPARE(group.calls.at(1).partitions.at(0).index, 1);
    }

    void rejected_admin_requests_create_no_group() {
        TwoQueues group;
        QCOMPARE(group.error_of(group.delete_group()), ErrorCode::group_id_not_found);
        QCOMPARE(group.error_of(group.delete_offsets({"jobs"})), ErrorCode::group_id_not_found);

        const auto unknown = group.alter_offsets({"unknown"});
        QVERIFY(group.response_to<wire::AlterShareGroupOffsetsResponse>(unknown)
                    .responses.at(0)
                    .topic_id.is_zero());

        group.log_code = ErrorCode::not_enough_replicas;
        QCOMPARE(group.error_of(group.alter_offsets({"jobs"})), ErrorCode::coordinator_not_available);

        group.others.insert("workers");
        QCOMPARE(group.error_of(group.alter_offsets({"jobs"})), ErrorCode::group_id_not_found);
        VERIFY_EMPTY(group.calls);
        VERIFY_EMPTY(group.log);
    }

    void alter_offsets_reports_the_result_of_each_partition() {
        TwoQueues group;
        group.holds_calls = true;
        const auto token = group.alter_offsets({"jobs", "mail"}, {0, 1, 1});
        group.complete_call({ErrorCode::fenced_state_epoch, {}, {}, {}});

        const auto response = group.response_to<wire::AlterShareGroupOffsetsResponse>(token);
        for (const auto& topic : response.responses) {
            for (const auto& row : topic.partitions) {
                const bool failed = topic.topic_name == "jobs" && row.partition_index == 0;
                QCOMPARE(ErrorCode{row.error_code}, failed ? ErrorCode::fenced_state_epoch : ErrorCode::none);
                QCOMPARE(row.error_message.has_value(), failed);
                QCOMPARE(
                    group.state().progress().initialized.at(topic.topic_id).contains(row.partition_index),
                    !failed);
            }
        }
    }

    void delete_offsets_can_be_retried_for_the_topics_that_failed() {
        TwoQueues group;
        group.alter_offsets({"jobs", "mail"}, {0, 1});

        const auto error = [&](groups::Token token, std::size_t row) {
            return ErrorCode{
                group.response_to<wire::DeleteShareGroupOffsetsResponse>(token).responses.at(row).error_code};
        };

        group.holds_calls = true;
        const auto both = group.delete_offsets({"jobs", "mail"});
        group.complete_call({ErrorCode::not_coordinator, {}, {}, {}});
        QCOMPARE(error(both, 0), ErrorCode::not_coordinator);
        QCOMPARE(error(both, 1), ErrorCode::none);
        QCOMPARE(error(group.delete_offsets({"mail"}), 0), ErrorCode::unknown_topic_or_partition);

        group.release();
        QCOMPARE(error(group.delete_offsets({"jobs"}), 0), ErrorCode::none);
    }

    void deleting_a_group_covers_partitions_whose_initialization_was_interrupted() {
        TwoQueues group;
        group.holds_calls = true;
        group.join("a");
        group.leave("a");
        group.restart();
        group.calls.clear();

        group.delete_group();
        QCOMPARE(group.calls.at(0).partitions.size(), 2U);

        group.release();
        QVERIFY(!group.core->find("workers"));
    }

    void a_member_that_joins_during_the_deletion_keeps_the_group() {
        TwoQueues group;
        group.alter_offsets({"jobs"});

        group.holds_calls = true;
        const auto deletion = group.delete_group();
        group.join("a");
        group.release();
        QCOMPARE(group.error_of(deletion), ErrorCode::non_empty_group);

        group.leave("a");
        group.topics.remove("jobs");
        group.holds_calls = true; // A deleted topic needs no call.
        QCOMPARE(group.error_of(group.delete_group()), ErrorCode::none);
    }

    void a_deleted_topic_is_forgotten_at_every_stage() {
        TwoQueues group;
        const base::TopicId logs = group.topics.make("logs", 2);
        group.alter_offsets({"jobs", "mail"});

        group.holds_calls = true;
        for (const std::int32_t partition : {0, 1}) group.alter_offsets({"logs"}, {partition});
        group.complete_call({ErrorCode::not_coordinator});
        QCOMPARE(group.state().progress().init_requested.size(), 1U);

        group.delete_offsets({"mail"});
        for (const base::TopicId& topic : {group.jobs, group.mail, logs})
            group.core->topic_deleted(group.now, topic);
        group.settle();
        VERIFY_EMPTY(group.state().progress());
    }

    void without_an_assignment_interval_a_clock_step_back_delays_nothing() {
        TwoQueues group;
        group.join("a");
        group.now.wall -= 60000;
        QVERIFY(group.send().assignment);
    }

    void an_idle_group_requests_no_write_and_no_early_tick() {
        TwoQueues group;
        group.join("a");
        group.send();
        const std::size_t appends = group.appends.size();
        group.join("a");
        group.core->tick(group.now);
        QCOMPARE(group.appends.size(), appends);
        QCOMPARE(group.core->next_deadline(), group.now.instant + milliseconds(45000));
    }
};

RIPARIUM_TEST(ShareRequestsTest)
#include "share_requests_test.moc"
