#include "analysis/client_health_rule.h"
#include "analysis/summary.h"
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

/// A group that commits `consumed` records every five seconds and then has these lags.
ClientEvidence consumer_with_lags(std::int64_t consumed, std::initializer_list<std::int64_t> lags) {
    GroupEvidence group{.group = "billing", .lag = *std::rbegin(lags), .partitions = 3};
    for (std::int64_t n = 0; const std::int64_t lag : lags) {
        group.commits.push_back({5 * n, lag, consumed * n});
        ++n;
    }
    return {.groups = {group}};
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
        QCOMPARE(judged(consumer_with_lags(100, {500, 900, 1300, 1700})),
                 Judgement(ClientState::degraded, ClientCause::lag_growing));
        QCOMPARE(judged(consumer_with_lags(100, {9000, 9001, 9002, 9003})), is_healthy);
        QCOMPARE(judged(consumer_with_lags(100, {9000, 8000, 7000, 6000})), is_healthy);
        QCOMPARE(judged(consumer_with_lags(50'000, {0, 9000, 18'000, 27'000})), is_healthy);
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
};

RIPARIUM_TEST(ClientHealthTest)
#include "client_health_test.moc"
