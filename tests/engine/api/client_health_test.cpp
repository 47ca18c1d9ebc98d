#include "analysis/client_health_rule.h"
#include "analysis/summary.h"
#include "analysis/text/application_text.h"
#include "row_fixtures.h"
#include "support/test_program.h"

using namespace api;

namespace {

using Judgement = std::pair<ClientState, ClientCause>;
constexpr Judgement is_healthy{ClientState::healthy, ClientCause::none};
constexpr Judgement is_disconnected{ClientState::disconnected, ClientCause::none};
constexpr Occurrences every_second{50, 0, 10};

Judgement judged(const ClientEvidence& client) {
    const ClientHealth health = health_of(client);
    return {health.state, health.cause};
}

ClientEvidence denied_client(Operation operation, std::int64_t age_s) {
    return {.denial = AccessRefused{.cause = RefusalCause::acl_missing, .operation = operation},
            .denials = {7, age_s, 1}};
}

} // namespace

class ClientHealthTest : public QObject {
    Q_OBJECT
private slots:
    void a_client_that_finished_is_not_failing() {
        QCOMPARE(judged({}), is_healthy);
        QCOMPARE(judged({.connected = false, .left = true}), is_disconnected);
    }
    void a_denied_producer_fails_while_it_is_silent_and_while_it_is_listed_after_it_exits() {
        const Judgement denied{ClientState::failing, ClientCause::denied};
        ClientEvidence client = denied_client(Operation::write, 100);
        QCOMPARE(judged(client), denied);
        client.connected = false;
        client.denials.age_s = 300;
        QCOMPARE(judged(client), is_disconnected);
        client.denials.age_s = 180;
        QCOMPARE(judged(client), denied);
    }
    void an_incidental_denial_only_degrades_a_working_client_and_expires() {
        ClientEvidence client = denied_client(Operation::describe_configs, 2);
        client.activity_age_s = 0;
        QCOMPARE(judged(client), Judgement(ClientState::degraded, ClientCause::denied));
        client.denials.age_s = 10;
        QCOMPARE(judged(client), is_healthy);
    }
    void errors_fail_a_producer_until_a_write_succeeds() {
        ClientEvidence client{
            .topics = {{"orders", true, 9, every_second, kafka::ErrorCode::not_enough_replicas}}};
        QCOMPARE(judged(client), Judgement(ClientState::failing, ClientCause::errors));
        client.topics[0].success_age_s = 0;
        QCOMPARE(judged(client), Judgement(ClientState::degraded, ClientCause::errors));
        client.topics[0].errors = {50, 8, 2};
        QCOMPARE(judged(client), is_healthy);
    }
    void one_error_counts_only_if_it_loses_records() {
        const auto after = [](bool produces, kafka::ErrorCode error) {
            return judged({.topics = {{"orders", produces, 5, {1, 1, 1}, error}}});
        };
        QCOMPARE(after(true, kafka::ErrorCode::message_too_large).first, ClientState::failing);
        QCOMPARE(after(true, kafka::ErrorCode::not_enough_replicas), is_healthy);
        QCOMPARE(after(false, kafka::ErrorCode::offset_out_of_range), is_healthy);
    }
    void silence_is_a_failure_only_if_the_client_was_using_an_unavailable_topic() {
        const ClientEvidence waiting{
            .topics = {{.topic = "orders", .success_age_s = 8, .unavailable = 2, .outage_s = 8, .az = "b"}}};
        QCOMPARE(judged(waiting), Judgement(ClientState::failing, ClientCause::no_response));
        QCOMPARE(health_of(waiting).az, "b");

        ClientEvidence client = waiting;
        client.topics[0].success_age_s = 0;
        QCOMPARE(judged(client), Judgement(ClientState::degraded, ClientCause::no_response));

        QCOMPARE(api::client_health_text(health_of(client)).cause.english(),
                 "part of topic orders does not respond, because AZ b is cut off");

        client.topics[0].success_age_s = 100;
        QCOMPARE(judged(client), is_healthy);

        client = waiting;
        client.topics[0].outage_s = 1;
        QCOMPARE(judged(client), is_healthy);

        client = waiting;
        client.left = true;
        client.connected = false;
        QCOMPARE(judged(client), is_disconnected);
    }
    void a_client_depends_on_an_unreachable_broker_until_it_stops_waiting_and_has_new_metadata() {
        constexpr Judgement is_failing{ClientState::failing, ClientCause::no_response};
        const ClientEvidence waiting{
            .activity_age_s = 20, .stalls = {{.broker = 2, .az = "b", .age_s = 20, .carried_records = true}}};
        QCOMPARE(judged(waiting), is_failing);
        QCOMPARE(health_of(waiting).broker, 2);

        ClientEvidence client = waiting;
        client.activity_age_s = 0;
        QCOMPARE(judged(client), Judgement(ClientState::degraded, ClientCause::no_response));

        client = waiting;
        client.stalls[0].age_s = 1;
        QCOMPARE(judged(client), is_healthy);

        client = waiting;
        client.stalls[0].wait_age_s = 10;
        QCOMPARE(judged(client), is_healthy);

        client.stalls[0].in_metadata = true;
        QCOMPARE(judged(client), is_failing);

        client.connected = false;
        QCOMPARE(judged(client), is_failing);

        client.stalls[0].wait_age_s = 60;
        QCOMPARE(judged(client), is_disconnected);
    }
    void lag_counts_if_it_grows_and_not_because_it_is_large() {
        QCOMPARE(judged(ClientEvidence{.groups = {{"billing", 1700}}}),
                 Judgement(ClientState::degraded, ClientCause::lag_growing));
    }
    void planned_work_explains_retries_but_not_throttling_or_a_failure() {
        ClientEvidence client{.misdirected = every_second};
        QCOMPARE(judged(client), Judgement(ClientState::degraded, ClientCause::retrying));

        client.planned = true;
        client.topics = {{"orders", true, 0, every_second, kafka::ErrorCode::not_enough_replicas}};
        QCOMPARE(judged(client), is_healthy);

        client.throttles = every_second;
        QCOMPARE(judged(client), Judgement(ClientState::degraded, ClientCause::throttled));

        client.topics[0].success_age_s = 9;
        QCOMPARE(judged(client), Judgement(ClientState::failing, ClientCause::errors));
    }
    void a_failing_client_leads_the_problems_and_leaves_the_cluster_healthy() {
        const RowStore rows = row_fixtures::three_azs();
        std::vector<Client> clients(30, Client{.health = {ClientState::degraded, ClientCause::throttled}});
        QCOMPARE(summary_of(rows, problems_of(rows, clients)).verdict, Verdict::healthy);

        clients.push_back({.name = {"shop"}, .health = {ClientState::failing, ClientCause::denied}});
        const std::vector<Problem> problems = problems_of(rows, clients);
        QCOMPARE(problems.size(), max_client_problems);
        QCOMPARE(problems.front().client->name.id, "shop");
        QCOMPARE(problems.back().total, 21);
        QCOMPARE(summary_of(rows, problems).verdict, Verdict::healthy);
        QCOMPARE(summary_of(rows, problems).applications, ApplicationState::failing);
    }
    void an_outage_comes_before_clients_and_an_exited_client_is_only_a_warning() {
        RowStore rows = row_fixtures::three_azs();
        rows.azs["b"].cut = true;
        std::vector<Client> clients{
            {.name = {"shop"}, .health = {ClientState::failing, ClientCause::denied}}};
        QCOMPARE(problems_of(rows, clients).front().kind, ProblemKind::az_cut);

        clients[0].health = health_of({.connected = false, .denial = AccessRefused(), .denials = {1, 20}});
        QCOMPARE(problems_of(row_fixtures::three_azs(), clients).at(0).severity, Severity::warning);
    }
    void a_denial_fails_a_working_client_only_if_it_stops_records_or_logins() {
        const std::tuple<std::optional<Operation>, std::int64_t, ClientState> cases[] = {
            {std::nullopt, 0, ClientState::failing},
            {Operation::read, 0, ClientState::failing},
            {Operation::write, 0, ClientState::failing},
            {Operation::describe, 2, ClientState::degraded},
            {Operation::describe, 3, ClientState::failing}};

        for (const auto& [operation, activity_age_s, expected] : cases) {
            const ClientEvidence client{.activity_age_s = activity_age_s,
                                        .denial = AccessRefused{.operation = operation},
                                        .denials = every_second};
            FOR_CASE(support::printed(operation), QCOMPARE(health_of(client).state, expected));
        }
    }
    void a_denial_that_blocks_a_producer_is_reported_until_it_produces_again() {
        for (const Operation operation :
             {Operation::write, Operation::describe, Operation::idempotent_write}) {
            const std::string name = support::printed(operation);
            ClientEvidence client = denied_client(operation, 100);

            // Ages are rounded, so an acknowledgement from just before the denial can seem a second later.
            client.activity_age_s = 99;
            FOR_CASE(name, QCOMPARE(health_of(client).cause, ClientCause::denied));

            client.activity_age_s = 98;
            FOR_CASE(name, QCOMPARE(judged(client), is_healthy));
        }

        QCOMPARE(judged(denied_client(Operation::read, 100)), is_healthy);
    }
    void errors_count_if_they_persist_or_leave_a_producer_without_a_success() {
        constexpr auto transient = kafka::ErrorCode::not_leader_or_follower;
        constexpr auto fatal = kafka::ErrorCode::message_too_large;
        const std::tuple<const char*, TopicEvidence, ClientState> cases[] = {
            {"no error", {"orders", true, 5}, ClientState::healthy},
            {"time to retry", {"orders", true, 9, {1, 2, 1}, transient}, ClientState::healthy},
            {"no retry", {"orders", true, 9, {1, 3, 1}, transient}, ClientState::failing},
            {"never succeeded", {"orders", true, std::nullopt, {1, 3, 1}, transient}, ClientState::failing},
            {"retry succeeded", {"orders", true, 1, {1, 3, 1}, transient}, ClientState::healthy},
            {"lost a record", {"orders", true, 0, {1, 9, 1}, fatal}, ClientState::degraded},
            {"lost it earlier", {"orders", true, 0, {1, 10, 0}, fatal}, ClientState::healthy},
            {"still silent", {"orders", true, 400, {1, 299, 0}, fatal}, ClientState::failing},
            {"idle", {"orders", true, 400, {1, 300, 0}, fatal}, ClientState::healthy},
            {"brief fetch errors", {"orders", false, 9, {5, 3, 2}, transient}, ClientState::healthy},
            {"lasting fetch errors", {"orders", false, 9, {5, 3, 3}, transient}, ClientState::failing}};

        for (const auto& [name, evidence, expected] : cases)
            FOR_CASE(name, QCOMPARE(health_of({.topics = {evidence}}).state, expected));
    }
    void a_missing_topic_only_degrades_a_client_that_looks_it_up_and_works_elsewhere() {
        constexpr auto missing = kafka::ErrorCode::unknown_topic_or_partition;
        const auto after = [](bool produces, kafka::ErrorCode error, std::int64_t activity_age_s) {
            const TopicEvidence evidence{"orders", produces, std::nullopt, every_second, error};
            return health_of({.activity_age_s = activity_age_s, .topics = {evidence}}).state;
        };

        QCOMPARE(after(false, missing, 0), ClientState::degraded);
        QCOMPARE(after(false, missing, 60), ClientState::failing);
        QCOMPARE(after(true, missing, 0), ClientState::failing);
        QCOMPARE(after(false, kafka::ErrorCode::offset_out_of_range, 0), ClientState::failing);
    }
    void planned_work_does_not_explain_rejected_records() {
        const TopicEvidence evidence{"orders", true, 0, every_second, kafka::ErrorCode::message_too_large};
        QCOMPARE(health_of({.planned = true, .topics = {evidence}}).state, ClientState::degraded);
    }
    void an_outage_counts_after_three_seconds_for_clients_that_used_the_topic_shortly_before() {
        const auto after = [](std::int64_t outage_s, std::optional<std::int64_t> success_age_s,
                              bool planned) {
            const TopicEvidence evidence{
                .success_age_s = success_age_s, .unavailable = 1, .outage_s = outage_s};
            return health_of({.planned = planned, .topics = {evidence}}).state;
        };

        QCOMPARE(after(2, 3, false), ClientState::healthy);
        QCOMPARE(after(3, 3, false), ClientState::failing);
        QCOMPARE(after(3, 33, false), ClientState::failing);
        QCOMPARE(after(3, 34, false), ClientState::healthy);
        QCOMPARE(after(3, std::nullopt, false), ClientState::healthy);

        QCOMPARE(after(3, 2, false), ClientState::degraded);
        QCOMPARE(after(3, 2, true), ClientState::healthy);
        QCOMPARE(after(3, 3, true), ClientState::failing);

        QCOMPARE(judged({.topics = {{.success_age_s = 8, .unavailable = 0, .outage_s = 8}}}), is_healthy);
    }
    void an_unreachable_broker_that_carried_no_records_only_degrades_a_client_that_waits() {
        ClientEvidence client{.stalls = {{.broker = 2, .age_s = 3, .wait_age_s = 2, .in_metadata = true}}};
        QCOMPARE(judged(client), Judgement(ClientState::degraded, ClientCause::no_response));

        client.stalls[0].wait_age_s = 3;
        QCOMPARE(judged(client), is_healthy);
    }
    void a_client_that_has_left_does_not_retry_an_unreachable_broker() {
        const StallEvidence stall{
            .age_s = 20, .wait_age_s = 10, .carried_records = true, .in_metadata = true};
        QCOMPARE(judged({.connected = false, .left = true, .stalls = {stall}}), is_disconnected);
    }
    void retries_and_throttling_end_with_the_connection() {
        QCOMPARE(judged({.connected = false, .misdirected = every_second, .throttles = every_second}),
                 is_disconnected);
    }
    void a_denial_is_named_rather_than_the_errors_that_it_causes() {
        ClientEvidence client = denied_client(Operation::write, 0);
        client.topics = {{"orders", true, 9, every_second, kafka::ErrorCode::topic_authorization_failed}};
        QCOMPARE(judged(client), Judgement(ClientState::failing, ClientCause::denied));
    }
    void a_failing_client_has_exited_once_it_has_closed_all_connections() {
        QVERIFY(!health_of({.connected = false, .left = true}).has_exited);

        ClientEvidence client = denied_client(Operation::write, 20);
        client.connected = false;
        QVERIFY(!health_of(client).has_exited);

        client.left = true;
        QVERIFY(health_of(client).has_exited);

        // Its remaining connection is to a broker that does not respond.
        client.connected = true;
        QVERIFY(!health_of(client).has_exited);
    }
    void a_client_that_cannot_log_in_has_exited_once_it_stops_trying() {
        ClientEvidence client{
            .connected = false, .left = true, .denial = AccessRefused(), .denials = {1, 15}};
        QVERIFY(!health_of(client).has_exited);

        client.denials.age_s = 16;
        QVERIFY(health_of(client).has_exited);
    }
};

RIPARIUM_TEST(ClientHealthTest)
#include "client_health_test.moc"
