#include "fuzz/login_fuzz.h"

#include "base/assert.h"
#include "kafka/security/login.h"
#include "support/accounts.h"

#include <algorithm>

namespace fuzz {
namespace {

/// Removes the next length-prefixed message from `rest` and returns it.
base::Bytes take_message(base::Bytes& rest) {
    constexpr std::size_t length_size = 2;
    if (rest.size() < length_size) return std::exchange(rest, {});
    const std::size_t length = std::min<std::size_t>(rest[0] << 8U | rest[1], rest.size() - length_size);
    const base::Bytes message = rest.subspan(length_size, length);
    rest = rest.subspan(length_size + length);
    return message;
}

struct Server {
    Server() {
        accounts.add("user", "not in any input: 7Zr0xkQ2");
        accounts.add_token("token", "nor is this: pW3bVn81", "owner", INT64_MAX);
        for (const std::string_view mechanism : security::sasl_mechanisms())
            rules.mechanisms.emplace_back(mechanism);
        rules.tokens.keys = R"({"keys":[]})";
    }
    test_support::Accounts accounts;
    security::LoginRules rules;
};

} // namespace

void log_in_with_anything(const std::uint8_t* data, std::size_t size) {
    constexpr std::size_t head = 2;
    if (size < head) return;

    static Server server;
    const auto mechanisms = security::sasl_mechanisms();
    const std::string mechanism(mechanisms[data[0] % mechanisms.size()]);
    security::SaslAuthenticator authenticator(server.accounts, server.rules);
    const security::Moment moment{base::Instant(std::chrono::hours(1)), 1};
    (void)authenticator.begin(mechanism, static_cast<std::int16_t>(data[1] % 2), "server", moment.now);

    security::Credentials credentials;
    credentials.mechanism = mechanism;
    credentials.user = "user";
    const auto client = security::sasl_client(credentials, "client");
    (void)client->begin();

    base::Bytes rest(data + head, size - head);
    bool client_accepts = true;
    while (!rest.empty()) {
        const base::Bytes message = take_message(rest);
        const auto step = authenticator.step(message, moment);
        RIPARIUM_ASSERT(!step.done && !authenticator.login(), "authentication succeeded without a password");
        RIPARIUM_ASSERT(!step.refusal || !step.refusal->client_message.empty(), "a rejection has no message");
        client_accepts = client_accepts && client->respond(message).has_value();
    }
}

} // namespace fuzz
