// Which requests a connection may send before, during and after SASL authentication, and how failed attempts
// are delayed.
#ifndef Q_MOC_RUN
#include "kafka/security/failed_logins.h"
#include "kafka/security/login.h"
#include "support/accounts.h"
#include "support/test_program.h"
#endif

using namespace security;
using kafka::ErrorCode;
using Turn = SaslAuthenticator::Turn;

namespace {

constexpr std::int16_t produce = 0, metadata = 3, handshake = 17, api_versions = 18, authenticate = 36;

struct SaslSessionFixture {
    SaslSessionFixture() {
        accounts.add("alice", "secret");
        accounts.add("bob", "secret");
        rules.mechanisms = {"PLAIN", "SCRAM-SHA-256"};
    }
    Turn turn(std::int16_t key) { return authenticator.classify_request(key, now); }
    ErrorCode begin(const std::string& mechanism = "PLAIN", std::int16_t version = 1) {
        return authenticator.begin(mechanism, version, "nonce", now);
    }
    SaslAuthenticator::Step send_plain(const std::string& user, const std::string& password) {
        const std::string text = std::string(1, '\0') + user + '\0' + password;
        return authenticator.step(base::as_bytes(text), {now, 1'700'000'000'000});
    }
    void log_in() {
        begin();
        send_plain("alice", "secret");
    }

    test_support::Accounts accounts;
    LoginRules rules;
    SaslAuthenticator authenticator{accounts, rules};
    base::Instant now{std::chrono::hours(1)};
};

} // namespace

class LoginTest : public QObject {
    Q_OBJECT
private slots:
    void before_authentication_only_api_versions_is_served() {
        SaslSessionFixture listener;
        QCOMPARE(listener.turn(api_versions), Turn::serve);
        QCOMPARE(listener.turn(handshake), Turn::begin);
        for (const std::int16_t key : {produce, metadata, authenticate, std::int16_t{-1}})
            QCOMPARE(listener.turn(key), Turn::refuse);

        QCOMPARE(listener.begin(), ErrorCode::none);
        for (const std::int16_t key : {produce, metadata, handshake, api_versions})
            QCOMPARE(listener.turn(key), Turn::refuse);
        QCOMPARE(listener.turn(authenticate), Turn::step);
        QVERIFY(!listener.authenticator.login());

        const auto done = listener.send_plain("alice", "secret");
        QVERIFY(done.done);
        QVERIFY(!done.refusal);
        QCOMPARE(done.session_ms, 0);
        QCOMPARE(listener.authenticator.login()->principal.text(), std::string("User:alice"));
        QCOMPARE(listener.turn(produce), Turn::serve);
    }

    void a_failed_authentication_ends_the_session_with_a_generic_message() {
        SaslSessionFixture listener;
        listener.begin("SCRAM-SHA-256");
        const auto refused = listener.send_plain("alice", "guess");
        QVERIFY(refused.refusal);
        QVERIFY(!refused.done);
        QCOMPARE(refused.refusal->client_message,
                 std::string("Authentication failed during authentication due to invalid "
                             "credentials with SASL mechanism SCRAM-SHA-256"));

        for (const std::int16_t key : {produce, handshake, api_versions, authenticate})
            QCOMPARE(listener.turn(key), Turn::refuse);
        QVERIFY(listener.send_plain("alice", "secret").refusal);
        QVERIFY(!listener.authenticator.login());
    }

    void a_disabled_mechanism_is_rejected() {
        SaslSessionFixture listener;
        QCOMPARE(listener.begin("SCRAM-SHA-512"), ErrorCode::unsupported_sasl_mechanism);
        QCOMPARE(listener.turn(handshake), Turn::refuse);
        SaslSessionFixture another;
        another.rules.mechanisms = {"GSSAPI"};
        QCOMPARE(another.begin("GSSAPI"), ErrorCode::unsupported_sasl_mechanism);
    }

    void handshake_v0_clients_send_raw_tokens_until_authenticated() {
        SaslSessionFixture listener;
        listener.begin("PLAIN", 0);
        QVERIFY(listener.authenticator.expects_raw_tokens());
        QVERIFY(listener.send_plain("alice", "secret").done);
        QVERIFY(!listener.authenticator.expects_raw_tokens());
    }

    void re_authentication_requires_the_same_principal_and_mechanism() {
        SaslSessionFixture listener;
        listener.rules.max_session = std::chrono::minutes(1);
        listener.begin();
        QCOMPARE(listener.send_plain("alice", "secret").session_ms, 60'000);

        listener.now += std::chrono::seconds(59);
        QCOMPARE(listener.turn(handshake), Turn::begin);
        listener.log_in();
        listener.now += std::chrono::seconds(59);
        QCOMPARE(listener.turn(produce), Turn::serve);

        listener.now += std::chrono::seconds(2);
        QCOMPARE(listener.turn(produce), Turn::refuse);
        QCOMPARE(listener.turn(handshake), Turn::begin); // An expired session may still re-authenticate.

        listener.begin();
        const auto other = listener.send_plain("bob", "secret");
        QVERIFY(other.refusal);
        QCOMPARE(other.refusal->problem, LoginProblem::identity_changed);
        QCOMPARE(other.refusal->client_message,
                 std::string("Cannot change principals during re-authentication from "
                             "User.alice: User.bob"));
        QCOMPARE(listener.turn(produce), Turn::refuse);

        SaslSessionFixture changed;
        changed.log_in();
        QCOMPARE(changed.begin("SCRAM-SHA-256"), ErrorCode::none);
        QCOMPARE(changed.send_plain("", "").refusal->problem, LoginProblem::identity_changed);
    }

    void a_second_re_authentication_within_a_second_is_not_started() {
        SaslSessionFixture listener;
        listener.log_in();
        QCOMPARE(listener.turn(handshake), Turn::begin);
        listener.log_in();
        QCOMPARE(listener.turn(handshake), Turn::serve); // The handler responds with ILLEGAL_SASL_STATE.
        listener.now += std::chrono::seconds(1);
        QCOMPARE(listener.turn(handshake), Turn::begin);
    }

    void the_delay_grows_with_each_failed_authentication() {
        using namespace std::chrono_literals;
        FailedLogins failed;
        base::Instant now{1h};
        const auto wait = [&](const char* user) { return failed.wait("10.0.0.1", user, 100ms, now); };

        QCOMPARE(wait("alice").count(), base::Duration(100ms).count());
        QCOMPARE(wait("alice").count(), base::Duration(200ms).count());
        QCOMPARE(wait("bob").count(), base::Duration(100ms).count());

        for (int i = 0; i < 100; ++i) wait("alice");
        QCOMPARE(wait("alice").count(), FailedLogins::longest.count());

        failed.forget("10.0.0.1", "alice");
        QCOMPARE(wait("alice").count(), base::Duration(100ms).count());

        wait("alice");
        now += FailedLogins::remembered + 1s;
        QCOMPARE(wait("alice").count(), base::Duration(100ms).count());

        for (int i = 0; i < 5000; ++i) wait(std::to_string(i).c_str());
        // Many invented user names from one address share one maximum delay.
        QCOMPARE(wait("one more").count(), FailedLogins::longest.count());

        QCOMPARE(failed.wait("10.0.0.2", "alice", 10s, now).count(), base::Duration(10s).count());
        QCOMPARE(failed.wait("10.0.0.2", "carol", 0ms, now).count(), 0);
    }

    void a_full_table_of_failures_still_tracks_its_users_separately() {
        FailedLogins failed;
        const base::Duration first = std::chrono::milliseconds(1);
        for (int user = 0; user < 1000; ++user) failed.wait("host", std::to_string(user), first, {});
        const base::Instant last_moment{FailedLogins::remembered};
        QCOMPARE(failed.wait("host", "0", first, last_moment), 2 * first);
        QCOMPARE(failed.wait("host", "new", first, last_moment), first);
        QCOMPARE(failed.wait("host", "another", first, last_moment), 2 * first);
    }
};

RIPARIUM_TEST(LoginTest)
#include "login_test.moc"
