// Create, renew and expire delegation tokens.
#include "kafka/metadata/controller/controller.h"
#include "kafka/metadata/record_versions.h"

#include <algorithm>

namespace metadata {
namespace {

using kafka::ErrorCode;

constexpr std::string_view user_type = "User";

/// Returns the requested period, capped at the limit. A request of 0 or less means the limit.
std::int64_t capped_token_period(std::int64_t allowed, std::int64_t requested) {
    return requested > 0 ? std::min(allowed, requested) : allowed;
}

} // namespace

std::int64_t ControllerCore::token_setting(std::string_view key) const {
    constexpr std::int64_t century_ms = 3'155'760'000'000; // Prevents timestamp overflow.
    return std::min(broker_integer(key, {.static_broker = &settings_.static_config}), century_ms);
}

Decision<wire::CreateDelegationTokenResponse>
ControllerCore::create_token(const wire::CreateDelegationTokenRequest& request,
                             const TokenRequestContext& caller) {
    Decision<wire::CreateDelegationTokenResponse> decision;
    auto& response = decision.response;

    const std::size_t colon = caller.principal.find(':');
    response.token_requester_principal_type = caller.principal.substr(0, colon);
    response.token_requester_principal_name = caller.principal.substr(colon + 1);

    const bool for_another = request.owner_principal_name && !request.owner_principal_name->empty();
    response.principal_type = for_another ? request.owner_principal_type.value_or(std::string(user_type))
                                          : response.token_requester_principal_type;
    response.principal_name =
        for_another ? *request.owner_principal_name : response.token_requester_principal_name;

    const auto refuse = [&](ErrorCode code) {
        response.error_code = static_cast<std::int16_t>(code);
        return decision;
    };

    if (!caller.secret_of) return refuse(ErrorCode::delegation_token_auth_disabled);
    // Other principal types bypass ACLs: "IAM" is authorized by policies, and "Node" may do everything.
    if (response.principal_type != user_type) return refuse(ErrorCode::invalid_principal_type);

    DelegationTokenRecord token;
    for (const auto& renewer : request.renewers) {
        if (renewer.principal_type != user_type) return refuse(ErrorCode::invalid_principal_type);
        token.renewers.push_back(renewer.principal_type + ":" + renewer.principal_name);
    }

    token.owner = response.principal_type + ":" + response.principal_name;
    token.requester = caller.principal;
    token.issue_timestamp = caller.now;
    token.max_timestamp = caller.now + capped_token_period(token_setting("delegation.token.max.lifetime.ms"),
                                                           request.max_lifetime_ms);
    token.expiration_timestamp =
        std::min(token.max_timestamp, caller.now + token_setting("delegation.token.expiry.time.ms"));
    token.token_id = base::Uuid::random(rng_).text();

    response.issue_timestamp_ms = token.issue_timestamp;
    response.expiry_timestamp_ms = token.expiration_timestamp;
    response.max_timestamp_ms = token.max_timestamp;
    response.token_id = token.token_id;
    response.hmac = caller.secret_of(token.token_id);

    remove_expired_tokens(caller.now, decision.records);
    decision.records.push_back(versioned(std::move(token)));
    return decision;
}

/// Expired tokens cannot authenticate. They are removed when the next token is created.
void ControllerCore::remove_expired_tokens(base::TimestampMs now, Records& records) const {
    for (const auto& [id, token] : image_.tokens()) {
        if (token.expiration_timestamp > now) continue;
        RemoveDelegationTokenRecord removal;
        removal.token_id = id;
        records.push_back(versioned(std::move(removal)));
    }
}

/// Returns the token with this HMAC, if the caller may change it.
base::Result<DelegationTokenRecord> ControllerCore::token_to_change(const std::vector<base::Byte>& secret,
                                                                    const TokenRequestContext& caller) const {
    if (!caller.secret_of) return base::Error(ErrorCode::delegation_token_auth_disabled);

    const auto found = std::ranges::find_if(
        image_.tokens(), [&](const auto& one) { return caller.secret_of(one.first) == secret; });
    if (found == image_.tokens().end()) return base::Error(ErrorCode::delegation_token_not_found);

    const DelegationTokenRecord& token = found->second;
    if (token.expiration_timestamp < caller.now) return base::Error(ErrorCode::delegation_token_expired);
    if (!owns_or_renews(token, caller.principal))
        return base::Error(ErrorCode::delegation_token_owner_mismatch);
    return token;
}

Decision<wire::RenewDelegationTokenResponse>
ControllerCore::renew_token(const wire::RenewDelegationTokenRequest& request,
                            const TokenRequestContext& caller) {
    Decision<wire::RenewDelegationTokenResponse> decision;
    auto token = token_to_change(request.hmac, caller);
    if (!token) {
        decision.response.error_code = static_cast<std::int16_t>(token.error().code);
        return decision;
    }

    const std::int64_t extension_ms =
        capped_token_period(token_setting("delegation.token.expiry.time.ms"), request.renew_period_ms);
    token->expiration_timestamp = std::min(token->max_timestamp, caller.now + extension_ms);
    decision.response.expiry_timestamp_ms = token->expiration_timestamp;
    decision.records.push_back(versioned(std::move(*token)));
    return decision;
}

Decision<wire::ExpireDelegationTokenResponse>
ControllerCore::expire_token(const wire::ExpireDelegationTokenRequest& request,
                             const TokenRequestContext& caller) {
    Decision<wire::ExpireDelegationTokenResponse> decision;
    auto token = token_to_change(request.hmac, caller);
    if (!token) {
        decision.response.error_code = static_cast<std::int16_t>(token.error().code);
        return decision;
    }

    if (request.expiry_time_period_ms < 0) { // Expire the token immediately.
        RemoveDelegationTokenRecord removal;
        removal.token_id = token->token_id;
        decision.response.expiry_timestamp_ms = request.expiry_time_period_ms;
        decision.records.push_back(versioned(std::move(removal)));
        return decision;
    }

    const std::int64_t left = token->max_timestamp - caller.now;
    token->expiration_timestamp = caller.now + std::min(left, request.expiry_time_period_ms);
    decision.response.expiry_timestamp_ms = token->expiration_timestamp;
    decision.records.push_back(versioned(std::move(*token)));
    return decision;
}

} // namespace metadata
