#include "kafka/security/sasl.h"

#include "base/utf8.h"
#include "kafka/security/sasl_mechanisms.h"

#include <array>

namespace security {
namespace {

constexpr std::array<std::string_view, 4> all_mechanisms{"SCRAM-SHA-512", "SCRAM-SHA-256", oauthbearer,
                                                         plain};

/// Truncates and sanitises untrusted text for logging.
std::string sanitized(std::string_view text) {
    constexpr std::size_t longest = 128;
    std::string out;
    while (!text.empty() && out.size() < longest) {
        const char32_t c = base::take_utf8(text);
        base::append_utf8(out, c < U' ' || c == U'\x7f' ? base::replacement_character : c);
    }
    return out;
}

/// SASL/PLAIN, for development. It checks against the SCRAM credentials, so no plaintext password is stored.
class PlainServer final : public SaslServer {
public:
    explicit PlainServer(Accounts& accounts) : accounts_(accounts) {}

    SaslResponse respond(base::Bytes message, base::TimestampMs) override {
        const std::string_view text = base::as_text(message);
        const std::size_t first = text.find('\0');
        const std::size_t second = first == std::string_view::npos ? first : text.find('\0', first + 1);
        if (done_ || second == std::string_view::npos ||
            text.find('\0', second + 1) != std::string_view::npos)
            return refuse_login(LoginProblem::malformed);
        done_ = true;

        const std::string_view authzid = text.substr(0, first);
        const std::string user(text.substr(first + 1, second - first - 1));
        const std::string_view password = text.substr(second + 1);
        if (user.empty() || password.empty()) return refuse_login(LoginProblem::malformed, user);

        if (const auto problem = check(user, password))
            return refuse_login(*problem, user, "Authentication failed: Invalid username or password");
        if (!authzid.empty() && authzid != user) {
            return refuse_login(LoginProblem::authzid_mismatch, user,
                                "Authentication failed: Client requested an authorization id that is "
                                "different from username");
        }

        SaslResponse accepted;
        accepted.login.emplace().principal.name = user;
        return accepted;
    }

private:
    std::optional<LoginProblem> check(const std::string& user, std::string_view password) {
        for (const ScramMechanism mechanism : {ScramMechanism::sha512, ScramMechanism::sha256}) {
            const auto known = accounts_.user(mechanism, user);
            if (!known) continue;
            if (is_password_of(mechanism, *known, password)) return std::nullopt;
            return LoginProblem::wrong_password;
        }

        // Hash the password anyway, so that timing does not reveal whether the user exists.
        constexpr auto usual = ScramMechanism::sha512;
        (void)is_password_of(usual, accounts_.decoy_credential(usual, user), password);
        return LoginProblem::unknown_user;
    }

    Accounts& accounts_;
    bool done_ = false;
};

class SingleMessageClient final : public SaslClient {
public:
    explicit SingleMessageClient(std::string message) : message_(std::move(message)) {}

    std::vector<base::Byte> begin() override { return to_bytes(message_); }
    base::Result<std::optional<std::vector<base::Byte>>> respond(base::Bytes) override {
        return std::optional<std::vector<base::Byte>>();
    }

private:
    std::string message_;
};

} // namespace

std::span<const std::string_view> sasl_mechanisms() {
    return all_mechanisms;
}

std::unique_ptr<SaslServer> sasl_server(std::string_view mechanism, Accounts& accounts,
                                        const TokenRules& tokens, std::string nonce) {
    if (const auto scram = scram_mechanism(mechanism))
        return scram_server(*scram, accounts, std::move(nonce));
    if (mechanism == plain) return std::make_unique<PlainServer>(accounts);
    if (mechanism == oauthbearer) return oauthbearer_server(tokens);
    return nullptr;
}

std::unique_ptr<SaslClient> sasl_client(const Credentials& credentials, std::string nonce) {
    if (const auto scram = scram_mechanism(credentials.mechanism))
        return scram_client(*scram, credentials, std::move(nonce));
    if (credentials.mechanism == plain)
        return single_message_client('\0' + credentials.user + '\0' + credentials.password);
    if (credentials.mechanism == oauthbearer) return oauthbearer_client(credentials.password);
    return nullptr;
}

std::unique_ptr<SaslClient> single_message_client(std::string message) {
    return std::make_unique<SingleMessageClient>(std::move(message));
}

SaslResponse refuse_login(LoginProblem problem, std::string_view user, std::string client_message) {
    SaslResponse response;
    response.refusal = Refusal{problem, sanitized(user), std::move(client_message)};
    return response;
}

std::vector<base::Byte> to_bytes(std::string_view text) {
    const base::Bytes bytes = base::as_bytes(text);
    return {bytes.begin(), bytes.end()};
}

std::optional<std::string> from_sasl_name(std::string_view coded) {
    std::string name;
    for (; !coded.empty(); coded.remove_prefix(1)) {
        if (coded.front() == '\0') return std::nullopt;
        if (coded.front() != '=') {
            name += coded.front();
            continue;
        }

        const std::string_view escape = coded.substr(0, 3);
        if (escape != "=2C" && escape != "=3D") return std::nullopt;
        name += escape == "=2C" ? ',' : '=';
        coded.remove_prefix(2);
    }

    return name.empty() ? std::nullopt : std::optional(std::move(name));
}

} // namespace security
