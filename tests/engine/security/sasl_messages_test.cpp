// The grammar of SASL messages, and sessions that end with their token. Source: RFC 4616, 5802, 7628;
// KIP-368.
#ifndef Q_MOC_RUN
#include "base/base64.h"
#include "kafka/security/login.h"
#include "support/accounts.h"
#include "support/test_program.h"

#include <algorithm>
#endif

using namespace security;

namespace {

/// An unsecured JWT for the user "dev" that expires 60 s after 1970.
const std::string dev_token = "eyJhbGciOiJub25lIn0.eyJzdWIiOiJkZXYiLCJleHAiOjYwfQ.";

/// Sends messages to a new server, and returns the problem in its last response. "|" stands for the
/// mechanism's separator byte.
std::optional<LoginProblem> problem_after(std::string_view mechanism,
                                          std::initializer_list<std::string> messages,
                                          base::TimestampMs time = 0) {
    test_support::Accounts accounts;
    accounts.put("dev", ScramMechanism::sha256, scram_credential(ScramMechanism::sha256, "pw", {1}, 1));
    const TokenRules rules;
    const auto server = sasl_server(mechanism, accounts, rules, "S");

    SaslResponse response;
    for (std::string message : messages) {
        std::ranges::replace(message, '|', mechanism == oauthbearer ? '\1' : '\0');
        response = server->respond(base::as_bytes(message), time);
    }

    return response.refusal ? std::optional(response.refusal->problem) : std::nullopt;
}

} // namespace

class SaslMessagesTest : public QObject {
    Q_OBJECT
private slots:
    void plain_takes_one_message_with_three_fields() {
        QVERIFY(!problem_after("PLAIN", {"dev|dev|pw"}));
        QCOMPARE(problem_after("PLAIN", {"|dev|guess", "|dev|pw"}), LoginProblem::malformed);
        for (const char* message : {"dev", "dev|pw", "|dev|pw|", "||pw", "|dev|"})
            FOR_CASE(message, QCOMPARE(problem_after("PLAIN", {message}), LoginProblem::malformed));
    }
    void oauthbearer_checks_the_header_the_scheme_and_the_authorization_id() {
        const std::string auth = "|auth=Bearer " + dev_token;
        QVERIFY(!problem_after(oauthbearer, {"n,a=dev," + auth + "|a=b|extension=long-value||"}));
        QCOMPARE(problem_after(oauthbearer, {"n,a=admin," + auth + "||"}), LoginProblem::authzid_mismatch);
        for (const std::string& message : {"y,," + auth + "||", "n,a=," + auth + "||", "n,x" + auth + "||",
                                           "n,," + auth + "|", "n,,|auth=Digest " + dev_token + "||"})
            FOR_CASE(message, QCOMPARE(problem_after(oauthbearer, {message}), LoginProblem::malformed));
    }
    void a_rejected_token_fails_after_the_client_acknowledges_the_error() {
        const std::string valid = "n,,|auth=Bearer " + dev_token + "||";
        QCOMPARE(problem_after(oauthbearer, {"n,,|auth=Bearer x||", valid}), LoginProblem::bad_token);
        QCOMPARE(problem_after(oauthbearer, {valid, "|"}, 90000), LoginProblem::expired_token);
    }
    void a_session_ends_when_its_token_expires() {
        test_support::Accounts accounts;
        const LoginRules rules;
        const base::Instant expiry{std::chrono::seconds(50)};

        for (const bool valid : {true, false}) {
            SaslAuthenticator session(accounts, rules);
            session.use(
                [&](const std::string& name) { return sasl_server(name, accounts, rules.tokens, ""); });
            QCOMPARE(session.begin("OAUTHBEARER", 1, "", {}), kafka::ErrorCode::none);

            const auto client = sasl_client({"OAUTHBEARER", "", valid ? dev_token : "x"}, "");
            const auto step = session.step(client->begin(), {{}, 10000});
            QCOMPARE(step.done, valid);
            QCOMPARE(client->respond(step.reply).has_value(), valid);
            QCOMPARE(session.classify_request(0, expiry) == SaslAuthenticator::Turn::serve, valid);
            QCOMPARE(session.classify_request(0, expiry + base::Duration(1)),
                     SaslAuthenticator::Turn::refuse);
        }
    }
    void a_scram_server_checks_every_attribute() {
        constexpr auto scram = "SCRAM-SHA-256";
        for (const char* first : {"y,,n=dev,r=C", "n,n=dev,r=C", "n,a=,n=dev,r=C", "n,,n:dev,r=C",
                                  "n,,n=d|v,r=C", "n,,n=dev,r=\x7f"})
            FOR_CASE(first, QCOMPARE(problem_after(scram, {first}), LoginProblem::malformed));

        const std::string proof = ",p=" + base::to_base64(std::vector<base::Byte>(32)), head = "c=biws,r=CS";
        QCOMPARE(problem_after(scram, {"n,a=dev,n=dev,r=~", "c=biws,r=~S" + proof}),
                 LoginProblem::wrong_password);
        QCOMPARE(problem_after(scram, {"n,,n=dev,r=C,tokenauth=true", head + proof}),
                 LoginProblem::unknown_user);
        for (const std::string& last : {head, head + ",p=!", head + ",p=AAAA", "r=CS" + proof,
                                        "c=!,r=CS" + proof, "c=biws" + proof, "c=biws,r=CX" + proof})
            FOR_CASE(last, QCOMPARE(problem_after(scram, {"n,,n=dev,r=C", last}), LoginProblem::malformed));
    }
    void a_scram_client_checks_every_attribute() {
        for (const char* challenge : {"s=AAAA,i=4096", "r=CS,s=!,i=4096", "r=C S,s=AAAA,i=4096",
                                      "r=CS,s=AAAA", "r=CS,s=AAAA,i=65537"})
            QVERIFY2(!sasl_client({}, "C")->respond(base::as_bytes(challenge)), challenge);
        const auto client = sasl_client({}, "C");
        QVERIFY(client->respond(base::as_bytes("r=CS,s=AAAA,i=4096")));
        QVERIFY(!client->respond(base::as_bytes("e=other-error")));
    }
    void only_supported_mechanisms_are_known() {
        QVERIFY(!sasl_client({"GSSAPI"}, ""));
        for (std::int8_t id = 0; id < 4; ++id) QCOMPARE(scram_mechanism(id).has_value(), id == 1 || id == 2);
    }
    void a_decoy_salt_is_as_long_as_a_real_one() {
        for (const std::size_t size : {5U, 32U, 33U}) {
            QCOMPARE(scram_decoy(ScramMechanism::sha256, "x", {std::vector<base::Byte>(size), 1, {{1}, {1}}})
                         .salt.size(),
                     size);
        }
    }
    void a_scram_exchange_allows_one_guess() {
        const std::string guess = "c=biws,r=CS,p=" + base::to_base64(std::vector<base::Byte>(32));
        QCOMPARE(problem_after("SCRAM-SHA-256", {"n,,n=dev,r=C", guess, guess}), LoginProblem::malformed);
    }
};

RIPARIUM_TEST(SaslMessagesTest)
#include "sasl_messages_test.moc"
