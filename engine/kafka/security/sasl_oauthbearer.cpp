// SASL/OAUTHBEARER (RFC 7628): the client presents a bearer token from an identity provider.
#include "kafka/security/jwt.h"
#include "kafka/security/sasl_mechanisms.h"

#include <algorithm>
#include <cctype>

namespace security {
namespace {

constexpr char separator = '\x01';

struct InitialResponse {
    std::string authzid;
    std::string_view token;
};

/// Parses "n,[a=NAME],^Aauth=Bearer TOKEN^A[KEY=VALUE^A...]^A".
std::optional<InitialResponse> parse_initial_response(std::string_view text) {
    InitialResponse shown;
    if (!text.starts_with("n,")) return std::nullopt;
    text.remove_prefix(2);

    if (text.starts_with("a=")) {
        const auto name = from_sasl_name(text.substr(2, text.find(',') - 2));
        if (!name) return std::nullopt;
        shown.authzid = *name;
        text.remove_prefix(std::min(text.size(), text.find(',')));
    }

    if (!text.starts_with(",\x01") || !text.ends_with("\x01\x01")) return std::nullopt;
    text.remove_prefix(2);

    while (text.size() > 1) {
        const std::string_view pair = text.substr(0, text.find(separator));
        text.remove_prefix(pair.size() + 1);

        constexpr std::string_view scheme = "auth=bearer ";
        const auto same = [](char a, char b) {
            return std::tolower(static_cast<unsigned char>(a)) == static_cast<unsigned char>(b);
        };
        if (pair.size() <= scheme.size() || !std::ranges::equal(pair.substr(0, scheme.size()), scheme, same))
            continue;
        shown.token = pair.substr(std::min(pair.find_first_not_of(' ', scheme.size()), pair.size()));
    }

    return shown.token.empty() ? std::nullopt : std::optional(shown);
}

class OauthbearerServer final : public SaslServer {
public:
    explicit OauthbearerServer(const TokenRules& rules) : rules_(rules) {}

    SaslResponse respond(base::Bytes message, base::TimestampMs now) override {
        // The server sends a JSON error first, and fails only after the client has acknowledged it.
        constexpr std::string_view error_json = R"({"status":"invalid_token"})";
        if (problem_) return refuse_login(*problem_, {}, std::string(error_json));
        problem_ = LoginProblem::malformed; // Any further message is malformed.

        const auto shown = parse_initial_response(base::as_text(message));
        if (!shown) return refuse_login(LoginProblem::malformed);

        const auto token = validate_jwt(shown->token, rules_, now);
        SaslResponse answer;
        if (!token) {
            const bool late = token.error().code == kafka::ErrorCode::delegation_token_expired;
            problem_ = late ? LoginProblem::expired_token : LoginProblem::bad_token;
            answer.reply = to_bytes(error_json);
            return answer;
        }

        if (!shown->authzid.empty() && shown->authzid != token->user) {
            return refuse_login(LoginProblem::authzid_mismatch, token->user,
                                "Authentication failed: Client requested an authorization id that is "
                                "different from the token's principal name");
        }

        answer.login.emplace().principal.name = token->user;
        answer.login->until = token->expires;
        return answer;
    }

private:
    const TokenRules& rules_;
    std::optional<LoginProblem> problem_;
};

class OauthbearerClient final : public SaslClient {
public:
    explicit OauthbearerClient(std::string message) : message_(std::move(message)) {}

    std::vector<base::Byte> begin() override { return to_bytes(message_); }
    base::Result<std::optional<std::vector<base::Byte>>> respond(base::Bytes message) override {
        if (message.empty()) return std::optional<std::vector<base::Byte>>();
        return base::Error(kafka::ErrorCode::sasl_authentication_failed,
                           "the server rejected the token: " + std::string(base::as_text(message)));
    }

private:
    std::string message_;
};

} // namespace

std::optional<std::string_view> bearer_token(std::string_view message) {
    const auto shown = parse_initial_response(message);
    return shown ? std::optional(shown->token) : std::nullopt;
}

std::unique_ptr<SaslServer> oauthbearer_server(const TokenRules& rules) {
    return std::make_unique<OauthbearerServer>(rules);
}

std::unique_ptr<SaslClient> oauthbearer_client(std::string token, const SaslExtensions& extensions) {
    std::string message = std::string("n,,") + separator + "auth=Bearer " + std::move(token) + separator;
    for (const auto& [key, value] : extensions) message += key + '=' + value + separator;
    return std::make_unique<OauthbearerClient>(message + separator);
}

} // namespace security
