// How unhealthy clients and groups are listed, and what they make of the state of the applications.

#include "analysis/summary.h"
#include "problem_fixtures.h"
#include "support/test_program.h"

using namespace api;
using namespace row_fixtures;

class ApplicationProblemsTest : public QObject {
    Q_OBJECT

    static std::size_t problem_count(const std::vector<Client>& clients,
                                     const std::vector<StalledGroup>& groups = {}) {
        return problems_of(three_azs(), clients, groups).size();
    }

    static ApplicationState applications(const std::vector<Client>& clients,
                                         const std::vector<StalledGroup>& groups = {}) {
        const RowStore rows = three_azs();
        return summary_of(rows, problems_of(rows, clients, groups)).applications;
    }

    static Client shop(ClientState client_state, bool has_exited = false) {
        return {.name = {"shop"}, .health = {.state = client_state, .has_exited = has_exited}};
    }

    static Client lagging_member(const std::string& id, const std::string& group) {
        return {
            .name = {id},
            .health = {.state = ClientState::degraded, .cause = ClientCause::lag_growing, .group = group}};
    }

private slots:
    void the_worst_client_or_group_is_the_state_of_the_applications() {
        QCOMPARE(applications({shop(ClientState::healthy), shop(ClientState::disconnected)}),
                 ApplicationState::healthy);
        QCOMPARE(applications({shop(ClientState::degraded)}), ApplicationState::degraded);
        QCOMPARE(applications({shop(ClientState::failing, true)}), ApplicationState::stopped);
        QCOMPARE(applications({shop(ClientState::degraded), shop(ClientState::failing)}),
                 ApplicationState::failing);

        QCOMPARE(applications({}, {{"billing", StalledGroup::State::abandoned}}), ApplicationState::healthy);
        QCOMPARE(applications({}, {{"billing", StalledGroup::State::unknown}}), ApplicationState::unknown);
        QCOMPARE(applications({shop(ClientState::degraded)}, {{"billing", StalledGroup::State::stalled}}),
                 ApplicationState::stalled);
    }

    void an_application_that_fails_at_every_start_is_listed_once() {
        const Client running = shop(ClientState::failing), exited = shop(ClientState::failing, true);
        QCOMPARE(problem_count({exited, exited, exited}), 1U);
        QCOMPARE(problem_count({exited, running}), 1U);
        QCOMPARE(problem_count({running, running}), 2U);
    }

    void exited_clients_with_one_id_are_listed_for_each_cause() {
        Client wrong_password = shop(ClientState::failing, true), forbidden = wrong_password;
        wrong_password.health.denial = AccessRefused{.principal = "User:alice"};
        forbidden.health.denial =
            AccessRefused{.principal = "User:alice", .resource = ResourcePattern{.name = "orders"}};
        QCOMPARE(problem_count({wrong_password, forbidden, forbidden}), 2U);

        Client other_error = forbidden, other_api = forbidden;
        other_error.health.error = kafka::ErrorCode::topic_authorization_failed;
        other_api.health.denial->api = "Fetch";
        QCOMPARE(problem_count({forbidden, other_error, other_api}), 3U);
    }

    void the_lag_of_a_group_is_listed_once() {
        const Client first = lagging_member("first", "billing"), second = lagging_member("second", "billing");
        QCOMPARE(problem_count({first, second}), 1U);
        QCOMPARE(problem_count({first, second}, {{"billing"}}), 1U);
        QCOMPARE(problem_count({first, lagging_member("third", "mailer")}), 2U);
    }

    void groups_share_a_problem_if_they_are_many_or_need_no_action() {
        using enum StalledGroup::State;
        const std::tuple<StalledGroup::State, std::size_t, std::size_t> cases[] = {
            {stalled, 5, 5}, {stalled, 6, 1}, {stopped, 2, 2}, {abandoned, 2, 1}, {unknown, 2, 1}};

        for (const auto& [group_state, count, expected] : cases) {
            const std::vector<StalledGroup> groups(count, StalledGroup{"billing", group_state});
            FOR_CASE(support::printed(group_state), QCOMPARE(problem_count({}, groups), expected));
        }
    }
};

RIPARIUM_TEST(ApplicationProblemsTest)
#include "application_problems_test.moc"
