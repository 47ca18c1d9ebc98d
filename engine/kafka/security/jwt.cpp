#include "kafka/security/jwt.h"

#include "base/base64.h"
#include "kafka/security/jwk.h"

#include <algorithm>
#include <boost/json.hpp>

namespace security {
namespace {

namespace json = boost::json;

base::Error invalid_jwt(std::string why) {
    return {kafka::ErrorCode::sasl_authentication_failed, std::move(why)};
}

std::optional<json::object> parse_jwt_object(std::string_view text) {
    boost::system::error_code error;
    json::value value = json::parse(text, error);
    if (error || !value.is_object()) return std::nullopt;
    return std::move(value.as_object());
}

std::optional<json::object> decode_object(std::string_view coded) {
    const auto bytes = base::from_base64(coded);
    return bytes ? parse_jwt_object(base::as_text(*bytes)) : std::nullopt;
}

/// Parses a claim in Unix seconds, possibly fractional. Returns nullopt if it is missing or invalid.
std::optional<base::TimestampMs> time_claim(const json::object& claims, std::string_view claim) {
    constexpr double latest = 1e12, ms = 1000;
    const auto* found = claims.if_contains(claim);
    if (!found || !found->is_number()) return std::nullopt;
    boost::system::error_code error;
    const auto seconds = found->to_number<double>(error);
    if (error || !(seconds >= 0 && seconds <= latest)) return std::nullopt;
    return static_cast<base::TimestampMs>(seconds * ms);
}

bool has_audience(const json::object& claims, const std::vector<std::string>& audiences) {
    const auto wanted = [&](const json::value& one) {
        return one.is_string() && std::ranges::count(audiences, std::string_view(one.as_string())) > 0;
    };
    const auto* audience = claims.if_contains("aud");
    if (!audience) return false;
    return audience->is_array() ? std::ranges::any_of(audience->as_array(), wanted) : wanted(*audience);
}

json::array parse_jwks_keys(std::string_view document) {
    const auto read = parse_jwt_object(document);
    const auto* keys = read ? read->if_contains("keys") : nullptr;
    return keys && keys->is_array() ? keys->as_array() : json::array();
}

/// Verifies the signature with the key named by "kid", or with any key if there is no "kid".
bool signed_by_issuer(std::string_view document, const json::object& header, std::string_view message,
                      std::string_view coded_signature) {
    const auto signature = base::from_base64(coded_signature);
    if (!signature || signature->empty()) return false;

    const std::string_view id = member_text(header, "kid");
    for (const json::value& one : parse_jwks_keys(document)) {
        if (!one.is_object()) continue;

        const json::object& key = one.as_object();
        if (!id.empty() && member_text(key, "kid") != id) continue;
        if (member_text(key, "use") == "enc") continue;

        const PublicKey known = public_key(key);
        if (known && signed_with(*known, member_text(header, "alg"), base::as_bytes(message), *signature))
            return true;
    }

    return false;
}

base::Result<JwtClaims> read_claims(const json::object& claims, const TokenRules& rules,
                                    base::TimestampMs now) {
    const auto skew = std::chrono::duration_cast<std::chrono::milliseconds>(rules.clock_skew).count();
    const auto expires = time_claim(claims, "exp");
    if (!expires) return invalid_jwt("the token has no expiry (exp) claim");
    if (*expires + skew <= now)
        return base::Error(kafka::ErrorCode::delegation_token_expired, "the token has expired");

    for (const std::string_view claim : {"nbf", "iat"}) {
        const auto from = time_claim(claims, claim);
        if (!from && claims.contains(claim))
            return invalid_jwt("the claim " + std::string(claim) + " is not a time in seconds");
        if (from && *from - skew > now) return invalid_jwt("the token is not valid yet");
    }

    if (!rules.audiences.empty() && !has_audience(claims, rules.audiences))
        return invalid_jwt("the token's audience does not match sasl.oauthbearer.expected.audience");
    if (!rules.issuer.empty() && member_text(claims, "iss") != rules.issuer)
        return invalid_jwt("the token's issuer does not match sasl.oauthbearer.expected.issuer");

    JwtClaims token{std::string(member_text(claims, rules.user_claim)), *expires};
    if (token.user.empty()) return invalid_jwt("the token has no user name in the claim " + rules.user_claim);
    return token;
}

} // namespace

base::Result<JwtClaims> validate_jwt(std::string_view token, const TokenRules& rules, base::TimestampMs now) {
    const std::size_t first = token.find('.'), last = token.rfind('.');
    if (first == std::string_view::npos || first == last) return invalid_jwt("the token is not a valid JWT");

    const auto header = decode_object(token.substr(0, first));
    const auto claims = decode_object(token.substr(first + 1, last - first - 1));
    if (!header || !claims) return invalid_jwt("the token is not a valid JWT");

    // Critical header extensions must be understood, and none are supported.
    if (header->contains("crit")) return invalid_jwt("the token has unsupported critical headers (crit)");

    if (rules.keys) {
        if (!signed_by_issuer(*rules.keys, *header, token.substr(0, last), token.substr(last + 1)))
            return invalid_jwt("the token is not signed by a key of its issuer");
    } else if (member_text(*header, "alg") != "none" || last + 1 != token.size()) {
        return invalid_jwt("the token is signed, and there are no keys to check it: "
                           "sasl.oauthbearer.jwks.endpoint.url");
    }

    return read_claims(*claims, rules, now);
}

base::Result<> check_jwks(std::string_view document) {
    for (const json::value& one : parse_jwks_keys(document))
        if (one.is_object() && public_key(one.as_object())) return {};
    return base::Error(kafka::ErrorCode::invalid_config, "there is no RSA or EC key in this JWKS document");
}

} // namespace security
