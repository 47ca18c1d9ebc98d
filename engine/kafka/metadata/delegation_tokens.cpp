#include "kafka/metadata/delegation_tokens.h"

#include <algorithm>
#include <set>

namespace metadata {
namespace {

/// Splits a principal such as "User:alice" into its type and name.
void split_token_principal(const std::string& principal, std::string& type, std::string& name) {
    const std::size_t colon = principal.find(':');
    type = principal.substr(0, colon);
    name = colon == std::string::npos ? std::string() : principal.substr(colon + 1);
}

bool matches_token_owners(const DelegationTokenRecord& token, const std::set<std::string>& owners) {
    return owners.contains(token.owner) || owners.contains(token.requester) ||
           std::ranges::any_of(token.renewers,
                               [&](const std::string& renewer) { return owners.contains(renewer); });
}

} // namespace

bool owns_or_renews(const DelegationTokenRecord& token, const std::string& principal) {
    return token.owner == principal || std::ranges::count(token.renewers, principal) > 0;
}

wire::DescribeDelegationTokenResponse
describe_delegation_tokens(const ClusterImage& image, const wire::DescribeDelegationTokenRequest& request,
                           const TokenRequestContext& caller,
                           const std::function<bool(const DelegationTokenRecord&)>& may_see) {
    wire::DescribeDelegationTokenResponse response;
    if (!caller.secret_of) {
        response.error_code = static_cast<std::int16_t>(kafka::ErrorCode::delegation_token_auth_disabled);
        return response;
    }

    std::set<std::string> owners;
    if (request.owners) {
        for (const auto& owner : *request.owners)
            owners.insert(owner.principal_type + ":" + owner.principal_name);
    }

    for (const auto& [id, token] : image.tokens()) {
        if (request.owners && !matches_token_owners(token, owners)) continue;
        const bool is_own = token.requester == caller.principal || owns_or_renews(token, caller.principal);
        if (!is_own && may_see && !may_see(token)) continue;

        auto& described = response.tokens.emplace_back();
        split_token_principal(token.owner, described.principal_type, described.principal_name);
        split_token_principal(token.requester, described.token_requester_principal_type,
                              described.token_requester_principal_name);
        described.issue_timestamp = token.issue_timestamp;
        described.expiry_timestamp = token.expiration_timestamp;
        described.max_timestamp = token.max_timestamp;
        described.token_id = id;
        described.hmac = caller.secret_of(id);

        for (const std::string& renewer : token.renewers) {
            auto& entry = described.renewers.emplace_back();
            split_token_principal(renewer, entry.principal_type, entry.principal_name);
        }
    }

    return response;
}

} // namespace metadata
