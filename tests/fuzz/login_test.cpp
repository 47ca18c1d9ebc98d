// SASL authentication with corrupted client messages and with arbitrary input. RIPARIUM_SEED repeats a run
// and RIPARIUM_FUZZ_ROUNDS lengthens it.

#include "base/rng.h"
#include "fuzz/login_fuzz.h"
#include "kafka/security/login.h"
#include "support/accounts.h"
#include "support/test_program.h"

#include <algorithm>

namespace {

using base::Byte;
using security::SaslAuthenticator;

std::uint64_t login_setting(const char* name, std::uint64_t or_else) {
    return qEnvironmentVariableIsSet(name) ? qEnvironmentVariable(name).toULongLong() : or_else;
}

/// Applies one mutation that a malicious or broken client might make.
void damage(std::vector<Byte>& message, base::Rng& rng) {
    constexpr std::string_view special_bytes("\0\x01,=npra", 8);
    const std::size_t at = rng.below(message.size() + 1);
    const auto here = message.begin() + static_cast<std::ptrdiff_t>(at);
    const Byte other = rng.chance(1, 2) ? static_cast<Byte>(special_bytes[rng.below(special_bytes.size())])
                                        : static_cast<Byte>(rng.next());

    switch (rng.below(5)) {
    case 0:
        message.insert(here, other);
        break;
    case 1:
        if (at < message.size()) *here = other;
        break;
    case 2:
        if (at < message.size()) message.erase(here);
        break;
    case 3:
        message.resize(at);
        break;
    default:
        message.insert(message.end(), here, message.end()); // Duplicate the tail.
        break;
    }
}

struct Outcome {
    bool in = false, untouched = true;
    std::string as;
};

/// Authenticates as alice, randomly corrupting messages in both directions.
Outcome log_in_damaged(test_support::Accounts& accounts, const security::LoginRules& rules,
                       const std::string& mechanism, const std::string& password, base::Rng& rng) {
    SaslAuthenticator authenticator(accounts, rules);
    const security::Moment moment{base::Instant(std::chrono::hours(1)), 1};
    authenticator.begin(mechanism, 1, std::to_string(rng.next()), moment.now);

    security::Credentials credentials;
    credentials.mechanism = mechanism;
    credentials.user = "alice";
    credentials.password = password;
    const auto client = security::sasl_client(credentials, std::to_string(rng.next()));

    std::optional<std::vector<Byte>> message = client->begin();
    Outcome outcome;
    constexpr int max_messages = 8;
    for (int i = 0; message && i < max_messages; ++i) {
        const std::vector<Byte> original = *message;
        while (rng.chance(1, 3)) damage(*message, rng);
        outcome.untouched = outcome.untouched && *message == original;

        const auto step = authenticator.step(*message, moment);
        if (step.refusal) break;

        std::vector<Byte> reply = step.reply;
        while (rng.chance(1, 8)) damage(reply, rng);
        auto next = client->respond(reply);
        if (!next) break;
        message = std::move(*next);
    }

    outcome.in = authenticator.login() != nullptr;
    if (outcome.in) outcome.as = authenticator.login()->principal.text();
    return outcome;
}

} // namespace

class LoginFuzzTest : public QObject {
    Q_OBJECT
private slots:
    void corrupted_messages_never_authenticate_a_wrong_password() {
        const std::uint64_t seed = login_setting("RIPARIUM_SEED", base::Rng::from_system().next());
        qInfo("RIPARIUM_SEED=%llu", static_cast<unsigned long long>(seed));
        base::Rng rng(seed);

        test_support::Accounts accounts;
        accounts.add("alice", "right");
        accounts.add("bob", "wrong"); // Another user's password.

        security::LoginRules rules;
        rules.mechanisms = {"SCRAM-SHA-256", "PLAIN"};

        int in = 0;
        const std::uint64_t rounds = login_setting("RIPARIUM_FUZZ_ROUNDS", 20) * 15;
        for (std::uint64_t round = 0; round < rounds; ++round) {
            for (const std::string& mechanism : rules.mechanisms) {
                const auto with_password = log_in_damaged(accounts, rules, mechanism, "right", rng);
                if (with_password.in) QCOMPARE(with_password.as, std::string("User:alice"));
                if (mechanism == "PLAIN" && with_password.untouched) QVERIFY(with_password.in);
                in += with_password.in ? 1 : 0;

                QVERIFY(!log_in_damaged(accounts, rules, mechanism, "guess", rng).in);
            }
        }

        QCOMPARE_GT(in, 0); // Otherwise the test proves nothing.
    }

    void arbitrary_messages_never_authenticate() {
        const std::uint64_t seed = login_setting("RIPARIUM_SEED", base::Rng::from_system().next());
        qInfo("RIPARIUM_SEED=%llu", static_cast<unsigned long long>(seed));
        base::Rng rng(seed);

        constexpr std::string_view seeds[] = {"n,,n=user,r=x",
                                              "n,a=user,n=user,r=x,tokenauth=true",
                                              "n,,\x01"
                                              "auth=Bearer a.b.c\x01\x01",
                                              "c=biws,r=xserver,p=AAAA",
                                              "r=clientx,s=AAAA,i=4096",
                                              "v=AAAA"};

        const std::uint64_t rounds = login_setting("RIPARIUM_FUZZ_ROUNDS", 20) * 50;
        for (std::uint64_t round = 0; round < rounds; ++round) {
            std::vector<Byte> input{static_cast<Byte>(rng.next()), static_cast<Byte>(rng.next())};
            for (std::uint64_t remaining = rng.below(4); remaining > 0; --remaining) {
                const base::Bytes text = base::as_bytes(seeds[rng.below(std::size(seeds))]);
                std::vector<Byte> message(text.begin(), text.end());
                while (rng.chance(2, 3)) damage(message, rng);

                input.push_back(static_cast<Byte>(message.size() >> 8U));
                input.push_back(static_cast<Byte>(message.size()));
                input.insert(input.end(), message.begin(), message.end());
            }

            fuzz::log_in_with_anything(input.data(), input.size());
        }
    }
};

RIPARIUM_TEST(LoginFuzzTest)
#include "login_test.moc"
