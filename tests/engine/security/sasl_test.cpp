// The client and server of each SASL mechanism, tested against RFC 7677, against each other and with invalid
// input.
#ifndef Q_MOC_RUN
#include "base/base64.h"
#include "kafka/security/jwt.h"
#include "kafka/security/sasl.h"
#include "support/accounts.h"
#include "support/test_program.h"
#endif

using namespace security;

namespace {

constexpr base::TimestampMs now_ms = 1'700'000'000'000;
constexpr std::string_view client_nonce = "rOprNGfwEbeRWgbNEkqO";
constexpr std::string_view server_nonce = "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
const std::string first_message = "n,,n=user,r=" + std::string(client_nonce);
const std::string both_nonces = std::string(client_nonce) + std::string(server_nonce);

std::string text_of_message(const std::vector<base::Byte>& bytes) {
    return std::string(base::as_text(bytes));
}

/// The user of the RFC's example.
struct Rfc7677Fixture {
    explicit Rfc7677Fixture(ScramMechanism mechanism) {
        accounts.put(
            "user", mechanism,
            scram_credential(mechanism, "pencil", *base::from_base64("W22ZaJ0SNY7soEsUEjb6gQ=="), 4096));
        server = sasl_server(name_of(mechanism), accounts, rules, std::string(server_nonce));
    }
    SaslResponse send(std::string_view message) { return server->respond(base::as_bytes(message), now_ms); }

    test_support::Accounts accounts;
    TokenRules rules;
    std::unique_ptr<SaslServer> server;
};

/// Runs a whole exchange and returns the server's last response.
SaslResponse log_in(test_support::Accounts& accounts, const Credentials& credentials,
                    std::optional<base::Error>* failure = nullptr) {
    const TokenRules rules;
    const auto server = sasl_server(credentials.mechanism, accounts, rules, "server");
    const auto client = sasl_client(credentials, "client");

    std::optional<std::vector<base::Byte>> message = client->begin();
    SaslResponse response;
    while (message) {
        response = server->respond(*message, now_ms);
        if (response.refusal) return response;

        auto next = client->respond(response.reply);
        if (!next) {
            if (failure) *failure = next.error();
            return response;
        }
        message = std::move(*next);
    }

    return response;
}

Credentials with(std::string mechanism, std::string user, std::string password) {
    Credentials credentials;
    credentials.mechanism = std::move(mechanism);
    credentials.user = std::move(user);
    credentials.password = std::move(password);
    return credentials;
}

} // namespace

class SaslTest : public QObject {
    Q_OBJECT
private slots:
    void the_server_matches_the_example_of_rfc_7677() {
        Rfc7677Fixture example(ScramMechanism::sha256);
        const auto challenge = example.send(first_message);
        QCOMPARE(text_of_message(challenge.reply), "r=" + both_nonces + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096");
        QVERIFY(!challenge.login);
        QVERIFY(!challenge.refusal);

        const auto last =
            example.send("c=biws,r=" + both_nonces + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=");
        QCOMPARE(text_of_message(last.reply), std::string("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="));
        QVERIFY(last.login);
        QCOMPARE(last.login->principal.text(), std::string("User:user"));
        QVERIFY(!last.login->until);
        QVERIFY(!last.login->by_token);
    }

    /// The expected values were computed with Python's hashlib.
    void scram_sha_512_matches_a_reference_exchange() {
        Rfc7677Fixture example(ScramMechanism::sha512);
        example.send(first_message);

        const auto last =
            example.send("c=biws,r=" + both_nonces +
                         ",p=gMGXRcevScNtxZ6/8lQYpGtnsNAc3mGcmNomv+xnoOMw+3R2xNJdMNnzMlTN8PPC6wdp6dybE"
                         "mDYXYTxwnYPJQ==");
        QCOMPARE(text_of_message(last.reply),
                 std::string("v=ZQnYEgWQMFmmsM8aQMF0nDDCy/"
                             "AgCzkwk8CmMZYcMg0vSVlKDanekLtifDSeVGT4+5ZxXnJq199RVG2rR7N7Zw=="));
        QVERIFY(last.login);
    }

    /// A recorded exchange in which librdkafka repeats its own nonce.
    void librdkafkas_repeated_nonce_is_accepted_as_in_kafka() {
        test_support::Accounts accounts;
        const auto salt = base::from_base64("2iV+MfmJnCTNTghUifNfd5Pt2kFK0qOe");
        accounts.put("bob", ScramMechanism::sha256,
                     scram_credential(ScramMechanism::sha256, "simple", *salt, 4096));
        const TokenRules rules;
        const auto server = sasl_server("SCRAM-SHA-256", accounts, rules, "UodzMF2VwPe6+qzhK1wqvluo");

        const std::string own = "~^`{ZDgwDXwHI9bA2/zL[h6RfRkfO;QL";
        server->respond(base::as_bytes("n,,n=bob,r=" + own), now_ms);
        const std::string proof = "c=biws,r=" + own + own +
                                  "UodzMF2VwPe6+qzhK1wqvluo,p=gnplLEF4Hj67XrFTVWzy3JVh1Cnw9Jd9msi1IoC6aE8=";
        QVERIFY(server->respond(base::as_bytes(proof), now_ms).login);
    }

    void the_client_matches_the_example_of_rfc_7677() {
        const auto client = sasl_client(with("SCRAM-SHA-256", "user", "pencil"), std::string(client_nonce));
        QCOMPARE(text_of_message(client->begin()), first_message);

        const std::string challenge = "r=" + both_nonces + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096";
        const auto proof = client->respond(base::as_bytes(challenge));
        QVERIFY(proof);
        QVERIFY(*proof);
        QCOMPARE(text_of_message(**proof),
                 "c=biws,r=" + both_nonces + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=");

        const auto end = client->respond(base::as_bytes("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="));
        QVERIFY(end);
        QVERIFY(!*end);
    }

    void every_mechanism_accepts_only_the_right_password() {
        test_support::Accounts accounts;
        for (const auto& name : {"alice", "Nguyễn, Văn=A"}) {
            accounts.add(name, "s3cret");
            accounts.add(name, "s3cret", ScramMechanism::sha512);

            for (const auto& mechanism : {"SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN"}) {
                const auto accepted = log_in(accounts, with(mechanism, name, "s3cret"));
                QVERIFY2(accepted.login, mechanism);
                QCOMPARE(accepted.login->principal.name, std::string(name));

                const auto rejected = log_in(accounts, with(mechanism, name, "s3cre"));
                QVERIFY2(rejected.refusal && !rejected.login, mechanism);
                QCOMPARE(rejected.refusal->problem, LoginProblem::wrong_password);
                QCOMPARE(rejected.refusal->user, std::string(name));
            }
        }
    }

    void an_unknown_user_gets_a_stable_fake_challenge() {
        Rfc7677Fixture example(ScramMechanism::sha256);
        const auto challenge_for = [&](const std::string& name) {
            const auto server = sasl_server("SCRAM-SHA-256", example.accounts, example.rules, "x");
            return text_of_message(server->respond(base::as_bytes("n,,n=" + name + ",r=y"), now_ms).reply);
        };

        VERIFY_STARTS_WITH(challenge_for("eve"), "r=yx,s=");
        QCOMPARE(challenge_for("eve"), challenge_for("eve")); // Stable, like a stored salt.
        QCOMPARE_NE(challenge_for("eve"), challenge_for("mallory"));

        const auto refused = log_in(example.accounts, with("SCRAM-SHA-256", "eve", ""));
        QVERIFY(refused.refusal);
        QCOMPARE(refused.refusal->problem, LoginProblem::unknown_user);
        VERIFY_EMPTY(refused.refusal->client_message);
    }

    void a_delegation_token_logs_in_as_its_owner_until_it_expires() {
        test_support::Accounts accounts;
        accounts.add_token("id", "hmac", "alice", now_ms + 1000);
        accounts.add_token("old", "hmac", "alice", now_ms);

        Credentials token = with("SCRAM-SHA-256", "id", "hmac");
        QVERIFY(log_in(accounts, token).refusal); // A token id is not a user name.

        token.delegation_token = true;
        const auto accepted = log_in(accounts, token);
        QVERIFY(accepted.login);
        QVERIFY(accepted.login->by_token);
        QCOMPARE(accepted.login->principal.name, std::string("alice"));
        QCOMPARE(accepted.login->until.value_or(0), now_ms + 1000);

        token.user = "old";
        const auto late = log_in(accounts, token);
        QVERIFY(late.refusal);
        QCOMPARE(late.refusal->problem, LoginProblem::expired_token);
    }

    void an_authorization_id_for_another_user_is_rejected() {
        Rfc7677Fixture example(ScramMechanism::sha256);
        const auto scram = example.send("n,a=root,n=user,r=x");
        QVERIFY(scram.refusal);
        QCOMPARE(scram.refusal->problem, LoginProblem::authzid_mismatch);

        const auto plain_server = sasl_server("PLAIN", example.accounts, example.rules, "");
        const auto refused =
            plain_server->respond(base::as_bytes(std::string_view("root\0user\0pencil", 16)), now_ms);
        QVERIFY(refused.refusal);
        QCOMPARE(refused.refusal->problem, LoginProblem::authzid_mismatch);

        const auto as_itself = sasl_server("PLAIN", example.accounts, example.rules, "");
        QVERIFY(as_itself->respond(base::as_bytes(std::string_view("user\0user\0pencil", 16)), now_ms).login);
    }

    void malformed_scram_first_messages_are_rejected() {
        for (const char* text :
             {"", "n", "n,", "n,,", "n,,n=user", "n,,n=,r=x", "n,,n=user,r=", "n,,r=x,n=user",
              "y,,n=user,r=x", "p=tls-unique,,n=user,r=x", "n,,m=new,n=user,r=x", "n,,n=us=er,r=x",
              "n,,n=us=2Der,r=x", "n,a=,n=user,r=x", "n,,n=user,r=with space", "GET / HTTP/1.1"}) {
            Rfc7677Fixture example(ScramMechanism::sha256);

            const auto response = example.send(text);
            QVERIFY2(response.refusal && !response.login, text);
            QCOMPARE(response.refusal->problem, LoginProblem::malformed);
            QVERIFY(example.send(first_message).refusal); // A failed exchange cannot be restarted.
        }
    }

    void a_proof_for_another_exchange_is_refused() {
        const std::string proof = ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=";
        for (const std::string& text :
             {"c=biws,r=" + std::string(client_nonce) + proof, "c=biws,r=" + both_nonces + "x" + proof,
              "c=biws,r=" + both_nonces, "r=" + both_nonces + proof, "c=biws,r=" + both_nonces + ",p=AAAA",
              "c=biws,r=" + both_nonces + ",p=", "c=biws,r=" + both_nonces + ",x=y" + proof}) {
            Rfc7677Fixture example(ScramMechanism::sha256);
            example.send(first_message);
            const auto response = example.send(text);
            QVERIFY2(response.refusal && !response.login, text.c_str());
        }

        Rfc7677Fixture replayed(ScramMechanism::sha256);
        replayed.server = sasl_server("SCRAM-SHA-256", replayed.accounts, replayed.rules, "another");
        replayed.send(first_message);
        QVERIFY(replayed.send("c=biws,r=" + both_nonces + proof).refusal);
    }

    void a_client_rejects_an_invalid_server_challenge_or_signature() {
        const auto begun = [] {
            auto client = sasl_client(with("SCRAM-SHA-256", "user", "pencil"), std::string(client_nonce));
            client->begin();
            return client;
        };

        for (const std::string& text :
             {std::string(), std::string("r=else,s=AAAA,i=4096"),
              "r=" + std::string(client_nonce) + ",s=AAAA,i=4096", "r=" + both_nonces + ",s=AAAA,i=1",
              "r=" + both_nonces + ",s=AAAA,i=2147483647", "r=" + both_nonces + ",s=AAAA,i=99999999999999",
              "r=" + both_nonces + ",s=,i=4096"})
            QVERIFY2(!begun()->respond(base::as_bytes(text)), text.c_str());

        const auto client = begun();
        QVERIFY(client->respond(base::as_bytes("r=" + both_nonces + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096")));
        const auto end = client->respond(base::as_bytes("v=AAAATRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="));
        QVERIFY(!end);
        QCOMPARE(end.error().code, kafka::ErrorCode::sasl_authentication_failed);
    }

    void an_untrusted_user_name_is_sanitized_for_logging() {
        test_support::Accounts accounts;
        const auto refused = log_in(accounts, with("PLAIN", "a\nb\xff" + std::string(10'000, 'x'), "p"));
        QVERIFY(refused.refusal);
        QCOMPARE_LT(refused.refusal->user.size(), 200);
        VERIFY_NOT_CONTAINS(refused.refusal->user, '\n');
    }
};

RIPARIUM_TEST(SaslTest)
#include "sasl_test.moc"
